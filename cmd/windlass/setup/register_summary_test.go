// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestK8sdIsRecommendedOnlyWhereAClusterCanBeUpgradedInPlace(t *testing.T) {
	mc := &fleetv1.ManagementCluster{}
	for notInPlace, want := range map[string]string{"": "--refresh K8sd", "it runs RKE2": "--cluster-api"} {
		clusters := []fleetv1.WorkloadCluster{{Status: fleetv1.WorkloadClusterStatus{NotInPlace: notInPlace}}}
		if got := summarize(Registration{}, mc, clusters, time.Time{}, "windlass")[1]; !strings.HasSuffix(got, "register again with "+want+".") {
			t.Errorf("with notInPlace %q: %s", notInPlace, got)
		}
	}
}
