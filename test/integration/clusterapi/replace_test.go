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
	"github.com/onsi/gomega/types"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	apitypes "k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/lenient"
)

// create creates a policy that upgrades clusters through Cluster API while a calendar is open. The first cluster
// is the canary, and each other one has its own wave. Clusters without a ClusterClass get the machine template
// image-<version>.
func create(ctx context.Context, name, version string, clusters ...string) {
	GinkgoHelper()
	calendar := &fleetv1.MaintenanceCalendar{Namespace: env.HubNamespace, Name: name}
	calendar.Spec.Windows = []fleetv1.CalendarWindow{{
		Schedule: new(fleetv1.Schedule("0 0 * * *")), Duration: &metav1.Duration{Duration: 24 * time.Hour},
	}}
	calendar.Spec.Exclusions = closedFrom(time.Now().Add(24 * time.Hour))
	Expect(hub.Hub.Create(ctx, calendar)).To(Succeed())
	var paths []string
	for _, c := range clusters {
		paths = append(paths, path(c))
	}
	waves := []fleetv1.Wave{{Name: "rest", Rest: new(true)}}
	for i := len(clusters) - 2; i > 0; i-- {
		waves = slices.Insert(waves, 0, fleetv1.Wave{Name: clusters[i], Names: paths[i : i+1]})
	}
	replaced := &fleetv1.ClusterAPITarget{Templates: fleetv1.MachineTemplates{ControlPlane: "image-${version}", Workers: "image-${version}"}}
	Expect(hub.Hub.Create(ctx, lenient.Policy(&fleetv1.RolloutPolicy{
		Namespace: env.HubNamespace, Name: name,
		Spec: fleetv1.RolloutPolicySpec{
			Target:   fleetv1.Target{ClusterAPI: replaced, Version: version, MinorUpgrade: fleetv1.MinorUpgradeAllow},
			Clusters: fleetv1.ClusterSelection{Names: paths}, Canaries: fleetv1.Canaries{Names: paths[:1]},
			Waves: waves, Calendars: []string{name},
			Upgrade: &fleetv1.PolicyUpgrade{Machine: &fleetv1.PolicyMachine{Expected: &metav1.Duration{Duration: time.Minute}}},
		},
	}))).To(Succeed())
}

// makeImage makes the machine template image-<after>.
func makeImage(ctx context.Context, namespace string) {
	makeTemplate(ctx, namespace, "image-"+after, "0s")
}

// makeTemplate makes a machine template whose machines take some time to get a Node.
func makeTemplate(ctx context.Context, namespace, name, startup string) {
	GinkgoHelper()
	template := &unstructured.Unstructured{}
	Expect(template.UnmarshalJSON(fmt.Appendf(nil, `{"apiVersion": "infrastructure.cluster.x-k8s.io/v1beta2", "kind": "DevMachineTemplate",
		"metadata": {"name": %q, "namespace": %q},
		"spec": {"template": {"spec": {"backend": {"inMemory": {"vm": {"provisioning": {"startupDuration": %q}}}}}}}}`,
		name, namespace, startup))).To(Succeed())
	Expect(stack.Client.Create(ctx, template)).To(Succeed())
}

// closedFrom closes a calendar for a day.
func closedFrom(at time.Time) []fleetv1.CalendarExclusion {
	instant := func(at time.Time) *fleetv1.CalendarMoment {
		return new(fleetv1.CalendarMoment(at.UTC().Format(time.RFC3339)))
	}
	return []fleetv1.CalendarExclusion{{From: instant(at), To: instant(at.Add(24 * time.Hour))}}
}

// closeCalendarAt closes the calendar of a policy from the given time.
func closeCalendarAt(ctx context.Context, name string, at time.Time) {
	GinkgoHelper()
	calendar := &fleetv1.MaintenanceCalendar{Namespace: env.HubNamespace, Name: name}
	Eventually(func() error {
		if err := hub.Hub.Get(ctx, client.ObjectKeyFromObject(calendar), calendar); err != nil {
			return err
		}
		calendar.Spec.Exclusions = closedFrom(at)
		return hub.Hub.Update(ctx, calendar)
	}).WithContext(ctx).Should(Succeed())
}

