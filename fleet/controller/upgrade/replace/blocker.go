// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

const correctImage = "correct it in the catalog or the policy"

// machineRules find the reason why a machine blocks its rollout, the most specific cause first.
var machineRules = [...]func(group, capi.Machine) cluster.Blocker{
	wrongKubelet, blockedDrain, failedUpdate, failedMachine, pendingUpdate, missingNode, unhealthyEtcd, startingMachine, unhealthyNode, pendingDeletion,
}

// findBlocker returns the reason why Cluster API is waiting. Its conditions have no reason of their own for a
// blocking hook or for a PodDisruptionBudget, so these are recognized by their messages.
func findBlocker(state *workload.ClusterState, rolling []group) cluster.Blocker {
	c := state.Cluster
	if b := stuckRebuild(state); b.Cause != "" {
		return b
	}
	if c.Topology.Failed() {
		return cluster.Blocker{
			Cause:  "Cluster API cannot reconcile the topology: " + oneLine(c.Topology.Message),
			Advice: "Fix the ClusterClass, or set another one in target.clusterAPI.clusterClass",
		}
	}
	if b := cmp.Or(revertedControlPlane(state, rolling), textComparison(state, rolling), blockingHook(state, rolling), ignoredVariable(c, rolling)); b.Cause != "" {
		return b
	}
	for _, rule := range machineRules {
		for _, g := range rolling {
			for _, m := range g.machines {
				if b := rule(g, m); b.Cause != "" {
					b.Machine = m.Name
					return b
				}
			}
		}
	}
	for _, g := range rolling {
		if b := cmp.Or(unhealthyEtcdCluster(g), statusBlocker(g)); b.Cause != "" {
			return b
		}
	}
	if c.Topology.Stale {
		return cluster.Blocker{Cause: "Cluster API has not reconciled the topology", Advice: "Check that its controllers are running", Routine: true}
	}
	return cluster.Blocker{}
}

// blockingHook is routine for a hook that Cluster API may not have called yet.
func blockingHook(state *workload.ClusterState, rolling []group) cluster.Blocker {
	switch hook := evidence.Hook(state); {
	case state.Cluster.Topology.BlockingHook() != "":
		return cluster.Blocker{Cause: "a lifecycle hook blocks the upgrade: " + oneLine(hook), Advice: "Complete or remove that hook"}
	case onlyHookIsLeft(state, rolling):
		return cluster.Blocker{Cause: hook, Advice: "Check the condition TopologyReconciled of the Cluster", Routine: true}
	}
	return cluster.Blocker{}
}

// textComparison applies while a node group or a hook waits for a pool that Cluster API never considers upgraded.
func textComparison(state *workload.ClusterState, rolling []group) cluster.Blocker {
	waits := slices.ContainsFunc(rolling, func(g group) bool { return !g.observed.HasVersion }) || onlyHookIsLeft(state, rolling)
	if cause := neverFinishes(state); waits && cause != "" {
		return cluster.Blocker{Cause: cause, Advice: neverFinishesAdvice, ActionRequired: true}
	}
	return cluster.Blocker{}
}

const neverFinishesAdvice = "Use a release of Cluster API that fixes its issue 14086, or a node image whose kubelet reports exactly that version"

// neverFinishes describes a pool that has its version, and that Cluster API still reports as upgrading; empty if
// there is none.
func neverFinishes(state *workload.ClusterState) string {
	for _, g := range state.Groups {
		kubelets := slices.Sorted(maps.Keys(state.Kubelets(g)))
		other := slices.IndexFunc(kubelets, func(runs string) bool { return runs != g.Version })
		older := slices.ContainsFunc(kubelets, func(runs string) bool {
			return !version.KubeletFits(runs, state.KubeletFor(g.Version))
		})
		if other >= 0 && !older && !g.ControlPlane && !state.Cluster.Topology.Stale && state.Cluster.Topology.Upgrading(g.Name) &&
			!slices.ContainsFunc(state.MachinesOf(g), g.Outdated) {
			return fmt.Sprintf("Cluster API compares kubelet %s of %s with %s as text, so it never considers that pool upgraded, and does not "+
				"continue in a cluster with a ClusterClass", kubelets[other], g.ID(), g.Version)
		}
	}
	return ""
}

