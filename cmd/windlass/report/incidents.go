// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
)

// The Healthy condition of a cluster is about its machines. This file adds the faults that its policy has seen, as by a failing check.

// incidents returns one for each cluster that is broken, or whose fault still delays a release.
func (x *index) incidents(now time.Time) (all []Incident) {
	for _, p := range x.Policies {
		if x.chosen(p.Name) {
			all = append(all, x.incidentsOf(p, now)...)
		}
	}
	slices.SortStableFunc(all, func(a, b Incident) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Cluster, b.Cluster))
	})
	return all
}

func (x *index) incidentsOf(p *fleetv1.RolloutPolicy, now time.Time) (all []Incident) {
	stored := observe.Incidents(p)
	byCluster := x.shownIncidents(p, stored)
	if len(byCluster) == 0 && len(stored) < release.MaxIncidents {
		return nil
	}
	coming := map[string]*fleetv1.RolloutRollback{}
	for _, spec := range x.Series(p).ComingRollbacks() {
		coming[spec.Rollback.Upgrade] = spec.Rollback
	}
	for _, incident := range byCluster {
		next, until := x.outlook(p, incident, coming[incident.Upgrade], now)
		why := &Why{Reason: string(incident.State), Message: incident.Message + "; " + next, Since: &metav1.Time{Time: incident.BrokeAt}}
		broken := isBroken(incident)
		if broken && x.isSetBack(p, incident) {
			broken = false
			next = "its owner has set it back, and it is healthy"
		}
		if !broken {
			why.Message = next + "; the fault was: " + incident.Message
		}
		if incident.OwnFault {
			why.Reason = reasonOwnFault
		}
		if incident.RequiresAction {
			why.Until = fleetv1.UntilAct
		} else if until.After(now) {
			why.Until = until.UTC().Format(time.RFC3339)
		}
		all = append(all, Incident{
			Namespace: p.Namespace, Cluster: incident.Cluster, Policy: p.Name, Artifact: incident.Artifact, Broken: broken, Why: why,
		})
	}
	if len(stored) < release.MaxIncidents {
		return all
	}
	return append(all, x.unlistedFaults(p, byCluster)...)
}

// shownIncidents returns the one that says most about each cluster.
func (x *index) shownIncidents(p *fleetv1.RolloutPolicy, stored []release.Incident) map[string]release.Incident {
	byCluster := map[string]release.Incident{}
	for _, incident := range stored {
		switch hasFault := isBroken(byCluster[incident.Cluster]); {
		case hasFault && incident.IsOnlyReported(): // The other incident says more.
		case isBroken(incident), incident.IsOpen() && !hasFault && !x.Series(p).HasFailed(incident.Artifact):
			byCluster[incident.Cluster] = incident
		}
	}
	return byCluster
}

// unlistedFaults returns the clusters whose checks fail, and for which the status of a policy has no room.
func (x *index) unlistedFaults(p *fleetv1.RolloutPolicy, listed map[string]release.Incident) []Incident {
	upgrades, found := observe.ByName(x.Inventory(p.Namespace).Upgrades), map[string]Incident{}
	for _, run := range x.CheckRuns {
		cu := upgrades[run.Spec.ClusterUpgrade]
		observes := run.Spec.Observes && !run.Spec.Stopped && run.Namespace == p.Namespace && run.Labels[observe.PolicyLabel] == p.Name
		if cu == nil || !observes || run.Status.Result != fleetv1.CheckFailed {
			continue
		}
		if _, isListed := listed[cu.Path()]; !isListed {
			why := &Why{Reason: string(release.IncidentBroken), Message: observe.RunState(run, cu.Path()).String(), Since: run.Status.Since}
			found[cu.Path()] = Incident{Namespace: p.Namespace, Cluster: cu.Path(), Policy: p.Name, Artifact: cu.Spec.Artifact, Broken: true, Why: why}
		}
	}
	return slices.Collect(maps.Values(found))
}

// reasonOwnFault replaces the state of an incident whose fault no release explains.
const reasonOwnFault = "OwnFault"

// isBroken reports whether the fault of an incident has not been seen to end.
func isBroken(x release.Incident) bool {
	if x.OwnFault || x.IsOnlyReported() {
		return true
	}
	if !x.IsOpen() {
		return x.RequiresAction
	}
	unresolved := x.State == release.IncidentBroken || x.State == release.IncidentSuspended
	return unresolved && x.Result == "" && !x.DueAt.IsZero()
}

