// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package clusterapi_test

import (
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	controlplanev1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/lenient"
)

// canary is the name of a cluster that gets bad patches, and of its namespace, its policy, its catalog and its first machine template.
type canary string

const (
	threeMembers canary = "three-members" // Its templates are copied.
	oneMember    canary = "one-member"
	abortedPool  canary = "aborted-pool"
	repairedPool canary = "repaired-pool"
	corrected    canary = "corrected"
	mistyped     canary = "mistyped"
	declared     canary = "declared"
)

const (
	firstPatch, secondPatch = "v1.33.5", "v1.33.6"
	policyLabel             = "fleet.windlass.dev/policy"
)

func canaries() []capistack.ClusterSpec {
	return []capistack.ClusterSpec{
		{Name: string(threeMembers), ControlPlane: 3, Workers: 1, Image: "base"},
		{Name: string(oneMember)},
		{Name: string(abortedPool), Workers: 1},
		{Name: string(repairedPool), Workers: 1},
		{Name: string(declared), Workers: 1},
		{Name: string(corrected), Workers: 1, ClusterClass: true, Image: "base"},
		{Name: string(mistyped), Workers: 1, ClusterClass: true, Image: "base"},
	}
}

// These are the ways in which a policy sets the image. In-memory machines ignore theirs, so a copy also sets the delay of its Nodes.
var (
	byName = fleetv1.ClusterAPITarget{Templates: fleetv1.MachineTemplates{ControlPlane: "${values.image}", Workers: "${values.workerImage}"}}
	byCopy = fleetv1.ClusterAPITarget{Images: []fleetv1.TemplateImage{
		{Value: "${values.image}"}, {Field: "backend.inMemory.node.provisioning.startupDuration", Value: "${values.startup}"},
	}}
	byCommit   = fleetv1.ClusterAPITarget{Values: []string{"image", "workerImage"}}
	byVariable = fleetv1.ClusterAPITarget{Variables: []fleetv1.ClusterVariable{
		{Name: "node", Path: "image", Value: "${values.image}"},
	}}
)

// follow creates a policy with automatic recovery, and its catalog. If its values are names of templates, it creates
// good, no-instance and no-node.
func (c canary) follow(ctx context.Context, target fleetv1.ClusterAPITarget, rollback fleetv1.Rollback) {
	GinkgoHelper()
	name := string(c)
	if len(target.Images) == 0 && len(target.Variables) == 0 {
		makeTemplate(ctx, name, "good", "0s")
		makeTemplate(ctx, name, "no-instance", "24h")
		makeTemplateWithoutNodes(ctx, c, "no-node")
	}
	meta := metav1.ObjectMeta{Namespace: env.HubNamespace, Name: name}
	releases := fleetv1.VersionCatalogSpec{Versions: []fleetv1.ListedVersion{{Version: before}}}
	Expect(hub.Hub.Create(ctx, &fleetv1.VersionCatalog{ObjectMeta: meta, Spec: releases})).To(Succeed())
	Expect(hub.Hub.Create(ctx, lenient.Policy(&fleetv1.RolloutPolicy{ObjectMeta: meta, Spec: fleetv1.RolloutPolicySpec{
		Target:   fleetv1.Target{Follow: &fleetv1.Follow{Catalog: name}, ClusterAPI: &target},
		Clusters: fleetv1.ClusterSelection{Names: []string{path(name)}}, Canaries: fleetv1.Canaries{Names: []string{path(name)}},
		AnyTime: new(true), Recovery: fleetv1.RecoveryAutomatic, Rollback: rollback,
	}}))).To(Succeed())
}

func makeTemplateWithoutNodes(ctx context.Context, c canary, name string) {
	GinkgoHelper()
	createFrom(ctx, stack.Client, devTemplateKind, string(c), name,
		"spec: {template: {spec: {backend: {inMemory: {node: {provisioning: {startupDuration: 24h}}}}}}}")
}

func (c canary) publish(ctx context.Context, version string, values ...string) {
	GinkgoHelper()
	args := []string{"catalog", "add", string(c), version}
	for _, value := range values {
		args = append(args, "--value", value)
	}
	Expect(windlass(ctx, args...)).Error().NotTo(HaveOccurred())
}

