// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// exclude moves the node groups that their owner has excluded out of the state. One that has a request or a hold of Windlass stays
// until that is removed.
func (w *ClusterState) exclude() {
	w.Groups = slices.DeleteFunc(w.Groups, func(g NodeGroup) bool {
		inUse := g.Annotations[protocol.HolderKey] != "" || g.Annotations[ReplacingKey] != "" || w.HoldOn(g).Any()
		if g.ControlPlane || g.Annotations[fleetv1.ExcludeAnnotation] != "true" || inUse {
			return false
		}
		w.Excluded, w.ExcludedMachines = append(w.Excluded, g), append(w.ExcludedMachines, w.MachinesOf(g)...)
		w.Machines = slices.DeleteFunc(w.Machines, g.Owns)
		return true
	})
}

// UnheldPools returns the MachinePools and the excluded pools, except those that are being deleted.
func (w *ClusterState) UnheldPools() (all []fleetv1.UnheldPool) {
	for i, g := range slices.Concat(w.Groups, w.Excluded) {
		excluded := i >= len(w.Groups)
		if g.Deleting || !excluded && g.GVK.Kind != capi.MachinePoolKind {
			continue
		}
		entry := w.Cluster.Pool(g.Meta)
		all = append(all, fleetv1.UnheldPool{
			Kind: g.GVK.Kind, Name: g.Name, Entry: fleetv1.BoundTo(fleetv1.MaxText, entry.Name),
			Version: fleetv1.BoundTo(fleetv1.MaxText, g.Version), MachineTemplate: fleetv1.BoundTo(fleetv1.MaxText, g.Template.Name),
			Excluded: excluded, Paused: g.Paused || g.SpecPaused, Deferred: entry.DeferredBy != "",
		})
	}
	return all
}

// WithoutNodes returns a group of workers that has machines, none of which has a Node.
func (w *ClusterState) WithoutNodes() (NodeGroup, bool) {
	for _, g := range w.Groups {
		joined := func(m capi.Machine) bool { return g.Owns(m) && m.NodeName != "" }
		if !g.ControlPlane && ptr.Deref(g.Replicas, 1) > 0 && !slices.ContainsFunc(w.Machines, joined) && slices.ContainsFunc(w.Machines, g.Owns) {
			return g, true
		}
	}
	return NodeGroup{}, false
}

func exclusionAdvice(g NodeGroup) string {
	return fmt.Sprintf("if the machines of %s are not meant to join the cluster, exclude it in the management cluster: kubectl --context=… annotate %s %s "+
		"-n %s %s=true", g.ID(), strings.ToLower(g.GVK.Kind), g.Name, g.Namespace, fleetv1.ExcludeAnnotation)
}
