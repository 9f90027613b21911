// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"maps"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// snaps warns of what in-place upgrades and snapd have left behind. A rollout reports on the clusters that it has claimed.
func (d *Diagnosis) snaps(in *hubstate.State) {
	var found findings.WarningsByText
	open := map[string][]string{}
	for _, wc := range in.WorkloadClusters {
		if cp := wc.Status.ControlPlane; cp == nil || cp.Snap == nil || wc.Status.ClaimedBy != "" {
			continue
		}
		c := findings.SnapCluster{WorkloadCluster: wc, Registration: in.ManagementCluster(wc.Namespace, wc.Spec.ManagementCluster)}
		c.Declared = in.RepositoryOf(wc) != nil
		found.Add(wc.Path(), append(c.Now(), c.NewerPatch(in.Catalogs))...)
		if name := wc.Status.OpenUpgrade; name != "" {
			open[name] = append(open[name], wc.Path())
		}
	}
	d.Warnings = slices.Concat(d.Warnings, findings.RefreshedOutside(in.WorkloadClusters), found.Lines())
	for _, name := range slices.Sorted(maps.Keys(open)) {
		d.Suggestions = append(d.Suggestions, Finding{
			Message: policy.JoinNames(open[name]) + ": k8sd's Upgrade " + name + " is open, which blocks control plane joins and network, DNS " +
				"and ingress changes. If it stays open although every node is upgraded, run this in the workload cluster",
			Command: advice.CompleteK8sdUpgrade(name),
		})
	}
}
