// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package install_test

import (
	"context"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

var _ = Describe("In a cluster that cannot pull images", Ordered, func() {
	const kinds = "KubeadmControlPlane.controlplane.cluster.x-k8s.io,OtherControlPlane.example.com"
	var cluster *env.Server
	var admin shell
	var values string
	BeforeAll(func(ctx SpecContext) {
		var err error
		cluster, err = testEnv.APIServer(ctx, "no-images", fleetv1.AddToScheme)
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(cluster.Stop)
		runControllerManager(ctx, cluster, "deployment-controller", "replicaset-controller")
		admin = shell{dir: GinkgoT().TempDir(), kubeconfig: kubeconfigOf(cluster), bin: filepath.Dir(program("windlass")), member: &env.Management{Server: cluster}}
		values = filepath.Join(testEnv.Root(), "config", "testdata", "pod-values.yaml")
	})
	fails := func(ctx context.Context, line string) string {
		GinkgoHelper()
		out, err := admin.try(ctx, line)
		Expect(err).To(HaveOccurred(), out)
		return strings.Join(strings.Fields(out), " ")
	}

	It("init and doctor name the Pod, the reason and the image", func(ctx SpecContext) {
		Expect(fails(ctx, "windlass init --timeout 5s --values "+values)).To(And(ContainSubstring("not ready after 5s"), Not(ContainSubstring("unreachable"))))
		cause := failPull(ctx, cluster, "windlass-hub")
		Expect(fails(ctx, "windlass init --timeout 5s")).To(And(ContainSubstring(cause), Not(ContainSubstring("unreachable"))))
		Expect(fails(ctx, "windlass doctor -o json")).To(ContainSubstring(cause)) // the text wraps a digest
	}, NodeTimeout(3*time.Minute))

	It("the installed CRD accepts a catalog's secretRef only with source and without url", func(ctx SpecContext) {
		create := func(source fleetv1.VersionSource, url string) error {
			c := &fleetv1.VersionCatalog{Spec: fleetv1.VersionCatalogSpec{Source: source, URL: url, SecretRef: &fleetv1.SecretRef{Name: "mirror"}}}
			c.Namespace, c.Name = config.FleetNamespace, "mirror"
			return cluster.Client.Create(ctx, c, client.DryRunAll)
		}
		Expect(create(fleetv1.SourceK3s, "")).To(Succeed())
		Expect(create("", "")).To(MatchError(ContainSubstring("spec.secretRef: requires source")))
		Expect(create(fleetv1.SourceK3s, "https://mirror.invalid")).To(MatchError(ContainSubstring("mutually exclusive")))
	})

	It("register names those of the agent", func(ctx SpecContext) {
		line := "windlass register self --member-context no-images --access Upgrade --engine Agent --hub-out hub.yaml --timeout 1s --skip-verify " +
			"--engine-control-plane-kinds " + kinds + " --engine-values " + values
		Expect(fails(ctx, line)).To(ContainSubstring("its agent is not ready"))
		cause := failPull(ctx, cluster, "windlass-engine")
		Expect(fails(ctx, line)).To(ContainSubstring(cause))
	}, NodeTimeout(2*time.Minute))

	It("the hub and the agent may annotate the registered kinds, and change nothing else", func(ctx SpecContext) {
		var bindings rbacv1.ClusterRoleBindingList
		Expect(cluster.Client.List(ctx, &bindings, client.HasLabels{"fleet.windlass.dev/registration"})).To(Succeed())
		accounts := map[string]bool{}
		for _, b := range bindings.Items {
			accounts[b.Subjects[0].Name] = true
		}
		Expect(accounts).To(HaveLen(2))
		for kind := range strings.SplitSeq(kinds, ",") {
			o := &unstructured.Unstructured{}
			o.SetGroupVersionKind(schema.ParseGroupKind(kind).WithVersion("v1"))
			o.SetNamespace(config.FleetNamespace)
			o.SetName("cp")
			Expect(cluster.InstallSchemaless(ctx, o.GroupVersionKind())).To(Succeed())
			Eventually(ctx, func() error { return cluster.Client.Create(ctx, o) }).Should(Succeed())
			for account := range accounts {
				mayOnlyAnnotate(ctx, cluster, account, o)
			}
		}
	}, NodeTimeout(2*time.Minute))
})

func mayOnlyAnnotate(ctx context.Context, cluster *env.Server, account string, o *unstructured.Unstructured) {
	GinkgoHelper()
	cfg := rest.CopyConfig(cluster.Config)
	cfg.Impersonate.UserName = "system:serviceaccount:windlass-system:" + account
	c, err := client.New(cfg, client.Options{})
	Expect(err).NotTo(HaveOccurred())
	patch := func(change string) error {
		return c.Patch(ctx, o.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(change)), client.DryRunAll)
	}
	Eventually(ctx, patch).WithArguments(`{"metadata":{"labels":{"a":"b"}}}`).Should(MatchError(ContainSubstring("may change only annotations")))
	Expect(patch(`{"metadata":{"annotations":{"windlass.dev/holder":"hub/1"}}}`)).To(Succeed())
	Expect(c.List(ctx, &unstructured.UnstructuredList{Object: o.DeepCopy().Object})).To(Succeed())
}

// failPull gives one Pod of a Deployment the status that a kubelet would, and returns the expected diagnosis.
func failPull(ctx context.Context, cluster *env.Server, deployment string) string {
	GinkgoHelper()
	var all corev1.PodList
	Eventually(ctx, func() ([]corev1.Pod, error) {
		err := cluster.Client.List(ctx, &all, client.MatchingLabels{"app.kubernetes.io/name": deployment})
		return all.Items, err
	}).ShouldNot(BeEmpty())
	pod := &all.Items[0]
	container := pod.Spec.Containers[0]
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{
		{Name: container.Name, State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff"}}},
	}
	Expect(cluster.Client.Status().Update(ctx, pod)).To(Succeed())
	return "Pod windlass-system/" + pod.Name + " with image " + container.Image + " is not ready: ImagePullBackOff"
}
