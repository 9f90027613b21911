// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	apiwatch "k8s.io/apimachinery/pkg/watch"
	controlplanev1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
)

// machineLog records in which order the node groups of a cluster create and delete Machines.
type machineLog struct {
	mu  sync.Mutex
	all []string
}

// logMachines watches the Machines of a cluster until the spec ends.
func logMachines(cluster string) *machineLog {
	GinkgoHelper()
	c, err := client.NewWithWatch(stack.Config, client.Options{Scheme: stack.Client.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	var list clusterv1.MachineList
	Expect(c.List(context.Background(), &list, client.InNamespace(cluster))).To(Succeed())
	since := &client.ListOptions{Namespace: cluster, Raw: &metav1.ListOptions{ResourceVersion: list.ResourceVersion}}
	events, err := c.Watch(context.Background(), &list, since)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(events.Stop)
	log := &machineLog{}
	go func() {
		verbs := map[apiwatch.EventType]string{apiwatch.Added: "created", apiwatch.Deleted: "deleted"}
		for e := range events.ResultChan() {
			if m, ok := e.Object.(*clusterv1.Machine); ok && verbs[e.Type] != "" {
				log.add(groupName(m) + " " + verbs[e.Type])
			}
		}
		log.add("the watch has ended")
	}()
	return log
}

func (l *machineLog) add(event string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.all = append(l.all, event)
}

func (l *machineLog) events() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.all)
}

// groupName returns the name of a Machine's node group in spec.topology, or else without the name of the cluster.
func groupName(m *clusterv1.Machine) string {
	pool := strings.TrimPrefix(m.Labels[clusterv1.MachineDeploymentNameLabel], m.Spec.ClusterName+"-")
	return cmp.Or(m.Labels[clusterv1.ClusterTopologyMachineDeploymentNameLabel], pool, "control-plane")
}

// describeMachines returns each Machine as "<node group> <kubelet> <size> <image>". The last two come from its DevMachine.
func describeMachines(ctx context.Context, cluster string) (all []string) {
	GinkgoHelper()
	for _, m := range append(machines(ctx, group{cluster, true}), machines(ctx, group{cluster, false})...) {
		ref := m.Spec.InfrastructureRef
		infrastructure := capi.Object(ref.GroupKind().WithVersion("v1beta2"))
		Expect(stack.Client.Get(ctx, client.ObjectKey{Namespace: cluster, Name: ref.Name}, infrastructure)).To(Succeed())
		Expect(m.Status.NodeInfo).NotTo(BeNil(), "machine %s has no Node", m.Name)
		node := infrastructure.GetAnnotations()
		image, _, _ := unstructured.NestedString(infrastructure.Object, "spec", "backend", "docker", "customImage")
		all = append(all, strings.Join([]string{groupName(&m), m.Status.NodeInfo.KubeletVersion, node["size"], cmp.Or(image, node["image"])}, " "))
	}
	return all
}

// blockDrain keeps the only Machine of a pool from being deleted. A hook stands in for a PodDisruptionBudget.
func blockDrain(ctx context.Context, cluster, pool string) (draining func() (bool, error), unblock func()) {
	GinkgoHelper()
	all := slices.DeleteFunc(machines(ctx, group{cluster, false}), func(m clusterv1.Machine) bool { return groupName(&m) != pool })
	Expect(all).To(HaveLen(1))
	m := &all[0]
	setHook := func(value string) {
		change := fmt.Appendf(nil, `{"metadata": {"annotations": {"%s/test": %s}}}`, clusterv1.PreDrainDeleteHookAnnotationPrefix, value)
		Expect(stack.Client.Patch(ctx, m, client.RawPatch(types.MergePatchType, change))).To(Succeed())
	}
	setHook(`""`)
	draining = func() (bool, error) {
		err := stack.Client.Get(ctx, client.ObjectKeyFromObject(m), m)
		return m.DeletionTimestamp != nil, err
	}
	return draining, func() { setHook("null") }
}

// expectNoHoldsOrAnnotations asserts that an upgrade has left nothing on the objects of a cluster. Cluster API copies the
// annotations of a MachineDeployment to its MachineSets, and removes them later.
func expectNoHoldsOrAnnotations(ctx context.Context, cluster string) {
	GinkgoHelper()
	core := clusterv1.GroupVersion.WithKind
	for _, kind := range []schema.GroupVersionKind{
		core("Cluster"), controlplanev1.GroupVersion.WithKind("KubeadmControlPlane"), core("MachineDeployment"), core("MachineSet"), core("Machine"),
	} {
		Eventually(func(g Gomega) {
			list := &unstructured.UnstructuredList{}
			list.SetGroupVersionKind(kind)
			g.Expect(stack.Client.List(ctx, list, client.InNamespace(cluster))).To(Succeed())
			g.Expect(list.Items).NotTo(BeEmpty())
			for _, o := range list.Items {
				g.Expect(fmt.Sprint(o.GetLabels(), o.GetAnnotations(), o.GetFinalizers(), o.Object["spec"])).
					NotTo(MatchRegexp("windlass|paused|defer-upgrade|hold-upgrade"), "%s %s", kind.Kind, o.GetName())
				g.Expect(o.GetManagedFields()).NotTo(ContainElement(HaveField("Manager", "windlass-hub-hold")))
			}
		}).Should(Succeed())
	}
}
