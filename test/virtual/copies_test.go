// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// wantCopies compares the originals of all copies.
func (f *fixture) wantCopies(want ...string) {
	f.t.Helper()
	var got []string
	for _, name := range f.Copies(mgmt) {
		got = append(got, name[:strings.LastIndex(name, "-wl-")])
	}
	if diff := cmp.Diff(want, got); diff != "" {
		f.t.Errorf("copies (-want +got):\n%s", diff)
	}
}

// wantNodeImages compares the images of all nodes in the order of their names, without repetitions.
func (f *fixture) wantNodeImages(want ...string) {
	f.t.Helper()
	var got []string
	for _, name := range f.Nodes() {
		got = append(got, f.Node(name).Image)
	}
	if diff := cmp.Diff(want, slices.Compact(got)); diff != "" {
		f.t.Errorf("images of %q (-want +got):\n%s", f.Nodes(), diff)
	}
}

func (f *fixture) wantCopiedInOrder(image string) {
	f.t.Helper()
	f.wantGroupOrder("cp", "md", "md2")
	f.wantNodeImages(image)
	f.wantCopies("eu-cp", "eu-md", "eu-md2")
}

func (f *fixture) wantUntouched() {
	f.t.Helper()
	f.wantGroupOrder()
	f.wantCopies()
	if _, newest := f.VersionRange(mgmt, "eu"); newest != virtual.InitialVersion {
		f.t.Errorf("%s was written", newest)
	}
}

func TestCopiesReachTheControlPlaneAndThenEachPool(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		for _, kind := range []string{virtual.Kubeadm, virtual.Talos} {
			f := copyFixture(t, func(c *virtual.Cluster) { c.Kind = kind })
			f.Annotate(mgmt, vsphereKind, "eu-md", map[string]string{"example.com/team": "shop"})
			f.apply(f.built(version, "new"))
			f.awaitStart("-cp")
			f.wantCopies("eu-cp", "eu-md", "eu-md2")
			f.wantUpgradedOnce()
			f.wantCopiedInOrder("new")
			f.wantOutdated(0, 0, 0)
			want := []fleetv1.VariableChange{{Name: "template", From: firstImage, To: "new"}}
			if diff := cmp.Diff(want, f.upgrade("eu").Spec.Variables); diff != "" {
				t.Errorf("planned changes (-want +got):\n%s", diff)
			}
		}
	})
}

func TestEachShapeOfAnImageFieldIsCopied(t *testing.T) {
	t.Parallel()
	const url = "http://images.example.com/node.qcow2"
	for kind, tt := range map[string]struct {
		spec, from, to string
		more           []fleetv1.TemplateImage
	}{
		"Proxmox": {spec: `{templateID: "${image}", numCores: 2}`, from: "100", to: "101"},
		"Kubevirt": {
			spec: `{virtualMachineTemplate: {spec: {template: {spec: {volumes: [{emptyDisk: {}}, {containerDisk: {image: "${image}"}}]}}}}}`,
			to:   "registry.example.com/node:2",
		},
		"Metal3": {
			spec: `{image: {url: "${image}", checksum: "${checksum}", format: qcow2}}`, to: url,
			more: []fleetv1.TemplateImage{{Kind: "Metal3MachineTemplate", Field: "image.checksum", Value: virtual.ChecksumOf(url)}},
		},
		"Example": {spec: `{disks: [{source: "${image}"}]}`, to: "new", more: []fleetv1.TemplateImage{{Field: "disks[0].source", Value: "new"}}},
	} {
		t.Run(kind, func(t *testing.T) {
			f := copyFixture(t, func(c *virtual.Cluster) {
				c.Image = tt.from
				c.Infrastructure = &virtual.Infrastructure{Kind: kind + "MachineTemplate", Spec: tt.spec}
			})
			f.Run(time.Hour)
			f.apply(f.built(newVersion, tt.to, tt.more...))
			f.wantUpgradedOnce()
			f.wantCopiedInOrder(tt.to)
		})
	}
}

func TestCopiesStopForAFreeze(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		for _, group := range []string{"-cp", "-md-"} {
			f := copyFixture(t)
			f.apply(f.built(version, "new"))
			f.awaitStart(group)
			freeze := f.freeze()
			f.wantWorkersStopped()
			f.Delete(freeze)
			f.wantUpgradedOnce()
			f.wantCopiedInOrder("new")
		}
	})
}

func TestAnUndoReturnsToTheEarlierTemplates(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.apply(f.built(virtual.InitialVersion, "a"))
	f.wantSuccess()
	f.retarget(f.built(virtual.InitialVersion, "b"))
	f.wantSuccess()
	before := f.Copies(mgmt)
	for _, image := range []string{"a", firstImage} {
		f.retarget(withImages(virtual.InitialVersion, image))
		f.wantSuccess()
		f.wantNodeImages(image)
		if slices.ContainsFunc(f.Copies(mgmt), func(name string) bool { return !slices.Contains(before, name) }) {
			t.Errorf("the return to %s has turned the copies %q into %q", image, before, f.Copies(mgmt))
		}
	}
}

