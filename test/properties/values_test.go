// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

// imagePipeline builds the images of a fleet whose node image is a variable.
type imagePipeline struct {
	// field is that variable; empty in other fleets.
	field string
	// copies means that most clusters have the image in their machine templates instead.
	copies bool
	imageNames
	built int
	// published are the values that each version has had, oldest first.
	published map[string][][]fleetv1.ReleaseValue
	// last is the newest Rollout.
	last string
	// corrected are the Rollouts for whose failed image the operator has published another one.
	corrected []string
}

// imageNames are the values of one shape. prefix precedes the number of a built image.
type imageNames struct{ initial, gpu, bad, prefix string }

func (n imageNames) String() string { return n.initial }

var (
	plainImages   = imageNames{virtual.InitialImage, "gpu", "never-boots", "ami-"}
	spacedImages  = imageNames{"Ubuntu 0", "Ubuntu GPU", "never-boots", "Ubuntu "}
	numericImages = imageNames{"100", "800", "900", "10"}
)

func (f *randomFleet) drawPipeline() {
	if drawn := f.oneIn(2, "images"); !f.replace || !drawn {
		return
	}
	f.pipeline = imagePipeline{field: oneOf(f, "variable", "amiID", "node.image.name", "config.a.b.c.image.name"), published: map[string][][]fleetv1.ReleaseValue{}}
	f.pipeline.copies = f.oneIn(2, "copies")
	f.pipeline.imageNames = oneOf(f, "initial image", plainImages, plainImages, spacedImages, numericImages)
	f.AddImage(mgmt, numericImages.bad, virtual.Image{NeverBoots: true})
	f.TemplateShape = virtual.ImageInField
	if f.oneIn(2, "image in a list") {
		f.TemplateShape = virtual.ImageInList
	}
	if !f.git && f.pipeline.imageNames != numericImages && f.oneIn(4, "derived") { // Others could need a confirmation.
		f.TemplateShape = virtual.ImageDerived
	}
	f.note("images %+v in templates of shape %d", f.pipeline.imageNames, f.TemplateShape)
	if f.oneIn(10, "unregistered") {
		f.note("neither the variable nor templates are registered")
		return
	}
	f.registerImages()
}

func (f *randomFleet) registerImages() {
	f.RegisterVariables(mgmt, f.pipeline.field)
	if f.pipeline.copies {
		f.RegisterTemplates(mgmt, copiedKinds...)
	}
}

func (f *randomFleet) drawVariables(c *virtual.Cluster) {
	c.Image = f.pipeline.initial
	c.Labels = map[string]string{"region": oneOf(f, "region", "north", "south")}
	if f.pipeline.copies && !f.oneIn(4, "a class beside copies") {
		f.drawInfrastructure(c)
		return
	}
	if c.Class = f.pipeline.copies || !f.oneIn(8, "no class"); !c.Class {
		return
	}
	if !f.oneIn(6, "keeps its MachinePools") { // with which it is refused
		c.MachinePools = nil
	}
	c.ImageVariable, c.IgnoresVariable = f.pipeline.field, f.oneIn(12, "the class ignores it")
	if c.IgnoresVariable && c.Image == virtual.InitialImage && f.TemplateShape != virtual.ImageDerived {
		c.RenamesTemplates = f.oneIn(2, "and renames its templates")
	}
	if pool := oneOf(f, "override", "", "", "md", "control-plane"); pool != "" {
		c.Overrides = map[string]string{pool: oneOf(f, "its value", c.Image, c.Image, f.pipeline.gpu)}
	}
}

// useVariable makes a target set the variable, mostly to a value of the release.
func (f *randomFleet) useVariable(t *fleetv1.Target) {
	const image = "${values.image}"
	v := fleetv1.ClusterVariable{Value: oneOf(f, "value", image, image, image, image+"-${pool}", image+"-${pool}", "ubuntu-${version}")}
	if f.git || f.pipeline.copies || f.pipeline.imageNames == numericImages { // as in the markers, as it is published, or as the type requires
		v.Value = image
	}
	v.Name, v.Path, _ = strings.Cut(f.pipeline.field, ".")
	t.ClusterAPI = &fleetv1.ClusterAPITarget{Variables: []fleetv1.ClusterVariable{v}}
	if !strings.Contains(v.Value, image) {
		return
	}
	if !f.git && f.pipeline.imageNames != numericImages && f.oneIn(4, "an entry for a pool") {
		v.Pool, v.Value = "md", image+"-gpu"
		t.ClusterAPI.Variables = append(t.ClusterAPI.Variables, v)
	}
	if f.pipeline.copies {
		useCopies(t.ClusterAPI)
	} else if f.pipeline.imageNames != spacedImages && f.oneIn(2, "templates") {
		t.ClusterAPI.Templates = fleetv1.MachineTemplates{ControlPlane: image, Workers: image}
	}
	if f.createCatalog(); t.Follow != nil {
		return
	}
	t.ValuesFrom = catalogName
	for _, version := range append([]string{t.Version}, t.Versions...) {
		if version != "" && !slices.Contains(f.listed(), version) {
			f.list(fleetv1.ListedVersion{Version: version})
		}
	}
}

