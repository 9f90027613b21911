// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"context"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

func TestClustersShareTheReadOfTheirTool(t *testing.T) {
	start, reads := time.Date(2026, 9, 1, 12, 0, 0, 0, time.UTC), 0
	get := func(context.Context, string, capi.Ref) (*unstructured.Unstructured, error) {
		reads++
		return &unstructured.Unstructured{}, nil
	}
	stamps := map[workload.StampedObject]workload.Stamp{{Kind: "Kustomization", Name: "clusters"}: {}}
	cache := &stampCache{recent: map[stampKey]stampReading{}}
	var got []int
	for _, c := range []struct {
		managementCluster types.UID
		after             time.Duration
	}{{"a", 0}, {"a", 59 * time.Second}, {"b", 59 * time.Second}, {"a", time.Minute}} {
		cache.changed(t.Context(), get, c.managementCluster, stamps, start.Add(c.after))
		got = append(got, reads)
	}
	if diff := cmp.Diff([]int{1, 1, 2, 3}, got); diff != "" {
		t.Errorf("reads so far (-want +got):\n%s", diff)
	}
}
