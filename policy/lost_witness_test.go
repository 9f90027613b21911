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

func TestOneFurtherClusterTriesTheArtifactOfALostWitness(t *testing.T) {
	type edit = func(*policy.Fleet)
	const day = 24 * time.Hour
	changed := func(i int) edit { return inCluster(i, func(c *policy.Cluster) { c.Changed = true }) }
	deletedInUpgrade := func(i int) edit { return with(changed(i), is(i, "Run Removed")) }
	deletedInSoak := func(i int) edit {
		return with(succeeds(i, -10), health(i, policy.HealthUnknown, -5), inCluster(i, func(c *policy.Cluster) { c.Removed = true }))
	}
	pausedInUpgrade := func(i int, d time.Duration) edit {
		return with(changed(i), is(i, "Wait Deferred ClusterPaused"), inCluster(i, func(c *policy.Cluster) { c.Since = noon.Add(-d) }))
	}
	pausedInSoak := func(i int, d time.Duration) edit {
		return with(succeeds(i, -int(d.Minutes())-10), inCluster(i, func(c *policy.Cluster) { c.PausedSince = noon.Add(-d) }))
	}
	stored := func(name string, evidence policy.Evidence, cluster string) edit {
		return func(f *policy.Fleet) {
			f.Artifacts = append(f.Artifacts, policy.ArtifactState{Name: name, Evidence: evidence, Cluster: "a/ns/" + cluster})
		}
	}
	manual := func(f *policy.Fleet) { f.Recovers = false }
	halted := func(f *policy.Fleet) { f.Stopped, f.StoppedReason = policy.PhaseHalted, policy.ReasonCanaryRemoved }
	failedCheck := inCluster(0, func(c *policy.Cluster) {
		c.Checks = []policy.Check{{Name: "web", At: policy.DuringSoak, Result: policy.CheckFailed, Done: true}}
	})
	canary := func(edits ...edit) policy.Fleet { return lostFleet("aaaa", []int{1, 3}, edits) }
	trial := func(edits ...edit) policy.Fleet { return lostFleet("aaa", []int{0, 1, 2}, append(edits, tries(0))) }
	for name, tc := range map[string]struct {
		fleet policy.Fleet
		// want has the evidence, and then the clusters that start, with an asterisk for a trial, or else the state of the rollout.
		want string
	}{
		"a canary is deleted during its upgrade": {canary(deletedInUpgrade(0)), "Untested c1*"},
		"during its soak":                        {canary(deletedInSoak(0)), "Untested c1*"},
		"after its soak":                         {canary(deletedInSoak(0), stored("a", policy.EvidencePassed, "c0")), "Passed c1 c2 c3"},
		"with manual recovery":                   {canary(deletedInSoak(0), manual), "Untested Progressing SoakStopped action"},
		"after its check has failed":             {canary(deletedInSoak(0), failedCheck), "Failed Halted SoakCheckFailed action"},
		"before the hub knew this rule": {
			canary(deletedInUpgrade(0), halted, stored("a", policy.EvidenceFailed, "c0")), "Failed Halted CanaryRemoved action",
		},
		"another canary remains": {lostFleet("aaa", []int{2, 1}, []edit{deletedInSoak(0), succeeds(1, -60)}), "Passed c2"},
		"no cluster remains":     {lostFleet("a", []int{1}, []edit{deletedInSoak(0)}), "Untested CompletedWithFailures"},

		"a trial is deleted during its upgrade": {trial(deletedInUpgrade(0)), "Untested c1*"},
		"a trial is deleted during its soak":    {trial(deletedInSoak(0)), "Untested c1*"},
		"a trial that had failed": {
			trial(deletedInSoak(0), stored("a", policy.EvidenceFailed, "c0")), "Failed Halted CanaryRemoved action",
		},

		"a canary is paused during its upgrade": {canary(pausedInUpgrade(0, day-time.Second)), "Untested Progressing CanaryDeferred"},
		"for a day":                             {canary(pausedInUpgrade(0, day)), "Untested c1*"},
		"a canary is paused during its soak":    {canary(pausedInSoak(0, day-time.Second)), "Untested Progressing CanaryDeferred"},
		"for a day of its soak":                 {canary(pausedInSoak(0, day)), "Untested c1*"},
		"and is unhealthy":                      {canary(pausedInSoak(0, day), health(0, policy.Unhealthy, -1445)), "Untested Progressing SoakStopped"},
		"manual recovery ignores the pause":     {canary(pausedInSoak(0, day), manual), "Passed c1 c2 c3"},
		"a trial is paused during its upgrade":  {trial(pausedInUpgrade(0, time.Hour)), "Untested Progressing CanaryDeferred"},
		"a trial is paused for a day":           {trial(pausedInUpgrade(0, day)), "Untested c1*"},
		"a trial is paused during its soak":     {trial(pausedInSoak(0, day)), "Untested c1*"},

		"the stand-in is deleted too": {canary(deletedInSoak(0), tries(1), deletedInUpgrade(1)), "Failed Halted CanaryRemoved action"},
		"the stand-in is paused":      {canary(deletedInSoak(0), tries(1), pausedInUpgrade(1, day)), "Untested Progressing CanaryDeferred action"},
		"both are paused during their soaks": {
			canary(pausedInSoak(0, 3*day), tries(1), pausedInSoak(1, day)), "Untested Progressing CanaryDeferred action",
		},
	} {
		t.Run(name, func(t *testing.T) {
			d := policy.Decide(tc.fleet, noon)
			got := []string{string(d.Artifacts[0].Evidence)}
			for _, change := range d.Intents {
				if d.TrialChanges[change.ID] {
					change.ID += "*"
				}
				got = append(got, change.ID)
			}
			if len(d.Intents) == 0 {
				got = append(got, string(d.Phase))
			}
			if w := d.Waiting; w != nil && len(d.Intents) == 0 {
				if got = append(got, w.Reason); w.RequiresAction {
					got = append(got, "action")
				}
			}
			if diff := cmp.Diff(tc.want, strings.Join(got, " ")); diff != "" {
				t.Errorf("%s (-want +got):\n%s", d, diff)
			}
		})
	}
}

// lostFleet recovers automatically, and its canaries soak for an hour.
func lostFleet(artifacts string, sizes []int, edits []func(*policy.Fleet)) policy.Fleet {
	f := build(fleet(sizes...), images(artifacts), catchUp, concurrency(9))
	f.Recovers = true
	f.Waves[0].Soak = time.Hour
	return build(f, edits...)
}
