// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"slices"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/protocol"
)

// K8sdUpgradeKind is the cluster-scoped resource in which k8sd counts the upgraded nodes of a workload cluster.
var K8sdUpgradeKind = schema.GroupVersionKind{Group: "k8sd.io", Version: "v1alpha", Kind: "Upgrade"}

const (
	nodePhase, featurePhase, completedPhase, failedPhase = "NodeUpgrade", "FeatureUpgrade", "Completed", "Failed"
	inPlaceStrategy, upgradeStrategy, downgradeStrategy  = "InPlace", "RollingUpgrade", "RollingDowngrade"

	// k8sdResync is how long k8sd can take to notice a deleted Node.
	k8sdResync = 5 * time.Minute
)

// K8sdUpgrade is the status of an Upgrade.
type K8sdUpgrade struct {
	Name, Phase, Strategy string
	UpgradedNodes         []string
}

// IsOpen reports whether it freezes the features of its cluster.
func (u K8sdUpgrade) IsOpen() bool { return u.Phase != completedPhase && u.Phase != failedPhase }

func parseK8sdUpgrade(o *unstructured.Unstructured) K8sdUpgrade {
	nodes, _, _ := unstructured.NestedStringSlice(o.Object, "status", "upgradedNodes")
	return K8sdUpgrade{o.GetName(), text(o, "status", "phase"), text(o, "status", "strategy"), nodes}
}

// K8sdUpgrades returns the Upgrades of a workload cluster.
func (e *Env) K8sdUpgrades(managementCluster, cluster string) (all []K8sdUpgrade) {
	for _, o := range e.Objects(managementCluster+"/"+cluster, K8sdUpgradeKind.Kind) {
		all = append(all, parseK8sdUpgrade(o))
	}
	return all
}

// OpenK8sdUpgrade returns the Upgrade that is in progress, or nil.
func (e *Env) OpenK8sdUpgrade(managementCluster, cluster string) *K8sdUpgrade {
	for _, u := range slices.Backward(e.K8sdUpgrades(managementCluster, cluster)) {
		if u.IsOpen() {
			return &u
		}
	}
	return nil
}

// SetK8sdUpgrade creates or replaces an Upgrade.
func (e *Env) SetK8sdUpgrade(managementCluster, cluster string, u K8sdUpgrade) {
	k := key{managementCluster + "/" + cluster, K8sdUpgradeKind.Kind, "", u.Name}
	write := func(o *unstructured.Unstructured) {
		o.Object["status"] = fields{"phase": u.Phase, "strategy": u.Strategy}
		e.must(unstructured.SetNestedStringSlice(o.Object, u.UpgradedNodes, "status", "upgradedNodes"))
	}
	if e.objects.get(k) != nil {
		e.edit(k, write)
		return
	}
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(K8sdUpgradeKind)
	o.SetName(u.Name)
	write(o)
	e.create(k.server, o)
}

func (r snapRevision) upgradeName() string {
	return "cluster-upgrade-to-k8s-" + strings.TrimPrefix(r.version, "v") + "-rev-" + r.number
}

// k8sdModel is snapd and k8sd on all nodes of a cluster.
type k8sdModel struct {
	env     *Env
	cluster key
}

// upgradeTimer is when the controller next changes the phase of the Upgrade with a resourceVersion.
type upgradeTimer struct {
	resourceVersion string
	due             time.Time
}

// triggerK8sd enqueues the model for a Cluster or an Upgrade.
func (e *Env) triggerK8sd(k key) {
	if server, cluster, found := strings.Cut(k.server, "/"); found && k.kind == K8sdUpgradeKind.Kind {
		k = key{server, "Cluster", ClusterNamespace, cluster}
	}
	if k.kind == "Cluster" && e.snapClusters[k.name] != nil {
		e.tasks.add(taskID{"k8sd", k}, k8sdModel{e, k}.reconcile)
	}
}

func (d k8sdModel) reconcile() (reconcile.Result, error) {
	e, now := d.env, d.env.Clock.Now()
	var next time.Time
	for _, name := range d.hosts() {
		d.join(name)
		d.runHooks(name)
		next = earlier(next, e.autoRefresh(name))
		next = earlier(next, e.nodes[name].joinsAt)
		next = earlier(next, e.nodes[name].nextChange(now, 0))
	}
	next = earlier(next, d.advanceUpgrade())
	return reconcile.Result{RequeueAfter: max(next.Sub(now), 0)}, nil
}

