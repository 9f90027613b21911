// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	mgmt                = clitest.Management
	staging, production = "staging", "production"
	templateKind        = "AWSMachineTemplate"
	// maxViolations ends a year early, since the later ones usually follow from the first.
	maxViolations = 8
)

// regions each have one window of six hours a week. Staging is in the first.
var regions = []struct{ name, zone, schedule string }{
	{"lab", "Europe/Berlin", "0 9 * * 2"},
	{"eu", "Europe/Berlin", "0 22 * * 6"},
	{"us", "America/New_York", "0 22 * * 6"},
}

// fleet has the clusters, and the history of what their nodes have run.
type fleet struct {
	*virtual.Env
	ledger
	t      *testing.T
	method method
	// clusters includes the deleted ones.
	clusters   []*cluster
	agenda     []appointment
	violations []string
	// onArrival is called when a node of a cluster gets a release. onMachine is called after any change of a Machine.
	onArrival func(*cluster, *release)
	onMachine func()
	// onStart is called when the first node of a cluster gets a release.
	onStart func(*cluster, *release)
	// movedAt is when a Machine or a phase last changed, or a person has acted.
	movedAt time.Time
	// disturbedAt is when a person last acted, or an application broke or recovered.
	disturbedAt time.Time
	// upgrades counts how often a cluster has reached another release, and suffixes the names that commands have generated.
	upgrades, suffixes int
	rolloutChanges     int
}

type cluster struct {
	name, tier, region string
	exists             period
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

func newFleet(t *testing.T, m method) *fleet {
	f := &fleet{Env: virtual.New(t, fakeapi.Start), t: t, method: m, onArrival: func(*cluster, *release) {}, onMachine: func() {}}
	f.SkipIdlePolls = true
	f.BootTime = 6 * time.Second
	f.DrainTime = 2 * time.Second
	f.RefreshTime = 5 * time.Second
	f.FeatureTime = time.Second
	f.Git.SyncDelay = 10 * time.Second
	mc := virtual.ManagementCluster{Variables: []string{"amiID"}, CopyTemplates: []string{templateKind}, RollbackPatches: true}
	if m == inPlace {
		mc = virtual.ManagementCluster{SetWorkerRelease: true, CompleteK8sdUpgrades: true}
	}
	f.AddManagementCluster(mgmt, mc)
	first := f.build(firstMinor, 4)
	for _, region := range []string{"lab", "lab", "eu", "eu", "us"} {
		f.addCluster(region, first)
	}
	for _, r := range regions {
		f.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, fmt.Sprintf(`{metadata: {name: %s}, spec: {timeZone: %s,
			windows: [{schedule: %q, duration: 6h}], clusterSelector: {matchLabels: {region: %[1]s}}}}`, r.name, r.zone, r.schedule))
	}
	f.OnChange = f.observe
	f.StartHub()
	f.Run(time.Minute)
	return f
}

func (f *fleet) addCluster(region string, r *release) {
	c := &cluster{name: fmt.Sprint(region, len(f.clusters)+1), tier: production, region: region, exists: period{from: f.now()}}
	if region == regions[0].name {
		c.tier = staging
	}
	model := virtual.Cluster{Name: c.name, Version: r.version(), ControlPlane: 1, Pools: []int{1}, Labels: map[string]string{"tier": c.tier, "region": region}}
	if len(f.clusters) == 0 { // Each machine costs CPU time, so only one cluster can be stopped between two workers.
		model.Pools[0] = 2
	}
	if f.method != inPlace {
		model.Kind = virtual.Kubeadm
		model.Image = r.id
	}
	switch f.method {
	case inPlace:
		model.Snap = &virtual.Snap{Held: true}
	case withImages:
		model.Infrastructure = &virtual.Infrastructure{Kind: templateKind, Spec: `{ami: {id: "${image}"}}`}
	case withGit:
		model.ImageVariable = "amiID"
		model.Git = virtual.MarkVersionAndImage
	}
	f.note("%s is created", c.name)
	f.AddCluster(mgmt, model)
	if f.method == inPlace { // The draft prints this command.
		f.Annotate(mgmt, "Cluster", c.name, map[string]string{fleetv1.AllowSingleControlPlaneAnnotation: "true"})
	}
	f.SetWorkloads(mgmt, c.name, virtual.WorkloadsAvailable)
	f.clusters = append(f.clusters, c)
	c.nodes = f.readNodes(c)
	f.inspect(c)
}

