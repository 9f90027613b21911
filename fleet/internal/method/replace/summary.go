// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"fmt"
	"maps"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/internal/method"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// summarize verifies a group by what its provider reports.
func (g group) summarize(written bool) *cluster.Summary {
	want := g.expectedVersion()
	s := &cluster.Summary{Versions: slices.Sorted(maps.Keys(g.Summary.Versions))}
	var behind string
	for _, runs := range s.Versions {
		switch n := int(g.Summary.Versions[runs]); {
		case g.Runs(runs, want):
			s.Verified += n
		case g.ControlPlane:
			behind = fmt.Sprintf("%s reports version %q, expected %s", g.ID(), runs, want)
		case behind == "":
			behind = fmt.Sprintf("%s has %s with kubelet %q, expected %s", g.ID(), text.Count(n, "node"), runs, want)
		}
	}
	switch {
	case !written || !g.observed.HasVersion:
		s.Verified, s.Verdict = 0, pending(g.ID()+" does not have the target in its spec yet")
	case behind != "":
		s.Verdict = pending(behind)
	case g.Summary.Busy != "":
		s.Verdict = pending(g.ID() + ": " + g.Summary.Busy)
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

// expectedVersion is the version that the nodes must reach. A pool keeps a newer version in its spec, and is replaced until it has that.
func (g group) expectedVersion() string {
	switch want := g.observed.Version; {
	case g.ControlPlane && g.upgrade.State.Provider().ChoosesPatch:
		return version.MinorOf(want)
	case !g.ControlPlane && version.Newer(g.Version, want):
		return g.Version
	default:
		return want
	}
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

// summaryBlocker describes a group that is not verified.
func summaryBlocker(g group) cluster.Blocker {
	if g.Summary == nil || g.observed.Summary.Verdict.Good() {
		return cluster.Blocker{}
	}
	advice := "Check the conditions of " + g.ID() + " and the log of its provider"
	if g.GVK.Kind == capi.MachinePoolKind {
		advice = "Check its infrastructure object: its node image must follow the version, and it must replace outdated instances"
	}
	return cluster.Blocker{Cause: g.observed.Summary.Verdict.Message, Advice: advice, Routine: true}
}
