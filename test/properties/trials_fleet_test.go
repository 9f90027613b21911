// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// The name of an image starts with its quality.
const (
	goodImage       = "good"
	unbootableImage = "never-boots"
	breakingImage   = "breaks-application"
)

// trialFleet has three to five small clusters in two regions and minor versions, and one policy that follows their images.
type trialFleet struct {
	*randomFleet

	members   []*trialCluster
	automatic bool
	rollsBack bool
	// checksApplication means that the canaries have a check that finds a broken application.
	checksApplication bool
	// soak is that of the canaries, and of each trial.
	soak time.Duration
	// releases has the newest one of each minor version.
	releases map[string]*trialRelease
	images   []*trialImage
	// abandoned means that the operator has given up a cluster or a rollout.
	abandoned bool
}

type trialCluster struct {
	name, minor, region, wave string
	// unavailable means that it is paused or held by its owner, or that no check can reach it.
	unavailable bool
	// interrupted means that this has happened during its upgrade, or during the soak for which others wait.
	interrupted bool
	// stopped means that the operator has skipped it, or has ended a rollout.
	stopped bool
}

func (c *trialCluster) String() string { return c.name }

type trialRelease struct {
	patch int
	// images are by region.
	images map[string]string
}

type trialImage struct {
	name string
	// booted means that a node has had it, also in a canary.
	booted bool
}

func newTrialFleet(t *testCase) *trialFleet {
	f := &trialFleet{randomFleet: &randomFleet{Env: t.newEnv(), t: t}, releases: map[string]*trialRelease{}}
	f.BootTime = 20 * time.Second
	f.DrainTime = 5 * time.Second
	f.AddManagementCluster(mgmt, virtual.ManagementCluster{Variables: []string{"amiID"}, CopyTemplates: copiedKinds})
	f.judge = f.StartJudge(mgmt)
	waves := []string{"canaries", oneOf(f.randomFleet, "wave", "early", "rest"), "rest"}
	for range oneOf(f.randomFleet, "more clusters", 0, 0, 1, 2) {
		waves = append(waves, oneOf(f.randomFleet, "wave", "canaries", "early", "rest"))
	}
	f.jobTime = oneOf(f.randomFleet, "a Job takes", time.Minute, time.Minute, 8*time.Minute)
	mixed := f.oneIn(3, "two minor versions")
	for i, wave := range waves {
		c := &trialCluster{name: fmt.Sprint(wave, i), minor: "v1.33", region: oneOf(f.randomFleet, "region", "north", "south"), wave: wave}
		if mixed && (i == 0 || f.oneIn(4, "newer")) {
			c.minor = "v1.34"
		}
		f.add(c)
	}
	f.OnChange = f.observeMachine
	f.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {versions: [{version: v1.20.0}]}}")
	f.drawPolicy()
	f.StartHub()
	f.Run(time.Minute)
	return f
}

func (f *trialFleet) add(c *trialCluster) {
	f.note("cluster %s on %s in %s", c.name, c.minor, c.region)
	f.members = append(f.members, c)
	f.releases[c.minor] = &trialRelease{patch: 4, images: map[string]string{}}
	f.AddCluster(mgmt, f.withImageSource(virtual.Cluster{
		Name: c.name, Version: c.minor + ".4", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1},
		Labels: map[string]string{"region": c.region, "wave": c.wave},
	}))
	f.SetWorkloads(mgmt, c.name, virtual.WorkloadsAvailable)
	f.SetJobTime(mgmt, c.name, f.jobTime)
	if f.oneIn(2, "a MachineHealthCheck") {
		f.note("  it has a MachineHealthCheck")
		f.AddHealthCheck(mgmt, c.name)
	}
}

func (f *trialFleet) drawPolicy() {
	// These are the effects of the defaults.
	f.automatic = true
	f.rollsBack = true
	f.checksApplication = true
	f.soak = longestSoak
	var settings, canaries string
	if !f.oneIn(4, "the shortest policy") {
		settings, canaries = f.drawSettings()
	}
	manifest := fmt.Sprintf(`{metadata: {name: k8s}, spec: {clusters: {all: true}, anyTime: true,
		target: {follow: {catalog: upstream}, clusterAPI: `+imageOrVariable+`}, upgrade: {machine: {timeout: 10m}},
		canaries: {selector: {matchLabels: {wave: canaries}}%s}%s}}`, canaries, settings)
	f.note("%s", manifest)
	f.CreateFromYAML(&fleetv1.RolloutPolicy{}, manifest)
}

