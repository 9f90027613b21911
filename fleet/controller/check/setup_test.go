// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestAHeartbeatTriggersNoReconcile(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*fleetv1.CheckRun)
		want   bool
	}{
		"only the times are renewed": {func(*fleetv1.CheckRun) {}, false},
		"the result has changed":     {func(run *fleetv1.CheckRun) { run.Status.Result = fleetv1.CheckFailed }, true},
		"the run is done":            {func(run *fleetv1.CheckRun) { run.Status.Done = true }, true},
		"the run was stopped":        {func(run *fleetv1.CheckRun) { run.Generation++ }, true},
	} {
		before := &fleetv1.CheckRun{Status: fleetv1.CheckRunStatus{Result: fleetv1.CheckPassed, ObservedAt: new(metav1.Unix(0, 0))}}
		after := before.DeepCopy()
		after.Status.StartedAt = new(metav1.Unix(30, 0))
		after.Status.ObservedAt = new(metav1.Unix(30, 0))
		c.change(after)
		if got := ChangedBeyondHeartbeat(before, after); got != c.want {
			t.Errorf("%s: it triggers a reconcile: %t, want %t", name, got, c.want)
		}
	}
}
