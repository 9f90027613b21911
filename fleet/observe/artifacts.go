// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/check/history"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// artifactNamer returns a function that names what a cluster installs from the target of a Rollout. Only the values that the
// cluster uses count: one with a ClusterClass is no evidence for a machine template.
func artifactNamer(t fleetv1.Target) func(wc *fleetv1.WorkloadCluster, declared bool) string {
	if snap := t.Snap(); snap != nil {
		return func(wc *fleetv1.WorkloadCluster, _ bool) string {
			own, _ := revisionsFor(snap, wc)
			return release.Artifact(t.Version, own)
		}
	}
	all := t.ClusterAPI.ValueNames()
	replacement := value(t.ClusterAPI)
	withClass := (&fleetv1.ClusterAPITarget{ClusterClass: replacement.ClusterClass, Variables: replacement.Variables}).ValueNames()
	withoutClass := (&fleetv1.ClusterAPITarget{Templates: replacement.Templates}).ValueNames()
	return func(wc *fleetv1.WorkloadCluster, declared bool) string {
		used := withoutClass
		switch {
		case wc == nil, len(all) == 0:
			return t.Version
		case declared && replacement.Images != nil:
			own := replacement
			own.Images = usedImages(t.ClusterAPI, wc)
			used = own.ValueNames()
		case declared:
			used = all
		case wc.Status.ClusterClass != "":
			used = withClass
		case replacement.Images != nil:
			used = (&fleetv1.ClusterAPITarget{Images: usedImages(t.ClusterAPI, wc)}).ValueNames()
		}
		values := make(map[string]string, len(used))
		for _, name := range used {
			if v, found := fleetv1.ValueFor(t.Values, name, wc.Labels); found {
				values[name] = v
			}
		}
		return release.Artifact(t.Version, values)
	}
}

// targetID returns release.Entry.Target. It ignores the fields that do not change what a cluster installs.
func targetID(t fleetv1.Target) string {
	t.MinorUpgrade = ""
	t.OnMoved = ""
	t.SnapsHeld = false
	return plan.ContentHash(t.WithValues(nil))[:32]
}

// ledger returns the evidence of a policy, including that of Rollouts which its status does not have yet.
func ledger(p *fleetv1.RolloutPolicy, rollouts []*fleetv1.Rollout) release.Ledger {
	var stored release.Ledger
	for _, a := range p.Status.Artifacts {
		stored = append(stored, release.Entry{
			Target: a.Target, Artifact: a.Name, Evidence: policy.Evidence(a.Evidence), Cluster: a.Cluster, Cancelled: a.Cancelled,
			Version: a.Version, Number: a.Number,
		})
	}
	var reports []release.Report
	for _, ro := range rollouts {
		// A channel without a patch version may install anything by the next rollout.
		if ro.Spec.Policy.UID == p.UID && ro.Status.Plan != nil && !ro.IsRollback() && !version.OnlyMinor(ro.Spec.Target.Version) {
			reports = append(reports, evidenceOf(ro))
		}
	}
	return stored.With(reports)
}

// evidenceOf returns what a Rollout shows for later ones. A pass for which a check was overridden counts only in that Rollout.
// After an edit of a Check it counts once the rollout is complete: otherwise a user could edit, cancel, and restore the Check.
func evidenceOf(ro *fleetv1.Rollout) release.Report {
	t, checks := ro.Spec.Target, &ro.Status.CheckHistory
	r := release.Report{Target: targetID(t), Version: t.Version, Number: ro.Spec.Number, Artifacts: artifactStates(ro)}
	edited := checks.EditCount > 0 && !completed(ro.Status.Phase)
	for i, a := range r.Artifacts {
		if a.Evidence == policy.EvidencePassed && (edited || history.Unverified(checks, a.Cluster) != "") {
			r.Artifacts[i].Evidence = policy.EvidenceUntested
		}
	}
	return r
}

// Artifacts returns status.artifacts of a policy.
func Artifacts(p *fleetv1.RolloutPolicy, rollouts []*fleetv1.Rollout) (all []fleetv1.PolicyArtifact) {
	for _, e := range ledger(p, rollouts) {
		all = append(all, fleetv1.PolicyArtifact{Artifact: artifactOf(e), Target: e.Target, Version: e.Version, Number: e.Number})
	}
	return all
}

