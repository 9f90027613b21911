// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/lenient"
)

// specLabel is the label by which the policy of a spec finds its clusters.
const specLabel = "spec"

// clusters creates workload clusters with three control plane machines and one worker each, and waits until the hub has
// observed them.
func clusters(ctx context.Context, g Gomega, spec string, paths ...string) {
	GinkgoHelper()
	clustersOfSize(ctx, g, spec, 3, paths)
}

// smallClusters creates clusters with one control plane machine, which halves the work of the API servers.
func smallClusters(ctx context.Context, g Gomega, spec string, paths ...string) {
	GinkgoHelper()
	clustersOfSize(ctx, g, spec, 1, paths)
}

func clustersOfSize(ctx context.Context, g Gomega, spec string, controlPlane int32, paths []string) {
	GinkgoHelper()
	var making errgroup.Group
	for _, path := range paths {
		making.Go(func() error { return create(ctx, spec, path, controlPlane) })
	}
	g.Expect(making.Wait()).To(Succeed())
	uids := make([]types.UID, len(paths))
	for i, path := range paths { // Another cluster may have had this path before.
		of, err := world.Objects(ctx, path)
		g.Expect(err).NotTo(HaveOccurred())
		uids[i] = of.Cluster.GetUID()
	}
	g.Eventually(func(g Gomega) {
		g.Expect(healthy(ctx, g)).To(ContainElements(uids))
	}).WithContext(ctx).Should(Succeed())
}

// create adds one of the clusters of a spec.
func create(ctx context.Context, spec, path string, controlPlane int32) error {
	part := strings.Split(path, "/")
	_, err := world.AddCluster(ctx, part[0], build.Cluster(part[1], part[2]).Label(specLabel, spec).
		ControlPlane(controlPlane).Pool("a", 1).At(oldVersion).Release(oldTarget))
	return err
}

// healthy returns the UIDs of the Clusters that the hub has seen to be healthy.
func healthy(ctx context.Context, g Gomega) []types.UID {
	GinkgoHelper()
	var list fleetv1.WorkloadClusterList
	g.Expect(world.Hub.List(ctx, &list)).To(Succeed())
	var uids []types.UID
	for i := range list.Items {
		if meta.IsStatusConditionTrue(list.Items[i].Status.Conditions, fleetv1.HealthyCondition) {
			uids = append(uids, list.Items[i].Spec.Cluster.UID)
		}
	}
	return uids
}

// recorded returns the WorkloadCluster of a cluster as it is now.
func recorded(ctx context.Context, g Gomega, path string) fleetv1.WorkloadCluster {
	GinkgoHelper()
	of, err := world.Objects(ctx, path)
	g.Expect(err).NotTo(HaveOccurred())
	var list fleetv1.WorkloadClusterList
	g.Expect(world.Hub.List(ctx, &list)).To(Succeed())
	i := slices.IndexFunc(list.Items, func(wc fleetv1.WorkloadCluster) bool {
		return wc.Path() == path && wc.Spec.Cluster.UID == of.Cluster.GetUID()
	})
	g.Expect(i).To(BeNumerically(">=", 0), "no WorkloadCluster of %s", path)
	return list.Items[i]
}

// policyFor returns a policy that upgrades the clusters of a spec in one wave, one at a time, without canaries. Its
// machine timeout exceeds every wait in the suite, so that a blocked refresh does not fail on a slow host.
func policyFor(spec string) *fleetv1.RolloutPolicy {
	return &fleetv1.RolloutPolicy{
		Namespace: env.HubNamespace, Name: spec,
		Spec: fleetv1.RolloutPolicySpec{
			Target:   to(nextTarget, nextVersion),
			Clusters: fleetv1.ClusterSelection{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{specLabel: spec}}},
			Canaries: fleetv1.Canaries{None: new(true)},
			Waves:    []fleetv1.Wave{rest(1)},
			AnyTime:  new(true),
			Upgrade: &fleetv1.PolicyUpgrade{SingleControlPlane: fleetv1.SingleControlPlaneAllow, Machine: &fleetv1.PolicyMachine{
				Timeout: &metav1.Duration{Duration: 10 * time.Minute}, Backoff: &metav1.Duration{Duration: time.Second},
				MaxAttempts: new(int32(2)),
			}},
		},
	}
}

