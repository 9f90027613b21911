// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

func unreachableForAnHour(o *cluster.Observation) {
	o.Reachable, o.UnreachableSince, o.ReachMessage = false, noon.Add(-time.Hour), "no route to host"
}

func beforeStart(b cluster.BeforeStart) edit {
	return func(o *cluster.Observation) { o.BeforeStart = b }
}
func because(reason string) edit     { return func(o *cluster.Observation) { o.Reason = reason } }
func started(o *cluster.Observation) { o.StartedAt = noon }

func TestUnreachablePendingClusterFollowsBeforeStart(t *testing.T) {
	since := func(ago time.Duration) edit {
		return func(o *cluster.Observation) { o.UnreachableSince = noon.Add(-ago) }
	}
	fails := []edit{unreachableForAnHour, beforeStart(cluster.BeforeStartFail), waveOpen}
	for name, r := range map[string]row{
		"goes to catch-up": {[]edit{unreachableForAnHour}, "Deferred MemberUnreachable"},
		"not at once":      {[]edit{unreachableForAnHour, since(cluster.DeferAfter - 1)}, "Pending MemberUnreachable"},
		"deferred once, it stays so": {
			[]edit{unreachableForAnHour, since(0), storedPhase(policy.Deferred), because(policy.ReasonMemberUnreachable)}, "Deferred MemberUnreachable",
		},
		"also with the intent Wait":                 {[]edit{unreachableForAnHour, intent(policy.Wait)}, "Deferred MemberUnreachable"},
		"is left as it is, with Wait":               {[]edit{unreachableForAnHour, beforeStart(cluster.BeforeStartWait)}, "Pending MemberUnreachable"},
		"fails, with Fail":                          {fails, "Failed MemberUnreachable"},
		"does not fail before FailAfter":            {append(fails, since(cluster.FailAfter-1)), "Pending MemberUnreachable"},
		"fails after FailAfter":                     {append(fails, since(cluster.FailAfter)), "Failed MemberUnreachable"},
		"not in a wave that is not open":            {[]edit{unreachableForAnHour, beforeStart(cluster.BeforeStartFail)}, "Pending MemberUnreachable"},
		"not if the start of the outage is unknown": {append(fails, func(o *cluster.Observation) { o.UnreachableSince = time.Time{} }), "Pending MemberUnreachable"},
		"not when only this hub does not see it":    {[]edit{unreachable, waveOpen}, "Pending MemberUnreachable"},
		"a started cluster does not fail":           {append(fails, started), "Holding MemberUnreachable"},
		"a started cluster is not deferred":         {[]edit{unreachableForAnHour, started}, "Holding MemberUnreachable"},
		"a failed cluster stays failed":             {[]edit{unreachableForAnHour, storedPhase(policy.Failed)}, "Failed Before"},
		"a deferred cluster starts once reachable":  {[]edit{storedPhase(policy.Deferred)}, "Progressing Starting TakeClaim"},
		"a deferred cluster returns to Pending":     {[]edit{storedPhase(policy.Deferred), intent(policy.Wait)}, "Pending Waiting"},
		"deferred, it can be withdrawn":             {[]edit{storedPhase(policy.Deferred), intent(policy.Withdraw)}, "Skipped Withdrawn"},
		"deferred, it can be removed": {
			[]edit{storedPhase(policy.Deferred), func(o *cluster.Observation) { o.Present = false }}, "Removed ClusterRemoved",
		},
		"paused, it is deferred":                   {[]edit{paused, intent(policy.Wait)}, "Deferred ClusterPaused"},
		"paused after the start, it holds":         {[]edit{claimed, paused, permitted(noon)}, "Holding ClusterPaused"},
		"an outage takes precedence over a pause":  {[]edit{unreachableForAnHour, paused}, "Deferred MemberUnreachable"},
		"a stored Deferred does not end the claim": {[]edit{storedPhase(policy.Deferred), foreign}, "Pending ClaimedByOther"},
	} {
		t.Run(name, r.check)
	}
}

// A cluster that cannot start, for any reason, does not keep its wave open (invariant "Fixed membership").
func TestClusterThatCannotStartIsDeferred(t *testing.T) {
	unhealthy := health(cluster.False)
	since := func(ago time.Duration) edit {
		return func(o *cluster.Observation) {
			o.Phase, o.Reason, o.Since = policy.Pending, policy.ReasonClusterUnhealthy, noon.Add(-ago)
		}
	}
	deferred := func(o *cluster.Observation) {
		o.Phase, o.Reason, o.Since = policy.Deferred, policy.ReasonClusterUnhealthy, noon
	}
	for name, r := range map[string]row{
		"not at once":                            {[]edit{unhealthy, waveOpen}, "Pending ClusterUnhealthy"},
		"not within ten minutes":                 {[]edit{unhealthy, waveOpen, since(10*time.Minute - 1)}, "Pending ClusterUnhealthy"},
		"after ten minutes":                      {[]edit{unhealthy, waveOpen, since(10 * time.Minute)}, "Deferred ClusterUnhealthy"},
		"also with the intent Wait":              {[]edit{unhealthy, waveOpen, since(time.Hour), intent(policy.Wait)}, "Deferred ClusterUnhealthy"},
		"not before its wave":                    {[]edit{unhealthy, since(time.Hour)}, "Pending ClusterUnhealthy"},
		"not after the start":                    {[]edit{unhealthy, waveOpen, since(time.Hour), claimed}, "Holding ClusterUnhealthy"},
		"it stays deferred":                      {[]edit{unhealthy, deferred}, "Deferred ClusterUnhealthy"},
		"also where another reason takes over":   {[]edit{deferred, foreign}, "Deferred ClaimedByOther"},
		"it starts once it is unblocked":         {[]edit{deferred}, "Progressing Starting TakeClaim"},
		"where the hub may not write, likewise":  {[]edit{deferred, func(o *cluster.Observation) { o.Access = false }}, "Deferred AccessReadOnly"},
		"where it is being deleted, likewise":    {[]edit{deferred, func(o *cluster.Observation) { o.Deleting = true }}, "Deferred ClusterDeleting"},
		"not while it only waits for its window": {[]edit{waveOpen, since(time.Hour), intent(policy.Wait)}, "Pending Waiting"},
	} {
		t.Run(name, r.check)
	}
}
