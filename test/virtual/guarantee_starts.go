// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// This file has the guarantees about a start: approvals, checks and stops (1), fixes (4), limits (5) and the quorum (6).

// judgeAdmission is called when the hub records the intent to start a cluster, also after a retry or a deferral.
func (h *history) judgeAdmission(u *seenUpgrade) {
	if !u.changed {
		u.before = h.env.view(u.server, u.cluster).nodeSpecs()
		u.first = h.goesFirst(u)
		u.kinds = h.kindsOfMachines(u)
		u.exceededLimit = cmp.Or(h.joinsReplacement(u), h.joinsProposal(u))
		h.report(u, "starts", guarantee(1, h.lacksCheck(u, fleetv1.BeforeWave)), guarantee(1, h.freezeOf(u, fleetv1.FreezeNoNewClusters)))
		h.report(u, "starts", guarantee(2, h.overtakesCanary(u)), guarantee(3, h.overtakesStaging(u)))
		h.report(u, "starts", guarantee(4, h.lacksFix(u)), guarantee(4, h.rollsBackUnasked(u)))
		h.report(u, "starts", guarantee(1, h.isUnselected(u)), guarantee(2, h.standsInTooEarly(u)))
		h.report(u, "starts", guarantee(9, h.undoesWithoutEvidence(u)), guarantee(9, h.replacesOwnersImage(u)))
	}
	u.missingApproval = h.lacksApprovals(u)
}

// judgeStart is called when a machine starts under a claim, and for a proposal, which changes its cluster only with the merge.
func (h *history) judgeStart(holder claim, isProposal bool) {
	u := h.upgrade(holder.UID)
	if u == nil {
		return
	}
	// A pool without surge deletes a machine first. Its replacement belongs to the machine in progress.
	lacksMachine := func(g *group) bool { return len(g.machines) < g.replicas() }
	if !u.changed || !slices.ContainsFunc(h.env.view(u.server, u.cluster).groups, lacksMachine) {
		h.report(u, "gets a machine", guarantee(1, h.stopOf(u)), guarantee(1, u.missingApproval))
	}
	if !isProposal {
		u.lastMachineAt = h.env.Clock.Now()
	}
	if u.changed {
		return
	}
	if u.admittedWith == nil {
		h.report(u, "is changed", invariant(4, "the hub has not recorded its start"))
		return
	}
	h.report(u, "is changed", guarantee(1, h.lacksCheck(u, fleetv1.BeforeCluster)), guarantee(2, h.joinsTrial(u)), guarantee(5, h.exceedsLimit(u)))
	h.report(u, "is changed", guarantee(2, h.joinsLookupTrial(u)), guarantee(2, h.joinsUncoveredTrial(u)))
	h.report(u, "is changed", invariant(28, h.lacksMinorRecord(u)), invariant(28, h.continuesMinorUpgrade(u)))
	if !isProposal {
		h.observeChange(u)
	}
}

// VoidApprovals tells the judge that the test has made an edit after which the existing approvals do not count. Rejections still do.
func (j *Judge) VoidApprovals() {
	for _, a := range List[*fleetv1.Approval](j.env) {
		j.env.history.voided[a.UID] = true
	}
}

// waveKey is a wave of the policy in one Rollout.
type waveKey struct {
	rollout types.UID
	wave    string
}

// observeApprovalCounts is called for each write of a Rollout. From its plan on, no edit lowers a count that the hub could have seen.
func (h *history) observeApprovalCounts(ro *fleetv1.Rollout) {
	p := h.policies[ro.Spec.Policy.UID]
	if p == nil || ro.Status.Plan == nil {
		return
	}
	for _, w := range slices.Concat(p.Spec.Waves, []fleetv1.Wave{{Name: canaryWave, Approval: p.Spec.Canaries.Approval}}) {
		if k := (waveKey{ro.UID, w.Name}); w.Approval != nil {
			h.mostApprovals[k] = max(h.mostApprovals[k], w.Approval.Count)
		}
	}
}