func to(target, version string) fleetv1.Target {
	return fleetv1.Target{Channel: new(strings.TrimPrefix(target, "channel=")), Version: version}
}

func rest(maxConcurrency int) fleetv1.Wave {
	return fleetv1.Wave{Name: "rest", Rest: new(true), MaxConcurrency: new(intstr.FromInt(maxConcurrency))}
}

// apply creates a policy, with a lenient value for each setting that it omits.
func apply(ctx context.Context, g Gomega, p *fleetv1.RolloutPolicy) {
	GinkgoHelper()
	g.Expect(world.Hub.Create(ctx, lenient.Policy(p))).To(Succeed())
}

// edit patches the spec of a policy.
func edit(ctx context.Context, g Gomega, p *fleetv1.RolloutPolicy, change func(*fleetv1.RolloutPolicySpec)) {
	GinkgoHelper()
	base := p.DeepCopy()
	change(&p.Spec)
	g.Expect(world.Hub.Patch(ctx, p, client.MergeFrom(base))).To(Succeed())
}

// rollouts returns the Rollouts of a policy, oldest first.
func rollouts(ctx context.Context, g Gomega, policy string) []fleetv1.Rollout {
	GinkgoHelper()
	var list fleetv1.RolloutList
	g.Expect(world.Hub.List(ctx, &list, client.MatchingLabels{model.PolicyLabel: policy})).To(Succeed())
	slices.SortFunc(list.Items, func(a, b fleetv1.Rollout) int { return cmp.Compare(a.Spec.Number, b.Spec.Number) })
	return list.Items
}

// newest returns the last rollout of a policy.
func newest(ctx context.Context, g Gomega, policy string) fleetv1.Rollout {
	GinkgoHelper()
	all := rollouts(ctx, g, policy)
	g.Expect(all).NotTo(BeEmpty(), "policy %s has no Rollout", policy)
	return all[len(all)-1]
}

// phase waits until the last rollout of a policy is in a phase, and returns it.
func phase(ctx context.Context, g Gomega, policy string, want fleetv1.RolloutPhase) fleetv1.Rollout {
	GinkgoHelper()
	var ro fleetv1.Rollout
	g.Eventually(func(g Gomega) {
		ro = newest(ctx, g, policy)
		g.Expect(ro.Status.Phase).To(Equal(want), "waiting: %+v, waves: %+v", ro.Status.Waiting, ro.Status.Waves)
	}).WithContext(ctx).Should(Succeed())
	return ro
}

// upgrade returns the ClusterUpgrade of a cluster in the last rollout of a policy.
func upgrade(ctx context.Context, g Gomega, policy, path string) fleetv1.ClusterUpgrade {
	GinkgoHelper()
	ro := newest(ctx, g, policy)
	var list fleetv1.ClusterUpgradeList
	g.Expect(world.Hub.List(ctx, &list, client.MatchingLabels{model.RolloutLabel: ro.Name})).To(Succeed())
	i := slices.IndexFunc(list.Items, func(cu fleetv1.ClusterUpgrade) bool { return cu.Path() == path })
	g.Expect(i).To(BeNumerically(">=", 0), "no ClusterUpgrade of %s in %s", path, ro.Name)
	return list.Items[i]
}

// refreshes counts the refresh requests that the nodes of a cluster received, by machine.
func refreshes(ctx context.Context, g Gomega, path string) map[string]int {
	GinkgoHelper()
	of, err := world.Objects(ctx, path)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(of.Machines).NotTo(BeEmpty())
	counts := map[string]int{}
	for _, m := range of.Machines {
		counts[m.GetName()] = world.World.Sim().Refreshes(node(g, path, m.GetName()))
	}
	return counts
}

// script sets the outcomes of the next refreshes of the named machines.
func script(g Gomega, path string, machines []string, steps ...k8sd.Step) {
	GinkgoHelper()
	for _, m := range machines {
		g.Expect(world.World.Sim().Script(node(g, path, m), steps...)).To(Succeed())
	}
}

// blockRefreshes blocks the refreshes of the named machines until open is called or ctx is done.
func blockRefreshes(ctx context.Context, g Gomega, path string, machines ...string) (open func()) {
	GinkgoHelper()
	held, open := context.WithCancel(ctx)
	script(g, path, machines, k8sd.Done(0).Until(held.Done()))
	return open
}

