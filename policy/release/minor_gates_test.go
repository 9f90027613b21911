// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// The releases of the next minor version.
const minor2, minor3 = "v1.34.2", "v1.34.3"

// minorUpgrade returns a policy with patchedBy that takes eu-1 and eu-2 to v1.34.2. The policy production patches both.
func minorUpgrade() *fixture {
	f := newFixture(release.Settings{HasCanaries: true, UpTo: "v1.34"}, "")
	f.Policy.OnlyMinorUpgrade = true
	f.Policy.Sequential = true
	f.Links = []release.Link{{Status: release.Status{Name: "production"}, Patches: func(string) bool { return true }}}
	f.publish(100, minor2)
	return f
}

// stagedMinorUpgrade is minorUpgrade with eu-1 in the policy staging, which production follows.
func stagedMinorUpgrade() *fixture {
	f := minorUpgrade()
	f.Links = []release.Link{
		{Status: release.Status{Name: "staging"}, Patches: func(cluster string) bool { return cluster == "eu-1" }},
		{Status: release.Status{Name: "production"}, After: "staging", Patches: func(cluster string) bool { return cluster != "eu-1" }},
	}
	return f
}

// expedite records a fix in the first patch policy.
func (f *fixture) expedite(v string, hoursAgo float64) {
	f.Links[0].Status.Fixes = append(f.Links[0].Status.Fixes, release.Fix{Release: v, At: ago(hoursAgo)})
}

func TestACancelledMinorUpgradeWaitsForARestart(t *testing.T) {
	cancelled := func() *fixture {
		f := minorUpgrade()
		cancel(f.start(minor2))
		return f
	}
	scenarios{
		"nothing is published":         {unchanged, "StepCancelled"},
		"a newer release is published": {func(f *fixture) { f.publish(1, minor3) }, "StepCancelled"},
		"that is named as a fix": {func(f *fixture) {
			f.publish(1, minor3)
			f.expedite(minor3, 1)
		}, "StepCancelled"},
		"the Rollout was deleted while it ran": {func(f *fixture) {
			f.Rollouts = nil
			f.Status.Number = 1
			f.Status.Steps = []release.StepStatus{{Minor: 34, Rollout: "r1", Version: minor2, Phase: policy.PhaseProgressing}}
			f.publish(1, minor3)
		}, "StepCancelled"},
		"a rollout that has ended otherwise gets a successor": {func(f *fixture) {
			end(f.lastRollout(), policy.PhaseCompletedWithFailures)
			f.publish(1, minor3)
		}, "start v1.34.3"},
	}.run(t, cancelled, nextRollout)
}

func TestASuccessorWaitsForTheResultOfASoak(t *testing.T) {
	yielded := func() *fixture {
		f := minorUpgrade()
		r := f.start(minor2)
		r.Phase = policy.PhasePaused
		r.Reason = policy.ReasonYieldsToExpedited
		f.publish(1, minor3)
		f.expedite(minor3, 1)
		return f
	}
	soakEnded := func(hoursAgo float64) func(*fixture) {
		return func(f *fixture) { f.lastRollout().SoaksUntil = ago(hoursAgo) }
	}
	const waits, starts = "v1.34.3 WaitingForStep", "start v1.34.3; supersede r1, first []"
	scenarios{
		"the soak runs":          {soakEnded(-1), waits},
		"its result is late":     {soakEnded(0.5), waits},
		"its result never comes": {soakEnded(1), starts},
		"it has a result":        {unchanged, starts},
	}.run(t, yielded, nextRollout)
}

