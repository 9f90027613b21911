// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	vSphere         = "VSphereMachineTemplate"
	followsImages   = "target: {follow: {catalog: images, minAge: 72h}, clusterAPI: {images: [{value: '${values.image}'}]}}"
	followsVersions = "target: {follow: {catalog: images, minAge: 72h}, clusterAPI: {}}"
)

func withTemplate(name, kind, spec, image string) virtual.Cluster {
	return virtual.Cluster{
		Name: name, Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{1}, Image: image, Infrastructure: &virtual.Infrastructure{Kind: kind, Spec: spec},
	}
}

func onVSphere(name string) virtual.Cluster {
	return withTemplate(name, vSphere, `{template: "${image}", network: `+name+`}`, "node-a")
}

// sessionWithClusters has the catalog images, with the version of the clusters and no values.
func sessionWithClusters(t *testing.T, clusters ...virtual.Cluster) *session {
	t.Helper()
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{}, clusters...)
	s := newSession(t, e)
	s.create(&fleetv1.VersionCatalog{}, "{metadata: {name: images}, spec: {versions: [{version: v1.33.4}]}}")
	return s
}

// saveInventory writes fleet.yaml from the objects of the management cluster, without the hub.
func (s *session) saveInventory() {
	s.write("mgmt.yaml", s.env.Manifest(mgmt))
	_, out, _ := windlass(s.t, "inventory", "-f", filepath.Join(s.dir, "mgmt.yaml"), "-o", "yaml")
	s.write("fleet.yaml", out)
}

func policyFile(name string, spec ...string) string {
	return "---\napiVersion: fleet.windlass.dev/v1alpha1\nkind: RolloutPolicy\nmetadata: {name: " + name + ", namespace: fleet}\nspec: {" +
		strings.Join(append(spec, oneWave), ", ") + "}\n"
}

const emptyCatalogFile = `---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: images, namespace: fleet}
spec: {source: Kubernetes}
`

func TestCommandsFollowAnImageIntoMachineTemplates(t *testing.T) {
	s := sessionWithClusters(t, onVSphere("eu-1"), withTemplate("eu-2", "AWSMachineTemplate", "{instanceType: small}", ""), onVSphere("lab"))
	s.addPolicy("prod", followsImages, "clusters: {names: [mgmt/shop/eu-1, mgmt/shop/eu-2]}", oneWave)
	s.expect(73 * time.Hour) // The running version needs no image.
	s.windlass("plan prod")
	s.windlass("explain eu-1")

	s.windlass("catalog add images v1.33.9")
	s.expect(239 * time.Hour) // minAge, and a week to build the image
	s.expect(2*time.Hour, "ValueMissing: catalog add edit")
	s.env.PublishImage("node-b", virtual.Image{Kubelet: "v1.33.9"})
	s.windlass("catalog add images v1.33.9 --value image=node-b")
	s.windlass("plan prod")
	s.expect(74*time.Hour, "VersionRefused: register edit edit skip cancel") //nolint:dupword // the policy and the cluster
	s.env.RegisterTemplates(mgmt, vSphere)
	s.expect(3 * time.Hour)
	s.windlass("report " + virtual.List[*fleetv1.Rollout](s.env)[0].Name)
	s.windlass("catalog add images v1.33.9 --value image=node-c")
	s.windlass("versions")
	golden.Equal(t, "testdata/template-images.txt", s.transcript.String())
}

func TestAFixedImageIsListedUntilThePolicyHasOne(t *testing.T) {
	s := sessionWithClusters(t, onVSphere("eu-1"))
	s.env.RegisterTemplates(mgmt, vSphere)
	s.env.PublishImage("node-b", virtual.Image{Kubelet: "v1.33.9"})
	s.addPolicy("prod", replaceTarget, "clusters: {all: true}", oneWave)
	s.expect(time.Hour, "NoSuccessYet: edit describe skip upgrade-now cancel")
	virtual.Edit(s.env, "prod", func(p *fleetv1.RolloutPolicy) {
		p.Spec.Target.ClusterAPI.Images = []fleetv1.TemplateImage{{Value: "node-b"}}
	})
	s.expect(time.Hour)
}

