// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	canaryWave = "canaries"
	// timeTolerance covers timestamps that are stored in whole seconds, and status writes that are rate limited.
	timeTolerance = 5 * time.Second
)

func (u *seenUpgrade) path() string { return u.server + "/" + ClusterNamespace + "/" + u.cluster }

func (u *seenUpgrade) isCanary() bool { return u.wave == canaryWave }

func (u *seenUpgrade) matches(selector *metav1.LabelSelector) bool {
	return matchesLabels(selector, u.labels)
}

func matchesLabels(selector *metav1.LabelSelector, set labels.Set) bool {
	parsed, err := metav1.LabelSelectorAsSelector(selector)
	return err == nil && parsed.Matches(set)
}

// ownWave returns the wave that the policy gives the cluster. It is empty if that depends on a percentage, and thus on the plan.
func (u *seenUpgrade) ownWave() string {
	canaries := u.plannedWith.Canaries
	if listed := slices.Contains(canaries.Names, u.path()) || u.matches(canaries.Selector); listed && !u.noWitness {
		return canaryWave
	}
	for _, w := range u.plannedWith.Waves {
		if w.Percent != nil {
			break
		}
		if w.Rest != nil || slices.Contains(w.Names, u.path()) || u.matches(w.Selector) {
			return w.Name
		}
	}
	return ""
}

// waveIndex is -1 for a canary.
func (u *seenUpgrade) waveIndex() int {
	if u.wave == "" {
		return slices.IndexFunc(u.plannedWith.Waves, func(w fleetv1.Wave) bool { return w.Percent != nil })
	}
	return slices.IndexFunc(u.plannedWith.Waves, func(w fleetv1.Wave) bool { return w.Name == u.wave })
}

func waveOf(p *fleetv1.RolloutPolicySpec, name string) fleetv1.Wave {
	if name == canaryWave {
		return fleetv1.Wave{SoakDuration: p.Canaries.SoakDuration, Approval: p.Canaries.Approval}
	}
	for _, w := range p.Waves {
		if w.Name == name {
			return w
		}
	}
	return fleetv1.Wave{}
}

// approvedWave returns the wave that the Approvals of an upgrade name.
func (h *history) approvedWave(u *seenUpgrade) string {
	if h.isRollback(u) {
		return "rollback"
	}
	if waves := u.plannedWith.Waves; h.rollouts[u.rollout].Spec.Behind {
		return waves[len(waves)-1].Name
	}
	return u.wave
}

// gatingWaves returns the waves whose checks and approval counts apply to an upgrade.
func (h *history) gatingWaves(u *seenUpgrade) []string {
	waves := []string{u.wave, h.approvedWave(u)}
	if u.trial {
		waves = append(waves, canaryWave)
	}
	return waves
}

func checksOf(p *fleetv1.RolloutPolicySpec, at fleetv1.CheckPoint, waves []string) (names []string) {
	for _, c := range p.Checks {
		applies := len(c.Waves) == 0 || slices.ContainsFunc(waves, func(wave string) bool { return slices.Contains(c.Waves, wave) })
		if applies && c.At == at {
			names = append(names, c.Name)
		}
	}
	return names
}

// requiredChecks omits the checks that were added to the policy when their point may have been over. Before its upgrade and in the
// end, a rollback needs the Jobs and webhooks of the upgrade that it undoes.
func (h *history) requiredChecks(u *seenUpgrade, at fleetv1.CheckPoint, waves []string) []string {
	onlyEffects := h.isRollback(u) && at != fleetv1.AfterMachine && at != fleetv1.AfterCluster && at != fleetv1.Soak
	if onlyEffects {
		waves = u.undoneWaves
	}
	original := u.admittedWith
	if original == nil || at == fleetv1.BeforeWave {
		original = u.plannedWith
	}
	known := checksOf(original, at, waves)
	return slices.DeleteFunc(checksOf(h.policyOf(u), at, waves), func(name string) bool {
		return !slices.Contains(known, name) || onlyEffects && h.onlyReads(name)
	})
}

// onlyReads reports whether a Check exists, and is neither a Job nor a webhook.
func (h *history) onlyReads(name string) bool {
	return slices.ContainsFunc(List[*fleetv1.Check](h.env), func(c *fleetv1.Check) bool {
		return c.Name == name && c.Spec.Job == nil && c.Spec.Webhook == nil
	})
}

func (h *history) report(u *seenUpgrade, event string, all ...finding) {
	if j := h.env.members[u.server].judge; j != nil && j.env == h.env {
		j.report(fmt.Sprintf("in rollout %s, %s %s", h.rollouts[u.rollout].Name, u.cluster, event), all...)
	}
}

