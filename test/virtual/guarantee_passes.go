// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// This file has the guarantees about canaries (2) and staging (3). Both rest on a pass: a cluster has run a release, healthy, until the
// end of its soak and of its checks.

// soak is the state of a cluster after its upgrade has succeeded.
type soak struct {
	// nodes has what each node ran at the success. It is nil before that, and once the cluster has passed or no longer runs it.
	nodes map[string]installation
	// left has those nodes while another client has replaced their release. The soak starts again if the cluster returns to it.
	left map[string]installation
	// healthySince is zero while one of those nodes is not ready. A failure of a Soak check moves it.
	healthySince time.Time
	passed       bool
	// upgradedFurther means that a minor upgrade has ended the soak, or has come before any machine, which says nothing against the artifact.
	upgradedFurther bool
}

// installation is what a node runs.
type installation struct{ group, kubelet, image, revision string }

func (c clusterView) installations() map[string]installation {
	all := map[string]installation{}
	for _, g := range c.groups {
		for _, m := range g.machines {
			if state := g.node(m); state.Kubelet != "" && !g.excluded() && !deleting(m) {
				all[m.GetName()] = installation{g.object.GetName(), state.Kubelet, c.env.nodes[m.GetName()].Image, state.Revision}
			}
		}
	}
	return all
}

func (h *history) startSoak(u *seenUpgrade) {
	u.succeededAt = h.env.Clock.Now()
	if !h.isRollback(u) {
		u.soak = soak{nodes: h.env.view(u.server, u.cluster).installations(), healthySince: u.succeededAt}
	}
}

// observeChange records the first machine of an upgrade, which ends any soak of its cluster.
func (h *history) observeChange(u *seenUpgrade) {
	u.changed = true
	u.changedAt = h.env.Clock.Now()
	u.onlyCommitted = u.inGit && !h.isInSpecs(u)
	h.recordPasses()
	for _, other := range h.upgrades {
		if other.clusterUID != u.clusterUID {
			continue
		}
		other.soak.left = nil
		if other.soak.nodes != nil {
			other.soak = soak{upgradedFurther: u.raisesMinor}
		}
		if u.raisesMinor && other != u && other.onlyCommitted {
			other.soak.upgradedFurther = true
		}
	}
}

// isInSpecs reports whether a node group has the version of an upgrade in its spec.
func (h *history) isInSpecs(u *seenUpgrade) bool {
	hasVersion := func(g *group) bool { return reaches(g.version(), h.targetOf(u).Version) }
	return slices.ContainsFunc(h.env.view(u.server, u.cluster).groups, hasVersion)
}

// observeSoaks is called after each change in a cluster.
func (h *history) observeSoaks(cluster string) {
	for _, u := range h.upgrades {
		if u.cluster == cluster && u.onlyCommitted {
			u.onlyCommitted = !h.isInSpecs(u)
		}
		if u.cluster == cluster && u.soak.left != nil {
			h.observeReturn(u)
		}
		if u.cluster != cluster || u.soak.nodes == nil || h.hasPassed(u) {
			continue
		}
		c := h.env.view(u.server, u.cluster)
		now := c.installations()
		isUnready := func(node string) bool { return now[node] != installation{} && !h.env.NodeState(node).Ready }
		switch {
		case c.object == nil, c.object.GetUID() != u.clusterUID:
			u.soak.nodes = nil
		case hasLeft(u.soak.nodes, now):
			u.soak = soak{left: u.soak.nodes}
		case slices.ContainsFunc(slices.Collect(maps.Keys(u.soak.nodes)), isUnready):
			u.soak.healthySince = time.Time{}
		case u.soak.healthySince.IsZero():
			u.soak.healthySince = h.env.Clock.Now()
		}
	}
}

// observeReturn starts the soak of a cluster again once it runs what it had left.
func (h *history) observeReturn(u *seenUpgrade) {
	c := h.env.view(u.server, u.cluster)
	if c.object == nil || c.object.GetUID() != u.clusterUID || len(c.goals()) > 0 {
		return
	}
	if now := c.installations(); !hasLeft(u.soak.left, now) {
		u.soak = soak{nodes: now, healthySince: h.env.Clock.Now()}
	}
}

// hasLeft reports whether a node group has nodes, but none with what it ran before.
func hasLeft(before, now map[string]installation) bool {
	current := slices.Collect(maps.Values(now))
	for _, had := range before {
		if !slices.Contains(current, had) && slices.ContainsFunc(current, func(has installation) bool { return has.group == had.group }) {
			return true
		}
	}
	return false
}

