// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"errors"
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/policy"
)

const (
	// doubtPeriod is how long a push without a response may still take effect.
	doubtPeriod = 2 * time.Minute
	// maxFailures is how many pushes may fail in a row without a refusal before they count as rejected.
	maxFailures = 3
	// outagePeriod is how long they must also have failed, if the server gives no answer or is unavailable.
	outagePeriod = 30 * time.Minute
)

// Reading is the result of reading the files of one cluster.
type Reading struct {
	// At is when the fetch started, or when it failed.
	At time.Time
	// Head is the commit that was read.
	Head string
	// Content is empty if there is a Problem.
	Content
	Problem policy.Waiting
	// ReadOnly is why a push would fail, although the branch can be fetched.
	ReadOnly policy.Waiting
	// Specs is copied from the Job.
	Specs string
	// Tip is the head of Job.Branch; empty if that does not exist.
	Tip string

	surroundings map[line]string
}

// State is the knowledge of this process about one attempt of an upgrade.
type State struct {
	Reading
	// Busy means that a job is queued or running, and Pushing that it is a push.
	Busy, Pushing bool
	// Hash is the commit of the upgrade, and PushedAt when it was pushed or found.
	Hash     string
	PushedAt time.Time
	// Proposed is the result of a push to Job.Branch. MissingSince is the first of the reads in a row that have not found that branch.
	Proposed     Proposed
	MissingSince time.Time
	// DoubtUntil is set while a push may have taken effect. It is reset by a read from that time on that finds no commit.
	DoubtUntil time.Time
	// PushError is the error of the last push. Rejected is true from a refusal until the next read.
	PushError string
	Rejected  bool
	Revert    Revert

	failures     int
	failingSince time.Time
}

// keepsFailing reports whether pushes have failed for longer than a short outage explains.
func (s *State) keepsFailing(now time.Time) bool {
	return s.failures >= maxFailures && now.Sub(s.failingSince) >= outagePeriod
}

// searched records a read that looked for the commit of a push without a response.
func (s *State) searched(hash string) {
	if hash != "" {
		s.pushed(hash, s.At)
	} else if !s.At.Before(s.DoubtUntil) {
		s.DoubtUntil = time.Time{}
		s.Rejected = s.keepsFailing(s.At)
	}
}

func (s *State) pushed(hash string, now time.Time) {
	*s = State{Reading: s.Reading, Hash: hash, PushedAt: now}
}

func (s *State) pushFailed(repository string, err error, now time.Time) {
	if s.failures == 0 {
		s.failingSince = now
	}
	s.failures++
	s.PushError = fmt.Sprintf("pushing to ClusterRepository %s: %v", repository, err)
	switch {
	case isRefusal(err):
		s.Rejected = true
	case errors.Is(err, git.ErrMoved):
		s.Rejected = s.failures >= maxFailures
	case errors.As(err, new(*git.UnavailableError)):
		s.Rejected = s.keepsFailing(now)
		s.ReadOnly = problem(policy.ReasonRepositoryUnreachable, repository, err)
	default:
		s.DoubtUntil, s.At = now.Add(doubtPeriod), time.Time{} // The next read is due at once.
	}
}

func isRefusal(err error) bool {
	var refused *git.RefusedError
	return errors.As(err, &refused)
}

// problem returns a wait whose message names the repository.
func problem(reason, repository string, err error) policy.Waiting {
	return policy.Waiting{Reason: reason, Message: fmt.Sprintf("ClusterRepository %s: %v", repository, err)}
}

// Refusal returns the wait of a cluster for which nothing may be committed.
func Refusal(repository string, err error) policy.Waiting {
	return problem(policy.ReasonCommitRefused, repository, err)
}
