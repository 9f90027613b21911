// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import "time"

// CheckGrace is how long automatic recovery waits for a failed read-only check to pass again, once for each cluster and artifact.
const CheckGrace = 2 * time.Hour

// graceUntil returns until when a failed check of an upgraded cluster may be forgiven, or zero.
func (s *rolloutSnapshot) graceUntil(c *Cluster) time.Time {
	if c.Phase == Verifying && c.Reason == ReasonChecking {
		return c.Until
	}
	for _, check := range c.Checks {
		if !check.GraceUntil.IsZero() && s.soaks(c) {
			return check.GraceUntil
		}
	}
	return time.Time{}
}

// findChecksInGrace finds the artifacts that no further cluster gets until a check has passed again.
func (s *rolloutSnapshot) findChecksInGrace() {
	if len(s.CheckRules) == 0 {
		return
	}
	s.inGrace = map[string]*Waiting{}
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if until := s.graceUntil(c); !until.IsZero() {
			why := wait(ReasonWaitingForCheck, "a check fails in %s after its upgrade; other clusters get %s if it passes by %s",
				c.Path, s.artifacts.of(c).label(), formatTime(until))
			why.Until = until
			s.inGrace[c.Artifact] = why
		}
	}
}

// awaitsCheckInGrace returns a wait while a check fails in another cluster with the same artifact.
func (s *rolloutSnapshot) awaitsCheckInGrace(c *Cluster) *Waiting {
	if c.urgent(s.now) && c.Urgent.Unchecked {
		return nil
	}
	return s.inGrace[c.Artifact]
}
