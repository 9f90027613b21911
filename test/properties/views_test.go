// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/metrics"
	"github.com/windlass-dev/windlass/test/virtual"
)

// viewedFleet has one policy that follows a catalog, and the test's own record of the release that its nodes should have.
type viewedFleet struct {
	*randomFleet

	// good is the newest release that is neither blocked nor bad. Its image is empty in place.
	good viewedRelease
	// published counts the releases, and patch is that of the newest one.
	published, patch int
	// installed means that a rollout has installed good, and failed that a later release has failed without being blocked.
	installed, failed bool
}

type viewedRelease struct{ version, image string }

// TestAllViewsAgreeOnWhoIsBehind compares each view with the nodes after good, blocked and rolled back releases.
func TestAllViewsAgreeOnWhoIsBehind(t *testing.T) {
	t.Parallel()
	checkProperty(t, "views", 4)
}

func checkViewedFleet(t *testCase) {
	f := newViewedFleet(t)
	for range oneOf(f.randomFleet, "releases", 0, 1, 1, 2, 2, 3) {
		events := []func(){f.publishGood, f.publishBlocked}
		if f.replace && f.installed {
			events = append(events, f.publishUnbootable, f.publishUnbootable)
		}
		oneOf(f.randomFleet, "release", events...)()
	}
	f.checkViews()
	oneOf(f.randomFleet, "event", f.addLateCluster, f.addLateCluster, f.breakNode, f.scalePool)()
	f.checkViews()
}