// unhealthyEtcdCluster is routine while the control plane is available or scales. Whenever a member joins or leaves, kubeadm reports etcd
// as unhealthy, and a control plane of one machine as unavailable.
func unhealthyEtcdCluster(g group) cluster.Blocker {
	if !g.ControlPlane || g.Etcd.Status != capi.False {
		return cluster.Blocker{}
	}
	scales := g.Replicas != nil && (len(g.machines) != int(*g.Replicas) || g.StatusReplicas != *g.Replicas)
	return cluster.Blocker{
		Cause: g.Etcd.Message, Advice: "Restore the health of etcd; the conditions of " + g.ID() + " have details", Routine: !g.Unavailable || scales,
	}
}

func wrongKubelet(g group, m capi.Machine) cluster.Blocker {
	if !g.hasWrongKubelet(m) || !g.observed.HasVersion || !m.Update.Since.IsZero() {
		return cluster.Blocker{}
	}
	return cluster.Blocker{
		Cause:  fmt.Sprintf("machine %s was created for %s but runs kubelet %s", m.Name, m.Version, m.KubeletVersion),
		Advice: "Its node image has the wrong version: " + correctImage,
	}
}

// failedUpdate finds a machine that an extension cannot update in place. Cluster API retries that for ever, whatever the spec is by then.
func failedUpdate(g group, m capi.Machine) cluster.Blocker {
	if !m.Update.Failure || m.Deleting {
		return cluster.Blocker{}
	}
	return cluster.Blocker{
		Cause:  "the update of machine " + m.Name + " in place fails, and " + oneLine(m.Update.Message),
		Advice: "The log of Cluster API has the error of the extension. A rollback does not end that update: fix its cause" + deletionAdvice(g),
	}
}

func pendingUpdate(g group, m capi.Machine) cluster.Blocker {
	b := cluster.Blocker{Advice: "Check the log of the extension that updates it", Routine: true, Quoted: true}
	switch {
	case m.Deleting:
	case m.Update.Message != "":
		b.Cause = "machine " + m.Name + " is being updated in place, and " + oneLine(m.Update.Message)
	case !m.Update.Since.IsZero() && g.hasWrongKubelet(m): // The Machine shows the new kubelet some seconds after the update.
		b.Cause = fmt.Sprintf("machine %s was updated in place to %s, and still reports kubelet %s", m.Name, m.Version, m.KubeletVersion)
	}
	return b
}

func blockedDrain(_ group, m capi.Machine) cluster.Blocker {
	pods := lineWith(m.Deletion, "disruption budget")
	if pods == "" {
		return cluster.Blocker{}
	}
	return cluster.Blocker{
		Cause:  fmt.Sprintf("the drain of machine %s is waiting for a PodDisruptionBudget: %s", m.Name, pods),
		Advice: "If that persists, scale up the workload or relax the budget",
	}
}

// oldestDrain returns the older of a known drain and those of the group.
func (g group) oldestDrain(oldest cluster.Drain) cluster.Drain {
	for _, m := range g.machines {
		older := oldest.Machine == "" || m.DrainingSince.Before(oldest.Since)
		if m.DrainingSince.IsZero() || !older {
			continue
		}
		message := strings.TrimSuffix("machine "+m.Name+" is being drained: "+lineWith(m.Deletion, "Pod"), ": ")
		oldest = cluster.Drain{Machine: m.Name, Since: m.DrainingSince, Message: cmp.Or(blockedDrain(g, m).Cause, message)}
		if m.DrainTimeout > 0 {
			oldest.EndsAt = m.DrainingSince.Add(m.DrainTimeout)
		}
	}
	return oldest
}

// oldestDeletion returns the older of a known deletion and those of the group that are not draining.
func (g group) oldestDeletion(oldest cluster.Deletion) cluster.Deletion {
	for _, m := range g.machines {
		older := oldest.Message == "" || m.DeletedAt.Before(oldest.Since)
		if m.Deleting && m.DrainingSince.IsZero() && older {
			oldest = cluster.Deletion{Message: pendingDeletion(g, m).Cause, Since: m.DeletedAt}
		}
	}
	return oldest
}

