// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package properties_test tests the controllers and the CLI together on random fleets. It runs the commands that windlass status prints.
//
// Each case draws a small fleet with approvals, limits, staging, checks, edits, stops and faults. It fails on a violated guarantee, a
// dead end, or views that disagree. Its judges read no reason or message: a rollout must proceed or be named by a required action within
// 36 hours, and a healthy cluster must get its target without cancel or skip.
//
// Try new cases after you change a decision. A failure does not end the search:
//
//	go test ./test/properties -run 'TestRolloutsTell|TestDraftedSettingsT' -rapid.checks=667 -store -v -timeout 3h
//
// These are 1,000 cases, since the second property runs half of -rapid.checks. -rapid.seed sets the seed of the first case, and each
// further case has the next one. -with 'in place: false; Git: true' fixes some choices.
//
// -store writes each case that fails to testdata/<property>/<seed>.case, with one choice in each line. Name the file after its fault, and
// commit it with the fix. TestCasesThatASearchHasFound replays all of them, and prints their history in lines with ">":
//
//	go test ./test/properties -run TestCasesThat/<name> -v
//
// A case that is found before its fix has the extension .unfixed, and only -unfixed replays it.
//
// Each case also draws the order of reconciles. -with 'reconciled last: none; reacts first: hub; policies poll: each minute'
// is that of the scenarios.
//
// A replay fails if a stored choice no longer exists, or is not drawn. A draw that the file lacks takes its first value, so give a new
// draw a new label, and list first the value that changes nothing.
package properties_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

// Each case draws up to three clusters, and up to seven events and faults. A copy of the fleet keeps these faults for up to two days.
// The case itself repairs them, and runs the commands that windlass status prints until all rollouts have ended. After a rollback, it
// publishes a correction or cancels the rollout. A case fails if:
//
//   - the judge of the guarantees finds a violation, or an object is written 150 times within five minutes;
//   - a Rollout's values differ from those of the catalog at its creation, a new image gets no rollout, or a password in a variable
//     reaches the inventory;
//   - Git differs from a cluster that has succeeded;
//   - a plan omits a cluster that lacks its target, or a rollback succeeds while one of its node groups has the new release;
//   - while faults persist, a rollout makes no progress for longestSilence and requires no action;
//   - a rollout does not finish, or a printed command is refused or has no effect;
//   - status, doctor, the dashboard and the metrics list different actions, a copy of the hub refuses an offered step, or a rollout
//     that can finish gets only cancel;
//   - a healthy cluster does not reach a feasible target, even if the operator could cancel or skip it;
//   - after all faults, a healthy cluster lacks the usable release of a policy, and no required action covers it;
//   - something is left behind that windlass status does not list.

const (
	machineTimeout = 10 * time.Minute
	// catchUp outlasts all events.
	catchUp = 6 * time.Hour
)

// TestRolloutsTellTheTruthHaveNoDeadEndAndLeaveNothingBehind mixes faults, crashes, edits, deletions, commands and what cluster owners
// do, for both upgrade methods.
func TestRolloutsTellTheTruthHaveNoDeadEndAndLeaveNothingBehind(t *testing.T) {
	t.Parallel()
	checkProperty(t, "rollouts", 1)
}

// TestDraftedSettingsTellTheTruthToo has the same property for fleets with a minor policy and the other settings of drafts.
func TestDraftedSettingsTellTheTruthToo(t *testing.T) {
	t.Parallel()
	checkProperty(t, "drafts", 2)
}

func checkRollouts(f *randomFleet) {
	for range oneOf(f, "events", 1, 2, 3, 4, 5, 6, 7) {
		f.wait()
		f.checkJudges()
		if f.disturb(); f.oneIn(4, "the faults persist") {
			f.checkStalls()
		}
	}
	f.Run(oneOf(f, "until the repair", 0, 5*time.Minute, 5*time.Minute, time.Hour))
	f.checkStalls()
	f.repair()
	for more := true; more; more = len(f.unfinished()) > 0 { // a policy may start its next step
		f.finish()
		f.Run(machineTimeout)
	}
	f.checkNewestImage()
	f.checkGit()
	f.checkLeftovers()
	f.checkReach()
}

func (f *randomFleet) checkJudges() {
	f.t.Helper()
	if len(f.judge.Violations) > 0 {
		f.violates("judge", "%s", strings.Join(f.judge.Violations, "\n"))
	}
	if len(f.lies) > 0 {
		f.violates("truth", "%s", strings.Join(f.lies, "\n"))
	}
	f.checkAdvice()
}

func (f *randomFleet) violates(invariant, format string, args ...any) {
	f.t.Helper()
	status, _ := f.windlass("status", "--all")
	f.t.Fatalf("%s: %s\nat %s windlass status prints:\n%s", invariant, fmt.Sprintf(format, args...), f.Clock.Now().Format(time.TimeOnly), status)
}

