// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package why explains why a cluster has not started: it repeats the hub's decision and prints each start condition with its
// result.
package why

import (
	"cmp"
	"context"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// Cluster is what can be said of a cluster.
type Cluster struct {
	// Path is <management cluster>/<namespace>/<name>.
	Path string
	// Namespace of its WorkloadCluster on the hub.
	Namespace string
	// Rollouts that upgrade it now; if there is none, the last one that did.
	Rollouts []InRollout
	// Behind are the policies that select the cluster, and whose target it does not have.
	Behind []string
	// Kubelets are the versions that it runs.
	Kubelets []string
	// Unread says what could not be taken into account; empty if everything was.
	Unread string
}

// InRollout is a cluster in one rollout.
type InRollout struct {
	Rollout *fleetv1.Rollout
	Upgrade *fleetv1.ClusterUpgrade
	// Conditions for its start; none: it has begun or ended.
	Conditions []policy.Condition
}

// In is where to look.
type In struct {
	// Namespace of the cluster on the hub.
	Namespace string
	// HubNamespace is that of the hub itself, whose Freezes apply to all namespaces.
	HubNamespace string
}

// Find finds a cluster by its path or a unique end of it, and decides about it as the hub does.
func Find(ctx context.Context, hub client.Reader, in In, name string, now time.Time) (Cluster, error) {
	h, err := read(ctx, hub, in)
	if err != nil {
		return Cluster{}, err
	}
	unread, err := addHubFreezes(ctx, hub, in, &h)
	if err != nil {
		return Cluster{}, err
	}
	var paths []string
	for _, wc := range h.WorkloadClusters {
		paths = append(paths, wc.Path())
	}
	path, err := act.Cluster(name, "namespace "+in.Namespace, paths)
	if err != nil {
		return Cluster{}, err
	}
	c := Cluster{Path: path, Namespace: in.Namespace, Rollouts: rollouts(h, path, now), Unread: unread}
	for _, p := range h.Policies {
		if p.Status.Behind != nil && slices.Contains(p.Status.Behind.Clusters, path) {
			c.Behind = append(c.Behind, p.Name)
		}
	}
	for _, wc := range h.WorkloadClusters {
		if wc.Path() == path {
			c.Kubelets = append(c.Kubelets, kubelets(wc)...)
		}
	}
	slices.Sort(c.Kubelets)
	c.Kubelets = slices.Compact(c.Kubelets)
	return c, nil
}

// read reads what decisions about the rollouts of a namespace depend on.
func read(ctx context.Context, hub client.Reader, where In) (h observe.Hub, err error) {
	in := client.InNamespace(where.Namespace)
	members, err := objects.List[fleetv1.ManagementCluster](ctx, hub, in)
	if err != nil {
		return h, err
	}
	h.Members, h.Compiled = map[string]*fleetv1.ManagementCluster{}, &observe.Calendars{}
	for _, mc := range members {
		h.Members[mc.Name] = mc
	}
	if h.WorkloadClusters, err = objects.List[fleetv1.WorkloadCluster](ctx, hub, in); err != nil {
		return h, err
	}
	if h.Policies, err = objects.List[fleetv1.RolloutPolicy](ctx, hub, in); err != nil {
		return h, err
	}
	if h.Rollouts, err = objects.List[fleetv1.Rollout](ctx, hub, in); err != nil {
		return h, err
	}
	if h.Upgrades, err = objects.List[fleetv1.ClusterUpgrade](ctx, hub, in); err != nil {
		return h, err
	}
	if h.Calendars, err = objects.List[fleetv1.MaintenanceCalendar](ctx, hub, in); err != nil {
		return h, err
	}
	if h.Approvals, err = objects.List[fleetv1.Approval](ctx, hub, in); err != nil {
		return h, err
	}
	if h.Freezes, err = objects.List[fleetv1.Freeze](ctx, hub, in); err != nil {
		return h, err
	}
	if slices.ContainsFunc(h.Policies, func(p *fleetv1.RolloutPolicy) bool { return p.Spec.Target.Follow != nil }) {
		if h.Catalogs, err = objects.List[fleetv1.VersionCatalog](ctx, hub, in); err != nil {
			return h, err
		}
	}
	return h, readChecks(ctx, hub, in, &h)
}

// readChecks reads Checks and CheckRuns if a rollout has checks.
func readChecks(ctx context.Context, hub client.Reader, in client.ListOption, h *observe.Hub) (err error) {
	if !slices.ContainsFunc(h.Rollouts, func(ro *fleetv1.Rollout) bool { return len(ro.Status.Checks) > 0 }) {
		return nil
	}
	if h.Checks, err = objects.List[fleetv1.Check](ctx, hub, in); err != nil {
		return err
	}
	h.CheckRuns, err = objects.List[fleetv1.CheckRun](ctx, hub, in)
	return err
}

// addHubFreezes adds the Freezes of the hub's own namespace, or says that the user may not read them.
func addHubFreezes(ctx context.Context, hub client.Reader, in In, h *observe.Hub) (unread string, err error) {
	if in.HubNamespace == in.Namespace {
		return "", nil
	}
	freezes, err := objects.List[fleetv1.Freeze](ctx, hub, client.InNamespace(in.HubNamespace))
	if apierrors.IsForbidden(err) {
		return FreezesUnread(in.HubNamespace), nil
	}
	h.Freezes = append(h.Freezes, freezes...)
	return "", err
}

// FreezesUnread says that the Freezes of the hub's own namespace are not taken into account.
func FreezesUnread(namespace string) string {
	return "you may not list Freezes in namespace " + namespace + ". They apply to all namespaces, and are not taken into account here."
}

// rollouts are those that upgrade a cluster now, by age; if there is none, the last one that did.
func rollouts(h observe.Hub, path string, now time.Time) []InRollout {
	var open, ended []InRollout
	for _, cu := range h.Upgrades {
		if cu.Path() != path {
			continue
		}
		i := slices.IndexFunc(h.Rollouts, func(ro *fleetv1.Rollout) bool { return ro.UID == cu.Spec.Rollout.UID })
		if i < 0 {
			continue
		}
		if ro := h.Rollouts[i]; ro.Status.EndedAt == nil {
			open = append(open, InRollout{ro, cu, conditions(h, ro, cu, now)})
		} else {
			ended = append(ended, InRollout{Rollout: ro, Upgrade: cu})
		}
	}
	byAge := func(a, b InRollout) int {
		return cmp.Or(a.Rollout.CreationTimestamp.Compare(b.Rollout.CreationTimestamp.Time),
			cmp.Compare(a.Rollout.Spec.Number, b.Rollout.Spec.Number), cmp.Compare(a.Rollout.Name, b.Rollout.Name))
	}
	slices.SortFunc(open, byAge)
	slices.SortFunc(ended, byAge)
	if len(open) == 0 && len(ended) > 0 {
		return ended[len(ended)-1:]
	}
	return open
}

// conditions for the start of a cluster, as the hub decides them now.
func conditions(h observe.Hub, ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, now time.Time) []policy.Condition {
	h.Rollout = ro
	h.Relate()
	h.AuthorsVerified = verified
	if why := ro.Status.Waiting; ro.Status.Plan == nil && why != nil {
		h.PlanReason, h.PlanMessage = why.Reason, why.Message
	}
	return policy.Explain(observe.Fleet(h), cu.Name, now)
}

// verified reports whether the hub has found that the API server verified the author of an Approval. It has, unless it
// says Unknown.
func verified(a *fleetv1.Approval) bool {
	valid := meta.FindStatusCondition(a.Status.Conditions, fleetv1.ValidCondition)
	return valid != nil && valid.Status != metav1.ConditionUnknown
}

// kubelets are the versions that the machines of a cluster run.
func kubelets(wc *fleetv1.WorkloadCluster) []string {
	owners := wc.Status.Pools
	if cp := wc.Status.ControlPlane; cp != nil {
		owners = append(slices.Clone(owners), *cp)
	}
	var all []string
	for _, o := range owners {
		for _, v := range o.ByKubelet {
			all = append(all, v.Name)
		}
	}
	return all
}