func newViewedFleet(t *testCase) *viewedFleet {
	f := &viewedFleet{randomFleet: &randomFleet{Env: t.newEnv(), t: t}, patch: 4, good: viewedRelease{version: virtual.InitialVersion}}
	f.replace = !f.oneIn(3, "in place")
	f.BootTime = 20 * time.Second
	f.DrainTime = 5 * time.Second
	f.RefreshTime = time.Minute
	f.Releases = map[string]string{}
	f.AddManagementCluster(mgmt, virtual.ManagementCluster{Variables: []string{"amiID"}, CopyTemplates: copiedKinds})
	f.add("canary")
	f.add("other")
	retention := oneOf(f.randomFleet, "retention", "keepValuesFor: 0s, ", "")
	f.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {"+retention+"versions: [{version: "+virtual.InitialVersion+"}]}}")
	target := `target: {follow: {catalog: upstream}, channel: "${version}/stable"}`
	if f.replace {
		target = "target: {follow: {catalog: upstream}, clusterAPI: " + imageOrVariable + "}"
	}
	if !f.oneIn(2, "default settings") {
		target += ", rollback: Images, checkWorkloads: false, announce: false, catchUp: {behind: Report}"
	}
	f.note("%s%s", retention, target)
	f.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: k8s}, spec: {clusters: {all: true}, anyTime: true, `+target+`,
		upgrade: {machine: {timeout: 10m}}, canaries: {names: [mgmt/shop/canary], soakDuration: 1m}}}`)
	f.StartHub()
	f.Run(2 * time.Minute)
	return f
}

func (f *viewedFleet) add(name string) {
	c := virtual.Cluster{Name: name, Version: virtual.InitialVersion, ControlPlane: 3, Pools: []int{1}}
	if f.replace {
		c.Kind = virtual.Kubeadm
		c.ControlPlane = 1
		c = f.withImageSource(c)
	}
	f.AddCluster(mgmt, c)
	f.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
}

// publish adds a patch or an image to the catalog.
func (f *viewedFleet) publish(newPatch bool, image virtual.Image) viewedRelease {
	f.published++
	r := viewedRelease{version: f.good.version}
	if newPatch {
		f.patch++
		r.version = fmt.Sprint("v1.33.", f.patch)
	}
	args := []string{"catalog", "add", catalogName, r.version}
	if f.replace {
		r.image = fmt.Sprint("ami-", f.published)
		f.AddImage(mgmt, r.image, image)
		args = append(args, "--value", "image="+r.image)
	}
	f.Releases["channel="+r.version+"/stable"] = r.version
	f.run(args...)
	return r
}

func (f *viewedFleet) publishGood() {
	skippedPatch := f.good.version != fmt.Sprint("v1.33.", f.patch)
	f.good = f.publish(!f.replace || skippedPatch || f.oneIn(2, "a patch"), virtual.Image{})
	f.Run(45 * time.Minute)
	f.installed = true
	f.failed = false
	if lacking := f.lackingNodes(); len(lacking) > 0 {
		f.violates("dead end", "%v lack %v", lacking, f.good)
	}
}

func (f *viewedFleet) publishBlocked() {
	r := f.publish(!f.replace || f.oneIn(2, "a patch"), virtual.Image{})
	args := []string{"catalog", "block", catalogName, r.version}
	if f.replace {
		args = append(args, "--value", "image="+r.image)
	}
	f.run(args...)
	f.Run(2 * time.Minute)
}

// publishUnbootable keeps the version, because only an image is rolled back.
func (f *viewedFleet) publishUnbootable() {
	f.publish(false, virtual.Image{NeverBoots: true})
	f.Run(75 * time.Minute)
	f.failed = true
}

func (f *viewedFleet) addLateCluster() {
	f.note("add a cluster")
	f.add("late")
	f.Run(2 * time.Minute)
}

func (f *viewedFleet) breakNode() {
	node := oneOf(f.randomFleet, "node", f.Nodes()...)
	f.note("%s is not ready", node)
	f.EditNode(node, func(n *virtual.Node) { n.NotReady = true })
	f.Run(2 * time.Minute)
}

// scalePool stops while the new machine boots.
func (f *viewedFleet) scalePool() {
	f.note("scale a pool")
	f.BootTime = 5 * time.Minute
	f.Owner(mgmt, "other").ScalePool("MachineDeployment", f.pools("other", "MachineDeployment")[0], 2)
	f.Run(2 * time.Minute)
}

// lackingNodes returns the clusters with a running node that lacks the good release.
func (f *viewedFleet) lackingNodes() (names []string) {
	for _, node := range f.Nodes() {
		kubelet := f.NodeState(node).Kubelet
		name, _, _ := strings.Cut(node, "-")
		oldImage := f.good.image != "" && f.Node(node).Image != f.good.image
		if kubelet != "" && (kubelet != f.good.version || oldImage) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func (f *viewedFleet) run(args ...string) string {
	f.note("windlass %s", strings.Join(args, " "))
	out, code := f.windlass(args...)
	if code == 1 && args[0] != "plan" { // which fails if no release can start
		f.t.Fatal(out)
	}
	return out
}

// decoded returns the JSON output of a command.
func decoded[T show.Report | forecast.SeriesSummary | versionsOutput](f *viewedFleet, args ...string) (result T) {
	out := f.run(append(args, "-o", "json")...)
	if err := json.NewDecoder(strings.NewReader(out[max(0, strings.Index(out, "{")):])).Decode(&result); err != nil {
		f.t.Fatal(err, out)
	}
	return result
}

type versionsOutput struct {
	Versions []struct {
		Clusters      []string
		PatchesBehind int
		Images        []struct {
			Old      bool
			Clusters []string
		}
	}
	Lags []struct{ Clusters []string }
}

func (f *viewedFleet) checkViews() {
	lacking := f.lackingNodes()
	expect := func(view string, want, got []string) {
		for i := range got {
			got[i] = strings.TrimPrefix(got[i], "mgmt/shop/")
		}
		slices.Sort(got)
		if diff := cmp.Diff(want, slices.Compact(got), cmpopts.EquateEmpty()); diff != "" {
			f.violates("disagreement", "behind %v (-nodes +%s):\n%s\n%s", f.good, view, diff, f.run("versions"))
		}
	}
	behind, lagging := f.behindInVersions()
	expect("versions", lacking, behind)
	unpatched := lacking
	if f.failed { // A cluster counts as behind until a correction is installed, or the release is blocked.
		unpatched = f.clusters()
	}
	expect("dashboard", unpatched, f.behindInDashboard())
	expect("patch lag", unpatched, lagging)
	expect("status", lacking, decoded[show.Report](f, "status").Policies[0].BehindClusters)
	expect("explain", lacking, slices.DeleteFunc(f.clusters(), func(name string) bool {
		out := f.run("explain", name)
		catchesUp := strings.Contains(out, "Next upgrade: "+f.good.version+" at ")
		return !catchesUp && !strings.Contains(out, "It lacks the target") && !strings.Contains(out, "Policy k8s has not started")
	}))
	expect("plan", nil, f.plannedBeyond(lacking))

	got := f.gauges()
	want := map[string]bool{"windlass_clusters_behind_since_timestamp_seconds": len(lagging) > 0}
	want["windlass_version_patches_behind"] = len(lacking) > 0 && f.good.version != virtual.InitialVersion
	for name, positive := range want {
		if got[name] > 0 != positive {
			f.violates("disagreement", "%s is %v, and %v are behind", name, got[name], lacking)
		}
	}
	if count := got["windlass_clusters_behind"]; int(count) != len(unpatched) {
		f.violates("disagreement", "windlass_clusters_behind is %v for %v", count, unpatched)
	}
}

func (f *viewedFleet) behindInVersions() (behind, lagging []string) {
	out := decoded[versionsOutput](f, "versions")
	for _, v := range out.Versions {
		if v.PatchesBehind > 0 {
			behind = append(behind, v.Clusters...)
		}
		for _, image := range v.Images {
			if image.Old {
				behind = append(behind, image.Clusters...)
			}
		}
	}
	for _, lag := range out.Lags {
		lagging = append(lagging, lag.Clusters...)
	}
	return behind, lagging
}

func (f *viewedFleet) behindInDashboard() (names []string) {
	f.during("windlass board --port=0", func(first string) {
		address, token, _ := strings.Cut(strings.Fields(first)[1], "/?")
		response, err := http.Get(address + "/clusters?patch=behind&" + token)
		if err != nil {
			f.t.Fatal(first, err)
		}
		page, err := io.ReadAll(response.Body)
		if closeErr := response.Body.Close(); err != nil || closeErr != nil || response.StatusCode != http.StatusOK {
			f.t.Fatal(response.Status, err, closeErr)
		}
		names = slices.DeleteFunc(f.clusters(), func(name string) bool { return !strings.Contains(string(page), "/</span>"+name+"</a>") })
	})
	return names
}

// plannedBeyond returns the clusters that plan expects to be upgraded, although they are not among some.
func (f *viewedFleet) plannedBeyond(lacking []string) (paths []string) {
	plan := decoded[forecast.SeriesSummary](f, "plan", "k8s")
	if waiting := strings.Join(plan.Waiting, "\n"); strings.Contains(waiting, ": "+f.good.version+" is blocked") {
		f.violates("disagreement", "plan calls the running version blocked: %s", waiting)
	}
	for _, step := range plan.Steps {
		if step.Phase == string(fleetv1.RolloutHalted) { // It keeps its plan, but upgrades no further cluster.
			continue
		}
		for _, wave := range step.Plan.Waves {
			for _, c := range wave.Clusters {
				paths = append(paths, c.Path)
			}
		}
	}
	return slices.DeleteFunc(paths, func(path string) bool { return slices.Contains(lacking, strings.TrimPrefix(path, "mgmt/shop/")) })
}

// gauges returns the sum of each gauge of the hub.
func (f *viewedFleet) gauges() map[string]float64 {
	elected, registry, sums := make(chan struct{}), prometheus.NewRegistry(), map[string]float64{}
	close(elected)
	registry.MustRegister(&metrics.Collector{Hub: f.Operator(), Elected: elected, Clock: f.Clock})
	families, err := registry.Gather()
	if err != nil {
		f.t.Fatal(err)
	}
	for _, family := range families {
		for _, m := range family.GetMetric() {
			sums[family.GetName()] += m.GetGauge().GetValue()
		}
	}
	return sums
}