const anyRegion = "any"

func (f *randomFleet) buildImage(region string) fleetv1.ReleaseValue {
	f.pipeline.built++
	v := fleetv1.ReleaseValue{Name: "image", Value: fmt.Sprint(f.pipeline.prefix, f.pipeline.built)}
	f.PublishImage(v.Value+"-gpu", virtual.Image{})
	f.PublishImage(strings.ReplaceAll(v.Value, " ", "-"), virtual.Image{}) // as addMissingValues spells it
	if f.AddImage(mgmt, v.Value, virtual.Image{}); f.repairs && f.pipeline.built == 1 || f.oneIn(8, "bad image") {
		v.Value = f.pipeline.bad
	}
	if region != anyRegion {
		v.Clusters = &metav1.LabelSelector{MatchLabels: map[string]string{"region": region}}
	}
	return v
}

// buildImages adds new values to the history of a version. Some lack a region, or all.
func (f *randomFleet) buildImages(version string) {
	regions := oneOf(f, "regions", []string{anyRegion}, []string{anyRegion}, []string{"north", anyRegion}, []string{"north", "south"})
	if f.oneIn(8, "missing") {
		regions = regions[:len(regions)-1]
	}
	var values []fleetv1.ReleaseValue
	for _, region := range regions {
		values = append(values, f.buildImage(region))
	}
	f.note("  images of %s: %s", version, targetText(fleetv1.Target{Values: values}))
	f.pipeline.published[version] = append(f.pipeline.published[version], values)
}

// withImages returns an entry of the catalog with the newest values of its version.
func (f *randomFleet) withImages(l fleetv1.ListedVersion) fleetv1.ListedVersion {
	if f.pipeline.field == "" {
		return l
	}
	if len(f.pipeline.published[l.Version]) == 0 {
		f.buildImages(l.Version)
	}
	history := f.pipeline.published[l.Version]
	if l.Values = history[len(history)-1]; len(l.Values) == 0 {
		l.Values = nil
	}
	return l
}

// catalogEntry returns the entry of a version, whose Version is empty if there is none.
func (f *randomFleet) catalogEntry(version string) (entry fleetv1.ListedVersion, values []fleetv1.ReleaseValue) {
	for _, c := range virtual.List[*fleetv1.VersionCatalog](f.Env) {
		if i := slices.IndexFunc(c.Spec.Versions, func(l fleetv1.ListedVersion) bool { return l.Version == version }); i >= 0 {
			entry = c.Spec.Versions[i]
		}
	}
	if len(entry.Values) > 0 {
		values = entry.Values
	}
	return entry, values
}

func (f *randomFleet) pipelineEvents() []fleetEvent {
	if f.pipeline.field == "" || len(virtual.List[*fleetv1.VersionCatalog](f.Env)) == 0 {
		return nil
	}
	versions := func() []string { // mostly that of the newest rollout
		if current := f.rollouts[f.pipeline.last].target.Version; slices.Contains(f.listed(), current) {
			return append(f.listed(), current, current, current)
		}
		return f.listed()
	}
	publish := func(version string) {
		f.RunUntil(oneOf(f, "after the rollouts", 0, 5*time.Minute, time.Hour), func() bool { return len(f.unfinished()) == 0 })
		f.note("  published")
		entry, _ := f.catalogEntry(version)
		f.list(entry)
	}
	return []fleetEvent{
		{"publish a new image", 30, f.with(versions, func(v string) { f.buildImages(v); publish(v) })},
		{"publish a new image and go back", 15, f.with(versions, func(v string) {
			_, previous := f.catalogEntry(v)
			f.buildImages(v)
			publish(v)
			f.wait()
			f.pipeline.published[v] = append(f.pipeline.published[v], previous)
			publish(v)
		})},
	}
}

