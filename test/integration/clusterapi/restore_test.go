// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package clusterapi_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	apitypes "k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/suite"
)

// restored has a ClusterClass, and its hub is lost twice.
const restored = "restored"

var _ = It("rolls a failed image back after a restore, and does not install it again after another", suite.Slow(), func(ctx SpecContext) {
	const bad = "base-no-kubelet"
	key := metav1.ObjectMeta{Namespace: env.HubNamespace, Name: restored}
	catalog := &fleetv1.VersionCatalog{ObjectMeta: key, Spec: fleetv1.VersionCatalogSpec{KeepValuesFor: &metav1.Duration{Duration: time.Hour}}}
	Expect(hub.Hub.Create(ctx, catalog)).To(Succeed())
	publishRestored(ctx, "base")
	publishRestored(ctx, bad)
	Expect(hub.Hub.Create(ctx, restoredPolicy(fleetv1.RollbackNever))).To(Succeed())
	await(ctx, restored, "Failed")
	cluster := &clusterv1.Cluster{}
	Eventually(ctx, func() (map[string]string, error) {
		err := stack.Client.Get(ctx, client.ObjectKey{Namespace: restored, Name: restored}, cluster)
		return cluster.Annotations, err
	}).Should(HaveKeyWithValue(fleetv1.FailedArtifactsAnnotation, ContainSubstring(before+" with image="+bad)))

	By("losing the hub while the new control plane machine has no Node")
	restoreHub(ctx)
	await(ctx, restored, "Succeeded")
	Expect(stack.Kubelets(ctx, restored)).To(And(HaveLen(2), HaveEach(before)))
	Expect(stack.Client.Get(ctx, client.ObjectKeyFromObject(cluster), cluster)).To(Succeed())
	Expect(string(cluster.Spec.Topology.Variables[0].Value.Raw)).To(ContainSubstring(`"image":"base"`))

	By("losing it again after the rollback")
	restoreHub(ctx)
	p := &fleetv1.RolloutPolicy{ObjectMeta: key}
	Eventually(ctx, func() ([]fleetv1.PolicyStep, error) {
		err := hub.Hub.Get(ctx, client.ObjectKeyFromObject(p), p)
		return p.Status.Steps, err
	}).Should(ConsistOf(HaveField("Reason", policy.ReasonReleaseFailed)))
	Consistently(upgrades).WithContext(ctx).WithArguments(restored).WithTimeout(5 * time.Second).Should(BeEmpty())
	Expect(hub.Hub.Delete(ctx, p)).To(Succeed())
}, SpecTimeout(15*time.Minute))

// publishRestored waits until the catalog has recorded an image.
func publishRestored(ctx context.Context, image string) {
	GinkgoHelper()
	patch(ctx, hub.Hub, fleetv1.GroupVersion.WithKind("VersionCatalog"), env.HubNamespace, restored,
		`{"spec":{"versions":[{"version":"`+before+`","values":[{"name":"image","value":"`+image+`"}]}]}}`)
	Eventually(ctx, func(g Gomega) {
		c := &fleetv1.VersionCatalog{}
		g.Expect(hub.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: restored}, c)).To(Succeed())
		g.Expect(c.Status.ObservedGeneration).To(Equal(c.Generation))
	}).Should(Succeed())
}

func restoredPolicy(rollback fleetv1.Rollback) *fleetv1.RolloutPolicy {
	image := fleetv1.ClusterVariable{Name: "node", Path: "image", Value: "${values.image}"}
	return &fleetv1.RolloutPolicy{
		Namespace: env.HubNamespace, Name: restored,
		Spec: fleetv1.RolloutPolicySpec{
			Target:   fleetv1.Target{Follow: &fleetv1.Follow{Catalog: restored}, ClusterAPI: &fleetv1.ClusterAPITarget{Variables: []fleetv1.ClusterVariable{image}}},
			Clusters: fleetv1.ClusterSelection{Names: []string{path(restored)}}, AnyTime: new(true),
			Canaries: fleetv1.Canaries{Names: []string{path(restored)}, SoakDuration: &metav1.Duration{}},
			Upgrade:  &fleetv1.PolicyUpgrade{Machine: &fleetv1.PolicyMachine{Timeout: &metav1.Duration{Duration: time.Minute}}},
			Rollback: rollback,
		},
	}
}

// restoreHub loses all that the hub knows about the cluster, and creates its policy again. The objects of other specs stay.
func restoreHub(ctx context.Context) {
	GinkgoHelper()
	hub.KillHub()
	rollouts := &fleetv1.RolloutList{}
	ofPolicy := client.MatchingLabels{"fleet.windlass.dev/policy": restored}
	Expect(hub.Hub.List(ctx, rollouts, ofPolicy)).To(Succeed())
	for i := range rollouts.Items {
		Expect(hub.Hub.Patch(ctx, &rollouts.Items[i], client.RawPatch(apitypes.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`)))).To(Succeed())
	}
	for _, kind := range []client.Object{&fleetv1.Rollout{}, &fleetv1.ClusterUpgrade{}, &fleetv1.RolloutRecord{}} {
		Expect(hub.Hub.DeleteAllOf(ctx, kind, client.InNamespace(env.HubNamespace), ofPolicy)).To(Succeed())
	}
	var wc fleetv1.WorkloadCluster
	Expect(recorded(ctx)).To(ContainElement(HaveField("Spec.Cluster.Name", restored), &wc))
	Expect(hub.Hub.Delete(ctx, &wc)).To(Succeed())
	p := restoredPolicy(fleetv1.RollbackImages)
	Expect(hub.Hub.Delete(ctx, p.DeepCopy())).To(Succeed())
	Expect(hub.Hub.Create(ctx, p)).To(Succeed())
	Expect(hub.StartHub()).To(Succeed())
}
