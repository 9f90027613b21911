// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	viewstatus "github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/test/virtual"
)

// route is how a build reaches the machines.
type route string

const (
	viaVariable route = "variables"
	viaCopies   route = "copied templates"
	viaGit      route = "Git values"
	viaSnap     route = "in place"
)

// leakTime is how long the build "leaks" runs until it breaks the application.
const leakTime = 8 * time.Hour

// routedFleet has the canary eu1, which soaks for half an hour, and other clusters with the checks and the recovery of a draft. The build
// "crashes" breaks the application as soon as one node runs it, and "leaks" after leakTime. "bad" does not boot, and "missing" gets no
// instance.
type routedFleet struct {
	*fixture
	route    route
	clusters []string
	// builds has the names of snap revisions, and of the first image.
	builds map[string]string
	// leaksSince and down are by cluster. The latter is a fault that no build has caused.
	leaksSince map[string]time.Time
	down       map[string]bool
	// got has "<cluster> <build>" for each build that a machine has had.
	got map[string]bool
}

func newRoutedFleet(t *testing.T, r route, names ...string) *routedFleet {
	t.Helper()
	f := &routedFleet{
		route: r, clusters: names, builds: map[string]string{firstImage: initial},
		leaksSince: map[string]time.Time{}, down: map[string]bool{}, got: map[string]bool{},
	}
	var clusters []virtual.Cluster
	for _, name := range names {
		c := map[route]virtual.Cluster{
			viaVariable: regional(name), viaCopies: onVSphere(name), viaGit: inGit(name, false),
			viaSnap: {Name: name, Version: virtual.InitialVersion, ControlPlane: 1, Snap: &virtual.Snap{Held: true}},
		}[r]
		c.Pools = []int{1}
		clusters = append(clusters, c)
	}
	f.fixture = newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}, CopyTemplates: []string{vsphereKind}, CompleteK8sdUpgrades: true}, clusters...)
	f.Git.SyncDelay = time.Minute
	for _, name := range names {
		f.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
	}
	for _, image := range []string{"a", "b", "crashes", "leaks"} {
		f.PublishImage(image, virtual.Image{})
	}
	f.AddImage(mgmt, "missing", virtual.Image{NoInstance: true})
	f.Create(&fleetv1.Check{Name: "workloads", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}})
	f.apply(f.followCatalog(), rollsBackPatches, func(s *fleetv1.RolloutPolicySpec) {
		s.Canaries.SoakDuration = minutes(30)
		s.Checks = []fleetv1.PolicyCheck{{Name: "workloads", At: fleetv1.AfterCluster}, {Name: "workloads", At: fleetv1.Soak}}
	})
	f.inspect()
	return f
}

