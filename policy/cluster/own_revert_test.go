// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

func own(do func(*cluster.OwnRevert)) edit {
	return commit(func(c *cluster.Commit) { do(&c.Own) })
}

// timedOut has a commit that was pushed an hour ago, with onSyncTimeout: Revert.
func timedOut(o *cluster.Observation) {
	declared(o)
	pushed(o)
	c := o.Replacement.Commit
	c.Since = noon.Add(-time.Hour)
	c.Own = cluster.OwnRevert{Offered: true, Enabled: true, CommittedAt: c.Since}
	o.StartedAt = c.Since
}

func TestWhenTheHubRevertsItsCommit(t *testing.T) {
	const reverts, waits = "Holding Committing RevertCommit", "Holding SyncTimedOut"
	var (
		rejected  = own(func(r *cluster.OwnRevert) { r.Error = "protected branch" })
		justTried = own(func(r *cluster.OwnRevert) { r.NotBefore = noon.Add(time.Minute) })
		skipped   = commit(func(c *cluster.Commit) { c.Abandoned = true })
		outage    = commit(func(c *cluster.Commit) {
			c.Problem = policy.Waiting{Reason: policy.ReasonRepositoryUnreachable, Message: "timeout"}
		})
	)
	for name, r := range map[string]row{
		"after syncTimeout":               {nil, reverts},
		"during a Freeze":                 {[]edit{intent(policy.Hold)}, reverts},
		"after the window":                {[]edit{notAfter(noon)}, reverts},
		"in a paused Cluster":             {[]edit{paused}, reverts},
		"after a cancel":                  {[]edit{intent(policy.Withdraw)}, reverts},
		"after a skip":                    {[]edit{intent(policy.Withdraw), skipped}, reverts},
		"not before syncTimeout":          {[]edit{commit(func(c *cluster.Commit) { c.Since = noon })}, "Progressing WaitingForSync"},
		"not without the setting":         {[]edit{own(func(r *cluster.OwnRevert) { r.Enabled = false })}, waits},
		"not a proposal":                  {[]edit{own(func(r *cluster.OwnRevert) { r.Offered = false })}, waits},
		"not after a part has arrived":    {[]edit{own(func(r *cluster.OwnRevert) { r.Arrived = "cp has the version" })}, waits},
		"not during an operation":         {[]edit{own(func(r *cluster.OwnRevert) { r.Refusal = "it is syncing" })}, waits},
		"not while Helm rolls it back":    {[]edit{commit(func(c *cluster.Commit) { c.Rollback = "it rolls back" })}, waits},
		"not once it is applied":          {[]edit{commit(func(c *cluster.Commit) { c.Missing = "" })}, "Progressing Upgrading"},
		"not after the change of a user":  {[]edit{commit(func(c *cluster.Commit) { c.Reverted = "values.yaml:1" })}, "Failed ChangedByOther"},
		"not in an unreachable cluster":   {[]edit{unreachable}, "Holding MemberUnreachable"},
		"not without a recent read":       {[]edit{commit(func(c *cluster.Commit) { c.ReadAt = time.Time{} })}, "Holding Committing"},
		"not twice at once":               {[]edit{own(func(r *cluster.OwnRevert) { r.Pushing = true })}, "Holding Committing"},
		"an outage requires action":       {[]edit{outage}, waits},
		"a rejection requires action":     {[]edit{rejected, justTried}, waits},
		"a rejected revert is repeated":   {[]edit{rejected}, waits + " RevertCommit"},
		"a skip ends a revert that fails": {[]edit{rejected, intent(policy.Withdraw), skipped}, "Holding CleaningUp ReleaseClaim"},
	} {
		r.edits = append([]edit{timedOut}, r.edits...)
		t.Run(name, r.check)
	}
}

func TestStepsAfterTheHubsRevert(t *testing.T) {
	reverted := commit(func(c *cluster.Commit) { c.Own.Hash, c.Reverted, c.RevertedAt = "abc", "values.yaml:1", noon })
	followed := commit(func(c *cluster.Commit) { c.Revert = cluster.RevertApplied })
	blocked := commit(func(c *cluster.Commit) { c.Revert = cluster.RevertBlocked })
	arrived := own(func(r *cluster.OwnRevert) { r.Arrived = "cp has the version" })
	deferred := func(reason string, count int, ago time.Duration) edit {
		return func(o *cluster.Observation) {
			o.Claim, o.StartedAt, o.Phase, o.Settled = cluster.Claim{}, time.Time{}, policy.Deferred, true
			o.Since = noon.Add(-ago)
			o.Recovery.Last = cluster.LocalFailure{Reason: reason, Message: "stored", Since: noon.Add(-ago), LastAt: noon.Add(-ago), Count: count}
			o.Replacement.Commit.Own.CommittedAt = noon.Add(-ago - time.Hour)
		}
	}
	after := func(count int, ago time.Duration) edit { return deferred(policy.ReasonCommitReverted, count, ago) }
	const waits, retries = "Deferred CommitReverted", "Pending ReadingRepository"
	for name, r := range map[string]row{
		"the tool may have fetched the commit": {nil, "Holding WaitingForSync"},
		"until it has the revert":              {[]edit{followed}, "Holding CommitReverted ReleaseClaim"},
		"the first delay":                      {[]edit{after(1, 3*time.Hour-time.Second)}, waits},
		"the second attempt":                   {[]edit{after(1, 3*time.Hour)}, retries},
		"the second delay":                     {[]edit{after(2, 9*time.Hour-time.Second)}, waits},
		"later delays":                         {[]edit{after(7, 24*time.Hour-time.Second)}, waits},
		"later attempts":                       {[]edit{after(7, 24*time.Hour)}, retries},
		"an attempt needs its turn":            {[]edit{after(1, 3*time.Hour), intent(policy.Wait)}, "Pending Waiting"},
		"and a tool that works":                {[]edit{after(1, 3*time.Hour), blocked}, "Deferred SyncBlocked"},
		"a late arrival":                       {[]edit{arrived}, "Holding RevertedTooLate"},
		"a late arrival after a cancel":        {[]edit{arrived, intent(policy.Withdraw)}, "Holding RevertedTooLate"},
		"a late arrival after the deferral":    {[]edit{after(1, time.Hour), arrived}, "Deferred RevertedTooLate"},
		"which outlasts the downgrade":         {[]edit{deferred(policy.ReasonRevertedTooLate, 1, 48*time.Hour)}, "Deferred RevertedTooLate"},
	} {
		r.edits = append([]edit{timedOut, reverted}, r.edits...)
		t.Run(name, r.check)
	}
}