func artifactOf(e release.Entry) fleetv1.Artifact {
	return fleetv1.Artifact{Name: e.Artifact, Evidence: fleetv1.ArtifactEvidence(e.Evidence), Cluster: e.Cluster, Cancelled: e.Cancelled}
}

func artifactStates(ro *fleetv1.Rollout) (all []policy.ArtifactState) {
	for _, a := range ro.Status.Artifacts {
		soak := value(a.Soak)
		all = append(all, policy.ArtifactState{
			Name: a.Name, Evidence: policy.Evidence(a.Evidence), Cluster: a.Cluster, Cancelled: a.Cancelled,
			SoakClock: clockOf(soak.ElapsedSeconds, soak.Since), SoakUntil: fleetv1.Instant(soak.Until),
		})
	}
	return all
}

// inheritedArtifacts returns the evidence with which the Rollout starts, for the artifacts of its ClusterUpgrades.
func (h Hub) inheritedArtifacts(upgrades []*fleetv1.ClusterUpgrade) (all []fleetv1.RolloutArtifact) {
	known, target := ledger(h.Policy, h.Rollouts), targetID(h.Rollout.Spec.Target)
	listed := map[string]bool{}
	for _, cu := range upgrades {
		if listed[cu.Spec.Artifact] || len(all) == fleetv1.MaxArtifacts {
			continue
		}
		e := known.Find(target, cu.Spec.Artifact)
		if cu.Spec.Ineligible != nil && !e.Stopped() {
			continue
		}
		listed[cu.Spec.Artifact] = true
		all = append(all, fleetv1.RolloutArtifact{Artifact: artifactOf(e)})
	}
	return all
}

// applyEvidence omits the clusters of failed and cancelled artifacts from a plan, and lets unfinished trials continue. A user's restart or
// edit of the target tries a failed artifact again.
func (h Hub) applyEvidence(in *plan.Input, inv Inventory) {
	h.omitRolledBack(in, inv)
	spec := &h.Rollout.Spec
	target := targetID(spec.Target)
	open := slices.DeleteFunc(ledger(h.Policy, h.Rollouts), func(e release.Entry) bool {
		return e.Target != target || e.Cleared()
	})
	if len(open) == 0 {
		return
	}
	hasTrials := !value(h.Policy.Spec.Canaries.None)
	automatic := isAutomatic(spec)
	clusters, repos, name := ByName(inv.Clusters), indexRepositories(inv.Repositories), artifactNamer(spec.Target)
	for i := range in.Candidates {
		c := &in.Candidates[i]
		switch e := open.Find(target, name(clusters[c.ID], repos.of(clusters[c.ID]) != nil)); {
		case e.Evidence == policy.EvidenceFailed && automatic && hasTrials:
			c.AtTarget = false
			c.Refusal = refusal(policy.ReasonFailedBefore, "%s has failed in %s; publish a correction, or restart the rollout to try it again", e.Artifact, e.Cluster)
		case e.Cancelled && automatic:
			c.AtTarget = false
			c.Refusal = refusal(policy.ReasonFailedBefore, "a rollout of %s was cancelled; publish another image, or restart the rollout", e.Artifact)
		case e.Cluster == c.Path && e.Evidence != policy.EvidencePassed && hasTrials:
			c.Unchecked = true
		}
	}
}

// isAutomatic reports whether the catalog or a catch-up has caused a Rollout, rather than a user.
func isAutomatic(spec *fleetv1.RolloutSpec) bool {
	if spec.Action != "" {
		return false
	}
	return spec.Behind || len(spec.Target.Values) > 0
}

// trials returns the gates of the canaries. Without a wave for them, they come from the policy.
func (b *builder) trials(waves []policy.Wave) policy.Trials {
	if i := slices.IndexFunc(waves, func(w policy.Wave) bool { return w.Name == fleetv1.WaveCanaries }); i >= 0 {
		return policy.Trials{Enabled: true, Soak: waves[i].Soak, Approvals: waves[i].Approvals}
	}
	if b.hub.Policy == nil || value(b.hub.Policy.Spec.Canaries.None) {
		return policy.Trials{}
	}
	canaries := &b.hub.Policy.Spec.Canaries
	return policy.Trials{Enabled: true, Soak: value(canaries.SoakDuration).Duration, Approvals: int(value(canaries.Approval).Count)}
}
