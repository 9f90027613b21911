// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// A policy has clusters on v1.34 and v1.35, so it has two steps. Each has a last rollout, and perhaps a release that could follow it,
// which is called its offer. Next finds the offer of each step, applies rules.go to it, and lets order.go choose the one rollout that is
// created now.

// inventoryPoll is how often a decision is repeated while the inventory lags.
const inventoryPoll = 2 * time.Second

// Decision is what a policy does next.
type Decision struct {
	// Start is the rollout to create now, if any. Others may follow once it exists.
	Start *Proposal
	// Steps has an outcome for each of Policy.Steps.
	Steps []Outcome
	// Ineligible describes the clusters that no step includes.
	Ineligible []string
	// Recheck is when the decision changes without an event; zero if it does not.
	Recheck time.Time
}

// Action is the kind of rollout that a step starts.
type Action string

// These are the actions. A step without one waits.
const (
	// Start rolls out a release.
	Start Action = "Start"
	// Supersede rolls out a release in place of a rollout that cannot continue.
	Supersede Action = "Supersede"
	// CatchUp repeats the target of the last rollout for the clusters that are behind.
	CatchUp Action = "CatchUp"
	// Finish rolls out an earlier version to the clusters that can get no other before they have finished it.
	Finish Action = "Finish"
	// Repeat continues the release of the last rollout, after a failure has lapsed.
	Repeat Action = "Repeat"
	// Resume continues a release only in the clusters that a lost hub has left broken with it.
	Resume Action = "Resume"
)

// Proposal is a rollout that a step would create.
type Proposal struct {
	Action  Action
	Version string
	// Retained identifies the values if the catalog has replaced and retained them. It is empty for the current ones.
	Retained string
	// Previous is the name of the step's last rollout, if it has one.
	Previous string
}

// Outcome is the result for one step.
type Outcome struct {
	// Rule names the rule that has applied. It is empty if the step only waits for a release.
	Rule string
	// Proposal is nil if the step waits regardless of the other steps.
	Proposal *Proposal
	// Next is the version that comes next, and NotBefore its earliest start if that is known.
	Next      string
	NotBefore time.Time
	// Reason and Message explain why that waits, or why there is none.
	Reason, Message string
	// Relevant means that the step belongs in the status of the policy.
	Relevant bool
	// Yielding names the rollout that has to make way for an expedited release, if one does.
	Yielding string
}

// waitingFor returns the outcome with another reason.
func (o Outcome) waitingFor(reason, message string) Outcome {
	o.Reason = reason
	o.Message = message
	return o
}

// step is a Step during a decision.
type step struct {
	Step
	policy *Policy
	now    time.Time
	// offer is the release that it would install next.
	offer Offer
	// needed means that a cluster runs its minor version, or will be upgraded to it.
	needed bool
	result
}

// Next decides which version is next in each minor version, and which rollout starts now.
func Next(p Policy, now time.Time) Decision {
	var steps []*step
	for i, input := range p.Steps {
		s := &step{Step: input, policy: &p, now: now, needed: p.needs(i)}
		s.offer = s.nextOffer()
		s.result = s.applyRules()
		steps = append(steps, s)
	}

	d := Decision{Start: p.choose(steps), Ineligible: p.ineligible(steps)}
	for _, s := range steps {
		outcome := s.explained()
		d.Steps = append(d.Steps, outcome)
		if outcome.Relevant {
			d.Recheck = policy.Earlier(d.Recheck, outcome.NotBefore)
		}
	}
	if d.Start != nil && p.InventoryLags { // That cluster would miss its next step.
		d.Start = nil
		d.Recheck = now.Add(inventoryPoll)
	}
	return d
}

// nextOffer returns the release that follows the one of the last rollout.
func (s *step) nextOffer() Offer {
	following := s.policy.Following
	switch {
	case s.Inherited.Version != "":
		return s.Inherited
	case following != nil && s.Unpublished:
		message := fmt.Sprintf("VersionCatalog %s has no release of %s", s.policy.Catalog, MinorName(s.Minor))
		return Offer{Waiting: policy.Waiting{Reason: policy.ReasonNoVersion, Message: message}}
	case following != nil:
		next, waiting := following.Choose(s.Releases, s.Last.Version, s.now)
		return Offer{Version: next.Version, Retained: next.Retained, Waiting: waiting, ExpeditedUntil: next.ExpeditedUntil}
	case s.Last.Name == "", s.Last.NewValues:
		return s.Named
	}
	return Offer{}
}

// needs reports whether a step is running, or has a cluster that runs its minor version or will reach it through lower steps.
func (p *Policy) needs(index int) bool {
	s := p.Steps[index]
	lowest := s.Minor
	if s.TakesMinorUpgrades {
		lowest--
		for i := index - 1; i >= 0 && p.Steps[i].Minor == lowest; i-- {
			lowest--
		}
	}
	return s.Last.Running || slices.ContainsFunc(p.Clusters, func(c Cluster) bool { return lowest <= c.Minor && c.Minor <= s.Minor })
}
