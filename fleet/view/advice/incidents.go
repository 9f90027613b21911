// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// incidents returns an item for each cluster of a policy whose incident requires action. It omits a cluster whose rollback is already listed,
// as for a missing approval, and one whose management cluster is unreachable. The item of a Freeze does not say that a cluster is broken.
func (a advisor) incidents(p *fleetv1.RolloutPolicy, listed []Item) (items []Item) {
	all := model.Incidents(p)
	byArtifact := map[string]int{}
	for i, x := range all {
		followed := slices.ContainsFunc(all[i+1:], func(later release.Incident) bool { return later.RequiresAction && later.Cluster == x.Cluster })
		upgrades := a.upgradesBy(p, x.Cluster)
		if followed || len(upgrades) == 0 {
			continue
		}
		next := nextUpgrade(x, upgrades)
		wc := a.ClusterOf(next)
		if wc == nil || !(repair{a, next}).isListed(x, wc) || slices.ContainsFunc(listed, func(item Item) bool { return a.covers(item, x, next) }) {
			continue
		}
		item := a.incidentItem(p, wc, x, all)
		// Clusters that one artifact has broken share an item, until they have repairs of their own.
		switch first, found := byArtifact[x.Artifact]; {
		case x.Rollback != "", (repair{a, next}).awaitsMerge():
		case found:
			items[first].addBroken(item.Causes[0], x.Artifact)
			continue
		default:
			byArtifact[x.Artifact] = len(items)
		}
		items = append(items, item)
	}
	// A fault that is only reported requires no action by itself, but whoever decides about the release has to know of it.
	for _, x := range all {
		first, found := byArtifact[x.Artifact]
		if found && x.IsOnlyReported() && !slices.ContainsFunc(items[first].Causes, func(c Cause) bool { return c.Cluster == x.Cluster }) {
			items[first].addBroken(Cause{x.Cluster, action(clusterBroken, x.Message, &metav1.Time{Time: x.BrokeAt})}, x.Artifact)
		}
	}
	return items
}

// nextUpgrade returns the last of the upgrades of a broken cluster. An unfinished rollback in Git takes precedence, because the rollout of
// the corrected release may be newer, and only waits for it.
func nextUpgrade(x release.Incident, upgrades []*fleetv1.ClusterUpgrade) *fleetv1.ClusterUpgrade {
	for _, cu := range upgrades {
		if cu.Spec.Rollout.Name == x.Rollback && cu.Spec.Repository != nil && cu.Status.EndedAt == nil && cu.Status.Claimed {
			return cu
		}
	}
	return upgrades[len(upgrades)-1]
}

// repair is the last upgrade of a broken cluster. A release breaks a cluster, its repair awaits a merge, and the workers then await
// their window. That is one problem, so it has one item throughout: that of the incident, whose steps change with the repair.
type repair struct {
	advisor
	upgrade *fleetv1.ClusterUpgrade
}

// awaitsMerge reports whether the upgrade repairs its cluster, and waits for nothing but the merge.
func (r repair) awaitsMerge() bool {
	ro := r.rolloutOf(r.upgrade)
	return ro != nil && r.rolloutSubject(ro).awaitsRepair(r.upgrade.Status.Reason, []*fleetv1.ClusterUpgrade{r.upgrade})
}

// isListed reports whether an incident has an item.
func (r repair) isListed(x release.Incident, wc *fleetv1.WorkloadCluster) bool {
	return r.keepsListed(x) && !r.isHealthyAfterCancellation(x, wc)
}

// isHealthyAfterCancellation reports whether a user has cancelled the rollback of a failed attempt, and the cluster has no fault.
func (r repair) isHealthyAfterCancellation(x release.Incident, wc *fleetv1.WorkloadCluster) bool {
	rollback := r.Rollout(wc.Namespace, x.Rollback)
	isOfAttempt := x.Cause == release.CauseAttempt || x.Cause == release.CauseNoInstance
	isCancelled := rollback != nil && rollback.Status.Phase == fleetv1.RolloutCancelled
	return isOfAttempt && isCancelled && meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition)
}

