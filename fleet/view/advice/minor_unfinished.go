// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// A cluster gets no patch while its minor upgrade is unfinished. If no rollout is going to finish that, a user has to decide. Its held
// pools, its mixed versions and its patch lag are effects, and have no items of their own.

const (
	// stopPatience is how long a cancelled upgrade may take for its current machine, which may be its last.
	stopPatience = 30 * time.Minute
	// maxAcceptSteps limits the clusters for which an item has such a step.
	maxAcceptSteps = 10
)

// isInMinorUpgrade reports whether a minor upgrade keeps patches from a cluster. A policy that climbs continues with its next release.
func (a advisor) isInMinorUpgrade(namespace, path string) bool {
	record, found := a.UnfinishedMinorUpgrade(namespace, path)
	return found && !climbs(cmp.Or(a.Policy(namespace, record.Policy), &fleetv1.RolloutPolicy{}))
}

// abandonedUpgrade has the clusters that one policy has left unfinished.
type abandonedUpgrade struct {
	advisor
	namespace string
	record    fleetv1.MinorUpgradeRecord
	clusters  []*fleetv1.WorkloadCluster
	holds     []Item
}

// withUnfinishedMinorUpgrades gives each abandoned cluster one item. That is the item of its failure, if it has one.
func (a advisor) withUnfinishedMinorUpgrades(listed []Item) []Item {
	byPolicy := map[string]*abandonedUpgrade{}
	for _, wc := range a.WorkloadClusters {
		if !a.isAbandoned(wc) {
			continue
		}
		u := &abandonedUpgrade{advisor: a, namespace: wc.Namespace, clusters: []*fleetv1.WorkloadCluster{wc}}
		u.record, _ = a.UnfinishedMinorUpgrade(wc.Namespace, wc.Path())
		listed, u.holds = a.splitHolds(listed, wc)
		key := wc.Namespace + "/" + u.record.Policy + "/" + minorOf(u.record.Version).String()
		switch i := slices.IndexFunc(listed, func(item Item) bool { return a.reportsCluster(item, wc) }); {
		case i >= 0:
			u.addTo(&listed[i])
		case a.isStopping(wc):
		case byPolicy[key] == nil:
			byPolicy[key] = u
		default:
			byPolicy[key].clusters = append(byPolicy[key].clusters, wc)
			byPolicy[key].holds = append(byPolicy[key].holds, u.holds...)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(byPolicy)) {
		listed = append(listed, byPolicy[key].item())
	}
	return listed
}

func (a advisor) isAbandoned(wc *fleetv1.WorkloadCluster) bool {
	if !a.isInMinorUpgrade(wc.Namespace, wc.Path()) {
		return false
	}
	for _, cu := range a.UpgradesOf(wc.Namespace, wc.Path()) {
		ro := a.rolloutOf(cu)
		if ro == nil || outcome.Ended(ro.Status.Phase) || isGivenUp(cu) || cu.Status.Phase == fleetv1.UpgradeSucceeded {
			continue
		}
		if ro.IsRollback() || ro.Spec.Target.MinorUpgrade == fleetv1.MinorUpgradeAllow {
			return false
		}
	}
	record, _ := a.UnfinishedMinorUpgrade(wc.Namespace, wc.Path())
	return !slices.ContainsFunc(a.minorPolicies(wc.Namespace), func(m *minorPolicy) bool { return m.to == minorOf(record.Version) && m.takes(wc) })
}

// isStopping reports whether the last upgrade of a cluster has no final result yet. A rollout reacts to a failure a moment later.
func (a advisor) isStopping(wc *fleetv1.WorkloadCluster) bool {
	cu := a.lastStarted(wc)
	if cu == nil || a.rolloutOf(cu).Status.EndedAt != nil {
		return false
	}
	lasted := a.now.Sub(fleetv1.Instant(cu.Status.Since))
	if policy.ClusterPhase(cu.Status.Phase).Ended() {
		return isFailed(cu) && lasted < recountDelay
	}
	return lasted < stopPatience
}

// splitHolds takes the holds of a cluster out of a list, unless a pool lacks machines. That is more urgent than the minor upgrade.
func (a advisor) splitHolds(listed []Item, wc *fleetv1.WorkloadCluster) (others, holds []Item) {
	for _, item := range listed {
		if item.Hold != nil && item.concerns(wc) && len(a.shortPools(wc)) == 0 {
			holds = append(holds, item)
		} else {
			others = append(others, item)
		}
	}
	return others, holds
}

// reportsCluster includes a halt, which may name its cluster only in its message.
func (a advisor) reportsCluster(item Item, wc *fleetv1.WorkloadCluster) bool {
	cu := a.lastStarted(wc)
	isItsFailure := cu != nil && isFailed(cu) && a.reportsFailure(item, cu)
	return isItsFailure || item.concerns(wc)
}

// subject is the current rollout of the policy, or the first cluster if that is gone.
func (u *abandonedUpgrade) subject() subject {
	s := u.subjectOf(u.clusters[0])
	if m := u.minorPolicy(); m != nil && m.last != nil {
		s = u.rolloutSubject(m.last)
	}
	s.policyName = u.record.Policy
	for _, wc := range u.clusters {
		if cu := u.lastStarted(wc); cu != nil {
			s.clusters = append(s.clusters, cu)
		}
	}
	return s
}

// minorPolicy returns a policy that could continue the upgrade, or nil. It prefers the policy that has started it.
func (u *abandonedUpgrade) minorPolicy() (found *minorPolicy) {
	for _, m := range u.minorPolicies(u.namespace) {
		isBetter := found == nil || m.name == u.record.Policy
		if isBetter && m.to == minorOf(u.record.Version) && m.selected()[u.clusters[0].Name] != nil {
			found = m
		}
	}
	return found
}

func (u *abandonedUpgrade) item() Item {
	slices.SortFunc(u.clusters, func(a, b *fleetv1.WorkloadCluster) int { return cmp.Compare(a.Path(), b.Path()) })
	what := fmt.Sprintf("the minor upgrade to %s is unfinished in %s, which no policy patches meanwhile", u.record.Version, text.Count(len(u.clusters), "cluster"))
	item := u.subject().item(policy.ReasonMinorUpgradeUnfinished, what)
	for _, wc := range u.clusters {
		parts := []string{u.whyStopped(wc), runs(hubstate.Kubelets(wc, policy.ControlPlaneFirst))}
		if last := cmp.Or(u.lastStarted(wc), &fleetv1.ClusterUpgrade{}); item.Kind == "Rollout" && item.Name != last.Spec.Rollout.Name {
			parts = slices.Insert(parts, 1, "rollout "+item.Name+" has not continued it")
		}
		for _, h := range HoldsOf(wc, nil) {
			parts = append(parts, h.Describe())
		}
		item.Causes = append(item.Causes, Cause{wc.Path(), action(item.Reason, strings.Join(parts, "; "), nil)})
	}
	u.addTo(&item)
	return item
}

func (u *abandonedUpgrade) whyStopped(wc *fleetv1.WorkloadCluster) string {
	switch cu := u.lastStarted(wc); {
	case u.Policy(u.namespace, u.record.Policy) == nil:
		return "policy " + u.record.Policy + " was deleted"
	case cu == nil:
		return "no rollout of policy " + u.record.Policy + " includes it"
	case isFailed(cu):
		return "it has failed in rollout " + cu.Spec.Rollout.Name + ": " + causes([]*fleetv1.ClusterUpgrade{cu})[0].Why.Message
	case cu.Spec.Skip:
		return "it was skipped in rollout " + cu.Spec.Rollout.Name
	case u.rolloutOf(cu).Status.Phase == fleetv1.RolloutCancelled:
		return "rollout " + cu.Spec.Rollout.Name + " was cancelled"
	default:
		return "rollout " + cu.Spec.Rollout.Name + " has ended without it"
	}
}

// addTo gives an item the steps that end the minor upgrade. An item of a failure needs none while its rollout accepts a retry.
func (u *abandonedUpgrade) addTo(item *Item) {
	if item.Kind == "ManagementCluster" {
		return
	}
	for _, p := range u.Policies {
		if p.Name != item.Policy && slices.ContainsFunc(u.clusters, func(wc *fleetv1.WorkloadCluster) bool { return u.Selects(p, wc) }) && !p.HasPatchPolicies() {
			item.OtherPolicies = append(item.OtherPolicies, p.Name)
		}
	}
	s := u.subject()
	continues := slices.ContainsFunc(item.Steps, func(step Step) bool {
		return slices.Contains([]string{"retry", "restart", "cancel", "policy new"}, step.Verb)
	})
	if !continues {
		item.Steps = s.offer(item.Steps, u.finish)
	}
	if !continues || item.Reason == policy.ReasonMinorUpgradeUnfinished {
		item.Steps = s.offer(item.Steps, u.accept)
	}
	item.addHolds(u.holds)
	for i, held := range u.holds {
		if len(held.Steps) == 1 { // Otherwise it is worded as an alternative already.
			step := &item.Steps[len(item.Steps)-len(u.holds)+i]
			step.When = "Or " + strings.ToLower(step.When[:1]) + step.When[1:]
		}
	}
}

func (u *abandonedUpgrade) finish(s subject) []Step {
	if m := u.minorPolicy(); m != nil {
		return m.continuation()
	}
	const when = "draft a policy that finishes it, and apply that"
	isPatched := slices.ContainsFunc(u.Policies, func(p *fleetv1.RolloutPolicy) bool {
		return p.Spec.Target.Follow != nil && u.Selects(p, u.clusters[0])
	})
	if !isPatched { // --minor derives its draft from the patch policies.
		return []Step{{When: when, Verb: "policy new", Args: []string{"--version", u.record.Version}}}
	}
	return []Step{draftMinorUpgrade(s, minorOf(u.record.Version), when)}
}

// accept omits a cluster whose control plane runs two minor versions, since no patch policy upgrades that.
func (u *abandonedUpgrade) accept(subject) (steps []Step) {
	when := "accept %s as it is. Its patch policy then upgrades the remaining machines, without the approvals and checks of the minor upgrade"
	for _, wc := range u.clusters {
		// A machine without a Node has no version.
		kubelets := slices.DeleteFunc(hubstate.Kubelets(wc, policy.ControlPlaneOnly), func(v string) bool { return minorOf(v) == 0 })
		if len(steps) == maxAcceptSteps || slices.ContainsFunc(kubelets, func(v string) bool { return minorOf(v) != minorOf(kubelets[0]) }) {
			continue
		}
		c := wc.Spec.Cluster
		steps = append(steps, onCluster(c, fmt.Sprintf(when, c.Name), "annotate", "--overwrite", fleetv1.MinorUpgradeAnnotation+"="+fleetv1.MinorUpgradeAccepted))
		when = "And %s"
	}
	return steps
}
