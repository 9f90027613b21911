// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"maps"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
)

func (c *converter) upgradesOf(objects []*fleetv1.ClusterUpgrade) []*release.Upgrade {
	all := make([]*release.Upgrade, len(objects))
	for i, cu := range objects {
		all[i] = c.upgrade(cu)
	}
	return all
}

func (c *converter) upgrade(cu *fleetv1.ClusterUpgrade) *release.Upgrade {
	spec, status := &cu.Spec, &cu.Status
	u := &release.Upgrade{
		Name: cu.Name, Rollout: spec.Rollout.Name, RolloutUID: string(spec.Rollout.UID),
		Cluster: spec.WorkloadCluster.Name, ClusterUID: string(spec.WorkloadCluster.UID), Path: cu.Path(),
		Artifact: spec.Artifact, Lookup: spec.Lookup, From: spec.From, WritesVersion: Traits(cu).WritesVersion, Declared: spec.Repository != nil,
		Ineligible: value(spec.Ineligible).Reason, Trial: spec.Trial, Repair: spec.Repair, Skip: spec.Skip, TriedAgain: cu.TriedAgain(),
		LeftOut: cu.LeftOut(), Retries: int(spec.Retries), Failures: int(spec.Failures), RolledBackBy: spec.RolledBackBy,

		Phase: policy.ClusterPhase(status.Phase), Reason: status.Reason, Message: status.Message, Summary: failureSummary(status),
		CreatedAt: cu.CreationTimestamp.Time, StartedAt: fleetv1.Instant(status.StartedAt), EndedAt: fleetv1.Instant(status.EndedAt),
		EarlierStartedAt: fleetv1.Instant(status.EarlierStartedAt),
		Since:            fleetv1.Instant(status.Since), Machine: status.CurrentMachine,
		Written: stored.FirstWrite(status).Started(), Verified: status.ProvenSince != nil, Contradicted: cu.Contradicted(),
		LocalFailure: value(status.LocalFailure).Reason, FinalAt: finalAtOfUpgrade(cu), Settled: status.Settled,
		Canary: spec.Canary, BypassesChecks: bypassesChecks(cu), NoInstance: status.NoInstance, Declined: isDeclined(status),
		FailedJob: func() bool { return c.hasFailedJob(cu) },

		Details: func() release.Details { return detailsOf(cu) },
		Checks:  func() []policy.Check { return c.observedResults(cu) },
	}
	u.Coverage = policy.Coverage(spec.Coverage)
	u.EmptyPool, _ = EmptyPool(cu, c.clusters()[spec.WorkloadCluster.Name])
	if spec.Continues && status.Phase == fleetv1.UpgradeFailed { // A lost hub has written the target, even if this upgrade had nothing left to write.
		u.Written = true
	}
	if len(spec.Owners) > 0 {
		u.Version = spec.Owners[0].Version
	}
	if ro := c.rollouts()[spec.Rollout.Name]; ro != nil {
		own := c.series.Policy
		u.Policy = ro.Spec.Policy.Name
		u.AllowsMinor = allowsMinor(ro)
		u.RaisesMinor = RaisesMinor(ro, cu)
		u.OwesSoak = own.HasPatchPolicies() && belongsTo(ro, own) && u.Phase == policy.Succeeded && clusterSoak{&own.Spec, ro, cu}.isOwed()
	}
	if HasRetryLeft(c.series.Policy, c.rollouts()[spec.Rollout.Name], cu) {
		u.RetryUntil = u.EndedAt.Add(min(spec.Upgrade.Machine.Timeout.Duration, policy.RetryPatience))
	}
	return u
}

// finalAtOfUpgrade returns FinalAt of the AfterCluster check that an upgrade waits for.
func finalAtOfUpgrade(cu *fleetv1.ClusterUpgrade) time.Time {
	if cu.Status.Reason != policy.ReasonChecking {
		return time.Time{}
	}
	until, _ := time.Parse(time.RFC3339, cu.Status.Until) // The field does not always hold a time.
	return until
}

