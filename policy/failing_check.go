// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"time"
)

// With automatic recovery, a read-only check fails in eu-1 after its upgrade, and exceeds its timeout. The cause may be an unrelated
// outage, so the cluster fails only after RecoveryPeriod. Until then it counts against no failure budget, and its wave would give the
// same artifact to one cluster after another. This file makes those clusters wait until the check has passed again, or has finally
// failed.

// RecoveryPeriod is how long a read-only check must fail after an upgrade until that is final, with automatic recovery.
const RecoveryPeriod = 2 * time.Hour

// failsUntil returns when a check that fails in an upgraded cluster beyond its timeout becomes final, or zero.
func (s *rolloutSnapshot) failsUntil(c *Cluster) time.Time {
	if c.Reason == ReasonChecking {
		return c.Until
	}
	for _, check := range c.Checks {
		if !check.FinalAt.IsZero() && s.soaks(c) {
			return check.FinalAt
		}
	}
	return time.Time{}
}

// findFailingChecks finds the artifacts that no further cluster gets until a check has passed again.
func (s *rolloutSnapshot) findFailingChecks() {
	if len(s.CheckRules) == 0 {
		return
	}
	s.failingChecks = map[string]*Waiting{}
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if until := s.failsUntil(c); !until.IsZero() {
			why := wait(ReasonWaitingForCheck, "a check fails in %s after its upgrade; other clusters get %s when it passes",
				c.Path, s.artifacts.of(c).label())
			why.Until = until
			s.failingChecks[c.Artifact] = why
		}
	}
}

// awaitsFailingCheck returns a wait while a check fails in another cluster with the same artifact.
func (s *rolloutSnapshot) awaitsFailingCheck(c *Cluster) *Waiting {
	if c.urgent(s.now) && c.Urgent.Unchecked {
		return nil
	}
	return s.failingChecks[c.Artifact]
}
