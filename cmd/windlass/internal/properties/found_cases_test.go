// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"flag"
	"testing"
)

// TestCasesThatASearchHasFound repeats cases of the property tests that once failed.
func TestCasesThatASearchHasFound(t *testing.T) {
	for name, c := range map[string]struct {
		property func(*testing.T)
		seed     string
	}{
		"the last rollout of a minor policy omits a half-upgraded cluster": {TestRolloutsTellTheTruthHaveNoDeadEndAndLeaveNothingBehind, "40522450"},
		"a half-upgraded cluster was skipped by another policy":            {TestRolloutsTellTheTruthHaveNoDeadEndAndLeaveNothingBehind, "77504754"},
		"a half-upgraded cluster has failed in another policy":             {TestRolloutsTellTheTruthHaveNoDeadEndAndLeaveNothingBehind, "77702927"},
		"another policy has ended without a half-upgraded cluster":         {TestDraftedSettingsTellTheTruthToo, "78102557"},
		"another policy raises the minor version after a plan":             {TestDraftedSettingsTellTheTruthToo, "40522315"},
		"a cluster has its fixed target, but lacks a release of a catalog": {TestAllViewsAgreeOnWhoIsBehind, "40522261"},
		"a minor upgrade takes a cluster before its wave soaks":            {TestDraftedSettingsTellTheTruthToo, "78201036"},
		"minor upgrades wait for a patch that was reverted halfway":        {TestDraftedSettingsTellTheTruthToo, "91300037"},
		"a new image is committed for a hosted cluster without pools":      {TestRolloutsTellTheTruthHaveNoDeadEndAndLeaveNothingBehind, "77202347"},
		"a pool stays held in a second review after a late revert":         {TestRolloutsTellTheTruthHaveNoDeadEndAndLeaveNothingBehind, "77302017"},
		"a minor upgrade is due while a Soak check of the patch fails":     {TestDraftedSettingsTellTheTruthToo, "117103015"},
		"RKE2 gets two images within a minute":                             {TestDraftedSettingsTellTheTruthToo, "117110015"},
		"a commit of a cancelled rollout arrives after its revert":         {TestRolloutsTellTheTruthHaveNoDeadEndAndLeaveNothingBehind, "117002010"},
		"a release is withdrawn during its review":                         {TestDraftedSettingsTellTheTruthToo, "117114001"},
		"a soaking cluster returns to its image from before two upgrades":  {TestRolloutsTellTheTruthHaveNoDeadEndAndLeaveNothingBehind, "117024015"},
		"another cluster gets its commit after a user's revert":            {TestDraftedSettingsTellTheTruthToo, "117305078"},
		"an announced step follows a cancelled one":                        {TestDraftedSettingsTellTheTruthToo, "117308078"},
		"an outage suspends the soaks of two rollouts":                     {TestDraftedSettingsTellTheTruthToo, "117312015"},
		"a cancelled patch has suspended a minor upgrade":                  {TestDraftedSettingsTellTheTruthToo, "117314001"},
		"the branch of a moved cluster is restored and merged":             {TestRolloutsTellTheTruthHaveNoDeadEndAndLeaveNothingBehind, "117212055"},
		"a deleted canary of a patch suspends a minor upgrade":             {TestDraftedSettingsTellTheTruthToo, "118100000"},
		"a retried canary awaits its merge in a halted rollout":            {TestRolloutsTellTheTruthHaveNoDeadEndAndLeaveNothingBehind, "118200001"},
		"only an excluded pool lacks the minor version":                    {TestDraftedSettingsTellTheTruthToo, "118105045"},
		"a failed canary is retried in a failed minor upgrade":             {TestDraftedSettingsTellTheTruthToo, "118107171"},
		"a minor upgrade takes a failed canary before its retry":           {TestDraftedSettingsTellTheTruthToo, "118110190"},
		"a moved cluster has the request of a cancelled rollout":           {TestDraftedSettingsTellTheTruthToo, "118115021"},
		"a cancelled minor upgrade has suspended a patch":                  {TestDraftedSettingsTellTheTruthToo, "118116091"},
		"a cancelled rollout waits for a machine that never boots":         {TestRolloutsTellTheTruthHaveNoDeadEndAndLeaveNothingBehind, "118224006"},
		"a cancelled minor upgrade has broken the only cluster":            {TestDraftedSettingsTellTheTruthToo, "118300001"},
		"an unfinished minor upgrade has broken the canary":                {TestDraftedSettingsTellTheTruthToo, "118301091"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("WINDLASS_SAMPLE", "")
			reduceChecks(t, func(int) int { return 1 })
			seed := flag.Lookup("rapid.seed").Value
			previous := seed.String()
			if err := seed.Set(c.seed); err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { _ = seed.Set(previous) })
			c.property(t)
		})
	}
}
