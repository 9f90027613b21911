// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"

	"github.com/windlass-dev/windlass/test/sample"
)

func TestARevisionThatLeavesAStagingNodeNotReadyDoesNotTimeOut(t *testing.T) {
	sample.OnlyInSweeps(t)
	t.Parallel()
	s := newSnapSeason(t, snapSeasonSpec{
		seed: 1, weeks: 2, staging: 1, production: 2, badBuilds: map[int]flaw{1: {damage: neverReady}},
		byRevision: true, minorFrom: 2,
	})
	s.lasts.until = s.lasts.until.Add(2 * day)
	s.pass(func() {})
	if broken := s.builds[1].broken; len(broken["staging"]) != 1 || len(broken["production"]) > 0 {
		s.fail("the revision must break only staging")
	}
}
