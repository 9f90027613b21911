// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	failedKey   = "windlass.dev/failed-artifacts"
	badArtifact = virtual.InitialVersion + " with image=bad"
	// halfBadCopy is halfBad for a cluster of copiedFleet.
	halfBadCopy = "bad+" + firstImage
)

func lose[P client.Object](e *virtual.Env) {
	for _, o := range virtual.List[P](e) {
		virtual.Edit(e, o.GetName(), func(o P) { o.SetFinalizers(nil) })
		e.Delete(o)
	}
}

// restoreHub loses the hub for an hour, and follows the runbook. The backup has the specs of the catalog and the policies. The images that
// were published after it are added in order.
func (f *fixture) restoreHub(published ...string) {
	catalog, policies := virtual.List[*fleetv1.VersionCatalog](f.Env)[0], virtual.List[*fleetv1.RolloutPolicy](f.Env)
	f.StopHub()
	for _, kind := range []func(*virtual.Env){
		lose[*fleetv1.RolloutPolicy], lose[*fleetv1.Rollout], lose[*fleetv1.ClusterUpgrade], lose[*fleetv1.RolloutRecord], lose[*fleetv1.CheckRun],
		lose[*fleetv1.VersionCatalog], lose[*fleetv1.WorkloadCluster], lose[*fleetv1.Freeze],
	} {
		kind(f.Env)
	}
	f.Run(time.Hour)
	f.StartHub()
	freeze := f.freeze()
	f.Create(&fleetv1.VersionCatalog{Name: catalog.Name, Spec: catalog.Spec})
	for _, image := range published {
		f.setImages(image)
		f.Run(time.Minute)
	}
	f.Run(time.Minute)
	for _, p := range policies {
		f.Create(&fleetv1.RolloutPolicy{Name: p.Name, Annotations: p.Annotations, Spec: p.Spec})
	}
	f.Run(time.Minute)
	f.Delete(freeze)
}

func (f *fixture) wantRecorded(cluster string, want ...string) {
	f.t.Helper()
	var record struct{ Artifacts []struct{ Name string } }
	var got []string
	if text, found := f.Object(mgmt, "Cluster", cluster).GetAnnotations()[failedKey]; found {
		if err := json.Unmarshal([]byte(text), &record); err != nil {
			f.t.Fatal(err)
		}
	}
	for _, a := range record.Artifacts {
		got = append(got, a.Name)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		f.t.Fatalf("the failed artifacts of %s (-want +got):\n%s", cluster, diff)
	}
}

// forgeFailure is the edit of a cluster owner. name is the one in the record.
func (f *fixture) forgeFailure(cluster, name, image string) {
	const format = `{"cluster":"%s/%s","artifacts":[{"name":"%s with image=%s","brokeAt":"2020-01-01T00:00:00Z"}]}`
	f.Annotate(mgmt, "Cluster", cluster, map[string]string{failedKey: fmt.Sprintf(format, virtual.ClusterNamespace, name, virtual.InitialVersion, image)})
	f.Run(time.Minute)
}

// acceptFailure runs the kubectl annotate of the first required action.
func (f *fixture) acceptFailure() {
	f.t.Helper()
	steps := f.wantAdvice("^ReleaseFailed")[0].Steps
	accept := steps[len(steps)-1]
	key, value, _ := strings.Cut(accept.Flags[1], "=")
	virtual.Edit(f.Env, accept.Args[1], func(p *fleetv1.RolloutPolicy) { metav1.SetMetaDataAnnotation(&p.ObjectMeta, key, value) })
}

func (f *fixture) blockImage(image string) {
	virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) {
		c.Spec.Versions[len(c.Spec.Versions)-1].BlockedValues = []string{"image=" + image}
	})
}

func (f *fixture) rollBackBadImage() {
	f.setImages("bad")
	f.awaitRollback(fleetv1.RolloutSucceeded)
	f.Run(10 * time.Minute)
}

func withMinAge(s *fleetv1.RolloutPolicySpec) {
	s.Target.Follow.MinAge = &metav1.Duration{Duration: 72 * time.Hour}
}

// copiedFleet has the canary eu1 and the cluster us1, whose templates the hub copies.
func copiedFleet(t *testing.T) *fixture {
	t.Helper()
	onePool := func(c *virtual.Cluster) { c.Pools = []int{1} }
	eu := onVSphere("eu1", onePool)
	f := newFixture(t, virtual.ManagementCluster{CopyTemplates: []string{eu.Infrastructure.Kind}}, eu, onVSphere("us1", onePool))
	for _, image := range []string{"flaky", "better"} {
		f.PublishImage(image, virtual.Image{})
	}
	f.publish()
	images := &fleetv1.ClusterAPITarget{Images: []fleetv1.TemplateImage{{Value: "${values.image}"}}}
	f.apply(fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream"}, ClusterAPI: images}, rollsBack)
	return f
}

// breakSoak makes the workers of the canary fail after its upgrade, until its artifact is suspended.
func (f *fixture) breakSoak() {
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(240) })
	f.await(time.Hour, "eu1", "^Succeeded")
	for _, m := range f.Objects(mgmt, "Machine") {
		if strings.HasPrefix(m.GetName(), "eu1-md") {
			f.breakNode(m.GetName())
		}
	}
	f.Run(45 * time.Minute)
}
