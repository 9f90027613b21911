// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/source"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy"
)

// These are the field indexes of ClusterUpgrades.
const (
	// clusterField is the Cluster of an upgrade that has not ended, or that failed.
	clusterField = "place"
	// memberField is the ManagementCluster of an upgrade that has not ended, or that failed.
	memberField = "member"
	// rolloutField is the Rollout of an upgrade that depends on whether its wave is open.
	rolloutField = "turn"
)

// IndexFields adds the indexes that the controllers of this package need.
func IndexFields(ctx context.Context, indexer client.FieldIndexer) error {
	indexUnfinished := func(field string, value func(*fleetv1.ClusterUpgrade) string) error {
		return kube.Index(ctx, indexer, field, func(cu *fleetv1.ClusterUpgrade) string {
			if isTerminal(cu) && !mayBeMergedLate(cu) {
				return ""
			}
			return value(cu)
		})
	}
	return kube.Join(
		indexUnfinished(clusterField, func(cu *fleetv1.ClusterUpgrade) string { return member.RequestFor(cu).String() }),
		indexUnfinished(memberField, func(cu *fleetv1.ClusterUpgrade) string { return cu.Spec.ManagementCluster }),
		indexUnfinished(rolloutField, rolloutToWatch),
		kube.Index(ctx, indexer, uidField, func(cu *fleetv1.ClusterUpgrade) string { return string(cu.UID) }),
		check.IndexRuns(ctx, indexer),
	)
}

// Setup adds the controller to the manager, and that of Branches.
func (r *Reconciler) Setup(mgr mcmanager.Manager) error {
	c, err := member.NewController(mgr, "clusterupgrade", "upgrade", r, 4, 200*time.Millisecond, time.Minute)
	if err != nil {
		return err
	}
	local := mgr.GetLocalManager()
	return kube.Join(
		Branches{Upgrades: r}.setup(local),
		c.WatchAll(local.GetCache(), r.Members, r.Watches()),
		c.Watch(source.TypedFunc[mcreconcile.Request](r.commits().watchCommits)),
	)
}

// Watches returns the watches of the controller. They include the objects of each upgrade's cluster, so that it reacts at once when
// a machine is done.
func (r *Reconciler) Watches() member.Watches {
	f := upgradeFinder{r.Hub}
	return member.Watches{
		Members: f.requestsForObject,
		Hub: []kube.Watch[mcreconcile.Request]{
			{Kind: &fleetv1.ClusterUpgrade{}, Requests: kube.Map(requestFor)},
			{Kind: &fleetv1.Rollout{}, Requests: kube.Map(f.upgradesOfRollout)},
			{Kind: &fleetv1.CheckRun{}, Requests: kube.Map(f.upgradeOfRun), Only: kube.Changed(check.RunChanged)},
			member.Changes(kube.Map(f.upgradesOfMember)),
		},
	}
}

// upgradeFinder maps other objects to the upgrades that they affect.
type upgradeFinder struct{ hub client.Reader }

// upgradeOfRun returns the request of the upgrade that waits for a run.
func (f upgradeFinder) upgradeOfRun(ctx context.Context, run *fleetv1.CheckRun) []mcreconcile.Request {
	cu := &fleetv1.ClusterUpgrade{}
	if !check.IsUpgradeRun(run) || f.hub.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: run.Spec.ClusterUpgrade}, cu) != nil {
		return nil
	}
	return requestFor(ctx, cu)
}

// rolloutToWatch is the Rollout of an upgrade whose waiting time starts when its wave opens, whose wait can become overdue, or that
// waits for a check; empty for any other.
func rolloutToWatch(cu *fleetv1.ClusterUpgrade) string {
	if reason := cu.Status.Reason; policy.ReasonIs(reason, policy.ReleasesSlot) || policy.Patience(reason) > 0 || policy.ReasonIs(reason, policy.RunsChecks) {
		return cu.Spec.Rollout.Name
	}
	return ""
}

// upgradesOfRollout returns requests for the upgrades that depend on whether their wave is open.
func (f upgradeFinder) upgradesOfRollout(ctx context.Context, ro *fleetv1.Rollout) []mcreconcile.Request {
	return f.requestsFor(ctx, ro.Namespace, client.MatchingFields{rolloutField: ro.Name})
}

// requestFor returns the request of an upgrade. It names the management cluster, so that the upgrades of each get their share
// of the workers.
func requestFor(_ context.Context, cu *fleetv1.ClusterUpgrade) []mcreconcile.Request {
	return []mcreconcile.Request{
		member.Request(member.Name(cu.Namespace, cu.Spec.ManagementCluster), client.ObjectKeyFromObject(cu)),
	}
}

// requestsForObject returns requests for the upgrades of the cluster that an object belongs to.
func (f upgradeFinder) requestsForObject(
	ctx context.Context, name multicluster.ClusterName, o *unstructured.Unstructured,
) []mcreconcile.Request {
	key := member.Request(name, member.ClusterKey(o)).String()
	return f.requestsFor(ctx, member.Key(name).Namespace, client.MatchingFields{clusterField: key})
}

// upgradesOfMember returns requests for the upgrades in a management cluster.
func (f upgradeFinder) upgradesOfMember(ctx context.Context, mc *fleetv1.ManagementCluster) []mcreconcile.Request {
	return f.requestsFor(ctx, mc.Namespace, client.MatchingFields{memberField: mc.Name})
}

func (f upgradeFinder) requestsFor(ctx context.Context, namespace string, by client.MatchingFields) []mcreconcile.Request {
	list, err := listUpgrades(ctx, f.hub, namespace, by)
	if err != nil {
		return nil // a cached read fails only when the hub shuts down
	}
	requests := make([]mcreconcile.Request, 0, len(list))
	for _, cu := range list {
		requests = append(requests, requestFor(ctx, cu)...)
	}
	return requests
}
