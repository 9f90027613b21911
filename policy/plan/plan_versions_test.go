// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// running sets the versions of the control plane and of the workers.
func running(controlPlane, workers string) func(*plan.Candidate) {
	return func(c *plan.Candidate) {
		c.ControlPlaneVersions, c.WorkerVersions = strings.Fields(controlPlane), strings.Fields(workers)
	}
}

// carrying sets the versions of all machines, and how many of them were last refreshed to the target.
func carrying(carried version.Carried, versions string) func(*plan.Candidate) {
	return func(c *plan.Candidate) {
		running(versions, versions)(c)
		c.Carried = carried
	}
}

// channelOf returns a channel target with a minimum version.
func channelOf(least string) plan.Target {
	return plan.Target{Text: "channel=1.33-classic/stable", Version: least, MinorUpgrade: true}
}

func TestVersionsDetermineEligibility(t *testing.T) {
	for name, tc := range map[string]struct {
		versions func(*plan.Candidate)
		target   plan.Target
		order    policy.Order
		// reason and wantText describe why the cluster is ineligible. They are empty if it is planned.
		reason, wantText string
		skewed           []string
	}{
		"the track is a minor older": {
			versions: at("v1.33.4"), target: plan.Target{Text: "channel=1.32-classic/stable", Version: "v1.32"},
			reason: policy.ReasonDowngrade, wantText: "m/ns/c: runs v1.33.4, which is newer than the target v1.32; machines are never downgraded",
		},
		"the channel is a patch older": {
			versions: at("v1.33.4"), target: channelOf("v1.33.1"),
			reason: policy.ReasonDowngrade, wantText: "m/ns/c: runs v1.33.4, which is newer than the target v1.33.1",
		},
		"the revision is older": {
			versions: at("v1.33.4"), target: plan.Target{Text: "revision=500", Version: "v1.33.1"},
			reason: policy.ReasonDowngrade, wantText: "m/ns/c: runs v1.33.4, which is newer than the target v1.33.1",
		},
		"the revision is older than one machine": {
			versions: running("v1.33.4 v1.33.0", "v1.33.0"), target: plan.Target{Text: "revision=500", Version: "v1.33.1"},
			reason: policy.ReasonDowngrade, wantText: "v1.33.4",
		},
		"one machine is ahead of a channel that no machine had before": {
			versions: carrying(version.CarriedByNone, "v1.33.10 v1.33.4"), target: channelOf("v1.33.9"),
			reason: policy.ReasonDowngrade, wantText: "m/ns/c: runs v1.33.10, which is newer than the target v1.33.9",
		},
		"one machine has a newer patch from the channel: half-way": {
			versions: carrying(version.CarriedBySome, "v1.33.10 v1.33.4"), target: channelOf("v1.33.9"),
		},
		"a pre-release is newer than a stable release": {
			versions: at("v1.34.0-rc.1"), target: channelOf("v1.33.4"),
			reason: policy.ReasonDowngrade, wantText: "v1.34.0-rc.1",
		},
		"workers that are a minor behind let the next target in, within the skew that is allowed": {
			versions: running("v1.32.4", "v1.31.9"), target: channelOf("v1.33"),
		},
		"a control plane between two minors finishes that one first": {
			versions: running("v1.31.9 v1.32.4", "v1.31.9"), target: channelOf("v1.33"),
			reason: policy.ReasonSkewTooWide, wantText: "upgrade to v1.32, then v1.33, with one rollout for each",
		},
		"several minors behind": {
			versions: at("v1.30.4"), target: channelOf("v1.33"), reason: policy.ReasonSkewTooWide,
			wantText: "m/ns/c: the control plane at v1.30.4 cannot skip a minor version to reach v1.33; upgrade to v1.31, v1.32, " +
				"then v1.33, with one rollout for each",
		},
		"the first of several minor upgrades": {versions: at("v1.30.4"), target: channelOf("v1.31")},
		"workers before their control plane": {
			versions: running("v1.32.9", "v1.32.9"), target: channelOf("v1.33"), order: policy.WorkersOnly,
			reason: policy.ReasonSkewTooWide, wantText: "workers at v1.33 would be newer than the control plane at v1.32.9",
		},
		"workers before one machine of their control plane": {
			versions: running("v1.33.1 v1.32.9", "v1.32.9"), target: channelOf("v1.33"), order: policy.WorkersOnly,
			reason: policy.ReasonSkewTooWide, wantText: "the control plane at v1.32.9",
		},
		"workers ahead of the control plane are reported and planned": {
			versions: running("v1.32.9", "v1.33.1"), target: channelOf("v1.33"),
			skewed: []string{"m/ns/c: has workers at v1.33.1, which are newer than the control plane at v1.32.9"},
		},
		"numbers, not text":                        {versions: at("v1.33.9"), target: channelOf("v1.33.10")},
		"a release candidate precedes its release": {versions: at("v1.33.4-rc.0"), target: channelOf("v1.33.4")},
		"build metadata is ignored":                {versions: at("v1.33.4+k8s1"), target: channelOf("v1.33.4")},
	} {
		t.Run(name, func(t *testing.T) {
			planned, err := plan.Make(plan.Input{
				Target: tc.target, Order: tc.order, NoCanaries: true, Waves: []plan.WaveSpec{{Name: "rest", Rest: true}},
				Candidates: []plan.Candidate{candidate("m/ns/c", tc.versions)},
			})
			if err != nil {
				t.Fatal(err)
			}
			var got plan.Ineligible
			if len(planned.Ineligible) > 0 {
				got = planned.Ineligible[0]
			}
			if got.Reason != tc.reason || !strings.Contains(got.Message, tc.wantText) || planned.Waves[0].Planned+len(planned.Ineligible) != 1 {
				t.Errorf("got %s (%s), %d planned; want %q: %s", got.Reason, got.Message, planned.Waves[0].Planned, tc.reason, tc.wantText)
			}
			if diff := cmp.Diff(tc.skewed, planned.Skewed); diff != "" {
				t.Errorf("skewed (-want +got):\n%s", diff)
			}
		})
	}
}

