// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

func catchesUp(s *fleetv1.RolloutPolicySpec) {
	s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade}
}

// upgradedFromFile returns a fleet whose cluster eu has got a new image, and a function that applies its original file.
func upgradedFromFile(t *testing.T, manager, version string, edits ...func(*fleetv1.RolloutPolicySpec)) (*fixture, func()) {
	t.Helper()
	f := copyFixture(t, func(c *virtual.Cluster) {
		c.ControlPlane = 1
		c.Pools = []int{1}
	})
	applyOriginal := f.Owner(mgmt, "eu").SaveFile(manager)
	f.apply(f.built(version, "new"), edits...)
	f.wantSuccess()
	f.Run(5 * time.Minute)
	f.wantActions("")
	return f, applyOriginal
}

// wantActions compares the reason and the verbs of each required action.
func (f *fixture) wantActions(want string) {
	f.t.Helper()
	var got []string
	for _, item := range f.wantAdvice("") {
		got = append(got, item.Reason+":")
		for _, step := range item.Steps {
			got = append(got, step.Verb)
		}
	}
	if diff := cmp.Diff(want, strings.Join(got, " ")); diff != "" {
		f.t.Fatalf("required actions (-want +got):\n%s\n%+v", diff, f.wantAdvice(""))
	}
}

// wantWriter checks that there is one required action, and that it names a client.
func (f *fixture) wantWriter(name string) {
	f.t.Helper()
	items := f.wantAdvice("")
	names := func(c advice.Cause) bool { return c.Why != nil && strings.Contains(c.Why.Message, name) }
	if len(items) != 1 || !strings.Contains(items[0].What, name) && !slices.ContainsFunc(items[0].Causes, names) {
		f.t.Fatalf("got %+v, want one action that names %s", items, name)
	}
}

func (f *fixture) allowVersion(version string) {
	annotation := map[string]string{fleetv1.AllowVersionAnnotation: version}
	f.Annotate(mgmt, virtual.Kubeadm, "eu-cp", annotation)
	f.Annotate(mgmt, machineDeployment, "eu-md", annotation)
}

// revertScenarios start after the upgrade of a cluster that kubectl has created, by a policy with catch-up.
var revertScenarios = map[string]func(f *fixture, applyOriginal func()){
	"the action ends when the corrected file is applied": func(f *fixture, applyOriginal func()) {
		applyOriginal()
		f.Run(time.Minute)
		f.wantActions("WriteReverted: register annotate")
		f.wantAdvice(`has undone .*KubeadmControlPlane/eu-cp has .*template=` + firstImage)
		f.wantWriter(`kubectl (field manager "kubectl")`)
		f.wantFleet(3*time.Hour, 2, "new")
		f.wantActions("WriteReverted: explain register")
		nodes := f.Nodes()
		f.Owner(mgmt, "eu").SaveFile("kubectl")
		f.Run(time.Hour)
		f.wantActions("")
		if diff := cmp.Diff(nodes, f.Nodes()); diff != "" {
			f.t.Errorf("nodes (-want +got):\n%s", diff)
		}
	},
	"the action ends with the guard": func(f *fixture, applyOriginal func()) {
		applyOriginal()
		f.RegisterGuard(mgmt)
		f.Run(time.Minute)
		f.wantActions("WriteReverted: annotate")
		f.wantFleet(3*time.Hour, 2, "new")
		f.wantActions("")
	},
	"a second revert lasts until a restart": func(f *fixture, applyOriginal func()) {
		applyOriginal()
		f.wantFleet(3*time.Hour, 2, "new")
		applyOriginal()
		f.wantFleet(6*time.Hour, 2, firstImage)
		f.wantActions("WriteReverted: register restart annotate")
		f.request("again", fleetv1.VerbRestart)
		f.wantFleet(time.Hour, 3, "new")
		f.wantActions("WriteReverted: explain register")
	},
	"a second revert lasts until the next release": func(f *fixture, applyOriginal func()) {
		applyOriginal()
		f.wantFleet(3*time.Hour, 2, "new")
		applyOriginal()
		f.wantFleet(3*time.Hour, 2, firstImage)
		f.retarget(f.built("v1.33.10", "newer"))
		f.wantFleet(time.Hour, 3, "newer")
		f.wantActions("")
	},
	"a revert of the catch-up is the same action": func(f *fixture, applyOriginal func()) {
		applyOriginal()
		f.RunUntil(3*time.Hour, func() bool {
			return strings.Contains(f.Object(mgmt, machineDeployment, "eu-md").GetAnnotations()["windlass.dev/replacing"], "-")
		})
		f.Run(10 * time.Second)
		applyOriginal()
		f.Run(6 * time.Hour)
		f.wantWriter(`"kubectl"`)
	},
	"an overruled write is no revert, and is not undone": func(f *fixture, applyOriginal func()) {
		f.allowVersion(virtual.InitialVersion)
		applyOriginal()
		f.Run(time.Minute)
		f.allowVersion("")
		f.wantFleet(3*time.Hour, 1, firstImage)
		f.wantActions("")
	},
	"the annotation accepts a revert afterwards": func(f *fixture, applyOriginal func()) {
		applyOriginal()
		f.Run(time.Minute)
		f.wantAdvice("annotate kubeadmcontrolplane/eu-cp machinedeployments.cluster.x-k8s.io/eu-md .*allow-version=" + virtual.InitialVersion)
		f.allowVersion(virtual.InitialVersion)
		f.wantFleet(3*time.Hour, 1, firstImage)
		f.wantActions("")
	},
	"the hub was down": func(f *fixture, applyOriginal func()) {
		f.StopHub()
		applyOriginal()
		f.Run(20 * time.Minute)
		f.StartHub()
		f.Run(5 * time.Minute)
		f.wantActions("WriteReverted: register annotate")
	},
	"an earlier release has upgraded the cluster": func(f *fixture, applyOriginal func()) {
		f.StopHub()
		wc := virtual.List[*fleetv1.WorkloadCluster](f.Env)[0].DeepCopy()
		wc.Status.Verified = nil
		if err := f.Operator().Status().Update(f.t.Context(), wc); err != nil {
			f.t.Fatal(err)
		}
		applyOriginal()
		f.StartHub()
		f.Run(5 * time.Minute)
		f.wantActions("WriteReverted: register annotate")
	},
	"a new pool is no revert": func(f *fixture, _ func()) {
		f.Owner(mgmt, "eu").AddPool(machineDeployment, "eu-gpu", 1)
		f.SetField(mgmt, machineDeployment, "eu-gpu", virtual.InitialVersion, "spec", "template", "spec", "version")
		f.Run(10 * time.Minute)
		f.wantActions("")
	},
}

