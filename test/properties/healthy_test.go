// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// healthyFleet has the policies staging and production, and nothing that goes wrong.
type healthyFleet struct {
	*randomFleet
	images, climbs bool
	// patch is the newest patch number of each minor version, and builds counts the published images.
	patch, builds int
}

// TestAFleetWithoutFaultsNeverRequiresAction draws releases, images, minor upgrades, windows, Freezes with an end, and new clusters.
func TestAFleetWithoutFaultsNeverRequiresAction(t *testing.T) {
	t.Parallel()
	checkProperty(t, "healthy", 8)
}

func checkHealthyFleet(t *testCase) {
	f := newHealthyFleet(t)
	for range oneOf(f.randomFleet, "events", 1, 2, 3) {
		f.watchFor(oneOf(f.randomFleet, "wait", 10*time.Minute, time.Hour, 3*time.Hour))
		oneOf(f.randomFleet, "event", f.publishPatch, f.publishImage, f.freezeForAWhile, f.addCluster)()
	}
	f.watchFor(time.Hour)
	f.publishPatch()
	for hours := 0; !f.patched(); hours++ {
		if f.watchFor(time.Hour); hours > 72 {
			f.violates("dead end", "the fleet does not reach the newest release")
		}
	}
	f.watchFor(30 * time.Minute)
}

func newHealthyFleet(t *testCase) *healthyFleet {
	f := &healthyFleet{randomFleet: &randomFleet{Env: t.newEnv(), t: t}, patch: 4}
	f.shortest = f.oneIn(2, "the shortest policy")
	f.images, f.climbs = f.oneIn(2, "images"), !f.oneIn(3, "only patches")
	f.AddManagementCluster(mgmt, virtual.ManagementCluster{Variables: []string{"amiID"}, CopyTemplates: copiedKinds})
	f.judge = f.StartJudge(mgmt)
	f.add("staging", "staging", virtual.InitialVersion)
	f.add("production", "production", virtual.InitialVersion)
	f.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {versions: [{version: v1.20.0}]}}")
	f.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: windows}, spec: {windows: [{schedule: "0 3-23/4 * * *", duration: 1h}]}}`)
	f.publishPatch()
	f.StartHub()
	if f.Run(time.Minute); f.oneIn(3, "frozen") {
		f.freezeForAWhile()
	}
	f.follow("staging", "")
	if f.shortest {
		f.follow("production", ", after: staging")
	} else {
		f.follow("production", ", after: staging, minAge: "+oneOf(f.randomFleet, "minAge", "10m", "3h"))
	}
	return f
}

func (f *healthyFleet) follow(name, rules string) {
	target := "clusterAPI: {}"
	if f.images {
		target = "clusterAPI: " + imageOrVariable
	}
	if f.climbs {
		target, rules = target+", minorUpgrade: Allow", rules+", upTo: v1.34"
	}
	soak, settings := "", oneOf(f.randomFleet, "time", "anyTime: true", "calendars: [windows]")
	if !f.shortest {
		soak = ", soakDuration: 30m"
		settings += oneOf(f.randomFleet, "recovery", "", ", recovery: Manual") + oneOf(f.randomFleet, "catch-up", "", ", catchUp: {behind: Report}")
	}
	manifest := fmt.Sprintf("{metadata: {name: %s}, spec: {target: {%s, follow: {catalog: upstream%s}}, clusters: {selector: {matchLabels: {tier: %[1]s}}}, "+
		"canaries: {names: [mgmt/shop/%[1]s]%[4]s}, %[5]s}}", name, target, rules, soak, settings)
	f.note("%s", manifest)
	f.CreateFromYAML(&fleetv1.RolloutPolicy{}, manifest)
}

func (f *healthyFleet) add(name, tier, version string) {
	c := virtual.Cluster{Name: name, Version: version, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, Labels: map[string]string{"tier": tier}}
	if f.images {
		c = f.withImageSource(c)
	} else {
		c.ImageVariable = "amiID"
	}
	f.AddCluster(mgmt, c)
	f.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
}

// addCluster adds a cluster with an old patch of the minor version that the policies end at.
func (f *healthyFleet) addCluster() {
	name := fmt.Sprint("new-", len(f.names("Cluster")))
	f.note("add cluster %s", name)
	f.add(name, "production", f.lastMinor()+".4")
}

func (f *healthyFleet) lastMinor() string {
	if f.climbs {
		return "v1.34"
	}
	return "v1.33"
}

func (f *healthyFleet) publishPatch() {
	f.patch++
	f.publishImage()
}

func (f *healthyFleet) publishImage() {
	f.builds++
	f.note("publish patch %d with image %d", f.patch, f.builds)
	virtual.Edit(f.Env, catalogName, func(c *fleetv1.VersionCatalog) {
		for _, minor := range []string{"v1.33", "v1.34"} {
			v := fmt.Sprint(minor, ".", f.patch)
			image := fmt.Sprint(v, "-", f.builds)
			f.PublishImage(image, virtual.Image{Kubelet: v})
			c.Spec.Versions = append(slices.DeleteFunc(c.Spec.Versions, func(l fleetv1.ListedVersion) bool { return l.Version == v }),
				fleetv1.ListedVersion{Version: v, Values: []fleetv1.ReleaseValue{{Name: "image", Value: image}}})
		}
	})
}

func (f *healthyFleet) freezeForAWhile() {
	f.note("freeze")
	f.command("freeze", "--all", "--for=3h")
}

func (f *healthyFleet) patched() bool {
	return !slices.ContainsFunc(f.Nodes(), func(node string) bool { return f.NodeState(node).Kubelet != fmt.Sprint(f.lastMinor(), ".", f.patch) })
}

// watchFor lets time pass, and fails as soon as the status demands or refuses anything.
func (f *healthyFleet) watchFor(d time.Duration) {
	for end := f.Clock.Now().Add(d); f.Clock.Now().Before(end); {
		f.Run(5*time.Minute + 7*time.Second)
		if len(f.judge.Violations) > 0 {
			f.violates("judge", "%s", strings.Join(f.judge.Violations, "\n"))
		}
		if items := f.required(); len(items) > 0 {
			f.violates("false alarm", "%s", items[0].What)
		}
		for _, p := range virtual.List[*fleetv1.RolloutPolicy](f.Env) {
			if p.Status.Ineligible != nil {
				f.violates("false alarm", "policy %s cannot upgrade: %q", p.Name, p.Status.Ineligible.Messages)
			}
		}
	}
}
