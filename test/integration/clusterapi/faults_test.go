// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package clusterapi_test

import (
	"context"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/lenient"
	"github.com/windlass-dev/windlass/test/suite"
	"github.com/windlass-dev/windlass/test/virtual"
)

var _ = It("gets clusters through faults and changes by their owners, upgrades a mixed fleet, and crosses two minor versions", suite.Slow(), func(ctx SpecContext) {
	together(ctx, freezeDuringADrain, correctABadImage, cancelBehindAHook, changeTheClass, repairAStuckControlPlane, upgradeAMixedFleet, climbTwoMinors,
		removeAPoolAndSkipAVersion, freezeAPoolWithoutSurge)
}, SpecTimeout(15*time.Minute))

// freezeDuringADrain has its hold denied before the start and at the Freeze, and restored from a backup.
func freezeDuringADrain(ctx context.Context) {
	release, allow := blockSecondDrain(ctx, frozen), denyPauses(ctx, frozen)
	start(ctx, frozen, fleetv1.ClusterAPITarget{})
	await(ctx, frozen, "Pending "+policy.ReasonVersionRefused+": .*"+pausesDenied)
	Expect(machines(ctx, frozen)).To(HaveEach(before))
	allow()
	patch(ctx, stack.Client, clusterKind, frozen, frozen, `{"metadata": {"labels": {"retry": "now"}}}`) // instead of waiting a minute
	await(ctx, frozen, "Progressing .* 2 of 3 done")
	Eventually(summary).WithContext(ctx).WithArguments(stack.Client, frozen).Should(Equal(drainingSecond))
	allow = denyPauses(ctx, frozen)
	freeze := freezePolicy(ctx, frozen)
	await(ctx, frozen, `\w+ `+policy.ReasonStopFailed+": .*"+pausesDenied)
	allow()
	Eventually(pools).WithContext(ctx).WithArguments(frozen).Should(ConsistOf(held()))
	release()
	Eventually(summary).WithContext(ctx).WithArguments(stack.Client, frozen).Should(Equal(oneLeft))
	Consistently(summary).WithContext(ctx).WithArguments(stack.Client, frozen).WithTimeout(5 * time.Second).Should(Equal(oneLeft))
	patch(ctx, stack.Client, poolKind, frozen, frozen+"-md", withoutManagedFields)
	Expect(hub.Hub.Delete(ctx, freeze)).To(Succeed())
	awaitSuccess(ctx, frozen)
}

// correctABadImage also overtakes a patch that another policy has planned, and that Cluster API would accept as a downgrade.
func correctABadImage(ctx context.Context) {
	const overtaken = "overtaken"
	freeze := freezePolicy(ctx, overtaken)
	Expect(hub.Hub.Create(ctx, lenient.Policy(&fleetv1.RolloutPolicy{
		Namespace: env.HubNamespace, Name: overtaken,
		Spec: fleetv1.RolloutPolicySpec{
			Target:   fleetv1.Target{Version: "v1.33.10", ClusterAPI: &fleetv1.ClusterAPITarget{}},
			Clusters: fleetv1.ClusterSelection{Names: []string{path(badImage)}}, Canaries: fleetv1.Canaries{None: new(true)},
			AnyTime: new(true),
		},
	}))).To(Succeed())
	Eventually(upgrades).WithContext(ctx).WithArguments(overtaken).Should(ConsistOf(HavePrefix(badImage + " Pending")))
	makeTemplate(ctx, badImage, "bad", "24h")
	makeTemplate(ctx, badImage, "good", "0s")
	start(ctx, badImage, fleetv1.ClusterAPITarget{Templates: fleetv1.MachineTemplates{ControlPlane: "bad"}})
	Eventually(machines).WithContext(ctx).WithArguments(badImage).Should(ContainElement(after))
	editPolicy(ctx, badImage, `{"target":{"clusterAPI":{"templates":{"controlPlane":"good"}}}}`)
	awaitSuccess(ctx, badImage)

	Expect(hub.Hub.Delete(ctx, freeze)).To(Succeed())
	Eventually(upgrades).WithContext(ctx).WithArguments(overtaken).Should(ConsistOf(HavePrefix(badImage + " Ineligible " + policy.ReasonDowngrade)))
	Expect(machines(ctx, badImage)).To(HaveEach(after))
}

