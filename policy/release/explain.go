// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// A step that starts nothing can have several true reasons, of which only one helps. If all clusters run v1.35.5 and v1.35.6 waits for
// staging, the status has to name the latter. This file chooses the reason to show, and changes no decision.

// explained returns the outcome of a step for the status. If it has nothing to start, that names a release which needs a user.
func (s *step) explained() Outcome {
	if isComplete(s) {
		s.Relevant = true
		return s.Outcome
	}
	o := s.withLaterRelease()
	if newest, found := s.installedByOthers(o); found {
		o = Outcome{Rule: o.Rule, Reason: policy.ReasonNoNewerVersion, Message: "no cluster needs " + newest}
	}
	hasNamedRollout := s.policy.Following == nil && s.Last.Name != ""
	o.Relevant = s.needed || hasNamedRollout
	if !s.needed && o.Reason == policy.ReasonStepCancelled {
		o = o.waitingFor(policy.ReasonNoNewerVersion, "no cluster needs it")
	}
	hasNothingNewer := o.hasNothingNewer()
	missing := Offer{Version: s.Last.Version, Waiting: s.Last.MissingValues}
	switch {
	case s.Withdrawn.Version != "" && hasNothingNewer:
		return o.showing(s.Withdrawn)
	case missing.Waiting.Reason != "" && o.Next == "":
		return o.showing(missing)
	case s.AboveMax.Version != "" && hasNothingNewer && o.Relevant:
		return o.showing(s.AboveMax)
	}
	return o
}

// withLaterRelease returns the outcome of a step. If no cluster needs the release that comes first, that names a newer one which waits.
// A new catalog, for example, has only just seen the version that the clusters run, and would report its minAge.
func (s *step) withLaterRelease() Outcome {
	o, offer := s.Outcome, s.offer
	if s.policy.Following == nil {
		return o
	}
	isNeedless := offer.qualifies() && o.Reason == policy.ReasonNoNewerVersion
	newer := slices.SortedStableFunc(slices.Values(s.Releases), func(a, b plan.Release) int { return version.CompareReleases(b.Version, a.Version) })
	for isNeedless || waitsToQualify(o) {
		offered := slices.IndexFunc(newer, func(r plan.Release) bool { return r.Version == offer.Version && r.Retained == offer.Retained })
		newer = newer[:max(0, offered)]
		next, waiting := s.policy.Following.Choose(newer, s.Last.Version, s.now)
		if next.Version == "" {
			break
		}
		if !isNeedless && s.isUseful(s.policy.Preview(Proposal{Action: Start, Version: offer.Version, Retained: offer.Retained, Previous: s.Last.Name})) {
			break
		}
		isNeedless = false
		offer = Offer{Version: next.Version, Retained: next.Retained, Waiting: waiting}
		o.NotBefore = waiting.Until
		o = o.showing(offer)
	}
	return o
}

// waitsToQualify reports whether the next release waits for minAge or for staging.
func waitsToQualify(o Outcome) bool {
	return o.Reason == policy.ReasonVersionTooNew || o.Reason == policy.ReasonVersionNotVerified
}

// installedByOthers returns the newest release of a step if its clusters have that without a rollout, as after the minor upgrade of
// another policy. A wait for minAge or for staging then delays nothing, and the latter would never end.
func (s *step) installedByOthers(o Outcome) (newest string, found bool) {
	unblocked := policy.Filter(s.Releases, func(r plan.Release) bool { return !r.Blocked })
	if !waitsToQualify(o) || s.Last.Name != "" || s.TakesMinorUpgrades || len(unblocked) == 0 {
		return "", false
	}
	r := slices.MaxFunc(unblocked, func(a, b plan.Release) int { return version.CompareReleases(a.Version, b.Version) })
	preview := s.policy.Preview(Proposal{Action: Start, Version: r.Version, Retained: r.Retained})
	return r.Version, preview.AtTarget && !s.isUseful(preview) && len(preview.Ineligible) == 0
}

func (o Outcome) showing(offer Offer) Outcome {
	o.Next = offer.Version
	return o.waitingFor(offer.Waiting.Reason, offer.Waiting.Message)
}

// ineligible describes the clusters that no rollout includes or reports.
func (p *Policy) ineligible(steps []*step) (messages []string) {
	rejected := p.rejections(steps)
	for _, c := range p.Clusters {
		if message := rejected[c.Path]; message != "" {
			messages = append(messages, message)
		} else if reason, message := withoutStep(c, steps); reason != "" {
			messages = append(messages, c.Path+": "+message)
		}
	}
	slices.Sort(messages)
	return messages
}

// rejections returns why steps cannot upgrade clusters, by path. The lowest step wins.
func (p *Policy) rejections(steps []*step) map[string]string {
	underWay := func(s *step) bool { return s.Last.Running || s.Proposal != nil }
	messages := map[string]string{}
	for i, s := range slices.Backward(steps) {
		moving := p.InventoryLags || slices.ContainsFunc(steps[:i], underWay)
		if s.TakesMinorUpgrades && moving { // It would judge clusters by versions that they are about to leave.
			continue
		}
		for _, c := range s.ineligible {
			messages[c.Path] = c.Message
		}
	}
	return messages
}

// withoutStep returns why no step has a version for a cluster. The reason is empty if one has.
func withoutStep(c Cluster, steps []*step) (reason, message string) {
	if c.Minor < 0 {
		return policy.ReasonUnsupported, cmp.Or(c.Unsupported, "its versions have not been read")
	}
	nearest := slices.IndexFunc(steps, func(s *step) bool { return s.Minor >= c.Minor && !s.Unpublished })
	switch {
	case nearest >= 0 && steps[nearest].Minor == c.Minor:
		return "", ""
	case nearest < 0, !steps[nearest].TakesMinorUpgrades:
		return policy.ReasonNoVersion, "the policy has no version of " + MinorName(c.Minor)
	case steps[nearest].Minor > c.Minor+1:
		return policy.ReasonSkewTooWide, fmt.Sprintf("it runs %s, and the policy has no version of %s", MinorName(c.Minor), MinorName(c.Minor+1))
	}
	return "", ""
}

func (o Outcome) hasNothingNewer() bool {
	isIdle := o.Reason == "" && o.Next == ""
	return isIdle || o.Reason == policy.ReasonNoNewerVersion
}
