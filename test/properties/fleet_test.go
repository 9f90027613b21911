// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/virtual"
)

const mgmt = clitest.Management

// randomFleet is a hub with one management cluster, and up to three clusters and policies.
type randomFleet struct {
	advised advised
	*virtual.Env

	t *testCase
	// replace is the upgrade method. With builds, all clusters run RKE2. With git, a ClusterRepository declares most clusters.
	replace, builds, git bool
	// shortest means that its policies have only the required fields.
	shortest bool
	// repairs means that its first release is a bad patch, which most policies roll back.
	repairs  bool
	judge    *virtual.Judge
	stops    stops
	settings draftedSettings
	pipeline imagePipeline
	reviews  reviews
	// staged means that one policy selects staging, and another production. tiers has the name of that policy by cluster.
	staged    bool
	tiers     map[string]string
	approvers approvers
	// jobTime is how long the Job of a check runs.
	jobTime time.Duration
	// rollouts has all that have existed, by name.
	rollouts map[string]knownRollout
	// upgradedBy has the policy of the last success, by cluster.
	upgradedBy map[string]string
	lies       []string
	writes     map[writePeriod]int
	commands   int
	// checks apply to all policies. They and the default check can run in checkedClusters.
	// weakChecks means that they were edited to pass always.
	checks          []fleetv1.PolicyCheck
	checkedClusters []string
	weakChecks      bool
	// jobKeepers are the hubs, or nil, that were running when a CheckRun was deleted before its Job.
	jobKeepers []*virtual.Hub
	// failedAt is when each ClusterUpgrade failed last, and movedAt when the move of a cluster ends.
	failedAt, movedAt map[string]time.Time
	// refills give machines to the pools that have been scaled to zero. A soak waits days for them.
	refills []func()
	// failedAtObstacle has the ClusterUpgrades whose cluster had an obstacle when they failed last. A rollback may have removed that since.
	failedAtObstacle map[string]bool
	// replacedImages has the versions whose image the operator has replaced for all clusters, because it did not fit one.
	replacedImages map[string]bool
	repairedAt     time.Time
	// advisedAt is when the operator last followed advice that makes a cluster fail.
	advisedAt map[string]time.Time
	// starts counts the machines and node groups that Windlass has started, successes the upgrades that it has finished, and addedPools
	// the pools that owners have added.
	starts, successes, addedPools int
	// deletedUpgrades are the ClusterUpgrades that no longer exist, in their last state.
	deletedUpgrades []*fleetv1.ClusterUpgrade
}

type knownRollout struct {
	policy string
	// target is its own, and declared that of its policy when it was created.
	target, declared fleetv1.Target
	rollback         *fleetv1.RolloutRollback
	hasFailure       bool
}

// replacedKinds have a control plane of each shape.
var replacedKinds = []string{virtual.Kubeadm, virtual.Kubeadm, virtual.Talos, virtual.K0s, virtual.Kamaji, virtual.GKE}

// images returns the node images that exist beside the initial one.
func (f *randomFleet) images() map[string]virtual.Image {
	return map[string]virtual.Image{
		"good": {}, "other": {}, "never-boots": {NeverBoots: true}, "old-kubelet": {Kubelet: f.release(virtual.InitialVersion)}, "broken-class": {BrokenClass: true},
	}
}

// note adds a line to the history of a case.
func (f *randomFleet) note(format string, args ...any) {
	f.t.Logf("%s > %s", f.Clock.Now().Format(time.TimeOnly), fmt.Sprintf(format, args...))
}

func newRandomFleet(t *testCase) *randomFleet { return drawFleet(t, func(*randomFleet) {}) }

