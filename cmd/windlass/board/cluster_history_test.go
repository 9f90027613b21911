// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"slices"
	"testing"
)

func TestADeletedClusterKeepsItsHistory(t *testing.T) {
	in, others := sample()
	in.WorkloadClusters = slices.Delete(in.WorkloadClusters, 1, 2)
	in.ClusterUpgrades = slices.Delete(in.ClusterUpgrades, 1, 2)
	b, _ := newTest(t, in, others...)
	visit(t, b, "/clusters?search=fail").expect(t, map[string][]string{"[aria-labelledby=deleted] a@href": {clusterPath("failed")}})
	visit(t, b, "/clusters?search=done").expect(t, map[string][]string{"#deleted": nil})
	visit(t, b, clusterPath("failed")).expect(t, map[string][]string{"main h2": {"Upgrade history"}, ".heading .state": {"Removed"}, "tbody th": {"prod-0"}})
	visitWithStatus(t, b, clusterPath("never"), http.StatusNotFound)
}