// judgeAdmission is called when the hub records the intent to start a cluster.
func (h *history) judgeAdmission(u *seenUpgrade) {
	if !u.changed { // Otherwise it continues after a retry or a deferral.
		h.noteNodes(u)
		h.report(u, "starts", finding{12, h.repeatsUndoneArtifact(u)})
		u.trial = h.needsTrial(u)
		h.report(u, "starts", finding{7, h.overtakesCanary(u)}, finding{7, h.joinsTrial(u)}, finding{8, h.cutsSoakShort(u)})
		h.report(u, "starts", finding{7, h.overtakesStaging(u)}, finding{21, h.isUnselected(u)})
		h.report(u, "starts", finding{24, h.lacksCheck(u, fleetv1.BeforeWave, h.gatingWaves(u))}, finding{24, h.spreadsDespiteCheck(u)})
	}
	h.report(u, "starts", finding{7, h.lacksApprovals(u)})
	h.judgeCorrection(u)
}

// judgeChange is called when a machine starts under a claim.
func (h *history) judgeChange(holder claim) {
	u := h.upgrade(holder.UID)
	if u == nil {
		return
	}
	if u.changed {
		h.report(u, "is changed", finding{12, h.continuesAfterRollback(u)})
		return
	}
	u.changed = true
	u.changedAt = h.env.Clock.Now()
	h.observeOverwrite(u)
	h.observeDeparture(u)
	h.judgeFirstChange(u, "is changed")
}

// judgeReview is called for a proposal, which has the gates of a first change. The cluster changes only with the merge.
func (h *history) judgeReview(holder claim) {
	if u := h.upgrade(holder.UID); u != nil {
		h.judgeFirstChange(u, "is proposed")
	}
}

func (h *history) judgeFirstChange(u *seenUpgrade, event string) {
	if u.admittedWith == nil {
		h.report(u, event, finding{4, "the hub has not recorded its start"})
	}
	if u.hadTarget {
		h.report(u, event, finding{12, "a correction has already installed its target"})
	}
	h.report(u, event, finding{4, h.lacksMinorRecord(u)}, finding{19, h.continuesMinorUpgrade(u)})
	h.report(u, event, finding{24, h.lacksCheck(u, fleetv1.BeforeCluster, h.gatingWaves(u))})
}

func (h *history) judgeSuccess(u *seenUpgrade) {
	h.report(u, "succeeds", finding{12, h.endsOnOtherImage(u)}, finding{3, h.lacksMergedTarget(u)})
	if u.hasArtifact() {
		h.report(u, "succeeds", finding{24, h.lacksCheck(u, fleetv1.AfterCluster, h.gatingWaves(u))})
	}
}

// judgeEnd is called for each cluster of a Rollout that has succeeded.
func (h *history) judgeEnd(u *seenUpgrade) {
	const event = "is part of a success"
	if !u.hasArtifact() || u.phase != fleetv1.UpgradeSucceeded {
		return
	}
	if u.trial && !u.upgradedElsewhere && !h.hasPassed(u) {
		h.report(u, event, finding{8, h.whyNotPassed(u)})
	}
	if h.soaksWithWave(u) {
		h.report(u, event, finding{8, h.whyWaveNotSoaked(u)})
	}
	for _, name := range h.requiredChecks(u, fleetv1.Finally, h.gatingWaves(u)) {
		if _, ran := h.checks[checkKey{u.rollout, u.name, name, fleetv1.Finally}]; !ran && u.changed { // They follow a start.
			h.report(u, event, finding{24, "its Finally check " + name + " has not run"})
		}
	}
}

func (h *history) lacksCheck(u *seenUpgrade, at fleetv1.CheckPoint, waves []string) string {
	for _, a := range h.actionsOn(u, fleetv1.VerbUpgradeNow) {
		if slices.Contains(a.Spec.Bypass, fleetv1.BypassChecks) {
			return ""
		}
	}
	for _, name := range h.requiredChecks(u, at, waves) {
		if !h.checks[checkKey{u.rollout, u.name, name, at}].passed && !h.checks[checkKey{u.rollout, "", name, at}].passed {
			return fmt.Sprintf("%s has not passed the %s check %s", u.cluster, at, name)
		}
	}
	return ""
}

func (h *history) lacksApprovals(u *seenUpgrade) string {
	needed := 0
	for _, wave := range h.gatingWaves(u) {
		if gate := waveOf(h.policyOf(u), wave).Approval; gate != nil {
			needed = max(needed, int(gate.Count))
		}
	}
	wave := h.approvedWave(u)
	if given := h.countApprovers(u, wave); wave != "" && given < needed {
		return fmt.Sprintf("it has %d of %d approvals for wave %s", given, needed, wave)
	}
	return ""
}

func (h *history) countApprovers(u *seenUpgrade, wave string) int {
	users := map[string]bool{}
	for _, a := range List[*fleetv1.Approval](h.env) {
		expired := a.Spec.ExpiresAt != nil && a.Spec.ExpiresAt.Time.Before(h.env.Clock.Now())
		if !expired && a.Spec.Rollout == h.rollouts[u.rollout].Name && a.Spec.Wave == wave && a.Spec.Decision == fleetv1.DecisionApproved {
			users[a.Spec.By] = true
		}
	}
	if change := h.policyOf(u).Change; change != nil {
		delete(users, change.RequestedBy)
	}
	return len(users)
}

