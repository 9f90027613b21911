// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package restore_test loses a hub, and so cannot share one with other specs.
package restore_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/approval"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/lenient"
	"github.com/windlass-dev/windlass/test/suite"
)

const (
	member                 = "eu"
	channel, before, after = "1.33-classic/stable", "v1.33.4", "v1.33.9"
)

var (
	world           *fleet.Fleet
	cli, kubeconfig string
	inFleet         = client.InNamespace(env.HubNamespace)
)

func TestRestore(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Restore")
}

var _ = BeforeSuite(func() {
	ctrl.SetLogger(GinkgoLogr)
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(3 * time.Minute)
	SetDefaultEventuallyPollingInterval(100 * time.Millisecond)
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Minute) // The binaries may have to be built.
	defer cancel()
	var clusters []build.ClusterSpec
	for _, name := range []string{"a", "b"} {
		clusters = append(clusters, build.Cluster("shop", name).ControlPlane(3).At(before).Release("channel=1.33-classic/old"))
	}
	var err error
	world, err = fleet.Start(ctx, GinkgoWriter, fleet.Member{Name: member, Refresh: fleetv1.RefreshK8sd, Clusters: clusters})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(world.Close)
	world.World.Sim().Default(k8sd.Done(2 * time.Second))
	world.World.Sim().Release("channel="+channel, after)
	Expect(world.World.RunControllerManager(ctx, world.Server, "garbage-collector-controller")).Error().NotTo(HaveOccurred())
	cli, err = world.World.Build(ctx, "windlass")
	Expect(err).NotTo(HaveOccurred())
	kubeconfig = filepath.Join(world.World.Dir(), "admin.kubeconfig")
	Expect(os.WriteFile(kubeconfig, world.Server.Kubeconfig(), 0o600)).To(Succeed())
})

var _ = It("restores a hub in mid-rollout, with its renewed token, a skip and the objects of other users", func(ctx SpecContext) {
	mc := allowRenewal(ctx)
	Expect(world.StartHub()).To(Succeed())
	renewed, renewedKey := &corev1.Secret{}, client.ObjectKey{Namespace: mc.Namespace, Name: mc.RenewedTokenSecret()}
	Eventually(ctx, world.Hub.Get).WithArguments(renewedKey, renewed).Should(Succeed())
	Expect(renewed.OwnerReferences).To(HaveLen(1))
	awaitAdmissionDelay(ctx)
	createAsJoe(ctx)
	Eventually(ctx, phases).Should(HaveKeyWithValue("a", fleetv1.UpgradeProgressing))
	windlass(ctx, "", "skip", "prod", "b", "--reason=audit")
	world.KillHub()
	Expect(phases(ctx)).NotTo(HaveKeyWithValue("a", fleetv1.UpgradeSucceeded))
	archive := windlass(ctx, "", "backup", "-", "--hub-id=hub")

	By("losing the hub, until the garbage collector has deleted the renewed token")
	loseHub(ctx)
	Eventually(ctx, world.Hub.Get).WithArguments(renewedKey, &corev1.Secret{}).Should(Satisfy(apierrors.IsNotFound))
	Expect(world.StartHub()).To(Succeed())

	By("restoring it")
	out := windlass(ctx, archive, "restore", "-", "--hub-id=hub")
	awaitGarbageCollector(ctx)
	restored := &corev1.Secret{}
	Expect(world.Hub.Get(ctx, renewedKey, restored)).To(Succeed())
	Expect(restored.Data).To(Equal(renewed.Data))
	Expect(restored.Annotations).To(HaveKey(fleetv1.RestoredFromAnnotation))
	Expect(world.Hub.Get(ctx, client.ObjectKeyFromObject(mc), mc)).To(Succeed())
	Expect(restored.OwnerReferences).To(ConsistOf(HaveField("UID", mc.UID)))
	Expect(windlass(ctx, archive, "restore", "-", "--hub-id=hub")).To(HavePrefix("Nothing is left to restore"))

	By("lifting its Freeze")
	windlass(ctx, "", "thaw", regexp.MustCompile(`restore-\d+-\d+`).FindString(out), "-n", "windlass-system", "--reason=restored")
	Eventually(ctx, phases).Should(HaveKeyWithValue("a", fleetv1.UpgradeSucceeded))
	Consistently(ctx, phases).WithTimeout(2 * time.Second).Should(HaveKeyWithValue("b", BeElementOf(fleetv1.UpgradePending, fleetv1.UpgradeDeferred)))
}, SpecTimeout(10*time.Minute))

// windlass returns the standard output of a command that succeeds.
func windlass(ctx context.Context, stdin string, args ...string) string {
	GinkgoHelper()
	command := exec.CommandContext(ctx, cli, args...)
	command.Env = append(os.Environ(), "KUBECONFIG="+kubeconfig)
	command.Stdin = strings.NewReader(stdin)
	command.Stderr = GinkgoWriter
	out, err := command.Output()
	Expect(err).NotTo(HaveOccurred())
	return string(out)
}

