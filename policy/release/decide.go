// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"fmt"
	"sync"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// In one reconcile, the canary may turn out to be broken while a catch-up of the same image is due. If the next rollout were chosen from
// the stored status, that catch-up would start. Decide therefore reviews the upgraded clusters first, and chooses the rollbacks and the
// next rollout with that result. This file also turns the chosen Proposal into a rollout, and plans it in advance to see whether any
// cluster needs it.

// Selection is the result of validating a policy, and of applying its selectors.
type Selection struct {
	// Candidates are its clusters. A policy with one version needs none, because its rollout reports on them.
	Candidates []plan.Candidate
	// Problem has a reason if the policy is not ready. It then starts no release.
	Problem policy.Waiting
}

// clustersOf returns the clusters that need a step. It omits those that are left to another policy.
func (selection Selection) clustersOf(s *State) (all []Cluster) {
	unfinished, upTo := LeftToMinorUpgrade(s), MinorNumber(s.Settings.UpTo)
	for i := range selection.Candidates {
		c := &selection.Candidates[i]
		minor := minorOf(c)
		outOfReach := s.Policy.OnlyMinorUpgrade && minor != upTo && minor != upTo-1
		if !outOfReach && unfinished[c.ID] == "" {
			all = append(all, Cluster{Path: c.Path, Minor: minor, Unsupported: c.Unsupported})
		}
	}
	return all
}

// Verdict is all that a policy does now. The caller stores the suspensions before it creates a rollout, which may replace a
// suspended artifact.
type Verdict struct {
	Staging   Staging
	Rollbacks []Rollback
	// Start is the rollout to create now, if any. Others may follow once it exists.
	Start *NewRollout
	// Yielding has each Outcome.Yielding.
	Yielding []string

	// Steps are the relevant ones of a policy with several versions, in ascending order. Ineligible describes the clusters that none
	// includes. Recheck is when the verdict changes without an event; zero if it does not.
	Steps      []StepStatus
	Ineligible []string
	Recheck    time.Time

	// Current is the rollout of a policy with one version if that has its target, and Behind what it leaves behind. Withheld is why
	// the catalog keeps one from starting.
	Current  *Record
	Behind   *Behind
	Withheld policy.Waiting
}

// NewRollout is a rollout that does not exist yet.
type NewRollout struct {
	Record *Record
	// Succession is set if it takes over from another one.
	Succession *Succession
}

// Succession is why a rollout takes over from another one.
type Succession struct {
	Supersedes, Reason string
	// First are the sorted paths of the clusters that are left unfinished.
	First []string
}

// Decide returns the incidents, the rollbacks and the next rollout of a policy. Each part sees the incidents of the first.
func (s *State) Decide(selection Selection, now time.Time) Verdict {
	staging := s.ReviewStaging(now)
	reviewed := s.with(staging)
	v := reviewed.NextRollout(selection, now)
	v.Staging = staging
	v.Rollbacks = reviewed.DueRollbacks()
	return v
}

// NextRollout decides which rollout the policy creates now, and why its steps wait. It takes the suspensions as they are, and returns no
// rollbacks.
func (s *State) NextRollout(selection Selection, now time.Time) (v Verdict) {
	if selection.Problem.Reason != "" {
		return v
	}
	p := s.Policy
	recent := sync.OnceValue(func() recentUpgrades { return s.recentUpgrades(now) })
	p.Preview = func(proposal Proposal) Preview { return s.preview(proposal, recent()) }
	if p.OneVersion {
		p.Steps = make([]Step, 1)
		p.Steps[0], v.Current, v.Withheld = s.onlyStep()
		p.Steps[0].Inherited = s.inheritedOffer(&p.Steps[0], now)
		v.Withheld = cmp.Or(v.Withheld, p.Steps[0].Inherited.Waiting)
		v.Behind = s.leftBehind(v.Current)
		d := Next(p, now)
		v.Start = s.proposed(d.Start)
		v.Yielding = d.yielding()
		return v
	}

	p.InventoryLags = recent().inventoryLags()
	p.Clusters = selection.clustersOf(s)
	var statuses []StepStatus
	for _, minor := range s.minors(p.Clusters) {
		status := s.lastOfMinor(minor)
		step := s.step(status, now)
		status.Withdrawn = step.Withdrawn.Version
		status.AfterClock = s.applyAfterTimeout(&step, now)
		step.Inherited = s.inheritedOffer(&step, now)
		statuses = append(statuses, status)
		p.Steps = append(p.Steps, step)
	}
	d := Next(p, now)
	v = Verdict{Start: s.proposed(d.Start), Yielding: d.yielding(), Ineligible: d.Ineligible, Recheck: policy.Earlier(d.Recheck, s.nextFreezeChange(now))}
	v.Recheck = policy.Earlier(v.Recheck, recent().expiry())
	for i, outcome := range d.Steps {
		if outcome.Relevant {
			statuses[i].Outcome = outcome
			v.Steps = append(v.Steps, statuses[i])
		}
	}
	return v
}

