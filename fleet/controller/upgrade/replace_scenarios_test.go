// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/golden"
)

const previous, next = "v1.33.4", "v1.34.2"

// replacementFixture is a cluster with three control plane machines and the pools a and b of two machines each. Cluster API replaces one
// machine a minute, the control plane first, and the pools of a ClusterClass one after another,
// b first.
type replacementFixture struct {
	t      *testing.T
	server *fakeapi.Server
	cu     *fleetv1.ClusterUpgrade
	// machines holds the machine versions of each node group. broken is a node group whose new machines never
	// start.
	machines map[string][]string
	broken   string
	// unhealthyMachine is a machine that is not healthy until it is replaced.
	unhealthyMachine string
	log              strings.Builder
}

func newReplacementFixture(t *testing.T, class bool) *replacementFixture {
	t.Helper()
	w := &replacementFixture{t: t, machines: map[string][]string{"cp": {previous, previous, previous}, "a": {previous, previous}, "b": {previous, previous}}}
	c, pool := fakeapi.Object(kinds.Cluster, "eu-1"), func(name string) *unstructured.Unstructured {
		o := fakeapi.Object(mdKind, name)
		o.Object["spec"] = map[string]any{"template": map[string]any{"spec": map[string]any{"version": previous}}}
		o.SetLabels(map[string]string{"topology.cluster.x-k8s.io/deployment-name": name})
		return o
	}
	if class {
		c.Object["spec"] = map[string]any{"topology": map[string]any{
			"classRef": map[string]any{"name": "quick-start"}, "version": previous, "workers": poolsInGit(),
		}}
	}
	cp := fakeapi.Object(cpKind, "cp")
	cp.Object["spec"] = map[string]any{"version": previous}
	w.server = fakeapi.New(t, c, cp, pool("a"), pool("b"))
	w.server.Clock.SetTime(start)

	spec := fleetv1.RolloutPolicySpec{Target: fleetv1.Target{ClusterAPI: &fleetv1.ClusterAPITarget{}, Version: next}}
	cu := &fleetv1.ClusterUpgrade{UID: "cu-1"}
	cu.Spec.Intent, cu.Spec.ClusterAPI, cu.Spec.Upgrade = fleetv1.IntentRun, spec.Target.ClusterAPI, spec.Settings()
	for _, o := range []fleetv1.UpgradeOwner{
		{Kind: cpKind.Kind, Name: "cp", Role: fleetv1.RoleControlPlane},
		{Kind: mdKind.Kind, Name: "a", Role: fleetv1.RoleWorkers},
		{Kind: mdKind.Kind, Name: "b", Role: fleetv1.RoleWorkers},
	} {
		o.Target, o.Version = "clusterAPI="+next, next
		cu.Spec.Owners = append(cu.Spec.Owners, o)
	}
	w.cu = cu
	return w
}

func poolsInGit() map[string]any {
	return map[string]any{"machineDeployments": []any{map[string]any{"name": "b"}, map[string]any{"name": "a"}}}
}

func (w *replacementFixture) version(kind schema.GroupVersionKind, name string, path ...string) string {
	text, _, _ := unstructured.NestedString(w.server.Get(kind, name).Object, append([]string{"spec"}, path...)...)
	return text
}

func (w *replacementFixture) set(kind schema.GroupVersionKind, name string, value any, path ...string) {
	w.server.Change(kind, name, func(o *unstructured.Unstructured) {
		_ = unstructured.SetNestedField(o.Object, value, append([]string{"spec"}, path...)...)
	})
}

