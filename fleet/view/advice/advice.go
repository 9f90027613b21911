// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package advice finds the problems on a hub that require action, and the steps that resolve them. The CLI, the
// dashboard and the metrics render its result.
package advice

import (
	"cmp"
	"reflect"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// Item is one problem that requires action.
type Item struct {
	// Kind, Namespace and Name identify its object. A WorkloadCluster is named by its path, and the hub itself has the kind Hub.
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name,omitempty"`
	// Policy is the name of the affected policy, if any.
	Policy string `json:"policy,omitempty"`
	// OtherPolicies are affected too, and have no item of their own for the problem.
	OtherPolicies []string `json:"otherPolicies,omitempty"`
	// Reason selects the steps.
	Reason string `json:"reason"`
	// What states the problem, such as "rollout k8s-1-33-7c2f1 is Halted".
	What   string  `json:"what"`
	Causes []Cause `json:"causes,omitempty"`
	// More counts further clusters, whose names are not known.
	More  int    `json:"more,omitempty"`
	Steps []Step `json:"steps"`
	// Contacts are those of the clusters that the item names, sorted by name.
	Contacts []Contact `json:"contacts,omitempty"`
	// Hold is set for the reason PoolHeld.
	Hold *Hold `json:"hold,omitempty"`
	// CausedHolds are the holds on pools that the problem has left behind, and that have no item of their own. The last steps release them.
	CausedHolds []Hold `json:"-"`
}

// Cause is the reason of a cluster, or of the item's own object if Cluster is empty. Why is nil for a cluster that is only behind.
type Cause struct {
	Cluster string `json:"cluster,omitempty"`
	Why     *Why   `json:"why,omitempty"`
}

// Why is the reason for a state or a wait.
type Why struct {
	// Reason is one of docs/status.md; Message explains it.
	Reason  string `json:"reason"`
	Message string `json:"message,omitempty"`
	// Freeze is the name of the Freeze that causes it, as <namespace>/<name> if it is in another namespace.
	Freeze string `json:"freeze,omitempty"`
	// Since is when this reason first applied.
	Since *metav1.Time `json:"since,omitempty"`
	// Until is an RFC 3339 time, "act" if a user action is required, or empty if another event ends the wait, such as
	// the previous cluster finishing.
	Until string `json:"until,omitempty"`
	// Of is "wave" or "rollout" if this is the reason of the whole wave or rollout; empty if it is its own.
	Of string `json:"of,omitempty"`
}

// Required returns all problems that require action, starting with those that have the widest impact.
func Required(s *hubstate.State, now time.Time) []Item {
	a := advisor{s, now}
	return withContacts(s, slices.DeleteFunc(a.problems(), a.isBriefOutage))
}

// problems includes brief outages, so that their effects on clusters are not listed in their place.
func (a advisor) problems() []Item {
	s := a.State
	var failing, halted, open, ended []Item
	for _, ro := range s.Relevant() {
		failing = append(failing, a.failedRequests(ro)...)
		switch {
		case outcome.Ended(ro.Status.Phase):
			open = append(open, a.unfinishedCleanup(ro)...)
			ended = append(ended, a.leftBehind(ro)...)
		case ro.Status.Phase == fleetv1.RolloutHalted:
			halted = append(halted, a.unfinished(ro)...)
		default:
			open = slices.Concat(open, a.unfinished(ro), a.skippedWindows(ro))
		}
	}
	stops := slices.Concat(a.hub(), restore{a}.unfinished(), failing, each(s.WorkloadClusters, a.failedCleanup), halted,
		a.withSuspendedSoaks(each(s.ManagementClusters, a.managementCluster), open), a.withoutAwaitedValues(each(restore{a}.finishedPolicies(), a.policy)))
	catalogs := each(s.Catalogs, func(c *fleetv1.VersionCatalog) []Item { return a.catalog(c, stops) })
	holds := each(s.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) []Item { return a.heldPools(wc, open) })
	listed := a.withReverts(slices.Concat(stops, catalogs, each(s.Checks, a.check), Undecodable(s), ended, holds))
	listed = append(listed, each(s.Policies, func(p *fleetv1.RolloutPolicy) []Item { return a.incidents(p, listed) })...)
	listed = append(listed, each(s.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) []Item { return a.returnedRelease(wc, listed) })...)
	listed = append(listed, a.lastingFaults(listed)...)
	listed = append(listed, each(s.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) []Item { return a.broken(wc, listed) })...)
	listed = append(listed, each(s.Policies, func(p *fleetv1.RolloutPolicy) []Item { return a.leftBroken(p, listed) })...)
	listed = append(listed, each(s.Policies, func(p *fleetv1.RolloutPolicy) []Item { return a.withoutCalendar(p, listed) })...)
	listed = append(listed, each(s.Policies, func(p *fleetv1.RolloutPolicy) []Item { return stoppedRelease{a.subjectOf(p)}.failedItems(listed) })...)
	overdue := each(s.Policies, func(p *fleetv1.RolloutPolicy) []Item { return a.overdue(p, listed) })
	names := each(s.Policies, func(p *fleetv1.RolloutPolicy) []Item { return a.unmatchedNames(p, listed) })
	listed = append(listed, each(s.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) []Item { return a.rejectedSync(wc, listed) })...)
	listed = a.withUnfinishedMinorUpgrades(causedHolds{a}.movedIn(listed))
	listed = halfway{a}.withSharedActions(listed)
	listed = a.withoutRepeats(slices.Concat(listed, each(s.WorkloadClusters, a.stoppedK8sd), names, overdue))
	listed = append(listed, each(s.Policies, func(p *fleetv1.RolloutPolicy) []Item { return a.stalledMinorUpgrade(p, listed) })...)
	listed = append(listed, each(s.Policies, func(p *fleetv1.RolloutPolicy) []Item { return forgotten{a}.items(p, listed) })...)
	unchecked := each(s.ManagementClusters, func(mc *fleetv1.ManagementCluster) []Item { return uncheckedWorkloads(s, mc) })
	return slices.Concat(listed, omittedClusters(s, listed), each(s.Catalogs, a.staleCatalog), a.endsOfLife(listed), expiringKubeconfigs(s), unchecked)
}

