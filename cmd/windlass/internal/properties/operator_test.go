// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/cli"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	k8sversion "github.com/windlass-dev/windlass/policy/version"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	// settleTime is how long after the repair a cluster may still fail because of a fault.
	settleTime = machineTimeout + 5*time.Minute
	// longestWait has room for the catch-up of two rollouts, and for progress deadlines.
	longestWait = 3 * catchUp
)

func (f *randomFleet) unfinished() []*fleetv1.Rollout {
	return slices.DeleteFunc(virtual.List[*fleetv1.Rollout](f.Env), func(ro *fleetv1.Rollout) bool { return ro.Status.EndedAt != nil })
}

// finish is an operator who does nothing but run the commands that windlass status lists: first the first one, then the others.
func (f *randomFleet) finish() {
	const maxRestarts = 3 // Each gives all commands a new rollout, in which a bad target fails again.
	tried, restarts := map[string]int{}, 0
	for range 60 {
		ways := f.awaitWays(restarts < maxRestarts)
		if len(ways) == 0 {
			return
		}
		command := slices.MinFunc(ways, func(a, b string) int { return tried[a] - tried[b] })
		if tried[command]++; isRestart(command) {
			restarts++
		}
		before := f.progress()
		f.runCommand(command)
		if !f.RunUntil(2*time.Hour, func() bool { return !maps.Equal(before, f.progress()) }) {
			f.violates("dead end", "%s has no effect", command)
		}
	}
	f.violates("dead end", "the rollouts do not finish after these commands: %v", tried)
}

func isRestart(command string) bool { return strings.HasPrefix(command, "windlass restart ") }

// awaitWays waits until status lists commands, and returns none when all rollouts have ended.
func (f *randomFleet) awaitWays(mayRestart bool) []string {
	ended := func() bool { return len(f.unfinished()) == 0 }
	for until := f.Clock.Now().Add(longestWait); f.Clock.Now().Before(until); {
		f.Run(time.Minute)
		f.RunUntil(settleTime, ended)
		f.restoreVersions()
		f.commitInterveningVersions()
		f.restoreLateCommits()
		f.checkJudges()
		f.checkStops()
		f.addMissingValues()
		f.publishCorrections()
		if ended() {
			return nil
		}
		if ways := slices.DeleteFunc(f.ways(), func(command string) bool { return isRestart(command) && !mayRestart }); len(ways) > 0 {
			return ways
		}
	}
	f.violates("dead end", "rollout %s does not finish, and no action is required", f.unfinished()[0].Name)
	return nil
}

// checkStops requires that a healthy cluster reaches a feasible target. That the operator could cancel or skip it is no excuse.
// Cluster API refuses a new version while pools lack the previous one, so the operator first releases the holds that status lists.
func (f *randomFleet) checkStops() {
	if first := f.needlessStops(); len(first) > 0 {
		f.releaseHolds()
		f.Run(2 * time.Hour)
		f.checkJudges()
		for _, cu := range f.needlessStops() {
			if slices.ContainsFunc(first, func(previous *fleetv1.ClusterUpgrade) bool { return previous.UID == cu.UID }) {
				f.violates("needless stop", "%s is %s with %s, although nothing is wrong with %s: %s",
					cu.Name, cu.Status.Phase, cu.Status.Reason, cu.Spec.Cluster.Name, cu.Status.Message)
			}
		}
	}
}

func (f *randomFleet) needlessStops() (all []*fleetv1.ClusterUpgrade) {
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
			cluster := f.Object(mgmt, "Cluster", cu.Spec.Cluster.Name)
			if cu.Spec.Rollout.UID == ro.UID && f.stopped(ro, cu) && !f.asksOperator(cu) && !f.awaitsRetryOfOther(cu) && cluster != nil && cluster.GetUID() == cu.Spec.Cluster.UID &&
				f.Obstacle(mgmt, cluster.GetName(), ro.Spec.Target) == "" && len(f.notAtTarget(ro.Name, cluster.GetName())) > 0 {
				all = append(all, cu)
			}
		}
	}
	return all
}

// awaitsRetryOfOther reports whether Cluster API refuses a version because a running rollout has left the cluster halfway. Its holds
// are not listed, so the operator has to retry or cancel that rollout first.
func (f *randomFleet) awaitsRetryOfOther(cu *fleetv1.ClusterUpgrade) bool {
	if cu.Status.Reason != policy.ReasonVersionRefused {
		return false
	}
	return slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), func(other *fleetv1.ClusterUpgrade) bool {
		isRunning := slices.ContainsFunc(f.unfinished(), func(ro *fleetv1.Rollout) bool { return ro.UID == other.Spec.Rollout.UID })
		return other.Spec.Cluster == cu.Spec.Cluster && isRunning && slices.Contains(revertReasons, other.Status.Reason)
	})
}

