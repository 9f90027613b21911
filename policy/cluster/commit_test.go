// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// declared makes it a cluster whose repository was just read, and needs a commit.
func declared(o *cluster.Observation) {
	replaced(o)
	o.Together = true
	o.Replacement.Commit = &cluster.Commit{Repository: "clusters", SyncTimeout: 15 * time.Minute, Phase: cluster.CommitDue, ReadAt: noon, Since: noon}
	for i := range o.Groups {
		o.Groups[i].Replacement.Spec = cluster.SpecOutdated
	}
}

func commit(do func(*cluster.Commit)) edit {
	return func(o *cluster.Observation) { do(o.Replacement.Commit) }
}

func poolsHeld(o *cluster.Observation) {
	claimed(o)
	find(o, "pool-a").Held, find(o, "pool-b").Held = true, true
}

func pushed(o *cluster.Observation) {
	poolsHeld(o)
	c := o.Replacement.Commit
	c.Phase, c.Missing, find(o, "cp").GrantedAt = cluster.CommitPushed, "the Cluster has version v1.33.4", noon
}

func TestStepsOfACommit(t *testing.T) {
	var (
		unread    = commit(func(c *cluster.Commit) { c.ReadAt = noon.Add(-time.Hour) })
		announced = commit(func(c *cluster.Commit) { c.Announced = true })
		overdue   = commit(func(c *cluster.Commit) { c.Since = noon.Add(-c.SyncTimeout) })
		reverted  = commit(func(c *cluster.Commit) { c.Reverted, c.RevertedAt = "values.yaml:1", noon })
		longAgo   = commit(func(c *cluster.Commit) { c.RevertedAt = noon.Add(-c.SyncTimeout) })
		followed  = commit(func(c *cluster.Commit) { c.Revert = cluster.RevertApplied })
		skipped   = commit(func(c *cluster.Commit) { c.Abandoned = true })
		inDoubt   = commit(func(c *cluster.Commit) { c.Phase = cluster.CommitUnconfirmed })
		applied   = commit(func(c *cluster.Commit) { c.Phase, c.Missing = cluster.CommitApplied, "" })
		outage    = commit(func(c *cluster.Commit) {
			c.Problem = policy.Waiting{Reason: policy.ReasonRepositoryUnreachable, Message: "timeout"}
		})
		restores  = commit(func(c *cluster.Commit) { c.Restores = true })
		synced    = commit(func(c *cluster.Commit) { c.Synced = true })
		cancelled = intent(policy.Withdraw)
	)
	stored := func(reason string) edit {
		return func(o *cluster.Observation) { o.Reason, o.Message, o.Since = reason, "stored", noon.Add(-time.Minute) }
	}
	verified := func(o *cluster.Observation) {
		for _, e := range []edit{applied, overdue, finished("cp", "pool-a", "pool-b"), grantedBefore("cp"), proven(noon.Add(-time.Minute))} {
			e(o)
		}
		for i := range o.Groups {
			o.Groups[i].Replacement.Spec = cluster.SpecApplied
		}
	}
	for name, r := range map[string]row{
		"a recent read precedes the claim":            {[]edit{unread}, "Pending ReadingRepository"},
		"a slow read releases the slot":               {[]edit{unread, stored(policy.ReasonReadingRepository)}, "Pending RepositoryUnreachable"},
		"a refusal lasts until the next read":         {[]edit{unread, stored(policy.ReasonCommitRefused)}, "Pending CommitRefused"},
		"the pools are held first":                    {[]edit{claimed, announced}, "Progressing Starting WithdrawOwner MachineDeployment/pool-b"},
		"the announcement precedes the push":          {[]edit{poolsHeld}, "Progressing Committing AnnounceCommit CK8sControlPlane/cp"},
		"the push comes last":                         {[]edit{poolsHeld, announced}, "Progressing Committing PushCommit CK8sControlPlane/cp"},
		"no push after the window":                    {[]edit{poolsHeld, announced, notAfter(noon)}, "Holding WindowEnded"},
		"a commit without a change awaits the sync":   {[]edit{pushed, restores}, "Progressing WaitingForSync"},
		"it is applied once the tool has synced it":   {[]edit{pushed, restores, synced}, "Progressing Upgrading"},
		"a sync does not stand for a change":          {[]edit{pushed, synced}, "Progressing WaitingForSync"},
		"no push while one is in doubt":               {[]edit{pushed, announced, inDoubt}, "Progressing Committing"},
		"a cancel waits for a push in doubt":          {[]edit{pushed, inDoubt, outage, overdue, cancelled}, "Holding Committing"},
		"a new pool is held during the wait":          {[]edit{pushed, change("pool-a", func(o *cluster.NodeGroup) { o.Held = false })}, "Progressing WaitingForSync WithdrawOwner MachineDeployment/pool-a"},
		"a cancel outlasts syncTimeout":               {[]edit{pushed, overdue, cancelled}, "Holding SyncTimedOut"},
		"a skip waits for syncTimeout":                {[]edit{pushed, skipped, cancelled}, "Holding WaitingForSync"},
		"a skip ends the wait afterward":              {[]edit{pushed, skipped, overdue, cancelled}, "Holding CleaningUp ReleaseClaim"},
		"a reverted commit may still arrive":          {[]edit{pushed, reverted, overdue}, "Failed ChangedByOther"},
		"but not syncTimeout after the revert":        {[]edit{pushed, reverted, overdue, longAgo}, "Failed ChangedByOther ReleaseClaim"},
		"nor once the tool has the revert":            {[]edit{pushed, reverted, followed}, "Failed ChangedByOther ReleaseClaim"},
		"cleanup waits for the rest of a sync":        {[]edit{pushed, applied, cancelled}, "Holding Upgrading"},
		"success needs a read after the last machine": {[]edit{verified, unread}, "Verifying ReadingRepository"},
		"success needs the repository":                {[]edit{claimed, verified, outage}, "Holding RepositoryUnreachable"},
		"success":                                     {[]edit{verified}, "Succeeded Proven"},
	} {
		r.edits = append([]edit{declared}, r.edits...)
		t.Run(name, r.check)
	}
}