func TestTheOriginalUndoesACopyThatDoesNotBoot(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.apply(withImages(virtual.InitialVersion, "unbuilt"))
	f.await(time.Hour, "eu", "^Failed .*eu-cp-2 has no Node")
	f.retarget(withImages(virtual.InitialVersion, firstImage))
	f.wantSuccess()
	f.wantGroupOrder("cp")
	f.wantNodeImages(firstImage)
}

func TestAnotherImageRepairsACopyWithTheOldKubelet(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.built(virtual.InitialVersion, "old")
	f.apply(withImages(newVersion, "old"))
	f.await(2*time.Hour, "eu", "^Failed .*wrong version")
	f.retarget(f.built(newVersion, "new"))
	f.wantSuccess()
	f.wantGroupOrder("cp", "md", "md2")
}

func TestAnotherImageFollowsCancelledCopies(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		for _, cancelledIn := range [][]string{{"-cp"}, {"-md-"}, {"-md-", "-cp"}, {"-cp", "-cp", "-cp"}} {
			f := copyFixture(t)
			f.apply(f.built(version, "image-0"))
			for i, group := range cancelledIn {
				f.awaitStart(group)
				f.request(fmt.Sprint("cancel-", i), fleetv1.VerbCancel)
				f.wantWorkersStopped()
				f.Created = nil
				f.retarget(f.built(version, fmt.Sprint("image-", i+1)))
			}
			f.wantSuccess()
			f.wantGroupOrder("cp", "md", "md2")
		}
	})
}

// wantRefusal requires that the policy reports why it cannot upgrade its only cluster.
func (f *fixture) wantRefusal(want string) {
	f.t.Helper()
	f.Run(time.Hour)
	s := virtual.List[*fleetv1.RolloutPolicy](f.Env)[0].Status
	if got := fmt.Sprint(s.Ineligible, s.Conditions); !strings.Contains(got, want) {
		f.t.Errorf("the policy reports %s, want %q", got, want)
	}
}

func TestAPoolWithAnotherImageNeedsItsOwnValue(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		target fleetv1.Target
		want   []string
	}{
		"short name":  {withImages(newVersion, "new", fleetv1.TemplateImage{Pool: "md2", Value: "new-gpu"}), []string{"new", "new-gpu"}},
		"full name":   {withImages(newVersion, "new", fleetv1.TemplateImage{Pool: "eu-md2", Value: "new-gpu"}), []string{"new", "new-gpu"}},
		"placeholder": {withImages(newVersion, "new-${pool}"), []string{"new-control-plane", "new-md", "new-md2"}},
	} {
		t.Run(name, func(t *testing.T) {
			f := copyFixture(t, func(c *virtual.Cluster) { c.Overrides = map[string]string{"md2": "gpu"} })
			for _, image := range tt.want {
				f.built(newVersion, image)
			}
			f.apply(f.built(newVersion, "new"), noCanaries)
			f.wantRefusal("MachineDeployment/eu-md2 has the image gpu")
			f.wantUntouched()
			f.retarget(tt.target)
			f.wantUpgradedOnce()
			f.wantNodeImages(tt.want...)

			f.retarget(f.built(newVersion, "next"))
			f.wantRefusal("both would get next")
			f.wantNodeImages(tt.want...)
		})
	}
}

func TestOnlyThePoolWhoseImageChangesGetsACopy(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.built(virtual.InitialVersion, "gpu")
	f.apply(withImages(virtual.InitialVersion, firstImage, fleetv1.TemplateImage{Pool: "md2", Value: "gpu"}))
	f.wantSuccess()
	f.wantGroupOrder("md2")
	f.wantCopies("eu-md2")
}

// addPoolWith adds eu-added with InitialVersion and a template of its own.
func (f *fixture) addPoolWith(image string) {
	f.built(virtual.InitialVersion, image)
	f.Owner(mgmt, "eu").AddPool("MachineDeployment", "eu-added", 1)
	f.Owner(mgmt, "eu").AddTemplate("eu-added", image)
	f.SetField(mgmt, "MachineDeployment", "eu-added", virtual.InitialVersion, "spec", "template", "spec", "version")
}

func TestAPoolThatIsAddedDuringTheUpgradeGetsACopy(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		f := copyFixture(t)
		f.apply(f.built(version, "new"))
		f.awaitStart("-md2")
		f.addPoolWith(firstImage)
		f.wantSuccess()
		f.wantNodeImages("new")
		f.wantCopies("eu-added", "eu-cp", "eu-md", "eu-md2")
	})
}

