// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package install_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
	"helm.sh/helm/v4/pkg/action"
	"helm.sh/helm/v4/pkg/chart/common"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/kube"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/kubectl/pkg/cmd/apply"
	cmdutil "k8s.io/kubectl/pkg/cmd/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

// declaration has the values of a cluster's manifest.
type declaration struct {
	name, version, template string
	workers                 int
}

func (d declaration) manifest(apiVersion string) string {
	reference := "infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: VSphereMachineTemplate, name: " + d.template + "}"
	controlPlane := "machineTemplate: {spec: {" + reference + "}}"
	if apiVersion == "v1beta1" {
		reference = "infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: VSphereMachineTemplate, name: " + d.template + "}"
		controlPlane = "kubeadmConfigSpec: {}, machineTemplate: {" + reference + "}"
	}
	return fmt.Sprintf(`apiVersion: controlplane.cluster.x-k8s.io/%[1]s
kind: KubeadmControlPlane
metadata: {name: %[2]s, namespace: %[3]s}
spec: {version: %[4]s, %[5]s}
---
apiVersion: cluster.x-k8s.io/%[1]s
kind: MachineDeployment
metadata: {name: %[2]s, namespace: %[3]s}
spec:
  clusterName: %[2]s
  replicas: %[7]d
  selector: {matchLabels: {pool: a}}
  template: {spec: {clusterName: %[2]s, version: %[4]s, bootstrap: {dataSecretName: a}, %[6]s}}
`, apiVersion, d.name, config.Namespace, d.version, controlPlane, reference, d.workers)
}

// guardedCluster is a management cluster with Cluster API's CRDs in one API version, and the objects of register --guard-versions.
type guardedCluster struct {
	*env.Server

	apiVersion, kubeconfig string
}

func startGuarded(ctx context.Context, apiVersion string) guardedCluster {
	GinkgoHelper()
	s, err := testEnv.APIServer(ctx, "guarded-"+apiVersion)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(s.Stop)
	module, err := env.ModuleDir(ctx, testEnv.Root(), "sigs.k8s.io/cluster-api")
	Expect(err).NotTo(HaveOccurred())
	for dir, file := range map[string]string{"core": "*_machinedeployments.yaml", "controlplane/kubeadm": "*_kubeadmcontrolplanes.yaml"} {
		crds, err := env.ReadCRDs(filepath.Join(module, dir, "config", "crd", "bases"), file)
		Expect(crds, err).To(HaveLen(1))
		crd := crds[0]
		crd.Spec.Versions = slices.DeleteFunc(crd.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool { return v.Name != apiVersion })
		crd.Spec.Versions[0].Storage = true
		crd.Spec.Versions[0].Deprecated = false // Each request would log a warning.
		crd.Spec.Versions[0].DeprecationWarning = nil
		env.RemoveDescriptions(crd)
		Expect(s.Client.Create(ctx, crd)).To(Succeed())
	}
	Expect(setup.Member{Client: s.Client}.Allow(ctx, setup.Registration{Name: "guarded", Spec: fleetv1.ManagementClusterSpec{
		Access: fleetv1.AccessUpgrade, ClusterAPI: true, GuardVersions: true, Namespaces: []string{config.Namespace},
	}})).To(Succeed())
	c := guardedCluster{s, apiVersion, filepath.Join(GinkgoT().TempDir(), "kubeconfig")}
	Expect(os.WriteFile(c.kubeconfig, s.Kubeconfig(), 0o600)).To(Succeed())
	return c
}

// kubectlApply runs the code of kubectl apply.
func (c guardedCluster) kubectlApply(d declaration, args []string) error {
	dir := GinkgoT().TempDir()
	file := filepath.Join(dir, "cluster.yaml")
	Expect(os.WriteFile(file, []byte(d.manifest(c.apiVersion)), 0o600)).To(Succeed())
	connection, command := genericclioptions.NewConfigFlags(false), &cobra.Command{}
	connection.KubeConfig = &c.kubeconfig
	connection.CacheDir = &dir
	flags := apply.NewApplyFlags(genericiooptions.IOStreams{Out: GinkgoWriter, ErrOut: GinkgoWriter})
	flags.AddFlags(command)
	Expect(command.ParseFlags(append([]string{"-f", file}, args...))).To(Succeed())
	options, err := flags.ToOptions(cmdutil.NewFactory(connection), command, "kubectl", nil)
	if err != nil {
		return err
	}
	return options.Run()
}