// asksOperator reports whether an upgrade has stopped for a decision that the hub leaves to the operator: whether to overwrite an image
// that another rollout or the owner has written since it failed, or whether a pool that its owner has added gets the template of the others.
func (f *randomFleet) asksOperator(cu *fleetv1.ClusterUpgrade) bool {
	if cu.Status.Reason == policy.ReasonChangedByOther {
		if cu.Status.Retries > 0 && slices.Contains(f.pipeline.edited, cu.Spec.Cluster.Name) && f.failures[cu.Name+" "+cu.Status.Reason] == 1 {
			return true
		}
		all := slices.Concat(virtual.List[*fleetv1.ClusterUpgrade](f.Env), f.deletedUpgrades)
		return cu.Status.Retries > 0 && slices.ContainsFunc(all, func(other *fleetv1.ClusterUpgrade) bool {
			return other.UID != cu.UID && other.Spec.Cluster == cu.Spec.Cluster && slices.ContainsFunc(other.Status.Owners, func(o fleetv1.OwnerProgress) bool {
				return slices.ContainsFunc(cu.Status.Owners, func(own fleetv1.OwnerProgress) bool { return own.GrantedAt.Before(o.GrantedAt) })
			})
		})
	}
	return strings.Contains(cu.Status.Message, "-added") && strings.Contains(cu.Status.Message, "have different machine templates")
}

var revertReasons = []string{policy.ReasonWriteReverted, policy.ReasonCommitReverted, policy.ReasonRevertedTooLate}

// stopped reports whether an upgrade has stopped since the repair, for a reason of its own.
func (f *randomFleet) stopped(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	switch ended := ro.Status.EndedAt; {
	case ro.Status.Phase == fleetv1.RolloutCancelled, ro.Status.Phase == fleetv1.RolloutSuperseded:
		return false
	case ended != nil && f.Clock.Since(ended.Time) > 3*time.Hour:
		return false
	case cu.Status.Reason == policy.ReasonRollbackRequested: // A user has stopped it.
		return false
	case f.isLeftToReviewers(ro, cu):
		return false
	case cu.Status.Phase == fleetv1.UpgradeFailed:
		return f.failedAt[cu.Name].Sub(f.repairedAt) > settleTime && f.failedAt[cu.Name].Sub(f.advisedAt[cu.Spec.Cluster.Name]) > settleTime
	case slices.Contains(revertReasons, cu.Status.Reason): // Like a failure, it lasts until a retry.
		at := cu.Status.LocalFailure.LastAt.Time
		return at.Sub(f.repairedAt) > settleTime && at.Sub(f.advisedAt[cu.Spec.Cluster.Name]) > settleTime
	case ended != nil:
		return cu.Status.Phase == fleetv1.UpgradeDeferred
	case ro.Status.Phase == fleetv1.RolloutHalted, ro.Status.Waiting != nil && ro.Status.Waiting.Reason == policy.ReasonPlanIncomplete:
		return false
	case cu.Status.Reason == policy.ReasonVersionWithdrawn:
		return !f.catalogLacks(ro)
	case cu.Status.Reason == policy.ReasonVersionSuspended && f.hasFailedInLinkedPolicy(ro): // That failure is judged instead.
		return false
	}
	return cu.Status.Until == fleetv1.UntilAct && cu.Status.Phase != fleetv1.UpgradeIneligible && cu.Status.Reason != policy.ReasonCanaryDeferred
}

// hasFailedInLinkedPolicy reports whether the version of a minor upgrade has failed as a patch, or the reverse. They share failures.
func (f *randomFleet) hasFailedInLinkedPolicy(ro *fleetv1.Rollout) bool {
	linked := map[string]string{minorPolicy: patchPolicy, patchPolicy: minorPolicy}[ro.Spec.Policy.Name]
	all := slices.Concat(virtual.List[*fleetv1.ClusterUpgrade](f.Env), f.deletedUpgrades)
	return slices.ContainsFunc(all, func(cu *fleetv1.ClusterUpgrade) bool {
		other := f.rollouts[cu.Spec.Rollout.Name]
		return other.policy == linked && other.target.Version == ro.Spec.Target.Version && !f.failedAt[cu.Name].IsZero()
	})
}

// progress is the phase of each rollout and of each cluster.
func (f *randomFleet) progress() map[string]string {
	all := map[string]string{}
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		all[ro.Name] = fmt.Sprint(ro.Status.Phase, ro.Status.ResumedAt)
		if w := ro.Status.Waiting; w != nil && w.Reason == policy.ReasonVersionBlocked { // it may have been halted before
			all[ro.Name] += w.Reason
		}
	}
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		all[cu.Name] = fmt.Sprint(cu.Status.Phase, cu.Status.Retries, cu.Status.AwaitedProposal() != nil)
	}
	return all
}