// drawSettings returns further fields of the policy and of its canaries, each after a comma.
func (f *trialFleet) drawSettings() (settings, canaries string) {
	f.automatic = !f.oneIn(3, "manual recovery")
	f.rollsBack = f.automatic && f.oneIn(2, "rollback")
	switch {
	case !f.automatic:
		settings = ", recovery: Manual"
	case !f.rollsBack:
		settings = ", rollback: Never"
	case f.oneIn(2, "only images"):
		settings = ", rollback: Images"
	}
	if f.relaxes("check") {
		settings += ", checkWorkloads: false"
		f.checksApplication = false
	}
	approval := func() string {
		return oneOf(f.randomFleet, "approval", "", "", "", ", approval: {count: 1}", ", approval: {count: 2}")
	}
	wave := func() string {
		return oneOf(f.randomFleet, "soak", "", "", ", soakDuration: 3m") + approval() +
			oneOf(f.randomFleet, "limits", "", ", maxConcurrency: 3", ", maxConcurrency: 3, maxFailures: 2")
	}
	settings += fmt.Sprintf(`, change: {requestedBy: jane},
		waves: [{name: early, selector: {matchLabels: {wave: early}}%s}, {name: rest, rest: true%s}],
		checks: [%s]`, wave(), wave(), strings.Join(f.drawWaveChecks(), ", "))
	f.soak = oneOf(f.randomFleet, "soak of the canaries", 0, 6*time.Minute, 6*time.Minute)
	return settings, ", soakDuration: " + f.soak.String() + approval()
}

// drawWaveChecks returns at least one entry of spec.checks. Each has a Check of its own, so that no result stands for another.
func (f *trialFleet) drawWaveChecks() (entries []string) {
	add := func(at fleetv1.CheckPoint, waves string) {
		name := fmt.Sprint("check-", len(entries))
		spec := "builtin: Webhooks" // It lets a cluster with a broken application get its repair.
		if at == fleetv1.AfterCluster || at == fleetv1.Soak {
			spec = oneOf(f.randomFleet, "check", "builtin: Workloads", "builtin: Workloads", "job: {cronJob: "+virtual.CronJob+"}")
			f.checksApplication = f.checksApplication || strings.Contains(waves, "canaries")
		}
		f.note("%s has %s", name, spec)
		f.CreateFromYAML(&fleetv1.Check{}, fmt.Sprintf("{metadata: {name: %s}, spec: {%s, timeout: %s}}", name, spec, f.jobTime+2*time.Minute))
		entries = append(entries, fmt.Sprintf("{name: %s, at: %s, waves: [%s]}", name, at, waves))
	}
	add(oneOf(f.randomFleet, "check of the canaries", fleetv1.Soak, fleetv1.Soak, fleetv1.AfterCluster, fleetv1.BeforeCluster), "canaries")
	for _, at := range []fleetv1.CheckPoint{fleetv1.BeforeWave, fleetv1.BeforeCluster, fleetv1.AfterCluster, fleetv1.Soak, fleetv1.Finally} {
		if f.oneIn(3, string(at)) {
			add(at, oneOf(f.randomFleet, "waves", "canaries", "early", "rest", "early, rest", "canaries, early, rest"))
		}
	}
	return entries
}

// observeMachine records where each image runs, and breaks the application of a cluster while a node has an image that does so.
func (f *trialFleet) observeMachine(before, after client.Object) {
	if before != nil && after != nil {
		return
	}
	f.After(0, func() {
		for _, c := range f.members {
			f.syncApplication(c)
			own := f.imagesIn(c)
			for _, image := range f.images {
				image.booted = image.booted || slices.Contains(own, image.name)
			}
		}
	})
}

func (f *trialFleet) syncApplication(c *trialCluster) {
	want := virtual.WorkloadsAvailable
	if slices.ContainsFunc(f.imagesIn(c), func(image string) bool { return strings.HasPrefix(image, breakingImage) }) {
		want = virtual.WorkloadsBroken
	}
	current := f.Workloads(mgmt, c.name)
	if disconnected := c.unavailable && current == virtual.WorkloadsUnreachable; !disconnected && current != want {
		f.SetWorkloads(mgmt, c.name, want)
	}
}

