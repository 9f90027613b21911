// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// The guard checks the current versions of a cluster for both methods (invariant "Version safety"). Other policies and the
// cluster owner may have changed them since planning. A downgrade ends the upgrade, because waiting cannot resolve it.
// Version skew causes a wait.

// Guard returns why a node group must not get its target now, or "" if it may. Next applies the same rules. A caller that
// has decided on cached objects calls Guard with live ones immediately before the write.
func (o Observation) Guard(id string, now time.Time) string {
	var s clusterSnapshot
	s.load(&o, now)
	next, found := find(s.planned, func(o NodeGroup) bool { return o.ID() == id })
	if !found {
		return id + " is no longer part of the upgrade"
	}
	if first := s.planned[0]; next.Replacement.Queued && first.Role == ControlPlane && first.Replacement.RollsOut {
		return first.ID() + " has machines to replace first"
	}
	end, _ := s.wouldDowngrade()
	return cmp.Or(s.deletedOrPaused().Message, end.Message, s.skewOf(next).Message, s.Obstacle, s.Refused, s.Replacement.Stuck.Cause, s.Replacement.UndoWaits)
}

func (s *clusterSnapshot) knownObstacle() policy.Waiting {
	if s.Obstacle == "" {
		return policy.Waiting{}
	}
	return policy.Waiting{Reason: policy.ReasonKnownObstacle, Message: s.Obstacle}
}

// wouldDowngrade returns the final step of an upgrade that would downgrade a node group.
func (s *clusterSnapshot) wouldDowngrade() (Step, bool) {
	for _, o := range s.planned {
		if newer := s.newerThanTarget(o); newer != "" && s.awaitsWrite(o) {
			return Step{
				Phase: policy.Ineligible, Reason: policy.ReasonDowngrade,
				Message: fmt.Sprintf("%s, which is newer than the target %s; nothing is downgraded", newer, o.Version),
			}, true
		}
	}
	return Step{}, false
}

func (s *clusterSnapshot) awaitsWrite(o NodeGroup) bool {
	return o.Present && !o.done() && s.rules().awaitsWrite(s, o)
}

// newerThanTarget describes the part of a node group that its target would downgrade; empty if there is none.
func (s *clusterSnapshot) newerThanTarget(o NodeGroup) string {
	if o.Version == "" {
		return ""
	}
	newer := func(current string) bool {
		return version.LaterMinor(current, o.Version) || !o.AnyPatch && version.Downgrades(current, o.Version)
	}
	for _, m := range o.Machines {
		if newer(m.Kubelet) && !s.rules().mayReplaceNewer(s, o, m) {
			return fmt.Sprintf("machine %s runs %s", m.Name, m.Kubelet)
		}
	}
	if runs, found := find(cmp.Or(o.Summary, &Summary{}).Versions, newer); found {
		return fmt.Sprintf("%s runs %s", o.ID(), runs)
	}
	if spec, found := find(o.SpecVersions, func(v string) bool { return newer(v) && !o.undoes(v) }); found {
		return fmt.Sprintf("%s has version %s", o.ID(), spec)
	}
	return ""
}

// versionSkew is the wait of a cluster whose next node group would skip a minor version, or get too far from the others.
func (s *clusterSnapshot) versionSkew() policy.Waiting {
	next, _ := s.planned.next()
	w := s.skewOf(next)
	w.RequiresAction = w.Reason == policy.ReasonSkewTooWide && s.Phase == policy.Deferred
	return w
}

func (s *clusterSnapshot) skewOf(next NodeGroup) policy.Waiting {
	if next.Version == "" { // Avoid the cost of the error.
		return policy.Waiting{}
	}
	target, err := version.Parse(next.Version)
	switch {
	case err != nil:
		return policy.Waiting{} // No machine can be verified against an invalid version.
	case next.Role == ControlPlane:
		return cmp.Or(skipsMinor(next, target, s.OtherKubelets[ControlPlane]), leavesWorkersBehind(target, s.versionsOf(Workers)))
	}
	return passesControlPlane(next, target, s.versionsOf(ControlPlane))
}

// skipsMinor is the wait of a control plane that is more than one minor version behind its target. others are the versions of its API
// servers.
func skipsMinor(o NodeGroup, target version.Version, others []string) policy.Waiting {
	for _, text := range append(o.versions(), others...) {
		if v, err := version.Parse(text); err == nil && target.Minors(v) > 1 {
			return waiting(policy.ReasonSkewTooWide, "%s is at %s: a control plane is upgraded to %s one minor version at a time", o.ID(), v, target)
		}
	}
	return policy.Waiting{}
}

func leavesWorkersBehind(target version.Version, workers []string) policy.Waiting {
	for _, text := range workers {
		if v, err := version.Parse(text); err == nil && target.Minors(v) > version.MaxWorkerLag {
			return waiting(policy.ReasonSkewTooWide,
				"workers at %s would be more than %d minor versions older than a control plane at %s", v, version.MaxWorkerLag, target)
		}
	}
	return policy.Waiting{}
}

// passesControlPlane is the wait of workers whose control plane is older than their target, or of an unknown version.
func passesControlPlane(workers NodeGroup, target version.Version, controlPlane []string) policy.Waiting {
	for _, text := range controlPlane {
		if v, err := version.Parse(text); err != nil || target.Minors(v) > 0 {
			return waiting(policy.ReasonControlPlaneBehind, "%s at %s would be newer than the control plane, which runs %q",
				workers.ID(), target, text)
		}
	}
	return policy.Waiting{}
}

// versionsOf returns the versions of all nodes of a role, including those that are not upgraded.
func (s *clusterSnapshot) versionsOf(role Role) []string {
	versions := slices.Clone(s.OtherKubelets[role])
	for _, o := range s.all {
		if o.Role == role {
			versions = append(versions, o.versions()...)
		}
	}
	return versions
}

// versions returns the versions that a node group runs and that its new machines would get.
func (o NodeGroup) versions() []string {
	var versions []string
	for _, m := range o.Machines {
		versions = append(versions, m.Kubelet)
	}
	return slices.Concat(versions, cmp.Or(o.Summary, &Summary{}).Versions, o.SpecVersions)
}