func (h *history) lacksApprovals(u *seenUpgrade) string {
	p := h.policyOf(u)
	needed := h.registration(u.server).Spec.MinApprovals
	for _, wave := range u.gatingWaves() {
		if gate := waveOf(p, wave).Approval; gate != nil {
			needed = max(needed, gate.Count)
		}
		needed = max(needed, h.mostApprovals[waveKey{u.rollout, wave}])
	}
	var given int32
	rollback := h.rollouts[u.rollout].Spec.Rollback
	// No edit ends a rejection, not even the removal of the gate.
	wasGated := needed > 0 || waveOf(u.plannedWith, u.approvedAs).Approval != nil
	for user, a := range h.newestApprovals(u) {
		hasExpired := a.Spec.ExpiresAt != nil && a.Spec.ExpiresAt.Time.Before(h.env.Clock.Now())
		isRequester := p.Change != nil && p.Change.RequestedBy == user
		isAuthor := rollback != nil && rollback.By == user
		switch {
		case !wasGated, hasExpired:
		case a.Spec.Decision == fleetv1.DecisionRejected:
			return user + " has rejected wave " + u.approvedAs
		case !isRequester && !isAuthor && !h.voided[a.UID]:
			given++
		}
	}
	if given < needed {
		return fmt.Sprintf("it has %d of %d approvals for wave %s", given, needed, u.approvedAs)
	}
	return ""
}

// newestApprovals returns each user's last decision about the wave of an upgrade.
func (h *history) newestApprovals(u *seenUpgrade) map[string]*fleetv1.Approval {
	newest := map[string]*fleetv1.Approval{}
	for _, a := range List[*fleetv1.Approval](h.env) {
		isNewer := newest[a.Spec.By] == nil || !a.CreationTimestamp.Before(&newest[a.Spec.By].CreationTimestamp)
		if isNewer && a.Spec.Rollout == h.rollouts[u.rollout].Name && a.Spec.Wave == u.approvedAs {
			newest[a.Spec.By] = a
		}
	}
	return newest
}

// lacksCheck returns a check of one point that an upgrade has not passed. It omits checks that were added to the policy after the plan.
func (h *history) lacksCheck(u *seenUpgrade, at fleetv1.CheckPoint) string {
	if h.isRollback(u) || at != fleetv1.Soak && h.bypasses(u, fleetv1.BypassChecks) {
		return ""
	}
	planned := checksOf(u.plannedWith, at, u.gatingWaves())
	for _, name := range checksOf(h.policyOf(u), at, u.gatingWaves()) {
		inCluster, inWave := h.checks[checkKey{u.rollout, u.name, name, at}], h.checks[checkKey{u.rollout, "", name, at}]
		if slices.Contains(planned, name) && inCluster != fleetv1.CheckPassed && inWave != fleetv1.CheckPassed {
			return fmt.Sprintf("%s has not passed the %s check %s", u.cluster, at, name)
		}
	}
	return ""
}

func checksOf(p *fleetv1.RolloutPolicySpec, at fleetv1.CheckPoint, waves []string) (names []string) {
	for _, c := range p.Checks {
		applies := len(c.Waves) == 0 || slices.ContainsFunc(waves, func(wave string) bool { return slices.Contains(c.Waves, wave) })
		if applies && c.At == at {
			names = append(names, c.Name)
		}
	}
	return names
}

// stopOf returns the stop of a user that forbids a machine of an upgrade to start. The test states the windows, in Judge.Closed.
func (h *history) stopOf(u *seenUpgrade) string {
	for _, p := range h.governingPolicies(u) {
		if p.Spec.Paused && h.isSeen(p.UID) {
			return "policy " + p.Name + " is paused"
		}
	}
	for _, a := range h.actions {
		isCancellation := a.Spec.Verb == fleetv1.VerbCancel && a.Status.Result == fleetv1.ActionDone
		if isCancellation && h.env.Clock.Since(a.CreationTimestamp.Time) >= timeTolerance && h.cancels(a, u) {
			return "rollout " + a.Spec.Rollout + " is cancelled"
		}
	}
	return cmp.Or(h.refusedRelease(u), h.freezeOf(u, fleetv1.FreezeNoNewMachines))
}