// An invalid version is never guessed, for the target or for a cluster.
func TestInvalidVersionPreventsPlanning(t *testing.T) {
	rest := []plan.WaveSpec{{Name: "rest", Rest: true}}
	for name, text := range map[string]string{
		"latest/edge is not resolved": "", "a risk": "edge", "a major": "v1", "a range": ">=1.33", "spaces": " v1.33",
	} {
		t.Run(name, func(t *testing.T) {
			_, err := planned(t, plan.Target{Text: "channel=latest/edge", Version: text}, rest, numbered("m", 1)...)
			if why := planErrorOf(t, err); why.Reason != policy.ReasonInvalid {
				t.Errorf("%s: %s", why.Reason, why.Message)
			}
		})
	}
}

func TestCachedEligibilityDependsOnTheLastRefresh(t *testing.T) {
	rest := []plan.WaveSpec{{Name: "rest", Rest: true}}
	result, err := planned(t, channelOf("v1.33.9"), rest, candidate("m/ns/1", carrying(version.CarriedByAll, "v1.33.10")),
		candidate("m/ns/2", carrying(version.CarriedByNone, "v1.33.10")))
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(map[string][]string{"rest": {"m/ns/1"}}, members(result)); diff != "" {
		t.Errorf("planned (-want +got):\n%s", diff)
	}
}

func TestCachedEligibilityDependsOnVersions(t *testing.T) {
	planned, err := plan.Make(plan.Input{
		Target: channelOf("v1.33"), NoCanaries: true, Waves: []plan.WaveSpec{{Name: "rest", Rest: true}},
		Candidates: []plan.Candidate{
			candidate("m/ns/1", running("v1.32.1", "v1.31.1 v1.32.1")), candidate("m/ns/2", running("v1.32.1", "v1.31.1 v1.32.1")),
			candidate("m/ns/3", running("v1.32.1 v1.31.1", "v1.32.1")), candidate("m/ns/4", running("v1.33.1", "v1.33.1")),
			candidate("m/ns/5", running("v1.32.1 v1.31.1 v1.32.1", "")), candidate("m/ns/6", running("v1.32.1", "v1.34.1")),
			candidate("m/ns/7", carrying(version.CarriedByAll, "v1.33.1")),
			candidate("m/ns/8", carrying(version.CarriedByNone, "v1.34.1")),
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	want := map[string][]string{"rest": {"m/ns/1", "m/ns/2", "m/ns/4", "m/ns/7"}}
	if diff := cmp.Diff(want, members(planned)); diff != "" {
		t.Errorf("planned (-want +got):\n%s", diff)
	}
	if planned.Minor != 2 || planned.Patch != 2 {
		t.Errorf("%d leave their minor and %d do not, want 2 and 2", planned.Minor, planned.Patch)
	}
}
