// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package clusterapi_test

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/test/env"
)

// scriptedNamespace has the clusters of the management cluster in which this test plays the providers.
const scriptedMember, scriptedNamespace = "scripted", "shop"

// scriptedCluster is a cluster that consists of its control plane.
type scriptedCluster struct {
	name     string
	kind     schema.GroupVersionKind
	spec     string
	template []string
}

const oldTemplate = "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: ExampleMachineTemplate, name: old}"

var (
	scripted *env.Management

	templateKind     = schema.GroupVersionKind{Group: capi.InfrastructureGroup, Version: "v1beta2", Kind: "ExampleMachineTemplate"}
	scriptedClusters = []scriptedCluster{
		{
			"rke2",
			schema.GroupVersionKind{Group: capi.ControlPlaneGroup, Version: "v1beta1", Kind: "RKE2ControlPlane"},
			"{version: " + before + "+rke2r1, replicas: 1, machineTemplate: {infrastructureRef: " + oldTemplate + "}}",
			[]string{"spec", "machineTemplate", "infrastructureRef", "name"},
		},
		{
			"talos",
			schema.GroupVersionKind{Group: capi.ControlPlaneGroup, Version: "v1alpha3", Kind: "TalosControlPlane"},
			"{version: " + before + ", replicas: 1, infrastructureTemplate: " + oldTemplate + "}",
			[]string{"spec", "infrastructureTemplate", "name"},
		},
		{"kamaji", schema.GroupVersionKind{Group: capi.ControlPlaneGroup, Version: "v1alpha1", Kind: "KamajiControlPlane"}, "{version: " + before + ", replicas: 1}", nil},
		{"gke", schema.GroupVersionKind{Group: capi.InfrastructureGroup, Version: "v1beta1", Kind: "GCPManagedControlPlane"}, "{version: " + before + ", clusterName: in-the-cloud}", nil},
	}
)

func createFrom(ctx context.Context, c client.Client, kind schema.GroupVersionKind, namespace, name, fields string) *unstructured.Unstructured {
	GinkgoHelper()
	o := &unstructured.Unstructured{}
	Expect(yaml.Unmarshal([]byte(fields), &o.Object)).To(Succeed())
	o.SetGroupVersionKind(kind)
	o.SetNamespace(namespace)
	o.SetName(name)
	Expect(c.Create(ctx, o)).To(Succeed())
	return o
}

func startScripted(ctx context.Context) {
	var err error
	scripted, err = hub.World.Management(ctx, scriptedMember)
	Expect(err).NotTo(HaveOccurred())
	kinds := []schema.GroupVersionKind{templateKind}
	for _, c := range scriptedClusters {
		kinds = append(kinds, c.kind)
	}
	Expect(scripted.InstallSchemaless(ctx, kinds...)).To(Succeed())
	Expect(scripted.Client.Create(ctx, &corev1.Namespace{Name: scriptedNamespace})).To(Succeed())
	createFrom(ctx, scripted.Client, templateKind, scriptedNamespace, "new", "{}")
	for _, c := range scriptedClusters {
		cluster := createFrom(ctx, scripted.Client, clusterKind, scriptedNamespace, c.name,
			fmt.Sprintf("spec: {controlPlaneRef: {apiGroup: %s, kind: %s, name: %s}}", c.kind.Group, c.kind.Kind, c.name))
		createFrom(ctx, scripted.Client, c.kind, scriptedNamespace, c.name, fmt.Sprintf(
			"{metadata: {ownerReferences: [{apiVersion: %s, kind: Cluster, name: %s, uid: %s}]}, spec: %s}", clusterv1.GroupVersion, c.name, cluster.GetUID(), c.spec))
		c.reconcile(ctx)
	}
}

func (c scriptedCluster) read(ctx context.Context) (o *unstructured.Unstructured, version, template string) {
	GinkgoHelper()
	o = capi.Object(c.kind)
	Expect(scripted.Client.Get(ctx, client.ObjectKey{Namespace: scriptedNamespace, Name: c.name}, o)).To(Succeed())
	version, _, _ = unstructured.NestedString(o.Object, "spec", "version")
	template, _, _ = unstructured.NestedString(o.Object, c.template...)
	return o, version, template
}

// reconcile brings the machine and the status of the control plane to its spec.
func (c scriptedCluster) reconcile(ctx context.Context) {
	GinkgoHelper()
	o, version, template := c.read(ctx)
	if reported, _, _ := unstructured.NestedString(o.Object, "status", "version"); strings.HasSuffix(version, reported) && reported != "" {
		return
	}
	status := fmt.Sprintf(`{"status":{"version":%q,"replicas":1,"readyReplicas":1}}`, version)
	switch {
	case c.name == "gke":
		status = fmt.Sprintf(`{"status":{"version":%q,"ready":true}}`, strings.TrimPrefix(version, "v"))
	case template != "":
		labels := client.MatchingLabels{clusterv1.ClusterNameLabel: c.name}
		Expect(scripted.Client.DeleteAllOf(ctx, &clusterv1.Machine{}, client.InNamespace(scriptedNamespace), labels)).To(Succeed())
		m := &clusterv1.Machine{}
		m.Name = createFrom(ctx, scripted.Client, machineKind, scriptedNamespace, c.name+"-"+template, fmt.Sprintf(`
metadata: {labels: {cluster.x-k8s.io/cluster-name: %s, cluster.x-k8s.io/control-plane: ""}}
spec: {clusterName: %[1]s, version: %s, bootstrap: {dataSecretName: a}, infrastructureRef: {apiGroup: example.com, kind: A, name: a}}`,
			c.name, version)).GetName()
		Expect(scripted.Client.Get(ctx, client.ObjectKey{Namespace: scriptedNamespace, Name: m.Name}, m)).To(Succeed())
		m.Status.NodeRef.Name, m.Status.NodeInfo = m.Name, &corev1.NodeSystemInfo{KubeletVersion: version}
		for _, kind := range []string{"NodeReady", "NodeHealthy"} {
			m.Status.Conditions = append(m.Status.Conditions,
				metav1.Condition{Type: kind, Status: metav1.ConditionTrue, Reason: kind, LastTransitionTime: metav1.Now()})
		}
		Expect(scripted.Client.Status().Update(ctx, m)).To(Succeed())
	}
	patch(ctx, scripted.Client, c.kind, scriptedNamespace, c.name, status)
}
