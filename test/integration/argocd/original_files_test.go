// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package argocd_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"helm.sh/helm/v4/pkg/action"
	"helm.sh/helm/v4/pkg/chart/common"
	chartv2 "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/kube"
	"k8s.io/cli-runtime/pkg/genericclioptions"
)

// writer is a client that has created a cluster without a ClusterClass, from files that keep the version before.
type writer struct {
	*cluster

	// name is a pattern for the client in the output of windlass.
	name string
	// applyAgain returns the error that the client reports.
	applyAgain func(context.Context) error
}

// isStoppedByTheGuard patches the cluster, which must then keep its machines.
func (w writer) isStoppedByTheGuard(ctx context.Context) {
	patched := w.patch(ctx)
	Expect(w.applyAgain(ctx)).To(MatchError(And(
		ContainSubstring("Windlass has upgraded this KubeadmControlPlane"), ContainSubstring("Windlass has upgraded this MachineDeployment"))))
	outdated := filepath.Join(hub.World.Dir(), w.Name+".yaml")
	Expect(os.WriteFile(outdated, []byte(w.manifest()), 0o600)).To(Succeed())
	Eventually(ctx, func() ([]byte, error) {
		return windlassCommand(ctx, "explain", w.Name, "--manifest="+outdated).Output()
	}).Should(
		BeEquivalentTo(strings.ReplaceAll(w.manifest(), before, after)))
	Consistently(ctx, w.kubelets).Should(Equal(patched))
	Expect(w.pausedPools(ctx)).To(BeEmpty())
}

// isReported requires a patched cluster, and no guard.
func (w writer) isReported(ctx context.Context) {
	Eventually(ctx, w.applyAgain).WithTimeout(2 * time.Minute).Should(Succeed()) // The API server forgets the guard with a delay.
	namesTheWriter := MatchRegexp(`"what":"[^"]*` + w.name)
	w.awaitAction(ctx, namesTheWriter)
	Eventually(ctx, w.kubelets).Should(HaveEach(before))
	Consistently(ctx, w.required).WithPolling(5 * time.Second).Should(ConsistOf(namesTheWriter))
	Expect(w.pausedPools(ctx)).To(BeEmpty())
	Expect(windlass(ctx, "explain", w.Name, "--all")).To(And(MatchRegexp(w.name), ContainSubstring(after)))
}

func (c *cluster) kubectlApply(ctx context.Context) error {
	out, err := kubectl(ctx, c.manifest(), "apply", "--filename=-")
	if err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	return nil
}

// helm returns Helm's configuration, and a chart of the manifest with the number of workers as its value.
func (c *cluster) helm() (*action.Configuration, *chartv2.Chart) {
	GinkgoHelper()
	flags := genericclioptions.NewConfigFlags(true)
	flags.KubeConfig = new(kubeconfig(stack.Server))
	flags.Namespace = new(c.Name)
	flags.CacheDir = new(hub.World.Dir())
	helm := action.NewConfiguration(action.ConfigurationSetLogger(slog.DiscardHandler))
	Expect(helm.Init(flags, c.Name, "")).To(Succeed())
	template := strings.Replace(c.manifest(), "replicas: 1\n  rollout:", "replicas: {{.Values.workers}}\n  rollout:", 1)
	Expect(template).To(ContainSubstring(".Values.workers"))
	return helm, &chartv2.Chart{
		Metadata:  &chartv2.Metadata{APIVersion: chartv2.APIVersionV2, Name: "cluster", Version: "1.0.0"},
		Templates: []*common.File{{Name: "templates/cluster.yaml", Data: []byte(template)}},
	}
}

func (c *cluster) helmInstall(ctx context.Context) {
	GinkgoHelper()
	kube.ManagedFieldsManager = "helm" // The default is the name of this binary.
	helm, chart := c.helm()
	install := action.NewInstall(helm)
	install.ReleaseName = c.Name
	install.Namespace = c.Name
	install.WaitStrategy = kube.HookOnlyStrategy
	Expect(install.RunWithContext(ctx, chart, common.Values{"workers": c.Workers})).Error().NotTo(HaveOccurred())
}

// helmAddWorker runs helm upgrade --force-conflicts.
func (c *cluster) helmAddWorker(ctx context.Context) error {
	helm, chart := c.helm()
	upgrade := action.NewUpgrade(helm)
	upgrade.Namespace = c.Name
	upgrade.WaitStrategy = kube.HookOnlyStrategy
	upgrade.ForceConflicts = true
	_, err := upgrade.RunWithContext(ctx, c.Name, chart, common.Values{"workers": c.Workers + 1})
	GinkgoWriter.Println("helm upgrade --force-conflicts:", err)
	return err
}

// syncReadme commits a README, and returns the result of the sync that Argo CD starts for it.
func (c *cluster) syncReadme(ctx context.Context) error {
	GinkgoHelper()
	head := c.git.Commit("Update the README", map[string]string{"README.md": time.Now().String()})
	Eventually(ctx, c.application).Should(HaveField("Operation", And(
		HaveField("Result.Revision", head), HaveField("Phase", BeElementOf("Succeeded", "Failed")))))
	if sync := must(c.application(ctx)).Operation; sync.Phase == "Failed" {
		GinkgoWriter.Println("Argo CD:", sync.Message)
		return errors.New(sync.Message)
	}
	return nil
}
