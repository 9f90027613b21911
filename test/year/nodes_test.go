// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

// This file has the clusters of a year, and the history of what their nodes have run.

type releaseHistory struct {
	// nodes has the release of each node that has booted.
	nodes map[string]*release
	// stays are the periods in which all its nodes ran one release, oldest first.
	stays  []stay
	broken bool
	// got has each release that an upgrade has brought to any of its nodes.
	got []*release
	// states has each set of releases that its nodes have run, oldest first.
	states []state
}

// state is what the nodes of a cluster run from some time on.
type state struct {
	at       time.Time
	releases []*release
	// arrived is the release that a node has just got, or nil if one has only left.
	arrived *release
}

type stay struct {
	period
	release *release
}

func newYearFleet(t *testing.T, m method) *fleet {
	f := newFleet(t, m)
	f.addManagementCluster(mgmt, virtual.ManagementCluster{})
	first := f.build(firstMinor, 4)
	for _, region := range []string{"lab", "lab", "eu", "eu", "us"} {
		f.addCluster(region, first)
	}
	for _, r := range regions {
		f.addRegionalCalendar(r)
	}
	f.onMachineWrite = func(name string) { f.After(0, func() { f.inspect(f.cluster(name)) }) }
	f.start(f.observe)
	return f
}

func (f *fleet) addCluster(region string, r *release) {
	c := &cluster{name: fmt.Sprint(region, len(f.clusters)+1), member: mgmt, tier: production, region: region, calendar: region}
	if region == regions[0].name {
		c.tier = staging
	}
	model := virtual.Cluster{Version: r.version(), ControlPlane: 1, Pools: []int{1}}
	if len(f.clusters) == 0 { // Each machine costs CPU time, so only one cluster can be stopped between two workers.
		model.Pools[0] = 2
	}
	if f.method != inPlace {
		model.Image = r.id
	}
	f.provision(c, model)
	c.nodes = f.readNodes(c)
	f.inspect(c)
}

func (f *fleet) readNodes(c *cluster) map[string]*release {
	nodes := map[string]*release{}
	for _, name := range f.nodesOf(c) {
		if state := f.NodeState(name); state.Kubelet != "" {
			id := cmp.Or(state.Revision, f.Node(name).Image)
			i := slices.IndexFunc(f.releases, func(r *release) bool { return r.id == id && r.version() == state.Kubelet })
			if i < 0 {
				f.fail("%s runs %s with %s, which is no release", name, state.Kubelet, id)
			}
			nodes[name] = f.releases[i]
		}
	}
	return nodes
}

// inspect records what the nodes of a cluster run. Its application is down while any of them has a bad release.
func (f *fleet) inspect(c *cluster) {
	if !c.exists.until.IsZero() {
		return
	}
	nodes, broken := f.readNodes(c), false
	var arrived *release
	for name, r := range nodes {
		if c.nodes[name] != r {
			arrived = r
			f.onArrival(c, r)
			f.recordStart(c, r)
		}
		broken = broken || r.bad
	}
	if len(c.states) == 0 || !maps.Equal(c.nodes, nodes) {
		c.states = append(c.states, state{f.now(), slices.Compact(slices.SortedFunc(maps.Values(nodes), compareReleases)), arrived})
	}
	c.nodes = nodes
	if broken != c.broken {
		f.setBroken(c, broken)
	}
	if oldest := c.oldest(); oldest != c.newest() {
		c.endStay(f.now())
	} else if len(c.stays) == 0 || !c.lastStay().until.IsZero() {
		f.note("  %s runs %s", c.name, oldest)
		f.upgrades += min(len(c.stays), 1)
		c.stays = append(c.stays, stay{period{from: f.now()}, oldest})
	}
	f.onMachine()
}

func (f *fleet) recordStart(c *cluster, r *release) {
	if len(c.got) > 0 && c.got[len(c.got)-1] == r {
		return
	}
	c.got = append(c.got, r)
	if !f.isOpen(c, f.now()) {
		f.entries = append(f.entries, entry{"OutsideWindow", c.name, period{from: f.now()}})
	}
	if r.expedited.contains(f.now()) && r.minor == c.oldest().minor {
		r.wasHastened = true
	}
	f.onStart(c, r)
}

func (f *fleet) setBroken(c *cluster, broken bool) {
	c.broken = broken
	f.disturbedAt = f.now()
	state := virtual.WorkloadsAvailable
	if broken {
		state = virtual.WorkloadsBroken
		f.addCause(badRelease, c.name)
	} else {
		f.endCauses(badRelease, c.name)
		f.endCauses(approvedRepair, c.name)
	}
	f.note("  the workloads of %s are %s", c.name, state)
	f.SetWorkloads(mgmt, c.name, state)
}

func (c *cluster) oldest() *release {
	return slices.MinFunc(slices.Collect(maps.Values(c.nodes)), compareReleases)
}

func (c *cluster) newest() *release {
	return slices.MaxFunc(slices.Collect(maps.Values(c.nodes)), compareReleases)
}

func (c *cluster) lastStay() *stay { return &c.stays[len(c.stays)-1] }

func (c *cluster) endStay(now time.Time) {
	if last := c.lastStay(); last.until.IsZero() {
		last.until = now
	}
}
