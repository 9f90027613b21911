// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/simulate"
)

func TestEventsCanBeStoredAsJSON(t *testing.T) {
	for name, tc := range timelineTests() {
		for _, s := range tc.rollouts() {
			want := simulate.Run(s.Input)
			text, err := json.Marshal(s.Events)
			if err != nil {
				t.Fatal(err)
			}
			s.Events = nil
			if err := json.Unmarshal(text, &s.Events); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(want.Timeline(), simulate.Run(s.Input).Timeline()); diff != "" {
				t.Errorf("%s, read back from %s, has another timeline:\n%s", name, text, diff)
			}
		}
	}
}

func TestAnUnknownEventKindIsLoggedAndChangesNothing(t *testing.T) {
	s := sixClusters().events(simulate.Event{At: at("01 21:00"), Kind: "HubDwon"})
	timeline := simulate.Run(s.Input).Timeline()
	line := "  21:00  * ignored, since there is no HubDwon\n"
	without := simulate.Run(sixClusters().Input).Timeline()
	if !strings.Contains(timeline, line) || strings.Replace(timeline, line, "", 1) != without {
		t.Errorf("%s", timeline)
	}
}