func TestARevertedClusterRequiresOneAction(t *testing.T) {
	t.Parallel()
	for name, scenario := range revertScenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			scenario(upgradedFromFile(t, "kubectl", newVersion, catchesUp))
		})
	}
}

func TestARevertOfOnlyTheImageReplacesTheActionOfAClusterThatIsBehind(t *testing.T) {
	t.Parallel()
	f, applyOriginal := upgradedFromFile(t, "helm", virtual.InitialVersion)
	applyOriginal()
	f.wantFleet(3*time.Hour, 1, firstImage)
	f.wantActions("WriteReverted: register restart annotate")
	f.wantWriter(`Helm (field manager "helm")`)
}

func TestCatchUpDoesNotFightAToolThatKeepsApplying(t *testing.T) {
	t.Parallel()
	f, sync := upgradedFromFile(t, "argocd-controller", newVersion, catchesUp)
	sync()
	f.wantFleet(6*time.Hour, 1, firstImage)
	f.wantActions("WriteReverted: policy new restart annotate")
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{fleetv1.VersionIgnoredAnnotation: "true"})
	f.wantFleet(2*time.Hour, 2, "new")
	f.wantActions("")
}

func TestTheCatchUpOfAnotherClusterOmitsARevertedOne(t *testing.T) {
	t.Parallel()
	f, sync := upgradedFromFile(t, "argocd-controller", newVersion, catchesUp)
	sync()
	f.AddCluster(mgmt, onVSphere("us"))
	f.wantFleet(4*time.Hour, 2, firstImage, "new")
	f.wantActions("WriteReverted: policy new restart annotate")
	f.request("again", fleetv1.VerbRestart)
	f.wantFleet(time.Hour, 3, "new", "new")
}

func TestARevertedCommitIsRepeatedOnce(t *testing.T) {
	t.Parallel()
	f := newGitFixture(t, newVersion, inGit("eu", false))
	f.edit(catchesUp)
	f.wantSuccess()
	f.Run(5 * time.Minute)
	f.eu().Revert()
	f.Run(20 * time.Minute)
	f.wantActions("WriteReverted: annotate")
	f.Run(3 * time.Hour)
	f.wantActions("")
	f.eu().Revert()
	f.Run(6 * time.Hour)
	f.wantActions("WriteReverted: restart annotate")
	f.wantCommits(2)
}

func TestACanaryThatIsRevertedInItsSoakNeitherPassesNorFails(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "eu2", "eu3")
	group := f.Owner(mgmt, "eu1")
	f.setImages("a")
	f.await(2*time.Hour, "eu1", "^Succeeded")
	f.Run(30 * time.Minute)
	group.SetVariable("", "amiID", initial)
	f.Run(time.Minute)
	f.SetWorkloads(mgmt, "eu1", virtual.WorkloadsBroken)
	f.wantFleet(110*time.Minute, 1, initial, "a", initial)
	f.wantFleet(6*time.Hour, 1, initial, "a", "a")
	f.wantNoFailedArtifact()
	f.wantActions("WriteReverted: restart annotate")
}

