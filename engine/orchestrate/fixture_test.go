// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/orchestrate"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

const (
	target     = "channel=1.34-classic/stable"
	other      = "channel=1.35-classic/stable"
	oldVersion = "v1.33.4"
	newVersion = "v1.34.1"
	plan       = `{"expectedVersion":"v1.34"}`
	lockName   = "eu-cp-inplace-upgrade-lock"
)

var (
	start = fakeapi.Start
	keys  = protocol.Own
	// onMachine are the keys on machines, and providerKeys the keys of the providers.
	onMachine, providerKeys = protocol.OnMachine, protocol.Provider
	cpGVK                   = fakeapi.ControlPlane
	kinds                   = fakeapi.Kinds
	errCrash                = errors.New("the process has died")
)

// fixture is a cluster with a control plane cp of machines cp-0… and a pool a of machines a-0….
type fixture struct {
	*fakeapi.Server

	t *testing.T
	// trace has the annotations of node groups and machines after each write of the orchestrator that changed them.
	trace []string
	// hub is the ID of the hub that runs the orchestrator, or empty for an agent.
	hub string
	// nodes is the optional node reader of the orchestrator.
	nodes orchestrate.Nodes
	// noLock disables the lock, as when refreshes are delegated to the providers.
	noLock bool
}

func newFixture(t *testing.T, controlPlanes, workers int64) *fixture {
	t.Helper()
	cluster := object(kinds.Cluster, "eu", nil)
	cluster.Object["spec"] = map[string]any{"controlPlaneRef": map[string]any{
		"apiGroup": cpGVK.Group, "kind": cpGVK.Kind, "name": "cp",
	}}
	objects := []client.Object{cluster, owner(cpGVK, "cp", controlPlanes), owner(kinds.MachineDeployment, "a", workers)}
	for i := range controlPlanes {
		objects = append(objects, newMachine("cp", i, map[string]string{capi.ControlPlaneLabel: ""}))
	}
	for i := range workers {
		objects = append(objects, newMachine("a", i, map[string]string{capi.DeploymentNameLabel: "a"}))
	}
	w := &fixture{t: t, Server: fakeapi.New(t, objects...)}
	w.Accepted = w.record
	return w
}

func object(gvk schema.GroupVersionKind, name string, labels map[string]string) *unstructured.Unstructured {
	o := fakeapi.Object(gvk, name)
	all := map[string]string{capi.ClusterNameLabel: "eu"}
	maps.Copy(all, labels)
	o.SetLabels(all)
	return o
}

func owner(gvk schema.GroupVersionKind, name string, replicas int64) *unstructured.Unstructured {
	o := object(gvk, name, nil)
	o.Object["spec"] = map[string]any{"replicas": replicas, "clusterName": "eu"}
	o.Object["status"] = map[string]any{"replicas": replicas, "readyReplicas": replicas}
	return o
}

func newMachine(owner string, i int64, labels map[string]string) *unstructured.Unstructured {
	name := fmt.Sprintf("%s-%d", owner, i)
	o := fakeapi.Machine(name, "node-"+name, oldVersion)
	o.SetLabels(object(kinds.Machine, name, labels).GetLabels())
	setHealth(o, "True")
	return o
}

// record takes note of a write of the orchestrator.
func (w *fixture) record(before, after client.Object) {
	lock, created := after.(*corev1.ConfigMap)
	switch {
	case after == nil:
		w.trace = append(w.trace, "unlock")
	case created:
		w.trace = append(w.trace, "lock "+lock.Data["lock-information"])
	default:
		if marks := marksOf(after.GetAnnotations()); marks != marksOf(before.GetAnnotations()) {
			w.trace = append(w.trace, after.GetName()+" "+marks)
		}
	}
}

// marksOf writes the annotations of a node group or a machine, and "planned" if there is a plan.
func marksOf(annotations map[string]string) string {
	of := keys
	if annotations[onMachine.Release] != "" {
		of = onMachine
	}
	return describe(of, annotations)
}

func describe(keys protocol.Keys, annotations map[string]string) string {
	if _, planned := annotations[protocol.PlanKey]; planned {
		return fakeapi.Marks(keys, annotations, "planned")
	}
	return fakeapi.Marks(keys, annotations)
}