// publishBad returns the upgrade to a release once that has started. Only this upgrade has a short timeout: a repair may take long
// on a busy machine.
func (c canary) publishBad(ctx context.Context, version string, values ...string) *fleetv1.ClusterUpgrade {
	GinkgoHelper()
	timeout := "30s"
	if c == corrected || c == mistyped { // With a ClusterClass, the timeout starts with the holds, which precede the write of the version.
		timeout = "2m"
	}
	editPolicy(ctx, string(c), `{"upgrade":{"machine":{"timeout":"`+timeout+`"}}}`)
	since := time.Now().Truncate(time.Second)
	c.publish(ctx, version, values...)
	var cu fleetv1.ClusterUpgrade
	Eventually(ctx, c.upgrades).WithPolling(time.Second).Should(ContainElement(And(
		HaveField("CreationTimestamp.Time", BeTemporally(">=", since)), HaveField("Status.StartedAt", Not(BeNil()))), &cu))
	editPolicy(ctx, string(c), `{"upgrade":null}`)
	return &cu
}

// failControlPlane publishes a release whose control plane machine gets no Node, and returns the failed upgrade.
func (c canary) failControlPlane(ctx context.Context, version string, values ...string) *fleetv1.ClusterUpgrade {
	GinkgoHelper()
	cu := c.publishBad(ctx, version, values...)
	Eventually(ctx, c.version).Should(Equal(version))
	c.whileFrozen(ctx, func() { c.awaitStuckMachine(ctx, cu) })
	c.awaitFailure(ctx, cu)
	Expect(c.kubeadmVersion(ctx)).To(Equal(version))
	return cu
}

// failPool publishes firstPatch with a good control plane and a template whose workers get no Node, and returns the failed upgrade.
func (c canary) failPool(ctx context.Context, template string) *fleetv1.ClusterUpgrade {
	GinkgoHelper()
	isPatched := c.running(ctx)[c.machineOf(ctx, "-cp-")] == firstPatch
	cu := c.publishBad(ctx, firstPatch, "image=good", "workerImage="+template)
	if !isPatched {
		Eventually(ctx, c.version).Should(Equal(firstPatch))
		c.whileFrozen(ctx, func() {
			Eventually(ctx, c.controlPlane).WithPolling(time.Second).Should(HaveField("Status", And(HaveField("Version", firstPatch),
				HaveField("Replicas", HaveValue(BeEquivalentTo(1))), HaveField("AvailableReplicas", HaveValue(BeEquivalentTo(1))))))
		})
	}
	Eventually(stack.Kubelets).WithContext(ctx).WithArguments(string(c)).Should(HaveKeyWithValue(ContainSubstring("-md-"), BeEmpty()))
	c.whileFrozen(ctx, func() { c.awaitStuckMachine(ctx, cu) })
	c.awaitFailure(ctx, cu)
	Expect(c.specs(ctx)).To(Equal(firstPatch + " good, " + firstPatch + " " + template))
	return cu
}

// whileFrozen stops the clock of the short timeout, and any rollback, while the test waits for Cluster API.
func (c canary) whileFrozen(ctx context.Context, wait func()) {
	GinkgoHelper()
	freeze := freezePolicy(ctx, string(c))
	wait()
	Expect(hub.Hub.Delete(ctx, freeze)).To(Succeed())
}

// awaitStuckMachine returns a machine without a Node once it has an instance. If its image gives it none, the machine must be old
// enough for the hub to tell that, which takes half of machine.timeout.
func (c canary) awaitStuckMachine(ctx context.Context, cu *fleetv1.ClusterUpgrade) string {
	GinkgoHelper()
	isStuck := func(m clusterv1.Machine) bool {
		isOverdue := time.Since(m.CreationTimestamp.Time) > cu.Spec.Upgrade.Machine.Timeout.Duration/2
		hasStarted := m.Spec.ProviderID != "" || strings.Contains(cu.Spec.Artifact, "no-instance") && isOverdue
		return hasStarted && !m.Status.NodeRef.IsDefined() && m.DeletionTimestamp.IsZero()
	}
	var stuck clusterv1.Machine
	Eventually(ctx, func() ([]clusterv1.Machine, error) {
		var list clusterv1.MachineList
		err := stack.Client.List(ctx, &list, client.InNamespace(string(c)))
		return list.Items, err
	}).WithPolling(time.Second).Should(ContainElement(Satisfy(isStuck), &stuck))
	return stuck.Name
}

func (c canary) awaitFailure(ctx context.Context, cu *fleetv1.ClusterUpgrade) {
	GinkgoHelper()
	Eventually(ctx, c.upgrades).WithPolling(time.Second).Should(ContainElement(And(
		HaveField("Name", cu.Name), HaveField("Status.Phase", fleetv1.UpgradeFailed)), cu))
	Expect(cu.Status.Reason).To(Equal(policy.ReasonProgressDeadlineExceeded))
}

