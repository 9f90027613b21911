// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// A rollout has installed ami-a, and a pipeline then changes the values of that version in the catalog. If any change counted, a new
// image for another region would start a cancelled rollout again. If none did, a restart or a catch-up would install an image that was
// replaced because it is bad.
//
// This file therefore tells three cases apart. The change concerns no cluster of the policy; or the replaced values stay installable
// (outpaced.go); or they are recalled.

// retained returns the replaced values of a target's version, the newest first. Only a policy that follows the catalog uses them.
// They expire when the catalog is next reconciled, so that all readers agree without a clock.
func (s *State) retained(t Target) (all []Edition) {
	if !s.Catalog.Exists || !s.follows() {
		return nil
	}
	all = policy.Filter(t.Resolver.History(), func(e Edition) bool { return !e.ReplacedAt.IsZero() })
	slices.Reverse(all)
	return all
}

func indexOfValues(editions []Edition, fingerprint string) int {
	return slices.IndexFunc(editions, func(e Edition) bool { return e.Target.Fingerprint == fingerprint })
}

// retains reports whether a target has replaced values that the policy may still install.
func (s *State) retains(t Target) bool {
	return indexOfValues(pace{s}.installable(t), t.Fingerprint) >= 0
}

// newRecord returns a rollout that does not exist.
func (s *State) newRecord(t Target) *Record {
	return &Record{Version: t.Version, Target: t, Step: !s.Policy.OneVersion}
}

// MissingValues returns the names of the values that a version lacks for the clusters of the policy, and the resulting wait.
func (s *State) MissingValues(v string) ([]string, policy.Waiting) {
	if !s.Settings.UsesValues {
		return nil, policy.Waiting{}
	}
	return s.inputFor(s.Target(v)).MissingValues()
}

// ValuesChanged reports whether the catalog now gives a cluster of the policy other values than the target of a rollout does. Entries
// for other clusters do not count, so that they start no cancelled rollout again.
func (s *State) ValuesChanged(last Target) bool {
	current := last.Resolver.Current()
	if current.Fingerprint == last.Fingerprint {
		return false
	}
	if last.Revisions == nil && current.wasTriedIn(s.releases()) {
		return false
	}
	return slices.ContainsFunc(s.inputFor(s.Target(last.Version)).Candidates, func(c plan.Candidate) bool {
		w := s.Fleet.Workload(c.ID)
		if current.Revisions != nil {
			return last.artifact(w) != current.artifact(w)
		}
		return last.Resolver.Changes(w) != current.Resolver.Changes(w)
	})
}

// wasTriedIn reports whether the last of some rollouts of its version is incomplete, has no revisions, and got those of the target from
// its channel. Its policy has come to follow revisions without an edit, which must not start a cancelled or halted release again.
func (t Target) wasTriedIn(newestFirst []*Record) bool {
	if !t.RevisionsByDefault || t.Revisions == nil {
		return false
	}
	r := policy.First(newestFirst, func(r *Record) bool { return r.Version == t.Version })
	if r == nil || r.Target.Revisions != nil || r.completed() {
		return false
	}
	history := t.Resolver.History()
	return len(history) > 0 && !history[len(history)-1].Since.After(r.CreatedAt)
}

// ValuesRecalled reports whether the catalog has replaced the values of a rollout, and the policy no longer installs them.
func (s *State) ValuesRecalled(last Target) bool { return !s.retains(last) && s.ValuesChanged(last) }

// RestartTarget returns the target with which a rollout is restarted. A restart neither installs recalled values nor lets new ones
// skip minAge and after. It adopts changes for other clusters, which is how a user accepts those for the policies that follow this one.
func (s *State) RestartTarget(last Target) (target Target, allowed bool) {
	if s.ValuesChanged(last) {
		return last, s.retains(last)
	}
	current := last.Resolver.Current()
	if s.After != nil && !isAmong(s.After.Verified, current) {
		return last, true
	}
	return current, true
}

// hasLaterImage returns a function that reports whether a cluster has values that were published after those of a target, as a new
// cluster does. Only publishing an earlier image again installs it.
func (s *State) hasLaterImage(own Target) func(plan.Candidate) bool {
	later := s.laterReleases(own)
	if len(later) == 0 || own.Revisions != nil {
		return func(plan.Candidate) bool { return false }
	}
	return func(c plan.Candidate) bool {
		w := s.Fleet.Workload(c.ID)
		if c.AtTarget || !w.hasVersion(own.Version) {
			return false
		}
		text := w.ImageText() // Searching it is much faster than Installed.
		mentioned := func(pair string) bool {
			_, value, _ := strings.Cut(pair, "=")
			mayHave := strings.Contains(text, value) || strings.Contains(text, "(hidden ")
			return mayHave && !slices.Contains(own.Pairs, pair)
		}
		has := func(t Target) bool { return slices.ContainsFunc(t.Pairs, mentioned) && t.Resolver.Installed(w) }
		return slices.ContainsFunc(later, has) && !own.Resolver.Installed(w)
	}
}

// laterReleases returns the unblocked releases of a target's version that have replaced its retained values.
func (s *State) laterReleases(own Target) []Target {
	retained := s.retained(own)
	at := indexOfValues(retained, own.Fingerprint)
	if at < 0 {
		return nil
	}
	later := []Target{own.Resolver.Current()}
	if later[0].Fingerprint == own.Fingerprint {
		return nil
	}
	for _, e := range retained[:at] {
		later = append(later, e.Target)
	}
	return slices.DeleteFunc(later, func(t Target) bool { return s.Catalog.blockedValue(t.Version, t.Pairs) != "" })
}
