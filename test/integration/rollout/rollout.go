// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package rollout runs one whole rollout with the real binaries on real API servers. Its suite upgrades clusters in place, and is the
// part of make test that shows that the programs work together. The suite in replacement also needs the controllers of Cluster API.
package rollout

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/onsi/ginkgo/v2"
	"github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
)

// Run applies a policy whose canary is the first cluster, and returns when the CLI reports its success. Only its soak is not the default.
func Run(ctx context.Context, hub *fleet.Fleet, name string, target fleetv1.Target, clusters ...string) {
	ginkgo.GinkgoHelper()
	gomega.Expect(hub.Hub.Create(ctx, &fleetv1.RolloutPolicy{
		Namespace: env.HubNamespace, Name: name,
		Spec: fleetv1.RolloutPolicySpec{
			Target: target, Clusters: fleetv1.ClusterSelection{Names: clusters}, AnyTime: new(true),
			Canaries: fleetv1.Canaries{Names: clusters[:1], SoakDuration: &metav1.Duration{Duration: time.Second}},
		},
	})).To(gomega.Succeed())
	gomega.Eventually(ctx, func() ([]fleetv1.Rollout, error) {
		var all fleetv1.RolloutList
		err := hub.Hub.List(ctx, &all, client.MatchingLabels{model.PolicyLabel: name})
		return all.Items, err
	}).Should(gomega.ConsistOf(gomega.HaveField("Status.EndedAt", gomega.Not(gomega.BeNil()))))

	gomega.Expect(Windlass(ctx, hub, "status", name)).To(gomega.ContainSubstring("Succeeded"))
}

// Windlass runs a command that must succeed, and returns its output in one line.
func Windlass(ctx context.Context, hub *fleet.Fleet, args ...string) string {
	ginkgo.GinkgoHelper()
	cli, err := hub.World.Build(ctx, "windlass")
	gomega.Expect(err).NotTo(gomega.HaveOccurred())
	kubeconfig := filepath.Join(ginkgo.GinkgoT().TempDir(), "kubeconfig")
	gomega.Expect(os.WriteFile(kubeconfig, hub.Server.Kubeconfig(), 0o600)).To(gomega.Succeed())
	out, err := exec.CommandContext(ctx, cli, append(args, "--kubeconfig", kubeconfig, "-n", env.HubNamespace)...).CombinedOutput()
	gomega.Expect(err).NotTo(gomega.HaveOccurred(), "%s", out)
	return strings.Join(strings.Fields(string(out)), " ")
}
