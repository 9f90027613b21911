// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// emptyWorkloads is a Drainer that finds nothing in the workload clusters.
type emptyWorkloads struct{ engine.Drainer }

func (emptyWorkloads) NodesWithProxy(context.Context, types.NamespacedName) (map[string]bool, error) {
	return map[string]bool{}, nil
}

func (emptyWorkloads) OpenUpgrade(context.Context, types.NamespacedName) (protocol.K8sdUpgrade, error) {
	return protocol.K8sdUpgrade{}, nil
}

// inMemory adapts options to the clusters that newMemory creates.
func inMemory(o engine.Options) engine.Options {
	o.K8sd = func(r client.Reader) machine.Refresher { return r.(*memory) }
	o.Drain = func(client.Reader, func() error) engine.Drainer { return emptyWorkloads{} }
	return o
}

// running starts an engine that ends with the test.
func running(t *testing.T, workers int) *engine.Engine {
	t.Helper()
	e := engine.New(inMemory(engine.Options{Workers: workers}))
	background(t, e.Run)
	return e
}

// serving serves a site until the test, or the returned function, ends that.
func serving(t *testing.T, e *engine.Engine, name string, m *memory) (stop func()) {
	t.Helper()
	return background(t, func(ctx context.Context) error {
		return e.Serve(ctx, engine.Site{Name: name, Cluster: m, Kinds: fakeapi.Kinds})
	})
}

// background runs something until the test, or the returned function, ends it.
func background(t *testing.T, run func(context.Context) error) (stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		if err := run(ctx); err != nil {
			t.Error(err)
		}
	}()
	stop = func() { cancel(); <-ended }
	t.Cleanup(stop)
	return stop
}

func TestSitesCanBeAddedAndRemoved(t *testing.T) {
	g := NewWithT(t)
	e := running(t, 4)
	upgraded := func(m *memory) {
		g.Eventually(func() bool { return m.done(t) }, eventuallyTimeout, often).Should(BeTrue())
	}
	first, goes, other := newMemory(t, 2), newMemory(t, 2), newMemory(t, 2)
	serving(t, e, "one", first)
	stop := serving(t, e, "goes", goes)
	first.requestUpgrade(t)
	upgraded(first)
	g.Expect(goes.watched()).To(Equal(len(fakeapi.Kinds.All())), "one handler for each kind")

	stop()
	g.Expect(goes.watched()).To(BeZero())
	goes.requestUpgrade(t)
	other.requestUpgrade(t)
	serving(t, e, "other", other)
	upgraded(other)
	g.Expect(goes.done(t)).To(BeFalse(), "nobody works there any more")

	serving(t, e, "goes", goes)
	upgraded(goes)
}

// When the credentials of a site change, the new Serve call starts before the old one returns.
func TestReplacedSiteStaysServedWhenItsPredecessorStops(t *testing.T) {
	g := NewWithT(t)
	e := running(t, 4)
	m := newMemory(t, 1)
	stop := serving(t, e, "a", m)
	g.Eventually(m.watched, eventuallyTimeout, often).Should(Equal(len(fakeapi.Kinds.All())))
	serving(t, e, "a", m)
	g.Eventually(m.watched, eventuallyTimeout, often).Should(Equal(2 * len(fakeapi.Kinds.All())))
	stop()
	m.requestUpgrade(t)
	g.Eventually(func() bool { return m.done(t) }, eventuallyTimeout, often).Should(BeTrue())
}

func TestSitesWhoseCallsHangDelayNoOther(t *testing.T) {
	g := NewWithT(t)
	const workers = 8
	e := running(t, workers)
	hanging := make(chan struct{})
	for i := range 3 {
		m := newMemory(t, 2*workers)
		for n := range 2 * workers {
			m.annotate(t, fakeapi.Kinds.Machine, fmt.Sprint("a-", n), map[string]string{keys.To: target})
		}
		m.patched = func(context.Context, client.Object) error { <-hanging; return nil }
		serving(t, e, fmt.Sprint("hangs-", i), m)
	}
	t.Cleanup(func() { close(hanging) })
	well := newMemory(t, 2)
	serving(t, e, "well", well)
	well.requestUpgrade(t)
	g.Eventually(func() bool { return well.done(t) }, eventuallyTimeout, often).Should(BeTrue())
}

func TestUnreachableSiteIsSkippedUntilItRecovers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m, e := newMemory(t, 1), running(t, 4)
		var answers atomic.Bool
		background(t, func(ctx context.Context) error {
			return e.Serve(ctx, engine.Site{Name: "a", Cluster: m, Kinds: fakeapi.Kinds, MayWork: answers.Load})
		})
		m.requestUpgrade(t)
		time.Sleep(time.Hour)
		if m.done(t) {
			t.Error("it was upgraded while it did not answer")
		}
		answers.Store(true)
		time.Sleep(time.Minute)
		if !m.done(t) {
			t.Error("it answers again and is not upgraded")
		}
	})
}

// The engine is stopped while it waits for the response to its last write. Canceling that request would lose the response.
func TestEventsAreRecordedBeforeShutdown(t *testing.T) {
	m := newMemory(t, 1)
	e := running(t, 4)
	written := make(chan struct{})
	ctx, stop := context.WithCancel(t.Context())
	m.patched = func(call context.Context, o client.Object) error {
		if o.GetName() == "a" && o.GetAnnotations()[keys.Status] == protocol.StatusDone {
			stop()
			close(written)
			select {
			case <-call.Done():
				return call.Err()
			case <-time.After(100 * time.Millisecond): // the response arrives
			}
		}
		return nil
	}
	m.requestUpgrade(t)
	if err := e.Serve(ctx, engine.Site{Name: "a", Cluster: m, Kinds: fakeapi.Kinds}); err != nil {
		t.Fatal(err)
	}
	<-written
	var events eventsv1.EventList
	if err := m.store.List(t.Context(), &events); err != nil {
		t.Fatal(err)
	}
	for _, e := range events.Items {
		if e.Regarding.Name == "a" && e.Reason == protocol.EventDone {
			return
		}
	}
	t.Errorf("no event %s among %d", protocol.EventDone, len(events.Items))
}