// drawFleet calls a function before it draws anything itself.
func drawFleet(t *testCase, prepare func(*randomFleet)) *randomFleet {
	f := &randomFleet{
		Env: t.newEnv(), t: t, rollouts: map[string]knownRollout{},
		failedAt: map[string]time.Time{}, movedAt: map[string]time.Time{}, writes: map[writePeriod]int{},
		failedAtObstacle: map[string]bool{}, replacedImages: map[string]bool{},
		advisedAt: map[string]time.Time{}, tiers: map[string]string{}, upgradedBy: map[string]string{},
	}
	f.shortest = f.oneIn(3, "the shortest policy")
	prepare(f)
	f.replace = !f.oneIn(3, "in place")
	f.repairs = f.replace && !f.settings.minorPolicy && f.oneIn(4, "a bad patch")
	f.builds = f.replace && !f.repairs && f.oneIn(4, "builds")
	f.OnChange, f.RefreshTime, f.RestartTime = f.observe, time.Minute, 3*time.Second
	f.Releases = map[string]string{"channel=1.33/stable": "v1.33.9", "channel=1.33/candidate": "v1.33.9", "channel=1.33/edge": "v1.33.10"}
	for _, risk := range []string{"stable", "candidate", "edge"} {
		f.Releases["channel=1.34/"+risk] = "v1.34.2"
	}
	mc := virtual.ManagementCluster{OldPermissions: f.replace && f.oneIn(4, "old registration")}
	mc.RollbackPatches = f.replace && !mc.OldPermissions && !f.oneIn(6, "no --rollback-patches")
	if !f.replace && !f.oneIn(3, "k8sd") {
		mc.Refresh, mc.ProviderWinsRace = fleetv1.RefreshProvider, f.oneIn(2, "provider wins race")
	}
	f.note("management cluster %+v", mc)
	f.AddManagementCluster(mgmt, mc)
	f.judge = f.StartJudge(mgmt)
	f.judge.Closed = f.closed
	for _, name := range []string{"good", "other", "never-boots", "old-kubelet", "broken-class"} {
		f.AddImage(mgmt, name, f.images()[name])
	}
	f.drawGates()
	f.drawGit()
	f.drawPipeline()
	clusters, policies := []int{1, 1, 1, 2, 2, 3}, []int{1, 1, 2}
	if f.staged {
		clusters, policies = []int{2, 2, 3}, []int{2}
	}
	for i := range oneOf(f, "clusters", clusters...) {
		f.drawCluster(i)
	}
	if !f.replace && f.oneIn(2, "slow nodes") {
		f.slowDown(f.Nodes()...)
	}
	f.configureRepository()
	f.drawChecks()
	f.drawStops()
	if f.git && f.oneIn(2, "a fault before the first push") {
		f.happen("event", f.gitEvents())
	}
	f.StartHub()
	for range oneOf(f, "policies", policies...) {
		f.addPolicy()
	}
	if f.settings.minorPolicy && !f.oneIn(3, "the minor policy comes later") {
		f.addMinorPolicy()
	}
	return f
}

func (f *randomFleet) drawCluster(i int) {
	c := virtual.Cluster{
		Name: fmt.Sprint("eu-", i+1), Version: f.release(virtual.InitialVersion), ControlPlane: oneOf(f, "control plane", 1, 1, 3),
		Pools: oneOf(f, "pools", []int{1}, []int{2}, []int{1, 1}, []int{1, 2}, []int{2, 1}, []int{2, 2}), Class: f.replace && f.oneIn(2, "class"),
	}
	if i == 1 && f.oneIn(2, "newer") {
		c.Version = f.release("v1.34.0")
	}
	if f.builds {
		c.Kind = virtual.RKE2
	} else if f.replace {
		c.Kind = oneOf(f, "provider", replacedKinds...)
	}
	if f.repairs && !f.oneIn(3, "may have no way back") {
		c.Kind = virtual.Kubeadm
		c.ControlPlane = 3
		c.Class = false
	}
	if f.replace || i == 2 {
		for range oneOf(f, "MachinePools", 0, 1, 2) {
			c.MachinePools = append(c.MachinePools, oneOf(f, "its replicas", 0, 1, 2))
		}
		c.PoolMachines = f.oneIn(2, "with Machines")
	}
	if f.pipeline.field != "" {
		f.drawVariables(&c)
	}
	f.drawMarkers(&c)
	f.addRegion(&c)
	f.addTier(&c)
	f.note("cluster %+v", c)
	f.AddCluster(mgmt, c)
	if f.shortest && !f.replace {
		f.Annotate(mgmt, "Cluster", c.Name, map[string]string{fleetv1.AllowSingleControlPlaneAnnotation: "true"})
	}
	if c.Git == virtual.MarkVersionAndImage && !c.Class && f.oneIn(6, "a pool without a marker") {
		f.note("  the image of md has no marker")
		f.Owner(mgmt, c.Name).UnmarkPool("md")
	}
	if f.oneIn(5, "an excluded pool") {
		f.drawExclusion(c)
	}
}

func (f *randomFleet) drawExclusion(c virtual.Cluster) {
	kind, name, how := "MachineDeployment", c.Name+"-md", virtual.Exclusion{Deferred: !f.oneIn(4, "not deferred"), Paused: f.oneIn(2, "paused")}
	if len(c.MachinePools) > 0 && f.oneIn(3, "a MachinePool") {
		kind, name, how.Paused = "MachinePool", c.Name+"-mp", false
	}
	f.note("  %s is excluded: %+v", name, how)
	f.Owner(mgmt, c.Name).Exclude(kind, name, how)
}

// release is the first build of a version.
func (f *randomFleet) release(version string) string {
	if f.builds {
		return version + "+rke2r1"
	}
	return version
}

// versions returns what a target can be drawn from.
func (f *randomFleet) versions() []string {
	if f.builds {
		return []string{"v1.33.9+rke2r1", "v1.33.9+rke2r2", "v1.33.9+rke2r10", "v1.33.4+rke2r2", "v1.34.2+rke2r1"}
	}
	return []string{"v1.33.9", "v1.33.9", "v1.33.10", "v1.33.10", "v1.34.2", "v1.34.2", virtual.InitialVersion, virtual.InitialVersion}
}