func TestTheCopyForAnAddedPoolKeepsThePreviousOnes(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.apply(f.built(virtual.InitialVersion, "a"))
	f.wantSuccess()
	f.Created = nil
	f.retarget(f.built(virtual.InitialVersion, "b"))
	f.awaitStart("-md2")
	f.addPoolWith("a")
	f.wantSuccess()
	f.wantCopies("eu-added", "eu-cp", "eu-cp", "eu-md", "eu-md", "eu-md2", "eu-md2")
}

func TestAnAddedPoolKeepsAnImageOfItsOwn(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		f := copyFixture(t)
		f.apply(f.built(version, "new"))
		f.awaitStart("-md2")
		f.addPoolWith("gpu")
		f.Run(3 * time.Hour)
		f.await(0, "eu", "Refused .*added")
		if got := f.Node("eu-added-1").Image; got != "gpu" {
			t.Errorf("the pool has the image %q", got)
		}
	})
}

func TestClustersThatShareATemplateGetACopyEach(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{CopyTemplates: []string{vsphereKind}},
		onVSphere("eu", shareOneOriginal), onVSphere("us", shareOneOriginal))
	f.apply(f.built(newVersion, "new"))
	f.wantUpgradedOnce()
	f.wantCopies("common", "common")
}

func TestOnlyTheCurrentAndThePreviousCopyRemain(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, func(c *virtual.Cluster) { c.Pools = []int{1} })
	f.Owner(mgmt, "eu").AddTemplate("eu-md-wl-0123456789", firstImage) // The judge reports its deletion.
	f.apply(f.built(newVersion, "a"))
	f.wantSuccess()
	for _, image := range []string{"b", "c", "d"} {
		f.retarget(f.built(newVersion, image))
		f.wantSuccess()
		f.wantCopies("eu-cp", "eu-cp", "eu-md", "eu-md")
	}
}

func shareOneOriginal(c *virtual.Cluster) { c.Infrastructure.Shared = "common" }

func TestOlderCopiesOfASharedOriginalAreDeleted(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, shareOneOriginal)
	f.apply(f.built(newVersion, "a"))
	f.wantSuccess()
	for _, image := range []string{"b", "c", "d"} {
		f.retarget(f.built(newVersion, image))
		f.wantSuccess()
		f.wantCopies("common", "common")
	}
}

func TestAPreviousCopyThatIsNewerThanThePlanRemains(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, shareOneOriginal)
	f.apply(f.built(newVersion, "b"), func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
	f.Run(time.Minute)

	other := &fleetv1.RolloutPolicy{Spec: *f.policy(policyName).Spec.DeepCopy()}
	other.Name, other.Spec.Paused, other.Spec.Target = "other", false, f.built(virtual.InitialVersion, "a")
	f.Create(other)
	f.awaitStart("-cp")
	f.Delete(other) // Only the control plane gets its image.
	f.Run(2 * time.Hour)

	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Paused = false })
	f.Run(3 * time.Hour)
	f.wantNodeImages("b")
	f.wantCopies("common", "common")
}

func TestACopyThatAnotherClusterUsesRemains(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, func(c *virtual.Cluster) { c.Pools = nil })
	f.apply(f.built(virtual.InitialVersion, "a"), func(s *fleetv1.RolloutPolicySpec) { s.Clusters = fleetv1.ClusterSelection{Names: []string{path("eu")}} })
	f.wantSuccess()
	f.AddCluster(mgmt, onVSphere("clone", func(c *virtual.Cluster) {
		c.Pools = nil
		c.Infrastructure.Shared = f.Copies(mgmt)[0]
	}))
	for _, image := range []string{"b", "c", "d"} {
		f.retarget(f.built(virtual.InitialVersion, image))
		f.Run(time.Hour)
		f.wantNodeImages("a", image)
	}
	f.wantCopies("eu-cp", "eu-cp", "eu-cp")
}

func TestADeclaredClusterGetsACommitInsteadOfACopy(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		for _, kinds := range [][]string{nil, {vsphereKind}} {
			f := copyFixture(t, func(c *virtual.Cluster) { c.Git = virtual.MarkVersionAndImage })
			f.RegisterTemplates(mgmt, kinds...)
			f.built(version, "new")
			f.setValues(version, "new")
			f.apply(withImages(version, "${values.image}"), func(s *fleetv1.RolloutPolicySpec) { s.Target.ValuesFrom = "upstream" })
			f.wantUpgradedOnce()
			f.wantNodeImages("new")
			f.wantCommits(1)
			f.wantCopies()
		}
	})
}

