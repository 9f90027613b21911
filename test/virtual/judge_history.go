// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// history is what the judges of all management clusters have seen on the hub. It outlives the objects, and a fork gets a copy.
type history struct {
	env *Env
	// policies, rollouts and actions have the last state of each.
	policies map[types.UID]*fleetv1.RolloutPolicy
	rollouts map[types.UID]*fleetv1.Rollout
	actions  map[types.UID]*fleetv1.RolloutAction
	// targetEdits counts the edits of each policy's target.
	targetEdits map[types.UID]int
	// upgrades are in the order of their creation.
	upgrades []*seenUpgrade
	checks   map[checkKey]seenCheck
	// copies are the machine templates that Windlass has created, and replacedFor has the target for which a node group last left one.
	copies      map[types.UID]bool
	replacedFor map[string]fleetv1.Target
	// newestNodes has the newest version that a Node of each node group has ever had.
	newestNodes map[groupKey]string
	catalogs    []seenCatalog
	// proposals are by the name of their branch, and prefixes are earlier values of pushBranch.
	proposals map[string]seenProposal
	prefixes  []seenPrefix
}

// seenUpgrade is one cluster in one Rollout.
type seenUpgrade struct {
	uid, rollout, policy, clusterUID types.UID
	name, server, cluster            string

	// These are fixed at planning.
	labels          labels.Set
	wave, artifact  string
	hasClass, inGit bool
	// imagePatterns are the entries of target.clusterAPI.images that reach its node groups.
	imagePatterns string
	architectures []string
	plannedWith   *fleetv1.RolloutPolicySpec
	targetEdits   int
	// raisesMinor means that its policy allows minor upgrades, and that all its nodes ran an earlier minor version.
	raisesMinor bool
	// stage is the policy in patchedBy that selects it, and awaitedStage the one which that follows.
	stage, awaitedStage string

	// admittedWith is the policy with which the hub has last let it start; nil if it never has.
	admittedWith *fleetv1.RolloutPolicySpec
	// trial means that it is not a canary, and was admitted to an artifact that had not passed.
	trial bool
	// changed means that Windlass has started one of its machines, first at changedAt.
	changed   bool
	changedAt time.Time
	// verifiesCorrection means that a correction had installed its artifact when it started, and foundBroken that its cluster was broken.
	verifiesCorrection, foundBroken bool
	// hadTarget means that such a correction had also finished.
	hadTarget bool
	// before has the nodeSpecs of each node group at its start.
	before map[string][]nodeSpec
	// specsAfter are the specs of its node groups after its success, and revertedAt is when another client set one back.
	specsAfter map[string]nodeSpec
	revertedAt time.Time
	// imagesBefore and versionBefore are what its nodes ran at its start. undone means that a rollback of it has started.
	imagesBefore  []string
	versionBefore string
	undone        bool
	// undoneWaves are the gating waves of the upgrade that it rolls back.
	undoneWaves []string
	// noWitness means that it has a fault of its own, so that it does not go first even if the policy has it as a canary.
	noWitness bool
	// replacesOneMachine means that it is a rollback of a cluster with a single broken machine.
	replacesOneMachine bool
	// noInstance means that it has failed while a Machine had no instance.
	noInstance bool
	// interrupted means that a local failure has deferred it. podsUnread means that this was a drain without workload access.
	interrupted, podsUnread bool
	// passed and soaked keep these results when the policy is edited.
	passed, soaked bool
	// hadDistantWindow means that it has waited for a rare window that was more than a day away.
	hadDistantWindow bool

	phase                         fleetv1.UpgradePhase
	inProgress, upgradedElsewhere bool
	// deferredAt is when it was first deferred.
	admittedAt, deferredAt, succeededAt, failedAt time.Time
	// pausedAt is set while its Cluster is paused, and deletedAt once that is gone. wasLost means that an earlier pause has lasted a day.
	pausedAt, deletedAt time.Time
	wasLost             bool
}

// checkKey identifies the runs of a check. upgrade is empty if it needs no cluster.
type checkKey struct {
	rollout        types.UID
	upgrade, check string
	at             fleetv1.CheckPoint
}

type seenCheck struct {
	// passed means that any run has passed, and failed that the latest result is a final failure.
	passed, failed bool
	// since is the time of its first run or its last failure, and passedFor the longest time from there to a pass.
	since     time.Time
	passedFor time.Duration
}