func (d k8sdModel) hosts() []string {
	return slices.DeleteFunc(d.env.Nodes(), func(name string) bool { return d.env.nodes[name].cluster != d.cluster })
}

// nodes returns the hosts that have a Node.
func (d k8sdModel) nodes() []string {
	return slices.DeleteFunc(d.hosts(), func(name string) bool { return d.env.NodeState(name).Kubelet == "" })
}

func (d k8sdModel) open() *K8sdUpgrade {
	return d.env.OpenK8sdUpgrade(d.cluster.server, d.cluster.name)
}

func (d k8sdModel) write(u K8sdUpgrade) { d.env.SetK8sdUpgrade(d.cluster.server, d.cluster.name, u) }

func (d k8sdModel) upgradeKey(name string) key {
	return key{d.cluster.server + "/" + d.cluster.name, K8sdUpgradeKind.Kind, "", name}
}

func (d k8sdModel) usesUpgrades(node string) bool {
	return groupOf(node) == d.cluster.name+"-cp" && !d.env.snapClusters[d.cluster.name].NoUpgrades
}

// cannotOpen reports whether a hook would have to create the Upgrade of a revision, although a finished one has its name.
func (d k8sdModel) cannotOpen(r snapRevision) bool {
	return d.open() == nil && d.env.objects.get(d.upgradeKey(r.upgradeName())) != nil
}

// count adds a control plane node to the open Upgrade, whatever its revision is, or opens one.
func (d k8sdModel) count(node string, r snapRevision, strategy string) {
	u := K8sdUpgrade{Name: r.upgradeName()}
	if open := d.open(); open != nil {
		u = *open
	}
	if !slices.Contains(u.UpgradedNodes, node) {
		u.UpgradedNodes = append(u.UpgradedNodes, node)
	}
	u.Phase = nodePhase
	u.Strategy = strategy
	d.write(u)
}

// runHooks runs the post-refresh hook for each change that has ended.
func (d k8sdModel) runHooks(name string) {
	n := d.env.nodes[name]
	for ; n.hooksRun < len(n.changes) && !d.env.Clock.Now().Before(n.changes[n.hooksRun].endsAt); n.hooksRun++ {
		switch c := n.changes[n.hooksRun]; {
		case c.undone: // The old k8sd cannot tell that from a refresh.
			d.postRefresh(name, &n, d.env.snaps.revision(d.env.NodeState(name).Revision))
		case !c.fails():
			n.track(c.target)
			d.postRefresh(name, &n, c.revision)
		}
	}
	d.env.nodes[name] = n
}

// postRefresh is the step that k8sd runs before it starts its controllers.
func (d k8sdModel) postRefresh(name string, n *Node, running snapRevision) {
	n.HookFailed = d.usesUpgrades(name) && d.cannotOpen(running)
	if n.HookFailed {
		return
	}
	n.reported = running
	if d.usesUpgrades(name) {
		d.count(name, running, inPlaceStrategy)
	}
}

// leader returns the control plane node that runs the controllers; empty if none can.
func (d k8sdModel) leader() string {
	for _, name := range d.nodes() {
		if groupOf(name) == d.cluster.name+"-cp" && !d.env.nodes[name].HookFailed {
			return name
		}
	}
	return ""
}

// lease returns the Lease of the controllers. Without a leader, it keeps a time in the past.
func (d k8sdModel) lease() *coordinationv1.Lease {
	l := &coordinationv1.Lease{Namespace: metav1.NamespaceSystem, Name: "oy6981cu.controller-coordinator"}
	l.Spec.RenewTime = new(metav1.NewMicroTime(d.env.objects.get(d.cluster).GetCreationTimestamp().Time))
	if leader := d.leader(); leader != "" {
		l.Spec.HolderIdentity = new(leader + "_1")
		l.Spec.RenewTime = new(metav1.NewMicroTime(d.env.Clock.Now()))
	}
	return l
}

// join decides once whether a new control plane machine gets a Node.
func (d k8sdModel) join(name string) {
	n := d.env.nodes[name]
	if n.joinsAt.IsZero() || d.env.Clock.Now().Before(n.joinsAt) {
		return
	}
	strategy, refusal := d.checkJoin(name, n.installed)
	if strategy != "" {
		d.count(name, n.installed, strategy)
	}
	d.env.EditNode(name, func(n *Node) {
		if refusal == "" {
			n.bootedAt = n.joinsAt
		}
		n.JoinRefusal = refusal
		n.joinsAt = time.Time{}
	})
}

