// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

const imageB = "v1.33.7 with image=eu-b"

// reviewAt stores the result of a review, as the hub does.
func (f *fixture) reviewAt(now time.Time) { f.Status = f.Reviewed(now).Status }

// watch reviews the clusters each minute between two times, in hours ago.
func (f *fixture) watch(from, to float64) {
	for now := ago(from); !now.After(ago(to)); now = now.Add(time.Minute) {
		f.reviewAt(now)
	}
}

// outage lets the check of a cluster fail between two times, and pass afterwards.
func (f *fixture) outage(u *release.Upgrade, from, to float64) {
	u.Checks = checkSince(policy.CheckFailed, from)
	f.watch(from, to)
	if to > 0 {
		u.Checks = checkSince(policy.CheckPassed, to)
		f.reviewAt(ago(to))
	}
}

// witnessed has rolled out eu-b ten hours ago, to the canary eu-1 and then to eu-2. eu-3 still waits for it. The soak takes an hour.
func witnessed() *fixture {
	f := upToDate()
	f.Settings.Soak = time.Hour
	f.Settings.RollsBackPatches = true
	f.addCluster("eu-3", v7, "eu-a")
	f.publish(90, v7, "eu-b")
	r := f.start(v7, "eu-b")
	r.CreatedAt = ago(12)
	f.try(r, policy.Succeeded, policy.EvidencePassed)
	f.upgrade(r, "eu-2", policy.Succeeded)
	return f
}

// beforePass takes the pass from the canary.
func beforePass(f *fixture) { f.Rollouts[1].Artifacts[0].Evidence = policy.EvidenceUntested }

func (f *fixture) canary() *release.Upgrade { return f.upgrades[2] }

func (f *fixture) other() *release.Upgrade { return f.upgrades[3] }

// undoAt rolls back a cluster some hours ago. The rollback fails its check if the cluster stays broken.
func (f *fixture) undoAt(u *release.Upgrade, hoursAgo float64, heals bool) {
	r := f.rollBack(u)
	r.CreatedAt = ago(hoursAgo + 2)
	r.EndedAt = ago(hoursAgo)
	f.lastUpgrade().StartedAt = ago(hoursAgo)
	if heals {
		u.Checks = checkSince(policy.CheckPassed, hoursAgo)
		f.Workload(u.Cluster).Health = policy.Healthy
	} else {
		r.Running = true
		r.Phase = policy.PhaseHalted
		f.lastUpgrade().Phase = policy.Failed
		f.lastUpgrade().Reason = policy.ReasonCheckFailed
	}
	f.reviewAt(ago(hoursAgo))
}

// sequence describes the incidents, the hold of the second rollout, and what starts now.
func sequence(f *fixture) (all []string) {
	v := f.decide()
	f.reviewAt(noon)
	for _, x := range f.Status.Incidents {
		line := strings.TrimSpace(fmt.Sprint(x.Cluster, " ", x.State, " ", x.Result))
		if x.RequiresAction {
			line += ", action"
		}
		all = append(all, line)
	}
	if hold := f.Hold(f.Rollouts[1]); hold != nil {
		all = append(all, hold.Reason)
	}
	for _, r := range v.Rollbacks {
		all = append(all, "undo "+r.Upgrade.Path)
	}
	if v.Start != nil && v.Start.Record.Repeats {
		all = append(all, "repeat")
	}
	return all
}

