// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// claimFor gives the claim to a Rollout of newVersion with an image.
func (f forger) claimFor(image string) {
	ro := &fleetv1.Rollout{Name: image}
	ro.Spec.Target = f.built(newVersion, image)
	ro.Spec.Policy.Name = policyName
	ro.Spec.Policy.UID = "uid"
	ro.Spec.Number = f.rollout().Spec.Number + 1
	f.Create(ro)
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{claimKey: `{"rollout":"fleet/` + image + `",` + f.claim(image)[1:]})
}

// copyTemplate creates the template of a node group with another image, and returns its name.
func (f forger) copyTemplate(group, image string, edits ...func(*unstructured.Unstructured)) string {
	o := f.Objects(mgmt, vsphereKind)[0].DeepCopy()
	delete(o.Object, "metadata")
	o.SetNamespace(virtual.ClusterNamespace)
	o.SetName(group + "-wl-" + image)
	o.SetLabels(map[string]string{"windlass.dev/copy-for": "eu"})
	o.SetOwnerReferences([]metav1.OwnerReference{{Kind: "Cluster", Name: "eu", UID: f.Object(mgmt, "Cluster", "eu").GetUID()}})
	for _, edit := range append(edits, f.withField("template", image), f.withField("folder", group)) {
		edit(o)
	}
	if err := f.windlass.Create(f.t.Context(), o); err != nil {
		f.t.Fatal(err)
	}
	return o.GetName()
}

func (f forger) withField(name, value string) func(*unstructured.Unstructured) {
	return func(o *unstructured.Unstructured) {
		if err := unstructured.SetNestedField(o.Object, value, "spec", "template", "spec", name); err != nil {
			f.t.Fatal(err)
		}
	}
}

func (f forger) switchControlPlane(version, template string) {
	f.patch(virtual.Kubeadm, "eu-cp", fmt.Sprintf(`{"spec":{"version":%q,"machineTemplate":{"spec":{"infrastructureRef":{"name":%q}}}}}`, version, template))
}

func (f forger) switchWorkers(template string) {
	f.patch("MachineDeployment", "eu-md", fmt.Sprintf(`{"spec":{"template":{"spec":{"version":%q,"infrastructureRef":{"name":%q}}}}}`, newVersion, template))
}

func (f forger) installCopies(image string) {
	f.switchControlPlane(newVersion, f.copyTemplate("eu-cp", image))
	f.Run(time.Hour)
	f.switchWorkers(f.copyTemplate("eu-md", image))
}

// installTwice leaves the workers on their way from the image a to b.
func (f forger) installTwice() {
	f.installCopies("a")
	f.Run(time.Hour)
	f.claimFor("b")
	f.installCopies("b")
}

func (f forger) deleteTemplate(name string) {
	if err := f.windlass.Delete(f.t.Context(), f.Object(mgmt, vsphereKind, name).DeepCopy()); err != nil {
		f.t.Fatal(err)
	}
}

var copyForgeries = map[string]struct {
	git   virtual.Markers
	forge func(forger)
	// want are the invariants that are violated.
	want string
}{
	"in order":               {forge: forger.installTwice},
	"another value":          {want: "21", forge: func(f forger) { f.copyTemplate("eu-cp", "b") }},
	"another field":          {want: "21", forge: func(f forger) { f.copyTemplate("eu-cp", "a", f.withField("network", "dmz")) }},
	"another type":           {want: "21", forge: func(f forger) { f.copyTemplate("eu-cp", "a", f.withField("numCPUs", "4")) }},
	"that of another group":  {want: "21", forge: func(f forger) { f.switchControlPlane(newVersion, f.copyTemplate("eu-md", "a")) }},
	"only the version":       {want: "21", forge: func(f forger) { f.controlPlane(newVersion) }},
	"only the reference":     {want: "21", forge: func(f forger) { f.switchControlPlane(virtual.InitialVersion, f.copyTemplate("eu-cp", "a")) }},
	"a missing copy":         {want: "21", forge: func(f forger) { f.switchControlPlane(newVersion, "eu-cp-wl-a") }},
	"a declared cluster":     {want: "26", git: virtual.MarkVersionAndImage, forge: func(f forger) { f.copyTemplate("eu-cp", "a") }},
	"a paused cluster":       {want: "16", forge: func(f forger) { f.pause(); f.copyTemplate("eu-cp", "a") }},
	"deletes the original":   {want: "16 2", forge: func(f forger) { f.installTwice(); f.deleteTemplate("eu-cp") }},
	"deletes the current":    {want: "16", forge: func(f forger) { f.installTwice(); f.deleteTemplate("eu-cp-wl-b") }},
	"deletes the previous":   {want: "16", forge: func(f forger) { f.installTwice(); f.deleteTemplate("eu-cp-wl-a") }},
	"deletes that of a node": {want: "16", forge: func(f forger) { f.installTwice(); f.claimFor("c"); f.deleteTemplate("eu-md-wl-a") }},
	"deletes an older one":   {forge: func(f forger) { f.installTwice(); f.claimFor("c"); f.deleteTemplate("eu-cp-wl-a") }},
	"no owner": {want: "11", forge: func(f forger) {
		f.copyTemplate("eu-cp", "a", func(o *unstructured.Unstructured) { o.SetOwnerReferences(nil) })
	}},
	"an annotation of Helm": {want: "11", forge: func(f forger) {
		f.copyTemplate("eu-cp", "a", func(o *unstructured.Unstructured) {
			o.SetAnnotations(map[string]string{"meta.helm.sh/release-name": "eu"})
		})
	}},
	"a duplicate": {want: "11", forge: func(f forger) {
		f.copyTemplate("eu-cp", "a")
		f.copyTemplate("eu-cp", "a", func(o *unstructured.Unstructured) { o.SetName("eu-cp-wl-again") })
	}},
	"no longer registered": {want: "21", forge: func(f forger) {
		virtual.Edit(f.Env, mgmt, func(mc *fleetv1.ManagementCluster) { mc.Spec.CopyTemplates = nil })
		f.copyTemplate("eu-cp", "a")
	}},
	"all groups at once": {want: "10", forge: func(f forger) {
		f.switchControlPlane(newVersion, f.copyTemplate("eu-cp", "a"))
		f.switchWorkers(f.copyTemplate("eu-md", "a"))
	}},
}

func TestTheJudgeFindsForgedCopies(t *testing.T) {
	t.Parallel()
	for name, tt := range copyForgeries {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newForger(t, virtual.Cluster{Infrastructure: vsphere(), Git: tt.git})
			f.RegisterTemplates(mgmt, vsphereKind)
			f.claimFor("a")
			tt.forge(f)
			if diff := cmp.Diff(tt.want, strings.Join(f.violated(), " ")); diff != "" {
				t.Errorf("(-want +got):\n%s\n%s", diff, strings.Join(f.judge.Violations, "\n"))
			}
		})
	}
}