// cancelBehindAHook ends with the command that windlass status lists for a hold, after a restore.
func cancelBehindAHook(ctx context.Context) {
	patch(ctx, stack.Client, clusterKind, hooked, hooked, `{"metadata":{"annotations":{"`+virtual.HookAnnotation+`":""}}}`)
	start(ctx, hooked, fleetv1.ClusterAPITarget{})
	await(ctx, hooked, "Progressing "+policy.ReasonReplacementBlocked+": a lifecycle hook blocks the upgrade: .*"+virtual.HookAnnotation)
	Expect(hub.Hub.Delete(ctx, &fleetv1.RolloutPolicy{Namespace: env.HubNamespace, Name: hooked})).To(Succeed())
	rollouts := []client.DeleteAllOfOption{client.InNamespace(env.HubNamespace), client.MatchingLabels{"fleet.windlass.dev/policy": hooked}}
	Expect(hub.Hub.DeleteAllOf(ctx, &fleetv1.Rollout{}, rollouts...)).To(Succeed())
	Eventually(upgrades).WithContext(ctx).WithArguments(hooked).ShouldNot(ContainElement(MatchRegexp("Progressing|Holding")))
	Eventually(recorded).WithContext(ctx).Should(ContainElement(And(HaveField("Spec.Cluster.Name", hooked),
		HaveField("Status.Holds", ConsistOf(fleetv1.Hold{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: hooked})))))
	patch(ctx, stack.Client, clusterKind, hooked, hooked, `{"metadata":{"annotations":{"`+virtual.HookAnnotation+`":null}}}`)
	Eventually(summary).WithContext(ctx).WithArguments(stack.Client, hooked).Should(
		HavePrefix("control plane v1.34.3, worker v1.33.4, topology False MachineDeploymentsUpgradeDeferred"))

	expectAnEmptyApplyToRelease(ctx, hooked)
	patch(ctx, stack.Client, clusterKind, hooked, hooked, withoutManagedFields)
	Expect(releaseHold(ctx, "Cluster/hooked/hooked")).To(Equal("Released the hold on Cluster/hooked/hooked."))
	Eventually(machines).WithContext(ctx).WithArguments(hooked).Should(HaveEach(after))
}

// changeTheClass is refused for a class that cannot be reconciled, and succeeds with one that has a new variable with a default.
func changeTheClass(ctx context.Context) {
	derive := func(name string, ready metav1.ConditionStatus, edit func(*clusterv1.ClusterClassSpec)) {
		class := &clusterv1.ClusterClass{}
		Expect(stack.Client.Get(ctx, client.ObjectKey{Namespace: reclassed, Name: reclassed}, class)).To(Succeed())
		class.ObjectMeta = metav1.ObjectMeta{Namespace: reclassed, Name: name}
		edit(&class.Spec)
		Expect(stack.Client.Create(ctx, class)).To(Succeed())
		Eventually(func() (bool, error) {
			err := stack.Client.Get(ctx, client.ObjectKeyFromObject(class), class)
			return meta.IsStatusConditionPresentAndEqual(class.Status.Conditions, clusterv1.ClusterClassVariablesReadyCondition, ready), err
		}).WithContext(ctx).Should(BeTrue())
	}
	derive("broken", metav1.ConditionFalse, func(s *clusterv1.ClusterClassSpec) {
		s.Patches = []clusterv1.ClusterClassPatch{{Name: "missing", External: &clusterv1.ExternalPatchDefinition{
			DiscoverVariablesExtension: "discover.missing", GeneratePatchesExtension: "generate.missing",
		}}}
	})
	derive("defaulted", metav1.ConditionTrue, func(s *clusterv1.ClusterClassSpec) {
		s.Variables = []clusterv1.ClusterClassVariable{{Name: "zone", Required: new(true), Schema: clusterv1.VariableSchema{
			OpenAPIV3Schema: clusterv1.JSONSchemaProps{Type: "string", Default: &apiextensionsv1.JSON{Raw: []byte(`"a"`)}},
		}}}
	})
	start(ctx, reclassed, fleetv1.ClusterAPITarget{ClusterClass: "broken"})
	await(ctx, reclassed, "Pending "+policy.ReasonVersionRefused+": .*hasn't been successfully reconciled")
	editPolicy(ctx, reclassed, `{"target":{"clusterAPI":{"clusterClass":"defaulted"}}}`)
	awaitSuccess(ctx, reclassed)
	c := &clusterv1.Cluster{}
	Expect(stack.Client.Get(ctx, client.ObjectKey{Namespace: reclassed, Name: reclassed}, c)).To(Succeed())
	Expect(c.Spec.Topology).To(And(HaveField("ClassRef.Name", "defaulted"), HaveField("Variables", ConsistOf(HaveField("Name", "zone")))))
}