// isSetBack reports whether another client has repaired a cluster whose machines were being replaced. Its upgrade stays failed.
func (x *index) isSetBack(p *fleetv1.RolloutPolicy, incident release.Incident) bool {
	upgrades := x.UpgradesOf(p.Namespace, incident.Cluster)
	i := slices.IndexFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Name == incident.Upgrade })
	isOfAttempt := incident.Cause == release.CauseAttempt || incident.Cause == release.CauseNoInstance
	if i < 0 || !isOfAttempt || incident.Rollback != "" || !observe.Traits(upgrades[i]).WritesVersion {
		return false
	}
	wc := x.ClusterOf(upgrades[i])
	if wc == nil || !meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition) {
		return false
	}
	isChanging := func(o fleetv1.OwnerStatus) bool { return o.Outdated > 0 }
	hasFinished := upgrades[i].Status.ProvenSince != nil || upgrades[i].Status.JoinedLate
	return !hasFinished && !observe.KeepsTarget(wc, upgrades[i]) && !slices.ContainsFunc(observe.OwnersOf(wc, policy.ControlPlaneFirst), isChanging)
}

// outlook returns what happens next in an incident, and when if that is known. coming is nil unless a rollback would follow.
func (x *index) outlook(p *fleetv1.RolloutPolicy, incident release.Incident, coming *fleetv1.RolloutRollback, now time.Time) (next string, at time.Time) {
	rollback := x.Rollout(p.Namespace, incident.Rollback)
	switch {
	case incident.OwnFault:
		return ownFaultOutlook(incident, repairKind(rollback)), at
	case incident.IsOnlyReported():
		return "that holds no upgrade; the hub repairs it only if " + incident.Artifact + " fails in a canary or in staging", at
	case !isBroken(incident):
		return recoveryOutlook(incident, repairKind(rollback))
	case !incident.IsOpen():
		return "a later release has not repaired it yet", at
	case rollback != nil && rollback.IsRollback():
		return rollbackOutlook(rollback), at
	case x.successorOf(p, incident) != "":
		return "rollout " + x.successorOf(p, incident) + " is upgrading it again", at
	case !incident.Cause.IsObserved():
		return failureOutlook(incident, coming, now)
	case coming != nil:
		return ifItLasts(incident, "is "+coming.Result()), incident.DueAt
	case incident.RequiresAction:
		return "it will not be rolled back, and the release waits for it", at
	}
	return ifItLasts(incident, "requires action"), incident.DueAt
}

// successorOf returns the rollout that is upgrading the cluster of an incident again; empty if none is.
func (x *index) successorOf(p *fleetv1.RolloutPolicy, incident release.Incident) string {
	for _, cu := range x.UpgradesOf(p.Namespace, incident.Cluster) {
		if cu.Name != incident.Upgrade && cu.Spec.Intent == fleetv1.IntentRun && cu.Status.EndedAt == nil {
			return cu.Spec.Rollout.Name
		}
	}
	return ""
}

// failureOutlook is outlook for an attempt that has failed.
func failureOutlook(x release.Incident, coming *fleetv1.RolloutRollback, now time.Time) (next string, at time.Time) {
	switch {
	case coming == nil:
		return "it will not be rolled back, and its rollout shows the next step", at
	case now.Before(x.DueAt):
		return "it will be " + coming.Result() + ", unless a late machine joins", x.DueAt
	}
	return "it will be " + coming.Result(), at
}

// ifItLasts describes the first two hours of a fault.
func ifItLasts(x release.Incident, result string) string {
	cluster := "the cluster " + result + " after " + text.Duration(release.UndoAfter)
	switch {
	case !x.Witness:
		return "if that lasts, " + cluster
	case x.State == release.IncidentBroken:
		return "if that lasts, " + x.Artifact + " is suspended after " + text.Duration(release.SuspendAfter) + ", and " + cluster
	}
	return x.Artifact + " is suspended; if the fault lasts, " + cluster
}