// clusterAPI simulates one minute of Cluster API.
func (w *replacementFixture) clusterAPI() {
	asked := w.version(kinds.Cluster, "eu-1", "topology", "version")
	if asked != "" {
		w.set(cpKind, "cp", asked, "version")
	}
	if w.replaceOne("cp", w.version(cpKind, "cp", "version")) {
		return
	}
	order := []string{"b", "a"}
	if w.version(mdKind, "a", "template", "spec", "version") == next {
		slices.Reverse(order) // A pool in progress is finished first.
	}
	for _, pool := range order {
		if slices.Contains(w.clusterState().Cluster.Pools, capi.TopologyPool{Name: pool, Held: true}) {
			continue
		}
		if asked != "" {
			w.set(mdKind, pool, asked, "template", "spec", "version")
		}
		wants := w.version(mdKind, pool, "template", "spec", "version")
		_, paused := w.server.Get(mdKind, pool).GetAnnotations()[capi.PausedAnnotation]
		atWork := !paused && w.replaceOne(pool, wants)
		if asked != "" && (atWork || w.old(pool, wants) >= 0) {
			return // the next pool waits for it
		}
	}
}

func (w *replacementFixture) old(owner, wants string) int {
	for i, v := range w.machines[owner] {
		if v != wants {
			return i
		}
	}
	return -1
}

func (w *replacementFixture) replaceOne(owner, wants string) bool {
	i := w.old(owner, wants)
	if i >= 0 && w.broken != owner {
		w.machines[owner][i] = wants
	}
	return i >= 0
}

// clusterState returns the cluster as the hub reads it.
func (w *replacementFixture) clusterState() workload.ClusterState {
	good := capi.Verdict{Status: capi.True}
	seen := workload.ClusterState{Present: true, Cluster: capi.ParseCluster(w.server.Get(kinds.Cluster, "eu-1"))}
	for _, name := range []string{"cp", "a", "b"} {
		o := workload.NodeGroup{GVK: mdKind, Replicas: new(int32(len(w.machines[name]))), Health: good}
		if name == "cp" {
			cp := capi.ParseControlPlane(w.server.Get(cpKind, name))
			o.GVK, o.ControlPlane, o.Meta, o.Version = cpKind, true, cp.Meta, cp.Version
		} else {
			md := capi.ParseMachineDeployment(w.server.Get(mdKind, name))
			o.Meta, o.Version, o.SpecPaused = md.Meta, md.Version, md.SpecPaused
		}
		seen.Groups = append(seen.Groups, o)
		for i, v := range w.machines[name] {
			pool := name
			if name == "cp" {
				pool = ""
			}
			m := healthy(fmt.Sprintf("%s-%d", name, i), pool, v, nil)
			m.Version = v
			if m.Name == w.unhealthyMachine && v == previous {
				m.NodeHealthy = capi.False
			}
			seen.Machines = append(seen.Machines, m)
		}
	}
	return seen
}

// minute runs the hub and Cluster API for one minute.
func (w *replacementFixture) minute() {
	w.t.Helper()
	r := &Reconciler{Clock: w.server.Clock, HubID: "hub-1"}
	d := drive.Member{
		Client: w.server.Controller, Live: w.server.Controller, Kinds: kinds, MayWrite: func() error { return nil },
		Holder: drive.Holder{Hub: "hub-1", UID: "cu-1", Rollout: types.NamespacedName{Namespace: "fleet", Name: "k8s"}},
	}
	for range 20 {
		now := w.server.Clock.Now()
		s := observe(w.cu, reachable, w.clusterState(), d)
		l := s.decide(now)
		w.cu.Status = outcome.Upgrade(w.cu, l, now)
		w.logf(l.Step)
		if l.Step.Action == cluster.None {
			break
		}
		if _, _, err := r.apply(w.t.Context(), l.Step, s); err != nil {
			w.t.Fatal(err)
		}
	}
	w.clusterAPI()
	w.server.Clock.Step(time.Minute)
}

