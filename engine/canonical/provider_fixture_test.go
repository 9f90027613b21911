// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package canonical_test

import (
	"context"
	"errors"
	"strconv"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/canonical"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

const (
	target     = "channel=1.34-classic/stable"
	before     = "channel=1.33-classic/stable"
	oldVersion = "v1.33.4"
	newVersion = "v1.34.1"
	installed  = `{"target":"` + target + `","version":"` + newVersion + `"}`
	plan       = `{"expectedVersion":"v1.34","timeout":"30m","maxAttempts":3,"backoff":"1m"}`
)

var (
	start                    = fakeapi.Start
	engineKeys, providerKeys = protocol.OnMachine, protocol.Provider
	key                      = types.NamespacedName{Namespace: fakeapi.Namespace, Name: "m0"}
	kinds                    = fakeapi.Kinds
)

// errCrash is the panic that ends the engine's process.
var errCrash = errors.New("the process has died")

// fixture is a machine, the engine that upgrades it, and the controllers that refresh it.
type fixture struct {
	*fakeapi.Server

	t        *testing.T
	upgrader *machine.Reconciler
	// meanwhile is how often the controllers reconcile between the end of an engine and the start of the next.
	meanwhile int
	// outcomes are the error messages of successive refreshes, or empty for success. The last one repeats.
	outcomes []string
	// sent counts the refreshes. away disables the providers, and late delays their failure events.
	sent int
	away bool
	late time.Duration
	says []func()
}

func newFixture(t *testing.T, annotations map[string]string) *fixture {
	t.Helper()
	asked := map[string]string{engineKeys.To: target, protocol.PlanKey: plan, providerKeys.Release: before}
	m := fakeapi.Machine("m0", "node-0", oldVersion, asked, annotations)
	w := &fixture{t: t, Server: fakeapi.New(t, m, fakeapi.Object(kinds.Cluster, "eu")), outcomes: []string{""}}
	w.restart()
	return w
}

// restart makes a new engine, which remembers nothing.
func (w *fixture) restart() {
	m := w.Member()
	w.upgrader = &machine.Reconciler{
		Member: m, Refresher: canonical.Refresher{Member: m}, Pace: &machine.Pace{Jitter: func() float64 { return 0 }},
	}
}

func (w *fixture) machine() *unstructured.Unstructured {
	w.t.Helper()
	return w.Get(kinds.Machine, key.Name)
}

func (w *fixture) annotate(set map[string]string, remove ...string) {
	w.t.Helper()
	w.Annotate(kinds.Machine, key.Name, set, remove...)
}

func (w *fixture) runs(version string) {
	w.t.Helper()
	w.SetKubelet(key.Name, version)
}

// permit sets the expiry of the cluster's start permission.
func (w *fixture) permit(until time.Time) {
	w.t.Helper()
	w.Annotate(kinds.Cluster, "eu", map[string]string{protocol.StartBeforeKey: protocol.FormatStartBefore(until)})
}

// controllers runs one reconcile of the providers (docs/development/in-place-upgrade-protocol.md), and reports whether they did anything.
func (w *fixture) controllers() bool {
	marks := providerKeys.Read(w.machine().GetAnnotations())
	switch {
	case w.away || !marks.HasTo:
		return false
	case !marks.HasChangeID:
		w.sent++
		w.annotate(map[string]string{providerKeys.Status: "in-progress", providerKeys.ChangeID: strconv.Itoa(w.sent)}, providerKeys.Release)
	case marks.Status == "in-progress":
		w.finishRefresh()
	case marks.Status == "done":
		w.annotate(map[string]string{providerKeys.Release: marks.To}, providerKeys.To, providerKeys.ChangeID, providerKeys.LastFailed)
	default:
		w.annotate(nil, providerKeys.Status, providerKeys.ChangeID)
	}
	return true
}

// finishRefresh completes the running refresh.
func (w *fixture) finishRefresh() {
	why := w.outcomes[min(w.sent, len(w.outcomes))-1]
	if why == "" {
		w.runs(newVersion)
		w.annotate(map[string]string{providerKeys.Status: "done"})
		return
	}
	w.annotate(map[string]string{providerKeys.Status: "failed", providerKeys.LastFailed: protocol.FormatFailedAt(w.Clock.Now())})
	at := w.Clock.Now()
	w.says = append(w.says, func() {
		e := &corev1.Event{Reason: protocol.EventFailed, Type: corev1.EventTypeWarning, Message: why, LastTimestamp: metav1.NewTime(at)}
		e.Namespace, e.GenerateName, e.InvolvedObject.UID = key.Namespace, "e-", "uid-m0"
		if err := w.Client.Create(context.Background(), e); err != nil {
			w.t.Error(err)
		}
	})
	if w.late == 0 {
		w.emitEvents()
	}
}

func (w *fixture) emitEvents() {
	for _, say := range w.says {
		say()
	}
	w.says = nil
}

// engine reconciles the machine until it waits, and returns for how long.
func (w *fixture) engine() time.Duration {
	w.t.Helper()
	for range 100 {
		version := w.machine().GetResourceVersion()
		result, ended := w.reconcile()
		if ended {
			w.restart()
			for range w.meanwhile {
				w.controllers()
			}
			continue
		}
		if w.machine().GetResourceVersion() == version {
			return result.RequeueAfter
		}
	}
	w.t.Fatal("the engine never waits")
	return 0
}

// reconcile runs one reconcile of the engine, and reports whether it crashed.
func (w *fixture) reconcile() (result reconcile.Result, ended bool) {
	w.t.Helper()
	defer func() {
		if fault := recover(); fault == any(errCrash) {
			ended = true
		} else if fault != nil {
			panic(fault)
		}
	}()
	result, err := w.upgrader.Reconcile(w.t.Context(), reconcile.Request{NamespacedName: key})
	if err != nil {
		w.t.Fatal(err)
	}
	return result, false
}

// advance moves the clock forward by span, with the given number of provider reconciles between two runs of the engine.
func (w *fixture) advance(span time.Duration, reconciles int) {
	w.t.Helper()
	for end := w.Clock.Now().Add(span); w.Clock.Now().Before(end); {
		wait := w.engine()
		moved := false
		for range reconciles {
			moved = w.controllers() || moved
		}
		if moved {
			continue
		}
		if wait == 0 {
			return
		}
		w.Clock.Step(min(wait, end.Sub(w.Clock.Now())))
		if w.late > 0 && w.Clock.Since(start) >= w.late {
			w.emitEvents()
		}
	}
}

func (w *fixture) attempt() protocol.Attempt {
	w.t.Helper()
	a, err := protocol.ParseAttempt(w.machine().GetAnnotations()[protocol.AttemptKey])
	if err != nil {
		w.t.Fatal(err)
	}
	return a
}

func same(t *testing.T, what string, want, got any) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}
