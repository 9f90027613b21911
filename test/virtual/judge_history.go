// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// timeTolerance is how long the hub may take to see an edit. It also covers timestamps that are stored in whole seconds.
const timeTolerance = 5 * time.Second

// history is what the judges of all management clusters have seen. It outlives the objects, and a fork gets a copy.
type history struct {
	env *Env
	// policies, rollouts and actions have the last state of each, and editedAt the last change of the spec of a policy, Freeze or catalog.
	policies map[types.UID]*fleetv1.RolloutPolicy
	rollouts map[types.UID]*fleetv1.Rollout
	actions  map[types.UID]*fleetv1.RolloutAction
	editedAt map[types.UID]time.Time
	// upgrades are in the order of their creation.
	upgrades []*seenUpgrade
	// checks has the latest result of each in an upgrade, and failing those whose latest result in a cluster is a failure.
	checks  map[checkKey]fleetv1.CheckResult
	failing map[clusterCheck]bool
	// lostBlocks are the versions that a deleted catalog has blocked, and about which no later one has decided.
	lostBlocks map[string]bool
	// listedAt is when a catalog first had each version, and voided are the Approvals that an edit has voided.
	listedAt map[string]time.Time
	voided   map[types.UID]bool
	// mostApprovals is the highest approval.count that each wave has had during a Rollout.
	mostApprovals map[waveKey]int32
	// copies are the machine templates that Windlass has created, and replacedFor has the target for which a node group last left one.
	copies      map[types.UID]bool
	replacedFor map[string]fleetv1.Target
	// newestNodes has the newest version that a Node of each node group has ever had.
	newestNodes map[groupKey]string
	// proposals are by the name of their branch, and prefixes are earlier values of pushBranch.
	proposals map[string]seenProposal
	prefixes  []seenPrefix
}

// seenUpgrade is one cluster in one Rollout.
type seenUpgrade struct {
	subject

	uid, rollout, policy types.UID
	name                 string
	// wave is the one that its policy gives it, and approvedAs the one that the plan shows to approvers.
	wave, approvedAs string
	artifact         string
	isEligible       bool
	// raisesMinor means that its policy allows minor upgrades, and that all its nodes ran an earlier minor version at planning.
	raisesMinor bool
	// plannedWith is the policy at planning, and admittedWith when the hub last recorded its start; nil if it never has.
	plannedWith, admittedWith *fleetv1.RolloutPolicySpec
	admittedAt                time.Time
	// admission orders the starts of one instant.
	admission int
	// missingApproval is what it lacked then. That matters only if it gets a machine, and not if it merely repeats its checks.
	missingApproval string
	// exceededLimit is the same for a limit that changing clusters or open proposals had filled.
	exceededLimit string
	// before has the nodeSpecs of each node group at its start.
	before map[string][]nodeSpec
	// changed means that Windlass has started one of its machines, first at changedAt and last at lastMachineAt.
	changed                  bool
	changedAt, lastMachineAt time.Time
	// onlyCommitted means that its version was pushed to Git, and has never been in a spec of its cluster.
	onlyCommitted bool
	// first means that it is no canary, and that its artifact had not passed when it started.
	first bool
	// kinds are the kinds of machines that it had at its start.
	kinds []string
	// hadBadMachine means that a machine was missing, not ready or not at the target when the upgrade failed.
	hadBadMachine bool
	succeededAt   time.Time
	soak          soak
}

// checkKey identifies the runs of a check. upgrade is empty if it needs no cluster.
type checkKey struct {
	rollout        types.UID
	upgrade, check string
	at             fleetv1.CheckPoint
}

func newHistory(e *Env) *history {
	h := &history{
		env:         e,
		policies:    map[types.UID]*fleetv1.RolloutPolicy{},
		rollouts:    map[types.UID]*fleetv1.Rollout{},
		actions:     map[types.UID]*fleetv1.RolloutAction{},
		editedAt:    map[types.UID]time.Time{},
		checks:      map[checkKey]fleetv1.CheckResult{},
		failing:     map[clusterCheck]bool{},
		listedAt:    map[string]time.Time{},
		lostBlocks:  map[string]bool{},
		voided:      map[types.UID]bool{},
		copies:      map[types.UID]bool{},
		replacedFor: map[string]fleetv1.Target{},
		newestNodes: map[groupKey]string{},
		proposals:   map[string]seenProposal{},

		mostApprovals: map[waveKey]int32{},
	}
	for _, c := range List[*fleetv1.VersionCatalog](e) {
		h.observe(nil, c)
	}
	for _, p := range List[*fleetv1.RolloutPolicy](e) {
		h.observe(nil, p)
	}
	return h
}