// observe is called after each write by any client.
func (f *randomFleet) observe(before, after client.Object) {
	f.trace(before, after)
	f.recordRollout(before, after)
	switch o := after.(type) {
	case nil:
		if cu, is := before.(*fleetv1.ClusterUpgrade); is {
			f.deletedUpgrades = append(f.deletedUpgrades, cu)
		}
		return
	case *fleetv1.Rollout:
		f.notifyApprovers()
		f.judgeCopy(o, before == nil)
		if previous, is := before.(*fleetv1.Rollout); is && previous.Status.Plan == nil && o.Status.Plan != nil {
			f.judgePlan(o)
		}
	case *fleetv1.WorkloadCluster:
		if strings.Contains(fmt.Sprint(o.Status.Variables), virtual.Password) {
			f.lies = append(f.lies, "the inventory has the password of "+o.Name)
		}
	case *fleetv1.ClusterUpgrade:
		if previous, is := before.(*fleetv1.ClusterUpgrade); is && previous.Status.Phase != o.Status.Phase {
			f.observePhase(o)
		}
	case *fleetv1.CheckRun:
		f.judgeRun(before, o)
	}
	f.countWrite(after)
}

// recordRollout keeps what outlasts a deletion: the target of each Rollout, and whether a cluster has failed or was lost in it.
func (f *randomFleet) recordRollout(before, after client.Object) {
	failedIn := ""
	switch o := after.(type) {
	case *fleetv1.Rollout:
		if before == nil {
			known := knownRollout{policy: o.Spec.Policy.Name, target: o.Spec.Target, rollback: o.Spec.Rollback}
			for _, p := range virtual.List[*fleetv1.RolloutPolicy](f.Env) {
				if p.Name == known.policy {
					known.declared = p.Spec.Target
				}
			}
			f.rollouts[o.Name] = known
		}
	case *fleetv1.ClusterUpgrade:
		if o.Status.Phase == fleetv1.UpgradeFailed || o.Status.Phase == fleetv1.UpgradeRemoved && o.Status.StartedAt != nil {
			failedIn = o.Spec.Rollout.Name
		}
	case *fleetv1.CheckRun:
		if o.Spec.Rollout != nil && o.Spec.At == fleetv1.Soak && o.Status.Result == fleetv1.CheckFailed {
			failedIn = o.Spec.Rollout.Name
		}
	}
	if known, found := f.rollouts[failedIn]; found {
		known.hasFailure = true
		f.rollouts[failedIn] = known
	}
}

func (f *randomFleet) observePhase(cu *fleetv1.ClusterUpgrade) {
	switch cu.Status.Phase {
	case fleetv1.UpgradeFailed:
		f.failedAt[cu.Name] = f.Clock.Now()
		f.failedAtObstacle[cu.Name] = f.Obstacle(mgmt, cu.Spec.Cluster.Name, f.rollouts[cu.Spec.Rollout.Name].target) != ""
	case fleetv1.UpgradeSucceeded:
		f.successes++
		f.upgradedBy[cu.Spec.Cluster.Name] = f.rollouts[cu.Spec.Rollout.Name].policy
		if f.rollouts[cu.Spec.Rollout.Name].rollback != nil { // The judge of the guarantees compares the other successes.
			f.judgeTarget(cu.Spec.Rollout.Name, cu.Spec.Cluster.Name)
		}
	}
}

// writePeriod is an object in one period of five minutes.
type writePeriod struct {
	object types.UID
	start  time.Time
}

// countWrite finds controllers that keep writing an object (invariant "Bounded objects and writes"). A loop is expensive, so the case ends at once.
func (f *randomFleet) countWrite(o client.Object) {
	const most = 150
	period := writePeriod{o.GetUID(), f.Clock.Now().Truncate(5 * time.Minute)}
	if f.writes[period]++; f.writes[period] == most {
		f.After(0, func() { f.violates("invariant 18", "%s is written %d times within five minutes", period.object, most) })
	}
}

// judgePlan requires that a plan omits only clusters that have its target. A step or a rollback has only some clusters, and the plan
// for an unreachable management cluster rests on what was last read there.
func (f *randomFleet) judgePlan(ro *fleetv1.Rollout) {
	if ro.Spec.Step || ro.IsRollback() || f.stops.unreachable {
		return
	}
	for _, name := range f.names("Cluster") {
		isPlanned := slices.ContainsFunc(f.upgradesOf(ro), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Cluster.Name == name })
		if f.selects(ro.Spec.Policy.Name, name) && !isPlanned {
			f.judgeTarget(ro.Name, name)
		}
	}
}

