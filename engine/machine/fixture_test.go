// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

const (
	target     = "channel=1.34-classic/stable"
	oldVersion = "v1.33.4"
	newVersion = "v1.34.1"
	plan       = `{"expectedVersion":"v1.34","timeout":"30m","maxAttempts":3,"backoff":"1m"}`
)

var (
	start = fakeapi.Start
	keys  = protocol.OnMachine
	key   = types.NamespacedName{Namespace: fakeapi.Namespace, Name: "m0"}
	kinds = fakeapi.Kinds
)

// fixture has one machine with its cluster, its node and its machine reconciler.
type fixture struct {
	*fakeapi.Server

	t          *testing.T
	node       *node
	drains     machine.Drainer
	reconciler *machine.Reconciler
	// trace are the five annotations after each write that changed them.
	trace []string
}

var errCrash = errors.New("the process has died")

func newFixture(t *testing.T, annotations map[string]string) *fixture {
	t.Helper()
	m := fakeapi.Machine("m0", "node-0", oldVersion, annotations)
	w := &fixture{t: t, Server: fakeapi.New(t, m, fakeapi.Object(kinds.Cluster, "eu"))}
	w.Accepted = func(_, after client.Object) {
		if state := describe(after.GetAnnotations()); len(w.trace) == 0 || w.trace[len(w.trace)-1] != state {
			w.trace = append(w.trace, state)
		}
	}
	w.node = &node{fixture: w, becomes: newVersion}
	w.restart()
	return w
}

// restart replaces the machine reconciler by a new one without any memory.
func (w *fixture) restart() {
	w.reconciler = &machine.Reconciler{
		Member:    w.Member(),
		Refresher: w.node, Drainer: w.drains,
		Pace: &machine.Pace{Jitter: func() float64 { return 0 }},
	}
}

// describe writes the five annotations of a machine.
func describe(annotations map[string]string) string { return fakeapi.Marks(keys, annotations) }

// settle reconciles until nothing is left to do, or until span has passed on the fake clock.
func (w *fixture) settle(span time.Duration) {
	w.t.Helper()
	end := w.Clock.Now().Add(span)
	for range 10_000 {
		before := w.machine().GetResourceVersion()
		result, err := w.reconcile()
		switch {
		case errors.Is(err, errCrash):
			w.restart()
		case err != nil:
			w.t.Fatalf("Reconcile: %v", err)
		case w.machine().GetResourceVersion() != before: // a watch would enqueue it
		case result.RequeueAfter == 0, w.Clock.Now().Add(result.RequeueAfter).After(end):
			return
		default:
			w.Clock.Step(result.RequeueAfter)
		}
	}
	w.t.Fatal("never settles")
}

// reconcile reconciles the machine once. A panic with errCrash also counts as a crash.
func (w *fixture) reconcile() (result reconcile.Result, err error) {
	defer func() {
		if fault := recover(); fault == any(errCrash) {
			err = errCrash
		} else if fault != nil {
			panic(fault)
		}
	}()
	return w.reconciler.Reconcile(w.t.Context(), reconcile.Request{NamespacedName: key})
}

func (w *fixture) machine() *unstructured.Unstructured {
	w.t.Helper()
	return w.Get(kinds.Machine, key.Name)
}

// change edits the machine like another client.
func (w *fixture) change(f func(m *unstructured.Unstructured)) {
	w.t.Helper()
	w.Change(kinds.Machine, key.Name, f)
}

func (w *fixture) annotate(set map[string]string, remove ...string) {
	w.t.Helper()
	w.Annotate(kinds.Machine, key.Name, set, remove...)
}

func (w *fixture) runs(version string) {
	w.t.Helper()
	w.SetKubelet(key.Name, version)
}

func (w *fixture) version() string {
	w.t.Helper()
	version, _, _ := unstructured.NestedString(w.machine().Object, "status", "nodeInfo", "kubeletVersion")
	return version
}

func (w *fixture) attempt() protocol.Attempt {
	w.t.Helper()
	a, err := protocol.ParseAttempt(w.machine().GetAnnotations()[protocol.AttemptKey])
	if err != nil {
		w.t.Fatal(err)
	}
	return a
}

// node is a fake k8sd.
type node struct {
	fixture *fixture
	// refreshes and statuses are the responses to calls; the last one is repeated.
	refreshes []func() (string, error)
	statuses  []func() (k8sd.Status, error)
	// posts and polls count the calls. targets are the targets of the posts.
	posts, polls int
	targets      []string
	// becomes is the version of the node after a successful change. If it is empty, the version does not change.
	becomes string
}

func (n *node) Refresh(_ context.Context, _ capi.Machine, t protocol.Target) (string, error) {
	n.posts++
	n.targets = append(n.targets, t.String())
	return pick(n.refreshes, n.posts)()
}

func (n *node) Status(_ context.Context, _ capi.Machine, _ string) (k8sd.Status, error) {
	n.polls++
	status, err := pick(n.statuses, n.polls)()
	if err == nil && status == done && n.becomes != "" && n.becomes != n.fixture.version() {
		n.fixture.runs(n.becomes)
	}
	return status, err
}

func (n *node) TakeBack(_ context.Context, m capi.Machine, _ bool) (capi.Meta, error) {
	return m.Meta, nil
}

func pick[T any](script []T, call int) T { return script[min(call, len(script))-1] }

func accepts(ids ...string) []func() (string, error) {
	var script []func() (string, error)
	for _, id := range ids {
		script = append(script, func() (string, error) { return id, nil })
	}
	return script
}

func refuses(class k8sd.Class, text string) func() (string, error) {
	return func() (string, error) { return "", &k8sd.Error{Class: class, Err: errors.New(text)} }
}

func reports(statuses ...k8sd.Status) []func() (k8sd.Status, error) {
	var script []func() (k8sd.Status, error)
	for _, s := range statuses {
		script = append(script, func() (k8sd.Status, error) { return s, nil })
	}
	return script
}

var (
	doing   = k8sd.Status{Status: "Doing"}
	done    = k8sd.Status{Status: "Done", Completed: true}
	failed  = k8sd.Status{Status: "Error", Completed: true, ErrorMessage: "cannot download"}
	undone  = k8sd.Status{Status: "Undone", Completed: true}
	unknown = k8sd.Status{}
)
