// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
)

// images gives each cluster an artifact of one letter, and the fleet trials that soak for an hour.
func images(letters string) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		f.Trials = policy.Trials{Enabled: true, Soak: time.Hour}
		for i := range f.Clusters {
			f.Clusters[i].Artifact = letters[i : i+1]
		}
	}
}

func inCluster(i int, change func(*policy.Cluster)) func(*policy.Fleet) {
	return func(f *policy.Fleet) { change(&f.Clusters[i]) }
}

func covers(all ...policy.Coverage) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		for i := range f.Clusters {
			f.Clusters[i].Coverage = all[i]
		}
	}
}

// tries makes a cluster a trial that has been changed.
func tries(i int) func(*policy.Fleet) {
	return inCluster(i, func(c *policy.Cluster) { c.Trial, c.Changed = true, true })
}

func TestAClusterStartsOnlyIfItsArtifactHasPassedOrItTriesIt(t *testing.T) {
	recovers := func(f *policy.Fleet) { f.Recovers = true }
	aPassed := func(f *policy.Fleet) {
		f.Artifacts = []policy.ArtifactState{{Name: "a", Evidence: policy.EvidencePassed}}
	}
	fails := func(i int) func(*policy.Fleet) { return with(succeeds(i, -1), is(i, "Withdraw Failed settled")) }
	deferred := func(i int, d time.Duration) func(*policy.Fleet) {
		return with(is(i, "Wait Deferred ClusterPaused"), inCluster(i, func(c *policy.Cluster) { c.Since = noon.Add(-d) }))
	}
	urgent := inCluster(1, func(c *policy.Cluster) { c.Urgent = &policy.Urgent{Until: noon.Add(time.Hour)} })
	failedBefore := func(n int) func(*policy.Fleet) { return inCluster(0, func(c *policy.Cluster) { c.Failures = n }) }
	noWitness := inCluster(0, func(c *policy.Cluster) { c.NoWitness = true })
	approval := func(f *policy.Fleet) { f.Trials.Approvals = 1 }
	for name, tc := range map[string]struct {
		fleet policy.Fleet
		// want has the clusters that start, with an asterisk for a trial, or else the phase and the reason of the wait.
		want string
	}{
		"one trial until an artifact has passed": {build(fleet(0, 4), images("aabb")), "c0*"},
		"then one for each artifact":             {build(fleet(0, 6), images("aabbcc"), aPassed), "c0 c1 c2* c4*"},
		"a canary passes only its own artifact":  {build(fleet(1, 3), images("aabb"), succeeds(0, -1)), "c1 c2*"},
		"the first cluster that can start":       {build(fleet(0, 3), images("aaa"), is(0, "Wait Pending ClusterPaused")), "c1*"},
		"no canaries": {
			build(fleet(0, 2), images("ab"), func(f *policy.Fleet) { f.HasCanaries, f.Trials = false, policy.Trials{} }), "c0 c1",
		},
		"in progress":                {build(fleet(0, 2), images("aa"), tries(0), is(0, "Run Progressing")), "Progressing WaitingForTrial"},
		"soaking":                    {build(fleet(0, 2), images("aa"), tries(0), succeeds(0, -59)), "Progressing Soaking"},
		"the last cluster soaks too": {build(fleet(0, 1), images("a"), tries(0), succeeds(0, -59)), "Progressing Soaking"},
		"soaked":                     {build(fleet(0, 3), images("aaa"), tries(0), succeeds(0, -60)), "c1 c2"},
		"unhealthy": {
			build(fleet(0, 2), images("aa"), tries(0), succeeds(0, -90), health(0, policy.Unhealthy, -80)), "Progressing SoakStopped",
		},
		"upgraded by another client":           {build(fleet(0, 3), images("aaa"), tries(0), succeeds(0, -90), is(0, done+" UpgradedElsewhere")), "c1*"},
		"a failure halts despite the budget":   {build(fleet(0, 2), images("ba"), failures(2), aPassed, tries(0), fails(0)), "Halted CanaryFailed"},
		"a failure halts before any pass":      {build(fleet(0, 2), images("ba"), recovers, tries(0), fails(0)), "Halted CanaryFailed"},
		"a failure stops only its artifact":    {build(fleet(0, 2, 2), images("bbba"), recovers, aPassed, tries(0), fails(0)), "c3"},
		"a trial that is deleted has failed":   {build(fleet(0, 2), images("aa"), tries(0), is(0, "Run Removed")), "Halted CanaryRemoved"},
		"a deferred trial is not replaced":     {build(fleet(0, 1, 1), images("aa"), recovers, tries(0), deferred(0, 9*time.Hour)), "Progressing CanaryDeferred"},
		"a deferred trial delays its artifact": {build(fleet(0, 2, 2), images("bbba"), recovers, aPassed, tries(0), deferred(0, 2*time.Hour)), "c3"},
		"another tries after a resume": {
			build(fleet(0, 3), images("aaa"), tries(0), fails(0), func(f *policy.Fleet) { f.ResumedAt = noon }), "c1*",
		},
		"UpgradeNow waits for the trial":    {build(fleet(0, 2), images("aa"), tries(0), is(0, "Run Progressing"), urgent), "Progressing WaitingForTrial"},
		"UpgradeNow does not wait for soak": {build(fleet(0, 3), images("aaa"), tries(0), succeeds(0, -1), urgent), "c1"},
		"the approvals of the canaries":     {build(fleet(0, 2), images("aa"), approval), "AwaitingApproval AwaitingApproval"}, //nolint:dupword // the phase and the reason
		"only the trial needs them":         {build(fleet(0, 2), images("ba"), approval, aPassed), "c1"},
		"a deferred canary":                 {build(fleet(1, 2), images("aaa"), deferred(0, 9*time.Hour)), "Progressing CanaryDeferred"},
		"a briefly deferred canary":         {build(fleet(1, 2), images("aaa"), recovers, deferred(0, 23*time.Hour)), "Progressing CanaryDeferred"},
		"a canary is passed over":           {build(fleet(1, 2), images("aaa"), recovers, deferred(0, 24*time.Hour)), "c1*"},
		"but not in a minor upgrade": {
			build(fleet(1, 2), images("aaa"), recovers, deferred(0, 99*time.Hour), func(f *policy.Fleet) { f.RaisesMinor = true }), "Progressing CanaryDeferred",
		},
		"a canary without workers": {build(fleet(1, 3), images("aaaa"), covers("cp", "cp; workers", "cp; workers", "cp"), succeeds(0, -1)), "c1* c3"},
		"a canary with more kinds": {build(fleet(1, 2), images("aaa"), covers("cp; gpu; workers", "cp; workers", "cp"), succeeds(0, -1)), "c1 c2"},
		"passes add up": {
			build(fleet(2, 2), images("aaaa"), covers("cp; gpu", "cp; workers", "gpu; workers", "gpu; workers"), succeeds(0, -1), succeeds(1, -1)), "c2 c3",
		},
		"the pass of an earlier hub covers all": {build(fleet(0, 2), images("aa"), covers("cp; gpu", "cp; workers"), aPassed), "c0 c1"},
		"a deferred wave is passed over":        {build(fleet(0, 1, 2), images("aaa"), recovers, deferred(0, 0)), "c1*"},
		"a repeated failure halts nothing":      {build(fleet(0, 1, 1), images("aa"), recovers, aPassed, failedBefore(1), fails(0)), "c1"},
		"unless recovery is manual":             {build(fleet(0, 2), images("aa"), aPassed, failedBefore(1), fails(0)), "Halted FailureBudgetExceeded"},
		"after two failures another tries":      {build(fleet(0, 1, 1), images("aa"), recovers, failedBefore(2)), "c1*"},
		"a cluster with a fault of its own":     {build(fleet(0, 2), images("aa"), recovers, noWitness), "c1*"},
		"it tries if no other can":              {build(fleet(0, 2), images("ab"), recovers, noWitness), "c0*"},
		"unless there is no other":              {build(fleet(0, 2), images("ab"), recovers, failedBefore(2)), "c0*"},
	} {
		t.Run(name, func(t *testing.T) {
			d := policy.Decide(build(tc.fleet, catchUp, concurrency(9)), noon)
			var got []string
			for _, change := range d.Intents {
				if d.TrialChanges[change.ID] {
					change.ID += "*"
				}
				got = append(got, change.ID)
			}
			if len(got) == 0 && d.Waiting != nil {
				got = []string{string(d.Phase), d.Waiting.Reason}
			}
			if diff := cmp.Diff(tc.want, strings.Join(got, " ")); diff != "" {
				t.Errorf("%s (-want +got):\n%s", d, diff)
			}
		})
	}
}