// orchestrator returns a new orchestrator that reads from cache, or from the live objects if cache is nil.
func (w *fixture) orchestrator(cache client.Reader) *orchestrate.Reconciler {
	m := w.Member()
	if cache != nil {
		m.Cache = cache
	}
	r := &orchestrate.Reconciler{Member: m, Lock: &safety.Lock{Member: m}, Nodes: w.nodes, Hub: w.hub}
	if w.noLock {
		r.Lock = nil
	}
	return r
}

func request(name string) orchestrate.Request {
	gvk := kinds.MachineDeployment
	if name == "cp" {
		gvk = cpGVK
	}
	return orchestrate.Request{
		GroupKind: gvk.GroupKind(), Namespace: "shop", Name: name,
	}
}

// settle reconciles a node group until it waits, and returns the time until the next check.
func (w *fixture) settle(name string) time.Duration {
	w.t.Helper()
	for range 1000 {
		writes := len(w.Writes)
		result, err := w.orchestrator(nil).Reconcile(w.t.Context(), request(name))
		if err != nil && !errors.Is(err, errCrash) {
			w.t.Fatalf("Reconcile %s: %v", name, err)
		}
		if err == nil && len(w.Writes) == writes {
			return result.RequeueAfter
		}
	}
	w.t.Fatalf("owner %s never settles", name)
	return 0
}

// settleUntilCrash reconciles a node group until the orchestrator crashes.
func (w *fixture) settleUntilCrash(name string) {
	w.t.Helper()
	for range 100 {
		if _, err := w.orchestrator(nil).Reconcile(w.t.Context(), request(name)); errors.Is(err, errCrash) {
			return
		}
	}
	w.t.Fatalf("owner %s never meets the crash", name)
}

func (w *fixture) get(name string) *unstructured.Unstructured {
	w.t.Helper()
	return w.Get(kindOf(name), name)
}

func kindOf(name string) schema.GroupVersionKind {
	switch name {
	case "eu":
		return kinds.Cluster
	case "cp":
		return cpGVK
	case "a":
		return kinds.MachineDeployment
	case "a-old", "a-new":
		return kinds.MachineSet
	}
	return kinds.Machine
}

// change edits an object like another client.
func (w *fixture) change(name string, f func(o *unstructured.Unstructured)) {
	w.t.Helper()
	w.Change(kindOf(name), name, f)
}

func (w *fixture) annotate(name string, set map[string]string, remove ...string) {
	w.t.Helper()
	w.Annotate(kindOf(name), name, set, remove...)
}

// grant requests an upgrade of a node group, with permission for an hour. A pool that is upgraded alone needs a control
// plane that already has the version.
func (w *fixture) grant(name string) {
	w.t.Helper()
	if name != "cp" && !keys.Read(w.get("cp").GetAnnotations()).HasTo {
		w.controlPlaneRuns(newVersion)
	}
	w.annotate(name, map[string]string{keys.To: target, protocol.PlanKey: plan, protocol.HolderKey: "hub/1"})
	w.annotate("eu", map[string]string{protocol.StartBeforeKey: protocol.FormatStartBefore(w.Clock.Now().Add(time.Hour))})
}

func (w *fixture) controlPlaneRuns(version string) {
	w.t.Helper()
	machines, err := w.Member().Machines(w.t.Context(), w.Client, types.NamespacedName{Namespace: "shop", Name: "eu"})
	if err != nil {
		w.t.Fatal(err)
	}
	for _, m := range machines {
		if m.ControlPlane {
			w.setKubeletVersion(m.Name, version)
		}
	}
}

// startRefresh acts like the machine reconciler: the refresh of a machine was accepted.
func (w *fixture) startRefresh(name string) {
	w.t.Helper()
	to := w.get(name).GetAnnotations()[keys.To]
	w.annotate(name, map[string]string{
		keys.Status: protocol.StatusInProgress, keys.ChangeID: "1",
		protocol.AttemptKey: protocol.Attempt{Target: to, Count: 1, SentAt: w.Clock.Now()}.Format(),
	}, onMachine.Release)
}

