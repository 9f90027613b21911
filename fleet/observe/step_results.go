// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"fmt"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// ineligible names the clusters that no Rollout includes or reports.
func (s Series) ineligible(clusters []plan.Candidate, steps []*step) (messages []string) {
	told := map[string]string{}
	for _, one := range slices.Backward(steps) {
		for _, c := range one.ineligible {
			told[c.Path] = c.Reason + ": " + c.Message
		}
	}
	for _, c := range clusters {
		minor := minorOf(c)
		higher := slices.IndexFunc(steps, func(l *step) bool { return l.minor >= minor && l.open })
		switch {
		case told[c.Path] != "":
			messages = append(messages, told[c.Path])
		case minor < 0:
			messages = append(messages, fmt.Sprintf("%s: %s: %s", policy.ReasonUnsupported, c.Path, cmp.Or(c.Unsupported, "its versions have not been read")))
		case higher >= 0 && (steps[higher].minor == minor || steps[higher].minor == minor+1 && s.climbsTo(minor+1)):
		case higher >= 0 && s.climbsTo(steps[higher].minor):
			messages = append(messages, fmt.Sprintf("%s: %s: it runs %s, and the policy has no version of %s", policy.ReasonSkewTooWide, c.Path, minorName(minor), minorName(minor+1)))
		default:
			messages = append(messages, fmt.Sprintf("%s: %s: the policy has no version of %s", policy.ReasonNoVersion, c.Path, minorName(minor)))
		}
	}
	slices.Sort(messages)
	return messages
}

// Verified adds to the verified versions of a policy those of its Rollouts that have succeeded and have upgraded a cluster.
func Verified(p *fleetv1.RolloutPolicy, rollouts []*fleetv1.Rollout) []fleetv1.VerifiedVersion {
	verified := slices.Clone(p.Status.Verified)
	for _, ro := range slices.SortedFunc(slices.Values(rollouts), func(a, b *fleetv1.Rollout) int { return cmp.Compare(a.Spec.Number, b.Spec.Number) }) {
		s, v := &ro.Status, ro.Spec.Target.Version
		if len(s.Proven) > 0 && version.Newer(s.Proven[0].Version, v) || len(s.Proven) > 0 && version.OnlyMinor(v) {
			v = s.Proven[0].Version // which its channel has installed
		}
		known := slices.ContainsFunc(verified, func(old fleetv1.VerifiedVersion) bool { return old.Version == v })
		if ro.Spec.Policy.UID == p.UID && s.Phase == fleetv1.RolloutSucceeded && s.EndedAt != nil && s.Done > 0 && !known && !version.OnlyMinor(v) {
			verified = append(verified, fleetv1.VerifiedVersion{Version: v, At: *s.EndedAt})
		}
	}
	return verified[max(0, len(verified)-fleetv1.MaxVerified):]
}
