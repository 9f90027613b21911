// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
)

// Owner is the owner of a cluster, who edits it with kubectl. With a ClusterClass the edits go to spec.topology, and Cluster API carries
// them out. The names of pools start with "<cluster>-".
type Owner struct {
	env     *Env
	cluster key
}

// Owner returns the owner of a cluster.
func (e *Env) Owner(managementCluster, cluster string) Owner {
	return Owner{e, key{managementCluster, "Cluster", ClusterNamespace, cluster}}
}

// poolKind is a kind of pool, with its list in spec.topology.workers and the label that names its entry there.
type poolKind struct {
	gvk         schema.GroupVersionKind
	list, label string
}

var poolKinds = map[string]poolKind{
	"MachineDeployment":  {Kinds.MachineDeployment, "machineDeployments", topologyPoolLabel},
	capi.MachinePoolKind: {Kinds.MachinePool, "machinePools", topologyMachinePoolLabel},
}

func (o Owner) object() *unstructured.Unstructured {
	return o.env.Object(o.cluster.server, "Cluster", o.cluster.name)
}

func (o Owner) hasClass() bool { return text(o.object(), "spec", "topology", "version") != "" }

// Upgrade sets the version of the topology, or else of all node groups. The error is that of Cluster API's webhook.
func (o Owner) Upgrade(version string) error {
	if o.hasClass() {
		return o.patchTopology(fields{"version": version})
	}
	for _, g := range o.env.groupsOf(o.cluster) {
		g.setSpec(version, g.template())
	}
	return nil
}

// SaveManifest returns a function that applies the current versions, templates, class and variables again, as kubectl apply of an old
// manifest does. Its error is that of Cluster API's webhook.
func (o Owner) SaveManifest() (apply func() error) {
	if o.hasClass() {
		topology, _, _ := unstructured.NestedMap(o.object().Object, "spec", "topology")
		delete(topology, "workers")
		return func() error { return o.patchTopology(topology) }
	}
	saved := map[string]*group{}
	for _, g := range o.env.groupsOf(o.cluster) {
		saved[g.object.GetName()] = g
	}
	return func() error {
		for _, g := range o.env.groupsOf(o.cluster) {
			if old := saved[g.object.GetName()]; old != nil {
				g.setSpec(old.version(), old.template())
			}
		}
		return nil
	}
}

// SetPaused sets spec.paused of the Cluster.
func (o Owner) SetPaused(paused bool) {
	o.env.SetField(o.cluster.server, "Cluster", o.cluster.name, paused, "spec", "paused")
}

// SetMachinePaused sets or removes the annotation that pauses one Machine.
func (o Owner) SetMachinePaused(name string, paused bool) {
	if paused {
		o.env.Annotate(o.cluster.server, "Machine", name, map[string]string{capi.PausedAnnotation: ""})
	} else {
		o.env.Annotate(o.cluster.server, "Machine", name, nil, capi.PausedAnnotation)
	}
}

// SetCordoned cordons or uncordons the Node of a Machine.
func (o Owner) SetCordoned(name string, cordoned bool) {
	o.env.EditNode(name, func(n *Node) { n.Cordoned = cordoned })
}

// AddPool adds a MachineDeployment or a MachinePool with the version of the control plane, and with an Infrastructure also its image.
// With a ClusterClass, Cluster API creates it when the control plane has the version of the topology.
func (o Owner) AddPool(kind, name string, replicas int) {
	if !o.hasClass() {
		controlPlane := o.env.groupsOf(o.cluster)[0]
		c := Cluster{Name: o.cluster.name, Version: controlPlane.version()}
		g := &group{env: o.env, cluster: o.cluster, object: c.pool(poolKinds[kind].gvk, name, replicas)}
		if o.IsDeclared() {
			g.startFromChart(valuesIn(o.env.Git.applied[o.cluster])["image"])
		}
		g.startWithInfrastructure(controlPlane.object.GetKind(), o.env.imageOf(o.cluster.server, controlPlane.template()))
		g.startWithSnap()
		o.env.create(o.cluster.server, g.object)
		return
	}
	o.setEntries(kind, append(o.entries(kind), fields{"name": o.entryName(name), "replicas": int64(replicas)}))
}

// ScalePool sets the replicas of a MachineDeployment or a MachinePool, and those of its entry in the topology if it has any there.
func (o Owner) ScalePool(kind, name string, replicas int) {
	entries := o.entries(kind)
	if i := slices.IndexFunc(entries, o.isEntryOf(name)); i >= 0 && entries[i]["replicas"] != nil {
		entries[i]["replicas"] = int64(replicas)
		o.setEntries(kind, entries)
	}
	o.env.SetField(o.cluster.server, kind, name, int64(replicas), "spec", "replicas")
}

// ScaleEntry sets the replicas of a deferred pool in the topology, which Cluster API does not pass on.
func (o Owner) ScaleEntry(pool string, replicas int) {
	const kind = "MachineDeployment"
	entries := o.entries(kind)
	entries[slices.IndexFunc(entries, o.isEntryOf(pool))]["replicas"] = int64(replicas)
	o.setEntries(kind, entries)
}