// start creates a policy with the name of its only cluster.
func start(ctx context.Context, name string, target fleetv1.ClusterAPITarget) {
	GinkgoHelper()
	Expect(hub.Hub.Create(ctx, lenient.Policy(&fleetv1.RolloutPolicy{
		Namespace: env.HubNamespace, Name: name,
		Spec: fleetv1.RolloutPolicySpec{
			Target:   fleetv1.Target{ClusterAPI: &target, Version: after, MinorUpgrade: fleetv1.MinorUpgradeAllow},
			Clusters: fleetv1.ClusterSelection{Names: []string{path(name)}}, Canaries: fleetv1.Canaries{None: new(true)},
			AnyTime: new(true),
		},
	}))).To(Succeed())
}

func editPolicy(ctx context.Context, name, spec string) {
	GinkgoHelper()
	patch(ctx, hub.Hub, fleetv1.GroupVersion.WithKind("RolloutPolicy"), env.HubNamespace, name, `{"spec":`+spec+`}`)
}

// await waits until an upgrade of a cluster has a phase, reason and message that match a regular expression.
func await(ctx context.Context, name, pattern string) {
	GinkgoHelper()
	Eventually(upgrades).WithContext(ctx).WithArguments(name).WithPolling(time.Second).Should(ContainElement(MatchRegexp("^" + name + " " + pattern)))
}

func awaitSuccess(ctx context.Context, name string) {
	GinkgoHelper()
	await(ctx, name, "Succeeded")
	Expect(stack.Kubelets(ctx, name)).To(HaveEach(after))
	Expect(pools(ctx, name)).NotTo(ContainElement(held()))
}

// blockSecondDrain keeps the workers of a cluster from being deleted, except the first one that Cluster API picks. The in-memory API
// servers cannot evict pods, so a hook stands in for a PodDisruptionBudget.
func blockSecondDrain(ctx context.Context, name string) (release func()) {
	GinkgoHelper()
	list := &clusterv1.MachineList{}
	Expect(stack.Client.List(ctx, list, client.InNamespace(name))).To(Succeed())
	workers := slices.DeleteFunc(list.Items, func(m clusterv1.Machine) bool { return !strings.HasPrefix(m.Name, name+"-md") })
	annotate := func(m clusterv1.Machine, key, value string) {
		patch(ctx, stack.Client, machineKind, name, m.Name, `{"metadata":{"annotations":{"`+key+`":`+value+`}}}`)
	}
	const hook = clusterv1.PreDrainDeleteHookAnnotationPrefix + "/test"
	annotate(workers[0], clusterv1.DeleteMachineAnnotation, `""`)
	for _, m := range workers[1:] {
		annotate(m, hook, `""`)
	}
	return func() {
		for _, m := range workers[1:] {
			annotate(m, hook, "null")
		}
	}
}

func climbTwoMinors(ctx context.Context) {
	makeTemplate(ctx, climbing, "image-1.33", "0s")
	Expect(hub.Hub.Create(ctx, lenient.Policy(&fleetv1.RolloutPolicy{
		Namespace: env.HubNamespace, Name: climbing,
		Spec: fleetv1.RolloutPolicySpec{
			Target: fleetv1.Target{
				Versions: []string{before, after}, MinorUpgrade: fleetv1.MinorUpgradeAllow,
				ClusterAPI: &fleetv1.ClusterAPITarget{Templates: fleetv1.MachineTemplates{ControlPlane: "image-${minor}", Workers: "image-${minor}"}},
			},
			Clusters: fleetv1.ClusterSelection{Names: []string{path(climbing)}}, Canaries: fleetv1.Canaries{None: new(true)},
			AnyTime: new(true),
		},
	}))).To(Succeed())
	await(ctx, climbing, ".*a later step cannot start: .*image-1.34")
	Expect(machines(ctx, climbing)).To(HaveEach("v1.32.3"))
	makeTemplate(ctx, climbing, "image-1.34", "0s")
	patch(ctx, stack.Client, clusterKind, climbing, climbing, `{"metadata": {"labels": {"retry": "now"}}}`) // instead of waiting a minute
	Eventually(upgrades).WithContext(ctx).WithArguments(climbing).Should(ContainElement(ContainSubstring("Succeeded")))
	Eventually(upgrades).WithContext(ctx).WithArguments(climbing).Should(ConsistOf(ContainSubstring("Succeeded"), ContainSubstring("Succeeded")))
	Expect(stack.Kubelets(ctx, climbing)).To(HaveEach(after))
}
