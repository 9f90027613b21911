// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAFixedImageStopsAVersionUntilTheTargetHasAnImage(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.apply(to(newVersion))
	f.wantObstacle("VSphereMachineTemplate/eu-cp.*spec.template.spec.template.*target.clusterAPI.images")
	f.wantUntouched()
	f.retarget(f.built(newVersion, "new"))
	f.wantUpgradedOnce()
}

func TestAFixedImageInAClassStopsAVersion(t *testing.T) {
	t.Parallel()
	for _, target := range []fleetv1.Target{to(newVersion), withImages(newVersion, "good")} {
		f := copyFixture(t, fixedInClass)
		f.apply(target)
		f.wantObstacle("spec.template.spec.template.*ClusterClass")
		f.wantUntouched()
	}
}

func TestAnEmptyPoolNeedsAnImageToo(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, func(c *virtual.Cluster) { c.Pools = []int{0} })
	target := f.built(newVersion, "new")
	target.ClusterAPI.ImageList()[0].Pool = "control-plane"
	f.apply(target)
	f.wantObstacle("VSphereMachineTemplate/eu-md")
	f.wantUntouched()
	f.retarget(withImages(newVersion, "new"))
	f.wantSuccess()
	f.Owner(mgmt, "eu").ScalePool("MachineDeployment", "eu-md", 1)
	f.Run(time.Hour)
	f.wantUpgradedOnce()
}

func TestAScriptStopsAVersionUntilItInstallsThatVersion(t *testing.T) {
	t.Parallel()
	const corrected = "[apt-get install -y kubelet=1.33.9-1.1]"
	f := copyFixture(t, fixedInScript, func(c *virtual.Cluster) { c.Pools = []int{1} })
	f.apply(to(newVersion))
	f.wantObstacle("KubeadmControlPlane/eu-cp.*spec.kubeadmConfigSpec.preKubeadmCommands")
	f.setYAML(virtual.Kubeadm, "eu-cp", corrected, "spec", "kubeadmConfigSpec", "preKubeadmCommands")
	f.wantObstacle("KubeadmConfigTemplate/eu-md.*spec.template.spec.preKubeadmCommands")
	f.wantUntouched()
	f.setYAML("KubeadmConfigTemplate", "eu-md", corrected, "spec", "template", "spec", "preKubeadmCommands")
	f.wantUpgradedOnce()
}

func TestAKubeletThatMayFollowTheVersionIsNoObstacle(t *testing.T) {
	t.Parallel()
	for name, source := range map[string]func(*virtual.Cluster){
		"lookup": foundByProvider, "patch of a class": derivedByClass, "download": downloadedByTalos,
		"a command without a version": func(c *virtual.Cluster) {
			installedAtBoot(c)
			c.Infrastructure.Commands = []string{`apt-get install -y kubelet="$(cat /run/version)"`}
		},
		"an unknown provider": func(c *virtual.Cluster) {
			installedAtBoot(c)
			c.Infrastructure.Kind = "ExampleMachineTemplate"
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := copyFixture(t, source)
			f.built(newVersion, "node-"+newVersion)
			f.apply(to(newVersion))
			f.wantUpgradedOnce()
			f.wantCopies()
		})
	}
}

func TestTheAnnotationCorrectsTheSourceOfTheKubelet(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, installedAtBoot)
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{fleetv1.KubeletSourceAnnotation: "yes"})
	f.apply(to(newVersion))
	f.wantObstacle("eu-cp.*" + fleetv1.KubeletSourceAnnotation)
	f.Annotate(mgmt, virtual.Kubeadm, "eu-cp", map[string]string{fleetv1.KubeletSourceAnnotation: "Download"})
	f.wantObstacle("VSphereMachineTemplate/eu-md")
	f.wantUntouched()
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{fleetv1.KubeletSourceAnnotation: "Download"})
	f.wantUpgradedOnce()
}

func TestATemplateThatHasFollowedAVersionIsNoObstacle(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, installedAtBoot)
	f.Run(time.Minute)
	if err := f.Owner(mgmt, "eu").Upgrade("v1.33.5"); err != nil {
		t.Fatal(err)
	}
	f.Run(time.Hour)
	f.StartHub()
	f.apply(to(newVersion))
	f.wantSuccess()
}

func TestACopyHasNotFollowedAVersion(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.apply(f.built("v1.33.5", "new"))
	f.wantSuccess()
	f.retarget(to(newVersion))
	f.wantObstacle("VSphereMachineTemplate/eu-cp-wl-")
}

func TestAnImageRepairsAVersionThatItsOwnerWroteWithoutOne(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	if err := f.Owner(mgmt, "eu").Upgrade(newVersion); err != nil {
		t.Fatal(err)
	}
	f.Run(time.Hour)
	f.apply(f.built(newVersion, "new"))
	f.wantSuccess()
}

func TestTheCurrentImageIsNoImageForANewVersion(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.apply(withImages(newVersion, firstImage))
	f.wantObstacle("VSphereMachineTemplate/eu-cp")
	f.wantUntouched()
}

func TestTheInventoryFindsATemplateThatIsCreatedAfterItsNodeGroup(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, func(c *virtual.Cluster) { c.Pools = []int{0} })
	imageOfPool := func() string {
		return virtual.List[*fleetv1.WorkloadCluster](f.Env)[0].Status.Pools[0].KubeletSource.Image()
	}
	f.SetField(mgmt, machineDeployment, "eu-md", "late", "spec", "template", "spec", "infrastructureRef", "name")
	if f.Run(30 * time.Second); imageOfPool() != "" {
		t.Fatalf("a missing template has the image %s", imageOfPool())
	}
	f.Owner(mgmt, "eu").AddTemplate("late", "next")
	if f.Run(2 * time.Minute); imageOfPool() != "next" {
		t.Errorf("the image is %q, want next", imageOfPool())
	}
}