// proposed returns the rollout for a proposal, or nil without one.
func (s *State) proposed(p *Proposal) *NewRollout {
	if p == nil {
		return nil
	}
	target := s.targetOf(&plan.Release{Version: p.Version, Retained: p.Retained})
	next := &NewRollout{Record: s.newRecord(target)}
	switch p.Action {
	case Start:
	case Repeat:
		next = s.repeated(s.rollout(p.Previous))
	case Supersede:
		next.Succession = s.Succession(s.rollout(p.Previous))
	case Finish:
		next.Record.Finishes = true
		next.Succession = &Succession{
			Supersedes: p.Previous, First: policy.Distinct(s.clustersToFinish()[p.Version]),
			Reason: "Cluster API accepts no newer version for a cluster that has not finished " + p.Version,
		}
	case Resume:
		next.Record.Resumes = true
		next.Succession = &Succession{First: s.clustersToResume(target), Reason: "a lost hub has left an upgrade to " + p.Version + " broken"}
	case CatchUp:
		next.Record.Target = s.rollout(p.Previous).Target
		next.Record.Behind = true
	}
	next.Record.Number = s.NextNumber()
	if next.Succession != nil {
		next.Record.First = next.Succession.First
	}
	return next
}

// Succession returns how a newer release supersedes a rollout; nil if it must wait for that. Plans stay fixed, and the new one passes
// all gates from the start.
func (s *State) Succession(r *Record) *Succession {
	if r == nil {
		return nil
	}
	why := s.Policy.WhyStopped(r.Rollout)
	if why == "" {
		return nil
	}
	return &Succession{Supersedes: r.Name, Reason: fmt.Sprintf("rollout %s %s", r.Name, why), First: s.pathsIn(r, r.leavesUnfinished)}
}

// pathsIn returns the sorted paths of some clusters of a rollout.
func (s *State) pathsIn(r *Record, matches func(*Upgrade) bool) (paths []string) {
	for _, u := range policy.Filter(s.upgradesOf(r), matches) {
		paths = append(paths, u.Path)
	}
	return policy.Distinct(paths)
}

// leavesUnfinished reports whether a cluster has failed, is partially upgraded, or has not finished its trial.
func (r *Record) leavesUnfinished(u *Upgrade) bool {
	switch artifact := r.artifactOf(u); {
	case u.Skip, u.RolledBackBy != "", u.Ineligible != "", u.Phase == policy.Removed:
		return false
	case u.succeeded():
		return artifact.Cluster == u.Path && artifact.Evidence != policy.EvidencePassed
	}
	return u.failed() || u.Repair || u.Written
}

// preview implements Policy.Preview.
func (s *State) preview(proposal Proposal, recent recentUpgrades) Preview {
	r := s.proposed(&proposal).Record
	in := s.draftInput(*r)
	recent.applyTo(&in, r)
	planned, err := plan.Make(in)
	return Preview{
		Upgrades:    planned.Patch + planned.Minor,
		RaisesMinor: planned.Minor > 0,
		AtTarget:    len(planned.AtTarget) > 0 && planned.CheckUseful() == nil,
		Unplannable: err != nil && len(in.Candidates) > 0,
		Ineligible:  planned.Ineligible,
	}
}
