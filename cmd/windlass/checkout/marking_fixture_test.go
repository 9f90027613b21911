// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// tree has the files of a checkout. Text between « and » is absent at first, and is what Mark has to add.
type tree map[string]string

var addition = regexp.MustCompile(`(?s)«(.*?)»`)

// unmarked returns a text without its additions.
func unmarked(text string) string { return addition.ReplaceAllString(text, "") }

// marked returns a text that already has its additions.
func marked(text string) string { return addition.ReplaceAllString(text, "$1") }

// with replaces pairs of texts.
func with(text string, pairs ...string) string { return strings.NewReplacer(pairs...).Replace(text) }

func mark(t *testing.T, files tree, content func(string) string, clusters []clusterToMark) (marking, tree) {
	t.Helper()
	checkout, dir := writeTree(t, files, content)
	result, edited := markClusters(checkout, dir, clusters), tree{}
	for path, data := range checkout.apply(result.edits) {
		edited[path] = string(data)
	}
	return result, edited
}

// writeTree omits a file whose whole content is an addition.
func writeTree(t testing.TB, files tree, content func(string) string) (*Checkout, string) {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		if content(text) == "" && text != "" {
			continue
		}
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o750); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(content(text)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	checkout, err := Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = checkout.Close() })
	return checkout, dir
}

// testCluster runs v1.34.3 with the image ami-0a4 in its machine template, and has only a control plane.
func testCluster(name, path string, options ...func(*clusterToMark)) clusterToMark {
	c := clusterToMark{Source: Source{Tool: Flux, Path: path}, Inventory: &fleetv1.WorkloadCluster{
		Name: name,
		Spec: fleetv1.WorkloadClusterSpec{ManagementCluster: "mgmt", Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: name}},
		Status: fleetv1.WorkloadClusterStatus{NotInPlace: "it uses kubeadm", ControlPlane: &fleetv1.OwnerStatus{
			Kind: "KubeadmControlPlane", Name: name + "-cp", Version: "v1.34.3", KubeletSource: inTemplate("ami-0a4"),
		}},
	}}
	for _, option := range options {
		option(&c)
	}
	source := c.Inventory.Status.ControlPlane.KubeletSource.Type
	c.Inventory.Labels = map[string]string{fleetv1.KubeletSourceLabel: strings.ToLower(string(source))}
	return c
}

func inTemplate(image string) *fleetv1.KubeletSource {
	return &fleetv1.KubeletSource{
		Type: fleetv1.KubeletTemplate, TemplateKind: "AWSMachineTemplate",
		Images: []fleetv1.ImageField{{Field: "ami.id", Value: image, Role: fleetv1.ImageRoleImage}},
	}
}

func withImage(image string) func(*clusterToMark) {
	return func(c *clusterToMark) { c.Inventory.Status.ControlPlane.KubeletSource = inTemplate(image) }
}

func withSource(source fleetv1.KubeletSourceType) func(*clusterToMark) {
	return func(c *clusterToMark) {
		c.Inventory.Status.ControlPlane.KubeletSource = &fleetv1.KubeletSource{Type: source}
	}
}

func withPool(name, image string) func(*clusterToMark) {
	return func(c *clusterToMark) {
		c.Inventory.Status.Pools = append(c.Inventory.Status.Pools,
			fleetv1.OwnerStatus{Kind: "MachineDeployment", Name: name, Version: "v1.34.3", KubeletSource: inTemplate(image)})
	}
}

func withClass(c *clusterToMark) {
	s := &c.Inventory.Status
	s.ClusterClass = "aws"
	s.Variables = []fleetv1.ClusterVariable{{Name: "amiID", Value: "ami-0a4"}}
	s.ControlPlane.KubeletSource.Type = fleetv1.KubeletVariable
	s.ControlPlane.KubeletSource.Variable = "amiID"
}

func byArgoCD(c *clusterToMark) { c.Source.Tool = ArgoCD }

const (
	versionMarker = "« # windlass: ${version}»"
	imageMarker   = "« # windlass: ${values.image}»"
	nameMarker    = "« # windlass: web-${values.image}»"
	keep          = "«\n  annotations:\n    kustomize.toolkit.fluxcd.io/prune: disabled»"

	controlPlane = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: web
  namespace: shop
spec:
  controlPlaneRef:
    kind: KubeadmControlPlane
    name: web-cp
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: web-cp
  namespace: shop
spec:
  version: v1.34.3` + versionMarker + `
  machineTemplate:
    spec:
      infrastructureRef:
        kind: AWSMachineTemplate
        name: web` + nameMarker + "\n"

	templateManifest = `---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  namespace: shop
  name: web` + nameMarker + keep + `
spec:
  template:
    spec:
      ami:
        id: ami-0a4` + imageMarker + "\n"

	plain = controlPlane + templateManifest

	poolManifest = `---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web-gpu, namespace: shop}
spec:
  clusterName: web
  template:
    spec:
      version: v1.34.3` + versionMarker + `
      infrastructureRef:
        kind: AWSMachineTemplate
        name: web` + nameMarker + "\n"

	topology = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: web
  namespace: shop
spec:
  topology:
    classRef: {name: aws}
    version: v1.34.3` + versionMarker + `
    variables:
    - name: amiID
      value: ami-0a4` + imageMarker + "\n"

	// release is a strategic merge patch for the objects in plain.
	release = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: web-cp, namespace: shop}
spec:
  version: v1.34.3` + versionMarker + `
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: web
  namespace: shop` + keep + `
spec:
  template:
    spec:
      ami:
        id: ami-0a4` + imageMarker + "\n"

	renamePatch = `
- target: {kind: AWSMachineTemplate, name: web}
  patch: |-
    - op: replace
      path: /metadata/name
      value: web # windlass: web-${values.image}`

	referencePatch = `
- target: {kind: KubeadmControlPlane, name: web-cp}
  patch: |-
    - op: replace
      path: /spec/machineTemplate/spec/infrastructureRef/name
      value: web # windlass: web-${values.image}`

	nameReferences = `nameReference:
- kind: AWSMachineTemplate
  fieldSpecs: [{kind: KubeadmControlPlane, path: spec/machineTemplate/spec/infrastructureRef/name}]
`

	fluxKustomization = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: web, namespace: flux-system}
spec:
  sourceRef: {kind: GitRepository, name: flux-system}
  path: ./base
  prune: true
  postBuild:
    substitute:
      NAME: web
      VERSION: v1.34.3` + versionMarker + `
      AMI: ami-0a4` + imageMarker

	chartManifest = "apiVersion: v2\nname: cluster\nversion: 0.1.0\n"
	chartValues   = "kubernetesVersion: 1.34.3« # windlass: ${version.number}»\nimage: \"ami-0a4\"" + imageMarker + "\n"
)

// chartTemplate returns the objects in plain as a template of a chart, with a name and annotations for the machine template.
func chartTemplate(name, annotations string) string {
	text := unmarked(with(plain, "web"+nameMarker+keep, name+"ANNOTATIONS", "web"+nameMarker, name,
		"v1.34.3", "v{{ .Values.kubernetesVersion }}", "ami-0a4", "{{ .Values.image }}"))
	return with(text, "ANNOTATIONS", annotations)
}

func fromChart(c *clusterToMark) {
	c.Source.Namespace = "shop"
	c.Source.Helm = &Helm{Release: "web", ValuesFiles: []string{"values/web.yaml"}}
}

func downloads(c *clusterToMark) { withSource(fleetv1.KubeletDownload)(c) }
