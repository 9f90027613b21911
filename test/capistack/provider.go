// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capistack

import (
	"context"
	"fmt"
	"path/filepath"

	"github.com/windlass-dev/windlass/test/env"
)

// featureGates must be the same in all controllers. ClusterTopology enables ClusterClasses, and RuntimeSDK enables
// lifecycle hooks. Disabling rate limiting halves the duration of a suite without changing the controllers' behavior.
const featureGates = "ClusterTopology=true,RuntimeSDK=true,ReconcilerRateLimiting=false"

// workloadPorts is the size of the in-memory provider's port range. It needs one port per workload cluster, plus one.
const workloadPorts = 100

// provider is one controller manager of Cluster API.
type provider struct {
	name string
	// config is the directory of its CRD and webhook manifests.
	config string
	// crdPattern matches the names of its CRD files.
	crdPattern string

	webhooks, health int
	extra            []string
}

func (p provider) args(inPlaceUpdates bool) []string {
	return append([]string{
		fmt.Sprintf("--webhook-port=%d", p.webhooks), fmt.Sprintf("--health-addr=127.0.0.1:%d", p.health),
		fmt.Sprintf("--feature-gates=%s,InPlaceUpdates=%t", featureGates, inPlaceUpdates),
	}, p.extra...)
}

// providers returns the providers to run, with free ports and the directories of their manifests.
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
	workload, err := env.FreePorts(workloadPorts)
	if err != nil {
		return nil, err
	}
	providers := []provider{
		{name: core, config: filepath.Join(capi, "core", "config"), crdPattern: "*.yaml", extra: quiet},
		{name: bootstrap, config: filepath.Join(capi, "bootstrap", "kubeadm", "config"), crdPattern: "*.yaml", extra: quiet},
		{name: controlPlane, config: filepath.Join(capi, "controlplane", "kubeadm", "config"), crdPattern: "*.yaml", extra: quiet},
	}
	if c.InMemory {
		providers = append(providers, provider{
			name: infra, config: filepath.Join(test, "infrastructure", "docker", "config"), crdPattern: "*_dev*.yaml",
			extra: []string{fmt.Sprintf("--workload-port=%d", workload[0])},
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