// imagesIn returns the distinct images of the nodes of a cluster.
func (f *trialFleet) imagesIn(c *trialCluster) (images []string) {
	for _, node := range f.Nodes() {
		if image := f.Node(node).Image; strings.HasPrefix(node, c.name+"-") && !slices.Contains(images, image) {
			images = append(images, image)
		}
	}
	return images
}

func (f *trialFleet) build(qualities ...string) string {
	quality := oneOf(f.randomFleet, "quality", qualities...)
	name := fmt.Sprint(quality, "-", len(f.images))
	f.AddImage(mgmt, name, virtual.Image{NeverBoots: quality == unbootableImage})
	f.images = append(f.images, &trialImage{name: name})
	return name
}

// drawRelease publishes one image for both regions or one for each, with or without a new patch.
func (f *trialFleet) drawRelease(minor string, qualities ...string) {
	r := f.releases[minor]
	// A control plane that is stuck on an image needs a corrected image of the same version.
	mayBeStuck := slices.ContainsFunc(f.images, func(image *trialImage) bool { return strings.HasPrefix(image.name, unbootableImage) })
	if !mayBeStuck && f.oneIn(2, "a patch") {
		r.patch++
	}
	r.images["north"] = f.build(qualities...)
	r.images["south"] = r.images["north"]
	if f.oneIn(2, "regional") {
		r.images["south"] = f.build(qualities...)
	}
	f.publishRelease(minor)
}

func (f *trialFleet) publishRelease(minor string) {
	r := f.releases[minor]
	entry := fleetv1.ListedVersion{Version: fmt.Sprint(minor, ".", r.patch), Values: []fleetv1.ReleaseValue{
		{Name: "image", Value: r.images["north"], Clusters: &metav1.LabelSelector{MatchLabels: map[string]string{"region": "north"}}},
		{Name: "image", Value: r.images["south"]},
	}}
	f.note("publish %s with %v", entry.Version, r.images)
	virtual.Edit(f.Env, catalogName, func(c *fleetv1.VersionCatalog) {
		c.Spec.Versions = slices.DeleteFunc(c.Spec.Versions, func(l fleetv1.ListedVersion) bool { return l.Version == entry.Version })
		c.Spec.Versions = append(c.Spec.Versions, entry)
	})
}

const ownerHold = "fleet.windlass.dev/hold"

func (f *trialFleet) makeUnavailable(c *trialCluster) {
	c.unavailable = true
	_, c.interrupted = f.Object(mgmt, "Cluster", c.name).GetAnnotations()["fleet.windlass.dev/claim"]
	how := oneOf(f.randomFleet, "how", "pause", "pause", "hold", "disconnect")
	f.note("%s %s", how, c.name)
	switch how {
	case "pause":
		c.interrupted = c.interrupted || f.isSoakingFirst(c)
		f.Owner(mgmt, c.name).SetPaused(true)
	case "hold":
		f.Annotate(mgmt, "Cluster", c.name, map[string]string{ownerHold: "sale"})
	case "disconnect":
		f.SetWorkloads(mgmt, c.name, virtual.WorkloadsUnreachable)
	}
	f.Run(time.Minute)
}

// isSoakingFirst reports whether a canary or a trial is in its soak. If its owner pauses it, the hub waits a day for its result
// (docs/reference/recovery-rules.md).
func (f *trialFleet) isSoakingFirst(c *trialCluster) bool {
	return slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), func(cu *fleetv1.ClusterUpgrade) bool {
		wentFirst := cu.Spec.Cluster.Name == c.name && (cu.Spec.Canary || cu.Spec.Trial)
		return wentFirst && cu.Status.Phase == fleetv1.UpgradeSucceeded && f.Clock.Since(cu.Status.EndedAt.Time) < f.soak
	})
}

func (f *trialFleet) makeAvailable(c *trialCluster) {
	f.note("%s is available again", c.name)
	c.unavailable = false
	f.Owner(mgmt, c.name).SetPaused(false)
	f.Annotate(mgmt, "Cluster", c.name, nil, ownerHold)
	f.syncApplication(c)
	f.Run(time.Minute)
}
