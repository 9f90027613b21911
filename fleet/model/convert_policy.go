// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// policyOf converts a policy, without its steps and clusters.
func policyOf(object *fleetv1.RolloutPolicy, catalog *fleetv1.VersionCatalog) release.Policy {
	spec := &object.Spec
	p := release.Policy{
		Namespace:        object.Namespace,
		Catalog:          spec.Target.Catalog(),
		OneVersion:       !spec.Target.HasSteps(),
		Sequential:       spec.Target.MinorUpgrade == fleetv1.MinorUpgradeAllow,
		OnlyMinorUpgrade: object.HasPatchPolicies(),
		Paused:           spec.Paused,
		Recovers:         object.RecoversAutomatically(nil),
		UpgradesBehind:   spec.UpgradesBehind(),
	}
	if f := spec.Target.Follow; f != nil {
		p.Following = &plan.Following{After: f.After, MinAge: spec.MinAge(catalog), OnlyNewest: onlyNewest(spec.Target)}
	}
	return p
}

// onlyNewest reports whether a target installs whatever is the newest release of a minor version.
func onlyNewest(t fleetv1.Target) bool {
	return t.Channel != nil && !strings.Contains(*t.Channel, "${version}")
}

func settingsOf(p *fleetv1.RolloutPolicy) release.Settings {
	t := &p.Spec.Target
	s := minorLimits(value(t.Follow))
	s.CreatedAt = p.CreationTimestamp.Time
	s.Versions = t.Versions
	if resolved, _ := Resolve(*t); !t.HasSteps() {
		s.Versions = []string{resolved.Version}
	}
	s.OnlyNewest = onlyNewest(*t)
	s.UsesValues = len(t.ClusterAPI.ValueNames()) > 0
	s.InstallsSnap = Method(t.ClusterAPI).Traits().InstallsSnap
	s.Order = policy.Order(p.Spec.Upgrade.Settings().Order)
	s.HasCanaries = !value(p.Spec.Canaries.None)
	s.RollsBackPatches = p.Spec.RollbackOf(nil) == fleetv1.RollbackPatches
	s.RollsBack = p.Spec.RollbackOf(nil) != fleetv1.RollbackNever
	s.Soak = p.Spec.CanarySoak(nil)
	s.Dismissals = strings.Fields(p.Annotations[fleetv1.UnrelatedFaultsAnnotation])
	s.AfterTimeout = value(value(t.Follow).AfterTimeout).Duration
	s.Accepted = strings.Fields(p.Annotations[fleetv1.AcceptUnverifiedAnnotation])
	return s
}

// minorLimits returns the settings that limit minor upgrades.
func minorLimits(f fleetv1.Follow) release.Settings {
	s := release.Settings{UpTo: f.UpTo}
	if f.MaxMinorsBehind != nil {
		s.MaxMinorsBehind = new(int(*f.MaxMinorsBehind))
	}
	return s
}

func statusOf(p *fleetv1.RolloutPolicy) release.Status {
	stored := &p.Status
	s := release.Status{
		Name: p.Name, Number: stored.Number, Rollout: stored.Rollout, Lag: recordedLags(p),
		Verified: verifications(stored.Verified), Unverified: verifications(stored.Unverified),
		Incidents: Incidents(p), ObservedSince: fleetv1.Instant(stored.ObservedSince), Lags: distinctLags(p), Expedited: expeditedUntil(p),
		Fixes: fixesOf(p),
	}
	for i := range stored.Steps {
		step := &stored.Steps[i]
		s.Steps = append(s.Steps, release.StepStatus{
			Minor: release.MinorNumber(step.Minor), Rollout: step.Rollout, Version: step.Version, Values: step.Values, Phase: policy.Phase(step.Phase),
			Outcome: release.Outcome{Reason: step.Reason}, AfterClock: afterClockOf(step.AfterClock),
		})
	}
	for _, x := range stored.Suspensions {
		s.Suspensions = append(s.Suspensions, release.Suspension{
			Artifact: x.Artifact, Cluster: x.Cluster, State: release.SuspensionState(x.State), Message: x.Message, Since: x.Since.Time,
			GraceUntil: fleetv1.Instant(x.GraceUntil), //nolint:staticcheck // a stored one finishes
		})
	}
	for _, a := range stored.Artifacts {
		s.Evidence = append(s.Evidence, release.Entry{
			Target: a.Target, Artifact: a.Name, Lookup: a.Lookup, Coverage: policy.Coverage(a.Coverage),
			Evidence: policy.Evidence(a.Evidence), Cluster: a.Cluster, Cancelled: a.Cancelled,
			Version: a.Version, Number: a.Number,
		})
	}
	return s
}

func followerOf(p *fleetv1.RolloutPolicy) release.Follower {
	f := release.Follower{Recovers: p.RecoversAutomatically(nil), HasCanaries: !value(p.Spec.Canaries.None), Verified: verifications(p.Status.Verified)}
	f.Lags = distinctLags(p)
	for i := range p.Status.Steps {
		f.Minors = append(f.Minors, release.MinorNumber(p.Status.Steps[i].Minor))
	}
	return f
}

func verifications(stored []fleetv1.VerifiedVersion) (all []release.Verification) {
	for _, v := range stored {
		all = append(all, release.Verification{Version: v.Version, Values: v.Values, At: v.At.Time, Rollout: v.Rollout, Caveat: v.Caveat})
	}
	return all
}
