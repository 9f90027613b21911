// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
)

// clusterView is a cluster at one instant. During a move, nodes exist without their Machines, and object may be nil.
type clusterView struct {
	env          *Env
	server, name string
	object       *unstructured.Unstructured
	groups       []*group
}

func (j *Judge) view(cluster string) clusterView { return j.env.view(j.server, cluster) }

func (e *Env) view(server, cluster string) clusterView {
	c := clusterView{env: e, server: server, name: cluster, object: e.Object(server, "Cluster", cluster)}
	if c.object != nil {
		c.groups = e.groupsOf(keyOf(server, c.object))
	}
	return c
}

func (c clusterView) paused() bool {
	if c.object == nil {
		return false
	}
	_, annotated := c.object.GetAnnotations()[pausedKey]
	return annotated || flag(c.object, "spec", "paused")
}

type claim struct {
	Hub     string    `json:"hub"`
	Rollout string    `json:"rollout"`
	UID     types.UID `json:"uid"`
	Cluster types.UID `json:"cluster"`
}

// String is the form in which other annotations name the holder.
func (c claim) String() string { return c.Hub + "/" + string(c.UID) }

// claim returns the claim, and whether there is one that names this Cluster.
func (c clusterView) claim() (holder claim, valid bool) {
	if c.object == nil || json.Unmarshal([]byte(c.object.GetAnnotations()[claimKey]), &holder) != nil {
		return claim{}, false
	}
	return holder, holder.Cluster == c.object.GetUID()
}

// nodes returns the nodes of the cluster, except those that are being deleted.
func (c clusterView) nodes() []string {
	return slices.DeleteFunc(c.env.Nodes(), func(name string) bool {
		m := c.machine(name)
		return c.env.nodes[name].cluster.name != c.name || m != nil && deleting(m)
	})
}

func (c clusterView) nodesOf(groupName string) []string {
	return slices.DeleteFunc(c.nodes(), func(node string) bool { return groupOf(node) != groupName })
}

func (c clusterView) group(name string) *group {
	return c.groups[slices.IndexFunc(c.groups, func(g *group) bool { return g.object.GetName() == name })]
}

func groupOf(node string) string { return node[:max(strings.LastIndex(node, "-"), 0)] }

func (c clusterView) machine(node string) *unstructured.Unstructured {
	for _, g := range c.groups {
		if i := slices.IndexFunc(g.machines, func(m *unstructured.Unstructured) bool { return m.GetName() == node }); i >= 0 {
			return g.machines[i]
		}
	}
	return nil
}

func (c clusterView) isControlPlane(groupName string) bool { return groupName == c.name+"-cp" }

// kubelets returns the versions that nodes run, in ascending order.
func (c clusterView) kubelets(nodes []string) []string {
	var all []string
	for _, node := range nodes {
		if kubelet := c.env.NodeState(node).Kubelet; kubelet != "" {
			all = append(all, kubelet)
		}
	}
	slices.SortFunc(all, CompareVersions)
	return all
}

// goal is what Cluster API replaces the machines of a node group with.
type goal struct{ version, template string }

// goals returns the targets of the node groups that have machines to replace and no hold, by name. It includes a group that has not arrived.
func (c clusterView) goals() map[string]goal {
	all := map[string]goal{}
	if c.object == nil || deleting(c.object) {
		return all
	}
	for _, node := range c.nodes() {
		name, n := groupOf(node), c.env.nodes[node]
		has := goal{n.kubelet, n.template}
		if m := c.machine(node); m != nil {
			has.version = text(m, "spec", "version")
		}
		if wanted, moves := c.goalOf(name, has); moves && wanted != has {
			all[name] = wanted
		}
	}
	return all
}

// goalOf returns the spec of a node group after the topology has been applied, and false if Cluster API replaces none of its machines.
func (c clusterView) goalOf(name string, ifMissing goal) (goal, bool) {
	own, hosted := ifMissing, false
	if i := slices.IndexFunc(c.groups, func(g *group) bool { return g.object.GetName() == name }); i >= 0 {
		g := c.groups[i]
		if g.paused() || flag(g.object, "spec", "paused") || deleting(g.object) {
			return goal{}, false
		}
		own, hosted = goal{g.version(), g.template()}, g.isHosted()
	}
	topology := goal{specVersion(c.object), own.template}
	if image, _ := c.env.topologyImage(c.server, c.object, name); !hosted && image != c.env.imageOf(c.server, own.template) {
		topology.template = image
	}
	deferral, listed := deferrals(c.object)[strings.TrimPrefix(name, c.name+"-")]
	switch {
	case topology.version == "", deferral != nil && topology.version != own.version:
		return own, true
	case !listed && !c.isControlPlane(name): // it is about to be deleted
		return goal{}, false
	}
	return topology, true
}

// deferrals has each pool of a topology, with the value of its deferral or nil.
func deferrals(cluster *unstructured.Unstructured) map[string]*string {
	all := map[string]*string{}
	for _, kind := range poolKinds {
		list, _, _ := unstructured.NestedFieldNoCopy(cluster.Object, "spec", "topology", "workers", kind.list)
		entries, _ := list.([]any)
		for _, entry := range entries {
			name := entry.(fields)["name"].(string)
			all[name] = nil
			if value, found, _ := unstructured.NestedString(entry.(fields), "metadata", "annotations", deferKey); found {
				all[name] = &value
			}
		}
	}
	return all
}

// specVersion is the version that a Cluster or a node group requests.
func specVersion(o *unstructured.Unstructured) string {
	switch o.GetKind() {
	case "Cluster":
		return text(o, "spec", "topology", "version")
	case "MachineDeployment", "MachinePool":
		return text(o, "spec", "template", "spec", "version")
	}
	return text(o, "spec", "version")
}

// starts returns the version for each node group or machine that starts its upgrade because of the write.
func (w judgedWrite) starts() (versions []string) {
	before, after := w.was.goals(), w.is.goals()
	for _, name := range slices.Sorted(maps.Keys(after)) {
		if _, moved := before[name]; after[name] != before[name] && !(moved && w.defers(name)) {
			versions = append(versions, after[name].version)
		}
	}
	if w.requestsRefresh() {
		versions = append(versions, w.is.env.Releases[w.after.GetAnnotations()[providerRequestKey]])
	}
	return slices.Compact(slices.DeleteFunc(versions, func(v string) bool { return v == "" }))
}

// requestsRefresh reports whether a write asks the provider for a refresh that installs something.
func (w judgedWrite) requestsRefresh() bool {
	target := w.after.GetAnnotations()[providerRequestKey]
	return target != w.before.GetAnnotations()[providerRequestKey] && w.is.env.Releases[target] != ""
}

// defers reports whether a write defers a pool, which then only finishes the replacement that its own spec had started.
func (w judgedWrite) defers(pool string) bool {
	entry := strings.TrimPrefix(pool, w.was.name+"-")
	return deferrals(w.before)[entry] == nil && deferrals(w.after)[entry] != nil
}
