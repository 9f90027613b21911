// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package clusterapi_test

import (
	"context"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	registrationv1 "k8s.io/api/admissionregistration/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/suite"
)

var _ = Describe("A patch whose machines get no Node", Ordered, suite.Slow(), func() {
	BeforeAll(func(ctx SpecContext) {
		threeMembers.follow(ctx, byCopy, fleetv1.RollbackPatches)
		abortedPool.follow(ctx, byName, fleetv1.RollbackPatches)
	})

	It("is aborted, corrected or undone by hand, and does not return", func(ctx SpecContext) {
		together(ctx, abortAControlPlane, abortAPool, correctAClusterWithAClass, undoASmallControlPlane, undoAPool, undoAMistypedVersion, undoInGit)
	}, SpecTimeout(15*time.Minute))

	It("is aborted although the hub crashes after each write", func(ctx SpecContext) {
		controlPlaneNodes, worker := threeMembers.running(ctx), abortedPool.machineOf(ctx, "-md-")
		makeTemplateWithoutNodes(ctx, abortedPool, "still-no-node")
		var controlPlane, pool *fleetv1.ClusterUpgrade
		var freezes [2]*fleetv1.Freeze // They keep the first abort from starting before the crashes do.
		together(ctx, func(ctx context.Context) {
			controlPlane = threeMembers.failControlPlane(ctx, secondPatch, "image=still-no-node", "startup=24h0m0s")
			freezes[0] = freezePolicy(ctx, string(threeMembers))
		}, func(ctx context.Context) {
			pool = abortedPool.failPool(ctx, "still-no-node")
			freezes[1] = freezePolicy(ctx, string(abortedPool))
		})
		poolNodes := abortedPool.running(ctx)
		Expect(poolNodes).To(HaveKey(worker))

		crashed := crashAfterEachWrite(ctx, threeMembers, abortedPool)
		for _, freeze := range freezes {
			Expect(hub.Hub.Delete(ctx, freeze)).To(Succeed())
		}
		together(ctx,
			func(ctx context.Context) { expectAbortedControlPlane(ctx, controlPlane, controlPlaneNodes) },
			func(ctx context.Context) { expectAbortedPool(ctx, pool, poolNodes) })
		Expect(crashed.after()).To(ContainElements(
			HavePrefix("CREATE Rollout "), HavePrefix("CREATE ClusterUpgrade "), HavePrefix("UPDATE RolloutPolicy "),
			HavePrefix("UPDATE KubeadmControlPlane "), HavePrefix("UPDATE MachineDeployment ")))
	}, SpecTimeout(15*time.Minute))
})

// abortAControlPlane has a MachineHealthCheck, which rebuilds the stuck machine first.
func abortAControlPlane(ctx context.Context) {
	c := threeMembers
	running, check := c.running(ctx), c.checkHealth(ctx, clusterv1.ClusterNameLabel)
	deletions := delayStuckDeletion(ctx, c)
	cu := c.failControlPlane(ctx, firstPatch, "image=no-node", "startup=24h0m0s")
	c.whileFrozen(ctx, func() { c.awaitRebuild(ctx, cu) })

	expectAbortedControlPlane(ctx, cu, running)
	Expect(deletions()).To(HaveEach(Not(Equal(deletion{ByHub: true, Observed: false}))))
	c.expectADeadWorkerToBeReplaced(ctx)
	Expect(stack.Client.Delete(ctx, check)).To(Succeed())
}

func expectAbortedControlPlane(ctx context.Context, cu *fleetv1.ClusterUpgrade, running map[string]string) {
	GinkgoHelper()
	c := threeMembers
	Expect(c.awaitRollback(ctx, cu).NodeGroups).To(ConsistOf(HaveField("Kind", controlPlaneKind.Kind)))
	Expect(c.kubeadmVersion(ctx)).To(Equal(before))
	c.expectToStay(ctx, c.original()+", "+c.original(), running)
	c.expectCalmStatus(ctx, policy.ReasonRolledBack)
}

