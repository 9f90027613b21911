// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package scale_test

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

// upgraded is how many management clusters have a cluster that is upgraded.
const upgraded = 20

// upgradable is how many clusters in each of them can be upgraded. The others are copies, which are quicker to create.
const upgradable = 2

// maxNamespaces is how many management clusters have their own namespace. Further ones reuse the last, which makes
// no difference to the hub, because the API server scans all its objects for each new watch.
const maxNamespaces = 300

// defaultLease holds the leader election flags of an installed hub.
var defaultLease = []string{"--leader-election-lease-duration=15s", "--leader-election-renew-deadline=10s"}

// figures maps units to the measured cost of management clusters. Durations depend on the machine.
type figures map[string]float64

// measure registers management clusters, does nothing for a while, and upgrades some clusters at once.
func (h *hub) measure(members int, quiet time.Duration) (f figures, base usage) {
	h.fill(clusterName, upgradable, clustersOfMember)
	h.fill(name, upgraded, min(members, maxNamespaces))
	h.register(name(0))
	h.awaitHealthy(clustersOfMember)
	base = h.usageAfter(0) // The baseline has one management cluster.
	for i := 1; i < members; i++ {
		h.register(name(min(i, maxNamespaces-1)))
	}
	h.awaitHealthy(clustersOfMember)
	before := h.usageAfter(quiet / 8) // Pending work finishes first.
	after, each := h.usageAfter(quiet), float64(members-1)
	f = figures{
		"members":   float64(members),
		"MB/member": (after.memory - base.memory) / each / 1e6, "goroutines/member": (after.goroutines - base.goroutines) / each,
		"idle-CPU-s/min": (after.cpu - before.cpu) / quiet.Minutes(), "idle-calls/member/min": (after.calls - before.calls) / quiet.Minutes() / each,
	}
	p, begin := policy("first", ""), time.Now()
	p.Spec.Clusters = fleetv1.ClusterSelection{}
	for i := range upgraded {
		p.Spec.Clusters.Names = append(p.Spec.Clusters.Names, name(i)+"/"+name(i)+"/"+clusterName(0))
	}
	writes := h.writes()
	must(h.tb, h.Hub.Create(h.tb.Context(), p))
	until(h.tb, time.Second, func() bool {
		is := rolloutOf(h.tb, h.Hub, p).Status
		if is.EndedAt != nil && is.Phase != fleetv1.RolloutSucceeded || is.Phase == fleetv1.RolloutHalted {
			h.tb.Fatalf("%s: %+v", is.Phase, is.Waiting)
		}
		return is.EndedAt != nil
	})
	end := h.usageAfter(2 * time.Second)
	f["CPU-ms/upgraded-machine"] = 1000 * (end.cpu - after.cpu - f["idle-CPU-s/min"]*time.Since(begin).Minutes()) / upgraded / machinesOfCluster
	for what, n := range h.writes() {
		f["hub-writes/cluster"] += float64(n-writes[what]) / upgraded
		writes[what] = n - writes[what]
	}
	h.tb.Logf("writes for %d clusters in %s: %v", upgraded, time.Since(begin).Round(time.Second), writes)
	return f, base
}

// writes counts the hub's writes to its own API server, except for its Lease and probe times.
func (h *hub) writes() map[string]int {
	requests, err := h.Server.Requests("system:serviceaccount:windlass-system:windlass-hub")
	must(h.tb, err)
	all := map[string]int{}
	for _, r := range requests {
		if of := r.ObjectRef; of != nil && !slices.Contains([]string{"get", "list", "watch"}, r.Verb) &&
			(of.APIGroup == fleetv1.GroupVersion.Group && of.Resource != "managementclusters" || of.Resource == "events") {
			all[path.Join(r.Verb, of.Resource, of.Subresource)]++
		}
	}
	return all
}

