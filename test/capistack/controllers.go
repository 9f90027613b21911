// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capistack

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"

	"k8s.io/client-go/util/cert"

	"github.com/windlass-dev/windlass/test/env"
)

// Controllers runs Cluster API's core and kubeadm controllers as child processes, for an existing API server.
type Controllers struct {
	Server     *env.Server
	Kubeconfig []byte
	// Host is the address at which the API server reaches the webhooks.
	Host string
	// Dir receives logs and credentials.
	Dir string
	// InMemory adds the in-memory infrastructure provider.
	InMemory bool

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
		args := append(p.args(), "--kubeconfig="+filepath.Join(credentials, "kubeconfig"), "--webhook-cert-dir="+credentials)
		process, err := env.Run(c.Dir, c.Server.Name+"-"+p.name, filepath.Join(bin, p.name), args...)
		if err != nil {
			return err
		}
		c.processes = append(c.processes, process)
	}
	for i, p := range providers {
		if err := c.processes[i].WaitFor(ctx, func(ctx context.Context) error { return ready(ctx, p.health) }); err != nil {
			return err
		}
	}
	if err := c.admission(ctx, providers); err != nil {
		return fmt.Errorf("installing Cluster API's webhooks: %w", err)
	}
	return nil
}

// writeCredentials writes the kubeconfig, and one serving certificate for all webhooks.
func (c *Controllers) writeCredentials(dir string) error {
	chain, key, err := cert.GenerateSelfSignedCertKey(c.Host, nil, nil)
	if err != nil {
		return err
	}
	c.ca = chain
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	for name, content := range map[string][]byte{"tls.crt": chain, "tls.key": key, "kubeconfig": c.Kubeconfig} {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			return err
		}
	}
	return nil
}

func ready(ctx context.Context, port int) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, fmt.Sprintf("http://127.0.0.1:%d/readyz", port), nil)
	if err != nil {
		return err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("/readyz answers %s", resp.Status)
	}
	return nil
}
