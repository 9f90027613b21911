// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// forbidReason fails the test if any status of a ClusterUpgrade has a reason from now on.
func (f *fixture) forbidReason(reason string) {
	f.OnChange = func(_, after client.Object) {
		if cu, is := after.(*fleetv1.ClusterUpgrade); is && cu.Status.Reason == reason {
			f.t.Fatalf("%s: %s", reason, cu.Status.Message)
		}
	}
}

// timeOutEachWrite makes each different patch of the hub time out several times before it gets a response.
func (f *fixture) timeOutEachWrite(times int, timeout virtual.WriteTimeout) {
	sent := map[string]int{}
	timeout.Matches = func(w virtual.Write) bool {
		if w.Kind == "Machine" || w.Kind == "ConfigMap" || w.Kind == "Event" { // The engine writes these kinds.
			return false
		}
		f.After(0, func() { f.ClearWriteTimeouts(mgmt); f.TimeOutWrite(mgmt, timeout) })
		sent[w.Name]++
		return sent[w.Name]%(times+1) != 0
	}
	f.TimeOutWrite(mgmt, timeout)
}

func TestAWriteThatTimesOutIsNotReportedAsReverted(t *testing.T) {
	t.Parallel()
	for name, timeout := range map[string]virtual.WriteTimeout{
		"without effect": {Dropped: true}, "with effect": {}, "with a late effect": {Delay: 3 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			withEachMethod(t, func(f *fixture, target fleetv1.Target) {
				f.forbidReason(policy.ReasonChangedByOther)
				f.timeOutEachWrite(5, timeout)
				f.apply(target)
				f.await(6*time.Hour, "eu", "^Succeeded Proven")
				f.Run(time.Hour)
				f.wantSuccess()
				if rewrites := f.upgrade("eu").Status.Rewrites; rewrites > 0 || len(f.Errors) == 0 {
					f.t.Errorf("%d rewrites after %d errors", rewrites, len(f.Errors))
				}
			})
		})
	}
}

func writesTheTarget(w virtual.Write) bool { return strings.Contains(w.Patch, `"spec":{`) }

func TestAnImageThatWasNeverWrittenIsWrittenByARetry(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, eu(false))
	f.forbidReason(policy.ReasonChangedByOther)
	for range 5000 {
		f.TimeOutWrite(mgmt, virtual.WriteTimeout{Matches: writesTheTarget, Dropped: true})
	}
	target := replaceWith("good")
	target.Version = virtual.InitialVersion
	f.apply(target)
	f.await(2*time.Hour, "eu", "^Failed ProgressDeadlineExceeded")
	f.Run(time.Minute)
	f.ClearWriteTimeouts(mgmt)
	f.request("again", fleetv1.VerbRetry, "eu")
	f.wantSuccess()
}

func TestTheRevertOfAWriteThatTimedOutIsReportedAndStays(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, eu(false))
	f.TimeOutWrite(mgmt, virtual.WriteTimeout{Matches: writesTheTarget})
	writes := 0
	f.AtPoint = func(p virtual.Point) { // before the hub can observe its write
		if cp := f.Object(mgmt, virtual.Kubeadm, "eu-cp"); strings.HasPrefix(p.Text, "after") && cp.Object["spec"].(map[string]any)["version"] == newVersion {
			writes++
			f.SetField(mgmt, virtual.Kubeadm, "eu-cp", virtual.InitialVersion, "spec", "version")
		}
	}
	f.apply(replaceWith("good"))
	f.Run(time.Hour)
	f.await(0, "eu", "^Failed ChangedByOther")
	if writes != 1 {
		t.Errorf("the version was written %d times", writes)
	}
}