func TestNothingIsCopiedBeforeTheRegistrationAllowsIt(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		f := copyFixture(t)
		f.RegisterTemplates(mgmt, awsKind)
		f.apply(f.built(version, "new"))
		f.Run(3 * time.Hour)
		f.wantAdvice("windlass register mgmt .*--copy-templates=AWSMachineTemplate," + vsphereKind)
		f.wantUntouched()
		f.RegisterTemplates(mgmt, awsKind, vsphereKind)
		f.wantUpgradedOnce()
		f.wantCopiedInOrder("new")
	})
}

func TestEachClusterGetsTheTemplatesOfItsName(t *testing.T) {
	t.Parallel()
	onePool := func(c *virtual.Cluster) { c.Pools = []int{1} }
	f := newFixture(t, virtual.ManagementCluster{}, onVSphere("eu", onePool), onVSphere("us", onePool))
	for _, name := range []string{"eu-large", "eu-small", "us-large", "us-small"} {
		f.built(newVersion, name)
		f.Owner(mgmt, name[:2]).AddTemplate(name+"-"+newVersion, name)
	}
	target := to(newVersion)
	target.ClusterAPI.Templates = fleetv1.MachineTemplates{ControlPlane: "${cluster}-small-${version}", Workers: "${cluster}-large-${version}"}
	f.apply(target)
	f.wantUpgradedOnce()
	f.wantNodeImages("eu-small", "eu-large", "us-small", "us-large")
}

func TestAPoolKeepsItsOwnImageIfTheOthersHaveThatOfTheTarget(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, func(c *virtual.Cluster) { c.Overrides = map[string]string{"md2": "windows"} })
	f.apply(withImages(virtual.InitialVersion, firstImage), noCanaries)
	f.wantRefusal("MachineDeployment/eu-md2 has the image windows")
	f.wantUntouched()
}

func TestACancelledUndoCanBeRestarted(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.apply(f.built(virtual.InitialVersion, "a"))
	f.wantSuccess()
	for _, image := range []string{"b", "c", "b", firstImage} {
		f.Created = nil
		f.retarget(f.built(virtual.InitialVersion, image))
		f.awaitStart("-md-")
		f.cancelAndRestart()
		f.wantSuccess()
	}
}

func TestAnExcludedPoolKeepsItsCopyUntilItIsIncluded(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, func(c *virtual.Cluster) { c.Infrastructure.Shared = "common" })
	f.apply(f.built(virtual.InitialVersion, "a"))
	f.wantSuccess()
	f.Owner(mgmt, "eu").Exclude("MachineDeployment", "eu-md2", virtual.Exclusion{})
	f.Run(time.Minute)
	for _, image := range []string{"b", "c", "d"} {
		f.retarget(f.built(newVersion, image))
		f.wantSuccess()
	}
	f.wantNodeImages("d", "a")
	f.wantCopies("common", "common", "common")

	f.Annotate(mgmt, "MachineDeployment", "eu-md2", nil, fleetv1.ExcludeAnnotation)
	f.Run(time.Minute)
	f.retarget(f.built(newVersion, "e"))
	f.wantSuccess()
}

func TestAnAddedPoolKeepsItsImageIfTheOldestGroupHasAnotherEntry(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, func(c *virtual.Cluster) { c.Kind = "KamajiControlPlane" })
	target := f.built(newVersion, "new")
	own := target.ClusterAPI.Images[0]
	own.Pool = "md"
	own.Value = "new-gpu"
	f.built(newVersion, own.Value)
	target.ClusterAPI.Images = append(target.ClusterAPI.Images, own)
	f.Run(time.Minute)
	f.addPoolWith("gpu")
	f.Run(time.Hour)
	f.apply(target, noCanaries)
	f.wantRefusal("both would get new")
	if got := f.Obstacle(mgmt, "eu", target); got != "eu-added would lose its own image" {
		t.Errorf("the judge finds the obstacle %q", got)
	}
}

func TestAHostedClusterInTheMiddleOfAMoveStillNeedsAnImage(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, func(c *virtual.Cluster) { c.Kind = virtual.Kamaji })
	f.Create(&fleetv1.VersionCatalog{
		Name: "upstream",
		Spec: fleetv1.VersionCatalogSpec{Versions: []fleetv1.ListedVersion{{Version: virtual.InitialVersion}}},
	})
	target := fleetv1.Target{
		Version: virtual.InitialVersion, ValuesFrom: "upstream",
		ClusterAPI: &fleetv1.ClusterAPITarget{Images: []fleetv1.TemplateImage{{Value: "${values.image}"}}},
	}
	if _, err := f.Owner(mgmt, "eu").Move(mgmt, 5*time.Minute); err != nil {
		t.Fatal(err)
	}
	f.Run(17 * time.Minute) // Only the Cluster and its control plane have arrived.
	f.apply(target, noCanaries)
	f.Run(3 * time.Hour)
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		t.Errorf("the cluster was planned without an image, and is %s", cu.Status.Phase)
	}
	f.wantStatus("ValueMissing")
}
