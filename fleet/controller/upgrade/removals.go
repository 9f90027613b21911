// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

// removals is the set of references that were absent after the last write of a cleanup to their object. A deleted upgrade cannot add
// one again. The set is kept only in memory: after a restart, the cleanup removes a reference once more.
type removals struct{ absent sync.Map }

// reference is an annotation that names an upgrade: the claim, or else the holder of a request or of a replacement.
type reference struct {
	// The copy of a moved Cluster names the same upgrade as its original.
	cluster, upgrade types.UID
	kind, name       string
	isClaim          bool
}

// referencesOn returns both references that an object can have to an upgrade, with whether it has them.
func referencesOn(cluster types.UID, kind string, o capi.Meta, h drive.Holder) map[reference]bool {
	claim, _, _ := drive.ClaimOf(capi.Cluster{Meta: o})
	// A cleanup takes a missing claim itself, and that write may succeed after its timeout.
	isOfCleanup := claim.Rollout == h.Rollout.String()
	return map[reference]bool{
		{cluster: cluster, upgrade: h.UID, kind: kind, name: o.Name, isClaim: true}: claim.HeldBy(h) && !isOfCleanup,
		{cluster: cluster, upgrade: h.UID, kind: kind, name: o.Name}:                holderUID(h.Hub, o.Annotations) == h.UID,
	}
}

// haveReturned reports whether a Cluster or a node group has a reference that was absent. Machines get theirs from the engine.
func (r *removals) haveReturned(writer drive.Member, state workload.ClusterState) bool {
	hasReturned := func(kind string, o capi.Meta) bool {
		for ref, isPresent := range referencesOn(state.Cluster.UID, kind, o, writer.Holder) {
			if _, wasAbsent := r.absent.Load(ref); wasAbsent && isPresent {
				return true
			}
		}
		return false
	}
	return hasReturned(writer.Kinds.Cluster.Kind, state.Cluster.Meta) ||
		slices.ContainsFunc(state.Groups, func(g workload.NodeGroup) bool { return hasReturned(g.GVK.Kind, g.Meta) })
}

func (r *removals) forget(cluster types.UID) {
	for ref := range r.absent.Range {
		if ref.(reference).cluster == cluster {
			r.absent.Delete(ref)
		}
	}
}

// removalRecorder is the client of a cleanup. It reads the responses to its patches, because another hub may write again before the
// cache shows a removal.
type removalRecorder struct {
	client.Client

	removals *removals
	cluster  types.UID
	holder   drive.Holder
}

// Patch implements client.Writer.
func (c removalRecorder) Patch(ctx context.Context, o client.Object, patch client.Patch, options ...client.PatchOption) error {
	kind := o.GetObjectKind().GroupVersionKind().Kind
	err := c.Client.Patch(ctx, o, patch, options...)
	written := capi.Meta{Name: o.GetName(), UID: o.GetUID(), Annotations: o.GetAnnotations()}
	for ref, isPresent := range referencesOn(c.cluster, kind, written, c.holder) {
		if isPresent || err != nil { // After an error, the state of the object is unknown.
			c.removals.absent.Delete(ref)
		} else {
			c.removals.absent.Store(ref, true)
		}
	}
	return err
}
