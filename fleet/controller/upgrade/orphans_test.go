// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

var (
	kinds    = fakeapi.Kinds
	orphaned = member.Request("fleet/mgmt-a", types.NamespacedName{Namespace: "shop", Name: "eu-1"})
)

// orphan is a cluster on which the deleted upgrade cu-1 of hub-1 has left annotations.
type orphan struct {
	*Orphans

	server *fakeapi.Server
	t      *testing.T
	reach  Reach
}

func newOrphan(t *testing.T, marks map[string]map[string]string) *orphan {
	t.Helper()
	var objects []client.Object
	for name, gvk := range map[string]schema.GroupVersionKind{
		"eu-1": kinds.Cluster, "cp": cpKind, "md": mdKind, "cp-1": kinds.Machine, "md-1": kinds.Machine, "md-2": kinds.Machine,
	} {
		objects = append(objects, fakeapi.Object(gvk, name, marks[name]))
	}
	a := &orphan{t: t, server: fakeapi.New(t, objects...), reach: reachable}
	a.server.Clock.SetTime(start)
	a.Orphans = &Orphans{Upgrades: &Reconciler{Clock: a.server.Clock, HubID: "hub-1"}}
	return a
}

// writes are the names of the objects that were written, with "claim" for a write of the claim.
func (a *orphan) writes() []string {
	var all []string
	for _, w := range a.server.Writes {
		_, name, _ := strings.Cut(w.Object, "/")
		verb := " -"
		annotations, _ := w.Metadata["annotations"].(map[string]any)
		if _, claims := annotations[drive.ClaimKey]; claims {
			verb = " claim"
		}
		all = append(all, name+verb)
	}
	return all
}

// mark changes the annotations of a machine.
func (a *orphan) mark(name string, change func(map[string]string)) {
	a.t.Helper()
	a.server.Change(kinds.Machine, name, func(o *unstructured.Unstructured) {
		all := o.GetAnnotations()
		change(all)
		o.SetAnnotations(all)
	})
}

// clusterState returns the current state of the cluster.
func (a *orphan) clusterState() workload.ClusterState {
	a.t.Helper()
	machine := func(name, pool string) capi.Machine {
		m := healthy(name, pool, "v1.33.4", nil)
		m.Meta = capi.ParseMachine(a.server.Get(kinds.Machine, name)).Meta
		return m
	}
	w := stateWith(machine("cp-1", ""), machine("md-1", "md"), machine("md-2", "md"))
	w.Cluster = capi.ParseCluster(a.server.Get(kinds.Cluster, "eu-1"))
	w.Groups[0].Meta = capi.ParseControlPlane(a.server.Get(cpKind, "cp")).Meta
	w.Groups[1].Meta = capi.ParseMachineDeployment(a.server.Get(mdKind, "md")).Meta
	return w
}

// driver makes the writes for an upgrade.
func (a *orphan) driver(cu *fleetv1.ClusterUpgrade) drive.Member {
	return drive.Member{
		Client: a.server.Controller, Live: a.server.Controller, Kinds: kinds, MayWrite: func() error { return nil },
		Holder: drive.Holder{Hub: "hub-1", UID: cu.UID, Rollout: types.NamespacedName{Namespace: "fleet", Name: unknown}},
	}
}

func (a *orphan) run() []string {
	a.t.Helper()
	a.server.Writes = nil
	for range 20 {
		w := a.clusterState()
		uids := slices.DeleteFunc(leftoverUpgrades("hub-1", w), func(uid types.UID) bool { return uid == "cu-2" }) // which still exists
		if len(uids) == 0 {
			return a.writes()
		}
		cu := deletedUpgrade(orphaned, uids[0], w)
		result, err := cleanUp(a.t.Context(), observe(cu, a.reach, w, a.driver(cu)), a.server.Clock.Now())
		if err != nil {
			a.t.Fatal(err)
		}
		if result.RequeueAfter > retryDelay {
			return a.writes()
		}
	}
	a.t.Fatalf("it comes to no end: %v", a.writes())
	return nil
}

// after returns the annotations of every object.
func (a *orphan) after() map[string]map[string]string {
	a.t.Helper()
	w, all := a.clusterState(), map[string]map[string]string{}
	add := func(m capi.Meta) {
		if len(m.Annotations) > 0 {
			all[m.Name] = m.Annotations
		}
	}
	add(w.Cluster.Meta)
	add(w.Groups[0].Meta)
	add(w.Groups[1].Meta)
	for _, m := range w.Machines {
		add(m.Meta)
	}
	return all
}

func (a *orphan) wrote(why string, want ...string) {
	a.t.Helper()
	if diff := cmp.Diff(want, a.run()); diff != "" {
		a.t.Errorf("%s (-want +got):\n%s", why, diff)
	}
}

func claimBy(hub, uid string) map[string]string {
	return map[string]string{drive.ClaimKey: `{"v":1,"hub":"` + hub + `","rollout":"fleet/ro","uid":"` + uid +
		`","cluster":"uid-eu-1","since":"2026-11-30T01:00:00Z"}`}
}

// by adds the holder to annotations.
func by(holder string, marks map[string]string) map[string]string {
	all := map[string]string{protocol.HolderKey: holder}
	maps.Copy(all, marks)
	return all
}

