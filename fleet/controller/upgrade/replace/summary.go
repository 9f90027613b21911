// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"maps"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// summarize verifies a group from its provider's status.
func (g group) summarize(written bool) *cluster.Summary {
	want := g.upgrade.Subject(g.NodeGroup, g.planned).Expected()
	s := &cluster.Summary{Versions: slices.Sorted(maps.Keys(g.Summary.Versions)), OutsideTopology: g.upgrade.State.Cluster.Pool(g.Meta).Name == ""}
	for runs, n := range g.Summary.Versions {
		if g.Runs(runs, want) {
			s.Verified += int(n)
		}
	}
	if g.UnreadNodes() > 0 { // the end of an outage is no progress
		s.Verified = max(s.Verified, int(g.upgrade.Progress(g.observed).Done))
	}
	switch contradiction := g.contradiction(); {
	case !written || !g.observed.HasVersion:
		s.Verified, s.Verdict = 0, pending(g.ID()+" does not have the target in its spec yet")
	case contradiction != "":
		s.Verdict = pending(contradiction)
	case g.predatesTemplate(g.Summary.Oldest):
		s.Verdict = pending(g.ID() + " has a machine of its previous template")
	default:
		s.Verdict = method.Verdict(g.Health)
	}
	if s.Verified = min(s.Verified, g.observed.Replicas); !s.Verdict.Good() {
		s.Verified = max(0, min(s.Verified, g.observed.Replicas-1))
	}
	return s
}

// contradiction returns the management cluster's evidence against the target of the group, or an empty string.
func (g group) contradiction() string {
	return evidence.Contradiction(evidence.Collect(g.upgrade.Subject(g.NodeGroup, g.planned), nil))
}

func pending(message string) cluster.Verdict {
	return cluster.Verdict{Status: cluster.False, Message: message}
}

// upgradedByProvider reports whether a hosted control plane has moved past the target by itself, as with a release channel. GKE would
// take the target for a downgrade.
func (g group) upgradedByProvider() bool {
	for runs := range g.upgrade.State.Kubelets(g.NodeGroup) {
		if g.Hosted() && version.Fits(runs, g.observed.Version) && version.Newer(runs, g.observed.Version) {
			return true
		}
	}
	return false
}

// statusBlocker describes a group that is not verified for another reason than one of its machines.
func statusBlocker(g group) cluster.Blocker {
	b := cluster.Blocker{Advice: "Check the conditions of " + g.ID() + " and the log of its provider", Routine: true}
	switch {
	case g.Summary == nil && verified(g.observed):
		b.Cause = g.contradiction()
	case g.Summary == nil || g.observed.Summary.Verdict.Good():
	case g.Problem.Failure:
		b.Cause, b.Routine, b.ActionRequired = "the provider cannot upgrade "+g.ID()+": "+oneLine(g.Problem.Message), false, true
		b.Advice = "Fix that cause, or set target.version to a version that the provider offers"
	default:
		b.Cause = g.observed.Summary.Verdict.Message
	}
	if b.Cause == "" {
		return cluster.Blocker{}
	}
	return g.withAdvice(b)
}

// withAdvice adapts a blocker to the kind of the group.
func (g group) withAdvice(b cluster.Blocker) cluster.Blocker {
	switch {
	case g.UnreadNodes() > 0:
		b.Advice = "Check that the hub can read the workload cluster, and that the Nodes in status.nodeRefs of the pool exist"
	case g.GVK.Kind == capi.MachinePoolKind:
		b.Advice = "Check its infrastructure object: its node image must follow the version, and it must replace outdated instances"
	case !g.Problem.Failure && text.Unrepeated(b.Cause, g.Problem.Message) != "":
		b.Cause += "; " + g.Problem.Message
	case g.Hosted() && b.Routine && g.upgrade.State.Provider().LimitedVersions:
		b.Advice = "Check that the provider offers this version; the conditions and events of " + g.ID() + " have details"
	}
	return b
}

// hasNoTemplate is true for MachinePools and most hosted control planes.
func (g group) hasNoTemplate() bool { return g.Summary != nil && g.Template.Name == "" }

// mayRollOutUnseen reports whether a pool has got the target, and its Nodes cannot be read.
func (g group) mayRollOutUnseen() bool { return g.UnreadNodes() > 0 && g.observed.Write.Started() }
