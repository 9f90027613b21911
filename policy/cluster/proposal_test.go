// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

func proposal(do func(*cluster.Proposal)) edit {
	return commit(func(c *cluster.Commit) { do(&c.Proposal) })
}

func proposalIs(state cluster.ProposalState) edit {
	return proposal(func(p *cluster.Proposal) { p.State = state })
}

// inReview has a proposal that has just been pushed.
func inReview(o *cluster.Observation) {
	declared(o)
	claimed(o)
	o.Replacement.Commit.Announced = true
	o.Replacement.Commit.Proposal = cluster.Proposal{State: cluster.ProposalOpen, Branch: "windlass/eu", Into: "main", Since: noon, ReviewTimeout: time.Hour}
}

func stoppedBy(i policy.Intent, reason string) edit {
	return func(o *cluster.Observation) { o.Intent, o.Hold = i, policy.Waiting{Reason: reason, Message: "stopped"} }
}

func TestStepsOfAProposal(t *testing.T) {
	const awaits, holdsPool = "Progressing WaitingForMerge", " WithdrawOwner MachineDeployment/pool-b"
	var (
		due         = proposalIs(cluster.ProposalDue)
		withdrawing = proposalIs(cluster.ProposalWithdrawing)
		late        = proposal(func(p *cluster.Proposal) { p.Since = noon.Add(-time.Hour) })
		trial       = proposal(func(p *cluster.Proposal) { p.Trial = true })
		outdated    = proposal(func(p *cluster.Proposal) { p.Outdated = true })
		rewritable  = proposal(func(p *cluster.Proposal) { p.Rewritable = true })
		unexpected  = proposal(func(p *cluster.Proposal) { p.Unexpected = true })
		unannounced = commit(func(c *cluster.Commit) { c.Announced = false })
		noDeadline  = commit(func(c *cluster.Commit) { c.OnlyProposal = true })
		frozen      = stoppedBy(policy.Hold, policy.ReasonFrozen)
		halted      = stoppedBy(policy.Hold, policy.ReasonProposalWithdrawn)
		cancelled   = intent(policy.Withdraw)
	)
	deferred := func(o *cluster.Observation) { o.Intent, o.Phase = policy.Wait, policy.Deferred }
	worked := func(o *cluster.Observation) { o.ProgressDeadline, o.Worked.Elapsed = time.Minute, time.Hour }
	merged := func(o *cluster.Observation) {
		pushed(o)
		proposalIs(cluster.ProposalMerged)(o)
	}
	unheld := func(o *cluster.Observation) { find(o, "pool-b").Held = false }
	idle := func(o *cluster.Observation) { find(o, "pool-b").Replacement.Idle = true }
	staleTopology := func(o *cluster.Observation) { o.Replacement.TopologyStale = true }
	for name, r := range map[string]row{
		"an idle pool is released first":          {[]edit{due, poolsHeld, idle}, "Progressing Committing Settle MachineDeployment/pool-b"},
		"an outdated pool stays on hold":          {[]edit{due, poolsHeld}, "Progressing Committing ProposeCommit CK8sControlPlane/cp"},
		"a hold waits for the topology":           {[]edit{due, poolsHeld, staleTopology}, "Progressing Upgrading"},
		"no pool is held before the push":         {[]edit{due, noDeadline}, "Progressing Committing ProposeCommit CK8sControlPlane/cp"},
		"no direct push without a start deadline": {[]edit{proposalIs(cluster.ProposalNone), poolsHeld, noDeadline}, "Progressing WindowUnknown"},
		"a push in doubt is not repeated":         {[]edit{proposalIs(cluster.ProposalSent)}, "Progressing Committing"},
		"a review has no progress deadline":       {[]edit{worked}, awaits},
		"the previous variables stay current":     {[]edit{unannounced}, awaits + " AnnounceCommit"},
		"a timeout frees the slot":                {[]edit{late}, "Deferred ReviewTimedOut"},
		"a timeout keeps the claim":               {[]edit{late, deferred}, "Deferred ReviewTimedOut"},
		"a trial keeps its slot":                  {[]edit{late, trial}, "Holding ReviewTimedOut"},
		"a repair requires action at once":        {[]edit{proposal(func(p *cluster.Proposal) { p.Repair = true })}, "Holding ReviewTimedOut"},
		"no timeout during a Freeze":              {[]edit{late, frozen}, "Holding Frozen"},
		"a conflict causes a rewrite":             {[]edit{outdated, rewritable}, awaits + " ProposeCommit"},
		"no rewrite of another author's commit":   {[]edit{outdated}, awaits},
		"no rewrite without a conflict":           {[]edit{rewritable}, awaits},
		"no rewrite during a Freeze":              {[]edit{outdated, rewritable, frozen}, "Holding Frozen"},
		"the cluster shows the merge first": {
			[]edit{proposal(func(p *cluster.Proposal) { p.Arrived = true }), func(o *cluster.Observation) { find(o, "pool-a").Held = true }},
			"Progressing ReadingRepository" + holdsPool,
		},
		"a merge holds the pools":              {[]edit{merged, unheld, unannounced}, "Progressing WaitingForSync" + holdsPool},
		"and is announced then":                {[]edit{merged, unannounced}, "Progressing WaitingForSync AnnounceCommit"},
		"a merge during a Freeze":              {[]edit{merged, unexpected, frozen}, "Holding UnexpectedMerge"},
		"a merge after a cancel":               {[]edit{merged, unexpected, cancelled}, "Holding UnexpectedMerge"},
		"a closed window requires no action":   {[]edit{merged, unexpected, stoppedBy(policy.Hold, policy.ReasonWindowClosed)}, "Holding WaitingForSync"},
		"another result fails":                 {[]edit{merged, commit(func(c *cluster.Commit) { c.Reverted = "values.yaml:1" })}, "Failed ChangedByOther"},
		"a cancel waits for the deletion":      {[]edit{withdrawing, cancelled}, "Holding ProposalWithdrawn"},
		"but not for ever":                     {[]edit{withdrawing, cancelled, late}, "Holding CleaningUp ReleaseClaim"},
		"a halt keeps waiting for it":          {[]edit{withdrawing, halted, late}, "Holding ProposalWithdrawn"},
		"a halt keeps the claim":               {[]edit{proposalIs(cluster.ProposalWithdrawn), halted}, "Holding ProposalWithdrawn"},
		"a deleted branch defers the cluster":  {[]edit{proposalIs(cluster.ProposalDeleted)}, "Holding ProposalDeleted ReleaseClaim"},
		"a withdrawn proposal is never pushed": {[]edit{proposalIs(cluster.ProposalWithdrawn)}, "Progressing ReadingRepository"},
	} {
		r.edits = append([]edit{inReview}, r.edits...)
		t.Run(name, r.check)
	}
}