// The node group's target is removed first, then the annotations of the machine in progress once it finishes, and
// then the claim (invariant "Nothing is left behind"). Annotations of other holders stay.
func TestDeletedUpgradeIsCleanedUp(t *testing.T) {
	granted := map[string]string{keys.To: target, protocol.PlanKey: "{}"}
	theirs := map[string]map[string]string{
		"md":   by("hub-2/cu-1", granted),
		"md-1": by("hub-2/cu-1", map[string]string{keys.LastFailed: "x"}),
		"md-2": {keys.LastFailed: "x"},
	}
	held := claimBy("hub-1", "cu-1")
	held[protocol.StartBeforeKey] = "2026-11-30T03:00:00Z"
	marks := map[string]map[string]string{
		"eu-1": held, "cp": by("hub-1/cu-1", granted),
		"cp-1": by("hub-1/cu-1", map[string]string{
			keys.To: target, keys.ChangeID: "7", keys.Status: protocol.StatusInProgress, protocol.PlanKey: "{}",
		}),
	}
	maps.Copy(marks, theirs)
	a := newOrphan(t, marks)
	a.wrote("a machine is in flight", "cp -")
	a.server.Clock.Step(orphanInterval)
	a.wrote("it still is")
	a.mark("cp-1", func(m map[string]string) {
		delete(m, keys.To)
		delete(m, keys.ChangeID)
		m[keys.Status], m[keys.Release] = protocol.StatusDone, target
	})
	a.wrote("it has ended", "cp-1 -", "eu-1 -", "eu-1 claim")
	want := map[string]map[string]string{"cp-1": {keys.Status: protocol.StatusDone, keys.Release: target}}
	maps.Copy(want, theirs)
	if diff := cmp.Diff(want, a.after()); diff != "" {
		t.Errorf("what stays (-want +got):\n%s", diff)
	}
}

// A missing claim is taken first; a claim of somebody else stops the cleanup.
func TestCleanupNeedsTheClaim(t *testing.T) {
	for name, c := range map[string]struct {
		claim map[string]string
		want  []string
	}{
		"nobody's":                   {nil, []string{"eu-1 claim", "cp -", "eu-1 claim"}},
		"of another upgrade of ours": {claimBy("hub-1", "cu-2"), nil},
		"of another hub":             {claimBy("hub-2", "cu-1"), nil},
		"one that cannot be read":    {map[string]string{drive.ClaimKey: "alice"}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			a := newOrphan(t, map[string]map[string]string{
				"eu-1": c.claim, "cp": by("hub-1/cu-1", map[string]string{keys.To: target}),
			})
			a.wrote("", c.want...)
		})
	}
}

// A claim for another object is ignored.
func TestLeftoverUpgrades(t *testing.T) {
	w := stateWith(healthy("cp-1", "", "v1.33.4", by("hub-1/cu-3", nil)),
		healthy("md-1", "md", "v1.33.4", by("hub-10/cu-4", nil)))
	w.Cluster.UID, w.Cluster.Annotations = "uid-eu-1", claimBy("hub-1", "cu-1")
	w.Groups[0].Annotations = by("hub-1/cu-2", nil)
	w.Groups[1].Annotations = by("hub-1/cu-1", nil)
	if diff := cmp.Diff([]types.UID{"cu-1", "cu-2", "cu-3"}, leftoverUpgrades("hub-1", w)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	w.Cluster.UID = "another"
	if diff := cmp.Diff([]types.UID{"cu-2", "cu-1", "cu-3"}, leftoverUpgrades("hub-1", w)); diff != "" {
		t.Errorf("restored (-want +got):\n%s", diff)
	}
}

func TestUpgradeMissingOnlyFromTheCacheIsNotAnOrphan(t *testing.T) {
	hub := func(uids ...types.UID) client.Client {
		var objects []client.Object
		for _, uid := range uids {
			meta := metav1.ObjectMeta{Namespace: "x", Name: string(uid), UID: uid}
			spec := fleetv1.ClusterUpgradeSpec{Cluster: fleetv1.ObjectRef{UID: "uid-eu-1"}}
			objects = append(objects, &fleetv1.ClusterUpgrade{ObjectMeta: meta, Spec: spec})
		}
		return fakeapi.Hub(t, objects...).WithIndex(&fleetv1.ClusterUpgrade{}, uidField,
			func(o client.Object) []string { return []string{string(o.GetUID())} }).Build()
	}
	for name, c := range map[string]struct {
		cache, live client.Client
		want        types.UID
	}{
		"in the cache and the API server": {hub("cu-1"), hub("cu-1"), ""},
		"the cache is behind":             {hub(), hub("cu-1"), ""},
		"it is gone":                      {hub("cu-9"), hub("cu-9"), "cu-1"},
		"it is gone from the cache":       {hub(), hub(), "cu-1"},
	} {
		t.Run(name, func(t *testing.T) {
			a := newOrphan(t, map[string]map[string]string{"eu-1": claimBy("hub-1", "cu-1")})
			a.Upgrades.Hub, a.Live = c.cache, c.live
			got, err := a.findOrphan(t.Context(), orphaned, a.clusterState())
			if err != nil {
				t.Fatal(err)
			}
			if got != c.want {
				t.Errorf("gone is %+v, want %q", got, c.want)
			}
		})
	}
}
