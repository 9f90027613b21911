// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package clusterapi_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/suite"
	"github.com/windlass-dev/windlass/test/virtual"
)

const modelPool, modelImage, modelClass = "model-pool", "model-image", "model-class"

func modeledClusters() []capistack.ClusterSpec {
	return []capistack.ClusterSpec{{Name: modelPool, Workers: 3}, {Name: modelImage}, {Name: modelClass, ClusterClass: true, Workers: 1}}
}

// These are states of a cluster with three workers.
const (
	drainingSecond = "control plane v1.34.3, worker v1.33.4, worker v1.33.4 deleting, worker v1.34.3, worker v1.34.3"
	oneLeft        = "control plane v1.34.3, worker v1.33.4, worker v1.34.3, worker v1.34.3"
)

var _ = It("behaves like the model of Cluster API in test/virtual", suite.Slow(), func(ctx SpecContext) {
	together(ctx, comparePausedPool, compareBadImage, compareTopology)
}, SpecTimeout(8*time.Minute))

func comparePausedPool(ctx context.Context) {
	t := newTwins(ctx, modelPool)
	release := blockSecondDrain(ctx, modelPool)
	t.model.EditNode(modelPool+"-md-2", func(n *virtual.Node) { n.DisruptionBudget = "web" })
	t.patch(controlPlaneKind, "-cp", `{"spec":{"version":"`+after+`"}}`)
	t.agree()
	t.patch(poolKind, "-md", `{"spec":{"template":{"spec":{"version":"`+after+`"}}}}`)
	Expect(t.agree()).To(Equal(drainingSecond))

	t.patch(poolKind, "-md", `{"metadata":{"annotations":{"cluster.x-k8s.io/paused":"windlass"}}}`)
	release()
	t.model.EditNode(modelPool+"-md-2", func(n *virtual.Node) { n.DisruptionBudget = "" })
	Expect(t.agree()).To(Equal(oneLeft))

	t.patch(poolKind, "-md", `{"metadata":{"annotations":{"cluster.x-k8s.io/paused":null}},"spec":{"paused":true}}`)
	Expect(t.agree()).To(Not(ContainSubstring(before)), "spec.paused does not stop the last machine")
}

func compareBadImage(ctx context.Context) {
	t := newTwins(ctx, modelImage)
	makeTemplate(ctx, modelImage, "bad", "24h")
	makeTemplate(ctx, modelImage, "good", "0s")
	t.model.AddImage(member, "bad", virtual.Image{NeverBoots: true})
	t.model.AddImage(member, "good", virtual.Image{})
	const spec = `{"spec":{"version":%q,"machineTemplate":{"spec":{"infrastructureRef":{"name":%q}}}}}`
	t.patch(controlPlaneKind, "-cp", fmt.Sprintf(spec, after, "bad"))
	stuck := t.agree()
	t.patch(controlPlaneKind, "-cp", fmt.Sprintf(spec, after, "good"))
	Expect(t.agree()).To(Equal(stuck), "a control plane does not replace a machine without a Node")

	ofNewVersion := &clusterv1.MachineList{}
	Expect(stack.Client.List(ctx, ofNewVersion, client.InNamespace(modelImage))).To(Succeed())
	i := slices.IndexFunc(ofNewVersion.Items, func(m clusterv1.Machine) bool { return m.Spec.Version == after })
	Expect(stack.Client.Delete(ctx, &ofNewVersion.Items[i])).To(Succeed())
	Expect(t.model.Client(member).Delete(ctx, t.model.Object(member, "Machine", modelImage+"-cp-2").DeepCopy())).To(Succeed())
	Expect(t.agree()).To(Equal("control plane " + after))
}

