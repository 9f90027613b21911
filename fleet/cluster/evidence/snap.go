// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package evidence

import (
	"context"
	"regexp"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// The code in snap*.go reads what a Canonical Kubernetes cluster reports about its snap: the revision of each Node, and the Upgrades
// with which k8sd tracks a refresh of the whole cluster.

// SnapState is the result of one read of a workload cluster.
type SnapState struct {
	// Revisions has an entry for each Node, by its name. That of a Node which reports no revision is empty.
	Revisions map[string]string
	Upgrades  K8sdUpgrades
	// Lease is not set by Read, because few clusters need it.
	Lease K8sdLease
}

// ReadSnap lists the Nodes and the Upgrades of a workload cluster.
func ReadSnap(ctx context.Context, c client.Reader) (SnapState, error) {
	revisions := map[string]string{}
	err := kube.Each(ctx, c, &corev1.NodeList{}, func(n *corev1.Node) error {
		revisions[n.Name] = SnapRevision(n)
		return nil
	})
	if err != nil {
		return SnapState{}, err
	}
	upgrades, err := ReadK8sdUpgrades(ctx, c)
	if err != nil {
		return SnapState{}, err
	}
	return SnapState{Revisions: revisions, Upgrades: upgrades}, nil
}

// validRevision matches a revision of the store, or that of a local file, such as x1.
var validRevision = regexp.MustCompile(`^x?\d{1,10}$`)

// SnapRevision returns the revision that a Node reports; empty if it reports none, or an invalid one.
func SnapRevision(n *corev1.Node) string {
	return validRevision.FindString(protocol.NodeRevision(n.Annotations))
}
