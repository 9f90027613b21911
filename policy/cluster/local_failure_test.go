// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

func TestAFailureIsLocalByWhatHasHappened(t *testing.T) {
	failsWith := func(cause string, attempts int) edit {
		return machine("pool-a", 0, func(m *cluster.Machine) {
			m.LastError, m.Cause, m.Attempts, m.Quarantined = "an error", cause, attempts, attempts == 3
		})
	}
	notStarted, deletion := policy.ReasonRefreshNotStarted, policy.ReasonDeletionBlocked
	timedOut, upgraded := worked(5*time.Hour, noon), finished("cp")
	unverified := machine("cp", 0, func(m *cluster.Machine) { m.Verified.Status = cluster.False })
	deleting := func(o *cluster.Observation) {
		o.Method, o.Deletion = policy.Replace, cluster.Deletion{Message: "volumes", Since: noon}
	}
	reverted := func(o *cluster.Observation) {
		o.Method, o.Replacement.Reverted = policy.Replace, "MachineDeployment/pool-a"
	}
	pods := func(s cluster.Status) edit { return func(o *cluster.Observation) { o.NewPods.Status = s } }
	second := func(o *cluster.Observation) { o.Recovery.OtherPodsUnread = true }
	for name, c := range map[string]struct {
		edits []edit
		want  string
	}{
		"snapd has created no change":                 {[]edit{upgraded, failsWith(notStarted, 3)}, notStarted},
		"a change has failed":                         {[]edit{upgraded, failsWith("", 3)}, ""},
		"no change, but an upgraded node is broken":   {[]edit{upgraded, unverified, failsWith(notStarted, 3)}, ""},
		"no change until the deadline":                {[]edit{upgraded, timedOut, failsWith(notStarted, 2)}, notStarted},
		"k8sd is unreachable from the start":          {[]edit{timedOut, failsWith(notStarted, 0)}, notStarted},
		"k8sd is unreachable after the control plane": {[]edit{upgraded, timedOut, failsWith(notStarted, 0)}, ""},
		"a deletion waits":                            {[]edit{upgraded, timedOut, deleting, pods(cluster.True), second}, deletion},
		"a deletion waits, and a new node is broken":  {[]edit{upgraded, timedOut, deleting, unverified}, ""},
		"a deletion waits, and new Pods are unready":  {[]edit{upgraded, timedOut, deleting, pods(cluster.False)}, ""},
		"the first deletion without workload access":  {[]edit{upgraded, timedOut, deleting}, deletion},
		"the second deletion without workload access": {[]edit{upgraded, timedOut, deleting, second}, ""},
		"another client has reverted the target":      {[]edit{reverted}, policy.ReasonWriteReverted},
		"it has reverted an upgrade that had failed":  {[]edit{reverted, func(o *cluster.Observation) { o.Recovery.Retried = true }}, ""},
	} {
		for automatic, want := range map[bool]string{true: c.want, false: ""} {
			o := idle()
			for _, edit := range append([]edit{claimed, granted("pool-a")}, c.edits...) {
				edit(&o)
			}
			o.Recovery.Automatic = automatic
			step, got := cluster.Next(o, noon), ""
			if step.LocalFailure != nil {
				got = step.LocalFailure.Reason
			}
			if diff := cmp.Diff(want, got) + cmp.Diff(want == "", step.Phase == policy.Failed); diff != "" {
				t.Errorf("%s, automatic %t: %v (-want +got):\n%s", name, automatic, step, diff)
			}
		}
	}
}