func TestTheNextReleaseIsPredictedBeforeItIsPublished(t *testing.T) {
	script := withTemplate("eu-1", "HCloudMachineTemplate", `{imageName: "${image}"}`, "ubuntu")
	script.Infrastructure.Commands = []string{"apt-get install kubelet=1.33.4-1.1"}
	gpu := onVSphere("eu-1")
	gpu.Overrides = map[string]string{"md": "gpu-a"}
	const (
		fixedImage  = "has the fixed node image node-a"
		fixedScript = "installs Kubernetes v1.33.4"
		flag        = "--copy-templates=" + vSphere
		merge       = "their templates differ in network"
		refusal     = "the plan omits it"
	)
	templates := func(name string) string {
		return strings.Replace(followsVersions, "{}", "{templates: {controlPlane: '"+name+"', workers: '${pool}-${version}'}}", 1)
	}
	two := []virtual.Cluster{onVSphere("eu-1"), onVSphere("eu-2")}
	for name, c := range map[string]struct {
		clusters []virtual.Cluster
		target   string
		want     []string
	}{
		"a fixed image":                 {two[:1], followsVersions, []string{fixedImage}},
		"a fixed script":                {[]virtual.Cluster{script}, followsVersions, []string{fixedScript}},
		"an image from the catalog":     {two[:1], followsImages, []string{flag}},
		"a pool with another image":     {[]virtual.Cluster{gpu}, followsImages, []string{flag, refusal}},
		"one template for two clusters": {two, templates("cp-${version}"), []string{merge}},
		"a template for each cluster":   {two, templates("${cluster}-${version}"), nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := sessionWithClusters(t, c.clusters...)
			s.addPolicy("prod", c.target, "clusters: {all: true}", oneWave)
			s.env.Run(time.Minute)
			for _, command := range []string{"plan prod", "doctor"} {
				out := s.windlass(command)
				var got []string
				for _, phrase := range []string{fixedImage, fixedScript, flag, merge, refusal} {
					if mentions(out, phrase) {
						got = append(got, phrase)
					}
				}
				if diff := cmp.Diff(c.want, got); diff != "" {
					t.Errorf("%s (-want +got):\n%s\n%s", command, diff, out)
				}
			}
		})
	}
}

func TestPreflightFailsAFixedImageOnlyIfThePolicyKeepsIt(t *testing.T) {
	s := sessionWithClusters(t, onVSphere("eu-1"))
	s.saveInventory()
	type result struct {
		Code  int
		Named bool
	}
	for name, c := range map[string]struct {
		policy string
		want   result
	}{
		"no policy":                  {"", result{exitOK, true}},
		"a version without an image": {policyFile("prod", replaceTarget, "clusters: {all: true}"), result{exitFinding, true}},
		"a version that waits for its image": {
			policyFile("prod", "target: {version: v1.33.9, valuesFrom: images, clusterAPI: {images: [{value: '${values.image}'}]}}", "clusters: {all: true}"),
			result{exitOK, false},
		},
		"releases without an image": {policyFile("prod", followsVersions, "clusters: {all: true}"), result{exitFinding, true}},
		"releases with an image":    {policyFile("prod", followsImages, "clusters: {all: true}"), result{exitOK, false}},
	} {
		s.write("policy.yaml", emptyCatalogFile+c.policy)
		code, out, errs := windlass(t, "preflight", "-f", filepath.Join(s.dir, "fleet.yaml"), "-f", filepath.Join(s.dir, "policy.yaml"))
		if diff := cmp.Diff(c.want, result{code, mentions(out, "fixed node image node-a")}); diff != "" {
			t.Errorf("%s (-want +got):\n%s%s%s", name, diff, out, errs)
		}
	}
}

