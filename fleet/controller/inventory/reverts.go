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
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// liveReader returns an object of a cluster with its managed fields, which the cache drops. It returns an empty one after an error.
type liveReader func(stored.Object) *unstructured.Unstructured

func newLiveReader(ctx context.Context, m member.Member, w *workload.ClusterState) liveReader {
	return func(of stored.Object) *unstructured.Unstructured {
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
func (r *Reconciler) addVerified(next, last *fleetv1.WorkloadClusterStatus, w *workload.ClusterState, upgrades []*fleetv1.ClusterUpgrade, read liveReader) {
	upgrades = slices.DeleteFunc(slices.Clone(upgrades), func(cu *fleetv1.ClusterUpgrade) bool { return !model.Traits(cu).WritesVersion })
	if last.Verified == nil && len(upgrades) == 0 {
		return
	}
	objects := revertibleObjects(w, next)
	// The claim is released before the last status of an upgrade is written.
	claimed := next.ClaimedBy != "" || slices.ContainsFunc(upgrades, isEnding)
	verified, returned := stored.NextVerified(stored.RevertInput{Last: last.Verified, Objects: objects, Upgrades: upgrades, Claimed: claimed}, r.Clock.Now())
	isMissingInFile := func(o stored.Object) bool { return !o.IsInFile(read(o), verified) }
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
func revertibleObjects(w *workload.ClusterState, s *fleetv1.WorkloadClusterStatus) (all []stored.Object) {
	if c := w.Cluster; c.Class != "" {
		return []stored.Object{stored.ClusterObject(c, s.Variables)}
	}
	for _, status := range nodeGroupsOf(*s) {
		g, _ := w.Group(status.Kind + "/" + status.Name)
		o := stored.Object{Meta: g.Meta, Version: g.Version, Pool: nodeimage.PoolOf(w.Cluster.Name, status.Kind, status.Name)}
		o.Kind = status.Kind
		o.Values = []stored.Value{{Field: stored.TemplateField, Value: status.MachineTemplate}}
		for _, f := range ptr.Deref(status.KubeletSource, fleetv1.KubeletSource{}).Images {
			o.Values = append(o.Values, stored.Value{Field: f.Field, Value: f.Value})
		}
		all = append(all, o)
	}
	return all
}

// writerOf returns the client that has written a field of a stored.Object, or nil.
func writerOf(o *unstructured.Unstructured, field string, declarer *fleetv1.Declarer) *fleetv1.Declarer {
	clients := capi.ClientsOf(o)
	name := clients.TemplateWriter
	if field == stored.VersionField {
		name = clients.VersionWriter
	} else if o.GetKind() == stored.ClusterKind {
		name = lastOf(o, capi.FieldManagers(o, []string{"spec", "topology", "variables"}))
	}
	switch {
	case name == "", stored.IsHub(name):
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
		if slices.Contains(managers, e.Manager) && !stored.IsHub(e.Manager) && !e.Time.Before(last.Time) {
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
