// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/fleet/view/next"
)

func TestTheAnnotationChangesOnlyWithItsReleaseDayOrWindow(t *testing.T) {
	noon := time.Date(2027, 1, 9, 12, 0, 0, 0, time.UTC)
	for name, tc := range map[string]struct {
		moves, passed time.Duration
		release       string
		wantWrite     bool
	}{
		"later on the same day":     {moves: time.Hour},
		"a later day":               {moves: day, wantWrite: true},
		"earlier than promised":     {moves: -time.Minute, wantWrite: true},
		"still possible, days late": {moves: 3 * day, passed: 4 * day},
		"another release":           {release: "v1.35.6", wantWrite: true},
	} {
		u, now := &next.Upgrade{NotBefore: noon}, noon.Add(-day)
		stored := annotationFor(u, "hub", "not JSON", now)
		u.NotBefore = noon.Add(tc.moves)
		u.Release = tc.release
		if got := annotationFor(u, "hub", stored, now.Add(tc.passed)); got != stored != tc.wantWrite {
			t.Errorf("%s: %s follows %s", name, got, stored)
		}
	}
}

func TestAnAnnotationBelongsToOneNamespaceOfOneHub(t *testing.T) {
	for text, want := range map[string]bool{
		`{"hub":"a","policy":"fleet/prod"}`: false, `{"hub":"b","policy":"fleet/prod"}`: true, `{"hub":"a","policy":"fleet-2/prod"}`: true, "": false,
	} {
		if got := parse(text).isForeign("a", "fleet"); got != want {
			t.Errorf("%s is foreign: %t", text, got)
		}
	}
}
