// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

var noon = time.Date(2027, 1, 4, 12, 0, 0, 0, time.UTC)

type edit = func(*release.Policy)

// following returns a policy with one cluster on 1.33. Its rollout "last" of v1.33.7 succeeded a day ago.
func following(edits ...edit) release.Policy {
	p := release.Policy{
		Namespace: "fleet", Catalog: "upstream", Following: &plan.Following{}, Clusters: []release.Cluster{{Path: "eu", Minor: 33}},
		Steps: []release.Step{{Minor: 33, Last: release.Rollout{
			Name: "last", Version: "v1.33.7", Number: 1, Phase: policy.PhaseSucceeded, EndedAt: noon.Add(-24 * time.Hour), Planned: true, Offered: true,
		}}},
	}
	previews(release.Preview{Upgrades: 1})(&p)
	for _, apply := range edits {
		apply(&p)
	}
	return p
}

func previews(result release.Preview) edit {
	return func(p *release.Policy) { p.Preview = func(release.Proposal) release.Preview { return result } }
}

func last(change func(*release.Rollout)) edit {
	return func(p *release.Policy) { change(&p.Steps[0].Last) }
}

// running leaves the last rollout unfinished. With a reason, it requires action.
func running(phase policy.Phase, reason string) edit {
	return last(func(r *release.Rollout) {
		r.Running, r.EndedAt, r.Phase = true, time.Time{}, phase
		r.Reason, r.RequiresAction = reason, reason != ""
	})
}

func newPatch(p *release.Policy) {
	p.Steps[0].Releases = append(p.Steps[0].Releases, plan.Release{Version: "v1.33.8", FirstSeen: noon.Add(-time.Hour)})
}

func newImage(p *release.Policy) {
	p.Steps[0].Last.NewValues = true
	p.Steps[0].Last.Offered = false
	p.Steps[0].Releases = append(p.Steps[0].Releases, plan.Release{Version: "v1.33.7", NewValues: true, ValuesSince: noon.Add(-time.Hour)})
}

// oneVersion makes it a policy with a new target, which its catalog withholds if there is a reason.
func oneVersion(reason string) edit {
	return func(p *release.Policy) {
		p.Following, p.OneVersion = nil, true
		p.Steps[0] = release.Step{Minor: 33, Named: release.Offer{Version: "v1.33.8", Waiting: policy.Waiting{Reason: reason}}}
	}
}

func nextMinor(p *release.Policy) {
	p.Sequential = true
	p.Steps = append(p.Steps, release.Step{Minor: 34, TakesMinorUpgrades: true, Releases: []plan.Release{{Version: "v1.34.2"}}})
}

func recovers(p *release.Policy)  { p.Recovers = true }
func paused(p *release.Policy)    { p.Paused = true }
func minAge(p *release.Policy)    { p.Following.MinAge = 72 * time.Hour }
func cancelled(p *release.Policy) { p.Steps[0].Last.Phase = policy.PhaseCancelled }
func deferred(p *release.Policy)  { p.Steps[0].Last.Deferred = 1 }

func canaryDeferred(d time.Duration) func(*release.Policy) {
	return last(func(r *release.Rollout) {
		r.Deferred = 1
		r.Reason = policy.ReasonCanaryDeferred
		r.WaitingSince = noon.Add(-d)
	})
}

// cases map a name to a policy and, for each step, the action and version that start or else the reason and the next version.
type cases map[string]struct {
	policy release.Policy
	want   string
}

// ofRule runs the cases, of which one at least must reach a rule.
func (all cases) ofRule(t *testing.T, rule string) {
	t.Helper()
	all.run(t)
	for _, tc := range all {
		if release.Next(tc.policy, noon).Steps[0].Rule == rule {
			return
		}
	}
	t.Errorf("no case reaches the rule %q", rule)
}

func (all cases) run(t *testing.T) {
	t.Helper()
	for name, tc := range all {
		t.Run(name, func(t *testing.T) {
			d := release.Next(tc.policy, noon)
			var got []string
			for _, o := range d.Steps {
				if d.Start != nil && d.Start == o.Proposal {
					got = append(got, string(d.Start.Action)+" "+d.Start.Version)
				} else {
					got = append(got, strings.TrimSpace(o.Reason+" "+o.Next))
				}
			}
			if diff := cmp.Diff(tc.want, strings.Join(got, "; ")); diff != "" {
				t.Errorf("%+v (-want +got):\n%s", d.Steps, diff)
			}
		})
	}
}

