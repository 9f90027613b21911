// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"maps"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// A wave soaks for 24 hours. After 20, one of its clusters is unhealthy for ten minutes. A plain timer would open the next wave four
// hours later, although the release may be the cause, so the soak starts again when the cluster recovers. If its management cluster is
// unreachable instead, nothing is known against the release: the clock stops, and keeps its 20 hours.
//
// When the time is over, the soak still waits until health and checks have been read once more. Otherwise a hub with stale data would
// pass a cluster that has broken in the last minutes.

// soak is the progress of the period after a wave's last success in which its clusters must stay healthy
// (invariant "Continuous soak"). It depends on the stored clock and on health transition times, not on when the rollout is
// reconciled.
type soak struct {
	// clock is the value to store.
	clock Clock
	// until is when the soak ends if all clusters stay healthy. It is zero while the clock is stopped.
	until time.Time
	// over means that the next wave may start.
	over bool
	// stoppedBy is a cluster whose bad or unknown health interrupts the soak, if any. since is when the interruption started.
	stoppedBy *Cluster
	since     time.Time
	// awaited are the management clusters that have yet to confirm their clusters' health after until has passed.
	awaited []string
	// awaitsChecks means that until has passed, but a check has not been evaluated since.
	awaitsChecks bool
}

// waveHealth aggregates the health of the clusters of a wave that have succeeded.
type waveHealth struct {
	// last is the time of the latest success. undated is a cluster whose time of success is unknown.
	last    time.Time
	undated *Cluster
	// healthySince is the latest time at which a cluster became healthy.
	healthySince time.Time
	// unhealthy and unknown are the first clusters with that health; a removed one takes precedence. brokenSince is the earliest time
	// at which a cluster entered either state.
	unhealthy, unknown *Cluster
	brokenSince        time.Time
	// asOf is, by management cluster, the latest time at which the health of these clusters is known to have been current.
	asOf map[string]time.Time
	// checked means that the clusters have soak checks. checkedAt is the oldest evaluation time, and check is the most severe
	// one that has not passed.
	checked   bool
	checkedAt time.Time
	check     Check
}

func (h *waveHealth) addSource(c *Cluster, asOf map[string]time.Time) {
	if asOf == nil {
		return
	}
	if h.asOf == nil {
		h.asOf = map[string]time.Time{}
	}
	h.asOf[c.Member] = asOf[c.Member]
}

// olderThan returns the management clusters whose health is older than a time.
func (h *waveHealth) olderThan(t time.Time) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(h.asOf)), func(name string) bool { return !h.asOf[name].Before(t) })
}

func (s *rolloutSnapshot) awaitedHealth() (names []string) {
	for i := range s.waves {
		names = append(names, s.waves[i].soak.awaited...)
	}
	return append(names, s.awaitedByTrials...)
}

// add adds a cluster that has succeeded, with the health that counts for its soak.
func (h *waveHealth) add(c *Cluster, is Health, since time.Time) {
	if c.EndedAt.IsZero() && h.undated == nil {
		h.undated = c
	}
	h.last = Later(h.last, c.EndedAt)
	h.addChecks(c)
	if is == Healthy {
		h.healthySince = Later(h.healthySince, since)
		return
	}
	if h.unhealthy == nil && h.unknown == nil || since.Before(h.brokenSince) {
		h.brokenSince = since
	}
	switch {
	case is == Unhealthy && h.unhealthy == nil:
		h.unhealthy = c
	case is != Unhealthy && (h.unknown == nil || c.Removed && !h.unknown.Removed):
		h.unknown = c
	}
}

// measureSoaks computes the soak progress of each wave as if the wave were complete. A soak stays finished once a later wave
// has started.
func (s *rolloutSnapshot) measureSoaks() {
	laterStarted := false
	for i := range slices.Backward(s.waves) {
		w := &s.waves[i]
		switch {
		case w.Soak <= 0 && !w.health.checked:
			w.soak.over = true
		case i == s.catchUp || w.Promoted || laterStarted || w.hasNothingToSoak():
			w.soak = soak{clock: w.SoakClock, over: true}
		default:
			w.soak = w.health.soak(s.decisionTime, w.SoakClock, max(w.Soak, time.Second)) // Checks run at least once.
		}
		if i == s.catchUp { // Its clusters in progress may have started in other waves.
			laterStarted = !w.StartedAt.IsZero() || !w.ClosedAt.IsZero()
		} else {
			laterStarted = laterStarted || w.seen > 0 && w.started()
		}
	}
}

