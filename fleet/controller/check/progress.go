// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"cmp"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

const (
	// A run is evaluated less often the longer its result has been the same.
	minInterval, maxInterval = 2 * time.Second, 30 * time.Second
	// maxGap is the longest time between two evaluations in which the result is assumed to have held.
	maxGap = 5 * time.Minute
	// sampleTime is how long a sample of an AfterMachine check must fail before the next machine starts without it.
	sampleTime = time.Minute
)

// dueAt is when a run is evaluated next.
func dueAt(s *fleetv1.CheckRunStatus) time.Time {
	if s.ObservedAt == nil || s.Running && awaitsJob(s) {
		return time.Time{}
	}
	return s.ObservedAt.Add(min(max(s.ObservedAt.Sub(fleetv1.Instant(s.Since))/4, minInterval), maxInterval).Truncate(time.Second))
}

// awaitsJob reports whether a run has recorded a Job, and has not seen it yet.
func awaitsJob(s *fleetv1.CheckRunStatus) bool { return s.Job != nil && !s.Job.Created }

// advance returns the status of a run after an evaluation that started at now.
func advance(run *fleetv1.CheckRun, next Result, timeout time.Duration, now time.Time) fleetv1.CheckRunStatus {
	previous, at := &run.Status, run.Spec.At
	now = now.Truncate(time.Second)
	started, since := carriedTimes(previous, &next, now)
	if next.Job != nil && (previous.Job == nil || *previous.Job != *next.Job) || next.Result == fleetv1.CheckPassed && at == fleetv1.Soak {
		started = now
	}
	next.Baseline = cmp.Or(next.Baseline, previous.Baseline)
	if next.Job = cmp.Or(next.Job, previous.Job); next.APIServers == nil {
		next.APIServers = previous.APIServers
	}
	next.StartedAt, next.Since, next.ObservedAt = fleetv1.WholeSeconds(started), fleetv1.WholeSeconds(since), fleetv1.WholeSeconds(now)
	next.Overdue = next.Result != fleetv1.CheckPassed && now.Sub(started) >= timeout
	next.Done = next.Done || isFinal(at, &next, now.Sub(policy.Later(since, started)) >= timeout)
	if hasSampleFailed(run, &next) {
		next.Done = true
	}
	if next.Running && next.Overdue && next.Job != nil {
		next.Message = "Job " + jobKey(run, next.Job.CronJob).String() + " did not finish within the timeout"
	}
	next.Running = next.Running && !next.Done
	return next
}

// carriedTimes returns when a run started and since when it has had a result. Time in which it was not evaluated does not count.
func carriedTimes(previous, next *fleetv1.CheckRunStatus, now time.Time) (started, since time.Time) {
	started, since = cmp.Or(fleetv1.Instant(previous.StartedAt), now), now
	switch gap := now.Sub(cmp.Or(fleetv1.Instant(previous.ObservedAt), now)); {
	case gap > maxGap && awaitsJob(previous): // checkJob needs the earliest time at which the Job may have been created
	case gap > maxGap:
		started = started.Add(gap)
	case next.Running && !previous.Running: // It follows an error, whose long interval would delay the result.
	case previous.Result == next.Result:
		since = cmp.Or(fleetv1.Instant(previous.Since), now)
	}
	return started, since
}

// hasSampleFailed reports whether a sample has failed for long enough that its check is ignored for the next machine.
func hasSampleFailed(run *fleetv1.CheckRun, s *fleetv1.CheckRunStatus) bool {
	hasLasted := s.Overdue || s.ObservedAt.Sub(s.Since.Time) >= sampleTime
	return run.Spec.RecordsBaseline && s.Result == fleetv1.CheckFailed && hasLasted
}

// isFinal reports whether a run is not evaluated again. throughout means that it has had its result for its whole timeout.
func isFinal(at fleetv1.CheckPoint, s *fleetv1.CheckRunStatus, throughout bool) bool {
	passed, failed := s.Result == fleetv1.CheckPassed, s.Result == fleetv1.CheckFailed
	switch at {
	case fleetv1.Soak:
		return failed && throughout
	case fleetv1.AfterMachine, fleetv1.AfterCluster:
		return passed || failed && s.Overdue
	case fleetv1.Finally:
		return passed || s.Overdue
	case fleetv1.Manual:
		return s.Overdue || !s.Running && (s.Job == nil || !s.Job.Created)
	case fleetv1.BeforeWave, fleetv1.BeforeCluster:
	}
	return passed
}
