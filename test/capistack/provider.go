// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capistack

import (
	"context"
	"fmt"
	"path/filepath"

	"github.com/windlass-dev/windlass/test/env"
)

// gates must be the same in all programs. ClusterTopology enables ClusterClasses, and RuntimeSDK lifecycle hooks. Without rate
// limiting a suite takes half the time; what the controllers do is the same.
const gates = "ClusterTopology=true,RuntimeSDK=true,ReconcilerRateLimiting=false"

// workloadPorts is how many ports the in-memory provider may give to workload clusters, one for each and one more.
const workloadPorts = 100

// provider is one program of the stack.
type provider struct {
	name string
	// config is the folder of its CRDs and webhooks in its module.
	config string
	// kinds are the CRDs' files in that folder.
	kinds string

	webhooks, health int
	extra            []string
}

func (p provider) args() []string {
	return append([]string{
		fmt.Sprintf("--webhook-port=%d", p.webhooks), fmt.Sprintf("--health-addr=127.0.0.1:%d", p.health),
		"--feature-gates=" + gates,
	}, p.extra...)
}

// providers finds ports and the modules' folders.
func (c *Controllers) providers(ctx context.Context) ([]provider, error) {
	root, err := env.RepositoryRoot()
	if err != nil {
		return nil, err
	}
	module := filepath.Join(root, "test", "capistack", "binaries")
	capi, err := env.ModuleDir(ctx, module, "sigs.k8s.io/cluster-api")
	if err != nil {
		return nil, err
	}
	test, err := env.ModuleDir(ctx, module, "sigs.k8s.io/cluster-api/test")
	if err != nil {
		return nil, err
	}
	quiet := []string{"--diagnostics-address=0", "--skip-crd-migration-phases=StorageVersionMigration,CleanupManagedFields"}
	workload, err := env.FreePortRange(workloadPorts)
	if err != nil {
		return nil, err
	}
	providers := []provider{
		{name: core, config: filepath.Join(capi, "core", "config"), kinds: "*.yaml", extra: quiet},
		{name: bootstrap, config: filepath.Join(capi, "bootstrap", "kubeadm", "config"), kinds: "*.yaml", extra: quiet},
		{name: controlPlane, config: filepath.Join(capi, "controlplane", "kubeadm", "config"), kinds: "*.yaml", extra: quiet},
	}
	if c.InMemory {
		providers = append(providers, provider{
			name: infra, config: filepath.Join(test, "infrastructure", "docker", "config"), kinds: "*_dev*.yaml",
			extra: []string{fmt.Sprintf("--workload-port=%d", workload)},
		})
	}
	ports, err := env.FreePorts(2 * len(providers))
	if err != nil {
		return nil, err
	}
	for i := range providers {
		providers[i].webhooks, providers[i].health = ports[2*i], ports[2*i+1]
	}
	return providers, nil
}