func (h *history) observeRun(run *fleetv1.CheckRun) {
	if run.Spec.Rollout == nil || run.Spec.RecordsBaseline || run.Spec.Observes || run.Status.Result == "" {
		return
	}
	h.recordPasses()
	k := checkKey{run.Spec.Rollout.UID, run.Spec.ClusterUpgrade, run.Spec.Check, run.Spec.At}
	if h.checks[k] == fleetv1.CheckPassed && k.at != fleetv1.Soak { // The other points need one pass.
		return
	}
	h.checks[k] = run.Status.Result
	for _, u := range h.upgrades {
		restarts := k.at == fleetv1.Soak && run.Status.Result == fleetv1.CheckFailed && !u.soak.healthySince.IsZero()
		if restarts && u.rollout == k.rollout && u.name == k.upgrade && run.Status.ObservedAt.After(u.soak.healthySince) {
			u.soak.healthySince = run.Status.ObservedAt.Time
		}
	}
}

// recordPasses must be called before anything changes that a pass depends on.
func (h *history) recordPasses() {
	for _, u := range h.upgrades {
		h.hasPassed(u)
	}
}

// hasPassed reports whether the cluster of an upgrade has passed its artifact, and keeps that result.
func (h *history) hasPassed(u *seenUpgrade) bool {
	isPromoted := !u.succeededAt.IsZero() && !u.soak.passed && !h.isRollback(u) && h.requestedSince(u, fleetv1.VerbPromote, u.succeededAt)
	if isPromoted || u.soak.nodes != nil && h.whyNotPassed(u) == "" {
		u.soak = soak{passed: true}
	}
	return u.soak.passed
}

func (h *history) whyNotPassed(u *seenUpgrade) string {
	switch {
	case u.succeededAt.IsZero():
		return u.cluster + " has not finished"
	case u.soak.nodes == nil:
		return u.cluster + " has left it before the end of its soak"
	case u.soak.healthySince.IsZero():
		return u.cluster + " is unhealthy"
	}
	if elapsed, needed := h.env.Clock.Since(u.soak.healthySince), h.soakOf(u); elapsed < needed-timeTolerance {
		return fmt.Sprintf("%s has soaked for %s of %s", u.cluster, elapsed.Round(time.Second), needed)
	}
	return h.lacksCheck(u, fleetv1.Soak)
}

// soakOf returns how long a cluster has to soak for a pass: as long as the canaries, or without any as its own wave. A user may have
// expedited the release, which does not apply to a minor upgrade.
func (h *history) soakOf(u *seenUpgrade) time.Duration {
	p, wave := h.policyOf(u), canaryWave
	if p.Canaries.None != nil {
		wave = u.wave
	}
	if waveOf(p, wave).SoakDuration == nil {
		return 0
	}
	needed := waveOf(p, wave).SoakDuration.Duration
	for _, a := range h.actions {
		namesIt := a.Spec.Policy == h.policies[u.policy].Name && slices.Contains(a.Spec.Releases, releaseName(h.targetOf(u)))
		if namesIt && a.Status.Result == fleetv1.ActionDone && !u.raisesMinor && a.Spec.Until.After(u.succeededAt.Add(a.Spec.Soak.Duration-timeTolerance)) {
			needed = min(needed, a.Spec.Soak.Duration)
		}
	}
	return needed
}

// goesFirst reports whether a cluster that is no canary gets an artifact that has not passed, in a policy with canaries. A minor upgrade
// and its patch policies share their passes.
func (h *history) goesFirst(u *seenUpgrade) bool {
	if u.wave == canaryWave || h.isRollback(u) || u.plannedWith.Canaries.None != nil {
		return false
	}
	own := h.policies[u.policy]
	return !slices.ContainsFunc(h.upgrades, func(other *seenUpgrade) bool {
		p := h.policies[other.policy]
		isLinked := slices.Contains(own.Spec.PatchedBy, p.Name) || slices.Contains(p.Spec.PatchedBy, own.Name)
		isInherited := isLinked && h.hasRelease(other, u) && other.artifactOf(h.targetOf(u)) == u.artifact
		isOwn := p.Name == own.Name && other.artifact == u.artifact
		// upgrade-now waits for the upgrade of a trial, but not for its soak.
		isAwaited := other.soak.nodes != nil && h.requested(u, fleetv1.VerbUpgradeNow)
		return (isOwn || isInherited) && (h.hasPassed(other) || isAwaited)
	})
}

// joinsTrial finds a cluster that tries an artifact while another one does, or after others have not passed it. Automatic recovery may
// let one further cluster try. Any more need a command.
func (h *history) joinsTrial(u *seenUpgrade) string {
	if !h.goesFirst(u) {
		return ""
	}
	earlier := map[string]string{}
	for _, other := range h.upgrades {
		if !h.hasTriedBefore(other, u) || h.isDismissed(other, u) {
			continue
		}
		isTrying := h.isSoaking(other) || h.isInProgress(other)
		if other.rollout == u.rollout && isTrying {
			return "it is the second cluster on an artifact that has not passed: " + h.whyNotPassed(other)
		}
		if !other.soak.upgradedFurther {
			earlier[other.cluster] = h.whyNotPassed(other)
		}
	}
	if len(earlier) == 0 || len(earlier) == 1 && h.policyOf(u).Recovery == fleetv1.RecoveryAutomatic {
		return ""
	}
	return "it is a further cluster on an artifact that has not passed: " + strings.Join(slices.Sorted(maps.Values(earlier)), ", ")
}