// checkJoin returns why a join is refused, or the strategy of the Upgrade that it is part of.
func (d k8sdModel) checkJoin(name string, r snapRevision) (strategy, refusal string) {
	versions := clusterView{env: d.env}.kubelets(d.nodes())
	if !d.usesUpgrades(name) || len(versions) == 0 {
		return "", ""
	}
	lowest, highest := versions[0], versions[len(versions)-1]
	if open := d.open(); open != nil {
		accepted := map[string]string{upgradeStrategy: highest, downgradeStrategy: lowest}
		if r.version == accepted[open.Strategy] {
			return open.Strategy, ""
		}
		return "", "an Upgrade is open"
	}
	switch ahead := MinorsAhead(r.version, lowest); {
	case lowest != highest:
		return "", "the Nodes have different versions"
	case r.version == lowest:
		return "", ""
	case ahead == 0:
		return "", "it has another patch version"
	case d.cannotOpen(r):
		return "", "the Upgrade of its revision has finished"
	case ahead > 0:
		return upgradeStrategy, ""
	}
	return downgradeStrategy, ""
}

// countAtOpeningRevision adds the Nodes that report the revision in the name of an Upgrade. It returns whether all Nodes are counted.
func (d k8sdModel) countAtOpeningRevision(u *K8sdUpgrade) bool {
	all := true
	for _, node := range d.nodes() {
		switch {
		case slices.Contains(u.UpgradedNodes, node):
		case d.env.nodes[node].reported.upgradeName() == u.Name:
			u.UpgradedNodes = append(u.UpgradedNodes, node)
			d.write(*u)
		default:
			all = false
		}
	}
	return all
}

// advanceUpgrade is the upgrade controller. It returns when to run again.
func (d k8sdModel) advanceUpgrade() time.Time {
	e, now, u := d.env, d.env.Clock.Now(), d.open()
	if u == nil || d.leader() == "" {
		return time.Time{}
	}
	waits := u.Phase != featurePhase && !d.countAtOpeningRevision(u)
	timer, version := e.upgradeTimers[d.cluster], e.objects.get(d.upgradeKey(u.Name)).GetResourceVersion()
	switch changed := timer.resourceVersion != version; {
	case waits:
		timer.due = time.Time{}
	case changed && u.Phase == featurePhase:
		timer.due = now.Add(e.FeatureTime)
	case changed:
		timer.due = now
	case timer.due.IsZero():
		timer.due = now.Add(k8sdResync)
	}
	e.upgradeTimers[d.cluster] = upgradeTimer{version, timer.due}
	if waits || now.Before(timer.due) {
		return timer.due
	}
	if u.Phase == featurePhase {
		u.Phase = completedPhase
	} else {
		u.Phase = featurePhase
	}
	d.write(*u)
	return time.Time{}
}

// k8sdOf returns the model of a cluster that the engine names.
func (d drainer) k8sdOf(cluster types.NamespacedName) k8sdModel {
	for _, n := range d.env.nodes {
		if n.cluster.name == cluster.Name {
			return k8sdModel{d.env, n.cluster}
		}
	}
	return k8sdModel{env: d.env}
}

// OpenUpgrade implements engine.Drainer.
func (d drainer) OpenUpgrade(_ context.Context, cluster types.NamespacedName) (protocol.K8sdUpgrade, error) {
	model := d.k8sdOf(cluster)
	open := model.open()
	if open == nil || open.Phase != nodePhase {
		return protocol.K8sdUpgrade{}, nil
	}
	u := protocol.K8sdUpgrade{Name: open.Name, Counted: open.UpgradedNodes}
	for _, name := range model.nodes() {
		n := d.env.nodes[name]
		u.Nodes = append(u.Nodes, protocol.NodeSnap{
			Name: name, Architecture: n.Architecture, Kubelet: d.env.NodeState(name).Kubelet, Revision: n.reported.number,
		})
	}
	return u, nil
}

// CompleteUpgrade implements engine.Drainer.
func (d drainer) CompleteUpgrade(_ context.Context, cluster types.NamespacedName, u protocol.K8sdUpgrade, nodes []string) error {
	model := d.k8sdOf(cluster)
	open := model.open()
	open.UpgradedNodes = slices.Concat(u.Counted, nodes)
	model.write(*open)
	return nil
}
