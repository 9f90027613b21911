// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package evidence

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// K8sdFinding is the effect of one of k8sd's Upgrades on the upgrade of its cluster.
type K8sdFinding struct {
	cluster.K8sd
	Upgrade K8sdUpgrade
	// LeftOpen describes an Upgrade that waits for Nodes outside the upgrade. It does not prevent success.
	LeftOpen string
}

// BeforeRefresh finds the Upgrade that would fail the refresh of a control plane node to one of some revisions. The node's hook could
// not create an Upgrade of the same name, and k8sd would not start its controllers.
func (w *Workload) BeforeRefresh(revisions []string) K8sdFinding {
	for _, u := range w.Upgrades {
		switch {
		case u.Revision() == "", !slices.Contains(revisions, u.Revision()):
		case u.Phase == featureUpgrade: // It is about to finish.
			return upgradesFeatures(u)
		case !u.Open():
			return K8sdFinding{
				Upgrade: u,
				State:   cluster.K8sdObstructs, Command: DeleteUpgradeCommand(u.Name),
				Message: fmt.Sprintf("k8sd's finished Upgrade %s would fail the refresh of a control plane node to revision %s", u.Name, u.Revision()),
			}
		}
	}
	return K8sdFinding{}
}

// FinishedUpgrade finds any finished Upgrade. If snapd undoes a refresh, the previous k8sd runs the same hook, which the Upgrade of its own
// revision fails. Not every Node reports its revision, so none is taken as harmless.
func (w *Workload) FinishedUpgrade() K8sdFinding {
	for _, u := range w.Upgrades {
		if !u.Open() && !u.Deleting {
			return K8sdFinding{
				Upgrade: u,
				State:   cluster.K8sdObstructs,
				Message: fmt.Sprintf("k8sd's finished Upgrade %s could keep its controllers from starting if snapd undoes a refresh", u.Name),
			}
		}
	}
	return K8sdFinding{}
}

func upgradesFeatures(u K8sdUpgrade) K8sdFinding {
	return K8sdFinding{
		Upgrade: u,
		State:   cluster.K8sdUpgradesFeatures, Message: "k8sd is upgrading the network, DNS and its other features (Upgrade " + u.Name + ")",
	}
}

// AfterRefresh finds the open Upgrade of a cluster whose planned machines are all verified. leaving are those that are being deleted.
func (w *Workload) AfterRefresh(verified, leaving []capi.Machine) K8sdFinding {
	u, open := w.Upgrades.Open()
	if !open {
		return K8sdFinding{}
	}
	if u.Phase == featureUpgrade {
		return upgradesFeatures(u)
	}
	f := K8sdFinding{Upgrade: u}
	waits := w.uncounted(u, verified, leaving)
	if len(waits.behind) > 0 {
		f.LeftOpen = fmt.Sprintf("k8sd's Upgrade %s stays open for Nodes that this rollout does not upgrade: %s", u.Name, policy.JoinNames(waits.behind))
		return f
	}
	if u.Phase == NodeUpgrade {
		f.Missing = waits.verified
	}
	f.Command = protocol.CompleteK8sdUpgradeCommand(u.Name)
	f.State = cluster.K8sdCountsNodes
	f.Message = "all nodes are upgraded, but k8sd has not completed its Upgrade " + u.Name + " yet"
	if len(waits.otherRevision) > 0 {
		f.State = cluster.K8sdStuck
		f.Message = fmt.Sprintf("all nodes are upgraded, but k8sd keeps its Upgrade open for those with another revision than %s (%s), "+
			"which blocks control plane joins and network, DNS and ingress changes", u.Revision(), policy.JoinNames(waits.otherRevision))
	}
	return f
}

// uncountedNodes are the names of the Nodes that an Upgrade waits for.
type uncountedNodes struct {
	verified, behind []string
	// otherRevision are the verified Nodes that k8sd does not count by itself.
	otherRevision []string
}

// uncounted also takes a Node outside the upgrade as verified if it runs the same snap as one that is.
func (w *Workload) uncounted(u K8sdUpgrade, verified, leaving []capi.Machine) (all uncountedNodes) {
	isVerified := nodesOf(verified)
	isLeaving := nodesOf(leaving)
	verifiedRevisions := map[string]bool{}
	for _, revision := range w.Revisions(verified) {
		verifiedRevisions[revision] = true
	}
	for _, n := range w.Nodes {
		switch {
		case slices.Contains(u.UpgradedNodes, n.Name), isLeaving(n):
		case isVerified(n), verifiedRevisions[n.Revision]:
			all.verified = append(all.verified, n.Name)
			if n.Revision != "" && n.Revision != u.Revision() {
				all.otherRevision = append(all.otherRevision, n.Name)
			}
		default:
			all.behind = append(all.behind, n.Name)
		}
	}
	return all
}