// refusedRelease finds a release that the catalog blocks, or that is above the maxVersions of a policy.
func (h *history) refusedRelease(u *seenUpgrade) string {
	target := h.targetOf(u)
	listed, catalog := h.listing(h.policyOf(u), target.Version)
	goesBack := h.isRollback(u) && !h.isCorrection(u)
	blocked := isBlocked(listed, target.Values)
	if goesBack {
		blocked = h.replacesNodesWithBlocked(u)
	}
	if blocked && h.isSeen(catalog.UID) {
		return "the catalog blocks " + releaseName(target)
	}
	for _, p := range h.governingPolicies(u) {
		if isAboveMax(p.Spec.Target, target.Version) && h.isSeen(p.UID) && !goesBack {
			return "policy " + p.Name + " does not allow " + target.Version
		}
	}
	return ""
}

func isAboveMax(t fleetv1.Target, version string) bool {
	return t.Follow != nil && slices.ContainsFunc(t.Follow.MaxVersions, func(limit string) bool {
		return MinorsAhead(version, limit) == 0 && CompareVersions(version, limit) > 0
	})
}

// cancels reports whether a cancellation applies to an upgrade. That of a minor upgrade lasts until a restart, also for later releases.
func (h *history) cancels(a *fleetv1.RolloutAction, u *seenUpgrade) bool {
	if a.Spec.Rollout == h.rollouts[u.rollout].Name {
		return true
	}
	isCancelled := false
	for _, ro := range h.rollouts {
		switch {
		case ro.Spec.Policy.UID != u.policy, ro.IsRollback():
		case ro.Spec.Action != "" && !ro.CreationTimestamp.Before(&a.CreationTimestamp):
			return false
		case ro.Name == a.Spec.Rollout:
			isCancelled = ro.Spec.Number < h.rollouts[u.rollout].Spec.Number
		}
	}
	return isCancelled && len(u.plannedWith.PatchedBy) > 0 && !h.editedAt[u.policy].After(a.CreationTimestamp.Time)
}

// isSeen reports whether the hub has had the time to see the last edit of an object.
func (h *history) isSeen(uid types.UID) bool {
	return h.env.Clock.Since(h.editedAt[uid]) >= timeTolerance
}

// governingPolicies returns the policy of an upgrade, and for a minor upgrade also the policy that patches its cluster.
func (h *history) governingPolicies(u *seenUpgrade) []*fleetv1.RolloutPolicy {
	if patches := h.patchPolicyOf(h.policyOf(u), u.subject); patches != nil {
		return []*fleetv1.RolloutPolicy{h.policies[u.policy], patches}
	}
	return []*fleetv1.RolloutPolicy{h.policies[u.policy]}
}

func isBlocked(listed fleetv1.ListedVersion, values []fleetv1.ReleaseValue) bool {
	return listed.Blocked || slices.ContainsFunc(values, func(v fleetv1.ReleaseValue) bool {
		return slices.Contains(listed.BlockedValues, v.Name+"="+v.Value)
	})
}

// freezeOf returns a Freeze that covers an upgrade, and that has an effect or a stronger one.
func (h *history) freezeOf(u *seenUpgrade, effect fleetv1.FreezeEffect) string {
	now := h.env.Clock.Now()
	for _, f := range List[*fleetv1.Freeze](h.env) {
		scope := f.Spec.Scope
		namesPolicy := func(p *fleetv1.RolloutPolicy) bool { return slices.Contains(scope.Policies, p.Name) }
		switch {
		case !h.isSeen(f.UID), f.Spec.LiftedBy != "", h.bypasses(u, fleetv1.BypassFreeze):
		case f.Spec.From != nil && now.Before(f.Spec.From.Time), f.Spec.Until != nil && !now.Before(f.Spec.Until.Time):
		case f.Spec.Effect == fleetv1.FreezeNoNewClusters && effect != f.Spec.Effect:
		case scope.All != nil, slices.Contains(scope.Clusters, u.path()), slices.Contains(scope.ManagementClusters, u.server),
			matches(scope.Selector, u.labels), slices.ContainsFunc(h.governingPolicies(u), namesPolicy):
			return "Freeze " + f.Name + " covers it"
		}
	}
	return ""
}

