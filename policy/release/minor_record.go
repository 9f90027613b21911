// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// A user cancels the upgrade to v1.36 between two workers. The cluster now looks like one whose new worker has joined with an old version,
// so its patch policy would upgrade the remaining ones. The Cluster therefore records the minor upgrade from its claim until its end
// (invariant "A minor upgrade has one policy").

// MinorUpgrade is the record of a minor upgrade in one cluster. The zero value means that there is none.
type MinorUpgrade struct {
	Version, Policy string
	Since           time.Time
	// CheckFailed means that only a successful upgrade or a user's acceptance finishes it.
	CheckFailed bool
	// Accepted replaces the other fields once a user has accepted or finished the cluster, while its ClusterUpgrade still says otherwise.
	Accepted bool
}

// keepsOut reports whether a policy has to leave the cluster alone.
func (m MinorUpgrade) keepsOut(s *State) bool {
	return m.Version != "" && m.Policy != s.Status.Name && !s.Policy.Sequential
}

// minorHistory has the record of a cluster together with its upgrades by all policies.
type minorHistory struct {
	cluster *Workload
	// record is the stored one, or else that which the upgrades imply. It is zero after a success.
	record MinorUpgrade
	// inProgress means that an upgrade is changing the cluster, which the inventory may not show yet.
	inProgress bool
}

func minorHistoryOf(w *Workload, all timeline) minorHistory {
	h := minorHistory{cluster: w}
	if w.MinorUpgrade.Version == "" && !slices.ContainsFunc(all.upgrades, func(u *Upgrade) bool { return u.RaisesMinor }) {
		return h
	}
	changes := all.changes(w.UID)
	record := w.MinorUpgrade
	if record.Version == "" { // An earlier release has started the upgrade, or a client has removed the annotation.
		started := policy.First(changes, func(u *Upgrade) bool { return u.RaisesMinor })
		if started == nil {
			return h
		}
		record = MinorUpgrade{Version: started.Version, Since: started.changedAt()}
	}
	finishes := func(u *Upgrade) bool {
		return u.succeeded() && !version.LaterMinor(record.Version, u.Version) && !u.EndedAt.Before(record.Since)
	}
	if slices.ContainsFunc(changes, finishes) {
		return h
	}
	continues := func(u *Upgrade) bool { return u.AllowsMinor && SameMinor(u.Version, record.Version) && !u.succeeded() }
	for _, u := range slices.Backward(policy.Filter(changes, continues)) {
		record.Version = u.Version
		record.Policy = u.Policy
		record.CheckFailed = record.CheckFailed || u.Reason == policy.ReasonCheckFailed || !u.FinalAt.IsZero()
		h.inProgress = !u.Settled && !u.Phase.Ended()
	}
	h.record = record
	return h
}

func (h minorHistory) hasMinor(v string) bool { return MinorNumber(v) >= MinorNumber(h.record.Version) }

// isUntouched reports whether no spec and no machine has the new minor version, as after a full revert or a withdrawn proposal.
func (h minorHistory) isUntouched() bool {
	return !slices.ContainsFunc(h.cluster.Groups, func(g NodeGroup) bool { return h.hasMinor(g.Version) || slices.ContainsFunc(g.Kubelets, h.hasMinor) })
}

func (h minorHistory) isFinishedByHand() bool {
	upgraded := policy.Every(h.cluster.Groups, func(g NodeGroup) bool {
		if g.Versionless {
			return h.hasMinor(g.Version)
		}
		return policy.Every(g.Kubelets, h.hasMinor)
	})
	return upgraded && h.cluster.Ready && !h.record.CheckFailed
}

// unfinished returns the record unless that has ended.
func (h minorHistory) unfinished() MinorUpgrade {
	switch {
	case h.record.Version == "", h.inProgress:
	case h.cluster.MinorUpgrade.Accepted, h.isUntouched(), h.isFinishedByHand():
		return MinorUpgrade{}
	}
	return h.record
}

