// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"strings"
	"testing"
	"time"
)

// NewFleet returns the fixture that scenarios share: a management cluster with some clusters, a running hub, and a judge. Nothing
// happens before the first Run, so a test can still change the Settings and add clusters.
//
// Use New instead for a test without a hub, or one that reads the judge's violations itself.
func NewFleet(t testing.TB, now time.Time, name string, mc ManagementCluster, clusters ...Cluster) *Env {
	t.Helper()
	e := New(t, now)
	e.AddManagementCluster(name, mc)
	for _, c := range clusters {
		e.AddCluster(name, c)
	}
	e.StartHub()
	e.FailOnViolations(t, name)
	return e
}

// FailOnViolations starts the judge of a management cluster, and fails a test at its end if that has objected.
func (e *Env) FailOnViolations(t testing.TB, managementCluster string) *Judge {
	j := e.StartJudge(managementCluster)
	t.Cleanup(func() {
		if len(j.Violations) > 0 {
			t.Errorf("violations:\n%s", strings.Join(j.Violations, "\n"))
		}
	})
	return j
}