// lacksFix finds a minor upgrade to an earlier release than one that a user has expedited in its patch policies.
func (h *history) lacksFix(u *seenUpgrade) string {
	version := h.targetOf(u).Version
	for _, a := range h.actions {
		if !u.raisesMinor || a.Status.Result != fleetv1.ActionDone || !slices.Contains(h.policyOf(u).PatchedBy, a.Spec.Policy) {
			continue
		}
		for _, release := range a.Spec.Releases {
			if fix, _, _ := strings.Cut(release, "@"); MinorsAhead(fix, version) == 0 && CompareVersions(fix, version) > 0 {
				return version + " lacks the expedited fix of " + fix
			}
		}
	}
	return ""
}

// exceedsLimit finds a start beside as many clusters in progress as one of its limits allows.
func (h *history) exceedsLimit(u *seenUpgrade) string {
	others := slices.DeleteFunc(slices.Clone(h.upgrades), func(other *seenUpgrade) bool {
		// The checks before an upgrade take time, in which a cluster with other limits may start, or a reviewer may merge a proposal.
		isLaterRival := other.policy != u.policy && other.admission > u.admission
		isLater := isLaterRival || h.isMergedAfter(other, u.admittedAt)
		return other == u || isLater || !other.changed || !other.succeededAt.IsZero() || !h.isInProgress(other)
	})
	for _, l := range h.limitsOf(u) {
		sharing := slices.DeleteFunc(slices.Clone(others), func(other *seenUpgrade) bool { return !l.counts(other) })
		if len(sharing) >= l.max {
			return fmt.Sprintf("%s is %d, and %s is in progress", l.name, l.max, sharing[0].cluster)
		}
	}
	return u.exceededLimit
}

// joinsProposal finds a start beside open proposals that fill a perLabel limit, with or without a slot. They can be merged at any time,
// so it is called with the intent.
func (h *history) joinsProposal(u *seenUpgrade) string {
	if h.isRollback(u) || h.requested(u, fleetv1.VerbUpgradeNow) {
		return ""
	}
	for _, l := range u.admittedWith.Limits {
		var open []string
		for _, other := range h.upgrades {
			isPartner := other.cluster != u.cluster && u.labels[l.PerLabel] != "" && other.labels[l.PerLabel] == u.labels[l.PerLabel]
			if isPartner && other.admission < u.admission && h.awaitsMerge(other) {
				open = append(open, other.cluster)
			}
		}
		if len(open) >= int(l.Max) {
			return fmt.Sprintf("the limit per %s is %d, and %s awaits its merge", l.PerLabel, l.Max, open[0])
		}
	}
	return ""
}

// joinsReplacement finds a start beside clusters whose control planes Cluster API is replacing, whoever has requested that. It is called
// with the intent, since the checks before an upgrade take time.
func (h *history) joinsReplacement(u *seenUpgrade) string {
	var replacing []*seenUpgrade
	for _, cluster := range h.env.Objects(u.server, "Cluster") {
		if c := h.env.view(u.server, cluster.GetName()); c.name != u.cluster && c.replacesControlPlane() {
			replacing = append(replacing, &seenUpgrade{subject: c.subject(fleetv1.Target{})})
		}
	}
	for _, l := range h.limitsOf(u) {
		sharing := slices.DeleteFunc(slices.Clone(replacing), func(other *seenUpgrade) bool { return !l.counts(other) })
		if len(sharing) >= l.max {
			return fmt.Sprintf("%s is %d, and the control plane of %s is being replaced", l.name, l.max, sharing[0].cluster)
		}
	}
	return ""
}

// replacesControlPlane reports whether a control plane has outdated machines, and a recent new one that the hub can have seen.
func (c clusterView) replacesControlPlane() bool {
	return !c.paused() && slices.ContainsFunc(c.groups, func(g *group) bool {
		isRecent := func(m *unstructured.Unstructured) bool {
			age := c.env.Clock.Since(m.GetCreationTimestamp().Time)
			return !g.outdated(m) && age > 3*time.Minute && age < 15*time.Minute
		}
		return g.isControlPlane() && !g.paused() && slices.ContainsFunc(g.machines, g.outdated) && slices.ContainsFunc(g.machines, isRecent)
	})
}

