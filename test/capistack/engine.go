// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capistack

import (
	"context"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"

	"github.com/windlass-dev/windlass/engine"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/test/env"
)

// HostEngine upgrades kubeadm machines in place, as an agent does, until ctx is done. The caller must start cl.
func (s *Stack) HostEngine(ctx context.Context, cl cluster.Cluster, logger logr.Logger) error {
	local := env.Outbound()
	local.Insecure = true // The workload proxy does not use TLS.
	return engine.Host(ctx, cl, engine.Options{
		LeaseDuration: 2 * time.Minute, RenewDeadline: time.Minute, RetryPeriod: time.Second, // A slow test must not lose the Lease.
		ControlPlaneKinds: []schema.GroupKind{{Group: "controlplane.cluster.x-k8s.io", Kind: "KubeadmControlPlane"}},
		// The real k8sd client connects through the workload proxy, since in-memory API servers cannot forward ports to nodes.
		K8sd: func(live client.Reader) machine.Refresher {
			return k8sd.Refresher{Client: k8sd.New(k8sd.Options{Reader: s.Secrets(live), Clock: clock.RealClock{}, Outbound: local})}
		},
		Drain: func(live client.Reader, mayWrite func() error) engine.Drainer {
			return machine.NewDrainClient(machine.DrainOptions{Reader: s.Secrets(live), MayWrite: mayWrite, Outbound: local})
		},
		Logger: logger, Outbound: local,
	})
}
