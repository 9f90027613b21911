// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// A cloud quota delays a machine beyond its timeout, and an hour later the cluster is healthy. With automatic recovery, the hub retries
// it once by itself. This file decides when, and describes each recovery as an action, so that the record shows it.

// These are the names of the recorded recoveries.
const (
	supersededName, standInName, verifiedName = "recovery-supersede", "recovery-canary", "recovery-verify"
	retryPrefix                               = "recovery-retry-"
)

func mayRecover(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) bool {
	return p.RecoversAutomatically(ro) && !p.Spec.Paused && ro != nil && ro.Status.Plan != nil && ro.Status.EndedAt == nil && ro.DeletionTimestamp.IsZero()
}

// HasRetryLeft reports whether a cluster has failed by a timeout, and the hub has not used its one retry.
func HasRetryLeft(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	return p.RecoversAutomatically(ro) && cu.Status.Phase == fleetv1.UpgradeFailed && new(clusterOf(cu, 0)).HasRetryLeft()
}

// RetryExpectedBy returns until when the failure of a cluster requires no action; zero if it does at once.
func RetryExpectedBy(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) time.Time {
	if !HasRetryLeft(p, ro, cu) {
		return time.Time{}
	}
	return fleetv1.Instant(cu.Status.EndedAt).Add(policy.RetryPatience)
}

// JoinExpectedBy returns until when a cluster that is BrokenAtRest requires no action; zero if it does at once. The timeout of a machine
// does not run while its upgrade holds, for example after the end of a window. It gets the same time to join as one that has timed out.
func JoinExpectedBy(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) time.Time {
	if !p.RecoversAutomatically(ro) || ro.Status.EndedAt != nil || cu.Status.Phase != fleetv1.UpgradeHolding || cu.Spec.Retries > 0 {
		return time.Time{}
	}
	return faultSince(wc).Add(machineTimeout(cu) + policy.RetryPatience)
}

// DueRetry returns the action with which the hub retries a cluster now, or nil. It returns one again that a crash has interrupted.
func (h Hub) DueRetry() *fleetv1.RolloutAction {
	if !mayRecover(h.Policy, h.Rollout) || h.Superseded {
		return nil
	}
	for _, cu := range OwnUpgrades(h) {
		ended := policy.ClusterPhase(cu.Status.Phase).Ended() && !cu.TriedAgain()
		if cu.Spec.Action == retryPrefix+cu.Name && !ended && findRecovery(&h.Rollout.Status, cu.Spec.Action) == nil {
			return retryOf(cu)
		}
	}
	if h.Rollout.Status.Failed > 0 {
		state, r := h.release()
		upgrades := ByName(OwnUpgrades(h))
		for _, u := range state.TimedOut(r) {
			if cu := upgrades[u.Name]; u.Settled && cu.Status.JoinedLate && h.isHealthy(cu) {
				return retryOf(cu)
			}
		}
	}
	return h.dueClassRetry()
}

// isHealthy requires a status from after the cleanup, and unlike a soak also the machines that are still joining.
func (h Hub) isHealthy(cu *fleetv1.ClusterUpgrade) bool {
	wc := ByName(h.WorkloadClusters)[cu.Spec.WorkloadCluster.Name]
	reachable, _ := isReachable(h.Members[cu.Spec.ManagementCluster])
	return wc != nil && reachable && wc.Status.ClaimedBy == "" && meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition)
}

func retryOf(cu *fleetv1.ClusterUpgrade) *fleetv1.RolloutAction {
	return &fleetv1.RolloutAction{Name: retryPrefix + cu.Name, Spec: fleetv1.RolloutActionSpec{
		Rollout: cu.Spec.Rollout.Name, Verb: fleetv1.VerbRetry, Clusters: []string{cu.Path()}, By: fleetv1.RecoveryAuthor,
		Reason: "a cluster had timed out, and is healthy again",
	}}
}

// AwaitRecovery returns the wait of the Rollout as one that requires no action yet, if the hub expects to end it by itself.
func (h Hub) AwaitRecovery(w *policy.Waiting, now time.Time) *policy.Waiting {
	if w == nil || !w.RequiresAction || !mayRecover(h.Policy, h.Rollout) {
		return w
	}
	state, r := h.release()
	return state.AwaitRecovery(r, w, now)
}

func findRecovery(s *fleetv1.RolloutStatus, name string) *fleetv1.RecordedAction {
	if i := slices.IndexFunc(s.Actions, func(a fleetv1.RecordedAction) bool { return a.Automatic && a.Name == name }); i >= 0 {
		return &s.Actions[i]
	}
	return nil
}

