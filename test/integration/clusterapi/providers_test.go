// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package clusterapi_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apitypes "k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
)

// These clusters have their workers in a MachinePool, without and with a ClusterClass.
const pooled, pooledClass = "pooled", "pooled-class"

func upgradeAMixedFleet(ctx context.Context) {
	for _, name := range []string{pooled, pooledClass} {
		Eventually(recorded).WithContext(ctx).Should(ContainElement(And(HaveField("Spec.Cluster.Name", name), HaveField("Status.Kubelets", before),
			HaveField("Status.Machines", BeEquivalentTo(3)), HaveField("Status.Unsupported", ""))))
	}
	makeTemplate(ctx, pooled, "new", "0s")
	patch(ctx, stack.Client, clusterKind, pooled, pooled, `{"metadata":{"annotations":{"`+capistack.StallAnnotation+`":""}}}`)
	policyKind := fleetv1.GroupVersion.WithKind("RolloutPolicy")
	const others = "waves: [{name: rest, rest: true, maxConcurrency: 4}], anyTime: true, upgrade: {imageCheck: Warn}"
	const how = ", minorUpgrade: Allow, clusterAPI: {templates: {controlPlane: new}}}, "
	createFrom(ctx, hub.Hub, policyKind, env.HubNamespace, "mixed", "spec: {target: {version: "+after+how+others+
		", clusters: {names: ["+path(pooled)+", "+path(pooledClass)+", scripted/shop/rke2, scripted/shop/talos, scripted/shop/kamaji, scripted/shop/gke]}"+
		", canaries: {names: [scripted/shop/kamaji], soakDuration: 0s}}")
	states := func(policy string) func() ([]string, error) {
		return func() ([]string, error) {
			for _, c := range scriptedClusters {
				c.reconcile(ctx)
			}
			return upgrades(ctx, policy)
		}
	}

	// The replica counters of a MachinePool are no evidence of its upgrade.
	waiting := ContainElement(MatchRegexp(`^pooled Progressing .*MachinePool/pooled-mp has 2 nodes with kubelet "` + before))
	Eventually(ctx, states("mixed")).WithPolling(time.Second).Should(waiting)
	pool := &clusterv1.MachinePool{}
	Expect(stack.Client.Get(ctx, client.ObjectKey{Namespace: pooled, Name: pooled + "-mp"}, pool)).To(Succeed())
	Expect(pool.Status.UpToDateReplicas).To(HaveValue(BeEquivalentTo(2)))
	Expect(stack.Kubelets(ctx, pooled)).To(HaveEach(after))
	patch(ctx, stack.Client, clusterKind, pooled, pooled, `{"metadata":{"annotations":{"`+capistack.StallAnnotation+`":null}}}`)

	createFrom(ctx, hub.Hub, policyKind, env.HubNamespace, "rke2", "spec: {target: {version: "+after+"+rke2r1"+how+others+
		", clusters: {selector: {matchLabels: {"+fleetv1.DistributionLabel+": rke2}}}, canaries: {names: [scripted/shop/rke2], soakDuration: 0s}}")
	Eventually(ctx, states("mixed")).WithPolling(time.Second).Should(ConsistOf(
		HavePrefix("kamaji Succeeded Proven"), HavePrefix("talos Succeeded Proven"), HavePrefix("gke Succeeded Proven"),
		HavePrefix("pooled Succeeded Proven"), HavePrefix("pooled-class Succeeded Proven"),
		MatchRegexp(`^rke2 Ineligible OtherDistribution: .*such as `+after+`\+rke2r1$`)))
	Eventually(ctx, states("rke2")).Should(ConsistOf(HavePrefix("rke2 Succeeded Proven")))
	for _, name := range []string{pooled, pooledClass} {
		Expect(stack.PoolKubelets(ctx, name)).To(Equal(map[string]int32{after: 2}))
	}
	written := map[string]string{}
	for _, c := range scriptedClusters {
		_, version, template := c.read(ctx)
		written[c.name] = version + " " + template
	}
	Expect(written).To(Equal(map[string]string{"rke2": after + "+rke2r1 new", "talos": after + " new", "kamaji": after + " ", "gke": after + " "}))
	refuseAClassForAMachinePool(ctx)
}