// restart kills the hub while all clusters are planned and one is upgraded, and pauses that one. As in the chart, a second replica
// waits for the Lease; expire may shorten that.
func (h *hub) restart(f figures, expire func()) {
	ctx, last := h.tb.Context(), name(upgraded-1)
	all, single := policy("all", ""), policy("one", "")
	all.Spec.Paused, single.Spec.Clusters = true, fleetv1.ClusterSelection{Names: []string{last + "/" + last + "/" + clusterName(1)}}
	must(h.tb, h.Hub.Create(ctx, all))
	count := func(is func(*fleetv1.ClusterUpgrade) bool) (n float64) {
		list := &fleetv1.ClusterUpgradeList{}
		h.await(func() bool { // The hub's API server shares etcd and two cores with that of all management clusters.
			err := h.Hub.List(ctx, list)
			if !apierrors.IsTimeout(err) {
				must(h.tb, err)
			}
			return err == nil
		})
		for i := range list.Items {
			if is(&list.Items[i]) {
				n++
			}
		}
		return n
	}
	h.await(func() bool {
		return rolloutOf(h.tb, h.Hub, all).Status.Plan != nil && count(func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Phase == "" }) == 0
	})
	permission := func() time.Time {
		c := &clusterv1.Cluster{}
		must(h.tb, h.api.Client.Get(ctx, client.ObjectKey{Namespace: last, Name: clusterName(1)}, c))
		until, _ := protocol.ParseStartBefore(c.Annotations[protocol.StartBeforeKey]) // zero: there is none
		return until
	}
	leader := h.RunningHub()
	h.run(h.StartNextHub)
	h.usageAfter(time.Duration(len(h.members)) * 30 * time.Millisecond) // it fills its caches
	must(h.tb, h.Hub.Create(ctx, single))
	until(h.tb, 100*time.Millisecond, func() bool { return permission().After(time.Now()) })
	leader.Kill()
	killed := time.Now()
	pause(h.tb, h.Hub, single, true)
	begun := h.machinesWith(last, clusterName(1), protocol.Own.To, protocol.Provider.Release)
	for _, m := range h.members {
		m.Probes.Store(0)
	}
	expire()
	until(h.tb, 100*time.Millisecond, func() bool { return !permission().After(time.Now()) })
	f["s/next-hub-acts"] = time.Since(killed).Seconds()
	h.await(func() bool { // one probe is before a connection, and one after it
		return !slices.ContainsFunc(h.members, func(m *env.Proxy) bool { return m.Probes.Load() < 2 })
	})
	f["s/all-connected"] = time.Since(killed).Seconds()
	asked := h.machinesWith(last, clusterName(1), protocol.Provider.To, protocol.Provider.Release)
	f["begun-after-pause"] = float64(asked.Difference(begun).Len())
	f["unreachable-after-restart"] = count(func(cu *fleetv1.ClusterUpgrade) bool { // their reason has changed, and perhaps back
		return cu.Spec.ManagementCluster != last && cu.Status.Since.After(killed)
	})
}

// machinesWith names the machines of a cluster that have one of these annotations.
func (h *hub) machinesWith(namespace, cluster string, keys ...string) sets.Set[string] {
	list, names := &clusterv1.MachineList{}, sets.New[string]()
	must(h.tb, h.api.Client.List(h.tb.Context(), list, client.InNamespace(namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: cluster}))
	for _, m := range list.Items {
		if sets.KeySet(m.Annotations).HasAny(keys...) {
			names.Insert(m.Name)
		}
	}
	return names
}

// silenceHalf compares how often the other management clusters are probed with how often they should be, and registers a new one.
func (h *hub) silenceHalf(f figures) {
	answering := h.members[:len(h.members)/2]
	for i, m := range h.members {
		m.Silent.Store(i >= len(answering))
		m.Probes.Store(0)
	}
	h.usageAfter(time.Minute)
	for _, m := range answering {
		f["probe-rate-half-silent"] += float64(m.Probes.Load()) / 2 / float64(len(answering))
	}
	mc := h.register(name(upgraded))
	f["s/new-member-half-silent"] = until(h.tb, 50*time.Millisecond, func() bool {
		must(h.tb, h.Hub.Get(h.tb.Context(), client.ObjectKeyFromObject(mc), mc))
		return meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.ReadyCondition)
	}).Seconds()
}

