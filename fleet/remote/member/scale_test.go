// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"context"
	"fmt"
	"net"
	"runtime"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	member "github.com/windlass-dev/windlass/fleet/remote/member"
)

// noopAware ignores engaged management clusters, so it retains no memory.
type noopAware struct{}

func (noopAware) Engage(context.Context, multicluster.ClusterName, cluster.Cluster) error { return nil }

// The server has neither Secrets nor ConfigMaps: a cache of these would never sync.
func TestRemovedManagementClustersLeakNeitherMemoryNorGoroutines(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, network := serveInMemory(t)
		s.machines = 200
		p := startedWith(t, member.Options{}, noopAware{})
		heap := func() int64 {
			var stats runtime.MemStats
			runtime.GC()
			runtime.GC() // This empties the sync.Pools.
			runtime.ReadMemStats(&stats)
			return int64(stats.HeapAlloc)
		}
		goroutines, empty, allocated := inBubble(), heap(), int64(0)
		for round := range 10 {
			before := heap()
			for n := range 30 {
				if err := p.Connect(t.Context(), member.Name("fleet", fmt.Sprint(round, "-", n)), to(s, "1")); err != nil {
					t.Fatal(err)
				}
			}
			allocated += heap() - before
			for _, m := range p.Members() {
				p.Disconnect(m.Name)
			}
			time.Sleep(2 * time.Minute) // Idle connections are closed.
			synctest.Wait()
			network.all = nil
		}
		if left := heap() - empty; left > allocated/10 || inBubble() > goroutines {
			t.Errorf("%d of %d bytes and %d goroutines are left", left, allocated, inBubble()-goroutines)
		}
	})
}

func TestStartupLimitsConcurrentConnectsAndPrefersUrgentOnes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const most, mostDials = 4, 128
		p := startedWith(t, member.Options{MaxConnecting: most}, noopAware{})
		connect := func(name string, c member.Connection) (connected bool) {
			go func() { _ = p.Connect(t.Context(), member.Name("fleet", name), c) }()
			synctest.Wait()
			_, connected = p.Member(member.Name("fleet", name))
			return connected
		}
		good, _ := serveInMemory(t)
		dead := to(good, "1")
		var dials atomic.Int32
		dead.Config.Dial = func(context.Context, string, string) (net.Conn, error) {
			dials.Add(1)
			<-t.Context().Done()
			return nil, net.ErrClosed
		}
		for n := range 100 {
			connect(fmt.Sprint("dead-", n), dead)
		}
		if !connect("good", to(good, "1")) {
			t.Error("it waits for those that never answer")
		}
		slow, _ := serveInMemory(t)
		slow.mute = true
		for n := range 900 {
			connect(fmt.Sprint("slow-", n), to(slow, "1"))
		}
		if got := slow.reviews.Load() / good.reviews.Load(); got != most {
			t.Errorf("%d are read at once, want %d", got, most)
		}
		for n := range 100 {
			connect(fmt.Sprint("dead-too-", n), dead)
		}
		if got := dials.Load(); got != mostDials {
			t.Errorf("%d are dialled at once, want %d", got, mostDials)
		}
		urgent := to(good, "1")
		urgent.Urgent = true
		if !connect("upgraded", urgent) {
			t.Error("one with an upgrade in flight waits for the others")
		}
	})
}
