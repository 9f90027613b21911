// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package version_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy/version"
)

func TestRefusalListsTheRequiredRollouts(t *testing.T) {
	all := func(versions ...string) []string { return versions }
	const cannotSkip = "the control plane at %s cannot skip a minor version to reach %s"
	for name, tc := range map[string]struct {
		move version.Move
		want string
	}{
		"three minor versions behind": {
			version.Move{Target: "v1.33", ControlPlane: all("v1.30.4"), Workers: all("v1.30.4")},
			fmt.Sprintf(cannotSkip, "v1.30.4", "v1.33") + "; upgrade to v1.31, v1.32, then v1.33, with one rollout for each",
		},
		"minor versions are numbers, not text": {
			version.Move{Target: "v1.11", ControlPlane: all("v1.9")},
			fmt.Sprintf(cannotSkip, "v1.9", "v1.11") + "; upgrade to v1.10, then v1.11, with one rollout for each",
		},
		"one machine of the control plane is older": {
			version.Move{Target: "v1.33.9", ControlPlane: all("v1.32.1", "v1.31.9"), Workers: all("v1.31.9")},
			fmt.Sprintf(cannotSkip, "v1.31.9", "v1.33.9") + "; upgrade to v1.32, then v1.33, with one rollout for each",
		},
		"workers too old for the first rollout": {
			version.Move{Target: "v1.33", ControlPlane: all("v1.31.2"), Workers: all("v1.28.0", "v1.31.2")},
			fmt.Sprintf(cannotSkip, "v1.31.2", "v1.33") + "; upgrade to v1.31, v1.32, then v1.33, with one rollout for each",
		},
		"workers new enough for the first rollout": {
			version.Move{Target: "v1.33", ControlPlane: all("v1.31.2"), Workers: all("v1.29.0")},
			fmt.Sprintf(cannotSkip, "v1.31.2", "v1.33") + "; upgrade to v1.32, then v1.33, with one rollout for each",
		},
		"another major version": {
			version.Move{Target: "v2.1", ControlPlane: all("v1.33.2")}, fmt.Sprintf(cannotSkip, "v1.33.2", "v2.1"),
		},
		"a version that was probably misread": {
			version.Move{Target: "v1.999", ControlPlane: all("v1.1")}, fmt.Sprintf(cannotSkip, "v1.1", "v1.999"),
		},
		"only workers are too old": {
			version.Move{Target: "v1.33", ControlPlane: all("v1.32.2"), Workers: all("v1.29.0")},
			"workers at v1.29.0 would be more than 3 minor versions older than the control plane at v1.33" +
				"; upgrade to v1.32, then v1.33, with one rollout for each",
		},
		"workers that are not upgraded are too old": {
			version.Move{Target: "v1.33", ControlPlane: all("v1.32.2"), Workers: all("v1.29.0"), KeepWorkers: true},
			"workers at v1.29.0 would be more than 3 minor versions older than the control plane at v1.33" +
				"; upgrade the workers to v1.32 first, with order: WorkersOnly",
		},
		"workers are too old already": {
			version.Move{Target: "v1.33", ControlPlane: all("v1.33.2"), Workers: all("v1.29.0")},
			"workers at v1.29.0 would be more than 3 minor versions older than the control plane at v1.33" +
				"; upgrade the workers first, with order: WorkersOnly",
		},
		"the version of the control plane is not known": {
			version.Move{Target: "v1.33", Workers: all("v1.29.0")},
			"workers at v1.29.0 would be more than 3 minor versions older than the control plane at v1.33",
		},
		"workers before their control plane": {
			version.Move{
				Target: "v1.33", ControlPlane: all("v1.33.1", "v1.32.9"), Workers: all("v1.32.9"), KeepControlPlane: true,
			},
			"workers at v1.33 would be newer than the control plane at v1.32.9; upgrade the control plane first",
		},
	} {
		t.Run(name, func(t *testing.T) {
			tc.move.AllowMinor = true
			got, err := tc.move.Check()
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(version.Result{Refusal: version.SkewTooWide, Message: tc.want}, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// Every listed step is allowed, and skipping a step is refused.
func TestEachListedRolloutIsAllowed(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		minor, lag := rapid.IntRange(25, 35).Draw(t, "control plane"), rapid.IntRange(0, 3).Draw(t, "lag")
		controlPlane, workers := fmt.Sprintf("v1.%d.3", minor), fmt.Sprintf("v1.%d.3", minor-lag)
		check := func(target string) version.Result {
			result, err := version.Move{
				Target: target, ControlPlane: []string{controlPlane}, Workers: []string{workers}, AllowMinor: true,
			}.Check()
			if err != nil {
				t.Fatal(err)
			}
			return result
		}
		result := check(fmt.Sprintf("v1.%d", minor+rapid.IntRange(1, 5).Draw(t, "minor versions behind")))
		if result.Refusal == version.Allowed {
			return
		}
		_, list, found := strings.Cut(result.Message, "; upgrade to ")
		if !found {
			t.Fatalf("it lists no rollouts: %s", result.Message)
		}
		list, _, _ = strings.Cut(list, ", with one rollout")
		targets := strings.Split(strings.ReplaceAll(list, "then ", ""), ", ")
		for i, target := range targets {
			if result := check(target); result.Refusal != version.Allowed {
				t.Fatalf("%s of the list %q: %s", target, list, result.Message)
			}
			if i+1 < len(targets) && check(targets[i+1]).Refusal != version.SkewTooWide {
				t.Fatalf("from %s to %s is allowed", controlPlane, targets[i+1])
			}
			controlPlane, workers = target+".3", target+".3"
		}
	})
}

func TestNewerWorkersAreReportedAndBlockNothing(t *testing.T) {
	move := version.Move{
		Target: "v1.33", ControlPlane: []string{"v1.32.4"}, Workers: []string{"v1.32.4", "v1.33.1"}, AllowMinor: true,
	}
	got, err := move.Check()
	if err != nil {
		t.Fatal(err)
	}
	want := version.Result{
		Minor: true, Skew: "has workers at v1.33.1, which are newer than the control plane at v1.32.4",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	move.Workers = []string{"v1.32.9"}
	if got, err := move.Check(); err != nil || got.Skew != "" {
		t.Errorf("a newer patch of the same minor version is reported: %q (%v)", got.Skew, err)
	}
}
