// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package k8sd

import (
	"context"

	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// Refresher refreshes machines through k8sd on their nodes.
type Refresher struct{ Client *Client }

// Refresh requests a snap refresh on the node of a machine.
func (r Refresher) Refresh(ctx context.Context, m capi.Machine, t protocol.Target) (string, error) {
	return r.Client.Refresh(ctx, NodeOf(m), t)
}

// Status queries the node of a machine for the status of a change.
func (r Refresher) Status(ctx context.Context, m capi.Machine, changeID string) (Status, error) {
	return r.Client.RefreshStatus(ctx, NodeOf(m), changeID)
}

// TakeBack does nothing: k8sd cannot cancel a change.
func (Refresher) TakeBack(_ context.Context, m capi.Machine, _ bool) (capi.Meta, error) {
	return m.Meta, nil
}

// Close closes all tunnels.
func (r Refresher) Close() { r.Client.Close() }

// NodeOf returns the node of a machine.
func NodeOf(m capi.Machine) Node {
	return Node{
		Cluster: types.NamespacedName{Namespace: m.Namespace, Name: m.Cluster}, Machine: m.Name, NodeName: m.NodeName, UID: m.UID,
	}
}