// followCatalog creates the catalog, and returns the target that follows it.
func (f *routedFleet) followCatalog() fleetv1.Target {
	spec := fleetv1.RolloutPolicySpec{Target: fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream"}}}
	switch f.route {
	case viaVariable:
		imageFromValue(&spec)
	case viaCopies:
		spec.Target.ClusterAPI = &fleetv1.ClusterAPITarget{Images: []fleetv1.TemplateImage{{Value: "${values.image}"}}}
	case viaGit:
		spec.Target.ClusterAPI = &fleetv1.ClusterAPITarget{Values: []string{"image"}}
	case viaSnap:
		spec.Target.Channel = new("${minor}-classic/stable")
		spec.Target.SnapsHeld = true
		spec.Target.Follow.Revisions = new(true)
		f.Create(&fleetv1.VersionCatalog{
			Name: "upstream", Spec: fleetv1.VersionCatalogSpec{Source: fleetv1.SourceSnap, URL: f.ServeSnapStore(f.t)},
		})
		f.builds[f.NodeState("eu1-cp-1").Revision] = initial
		return spec.Target
	}
	f.publish()
	return spec.Target
}

// offer publishes a build of a version.
func (f *routedFleet) offer(version, build string) {
	if f.route != viaSnap {
		f.setValues(version, build)
		return
	}
	for _, revision := range f.PublishSnap(version).Revisions {
		f.builds[revision] = build
	}
}

// rebuild publishes a build of the version that the clusters have at first.
func (f *routedFleet) rebuild(build string) { f.offer(virtual.InitialVersion, build) }

func (f *routedFleet) buildsOf(cluster string) (all []string) {
	for _, node := range f.Nodes() {
		build := f.Node(node).Image
		if f.route == viaSnap {
			build = f.NodeState(node).Revision
		}
		if name, found := f.builds[build]; found {
			build = name
		}
		if strings.HasPrefix(node, cluster+"-") {
			all = append(all, build)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// inspect derives the state of the applications from the nodes, once a minute.
func (f *routedFleet) inspect() {
	f.After(time.Minute, f.inspect)
	for _, cluster := range f.clusters {
		builds, state := f.buildsOf(cluster), virtual.WorkloadsAvailable
		for _, build := range builds {
			f.got[cluster+" "+build] = true
		}
		if !slices.Contains(builds, "leaks") {
			f.leaksSince[cluster] = f.Clock.Now()
		}
		if f.down[cluster] || slices.Contains(builds, "crashes") || f.Clock.Since(f.leaksSince[cluster]) >= leakTime {
			state = virtual.WorkloadsBroken
		}
		if f.Workloads(mgmt, cluster) != state {
			f.SetWorkloads(mgmt, cluster, state)
		}
	}
}

// stage moves some clusters to a policy that the others follow.
func (f *routedFleet) stage(clusters ...string) {
	staging := &fleetv1.RolloutPolicy{Name: "staging", Spec: *f.policy(policyName).Spec.DeepCopy()}
	var staged, others []string
	for _, name := range f.clusters {
		if slices.Contains(clusters, name) {
			staged = append(staged, path(name))
		} else {
			others = append(others, path(name))
		}
	}
	staging.Spec.Clusters = fleetv1.ClusterSelection{Names: staged}
	staging.Spec.Canaries.Names = staged[:1]
	f.Create(staging)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Target.Follow.After = staging.Name
		s.Clusters = fleetv1.ClusterSelection{Names: others}
	})
}

// stopMidway starts a Freeze that lasts for leakTime, as soon as the first machine of a cluster has a build.
func (f *routedFleet) stopMidway(cluster, build string) {
	f.t.Helper()
	if !f.RunUntil(4*time.Hour, func() bool { return slices.Contains(f.buildsOf(cluster), build) }) {
		f.t.Fatalf("%s does not get %s:\n%s", cluster, build, f.status())
	}
	f.Create(&fleetv1.Freeze{Name: "midway", Spec: fleetv1.FreezeSpec{
		Scope: fleetv1.FreezeScope{All: new(true)}, By: f.User, Reason: "test", Until: &metav1.Time{Time: f.Clock.Now().Add(leakTime)},
	}})
}

// wantBuilds lets time pass, and compares the builds of each cluster.
func (f *routedFleet) wantBuilds(after time.Duration, want ...string) {
	f.t.Helper()
	f.Run(after)
	var got []string
	for _, cluster := range f.clusters {
		got = append(got, strings.Join(f.buildsOf(cluster), "+"))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		f.t.Fatalf("builds (-want +got):\n%s\n%s", diff, f.status())
	}
}

// wantNoMachine fails if a machine is created within some time.
func (f *routedFleet) wantNoMachine(within time.Duration) {
	f.t.Helper()
	known := len(f.Created)
	if f.Run(within); len(f.Created) > known {
		f.t.Fatalf("%q were created:\n%s", f.Created[known:], f.status())
	}
}

// status returns the output of windlass status, and then that of status --all.
func (f *fixture) status() string {
	f.t.Helper()
	state, err := hubstate.Read(f.t.Context(), f.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	if err != nil {
		f.t.Fatal(err)
	}
	fleet := viewstatus.Of(state, f.Clock.Now())
	r, err := show.ReportFrom(fleet, "")
	if err != nil {
		f.t.Fatal(err)
	}
	r.AddNextUpgrades(fleet)
	var out strings.Builder
	if err := errors.Join(r.Text(&out, false), r.Text(&out, true)); err != nil {
		f.t.Fatal(err)
	}
	return out.String()
}

// wantStatus matches that output without its line breaks. A pattern that starts with "!" must not match.
func (f *fixture) wantStatus(patterns ...string) {
	f.t.Helper()
	status := f.status()
	f.t.Log(status)
	for _, pattern := range patterns {
		expression, negated := strings.CutPrefix(pattern, "!")
		if regexp.MustCompile(expression).MatchString(strings.Join(strings.Fields(status), " ")) == negated {
			f.t.Fatalf("that status does not fit %q", pattern)
		}
	}
}
