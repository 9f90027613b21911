// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// In the middle of a minor upgrade, the rollout of v1.36.13 succeeds with the three clusters that are on v1.36, while four others still
// run v1.35. A pipeline must not continue then. This file finds the clusters for which watch --release has to wait.

// ExemptError reports that only clusters which a Freeze or their owners delay lack a release.
type ExemptError struct {
	Release string
	// Clusters describes each cluster with its exemption.
	Clusters []string
}

// Error lists the clusters.
func (e *ExemptError) Error() string {
	return "only deferred clusters lack " + e.Release + ": " + strings.Join(e.Clusters, "; ")
}

// raisesTo reports whether a policy takes clusters to the minor version of a release.
func raisesTo(p *fleetv1.RolloutPolicy, wanted string) bool {
	t := p.Spec.Target
	limits := append([]string{t.Version}, t.Versions...)
	if t.Follow != nil {
		limits = []string{cmp.Or(t.Follow.UpTo, wanted)}
	}
	reachesMinor := func(limit string) bool { return limit != "" && !version.LaterMinor(wanted, limit) }
	return t.MinorUpgrade == fleetv1.MinorUpgradeAllow && slices.ContainsFunc(limits, reachesMinor)
}

// minorUpgradesTo returns, for each cluster in a namespace, a policy that is to take it to the minor version of a release.
func minorUpgradesTo(s *hubstate.State, namespace, wanted string) map[*fleetv1.WorkloadCluster]*fleetv1.RolloutPolicy {
	all := map[*fleetv1.WorkloadCluster]*fleetv1.RolloutPolicy{}
	for _, p := range s.Policies {
		if p.Namespace != namespace || !raisesTo(p, wanted) {
			continue
		}
		clusters := s.Series(p).Selected()
		if p.HasPatchPolicies() {
			clusters = model.AwaitingMinorUpgrade(s.Series(p))
		}
		for _, wc := range clusters {
			if version.LaterMinor(wanted, model.OldestKubelet(wc)) {
				all[wc] = p
			}
		}
	}
	return all
}

// clustersFor returns the clusters of a policy that have the minor version of a release, or are going to get it.
func clustersFor(s *hubstate.State, p *fleetv1.RolloutPolicy, wanted string) []*fleetv1.WorkloadCluster {
	minorUpgrades := minorUpgradesTo(s, p.Namespace, wanted)
	return slices.DeleteFunc(slices.Clone(s.Series(p).Selected()), func(wc *fleetv1.WorkloadCluster) bool {
		hasMinor := release.SameMinor(model.OldestKubelet(wc), wanted) || release.SameMinor(model.StepMinor(wc), wanted)
		return !hasMinor && minorUpgrades[wc] == nil
	})
}

// remaining has the clusters of a policy that lack a release.
type remaining struct {
	state         *hubstate.State
	clusters      []*status.Cluster
	minorUpgrades map[*fleetv1.WorkloadCluster]*fleetv1.RolloutPolicy
	// isBusy means that any cluster of the policy is being upgraded or soaks, so that the release can still fail.
	isBusy bool
}

func remainingIn(fleet *status.Fleet, p *fleetv1.RolloutPolicy, wanted string) remaining {
	s := fleet.State
	rest := remaining{state: s, minorUpgrades: minorUpgradesTo(s, p.Namespace, wanted)}
	for _, wc := range clustersFor(s, p, wanted) {
		c := fleet.Cluster(wc.Namespace, wc.Path())
		runs := model.OldestKubelet(wc)
		lacked, _ := release.SplitArtifact(c.Release.Wants)
		// A hosted control plane may report no patch, and only its rollout can judge that.
		lacksVersion := version.LaterMinor(wanted, runs) || version.Newer(wanted, runs) && !version.OnlyMinor(runs)
		lacksValues := runs == wanted && lacked == wanted
		if lacksVersion || lacksValues || isGetting(c, wanted) {
			rest.clusters = append(rest.clusters, c)
		}
		rest.isBusy = rest.isBusy || c.Progress.Stage == status.StageUpgrading
	}
	for _, ro := range s.Series(p).OwnRollouts {
		if w := ro.Status.Waiting; w != nil && ro.Status.EndedAt == nil && policy.ReasonIs(w.Reason, policy.InSoak) {
			rest.isBusy = true
		}
	}
	return rest
}

// isGetting reports whether the upgrade that brings a release to a cluster is still running. Its kubelets may have the version already.
func isGetting(c *status.Cluster, wanted string) bool {
	return c.Progress.Stage == status.StageUpgrading && slices.ContainsFunc(c.Progress.Current().Spec.From, func(before string) bool {
		return version.LaterMinor(wanted, before) || version.Newer(wanted, before)
	})
}

// whyNotComing is empty while each cluster may still get the release, or is exempt. finished means that the policy's own rollouts are over.
func (r remaining) whyNotComing(finished bool) string {
	for _, c := range r.clusters {
		lacks := c.Name + " runs " + model.OldestKubelet(c.Object)
		minor := r.minorUpgrades[c.Object]
		if minor == nil {
			if finished && c.Progress.Stage == "" && !c.Progress.AwaitsRollout && !isExempt(c) {
				return lacks + ", and no rollout is going to upgrade it"
			}
			continue
		}
		ro := r.state.Latest(minor.Namespace, minor.Name)
		if ro == nil {
			continue
		}
		isHalted := ro.Status.Phase == fleetv1.RolloutHalted && ro.Status.Until == fleetv1.UntilAct
		if isHalted || ro.Status.Phase == fleetv1.RolloutCancelled {
			return lacks + ", and its minor upgrade has stopped: rollout " + ro.Name + " " + policy.Phrase(string(ro.Status.Phase))
		}
	}
	return ""
}

// onlyExempt describes the clusters if all are exempt and nothing else is in progress. Otherwise it returns nil.
func (r remaining) onlyExempt() (all []string) {
	for _, c := range r.clusters {
		if r.isBusy || !isExempt(c) {
			return nil
		}
		all = append(all, term.Line(c.Name+" ("+cmp.Or(c.Stop(), "paused by its owner")+")"))
	}
	return all
}

// isExempt includes a cluster that has each patch and so another state, but whose minor upgrade is delayed.
func isExempt(c *status.Cluster) bool { return c.Stop() != "" || c.State() == status.StateExempt }
