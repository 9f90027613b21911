// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// describeRollback prints what a rollback changes in its cluster.
func (p rollbackCommand) describeRollback(state *hubstate.State, wc *fleetv1.WorkloadCluster, undo *fleetv1.RolloutRollback) {
	undone := model.ByName(state.UpgradesOf(wc.Namespace, wc.Path()))[undo.Upgrade]
	if undone == nil {
		return
	}
	release := cmp.Or(undone.Spec.Artifact, "its target")
	switch phase := undone.Status.Phase; {
	case phase == fleetv1.UpgradeSucceeded:
		p.printf("Rollout %s has upgraded %s to %s.", undo.Rollout, wc.Path(), release)
	case policy.ClusterPhase(phase).Ended():
		p.printf("The upgrade of %s to %s is %s in rollout %s.", wc.Path(), release, phase, undo.Rollout)
	default:
		p.printf("Rollout %s is upgrading %s to %s. That upgrade stops.", undo.Rollout, wc.Path(), release)
	}
	switch {
	case undo.Correction && model.Traits(undone).InstallsSnap:
		p.printf("It cannot go back, so it is corrected to %s. The snap is refreshed on its running Nodes.", undo.To)
	case undo.Correction:
		p.printf("It cannot go back, so it is corrected to %s. Machines that lack that are replaced, also those with running Nodes.", undo.To)
	case len(undo.NodeGroups) == 0 && wc.Status.ClusterClass != "":
		// The topology controller never returns to an earlier template, so no machine can be spared.
		p.printf("It returns to the image %s, and keeps its version. Its ClusterClass creates new machine templates for that, so up to %s "+
			"will be replaced, also healthy ones that still have that image.", undo.To, term.Plural(machinesOf(wc), "machine"))
	case len(undo.NodeGroups) == 0:
		p.printf("It returns to the image %s, and keeps its version. Machines with the newer image are replaced, also those with running Nodes.", undo.To)
	default:
		p.printf("It returns to %s:", undo.To)
		p.describeNodeGroups(wc, undo.NodeGroups)
	}
	if !undo.Correction {
		p.printf("The cluster then lacks %s.", release)
	}
	p.describeOthers(state.Rollout(wc.Namespace, undo.Rollout), undone)
	if p.isDryRun() {
		p.printf("A rollback waits for maintenance windows, Freezes, approvals and the policy's Jobs.")
	}
}

func machinesOf(wc *fleetv1.WorkloadCluster) (count int) {
	for _, group := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		count += int(group.Replicas)
	}
	return count
}

// describeOthers prints whether the other clusters of a rollout still get the release that one is rolled back from.
func (p rollbackCommand) describeOthers(ro *fleetv1.Rollout, undone *fleetv1.ClusterUpgrade) {
	if ro == nil || ro.Status.EndedAt != nil || ro.Status.Total < 2 {
		return
	}
	if ro.Status.ArtifactOf(undone).Evidence == fleetv1.ArtifactPassed {
		p.printf("Other clusters still get that release, unless you cancel rollout %s.", ro.Name)
	} else if undone.Status.Phase == fleetv1.UpgradeSucceeded {
		p.printf("That release has not passed its soak, so it fails, and rollout %s starts it in no other cluster.", ro.Name)
	}
}

// describeNodeGroups lists all node groups of a cluster, with the version that each returns to or keeps.
func (p rollbackCommand) describeNodeGroups(wc *fleetv1.WorkloadCluster, groups []fleetv1.RollbackNodeGroup) {
	for _, o := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		i := slices.IndexFunc(groups, func(g fleetv1.RollbackNodeGroup) bool { return g.Kind == o.Kind && g.Name == o.Name })
		if i < 0 {
			p.item("%s %s stays at %s.", o.Kind, o.Name, o.Version)
			continue
		}
		g := groups[i]
		if g.Undoes == "" {
			p.item("%s %s stays at %s, and returns to its previous image. That replaces its running Nodes with the newer one.", o.Kind, o.Name, g.Version)
			continue
		}
		p.item("%s %s returns from %s to %s. %s", o.Kind, o.Name, g.Undoes, g.Version, replacedNodes(o.ByKubelet, g.Undoes))
	}
	if slices.ContainsFunc(groups, func(g fleetv1.RollbackNodeGroup) bool { return g.Undoes != "" && g.ReplacesNodes }) {
		p.printf("With an extension for the in-place updates of Cluster API, a Machine may be downgraded in place instead of being replaced.")
	}
}

func replacedNodes(kubelets []fleetv1.VersionCount, undone string) string {
	n := 0
	for _, k := range kubelets {
		if version.KubeletFits(k.Name, undone) {
			n += int(k.Count)
		}
	}
	if n == 0 {
		return "No running Node is replaced."
	}
	return fmt.Sprintf("That replaces %s.", term.Plural(n, "running Node"))
}

// warnOfApproval warns the author of a rollback who could otherwise approve it. A team of two would have no approver.
func (p rollbackCommand) warnOfApproval(state *hubstate.State, wc *fleetv1.WorkloadCluster, undo *fleetv1.RolloutRollback, by string) {
	undone := model.ByName(state.UpgradesOf(wc.Namespace, wc.Path()))[undo.Upgrade]
	ro := state.Rollout(wc.Namespace, undo.Rollout)
	if undone == nil || ro == nil {
		return
	}
	of, mc := state.Policy(ro.Namespace, ro.Spec.Policy.Name), state.ManagementCluster(wc.Namespace, wc.Spec.ManagementCluster)
	if of == nil || of.Spec.Change == nil || cmp.Or(of.Spec.Change.RequestedBy, by) == by {
		return
	}
	hasMinimum := mc != nil && mc.Spec.MinApprovals > 0
	if hasMinimum || needsApproval(&of.Spec, cmp.Or(undone.Spec.PolicyWave, undone.Spec.Wave)) {
		p.printf("Warning: the rollback needs an approval, which neither you nor %s, who requested the policy, can give. If no third user "+
			"can approve, let %[1]s request the rollback instead. One that already waits must be cancelled first.", of.Spec.Change.RequestedBy)
	}
}

func needsApproval(s *fleetv1.RolloutPolicySpec, wave string) bool {
	if wave == fleetv1.WaveCanaries {
		return s.Canaries.Approval != nil
	}
	return slices.ContainsFunc(s.Waves, func(w fleetv1.Wave) bool { return w.Name == wave && w.Approval != nil })
}
