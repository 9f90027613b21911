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
	"github.com/windlass-dev/windlass/engine/drain"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/test/env"
)

// HostEngine upgrades machines of kubeadm in place, as an agent does, until ctx ends. cl is started by the caller.
func (s *Stack) HostEngine(ctx context.Context, cl cluster.Cluster, logger logr.Logger) error {
	local := env.Outbound()
	local.Insecure = true // the API servers in memory speak no TLS here
	return engine.Host(ctx, cl, engine.Options{
		LeaseDuration: 2 * time.Minute, RenewDeadline: time.Minute, RetryPeriod: time.Second, // not to be lost here
		ControlPlaneKinds: []schema.GroupKind{{Group: "controlplane.cluster.x-k8s.io", Kind: "KubeadmControlPlane"}},
		// The way to a node is the real one, but for an API server in memory that forwards no ports.
		K8sd: func(live client.Reader) machine.Refresher {
			return k8sd.Refresher{Client: k8sd.New(k8sd.Options{Reader: s.Secrets(live), Clock: clock.RealClock{}, Outbound: local})}
		},
		Drain: func(live client.Reader, mayWrite func() error) engine.Drainer {
			return drain.New(drain.Options{Reader: s.Secrets(live), MayWrite: mayWrite, Outbound: local})
		},
		Logger: logger, Outbound: local,
	})
}