func TestAMinorUpgradeNeedsEachExpeditedFix(t *testing.T) {
	lacksFix := func(f *fixture) []string {
		return []string{release.MinorPolicy{State: &f.State}.LacksFix(f.State.Target(minor2)).Reason}
	}
	both := func(patchAge float64, named string, namedAge float64) func(*fixture) {
		return func(f *fixture) {
			f.expedite(v9, patchAge)
			f.expedite(named, namedAge)
		}
	}
	const month = 30 * 24
	scenarios{
		"nothing was expedited":               {unchanged, ""},
		"only a patch was expedited":          {func(f *fixture) { f.expedite(v9, 1) }, "FixNotNamed"},
		"a patch of an earlier minor version": {func(f *fixture) { f.expedite("v1.32.9", 1) }, ""},
		"the release is named with the patch": {both(1, minor2, 1), ""},
		"it is named afterwards":              {both(2, minor2, 1), ""},
		"it was named for an earlier fix":     {both(1, minor2, 2), "FixNotNamed"},
		"an earlier release is named":         {both(1, "v1.34.1", 1), ""},
		"a later release is named":            {both(1, minor3, 1), "YieldsToExpedited"},
		"another patch policy has named it": {func(f *fixture) {
			f.Links[1].Status.Fixes = []release.Fix{{Release: minor3, At: ago(1)}}
		}, "YieldsToExpedited"},
		"the release appeared 30 days after the patch": {func(f *fixture) { f.expedite(v9, 100+month) }, "FixNotNamed"},
		"it appeared later than that":                  {func(f *fixture) { f.expedite(v9, 101+month) }, ""},
	}.run(t, stagedMinorUpgrade, lacksFix)
}

func TestNoMinorUpgradeIsCreatedBelowANamedFix(t *testing.T) {
	scenarios{
		"no fix is named":          {unchanged, "start v1.34.2"},
		"the fix is not published": {func(f *fixture) { f.expedite(minor3, 1) }, "v1.34.2 YieldsToExpedited"},
		"the fix is published": {func(f *fixture) {
			f.publish(1, minor3)
			f.expedite(minor3, 1)
		}, "start v1.34.3"},
	}.run(t, minorUpgrade, nextRollout)
}

func TestAMinorUpgradeCountsOnlyAPassInStaging(t *testing.T) {
	hasPassed := func(f *fixture) []string {
		if (release.MinorPolicy{State: &f.State}).HasPassedIn("staging", f.State.Target(minor2)) {
			return []string{"passed"}
		}
		return nil
	}
	trial := func(v, cluster string, evidence policy.Evidence) func(*fixture) {
		return func(f *fixture) {
			f.Status.Evidence = release.Ledger{{Artifact: v, Version: v, Cluster: cluster, Evidence: evidence}}
		}
	}
	asPatch := func(f *fixture) { f.Links[0].Status.Verified = []release.Verification{verified(minor2, "")} }
	scenarios{
		"no cluster has tried it":       {unchanged, ""},
		"it has passed in staging":      {trial(minor2, "eu-1", policy.EvidencePassed), "passed"},
		"its trial is unfinished":       {trial(minor2, "eu-1", policy.EvidenceUntested), ""},
		"its trial has failed":          {trial(minor2, "eu-1", policy.EvidenceFailed), ""},
		"it has passed in production":   {trial(minor2, "eu-2", policy.EvidencePassed), ""},
		"another release has passed":    {trial("v1.34.1", "eu-1", policy.EvidencePassed), ""},
		"it has passed only as a patch": {asPatch, ""},
		"as a patch, after the trial of another release": {func(f *fixture) {
			trial("v1.34.1", "eu-1", policy.EvidencePassed)(f)
			asPatch(f)
		}, "passed"},
		"a user has accepted it": {func(f *fixture) { f.Settings.Accepted = []string{minor2} }, "passed"},
	}.run(t, stagedMinorUpgrade, hasPassed)
}

func TestNoMinorUpgradeIsCreatedThatStagingCannotTry(t *testing.T) {
	scenarios{
		"it has a staging cluster": {unchanged, "start v1.34.2"},
		"it has none":              {func(f *fixture) { f.unselected = "eu-1" }, "v1.34.2 NotPassedInStaging"},
		"a user has accepted the release": {func(f *fixture) {
			f.unselected = "eu-1"
			f.Settings.Accepted = []string{minor2}
		}, "start v1.34.2"},
	}.run(t, stagedMinorUpgrade, nextRollout)
}
