// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

func TestAFullListOfVerifiedVersionsIsStableAndKeepsEachMinorVersion(t *testing.T) {
	const surplus = 5
	var rollouts []*fleetv1.Rollout
	var want []fleetv1.VerifiedVersion
	for i := range fleetv1.MaxVerified + surplus {
		entry := fleetv1.VerifiedVersion{Version: fmt.Sprint("v1.34.", i), At: metav1.NewTime(now.AddDate(0, 0, i))}
		if i == 0 {
			entry.Version = "v1.33.9"
		}
		ro := &fleetv1.Rollout{Spec: fleetv1.RolloutSpec{Number: int64(i + 1), Target: fleetv1.Target{Version: entry.Version}}}
		ro.Status.Phase = fleetv1.RolloutSucceeded
		ro.Status.Done = 1
		ro.Status.EndedAt = &entry.At
		rollouts = append(rollouts, ro)
		if i == 0 || i > surplus {
			want = append(want, entry)
		}
	}
	p := &fleetv1.RolloutPolicy{}
	for pass := range 3 {
		p.Status.Verified = model.Snapshot{Rollouts: rollouts}.Series(p).VerifiedForFollowers(now)
		if diff := cmp.Diff(want, p.Status.Verified); diff != "" {
			t.Fatalf("pass %d (-want +got):\n%s", pass, diff)
		}
	}
}
