// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"time"
)

// The window of a wave opens at 02:00, and its users are to be notified at 01:45. Decision.Recheck says only that something may change at
// 02:00: the wave may still lack an approval, and the notice would then be false. NextWave therefore runs Decide for the coming times,
// and announces a wave only if one of those decisions starts it.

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
		if d = Decide(readAgainAt(f, next), next); !d.Begins {
			continue
		}
		if Decide(readAgainAt(f, now), now).Begins { // It already waits only for a check or a read, whose end is unknown.
			break
		}
		return d.Current, next, again
	}
	return "", at, again
}

// readAgainAt returns the fleet as it is at a later time if the hub has repeated its periodic reads with the same results. Without
// them no soak ends, and no cluster starts from a snap channel.
func readAgainAt(f Fleet, at time.Time) Fleet {
	f.HealthAsOf = nil
	f.ChannelKnownUntil = time.Time{}
	f.Clusters = slices.Clone(f.Clusters)
	for i := range f.Clusters {
		c := &f.Clusters[i]
		c.Checks = slices.Clone(c.Checks)
		for k := range c.Checks {
			c.Checks[k].ObservedAt = at
		}
	}
	// BeforeWave checks run only when the wave could start, so they count as passed until one has failed.
	waveChecks := make(map[string][]Check, len(f.WaveChecks))
	for wave, checks := range f.WaveChecks {
		waveChecks[wave] = failedChecks(checks)
	}
	f.WaveChecks = waveChecks
	f.Trials.Checks = failedChecks(f.Trials.Checks)
	return f
}

func failedChecks(all []Check) []Check {
	return slices.DeleteFunc(slices.Clone(all), func(c Check) bool { return c.Result != CheckFailed })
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