func rollbackOutlook(ro *fleetv1.Rollout) string {
	rollback, why := "its "+ro.Spec.Rollback.Summary()+" (rollout "+ro.Name+")", rolloutWhy(ro.Status)
	switch {
	case ro.Status.Phase == fleetv1.RolloutSucceeded && ro.Status.Done == 0:
		return rollback + " has ended without it"
	case ro.Status.Phase == fleetv1.RolloutSucceeded:
		return rollback + " has finished, and its checks have not passed yet"
	case Over(string(ro.Status.Phase)):
		return rollback + " is " + string(ro.Status.Phase)
	case ro.Status.Active+ro.Status.Done > 0 && ro.Status.Waiting == nil:
		return rollback + " is in progress"
	}
	return rollback + " is waiting: " + why.Reason
}

// repairKind is "rollback" for a Rollout that no longer exists.
func repairKind(ro *fleetv1.Rollout) string {
	if ro == nil || !ro.IsRollback() {
		return "rollback"
	}
	return ro.Spec.Rollback.Noun()
}

func ownFaultOutlook(x release.Incident, repair string) string {
	switch {
	case x.Dismissed:
		return "a user has declared that unrelated; other clusters go first until it recovers"
	case x.IsOpen() && x.Witness:
		return "a " + repair + " has not repaired it; " + x.Artifact + " is suspended until it recovers, " +
			"or another canary or staging cluster is well with that"
	}
	return "a " + repair + " has not repaired it; other clusters go first until it recovers"
}

// recoveryOutlook is outlook for a cluster whose fault has ended.
func recoveryOutlook(x release.Incident, repair string) (next string, at time.Time) {
	switch {
	case x.State == release.IncidentRecovered:
		return "it has recovered, and waits for another attempt with " + x.Artifact, at
	case x.State == release.IncidentSoaking && x.DueAt.IsZero():
		return "it is trying " + x.Artifact + " again", at
	case x.State == release.IncidentSoaking:
		return "it has recovered, and soaks again with " + x.Artifact, x.DueAt
	case x.Result == "":
		return fmt.Sprintf("it has recovered, but has broken %d times, so %s stays suspended", x.Suspensions, x.Artifact), at
	}
	return "it works again after its " + repair + ", and waits until a canary or staging cluster is well with " + x.Artifact, at
}

// markBroken sets Cluster.Broken in all lists of a report.
func (r *Report) markBroken() {
	broken := map[key]bool{}
	for _, x := range r.Incidents {
		if x.Broken {
			broken[key{x.Namespace, x.Cluster}] = true
		}
	}
	clusters := pointers(r.OtherClusters)
	for _, ro := range r.Rollouts {
		clusters = slices.AppendSeq(clusters, ro.Clusters)
	}
	for _, c := range clusters {
		c.Broken = !c.Deleted && (c.Broken || broken[key{c.Namespace, c.Name}])
	}
}

// withVerdict returns the reason of a rollout. If it has halted during an incident, the verdict decides whether its release continues.
func (p *page) withVerdict(ro Rollout) *Why {
	undecided := slices.ContainsFunc(p.Incidents, func(x Incident) bool {
		stops := x.Why.Reason == string(release.IncidentSuspended) || x.Why.Reason == reasonOwnFault && x.Why.requiresAction()
		version, _ := release.SplitArtifact(x.Artifact)
		return stops && x.Namespace == ro.Namespace && x.Policy == ro.Policy && version == ro.Version
	})
	if !undecided || ro.Phase != string(fleetv1.RolloutHalted) || ro.Why.Until != fleetv1.UntilEvent {
		return ro.Why
	}
	why := *ro.Why
	why.Until = "verdict"
	return &why
}

// incidents prints all those of one policy, or else the first of the fleet.
func (p *page) incidents(all bool) {
	listed := p.Incidents
	if !all && p.Policy == "" {
		listed = listed[:min(len(listed), shown)]
	}
	var rows []format.Row
	for _, x := range listed {
		why := Why{Reason: x.Why.Reason, Message: x.Why.Message}
		until := none
		if x.Why.Until != "" {
			until = p.until(x.Why)
		}
		rows = append(rows, format.Row{Cells: []string{p.name(x.Namespace, x.Cluster), p.since(x.Why), until, why.line()}})
	}
	if more := len(p.Incidents) - len(listed); more > 0 {
		command := hint.ForHub("windlass status", p.HubFlags) + " --all -n " + p.Incidents[len(listed)].Namespace
		rows = append(rows, format.Row{Above: wrap("  ", "    ", fmt.Sprintf("and %d more; %s lists them", more, command))})
	}
	p.table("INCIDENTS", "CLUSTER SINCE UNTIL WHY", rows)
}