// completeUpgrade acts like the machine reconciler and the node: the refresh is done and the node has the new version.
func (w *fixture) completeUpgrade(name string) {
	w.t.Helper()
	w.finishRefresh(name)
	w.setKubeletVersion(name, newVersion)
}

func (w *fixture) finishRefresh(name string) {
	w.t.Helper()
	a := w.get(name).GetAnnotations()
	attempt, err := protocol.ParseAttempt(a[protocol.AttemptKey])
	if err != nil {
		w.t.Fatal(err)
	}
	remove := []string{keys.ChangeID, keys.LastFailed, protocol.AttemptKey}
	if a[keys.To] == attempt.Target {
		remove = append(remove, keys.To)
	}
	w.annotate(name, map[string]string{keys.Status: protocol.StatusDone, onMachine.Release: attempt.Target}, remove...)
}

func (w *fixture) setKubeletVersion(name, version string) {
	w.t.Helper()
	if capi.ParseMachine(w.get(name)).KubeletVersion != version {
		w.SetKubelet(name, version)
	}
}

// quarantine acts like the machine reconciler: all attempts of a machine are used up.
func (w *fixture) quarantine(name string) {
	w.t.Helper()
	a := protocol.Attempt{
		Target: w.get(name).GetAnnotations()[keys.To], Count: 3, SentAt: w.Clock.Now(), FailedAt: w.Clock.Now(),
		LastError: "cannot download", Quarantined: true,
	}
	w.annotate(name, map[string]string{
		keys.Status: protocol.StatusFailed, keys.ChangeID: "3", protocol.AttemptKey: a.Format(),
		keys.LastFailed: protocol.FormatFailedAt(w.Clock.Now()),
	})
}

func (w *fixture) healthy(name string, is bool) {
	w.t.Helper()
	status := "False"
	if is {
		status = "True"
	}
	w.change(name, func(o *unstructured.Unstructured) { setHealth(o, status) })
}

func setHealth(machine *unstructured.Unstructured, status string) {
	_ = unstructured.SetNestedSlice(machine.Object, []any{
		map[string]any{"type": "NodeReady", "status": status}, map[string]any{"type": "NodeHealthy", "status": status},
	}, "status", "conditions")
}

func (w *fixture) ready(replicas int64) {
	w.t.Helper()
	w.change("cp", func(o *unstructured.Unstructured) {
		_ = unstructured.SetNestedField(o.Object, replicas, "status", "readyReplicas")
	})
}

func (w *fixture) remove(name string) {
	w.t.Helper()
	if err := w.Client.Delete(context.Background(), w.get(name)); err != nil {
		w.t.Fatal(err)
	}
}

// marked returns the machines with a requested upgrade.
func (w *fixture) marked() []string {
	w.t.Helper()
	list := capi.List(kinds.Machine)
	if err := w.Client.List(context.Background(), list); err != nil {
		w.t.Fatal(err)
	}
	var names []string
	for _, m := range list.Items {
		if keys.Read(m.GetAnnotations()).Busy() {
			names = append(names, m.GetName())
		}
	}
	slices.Sort(names)
	return names
}

// holder returns the machine that holds the lock.
func (w *fixture) holder() string {
	w.t.Helper()
	c := &corev1.ConfigMap{}
	err := w.Client.Get(context.Background(), types.NamespacedName{Namespace: "shop", Name: lockName}, c)
	if apierrors.IsNotFound(err) {
		return ""
	}
	if err != nil {
		w.t.Fatal(err)
	}
	r, err := protocol.ParseLock(c.Data[protocol.LockDataKey])
	if err != nil {
		w.t.Fatal(err)
	}
	return r.MachineName
}

// waits returns the reason for waiting that a node group shows, if any.
func (w *fixture) waits(name string) orchestrate.Reason {
	w.t.Helper()
	waiting, err := protocol.ParseWaiting(w.get(name).GetAnnotations()[protocol.WaitingKey])
	if err != nil {
		w.t.Fatal(err)
	}
	return orchestrate.Reason(waiting.Reason)
}

func (w *fixture) marks(name string) string { return marksOf(w.get(name).GetAnnotations()) }

func same(t *testing.T, what string, want, got any) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}