// abortAPool has a MachineHealthCheck too. Its control plane keeps the patch.
func abortAPool(ctx context.Context) {
	c := abortedPool
	worker, check := c.machineOf(ctx, "-md-"), c.checkHealth(ctx, clusterv1.MachineDeploymentNameLabel)
	cu := c.failPool(ctx, "no-node")
	running := c.running(ctx)
	Expect(running).To(HaveKey(worker))
	c.whileFrozen(ctx, func() { c.awaitRebuild(ctx, cu) })

	expectAbortedPool(ctx, cu, running)
	c.expectADeadWorkerToBeReplaced(ctx)
	Expect(stack.Client.Delete(ctx, check)).To(Succeed())
}

func expectAbortedPool(ctx context.Context, cu *fleetv1.ClusterUpgrade, running map[string]string) {
	GinkgoHelper()
	c := abortedPool
	Expect(c.awaitRollback(ctx, cu).NodeGroups).To(ConsistOf(HaveField("Kind", poolKind.Kind)))
	c.expectToStay(ctx, firstPatch+" good, "+c.original(), running)
	Expect(c.kubeadmVersion(ctx)).To(Equal(firstPatch))
	c.expectCalmStatus(ctx, policy.ReasonRolledBack)
}

// correctAClusterWithAClass gets the correction although the policy has a minAge by then.
func correctAClusterWithAClass(ctx context.Context) {
	c := corrected
	c.follow(ctx, byVariable, fleetv1.RollbackPatches)
	cu := c.failControlPlane(ctx, firstPatch, "image=base-no-kubelet")
	c.expectRefusal(ctx, "ClusterClass")
	editPolicy(ctx, string(c), `{"target":{"follow":{"minAge":"72h"}}}`)
	c.publish(ctx, firstPatch, "image=base-fixed")

	Expect(c.awaitRollback(ctx, cu).Correction).To(BeTrue())
	Expect(stack.Kubelets(ctx, string(c))).To(And(HaveLen(2), HaveEach(firstPatch)))
	Expect(c.images(ctx)).To(ConsistOf("base-fixed", "base-fixed"))
	Expect(deferred(ctx, string(c))).To(BeEmpty())
	c.expectCalmStatus(ctx, "corrected to "+firstPatch+" with image=base-fixed")
}

func (c canary) expectRefusal(ctx context.Context, why string) {
	GinkgoHelper()
	out, err := c.rollBack(ctx)
	Expect(err).To(HaveOccurred())
	Expect(out).To(And(ContainSubstring("cannot go back"), ContainSubstring(why)))
	Expect(c.rollbacks(ctx)).To(BeEmpty())
}

// images returns the node images of the machines of a cluster with a ClusterClass.
func (c canary) images(ctx context.Context) (all []string, err error) {
	list := capi.List(devTemplateKind.GroupVersion().WithKind("DevMachine"))
	err = stack.Client.List(ctx, list, client.InNamespace(string(c)))
	for _, o := range list.Items {
		all = append(all, o.GetAnnotations()["image"])
	}
	return all, err
}

// deletion is a request to delete the stuck machine after the write of an abort. Observed means that the control plane has observed that write.
type deletion struct{ ByHub, Observed bool }

// delayStuckDeletion denies the deletion requests for ten seconds. The control plane sends one as soon as it has reset kubeadm-config, and does
// not report the write as observed while that fails. That gives the hub time to delete the machine too early.
func delayStuckDeletion(ctx context.Context, c canary) (seen func() []deletion) {
	GinkgoHelper()
	var mu sync.Mutex
	var all []deletion
	var first time.Time
	intercept(ctx, stack.Client, requests(registrationv1.Delete, machineKind.Group, "machines"),
		"request.namespace == '"+string(c)+"' && oldObject.spec.version != '"+before+"'",
		func(ctx context.Context, r *admissionv1.AdmissionRequest) *apierrors.StatusError {
			cp, err := c.controlPlane(ctx)
			if err != nil {
				return apierrors.NewInternalError(err)
			}
			if cp.Spec.Version != before {
				return nil
			}
			mu.Lock()
			defer mu.Unlock()
			if all == nil {
				first = time.Now()
			}
			all = append(all, deletion{ByHub: r.UserInfo.Username == memberUser, Observed: cp.Status.ObservedGeneration == cp.Generation})
			if time.Since(first) < 10*time.Second {
				return apierrors.NewBadRequest("the test delays this deletion")
			}
			return nil
		})
	return func() []deletion {
		mu.Lock()
		defer mu.Unlock()
		return all
	}
}