// keepsListed reports whether an incident requires action, or has an unfinished rollback by pull request. A correction counts from
// before its push. After any gap, the item would be a new one.
func (r repair) keepsListed(x release.Incident) bool {
	rollback := r.rolloutOf(r.upgrade)
	switch c := r.upgrade.Status.Commit; {
	case x.RequiresAction:
		return true
	case !x.IsOpen(), x.Result != "", rollback == nil, rollback.Name != x.Rollback, rollback.Status.EndedAt != nil:
		return false
	case c != nil && c.Proposal != nil:
		return r.upgrade.Status.EndedAt == nil
	}
	return rollback.Spec.Rollback.Correction && model.PrecedesMerge(r.Hub(rollback), r.upgrade)
}

// isListedAsBroken reports whether the merge is a step of the item of an incident, so that it needs none of its own.
func (r repair) isListedAsBroken(p *fleetv1.RolloutPolicy) bool {
	return r.awaitsMerge() && slices.ContainsFunc(model.Incidents(p), func(x release.Incident) bool {
		return x.Cluster == r.upgrade.Path() && r.keepsListed(x)
	})
}

// addBroken adds a further cluster that an artifact has broken to the item of the first.
func (item *Item) addBroken(cause Cause, artifact string) {
	item.Causes = append(item.Causes, cause)
	item.What = "clusters " + policy.JoinNames(item.clusters()) + " have broken after their upgrade to " + artifact
}

// covers reports whether an item stands for an incident. next is the last upgrade of its cluster.
func (a advisor) covers(item Item, x release.Incident, next *fleetv1.ClusterUpgrade) bool {
	switch {
	case item.Namespace != next.Namespace:
		return false
	case item.Kind != "Rollout":
		return item.Reason == fleetv1.UnreachableReason && item.Name == next.Spec.ManagementCluster
	case item.Name == x.Rollback:
		return item.Reason != policy.ReasonFrozen
	}
	return !x.Cause.IsObserved() && isFailed(next) && a.reportsFailure(item, next)
}

// hasLeftAnIncident reports whether a rollout is a cancelled rollback whose cluster is still broken. The item of that has the ways to repair it.
func (a advisor) hasLeftAnIncident(ro *fleetv1.Rollout) bool {
	p := a.Policy(ro.Namespace, ro.Spec.Policy.Name)
	if p == nil || ro.Status.Phase != fleetv1.RolloutCancelled {
		return false
	}
	return slices.ContainsFunc(model.Incidents(p), func(x release.Incident) bool { return x.RequiresAction && x.Rollback == ro.Name })
}

// upgradesBy returns the upgrades of a cluster in the rollouts of a policy, the oldest first.
func (a advisor) upgradesBy(p *fleetv1.RolloutPolicy, path string) []*fleetv1.ClusterUpgrade {
	return slices.DeleteFunc(slices.Clone(a.UpgradesOf(p.Namespace, path)), func(cu *fleetv1.ClusterUpgrade) bool {
		ro := a.rolloutOf(cu)
		return ro != nil && ro.Spec.Policy.Name != p.Name
	})
}

func (a advisor) incidentItem(p *fleetv1.RolloutPolicy, wc *fleetv1.WorkloadCluster, x release.Incident, all []release.Incident) Item {
	upgrades := a.upgradesBy(p, x.Cluster)
	s := a.subjectOf(wc).with(nextUpgrade(x, upgrades))
	s.isBroken = x.Result != release.NotHealed // A fault that outlasts a rollback is not one of the release.
	s.policyName = p.Name
	s.rollout = s.clusters[0].Spec.Rollout.Name
	s.dismissal = dismissal(p, x, all)
	what := "cluster " + s.label() + " has broken after its upgrade to " + x.Artifact
	if cu := model.ByName(upgrades)[x.Upgrade]; cu != nil && cu.Status.EndedAt != nil && x.BrokeAt.Sub(cu.Status.EndedAt.Time) > release.ObservationPeriod {
		what = "cluster " + s.label() + " is broken, which keeps " + x.Artifact + " from the clusters that still lack it"
		s.isBroken = false
	}
	message := x.Summary()
	if (repair{a, s.clusters[0]}).awaitsMerge() {
		why := action(clusterBroken, message+"; "+s.clusters[0].Status.Message, &metav1.Time{Time: x.BrokeAt})
		item := s.item(policy.ReasonReviewTimedOut, what+", and its repair awaits its merge", Cause{x.Cluster, why})
		item.Reason = clusterBroken
		return item
	}
	switch rollback := a.Rollout(p.Namespace, x.Rollback); {
	case rollback == nil, x.Result != "", rollback.Status.EndedAt != nil:
	case isRunning(rollback):
		s.rollout = rollback.Name
		what += ", and is being repaired"
	default:
		s = s.with(a.UpgradesIn(rollback)...)
		s.rollout = rollback.Name
		what += ", and its repair waits"
		message += "; rollout " + rollback.Name + ": " + cmp.Or(waitOf(rollback).Message, waitOf(rollback).Reason)
	}
	return s.item(clusterBroken, what, Cause{x.Cluster, action(clusterBroken, message, &metav1.Time{Time: x.BrokeAt})})
}

