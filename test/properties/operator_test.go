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

	"github.com/windlass-dev/windlass/cmd/windlass/cli"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	k8sversion "github.com/windlass-dev/windlass/policy/version"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/virtual"
)

// settleTime is how long after the repair a cluster may still fail because of a fault.
func (f *randomFleet) settleTime() time.Duration { return machineTimeout + 5*time.Minute + f.jobTime }

func (f *randomFleet) unfinished() []*fleetv1.Rollout {
	return slices.DeleteFunc(virtual.List[*fleetv1.Rollout](f.Env), func(ro *fleetv1.Rollout) bool { return ro.Status.EndedAt != nil })
}

// finish is an operator who does nothing but run the commands that windlass status lists: first the first one, then the others. That
// operator gives up no healthy cluster.
func (f *randomFleet) finish() {
	const maxRestarts = 3 // Each gives all commands a new rollout, in which a bad target fails again.
	const maxAttempts = 3
	tried, restarts := map[string]int{}, 0
	for range 60 {
		ways := f.awaitWays(restarts < maxRestarts)
		if len(ways) == 0 {
			return
		}
		for _, cu := range f.healthyUpgrades(f.isStuck) {
			ways = slices.DeleteFunc(ways, func(command string) bool { return givesUp(command, cu) || tried[command] >= maxAttempts })
		}
		if len(ways) == 0 {
			f.checkStops(f.isStuck)
			continue
		}
		if ways = f.withoutNeedlessCancel(ways); len(ways) == 0 {
			if !f.correctTemplates() {
				f.acceptUnverifiedReleases()
			}
			f.Run(2 * time.Hour)
			continue
		}
		command := slices.MinFunc(ways, func(a, b string) int { return tried[a] - tried[b] })
		if tried[command]++; isRestart(command) {
			restarts++
		}
		before := f.progress()
		f.runCommand(command)
		hasEffect := func() bool { return !maps.Equal(before, f.progress()) }
		if !f.RunUntil(time.Minute, hasEffect) && slices.Contains(f.ways(), command) && !f.RunUntil(2*time.Hour, hasEffect) {
			f.violates("dead end", "%s has no effect", command)
		}
	}
	f.violates("dead end", "the rollouts do not finish after these commands: %v", tried)
}

// correctTemplates follows the advice to correct the target of a policy, and reports whether that has named other templates.
func (f *randomFleet) correctTemplates() (corrected bool) {
	for _, item := range f.required() {
		for _, step := range item.Steps {
			if !strings.Contains(strings.ToLower(step.When), "correct the target") || !f.replace {
				continue
			}
			virtual.Edit(f.Env, step.Args[1], func(p *fleetv1.RolloutPolicy) {
				t := p.Spec.Target.ClusterAPI
				for _, name := range []*string{&t.ClusterClass, &t.Templates.ControlPlane, &t.Templates.Workers} {
					if *name != "" && *name != "good" && !strings.Contains(*name, "${") {
						f.note("correct %s in policy %s", *name, p.Name)
						*name = "good"
						corrected = true
					}
				}
			})
		}
	}
	return corrected
}

// givesUp reports whether a command ends an upgrade without its target.
func givesUp(command string, cu *fleetv1.ClusterUpgrade) bool {
	words := strings.Fields(command)
	if slices.Contains(words, cu.Spec.Rollout.Name) {
		return words[1] == "cancel" || words[1] == "skip" && strings.Contains(command, cu.Spec.Cluster.Name)
	}
	return strings.Contains(command, "block") && !strings.Contains(command, "unblock")
}

// withoutNeedlessCancel omits the cancellation of a rollout that has yet to reach a healthy cluster, and has found no fault in its target.
func (f *randomFleet) withoutNeedlessCancel(ways []string) []string {
	for _, cu := range f.healthyUpgrades(f.mayStillStart) {
		ways = slices.DeleteFunc(ways, func(command string) bool {
			return strings.HasPrefix(command, "windlass cancel "+cu.Spec.Rollout.Name+" ")
		})
	}
	return ways
}