// drawTarget draws a target with one version, with two, or with those of the catalog.
func (f *randomFleet) drawTarget() fleetv1.Target {
	if f.repairs && len(f.policies())+len(f.rollouts) == 0 {
		return f.drawBadPatch()
	}
	t := f.drawVersion()
	shapes := []string{"one", "one", "one", "one", "several", "follow"}
	if f.pipeline.field != "" {
		shapes = append(shapes, "follow", "follow", "follow")
		t.Version = oneOf(f, "or only the image", t.Version, t.Version, f.release(virtual.InitialVersion))
	}
	switch shape := oneOf(f, "shape", shapes...); {
	case strings.HasPrefix(t.Version, "v1.34"):
		t.MinorUpgrade = fleetv1.MinorUpgradeAllow
	case shape == "several":
		t.Versions, t.Version = []string{t.Version, f.release("v1.34.2")}, ""
		t.MinorUpgrade = oneOf(f, "minor", fleetv1.MinorUpgradeAllow, fleetv1.MinorUpgradeRefuse)
	case shape == "follow":
		t.Follow, t.Version = &fleetv1.Follow{Catalog: catalogName}, ""
		if f.createCatalog(); t.Channel != nil {
			t.Channel = new("1.33/edge") // the hub cannot know that another one is older than a release of the catalog
		}
	}
	if t.Channel != nil && t.Version == "" {
		t.Channel = new(strings.Replace(*t.Channel, "1.33", "${minor}", 1))
	}
	if f.pipeline.field != "" {
		f.useVariable(&t)
	}
	return t
}

func (f *randomFleet) drawVersion() fleetv1.Target {
	if !f.replace {
		channel := oneOf(f, "channel", "1.33/stable", "1.33/candidate", "1.33/edge", "1.34/stable")
		return fleetv1.Target{Channel: &channel, Version: f.Releases["channel="+channel]}
	}
	image := func(of string) string {
		if f.oneIn(6, "bad "+of) {
			return oneOf(f, of, "never-boots", "old-kubelet", "broken-class")
		}
		return oneOf(f, of, "good", "good", "other", "")
	}
	class := image("class and control plane template")
	if f.git { // no marker changes the class
		class = ""
	}
	return fleetv1.Target{
		Version:    oneOf(f, "version", f.versions()...),
		ClusterAPI: &fleetv1.ClusterAPITarget{ClusterClass: class, Templates: fleetv1.MachineTemplates{ControlPlane: class, Workers: image("worker template")}},
	}
}

func (f *randomFleet) policies() (names []string) {
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](f.Env) {
		names = append(names, p.Name)
	}
	return names
}

// addPolicy creates the first of three policies that does not exist.
func (f *randomFleet) addPolicy() {
	free := slices.DeleteFunc([]string{patchPolicy, productionPolicy, "third"}, func(name string) bool { return slices.Contains(f.policies(), name) })
	switch {
	case len(free) == 0:
	case free[0] == patchPolicy && (f.settings.minorPolicy || f.staged && !f.repairs):
		f.createPolicy(patchPolicy, f.drawFollowingTarget())
	default:
		f.createPolicy(free[0], f.drawTargetOf(free[0]))
	}
}

func (f *randomFleet) names(kind string) []string {
	var names []string
	for _, o := range f.Objects(mgmt, kind) {
		names = append(names, o.GetName())
	}
	return names
}

// clusters omits any cluster that is being moved.
func (f *randomFleet) clusters() []string {
	return slices.DeleteFunc(f.names("Cluster"), func(name string) bool { return f.movedAt[name].After(f.Clock.Now()) })
}

// repair ends all faults, moves, pauses and freezes, and removes the calendar. A bad image stays bad, and a blocked release blocked.
func (f *randomFleet) repair() {
	for _, at := range f.movedAt {
		f.Run(max(at.Sub(f.Clock.Now()), 0))
	}
	f.repairGit()
	f.note("repair")
	f.repairedAt = f.Clock.Now()
	f.setUnreachable("")
	f.ClearWriteTimeouts(mgmt)
	f.allowWrites()
	for _, name := range f.Nodes() {
		f.EditNode(name, func(n *virtual.Node) { n.Outcomes, n.NotReady, n.DisruptionBudget = nil, false, "" })
		f.SwitchOn(name)
	}
	for _, refill := range f.refills {
		refill()
	}
	f.refills = nil
	for _, name := range f.names("Machine") {
		f.Annotate(mgmt, "Machine", name, nil, capi.PausedAnnotation)
	}
	for _, name := range f.names("Cluster") {
		f.Annotate(mgmt, "Cluster", name, nil, virtual.HookAnnotation)
		f.Owner(mgmt, name).SetPaused(false)
	}
	for _, name := range f.checkedClusters {
		f.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
		f.SetJobTime(mgmt, name, f.jobTime)
	}
	if len(f.checkedClusters) > 0 {
		f.setChecks(false)
	}
	if f.pipeline.field != "" {
		f.registerImages()
	}
	f.endStops()
	if f.Hub == nil {
		f.StartHub()
	}
}
