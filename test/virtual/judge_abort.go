// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// This file has the only exception to the invariant "Version safety": a rollback that returns a node group to its previous patch.

// minOldMachines keep the quorum of etcd when a member that never got a Node is removed.
const minOldMachines = 3

// groupKey identifies a node group.
type groupKey struct {
	cluster types.UID
	name    string
}

// observeMachine records the newest version that a Node of its group has had.
func (h *history) observeMachine(m *unstructured.Unstructured) {
	version := joinedVersion(m)
	cluster := h.env.objects.get(h.env.nodes[m.GetName()].cluster)
	if version == "" || cluster == nil {
		return
	}
	k := groupKey{cluster.GetUID(), groupOf(m.GetName())}
	h.newestNodes[k] = newerOf(h.newestNodes[k], version)
}

// observeRaise forgets the Nodes that a node group had before it last finished a version, when Windlass gives it a later one. Its owner
// may have downgraded it, and an abort returns only to that state.
func (h *history) observeRaise(w judgedWrite) {
	from, to := specVersion(w.before), specVersion(w.after)
	if kind := w.before.GetKind(); kind != Kubeadm && kind != "MachineDeployment" || from == "" || to == "" || CompareVersions(to, from) <= 0 {
		return
	}
	if slices.ContainsFunc(w.was.groups, func(g *group) bool { return g.object.GetUID() == w.before.GetUID() && g.hasFinished() }) {
		delete(h.newestNodes, groupKey{w.was.object.GetUID(), w.before.GetName()})
	}
}

// joinedVersion returns the newer of the versions in the spec of a Machine and on its Node; empty without a Node.
func joinedVersion(m *unstructured.Unstructured) string {
	if m.GetKind() != "Machine" || text(m, "status", "nodeRef", "name") == "" {
		return ""
	}
	return newerOf(text(m, "spec", "version"), text(m, "status", "nodeInfo", "kubeletVersion"))
}

// newerOf ignores an empty version.
func newerOf(a, b string) string {
	if a == "" || b != "" && a != b && CompareVersions(a, b) < 0 {
		return b
	}
	return a
}

func (h *history) newestNode(c clusterView, g *group) string {
	newest := h.newestNodes[groupKey{c.object.GetUID(), g.object.GetName()}]
	for _, m := range g.machines {
		newest = newerOf(newest, joinedVersion(m))
	}
	return newest
}

// lowersSpec finds a lower version that no rollback may write.
func (w judgedWrite) lowersSpec(late bool) string {
	from, to := specVersion(w.before), specVersion(w.after)
	if from == to || from == "" || to != "" && CompareVersions(to, from) >= 0 {
		return ""
	}
	why := w.whyNoWayBack(late)
	if why == "" && !late {
		why = w.whyNotLoweredNow()
	}
	if why == "" {
		return ""
	}
	return fmt.Sprintf("it downgrades the spec from %s to %q, and %s", from, to, why)
}

// rollback returns the rollback upgrade that makes the write, or nil. It may have released its claim before a late write.
func (w judgedWrite) rollback(late bool) *seenUpgrade {
	h := w.was.env.history
	holder, _ := w.was.claim()
	for _, u := range slices.Backward(h.upgrades) {
		if u.cluster == w.was.name && u.admittedWith != nil && h.isRollback(u) && (late || u.uid == holder.UID) {
			return u
		}
	}
	return nil
}

// whyNoWayBack returns why a node group may not get an earlier version, whatever the state of its machines.
func (w judgedWrite) whyNoWayBack(late bool) string {
	c, h, u := w.was, w.was.env.history, w.rollback(late)
	kind, to := w.before.GetKind(), specVersion(w.after)
	mc, _ := c.env.objects.get(key{hubServer, "ManagementCluster", Namespace, c.server}).(*fleetv1.ManagementCluster)
	switch {
	case u == nil, h.isCorrection(u):
		return "that is no rollback"
	case kind != Kubeadm && kind != "MachineDeployment", u.hasClass, u.inGit:
		return "only a KubeadmControlPlane or a MachineDeployment without a ClusterClass or Git can go back"
	case mc == nil || !mc.Spec.RollbackPatches:
		return "the registration does not allow that"
	case to == "" || MinorsAhead(specVersion(w.before), to) != 0:
		return "that is another minor version"
	case !slices.ContainsFunc(h.specsBefore(u), func(had nodeSpec) bool { return had.version == to }):
		return "it has never had that version"
	case !h.isRequested(u) && u.plannedWith.Rollback != fleetv1.RollbackPatches:
		return "the policy does not have rollback: Patches"
	}
	return ""
}