// DeletePool deletes a MachineDeployment or a MachinePool. It has a deletionTimestamp until its machines are drained, which does not
// start while it or the Cluster is paused.
func (o Owner) DeletePool(kind, name string) {
	if o.hasClass() {
		o.setEntries(kind, slices.DeleteFunc(o.entries(kind), o.isEntryOf(name)))
		return
	}
	o.startDeletion(o.env.Object(o.cluster.server, kind, name))
	o.watchPools()
}

func (o Owner) entryName(pool string) string { return strings.TrimPrefix(pool, o.cluster.name+"-") }

func (o Owner) isEntryOf(pool string) func(fields) bool {
	return func(entry fields) bool { return entry["name"] == o.entryName(pool) }
}

// entries returns a copy of the pools of a kind in the topology.
func (o Owner) entries(kind string) []fields {
	list, _, _ := unstructured.NestedSlice(o.object().Object, "spec", "topology", "workers", poolKinds[kind].list)
	var entries []fields
	for _, entry := range list {
		entries = append(entries, entry.(fields))
	}
	return entries
}

func (o Owner) setEntries(kind string, entries []fields) {
	o.env.must(o.patchTopology(fields{"workers": fields{poolKinds[kind].list: entries}}))
	o.watchPools()
}

func (o Owner) patchTopology(topology fields) error {
	body, err := json.Marshal(fields{"spec": fields{"topology": topology}})
	if err != nil {
		return err
	}
	return o.env.Client(o.cluster.server).
		Patch(context.Background(), o.object().DeepCopy(), client.RawPatch(types.MergePatchType, body), client.FieldOwner("kubectl-edit"))
}

// startDeletion also sets the replicas to zero, so that the model of scaling creates no more machines.
func (o Owner) startDeletion(pool *unstructured.Unstructured) {
	k := keyOf(o.cluster.server, pool)
	o.env.edit(k, func(pool *unstructured.Unstructured) {
		pool.SetFinalizers([]string{"cluster.x-k8s.io/" + strings.ToLower(k.kind)})
	})
	o.env.delete(k.server, o.env.objects.get(k))
	o.env.SetField(k.server, k.kind, k.name, int64(0), "spec", "replicas")
}

// watchPools runs reconcilePools until it has nothing left to wait for.
func (o Owner) watchPools() {
	o.env.tasks.add(taskID{"Cluster API", o.cluster.index("pools of " + o.cluster.name)}, func() (reconcile.Result, error) {
		if o.object() != nil && o.reconcilePools() {
			o.env.tasks.read(o.cluster)
			for _, kind := range []string{"Machine", instanceKind, "MachineDeployment", capi.MachinePoolKind} {
				o.env.tasks.read(key{server: o.cluster.server, kind: kind}.index(o.cluster.name))
			}
		}
		return reconcile.Result{}, nil
	})
}

// reconcilePools is the part of Cluster API that creates and deletes pools. It reports whether any is still to be created or deleted.
func (o Owner) reconcilePools() (pending bool) {
	if flag(o.object(), "spec", "paused") {
		return true
	}
	groups := o.env.groupsOf(o.cluster)
	for _, g := range groups[1:] {
		kind := g.object.GetKind()
		inTopology := g.object.GetLabels()[poolKinds[kind].label] != ""
		if inTopology && !deleting(g.object) && !slices.ContainsFunc(o.entries(kind), o.isEntryOf(g.object.GetName())) {
			o.startDeletion(g.object)
			o.watchPools()
		}
		if deleting(g.object) {
			pending = true
			o.continueDeletion(g)
		}
	}
	for _, kind := range []string{"MachineDeployment", capi.MachinePoolKind} {
		pending = o.createFromTopology(kind, groups[0]) || pending
	}
	return pending
}

func (o Owner) continueDeletion(g *group) {
	if g.paused() {
		return
	}
	for _, m := range g.machines {
		o.env.delete(o.cluster.server, m)
	}
	if len(g.machines) == 0 {
		o.env.RemoveObject(o.cluster.server, g.object.GetKind(), g.object.GetName())
	}
}

// createFromTopology creates the pools that AddPool has added to the topology, and reports whether one waits for the control plane.
func (o Owner) createFromTopology(kind string, controlPlane *group) (pending bool) {
	c := Cluster{Name: o.cluster.name, Version: text(o.object(), "spec", "topology", "version")}
	for _, entry := range o.entries(kind) {
		name := c.Name + "-" + entry["name"].(string)
		replicas, added := entry["replicas"].(int64)
		if !added || o.env.Object(o.cluster.server, kind, name) != nil {
			continue
		}
		if controlPlane.version() != c.Version || controlPlane.upgrading() {
			return true
		}
		pool := c.pool(poolKinds[kind].gvk, name, int(replicas))
		o.env.must(unstructured.SetNestedField(pool.Object, entry["name"], "metadata", "labels", poolKinds[kind].label))
		class := text(o.object(), "spec", "topology", "classRef", "name")
		o.env.must(unstructured.SetNestedField(pool.Object, class, "spec", "template", "spec", "infrastructureRef", "name"))
		if image, patched := o.env.topologyImage(o.cluster.server, o.object(), name); patched {
			g := &group{env: o.env, cluster: o.cluster, object: pool}
			g.startWithImage(image)
			g.startWithInfrastructure(controlPlane.object.GetKind(), image)
		}
		o.env.create(o.cluster.server, pool)
	}
	return false
}