func failedMachine(g group, m capi.Machine) cluster.Blocker {
	if !m.Problem.Failure {
		return cluster.Blocker{}
	}
	return startingMachine(g, m)
}

// startingMachine quotes the condition of a new machine.
func startingMachine(g group, m capi.Machine) cluster.Blocker {
	if m.Problem.Message == "" || m.Deleting || g.Outdated(m) {
		return cluster.Blocker{}
	}
	b := cluster.Blocker{
		Cause: "machine " + m.Name + " is not ready, and " + oneLine(m.Problem.Message), Routine: !m.Problem.Failure, Quoted: true,
		Advice: "Check the log of that component, and its flags in " + g.ID(),
	}
	if m.NodeName == "" {
		b.Cause = "machine " + m.Name + " has no Node, and " + oneLine(m.Problem.Message)
		b.Advice = "Fix that cause; its infrastructure machine and bootstrap config have details"
	}
	return b
}

func missingNode(g group, m capi.Machine) cluster.Blocker {
	if m.NodeName != "" || m.Deleting {
		return cluster.Blocker{}
	}
	reported, advice := startingMachine(g, m), missingNodeAdvice(g)
	if g.ControlPlane {
		advice += ". A machine does not repeat a failed download, so before a retry, " + deletionStep(g, m.Name)
	}
	return cluster.Blocker{
		Cause: cmp.Or(reported.Cause, "machine "+m.Name+" has no Node"), Routine: true, Quoted: reported.Quoted,
		Advice: advice,
	}
}

// missingNodeAdvice suspects the flags before the image during a minor upgrade. Only those of a control plane are in the cache.
func missingNodeAdvice(g group) string {
	if flag := obstacle.RejectedBy(g.Version, g.ID(), g.Flags, g.Settings.EtcdTag); flag != "" {
		return flag + ": remove it there, or from the ClusterClass or the file that sets it"
	}
	check := "Check its infrastructure machine and bootstrap log"
	if slices.ContainsFunc(g.machines, func(m capi.Machine) bool { return version.LaterMinor(g.Version, m.Version) }) {
		check += ", also for flags that " + version.MinorOf(g.Version) + " rejects"
	}
	return check + ". If the node image is at fault, " + correctImage
}

// unhealthyEtcd is routine if only the Pod is not ready, as happens while another member leaves.
func unhealthyEtcd(g group, m capi.Machine) cluster.Blocker {
	etcd := m.Etcd()
	if etcd.Status != capi.False || !m.Health().Good() {
		return cluster.Blocker{}
	}
	return cluster.Blocker{Cause: etcd.Message, Advice: "If that persists, repair the member" + deletionAdvice(g), Routine: m.EtcdMember != capi.False}
}

// deletionAdvice offers to delete a machine, unless etcd would lose its quorum or its data.
func deletionAdvice(g group) string {
	if g.ControlPlane && len(g.machines) < 3 {
		return ""
	}
	return " or delete the machine"
}

func unhealthyNode(g group, m capi.Machine) cluster.Blocker {
	if health := m.Health(); !health.Good() && !m.Deleting {
		return cluster.Blocker{Cause: health.Message, Advice: "Repair the node" + deletionAdvice(g), Routine: true}
	}
	return cluster.Blocker{}
}

func pendingDeletion(_ group, m capi.Machine) cluster.Blocker {
	if !m.Deleting {
		return cluster.Blocker{}
	}
	return cluster.Blocker{
		Cause:  strings.TrimSuffix("machine "+m.Name+" is still being deleted: "+oneLine(m.Deletion), ": "),
		Advice: "Resolve the cause in its Deleting condition", Routine: true,
	}
}

// lineWith returns the first line of a message that contains a phrase, without its bullet.
func lineWith(message, phrase string) string {
	for line := range strings.Lines(message) {
		if strings.Contains(line, phrase) {
			return oneLine(strings.TrimLeft(line, " *"))
		}
	}
	return ""
}

func oneLine(message string) string {
	return strings.TrimSuffix(strings.Join(strings.Fields(message), " "), ".")
}

func onlyHookIsLeft(state *workload.ClusterState, rolling []group) bool {
	return len(rolling) == 0 && evidence.Hook(state) != ""
}
