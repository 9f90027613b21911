// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

func rollsBackPatches(s *fleetv1.RolloutPolicySpec) {
	rollsBack(s)
	s.Rollback = fleetv1.RollbackPatches
}

// patchFleet has the canary eu, with three control plane machines and two pools, and the cluster us. Neither has a ClusterClass.
func patchFleet(t *testing.T, edits ...func(*virtual.ManagementCluster, *virtual.Cluster)) *fixture {
	t.Helper()
	mc := virtual.ManagementCluster{CopyTemplates: []string{vsphereKind}, RollbackPatches: true}
	eu, us := onVSphere("eu"), onVSphere("us")
	eu.ControlPlane = 3
	us.Pools = []int{1}
	for _, edit := range edits {
		edit(&mc, &eu)
	}
	f := newFixture(t, mc, eu, us)
	f.publish()
	images := &fleetv1.ClusterAPITarget{Images: []fleetv1.TemplateImage{{Value: "${values.image}"}}}
	f.apply(fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream"}, ClusterAPI: images}, rollsBackPatches)
	return f
}

// release publishes an image with the kubelet of its version. One that is called bad does not boot.
func (f *fixture) release(version, image string) {
	f.PublishImage(image, virtual.Image{Kubelet: version, NeverBoots: strings.HasPrefix(image, "bad")})
	f.setValues(version, image)
}

// releaseBadAfter publishes an image that boots until the canary has upgraded a node group.
func (f *fixture) releaseBadAfter(group string) {
	f.t.Helper()
	f.release(newVersion, "half")
	f.RunUntil(2*time.Hour, func() bool {
		lastOld := slices.DeleteFunc(f.runningNodes(), func(name string) bool {
			return !strings.HasPrefix(name, "eu-"+group+"-") || f.Node(name).Image == "half" || f.Object(mgmt, "Machine", name).GetDeletionTimestamp() != nil
		})
		return len(lastOld) == 0
	})
	f.PublishImage("half", virtual.Image{Kubelet: newVersion, NeverBoots: true})
}

// groups returns the version of each node group of a cluster, with the images of its machines.
func (f *fixture) groups(cluster string) map[string]string {
	images := map[string][]string{}
	for _, name := range f.Nodes() {
		if parts := strings.Split(name, "-"); parts[0] == cluster && f.Object(mgmt, "Machine", name) != nil {
			images[parts[1]] = append(images[parts[1]], f.Node(name).Image)
		}
	}
	all := map[string]string{}
	for group, list := range images {
		slices.Sort(list)
		all[group] = f.specVersion(cluster+"-"+group) + ": " + strings.Join(slices.Compact(list), "+")
	}
	return all
}

func (f *fixture) specVersion(group string) string {
	if cp := f.Object(mgmt, virtual.Kubeadm, group); cp != nil {
		v, _, _ := unstructured.NestedString(cp.Object, "spec", "version")
		return v
	}
	v, _, _ := unstructured.NestedString(f.Object(mgmt, "MachineDeployment", group).Object, "spec", "template", "spec", "version")
	return v
}

// wantGroups compares the control plane and the two pools of the canary.
func (f *fixture) wantGroups(cp, md, md2 string) {
	f.t.Helper()
	if diff := cmp.Diff(map[string]string{"cp": cp, "md": md, "md2": md2}, f.groups("eu")); diff != "" {
		f.t.Fatalf("node groups (-want +got):\n%s\n%s\n%+v", diff, f.state("eu"), f.rollback().Status)
	}
}

// runningNodes returns the names of the machines that have a Node.
func (f *fixture) runningNodes() []string {
	return slices.DeleteFunc(f.Nodes(), func(name string) bool {
		return f.Object(mgmt, "Machine", name) == nil || f.NodeState(name).Kubelet == ""
	})
}

// wantAbort expects a rollback that replaces no running node.
func (f *fixture) wantAbort(cp, md, md2 string) {
	f.t.Helper()
	f.await(2*time.Hour, "eu", "^Failed")
	before := f.runningNodes()
	f.awaitRollback(fleetv1.RolloutSucceeded)
	f.Run(6 * time.Hour)
	f.wantGroups(cp, md, md2)
	if diff := cmp.Diff(before, f.runningNodes()); diff != "" {
		f.t.Errorf("running nodes (-before +after):\n%s", diff)
	}
	f.wantAdvice("^$")
}

func (f *fixture) wantCorrectedRelease(version string) {
	f.t.Helper()
	f.release(version, "fixed")
	f.Run(4 * time.Hour)
	f.wantNodeImages("fixed")
	f.wantAdvice("^$")
}

func (f *fixture) wantNoRollback(advice string) {
	f.t.Helper()
	f.Run(6 * time.Hour)
	if ro := f.rollback(); ro.Name != "" {
		f.t.Fatalf("there is a rollback: %+v", ro.Spec.Rollback)
	}
	f.wantAdvice(advice)
}

const (
	oldGroup  = virtual.InitialVersion + ": " + firstImage
	halfGroup = newVersion + ": half"
)

var abortScenarios = map[string]func(*fixture){
	"a control plane": func(f *fixture) {
		f.release(newVersion, "bad")
		f.wantAbort(oldGroup, oldGroup, oldGroup)
		f.wantCorrectedRelease(newVersion)
	},
	"a control plane with a MachineHealthCheck": func(f *fixture) {
		f.AddHealthCheck(mgmt, "eu")
		f.release(newVersion, "bad")
		f.wantAbort(oldGroup, oldGroup, oldGroup)
	},
	"the first pool": func(f *fixture) {
		f.releaseBadAfter("cp")
		f.wantAbort(halfGroup, oldGroup, oldGroup)
		f.wantCorrectedRelease(newVersion)
	},
	"a pool with a MachineHealthCheck": func(f *fixture) {
		f.AddHealthCheck(mgmt, "eu")
		f.releaseBadAfter("cp")
		f.wantAbort(halfGroup, oldGroup, oldGroup)
	},
	"the second pool, while the first keeps the patch": func(f *fixture) {
		f.releaseBadAfter("md")
		f.wantAbort(halfGroup, halfGroup, oldGroup)
		f.wantCorrectedRelease("v1.33.10")
	},
	"a correction that fails too": func(f *fixture) {
		f.releaseBadAfter("cp")
		f.wantAbort(halfGroup, oldGroup, oldGroup)
		f.release(newVersion, "bad2")
		f.Run(10 * time.Minute)
		f.wantAbort(halfGroup, oldGroup, oldGroup)
	},
	"a mistyped version, and then a real one": func(f *fixture) {
		f.release("v1.33.90", "bad")
		f.wantAbort(oldGroup, oldGroup, oldGroup)
		f.wantCorrectedRelease(newVersion)
	},
	"a new image of the previous patch, which fails too": func(f *fixture) {
		f.release(newVersion, "bad")
		f.wantAbort(oldGroup, oldGroup, oldGroup)
		f.release(virtual.InitialVersion, "bad2")
		f.Run(10 * time.Minute)
		f.wantAbort(oldGroup, oldGroup, oldGroup)
	},
	"it waits for a Freeze": func(f *fixture) {
		f.release(newVersion, "bad")
		f.await(time.Hour, "eu", "^Failed")
		freeze := f.freeze()
		f.Run(3 * time.Hour)
		f.wantGroups(newVersion+": bad+"+firstImage, oldGroup, oldGroup)
		f.Delete(freeze)
		f.wantAbort(oldGroup, oldGroup, oldGroup)
	},
	"not after a Node, even if that is gone": func(f *fixture) {
		f.releaseBadAfter("cp")
		f.PublishImage("half", virtual.Image{Kubelet: newVersion, NeverReady: true})
		f.AddHealthCheck(mgmt, "eu")
		f.RunUntil(time.Hour, func() bool { return strings.Contains(f.groups("eu")["md"], "half") })
		f.PublishImage("half", virtual.Image{Kubelet: newVersion, NeverBoots: true})
		f.wantNoRollback("CanaryFailed.* windlass rollback mgmt/\\S+/eu .* catalog add upstream " + newVersion)
	},
	"not with rollback: Images": func(f *fixture) {
		f.edit(rollsBack)
		f.release(newVersion, "bad")
		f.wantNoRollback("CanaryFailed.* windlass rollback mgmt/")
	},
	"not if the machine joins before its window": func(f *fixture) {
		f.NextBootTime = 3 * time.Hour
		f.release(newVersion, "slow")
		f.await(time.Hour, "eu", "^Failed")
		freeze := f.freeze()
		f.Run(4 * time.Hour)
		f.Delete(freeze)
		f.Run(4 * time.Hour)
		if got := f.groups("eu")["cp"]; got != newVersion+": slow" {
			f.t.Errorf("the control plane has %s", got)
		}
	},
	"a canary that is repaired by hand keeps its version": func(f *fixture) {
		revert := f.Owner(mgmt, "eu").SaveManifest()
		f.release(newVersion, "bad")
		f.await(time.Hour, "eu", "^Failed")
		if err := revert(); err != nil {
			f.t.Fatal(err)
		}
		f.wantNoRollback("CanaryFailed")
		f.wantGroups(oldGroup, oldGroup, oldGroup)
		f.wantCorrectedRelease(newVersion)
	},
}

func TestEachFormOfAbort(t *testing.T) {
	t.Parallel()
	names := slices.Sorted(maps.Keys(abortScenarios))
	for _, i := range sample.Below(t, len(names)) {
		t.Run(names[i], func(t *testing.T) {
			t.Parallel()
			abortScenarios[names[i]](patchFleet(t))
		})
	}
}

func TestAnAbortNeedsTheFlagOfTheRegistration(t *testing.T) {
	t.Parallel()
	f := patchFleet(t, func(mc *virtual.ManagementCluster, _ *virtual.Cluster) { mc.RollbackPatches = false })
	f.release(newVersion, "bad")
	f.wantNoRollback("CanaryFailed.* windlass register mgmt .*--rollback-patches")
}

func TestASmallControlPlaneIsAbortedOnlyWithoutAnInstance(t *testing.T) {
	t.Parallel()
	single := func(_ *virtual.ManagementCluster, c *virtual.Cluster) { c.ControlPlane = 1 }
	f := patchFleet(t, single)
	f.release(newVersion, "bad")
	f.wantNoRollback("CanaryFailed.* catalog add upstream " + newVersion)

	f = patchFleet(t, single)
	f.PublishImage("missing", virtual.Image{NoInstance: true})
	f.setValues(newVersion, "missing")
	f.awaitRollback(fleetv1.RolloutSucceeded)
	f.wantGroups(oldGroup, oldGroup, oldGroup)
}

func TestAnAbortWaitsIfAnOldMachineBreaksBeforeItsWrite(t *testing.T) {
	t.Parallel()
	f := patchFleet(t)
	f.release(newVersion, "bad")
	f.await(time.Hour, "eu", "^Failed")
	freeze := f.freeze()
	f.Run(time.Hour)
	f.breakNode("eu-cp-1")
	f.Run(time.Minute)
	f.Delete(freeze)
	f.Run(time.Hour)
	f.wantGroups(newVersion+": bad+"+firstImage, oldGroup, oldGroup)
	f.wantAdvice("fewer than 3 healthy machines")
	f.EditNode("eu-cp-1", func(n *virtual.Node) { n.NotReady = false })
	f.wantAbort(oldGroup, oldGroup, oldGroup)
}

func TestAnAbortDoesNotSucceedWhileKubeadmConfigHasTheAbortedVersion(t *testing.T) {
	t.Parallel()
	f := patchFleet(t)
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
	workload, err := f.ConnectWorkload(mgmt, "eu")
	if err != nil {
		t.Fatal(err)
	}
	config := &corev1.ConfigMap{
		Namespace: metav1.NamespaceSystem, Name: "kubeadm-config",
		Data: map[string]string{"ClusterConfiguration": "kubernetesVersion: " + newVersion},
	}
	if err := workload.Create(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	f.release(newVersion, "bad")
	f.Run(5 * time.Hour) // That includes the automatic retry.
	f.wantAdvice("kubeadm-config .* set that to " + virtual.InitialVersion)

	config.Data["ClusterConfiguration"] = "kubernetesVersion: " + virtual.InitialVersion
	if err := workload.Update(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	f.awaitRollback(fleetv1.RolloutSucceeded)
	f.Run(6 * time.Hour)
	f.wantGroups(oldGroup, oldGroup, oldGroup)
	f.wantAdvice("^$")
}

func TestAMistypedVersionWithoutValuesGivesWayToARealOne(t *testing.T) {
	t.Parallel()
	eu := virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{1}}
	f := newFixture(t, virtual.ManagementCluster{RollbackPatches: true}, eu)
	f.NextBootTime = 999 * time.Hour
	f.publish("v1.33.90")
	f.apply(fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream"}, ClusterAPI: &fleetv1.ClusterAPITarget{}}, rollsBackPatches)
	f.awaitRollback(fleetv1.RolloutSucceeded)
	f.Run(time.Hour)
	f.publish(newVersion)
	f.Run(24 * time.Hour)
	if oldest, newest := f.VersionRange(mgmt, "eu"); oldest != newVersion || newest != newVersion {
		t.Errorf("the cluster runs %s to %s: %+v", oldest, newest, f.policy(policyName).Status.Steps)
	}
}

func TestAnAbortReturnsToTheTemplatesThatThePolicyHadNamed(t *testing.T) {
	t.Parallel()
	eu := virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{2, 1}}
	f := newFixture(t, virtual.ManagementCluster{RollbackPatches: true}, eu)
	f.apply(replaceWith("bad"), rollsBackPatches)
	f.awaitRollback(fleetv1.RolloutSucceeded)
	old := virtual.InitialVersion + ": " + initial
	f.wantGroups(old, old, old)
}

func TestAnAbortSurvivesACrash(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for cp, release := range map[string]func(*fixture){
		oldGroup:  func(f *fixture) { f.release(newVersion, "bad") },
		halfGroup: func(f *fixture) { f.releaseBadAfter("cp") },
	} {
		f := patchFleet(t)
		release(f)
		f.await(time.Hour, "eu", "^Failed")
		f.Run(25 * time.Minute)
		for _, point := range f.crashPoints(func() { f.awaitRollback(fleetv1.RolloutSucceeded) }) {
			f := point.fork(t)
			f.StartHub()
			f.awaitRollback(fleetv1.RolloutSucceeded)
			f.wantGroups(cp, oldGroup, oldGroup)
		}
	}
}

func TestACancelledRollbackDoesNotHideThatItsClusterIsBroken(t *testing.T) {
	t.Parallel()
	f := patchFleet(t, func(_ *virtual.ManagementCluster, c *virtual.Cluster) { c.Pools = nil })
	f.release(virtual.InitialVersion, "next")
	f.RunUntil(time.Hour, func() bool { return len(f.Created) == 2 })
	for _, image := range []string{"next", firstImage} { // The fault is not one of the image.
		f.PublishImage(image, virtual.Image{Kubelet: virtual.InitialVersion, NeverBoots: true})
	}
	f.awaitRollback(fleetv1.RolloutHalted)
	f.Run(3 * time.Hour)
	f.actOnRollback(fleetv1.VerbCancel)
	f.Run(time.Hour)
	if items := f.wantAdvice("^CanaryFailed; .* catalog add .* cancel "); len(items) != 1 || !slices.Equal(clustersOf(items[0]), []string{path("eu")}) {
		t.Errorf("the required actions are %+v", items)
	}
}
