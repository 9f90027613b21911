// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/env"
)

// nodes calls the k8sd of a machine's node.
type nodes interface {
	Refresh(ctx context.Context, node k8sd.Node, target protocol.Target) (changeID string, err error)
	RefreshStatus(ctx context.Context, node k8sd.Node, changeID string) (k8sd.Status, error)
}

// connections creates a client and a connection for each call, as the providers do.
type connections struct{ secrets client.Reader }

func (n connections) Refresh(ctx context.Context, node k8sd.Node, target protocol.Target) (string, error) {
	c := n.client()
	defer c.Close()
	return c.Refresh(ctx, node, target)
}

func (n connections) RefreshStatus(ctx context.Context, node k8sd.Node, changeID string) (k8sd.Status, error) {
	c := n.client()
	defer c.Close()
	return c.RefreshStatus(ctx, node, changeID)
}

func (n connections) client() *k8sd.Client {
	return k8sd.New(k8sd.Options{Reader: n.secrets, Clock: clock.RealClock{}, Outbound: env.Outbound()})
}
