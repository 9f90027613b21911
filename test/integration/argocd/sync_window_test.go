// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package argocd_test

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// closedWindow is a setting of an AppProject that denies automated syncs at all times.
const closedWindow = `syncWindows: [{kind: deny, schedule: "* * * * *", duration: 1h, applications: ["*"]}]`

// createWithAProject gives the cluster an AppProject of its own.
func (c *cluster) createWithAProject(ctx context.Context) {
	GinkgoHelper()
	c.project = c.Name
	Expect(argo.SetProject(ctx, c.project, "")).To(Succeed())
	c.createWithArgoCD(ctx, healsForEver)
}

// missesItsSyncWindow gets a commit while the window is closed, and the window opens during a Freeze.
func (c *cluster) missesItsSyncWindow(ctx context.Context) {
	original, machines := c.git.Read(file), must(c.kubelets(ctx))
	manifest := func() string { return c.git.Read(file) }
	Expect(argo.SetProject(ctx, c.project, closedWindow)).To(Succeed())
	c.edit(ctx, &fleetv1.ClusterRepository{}, `{"syncTimeout":"30s"}`)
	c.follow(ctx, fleetv1.ListedVersion{Version: after})
	Eventually(ctx, manifest).Should(ContainSubstring(after))
	Eventually(ctx, c.application).Should(HaveField("Sync.Status", "OutOfSync"))

	Eventually(ctx, manifest).Should(Equal(original))
	Eventually(ctx, c.upgrades).Should(ConsistOf(HavePrefix("Deferred")))
	Expect(c.git.Git("rev-list", "--count", "main")).To(Equal("3"))
	windlass(ctx, "status", c.Name)

	c.freeze(ctx)
	c.commitLabel() // Its sync shows that the window has opened.
	Eventually(ctx, c.application).Should(HaveField("Sync", And(HaveField("Status", "OutOfSync"), HaveField("Revision", c.git.Head()))))
	Expect(argo.SetProject(ctx, c.project, "")).To(Succeed())
	c.awaitSync(ctx)
	Consistently(ctx, c.kubelets).WithTimeout(2 * quiet).Should(Equal(machines))

	c.edit(ctx, &fleetv1.ClusterRepository{}, `{"syncTimeout":null}`)
	windlass(ctx, "thaw", c.Name, "--reason=test", "--timeout=5m")
	c.retry(ctx)
	c.awaitCommittedSuccess(ctx, after)
}
