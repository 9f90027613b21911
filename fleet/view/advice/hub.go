// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

const (
	// takeoverGrace is how long another replica may need after a Lease has expired.
	takeoverGrace = 5 * time.Second
	// maxProbeAge is the maximum age of the newest probe time on a healthy hub, allowing for clock skew.
	maxProbeAge = 12 * time.Minute
)

// hub returns an item if the hub is not running. It checks the Lease or, if that cannot be read, when management
// clusters were last probed.
func (a advisor) hub() []Item {
	l := a.Leader
	if l == nil {
		return nil
	}
	var why *Why
	switch now := cmp.Or(l.ServerTime, a.now); {
	case l.Lease == nil:
		if last := a.lastProbe(); !last.IsZero() && now.Sub(last) > maxProbeAge {
			why = action(noLeader, "it has not updated the status of any management cluster", &metav1.Time{Time: last})
		}
	case ptr.Deref(l.Lease.HolderIdentity, "") == "" || l.Lease.RenewTime == nil:
		why = action(noLeader, "no replica holds Lease windlass-hub in namespace "+l.Namespace, nil)
	case now.Sub(l.Lease.RenewTime.Time) > time.Duration(ptr.Deref(l.Lease.LeaseDurationSeconds, 0))*time.Second+takeoverGrace:
		why = action(noLeader, "replica "+*l.Lease.HolderIdentity+" has stopped or is stuck, and no other has taken over",
			&metav1.Time{Time: l.Lease.RenewTime.Truncate(time.Second)})
	}
	return subject{advisor: a, kind: "Hub", namespace: l.Namespace}.itemsFor(why, "the hub is not running: this report may be stale, and freezes have no effect")
}

// observedFor returns how long the hub has seen a state that it still reports. That time ends when the hub stops.
func (a advisor) observedFor(since time.Time) time.Duration {
	if stopped := a.hub(); len(stopped) > 0 && stopped[0].Causes[0].Why.Since != nil {
		return stopped[0].Causes[0].Why.Since.Sub(since)
	}
	return a.now.Sub(since)
}

// lastProbe returns when a ready management cluster was last probed, or one without a status was created.
func (a advisor) lastProbe() (last time.Time) {
	for _, mc := range a.ManagementClusters {
		if meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.ReadyCondition) {
			last = policy.Later(last, fleetv1.Instant(mc.Status.LastProbeTime))
		} else if len(mc.Status.Conditions) == 0 {
			last = policy.Later(last, mc.CreationTimestamp.Time)
		}
	}
	return last
}

// Problem returns why a management cluster is not ready, or cannot be used as it was registered, or nil if it can.
func Problem(mc *fleetv1.ManagementCluster) *Why {
	all := mc.Status.Conditions
	why := cmp.Or(conditionProblem(all, fleetv1.ReadyCondition, metav1.ConditionTrue), conditionProblem(all, fleetv1.AuthorizedCondition, metav1.ConditionTrue))
	partial := []string{fleetv1.TooManyClustersReason, fleetv1.NamespaceForbiddenReason}
	if ready := conditionProblem(all, fleetv1.ReadyCondition, metav1.ConditionFalse); ready != nil && slices.Contains(partial, ready.Reason) {
		why = cmp.Or(why, ready)
	}
	if why != nil && (why.Reason == fleetv1.UnreachableReason || why.Reason == fleetv1.ConnectingReason) {
		why.Until = ""
	}
	return why
}

func (a advisor) managementCluster(mc *fleetv1.ManagementCluster) (items []Item) {
	s := a.subjectOf(mc)
	name, clusters := "management cluster "+s.label(), text.Count(int(ptr.Deref(mc.Status.Clusters, 0)), "cluster")
	ready := meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.ReadyCondition)
	switch why := Problem(mc); {
	case why == nil:
		items = s.itemsFor(a.absentRefresher(mc), name+" cannot upgrade machines in place")
	case mayClear(why.Reason) && !a.outlasted(policy.ReasonMemberUnreachable, why.Since.Time):
	case why.Reason == fleetv1.TooManyClustersReason:
		items = s.itemsFor(why, name+" has more clusters than the "+fmt.Sprint(ptr.Deref(mc.Status.Clusters, 0))+" that the hub manages")
	case why.Reason == fleetv1.NamespaceForbiddenReason:
		why.Since = nil // The condition has stayed True.
		items = s.itemsFor(why, name+" continues without the clusters of namespace "+strings.Join(mc.Status.ForbiddenNamespaces, ", "))
	case ready && why.Reason == fleetv1.NotObservedReason:
		items = s.itemsFor(why, name+" continues with the hub's permissions as last checked")
	case ready:
		items = s.itemsFor(why, name+" is read-only, so its "+clusters+" cannot be upgraded")
	default:
		items = s.itemsFor(why, name+" is not ready, so its "+clusters+" cannot be upgraded")
	}
	if len(items) > 0 && mc.Status.Command != "" {
		items[0].Steps = []Step{{When: "Fix it:", Tool: Shell, Verb: mc.Status.Command}}
	}
	if why := conditionProblem(mc.Status.Conditions, fleetv1.WriteConfinedCondition, metav1.ConditionTrue); why != nil && why.Reason == fleetv1.NotConfinedReason {
		items = append(items, s.itemsFor(why, name+" does not limit the hub's writes")...)
	}
	if mc.Status.MachinePoolsUnread {
		items = append(items, s.item(poolsUnread, name+": the hub may not list MachinePools, and detects them only by the worker counts of a Cluster"))
	}
	return append(items, s.itemsFor(expiringCredential(mc), "the hub's credential for "+name+" expires soon")...)
}

// mayClear reports whether a problem of a management cluster usually ends by itself.
func mayClear(reason string) bool {
	return reason == fleetv1.ConnectingReason || reason == fleetv1.NotObservedReason
}

// expiringCredential returns nil for a credential that is already rejected, which is the Problem of its management cluster.
func expiringCredential(mc *fleetv1.ManagementCluster) *Why {
	if why := Problem(mc); why != nil && (why.Reason == fleetv1.UnauthorizedReason || why.Reason == fleetv1.KubeconfigInvalidReason) {
		return nil
	}
	return conditionProblem(mc.Status.Conditions, fleetv1.CredentialExpiresCondition, metav1.ConditionFalse)
}

// absentRefresher reports an agent that is missing or too old, and missing providers if a cluster can be upgraded in place.
func (a advisor) absentRefresher(mc *fleetv1.ManagementCluster) *Why {
	inPlace := func(wc *fleetv1.WorkloadCluster) bool {
		return wc.Spec.ManagementCluster == mc.Name && wc.Namespace == mc.Namespace && model.SupportsInPlace(wc)
	}
	switch e := mc.Status.Engine; {
	case e == nil || mc.Spec.Access != fleetv1.AccessUpgrade:
	case mc.Spec.Engine == fleetv1.EngineAgent && !e.AgentPresent:
		return action(policy.ReasonEngineAbsent, "windlass-engine is not running there", nil)
	case mc.Spec.Engine == fleetv1.EngineAgent && e.AgentLacksBatches:
		return action(policy.ReasonEngineAbsent, "windlass-engine there is too old for this hub", nil)
	case mc.Spec.Refresher() == fleetv1.RefreshProvider && !e.ProviderPresent && slices.ContainsFunc(a.WorkloadClusters, inPlace):
		return action(policy.ReasonProviderAbsent, "the Canonical Kubernetes providers are not running", nil)
	}
	return nil
}
