// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
)

// group is a node group with its machines, oldest first.
type group struct {
	env      *Env
	cluster  key
	object   *unstructured.Unstructured
	machines []*unstructured.Unstructured
}

func (g *group) isControlPlane() bool { return strings.HasSuffix(g.object.GetKind(), "ControlPlane") }

func (g *group) paths() (version, template []string) {
	if g.isControlPlane() {
		return []string{"spec", "version"}, strings.Split("spec."+providerModels[g.object.GetKind()].template+".name", ".")
	}
	if text(g.object, "spec", "instanceTemplate") != "" { // The infrastructure of a MachinePool is patched in place, and keeps its name.
		return []string{"spec", "template", "spec", "version"}, []string{"spec", "instanceTemplate"}
	}
	return []string{"spec", "template", "spec", "version"}, []string{"spec", "template", "spec", "infrastructureRef", "name"}
}

func (g *group) version() string {
	path, _ := g.paths()
	return text(g.object, path...)
}

func (g *group) template() string {
	if g.isHosted() {
		return InitialImage
	}
	_, path := g.paths()
	return text(g.object, path...)
}

func (g *group) setSpec(version, template string) {
	if versionPath, templatePath := g.paths(); g.version() != version || g.template() != template && !g.isHosted() {
		g.object = g.env.edit(keyOf(g.cluster.server, g.object), func(o *unstructured.Unstructured) {
			g.env.must(unstructured.SetNestedField(o.Object, version, versionPath...))
			if !g.isHosted() {
				g.env.must(unstructured.SetNestedField(o.Object, template, templatePath...))
			}
		})
	}
}

func (g *group) replicas() int {
	n, found, _ := unstructured.NestedInt64(g.object.Object, "spec", "replicas")
	if !found {
		return 1
	}
	return int(n)
}

// paused reports whether its controller ignores the group.
func (g *group) paused() bool {
	_, paused := g.object.GetAnnotations()[capi.PausedAnnotation]
	return paused
}

func (g *group) outdated(m *unstructured.Unstructured) bool {
	return text(m, "spec", "version") != g.version() || text(m, "spec", "infrastructureRef", "name") != g.template() ||
		text(m, "metadata", "creationTimestamp") < text(g.object, "spec", "rollout", "after")
}

func (g *group) upgrading() bool {
	return slices.ContainsFunc(g.machines, func(m *unstructured.Unstructured) bool { return text(m, "spec", "version") != g.version() })
}

// node returns the state of a machine's node as Cluster API sees it.
func (g *group) node(m *unstructured.Unstructured) NodeState {
	e := g.env
	return e.nodes[m.GetName()].shownAt(e.Clock.Now().Add(-e.StatusLag), e.RestartTime)
}

func (g *group) ready(m *unstructured.Unstructured) bool { return g.node(m).Ready }

func deleting(m *unstructured.Unstructured) bool { return m.GetDeletionTimestamp() != nil }

func where(all []*unstructured.Unstructured, is func(*unstructured.Unstructured) bool) (yes, no []*unstructured.Unstructured) {
	for _, m := range all {
		if is(m) {
			yes = append(yes, m)
		} else {
			no = append(no, m)
		}
	}
	return yes, no
}

// scale creates or deletes one machine, by default with maxSurge 1 and maxUnavailable 0.
func (g *group) scale(controlPlane *group) {
	leaving, alive := where(g.machines, deleting)
	old, current := where(alive, g.outdated)
	ready, notReady := where(alive, g.available)
	broken, _ := where(notReady, g.outdated)
	switch now := g.env.Clock.Now(); {
	case g.paused():
	case g.dropsStuckMachine(old, notReady):
		g.env.delete(g.cluster.server, old[0])
	case g.isControlPlane() && len(notReady)+len(leaving) > 0: // its preflight checks fail, even for an outdated machine
	case flag(g.object, "spec", "paused"):
		g.scalePaused(old, current, now)
	case g.env.UpdatesInPlace && len(old) > 0:
		g.updateInPlace(old[0])
	case len(broken) > 0:
		g.env.delete(g.cluster.server, broken[0])
	case len(ready) > g.replicas():
		g.env.delete(g.cluster.server, append(g.sickFirst(old), current...)[0])
	case g.awaits(controlPlane):
	case g.maxUnavailable() > 0:
		g.scaleWithoutSurge(old, len(ready), now)
	case len(alive) < g.replicas(), len(old) > 0 && len(g.machines) == g.replicas():
		g.env.Created = append(g.env.Created, g.addMachine(now))
	}
}

