// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

// maxRefreshedOutside is the limit of SnapStatus.RefreshedOutside.
const maxRefreshedOutside = 20

// snapHistory is the state of a cluster's snaps at its last reconcile. It is kept only in memory.
type snapHistory struct {
	// machines omits any Machine without a Node.
	machines map[types.UID]machineSnap
	claimed  bool
	// nodesRead means that a read of the Nodes has succeeded, and claimedSinceRead that a rollout may have changed them since.
	nodesRead, claimedSinceRead bool
	openUpgrade                 string
	// revisionsReported is false for an older snap, whose Nodes lack the annotation.
	revisionsReported bool
	undo              undoWatch
	// suspected means that the last status has an undone refresh.
	suspected bool
}

type machineSnap struct {
	kubelet string
	// record is the engine's annotation about its last refresh.
	record string
	// revision is what the Node has reported. It is empty if the machine has changed since that was read.
	revision         string
	refreshedOutside bool
	// requestedAt is when the machine last had the annotations of an upgrade, as from a user of the engine. revisionMayMove means that
	// its Node has not been read since that upgrade has settled.
	requestedAt     time.Time
	revisionMayMove bool
}

// requestLag is how long after the end of a requested refresh its Machine and its Node may still show the previous snap.
const requestLag = 5 * time.Minute

// noteRequest finds a request in the annotations of a machine. A new record shows one that has ended between two reconciles.
func (m *machineSnap) noteRequest(annotations map[string]string, now time.Time) {
	hasNewRecord := m.kubelet != "" && m.record != annotations[protocol.InstalledKey]
	if hasNewRecord || protocol.Own.Read(annotations).Busy() || protocol.Provider.Read(annotations).Busy() {
		m.requestedAt = now
		m.revisionMayMove = true
	}
}

// isRequested reports whether a change of the snap is the result of a request, rather than of snapd.
func (m *machineSnap) isRequested(now time.Time) bool {
	return !m.requestedAt.IsZero() && now.Sub(m.requestedAt) < requestLag
}

// observeMachines updates the history from the management cluster. It reports whether the last read of the Nodes is outdated by that.
func (h *snapHistory) observeMachines(w *workload.ClusterState, now time.Time) (changed bool) {
	_, claimed, err := drive.ClaimOf(w.Cluster)
	claimed = claimed || err != nil
	inRollout := claimed || h.claimed
	machines := make(map[types.UID]machineSnap, len(w.Machines))
	for _, m := range w.Machines {
		if m.KubeletVersion == "" {
			continue
		}
		seen, known := h.machines[m.UID]
		record := m.Annotations[protocol.InstalledKey]
		if !inRollout {
			seen.noteRequest(m.Annotations, now)
		}
		if seen.kubelet != m.KubeletVersion || seen.record != record {
			// The kubelet can report its version after the engine has finished.
			byEngine := seen.isRequested(now) || protocol.ParseInstalled(record).Version == m.KubeletVersion
			seen.kubelet = m.KubeletVersion
			seen.record = record
			seen.revision = ""
			seen.refreshedOutside = known && !byEngine
			changed = true
		}
		if inRollout {
			seen.refreshedOutside = false
		}
		machines[m.UID] = seen
	}
	if h.claimed != claimed {
		h.openUpgrade = ""
		changed = true
	}
	h.undo.observeMachines(w.Machines)
	h.machines = machines
	h.claimed = claimed
	h.claimedSinceRead = h.claimedSinceRead || claimed
	return changed
}

// observeNodes updates the history from the workload cluster.
func (h *snapHistory) observeNodes(w *workload.ClusterState, state evidence.SnapState, now time.Time) {
	h.revisionsReported = false
	for _, m := range w.Machines {
		seen, known := h.machines[m.UID]
		if !known {
			continue
		}
		revision := state.Revisions[m.NodeName]
		moved := seen.revision != "" && revision != "" && revision != seen.revision
		if moved && !h.claimedSinceRead && !seen.revisionMayMove && revision != recordedRevision(m) {
			seen.refreshedOutside = true
		}
		seen.revisionMayMove = seen.isRequested(now)
		h.revisionsReported = h.revisionsReported || revision != ""
		seen.revision = revision
		h.machines[m.UID] = seen
	}
	open, _ := state.Upgrades.Open()
	h.openUpgrade = open.Name
	h.nodesRead = true
	h.claimedSinceRead = h.claimed
}

// addTo adds the history to the next status of a cluster. After a restart of the hub, the previous status takes the place of the Nodes
// until they are read, for as long as nothing shows that they have changed.
func (h *snapHistory) addTo(next, previous *fleetv1.WorkloadClusterStatus, w *workload.ClusterState) {
	read := w.WorkloadAccess && h.nodesRead
	keep := w.WorkloadAccess && !h.nodesRead && !h.claimedSinceRead && previous.ClaimedBy == ""
	if read {
		next.OpenUpgrade = h.openUpgrade
	} else if keep {
		next.OpenUpgrade = previous.OpenUpgrade
	}
	addExternalChange(next, previous, h.requestedKubelets)
	next.UndoneRefresh = h.undo.status(previous.UndoneRefresh, w.WorkloadAccess, keep)
	h.suspected = next.UndoneRefresh != nil
	for _, o := range nodeGroupsOf(*next) {
		if o.Snap == nil {
			continue
		}
		g, _ := w.Group(o.Kind + "/" + o.Name)
		machines, before := w.MachinesOf(g), previousGroup(o, previous)
		o.Snap.RefreshedOutside = h.refreshedOutside(machines, before.Snap.RefreshedOutside)
		switch {
		case read:
			o.Snap.Revisions = countRevisions(machines, h.revisionOf)
			o.Snap.NodesRead = h.revisionsReported
		case keep && before.Snap.NodesRead && slices.Equal(before.ByKubelet, o.ByKubelet):
			o.Snap.Revisions = before.Snap.Revisions
			o.Snap.NodesRead = true
		}
	}
}

// requestedKubelets counts the machines that have their kubelet version from a requested refresh, by that version.
func (h *snapHistory) requestedKubelets() map[string]int32 {
	counts := map[string]int32{}
	for _, m := range h.machines {
		wasRequested := !m.requestedAt.IsZero() && !m.refreshedOutside
		if wasRequested || protocol.ParseInstalled(m.record).Version == m.kubelet {
			counts[m.kubelet]++
		}
	}
	return counts
}

func (h *snapHistory) revisionOf(m capi.Machine) string {
	return cmp.Or(h.machines[m.UID].revision, recordedRevision(m))
}

// refreshedOutside lists a machine until it is deleted or a rollout claims its cluster.
func (h *snapHistory) refreshedOutside(machines []capi.Machine, listed []string) (names []string) {
	if h.claimed {
		return nil
	}
	for _, m := range machines {
		if h.machines[m.UID].refreshedOutside || slices.Contains(listed, m.Name) {
			names = append(names, m.Name)
		}
	}
	return names[:min(len(names), maxRefreshedOutside)]
}

// previousGroup returns the previous status of a node group. Its Snap is never nil.
func previousGroup(o fleetv1.OwnerStatus, previous *fleetv1.WorkloadClusterStatus) fleetv1.OwnerStatus {
	for _, before := range nodeGroupsOf(*previous) {
		if before.Kind == o.Kind && before.Name == o.Name && before.Snap != nil {
			return before
		}
	}
	return fleetv1.OwnerStatus{Snap: &fleetv1.SnapStatus{}}
}
