// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"time"
)

// Notice is how long in advance users are notified that a wave will start.
const Notice = 15 * time.Minute

// NextWave returns the name and start time of the wave that will start within Notice, assuming no event after decision d. If
// there is none, again is when to call NextWave again, or zero to wait for the next event.
func NextWave(f Fleet, d Decision, now time.Time) (name string, at, again time.Time) {
	started := func(w Wave) bool { return w.Name == d.Current && !w.StartedAt.IsZero() }
	if d.Begins || slices.ContainsFunc(f.Waves, started) {
		return "", at, again
	}
	for next := d.Recheck; !next.IsZero(); next = d.Recheck {
		if next.Sub(now) > Notice {
			return "", at, next.Add(-Notice)
		}
		if d = Decide(f, next); d.Begins {
			return d.Current, next, again
		}
	}
	return "", at, again
}

// waveStarts reports whether starts contains the first cluster of the current wave. Clusters that UpgradeNow starts do not
// count.
func (s *rolloutSnapshot) waveStarts(starts map[int]bool) bool {
	for i := range starts {
		if s.assignment.wave[i] == s.current && s.Clusters[i].Urgent == nil {
			return !s.wave().started()
		}
	}
	return false
}