// pools returns the MachineDeployments of a cluster.
func pools(ctx context.Context, name string) ([]clusterv1.MachineDeployment, error) {
	list := &clusterv1.MachineDeploymentList{}
	err := stack.Client.List(ctx, list, client.InNamespace(name))
	return list.Items, err
}

// deferred returns the pools that spec.topology of a cluster keeps at their version.
func deferred(ctx context.Context, name string) ([]string, error) {
	c := &clusterv1.Cluster{}
	err := stack.Client.Get(ctx, client.ObjectKey{Namespace: name, Name: name}, c)
	var names []string
	for _, pool := range c.Spec.Topology.Workers.MachineDeployments {
		if _, is := pool.Metadata.Annotations[clusterv1.ClusterTopologyDeferUpgradeAnnotation]; is {
			names = append(names, pool.Name)
		}
	}
	return names, err
}

// held matches a paused MachineDeployment.
func held() types.GomegaMatcher { return HaveField("Annotations", HaveKey(clusterv1.PausedAnnotation)) }

// upgrades returns the ClusterUpgrades of a policy as "<cluster> <phase> <reason>: <message>".
func upgrades(ctx context.Context, name string) ([]string, error) {
	list := &fleetv1.ClusterUpgradeList{}
	err := hub.Hub.List(ctx, list, client.InNamespace(env.HubNamespace), client.MatchingLabels{"fleet.windlass.dev/policy": name})
	var all []string
	for _, cu := range list.Items {
		all = append(all, strings.Join([]string{cu.Spec.Cluster.Name, string(cu.Status.Phase), cu.Status.Reason}, " ")+": "+cu.Status.Message)
	}
	return all, err
}

var _ = It("upgrades a canary with a ClusterClass in two maintenance windows, then a wave with one and a wave without, and leaves nothing behind", func(ctx SpecContext) {
	makeImage(ctx, plain)
	create(ctx, "replace", after, classy, second, plain)
	By("killing the hub after it has held the workers, before or after it writes the version")
	Eventually(deferred).WithContext(ctx).WithArguments(classy).Should(ConsistOf("md"))
	hub.KillHub()
	Expect(hub.StartHub()).To(Succeed())

	By("closing the calendar when the first worker is being replaced")
	Eventually(machines).WithContext(ctx).WithArguments(classy).Should(ContainElements(after, after))
	closeCalendarAt(ctx, "replace", time.Now())
	Eventually(upgrades).WithContext(ctx).WithArguments("replace").Should(ContainElement(
		HavePrefix(classy + " Holding " + policy.ReasonWindowClosed)))
	Eventually(pools).WithContext(ctx).WithArguments(classy).Should(ConsistOf(held()))
	Eventually(stack.Kubelets).WithContext(ctx).WithArguments(classy).ShouldNot(ContainElement("")) // The replacement in progress has finished.
	begun := func(versions []string) int {
		return len(slices.DeleteFunc(versions, func(version string) bool { return version != after }))
	}
	now, err := machines(ctx, classy)
	Expect(err).NotTo(HaveOccurred())
	Consistently(machines).WithContext(ctx).WithArguments(classy).WithTimeout(5 * time.Second).Should(
		And(ContainElement(before), WithTransform(begun, Equal(begun(now)))))

	By("opening it again")
	closeCalendarAt(ctx, "replace", time.Now().Add(24*time.Hour))

	By("checking that pools are released one after another")
	Eventually(deferred).WithContext(ctx).WithArguments(second).Should(HaveExactElements("more", "md"))
	Eventually(deferred).WithContext(ctx).WithArguments(second).Should(HaveLen(1))
	Eventually(upgrades).WithContext(ctx).WithArguments("replace").Should(ConsistOf(HavePrefix(classy+" Succeeded "+policy.ReasonProven),
		HavePrefix(second+" Succeeded "+policy.ReasonProven), HavePrefix(plain+" Succeeded "+policy.ReasonProven)))
	for _, name := range []string{classy, second, plain} {
		Expect(stack.Kubelets(ctx, name)).To(HaveEach(after))
		Expect(pools(ctx, name)).To(HaveEach(And(HaveField("Spec.Paused", BeNil()), HaveField("Annotations", Not(HaveKey(ContainSubstring("windlass")))), Not(held()))))
		c := &clusterv1.Cluster{}
		Expect(stack.Client.Get(ctx, client.ObjectKey{Namespace: name, Name: name}, c)).To(Succeed())
		Expect(c.Annotations).NotTo(HaveKey(ContainSubstring("windlass")))
		Expect(deferred(ctx, name)).To(BeEmpty())
		Expect(c.ManagedFields).NotTo(ContainElement(HaveField("Manager", "windlass-hub-hold")))
	}
	machines := &unstructured.UnstructuredList{Object: map[string]any{
		"apiVersion": "infrastructure.cluster.x-k8s.io/v1beta2", "kind": "DevMachineList",
	}}
	Expect(stack.Client.List(ctx, machines, client.InNamespace(plain))).To(Succeed())
	madeOf := HaveField("GetAnnotations()", HaveKeyWithValue(clusterv1.TemplateClonedFromNameAnnotation, "image-"+after))
	Expect(machines.Items).To(HaveLen(2))
	Expect(machines.Items).To(HaveEach(madeOf))
}, SpecTimeout(8*time.Minute))

