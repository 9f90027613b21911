// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package argocd_test

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/env"
)

// keepsADirectUpgrade has an Application that ignores the version.
func (c *cluster) keepsADirectUpgrade(ctx context.Context) {
	patched := c.patch(ctx)
	c.commitLabel()
	c.awaitSync(ctx)
	Consistently(ctx, c.kubelets).Should(Equal(patched))
	Expect(c.required(ctx)).To(BeEmpty())
	doctor, _ := tryWindlass(ctx, "doctor") // It fails while another cluster requires action.
	Expect(doctor).To(And(ContainSubstring("PASSED"), Not(ContainSubstring(c.path()))))
}

// failsItsSyncs has a ClusterClass, so Cluster API rejects the version in Git after a direct upgrade.
func (c *cluster) failsItsSyncs(ctx context.Context) {
	const next = "v1.33.6"
	c.follow(ctx, fleetv1.ListedVersion{Version: after})
	Eventually(ctx, c.upgrades).Should(ConsistOf(HavePrefix("Succeeded")))
	c.commitLabel()
	Eventually(ctx, c.application).Should(HaveField("Operation", And(
		HaveField("Phase", "Failed"), HaveField("Message", ContainSubstring("version cannot be decreased")))))
	c.awaitAction(ctx, And(ContainSubstring("rejects every sync"), ContainSubstring("version "+after), ContainSubstring("add a ClusterRepository")))

	c.git.Commit("Update the version", map[string]string{file: strings.ReplaceAll(c.git.Read(file), before, after)})
	c.awaitSync(ctx)
	Eventually(ctx, c.required).Should(BeEmpty())

	// The next patch is direct too, and fails in its last drain. That stays blocked until the retry, or the cluster would finish by itself.
	_, unblock := c.blockDrain(ctx, "md")
	c.edit(ctx, &fleetv1.RolloutPolicy{}, `{"recovery":"Manual","upgrade":{"machine":{"timeout":"2m"}}}`)
	windlass(ctx, "catalog", "add", c.Name, next)
	Eventually(ctx, c.upgrades).Should(ContainElement(HavePrefix("Failed")))
	c.addRepository(ctx)
	c.retry(ctx)
	unblock()
	c.awaitCommittedSuccess(ctx, next)
}

// healsADirectUpgrade has selfHeal and no ClusterClass, and requires that there is no guard.
func (c *cluster) healsADirectUpgrade(ctx context.Context) {
	c.follow(ctx, fleetv1.ListedVersion{Version: after})
	Eventually(ctx, c.upgrades).Should(ConsistOf(HavePrefix("Deferred " + policy.ReasonWriteReverted)))
	c.awaitAction(ctx, And(ContainSubstring("argocd-controller"), ContainSubstring("ClusterRepository")))
	c.addRepository(ctx)
	c.retry(ctx)
	c.awaitCommittedSuccess(ctx, after)
}

// retry first waits until the hub has seen the ClusterRepository.
func (c *cluster) retry(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, func() ([]fleetv1.WorkloadCluster, error) {
		var list fleetv1.WorkloadClusterList
		err := hub.Hub.List(ctx, &list)
		return list.Items, err
	}).Should(ContainElement(And(HaveField("Spec.Cluster.Name", c.Name), HaveField("Status.GitOps.Read", true))))
	windlass(ctx, "status", c.Name)
	windlass(ctx, "retry", c.Name, c.Name, "--reason=test", "--timeout=5m")
}

func (c *cluster) awaitCommittedSuccess(ctx context.Context, version string) {
	GinkgoHelper()
	c.awaitSuccess(ctx, version)
	Expect(c.git.Read(file)).To(ContainSubstring("version: " + version))
	c.awaitSync(ctx)
}

// edit merges JSON into the spec of the cluster's object of some kind on the hub.
func (c *cluster) edit(ctx context.Context, kind client.Object, spec string) {
	GinkgoHelper()
	kind.SetNamespace(env.HubNamespace)
	kind.SetName(c.Name)
	Expect(hub.Hub.Patch(ctx, kind, client.RawPatch(types.MergePatchType, []byte(`{"spec":`+spec+`}`)))).To(Succeed())
}
