// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine_test

import (
	"maps"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// owned adds a node group of the machine that requests the target, and returns it.
func (w *fixture) owned(kind schema.GroupVersionKind) *unstructured.Unstructured {
	w.t.Helper()
	labels := map[string]string{capi.ClusterNameLabel: "eu", capi.DeploymentNameLabel: "owner"}
	if kind == fakeapi.ControlPlane {
		labels = map[string]string{capi.ClusterNameLabel: "eu", capi.ControlPlaneLabel: ""}
		w.cluster(func(c *unstructured.Unstructured) {
			c.Object["spec"] = map[string]any{"controlPlaneRef": map[string]any{
				"apiGroup": kind.Group, "kind": kind.Kind, "name": "owner",
			}}
		})
	}
	w.change(func(m *unstructured.Unstructured) { m.SetLabels(labels) })
	o := fakeapi.Object(kind, "owner", map[string]string{keys.To: target})
	o.SetLabels(map[string]string{capi.ClusterNameLabel: "eu"})
	return o
}

func (w *fixture) create(o *unstructured.Unstructured) {
	w.t.Helper()
	if err := w.Client.Create(w.t.Context(), o); err != nil {
		w.t.Fatal(err)
	}
}

func TestMachineStartsOnlyWhileItsNodeGroupRequestsItsTarget(t *testing.T) {
	asked := func(*unstructured.Unstructured) {}
	unasked := func(o *unstructured.Unstructured) { o.SetAnnotations(nil) }
	for name, c := range map[string]struct {
		owner  func(o *unstructured.Unstructured)
		byHand bool
		going  bool
		want   int
	}{
		"asked":                  {owner: asked, want: 1},
		"not requested any more": {owner: unasked},
		"not requested, and the machine is by hand": {owner: unasked, byHand: true, want: 1},
		"requested for another target": {owner: func(o *unstructured.Unstructured) {
			o.SetAnnotations(map[string]string{keys.To: target + "-later"})
		}},
		"requested under the keys of others": {owner: func(o *unstructured.Unstructured) {
			o.SetAnnotations(map[string]string{protocol.Provider.To: target})
		}},
		"going": {owner: func(o *unstructured.Unstructured) { o.SetFinalizers([]string{"test/test"}) }, going: true},
		"gone":  {},
	} {
		for _, kind := range []schema.GroupVersionKind{fakeapi.ControlPlane, kinds.MachineDeployment} {
			t.Run("the "+kind.Kind+" is "+name, func(t *testing.T) {
				annotations := maps.Clone(requested())
				annotations[protocol.PlanKey] = `{"allowSingleControlPlane":true}`
				if c.byHand {
					delete(annotations, protocol.PlanKey)
				}
				w := newFixture(t, annotations)
				w.node.refreshes, w.node.statuses = accepts("1"), reports(done)
				if owner := w.owned(kind); c.owner != nil {
					c.owner(owner)
					w.create(owner)
					if c.going {
						same(t, "deletion", nil, w.Client.Delete(t.Context(), owner))
					}
				}
				before := w.machine().GetResourceVersion()
				result, err := w.reconcile()
				same(t, "error", nil, err)
				same(t, "refreshes", c.want, w.node.posts)
				if c.want == 0 {
					same(t, "resourceVersion", before, w.machine().GetResourceVersion())
					same(t, "looks again without a change", reconcile.Result{}, result)
				}
			})
		}
	}
}

func TestWithdrawalIsDetectedDespiteAStaleCache(t *testing.T) {
	w := newFixture(t, requested())
	w.node.refreshes = accepts("1")
	owner := w.owned(kinds.MachineDeployment)
	w.create(owner.DeepCopy())
	owner.SetAnnotations(nil)
	w.reconciler.Member.Live = fakeapi.New(t, fakeapi.Object(kinds.Cluster, "eu"), owner).Client
	before := w.machine().GetResourceVersion()
	result, err := w.reconcile()
	same(t, "error", nil, err)
	same(t, "looks again", true, result.RequeueAfter > 0)
	same(t, "refreshes", 0, w.node.posts)
	same(t, "resourceVersion", before, w.machine().GetResourceVersion())
}

func TestWithdrawnMachineIsNotRetriedAndIsUncordoned(t *testing.T) {
	w, d := newDrainFixture(t, none)
	w.node.refreshes, w.node.statuses = accepts("1"), reports(failed)
	owner := w.owned(kinds.MachineDeployment)
	w.create(owner)
	w.settle(30 * time.Second) // the first attempt has failed, the next is due in a minute
	same(t, "refreshes", 1, w.node.posts)
	same(t, "cordoned by", "uid-m0", d.by)
	owner.SetAnnotations(nil)
	if err := w.Client.Update(t.Context(), owner); err != nil {
		t.Fatal(err)
	}
	w.settle(time.Hour)
	same(t, "refreshes", 1, w.node.posts)
	same(t, "cordoned by", "", d.by)
	same(t, "drain", "", w.record())
}

func TestMachineContinuesWhenItsNodeGroupIsRequestedAgain(t *testing.T) {
	w := newFixture(t, requested())
	asked := w.owned(kinds.MachineDeployment)
	withdrawn := asked.DeepCopy()
	withdrawn.SetAnnotations(nil)
	other := asked.DeepCopy()
	other.SetAnnotations(map[string]string{keys.To: target + "-later"})
	for _, kind := range []schema.GroupVersionKind{kinds.MachineDeployment, fakeapi.ControlPlane} {
		woken := false
		for _, watch := range w.reconciler.Watches() {
			if watch.GVK != kind {
				continue
			}
			woken = true
			for name, c := range map[string]struct {
				before, after *unstructured.Unstructured
				matters       bool
				want          []reconcile.Request
			}{
				"requested again":              {withdrawn, asked, true, []reconcile.Request{request()}},
				"requested for something else": {other, asked, true, []reconcile.Request{request()}},
				"as before":                    {asked, asked, false, []reconcile.Request{request()}},
				"withdrawn":                    {asked, withdrawn, true, nil}, // removing the annotations triggers a reconcile
			} {
				same(t, name+": matters", c.matters, watch.Matters(c.before, c.after))
				same(t, name+": wakes", c.want, watch.Requests(t.Context(), c.after))
			}
		}
		same(t, kind.Kind+" is watched", true, woken)
	}
}

// Other controllers may request an upgrade just after the node group did. Their refresh runs first.
func TestMachineWithAForeignRequestIsRefreshedAfterIt(t *testing.T) {
	others := protocol.Provider
	for name, mark := range map[string]string{"asked": others.To, "returned a change": others.ChangeID} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, requested())
			w.node.refreshes, w.node.statuses = accepts("1"), reports(done)
			w.annotate(map[string]string{mark: "7"})
			before := w.machine().GetResourceVersion()
			w.settle(time.Hour)
			same(t, "refreshes meanwhile", 0, w.node.posts)
			same(t, "resourceVersion meanwhile", before, w.machine().GetResourceVersion())
			w.annotate(nil, mark)
			w.settle(time.Hour)
			same(t, "refreshes afterwards", 1, w.node.posts)
		})
	}
}