func TestAnEditedTargetStartsAtOnce(t *testing.T) {
	edited := func(p *release.Policy) { p.Steps[0].TargetEdited = true }
	cases{
		"although it lacks a value": {following(oneVersion(policy.ReasonValueMissing), edited), "Start v1.33.8"},
		"although it is paused":     {following(oneVersion(""), edited, paused), "Start v1.33.8"},
		"unless nothing must stop":  {following(oneVersion(policy.ReasonValueMissing)), "ValueMissing v1.33.8"},
	}.ofRule(t, "an edited target starts at once")
}

func TestAReleaseSupersedesARolloutThatCannotContinue(t *testing.T) {
	const supersedes, waits = "Supersede v1.33.8", "WaitingForStep v1.33.8"
	halted := running(policy.PhaseHalted, policy.ReasonCanaryFailed)
	upgraded := last(func(r *release.Rollout) { r.Done = 1 })
	cases{
		"halted":                      {following(recovers, newPatch, halted), supersedes},
		"a wait requires action":      {following(recovers, newPatch, running(policy.PhaseProgressing, policy.ReasonSoakStopped)), supersedes},
		"only deferred clusters":      {following(recovers, newPatch, running(policy.PhaseCatchingUp, ""), upgraded, deferred), supersedes},
		"its release was removed":     {following(recovers, newPatch, running(policy.PhasePaused, policy.ReasonVersionWithdrawn)), supersedes},
		"not during a soak":           {following(recovers, newPatch, running(policy.PhaseProgressing, ""), upgraded, deferred), waits},
		"a retry has not started":     {following(recovers, newPatch, running(policy.PhaseHalted, "")), supersedes},
		"not during a Freeze":         {following(recovers, newPatch, running(policy.PhaseProgressing, policy.ReasonFrozen)), waits},
		"not in a paused policy":      {following(recovers, newPatch, halted, paused), waits},
		"not with manual recovery":    {following(newPatch, halted), waits},
		"not before it has qualified": {following(recovers, newPatch, halted, minAge), "VersionTooNew v1.33.8"},
	}.ofRule(t, "a release supersedes a rollout that cannot continue")
}

func TestARunningRolloutFinishesFirst(t *testing.T) {
	unplanned := last(func(r *release.Rollout) { r.Planned = false })
	cases{
		"nothing is newer":            {following(running(policy.PhaseProgressing, "")), ""},
		"an image waits":              {following(newImage, running(policy.PhaseProgressing, "")), "WaitingForStep v1.33.7"},
		"but not for a plan":          {following(newImage, running(policy.PhasePlanning, ""), unplanned), "Start v1.33.7"},
		"nor for a cancellation":      {following(newImage, running(policy.PhaseCancelled, "")), "Start v1.33.7"},
		"which a patch does wait for": {following(newPatch, running(policy.PhaseCancelled, "")), "WaitingForStep v1.33.8"},
	}.ofRule(t, "a running rollout finishes first")
}

func TestAReleaseThatQualifiesStarts(t *testing.T) {
	atTarget := previews(release.Preview{AtTarget: true})
	cases{
		"the newest":                   {following(newImage, newPatch), "Start v1.33.8"},
		"too new":                      {following(newPatch, minAge), "VersionTooNew v1.33.8"},
		"no cluster needs it":          {following(newPatch, atTarget), "NoNewerVersion"},
		"a return to the old image":    {following(newImage, atTarget), "Start v1.33.7"},
		"its rollout reports an error": {following(newPatch, previews(release.Preview{Unplannable: true})), "Start v1.33.8"},
		"one version always reports":   {following(oneVersion(""), atTarget), "Start v1.33.8"},
	}.ofRule(t, "a release that qualifies starts")
}

func TestACancelledReleaseWaitsForARestart(t *testing.T) {
	cases{
		"nothing is newer":   {following(cancelled), "StepCancelled"},
		"a newer one starts": {following(cancelled, newPatch), "Start v1.33.8"},
		"a newer one waits":  {following(cancelled, newPatch, minAge), "VersionTooNew v1.33.8"},
		"no cluster is left": {following(cancelled, func(p *release.Policy) { p.Clusters = nil }), "NoNewerVersion"},
	}.ofRule(t, "a cancelled release waits for a restart")
}

func TestClustersThatAreBehindCatchUp(t *testing.T) {
	enabled := func(p *release.Policy) { p.UpgradesBehind = true }
	cases{
		"while a patch ages":        {following(enabled, newPatch, minAge), "CatchUp v1.33.7"},
		"not by default":            {following(), "NoNewerVersion"},
		"not within an hour":        {following(enabled, last(func(r *release.Rollout) { r.EndedAt = noon.Add(-59 * time.Minute) })), "NoNewerVersion"},
		"not to a blocked version":  {following(enabled, last(func(r *release.Rollout) { r.Offered = false })), "NoNewerVersion"},
		"not to a replaced image":   {following(enabled, newImage, minAge), "VersionTooNew v1.33.7"},
		"not without such clusters": {following(enabled, previews(release.Preview{Unplannable: true})), "NoNewerVersion"},
	}.ofRule(t, "clusters that are behind catch up")
}

