// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// limitClusters excludes the newest clusters if there are more than the hub manages per management cluster.
// Clusters created in the same second are included or excluded together.
func (f *findings) limitClusters(all []unstructured.Unstructured, most int) {
	if most <= 0 || len(all) <= most {
		return
	}
	created := make([]time.Time, len(all))
	for i := range all {
		created[i] = all[i].GetCreationTimestamp().Time
	}
	slices.SortFunc(created, time.Time.Compare)
	last := created[most-1]
	for most < len(created) && created[most].Equal(last) {
		most++
	}
	if most < len(created) {
		f.clusters, f.clustersUntil, f.overLimit = int32(most), new(metav1.NewTime(last)), len(created)-most
	}
}
