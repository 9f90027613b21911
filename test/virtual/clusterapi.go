// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The model of Cluster API covers the topology, control plane, MachineDeployment and Machine controllers with the default rollout
// strategies. test/integration/clusterapi runs the same scenarios against the model and against the real controllers.

// HookAnnotation on a Cluster with a ClusterClass blocks the start of its upgrade.
const HookAnnotation = "before-upgrade.hook.cluster.cluster.x-k8s.io/backup"

const topologyPoolLabel, topologyMachinePoolLabel = "topology.cluster.x-k8s.io/deployment-name", "topology.cluster.x-k8s.io/pool-name"

func isModel(controller string) bool {
	return controller == "Cluster API" || controller == "provider" || controller == "Jobs" || controller == "GitOps" || controller == "k8sd"
}

// triggerModels enqueues the models for an object that has changed.
func (e *Env) triggerModels(k key, o client.Object) {
	e.triggerJobs(k, o)
	add := func(controller string, k key, run func(key) time.Duration) {
		e.tasks.add(taskID{controller, k}, func() (reconcile.Result, error) { return reconcile.Result{RequeueAfter: run(k)}, nil })
	}
	if k.kind == K8sdUpgradeKind.Kind {
		e.triggerK8sd(k)
		return
	}
	if k.kind == "Machine" && e.members[k.server].Refresh == fleetv1.RefreshProvider {
		add("provider", k, e.reconcileProvider)
	}
	if k.kind == classKind.Kind {
		for _, c := range e.Objects(k.server, "Cluster") {
			if text(c, "spec", "topology", "classRef", "name") == k.name {
				add("Cluster API", keyOf(k.server, c), e.reconcileCluster)
			}
		}
	}
	if u, is := o.(*unstructured.Unstructured); is && k.kind != "Cluster" {
		k.kind, k.name = "Cluster", text(u, "metadata", "labels", capi.ClusterNameLabel)
	}
	if k.kind == "Cluster" {
		e.triggerK8sd(k)
		add("Cluster API", k, e.reconcileCluster)
	}
}

// groupsOf returns the control plane and then the pools of a cluster.
func (e *Env) groupsOf(cluster key) []*group {
	var all []*group
	machines := append(e.objectsOf(cluster, "Machine"), e.objectsOf(cluster, instanceKind)...)
	slices.SortStableFunc(machines, func(a, b *unstructured.Unstructured) int {
		return strings.Compare(text(a, "metadata", "creationTimestamp"), text(b, "metadata", "creationTimestamp"))
	})
	kind := text(e.Object(cluster.server, "Cluster", cluster.name), "spec", "controlPlaneRef", "kind")
	for _, o := range slices.Concat(e.objectsOf(cluster, kind), e.objectsOf(cluster, "MachineDeployment"), e.objectsOf(cluster, capi.MachinePoolKind)) {
		g := &group{env: e, cluster: cluster, object: o}
		for _, m := range machines {
			if text(m, "spec", "group") == o.GetName() {
				g.machines = append(g.machines, m)
			}
		}
		all = append(all, g)
	}
	return all
}

// reconcileCluster takes one step of each controller, and returns when to run again.
func (e *Env) reconcileCluster(k key) time.Duration {
	cluster, found := e.objects.get(k).(*unstructured.Unstructured)
	if !found || flag(cluster, "spec", "paused") {
		return 0
	}
	groups, revision := e.groupsOf(k), e.version
	var next time.Time
	for _, g := range groups {
		g.copyAnnotations()
		next = earlier(next, g.reconcileMachines())
		g.reportReplicas()
	}
	e.reconcileMachineSets(k, groups)
	if e.version == revision && text(cluster, "spec", "topology", "version") != "" {
		reason, message := e.reconcileTopology(cluster, groups)
		c := condition("TopologyReconciled", message == "", reason, message)
		c["observedGeneration"] = cluster.GetGeneration()
		e.setStatus(k.server, cluster, fields{"conditions": []any{c, connected()}})
	}
	for _, g := range groups {
		if e.version == revision && flag(cluster, "healthCheck") {
			next = earlier(next, g.checkHealth(groups[0]))
		}
		if e.version == revision && !e.NoScaling { // each write triggers the next step
			g.scale(groups[0])
		}
	}
	if next.IsZero() {
		return 0
	}
	return next.Sub(e.Clock.Now())
}

func (e *Env) setStatus(server string, o *unstructured.Unstructured, status fields) {
	if e.Distort != nil {
		e.Distort(o.GetKind(), o.GetName(), status)
	}
	if !reflect.DeepEqual(o.Object["status"], status) {
		e.edit(keyOf(server, o), func(o *unstructured.Unstructured) { o.Object["status"] = status })
	}
}

func connected() fields { return condition("RemoteConnectionProbe", true, "", "") }

func condition(kind string, is bool, reason, message string) fields {
	c := fields{"type": kind, "status": "False", "reason": reason, "message": message}
	if is {
		c["status"] = "True"
	}
	return c
}

// reconcileTopology propagates version, class and variables, and returns the reason and message of the condition TopologyReconciled.
func (e *Env) reconcileTopology(cluster *unstructured.Unstructured, groups []*group) (reason, message string) {
	version, class, cp := text(cluster, "spec", "topology", "version"), text(cluster, "spec", "topology", "classRef", "name"), groups[0]
	if flag(e.Object(cp.cluster.server, classKind.Kind, class), "spec", "broken") {
		return "ReconcileFailed", "ClusterClass is not successfully reconciled: status of VariablesReady condition on ClusterClass must be \"True\""
	}
	upgrading := "Cluster is upgrading to " + version
	if _, hook := cluster.GetAnnotations()[HookAnnotation]; hook && cp.version() != version {
		return "ClusterUpgrading", upgrading + "\n  * Following hooks are blocking upgrade: BeforeClusterUpgrade: annotation " + HookAnnotation + " is set"
	}
	busy := map[string]bool{} // MachineDeployments and MachinePools have separate limits.
	for _, g := range groups {
		if g.upgrading() {
			busy[g.object.GetKind()] = true
		}
	}
	reason = "ReconcileSucceeded"
	for _, g := range groups {
		if deleting(g.object) {
			continue
		}
		deferred := g.deferred(cluster)
		if g.version() == version || !deferred && g.takeTurn(busy, cp) {
			g.setSpec(version, g.topologyTemplate(cluster))
		} else if deferred {
			reason, message = "MachineDeploymentsUpgradeDeferred", upgrading
		}
	}
	if len(busy) > 0 {
		return "ClusterUpgrading", upgrading
	}
	return reason, message
}

// takeTurn adds the kind of the group to those that are upgrading, unless it must wait for one of them.
func (g *group) takeTurn(busy map[string]bool, cp *group) bool {
	if busy[g.object.GetKind()] || busy[cp.object.GetKind()] || g == cp && len(busy) > 0 {
		return false
	}
	busy[g.object.GetKind()] = true
	return true
}

func (g *group) deferred(cluster *unstructured.Unstructured) bool {
	field, label := "machineDeployments", topologyPoolLabel
	if g.isMachinePool() {
		field, label = "machinePools", topologyMachinePoolLabel
	}
	list, _, _ := unstructured.NestedFieldNoCopy(cluster.Object, "spec", "topology", "workers", field)
	entries, _ := list.([]any)
	return slices.ContainsFunc(entries, func(entry any) bool {
		_, found, _ := unstructured.NestedString(entry.(fields), "metadata", "annotations", capi.DeferAnnotation)
		return found && entry.(fields)["name"] == text(g.object, "metadata", "labels", label)
	})
}
