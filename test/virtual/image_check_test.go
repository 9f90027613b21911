// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	oldUbuntu, newUbuntu = "ubuntu-2204-kube-v1.33.4", "ubuntu-2404-kube-v1.33.9-20260901"
	oldRHEL, newRHEL     = "rhel-9-kube-v1.33.4", "rhel-9-kube-v1.33.9"
)

func checksImages(s *fleetv1.RolloutPolicySpec) {
	s.Upgrade.ImageCheck = fleetv1.ImageCheckWait
	s.Recovery = fleetv1.RecoveryAutomatic
}

// imageFleet has the clusters eu, us and za, as far as it is given images. Each has its name as its region.
type imageFleet struct {
	*fixture
	target fleetv1.Target
}

func newImageFleet(t *testing.T, hasClass bool, images ...string) imageFleet {
	t.Helper()
	var clusters []virtual.Cluster
	for i, image := range images {
		name := []string{"eu", "us", "za"}[i]
		c := onVSphere(name)
		c.Image, c.Pools, c.Labels = image, []int{1}, map[string]string{"region": name}
		if hasClass {
			c.Infrastructure, c.ImageVariable = nil, "amiID"
		}
		clusters = append(clusters, c)
	}
	f := imageFleet{newFixture(t, virtual.ManagementCluster{CopyTemplates: []string{vsphereKind}, Variables: []string{"amiID"}}, clusters...), withImages("", "${values.image}")}
	if hasClass {
		var spec fleetv1.RolloutPolicySpec
		imageFromValue(&spec)
		f.target = spec.Target
	}
	f.target.Follow = &fleetv1.Follow{Catalog: "upstream"}
	return f
}

// release builds the image of each entry, and publishes them as setValues does.
func (f imageFleet) release(version string, entries ...string) {
	for _, entry := range entries {
		image, _, _ := strings.Cut(entry, " ")
		f.PublishImage(image, virtual.Image{Kubelet: version})
	}
	f.setValues(version, entries...)
}

func inTemplatesAndVariables(t *testing.T, run func(t *testing.T, hasClass bool)) {
	t.Parallel()
	t.Run("templates", func(t *testing.T) { run(t, false) })
	if sample.Runs(t, false) {
		t.Run("variables", func(t *testing.T) { run(t, true) })
	}
}

func TestAnImageOfAnotherVersionWaitsForItsCorrection(t *testing.T) {
	inTemplatesAndVariables(t, func(t *testing.T, hasClass bool) {
		f := newImageFleet(t, hasClass, oldUbuntu, oldUbuntu)
		f.setValues(newVersion, "ubuntu-2204-kube-v1.34.2")
		f.apply(f.target, checksImages)
		f.wantObstacle("ubuntu-2204-kube-v1.34.2 names v1.34.2 where " + oldUbuntu)
		f.wantAdvice("catalog add upstream v1.33.9 .*--value image=…")
		f.setValues(newVersion, "null")
		f.wantObstacle("null names no version")
		f.wantFleet(0, 2, oldUbuntu, oldUbuntu)

		f.release(newVersion, newUbuntu)
		f.wantFleet(6*time.Hour, 3, newUbuntu, newUbuntu)
		f.wantAdvice("^$")
	})
}

func TestANewBuildOfTheRunningVersionIsCheckedToo(t *testing.T) {
	inTemplatesAndVariables(t, func(t *testing.T, hasClass bool) {
		f := newImageFleet(t, hasClass, oldUbuntu)
		f.setValues(virtual.InitialVersion, "ubuntu-2204-kube-v1.32.9")
		f.apply(f.target, checksImages)
		f.wantObstacle("names v1.32.9")
		f.wantFleet(0, 1, oldUbuntu)
	})
}

func TestAClusterWithAnotherFamilyOfImagesWaitsAlone(t *testing.T) {
	inTemplatesAndVariables(t, func(t *testing.T, hasClass bool) {
		for want, fix := range map[string]func(imageFleet) (rollouts int){
			newRHEL: func(f imageFleet) int {
				f.release(newVersion, newRHEL+" us", newUbuntu)
				return 2
			},
			newUbuntu: func(f imageFleet) int {
				f.Annotate(mgmt, "Cluster", "us", map[string]string{fleetv1.ReplaceImageAnnotation: oldRHEL})
				return 1
			},
		} {
			f := newImageFleet(t, hasClass, oldUbuntu, oldRHEL, oldUbuntu)
			f.release(newVersion, newUbuntu)
			f.apply(f.target, checksImages)
			f.wantFleet(6*time.Hour, 1, newUbuntu, oldRHEL, newUbuntu)
			f.await(0, "us", "^Deferred KnownObstacle .*"+oldRHEL+", unlike "+oldUbuntu)
			f.wantFleet(6*time.Hour, fix(f), newUbuntu, want, newUbuntu)
			f.wantAdvice("^$")
		}
	})
}