// hasNothingToSoak reports whether no cluster of the wave has succeeded. Whether the rollout may continue then is decided by passed.
func (w *wave) hasNothingToSoak() bool {
	noSuccess := w.health.last.IsZero() && w.health.undated == nil
	return w.seen == 0 || noSuccess && w.seen >= w.Planned
}

// nextCheckPoll returns when a soak that awaits the last results of its checks is decided again: an unchanged result causes no event.
// Results that are more than a minute late may never come, as in a cancelled rollout, and each poll writes the status.
func nextCheckPoll(soakEnd, now time.Time) time.Time {
	interval := 2 * time.Second
	if now.Sub(soakEnd) >= time.Minute {
		interval = 20 * time.Second
	}
	return now.Truncate(interval).Add(interval)
}

// soak computes the progress of a soak of the given length from the stored clock.
func (h *waveHealth) soak(m *decisionTime, clock Clock, length time.Duration) soak {
	// The soak counts from the last success, so it cannot run while the time of one is unknown.
	if h.last.IsZero() || h.undated != nil {
		return soak{clock: Clock{Elapsed: clock.Elapsed}, stoppedBy: h.undated}
	}
	begins := Later(h.last, h.healthySince)
	if h.soakRestarts(m, clock, begins) {
		clock = Clock{Since: begins}
	}
	if h.unhealthy != nil || h.unknown != nil {
		m.recheckAt(h.brokenSince)
		return h.interrupted(clock, length, m.now)
	}
	if clock.Since.IsZero() && clock.Elapsed < length {
		clock.Since = Later(begins, h.last.Add(clock.Elapsed))
	}
	until := clock.Since.Add(length - clock.Elapsed)
	if !clock.Since.IsZero() && !m.now.Before(until) {
		if awaited := h.olderThan(until); len(awaited) > 0 {
			return soak{clock: clock, until: until, awaited: awaited}
		}
		if !h.checkedAt.IsZero() && h.checkedAt.Before(until) {
			m.recheckAt(nextCheckPoll(until, m.now))
			return soak{clock: clock, until: until, awaitsChecks: true}
		}
	}
	if clock.Since.IsZero() || !m.now.Before(until) {
		// The clock stops at its full length: health no longer matters after that.
		return soak{clock: Clock{Elapsed: length}, over: true}
	}
	m.recheckAt(until)
	return soak{clock: clock, until: until}
}

// soakRestarts reports whether the soak must restart because a cluster succeeded or became healthy after the clock started.
// It also restarts if a stopped clock shows more than the time since the last success.
func (h *waveHealth) soakRestarts(m *decisionTime, clock Clock, begins time.Time) bool {
	switch {
	case !clock.Since.IsZero():
		return begins.After(clock.Since)
	case clock.Elapsed == 0:
		return false
	}
	counted := h.last.Add(clock.Elapsed)
	m.recheckAt(counted)
	return counted.After(m.now)
}

// interrupted returns the soak while some cluster is not known to be healthy. Unknown health suspends the soak, and an
// unhealthy cluster resets it. A soak that had already finished stays finished.
func (h *waveHealth) interrupted(clock Clock, length time.Duration, now time.Time) soak {
	counted := clock.Elapsed
	if !h.brokenSince.After(now) { // A time in the future indicates clock skew.
		counted = clock.At(h.brokenSince)
	}
	// The end of the soak was not confirmed, and the health may have changed before it was reported.
	if (h.asOf != nil || h.checked) && clock.Elapsed < length {
		counted = min(counted, length-time.Second)
	}
	switch {
	case counted >= length:
		return soak{clock: Clock{Elapsed: counted}, over: true}
	case h.unhealthy != nil:
		return soak{stoppedBy: h.unhealthy, since: h.brokenSince}
	}
	return soak{clock: Clock{Elapsed: counted}, stoppedBy: h.unknown, since: h.brokenSince}
}