// hasTriedBefore reports whether another cluster of the policy has started the artifact of an upgrade.
func (h *history) hasTriedBefore(other, u *seenUpgrade) bool {
	hasStarted := other.changed || h.awaitsMerge(other)
	return hasStarted && other.policy == u.policy && other.artifact == u.artifact && other.cluster != u.cluster
}

// overtakesCanary finds a trial of an artifact that a canary has yet to get. Only automatic recovery may pass over a canary.
func (h *history) overtakesCanary(u *seenUpgrade) string {
	if !u.first || u.admittedWith.Recovery == fleetv1.RecoveryAutomatic || h.rollouts[u.rollout].Spec.Behind {
		return ""
	}
	for _, canary := range h.upgrades {
		isDue := canary.rollout == u.rollout && canary.wave == canaryWave && canary.artifact == u.artifact && canary.admittedWith == nil
		if isDue && h.couldStart(canary) && !h.isDismissed(canary, u) {
			return "canary " + canary.cluster + " has not started"
		}
	}
	return ""
}

// couldStart reports whether a cluster still needs its release, and need not wait for staging.
func (h *history) couldStart(u *seenUpgrade) bool {
	return u.isEligible && u.succeededAt.IsZero() && !h.isLost(u) && h.overtakesStaging(u) == ""
}

// isSoaking reports whether a cluster is on its way to a pass: it is healthy, and no spec replaces its nodes.
func (h *history) isSoaking(u *seenUpgrade) bool {
	return u.soak.nodes != nil && !u.soak.healthySince.IsZero() && !h.failsCheck(u) && len(h.env.view(u.server, u.cluster).goals()) == 0
}

func (h *history) failsCheck(u *seenUpgrade) bool {
	for k, result := range h.checks {
		if k.rollout == u.rollout && k.upgrade == u.name && result == fleetv1.CheckFailed {
			return true
		}
	}
	return false
}

// isDismissed reports whether a user has let others try an artifact after one cluster: with skip, resume or restart, by deleting the
// cluster of an earlier Rollout, by editing the policy, or by publishing another release in between.
func (h *history) isDismissed(first, u *seenUpgrade) bool {
	if h.requested(first, fleetv1.VerbSkip) || h.requestedSince(first, fleetv1.VerbResume, first.admittedAt) {
		return true
	}
	if first.rollout == u.rollout {
		return false
	}
	for _, ro := range h.rollouts {
		isLater := ro.Spec.Policy.UID == u.policy && ro.Spec.Number > h.rollouts[first.rollout].Spec.Number && !ro.IsRollback()
		if isLater && (ro.Spec.Action != "" || first.artifactOf(ro.Spec.Target) != first.artifact) {
			return true
		}
	}
	return h.isLost(first) || h.editedAt[u.policy].After(first.admittedAt)
}

// hasRelease reports whether another upgrade has installed what its cluster would get from the release of u.
func (h *history) hasRelease(other, u *seenUpgrade) bool {
	target := h.targetOf(other)
	target.Version = h.targetOf(u).Version
	if values := h.targetOf(u).Values; len(values) > 0 {
		target.Values = values
	}
	return other.artifactOf(target) == other.artifact
}

// overtakesStaging finds a start in production before a cluster of staging has passed the release.
func (h *history) overtakesStaging(u *seenUpgrade) string {
	own, target := h.policies[u.policy], h.targetOf(u)
	follow := cmp.Or(h.patchPolicyOf(&own.Spec, u.subject), own).Spec.Target.Follow
	if follow == nil || follow.After == "" || h.isRollback(u) || strings.Contains(own.Annotations[fleetv1.AcceptUnverifiedAnnotation], releaseName(target)) {
		return ""
	}
	if limit := own.Spec.Target.Follow; limit != nil && limit.AfterTimeout != nil {
		if h.env.Clock.Since(cmp.Or(h.listedAt[target.Version], own.CreationTimestamp.Time)) >= limit.AfterTimeout.Duration {
			return ""
		}
	}
	staging := h.policyNamed(follow.After)
	for _, other := range h.upgrades {
		inStaging := h.policies[other.policy].Name == follow.After || staging != nil && h.selects(staging.Spec.Clusters, other.subject)
		if inStaging && h.hasRelease(other, u) && h.hasPassed(other) {
			return ""
		}
	}
	return fmt.Sprintf("%s has not passed in a cluster of policy %s", releaseName(target), follow.After)
}
