// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

func TestAmountsRoundDownAndConcurrencyIsAtLeastOne(t *testing.T) {
	type counts struct{ Of, AtLeastOne int }
	for name, tc := range map[string]struct {
		text    string
		planned int
		want    counts
	}{
		"10% of 4 is 0, with a concurrency of 1": {"10%", 4, counts{0, 1}},
		"25% of 10 is 2":                         {"25%", 10, counts{2, 2}},
		"100% of 3 is 3":                         {"100%", 3, counts{3, 3}},
		"1% of 1 is 0, with a concurrency of 1":  {"1%", 1, counts{0, 1}},
		"25% of 5":                               {"25%", 5, counts{1, 1}},
		"25% of 199":                             {"25%", 199, counts{49, 49}},
		"25% of 200":                             {"25%", 200, counts{50, 50}},
		"25% of 201":                             {"25%", 201, counts{50, 50}},
		"a count ignores the wave size":          {"5", 2, counts{5, 5}},
		"a count of 0 has a concurrency of 1":    {"0", 7, counts{0, 1}},
		"of an empty wave":                       {"50%", 0, counts{0, 1}},
	} {
		t.Run(name, func(t *testing.T) {
			amount, err := plan.ParseAmount(tc.text)
			if err != nil {
				t.Fatal(err)
			}
			got := counts{amount.Of(tc.planned), amount.AtLeastOne(tc.planned)}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("of %d (-want +got):\n%s", tc.planned, diff)
			}
			if amount.String() != tc.text {
				t.Errorf("%q is written back as %q", tc.text, amount)
			}
		})
	}
}

// A percentage resolves to floor(planned * percent / 100). As a concurrency limit, it is at least 1.
func TestPercentagesUseTheSameFormulaForEveryWaveSize(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		planned, percent := rapid.IntRange(0, 20_000).Draw(t, "planned"), rapid.IntRange(0, 100).Draw(t, "percent")
		amount := plan.Amount{Value: percent, Percent: true}
		want := planned * percent / 100
		if amount.Of(planned) != want || amount.AtLeastOne(planned) != max(1, want) {
			t.Fatalf("%s of %d is %d, at least %d; want %d", amount, planned, amount.Of(planned), amount.AtLeastOne(planned), want)
		}
	})
}

func TestParseAmountRejectsInvalidInput(t *testing.T) {
	for _, text := range []string{
		"150%", "-5%", "10.5",
		"", "%", "-1", "-0", "-0%", "+3", "+3%", "ten", "5 %", " 5%", "101%", "1e1", "0x10", "1_0", "5%%", "99999999999999999999",
	} {
		if amount, err := plan.ParseAmount(text); err == nil {
			t.Errorf("%q is read as %v", text, amount)
		}
	}
}

// A wave with a concurrency of 0% would never progress. The value is rejected rather than rounded up.
func TestConcurrencyOutOfRangeIsRejected(t *testing.T) {
	for name, amount := range map[string]plan.Amount{
		"0%":   {Percent: true},
		"150%": {Value: 150, Percent: true},
		"-5%":  {Value: -5, Percent: true},
		"-1":   {Value: -1},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := plan.Make(plan.Input{
				Target: target, NoCanaries: true, Candidates: numbered("a", 4),
				Waves: []plan.WaveSpec{{Name: "rest", Rest: true, MaxConcurrency: amount}},
			})
			var why *plan.Error
			if !errors.As(err, &why) || why.Reason != policy.ReasonInvalid || !strings.Contains(why.Message, "wave rest") {
				t.Errorf("got %v, want Invalid naming the wave", err)
			}
		})
	}
}
