// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package clusterapi_test

import (
	"context"
	"encoding/json"
	"fmt"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	registrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apitypes "k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/virtual"
)

func removeAPoolAndSkipAVersion(ctx context.Context) {
	const next = "v1.34.4"
	annotate := func(key, value string) {
		patch(ctx, stack.Client, clusterKind, skipping, skipping, `{"metadata":{"annotations":{"`+key+`":`+value+`}}}`)
	}
	Expect(applyAsFlux(ctx, skipping, `,"spec":{"topology":{"workers":{"machineDeployments":[{"name":"extra","class":"worker","replicas":0}]}}}`)).To(Succeed())
	Eventually(pools).WithContext(ctx).WithArguments(skipping).Should(HaveLen(2))
	annotate(virtual.HookAnnotation, `""`)
	start(ctx, skipping, fleetv1.ClusterAPITarget{})
	await(ctx, skipping, "Progressing "+policy.ReasonReplacementBlocked)

	By("removing a deferred pool by server-side apply")
	Expect(deferred(ctx, skipping)).To(ConsistOf("md", "extra"))
	Eventually(applyAsFlux).WithContext(ctx).WithArguments(skipping, "").WithTimeout(30 * time.Second).Should(Succeed())
	Expect(deferred(ctx, skipping)).To(ConsistOf("md"))
	Eventually(pools).WithContext(ctx).WithArguments(skipping).Should(HaveLen(1))

	By("changing the target when only the control plane has the first one")
	stop := freezePolicy(ctx, skipping)
	await(ctx, skipping, "Holding")
	annotate(virtual.HookAnnotation, "null")
	Eventually(summary).WithContext(ctx).WithArguments(stack.Client, skipping).Should(
		HavePrefix("control plane v1.34.3, worker v1.33.4, topology False MachineDeploymentsUpgradeDeferred"))
	editPolicy(ctx, skipping, `{"target":{"version":"`+next+`"}}`)
	await(ctx, skipping, "Skipped")
	Expect(hub.Hub.Delete(ctx, stop)).To(Succeed())
	await(ctx, skipping, `\w+ `+policy.ReasonVersionRefused+": an earlier upgrade to "+after+" stopped .*"+capi.SkipVersionCheckAnnotation+"=")
	drain := blockDrains(ctx, skipping) // so that the upgrade cannot end between two polls
	annotate(capi.SkipVersionCheckAnnotation, `""`)
	await(ctx, skipping, "Progressing .*"+capi.SkipVersionCheckAnnotation+"-$")
	annotate(capi.SkipVersionCheckAnnotation, "null")
	drain()
	await(ctx, skipping, "Succeeded")
	Expect(stack.Kubelets(ctx, skipping)).To(HaveEach(next))
	Expect(pools(ctx, skipping)).To(ConsistOf(HaveField("Annotations", HaveKeyWithValue(clusterv1.RevisionAnnotation, "2"))), "one rollout")
}

func freezeAPoolWithoutSurge(ctx context.Context) {
	patch(ctx, stack.Client, poolKind, surgeless, surgeless+"-md", `{"spec":{"rollout":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}}`)
	extra := addEmptyPool(ctx, surgeless)
	drain := blockDrains(ctx, surgeless)
	timeouts := timeOutVersionWrites(ctx, surgeless, 3)
	makeTemplate(ctx, surgeless, "slow", "10s")
	start(ctx, surgeless, fleetv1.ClusterAPITarget{Templates: fleetv1.MachineTemplates{Workers: "slow"}})

	By("deleting a pool during the control plane, whose version is written after three timeouts")
	Eventually(machines).WithContext(ctx).WithArguments(surgeless).Should(ContainElement(after))
	Expect(timeouts.Load()).To(BeNumerically(">", 3))
	Expect(stack.Client.Delete(ctx, extra)).To(Succeed())

	By("freezing the other pool while its first machine drains")
	Eventually(summary).WithContext(ctx).WithArguments(stack.Client, surgeless).Should(HaveSuffix("deleting"))
	stop := freezePolicy(ctx, surgeless)
	Eventually(pools).WithContext(ctx).WithArguments(surgeless).Should(ConsistOf(held()))
	drain()
	const refilled = "control plane v1.34.3, worker v1.33.4, worker v1.34.3"
	Eventually(summary).WithContext(ctx).WithArguments(stack.Client, surgeless).Should(Equal(refilled))
	Expect(pools(ctx, surgeless)).To(ConsistOf(held()))
	arriveWithoutMachines(ctx, surgeless)
	Expect(summary(ctx, stack.Client, surgeless)).To(Equal(refilled))
	Expect(hub.Hub.Delete(ctx, stop)).To(Succeed())
	awaitSuccess(ctx, surgeless)
}

