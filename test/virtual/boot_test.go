// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	vsphereKind = "VSphereMachineTemplate"
	awsKind     = "AWSMachineTemplate"
	firstImage  = "node-" + virtual.InitialVersion
)

// vsphere gives each node group a setting of its own.
func vsphere() *virtual.Infrastructure {
	return &virtual.Infrastructure{Kind: vsphereKind, Spec: `{template: "${image}", numCPUs: 4, folder: "${group}"}`}
}

// onVSphere returns a kubeadm cluster without a ClusterClass.
func onVSphere(name string, edits ...func(*virtual.Cluster)) virtual.Cluster {
	c := virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{2, 1}, Infrastructure: vsphere()}
	for _, edit := range edits {
		edit(&c)
	}
	return c
}

// copyFixture has the cluster eu, whose templates the hub may copy.
func copyFixture(t *testing.T, edits ...func(*virtual.Cluster)) *fixture {
	t.Helper()
	c := onVSphere("eu", edits...)
	return newFixture(t, virtual.ManagementCluster{CopyTemplates: []string{c.Infrastructure.Kind}}, c)
}

func withImages(version, image string, more ...fleetv1.TemplateImage) fleetv1.Target {
	return fleetv1.Target{Version: version, ClusterAPI: &fleetv1.ClusterAPITarget{Images: append(more, fleetv1.TemplateImage{Value: image})}}
}

// built publishes an image with the kubelet of a version, and returns the target for both.
func (f *fixture) built(version, image string, more ...fleetv1.TemplateImage) fleetv1.Target {
	f.PublishImage(image, virtual.Image{Kubelet: version})
	return withImages(version, image, more...)
}

func fixedInTemplate(*virtual.Cluster) {}

func fixedInClass(c *virtual.Cluster) { c.Class = true }

func derivedByClass(c *virtual.Cluster) {
	c.Class = true
	c.Infrastructure.ClassImage = "node-${version}"
}

func foundByProvider(c *virtual.Cluster) {
	c.Infrastructure = &virtual.Infrastructure{Kind: awsKind, Spec: "{instanceType: m5.large}"}
}

func fixedInScript(c *virtual.Cluster) {
	c.Image = "debian-13"
	c.Infrastructure = &virtual.Infrastructure{
		Kind: "HCloudMachineTemplate", Spec: `{imageName: "${image}"}`,
		Commands: []string{"apt-get install -y kubelet=1.33.4-1.1"}, Installs: virtual.InstallsNamedVersion,
	}
}

// installedAtBoot has an image that installs the right kubelet by itself, which no object shows.
func installedAtBoot(c *virtual.Cluster) { c.Infrastructure.Installs = virtual.InstallsMachineVersion }

func downloadedByTalos(c *virtual.Cluster) { c.Kind = virtual.Talos }

func TestANewMachineRunsTheKubeletOfItsSource(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		source func(*virtual.Cluster)
		want   string
	}{
		"template":         {fixedInTemplate, virtual.InitialVersion},
		"class":            {fixedInClass, virtual.InitialVersion},
		"script":           {fixedInScript, virtual.InitialVersion},
		"patch of a class": {derivedByClass, newVersion},
		"lookup":           {foundByProvider, newVersion},
		"installation":     {installedAtBoot, newVersion},
		"download":         {downloadedByTalos, newVersion},
	} {
		t.Run(name, func(t *testing.T) {
			f := copyFixture(t, tt.source)
			f.built(newVersion, "node-"+newVersion)
			if err := f.Owner(mgmt, "eu").Upgrade(newVersion); err != nil {
				t.Fatal(err)
			}
			f.Run(time.Hour)
			if diff := cmp.Diff([]string{tt.want}, f.versions()); diff != "" || len(f.Created) != len(f.Nodes()) {
				t.Errorf("kubelets of %q (-want +got):\n%s", f.Created, diff)
			}
		})
	}
}
