// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/nodeimage"
	"github.com/windlass-dev/windlass/fleet/internal/revert"
	"github.com/windlass-dev/windlass/fleet/member"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// liveReader returns an object of a cluster with its managed fields, which the cache drops. It returns an empty one after an error.
type liveReader func(revert.Object) *unstructured.Unstructured

func newLiveReader(ctx context.Context, m member.Member, w *member.World) liveReader {
	return func(of revert.Object) *unstructured.Unstructured {
		o := capi.Object(m.Kinds.Cluster)
		if g, found := w.Group(of.Kind + "/" + of.Name); found {
			o = capi.Object(g.GVK)
		}
		if err := m.Cluster.GetAPIReader().Get(ctx, of.Key(), o); client.IgnoreNotFound(err) != nil {
			log.FromContext(ctx).Error(fmt.Errorf("reading %s %s: %w", of.Kind, of.Key(), err), "cannot tell who has written a reverted cluster")
		}
		return o
	}
}

// addVerified sets status.verified.
func (r *Reconciler) addVerified(next, last *fleetv1.WorkloadClusterStatus, w *member.World, upgrades []*fleetv1.ClusterUpgrade, read liveReader) {
	upgrades = slices.DeleteFunc(slices.Clone(upgrades), func(cu *fleetv1.ClusterUpgrade) bool { return !observe.Traits(cu).WritesVersion })
	if last.Verified == nil && len(upgrades) == 0 {
		return
	}
	objects := revertibleObjects(w, next)
	// The claim is released before the last status of an upgrade is written.
	claimed := next.ClaimedBy != "" || slices.ContainsFunc(upgrades, isEnding)
	verified, returned := revert.Next(revert.Cluster{Last: last.Verified, Objects: objects, Upgrades: upgrades, Claimed: claimed}, r.Clock.Now())
	isMissingInFile := func(o revert.Object) bool { return !o.IsInFile(read(o), verified) }
	switch {
	case returned != nil:
		verified.Revert.Writer = writerOf(read(returned.Object), returned.Field, next.DeclaredBy)
	case claimed, verified == nil, verified.Revert == nil, verified.WentBack():
	case !hasFile(verified.Revert.Writer, next), !slices.ContainsFunc(objects, isMissingInFile):
		verified.Revert = nil
	}
	next.Verified = verified
}

// revertibleObjects returns the objects to which an upgrade writes.
func revertibleObjects(w *member.World, s *fleetv1.WorkloadClusterStatus) (all []revert.Object) {
	if c := w.Cluster; c.Class != "" {
		return []revert.Object{revert.ClusterObject(c, s.Variables)}
	}
	for _, status := range ownersOf(*s) {
		g, _ := w.Group(status.Kind + "/" + status.Name)
		o := revert.Object{Meta: g.Meta, Version: g.Version, Pool: nodeimage.PoolOf(w.Cluster.Name, status.Kind, status.Name)}
		o.Kind = status.Kind
		o.Values = []revert.Value{{Field: revert.TemplateField, Value: status.MachineTemplate}}
		for _, f := range ptr.Deref(status.KubeletSource, fleetv1.KubeletSource{}).Images {
			o.Values = append(o.Values, revert.Value{Field: f.Field, Value: f.Value})
		}
		all = append(all, o)
	}
	return all
}

// writerOf returns the client that has written a field of a revert.Object, or nil.
func writerOf(o *unstructured.Unstructured, field string, declarer *fleetv1.Declarer) *fleetv1.Declarer {
	clients := capi.ClientsOf(o)
	name := clients.TemplateWriter
	if field == revert.VersionField {
		name = clients.VersionWriter
	} else if o.GetKind() == revert.ClusterKind {
		name = lastOf(o, capi.FieldManagers(o, []string{"spec", "topology", "variables"}))
	}
	switch {
	case name == "", revert.IsHub(name):
		return nil
	case declarer != nil && declarer.Name == name:
		return declarer.DeepCopy()
	}
	return &fleetv1.Declarer{Name: fleetv1.BoundTo(maxManager, name)}
}

// lastOf returns which of some field managers, other than the hub, has written an object last.
func lastOf(o *unstructured.Unstructured, managers []string) string {
	var last metav1.ManagedFieldsEntry
	for _, e := range o.GetManagedFields() {
		if slices.Contains(managers, e.Manager) && !revert.IsHub(e.Manager) && !e.Time.Before(last.Time) {
			last = e
		}
	}
	return last.Manager
}

// hasFile reports whether the writer of a revert is known to have a manifest, unlike a user of kubectl edit.
func hasFile(writer *fleetv1.Declarer, s *fleetv1.WorkloadClusterStatus) bool {
	if s.DeclaredBy == nil || s.DeclaredBy.IgnoresVersion {
		return false
	}
	return writer == nil || writer.Name != "kubectl-edit" && writer.Name != "kubectl-patch"
}