// This test checks counts, which are nearly the same on every machine. A slow machine writes progress more often.
func TestThirtyMembers(t *testing.T) {
	h := start(t, upgraded, upgradable)
	f, _ := h.measure(30, time.Minute) // A shorter time would miss the requests that are repeated every minute.
	h.restart(f, func() { must(t, h.ExpireLease()) })
	t.Log(f)
	for unit, most := range (figures{
		"goroutines/member": 25, "idle-calls/member/min": 10, "hub-writes/cluster": 15, "unreachable-after-restart": 0, "begun-after-pause": 0,
	}) {
		if got, found := f[unit]; !found || got > most {
			t.Errorf("%.1f %s, want at most %.0f", got, unit, most)
		}
	}
}

// BenchmarkMembers measures hubs of several sizes, and prints them side by side: make bench-scale.
func BenchmarkMembers(b *testing.B) {
	var columns []figures
	for _, members := range [...]int{50, 150, 300, 1000} {
		b.Run(fmt.Sprint(members), func(b *testing.B) {
			for b.Loop() {
				h := start(b, upgraded, upgradable, defaultLease...)
				f, base := h.measure(members, 2*time.Minute) // Go collects garbage at least once in this time
				columns = append(columns, f)                 // it is printed even if the rest fails
				if members <= maxNamespaces {
					h.restart(f, func() {})
					h.usageAfter(15 * time.Second)
					h.silenceHalf(f)
				}
				f["MB-peak/member"], f["MB-peak"] = (h.peak-base.memory)/float64(members-1)/1e6, h.peak/1e6
			}
		})
	}
	must(b, printTable(columns))
}

// rows defines the table. The aims apply to 300 management clusters.
var rows = [...]struct{ unit, aim string }{
	{"members", "aim"},
	{"MB/member", "<= 1"},
	{"MB-peak/member", "< 3"},
	{"MB-peak", ""},
	{"goroutines/member", "< 25"},
	{"idle-CPU-s/min", "< 3"},
	{"idle-calls/member/min", ""},
	{"hub-writes/cluster", "<= 13"},
	{"CPU-ms/upgraded-machine", ""},
	{"unreachable-after-restart", "0"},
	{"begun-after-pause", "0"},
	{"s/next-hub-acts", "< 30"},
	{"s/all-connected", ""},
	{"probe-rate-half-silent", "1"},
	{"s/new-member-half-silent", ""},
}

func printTable(columns []figures) error {
	var text strings.Builder
	for _, row := range rows {
		text.WriteString(row.unit + "\t")
		for _, f := range columns {
			if value, measured := f[row.unit]; measured {
				fmt.Fprintf(&text, "%.4g", math.Round(value*100)/100)
			}
			text.WriteString("\t")
		}
		text.WriteString(row.aim + "\n")
	}
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 3, ' ', 0)
	_, err := fmt.Fprint(table, "\n", text.String(), "\n")
	return errors.Join(err, table.Flush())
}

// BenchmarkChangedMachine measures the hub's CPU for a change that it records, with few and with many clusters in the namespace.
func BenchmarkChangedMachine(b *testing.B) {
	for _, clusters := range [...]int{10, 300, 1000} {
		b.Run(fmt.Sprint(clusters), func(b *testing.B) {
			// Go collects garbage at least once in this time. No two changes of a cluster are written together.
			const changes, period = 800, 2 * time.Minute
			h := start(b, 1, 1)
			empty := h.usageAfter(time.Second)
			h.fill(clusterName, 1, clusters)
			h.register(name(0))
			h.awaitHealthy(clusters)
			for b.Loop() {
				quiet := h.usageAfter(2 * time.Second)
				before, next := h.usageAfter(period), time.Tick(period/changes)
				for i := range changes {
					m := &clusterv1.Machine{Namespace: name(0), Name: clusterName(i%clusters) + "-a-0"}
					release := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"revision=%d"}}}`, protocol.OnMachine.Release, i+1)
					must(b, h.api.Client.Patch(b.Context(), m, client.RawPatch(types.MergePatchType, release)))
					<-next
				}
				used, idle := h.usageAfter(0).cpu-before.cpu, before.cpu-quiet.cpu
				b.ReportMetric(1000*(used-idle)/changes, "CPU-ms/change")
				b.ReportMetric(float64(h.writes()["patch/workloadclusters/status"]-clusters)/changes, "writes/change")
				b.ReportMetric((h.peak-empty.memory)/1e6, "MB")
			}
		})
	}
}