var _ = It("reports Cluster API's reason for rejecting a version, and writes nothing to that cluster", func(ctx SpecContext) {
	create(ctx, "refused", "v1.34.1", listed)
	Eventually(upgrades).WithContext(ctx).WithArguments("refused").Should(ConsistOf(
		MatchRegexp("^" + listed + " Pending " + policy.ReasonVersionRefused + ": .*must match one of the versions")))
	c := &clusterv1.Cluster{}
	Expect(stack.Client.Get(ctx, client.ObjectKey{Namespace: listed, Name: listed}, c)).To(Succeed())
	Expect(c.Annotations).NotTo(HaveKey(ContainSubstring("windlass")))
}, SpecTimeout(time.Minute))

var _ = It("names the field manager that reverts the version, and does not rewrite it", func(ctx SpecContext) {
	owner := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "controlplane.cluster.x-k8s.io/v1beta2", "kind": "KubeadmControlPlane",
		"metadata": map[string]any{"namespace": synced, "name": synced + "-cp"},
	}}
	version := func(ctx context.Context) (string, error) {
		err := stack.Client.Get(ctx, client.ObjectKeyFromObject(owner), owner)
		version, _, _ := unstructured.NestedString(owner.Object, "spec", "version")
		return version, err
	}
	makeImage(ctx, synced)
	create(ctx, "synced", after, synced)
	Eventually(version).WithContext(ctx).Should(Equal(after))
	patch(ctx, stack.Client, controlPlaneKind, synced, synced+"-cp", `{"spec":{"version":"`+before+`"}}`, client.FieldOwner("argocd-controller"))
	Eventually(upgrades).WithContext(ctx).WithArguments("synced").Should(ConsistOf(HavePrefix(synced + " Failed " + policy.ReasonChangedByOther +
		`: field manager "argocd-controller" set spec.version of KubeadmControlPlane/synced-cp to ` + before)))
	Eventually(recorded).WithContext(ctx).Should(ContainElement(And(
		HaveField("Spec.Cluster.Name", synced), HaveField("Status.GitOpsManager", "argocd-controller"), HaveField("Status.ClaimedBy", BeEmpty()))))
	Expect(version(ctx)).To(Equal(before))
}, SpecTimeout(3*time.Minute))