func TestACanaryWhoseImageAnotherPolicyReplacesInItsSoakDoesNotPass(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "eu2", "eu3")
	f.setImages("a")
	f.await(2*time.Hour, "eu1", "^Succeeded")
	other := &fleetv1.RolloutPolicy{Name: "other", Spec: *f.policy(policyName).Spec.DeepCopy()}
	other.Spec.Priority = new(int32(1))
	other.Spec.Clusters = fleetv1.ClusterSelection{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"special": "true"}}}
	other.Spec.Target.Follow = nil
	other.Spec.Target.Version = virtual.InitialVersion
	other.Spec.Target.ClusterAPI.Variables[0].Value = "special"
	f.Owner(mgmt, "eu1").SetLabel("special", "true")
	f.Run(time.Minute)
	f.Create(other)
	f.wantFleet(time.Hour, 2, "special", "a", initial)
	f.wantNoFailedArtifact()
}

func TestARevertedCanaryStopsItsSoakWithoutAutomaticRecovery(t *testing.T) {
	t.Parallel()
	f := plainFleet(t, virtual.Kubeadm)
	applyOriginal := f.Owner(mgmt, "eu").SaveFile("kubectl")
	f.apply(to(newVersion), func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(60) })
	f.await(time.Hour, "eu", "^Succeeded")
	f.Run(10 * time.Minute)
	applyOriginal()
	f.Run(2 * time.Hour)
	f.wantActions("SoakStopped: register describe promote cancel")
	f.wantAdvice(`was upgraded or reverted by another client or policy after its upgrade.*"kubectl"`)
	f.request("without", fleetv1.VerbPromote)
	f.await(time.Hour, "us", "^Succeeded")
	f.Run(10 * time.Minute)
	f.wantActions("WriteReverted: register restart annotate")
}

func TestARollbackIsNoRevert(t *testing.T) {
	t.Parallel()
	f, _ := upgradedFromFile(t, "kubectl", virtual.InitialVersion, automatic)
	f.request("back", fleetv1.VerbRollback, "eu")
	f.wantFleet(2*time.Hour, 2, firstImage)
	if v := virtual.List[*fleetv1.WorkloadCluster](f.Env)[0].Status.Verified; v.Revert != nil {
		t.Errorf("got the revert %+v", v.Revert)
	}
}

func TestCopiesAreStillMadeAndDeletedAfterHelmHasAdoptedOne(t *testing.T) {
	t.Parallel()
	f, _ := upgradedFromFile(t, "helm", newVersion)
	for _, name := range f.Copies(mgmt) {
		f.Annotate(mgmt, vsphereKind, name, map[string]string{"meta.helm.sh/release-name": "eu"})
	}
	f.RemoveObject(mgmt, vsphereKind, "eu-cp")
	f.RemoveObject(mgmt, vsphereKind, "eu-md")
	adopted := f.Copies(mgmt)
	for i, image := range []string{"second", "third"} {
		f.retarget(f.built(newVersion, image))
		f.wantFleet(time.Hour, i+2, image)
	}
	f.wantCopies("eu-cp", "eu-cp", "eu-md", "eu-md")
	for _, name := range adopted {
		if f.Object(mgmt, vsphereKind, name) != nil {
			t.Errorf("%s is left", name)
		}
	}
}

func TestAHoldAfterARevertIsNoSecondAction(t *testing.T) {
	t.Parallel()
	for name, edits := range map[string][]func(*fleetv1.RolloutPolicySpec){"by default": nil, "with automatic recovery": {automatic}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := copyFixture(t, func(c *virtual.Cluster) { c.Pools = []int{3} })
			f.Owner(mgmt, "eu").SaveFile("argocd-controller")
			f.apply(f.built(newVersion, "new"), append(edits, noCanaries, func(s *fleetv1.RolloutPolicySpec) {
				s.Waves[0].MaxFailures = new(intstr.FromInt32(1))
			})...)
			f.awaitDrain("eu-md-2")
			f.SetField(mgmt, virtual.Kubeadm, "eu-cp", virtual.InitialVersion, "spec", "version")
			f.Run(12 * time.Hour)
			if holds := virtual.List[*fleetv1.WorkloadCluster](f.Env)[0].Status.Holds; len(holds) != 1 {
				t.Fatalf("got the holds %+v, want one", holds)
			}
			f.wantWriter("after the hub wrote the target")
			f.request("stop", fleetv1.VerbCancel)
			f.Run(time.Hour)
			if items := f.wantAdvice("policy new.*--hold=MachineDeployment/shop/eu-md"); len(items) != 1 {
				t.Errorf("got %+v, want one action", items)
			}
		})
	}
}