func newHistory(e *Env) *history {
	h := &history{
		env:         e,
		policies:    map[types.UID]*fleetv1.RolloutPolicy{},
		rollouts:    map[types.UID]*fleetv1.Rollout{},
		actions:     map[types.UID]*fleetv1.RolloutAction{},
		targetEdits: map[types.UID]int{},
		checks:      map[checkKey]seenCheck{},
		copies:      map[types.UID]bool{},
		replacedFor: map[string]fleetv1.Target{},
		newestNodes: map[groupKey]string{},
		proposals:   map[string]seenProposal{},
	}
	for _, c := range List[*fleetv1.VersionCatalog](e) {
		h.observeCatalog(c)
	}
	for _, p := range List[*fleetv1.RolloutPolicy](e) {
		h.observePolicy(p)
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
		targetEdits: maps.Clone(h.targetEdits),
		checks:      maps.Clone(h.checks),
		copies:      maps.Clone(h.copies),
		replacedFor: maps.Clone(h.replacedFor),
		newestNodes: maps.Clone(h.newestNodes),
		catalogs:    slices.Clone(h.catalogs),
		proposals:   maps.Clone(h.proposals),
		prefixes:    slices.Clone(h.prefixes),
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
	defer h.observeRevert(after)
	defer h.observeProposals(before, after)
	previous, _ := before.(*fleetv1.ClusterUpgrade)
	switch o := after.(type) {
	case nil:
		if u := h.upgrade(before.GetUID()); u != nil {
			u.inProgress = false
		}
		h.observeDeletion(before)
	case *unstructured.Unstructured:
		h.observePause(o)
		h.observeMachine(o)
	case *fleetv1.VersionCatalog:
		if before == nil || before.GetGeneration() != o.Generation {
			h.observeCatalog(o)
		}
	case *fleetv1.RolloutPolicy:
		h.observePolicy(o)
	case *fleetv1.Rollout:
		h.observeRollout(o)
	case *fleetv1.RolloutAction:
		h.actions[o.UID] = o
	case *fleetv1.CheckRun:
		h.observeRun(o)
	case *fleetv1.ClusterUpgrade:
		if previous == nil {
			h.observePlan(o)
		} else {
			h.observeUpgrade(previous, o)
		}
	}
}

func (h *history) observePolicy(p *fleetv1.RolloutPolicy) {
	if previous := h.policies[p.UID]; previous != nil && previous.Generation != p.Generation {
		for _, u := range h.upgrades {
			u.passed = h.whyNotPassed(u) == ""
			u.soaked = h.whyWaveNotSoaked(u) == ""
		}
		if !reflect.DeepEqual(previous.Spec.Target, p.Spec.Target) {
			h.targetEdits[p.UID]++
		}
	}
	h.policies[p.UID] = p
}

func (h *history) observeRollout(ro *fleetv1.Rollout) {
	previous := h.rollouts[ro.UID]
	h.rollouts[ro.UID] = ro
	h.noteDistantWindows(ro)
	ends := previous != nil && previous.Status.EndedAt == nil && ro.Status.EndedAt != nil
	if ends && ro.Status.Phase == fleetv1.RolloutSucceeded {
		for _, u := range h.upgradesOf(ro.UID) {
			h.judgeEnd(u)
		}
	}
}

func (h *history) observeRun(run *fleetv1.CheckRun) {
	if run.Spec.Rollout == nil || run.Spec.RecordsBaseline {
		return
	}
	h.judgeFinality(run)
	k := checkKey{run.Spec.Rollout.UID, run.Spec.ClusterUpgrade, run.Spec.Check, run.Spec.At}
	seen, found := h.checks[k]
	if !found {
		seen.since = h.env.Clock.Now()
	}
	switch observedAt := run.Status.ObservedAt; {
	case observedAt == nil:
	case run.Status.Result == fleetv1.CheckFailed:
		seen.since = observedAt.Time
		seen.failed = run.Status.Done
	case run.Status.Result == fleetv1.CheckPassed:
		seen.passed = true
		seen.failed = false
		seen.passedFor = max(seen.passedFor, observedAt.Sub(seen.since))
		if run.Status.Done { // A Job runs once in a soak.
			seen.passedFor = math.MaxInt64
		}
	}
	h.checks[k] = seen
}

func (h *history) observePlan(cu *fleetv1.ClusterUpgrade) {
	ro := h.rollouts[cu.Spec.Rollout.UID]
	cluster := h.env.objects.get(key{hubServer, "WorkloadCluster", cu.Namespace, cu.Spec.WorkloadCluster.Name})
	if ro == nil || cluster == nil || h.policies[ro.Spec.Policy.UID] == nil {
		return
	}
	u := &seenUpgrade{
		uid: cu.UID, rollout: ro.UID, policy: ro.Spec.Policy.UID, clusterUID: cu.Spec.Cluster.UID,
		name: cu.Name, server: cu.Spec.ManagementCluster, cluster: cu.Spec.Cluster.Name, labels: cluster.GetLabels(),
	}
	u.plannedWith = h.policyOf(u)
	u.targetEdits = h.targetEdits[u.policy]
	if c := h.env.view(u.server, u.cluster); c.object != nil {
		u.hasClass = specVersion(c.object) != ""
		u.inGit = c.owner().IsDeclared()
		if ro.Spec.Target.MinorUpgrade == fleetv1.MinorUpgradeAllow {
			upgraded, earlier := c.countNodesWith(ro.Spec.Target.Version)
			u.raisesMinor = upgraded == 0 && earlier > 0
		}
		for _, g := range c.groups {
			u.imagePatterns += fmt.Sprint(c.imagePatterns(g, ro.Spec.Target))
		}
		for _, node := range c.nodes() {
			u.architectures = append(u.architectures, cmp.Or(h.env.nodes[node].Architecture, AMD64))
		}
	}
	u.artifact = u.artifactOf(ro.Spec.Target)
	u.noWitness = !cu.Spec.Canary && h.mayHaveOwnFault(u)
	u.stage, u.awaitedStage = h.stageOf(u)
	u.wave = u.ownWave()
	if cu.Spec.Canary && h.mayBecomeCanary(u) {
		u.wave = canaryWave
	}
	// A plan can change until it is committed.
	h.upgrades = slices.DeleteFunc(h.upgrades, func(other *seenUpgrade) bool { return other.rollout == u.rollout && other.name == u.name })
	h.upgrades = append(h.upgrades, u)
	h.judgeRollback(u)
}

func (h *history) observeUpgrade(previous, cu *fleetv1.ClusterUpgrade) {
	u := h.upgrade(cu.UID)
	if u == nil {
		return
	}
	if !mayRun(cu) {
		u.inProgress = false
	} else if !mayRun(previous) {
		u.inProgress = true
		u.admittedAt = h.env.Clock.Now()
		u.admittedWith = h.policyOf(u)
		h.judgeAdmission(u)
	}
	if u.phase != cu.Status.Phase {
		u.phase = cu.Status.Phase
		u.upgradedElsewhere = cu.Status.Reason == "UpgradedElsewhere"
		h.observePhase(u)
	}
}

func (h *history) observePhase(u *seenUpgrade) {
	switch u.phase {
	case fleetv1.UpgradePending, fleetv1.UpgradeProgressing, fleetv1.UpgradeVerifying, fleetv1.UpgradeHolding:
		return
	case fleetv1.UpgradeSucceeded:
		u.succeededAt = h.env.Clock.Now()
		h.judgeSuccess(u)
	case fleetv1.UpgradeFailed:
		u.failedAt = h.env.Clock.Now()
		u.noInstance = h.hasMachineWithoutInstance(u)
	case fleetv1.UpgradeDeferred:
		u.deferredAt = earlier(u.deferredAt, h.env.Clock.Now())
		h.observeDeferral(u)
	case fleetv1.UpgradeIneligible, fleetv1.UpgradeSkipped, fleetv1.UpgradeRemoved:
	}
	u.inProgress = false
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

func (h *history) upgradesOf(rollout types.UID) []*seenUpgrade {
	return slices.DeleteFunc(slices.Clone(h.upgrades), func(u *seenUpgrade) bool { return u.rollout != rollout })
}

func (h *history) policyOf(u *seenUpgrade) *fleetv1.RolloutPolicySpec {
	return &h.policies[u.policy].Spec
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