// isRunning reports whether nothing holds a rollback.
func isRunning(rollback *fleetv1.Rollout) bool {
	return rollback.Status.Waiting == nil || policy.ReasonIs(rollback.Status.Waiting.Reason, policy.InSoak)
}

// dismissal returns the annotation that declares a fault unrelated, with the entries that still apply to other clusters. It is empty
// if that would have no effect.
func dismissal(p *fleetv1.RolloutPolicy, x release.Incident, all []release.Incident) string {
	if !x.Cause.IsObserved() && x.Result != release.NotHealed {
		return ""
	}
	entries := strings.Fields(p.Annotations[fleetv1.UnrelatedFaultsAnnotation])
	entries = slices.DeleteFunc(entries, func(entry string) bool {
		return !slices.ContainsFunc(all, func(other release.Incident) bool { return other.Cluster != x.Cluster && other.Dismissal() == entry })
	})
	own := x
	for _, other := range all { // A later fault of the cluster may be the same one.
		if other.Cluster == x.Cluster && other.IsOpen() {
			own = other
		}
	}
	entries = append(entries, own.Dismissal())
	for _, other := range all { // They share an item, and probably a cause.
		if x.Widespread && other.Widespread && other.Artifact == x.Artifact && !slices.Contains(entries, other.Dismissal()) {
			entries = append(entries, other.Dismissal())
		}
	}
	return fleetv1.UnrelatedFaultsAnnotation + "=" + strings.Join(entries, " ")
}

// inspectBroken does not promise that a cancelled rollout continues.
func inspectBroken(s subject) []Step {
	if s.ownRollout().Status.Phase == fleetv1.RolloutCancelled {
		return repairByHand(s)
	}
	return inspectCluster(s)
}

func declareUnrelated(s subject) []Step {
	when := "if no release has caused the fault, declare that, and the release continues"
	return stepsIf(s.dismissal != "", kubectl(when, "annotate", []string{"rolloutpolicy", s.policyName}, "--overwrite", s.dismissal)...)
}

// hurryRepair applies only to a repair that waits for its window or for a Freeze.
func hurryRepair(s subject) []Step {
	switch ro := s.ownRollout(); {
	case ro.IsRollback() && isRunning(ro), !ro.IsRollback() && s.dismissal != "":
		return nil
	case !ro.IsRollback() && len(s.clusters) > 0 && !s.clusters[0].Spec.Repair: // It is the upgrade that has broken the cluster.
		return nil
	case len(s.clusters) > 0 && policy.ReasonIs(s.clusters[0].Status.Reason, policy.ForHealth):
		return nil
	case waitOf(ro).Freeze != "":
		return bypass("freeze", "start its repair now, in spite of the Freeze")(s)
	}
	return bypass("calendar", "start its repair now, even outside its maintenance windows")(s)
}

// isExplained reports whether an incident already reports the failure of an upgrade, or the failure of its rollback.
func (a advisor) isExplained(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	p := a.Policy(ro.Namespace, ro.Spec.Policy.Name)
	if p == nil {
		return false
	}
	return slices.ContainsFunc(model.Incidents(p), func(x release.Incident) bool {
		isOwn := x.Upgrade == cu.Name && x.Retries == int(cu.Spec.Retries)
		failedChecks := cu.Status.Reason == policy.ReasonCheckFailed || cu.Status.Phase == fleetv1.UpgradeSucceeded
		return (isOwn || x.Rollback == ro.Name && failedChecks) && x.Explains()
	})
}

// awaitsWitness reports whether an upgrade has not started, and the incident of a witness stands for the failure of its artifact.
func (a advisor) awaitsWitness(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	p := a.Policy(ro.Namespace, ro.Spec.Policy.Name)
	stops := func(x release.Incident) bool {
		return x.Witness && x.IsOpen() && x.Artifact == cu.Spec.Artifact && x.Explains()
	}
	return p != nil && cu.Status.StartedAt == nil && slices.ContainsFunc(model.Incidents(p), stops)
}