// awaitAdmissionDelay waits until the admission policies are old enough for the hub to accept an action.
func awaitAdmissionDelay(ctx context.Context) {
	GinkgoHelper()
	from, err := approval.VerifiesFrom(ctx, world.Hub)
	Expect(err).NotTo(HaveOccurred())
	Eventually(ctx, time.Now).Should(BeTemporally(">", from))
}

func allowRenewal(ctx context.Context) *fleetv1.ManagementCluster {
	GinkgoHelper()
	mc, server := &fleetv1.ManagementCluster{}, world.Members[member].Server
	Expect(world.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: member}, mc)).To(Succeed())
	mc.Spec.RenewToken = true
	there := setup.Member{Client: server.Client, Config: server.Config, Server: server.Config.Host}
	Expect(there.Allow(ctx, setup.Registration{Name: member, Spec: mc.Spec})).To(Succeed())
	Expect(world.Hub.Update(ctx, mc)).To(Succeed())
	return mc
}

// createAsJoe creates a policy and a lifted Freeze, which admission refuses from another user as they are.
func createAsJoe(ctx context.Context) {
	GinkgoHelper()
	const joe = "joe@example.com"
	config := rest.CopyConfig(world.Server.Config)
	config.Impersonate = rest.ImpersonationConfig{UserName: joe, Groups: []string{"system:masters"}}
	hub, err := client.New(config, client.Options{Scheme: world.Hub.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	meta := metav1.ObjectMeta{Namespace: env.HubNamespace, Name: "prod"}
	Expect(hub.Create(ctx, &fleetv1.Freeze{ObjectMeta: meta, Spec: fleetv1.FreezeSpec{
		Scope: fleetv1.FreezeScope{All: new(true)}, Until: new(metav1.Now()), Reason: "holidays", By: joe, LiftedBy: joe,
	}})).To(Succeed())
	Expect(hub.Create(ctx, lenient.Policy(&fleetv1.RolloutPolicy{ObjectMeta: meta, Spec: fleetv1.RolloutPolicySpec{
		Target: fleetv1.Target{Channel: new(channel), Version: after}, Clusters: fleetv1.ClusterSelection{All: new(true)},
		Canaries: fleetv1.Canaries{Names: []string{member + "/shop/a"}}, AnyTime: new(true), Change: &fleetv1.Change{RequestedBy: joe},
	}}))).To(Succeed())
}

func phases(ctx context.Context) (map[string]fleetv1.UpgradePhase, error) {
	all, err := kube.List[fleetv1.ClusterUpgrade](ctx, world.Hub, inFleet)
	byCluster := map[string]fleetv1.UpgradePhase{}
	for _, cu := range all {
		byCluster[cu.Spec.Cluster.Name] = cu.Status.Phase
	}
	return byCluster, err
}

// loseHub deletes all objects but the renewed token.
func loseHub(ctx context.Context) {
	GinkgoHelper()
	rollouts, err := kube.List[fleetv1.Rollout](ctx, world.Hub, inFleet)
	Expect(err).NotTo(HaveOccurred())
	for _, ro := range rollouts {
		Expect(world.Hub.Patch(ctx, ro, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`)))).To(Succeed())
	}
	for _, kind := range []client.Object{
		&fleetv1.RolloutPolicy{}, &fleetv1.Rollout{}, &fleetv1.ClusterUpgrade{}, &fleetv1.RolloutAction{}, &fleetv1.Freeze{},
		&fleetv1.WorkloadCluster{}, &fleetv1.ManagementCluster{},
	} {
		Expect(world.Hub.DeleteAllOf(ctx, kind, inFleet)).To(Succeed())
	}
	Expect(world.Hub.DeleteAllOf(ctx, &corev1.Secret{}, inFleet, client.HasLabels{fleetv1.CredentialLabel})).To(Succeed())
}

// awaitGarbageCollector returns when that has deleted a Secret whose owner has an unknown UID, and so has seen all earlier Secrets.
func awaitGarbageCollector(ctx context.Context) {
	GinkgoHelper()
	orphan := &corev1.Secret{
		Namespace: env.HubNamespace, Name: "orphan",
		OwnerReferences: []metav1.OwnerReference{{APIVersion: fleetv1.GroupVersion.String(), Kind: "ManagementCluster", Name: member, UID: "lost"}},
	}
	Expect(world.Hub.Create(ctx, orphan)).To(Succeed())
	Eventually(ctx, world.Hub.Get).WithArguments(client.ObjectKeyFromObject(orphan), &corev1.Secret{}).Should(Satisfy(apierrors.IsNotFound))
}
