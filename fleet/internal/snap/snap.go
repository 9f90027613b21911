// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package snap reads what a Canonical Kubernetes cluster reports about its snap: the revision of each Node, and the Upgrades with
// which k8sd tracks a refresh of the whole cluster.
package snap

import (
	"context"
	"regexp"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/internal/check/builtin"
)

// State is the result of one read of a workload cluster.
type State struct {
	// Revisions has an entry for each Node, by its name. That of a Node which reports no revision is empty.
	Revisions map[string]string
	Upgrades  Upgrades
	// Lease is not set by Read, because few clusters need it.
	Lease Lease
}

// Read lists the Nodes and the Upgrades of a workload cluster.
func Read(ctx context.Context, c client.Reader) (State, error) {
	revisions := map[string]string{}
	err := builtin.Each(ctx, c, &corev1.NodeList{}, func(n *corev1.Node) error {
		revisions[n.Name] = Revision(n)
		return nil
	})
	if err != nil {
		return State{}, err
	}
	upgrades, err := ReadUpgrades(ctx, c)
	if err != nil {
		return State{}, err
	}
	return State{Revisions: revisions, Upgrades: upgrades}, nil
}

// validRevision matches a revision of the store, or that of a local file, such as x1.
var validRevision = regexp.MustCompile(`^x?\d{1,10}$`)

// Revision returns the revision that a Node reports; empty if it reports none, or an invalid one.
func Revision(n *corev1.Node) string {
	return validRevision.FindString(protocol.NodeRevision(n.Annotations))
}
