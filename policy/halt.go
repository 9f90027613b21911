// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/windlass-dev/windlass/policy/version"
)

// A rollout halts if continuing would spread a release that has failed, or that nothing has tested. The second case needs no failure.
// Suppose that another client has upgraded the only canary before its turn: the wave ends, but the hub has not seen its own upgrade work
// anywhere (nothingVerified). Or the canary ends on v1.35.6, and a later cluster gets v1.35.7 from the same snap channel (targetMoved).
// This file has those rules and the ones for failures. phase.go has their order.

// halt returns a Halted state, and appends the number of clusters that have not started to its message.
func (s *rolloutSnapshot) halt(reason, format string, args ...any) *state {
	message := fmt.Sprintf(format, args...)
	switch {
	case s.notStarted == 1:
		message += "; 1 other cluster was not started"
	case s.notStarted > 1:
		message += fmt.Sprintf("; %d other clusters were not started", s.notStarted)
	}
	return &state{PhaseHalted, reason, message}
}

// maxErrorLength limits how many characters of an external error a halt message quotes.
const maxErrorLength = 400

// failureMessage returns the fault of a failed cluster without the advice that follows it, or else its truncated error.
func (c *Cluster) failureMessage() string {
	if c.Message != "" {
		return cmp.Or(c.Fault, c.Message)
	}
	quoted := []rune(c.lastError())
	if len(quoted) > maxErrorLength {
		return string(quoted[:maxErrorLength-1]) + "…"
	}
	return string(quoted)
}

// isCanary reports whether the cluster was planned as a canary.
func (f *Fleet) isCanary(c *Cluster) bool {
	return c.Wave >= 0 && c.Wave < len(f.Waves) && f.Waves[c.Wave].Canary
}

// canaryUnsuccessful halts the rollout if a canary has failed, became ineligible or no longer exists
// (invariant "Canaries go first").
func canaryUnsuccessful(s *rolloutSnapshot) *state {
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if !c.unsuccessful() || !s.isCanary(c) || s.endedBeforeResume(c) || s.isPassedOver(c) {
			continue
		}
		// The rollout has continued without this canary, so its failure counts like that of any other cluster.
		if s.assignment.wave[i] == s.catchUp && s.isTolerated(c) {
			continue
		}
		if c.Unselected {
			return s.halt(ReasonCanaryRemoved, "the policy no longer selects canary %s", c.Path)
		}
		if c.Phase == Removed {
			return s.halt(ReasonCanaryRemoved, "canary %s no longer exists", c.Path)
		}
		if c.Phase == Ineligible {
			return s.halt(ReasonCanaryFailed, "canary %s is no longer eligible: %s", c.Path, cmp.Or(c.Message, c.failureMessage()))
		}
		return s.halt(ReasonCanaryFailed, "canary %s failed: %s", c.Path, c.failureMessage())
	}
	return nil
}

// overBudget halts the rollout if the failures of a wave exceed maxFailures (invariant "Failure budget").
func overBudget(s *rolloutSnapshot) *state {
	for i := range s.waves {
		w := &s.waves[i]
		if !w.overBudget() {
			continue
		}
		last := ""
		failed := w.paths(func(c *Cluster) bool {
			if c.Phase == Failed {
				last = c.failureMessage()
			}
			return c.Phase == Failed
		})
		return s.halt(ReasonFailureBudgetExceeded, "%s failed in wave %s, whose maxFailures is %d: %s", failed, w.Name, w.MaxFailures, last)
	}
	return nil
}

// nothingVerified halts the rollout if the current wave has ended without a success (invariant "Fixed membership"). A wave
// with deferred clusters waits instead (see allDeferred).
func nothingVerified(s *rolloutSnapshot) *state {
	w := s.wave()
	if w == nil || w.isCatchUp || !w.ended(s.schedules) {
		return nil
	}
	if w.clusters == 0 || w.verified+w.deferred+w.pending > 0 {
		return nil
	}
	if _, soaks := awaitsSoak(s, w); soaks && s.passed(w) { // It is complete once the soak of an earlier wave has ended.
		return nil
	}
	if w.succeeded > 0 {
		return s.halt(ReasonNothingProven, "wave %s ended, and this rollout has upgraded none of its clusters: another client upgraded "+
			"%s. Resume to accept that as evidence for the others", w.Name,
			w.paths(func(c *Cluster) bool { return c.Phase == Succeeded }))
	}
	return s.halt(ReasonNothingProven, "wave %s ended without a success: %d failed, %d skipped, removed or ineligible", w.Name,
		w.failed, w.skipped+w.gone)
}

// targetMoved halts the rollout if a cluster reached a version that no canary verified, which means that the channel has moved
// (invariant "Canaries go first"). A version that is written to the node groups cannot move, and neither can a snap revision.
func targetMoved(s *rolloutSnapshot) *state {
	if !s.HasCanaries || !s.OnMovedHalt || s.Method.Traits().WritesVersion {
		return nil
	}
	// first holds the first successful canary of each architecture.
	first := map[string]*Cluster{}
	var architectures []string
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if !s.showsTarget(c) || s.endedBeforeResume(c) || c.ByRevision {
			continue
		}
		architectures = slices.AppendSeq(architectures[:0], maps.Keys(c.Versions))
		slices.Sort(architectures)
		for _, architecture := range architectures {
			moved := ""
			switch other := first[architecture]; {
			case s.isCanary(c) && other == nil:
				first[architecture] = c
			case s.isCanary(c):
				moved = canaryVersionMismatch(c, architecture, other)
			default:
				moved = verifiedVersionMismatch(c, architecture, s.verified)
			}
			if moved != "" {
				return s.halt(ReasonTargetMoved, "%s", moved)
			}
		}
	}
	return nil
}

// canaryVersionMismatch returns a message if two canaries reached different versions.
func canaryVersionMismatch(c *Cluster, architecture string, other *Cluster) string {
	if version.Same(other.Versions[architecture], c.Versions[architecture]) {
		return ""
	}
	return fmt.Sprintf("canaries ended on different versions on %s: %s on %s, %s on %s", architecture, other.Path,
		other.Versions[architecture], c.Path, c.Versions[architecture])
}

// verifiedVersionMismatch returns a message if a cluster reached a version that is not verified. On an architecture that no canary
// has, the channel has not moved as long as it installs a version that is verified on another one.
func verifiedVersionMismatch(c *Cluster, architecture string, verified map[string]string) string {
	reached := c.Versions[architecture]
	if own := verified[architecture]; own != "" {
		if version.Same(own, reached) {
			return ""
		}
		return fmt.Sprintf("%s ended on %s on %s, and the verified version is %s", c.Path, reached, architecture, own)
	}
	for _, other := range verified {
		if version.Same(other, reached) {
			return ""
		}
	}
	return fmt.Sprintf("%s ended on %s on %s, and no canary verified that version", c.Path, reached, architecture)
}