// RemoveSurge gives a MachineDeployment a rollout strategy with maxSurge 0.
func (e *Env) RemoveSurge(managementCluster, pool string, maxUnavailable int) {
	e.SetField(managementCluster, "MachineDeployment", pool, fields{"maxSurge": int64(0), "maxUnavailable": int64(maxUnavailable)},
		"spec", "rollout", "strategy", "rollingUpdate")
}

func (g *group) maxUnavailable() int {
	n, _, _ := unstructured.NestedInt64(g.object.Object, "spec", "rollout", "strategy", "rollingUpdate", "maxUnavailable")
	return int(n)
}

// scaleWithoutSurge deletes as many old machines as may be unavailable, and creates a new one for each that is gone.
func (g *group) scaleWithoutSurge(old []*unstructured.Unstructured, ready int, now time.Time) {
	switch {
	case len(old) > 0 && ready > g.replicas()-g.maxUnavailable():
		g.env.delete(g.cluster.server, old[0])
	case len(g.machines) < g.replicas():
		g.env.Created = append(g.env.Created, g.addMachine(now))
	}
}

// scalePaused models a rollout under spec.paused: the pool grows to its surge, and drops old machines once it has enough new ones.
func (g *group) scalePaused(old, current []*unstructured.Unstructured, now time.Time) {
	switch ready, _ := where(current, g.ready); {
	case len(old) == 0 || len(current) == 0:
	case len(old)+len(current) <= g.replicas():
		g.env.Created = append(g.env.Created, g.addMachine(now))
	case len(ready) == g.replicas():
		g.env.delete(g.cluster.server, old[0])
	}
}

// AddMachine adds a machine that is ready at once to a group, and returns its name.
func (e *Env) AddMachine(managementCluster, cluster, groupName string) string {
	groups := e.groupsOf(key{managementCluster, "Cluster", ClusterNamespace, cluster})
	g := groups[slices.IndexFunc(groups, func(g *group) bool { return g.object.GetName() == groupName })]
	return g.addMachine(e.Clock.Now().Add(-e.BootTime - e.StatusLag))
}

func (g *group) addMachine(created time.Time) string {
	e, counter := g.env, key{g.cluster.server, "machines", "", g.object.GetName()}
	e.incarnations[counter]++
	name, image := g.object.GetName()+"-"+strconv.Itoa(e.incarnations[counter]), g.boot()
	n := Node{cluster: g.cluster, template: g.template(), kubelet: cmp.Or(image.Kubelet, g.version()), neverReady: image.NeverReady}
	n.Image = e.imageOf(g.cluster.server, n.template)
	e.incarnations[g.boots(n.Image)]++
	if g.object.GetKind() == K0s {
		n.kubelet = g.version() // it stands for k0s itself, which is downloaded
	}
	n.worker = !g.isControlPlane()
	n.awaitsQuota = e.hasFault(g.cluster, QuotaExceeded) && !image.NoInstance
	spec := fields{
		"clusterName": g.cluster.name, "group": g.object.GetName(), "version": g.version(), "infrastructureRef": fields{"name": g.template()},
	}
	if !n.awaitsQuota && !image.NoInstance {
		spec["providerID"] = g.providerID(name)
		g.startInstance(&n, image, created)
	}
	e.nodes[name] = n
	labels := map[string]string{capi.ClusterNameLabel: g.cluster.name, capi.DeploymentNameLabel: g.object.GetName()}
	if g.isControlPlane() {
		labels = map[string]string{capi.ClusterNameLabel: g.cluster.name, capi.ControlPlaneLabel: ""}
	}
	if g.isMachinePool() {
		labels = map[string]string{capi.ClusterNameLabel: g.cluster.name, capi.PoolNameLabel: g.object.GetName()}
	}
	m := object(Kinds.Machine.GroupVersion().WithKind(g.machineKind()), name, labels, spec)
	m.SetCreationTimestamp(metav1.NewTime(created))
	m.SetFinalizers([]string{"machine.cluster.x-k8s.io"})
	e.create(g.cluster.server, m)
	g.machines = append(g.machines, m)
	return name
}

