// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

func TestEachEventInEachState(t *testing.T) {
	//nolint:dupword // A row has a column for each state.
	after := [...]string{
		stored.WriteUnknown:     "Due      Sent     Accepted  Applied   Reverted  Abandoned",
		stored.WriteSend:        "Sent     Sent     Sent      Applied   Sent      Sent",
		stored.WriteAcknowledge: "Due      Accepted Accepted  Applied   Reverted  Abandoned",
		stored.WriteAbandon:     "Due      Sent     Abandoned Abandoned Abandoned Abandoned",
		stored.WriteReset:       "Due      Due      Due       Due       Due       Due",
		stored.WritePresent:     "Applied  Applied  Applied   Applied   Applied   Applied",
		stored.WriteMatching:    "Due      Applied  Applied   Applied   Applied   Applied",
		stored.WriteMissing:     "Due      Sent     Accepted  Reverted  Reverted  Abandoned",
		stored.WritePartial:     "Due      Sent     Accepted  Reverted  Reverted  Reverted",
		stored.WriteOverwritten: "Reverted Reverted Reverted  Reverted  Reverted  Reverted",
	}
	for event, want := range after {
		var got []string
		for state := range strings.FieldsSeq(after[stored.WriteUnknown]) {
			got = append(got, string(stored.NextWrite(cluster.WriteState(state), stored.WriteEvent(event))))
		}
		if diff := cmp.Diff(strings.Fields(want), got); diff != "" {
			t.Errorf("event %d (-want +got):\n%s", event, diff)
		}
	}
}

func TestTheStateOfAnEarlierReleaseFollowsFromItsFields(t *testing.T) {
	start := new(metav1.Date(2026, 12, 1, 2, 0, 0, 0, time.UTC))
	type status = fleetv1.ClusterUpgradeStatus
	running := status{StartedAt: start}
	requested := fleetv1.OwnerProgress{GrantedAt: start, Phase: fleetv1.UpgradePending}
	written := fleetv1.OwnerProgress{GrantedAt: start, Phase: fleetv1.UpgradePending, Written: true}
	for name, tc := range map[string]struct {
		status status
		group  fleetv1.OwnerProgress
		want   cluster.WriteState
	}{
		"not requested":        {running, fleetv1.OwnerProgress{Phase: fleetv1.UpgradeSucceeded}, cluster.WriteDue},
		"requested":            {running, requested, cluster.WriteSent},
		"in progress":          {running, fleetv1.OwnerProgress{GrantedAt: start, Phase: fleetv1.UpgradeProgressing}, cluster.WriteApplied},
		"reported as reverted": {status{StartedAt: start, Reason: policy.ReasonChangedByOther}, requested, cluster.WriteApplied},
		"written and deferred": {status{}, written, cluster.WriteApplied},
		"retried":              {status{StartedAt: new(metav1.NewTime(start.Add(time.Hour)))}, requested, cluster.WriteAbandoned},
		"announced":            {running, fleetv1.OwnerProgress{Written: true}, cluster.WriteDue},
		"being pushed":         {status{StartedAt: start, Commit: &fleetv1.CommitStatus{}}, written, cluster.WriteSent},
	} {
		if got := stored.LoadWrite(&tc.status, tc.group); got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}