func TestOneStepStartsAtATime(t *testing.T) {
	progressing := running(policy.PhaseProgressing, "")
	cases{
		"above the last one":        {following(newPatch, nextMinor), "WaitingForStep v1.33.8; Start v1.34.2"},
		"after a running one":       {following(progressing, nextMinor), "; WaitingForStep v1.34.2"},
		"beside one for patches":    {following(progressing, nextMinor, func(p *release.Policy) { p.Sequential = false }), "; Start v1.34.2"},
		"beside deferred clusters":  {following(progressing, nextMinor, recovers, deferred), "; Start v1.34.2"},
		"not yet beside a canary":   {following(progressing, nextMinor, recovers, canaryDeferred(time.Hour)), "; WaitingForStep v1.34.2"},
		"beside a lost canary":      {following(progressing, nextMinor, recovers, canaryDeferred(policy.StandInAfter)), "; Start v1.34.2"},
		"not after a cancelled one": {following(cancelled, nextMinor), "StepCancelled; StepCancelled v1.34.2"},
		"not while paused":          {following(newPatch, paused), "Paused v1.33.8"},
		"not on an old inventory":   {following(newPatch, func(p *release.Policy) { p.InventoryLags = true }), "WaitingForStep v1.33.8"},
	}.run(t)
}

func TestClustersWithoutAStepAreIneligible(t *testing.T) {
	p := following(func(p *release.Policy) {
		p.Steps[0].TakesMinorUpgrades = true
		p.Clusters = []release.Cluster{{Path: "a", Minor: -1}, {Path: "b", Minor: 31}, {Path: "c", Minor: 32}, {Path: "d", Minor: 33}, {Path: "e", Minor: 34}}
	})
	want := []string{
		"a: its versions have not been read",
		"b: it runs v1.31, and the policy has no version of v1.32",
		"e: the policy has no version of v1.34",
	}
	if diff := cmp.Diff(want, release.Next(p, noon).Ineligible); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAReleaseThatNoClusterNeedsHidesNoNewerOne(t *testing.T) {
	patched := func(p *release.Policy) {
		p.Steps[0] = release.Step{Minor: 33, Releases: []plan.Release{{Version: "v1.33.7"}}}
		p.Preview = func(proposal release.Proposal) release.Preview {
			if proposal.Version == "v1.33.7" {
				return release.Preview{AtTarget: true}
			}
			return release.Preview{Upgrades: 1}
		}
	}
	firstImage := func(p *release.Policy) {
		p.Preview = func(proposal release.Proposal) release.Preview {
			if proposal.Retained == "installed" {
				return release.Preview{AtTarget: true}
			}
			return release.Preview{Upgrades: 1}
		}
		p.Steps[0].Releases = []plan.Release{{Version: "v1.33.7", ValuesSince: noon}, {Version: "v1.33.7", Retained: "installed"}}
	}
	cases{
		"the first image":          {following(patched, minAge, firstImage), "VersionTooNew v1.33.7"},
		"before the first release": {following(patched, minAge), "NoNewerVersion"},
		"the first release":        {following(patched, minAge, newPatch), "VersionTooNew v1.33.8"},
	}.run(t)
	if diff := cmp.Diff(noon.Add(71*time.Hour), release.Next(following(patched, minAge, newPatch), noon).Recheck); diff != "" {
		t.Errorf("the next decision (-want +got):\n%s", diff)
	}
}

func TestAReleaseThatAnotherPolicyHasInstalledDoesNotWait(t *testing.T) {
	first := func(p *release.Policy) {
		p.Steps[0] = release.Step{Minor: 33, Releases: []plan.Release{{Version: "v1.33.7", FirstSeen: noon}}}
	}
	afterStaging := func(p *release.Policy) { p.Following.After = "staging" }
	installed := previews(release.Preview{AtTarget: true})
	besideIneligible := previews(release.Preview{AtTarget: true, Ineligible: []plan.Ineligible{{Path: "us"}}})
	cases{
		"for minAge":                   {following(first, minAge, installed), "NoNewerVersion"},
		"for staging":                  {following(first, afterStaging, installed), "NoNewerVersion"},
		"unless a cluster lacks it":    {following(first, afterStaging), "VersionNotVerified v1.33.7"},
		"or may lack it":               {following(first, minAge, besideIneligible), "VersionTooNew v1.33.7"},
		"or may get it from its minor": {following(first, minAge, installed, func(p *release.Policy) { p.Steps[0].TakesMinorUpgrades = true }), "VersionTooNew v1.33.7"},
	}.run(t)
}
