// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// v1.35.7 qualifies while the rollout of v1.35.6 is running. Several things can then be true at once: that rollout may have halted, a
// cluster may be stuck halfway through it, and a user may have expedited the new release. The list below decides among them for one step.
// A running rollout normally finishes first, so each exception to that stands above its rule.

// BehindPause is the minimum time between the end of a rollout and the start of one for clusters that are behind. It
// does not apply to an expedited release.
const BehindPause = time.Hour

// rule is one case of what a step does next.
type rule struct {
	name    string
	applies func(*step) bool
	decide  func(*step) result
}

// rules are in order of precedence. The first that applies wins.
var rules = []rule{
	{"an edited target starts at once", isEdited, startOffer},
	{"a complete minor upgrade waits for new clusters", isComplete, awaitClusters},
	{"a cancelled minor upgrade waits for a restart, whatever is published", isCancelledMinorUpgrade, stayCancelled},
	{"a minor upgrade finishes its soak before it changes its release", isSoaking, awaitSoak},
	{"an upgrade that a lost hub has left broken is resumed", mayResume, resume},
	{"a cluster finishes its version before it gets a newer one", mayFinish, finish},
	{"an expedited release overtakes a patch rollout", mayOvertake, overtake},
	{"a release supersedes a rollout that cannot continue", canSupersede, supersede},
	{"a release continues after a failure has lapsed", mayRepeat, repeat},
	{"a minor upgrade keeps its release while it can continue", keepsRelease, nothingNext},
	{"a running rollout finishes first", isBusy, awaitRollout},
	{"a release that qualifies starts", hasQualified, startOffer},
	{"a cancelled release waits for a restart", isCancelled, awaitRestart},
	{"clusters that are behind catch up", mayCatchUp, catchUp},
}

// result is the outcome of a rule, with the clusters that its release cannot upgrade.
type result struct {
	Outcome
	ineligible []plan.Ineligible
}

func proposing(p Proposal) result { return result{Next: p.Version, Proposal: &p} }

// applyRules decides about a step without regard to the other steps.
func (s *step) applyRules() result {
	for _, r := range rules {
		if r.applies(s) {
			decided := r.decide(s)
			decided.Rule = r.name
			return decided
		}
	}
	return result{Outcome: s.awaitOffer()}
}

// awaitOffer is the outcome if no rule applies: the step waits until a release qualifies.
func (s *step) awaitOffer() Outcome {
	waiting := s.offer.Waiting
	if s.offer.Version == "" && waiting.Reason == "" && !s.Last.Running {
		return Outcome{Reason: policy.ReasonNoNewerVersion, Message: "there is no newer version"}
	}
	return Outcome{Next: s.offer.Version, NotBefore: waiting.Until, Reason: waiting.Reason, Message: waiting.Message}
}

// isEdited does not require that the new target can start. The old one must stop, and the new rollout reports its own waits.
func isEdited(s *step) bool { return s.TargetEdited }

func hasQualified(s *step) bool { return s.offer.qualifies() }

func startOffer(s *step) result { return s.propose(Start) }

func canSupersede(s *step) bool {
	return isBusy(s) && hasQualified(s) && s.givesWay()
}

func supersede(s *step) result { return s.propose(Supersede) }

// propose offers a rollout of the next release, if that would have something to do or to report.
func (s *step) propose(action Action) result {
	outcome := s.awaitOffer()
	proposal := Proposal{Action: action, Version: s.offer.Version, Retained: s.offer.Retained, Previous: s.Last.Name}
	if !s.policy.OneVersion {
		if preview := s.policy.Preview(proposal); !s.isUseful(preview) {
			return result{outcome.waitingFor(policy.ReasonNoNewerVersion, "no cluster needs "+proposal.Version), preview.Ineligible}
		}
	}
	outcome.Proposal = &proposal
	return result{Outcome: outcome}
}

func (s *step) isUseful(preview Preview) bool {
	// A return to the values that the clusters still have gets a rollout, because that ends a halt or a cancellation.
	returns := s.Last.NewValues && preview.AtTarget
	// So does a release that snapd has installed by itself, in place of that of the last rollout.
	overtakes := s.Last.lostChannel() && preview.AtTarget
	return preview.Upgrades > 0 || preview.Unplannable || returns || overtakes
}

// isBusy reports whether the last rollout must end before another one starts (invariant "A release supersedes nothing").
// New values do not wait for one without a plan, which may lack just these, nor for a cancelled one, which may wait for a
// machine whose image does not boot.
func isBusy(s *step) bool {
	if !s.Last.Running {
		return false
	}
	continues := s.Last.Planned && s.Last.Phase != policy.PhaseCancelled
	return continues || !s.Last.NewValues
}

func awaitRollout(s *step) result {
	outcome := s.awaitOffer()
	if hasQualified(s) {
		outcome = outcome.waitingFor(policy.ReasonWaitingForStep, "rollout "+s.Last.Name+" must end first")
		if from := s.Last.supersedableFrom(); s.policy.WhyStopped(s.Last) != "" && s.now.Before(from) {
			outcome.Message = "rollout " + s.Last.Name + " may still continue, and is superseded if it does not"
			outcome.NotBefore = from
		}
	}
	return result{Outcome: outcome}
}

func isCancelled(s *step) bool { return s.Last.Phase == policy.PhaseCancelled && s.offer.Version == "" }

func awaitRestart(s *step) result {
	message := fmt.Sprintf("rollout %s was cancelled; %s upgrades to %s again", s.Last.Name, s.restartCommand(), s.Last.Version)
	if s.Last.Number > 0 && !s.Last.Offered {
		message = fmt.Sprintf("rollout %s was cancelled, and its release is no longer offered", s.Last.Name)
	}
	return result{Outcome: s.awaitOffer().waitingFor(policy.ReasonStepCancelled, message)}
}

func (s *step) restartCommand() string {
	return "windlass restart " + s.Last.Name + " -n " + s.policy.Namespace
}

func mayCatchUp(s *step) bool {
	last := s.Last
	rested := !last.EndedAt.IsZero() && s.now.Sub(last.EndedAt) >= BehindPause
	isUrgent := !last.EndedAt.IsZero() && s.now.Before(last.CatchUpExpeditedUntil)
	return s.policy.UpgradesBehind && last.completed() && (rested || isUrgent) && last.Offered
}

func catchUp(s *step) result {
	outcome := s.awaitOffer()
	proposal := Proposal{Action: CatchUp, Version: s.Last.Version, Previous: s.Last.Name}
	preview := s.policy.Preview(proposal)
	if preview.Upgrades == 0 {
		return result{outcome, preview.Ineligible}
	}
	outcome.Proposal = &proposal
	return result{Outcome: outcome}
}
