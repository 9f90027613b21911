// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package host_test

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"

	"github.com/windlass-dev/windlass/engine"
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/k8sd"
)

const benchRefresh = time.Second

// shape is a cluster, and how many of its workers are upgraded at once.
type shape struct{ controlPlane, workers, atOnce int }

// BenchmarkEngine upgrades a cluster whose refreshes take a second: a real API server, the real connection to each node,
// and a k8sd that does nothing but wait. It takes some minutes.
func BenchmarkEngine(b *testing.B) {
	for _, s := range []shape{{3, 20, 4}, {3, 20, 1}, {0, 100, 1}, {0, 100, 4}} {
		b.Run(fmt.Sprintf("%d+%d,n=%d", s.controlPlane, s.workers, s.atOnce), func(b *testing.B) { benchmarkCluster(b, s) })
	}
}

func benchmarkCluster(b *testing.B, s shape) {
	for b.Loop() {
		b.StopTimer()
		spec := build.Cluster("shop", "eu").Pool("a", int32(s.workers)).At("v1.33.4")
		if s.controlPlane > 0 {
			spec = spec.ControlPlane(int32(s.controlPlane))
		} else {
			spec = spec.At("v1.34.0") // workers alone can only get a new patch
		}
		w, m := startEnv(b, nil, spec)
		w.Sim().Default(k8sd.Done(benchRefresh))
		w.RenewLeasesEvery(10 * time.Second)
		calls := &callCounter{}
		cfg := rest.CopyConfig(m.Config)
		cfg.Wrap(calls.wrap)
		cl := connected(b, cfg)
		stop := hosted(b, cl, engine.Options{}) // a long lease, because the host is busy
		kinds, err := capi.Discover(cl.GetRESTMapper(), capi.DefaultControlPlanes())
		if err != nil {
			b.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(b.Context(), 15*time.Minute)
		for holder(b, m) == "" {
			wait(ctx, b)
		}
		annotate(b, m.Client, kinds.Cluster, "eu", map[string]string{
			protocol.StartBeforeKey: protocol.FormatStartBefore(time.Now().Add(time.Hour)),
		})
		upgrade := func(kind schema.GroupVersionKind, name string, atOnce int) {
			plan := protocol.Plan{ExpectedVersion: version, MaxConcurrentMachines: atOnce}.Format()
			annotate(b, m.Client, kind, name, map[string]string{keys.To: target, protocol.PlanKey: plan})
			for get(b, m.Client, kind, name).GetAnnotations()[keys.Status] != protocol.StatusDone {
				wait(ctx, b)
			}
		}
		before := calls.snapshot()
		b.StartTimer()
		begin := time.Now()
		if s.controlPlane > 0 {
			upgrade(kinds.ControlPlanes[0], "eu-cp", 1)
		}
		upgrade(kinds.MachineDeployment, "eu-a", s.atOnce)
		took := time.Since(begin)
		b.StopTimer()
		cancel()
		report(b, s, took, calls.snapshot().minus(before), w)
		if err := stop(); err != nil {
			b.Error(err)
		}
		b.StartTimer()
	}
}

// wait waits until the benchmark's next check for completion.
func wait(ctx context.Context, b *testing.B) {
	select {
	case <-ctx.Done():
		b.Fatal("the engine does not get there")
	case <-time.After(50 * time.Millisecond):
	}
}

func report(b *testing.B, s shape, took time.Duration, calls callCount, w *env.World) {
	machines, paused := s.controlPlane+s.workers, s.controlPlane+s.workers/s.atOnce
	ideal := benchRefresh * time.Duration(paused)
	posts := map[string]int{}
	for _, p := range w.Sim().Log() {
		posts[p.Node]++
	}
	for node, count := range posts {
		if count != 1 {
			b.Errorf("%d refreshes of %s", count, node)
		}
	}
	if len(posts) != machines {
		b.Errorf("%d machines were refreshed, of %d", len(posts), machines)
	}
	b.Logf("load %s", load())
	b.ReportMetric(took.Seconds(), "s/upgrade")
	b.ReportMetric(took.Seconds()/ideal.Seconds(), "x-ideal")
	b.ReportMetric((took-ideal).Seconds()/float64(paused), "overhead-s/turn")
	b.ReportMetric(float64(len(w.Sim().Log()))/float64(machines), "refreshes/machine")
	b.ReportMetric(float64(calls.writes)/float64(machines), "writes/machine")
	b.ReportMetric(float64(calls.reads)/float64(machines), "reads/machine")
	b.ReportMetric(float64(calls.events)/float64(machines), "events/machine")
}

// load returns the host's load average, if it is available.
func load() string {
	text, err := os.ReadFile("/proc/loadavg")
	if err != nil {
		return "unknown"
	}
	return strings.Join(strings.Fields(string(text))[:3], " ")
}

// callCounter counts an engine's requests to its API server.
type callCounter struct{ writes, reads, events atomic.Int64 }

// callCount holds the counts. Writes and reads exclude Leases, watches and events.
type callCount struct{ writes, reads, events int64 }

func (c *callCounter) snapshot() callCount {
	return callCount{c.writes.Load(), c.reads.Load(), c.events.Load()}
}

func (c callCount) minus(before callCount) callCount {
	return callCount{c.writes - before.writes, c.reads - before.reads, c.events - before.events}
}

func (c *callCounter) wrap(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(r *http.Request) (*http.Response, error) {
		switch {
		case strings.Contains(r.URL.Path, "/leases"), r.URL.Query().Get("watch") != "":
		case strings.Contains(r.URL.Path, "/events"):
			c.events.Add(1)
		case r.Method == http.MethodGet:
			c.reads.Add(1)
		default:
			c.writes.Add(1)
		}
		return next.RoundTrip(r)
	})
}

type roundTripper func(*http.Request) (*http.Response, error)

// RoundTrip calls f.
func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }
