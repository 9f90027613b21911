// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy"
)

// reading has the unwatched objects of a cluster.
type reading struct {
	tool    toolReading
	configs map[capi.Ref]configReading
	// named are the image fields of policies at that time.
	named []fleetv1.TemplateImage
	// generation belongs to the ManagementCluster, whose edits can change permissions.
	generation int64
	// next is when the first is read again; zero for never.
	next time.Time
}

type configReading struct {
	facts nodeimage.Facts
	poll  poll
}

type readings struct {
	mu   sync.Mutex
	last map[mcreconcile.Request]reading
}

// swap stores a reading, and returns the previous one. It keeps none that is never repeated.
func (t *readings) swap(req mcreconcile.Request, is reading) reading {
	t.mu.Lock()
	defer t.mu.Unlock()
	previous := t.last[req]
	if delete(t.last, req); !is.next.IsZero() {
		t.last[req] = is
	}
	return previous
}

// readUnwatched adds the flags and snaps of workers and the sources of kubelets to a cluster. It returns status.gitOps, and when to call it
// again; 0 for never.
func (r *Reconciler) readUnwatched(ctx context.Context, req mcreconcile.Request, m member.Member, mc *fleetv1.ManagementCluster, w *workload.ClusterState) (*fleetv1.GitOpsStatus, time.Duration) {
	last, d, now := r.unwatched.swap(req, reading{}), drive.Member{Client: m.Cluster.GetClient(), Live: m.Cluster.GetAPIReader()}, r.Clock.Now()
	is := reading{
		tool: r.readTool(ctx, last.tool, d, mc, w), configs: map[capi.Ref]configReading{}, named: r.namedImages(ctx, mc), generation: mc.Generation,
	}
	is.next = policy.Earlier(is.tool.poll.next, is.tool.compareAt)
	w.ToolIgnoresVersion = is.tool.status != nil && is.tool.status.IgnoresVersion
	missing := map[capi.Ref]bool{}
	changed := last.generation != is.generation || !slices.Equal(last.named, is.named)
	// If all node groups have machines when the hub first reads a cluster, its missing templates are not about to be applied.
	isEstablished := last.configs == nil && !slices.ContainsFunc(w.Groups, func(g workload.NodeGroup) bool { return len(w.MachinesOf(g)) == 0 })
	w.ReadUnwatched(func(namespace string, ref capi.Ref) nodeimage.Facts {
		if !mc.Spec.ClusterAPI && ref.Kind != capi.SnapConfigKind {
			return nodeimage.Facts{Unread: true}
		}
		config := last.configs[ref]
		if isEstablished {
			config.poll.missingSince = now.Add(-pollInterval)
		}
		if changed || !now.Before(config.poll.next) {
			facts, err := d.Facts(ctx, namespace, ref, is.named)
			if err == nil || !config.facts.Found {
				config.facts = facts
			}
			config.poll = config.poll.after(now, pollResult{urgent: err != nil || hasRemovedFlags(w, ref, facts.Flags), missing: isMissing(facts)})
		}
		is.configs[ref] = config
		if isMissing(config.facts) {
			missing[ref] = true
		}
		is.next = policy.Earlier(is.next, config.poll.next)
		return config.facts
	})
	if len(missing) > 0 {
		keepSourceTypes(w, missing, r.stored(ctx, mc, w.Cluster))
	}
	r.unwatched.swap(req, is)
	return is.tool.status.DeepCopy(), max(0, is.next.Sub(now))
}

// isMissing reports whether an object does not exist. A GitOps tool may apply a node group before its templates.
func isMissing(facts nodeimage.Facts) bool { return !facts.Found && !facts.Unread }

// hasRemovedFlags reports whether a user has to change the bootstrap config of workers.
func hasRemovedFlags(w *workload.ClusterState, config capi.Ref, flags []capi.Flag) bool {
	return slices.ContainsFunc(w.Groups, func(g workload.NodeGroup) bool {
		g.Flags = flags
		return !g.ControlPlane && g.Kubeadm == config && len(removedFlags(g)) > 0
	})
}

// namedImages returns the fields that policies name in the kinds that the hub may copy. Other fields of templates may be secret.
func (r *Reconciler) namedImages(ctx context.Context, mc *fleetv1.ManagementCluster) (named []fleetv1.TemplateImage) {
	if len(mc.Spec.CopyTemplates) == 0 {
		return nil
	}
	policies, _ := kube.Shared[fleetv1.RolloutPolicy](ctx, r.Hub, mc.Namespace) // A cached read fails only when the hub stops.
	fields := map[string]bool{}
	for _, p := range policies {
		for _, image := range p.Spec.Target.ClusterAPI.ImageList() {
			fields[image.Field] = true
		}
	}
	delete(fields, "")
	for _, field := range slices.Sorted(maps.Keys(fields)) {
		for _, kind := range mc.Spec.CopyTemplates {
			named = append(named, fleetv1.TemplateImage{Kind: kind, Field: field})
		}
	}
	return named
}
