// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// rejectedSync returns the item of a cluster with a ClusterClass whose version in Git is older than the one that the hub has installed.
// Cluster API rejects that downgrade, and with it every sync of the Cluster. For any cluster, the guard may do the same.
func (a advisor) rejectedSync(wc *fleetv1.WorkloadCluster, listed []Item) []Item {
	switch tool := wc.Status.GitOps; {
	case wc.Status.ControlPlane == nil:
		return nil
	case tool != nil && tool.RefusedByGuard:
		return []Item{refusedSync{a.subjectOf(wc), wc}.item()}
	case wc.Status.ClusterClass == "":
		return nil
	}
	problem := a.syncProblem(wc)
	if problem == "" {
		return nil
	}
	declared := a.RepositoryOf(wc) != nil
	upgrading := wc.Status.ClaimedBy != "" || a.planned(wc.Namespace, wc.Path()) // The tool is read again when the claim ends.
	if declared && (upgrading || slices.ContainsFunc(listed, func(item Item) bool { return item.concerns(wc) })) {
		return nil // Its upgrade commits the version, or reports why it does not.
	}
	s := a.subjectOf(wc)
	commit := onCluster(wc.Spec.Cluster, "commit its current values: "+topologyValues(wc.Status)+". See its whole topology", "get", "-o", "yaml")
	steps := s.offer(nil, fixed(append([]Step{commit}, stepsIf(!declared, addRepository)...)...))
	return []Item{s.itemWith(steps, policy.ReasonSyncBlocked, "cluster "+s.label()+" "+problem)}
}

var addRepository = Step{
	When: "Then add a ClusterRepository, so that the hub commits its upgrades (docs/platforms/gitops.md). In a clone, run",
	Verb: "repository new", Flags: []string{"--checkout=."}, ReadOnly: true, // It changes nothing on the hub.
}

// syncProblem is empty unless the hub has upgraded a cluster, and its tool reports the rejection or cannot be read.
func (a advisor) syncProblem(wc *fleetv1.WorkloadCluster) string {
	tool := cmp.Or(wc.Status.GitOps, &fleetv1.GitOpsStatus{})
	wasRead := tool.Read || tool.URL != "" || tool.Path != ""
	if !tool.VersionRejected && (wasRead || !wc.Status.DeclaredBy.UndoesWrites()) {
		return ""
	}
	last := hubstate.ClusterHistory(a.UpgradesOf(wc.Namespace, wc.Path())).LastChange()
	switch {
	case tool.VersionRejected && (last != nil || wc.Status.Verified != nil):
		return "has a later version than Git, so Cluster API rejects every sync of " + tool.Object
	case tool.VersionRejected, last == nil, !hasWrittenVersion(last):
	case wc.Status.GitOpsManager != "": // The tool has applied the version since.
	case !a.Lacks(model.KindRepository) && a.RepositoryOf(wc) == nil:
		return "was upgraded without a commit, so Cluster API rejects every sync of " + cmp.Or(wc.Status.DeclaredBy.Tool, wc.Status.DeclaredBy.Name) +
			" that has the previous version. The hub cannot read whether one has failed"
	}
	return ""
}

// hasWrittenVersion reports whether an upgrade has given a cluster another version by a direct write.
func hasWrittenVersion(cu *fleetv1.ClusterUpgrade) bool {
	direct := model.Traits(cu).WritesVersion && cu.Spec.Repository == nil && stored.FirstWrite(&cu.Status).Started() && len(cu.Spec.Owners) > 0
	return direct && slices.ContainsFunc(cu.Spec.From, func(v string) bool { return version.Newer(cu.Spec.Owners[0].Version, v) })
}

// topologyValues lists what an upgrade may have changed in spec.topology.
func topologyValues(s fleetv1.WorkloadClusterStatus) string {
	values := []string{"version " + s.ControlPlane.Version, "ClusterClass " + s.ClusterClass}
	for _, v := range s.Variables {
		values = append(values, v.Label()+"="+v.Value)
	}
	return strings.Join(values, ", ")
}