func TestAPlanWithoutAHubAssumesValuesOfTheRightType(t *testing.T) {
	s := sessionWithClusters(t, onVSphere("eu-1"), withTemplate("eu-2", "ProxmoxMachineTemplate", `{templateID: "${image}"}`, "100"))
	s.saveInventory()
	s.write("policy.yaml", emptyCatalogFile+policyFile("vsphere", followsImages, "clusters: {names: [mgmt/shop/eu-1]}")+
		policyFile("proxmox", strings.Replace(followsImages, "values.image", "values.id", 1), "clusters: {names: [mgmt/shop/eu-2]}"))
	s.windlass("inventory -f ./mgmt.yaml")
	s.windlass("plan -f ./fleet.yaml -f ./policy.yaml")
	golden.Equal(t, "testdata/template-images-offline.txt", s.transcript.String())
}

func TestALiveInventoryReadsTemplatesAndClasses(t *testing.T) {
	derived := withTemplate("eu-2", vSphere, `{template: "${image}"}`, "")
	derived.Class = true
	derived.Infrastructure.ClassImage = "node-${version}"
	out := sessionWithClusters(t, onVSphere("eu-1"), derived).windlass("inventory --member-context …")
	for _, want := range []string{"eu-1-cp Template node-a", "eu-1-md Template node-a", "eu-2-cp Lookup node-v1.33.4"} {
		if !mentions(out, want) {
			t.Errorf("the inventory lacks %q:\n%s", want, out)
		}
	}
}

func TestCatalogAddWarnsOfANameForAnIntegerField(t *testing.T) {
	s := sessionWithClusters(t, withTemplate("eu-1", "ProxmoxMachineTemplate", `{templateID: "${image}"}`, "100"))
	s.addPolicy("prod", followsImages, "clusters: {all: true}", oneWave)
	s.env.Run(time.Minute)
	for value, want := range map[string]bool{"101": false, "node-b": true} {
		if out := s.windlass("catalog add images v1.33.9 --value image=" + value); mentions(out, "is an integer") != want {
			t.Errorf("%s: want a warning: %t, got:\n%s", value, want, out)
		}
	}
}

func TestCommandsAcceptAnInventoryWithVariablesThatNoPolicyCanSet(t *testing.T) {
	var many []string
	for i := range 20 {
		many = append(many, fmt.Sprintf("{name: pool%d, value: {image: node-a}}", i))
	}
	for name, variables := range map[string]string{
		"a list":            "{name: pods, value: [{image: proxy-2}]}",
		"a key with a plus": "{name: node, value: {a+b: {image: node-a}}}",
		"a deep key":        "{name: a, value: {b: {c: {d: {e: {f: {g: {h: {image: node-a}}}}}}}}}",
		"too many":          strings.Join(many, ", "),
	} {
		s := &session{t: t, dir: t.TempDir()}
		s.write("mgmt.yaml", "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: eu-1, namespace: shop}\n"+
			"spec: {topology: {classRef: {name: base}, version: v1.33.4, variables: [{name: amiID, value: ami-1}, "+variables+"]}}")
		_, out, errs := windlass(t, "inventory", "-f", filepath.Join(s.dir, "mgmt.yaml"), "-o", "yaml")
		objects, err := input.Read(strings.NewReader(out), input.Stdin)
		if err != nil || !slices.Contains(objects.ManagementClusters[0].Spec.Variables, "amiID") {
			t.Errorf("%s: want a valid inventory that allows amiID, got %v:\n%s%s", name, err, out, errs)
		}
	}
}

func TestExplainShowsTheImageWithoutAHub(t *testing.T) {
	s := sessionWithClusters(t, onVSphere("eu-1"))
	s.saveInventory()
	code, out, errs := windlass(t, "explain", "eu-1", "-f", filepath.Join(s.dir, "fleet.yaml"))
	if code != 0 || !strings.Contains(out, "VSphereMachineTemplate/eu-1-cp") {
		t.Errorf("exit code %d:\n%s%s", code, out, errs)
	}
}
