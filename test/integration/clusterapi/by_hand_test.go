// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package clusterapi_test

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apitypes "k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/env"
)

// These scenarios follow "Go back by hand" in docs/on-call.md, and send the patches of that page.

// undoASmallControlPlane has one machine, so the hub aborts its patch only if the new machine has no instance.
func undoASmallControlPlane(ctx context.Context) {
	c := oneMember
	running, original := c.running(ctx), c.original()+", "+c.original()
	c.follow(ctx, byName, fleetv1.RollbackPatches)
	c.failControlPlane(ctx, firstPatch, "image=no-node", "workerImage=good")
	Eventually(ctx, c.incidents).WithPolling(time.Second).Should(ConsistOf(Satisfy(isDue)))
	Consistently(ctx, c.specs).WithTimeout(5 * time.Second).Should(HavePrefix(firstPatch + " no-node"))
	c.expectRefusal(ctx, "fewer than 3 healthy machines")

	c.patchAsInRunbook(ctx, "A control plane is stuck", controlPlaneKind, string(c)+"-cp")
	c.expectToStay(ctx, original, running)
	Expect(c.kubeadmVersion(ctx)).To(Equal(before))

	cu := c.failControlPlane(ctx, secondPatch, "image=no-instance", "workerImage=good")
	Expect(c.rollBack(ctx)).To(ContainSubstring("No running Node is replaced"))
	c.awaitRollback(ctx, cu)
	Expect(c.specs(ctx)).To(Equal(original))
	Expect(stack.Kubelets(ctx, string(c))).To(Equal(running))
	Expect(c.kubeadmVersion(ctx)).To(Equal(before))
	c.expectCalmStatus(ctx, policy.ReasonRolledBack)
}

// undoAPool has a policy without rollbacks. Neither the MachineHealthCheck nor the repair makes the hub retry the image. In the end,
// windlass rollback returns workers that run the patch.
func undoAPool(ctx context.Context) {
	c := repairedPool
	check := c.checkHealth(ctx, clusterv1.MachineDeploymentNameLabel)
	c.follow(ctx, byName, fleetv1.RollbackNever)
	cu := c.failPool(ctx, "no-node")
	running, returned := c.running(ctx), firstPatch+" good, "+c.original()
	c.awaitRebuild(ctx, cu)
	Expect(stack.Client.Delete(ctx, check)).To(Succeed())

	c.patchAsInRunbook(ctx, "A pool is stuck", poolKind, string(c)+"-md")
	c.releasePool(ctx)
	c.expectToStay(ctx, returned, running)

	c.publish(ctx, firstPatch, "image=good", "workerImage=good")
	Eventually(ctx, c.upgrades).WithPolling(time.Second).Should(ContainElement(HaveField("Status.Phase", fleetv1.UpgradeSucceeded), cu))
	upgraded := c.running(ctx)
	Expect(upgraded).To(And(HaveLen(2), HaveEach(firstPatch)))
	Expect(c.rollBack(ctx)).To(ContainSubstring("That replaces 1 running Node"))
	c.awaitRollback(ctx, cu)
	running = c.running(ctx)
	Expect(running).To(And(
		HaveKeyWithValue(And(ContainSubstring("-cp-"), BeKeyOf(upgraded)), firstPatch), HaveKeyWithValue(ContainSubstring("-md-"), before)))
	c.expectToStay(ctx, returned, running)
	c.expectHealthyStatus(ctx)
}