func (w *replacementFixture) logf(step cluster.Step) {
	var machines strings.Builder
	for _, name := range []string{"cp", "a", "b"} {
		done := 0
		for _, v := range w.machines[name] {
			if v == next {
				done++
			}
		}
		fmt.Fprintf(&machines, " %s %d/%d", name, done, len(w.machines[name]))
	}
	line := fmt.Sprintf("%s %-40s%s\n", w.server.Clock.Now().Format("15:04"), step, machines.String())
	if step.Action == cluster.None {
		line += "      " + step.Message + "\n"
	}
	if last := w.log.String(); !strings.HasSuffix(last, line[5:]) {
		w.log.WriteString(line)
	}
}

// Each scenario upgrades a cluster whose machines Cluster API replaces.
func TestReplacementScenariosMatchGoldenLogs(t *testing.T) {
	closes := func(role fleetv1.OwnerRole) func(*replacementFixture) { // a window has an end
		return func(w *replacementFixture) {
			w.cu.Spec.Intent, w.cu.Spec.Hold = fleetv1.IntentRun, nil
			w.cu.Spec.NotAfter, w.cu.Spec.NotAfterFor = fleetv1.WholeSeconds(start.Add(time.Hour)), role
		}
	}
	closed := func(w *replacementFixture) {
		w.cu.Spec.Intent, w.cu.Spec.Hold = fleetv1.IntentHold, &fleetv1.Waiting{Reason: "WindowClosed", Message: "closed until 02:00"}
	}
	cancelled := func(w *replacementFixture) { w.cu.Spec.Intent = fleetv1.IntentWithdraw }
	reverted := func(w *replacementFixture) { w.set(cpKind, "cp", previous, "version") }
	unhealthyMachine := func(w *replacementFixture) { w.unhealthyMachine = "b-0" }
	for name, c := range map[string]struct {
		class bool
		at    map[int]func(*replacementFixture)
	}{
		"classy-at-any-time": {true, nil},
		"classy-in-two-openings": {true, map[int]func(*replacementFixture){
			0: closes(fleetv1.RoleControlPlane), 3: closes(fleetv1.RoleWorkers), 6: closed, 8: closes(fleetv1.RoleWorkers),
		}},
		"classy-cancelled": {true, map[int]func(*replacementFixture){0: closes(fleetv1.RoleControlPlane), 1: cancelled}},
		"classy-frozen-then-released-by-a-person": {true, map[int]func(*replacementFixture){
			4: closed, 7: func(w *replacementFixture) { w.server.Annotate(mdKind, "a", nil, capi.PausedAnnotation) },
		}},
		"classy-with-an-image-that-does-not-start": {true, map[int]func(*replacementFixture){0: func(w *replacementFixture) { w.broken = "cp" }}},
		"classy-with-a-broken-worker":              {true, map[int]func(*replacementFixture){1: unhealthyMachine}},
		"classy-whose-holds-git-removes": {true, map[int]func(*replacementFixture){
			1: func(w *replacementFixture) { w.set(kinds.Cluster, "eu-1", poolsInGit(), "topology", "workers") },
			4: closed, 7: closes(fleetv1.RoleWorkers),
		}},
		"plain-with-a-broken-worker":                  {false, map[int]func(*replacementFixture){4: unhealthyMachine}},
		"plain-with-a-broken-worker-between-openings": {false, map[int]func(*replacementFixture){3: closed, 4: unhealthyMachine, 6: closes(fleetv1.RoleWorkers)}},
		"plain-in-two-openings": {false, map[int]func(*replacementFixture){
			0: closes(fleetv1.RoleControlPlane), 3: closes(fleetv1.RoleWorkers), 4: closed, 7: closes(fleetv1.RoleWorkers),
		}},
		"plain-whose-version-git-writes-back": {false, map[int]func(*replacementFixture){1: reverted, 2: reverted, 3: reverted}},
		"plain-cancelled":                     {false, map[int]func(*replacementFixture){4: cancelled}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newReplacementFixture(t, c.class)
			for minute := range 40 {
				if change := c.at[minute]; change != nil {
					change(w)
				}
				w.minute()
			}
			golden.Equal(t, "testdata/"+name+".golden", w.log.String())
		})
	}
}