// soaking returns a wait if the soak of an earlier wave blocks the current wave (invariant "Continuous soak").
func (s *rolloutSnapshot) soaking() *Waiting {
	for i := range s.waves[:s.current] {
		if w := &s.waves[i]; !w.soak.over {
			return s.waitForSoak(&w.soak, "wave "+w.Name, "its clusters", w.Soak, w.health.check)
		}
	}
	return nil
}

// soaks reports whether a cluster is in the soak of its wave or of its trial.
func (s *rolloutSnapshot) soaks(c *Cluster) bool {
	if a := s.artifacts.of(c); a.soakWait != nil && a.first == c {
		return true
	}
	return c.Wave >= 0 && c.Wave < s.current && !s.waves[c.Wave].soak.over
}

// waitForSoak is soak.waiting, unless the pause of a witness stops the soak.
func (s *rolloutSnapshot) waitForSoak(progress *soak, subject, clusters string, length time.Duration, check Check) *Waiting {
	if c := progress.stoppedBy; c != nil && c.Health == Healthy && !s.lostAt(c).IsZero() {
		return s.waitForPaused(c)
	}
	why := progress.waiting(subject, clusters, length, check)
	if c := progress.stoppedBy; c != nil && check.Result == CheckUnknown && check.Cluster == c.Path && s.isInOutage(c) {
		why.RequiresAction = false // The management cluster requires action instead, if its outage lasts.
	}
	return why
}

// isInOutage reports whether the management cluster of a cluster is registered, and not ready.
func (s *rolloutSnapshot) isInOutage(c *Cluster) bool {
	member, isRegistered := s.Members[c.Member]
	return isRegistered && !member.Ready
}

// waiting describes an unfinished soak. subject and clusters are its names in messages, and check is the most severe one that
// has not passed, if any.
func (s *soak) waiting(subject, clusters string, length time.Duration, check Check) *Waiting {
	var why *Waiting
	switch {
	case check.Name != "":
		why = wait(ReasonSoakWaitsForCheck, "the soak of %s waits: %s", subject, check.withCluster(check.Explain()))
		why.Since, why.RequiresAction = check.Since, check.Stuck()
		why.Until = check.FinalAt
		return why
	case len(s.awaited) > 0 || s.awaitsChecks:
		why = wait(ReasonSoaking, "the soak of %s ends when the health of %s is confirmed", subject, clusters)
		why.Since = s.clock.Since
		return why
	case !s.until.IsZero():
		why = wait(ReasonSoaking, "%s soaks until %s: %s must stay healthy for %s", subject,
			formatTime(s.until), clusters, text.Duration(length))
		why.Since, why.Until = s.clock.Since, s.until
		return why
	case s.stoppedBy == nil:
		why = wait(ReasonSoakStopped, "%s cannot soak: none of its upgraded clusters is left", subject)
		why.RequiresAction = true
		return why
	case s.stoppedBy.Health == Unhealthy:
		why = wait(ReasonSoakStopped, "%s is not healthy: the soak of %s restarts when it recovers, and lasts %s",
			s.stoppedBy.Path, subject, text.Duration(length))
	case s.stoppedBy.Removed:
		why = wait(ReasonSoakStopped, "%s %s after its upgrade, so the soak of %s cannot finish",
			s.stoppedBy.Path, s.stoppedBy.removal(), subject)
		why.RequiresAction = true
		return why
	case s.stoppedBy.EmptyPool.Name != "" && s.stoppedBy.Health == Healthy:
		why = wait(ReasonSoakStopped, "pool %s of %s is scaled to zero: the soak of %s is paused until it has machines again",
			s.stoppedBy.EmptyPool.Name, s.stoppedBy.Path, subject)
	default:
		why = wait(ReasonSoakStopped, "the health of %s is not known: the soak of %s is paused until it is",
			s.stoppedBy.Path, subject)
	}
	why.Since = s.since
	return why
}