func TestABrokenWitnessSuspendsItsArtifactAndIsUndoneOnlyBeforeItsPass(t *testing.T) {
	const undone, stuck = "eu-1 Suspended; VersionSuspended; undo eu-1", "eu-1 Suspended, action; VersionSuspended"
	suspendTwice := func(f *fixture) {
		for _, from := range []float64{9, 6} {
			f.outage(f.canary(), from, from-1)
			f.watch(from-1, from-3)
		}
	}
	scenarios{
		"all are well":                             {unchanged, ""},
		"broken for 20 minutes":                    {func(f *fixture) { f.outage(f.canary(), 1.0/3, 0) }, "eu-1 Broken; WaitingForTrial"},
		"it has recovered before":                  {func(f *fixture) { f.outage(f.canary(), 0.4, 0.1) }, ""},
		"broken for 30 minutes":                    {func(f *fixture) { f.outage(f.canary(), 0.5, 0) }, "eu-1 Suspended; VersionSuspended"},
		"broken for two hours":                     {func(f *fixture) { f.outage(f.canary(), 2, 0) }, stuck},
		"unhealthy for two hours":                  {func(f *fixture) { f.becomeUnhealthy("eu-1", 2); f.watch(2, 0) }, stuck},
		"broken before its pass":                   {func(f *fixture) { beforePass(f); f.outage(f.canary(), 2, 0) }, undone},
		"it soaks again":                           {func(f *fixture) { f.outage(f.canary(), 2, 0.9); f.watch(0.9, 0) }, "eu-1 Soaking; WaitingForTrial"},
		"it has soaked again":                      {func(f *fixture) { f.outage(f.canary(), 2, 1); f.watch(1, 0) }, "eu-1 Ended"},
		"its third suspension":                     {func(f *fixture) { suspendTwice(f); f.outage(f.canary(), 0.5, 0) }, stuck},
		"it has soaked after its third suspension": {func(f *fixture) { suspendTwice(f); f.outage(f.canary(), 3, 2); f.watch(2, 0) }, "eu-1 Ended"},
		"the hub was away for most of the fault":   {func(f *fixture) { f.canary().Checks = checkSince(policy.CheckFailed, 9); f.watch(9, 8) }, "eu-1 Suspended; VersionSuspended"},
		"the hub was away for most of the soak":    {func(f *fixture) { f.outage(f.canary(), 9, 8) }, "eu-1 Soaking; WaitingForTrial"},
		"its check has had no data since": {func(f *fixture) {
			f.outage(f.canary(), 4, 3.9)
			f.outage(f.canary(), 3, 2)
			f.canary().Checks = checkSince(policy.CheckUnknown, 2)
		}, stuck},
		"the fault began after three days": {func(f *fixture) { f.canary().EndedAt = ago(75); f.outage(f.canary(), 2, 0) }, stuck},
		"a Freeze holds its rollback": {func(f *fixture) {
			f.outage(f.canary(), 3, 0)
			f.undo(f.canary()).Reason = policy.ReasonFrozen
		}, stuck},
		"its owner has put the previous image back": {func(f *fixture) {
			f.outage(f.canary(), 1, 0)
			f.install("eu-1", v7, "eu-a")
			f.canary().Checks = checkSince(policy.CheckPassed, 0)
		}, "eu-1 Failed; VersionSuspended"},
		"it is deleted while it is suspended": {func(f *fixture) { f.outage(f.canary(), 1, 0); f.clusters = f.clusters[1:] }, "eu-1 Failed; VersionSuspended"},
		"a user declares the fault unrelated": {func(f *fixture) {
			f.cannotRestore = true
			f.outage(f.canary(), 3, 0)
			f.Settings.Dismissals = []string{f.Status.Incidents[0].Dismissal()}
		}, "eu-1 Ended"},
		"a user has declared an earlier fault unrelated": {func(f *fixture) {
			f.Settings.Dismissals = []string{release.Incident{Cluster: "eu-1", BrokeAt: ago(8)}.Dismissal()}
			f.outage(f.canary(), 2, 0)
		}, stuck},
		"a user promotes the rollout":             {func(f *fixture) { f.becomeUnhealthy("eu-1", 1); f.watch(1, 0); f.Rollouts[1].UserPromotedAt = noon }, "eu-1 Ended"},
		"another cluster than a witness breaks":   {func(f *fixture) { f.outage(f.other(), 3, 0) }, "eu-2 Broken"},
		"the upgrade is older than this sequence": {func(f *fixture) { f.Status.ObservedSince = ago(5); f.outage(f.canary(), 3, 0) }, ""},
		"manual recovery suspends, and undoes nothing": {func(f *fixture) {
			beforePass(f)
			f.Policy.Recovers = false
			f.Settings.RollsBack = false
			f.outage(f.canary(), 3, 0)
		}, "eu-1 Suspended, action; VersionSuspended"},
		"a stored grace period finishes": {func(f *fixture) {
			f.addFollower()
			f.Status.Suspensions = suspended(imageB, "eu-1", 1.4)
			f.Status.Suspensions[0].GraceUntil = ago(0.1)
			f.outage(f.canary(), 0.2, 0)
		}, stuck},
	}.run(t, witnessed, sequence)
}