func isRestart(command string) bool { return strings.HasPrefix(command, "windlass restart ") }

// awaitWays waits until status lists commands, and returns none when all rollouts have ended.
func (f *randomFleet) awaitWays(mayRestart bool) []string {
	ended := func() bool { return len(f.unfinished()) == 0 }
	last, since := f.achievements(), f.Clock.Now()
	for end := since.Add(longestPause); f.Clock.Since(since) < longestSilence && f.Clock.Now().Before(end); {
		f.Run(time.Minute)
		f.RunUntil(15*time.Minute+f.Clock.Since(since)/3, ended)
		if now := f.achievements(); now != last {
			last, since = now, f.Clock.Now()
		}
		f.restoreVersions()
		f.commitInterveningVersions()
		f.restoreLateCommits()
		f.checkJudges()
		f.checkStops(f.hasFailedAnew)
		f.addMissingValues()
		f.publishCorrections(f.Clock.Since(since))
		if ended() {
			return nil
		}
		if ways := slices.DeleteFunc(f.ways(), func(command string) bool { return isRestart(command) && !mayRestart }); len(ways) > 0 {
			return ways
		}
		if slices.ContainsFunc(f.required(), f.isSharedHold) {
			f.releaseHolds()
		}
	}
	f.violates("dead end", "rollout %s does not finish, and no action is required", f.unfinished()[0].Name)
	return nil
}

// progress is the phase of each rollout and of each cluster.
func (f *randomFleet) progress() map[string]string {
	all := map[string]string{}
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		all[ro.Name] = fmt.Sprint(ro.Status.Phase, ro.Status.ResumedAt)
	}
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		all[cu.Name] = fmt.Sprint(cu.Status.Phase, cu.Status.Retries, cu.Status.AwaitedProposal() != nil)
	}
	return all
}

// ways returns the commands that status lists for the unfinished rollouts, and that change something without further input.
func (f *randomFleet) ways() (commands []string) {
	for _, item := range f.required() {
		open := slices.ContainsFunc(f.unfinished(), func(ro *fleetv1.Rollout) bool { return item.Name == ro.Name }) || f.isSharedHold(item)
		for _, step := range item.Steps {
			if open && !approves(step) && (isAction(step) || catalogCommand.MatchString(step.Command("", ""))) {
				commands = append(commands, step.Command("", ""))
			}
			// The action of a broken cluster names the proposal of its rollback.
			if command := reviewCommand(step); command != "" && (open || item.Kind == "WorkloadCluster") {
				commands = append(commands, command)
			}
		}
	}
	return commands
}

// isSharedHold reports whether an unfinished rollout waits for the pools that an earlier upgrade has left held.
func (f *randomFleet) isSharedHold(item advice.Item) bool {
	isDeferred := func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Status.Phase == fleetv1.UpgradeDeferred && cu.Path() == item.Name
	}
	hasHolds := item.Hold != nil || len(item.CausedHolds) > 0
	return hasHolds && slices.ContainsFunc(f.unfinished(), func(ro *fleetv1.Rollout) bool {
		isOwn := item.Policy == ro.Spec.Policy.Name && slices.ContainsFunc(f.upgradesOf(ro), isDeferred)
		return isOwn || slices.Contains(item.OtherPolicies, ro.Spec.Policy.Name)
	})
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
		hasHolds := item.Hold != nil || len(item.CausedHolds) > 0
		for _, step := range item.Steps {
			if hasHolds && step.Verb == "cleanup" {
				f.runCommand(step.Command("", ""))
			}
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
	if words := strings.Fields(command); strings.HasPrefix(command, "windlass catalog unblock ") && !slices.Contains(words, "--value") {
		delete(f.stops.catalog.blockedAt, words[4])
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