type advisor struct {
	*hubstate.State
	now time.Time
}

// each returns the items of objects, sorted by object.
func each[P metav1.Object](objects []P, find func(P) []Item) (items []Item) {
	for _, o := range objects {
		items = append(items, find(o)...)
	}
	slices.SortStableFunc(items, func(a, b Item) int { return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name)) })
	return items
}

// subject is the object of an item, with the values that its steps refer to.
type subject struct {
	advisor
	kind, namespace, name                string
	policyName, rollout, member, version string
	// clusters are the upgrades that have stopped.
	clusters []*fleetv1.ClusterUpgrade
	release  Step
	// lagging is the path of the cluster with the longest lag.
	lagging string
	// isBroken means that its last upgrade may have made the cluster unhealthy or fail a check, even if that upgrade has succeeded.
	isBroken bool
	// dismissal is the annotation with which a user declares the fault of the cluster unrelated.
	dismissal string
	// undone is a cluster whose status has an undone refresh.
	undone *fleetv1.WorkloadCluster
	// failures are the failed artifacts that the hub knows only from their clusters.
	failures []release.Failure
	// expiring are the clusters near their end of life.
	expiring []expiringCluster
}

func (a advisor) subjectOf(o metav1.Object) subject {
	s := subject{advisor: a, kind: kindOf(o), namespace: o.GetNamespace(), name: o.GetName()}
	switch o := o.(type) {
	case *fleetv1.WorkloadCluster:
		s.name = o.Path()
	case *fleetv1.RolloutPolicy:
		s.policyName = o.Name
	case *fleetv1.ManagementCluster:
		s.member = o.Name
	}
	return s
}

func kindOf(o metav1.Object) string { return reflect.TypeOf(o).Elem().Name() }

// inRolloutOf adds an upgrade, its rollout and its policy to the subject of a cluster.
func (s subject) inRolloutOf(cu *fleetv1.ClusterUpgrade) subject {
	s.rollout = cu.Spec.Rollout.Name
	s.policyName = s.ownRollout().Spec.Policy.Name
	return s.with(cu)
}

// ownRollout returns the Rollout of the subject, or an empty one if it has none.
func (s subject) ownRollout() *fleetv1.Rollout {
	return cmp.Or(s.Rollout(s.namespace, s.rollout), &fleetv1.Rollout{Namespace: s.namespace})
}

// ownPolicy returns the policy of the subject, or an empty one if it has none.
func (s subject) ownPolicy() *fleetv1.RolloutPolicy {
	return cmp.Or(s.Policy(s.namespace, s.policyName), &fleetv1.RolloutPolicy{})
}

// recovers reports whether the hub continues the Rollout of a subject by itself, or the next one of its policy if it has none.
func recovers(s subject) bool {
	return s.ownPolicy().RecoversAutomatically(s.Rollout(s.namespace, s.rollout))
}

// outlasted reports whether a wait outside of a rollout has exceeded the patience of a reason. Rollouts time their own waits.
func (a advisor) outlasted(reason string, since time.Time) bool {
	patience := policy.Patience(reason)
	return patience > 0 && a.observedFor(since) >= patience
}

// label returns the name of the object in a message.
func (s subject) label() string { return s.Qualify(s.namespace, s.name) }

func (s subject) item(reason, what string, causes ...Cause) Item {
	return s.itemWith(s.steps(reason), reason, what, causes...)
}

// itemWith is item for a problem whose steps are not those of its reason.
func (s subject) itemWith(steps []Step, reason, what string, causes ...Cause) Item {
	return Item{Kind: s.kind, Namespace: s.namespace, Name: s.name, Policy: s.policyName, Reason: reason, What: what, Causes: causes, Steps: steps}
}

// itemsFor returns the item for the object's own reason, or no item if why is nil.
func (s subject) itemsFor(why *Why, what string) []Item {
	if why == nil {
		return nil
	}
	return []Item{s.item(why.Reason, what, Cause{Why: why})}
}

func action(reason, message string, since *metav1.Time) *Why {
	return &Why{Reason: reason, Message: message, Since: since, Until: fleetv1.UntilAct}
}

// conditionProblem returns the reason of a condition that exists and does not have the healthy status.
func conditionProblem(conditions []metav1.Condition, kind string, healthy metav1.ConditionStatus) *Why {
	if c := meta.FindStatusCondition(conditions, kind); c != nil && c.Status != healthy {
		return action(c.Reason, c.Message, &c.LastTransitionTime)
	}
	return nil
}
