// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/policy/version"
)

const (
	// HeldKey holds the name of the upgrade that set `cluster.x-k8s.io/paused`.
	// +windlass:annotation=Windlass;MachineDeployment
	HeldKey = "windlass.dev/held"
	// ReplacingKey holds the name of the upgrade that wrote the version, in the same patch.
	// +windlass:annotation=Windlass;Cluster, node group
	ReplacingKey = "windlass.dev/replacing"
	// PreviousTemplateKey holds the template that all MachineDeployments shared and the one that replaced it, until all have the new one.
	// +windlass:annotation=Windlass;MachineDeployment
	PreviousTemplateKey = "windlass.dev/previous-template"
)

// Hold describes the pauses and deferrals that keep Cluster API from replacing the machines of a node group.
type Hold struct {
	// Paused means that Windlass has paused the MachineDeployment, and Deferred that it has deferred its entry in spec.topology.
	Paused, Deferred bool
	// Released means that another client has removed the pause of Windlass.
	Released bool
	// Foreign names the field or annotation with which another client holds the group.
	Foreign string
}

// Any reports whether Windlass has something to remove.
func (h Hold) Any() bool { return h.Paused || h.Deferred || h.Released }

// HoldOn returns the holds on a node group.
func (w *ClusterState) HoldOn(g NodeGroup) Hold {
	_, held := g.Annotations[HeldKey]
	annotated, entry := g.Annotations[capi.PausedAnnotation] == capi.PausedByWindlass, w.Cluster.Pool(g.Meta)
	h := Hold{Paused: annotated || held && g.SpecPaused, Deferred: entry.Held}
	h.Released = held && !h.Paused
	switch {
	case g.SpecPaused && (!held || annotated):
		h.Foreign = "spec.paused"
	case g.Paused && !annotated:
		h.Foreign = capi.PausedAnnotation
	}
	h.Foreign = cmp.Or(h.Foreign, entry.DeferredBy)
	return h
}

// Idle reports whether Cluster API would replace no machine of a node group if it had no hold.
func (w *ClusterState) Idle(g NodeGroup) bool {
	if w.Cluster.Class != "" && w.Cluster.Topology.Pending() || !w.HasTopology(g) || g.UnappliedVariable != "" && w.Cluster.Topology.Reason != "" {
		return false
	}
	if w.awaitsCommit() {
		return false
	}
	if g.Summary != nil {
		return !g.SpecNotObserved && w.Behind(g) == 0
	}
	// The controller does not observe a paused group. Its machines still report whether they are up to date.
	machines := w.MachinesOf(g)
	if slices.ContainsFunc(machines, g.Outdated) || hasOtherSpecs(g, machines) {
		return false
	}
	return (!g.SpecNotObserved || g.Paused) && !w.mayBeMoving(g, machines)
}

// hasOtherSpecs reports whether machines cannot all have the spec of their group, whatever their conditions are. Those change one by one
// after a user has restored an earlier spec, so for a moment all machines may be UpToDate.
func hasOtherSpecs(g NodeGroup, machines []capi.Machine) bool {
	sets := map[string]bool{}
	for _, m := range machines {
		if m.Deleting {
			continue
		}
		if version.Downgrades(m.Version, g.Version) {
			return true
		}
		if m.Set != "" {
			sets[m.Set] = true
		}
	}
	return len(sets) > 1
}

// mayBeMoving reports whether the machines of a paused group may be incomplete. clusterctl move creates and
// deletes them one by one, and omits the status of all objects.
func (w *ClusterState) mayBeMoving(g NodeGroup, machines []capi.Machine) bool {
	if !w.Cluster.IsPaused() && !g.Paused && !g.SpecPaused {
		return false
	}
	missing := len(machines) < int(ptr.Deref(g.Replicas, 1)) && (w.Cluster.IsPaused() || g.ReadyReplicas == 0)
	return missing || slices.ContainsFunc(machines, func(m capi.Machine) bool { return m.Phase == "" })
}

// HoldMustStay reports whether a hold stays whatever the state of its node group is. In a paused Cluster that state is not current, and
// only a hold that blocks a deletion is removed. The deletions of clusterctl move do not wait for any controller.
func (w *ClusterState) HoldMustStay(g NodeGroup) bool {
	deleted := func(o capi.Meta) bool {
		_, moved := o.Annotations[capi.DeleteForMoveAnnotation]
		return o.Deleting && !moved
	}
	return w.Cluster.IsPaused() && !deleted(w.Cluster.Meta) && !deleted(g.Meta)
}

// HoldIsObsolete reports whether a node group has a hold of Windlass that protects nothing, or that blocks its deletion.
func (w *ClusterState) HoldIsObsolete(g NodeGroup) bool {
	h := w.HoldOn(g)
	return h.Any() && !w.HoldMustStay(g) && (h.Released || w.Cluster.Deleting || g.Deleting || w.Idle(g))
}

// MayDisownPools reports whether Windlass still owns entries of deferred pools in a Cluster that is not paused.
func (w *ClusterState) MayDisownPools() bool { return w.Cluster.PoolsCoOwned && !w.Cluster.IsPaused() }

// HasHold reports whether Windlass has a hold on a MachineDeployment or a Cluster.
func HasHold(o *unstructured.Unstructured) bool {
	if o.GetKind() == "Cluster" {
		return slices.ContainsFunc(capi.ParseCluster(o).Pools, func(p capi.TopologyPool) bool { return p.Held })
	}
	_, held, _ := unstructured.NestedString(o.Object, "metadata", "annotations", HeldKey)
	return held
}

// PreviousTemplate returns the template that a MachineDeployment had before an unfinished upgrade changed it; empty if there is none,
// or if another client has changed the template since.
func (o NodeGroup) PreviousTemplate() string {
	if previous, written, _ := strings.Cut(o.Annotations[PreviousTemplateKey], ","); written == o.Template.Name {
		return previous
	}
	return ""
}

// ObsoleteTemplateRecord returns a MachineDeployment that records its previous template although all have the same one again.
func (w *ClusterState) ObsoleteTemplateRecord() (NodeGroup, bool) {
	pools := slices.DeleteFunc(slices.Clone(w.Groups), func(g NodeGroup) bool { return g.ControlPlane || g.Summary != nil || g.Deleting })
	for _, g := range pools {
		differs := func(other NodeGroup) bool { return other.Template.Name != g.Template.Name }
		if _, has := g.Annotations[PreviousTemplateKey]; has && (g.PreviousTemplate() == "" || !slices.ContainsFunc(pools, differs)) {
			return g, true
		}
	}
	return NodeGroup{}, false
}