// arriveWithoutMachines copies a Cluster and its held pool to another namespace, as clusterctl move does before it copies the Machines.
func arriveWithoutMachines(ctx context.Context, name string) {
	const target = "arriving"
	Expect(stack.Client.Create(ctx, &corev1.Namespace{Name: target})).To(Succeed())
	arrive := func(kind schema.GroupVersionKind, object string) *unstructured.Unstructured {
		o := capi.Object(kind)
		Expect(stack.Client.Get(ctx, client.ObjectKey{Namespace: name, Name: object}, o)).To(Succeed())
		managers, err := json.Marshal(o.GetManagedFields())
		Expect(err).NotTo(HaveOccurred())
		o.SetNamespace(target)
		o.SetResourceVersion("")
		o.SetOwnerReferences(nil)
		Expect(unstructured.SetNestedField(o.Object, kind == clusterKind, "spec", "paused")).To(Succeed())
		Expect(stack.Client.Create(ctx, o)).To(Succeed())
		patch(ctx, stack.Client, kind, target, object, `{"metadata":{"managedFields":`+string(managers)+`}}`)
		return o
	}
	cluster, pool := arrive(clusterKind, name), arrive(poolKind, name+"-md")
	Consistently(pools).WithContext(ctx).WithArguments(target).WithTimeout(5 * time.Second).Should(ConsistOf(held()))

	Expect(stack.Client.Delete(ctx, pool)).To(Succeed())
	Eventually(pools).WithContext(ctx).WithArguments(target).Should(ConsistOf(Not(held())), "the hold would block this deletion")
	Expect(stack.Client.Delete(ctx, cluster)).To(Succeed())
	for _, o := range []*unstructured.Unstructured{pool, cluster} {
		patch(ctx, stack.Client, o.GroupVersionKind(), target, o.GetName(), `{"metadata":{"finalizers":null}}`)
	}
	Eventually(recorded).WithContext(ctx).ShouldNot(ContainElement(HaveField("Spec.Cluster.Namespace", target)))
}

// applyAsFlux makes a server-side apply of a Cluster with some more JSON fields.
func applyAsFlux(ctx context.Context, name, fields string) error {
	body := fmt.Appendf(nil, `{"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"namespace":%q,"name":%[1]q}%s}`, name, fields)
	return stack.Client.Patch(ctx, &clusterv1.Cluster{Namespace: name, Name: name},
		client.RawPatch(apitypes.ApplyPatchType, body), client.FieldOwner("kustomize-controller"))
}

func freezePolicy(ctx context.Context, name string) *fleetv1.Freeze {
	GinkgoHelper()
	freeze := &fleetv1.Freeze{
		Namespace: env.HubNamespace, Name: name,
		Spec: fleetv1.FreezeSpec{Scope: fleetv1.FreezeScope{Policies: []string{name}}, By: "admin", Reason: "test", Reference: "CHG1"},
	}
	Expect(hub.Hub.Create(ctx, freeze)).To(Succeed())
	return freeze
}

// addEmptyPool adds a MachineDeployment without machines, and waits until the inventory has it.
func addEmptyPool(ctx context.Context, name string) *clusterv1.MachineDeployment {
	GinkgoHelper()
	existing, err := pools(ctx, name)
	Expect(err).NotTo(HaveOccurred())
	pool := &clusterv1.MachineDeployment{
		Namespace: name, Name: name + "-extra",
		Spec: clusterv1.MachineDeploymentSpec{ClusterName: name, Replicas: new(int32(0))},
	}
	pool.Spec.Template.Spec = existing[0].Spec.Template.Spec
	Expect(stack.Client.Create(ctx, pool)).To(Succeed())
	Eventually(recorded).WithContext(ctx).Should(ContainElement(HaveField("Status.Pools", ContainElement(HaveField("Name", pool.Name)))))
	return pool
}

// blockDrains keeps all workers of a cluster from being deleted.
func blockDrains(ctx context.Context, name string) (release func()) {
	GinkgoHelper()
	list := &clusterv1.MachineList{}
	Expect(stack.Client.List(ctx, list, client.InNamespace(name), client.HasLabels{clusterv1.MachineDeploymentNameLabel})).To(Succeed())
	setHook := func(value string) {
		for _, m := range list.Items {
			patch(ctx, stack.Client, machineKind, name, m.Name,
				`{"metadata":{"annotations":{"`+clusterv1.PreDrainDeleteHookAnnotationPrefix+`/test":`+value+`}}}`)
		}
	}
	setHook(`""`)
	return func() { setHook("null") }
}

// timeOutVersionWrites ends the first changes of a control plane's version with 504, through a webhook. It returns the count of attempts.
func timeOutVersionWrites(ctx context.Context, namespace string, times int32) *atomic.Int32 {
	GinkgoHelper()
	var attempts atomic.Int32
	changes := requests(registrationv1.Update, controlPlaneKind.Group, "*")
	intercept(ctx, stack.Client, changes, "request.namespace == '"+namespace+"' && object.spec.version != oldObject.spec.version",
		func(context.Context, *admissionv1.AdmissionRequest) *apierrors.StatusError {
			if attempts.Add(1) > times {
				return nil
			}
			return apierrors.NewTimeoutError("request did not complete", 0)
		})
	return &attempts
}