func (h *history) fork(e *Env) *history {
	if h == nil {
		return nil
	}
	c := &history{
		env:         e,
		policies:    maps.Clone(h.policies),
		rollouts:    maps.Clone(h.rollouts),
		actions:     maps.Clone(h.actions),
		editedAt:    maps.Clone(h.editedAt),
		checks:      maps.Clone(h.checks),
		failing:     maps.Clone(h.failing),
		listedAt:    maps.Clone(h.listedAt),
		lostBlocks:  maps.Clone(h.lostBlocks),
		voided:      maps.Clone(h.voided),
		copies:      maps.Clone(h.copies),
		replacedFor: maps.Clone(h.replacedFor),
		newestNodes: maps.Clone(h.newestNodes),
		proposals:   maps.Clone(h.proposals),
		prefixes:    slices.Clone(h.prefixes),

		mostApprovals: maps.Clone(h.mostApprovals),
	}
	for _, u := range h.upgrades {
		c.upgrades = append(c.upgrades, new(*u))
	}
	return c
}

// observe is called after each write by any client.
func (h *history) observe(before, after client.Object) {
	if h == nil {
		return
	}
	defer h.observeProposals(before, after)
	if o, is := cmp.Or(after, before).(*unstructured.Unstructured); is {
		h.observeMachine(o)
		h.observeSoaks(cmp.Or(o.GetLabels()[clusterNameLabel], o.GetName()))
	}
	if deleted, is := before.(*fleetv1.VersionCatalog); is && after == nil {
		h.observeLostBlocks(deleted)
	}
	switch o := after.(type) {
	case *fleetv1.Freeze:
		h.observeEdit(before, o)
	case *fleetv1.VersionCatalog:
		h.observeEdit(before, o)
		h.observeListings(o)
	case *fleetv1.RolloutPolicy:
		h.observeEdit(before, o)
		h.policies[o.UID] = h.withDefaults(o)
		h.judgeFaults(o)
	case *fleetv1.Rollout:
		h.rollouts[o.UID] = o
		h.observeApprovalCounts(o)
	case *fleetv1.RolloutAction:
		h.actions[o.UID] = o
	case *fleetv1.CheckRun:
		h.observeRun(o)
		h.observeFault(o)
	case *fleetv1.RolloutRecord:
		h.judgeRecord(o)
	case *fleetv1.ClusterUpgrade:
		if previous, existed := before.(*fleetv1.ClusterUpgrade); existed {
			h.observeUpgrade(previous, o)
		} else {
			h.observePlan(o)
		}
	}
}

func (h *history) observeListings(c *fleetv1.VersionCatalog) {
	for _, v := range c.Spec.Versions {
		h.listedAt[v.Version] = earlier(h.listedAt[v.Version], h.env.Clock.Now())
		if v.Blocked || v.Accepted {
			delete(h.lostBlocks, v.Version)
		}
	}
}

func (h *history) observeLostBlocks(deleted *fleetv1.VersionCatalog) {
	for _, v := range deleted.Spec.Versions {
		h.lostBlocks[v.Version] = h.lostBlocks[v.Version] || v.Blocked
	}
}

func (h *history) observeEdit(before, after client.Object) {
	if before == nil || before.GetGeneration() != after.GetGeneration() {
		h.editedAt[after.GetUID()] = h.env.Clock.Now()
		h.recordPasses() // An edit takes no pass back.
	}
}

func (h *history) observePlan(cu *fleetv1.ClusterUpgrade) {
	ro := h.rollouts[cu.Spec.Rollout.UID]
	if ro == nil || h.policies[ro.Spec.Policy.UID] == nil {
		return
	}
	c := h.env.view(cu.Spec.ManagementCluster, cu.Spec.Cluster.Name)
	u := &seenUpgrade{subject: c.subject(ro.Spec.Target), uid: cu.UID, rollout: ro.UID, policy: ro.Spec.Policy.UID, name: cu.Name}
	u.clusterUID = cu.Spec.Cluster.UID
	u.plannedWith = h.policyOf(u)
	u.wave = u.waveIn(u.plannedWith)
	u.approvedAs = cu.Spec.Wave
	u.isEligible = cu.Spec.Ineligible == nil
	u.artifact = u.artifactOf(ro.Spec.Target)
	if ro.Spec.Target.MinorUpgrade == fleetv1.MinorUpgradeAllow {
		upgraded, earlier := c.countNodesWith(ro.Spec.Target.Version)
		u.raisesMinor = upgraded == 0 && earlier > 0
	}
	// A plan can change until it is committed.
	h.upgrades = slices.DeleteFunc(h.upgrades, func(other *seenUpgrade) bool { return other.rollout == u.rollout && other.name == u.name })
	h.upgrades = append(h.upgrades, u)
}