func TestWithoutTheImageCheckNoNameStopsACluster(t *testing.T) {
	t.Parallel()
	f := newImageFleet(t, false, oldUbuntu, oldRHEL)
	f.release(newVersion, "latest")
	f.apply(f.target, automatic)
	f.wantFleet(6*time.Hour, 1, "latest", "latest")
}

func TestTheImageCheckAcceptsUntidyFleets(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ eu, us, next string }{
		"dated builds":         {oldUbuntu + "-20260701", oldUbuntu + "-20260801", newUbuntu},
		"opaque IDs":           {"ami-0a1b2c3d", "ami-0f9e8d7c", "ami-05b6a7f8"},
		"two Ubuntu releases":  {oldUbuntu, "ubuntu-2404-kube-v1.33.4", newUbuntu},
		"a move of the fleet":  {oldUbuntu, oldUbuntu, "flatcar-kube-v1.33.9"},
		"an old version named": {"base-v1.28.3", "base-v1.28.3", "base-v1.28.3-20260901"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newImageFleet(t, false, c.eu, c.us)
			f.release(newVersion, c.next)
			f.apply(f.target, checksImages)
			f.wantFleet(6*time.Hour, 1, c.next, c.next)
		})
	}
}

func TestAMoveToAnotherFamilyContinuesWithTheNextRelease(t *testing.T) {
	inTemplatesAndVariables(t, func(t *testing.T, hasClass bool) {
		const first, second = "flatcar-kube-v1.33.8", "flatcar-kube-v1.33.9"
		f := newImageFleet(t, hasClass, oldUbuntu, oldUbuntu)
		f.release("v1.33.8", first)
		f.Owner(mgmt, "us").SetPaused(true)
		f.apply(f.target, checksImages)
		f.wantFleet(6*time.Hour, 1, first, oldUbuntu)
		f.release(newVersion, second)
		f.wantFleet(6*time.Hour, 2, second, oldUbuntu)
		f.Owner(mgmt, "us").SetPaused(false)
		f.wantFleet(6*time.Hour, 2, second, second)
	})
}

func TestAPoolThatAUserHasGivenAPublishedImageStaysWithItsCluster(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ first, pool, version, next string }{
		"the newest image": {oldUbuntu, oldUbuntu + "-2", virtual.InitialVersion, oldUbuntu + "-2"},
		"an earlier build": {oldUbuntu, oldUbuntu + "-2", virtual.InitialVersion, oldUbuntu + "-3"},
		"the newest ID":    {"ami-1", "ami-2", virtual.InitialVersion, "ami-2"},
		"a superseded ID":  {"ami-1", "ami-2", "v1.33.8", "ami-3"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newImageFleet(t, false, c.first)
			f.release(virtual.InitialVersion, c.pool)
			f.givePool(c.pool)
			f.release(c.version, c.next)
			f.apply(f.target, checksImages)
			f.wantFleet(6*time.Hour, 1, c.next)
			f.release(newVersion, newUbuntu)
			f.wantFleet(6*time.Hour, 2, newUbuntu)
		})
	}
}

func TestAPoolWithAnotherImageIsNotMergedWithItsCluster(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ first, pool, next string }{
		"another family":         {oldUbuntu, oldRHEL, oldUbuntu + "-2"},
		"the published family":   {oldRHEL, oldUbuntu, oldUbuntu},
		"an ID of another build": {"ami-1", "ami-9", "ami-2"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newImageFleet(t, false, c.first)
			f.PublishImage(c.pool, virtual.Image{Kubelet: virtual.InitialVersion})
			f.givePool(c.pool)
			f.release(virtual.InitialVersion, c.next)
			f.apply(f.target, automatic)
			f.Run(6 * time.Hour)
			f.wantAdvice("has the image " + c.pool + ", unlike")
			f.wantCopies()
		})
	}
}

// givePool moves the pool of eu to a template of its owner.
func (f imageFleet) givePool(image string) {
	f.Owner(mgmt, "eu").AddTemplate("larger", image)
	f.SetField(mgmt, machineDeployment, "eu-md", "larger", "spec", "template", "spec", "infrastructureRef", "name")
	f.Run(time.Hour)
}

func TestTheImageCheckIgnoresTheNameOfAnImageWithoutAKubelet(t *testing.T) {
	t.Parallel()
	for _, image := range []string{"base-v1.28.3", "base-" + virtual.InitialVersion} {
		f := copyFixture(t, func(c *virtual.Cluster) {
			c.Kind = virtual.RKE2
			c.Version = virtual.InitialVersion + "+rke2r1"
			c.Image = image
			c.Pools = []int{1}
		})
		f.apply(f.built(newVersion+"+rke2r1", "base-20260901"), checksImages)
		f.wantSuccess()
		f.wantNodeImages("base-20260901")
	}
}
