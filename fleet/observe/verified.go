// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/check/history"
	"github.com/windlass-dev/windlass/policy/version"
)

// Verified adds to the verified versions of a policy those of its Rollouts that have succeeded with a cluster, unless checks were
// overridden without countAsVerified.
func Verified(p *fleetv1.RolloutPolicy, rollouts []*fleetv1.Rollout) []fleetv1.VerifiedVersion {
	verified := slices.Clone(p.Status.Verified)
	for _, ro := range succeeded(p, rollouts) {
		overridden := ro.Spec.Behind && findReached(p.Status.Unverified, ro).Version != "" // A catch-up does not repeat those checks.
		if h := &ro.Status.CheckHistory; !overridden && history.Unverified(h, "") == "" && findReached(verified, ro).Version == "" {
			verified = append(verified, verification(ro, history.Caveat(h)))
		}
	}
	return limitVerified(verified)
}

// limitVerified drops the oldest entries beyond the limit, but keeps the last one of each minor version. It goes by time and
// not by position, because a Rollout that still exists adds its dropped entry again.
func limitVerified(all []fleetv1.VerifiedVersion) []fleetv1.VerifiedVersion {
	surplus := len(all) - fleetv1.MaxVerified
	if surplus <= 0 {
		return all
	}
	slices.SortFunc(all, func(a, b fleetv1.VerifiedVersion) int {
		return cmp.Or(a.At.Compare(b.At.Time), cmp.Compare(a.Version, b.Version), cmp.Compare(a.Values, b.Values))
	})
	lastOfMinor := map[string]int{}
	for i, v := range all {
		lastOfMinor[version.MinorOf(v.Version)] = i
	}
	var kept []fleetv1.VerifiedVersion
	for i, v := range all {
		if surplus > 0 && lastOfMinor[version.MinorOf(v.Version)] != i {
			surplus--
			continue
		}
		kept = append(kept, v)
	}
	return kept[surplus:]
}

// Unverified returns the last versions that Verified omits because of their checks.
func Unverified(p *fleetv1.RolloutPolicy, rollouts []*fleetv1.Rollout) []fleetv1.VerifiedVersion {
	const kept = 10
	all, verified := slices.Clone(p.Status.Unverified), Verified(p, rollouts)
	for _, ro := range succeeded(p, rollouts) {
		why := cmp.Or(history.Unverified(&ro.Status.CheckHistory, ""), findReached(all, ro).Caveat)
		all = slices.DeleteFunc(all, func(v fleetv1.VerifiedVersion) bool {
			return v.Version == reachedVersion(ro) && v.Values == Fingerprint(ro.Spec.Target)
		})
		if why != "" && findReached(verified, ro).Version == "" {
			all = append(all, verification(ro, why))
		}
	}
	return all[max(0, len(all)-kept):]
}

// succeeded returns the Rollouts of a policy that have brought a cluster to a known version, oldest first.
func succeeded(p *fleetv1.RolloutPolicy, rollouts []*fleetv1.Rollout) []*fleetv1.Rollout {
	sorted := slices.SortedFunc(slices.Values(rollouts), func(a, b *fleetv1.Rollout) int { return cmp.Compare(a.Spec.Number, b.Spec.Number) })
	return slices.DeleteFunc(sorted, func(ro *fleetv1.Rollout) bool {
		s := &ro.Status
		return ro.Spec.Policy.UID != p.UID || ro.IsRollback() || verifiedAt(s) == nil ||
			s.Done <= s.UpgradedElsewhere && !acceptsValues(p, ro) || version.OnlyMinor(reachedVersion(ro))
	})
}

// acceptsValues reports whether a user has restarted a verified version with values that no cluster of the policy needs.
func acceptsValues(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) bool {
	return ro.Spec.Action != "" && len(ro.Spec.Target.Values) > 0 && ro.Status.Plan != nil && ro.Status.Plan.Total == 0 &&
		findTarget(p.Status.Verified, ro.Spec.Target.WithValues(nil)).Version != "" && findReached(p.Status.Unverified, ro).Version == ""
}

// reachedVersion returns the target version of a Rollout, or the newer one that its channel has installed.
func reachedVersion(ro *fleetv1.Rollout) string {
	v, proven := ro.Spec.Target.Version, ro.Status.Proven
	if ro.Spec.Target.Snap() != nil { // A newer version is that of a new machine.
		return v
	}
	if len(proven) > 0 && (version.Newer(proven[0].Version, v) || version.OnlyMinor(v)) {
		return proven[0].Version
	}
	return v
}

func verification(ro *fleetv1.Rollout, caveat string) fleetv1.VerifiedVersion {
	v := fleetv1.VerifiedVersion{Version: reachedVersion(ro), At: *verifiedAt(&ro.Status), Values: Fingerprint(ro.Spec.Target)}
	if ro.Status.Done == 0 {
		caveat = cmp.Or(caveat, "a restart accepted its values without upgrading a cluster")
	}
	if i := slices.IndexFunc(ro.Status.Artifacts, func(a fleetv1.RolloutArtifact) bool { return a.Evidence == fleetv1.ArtifactUntested }); i >= 0 {
		caveat = cmp.Or(caveat, "none of its available clusters had got "+ro.Status.Artifacts[i].Name)
	}
	if caveat != "" {
		v.Rollout, v.Caveat = ro.Name, fleetv1.BoundTo(fleetv1.MaxText, caveat)
	}
	return v
}

func findReached(all []fleetv1.VerifiedVersion, ro *fleetv1.Rollout) fleetv1.VerifiedVersion {
	return findTarget(all, fleetv1.Target{Version: reachedVersion(ro), Values: ro.Spec.Target.Values})
}

// findTarget returns the first entry that has the version of a target together with all its values, or the zero value.
func findTarget(all []fleetv1.VerifiedVersion, t fleetv1.Target) fleetv1.VerifiedVersion {
	if i := slices.IndexFunc(all, func(other fleetv1.VerifiedVersion) bool { return other.Version == t.Version && Covers(other.Values, t) }); i >= 0 {
		return all[i]
	}
	return fleetv1.VerifiedVersion{}
}

// ReleaseID identifies a version with its values in fleetv1.AcceptUnverifiedAnnotation, so that later values are not accepted with it.
func ReleaseID(t fleetv1.Target) string { return strings.TrimSuffix(t.Version+"@"+Fingerprint(t), "@") }

func acceptsUnverified(p *fleetv1.RolloutPolicy, t fleetv1.Target) bool {
	return slices.Contains(strings.Fields(p.Annotations[fleetv1.AcceptUnverifiedAnnotation]), ReleaseID(t))
}

// caveat returns the value of RolloutStatus.Caveat. Once stored, it outlasts edits of the policies.
func (h Hub) caveat() string {
	if h.Rollout.Status.Caveat != "" || h.Policy == nil || h.Policy.Spec.Target.Follow == nil {
		return h.Rollout.Status.Caveat
	}
	if t := h.Rollout.Spec.Target; acceptsUnverified(h.Policy, t) {
		return fmt.Sprintf("the annotation %s starts %s without follow.after and follow.minAge", fleetv1.AcceptUnverifiedAnnotation, t.Version)
	}
	for _, p := range h.Policies {
		if v := findTarget(p.Status.Verified, h.Rollout.Spec.Target); p.Name == h.Policy.Spec.Target.Follow.After && v.Caveat != "" {
			return fleetv1.BoundTo(fleetv1.MaxText, fmt.Sprintf("when policy %s verified %s, %s", p.Name, v.Version, v.Caveat))
		}
	}
	return ""
}
