// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// K8sdStopped is the reason of a cluster in which k8sd has not started its controllers after snapd has undone a refresh.
const K8sdStopped = "K8sdStopped"

// Suspected returns the problems of some clusters that the hub cannot confirm. They are warnings, and require no action.
func Suspected(s *hubstate.State, clusters []*fleetv1.WorkloadCluster) []Item {
	return each(clusters, func(wc *fleetv1.WorkloadCluster) []Item {
		undo := wc.Status.UndoneRefresh
		if undo == nil || undo.Controllers == fleetv1.K8sdControllersStopped {
			return nil
		}
		effect := "If k8sd has kept the Upgrade of an earlier rollout, it has not started its controllers there. The hub has not read the " +
			"workload cluster to check that"
		if undo.Controllers == fleetv1.K8sdControllersLikelyStopped {
			effect = "k8sd has probably not started its controllers there, because it had kept the finished Upgrade of that node's revision"
		}
		subject := advisor{State: s}.subjectOfUndo(wc)
		return []Item{subject.item(K8sdStopped, "in cluster "+subject.label()+", "+undoText(undo)+". "+effect+". "+undoOutlook)}
	})
}

const undoOutlook = "Unless another node runs them, k8sd applies no network, DNS or ingress changes. The next good revision fixes that"

func undoText(undo *fleetv1.UndoneRefresh) string {
	return "snapd has undone a refresh of control plane machine " + undo.Machine
}

// stoppedK8sd returns an item for a cluster that is known to lack the controllers.
func (a advisor) stoppedK8sd(wc *fleetv1.WorkloadCluster) []Item {
	undo := wc.Status.UndoneRefresh
	if undo == nil || undo.Controllers != fleetv1.K8sdControllersStopped {
		return nil
	}
	s := a.subjectOfUndo(wc)
	message := undoText(undo) + ", and no node renews the Lease kube-system/" + evidence.K8sdLeaseName + ". The Nodes may be ready, but k8sd applies " +
		"no network, DNS or ingress changes. The next good revision fixes that"
	return []Item{s.item(K8sdStopped, "k8sd does not run its controllers in cluster "+s.label(), Cause{wc.Path(), action(K8sdStopped, message, &undo.Time)})}
}

func (a advisor) subjectOfUndo(wc *fleetv1.WorkloadCluster) subject {
	s := a.subjectOf(wc)
	s.member = wc.Spec.ManagementCluster
	s.undone = wc
	return s
}

// restartK8sd makes k8sd repeat its post-refresh step, without the Upgrade that has failed it.
func restartK8sd(s subject) []Step {
	if s.undone == nil {
		return nil
	}
	undo := s.undone.Status.UndoneRefresh
	restart := Step{When: "Then restart k8sd on the node of machine " + undo.Machine, Tool: WorkloadShell, Verb: "sudo snap restart k8s.k8sd"}
	remove := Step{When: "to fix it now, delete that Upgrade in the workload cluster", Tool: WorkloadShell, Verb: evidence.DeleteUpgradeCommand(cmp.Or(undo.Upgrade, "…"))}
	switch {
	case undo.Controllers == fleetv1.K8sdControllersUnknown:
		remove.When = "To fix it now, delete each one that is Completed or Failed, but no other"
		list := Step{
			When: "list the Upgrades in the workload cluster", Tool: WorkloadShell, ReadOnly: true,
			Verb: "kubectl --context=… get upgrades.k8sd.io -o custom-columns=NAME:.metadata.name,PHASE:.status.phase",
		}
		return []Step{list, remove, restart}
	case undo.Upgrade == "":
		restart.When = "to fix it now, restart k8sd on the node of machine " + undo.Machine
		return []Step{restart}
	case undo.Controllers == fleetv1.K8sdControllersStopped:
		remove.When = "to fix it now, delete the finished Upgrade that keeps them from starting, in the workload cluster"
	}
	return []Step{remove, restart}
}

// forgetUndo ends a warning that the hub cannot end by itself. An empty record only means that the machine's last refresh is unknown.
func forgetUndo(s subject) []Step {
	if s.undone == nil || s.undone.Status.UndoneRefresh.Controllers != fleetv1.K8sdControllersUnknown {
		return nil
	}
	return []Step{{
		When: "Afterwards, end this warning in the management cluster", Tool: MemberKubectl, Verb: "annotate",
		Args: []string{"machines.cluster.x-k8s.io/" + s.undone.Status.UndoneRefresh.Machine}, Namespace: s.undone.Spec.Cluster.Namespace,
		Flags: []string{"--overwrite", protocol.InstalledKey + "={}"},
	}}
}

// preventStoppedK8sd offers the flag where it is all that the registration lacks.
func preventStoppedK8sd(s subject) []Step {
	mc := s.ManagementCluster(s.namespace, s.member)
	if mc == nil || mc.Spec.CompleteK8sdUpgrades || !mc.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead) {
		return nil
	}
	return register("To prevent it in later rollouts, let the hub delete finished Upgrades", "--complete-k8sd-upgrades")(s)
}
