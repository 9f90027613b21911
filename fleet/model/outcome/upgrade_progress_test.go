// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

func TestOnlyRecoverableProgressMayBeWrittenLate(t *testing.T) {
	type status = fleetv1.ClusterUpgradeStatus
	at := new(metav1.Unix(1_800_000_000, 0))
	before := status{Phase: fleetv1.UpgradeProgressing, Reason: policy.ReasonUpgrading, Owners: []fleetv1.OwnerProgress{{Name: "cp"}}}
	for name, c := range map[string]struct {
		change func(*status)
		want   bool
	}{
		"a machine is done":               {func(s *status) { s.Owners[0].Done, s.Attempts = 1, 1 }, true},
		"the final verification starts":   {func(s *status) { s.Phase = fleetv1.UpgradeVerifying }, true},
		"it starts":                       {func(s *status) { s.StartedAt = at }, false},
		"the first node group is started": {func(s *status) { s.Owners[0].GrantedAt = at }, false},
		"a release is removed":            {func(s *status) { s.Owners[0].PreviousRelease = "channel=old" }, false},
		"releases were cleared":           {func(s *status) { s.Owners[0].ClearedAt = at }, false},
		"a machine fails":                 {func(s *status) { s.LastError = "no disk" }, false},
		"it is retried":                   {func(s *status) { s.Attempts = 2 }, false},
		"the intent has changed":          {func(s *status) { s.ObservedGeneration++ }, false},
		"it waits for the rollout":        {func(s *status) { s.Reason = policy.ReasonWindowUnknown }, false},
		"it has ended":                    {func(s *status) { s.Phase = fleetv1.UpgradeSucceeded }, false},
	} {
		after := before.DeepCopy()
		c.change(after)
		if got := outcome.OnlyProgress(before, *after); got != c.want {
			t.Errorf("%s: %t", name, got)
		}
	}
}

// Otherwise the next attempt would count as a rewrite, and the hub would yield to a GitOps tool before a single write
// has succeeded.
func TestARefusedWriteIsNeitherGrantNorRewrite(t *testing.T) {
	before := fleetv1.ClusterUpgradeStatus{Owners: []fleetv1.OwnerProgress{{Name: "cp"}}}
	after := before.DeepCopy()
	after.Rewrites, after.Owners[0].GrantedAt = 1, new(metav1.Unix(1_800_000_000, 0))
	if diff := cmp.Diff(before, outcome.Refused(before, *after)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
