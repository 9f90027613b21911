// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// groupRole identifies the node groups that share a start deadline: those of a role, except that each MachinePool has its own.
type groupRole struct {
	role cluster.Role
	// pool is the position of a MachinePool from the end of the work, or zero for other node groups.
	pool int
}

// role returns the role of the node group with the given index in the planned work. A control plane that was already replaced is
// not part of that work.
func (rc *rolloutCluster) role(group int) cluster.Role {
	first := rc.planned[0]
	if group > 0 || rc.fleet.Method.Traits().AtomicControlPlane && (!first.Whole || first.Pool) {
		return cluster.Workers
	}
	return cluster.ControlPlane
}

// nextRole returns the role of the next machine, according to the status on the hub.
func (rc *rolloutCluster) nextRole(c policy.Cluster) groupRole {
	next := groupRole{role: rc.role(len(rc.planned) - len(c.Work))}
	if len(c.Work) > 0 && c.Work[0].Pool {
		next.pool = len(c.Work)
	}
	return next
}

// notAfterRole returns the role whose machines may start under the deadline that the controller has read.
func (rc *rolloutCluster) notAfterRole() cluster.Role {
	if len(rc.work) > 0 && rc.work[0].Pool && rc.read.notAfterFor.pool != len(rc.work) {
		return cluster.NoRole
	}
	return rc.read.notAfterFor.role
}
