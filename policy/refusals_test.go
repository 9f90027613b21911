// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"regexp"
	"testing"

	"github.com/windlass-dev/windlass/policy"
)

func TestARefusalAdvisesOnlyActionsThatAreAccepted(t *testing.T) {
	states := []string{"Wait Pending", "Run Progressing", done, "Withdraw Failed settled", "Wait Removed", "Withdraw Skipped settled"}
	for name, edit := range map[string]func(*policy.Fleet){
		"running":      with(),
		"blocked":      func(f *policy.Fleet) { f.Blocked = "v1.33.9 is blocked" },
		"cancelled":    func(f *policy.Fleet) { f.Cancelled = true },
		"superseded":   func(f *policy.Fleet) { f.Superseded = true },
		"planning":     func(f *policy.Fleet) { f.Committed = false },
		"just skipped": func(f *policy.Fleet) { f.Clusters[1].Skip = true },
	} {
		t.Run(name, func(t *testing.T) {
			for i := range 6 * 6 * 6 {
				for canaries := range 3 {
					checkRefusals(t, build(fleet(canaries, 3-canaries, 1), sets(states[i%6], states[i/6%6], states[i/36]), edit))
				}
			}
		})
	}
}

var (
	advisedVerb = regexp.MustCompile(`\b(retry|skip|resume|cancel|restart)\b`)
	clusterPath = regexp.MustCompile(`a/ns/c\d`)
)

// checkRefusals tries each verb, and then each action that its refusal names.
func checkRefusals(t *testing.T, f policy.Fleet) {
	t.Helper()
	verbs := map[string]policy.Verb{
		"retry": policy.VerbRetry, "skip": policy.VerbSkip, "resume": policy.VerbResume, "cancel": policy.VerbCancel,
		"restart": policy.VerbRestart, "promote": policy.VerbPromote, "upgrade-now": policy.VerbUpgradeNow,
	}
	for _, verb := range verbs {
		first := policy.Act(f, policy.Action{Name: "a", Verb: verb, Clusters: []string{"a/ns/c0"}}, noon)
		if !first.Refused {
			continue
		}
		clusters := clusterPath.FindAllString(first.Message, -1)
		for _, word := range advisedVerb.FindAllString(first.Message, -1) {
			next := policy.Act(f, policy.Action{Name: "b", Verb: verbs[word], Clusters: clusters}, noon)
			refusedByHub := word == "restart" && (f.Superseded || f.Blocked != "")
			if next.Refused || refusedByHub || word == "retry" && len(clusters) == 0 {
				t.Fatalf("%s is refused with %q, and %s does not work: %s", verb, first.Message, word, next.Message)
			}
		}
	}
}
