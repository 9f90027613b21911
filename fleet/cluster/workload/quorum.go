// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"slices"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
)

// QuorumHealth is the part of Health that nothing overrides: the cluster is connected and accounted for, and its control plane is
// healthy, or keeps the quorum of etcd if it loses another machine.
func (w *ClusterState) QuorumHealth() capi.Verdict {
	if why := w.Unaccounted(); why != "" {
		return capi.Verdict{Status: capi.False, Message: why}
	}
	cp, worst := w.Groups[0], w.Cluster.Health()
	if cp.Hosted() || cp.Unavailable {
		return worse(worst, cp.Health)
	}
	members, failing := w.etcdMembers(cp)
	switch members = max(members, int(ptr.Deref(cp.Replicas, 1))); {
	case len(failing) == 0 && cp.Etcd.Status == capi.False:
		return cp.Etcd
	case len(failing) > 0 && members-len(failing)-1 <= members/2:
		return capi.Verdict{Status: capi.False, Message: failing[0] + ", so etcd could lose its quorum"}
	}
	return worst
}

// RepairHealth is QuorumHealth for an upgrade that starts with an unready machine. If that is the only unhealthy one of a complete control
// plane, its refresh takes no further machine down.
func RepairHealth(w *ClusterState) capi.Verdict {
	if w.Unaccounted() != "" {
		return w.QuorumHealth()
	}
	cp := w.Groups[0]
	machines := w.MachinesOf(cp)
	failing := slices.DeleteFunc(slices.Clone(machines), func(m capi.Machine) bool { return m.Health().Good() && m.Etcd().Good() })
	complete := len(machines) == int(ptr.Deref(cp.Replicas, 1))
	if complete && len(failing) == 1 && failing[0].Repairable() && cp.Etcd.Status != capi.False {
		return w.Cluster.Health()
	}
	return w.QuorumHealth()
}

// etcdMembers counts the machines of a control plane that have joined, and describes those that are unhealthy or missing. The health
// of a Node counts only if the provider does not report its member as healthy.
func (w *ClusterState) etcdMembers(cp NodeGroup) (members int, failing []string) {
	reported := 0
	for _, m := range w.MachinesOf(cp) {
		if m.NodeName == "" || m.Deleting {
			continue
		}
		members++
		switch health, etcd := m.Health(), m.Etcd(); {
		case m.EtcdMember == capi.True && etcd.Good():
			reported++
		case !health.Good():
			failing = append(failing, health.Message)
		case !etcd.Good():
			failing = append(failing, etcd.Message)
		}
	}
	if reported == members && 2*members > int(ptr.Deref(cp.Replicas, 1)) {
		return members, nil // A machine that is being rebuilt is not a member, and is added before another one is removed.
	}
	for range int(ptr.Deref(cp.Replicas, 1)) - members {
		failing = append(failing, cp.ID()+" lacks a machine")
	}
	return members, failing
}