// startInstance boots a node.
func (g *group) startInstance(n *Node, image Image, at time.Time) {
	if e := g.env; !image.NeverBoots {
		n.bootedAt = at.Add(e.BootTime)
		if e.NextBootTime > 0 && slices.ContainsFunc(g.machines, g.outdated) {
			n.bootedAt, e.NextBootTime = at.Add(e.NextBootTime), 0
		}
	}
	g.installSnap(n)
}

// reconcileMachines reports the state of nodes and removes drained machines. It returns when that changes next.
func (g *group) reconcileMachines() (next time.Time) {
	e, now := g.env, g.env.Clock.Now()
	for _, m := range g.machines {
		g.provision(m)
		node := e.nodes[m.GetName()]
		if deleting(m) {
			switch drained := g.drainedAt(m); {
			case now.Before(drained):
				next = earlier(next, drained)
			case !drained.IsZero() && e.deletionFault(g.cluster) == "":
				e.RemoveObject(g.cluster.server, m.GetKind(), m.GetName())
				continue
			}
		}
		if at := node.nextChange(now.Add(-e.StatusLag), e.RestartTime); !at.IsZero() {
			next = earlier(next, at.Add(e.StatusLag))
		}
		e.setStatus(g.cluster.server, m, g.machineStatus(m))
	}
	return next
}

const architectureAnnotation = "virtual.example.com/architecture"

// SetArchitecture sets the CPU architecture of the current and future machines of a MachineDeployment without a Snap.
func (e *Env) SetArchitecture(managementCluster, pool, architecture string) {
	e.Annotate(managementCluster, "MachineDeployment", pool, map[string]string{architectureAnnotation: architecture})
}

func (g *group) machineStatus(m *unstructured.Unstructured) fields {
	node, status := g.node(m), fields{"phase": "Provisioning"}
	upToDate := condition("UpToDate", !g.outdated(m) || g.isMachinePool(), "", "")
	upToDate["lastTransitionTime"] = cmp.Or(text(m, "spec", "updatedAt"), text(m, "metadata", "creationTimestamp"))
	conditions := []any{upToDate}
	if providerModels[g.object.GetKind()].omitsUpToDate {
		conditions = nil
	}
	if node.Kubelet != "" {
		status["phase"] = "Provisioned"
	}
	if node.Kubelet != "" && g.object.GetKind() != K0s {
		if !g.outdated(m) && node.Kubelet != text(m, "spec", "version") {
			upToDate["status"], upToDate["reason"] = "False", "Updating"
		}
		architecture := cmp.Or(g.env.nodes[m.GetName()].Architecture, g.object.GetAnnotations()[architectureAnnotation], AMD64)
		status = fields{
			"phase": "Running", "nodeRef": fields{"name": m.GetName()}, "nodeInfo": fields{"kubeletVersion": node.Kubelet, "architecture": architecture},
		}
		for _, name := range []string{"NodeReady", "NodeHealthy"} {
			c := condition(name, node.Ready, "", "")
			if g.env.nodes[m.GetName()].isUnknown(g.env.Clock.Now().Add(-g.env.StatusLag)) {
				c["status"], c["reason"] = "Unknown", name+"Unknown"
			}
			conditions = append(conditions, c)
		}
	}
	if g.object.GetKind() == Kubeadm && g.available(m) {
		conditions = append(conditions, condition("EtcdMemberHealthy", true, "", ""))
	}
	if deleting(m) {
		conditions = append(conditions, g.deletingCondition(m))
	}
	status["conditions"] = conditions
	return status
}

func (g *group) reportReplicas() {
	if g.paused() {
		return
	}
	ready, _ := where(g.machines, g.ready)
	status := fields{"replicas": int64(len(g.machines)), "readyReplicas": int64(len(ready)), "observedGeneration": g.object.GetGeneration()}
	if g.isMachinePool() {
		g.machinePoolStatus(status)
	} else if g.isControlPlane() {
		g.controlPlaneStatus(status)
	}
	g.env.setStatus(g.cluster.server, g.object, status)
}

// awaits reports whether the preflight checks keep a pool from creating machines.
func (g *group) awaits(controlPlane *group) bool {
	if g.isControlPlane() {
		return false
	}
	return controlPlane.upgrading() || g.env.SkewBlocksScaling && !g.mayJoin(controlPlane)
}