// helmUpgrade is helm upgrade --install.
func (c guardedCluster) helmUpgrade(d declaration, args []string) error {
	files := &chart.Chart{
		Metadata:  &chart.Metadata{APIVersion: chart.APIVersionV2, Name: "cluster", Version: "0.1.0"},
		Templates: []*common.File{{Name: "templates/cluster.yaml", Data: []byte(d.manifest(c.apiVersion))}},
	}
	releases := helm(c.kubeconfig)
	if _, err := releases.Releases.Last(d.name); err != nil {
		install := action.NewInstall(releases)
		install.ReleaseName, install.Namespace, install.WaitStrategy = d.name, config.Namespace, kube.HookOnlyStrategy
		_, err := install.Run(files, nil)
		return err
	}
	upgrade := action.NewUpgrade(releases)
	upgrade.Namespace, upgrade.WaitStrategy = config.Namespace, kube.HookOnlyStrategy
	upgrade.ForceConflicts = slices.Contains(args, "--force-conflicts")
	_, err := upgrade.Run(d.name, files, nil)
	return err
}

// write sends the node groups of a declaration as merge patches, and returns them.
func (c guardedCluster) write(ctx context.Context, d declaration, options ...client.PatchOption) ([]*unstructured.Unstructured, error) {
	groups, err := env.Documents([]byte(d.manifest(c.apiVersion)))
	for _, o := range groups {
		if err := c.Client.Patch(ctx, o, client.Merge, options...); err != nil {
			return nil, err
		}
	}
	return groups, err
}

// read returns the stored node groups of a declaration.
func (c guardedCluster) read(ctx context.Context, d declaration) []*unstructured.Unstructured {
	GinkgoHelper()
	groups, err := env.Documents([]byte(d.manifest(c.apiVersion)))
	Expect(err).NotTo(HaveOccurred())
	for _, o := range groups {
		Expect(c.Client.Get(ctx, client.ObjectKeyFromObject(o), o)).To(Succeed())
	}
	return groups
}

var _ = DescribeTableSubtree("With --guard-versions and Cluster API", Ordered, ContinueOnFailure, func(apiVersion string) {
	const rejected, conflict = "'windlass explain ", `conflicts with "windlass-hub"`
	var c guardedCluster
	BeforeAll(func(ctx SpecContext) { c = startGuarded(ctx, apiVersion) })

	DescribeTable("the original file changes nothing, and an updated one adds a worker", func(ctx SpecContext, name, command, message string) {
		run, args := c.kubectlApply, strings.Fields(command)[2:]
		if strings.HasPrefix(command, "helm ") {
			run = c.helmUpgrade
		}
		original := declaration{name, "v1.33.4", "jan", 1}
		Eventually(run).WithArguments(original, args).Should(Succeed()) // The CRDs are new.
		want, err := c.write(ctx, declaration{name, "v1.33.10", "jan-wl-0123456789", 1}, client.FieldOwner("windlass-hub"))
		Expect(err).NotTo(HaveOccurred())
		Eventually(func() error { _, err := c.write(ctx, original, client.DryRunAll); return err }).Should(MatchError(ContainSubstring(rejected)))

		original.workers = 2
		Expect(run(original, args)).To(MatchError(ContainSubstring(message)))
		for i, o := range c.read(ctx, original) {
			Expect(o.GetUID()).To(Equal(want[i].GetUID()))
			Expect(o.Object["spec"]).To(Equal(want[i].Object["spec"]))
		}

		Expect(run(declaration{name, "v1.33.10", "jan-wl-0123456789", 2}, args)).To(Succeed())
		Expect(c.read(ctx, original)[1].Object["spec"]).To(HaveKeyWithValue("replicas", BeEquivalentTo(2)))
		Expect(run(original, args)).To(MatchError(ContainSubstring(message)), "after the updated file")
	},
		func(_, command, _ string) string { return command },
		Entry(nil, "a", "kubectl apply", rejected),
		Entry(nil, "b", "kubectl apply --force", rejected),
		Entry(nil, "c", "kubectl apply --server-side", conflict),
		Entry(nil, "d", "kubectl apply --server-side --force-conflicts", rejected),
		Entry(nil, "e", "helm upgrade", conflict),
		Entry(nil, "f", "helm upgrade --force-conflicts", rejected),
	)
},
	Entry("v1beta1", "v1beta1"),
	Entry("v1beta2", "v1beta2"),
)
