// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// An owner updates the cluster's file after an upgrade, and the hub then rolls that upgrade back. The next apply of the file installs
// the release again. That is no downgrade, so the guard admits it, and no revert of an upgrade, so the hub does not repeat its write.

// returnedRelease returns an item for a cluster that has got an undone release again from another client. It omits a listed cluster.
func (a advisor) returnedRelease(wc *fleetv1.WorkloadCluster, listed []Item) []Item {
	history := a.UpgradesOf(wc.Namespace, wc.Path())
	i := slices.IndexFunc(history, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.RolledBackBy != "" })
	if i < 0 || wc.Status.ClaimedBy != "" {
		return nil
	}
	rollback := hubstate.ClusterHistory(history).LastChange()
	if rollback == nil || rollback.Status.Phase != fleetv1.UpgradeSucceeded || a.ClusterOf(rollback) == nil {
		return nil
	}
	i = slices.IndexFunc(history, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.RolledBackBy == rollback.Spec.Rollout.Name })
	ro := a.rolloutOf(rollback)
	if i < 0 || ro == nil || !ro.IsRollback() || slices.ContainsFunc(listed, func(item Item) bool { return item.concerns(wc) }) {
		return nil
	}
	groups := groupsWithUndoneRelease(wc, history[i], rollback)
	if len(groups) == 0 || !rollback.Status.EndedAt.Before(wc.Status.ObservedTime) {
		return nil
	}
	s := a.subjectOf(wc).with(rollback)
	s.policyName = ro.Spec.Policy.Name
	message := "another client has undone its " + ro.Spec.Rollback.Summary() + ", as by applying a file that has the release"
	steps := s.offer(nil, fixed(Step{
		When: "put " + ro.Spec.Rollback.To + " back into that file, and apply it. The next release ends this too. See what has changed",
		Tool: MemberKubectl, Verb: "get", Args: groups, Flags: []string{"-o", "yaml"}, Namespace: wc.Spec.Cluster.Namespace, ReadOnly: true,
	}))
	return []Item{s.itemWith(steps, policy.ReasonWriteReverted, "cluster "+s.label()+" has got "+history[i].Spec.Artifact+" again, which was rolled back",
		Cause{wc.Path(), action(policy.ReasonWriteReverted, message, nil)})}
}

// groupsWithUndoneRelease names the objects that have the version or the images which a rollback has undone, for kubectl.
func groupsWithUndoneRelease(wc *fleetv1.WorkloadCluster, undone, rollback *fleetv1.ClusterUpgrade) (names []string) {
	undoesVersion := false
	for _, planned := range rollback.Spec.Owners {
		undoesVersion = undoesVersion || planned.Undoes != ""
		for _, group := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
			if group.Kind == planned.Kind && group.Name == planned.Name && planned.Undoes != "" && version.Same(group.Version, planned.Undoes) {
				names = append(names, strings.ToLower(group.Kind)+"/"+group.Name)
			}
		}
	}
	if !undoesVersion && !model.KeepsTarget(wc, rollback) && model.KeepsTarget(wc, undone) {
		return []string{"clusters.cluster.x-k8s.io/" + wc.Spec.Cluster.Name}
	}
	return names
}