func TestAnArtifactHasFailedAfterTheRollbackOfAWitness(t *testing.T) {
	const inVain = "eu-1 Failed NotHealed, action; VersionSuspended"
	broken := func() *fixture {
		f := witnessed()
		f.outage(f.canary(), 6, 0)
		f.Rollouts[1].Phase = policy.PhasePaused
		f.Rollouts[1].Reason = policy.ReasonVersionSuspended
		return f
	}
	scenarios{
		"it heals": {func(f *fixture) { f.undoAt(f.canary(), 0, true) }, "eu-1 Failed Healed; VersionSuspended"},
		"it heals, and another cluster has been broken for 30 minutes": {func(f *fixture) {
			f.undoAt(f.canary(), 1, true)
			f.outage(f.other(), 0.5, 0)
		}, "eu-1 Failed Healed; eu-2 Suspended; VersionSuspended"},
		"it does not heal": {func(f *fixture) { f.undoAt(f.canary(), 0, false) }, inVain},
		"it passes its own checks, but not the one that has failed": {func(f *fixture) {
			f.rollBack(f.canary()).EndedAt = ago(0.2)
		}, inVain},
		"it does not heal, and the cluster recovers later": {func(f *fixture) {
			f.undoAt(f.canary(), 1, false)
			f.canary().Checks = checkSince(policy.CheckPassed, 0)
		}, "eu-1 Failed NotHealed; VersionSuspended"},
		"an earlier hub has found it inconclusive": {func(f *fixture) {
			f.undoAt(f.canary(), 0, true)
			f.Status.Incidents[0].State = release.IncidentRecovered
			f.Status.Incidents[0].Result = release.Inconclusive
			f.Status.Suspensions = nil
		}, "eu-1 Recovered Inconclusive; VersionSuspended; repeat"},
		"it does not heal, and another witness is well": {func(f *fixture) { f.other().Canary = true; f.undoAt(f.canary(), 0, false) }, inVain},
	}.run(t, broken, sequence)
}