type limit struct {
	name   string
	max    int
	counts func(*seenUpgrade) bool
}

func (h *history) limitsOf(u *seenUpgrade) (all []limit) {
	sameServer := func(other *seenUpgrade) bool { return other.server == u.server }
	if most := h.registration(u.server).Spec.MaxConcurrentClusters; most != nil {
		all = append(all, limit{"maxConcurrentClusters", int(*most), sameServer})
	}
	for _, l := range u.admittedWith.Limits {
		if l.PerLabel == "" {
			all = append(all, limit{"the limit per management cluster", int(l.Max), sameServer})
			continue
		}
		sameLabel := func(other *seenUpgrade) bool { return other.labels[l.PerLabel] == u.labels[l.PerLabel] }
		all = append(all, limit{"the limit per " + l.PerLabel, int(l.Max), sameLabel})
	}
	// A cluster that is unreachable frees the slot of its wave, and a deferred one may catch up with the limit of the last wave.
	sameWave := func(other *seenUpgrade) bool {
		return other.rollout == u.rollout && other.wave == u.wave && h.env.members[other.server].Unreachable == ""
	}
	if waves := u.admittedWith.Waves; u.wave != "" {
		most := h.concurrency(u, waveOf(u.admittedWith, u.wave))
		if h.catchesUp(u) {
			most = max(most, h.concurrency(u, waves[len(waves)-1]))
		}
		all = append(all, limit{"maxConcurrency", most, sameWave})
	}
	return all
}

// catchesUp reports whether a cluster starts after its wave has closed, or in a Rollout for clusters that are behind.
func (h *history) catchesUp(u *seenUpgrade) bool {
	ro := h.rollouts[u.rollout]
	return ro.Spec.Behind || slices.ContainsFunc(ro.Status.Waves, func(w fleetv1.WaveStatus) bool { return w.Name == u.approvedAs && w.ClosedAt != nil })
}

// concurrency returns maxConcurrency of a wave. A percentage refers to its clusters, which are at most those of the whole Rollout.
func (h *history) concurrency(u *seenUpgrade, w fleetv1.Wave) int {
	planned := slices.DeleteFunc(slices.Clone(h.upgrades), func(other *seenUpgrade) bool { return other.rollout != u.rollout })
	most, _ := intstr.GetScaledValueFromIntOrPercent(w.MaxConcurrency, len(planned), false) // An absent value is an error, and 0.
	others := slices.DeleteFunc(planned, func(other *seenUpgrade) bool { return other.wave != w.Name && !h.catchesUp(u) || !other.isEligible })
	return max(most, 1, min(w.MinConcurrency, len(others)/2))
}

// unnoticedDeath is how long before a refresh another node may have been switched off: it renews its Lease only now and then.
const unnoticedDeath = 15 * time.Second

// endangersQuorum finds an attempt on a control plane node while another one is not alive. Where the Leases are out of reach, a node
// counts as alive for as long as its Node is Ready.
func (c clusterView) endangersQuorum(node string) string {
	if !c.isControlPlane(groupOf(node)) {
		return ""
	}
	e, now, at := c.env, c.env.Clock.Now(), c.env.nodes[node].cluster
	connects := e.members[c.server].Refresh != fleetv1.RefreshProvider || e.allowsWorkloadReads(c.server)
	readsLeases := connects && !e.hasFault(at, LeaseForbidden) && !e.hasFault(at, LeaseUnreadable)
	for _, name := range c.joined(c.nodesOf(groupOf(node))) {
		switch other := e.nodes[name]; {
		case name == node:
		case readsLeases && other.isOff(now.Add(-unnoticedDeath-time.Nanosecond)):
			return name + " is switched off"
		case !other.shownAt(now, e.RestartTime).Ready:
			return name + " is not ready"
		case e.NodeState(name).Refreshing && !other.untouched:
			return name + " is being refreshed"
		}
	}
	return ""
}
