// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"fmt"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// WaysFor are the next steps for a cluster of a rollout that has failed or requires action; none for any other.
func WaysFor(ro Rollout, c Cluster) []Way {
	switch {
	case c.failed() && ro.ended() && ro.Current:
		return []Way{{"Fix the cause, then upgrade the remaining clusters in a new rollout:", act(ro, "restart")}}
	case ro.ended():
		return nil
	case c.failed():
		return []Way{{"Fix the cause, then retry:", act(ro, "retry", c.Name)}, ro.skip("Or skip it:", c.Name)}
	case !c.settled() && c.Why.own().needsPerson():
		return ro.waysAround(Cause{c.Name, c.Why})
	}
	return nil
}

// WaysOn are the commands that lead on where a whole rollout waits for a person.
func WaysOn(ro Rollout) []Way {
	end := Way{"Or cancel the rollout:", act(ro, "cancel")}
	switch ro.Why.Reason {
	case policy.ReasonNothingProven:
		return ro.waysAfterHalt("Continue without a cluster that this rollout has upgraded:")
	case policy.ReasonCanaryFailed, policy.ReasonFailureBudgetExceeded:
		return ro.waysAfterHalt("Continue without the failed clusters:")
	case policy.ReasonTargetMoved:
		return ro.waysAfterHalt("Accept the new version and continue:")
	case policy.ReasonCanaryTimedOut, policy.ReasonDeadlineExceeded:
		return ro.waysAfterHalt("Restart the deadline and continue:")
	case policy.ReasonCanaryRemoved:
		return ro.waysAfterHalt("Continue with the other canaries:")
	case policy.ReasonSoakCheckFailed:
		return ro.waysAfterHalt("Fix the cause, then repeat the soak:")
	case policy.ReasonVersionBlocked:
		return []Way{{"Cancel it, and the policy continues with the next release:", act(ro, "cancel")}, {"Or, if it is no longer blocked:", act(ro, "resume")}}
	case policy.ReasonVersionWithdrawn, policy.ReasonCatalogUnavailable:
		return []Way{{"To give up this version, cancel the rollout:", act(ro, "cancel")}}
	case policy.ReasonPlanIncomplete:
		return []Way{{"Cancel it, then restart it:", act(ro, "cancel")}}
	case policy.ReasonAwaitingApproval, policy.ReasonApprovalRejected:
		return approval(ro, ro.waveToApprove())
	case policy.ReasonFrozen:
		if ro.Why.Freeze != "" {
			return []Way{{"To continue, end that freeze:", thaw(ro.Namespace, ro.Why.Freeze)}}
		}
	case policy.ReasonPaused:
		return []Way{{"Unpause it:", fmt.Sprintf(`kubectl patch rp %s -n %s --type=merge -p '{"spec":{"paused":false}}'`,
			ro.Policy, ro.Namespace)}}
	}
	if ro.Phase == string(fleetv1.RolloutPlanning) {
		return []Way{planAgain(ro.Namespace, ro.Policy), end}
	}
	if ways := ro.waysAroundCheck(); len(ways) > 0 {
		return append(ways, end)
	}
	return []Way{{"See each of its clusters:", "windlass status " + ro.Policy + " -n " + ro.Namespace}, end}
}

// waveToApprove is the current wave. During catch-up it is empty, and windlass approve finds the wave.
func (ro Rollout) waveToApprove() string {
	if ro.Wave == fleetv1.WaveCatchUp {
		return ""
	}
	return ro.Wave
}

// waysAfterHalt returns the commands that a halted rollout accepts now. Its clusters may have changed since it was halted.
func (ro Rollout) waysAfterHalt(resume string) []Way {
	var ways []Way
	reason := ro.Why.Reason
	failed := slices.ContainsFunc(ro.clusters(), func(c Cluster) bool { return c.Phase == string(fleetv1.UpgradeFailed) })
	byFailure := reason == policy.ReasonCanaryFailed || reason == policy.ReasonFailureBudgetExceeded
	refused := slices.ContainsFunc(ro.Waves, func(w Wave) bool { return w.refusesResume(reason) })
	switch {
	case failed && (byFailure || refused && reason != policy.ReasonCanaryRemoved):
		ways = append(ways, retry(ro))
	case byFailure && slices.ContainsFunc(ro.clusters(), func(c Cluster) bool {
		return c.Wave == fleetv1.WaveCanaries && c.Phase == string(fleetv1.UpgradeIneligible)
	}):
		resume = "Continue with the other canaries:"
	case byFailure:
		resume = "The failed clusters have recovered. Continue:"
	}
	if !refused {
		ways = append(ways, Way{resume, act(ro, "resume")})
	}
	if len(ways) == 0 {
		return []Way{{"Cancel it, then choose another canary in the policy:", act(ro, "cancel")}}
	}
	return append(ways, Way{"Or cancel the rollout:", act(ro, "cancel")})
}

