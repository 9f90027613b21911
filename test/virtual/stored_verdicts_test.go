// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// upgradeFromHubWithoutIncidents restarts the hub with objects that have grace periods in place of incidents. Such a hub observed only
// staging, and stored suspensions only for that.
//
//nolint:staticcheck // It writes the deprecated fields.
func (f *fixture) upgradeFromHubWithoutIncidents() {
	f.StopHub()
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](f.Env) {
		virtual.Edit(f.Env, p.Name, func(p *fleetv1.RolloutPolicy) {
			var suspensions []fleetv1.Suspension
			for _, x := range p.Status.Incidents {
				if p.Name == "staging" && x.State == fleetv1.IncidentState(release.IncidentSuspended) {
					suspensions = append(suspensions, fleetv1.Suspension{
						Artifact: x.Artifact, Cluster: x.Cluster, State: fleetv1.SuspensionState(release.Suspended),
						Message: x.Message, Since: x.Since, GraceUntil: x.DueAt,
					})
				}
			}
			p.Status.Suspensions = suspensions
			p.Status.Incidents = nil
			p.Status.ObservedSince = nil
		})
	}
	for _, run := range virtual.List[*fleetv1.CheckRun](f.Env) {
		if run.Spec.Observes && !strings.HasPrefix(run.Spec.Rollout.Name, "staging") {
			f.Delete(run)
			continue
		}
		virtual.Edit(f.Env, run.Name, func(run *fleetv1.CheckRun) {
			run.Status.GraceUntil = run.Status.FinalAt
			run.Status.FinalAt = nil
		})
	}
	f.Run(time.Minute)
	f.StartHub()
}

// wantCausesOfIncidents compares the causes in the status of the policy.
func (f *fixture) wantCausesOfIncidents(want ...release.Cause) {
	f.t.Helper()
	var got []release.Cause
	for _, x := range f.policy(policyName).Status.Incidents {
		got = append(got, release.Cause(x.Cause))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		f.t.Fatalf("causes of the incidents (-want +got):\n%s", diff)
	}
}

func (f *fixture) wantHalted(want bool) {
	f.t.Helper()
	first := slices.IndexFunc(virtual.List[*fleetv1.Rollout](f.Env), func(ro *fleetv1.Rollout) bool {
		return ro.Status.Phase == fleetv1.RolloutHalted
	})
	if got := first >= 0; got != want {
		f.t.Fatalf("a rollout is halted: %t, want %t: %+v", got, want, f.rollout().Status.Waiting)
	}
}

// breakStaging lets the image a pass in the staging cluster eu3, which then has an outage while production waits for its minAge.
func (a *applications) breakStaging(lasts time.Duration) {
	a.stage("eu3")
	a.setImages("a")
	a.Run(6*time.Hour + 30*time.Minute)
	a.outage("eu3", lasts)
}

// storedVerdictScenarios start with the canary eu1, which soaks for two hours, the clusters eu2 and eu3, and rollback: Images.
var storedVerdictScenarios = map[string]func(*applications){
	"a check passes within its grace period": func(a *applications) {
		a.outageAfterUpgrade("eu1", 110*time.Minute)
		a.Run(time.Hour)
		a.upgradeFromHubWithoutIncidents()
		a.runQuietly(4 * time.Hour)
		a.wantFleet(0, 1, "a", "a", "a")
	},
	"a check of a soak passes within its grace period": func(a *applications) {
		a.outageInSoak(110 * time.Minute)
		a.Run(time.Hour)
		a.upgradeFromHubWithoutIncidents()
		a.runQuietly(4 * time.Hour)
		a.wantFleet(0, 1, "a", "a", "a")
	},
	"a grace period ends on time, and the image is undone": func(a *applications) {
		a.setImages("crashes")
		a.await(time.Hour, "eu1", "^Verifying")
		a.Run(time.Hour)
		a.upgradeFromHubWithoutIncidents()
		a.runQuietly(55 * time.Minute)
		a.wantHalted(false)
		a.runQuietly(10 * time.Minute)
		a.wantHalted(true)
		a.runQuietly(2 * time.Hour)
		a.wantFleet(0, 2, initial, initial, initial)
	},
	"a suspension holds production until staging has recovered": func(a *applications) {
		a.breakStaging(110 * time.Minute)
		a.Run(40 * time.Minute)
		a.upgradeFromHubWithoutIncidents()
		a.runQuietly(65 * time.Minute)
		a.wantFleet(0, 1, initial, initial, "a")
		a.runQuietly(5 * time.Hour)
		a.wantFleet(0, 2, "a", "a", "a")
	},
	"a suspension keeps its clock": func(a *applications) {
		a.edit(neverRollsBack)
		a.breakStaging(day)
		a.Run(100 * time.Minute)
		a.upgradeFromHubWithoutIncidents()
		a.runQuietly(15 * time.Minute)
		a.wantFleet(10*time.Minute, 1, initial, initial, "a")
		a.wantAdvice("^ClusterBroken; check workloads fails")
	},
	"a halt lasts although its canary recovers": func(a *applications) {
		a.edit(neverRollsBack)
		a.outageAfterUpgrade("eu1", 3*time.Hour)
		a.Run(150 * time.Minute)
		a.upgradeFromHubWithoutIncidents()
		a.wantFleet(4*time.Hour, 1, "a", initial, initial)
		a.wantCausesOfIncidents(release.CauseFinal)
		a.wantAdvice("^" + policy.ReasonCanaryFailed)
	},
	"a failed soak lasts although its canary recovers": func(a *applications) {
		a.edit(neverRollsBack)
		a.outageInSoak(3 * time.Hour)
		a.Run(150 * time.Minute)
		a.upgradeFromHubWithoutIncidents()
		a.wantFleet(4*time.Hour, 1, "a", initial, initial)
		a.wantCausesOfIncidents(release.CauseFinal)
		a.wantAdvice("^" + policy.ReasonSoakCheckFailed)
	},
	"a rollback is neither repeated nor reconsidered": func(a *applications) {
		a.setImages("crashes")
		a.wantFleet(4*time.Hour, 2, initial, initial, initial)
		a.upgradeFromHubWithoutIncidents()
		a.runQuietly(3 * time.Hour)
		a.wantFleet(0, 2, initial, initial, initial)
		a.setImages("good")
		a.wantFleet(4*time.Hour, 3, "good", "good", "good")
	},
	"a canary that has passed is not observed, even with rollback: Patches": func(a *applications) {
		a.setImages("leaks")
		a.wantFleet(4*time.Hour, 1, "leaks", "leaks", "leaks")
		a.upgradeFromHubWithoutIncidents()
		a.edit(func(s *fleetv1.RolloutPolicySpec) { s.Rollback = fleetv1.RollbackPatches })
		a.runQuietly(5 * time.Hour)
		a.wantFleet(0, 1, "leaks", "leaks", "leaks")
		a.wantCausesOfIncidents()
	},
}

func TestVerdictsOfAHubWithoutIncidentsKeepTheirEffect(t *testing.T) {
	t.Parallel()
	names := slices.Sorted(maps.Keys(storedVerdictScenarios))
	for _, i := range sample.Below(t, len(names)) {
		t.Run(names[i], func(t *testing.T) {
			t.Parallel()
			a := draftedFleet(t, "eu1", "eu2", "eu3")
			a.edit(rollsBack)
			storedVerdictScenarios[names[i]](a)
		})
	}
}
