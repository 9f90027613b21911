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

// halt is the state of a rollout that stops now, with why and how much was not started.
func (s *snapshot) halt(reason, format string, args ...any) *state {
	message := fmt.Sprintf(format, args...)
	switch {
	case s.notStarted == 1:
		message += "; 1 other cluster was not started"
	case s.notStarted > 1:
		message += fmt.Sprintf("; %d other clusters were not started", s.notStarted)
	}
	return &state{PhaseHalted, reason, message}
}

// maxError is how much of a foreign error a halt repeats, in characters.
const maxError = 400

// howItFailed says which machine of a failed cluster failed, and why.
func (c *Cluster) howItFailed() string {
	text := []rune(cmp.Or(c.Message, c.lastError()))
	if len(text) > maxError {
		return string(text[:maxError-1]) + "…"
	}
	return string(text)
}

// canary: the cluster was planned as a canary.
func (f *Fleet) canary(c *Cluster) bool {
	return c.Wave >= 0 && c.Wave < len(f.Waves) && f.Waves[c.Wave].Canary
}

// canaryLost halts when a canary has failed, turned out ineligible or no longer exists (law 7).
func canaryLost(s *snapshot) *state {
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if !c.lost() || !s.canary(c) || s.forgiven(c) {
			continue
		}
		if c.Phase == Removed {
			return s.halt(ReasonCanaryRemoved, "canary %s no longer exists", c.Path)
		}
		if c.Phase == Ineligible {
			return s.halt(ReasonCanaryFailed, "canary %s is no longer eligible: %s", c.Path, c.howItFailed())
		}
		return s.halt(ReasonCanaryFailed, "canary %s failed: %s", c.Path, c.howItFailed())
	}
	return nil
}

// overBudget halts when more clusters of a wave have failed than maxFailures allows (law 6).
func overBudget(s *snapshot) *state {
	for i := range s.waves {
		w := &s.waves[i]
		if !w.overBudget() {
			continue
		}
		last := ""
		failed := w.paths(func(c *Cluster) bool {
			if c.Phase == Failed {
				last = c.howItFailed()
			}
			return c.Phase == Failed
		})
		return s.halt(ReasonFailureBudgetExceeded, "wave %s: %d failed, and maxFailures is %d: %s; last error: %s", w.Name,
			w.failed, w.MaxFailures, failed, last)
	}
	return nil
}

// nothingProven halts when the current wave has ended without a success (law 15). Deferred clusters are waited for (see
// allDeferred).
func nothingProven(s *snapshot) *state {
	w := s.wave()
	if w == nil || w.isCatchUp || !w.ended(s.hours) {
		return nil
	}
	if w.clusters == 0 || w.proven+w.deferred+w.pending > 0 {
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

// targetMoved halts when a cluster ended on a version that no canary proved for its architecture: the channel holds
// another version than before (law 7).
func targetMoved(s *snapshot) *state {
	if !s.HasCanaries || !s.OnMovedHalt {
		return nil
	}
	// Canaries without Machines report no architecture. The version of a replacement is exact without them.
	compare := len(s.proven) > 0 || !s.Method.Traits().WritesVersion
	first := map[string]*Cluster{} // canary that has succeeded, by architecture
	var architectures []string
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if !s.proves(c) || s.forgiven(c) {
			continue
		}
		architectures = slices.AppendSeq(architectures[:0], maps.Keys(c.Versions))
		slices.Sort(architectures)
		for _, architecture := range architectures {
			moved := ""
			switch other := first[architecture]; {
			case s.canary(c) && other == nil:
				first[architecture] = c
			case s.canary(c):
				moved = unlikeCanary(c, architecture, other)
			case compare:
				moved = unlikeProven(c, architecture, s.proven[architecture])
			}
			if moved != "" {
				return s.halt(ReasonTargetMoved, "%s", moved)
			}
		}
	}
	return nil
}

// unlikeCanary says that two canaries reached different versions; empty: the same.
func unlikeCanary(c *Cluster, architecture string, other *Cluster) string {
	if version.Same(other.Versions[architecture], c.Versions[architecture]) {
		return ""
	}
	return fmt.Sprintf("canaries ended on different versions on %s: %s on %s, %s on %s", architecture, other.Path,
		other.Versions[architecture], c.Path, c.Versions[architecture])
}

// unlikeProven says that a cluster reached another version than the canaries proved; empty: the same.
func unlikeProven(c *Cluster, architecture, proven string) string {
	reached := c.Versions[architecture]
	switch {
	case proven == "":
		return fmt.Sprintf("%s ended on %s on %s, and no canary verified a version for that", c.Path, reached, architecture)
	case !version.Same(proven, reached):
		return fmt.Sprintf("%s ended on %s on %s, and the canaries verified %s", c.Path, reached, architecture, proven)
	}
	return ""
}

// provenVersions are the newest versions that the canaries reached, per architecture, once all canaries have succeeded
// and the current wave is a later one. After a person continued the rollout that includes what any cluster had reached
// until then. What is stored stays for architectures that no upgraded canary has.
func (f *Fleet) provenVersions(current int) map[string]string {
	proven, reached := maps.Clone(f.Proven), map[string]string{}
	for i := range f.Clusters {
		c := &f.Clusters[i]
		if !f.proves(c) || !f.forgiven(c) && (!f.canary(c) || c.Wave >= current) {
			continue
		}
		for architecture, kubelet := range c.Versions {
			if kubelet != reached[architecture] && version.Newer(kubelet, reached[architecture]) {
				reached[architecture] = kubelet
			}
		}
	}
	if proven == nil && len(reached) > 0 {
		return reached
	}
	maps.Copy(proven, reached)
	return proven
}