// RecordRecoveries adds the recoveries that follow from the plan and the progress of the Rollout to its next status.
func (h Hub) RecordRecoveries(s *fleetv1.RolloutStatus, now time.Time) {
	record := func(name string, verb fleetv1.Verb, reason, message string) {
		if findRecovery(s, name) == nil {
			s.Actions = append(s.Actions[max(0, len(s.Actions)+1-fleetv1.MaxActions):], fleetv1.RecordedAction{
				Name: name, Verb: verb, By: fleetv1.RecoveryAuthor, Automatic: true, At: metav1.NewTime(now.Truncate(time.Second)),
				Reason: reason, Message: fleetv1.Bound(message),
			})
		}
	}
	h.recordRequest(s)
	h.recordRollbacks(record)
	if r := h.Rollout.Spec.Recovery; r != nil {
		message := "rollout " + h.Rollout.Name + " supersedes it"
		switch {
		case r.Repeats:
			message = "rollout " + h.Rollout.Name + " continues the release of rollout " + r.Supersedes
		case r.Resumes:
			message = "rollout " + h.Rollout.Name + " resumes it, so that it can be rolled back"
		case r.Finishes:
			message = "rollout " + h.Rollout.Name + " finishes it"
		}
		if len(r.First) > 0 {
			message += "; unfinished at that time: " + policy.JoinNames(r.First)
		}
		record(supersededName, fleetv1.VerbRestart, r.Reason, message)
	}
	if standIn := cmp.Or(value(s.Plan).StandIn, h.standIn()); standIn != "" {
		record(standInName, fleetv1.VerbUpgradeNow, "no canary is available", standIn+" goes first, with the soak and the checks of the canaries")
	}
	unfailed := s.Failed == 0 && len(s.FailedArtifacts()) == 0
	if h.Policy.RecoversAutomatically(h.Rollout) && !h.Rollout.IsRollback() && s.Phase == fleetv1.RolloutCatchingUp && unfailed && hasPass(s) && s.Active == 0 {
		record(verifiedName, fleetv1.VerbPromote, "all waves and soaks have ended without a failure", "the release counts as verified despite the deferred clusters")
	}
}

// FollowsRecovery reports whether the hub has recorded an action of its own because a cluster works again. The others only start a
// repair or another release.
func FollowsRecovery(s *fleetv1.RolloutStatus, a fleetv1.RecordedAction) bool {
	isFinishedRollback := strings.HasPrefix(a.Name, rollbackPrefix) && s.Done+s.Failed > 0 // A rollback records its own start.
	return isFinishedRollback || strings.HasPrefix(a.Name, retryPrefix)
}

// hasPass reports whether a Rollout has upgraded a cluster that was not lost before the end of its soak.
func hasPass(s *fleetv1.RolloutStatus) bool {
	passed := slices.ContainsFunc(s.Artifacts, func(a fleetv1.RolloutArtifact) bool { return policy.Evidence(a.Evidence) == policy.EvidencePassed })
	return s.Done > s.UpgradedElsewhere && (passed || len(s.Artifacts) == 0)
}

// standIn returns the path of a trial in progress that takes the place of a missing or unavailable canary, if there is one.
func (h Hub) standIn() string {
	if !h.Policy.RecoversAutomatically(h.Rollout) {
		return ""
	}
	trial, passedOver, succeeded := "", false, false
	for _, cu := range h.ClusterUpgrades {
		switch {
		case cu.Spec.Rollout.UID != h.Rollout.UID:
		case cu.Spec.Canary && cu.Status.Phase == fleetv1.UpgradeSucceeded:
			succeeded = true
		case cu.Spec.Canary:
			passedOver = true
		case cu.Spec.Trial && cu.Status.Phase == fleetv1.UpgradeProgressing:
			if h.replacesLostWitness(cu) {
				return cu.Path()
			}
			trial = cu.Path()
		}
	}
	if trial != "" && !succeeded && (passedOver || len(h.AbsentCanaries()) > 0) {
		return trial
	}
	return ""
}

// AbsentCanaries returns the canaries of the policy that match no selected cluster, as written.
func (h Hub) AbsentCanaries() []string {
	match, err := newMatcher(&h.Policy.Spec, h.Policies)
	if err != nil {
		return nil
	}
	selected := map[string]bool{}
	var canaries []plan.Candidate
	for _, wc := range match.selected(h.OwnSeries()) {
		if path := wc.Path(); match.canary(wc, path) {
			selected[path] = true
			canaries = append(canaries, plan.Candidate{CanaryMatch: true})
		}
	}
	return absentCanaries(h.Policy.Spec.Canaries, selected, canaries)
}