// whyNotLoweredNow returns what the machines of a cluster have against an earlier patch.
func (w judgedWrite) whyNotLoweredNow() string {
	c, to := w.was, specVersion(w.after)
	g, controlPlane := c.group(w.before.GetName()), c.groups[0]
	newest := cmp.Or(c.env.history.newestNode(c, g), to)
	switch {
	case CompareVersions(newest, to) > 0 && !w.returnsWorkers():
		return "it has had a Node with " + newest
	case g.isControlPlane():
		return g.whyNotAborted(to)
	case !controlPlane.hasFinished():
		return "the control plane has not finished, or is not healthy"
	}
	return ""
}

// returnsWorkers reports whether a write lowers the version of a MachineDeployment at a user's request.
func (w judgedWrite) returnsWorkers() bool {
	u := w.rollback(false)
	lowers := w.before.GetKind() == "MachineDeployment" && CompareVersions(specVersion(w.after), specVersion(w.before)) < 0
	return lowers && u != nil && w.was.env.history.isRequested(u)
}

func (g *group) hasFinished() bool {
	return len(g.machines) == g.replicas() && !g.degraded() && !slices.ContainsFunc(g.machines, g.outdated)
}

// whyNotAborted applies to a control plane. A machine with an instance may be an etcd member, and kubeadm-config is only reset while an
// outdated machine exists.
func (g *group) whyNotAborted(to string) string {
	stuck, old := where(g.machines, func(m *unstructured.Unstructured) bool { return CompareVersions(text(m, "spec", "version"), to) > 0 })
	healthy, _ := where(old, func(m *unstructured.Unstructured) bool { return g.ready(m) && !deleting(m) })
	_, remaining := where(stuck, deleting)
	hasInstance := func(m *unstructured.Unstructured) bool { return text(m, "spec", "providerID") != "" }
	switch {
	case len(remaining) == 0:
		return "it has no stuck machine"
	case len(healthy) < minOldMachines && slices.ContainsFunc(stuck, hasInstance):
		return fmt.Sprintf("its stuck machine has an instance, beside %d healthy ones", len(healthy))
	}
	return ""
}

// deletesBeforeAbort finds the deletion of a stuck machine before its control plane has observed the earlier version.
func (w judgedWrite) deletesBeforeAbort() string {
	u, name := w.rollback(false), groupOf(w.before.GetName())
	deletes := w.before.GetKind() == "Machine" && deleting(w.after) && !deleting(w.before)
	if u == nil || !deletes || !w.was.isControlPlane(name) {
		return ""
	}
	g, rollout := w.was.group(name), w.was.env.history.rollouts[u.rollout]
	observed, _, _ := unstructured.NestedInt64(g.object.Object, "status", "observedGeneration")
	isAborted := CompareVersions(text(w.before, "spec", "version"), rollout.Spec.Target.Version) > 0
	if isAborted && (!g.outdated(w.before) || observed < g.object.GetGeneration()) {
		return "its control plane has not observed the earlier version"
	}
	return ""
}

// NotReturned is NotAtTarget for a rollback of some node groups. Each must have exactly its version.
func (e *Env) NotReturned(managementCluster, name string, target fleetv1.Target, groups []fleetv1.RollbackNodeGroup) (problems []string) {
	c := e.view(managementCluster, name)
	for _, g := range c.groups {
		i := slices.IndexFunc(groups, func(named fleetv1.RollbackNodeGroup) bool { return named.Name == g.object.GetName() })
		if i < 0 || deleting(g.object) || g.excluded() {
			continue
		}
		want := nodeSpec{groups[i].Version, cmp.Or(e.imageOf(c.server, groups[i].Template), c.wantedImage(g, target), g.image())}
		if len(g.machines) != g.replicas() {
			problems = append(problems, fmt.Sprintf("%s has %d of %d machines", groups[i].Name, len(g.machines), g.replicas()))
		}
		for _, has := range g.nodeSpecs() {
			if has != want {
				problems = append(problems, fmt.Sprintf("%s has %v instead of %v", groups[i].Name, has, want))
			}
		}
	}
	return problems
}
