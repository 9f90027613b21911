// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// report returns the report of a rollout of 1.33 from artifacts of the form "<name> <evidence> [<cluster>]".
func report(number int64, artifacts ...string) release.Report {
	r := release.Report{Target: "target", Version: "v1.33.7", Number: number}
	for _, a := range artifacts {
		words := append(strings.Fields(a), "")
		r.Artifacts = append(r.Artifacts, policy.ArtifactState{Name: words[0], Evidence: policy.Evidence(words[1]), Cluster: words[2]})
	}
	return r
}

func TestALedgerKeepsEvidenceAcrossRollouts(t *testing.T) {
	for name, tc := range map[string]struct {
		reports []release.Report
		want    []string
	}{
		"an artifact that no cluster has tried": {[]release.Report{report(1, "a Untested")}, nil},
		"an unfinished trial":                   {[]release.Report{report(1, "a Untested eu")}, []string{"a Untested"}},
		"a pass outlives its release":           {[]release.Report{report(1, "a Passed eu"), report(2, "b Untested")}, []string{"a Passed"}},
		"a canary revokes a pass":               {[]release.Report{report(1, "a Passed eu"), report(2, "a Failed eu")}, []string{"a Failed"}},
		"a retry revokes a failure":             {[]release.Report{report(1, "a Failed eu"), report(1, "a Passed eu")}, []string{"a Passed"}},
		"a failure that is still offered": {
			[]release.Report{report(1, "a Failed eu"), report(2, "b Passed us", "a Failed eu")}, []string{"b Passed", "a Failed"},
		},
		"a failure that was replaced":  {[]release.Report{report(1, "a Failed eu"), report(2, "b Untested")}, nil},
		"an older version":             {[]release.Report{report(1, "a Failed eu"), {Version: "v1.33.6", Number: 2}}, []string{"a Failed"}},
		"another minor version":        {[]release.Report{report(1, "a Failed eu"), {Version: "v1.34.1", Number: 2}}, []string{"a Failed"}},
		"only an older rollout exists": {[]release.Report{report(2, "a Failed eu"), report(1, "a Passed eu")}, []string{"a Failed"}},
	} {
		t.Run(name, func(t *testing.T) {
			var ledger release.Ledger
			for _, r := range tc.reports {
				ledger = ledger.With([]release.Report{r})
			}
			var got []string
			for _, e := range ledger {
				got = append(got, e.Artifact+" "+string(e.Evidence))
			}
			if diff := cmp.Diff(tc.want, got) + cmp.Diff(ledger, ledger.With(tc.reports)); diff != "" {
				t.Errorf("entries, and the ledger after the same reports (-want +got):\n%s", diff)
			}
		})
	}
}

func TestAFullLedgerDropsPassesBeforeFailures(t *testing.T) {
	artifacts := []string{"bad Failed eu"}
	for i := range release.MaxEntries {
		artifacts = append(artifacts, fmt.Sprint(i, " Passed eu"))
	}
	ledger := release.Ledger{}.With([]release.Report{report(1, artifacts...)})
	got := []policy.Evidence{ledger.Find("target", "bad").Evidence, ledger.Find("target", "0").Evidence, ledger.Find("target", "1").Evidence}
	if diff := cmp.Diff([]policy.Evidence{policy.EvidenceFailed, policy.EvidenceUntested, policy.EvidencePassed}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestLongArtifactsKeepDifferentNames(t *testing.T) {
	long := strings.Repeat("x", 253)
	a := release.Artifact("v1.33.7", map[string]string{"a": long, "b": long, "c": "1"})
	b := release.Artifact("v1.33.7", map[string]string{"a": long, "b": long, "c": "2"})
	if a == b || len(a) > release.MaxArtifactLength {
		t.Errorf("got %q and %q, want different names of at most %d bytes", a, b, release.MaxArtifactLength)
	}
}

func TestALongArtifactIsNotCutInsideALetter(t *testing.T) {
	for _, value := range []string{strings.Repeat("ü", 252), "x" + strings.Repeat("ü", 252)} {
		artifact := release.Artifact("v1.33.7", map[string]string{"a": "1", "b": value})
		if !utf8.ValidString(artifact) || !release.Contains("v1.33.7", []string{"a=1", "b=" + value}, artifact) {
			t.Errorf("%q is invalid, or is not found in its release", artifact)
		}
	}
}
