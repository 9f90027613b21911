// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// If the machine succeeds right after, nothing else records the attempt.
func TestANewAttemptIsWrittenAtOnce(t *testing.T) {
	now := time.Date(2026, 11, 30, 0, 0, 0, 0, time.UTC)
	cu := &fleetv1.ClusterUpgrade{Status: fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeProgressing, Attempts: 1}}
	seen := func(attempts int) outcome.Input {
		return outcome.Input{
			Step:   cluster.Step{Phase: policy.Progressing, Action: cluster.None},
			Groups: []cluster.NodeGroup{{Machines: []cluster.Machine{{Attempts: 0}, {Attempts: attempts}}}},
		}
	}
	for attempts, want := range map[int]bool{0: true, 1: true, 2: false} {
		if got := canWait(cu, seen(attempts), now); got != want {
			t.Errorf("after attempt %d it may wait: %t", attempts, got)
		}
	}
}

func TestProgressIsBatchedIntoOneWrite(t *testing.T) {
	stored := &fleetv1.ClusterUpgrade{Status: fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeProgressing, Reason: policy.ReasonUpgrading}}
	known := &uncached{}
	for _, after := range []time.Duration{0, time.Second, 59 * time.Second} {
		next := stored.Status
		next.Message = after.String()
		if got := known.delay(stored.Status, next, 500, start.Add(after)); got != time.Minute-after {
			t.Errorf("%s after the first change it waits %s", after, got)
		}
		if got := known.newest(stored).Status.Message; got != next.Message {
			t.Errorf("the next decision is based on %q", got)
		}
	}
}

func TestNothingIsDecidedOnACacheWithoutOurLastWrite(t *testing.T) {
	for _, c := range []struct {
		cached metav1.ObjectMeta
		want   bool
	}{
		{metav1.ObjectMeta{UID: "a", ResourceVersion: "9"}, false},
		{metav1.ObjectMeta{UID: "a", ResourceVersion: "10"}, true},
		{metav1.ObjectMeta{UID: "restored", ResourceVersion: "9"}, true},
	} {
		if got := (&uncached{uid: "a", written: "10"}).catchUp(&fleetv1.ClusterUpgrade{ObjectMeta: c.cached}); got != c.want {
			t.Errorf("%s at %s: %t", c.cached.UID, c.cached.ResourceVersion, got)
		}
	}
}

func TestOnlyClustersFarBackInAPlanWaitForTheirFirstStatus(t *testing.T) {
	for _, c := range []struct {
		position int32
		intent   fleetv1.Intent
		want     time.Time
	}{
		{99, fleetv1.IntentWait, time.Time{}}, {1500, fleetv1.IntentWait, start.Add(time.Minute)}, {1500, fleetv1.IntentRun, time.Time{}},
	} {
		cu := &fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{Position: c.position, Intent: c.intent}}
		cu.CreationTimestamp = metav1.NewTime(start)
		if got := firstStatusAt(cu); !got.Equal(c.want) {
			t.Errorf("%+v: %s", c, got)
		}
		cu.Spec.Ineligible = &fleetv1.Ineligible{}
		if got := firstStatusAt(cu); !got.IsZero() {
			t.Errorf("%+v, not eligible: %s", c, got)
		}
	}
}

// If the status write fails, the step does not run. Remembering its start anyway would make the next start count
// as a rewrite (invariant "Other clients are respected").
func TestAStatusThatIsDueIsNotRemembered(t *testing.T) {
	stored := &fleetv1.ClusterUpgrade{Status: fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeProgressing, Reason: policy.ReasonUpgrading}}
	known, next := &uncached{since: start}, stored.Status
	next.Reason = policy.ReasonStarting
	if wait := known.delay(stored.Status, next, 0, start.Add(time.Minute)); wait != 0 || known.status != nil {
		t.Errorf("it waits %s, and is remembered: %t", wait, known.status != nil)
	}
}
