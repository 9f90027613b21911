// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package text

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestAScreenOmitsThePartsOfATimeThatItsReaderKnows(t *testing.T) {
	now := time.Date(2027, 1, 11, 13, 0, 0, 0, time.UTC)
	for name, tc := range map[string]struct {
		at   time.Time
		want string
	}{
		"today":                    {now.Add(105 * time.Minute), "14:45 UTC"},
		"another day":              {now.Add(7*24*time.Hour + time.Minute), "Mon 18 Jan 13:01 UTC"},
		"midnight":                 {time.Date(2027, 1, 18, 0, 0, 0, 0, time.UTC), "Mon 18 Jan"},
		"last month, in last year": {time.Date(2026, 12, 24, 0, 0, 0, 0, time.UTC), "Thu 24 Dec"},
		"long ago":                 {time.Date(2025, 12, 1, 0, 0, 0, 0, time.UTC), "Mon 1 Dec 2025"},
		"midnight in another zone": {time.Date(2027, 1, 18, 0, 0, 0, 0, time.FixedZone("CET", 3600)), "Mon 18 Jan 00:00 CET"},
		"tomorrow in another zone": {now.Add(3 * time.Hour).In(time.FixedZone("JST", 9*3600)), "Tue 12 Jan 01:00 JST"},
	} {
		if diff := cmp.Diff(tc.want, When(tc.at, now)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestTimesAreRewrittenInSentencesButNotInValues(t *testing.T) {
	now := time.Date(2027, 1, 11, 13, 0, 0, 0, time.UTC)
	for message, want := range map[string]string{
		"deferred until 2027-01-13T00:00:00Z: migration":  "deferred until Wed 13 Jan: migration",
		"2027-01-11T14:00:00Z (was 2027-01-12T02:00:00Z)": "14:00 UTC (was Tue 12 Jan 02:00 UTC)",
		"set unrelated-faults=a@2027-01-11T09:05:23Z":     "set unrelated-faults=a@2027-01-11T09:05:23Z",
		`"2027-01-11T09:05:23Z" is too late`:              `"2027-01-11T09:05:23Z" is too late`,
		"until 2027-13-40T00:00:00Z":                      "until 2027-13-40T00:00:00Z",
	} {
		if diff := cmp.Diff(want, WithTimes(message, now)); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
}

func TestAPrintedTimeCanBeTypedAgain(t *testing.T) {
	at := time.Date(2026, 12, 29, 7, 30, 0, 0, time.UTC)
	for printed, want := range map[string]time.Time{Time(at): at, Date(at): at.Truncate(24 * time.Hour)} {
		got, err := ParseInstant(printed, time.UTC)
		if diff := cmp.Diff(want, got); diff != "" || err != nil {
			t.Errorf("%s: %v (-want +got):\n%s", printed, err, diff)
		}
	}
}
