// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/model"
)

func TestPartsWithVariablesAndValuesStayBelowTheirLimit(t *testing.T) {
	h, long := model.Hub{Rollout: numberedRollout("k8s-1", 1)}, strings.Repeat("x", 250)
	var changes []fleetv1.VariableChange
	selector := &metav1.LabelSelector{MatchLabels: map[string]string{}}
	for i := range 64 {
		selector.MatchLabels[fmt.Sprint("label", i)] = long[:63]
		h.Rollout.Spec.Target.Values = append(h.Rollout.Spec.Target.Values, fleetv1.ReleaseValue{Name: "image", Value: long, Clusters: selector})
		ref := fleetv1.VariableRef{Name: long[:128], Pool: fmt.Sprint(long[:60], i)}
		changes = append(changes, fleetv1.VariableChange{VariableRef: ref, From: long, To: fmt.Sprint(long, i/10)})
	}
	for i := range int32(60) {
		cu := upgrade(fmt.Sprint(long, i), i, fleetv1.ClusterUpgradeStatus{Message: long + long})
		cu.Status.Starts = 1
		cu.Spec.Start = &fleetv1.UpgradeStart{
			Variables: changes[:4], Approvals: slices.Repeat([]fleetv1.CountedApproval{{Name: long, By: long}}, fleetv1.MaxApprovers),
		}
		cu.Spec.Variables, h.ClusterUpgrades = changes, append(h.ClusterUpgrades, cu)
	}
	var clusters []fleetv1.RecordedCluster
	for _, part := range rollout.RecordParts(h, fleetv1.RolloutStatus{}) {
		if text, err := json.Marshal(part); err != nil || len(text) > 100<<10 {
			t.Errorf("part %d has %d bytes: %v", part.Spec.Part, len(text), err)
		}
		clusters = append(clusters, part.Spec.Clusters...)
	}
	if len(clusters) != len(h.ClusterUpgrades) {
		t.Fatalf("%d clusters are recorded", len(clusters))
	}
	if diff := cmp.Diff([]fleetv1.VariableChange{changes[0], changes[10], changes[20], changes[30]}, clusters[59].Variables); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestPartsLeaveRoomForCommits(t *testing.T) {
	h, long := model.Hub{Rollout: numberedRollout("k8s-1", 1)}, strings.Repeat("x", 250)
	for i := range int32(fleetv1.MaxRecordedClusters) {
		cu := upgrade(fmt.Sprint(long, i), i, fleetv1.ClusterUpgradeStatus{})
		cu.Spec.Repository, h.ClusterUpgrades = &fleetv1.UpgradeRepository{Name: long}, append(h.ClusterUpgrades, cu)
	}
	planned := rollout.RecordParts(h, fleetv1.RolloutStatus{})[1].Spec.Clusters
	h.ClusterUpgrades[0].Status.Commit = &fleetv1.CommitStatus{Base: "base", Hash: long[:64]}
	got := rollout.RecordParts(h, fleetv1.RolloutStatus{})[1].Spec.Clusters
	if len(got) != len(planned) || len(got) >= fleetv1.MaxRecordedClusters {
		t.Errorf("a part has %d clusters, and had %d before the commit", len(got), len(planned))
	}
	if diff := cmp.Diff([]string{long, long[:64], ""}, []string{got[0].Repository, got[0].Commit, got[1].Commit}); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
