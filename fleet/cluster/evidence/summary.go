// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package evidence

import (
	"fmt"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

var descriptions = [...]struct{ source, text string }{
	{Kubelets, "kubelet versions"},
	{ProviderVersion, "the control plane's status.version"},
	{APIServer, "the API server's /version"},
	{Nodes, "Nodes"},
	{K8sdUpgradeSource, "k8sd's Upgrades"},
}

// Summary describes the evidence for a cluster and its gaps. unread is why the workload cluster was not read, if
// it was not. notes are further gaps, and may be empty.
func Summary(state *workload.ClusterState, all []fleetv1.Evidence, w *Workload, unread string, notes ...string) string {
	has := func(source string) bool {
		return slices.ContainsFunc(all, func(e fleetv1.Evidence) bool { return e.Source == source })
	}
	var used []string
	for _, d := range descriptions {
		if has(d.source) {
			used = append(used, d.text)
		}
	}
	parts := []string{"Verified with " + strings.Join(used, ", ")}
	if has(ProviderVersion) && !has(APIServer) {
		parts = append(parts, "only its provider reports the control plane's version, and Nodes that Cluster API does not manage were not "+
			"checked, because "+unread)
	}
	if len(state.Excluded) > 0 {
		var ids []string
		for _, g := range state.Excluded {
			ids = append(ids, g.ID())
		}
		parts = append(parts, "excluded: "+policy.JoinNames(ids))
	}
	if others := w.Unmanaged(state); len(others) > 0 {
		var names []string
		for _, n := range others {
			names = append(names, fmt.Sprintf("%s (%s)", n.Name, n.Kubelet))
		}
		parts = append(parts, fmt.Sprintf("not upgraded: %s that Cluster API does not manage: %s", text.Count(len(others), "Node"), policy.JoinNames(names)))
	}
	return strings.Join(slices.DeleteFunc(append(parts, notes...), func(part string) bool { return part == "" }), "; ")
}
