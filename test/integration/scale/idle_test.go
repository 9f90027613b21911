// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package scale_test

import (
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"
)

// BenchmarkIdle measures the CPU, requests and memory of idle hubs: this build, and the binaries in the path list WINDLASS_BENCH_HUBS. They run at
// the same time, so that other load on the machine affects all alike. The figures are defined as in BenchmarkMembers.
func BenchmarkIdle(b *testing.B) {
	const quiet = 2 * time.Minute // Go collects garbage at least once in this time.
	members := benchMembers(b, "150")
	own := start(b, 1, 1)
	own.fill(clusterName, 1, clustersOfMember)
	all := builds{"this build": own}
	for _, path := range filepath.SplitList(os.Getenv("WINDLASS_BENCH_HUBS")) {
		h := newHub(b)
		h.api, all[path] = own.api, h
		h.runBinary(path)
	}
	all.growTo(1)
	base := all.usageAfter(0)
	all.growTo(members)
	before := all.usageAfter(quiet / 8) // Pending work finishes first.
	b.Logf("%d management clusters are connected", members)
	for b.Loop() {
		after := all.usageAfter(quiet)
		for _, build := range slices.Sorted(maps.Keys(all)) {
			u, previous, minutes := after[build], before[build], quiet.Minutes()
			b.Logf("%.3f idle-CPU-s/min  %.0f hub-calls/min  %.0f member-calls/min  %.2f MB/member  %4.0f MB  %s",
				(u.cpu-previous.cpu)/minutes, (u.hubCalls-previous.hubCalls)/minutes, (u.calls-previous.calls)/minutes,
				(u.memory-base[build].memory)/float64(members-1)/1e6, u.memory/1e6, build)
		}
		before = after
	}
}

func benchMembers(b *testing.B, usual string) int {
	b.Helper()
	setting := cmp.Or(os.Getenv("WINDLASS_BENCH_MEMBERS"), usual)
	members, err := strconv.Atoi(setting)
	if err != nil || members < 2 {
		b.Fatalf("WINDLASS_BENCH_MEMBERS %q must be a number of at least 2", setting)
	}
	return members
}

// builds are hubs that watch the same clusters, by the name of their build.
type builds map[string]*hub

// growTo registers management clusters with each hub in turn, and waits until all their clusters are healthy. They all watch one
// namespace: a hub caches each separately anyway, and the API server has much less to do.
func (all builds) growTo(members int) {
	for i := range members {
		for _, h := range all {
			if len(h.members) == i {
				h.register(name(0))
			}
		}
	}
	for _, h := range all {
		h.awaitHealthy(clustersOfMember)
	}
}

func (all builds) usageAfter(pause time.Duration) map[string]usage {
	time.Sleep(pause)
	used := map[string]usage{}
	for build, h := range all {
		used[build] = h.usageAfter(0)
	}
	return used
}
