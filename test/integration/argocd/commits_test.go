// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package argocd_test

import (
	"context"
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/env"
)

// freezeBetweenTwoPools upgrades a cluster with a ClusterClass, whose Application still has the SyncError of a fault that has gone.
func (c *cluster) freezeBetweenTwoPools(ctx context.Context) {
	repair := c.breakSync(ctx)
	hasSyncError := HaveField("Conditions", ContainElement(HaveField("Type", "SyncError")))
	Eventually(ctx, c.application).Should(hasSyncError)
	repair()
	Consistently(ctx, c.application).Should(hasSyncError)

	original := c.git.Read(file)
	draining, unblock := c.blockDrain(ctx, "md")
	c.follow(ctx, fleetv1.ListedVersion{Version: after})
	Eventually(ctx, draining).Should(BeTrue())
	Expect(c.git.Read(file)).To(Equal(strings.ReplaceAll(original, before, after)))
	c.freeze(ctx)
	Eventually(ctx, c.upgrades).Should(ConsistOf(HavePrefix("Holding " + policy.ReasonFrozen)))
	unblock()

	c.commitLabel() // Its sync must not lift the hold.
	c.awaitSync(ctx)
	betweenPools := And(HaveLen(3), HaveKeyWithValue(ContainSubstring("-more-"), before), ConsistOf(after, after, before))
	Eventually(ctx, c.kubelets).Should(betweenPools)
	Consistently(ctx, c.kubelets).Should(betweenPools)
	Expect(windlass(ctx, "status", c.Name, "--all")).To(And(MatchRegexp(`(?s)^Freeze .*\.\s+No action required`), ContainSubstring(policy.ReasonFrozen)))

	windlass(ctx, "thaw", c.Name, "--reason=test", "--timeout=5m")
	c.awaitSuccess(ctx, after)
	c.awaitSync(ctx)
}

// rollBackAnImage has plain manifests, whose Application at first retries a sync without end.
func (c *cluster) rollBackAnImage(ctx context.Context) {
	repair := c.breakSync(ctx)
	Eventually(ctx, c.application).Should(HaveField("Operation.RetryCount", BeNumerically(">", 0)))
	original, head := c.git.Read(file), c.git.Head()
	c.follow(ctx, fleetv1.ListedVersion{Version: before, Values: []fleetv1.ReleaseValue{{Name: "image", Value: "feb"}}})
	Eventually(ctx, c.upgrades).Should(ConsistOf(ContainSubstring(policy.ReasonSyncBlocked)))
	Consistently(c.git.Head).Should(Equal(head))
	Expect(windlass(ctx, "explain", c.Name, "--all")).To(ContainSubstring("Application"))

	repair()
	c.awaitSuccess(ctx, before)
	Expect(c.images(ctx)).To(ConsistOf("feb", "feb"))
	Expect(c.git.Read(file)).To(Equal(strings.ReplaceAll(original, c.Image, "feb")))

	windlass(ctx, "rollback", c.Name, "--reason=test", "--timeout=5m")
	Eventually(ctx, c.upgrades).Should(HaveLen(2))
	c.awaitSuccess(ctx, before)
	Expect(c.images(ctx)).To(ConsistOf(c.Image, c.Image))
	Expect(c.git.Read(file)).To(Equal(original))
	c.awaitSync(ctx)
	Expect(windlass(ctx, "status", c.Name)).To(HavePrefix("No action required"))
}

func (c *cluster) freeze(ctx context.Context) {
	GinkgoHelper()
	Expect(hub.Hub.Create(ctx, &fleetv1.Freeze{
		Namespace: env.HubNamespace, Name: c.Name,
		Spec: fleetv1.FreezeSpec{
			Scope: fleetv1.FreezeScope{Policies: []string{c.Name}}, Until: new(metav1.NewTime(time.Now().Add(time.Hour))),
			By: "admin", Reason: "test", Reference: "CHG1",
		},
	})).To(Succeed())
}

// breakSync commits an object whose namespace is missing. The repair needs no commit.
func (c *cluster) breakSync(ctx context.Context) (repair func()) {
	GinkgoHelper()
	namespace := c.Name + "-addons"
	c.git.Commit("Add a ConfigMap", map[string]string{
		"cluster/addon.yaml": fmt.Sprintf("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: addon, namespace: %s}\n", namespace),
	})
	return func() { createNamespace(ctx, namespace) }
}

// blockDrain keeps the only machine of a pool of the topology from being deleted.
func (c *cluster) blockDrain(ctx context.Context, pool string) (draining func() (bool, error), unblock func()) {
	GinkgoHelper()
	var list clusterv1.MachineList
	Expect(stack.Client.List(ctx, &list, client.InNamespace(c.Name), client.MatchingLabels{clusterv1.ClusterTopologyMachineDeploymentNameLabel: pool})).To(Succeed())
	Expect(list.Items).To(HaveLen(1))
	machine := &list.Items[0]
	annotate := func(hook string) {
		Expect(kubectl(ctx, "", "annotate", "machine", machine.Name, "--namespace="+c.Name, clusterv1.PreDrainDeleteHookAnnotationPrefix+hook)).Error().NotTo(HaveOccurred())
	}
	annotate("/test=")
	draining = func() (bool, error) {
		err := stack.Client.Get(ctx, client.ObjectKeyFromObject(machine), machine)
		return !machine.DeletionTimestamp.IsZero(), err
	}
	return draining, func() { annotate("/test-") }
}

// images returns the image of each machine.
func (c *cluster) images(ctx context.Context) (all []string, err error) {
	list := capi.List(schema.FromAPIVersionAndKind(capi.InfrastructureGroup+"/v1beta2", "DevMachine"))
	err = stack.Client.List(ctx, list, client.InNamespace(c.Name))
	for _, o := range list.Items {
		image, _, _ := unstructured.NestedString(o.Object, "spec", "backend", "docker", "customImage")
		all = append(all, image)
	}
	return all, err
}