// cutsSoakShort finds a start before a cluster of an earlier wave has soaked.
func (h *history) cutsSoakShort(u *seenUpgrade) string {
	if h.requested(u, fleetv1.VerbUpgradeNow) {
		return ""
	}
	for _, other := range h.upgradesOf(u.rollout) {
		if other.waveIndex() >= u.waveIndex() || !h.soaksWithWave(other) || h.stopsOnlyItsArtifact(other) {
			continue
		}
		if problem := h.whyWaveNotSoaked(other); problem != "" {
			return problem
		}
	}
	return ""
}

// soaksWithWave reports whether a cluster has succeeded in its own wave. Catch-up has no soak.
func (h *history) soaksWithWave(u *seenUpgrade) bool {
	inWave := !h.mayCatchUp(u) && !h.rollouts[u.rollout].Spec.Behind
	return u.hasArtifact() && u.phase == fleetv1.UpgradeSucceeded && inWave && !h.isLostWitness(u)
}

// mayCatchUp reports whether the wave of a cluster had a reason to close without it.
func (h *history) mayCatchUp(u *seenUpgrade) bool {
	if u.wasDelayed() || waveOf(h.policyOf(u), u.wave).OnDeadline == fleetv1.OnDeadlineContinue {
		return true
	}
	return slices.ContainsFunc(h.withArtifactOf(u), func(first *seenUpgrade) bool {
		if !first.trial || first.rollout != u.rollout {
			return false
		}
		return first.wasDelayed() || h.requested(first, fleetv1.VerbResume) || first.waveIndex() > u.waveIndex()
	})
}

// wasDelayed reports whether a cluster was deferred, had a distant window, or has failed in a wave that can tolerate that.
func (u *seenUpgrade) wasDelayed() bool {
	failed := !u.failedAt.IsZero() && !u.isCanary()
	return failed || !u.deferredAt.IsZero() || u.hadDistantWindow
}

func (h *history) whyWaveNotSoaked(u *seenUpgrade) string {
	if u.soaked {
		return ""
	}
	return h.whyNotSoaked(u, u.wave, []string{u.wave})
}

// whyNotSoaked returns what a cluster lacks of the soak duration of a wave, with the Soak checks of some waves.
func (h *history) whyNotSoaked(u *seenUpgrade, wave string, checked []string) string {
	if u.succeededAt.IsZero() {
		return u.cluster + " has not succeeded"
	}
	if u.hasLeftItsWave() || h.requestedSince(u, fleetv1.VerbPromote, u.succeededAt) {
		return ""
	}
	var duration time.Duration
	if soak := waveOf(h.policyOf(u), wave).SoakDuration; soak != nil && !h.isRollback(u) {
		duration = h.expeditedSoak(u, soak.Duration)
	}
	end := h.env.Clock.Now()
	if ended := h.rollouts[u.rollout].Status.EndedAt; ended != nil {
		end = ended.Time
	}
	if left := h.leftSoakAt(u); !left.IsZero() && left.Before(end) && duration > 0 {
		end = left
	}
	if elapsed := end.Sub(u.succeededAt); elapsed < duration-timeTolerance {
		return fmt.Sprintf("%s has soaked for %s of %s", u.cluster, elapsed.Round(time.Second), duration)
	}
	for _, name := range h.requiredChecks(u, fleetv1.Soak, checked) {
		if seen := h.checks[checkKey{u.rollout, u.name, name, fleetv1.Soak}]; !seen.passed || seen.passedFor < duration-timeTolerance {
			return fmt.Sprintf("%s has not passed the Soak check %s throughout its soak", u.cluster, name)
		}
	}
	return ""
}

// hasLeftItsWave reports whether the others soak without a cluster, since it was reverted and did not go first.
func (u *seenUpgrade) hasLeftItsWave() bool {
	return !u.revertedAt.IsZero() && !u.isCanary() && !u.trial
}

// releaseName is how users name a version together with its images or snap revisions.
func releaseName(t fleetv1.Target) string {
	return strings.TrimSuffix(t.Version+"@"+strings.Join(fleetv1.Fingerprints(t.Values), ","), "@")
}

// expeditedSoak returns the soak that a user has asked for, if that could end before the request expired. It applies neither to another
// image or revision of the same version, nor to a minor upgrade.
func (h *history) expeditedSoak(u *seenUpgrade, soak time.Duration) time.Duration {
	ro := h.rollouts[u.rollout]
	if u.raisesMinor {
		return soak
	}
	for _, a := range h.actions {
		applies := a.Status.Result == fleetv1.ActionDone && a.Spec.Policy == ro.Spec.Policy.Name && slices.Contains(a.Spec.Releases, releaseName(ro.Spec.Target))
		if applies && a.Spec.Until.After(u.succeededAt.Add(a.Spec.Soak.Duration-timeTolerance)) {
			soak = min(soak, a.Spec.Soak.Duration)
		}
	}
	return soak
}
