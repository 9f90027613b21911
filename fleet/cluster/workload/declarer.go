// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// A tool that keeps applying a cluster's version would undo a direct upgrade, so policies omit such a cluster. With a ClusterClass, the
// version is in the Cluster. Without one, it is in each node group, and one MachineDeployment that Flux applies is enough.

// maxDeclarer is the longest name of a fleetv1.Declarer.
const maxDeclarer = 320

// DeclaredBy returns the client that declares a version or a machine template to which an upgrade would write; nil if there is none.
func DeclaredBy(w *ClusterState) *fleetv1.Declarer {
	d, tracked := w.Cluster.Clients.Declarer, declarerOf(w.Cluster.Meta)
	if w.Cluster.Class == "" {
		tracked = capi.Declarer{}
		for _, g := range w.Groups {
			d = higher(d, g.Clients.Declarer)
			tracked = higher(tracked, declarerOf(g.Meta))
		}
	}
	// The labels and annotations of a tool remain after a move or a restore, and in the output of kubectl get, which omits managed fields.
	if d = higher(d, tracked); d.Name == "" {
		return nil
	}
	return &fleetv1.Declarer{
		Name: fleetv1.BoundTo(maxDeclarer, d.Name), Tool: d.Tool, Continuous: d.Continuous,
		IgnoresVersion: w.ToolIgnoresVersion || w.Cluster.Annotations[fleetv1.VersionIgnoredAnnotation] == "true",
	}
}

func higher(first, second capi.Declarer) capi.Declarer {
	if second.Outranks(first) {
		return second
	}
	return first
}
