// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capistack

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"

	"github.com/windlass-dev/windlass/test/env"
)

// Controllers runs Cluster API's core and kubeadm controllers as child processes, for an existing API server.
type Controllers struct {
	Server     *env.Server
	Kubeconfig []byte
	// Host is the IP address at which the API server reaches the webhooks.
	Host string
	// Dir receives logs and credentials.
	Dir string
	// InMemory adds the in-memory infrastructure provider.
	InMemory bool
	// InPlaceUpdates enables that feature gate.
	InPlaceUpdates bool

	ca        []byte
	processes []*env.Program
}

// Start installs the CRDs and webhooks, and returns when the controllers are ready.
func (c *Controllers) Start(ctx context.Context) error {
	bin, err := Binaries(ctx, os.Stderr)
	if err != nil {
		return err
	}
	providers, err := c.providers(ctx)
	if err != nil {
		return err
	}
	credentials := filepath.Join(c.Dir, c.Server.Name+"-capi")
	if err := c.writeCredentials(credentials); err != nil {
		return err
	}
	if err := c.install(ctx, providers); err != nil {
		return fmt.Errorf("installing Cluster API's CRDs: %w", err)
	}
	for _, p := range providers {
		args := append(p.args(c.InPlaceUpdates), "--kubeconfig="+filepath.Join(credentials, "kubeconfig"), "--webhook-cert-dir="+credentials)
		process, err := env.Run(c.Dir, c.Server.Name+"-"+p.name, filepath.Join(bin, p.name), args...)
		if err != nil {
			return err
		}
		c.processes = append(c.processes, process)
	}
	for i, p := range providers {
		if err := c.processes[i].WaitFor(ctx, fmt.Sprintf("http://127.0.0.1:%d/readyz", p.health)); err != nil {
			return err
		}
	}
	if err := c.installWebhooks(ctx, providers); err != nil {
		return fmt.Errorf("installing Cluster API's webhooks: %w", err)
	}
	return nil
}

// writeCredentials writes the kubeconfig, and one serving certificate for all webhooks.
func (c *Controllers) writeCredentials(dir string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	cert, err := env.NewCertificate(dir, net.ParseIP(c.Host))
	if err != nil {
		return err
	}
	c.ca = cert.PEM
	return os.WriteFile(filepath.Join(dir, "kubeconfig"), c.Kubeconfig, 0o600)
}