// undoAMistypedVersion ends with the patch that was meant.
func undoAMistypedVersion(ctx context.Context) {
	const section = "A version does not exist"
	c := mistyped
	c.follow(ctx, byVariable, fleetv1.RollbackPatches)
	c.failControlPlane(ctx, "v1.33.90", "image=base-no-kubelet")
	Expect(windlass(ctx, "catalog", "block", string(c), "v1.33.90")).Error().NotTo(HaveOccurred())

	cp, err := c.controlPlane(ctx)
	Expect(err).NotTo(HaveOccurred())
	failedTemplate := cp.Spec.MachineTemplate.Spec.InfrastructureRef
	skipCheck := func(value string) {
		patch(ctx, stack.Client, clusterKind, string(c), string(c), `{"metadata":{"annotations":{"`+capi.SkipVersionCheckAnnotation+`":`+value+`}}}`)
	}
	skipCheck(`""`)
	c.patchAsInRunbook(ctx, section, clusterKind, string(c))
	skipCheck("null")
	c.patchAsInRunbook(ctx, section, controlPlaneKind, cp.Name)
	Eventually(ctx, c.kubeadmVersion).Should(Equal(before))
	Eventually(ctx, c.controlPlane).ShouldNot(HaveField("Spec.MachineTemplate.Spec.InfrastructureRef", failedTemplate))
	Eventually(ctx, c.deleteOutdatedWithoutNode).WithPolling(time.Second).Should(ConsistOf(before, before))
	Expect(c.images(ctx)).To(ConsistOf("base", "base"))

	c.publish(ctx, "v1.33.9", "image=base-feb")
	Eventually(ctx, c.upgrades).WithPolling(time.Second).Should(ContainElement(HaveField("Status.Phase", fleetv1.UpgradeSucceeded)))
	Expect(stack.Kubelets(ctx, string(c))).To(And(HaveLen(2), HaveEach("v1.33.9")))
	c.expectHealthyStatus(ctx)
}

func (c canary) releasePool(ctx context.Context) {
	GinkgoHelper()
	Eventually(pools).WithContext(ctx).WithArguments(string(c)).Should(ConsistOf(held()))
	Eventually(ctx, func(g Gomega) {
		out, err := releaseHold(ctx, "MachineDeployment/"+string(c)+"/"+string(c)+"-md")
		GinkgoWriter.Println(out)
		g.Expect(err).NotTo(HaveOccurred()) // It gives up after a few conflicts with Cluster API.
	}).WithPolling(time.Second).WithTimeout(time.Minute).Should(Succeed())
}

// deleteOutdatedWithoutNode deletes such a machine, or else returns the kubelet of each. It is empty unless that is up to date.
func (c canary) deleteOutdatedWithoutNode(ctx context.Context) (kubelets []string, err error) {
	var list clusterv1.MachineList
	if err := stack.Client.List(ctx, &list, client.InNamespace(string(c))); err != nil {
		return nil, err
	}
	for _, m := range list.Items {
		outdated := meta.IsStatusConditionFalse(m.Status.Conditions, clusterv1.MachineUpToDateCondition)
		switch {
		case outdated && m.Status.NodeInfo == nil:
			return nil, stack.Client.Delete(ctx, &m)
		case outdated, m.Status.NodeInfo == nil:
			kubelets = append(kubelets, "")
		default:
			kubelets = append(kubelets, m.Status.NodeInfo.KubeletVersion)
		}
	}
	return kubelets, nil
}

// patchAsInRunbook sends the patch that a section has for a kind, with the version, the template and the image of this cluster.
func (c canary) patchAsInRunbook(ctx context.Context, section string, kind schema.GroupVersionKind, name string) {
	GinkgoHelper()
	page, err := os.ReadFile(filepath.Join(hub.World.Root(), "docs", "on-call.md"))
	Expect(err).NotTo(HaveOccurred())
	_, text, _ := strings.Cut(string(page), "\n### "+section+"\n")
	text, _, _ = strings.Cut(text, "\n##")
	command := regexp.MustCompile(`kubectl patch ` + strings.ToLower(kind.Kind) + `[^']* --type (merge|json)[^']*'([^']+)'`).FindStringSubmatch(text)
	Expect(command).NotTo(BeNil(), "%q has no patch of a %s", section, kind.Kind)
	body := strings.NewReplacer("v1.36.4", "v1.33.4", "eu-1-jan", string(c), `"ami-jan"`, `{"image": "base", "size": "small"}`).Replace(command[2])
	patchType := apitypes.PatchType("application/" + command[1] + "-patch+json")
	Expect(stack.Client.Patch(ctx, capi.Named(kind, string(c), name), client.RawPatch(patchType, []byte(body)))).To(Succeed())
}

func (c canary) incidents(ctx context.Context) ([]fleetv1.Incident, error) {
	var p fleetv1.RolloutPolicy
	err := hub.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: string(c)}, &p)
	return p.Status.Incidents, err
}

// isDue reports whether the hub has found it time to roll back.
func isDue(x fleetv1.Incident) bool { return x.DueAt != nil && !x.ObservedAt.Before(x.DueAt) }