// failureSummary names the fault and its machine. It omits the advice of the message, which a rollback makes obsolete.
func failureSummary(s *fleetv1.ClusterUpgradeStatus) string {
	if s.Phase != fleetv1.UpgradeFailed {
		return s.Message
	}
	fault := cmp.Or(s.Fault(), policy.Phrase(s.Reason))
	if s.Reason == policy.ReasonCheckFailed || text.Unrepeated(fault, s.CurrentMachine) == "" {
		return fault
	}
	return fault + " (" + s.CurrentMachine + ")"
}

func detailsOf(cu *fleetv1.ClusterUpgrade) (d release.Details) {
	if commit := cu.Status.Commit; commit != nil && cu.Status.UnmergedProposal() == nil {
		d.Ineffective = commit.AppliedAt == nil || commit.RevertedAt != nil
		d.Previous = slices.Clone(commit.PreviousValues)
		for _, m := range commit.Markers {
			d.Markers = append(d.Markers, release.Change{Field: m.ID, From: m.From, To: m.To})
		}
	}
	templates := value(cu.Spec.ClusterAPI).Templates
	d.Installed = slices.AppendSeq([]string{templates.ControlPlane}, maps.Values(value(cu.Spec.Repository).Values))
	for _, change := range cu.Spec.Variables {
		d.Changes = append(d.Changes, asInInventory(cu.Spec.ClusterAPI, change))
		d.Previous = append(d.Previous, change.From)
		d.Installed = append(d.Installed, change.To)
	}
	for _, o := range cu.Spec.Owners {
		d.Previous = append(d.Previous, o.PreviousTemplate)
		d.Installed = append(d.Installed, templates.ForPool(o.Name))
		d.Groups = append(d.Groups, groupHistory(cu, o))
	}
	for i := range cu.Status.Owners {
		o := &cu.Status.Owners[i]
		if o.Phase == fleetv1.UpgradeSucceeded {
			d.Verified = append(d.Verified, o.Kind+"/"+o.Name)
		}
		if o.Done > 0 {
			d.Reached = append(d.Reached, o.Kind+"/"+o.Name)
		}
	}
	return d
}

func groupHistory(cu *fleetv1.ClusterUpgrade, o fleetv1.UpgradeOwner) release.GroupHistory {
	h := release.GroupHistory{ID: o.Kind + "/" + o.Name, Version: o.PreviousVersion}
	h.Joined = slices.ContainsFunc(cu.Status.Owners, func(p fleetv1.OwnerProgress) bool { return p.Kind == o.Kind && p.Name == o.Name && p.Joined })
	templates := value(cu.Spec.ClusterAPI).Templates
	named := templates.Workers
	if o.Role == fleetv1.RoleControlPlane {
		named = templates.ControlPlane
	}
	if named != "" {
		h.Template = o.PreviousTemplate
	}
	return h
}

// MayBlameArtifact reports whether an upgrade has failed in a way that its version or its image could have caused.
func MayBlameArtifact(cu *fleetv1.ClusterUpgrade) bool {
	return (&release.Upgrade{Phase: policy.ClusterPhase(cu.Status.Phase), Reason: cu.Status.Reason}).MayBlameArtifact()
}

// asInInventory converts a change, and hides those values of a machine template that the inventory hides.
func asInInventory(t *fleetv1.ClusterAPITarget, change fleetv1.VariableChange) release.Change {
	c := release.Change{Field: change.Field(), Pool: change.Pool, From: change.From, To: change.To}
	isVariable := slices.ContainsFunc(t.VariableList(), func(v fleetv1.ClusterVariable) bool { return v.Field() == c.Field })
	if len(t.ImageList()) > 0 && !isVariable {
		c.From = nodeimage.Shown(c.Field, c.From)
		c.To = nodeimage.Shown(c.Field, c.To)
	}
	return c
}