func TestAFailureCountsUntilItLapses(t *testing.T) {
	// eu-2 is no witness, and has halted the rollout with a check.
	halted := func() *fixture {
		f := witnessed()
		f.other().Phase = policy.Failed
		f.other().Reason = policy.ReasonCheckFailed
		f.other().Verified = true
		f.Rollouts[1].Phase = policy.PhaseHalted
		f.Rollouts[1].Reason = policy.ReasonFailureBudgetExceeded
		f.Rollouts[1].StoppedBy = policy.ReasonFailureBudgetExceeded
		f.outage(f.other(), 3, 0)
		return f
	}
	recovers := func(f *fixture) { f.other().Checks = checkSince(policy.CheckPassed, 0) }
	scenarios{
		"it is still broken":            {unchanged, "eu-2 Suspended, action"},
		"it is well with the image":     {recovers, "eu-2 Recovered; repeat"},
		"its rollback heals it":         {func(f *fixture) { f.undoAt(f.other(), 0, true) }, "eu-2 Ended Healed"},
		"its rollback does not heal it": {func(f *fixture) { f.undoAt(f.other(), 0, false) }, "eu-2 Ended NotHealed, action"},
		"a Job has failed too": {func(f *fixture) {
			recovers(f)
			f.other().FailedJob = func() bool { return true }
			f.cannotRestore = true
		}, "eu-2 Suspended"},
		"a user has cancelled the rollout": {func(f *fixture) { recovers(f); cancel(f.Rollouts[1]) }, "eu-2 Recovered"},
		"the policy is paused":             {func(f *fixture) { recovers(f); f.Policy.Paused = true }, "eu-2 Recovered"},
		"the image is blocked":             {func(f *fixture) { recovers(f); f.block(v7, "eu-b") }, "eu-2 Recovered"},
		"another failure still counts": {func(f *fixture) {
			recovers(f)
			f.cannotRestore = true
			f.upgrade(f.Rollouts[1], "eu-3", policy.Failed)
		}, "eu-2 Recovered; eu-3 Suspended"},
		"it had failed before this sequence existed": {func(f *fixture) {
			recovers(f)
			f.cannotRestore = true
			f.Status.Incidents = nil
			f.Status.ObservedSince = ago(1)
		}, "eu-2 Suspended"},
	}.run(t, halted, sequence)
}

func TestASecondClusterTriesAfterAMachineWithoutAnInstance(t *testing.T) {
	undone := func() *fixture {
		f := afterBadImage()
		f.Rollouts[1].StoppedBy = policy.ReasonCanaryFailed
		f.lastUpgrade().NoInstance = true
		f.reviewAt(ago(70))
		f.undoAt(f.lastUpgrade(), 60, true)
		return f
	}
	scenarios{
		"another cluster tries": {unchanged, "eu-1 Recovered Inconclusive; repeat"},
		"that gets no instance either": {func(f *fixture) {
			u := f.upgrade(f.start(v7, "eu-b"), "eu-2", policy.Failed)
			u.Trial = true
			u.NoInstance = true
			f.reviewAt(ago(50))
			f.undoAt(u, 40, true)
		}, "eu-1 Failed Inconclusive; eu-2 Failed Inconclusive"},
	}.run(t, undone, sequence)
}

func TestFaultsInTwoClustersAndATenthOfAllSuspendTheArtifact(t *testing.T) {
	// breaks gives eu-b to eu-3 and to some further clusters. eu-2 and eu-3 then break.
	breaks := func(further int, hours float64) func(*fixture) {
		return func(f *fixture) {
			f.upgrade(f.Rollouts[1], "eu-3", policy.Succeeded).Checks = checkSince(policy.CheckFailed, hours)
			for i := range further {
				name := fmt.Sprint("eu-", 4+i)
				f.addCluster(name, v7, "eu-a")
				f.upgrade(f.Rollouts[1], name, policy.Succeeded)
			}
			f.outage(f.other(), hours, 0)
		}
	}
	const reported = "eu-2 Broken; eu-3 Broken"
	scenarios{
		"for 20 minutes":       {breaks(0, 1.0/3), reported},
		"for 30 minutes":       {breaks(0, 0.5), reported + "; VersionSuspended"},
		"for two hours":        {breaks(0, 2), "eu-2 Broken, action; eu-3 Broken, action; VersionSuspended"},
		"two of 20 clusters":   {breaks(17, 1), reported + "; VersionSuspended"},
		"two of 21 clusters":   {breaks(18, 1), reported},
		"one after three days": {func(f *fixture) { f.other().EndedAt = ago(75); breaks(0, 1)(f) }, "eu-3 Broken"},
		"one is dismissed": {func(f *fixture) {
			breaks(0, 1)(f)
			f.Settings.Dismissals = []string{f.Status.Incidents[0].Dismissal()}
		}, reported},
	}.run(t, witnessed, sequence)
}