// ways returns the commands that status lists for the unfinished rollouts, and that change something without further input.
func (f *randomFleet) ways() (commands []string) {
	for _, item := range f.required() {
		open := slices.ContainsFunc(f.unfinished(), func(ro *fleetv1.Rollout) bool { return item.Name == ro.Name })
		for _, step := range item.Steps {
			if open && !approves(step) && (isAction(step) || catalogCommand.MatchString(step.Command("", ""))) {
				commands = append(commands, step.Command("", ""))
			}
			if command := reviewCommand(step); open && command != "" {
				commands = append(commands, command)
			}
		}
	}
	return commands
}

var adviceToSetVersion = regexp.MustCompile(`was set back to .*Set spec.version of (\w+)/(\S+) to (v[^\s;]*\w)`)

// restoreVersions follows the advice for a control plane that its owner has set back.
func (f *randomFleet) restoreVersions() {
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		m := adviceToSetVersion.FindStringSubmatch(cu.Status.Message)
		if m == nil || f.Object(mgmt, m[1], m[2]) == nil {
			continue
		}
		if current, _, _ := unstructured.NestedString(f.Object(mgmt, m[1], m[2]).Object, "spec", "version"); k8sversion.Newer(m[3], current) {
			f.note("set %s to %s", m[2], m[3])
			f.SetField(mgmt, m[1], m[2], m[3], "spec", "version")
		}
	}
}

// restoreLateCommits follows the advice for a commit that has arrived after the hub's revert, where no retry is offered.
func (f *randomFleet) restoreLateCommits() {
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		isWithdrawn := cu.Spec.Intent == fleetv1.IntentWithdraw && cu.Status.Phase == fleetv1.UpgradeHolding
		if name := cu.Spec.Cluster.Name; isWithdrawn && strings.Contains(cu.Status.Message, "restore the target in Git: git revert") {
			f.note("restore the target of %s", name)
			f.pipeline.edited = append(f.pipeline.edited, name)
			f.Owner(mgmt, name).Revert()
			f.Run(2 * time.Hour)
			f.advisedAt[name] = f.Clock.Now()
		}
	}
}

var adviceToCommit = regexp.MustCompile(`Set the version in Git to (v[^\s;]*\w)`)

// commitInterveningVersions follows the advice for a commit that Cluster API refuses because of another version.
func (f *randomFleet) commitInterveningVersions() {
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		if m, name := adviceToCommit.FindStringSubmatch(cu.Status.Message), cu.Spec.Cluster.Name; m != nil && cu.Status.Phase == fleetv1.UpgradeHolding {
			f.note("commit %s for %s", m[1], name)
			f.pipeline.edited = append(f.pipeline.edited, name)
			f.Owner(mgmt, name).Commit("version", m[1])
			f.Run(2 * time.Hour)
			f.releaseHolds()
			f.advisedAt[name] = f.Clock.Now()
		}
	}
}

// releaseHolds runs the commands that status lists for holds.
func (f *randomFleet) releaseHolds() {
	for _, item := range f.required() {
		if item.Hold != nil {
			f.runCommand(item.Steps[len(item.Steps)-1].Command("", ""))
		}
		for _, step := range item.Steps[len(item.Steps)-len(item.CausedHolds):] {
			f.runCommand(step.Command("", ""))
		}
	}
}

// runCommand runs a command that status has listed, which must be accepted.
func (f *randomFleet) runCommand(command string) {
	f.note("$ %s", command)
	if f.runReviewCommand(command) {
		return
	}
	if patch := catalogCommand.FindStringSubmatch(command); patch != nil {
		f.patchCatalog(patch[1])
		return
	}
	if out, code := f.windlass(strings.Fields(command)[1:]...); code != 0 {
		f.violates("dead end", "%s is refused: %s", command, out)
	}
}

func (f *randomFleet) windlass(args ...string) (string, int) {
	return f.windlassIn(f.Env, args...)
}

func (f *randomFleet) windlassIn(e *virtual.Env, args ...string) (string, int) {
	var out bytes.Buffer
	f.commands++
	code := cli.Dependencies{
		Connect: func(cfg *rest.Config) (client.WithWatch, error) { return clitest.ConnectTo(e, cfg) },
		Now:     f.Clock.Now, Suffix: func() string { return fmt.Sprint(f.commands) },
	}.Run(context.Background(), append([]string{"windlass"}, args...), &out, &out)
	return out.String(), code
}