// judgeTarget compares a cluster that the hub takes for finished with its management cluster and its nodes.
func (f *randomFleet) judgeTarget(rollout, cluster string) {
	if problems := f.notAtTarget(rollout, cluster); len(problems) > 0 {
		f.lies = append(f.lies, fmt.Sprintf("rollout %s reports %s at its target: %s", rollout, cluster, strings.Join(problems, "; ")))
	}
}

// checkLeftovers runs the commands that status lists for holds. Nothing may be left after that.
func (f *randomFleet) checkLeftovers() {
	f.RunUntil(time.Hour, func() bool { return len(f.Leftovers(mgmt)) == 0 })
	f.checkJudges()
	f.releaseHolds()
	if f.git {
		f.Run(time.Minute) // the hub removes the record of a commit after its last hold
	}
	if len(f.unfinished()) > 0 { // Another policy has waited for that hold.
		f.finish()
		f.RunUntil(time.Hour, func() bool { return len(f.Leftovers(mgmt)) == 0 })
		f.releaseHolds()
		f.Run(time.Minute)
	}
	if len(f.Leftovers(mgmt)) > 0 {
		f.decideWithdrawnReleases()
		f.acceptUnverifiedReleases()
		f.releaseHolds() // The rollouts that these commands have started can leave holds, too.
		f.RunUntil(time.Hour, func() bool { return len(f.Leftovers(mgmt)) == 0 })
	}
	noJob := func(line string) bool { return !strings.HasPrefix(line, "Job ") }
	if left := f.Leftovers(mgmt); (len(f.movedAt) > 0 || len(f.jobKeepers) > 0 && f.jobKeepers[0] != f.Hub) && len(left) > 0 && !slices.ContainsFunc(left, noJob) {
		f.Run(24 * time.Hour) // only its TTL removes the Job of a moved cluster, or of a run that was deleted before a restart of the hub
	}
	if left := slices.DeleteFunc(f.Leftovers(mgmt), f.announcesAwaitedRelease); len(left) > 0 {
		f.violates("left behind", "status does not list:\n%s", strings.Join(left, "\n"))
	}
	if !f.RunUntil(time.Hour, func() bool { return len(f.LeftBranches()) == 0 }) {
		f.violates("left behind", "the branches %q", f.LeftBranches())
	}
}

// announcesAwaitedRelease reports whether a leftover is the next upgrade of a cluster, whose policy has yet to start it and requires action.
func (f *randomFleet) announcesAwaitedRelease(leftover string) bool {
	cluster, isAnnouncement := strings.CutSuffix(strings.TrimPrefix(leftover, "Cluster "), ": windlass.dev/next-upgrade")
	return isAnnouncement && slices.ContainsFunc(f.required(), func(item advice.Item) bool {
		return item.Kind == "RolloutPolicy" && (f.selects(item.Policy, cluster) || f.followerSelects(item.Policy, cluster))
	})
}

// followerSelects reports whether a cluster belongs to a policy that waits for another one to verify its releases.
func (f *randomFleet) followerSelects(earlier, cluster string) bool {
	return slices.ContainsFunc(virtual.List[*fleetv1.RolloutPolicy](f.Env), func(p *fleetv1.RolloutPolicy) bool {
		return p.Spec.Target.Follow != nil && p.Spec.Target.Follow.After == earlier && f.selects(p.Name, cluster)
	})
}

// decideWithdrawnReleases follows the advice for a policy that requires a change of its catalog. Until then, its clusters announce the
// release that it waits for.
func (f *randomFleet) decideWithdrawnReleases() {
	for _, item := range f.required() {
		if len(item.Steps) > 0 && catalogCommand.MatchString(item.Steps[0].Command("", "")) {
			f.runCommand(item.Steps[0].Command("", ""))
			f.finish()
			f.RunUntil(time.Hour, func() bool { return len(f.Leftovers(mgmt)) == 0 })
		}
	}
}

var acceptCommand = regexp.MustCompile(`^kubectl annotate rolloutpolicy (\S+) .*accept-unverified=(\S+)$`)

// acceptUnverifiedReleases follows the advice for a policy whose release staging cannot verify. Its clusters announce that release too.
func (f *randomFleet) acceptUnverifiedReleases() {
	for _, item := range f.required() {
		for _, step := range item.Steps {
			if match := acceptCommand.FindStringSubmatch(step.Command("", "")); match != nil {
				f.note("$ %s", match[0])
				virtual.Edit(f.Env, match[1], func(p *fleetv1.RolloutPolicy) {
					metav1.SetMetaDataAnnotation(&p.ObjectMeta, fleetv1.AcceptUnverifiedAnnotation, match[2])
				})
				f.Run(time.Minute)
				f.finish()
				f.RunUntil(time.Hour, func() bool { return len(f.Leftovers(mgmt)) == 0 })
			}
		}
	}
}