func compareTopology(ctx context.Context) {
	t := newTwins(ctx, modelClass)
	const pool = `"workers":{"machineDeployments":[{"class":"worker","name":"md","replicas":1%s}]}`
	t.patch(clusterKind, "", `{"metadata":{"annotations":{"`+virtual.HookAnnotation+`":""}},"spec":{"topology":{`+
		fmt.Sprintf(pool, `,"metadata":{"annotations":{"`+capi.DeferAnnotation+`":""}}`)+`}}}`)
	t.patch(clusterKind, "", `{"spec":{"topology":{"version":"`+after+`"}}}`)
	Expect(t.agree()).To(ContainSubstring("blocking"))
	t.patch(clusterKind, "", `{"metadata":{"annotations":{"`+virtual.HookAnnotation+`":null}}}`)
	Expect(t.agree()).To(HavePrefix("control plane v1.34.3, worker v1.33.4"))
	t.patch(clusterKind, "", `{"spec":{"topology":{`+fmt.Sprintf(pool, "")+`}}}`)
	t.agree()
}

// twins pairs a real cluster and a modeled one of the same shape.
type twins struct {
	ctx   context.Context //nolint:containedctx // of one scenario
	name  string
	model *virtual.Env
}

func newTwins(ctx context.Context, name string) twins {
	all := modeledClusters()
	spec := all[slices.IndexFunc(all, func(c capistack.ClusterSpec) bool { return c.Name == name })]
	t := twins{ctx, name, virtual.New(GinkgoT(), fakeapi.Start)}
	t.model.AddManagementCluster(member, virtual.ManagementCluster{})
	t.model.AddCluster(member, virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{int(spec.Workers)}, Class: spec.ClusterClass})
	return t
}

// patch changes an object of both clusters, which is named by its suffix.
func (t twins) patch(kind schema.GroupVersionKind, suffix, merge string) {
	GinkgoHelper()
	patch(t.ctx, stack.Client, kind, t.name, t.name+suffix, merge)
	patch(t.ctx, t.model.Client(member), kind, virtual.ClusterNamespace, t.name+suffix, merge)
}

// agree returns the state in which the model comes to rest. The real cluster must reach it and stay there.
func (t twins) agree() string {
	GinkgoHelper()
	t.model.Run(time.Hour)
	want, err := summary(t.ctx, t.model.Client(member), t.name)
	Expect(err).NotTo(HaveOccurred())
	Eventually(summary).WithContext(t.ctx).WithArguments(stack.Client, t.name).WithPolling(time.Second).Should(Equal(want))
	Consistently(summary).WithContext(t.ctx).WithArguments(stack.Client, t.name).WithTimeout(3 * time.Second).Should(Equal(want))
	return want
}

// summary describes the machines of a cluster and its topology, without names.
func summary(ctx context.Context, c client.Client, name string) (string, error) {
	machines, clusters := capi.List(machineKind), capi.List(clusterKind)
	if err := c.List(ctx, machines, client.MatchingLabels{clusterv1.ClusterNameLabel: name}); err != nil {
		return "", err
	}
	var all []string
	for _, o := range machines.Items {
		all = append(all, describeMachine(&o))
	}
	slices.Sort(all)
	err := c.List(ctx, clusters, client.MatchingFields{"metadata.name": name})
	for _, o := range clusters.Items {
		conditions, _, _ := unstructured.NestedSlice(o.Object, "status", "conditions")
		for _, c := range conditions {
			if c := c.(map[string]any); c["type"] == clusterv1.ClusterTopologyReconciledCondition {
				message, _ := c["message"].(string)
				_, hook, _ := strings.Cut(message, "Following hooks are ")
				hook, _, _ = strings.Cut(hook, "\n")
				all = append(all, fmt.Sprint("topology ", c["status"], " ", c["reason"], " ", hook))
			}
		}
	}
	return strings.Join(all, ", "), err
}

func describeMachine(o *unstructured.Unstructured) string {
	m, text := capi.ParseMachine(o), "worker "
	if m.ControlPlane {
		text = "control plane "
	}
	switch text += m.Version; {
	case m.Deleting:
		return text + " deleting"
	case m.NodeName == "":
		return text + " without a Node"
	}
	return text
}