func (h *history) observeUpgrade(previous, cu *fleetv1.ClusterUpgrade) {
	u := h.upgrade(cu.UID)
	if u == nil {
		return
	}
	if mayRun(cu) && !mayRun(previous) {
		u.admittedAt = h.env.Clock.Now()
		u.admission = h.env.Revision()
		u.admittedWith = h.policyOf(u)
		h.judgeAdmission(u)
	}
	if cu.Status.Phase == fleetv1.UpgradeFailed && previous.Status.Phase != cu.Status.Phase {
		u.hadBadMachine = h.hasBadMachine(u)
	}
	if cu.Status.Phase == fleetv1.UpgradeSucceeded && previous.Status.Phase != cu.Status.Phase {
		h.judgeSuccess(u)
		h.startSoak(u)
	}
}

func mayRun(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Spec.Intent == fleetv1.IntentRun || cu.Spec.Intent == fleetv1.IntentHold
}

func (h *history) upgrade(uid types.UID) *seenUpgrade {
	for _, u := range slices.Backward(h.upgrades) {
		if u.uid == uid {
			return u
		}
	}
	return nil
}

func (h *history) policyOf(u *seenUpgrade) *fleetv1.RolloutPolicySpec {
	return &h.policies[u.policy].Spec
}

func (h *history) targetOf(u *seenUpgrade) fleetv1.Target { return h.rollouts[u.rollout].Spec.Target }

// isInProgress reports whether the cluster is claimed for an upgrade. A claim outlasts the upgrade while its removal is denied.
func (h *history) isInProgress(u *seenUpgrade) bool {
	holder, claimed := clusterView{object: h.env.Object(u.server, "Cluster", u.cluster)}.claim()
	cu := h.currentUpgrade(holder)
	return claimed && holder.UID == u.uid && cu != nil && mayRun(cu) && cu.Status.Phase != fleetv1.UpgradeDeferred
}

// isLost reports whether a cluster is deleted, or past the target of an upgrade.
func (h *history) isLost(u *seenUpgrade) bool {
	cluster := h.env.Object(u.server, "Cluster", u.cluster)
	if cluster == nil || deleting(cluster) || cluster.GetUID() != u.clusterUID {
		return true
	}
	_, newest := h.env.VersionRange(u.server, u.cluster)
	return CompareVersions(newest, h.targetOf(u).Version) > 0
}

// actionsOn returns the actions of users on an upgrade or its whole Rollout, except those that were refused.
func (h *history) actionsOn(u *seenUpgrade, verb fleetv1.Verb) (all []*fleetv1.RolloutAction) {
	for _, a := range h.actions {
		named := len(a.Spec.Clusters) == 0 || slices.Contains(a.Spec.Clusters, u.path())
		if named && a.Spec.Verb == verb && a.Spec.Rollout == h.rollouts[u.rollout].Name && a.Status.Result != fleetv1.ActionRefused {
			all = append(all, a)
		}
	}
	return all
}

func (h *history) requested(u *seenUpgrade, verb fleetv1.Verb) bool {
	return len(h.actionsOn(u, verb)) > 0
}

// requestedSince includes an action without a result, because the hub writes that after the effect.
func (h *history) requestedSince(u *seenUpgrade, verb fleetv1.Verb, since time.Time) bool {
	return slices.ContainsFunc(h.actionsOn(u, verb), func(a *fleetv1.RolloutAction) bool {
		return a.Status.At == nil || !a.Status.At.Time.Before(since.Truncate(time.Second))
	})
}

// bypasses reports whether a user has lifted a restriction for an upgrade.
func (h *history) bypasses(u *seenUpgrade, restriction fleetv1.Bypass) bool {
	return slices.ContainsFunc(h.actionsOn(u, fleetv1.VerbUpgradeNow), func(a *fleetv1.RolloutAction) bool {
		return slices.Contains(a.Spec.Bypass, restriction)
	})
}

// report records violations with the judge of the upgrade's management cluster.
func (h *history) report(u *seenUpgrade, event string, all ...finding) {
	if j := h.env.members[u.server].judge; j != nil && j.env == h.env {
		j.report("in rollout "+h.rollouts[u.rollout].Name+", "+u.cluster+" "+event, all...)
	}
}