// UnfinishedMinors returns the unfinished minor upgrades of the namespace, by the ID of their cluster.
func UnfinishedMinors(s *State) map[string]MinorUpgrade {
	var clusters []*Workload
	if s.InMinorUpgrade != nil {
		clusters = slices.Clone(s.InMinorUpgrade())
	}
	for _, u := range s.Fleet.Upgrades() {
		if u.RaisesMinor && !u.succeeded() && !u.changedAt().IsZero() && s.workloadOf(u) != nil {
			clusters = append(clusters, s.workloadOf(u))
		}
	}
	if len(clusters) == 0 {
		return nil
	}
	all, timelines := map[string]MinorUpgrade{}, s.timelines()
	for _, w := range clusters {
		if m := minorHistoryOf(w, timelines[w.ID]).unfinished(); m.Version != "" {
			all[w.ID] = m
		}
	}
	return all
}

// LeftToMinorUpgrade returns why the policy must not upgrade some clusters, by their ID.
func LeftToMinorUpgrade(s *State) map[string]string {
	messages := map[string]string{}
	for id, m := range UnfinishedMinors(s) {
		if m.keepsOut(s) {
			messages[id] = "policy " + m.Policy + " has not finished its minor upgrade to " + m.Version
		}
	}
	return messages
}

// NextMinorRecord returns what the Cluster should record now.
func NextMinorRecord(s *State, w *Workload) MinorUpgrade {
	h := minorHistoryOf(w, s.timeline(w.ID))
	switch {
	case h.record.Version == "": // An acceptance lets a patch policy upgrade the remaining workers.
		return MinorUpgrade{Accepted: w.MinorUpgrade.Accepted && w.MixesMinors()}
	case h.unfinished().Version != "":
		return h.record
	case w.Claimed, w.Held: // The first write or a commit may be on its way.
		return w.MinorUpgrade
	case h.isUntouched():
		return MinorUpgrade{}
	}
	// Without this, the next machine that is unready or joins with an old version would make the upgrade unfinished again.
	return MinorUpgrade{Accepted: true}
}

// MixesMinors reports whether a machine has an earlier minor version than another machine or a spec of its cluster.
func (w *Workload) MixesMinors() bool {
	oldest := OldestKubelet(w.Groups)
	isLater := func(v string) bool { return MinorNumber(v) > MinorNumber(oldest) }
	return oldest != "" && slices.ContainsFunc(w.Groups, func(g NodeGroup) bool { return isLater(g.Version) || slices.ContainsFunc(g.Kubelets, isLater) })
}

// leaveToOtherPolicies takes the clusters out of a plan that another policy has to finish.
func (s *State) leaveToOtherPolicies(in *plan.Input, r *Record) {
	unfinished, timelines := LeftToMinorUpgrade(s), s.timelines()
	busy := map[string]bool{}
	for i := range in.Candidates {
		c := &in.Candidates[i]
		if why := unfinished[c.ID]; why != "" {
			c.AtTarget = false
			c.Refusal = refusal(policy.ReasonMinorUpgradeUnfinished, "%s", why)
			busy[c.ID] = true
		}
		last := timelines[c.ID].lastStarted()
		if !s.isCounterpart(r, last) {
			continue
		}
		// A minor upgrade and a patch policy meet in this cluster. While one changes it, it seems to lack every release of the other.
		w := s.Fleet.Workload(c.ID)
		isChanging := w.Claimed || !last.Phase.Ended()
		if r.draft && isChanging && !version.Newer(r.Version, last.Version) {
			busy[c.ID] = true
		}
		if last.AllowsMinor && last.succeeded() { // Its checks and its soak are those of the minor upgrade.
			c.Unchecked = false
			c.AtTarget = c.AtTarget || s.isOnlyUnchecked(r, w, last)
		}
	}
	others := slices.DeleteFunc(slices.Clone(in.Candidates), func(c plan.Candidate) bool { return busy[c.ID] })
	hasPlan := r.Step && len(others) > 0 // Any other rollout reports why it omits the clusters.
	if r.draft || hasPlan {
		in.Candidates = others
	}
}

// isCounterpart reports whether an upgrade, which may be nil, is a patch of the minor version to which a rollout upgrades, or the reverse.
func (s *State) isCounterpart(r *Record, u *Upgrade) bool {
	return u != nil && u.Policy != s.Status.Name && SameMinor(u.Version, r.Version) && u.AllowsMinor != s.Policy.Sequential
}

// isOnlyUnchecked reports whether a cluster is no reason to start a patch rollout, because its minor upgrade has installed that release.
func (s *State) isOnlyUnchecked(r *Record, w *Workload, minor *Upgrade) bool {
	return r.draft && minor.Artifact == r.Target.artifact(w) && s.standing(w, r.Target) != Lacks
}