func node(g Gomega, path, machine string) string {
	GinkgoHelper()
	name, err := world.Node(path, machine)
	g.Expect(err).NotTo(HaveOccurred())
	return name
}

// inFlight reports whether the annotations of a machine show a refresh in progress.
func inFlight(m *clusterv1.Machine) bool {
	return protocol.OnMachine.Read(m.Annotations).State() == protocol.InProgress
}

// expectUpgradedOnce asserts that clusters are at a target, each machine after exactly one refresh, and that nothing but the
// release is left behind on any of their objects.
func expectUpgradedOnce(ctx context.Context, g Gomega, target, version string, paths ...string) {
	GinkgoHelper()
	for _, path := range paths {
		g.Expect(refreshes(ctx, g, path)).To(HaveEach(1), path)
		expectAtTarget(ctx, g, target, version, path)
	}
}

// expectAtTarget asserts that a cluster is at a target and that nothing but the release is left behind on its objects.
func expectAtTarget(ctx context.Context, g Gomega, target, version, path string) {
	GinkgoHelper()
	of, err := world.Objects(ctx, path)
	g.Expect(err).NotTo(HaveOccurred())
	expectClean(g, of.Cluster)
	lock := &corev1.ConfigMap{}
	at := client.ObjectKey{Namespace: of.Cluster.GetNamespace(), Name: protocol.LockName(of.Cluster.GetName())}
	err = world.Members[strings.Split(path, "/")[0]].Client.Get(ctx, at, lock)
	g.Expect(apierrors.IsNotFound(err)).To(BeTrue(), "the lock of %s is left: %v %v", path, lock.Data, err)
	for _, o := range of.Groups {
		expectClean(g, o)
		g.Expect(o.GetAnnotations()).To(HaveKeyWithValue(protocol.Own.Release, target), o.GetName())
	}
	for _, m := range of.Machines {
		expectClean(g, m)
		g.Expect(m.GetAnnotations()).To(HaveKeyWithValue(build.Release, target), m.GetName())
		g.Expect(world.World.Sim().Version(node(g, path, m.GetName()))).To(Equal(version), m.GetName())
	}
}

// expectClean asserts that an object has no annotations of an upgrade in progress. Only the result of the last upgrade may
// remain.
func expectClean(g Gomega, o client.Object) {
	GinkgoHelper()
	for key := range o.GetAnnotations() {
		if key != protocol.Own.Status && key != protocol.Own.Release && key != protocol.InstalledKey {
			g.Expect(key).NotTo(Or(HavePrefix("windlass.dev/"), HavePrefix("fleet.windlass.dev/")), "an annotation of %s", o.GetName())
		}
	}
}

// expectUntouched asserts that nothing was written to a cluster, and that its nodes received no refresh request.
func expectUntouched(ctx context.Context, g Gomega, before fleet.Objects, path string) {
	GinkgoHelper()
	g.Expect(refreshes(ctx, g, path)).To(HaveEach(0), path)
	expectUnchanged(ctx, g, before, path)
}

// expectUnchanged asserts that the annotations of a cluster's objects are unchanged.
func expectUnchanged(ctx context.Context, g Gomega, before fleet.Objects, path string) {
	GinkgoHelper()
	now, err := world.Objects(ctx, path)
	g.Expect(err).NotTo(HaveOccurred())
	annotations := func(of fleet.Objects) map[string]map[string]string {
		all := map[string]map[string]string{}
		for _, o := range of.All() {
			all[o.GetKind()+" "+o.GetName()] = o.GetAnnotations()
		}
		return all
	}
	g.Expect(annotations(now)).To(Equal(annotations(before)))
}

func controlPlane(m *clusterv1.Machine) bool {
	_, is := m.Labels[clusterv1.MachineControlPlaneLabel]
	return is
}

func key(o client.Object) client.ObjectKey { return client.ObjectKeyFromObject(o) }

// awaitEnd waits until the last rollout of a policy has ended and lost its finalizer, which is the last write.
func awaitEnd(ctx context.Context, g Gomega, policy string) fleetv1.Rollout {
	GinkgoHelper()
	var ro fleetv1.Rollout
	g.Eventually(func(g Gomega) {
		ro = newest(ctx, g, policy)
		g.Expect(ro.Status.EndedAt).NotTo(BeNil())
		g.Expect(ro.Finalizers).To(BeEmpty())
	}).WithContext(ctx).Should(Succeed())
	return ro
}