// awaitRollback returns the rollback of an upgrade once it has succeeded.
func (c canary) awaitRollback(ctx context.Context, cu *fleetv1.ClusterUpgrade) *fleetv1.RolloutRollback {
	GinkgoHelper()
	var ro fleetv1.Rollout
	describe := func() string {
		out, _ := c.status(ctx) // The output includes any error.
		return out
	}
	Eventually(ctx, c.rollbacks).WithPolling(time.Second).Should(ContainElement(And(
		HaveField("Spec.Rollback.Upgrade", cu.Name), HaveField("Status.Phase", fleetv1.RolloutSucceeded)), &ro), describe)
	return ro.Spec.Rollback
}

// expectToStay requires that a cluster reaches some specs and machines, and keeps them for longer than a retry would take.
func (c canary) expectToStay(ctx context.Context, specs string, kubelets map[string]string) {
	GinkgoHelper()
	check := func(g Gomega) {
		g.Expect(c.specs(ctx)).To(Equal(specs))
		g.Expect(stack.Kubelets(ctx, string(c))).To(Equal(kubelets))
		g.Expect(pools(ctx, string(c))).NotTo(ContainElement(held()))
	}
	Eventually(ctx, check).WithPolling(time.Second).Should(Succeed())
	Consistently(ctx, check).WithPolling(time.Second).WithTimeout(20 * time.Second).Should(Succeed())
	Expect(c.upgrades(ctx)).To(HaveEach(HaveField("Spec.Retries", BeZero())))
}

func (c canary) upgrades(ctx context.Context) ([]fleetv1.ClusterUpgrade, error) {
	var list fleetv1.ClusterUpgradeList
	err := hub.Hub.List(ctx, &list, client.MatchingLabels{policyLabel: string(c)})
	return list.Items, err
}

func (c canary) rollbacks(ctx context.Context) ([]fleetv1.Rollout, error) {
	var list fleetv1.RolloutList
	err := hub.Hub.List(ctx, &list, client.MatchingLabels{policyLabel: string(c)})
	return slices.DeleteFunc(list.Items, func(ro fleetv1.Rollout) bool { return !ro.IsRollback() }), err
}

func (c canary) status(ctx context.Context) (string, error) {
	return windlass(ctx, "status", string(c), "--all")
}

// expectCalmStatus requires that windlass status shows some text, and no required action but for the agent, which this suite does not run.
func (c canary) expectCalmStatus(ctx context.Context, text string) {
	GinkgoHelper()
	calm := Or(ContainSubstring("No action required."), And(MatchRegexp(`\b1 action required\.`), ContainSubstring("(in the runbook: "+policy.ReasonEngineAbsent+")")))
	Eventually(ctx, c.status).WithPolling(5 * time.Second).WithTimeout(2 * time.Minute).Should(And(calm, ContainSubstring(text)))
}

// expectHealthyStatus requires a calm status that counts the cluster as healthy. Only JSON has that figure.
func (c canary) expectHealthyStatus(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, windlass).WithArguments("status", string(c), "--output=json").WithPolling(5 * time.Second).WithTimeout(2 * time.Minute).
		Should(MatchRegexp(`"totals": {[^}]*"clusters": 1,[^}]*"healthy": 1\b`))
	c.expectCalmStatus(ctx, "1 cluster in namespace "+env.HubNamespace)
}

func (c canary) rollBack(ctx context.Context) (string, error) {
	return windlass(ctx, "rollback", string(c), "--reason=test")
}

// windlass runs a command as the hub's administrator, and returns its output in one line.
func windlass(ctx context.Context, args ...string) (string, error) {
	GinkgoHelper()
	cli, err := hub.World.Build(ctx, "windlass")
	Expect(err).NotTo(HaveOccurred())
	kubeconfig := filepath.Join(GinkgoT().TempDir(), "kubeconfig")
	Expect(os.WriteFile(kubeconfig, hub.Server.Kubeconfig(), 0o600)).To(Succeed())
	out, err := exec.CommandContext(ctx, cli, append(args, "--kubeconfig="+kubeconfig, "--namespace="+env.HubNamespace)...).CombinedOutput()
	GinkgoWriter.Printf("%s $ windlass %s\n%s", time.Now().Format(time.TimeOnly), strings.Join(args, " "), out)
	return strings.Join(strings.Fields(string(out)), " "), err
}

func (c canary) controlPlane(ctx context.Context) (*controlplanev1.KubeadmControlPlane, error) {
	var list controlplanev1.KubeadmControlPlaneList
	if err := stack.Client.List(ctx, &list, client.InNamespace(string(c))); err != nil {
		return nil, err
	}
	return &list.Items[0], nil
}

// version returns the Kubernetes version of spec.topology, or else of the control plane.
func (c canary) version(ctx context.Context) (string, error) {
	var cluster clusterv1.Cluster
	err := stack.Client.Get(ctx, client.ObjectKey{Namespace: string(c), Name: string(c)}, &cluster)
	if err != nil || cluster.Spec.Topology.IsDefined() {
		return cluster.Spec.Topology.Version, err
	}
	cp, err := c.controlPlane(ctx)
	if err != nil {
		return "", err
	}
	return cp.Spec.Version, nil
}