// rollbackOf returns the Rollout that undoes an upgrade or waits to do so, or nil.
func (a advisor) rollbackOf(cu *fleetv1.ClusterUpgrade) *fleetv1.Rollout {
	if cu.Spec.RolledBackBy != "" {
		return a.Rollout(cu.Namespace, cu.Spec.RolledBackBy)
	}
	for _, ro := range a.Rollouts {
		if ro.Namespace == cu.Namespace && ro.IsRollback() && ro.Spec.Rollback.Upgrade == cu.Name && !outcome.Ended(ro.Status.Phase) {
			return ro
		}
	}
	return nil
}

// waitsForTime reports whether minAge or afterTimeout ends the wait of a step, or an incident of its policy is about to have a result.
func (a advisor) waitsForTime(p *fleetv1.RolloutPolicy, step fleetv1.PolicyStep) bool {
	mayRecover := func(x release.Incident) bool {
		isNew := x.IsOpen() && !x.IsOnlyReported() && a.observedFor(x.Since) < unfinishedPatience
		return x.State == release.IncidentSoaking || isNew
	}
	return step.Reason == policy.ReasonVersionTooNew || step.AfterClock != nil || slices.ContainsFunc(model.Incidents(p), mayRecover)
}

// wasRepairedByOwner reports whether the artifact had broken the cluster before it went back. Its policy reports that incident.
func (a advisor) wasRepairedByOwner(wc *fleetv1.WorkloadCluster) bool {
	v := wc.Status.Verified
	return v.Revert != nil && slices.ContainsFunc(a.Policies, func(p *fleetv1.RolloutPolicy) bool {
		return p.Namespace == wc.Namespace && slices.ContainsFunc(model.Incidents(p), func(x release.Incident) bool {
			return x.Cluster == wc.Path() && x.Artifact == v.Artifact && x.State != release.IncidentEnded && !x.IsOnlyReported()
		})
	})
}

// dismissFailures keeps the entries of the policy's incidents.
func dismissFailures(s subject) []Step {
	p := s.ownPolicy()
	entries := slices.DeleteFunc(strings.Fields(p.Annotations[fleetv1.UnrelatedFaultsAnnotation]), func(entry string) bool {
		return !slices.ContainsFunc(model.Incidents(p), func(x release.Incident) bool { return x.Dismissal() == entry })
	})
	for _, f := range s.failures {
		entries = append(entries, f.Dismissal())
	}
	when := "if the release was not the cause, accept it. The policy may then install it again"
	value := fleetv1.UnrelatedFaultsAnnotation + "=" + strings.Join(entries, " ")
	return stepsIf(len(s.failures) > 0, kubectl(when, "annotate", []string{"rolloutpolicy", p.Name}, "--overwrite", value)...)
}

// hasFailedInLinkedPolicy reports whether another policy has the fault for which a version is suspended, and thus its required action.
// That action ends when a user cancels the rollout there.
func hasFailedInLinkedPolicy(s subject, version string) bool {
	return slices.ContainsFunc(linkedPolicies(s), func(p *fleetv1.RolloutPolicy) bool { return linked{s, p}.reportsFaultOf(version) })
}

// addSuspendedPolicies names a policy in the items of a linked one whose failure has suspended its rollout, since it has no item of its own.
func (a advisor) addSuspendedPolicies(items []Item) {
	for _, ro := range a.Rollouts {
		if ro.Status.EndedAt != nil || waitOf(ro).Reason != policy.ReasonVersionSuspended {
			continue
		}
		s := a.rolloutSubject(ro)
		for _, p := range linkedPolicies(s) {
			for i := range items {
				if items[i].Affects(p) && hasFailedIn(p, s.version) {
					items[i].OtherPolicies = union(items[i].OtherPolicies, s.policyName)
				}
			}
		}
	}
}

func hasFailedIn(p *fleetv1.RolloutPolicy, version string) bool {
	return model.LinkTo(p).HasFaultOf(version)
}

// failedIncidents returns those with which an artifact has failed.
func failedIncidents(p *fleetv1.RolloutPolicy) []release.Incident {
	return policy.Filter(model.Incidents(p), func(x release.Incident) bool { return x.State == release.IncidentFailed })
}
