// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/policy"
)

var (
	// apiName matches the declaration of a reason or a phase in the API.
	apiName = regexp.MustCompile(`(?m)^\s*(?:\w+Reason|\w+ (?:Rollout|Wave|Upgrade)Phase)\s+= "(\w+)"`)
	// notPlain matches a CamelCase name, and the words that only the code uses.
	notPlain = regexp.MustCompile(`\b[A-Z][a-z]+[A-Z]|\b(proven|member|artifact|witness|slot)s?\b`)
	// retired matches the words that screens do not use for work that does not proceed.
	retired = regexp.MustCompile(`exempt|suspended|stopped|on hold|held`)
	// kinds are the CamelCase names that a phrase may have.
	kinds = strings.NewReplacer("ClusterClass", "", "MachinePools", "")
)

func TestEveryReasonAndPhaseHasAPlainPhrase(t *testing.T) {
	names := allReasons(t)
	files, err := filepath.Glob("../../api/v1alpha1/*.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		for _, match := range apiName.FindAllStringSubmatch(readPage(t, file), -1) {
			names[match[1]] = false
		}
	}
	if _, found := names["CompletedWithFailures"]; !found {
		t.Fatal("the phases of the API were not found")
	}

	for name := range names {
		phrase := policy.Phrase(name)
		switch {
		case strings.EqualFold(strings.ReplaceAll(phrase, " ", ""), name):
			t.Errorf("%s has no phrase; add one to policy/phrases.go", name)
		case len(phrase) > 40:
			t.Errorf("the phrase of %s has more than 40 characters: %q", name, phrase)
		case retired.MatchString(phrase) && name != "K8sdStopped":
			t.Errorf("the phrase of %s needs one of the five words of docs/tasks/pause-or-exempt.md: %q", name, phrase)
		case notPlain.MatchString(kinds.Replace(phrase)):
			t.Errorf("the phrase of %s is not plain: %q", name, phrase)
		}
	}
}

func TestNoCauseIsSaidTwice(t *testing.T) {
	for want, got := range map[string]string{
		"the cluster no longer exists":                        policy.Cause(policy.ReasonClusterRemoved, "the cluster no longer exists"),
		"no longer exists":                                    policy.Cause(policy.ReasonClusterRemoved, ""),
		"is paused":                                           policy.Standstill(policy.PhasePaused, policy.ReasonPaused),
		"is halted: the canary has failed":                    policy.Standstill(policy.PhaseHalted, policy.ReasonCanaryFailed),
		"cannot continue: its calendar is missing or invalid": policy.Standstill(policy.PhaseProgressing, policy.ReasonCalendarInvalid),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
