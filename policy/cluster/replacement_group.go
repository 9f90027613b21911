// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"time"

	"github.com/windlass-dev/windlass/policy/version"
)

// turn is the place of a node group in a replacement. Lower ones go first.
type turn int

const (
	controlPlaneTurn turn = iota
	// urgentTurn ranks a pool that starts without waiting for another one.
	urgentTurn
	// replacingTurn and releasedTurn rank a running pool with and without the version.
	replacingTurn
	releasedTurn
	waitingTurn
)

func (o NodeGroup) turn() turn {
	switch {
	case o.Role == ControlPlane:
		return controlPlaneTurn
	case o.running() && o.HasVersion:
		return replacingTurn
	case o.running():
		return releasedTurn
	case o.Role != Workers, o.Summary != nil, o.Replacement.AwaitsVersion:
	case o.degraded(), o.blocksOtherPools():
		return urgentTurn
	}
	return waitingTurn
}

func (replacement) prioritize(planned nodeGroups) nodeGroups {
	return planned.sorted(func(a, b NodeGroup) int { return int(a.turn() - b.turn()) })
}

// running reports whether Cluster API continues with a node group for this upgrade unless it is held.
func (o NodeGroup) running() bool { return o.Ours && o.hasTarget() && !o.Held }

// wasLetStart reports whether this upgrade has started the node group, even if it has released its claim since.
func (o NodeGroup) wasLetStart() bool { return o.Ours || !o.GrantedAt.IsZero() }

// degraded reports whether a pool has an unhealthy or missing machine, which is not replaced until the pool starts.
func (o NodeGroup) degraded() bool {
	return o.anyMachine(Machine.unhealthy) || len(o.Machines) < o.Replicas
}

func (m Machine) unhealthy() bool { return m.LastError != "" }

// blocksOtherPools reports whether a pool was held after it got the version. Cluster API starts no other pool before it is done.
func (o NodeGroup) blocksOtherPools() bool { return o.Held && o.HasVersion && !o.Replacement.Queued }

// holdable reports whether a hold would keep a node group from being upgraded.
func (s *clusterSnapshot) holdable(o NodeGroup) bool {
	switch {
	case o.Role != Workers, !o.Present, o.Deleting, s.Deleting, o.Released:
		return false
	case o.machinePool():
		return s.Together && !o.HasVersion && !o.Summary.OutsideTopology
	}
	return true
}

// needsHold reports whether Cluster API would continue with a pool after a stop.
func (o NodeGroup) needsHold() bool { return !o.Held && (o.running() || o.Replacement.Interrupted) }

// HasObsoleteHold reports whether Settle removes the hold of a pool. It stays where Cluster API would replace machines without it.
func (o NodeGroup) HasObsoleteHold() bool {
	return o.Present && o.hasHoldAnnotations() && !o.Replacement.HoldMustStay && !o.hasTarget() && o.Replacement.replacesNothing()
}

func (o NodeGroup) hasHoldAnnotations() bool { return o.Held || o.Released }

func (r GroupReplacement) replacesNothing() bool { return r.Idle || r.Spec == 0 }

// mayBeContinued reports whether the rollout of a node group is one to the version of the target, or one that Windlass has started.
func (o NodeGroup) mayBeContinued() bool {
	if o.Replacement.Undoes != "" {
		return true
	}
	return o.HasVersion && (o.Replacement.ChangesVersion || o.Replacement.ChangesVariables)
}

// undoes reports whether a rollback may take the node group back from a version: a patch of its minor version, up to the one that it names.
func (o NodeGroup) undoes(v string) bool {
	patch := o.Replacement.Undoes
	return patch != "" && !version.Newer(v, patch) && !version.LaterMinor(v, o.Version)
}

// stuckAt returns when a new machine of the node group has been unusable for too long; zero if none is unusable.
func (s *clusterSnapshot) stuckAt(o NodeGroup) time.Time {
	if o.Replacement.StuckSince.IsZero() {
		return time.Time{}
	}
	return o.Replacement.StuckSince.Add(s.ProgressDeadline)
}
