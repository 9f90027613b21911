// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package clusterapi_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/gitserver"
)

const (
	controlPlaneFile, poolFile = "clusters/declared/control-plane.yaml", "clusters/declared/pool.yaml"

	declaredControlPlane = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: declared-cp, namespace: declared}
spec:
  version: v1.33.4 # windlass: ${version}
  machineTemplate:
    spec:
      infrastructureRef:
        name: declared # windlass: ${values.image}
`
	declaredPool = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: declared-md, namespace: declared}
spec:
  template:
    spec:
      version: v1.33.4 # windlass: ${version}
      infrastructureRef:
        name: declared # windlass: ${values.workerImage}
`
)

// undoInGit follows "Git declares the cluster" in docs/on-call.md, for a stuck control plane and then for a stuck pool.
func undoInGit(ctx context.Context) {
	c := declared
	original := map[string]string{controlPlaneFile: declaredControlPlane, poolFile: declaredPool}
	git := gitserver.Start(GinkgoTB(), original)
	patch(ctx, stack.Client, clusterKind, string(c), string(c), `{"metadata":{"labels":{"gitops":"true"}}}`)
	Expect(hub.AddRepository(ctx, string(c), git.HTTPS, "clusters/${cluster.name}", map[string]string{"gitops": "true"})).To(Succeed())
	DeferCleanup(func(ctx SpecContext) error { // Its server ends with the spec.
		return hub.Hub.Delete(ctx, &fleetv1.ClusterRepository{Namespace: env.HubNamespace, Name: string(c)})
	}, NodeTimeout(time.Minute))
	syncing, stop := context.WithCancel(ctx)
	defer stop()
	go keepApplying(syncing, git)
	running := c.running(ctx)
	c.follow(ctx, byCommit, fleetv1.RollbackPatches)

	c.failControlPlane(ctx, firstPatch, "image=no-node", "workerImage=good")
	c.expectRefusal(ctx, "Git")
	git.Commit("Revert the upgrade", original)
	c.expectToStay(ctx, c.original()+", "+c.original(), running)
	Expect(c.kubeadmVersion(ctx)).To(Equal(before))

	c.failPool(ctx, "no-node")
	running = c.running(ctx)
	git.Commit("Restore the pool", map[string]string{poolFile: declaredPool})
	Eventually(ctx, c.specs).Should(Equal(firstPatch + " good, " + c.original()))
	c.releasePool(ctx)
	c.expectToStay(ctx, firstPatch+" good, "+c.original(), running)
}

// keepApplying acts as a GitOps tool, which applies the files every few seconds.
func keepApplying(ctx context.Context, git *gitserver.Server) {
	defer GinkgoRecover()
	for {
		for _, content := range git.Files(gitserver.Branch) {
			o := &unstructured.Unstructured{}
			Expect(yaml.Unmarshal([]byte(content), o)).To(Succeed())
			err := stack.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("kustomize-controller"), client.ForceOwnership)
			if err != nil {
				GinkgoWriter.Println("applying Git:", err)
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(3 * time.Second):
		}
	}
}