// refusesResume reports whether a rollout is halted in a wave that has lost clusters and needs a success first.
func (w Wave) refusesResume(reason string) bool {
	has := func(phases ...policy.ClusterPhase) bool {
		return slices.ContainsFunc(w.Clusters, func(c Cluster) bool { return slices.Contains(phases, policy.ClusterPhase(c.Phase)) })
	}
	switch {
	case w.Phase != string(fleetv1.WaveHalted), has(policy.Succeeded): // w.Succeeded includes failed clusters that are at the target now
		return false
	case w.Canary:
		return has(policy.Failed, policy.Removed, policy.Ineligible)
	}
	ended := reason == policy.ReasonNothingProven || !has(policy.Pending, policy.Progressing, policy.Verifying, policy.Holding, policy.Deferred)
	return ended && has(policy.Failed)
}

// skip returns the command that skips a cluster. The last canary cannot be skipped, so there it cancels the rollout.
func (ro Rollout) skip(when, cluster string) Way {
	named := func(c Cluster) bool { return c.Name == cluster }
	another := func(c Cluster) bool {
		phase := policy.ClusterPhase(c.Phase)
		return !named(c) && (!phase.Ended() || phase == policy.Deferred || phase == policy.Succeeded && c.Why.Reason == policy.ReasonProven)
	}
	for _, w := range ro.Waves {
		if w.Canary && slices.ContainsFunc(w.Clusters, named) && !slices.ContainsFunc(w.Clusters, another) {
			return Way{"It is the last canary. If it cannot be fixed, cancel the rollout:", act(ro, "cancel")}
		}
	}
	return Way{when, act(ro, "skip", cluster)}
}

// waysAround are the commands that lead on where one cluster waits for a person.
func (ro Rollout) waysAround(of Cause) []Way {
	if of.Why.Reason == policy.ReasonAwaitingApproval || of.Why.Reason == policy.ReasonApprovalRejected {
		for _, w := range ro.Waves {
			if slices.ContainsFunc(w.Clusters, func(c Cluster) bool { return c.Name == of.Cluster }) {
				return approval(ro, w.Name)
			}
		}
	}
	if of.Why.Reason == policy.ReasonCheckUnknown || of.Why.Reason == policy.ReasonCheckBlocked {
		return []Way{ro.listCheckRuns(), ro.bypassChecks(of.Cluster)}
	}
	return []Way{ro.skip("Fix the cause, or skip one:", of.Cluster)}
}

// approval leads to the approval of a wave for the plan that is shown.
func approval(ro Rollout, wave string) []Way {
	exact := []string{wave}
	if ro.Digest != "" {
		exact = append(exact, "--digest="+policy.ShortDigest(ro.Digest))
	}
	return []Way{
		{"Review the wave:", act(ro, "approve", wave, "--dry-run=server")},
		{"Then approve it:", act(ro, "approve", exact...)},
	}
}

func thaw(namespace, name string) string {
	if other, its, found := strings.Cut(name, "/"); found {
		namespace, name = other, its
	}
	return "windlass thaw " + name + " -n " + namespace + ` --reason="…"`
}

func planAgain(namespace, name string) Way {
	return Way{"Correct the policy, then check its plan:", "windlass plan " + name + " -n " + namespace}
}

// retry names the clusters that are shown, so that the command does not retry others that fail later.
func retry(ro Rollout) Way {
	var names []string
	for _, c := range ro.clusters() {
		if c.Phase == string(fleetv1.UpgradeFailed) {
			names = append(names, c.Name)
		}
	}
	if len(names) > shown {
		names = []string{"--failed"}
	}
	return Way{"Fix the cause, then retry:", act(ro, "retry", names...)}
}

// act is a command that asks something of a rollout.
func act(ro Rollout, verb string, more ...string) string {
	words := slices.Concat([]string{"windlass", verb, ro.Name}, more, []string{"-n", ro.Namespace, `--reason="…"`})
	return strings.Join(slices.DeleteFunc(words, func(word string) bool { return word == "" }), " ")
}