func (f *fleet) removeCluster(c *cluster) {
	f.note("%s is deleted", c.name)
	c.exists.until = f.now()
	c.endStay(f.now())
	f.RemoveCluster(mgmt, c.name)
}

// existing returns the clusters of some tiers that have not been deleted.
func (f *fleet) existing(tiers ...string) []*cluster {
	return slices.DeleteFunc(slices.Clone(f.clusters), func(c *cluster) bool { return !c.exists.until.IsZero() || !slices.Contains(tiers, c.tier) })
}

func (f *fleet) cluster(name string) *cluster {
	return f.clusters[slices.IndexFunc(f.clusters, func(c *cluster) bool { return c.name == name })]
}

// policy returns nil if there is none of that name.
func (f *fleet) policy(name string) *fleetv1.RolloutPolicy {
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](f.Env) {
		if p.Name == name {
			return p
		}
	}
	return nil
}

func (f *fleet) catalog() string { return f.policy(staging).Spec.Target.Catalog() }

// observe is called after each write.
func (f *fleet) observe(before, after client.Object) {
	switch o := cmp.Or(after, before).(type) {
	case *unstructured.Unstructured:
		if o.GetKind() == "Machine" {
			f.movedAt = f.now()
			f.After(0, func() { f.inspect(f.cluster(o.GetLabels()["cluster.x-k8s.io/cluster-name"])) })
		}
	case *fleetv1.ClusterUpgrade:
		if previous, found := before.(*fleetv1.ClusterUpgrade); found {
			f.observeUpgrade(previous, o)
		}
	case *fleetv1.Rollout:
		if before == nil {
			f.expectPatchApprovals(o)
		}
		if previous, found := before.(*fleetv1.Rollout); found && previous.Status.Phase != o.Status.Phase {
			f.rolloutChanges++
			f.movedAt = f.now()
			f.note("    %s of %s is %s %s", o.Name, o.Spec.Target.Version, o.Status.Phase, cmp.Or(o.Status.Waiting, &fleetv1.Waiting{}).Reason)
		}
	}
}

func (f *fleet) observeUpgrade(previous, cu *fleetv1.ClusterUpgrade) {
	if previous.Status.Phase == cu.Status.Phase && previous.Spec.Intent == cu.Spec.Intent {
		return
	}
	f.movedAt = f.now()
	if *showDetails {
		f.note("      %s in %s, wave %s: intent %s, %s %s", cu.Spec.Cluster.Name, cu.Spec.Rollout.Name, cu.Spec.Wave, cu.Spec.Intent, cu.Status.Phase, cu.Status.Reason)
	}
}

func (f *fleet) readNodes(c *cluster) map[string]*release {
	nodes := map[string]*release{}
	for _, name := range f.Nodes() {
		if !strings.HasPrefix(name, c.name+"-") {
			continue
		}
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

// note adds a line to the history, which go test prints after a failure.
func (f *fleet) note(format string, args ...any) {
	_, _ = fmt.Fprintln(f.t.Output(), f.now().Format("Mon Jan _2 15:04"), fmt.Sprintf(format, args...))
}

func (f *fleet) fail(format string, args ...any) {
	f.t.Helper()
	f.note("$ windlass status\n%s", f.execute("status").stdout)
	f.t.Fatalf("%s: %s", f.now().Format("Mon Jan _2 15:04"), fmt.Sprintf(format, args...))
}

// object fails the test, but lets the year continue. It reports each message once.
func (f *fleet) object(format string, args ...any) {
	f.t.Helper()
	message := fmt.Sprintf(format, args...)
	if slices.Contains(f.violations, message) {
		return
	}
	f.violations = append(f.violations, message)
	f.t.Errorf("%s: %s", f.now().Format("Mon Jan _2 15:04"), message)
	f.note("$ windlass status\n%s", f.execute("status").stdout)
	if len(f.violations) == maxViolations {
		f.t.FailNow()
	}
}