// specs returns the versions and machine templates of the control plane and the pool, as in "v1.33.5 good, v1.33.4 old".
func (c canary) specs(ctx context.Context) (string, error) {
	cp, err := c.controlPlane(ctx)
	if err != nil {
		return "", err
	}
	all, err := pools(ctx, string(c))
	if err != nil {
		return "", err
	}
	pool := all[0].Spec.Template.Spec
	return fmt.Sprintf("%s %s, %s %s", cp.Spec.Version, cp.Spec.MachineTemplate.Spec.InfrastructureRef.Name, pool.Version, pool.InfrastructureRef.Name), nil
}

// original is the part of specs for a node group that is as it was created.
func (c canary) original() string { return before + " " + string(c) }

// running returns the kubelet versions of the machines that are available, by their names.
func (c canary) running(ctx context.Context) map[string]string {
	GinkgoHelper()
	kubelets, err := stack.Kubelets(ctx, string(c))
	Expect(err).NotTo(HaveOccurred())
	maps.DeleteFunc(kubelets, func(_, version string) bool { return version == "" })
	return kubelets
}

// machineOf returns the only running machine of the node group whose name contains some text.
func (c canary) machineOf(ctx context.Context, group string) (name string) {
	GinkgoHelper()
	Expect(slices.Collect(maps.Keys(c.running(ctx)))).To(ContainElement(ContainSubstring(group), &name))
	return name
}

// kubeadmVersion returns the version in the ConfigMap kubeadm-config, with which kubeadm joins new machines.
func (c canary) kubeadmVersion(ctx context.Context) (string, error) {
	var secret corev1.Secret
	if err := stack.Client.Get(ctx, client.ObjectKey{Namespace: string(c), Name: string(c) + "-kubeconfig"}, &secret); err != nil {
		return "", err
	}
	config, err := clientcmd.RESTConfigFromKubeConfig(secret.Data["value"])
	if err != nil {
		return "", err
	}
	stored, err := kubernetes.NewForConfigOrDie(config).CoreV1().ConfigMaps(metav1.NamespaceSystem).Get(ctx, "kubeadm-config", metav1.GetOptions{})
	if err != nil {
		return "", err
	}
	var cluster struct{ KubernetesVersion string }
	err = yaml.Unmarshal([]byte(stored.Data["ClusterConfiguration"]), &cluster)
	return cluster.KubernetesVersion, err
}

// checkHealth creates a MachineHealthCheck for the machines with a label. It has the shortest timeout that Cluster API accepts.
func (c canary) checkHealth(ctx context.Context, label string) client.Object {
	GinkgoHelper()
	return createFrom(ctx, stack.Client, healthCheckKind, string(c), string(c), fmt.Sprintf(`spec:
  clusterName: %s
  selector: {matchExpressions: [{key: %s, operator: Exists}]}
  checks: {nodeStartupTimeoutSeconds: 30, unhealthyNodeConditions: [{type: Ready, status: "False", timeoutSeconds: 1}]}`, c, label))
}

// awaitRebuild waits until a MachineHealthCheck has replaced the stuck machine of an upgrade, and then gives machines an hour to start.
// On a busy machine, the hub needs more than 30 seconds to start an abort, and the next remediation would keep preceding its write.
func (c canary) awaitRebuild(ctx context.Context, cu *fleetv1.ClusterUpgrade) {
	GinkgoHelper()
	stuck := c.awaitStuckMachine(ctx, cu)
	Eventually(stack.Kubelets).WithContext(ctx).WithArguments(string(c)).WithPolling(time.Second).ShouldNot(HaveKey(stuck))
	patch(ctx, stack.Client, healthCheckKind, string(c), string(c), `{"spec":{"checks":{"nodeStartupTimeoutSeconds":3600}}}`)
	c.awaitStuckMachine(ctx, cu)
}

// expectADeadWorkerToBeReplaced requires a MachineHealthCheck. The new worker must have the version before.
func (c canary) expectADeadWorkerToBeReplaced(ctx context.Context) {
	GinkgoHelper()
	running, worker := c.running(ctx), c.machineOf(ctx, "-md-")
	Expect(stack.SetReady(ctx, worker, false)).To(Succeed())
	Eventually(stack.Kubelets).WithContext(ctx).WithArguments(string(c)).WithPolling(time.Second).Should(
		And(HaveLen(len(running)), Not(HaveKey(worker)), HaveKeyWithValue(ContainSubstring("-md-"), before)))
}