// variableEvents are what cluster owners do to the variable.
func (f *randomFleet) variableEvents() []fleetEvent {
	field := f.pipeline.field
	if field == "" {
		return nil
	}
	clusters := func() []string {
		return slices.DeleteFunc(f.directClusters(), func(name string) bool { return f.Owner(mgmt, name).Variable("", field) == "" })
	}
	withPool := func(do func(o virtual.Owner, pool string)) func() {
		return f.with(clusters, func(name string) {
			o := f.Owner(mgmt, name)
			f.with(o.TopologyPools, func(pool string) { do(o, pool) })()
		})
	}
	return []fleetEvent{
		{"revert a variable", 7, f.with(clusters, func(name string) { f.Owner(mgmt, name).SetVariable("", field, f.pipeline.initial) })},
		{"install a hotfix", 7, f.with(clusters, func(name string) { f.Owner(mgmt, name).InstallImage("hotfix") })},
		{"take a release back for a while", 7, f.with(clusters, func(name string) {
			succeeded := f.successes
			f.RunUntil(time.Hour, func() bool { return f.successes > succeeded })
			f.Run(5 * time.Minute)
			group := f.Owner(mgmt, name)
			released := group.Variable("", field)
			group.SetVariable("", field, f.pipeline.initial)
			f.Run(oneOf(f, "until the return", time.Minute, 30*time.Minute, longestSoak+time.Hour))
			group.SetVariable("", field, released)
		})},
		{"add an override", 7, withPool(func(o virtual.Owner, pool string) {
			o.SetVariable(pool, field, oneOf(f, "value", f.pipeline.initial, f.pipeline.gpu, o.Variable("", field)))
			f.note("  %s", o.Variable(pool, field))
		})},
		{"remove an override", 2, withPool(virtual.Owner.RemoveOverrides)},
	}
}

// addMissingValues completes the commands that status lists for missing values with a new image, and runs them.
func (f *randomFleet) addMissingValues() {
	if f.pipeline.field == "" {
		return
	}
	var added []string
	for step, found := f.missingValue(); found; step, found = f.missingValue() {
		version := step.Args[1]
		if slices.Contains(added, version) {
			f.violates("dead end", "%s has no effect", step.Command("", ""))
		}
		added = append(added, version)
		if mayNeedSelector(step) {
			f.replacedImages[version] = true
		}
		f.runCommand(strings.Replace(step.Command("", ""), "…", strings.ReplaceAll(f.buildImage(anyRegion).Value, " ", "-"), 1))
		entry, values := f.catalogEntry(version)
		f.stops.catalog.record(nil, []fleetv1.ListedVersion{entry}, f.Clock.Now())
		f.pipeline.published[version] = append(f.pipeline.published[version], values)
		f.Run(time.Minute)
	}
}

func (f *randomFleet) missingValue() (advice.Step, bool) {
	for _, item := range f.required() {
		if len(item.Steps) == 0 || !addsValue(item.Steps[0]) {
			continue
		}
		// If one image does not fit all clusters, the operator continues with the other steps.
		if step := item.Steps[0]; !mayNeedSelector(step) || !f.replacedImages[step.Args[1]] {
			return step, true
		}
	}
	return advice.Step{}, false
}

// isCorrection reports whether a step replaces an image that has failed.
func isCorrection(step advice.Step) bool { return strings.Contains(step.When, "publish a corrected") }

// addsValue is false for a correction, and for the first release of a minor version, which only the user can name.
func addsValue(step advice.Step) bool {
	return step.Verb == "catalog add" && !isCorrection(step) && !strings.HasSuffix(step.Args[1], "…")
}

// judgeCopy requires that a new Rollout has the values of the catalog, and that they never change.
func (f *randomFleet) judgeCopy(ro *fleetv1.Rollout, created bool) {
	want := f.rollouts[ro.Name].target.Values
	if created {
		if !ro.IsRollback() {
			f.pipeline.last = ro.Name
		}
		if strings.Contains(targetText(ro.Spec.Target), "${values.") {
			_, want = f.catalogEntry(ro.Spec.Target.Version)
		}
	}
	if !reflect.DeepEqual(want, ro.Spec.Target.Values) {
		f.lies = append(f.lies, fmt.Sprintf("rollout %s has the values %v instead of %v", ro.Name, ro.Spec.Target.Values, want))
	}
}

// checkNewestImage requires that the only policy does not rest after a success if the catalog has other images for that version.
func (f *randomFleet) checkNewestImage() {
	policies := virtual.List[*fleetv1.RolloutPolicy](f.Env)
	succeeded := slices.ContainsFunc(virtual.List[*fleetv1.Rollout](f.Env), func(ro *fleetv1.Rollout) bool {
		return ro.Name == f.pipeline.last && ro.Status.Phase == fleetv1.RolloutSucceeded && len(policies) == 1 && ro.Spec.Policy.UID == policies[0].UID
	})
	last := f.rollouts[f.pipeline.last]
	entry, values := f.catalogEntry(last.target.Version)
	if !succeeded || !reflect.DeepEqual(last.declared, policies[0].Spec.Target) || entry.Blocked || len(f.stops.catalog.inherited[entry.Version]) > 0 ||
		len(last.target.Values) == 0 || reflect.DeepEqual(values, last.target.Values) {
		return
	}
	last.target.Values = values
	if clusters := f.clusters(); len(clusters) > 0 && !slices.ContainsFunc(clusters, func(name string) bool {
		return f.Obstacle(mgmt, name, last.target) != "" || len(f.NotAtTarget(mgmt, name, last.target)) == 0
	}) {
		f.violates("needless stop", "no rollout installs %s", targetText(last.target))
	}
}

func mayNeedSelector(step advice.Step) bool { return strings.Contains(step.When, "with -l") }