// refuseAClassForAMachinePool needs a cluster that has the version already.
func refuseAClassForAMachinePool(ctx context.Context) {
	key, class, c := client.ObjectKey{Namespace: pooledClass, Name: pooledClass}, &clusterv1.ClusterClass{}, &clusterv1.Cluster{}
	Expect(stack.Client.Get(ctx, key, class)).To(Succeed())
	class.ObjectMeta = metav1.ObjectMeta{Namespace: pooledClass, Name: "next"}
	Expect(stack.Client.Create(ctx, class)).To(Succeed())
	start(ctx, pooledClass, fleetv1.ClusterAPITarget{ClusterClass: class.Name})
	await(ctx, pooledClass, "Pending "+policy.ReasonVersionRefused+": ClusterClass next would reach MachinePool/")
	Expect(stack.Client.Get(ctx, key, c)).To(Succeed())
	Expect(c.Spec.Topology.ClassRef.Name).To(Equal(pooledClass))
}

var _ = It("may change only the version and the template name of each provider", func(ctx SpecContext) {
	for _, name := range []string{member, scriptedMember} {
		Eventually(ctx, func() (bool, error) {
			mc := &fleetv1.ManagementCluster{}
			err := hub.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: name}, mc)
			return meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.WriteConfinedCondition), err
		}).Should(BeTrue())
	}
	canonical := schema.GroupVersionKind{Group: capi.ControlPlaneGroup, Version: "v1beta2", Kind: "CK8sControlPlane"}
	createFrom(ctx, scripted.Client, canonical, scriptedNamespace, "canonical",
		"spec: {version: "+before+", replicas: 1, machineTemplate: {infrastructureTemplate: "+oldTemplate+"}}")
	for _, c := range []struct {
		server          *env.Server
		kind            schema.GroupVersionKind
		namespace, name string
		allowed         string
		refused         []string
	}{
		{
			scripted.Server, canonical, scriptedNamespace, "canonical", `"version":"v1.35.0","machineTemplate":{"infrastructureTemplate":{"name":"a"}}`,
			[]string{`"machineTemplate":{"infrastructureTemplate":{"kind":"A"}}`, `"replicas":3`},
		},
		{
			scripted.Server, scriptedClusters[0].kind, scriptedNamespace, "rke2", `"machineTemplate":{"infrastructureRef":{"name":"a"}}`,
			[]string{
				`"infrastructureTemplate":{"name":"a"}`,
				`"machineTemplate":{"infrastructureRef":null,"infrastructureTemplate":{"name":"a"}}`,
			},
		},
		{
			scripted.Server, scriptedClusters[1].kind, scriptedNamespace, "talos", `"version":"v1.35.0","infrastructureTemplate":{"name":"a"}`,
			[]string{`"infrastructureTemplate":{"namespace":"a"}`, `"infrastructureTemplate":null`, `"replicas":3`},
		},
		{scripted.Server, scriptedClusters[3].kind, scriptedNamespace, "gke", `"version":"v1.35.0"`, []string{`"clusterName":"a"`}},
		{
			stack.Server, clusterv1.GroupVersion.WithKind("MachinePool"), pooled, pooled + "-mp", `"template":{"spec":{"version":"v1.35.0"}}`,
			[]string{`"replicas":0`, `"template":{"spec":{"infrastructureRef":{"name":"a"}}}`},
		},
	} {
		cfg := rest.CopyConfig(c.server.Config)
		cfg.Impersonate.UserName = "system:serviceaccount:windlass-system:windlass-member"
		user, err := client.New(cfg, client.Options{})
		Expect(err).NotTo(HaveOccurred())
		try := func(spec string) error {
			o := capi.Object(c.kind)
			o.SetNamespace(c.namespace)
			o.SetName(c.name)
			return user.Patch(ctx, o, client.RawPatch(apitypes.MergePatchType, []byte(`{"spec":{`+spec+`}}`)), client.DryRunAll)
		}
		Expect(try(c.allowed)).To(Succeed(), c.name)
		for _, spec := range c.refused {
			Expect(try(spec)).To(MatchError(ContainSubstring("may change only annotations")), "%s: %s", c.name, spec)
		}
	}
}, SpecTimeout(time.Minute))