var _ = It("leaves clusters alone that a policy for upgrades in place selects", func(ctx SpecContext) {
	p := lenient.Policy(&fleetv1.RolloutPolicy{
		Namespace: env.HubNamespace, Name: "in-place",
		Spec: fleetv1.RolloutPolicySpec{
			Target:   fleetv1.Target{Channel: new("1.34-classic/stable")},
			Clusters: fleetv1.ClusterSelection{All: new(true)}, Canaries: fleetv1.Canaries{None: new(true)},
			AnyTime: new(true),
		},
	})
	Expect(hub.Hub.Create(ctx, p)).To(Succeed())
	Eventually(func(g Gomega) {
		g.Expect(hub.Hub.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
		g.Expect(meta.FindStatusCondition(p.Status.Conditions, fleetv1.ReadyCondition)).To(HaveField("Message",
			ContainSubstring("machines of a KubeadmControlPlane cannot be upgraded in place, only replaced by Cluster API")))
	}).WithContext(ctx).Should(Succeed())
	Expect(upgrades(ctx, p.Name)).To(BeEmpty())
	Expect(hub.Hub.Delete(ctx, p)).To(Succeed())
}, SpecTimeout(time.Minute))

// The Canonical Kubernetes providers do not run here, so the hub is configured to upgrade KubeadmControlPlanes in
// place.
var _ = It("upgrades in place on the same management cluster, and only the clusters that support it", func(ctx SpecContext) {
	restart := func(flags ...string) {
		hub.KillHub()
		Expect(hub.StartHub(flags...)).To(Succeed())
	}
	restart("--control-plane-kinds=KubeadmControlPlane.controlplane.cluster.x-k8s.io")
	DeferCleanup(func(ctx SpecContext) {
		restart()
		Eventually(recorded).WithContext(ctx).Should(HaveEach(HaveField("Status.NotInPlace", Not(BeEmpty()))))
	}, NodeTimeout(time.Minute))
	Eventually(recorded).WithContext(ctx).Should(HaveEach(Or(
		HaveField("Status.NotInPlace", BeEmpty()), HaveField("Spec.Cluster.Name", BeElementOf(pooled, pooledClass))))) // which have MachinePools
	cl, err := cluster.New(stack.Config)
	Expect(err).NotTo(HaveOccurred())
	life, stop := context.WithCancel(context.Background())
	var agent errgroup.Group
	agent.Go(func() error { return cl.Start(life) })
	agent.Go(func() error { return stack.HostEngine(life, cl, GinkgoLogr) })
	DeferCleanup(func() error { stop(); return agent.Wait() })
	const channel, patched = "1.33-classic/stable", "v1.33.9"
	stack.Sim().Release("channel="+channel, patched)
	stack.Sim().Default(k8sd.Done(300 * time.Millisecond))
	same, err := stack.Kubelets(ctx, edge)
	Expect(err).NotTo(HaveOccurred())
	for name := range same {
		same[name] = patched
	}
	Expect(hub.Hub.Create(ctx, lenient.Policy(&fleetv1.RolloutPolicy{
		Namespace: env.HubNamespace, Name: edge,
		Spec: fleetv1.RolloutPolicySpec{
			Target:   fleetv1.Target{Channel: new(channel), Version: patched},
			Clusters: fleetv1.ClusterSelection{Names: []string{path(edge), path(listed)}}, Canaries: fleetv1.Canaries{None: new(true)},
			AnyTime: new(true),
			Upgrade: &fleetv1.PolicyUpgrade{SingleControlPlane: fleetv1.SingleControlPlaneAllow},
		},
	}))).To(Succeed())
	Eventually(upgrades).WithContext(ctx).WithArguments(edge).Should(ConsistOf(
		HavePrefix(edge+" Succeeded "+policy.ReasonProven), HavePrefix(listed+" Ineligible "+policy.ReasonManagedTopology)))
	Eventually(stack.Kubelets).WithContext(ctx).WithArguments(edge).Should(Equal(same))
	Expect(stack.Kubelets(ctx, listed)).To(HaveEach(before))
}, SpecTimeout(2*time.Minute))

func path(name string) string { return member + "/" + name + "/" + name }

func recorded(ctx context.Context) ([]fleetv1.WorkloadCluster, error) {
	list := &fleetv1.WorkloadClusterList{}
	err := hub.Hub.List(ctx, list)
	return slices.DeleteFunc(list.Items, func(wc fleetv1.WorkloadCluster) bool { return wc.Spec.ManagementCluster != member }), err
}

var _ = It("may set versions and name machine templates in the management cluster, and nothing else of a spec", func(ctx SpecContext) {
	// An API server applies new admission policies a moment after they were created. The hub reports when these
	// are in force.
	mc := &fleetv1.ManagementCluster{}
	Eventually(func(g Gomega) {
		g.Expect(hub.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: member}, mc)).To(Succeed())
		g.Expect(meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.WriteConfinedCondition)).To(BeTrue(), "%v", mc.Status.Conditions)
	}).WithContext(ctx).Should(Succeed())
	cfg := rest.CopyConfig(stack.Config)
	cfg.Impersonate.UserName = memberUser
	user, err := client.New(cfg, client.Options{Scheme: stack.Client.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	try := func(o client.Object, patch string) error {
		return user.Patch(ctx, o, client.RawPatch(apitypes.MergePatchType, []byte(patch)), client.DryRunAll)
	}
	c := &clusterv1.Cluster{Namespace: listed, Name: listed}
	pool := &clusterv1.MachineDeployment{Namespace: plain, Name: plain + "-md"}
	Expect(try(c, `{"spec":{"topology":{"version":"`+after+`"}}}`)).To(Succeed())
	Expect(try(pool, `{"spec":{"template":{"spec":{"version":"`+after+`"}}}}`)).To(Succeed())
	const refused = "may change only annotations"
	Expect(try(c, `{"spec":{"topology":{"controlPlane":{"replicas":3}}}}`)).To(MatchError(ContainSubstring(refused)))
	Expect(try(c, `{"spec":{"paused":true}}`)).To(MatchError(ContainSubstring(refused)))
	workers := func(pools string) error {
		return try(c, `{"spec":{"topology":{"workers":{"machineDeployments":[`+pools+`]}}}}`)
	}
	const md = `{"class":"worker","name":"md","replicas":1`
	Expect(workers(md + `,"metadata":{"annotations":{"topology.cluster.x-k8s.io/defer-upgrade":""}}}`)).To(Succeed())
	for _, pools := range []string{
		md + `0}`, md + `,"metadata":{"labels":{"a":"b"}}}`, md + `,"metadata":{"annotations":{"a":"b"}}}`, md + `},{"class":"worker","name":"new"}`,
	} {
		Expect(workers(pools)).To(MatchError(ContainSubstring(refused)), pools)
	}
	Expect(try(c, `{"spec":{"topology":{"workers":null}}}`)).To(MatchError(ContainSubstring(refused)))
	const paused = `{"metadata":{"annotations":{"cluster.x-k8s.io/paused":"windlass"}}}`
	Expect(try(pool, paused)).To(Succeed())
	Expect(try(c, paused)).To(MatchError(ContainSubstring("cluster.x-k8s.io/paused")))
	running := &clusterv1.MachineList{}
	Expect(stack.Client.List(ctx, running, client.InNamespace(listed))).To(Succeed())
	Expect(running.Items).To(HaveLen(2))
	for _, m := range running.Items {
		Expect(user.Delete(ctx, &m, client.DryRunAll)).To(MatchError(ContainSubstring("only control plane machines that have no Node")))
	}
	Expect(try(pool, `{"spec":{"replicas":0}}`)).To(MatchError(ContainSubstring(refused)))
	Expect(try(pool, `{"spec":{"template":{"spec":{"failureDomain":"a"}}}}`)).To(MatchError(ContainSubstring(refused)))

	// A machine template is named in one patch with the version, and the rest of the reference and of the machines stays.
	controlPlane := func(version string) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "controlplane.cluster.x-k8s.io/" + version, "kind": "KubeadmControlPlane",
			"metadata": map[string]any{"namespace": plain, "name": plain + "-cp"},
		}}
	}
	for _, c := range []struct {
		owner             client.Object
		open, rest, close string
	}{
		{pool, `{"spec":{"template":{"spec":{`, `"failureDomain":"a"`, `}}}}`},
		{controlPlane("v1beta2"), `{"spec":{"machineTemplate":{"spec":{`, `"deletion":{"nodeDrainTimeoutSeconds":1}`, `}}}}`},
		{controlPlane("v1beta1"), `{"spec":{"machineTemplate":{`, `"nodeDrainTimeout":"1s"`, `}}}`},
	} {
		const name, kind = `"infrastructureRef":{"name":"other"}`, `"infrastructureRef":{"kind":"DockerMachineTemplate"}`
		Expect(try(c.owner, c.open+name+c.close)).To(Succeed(), c.open)
		Expect(try(c.owner, c.open+kind+c.close)).To(MatchError(ContainSubstring(refused)), c.open)
		Expect(try(c.owner, c.open+name+","+c.rest+c.close)).To(MatchError(ContainSubstring(refused)), c.open)
	}
}, SpecTimeout(time.Minute))
