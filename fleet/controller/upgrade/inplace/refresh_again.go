// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inplace

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// refreshAgain implements refreshedAfter. Nothing records when a machine was refreshed, so an existing record
// proves nothing (invariant "Unknown is never success"). The records are removed first; a machine that has one
// after that was refreshed.
func refreshAgain(cu *fleetv1.ClusterUpgrade, o *cluster.NodeGroup) {
	after := cu.Spec.Upgrade.RefreshedAfter
	cleared := slices.ContainsFunc(cu.Status.Owners, func(p fleetv1.OwnerProgress) bool {
		return p.Kind == o.Kind && p.Name == o.Name && p.ClearedAt != nil
	})
	if after == nil || cleared || len(o.Machines) == 0 {
		return
	}
	o.RefreshAgain = true
	for i := range o.Machines {
		if m := &o.Machines[i]; m.Verified.Status != cluster.False {
			m.Verified = cluster.Verdict{Status: cluster.False, Message: "machine " + m.Name + " is not known to have been refreshed " +
				"after " + after.UTC().Format(time.RFC3339) + " (refreshedAfter)"}
		}
	}
}

// machinesWithRelease returns the machines of a node group that were refreshed to its target.
func machinesWithRelease(u method.Upgrade, id string) []capi.Machine {
	var names []string
	for _, o := range u.Observation.Groups {
		for _, m := range o.Machines {
			if o.ID() == id && m.Release == o.Target {
				names = append(names, m.Name)
			}
		}
	}
	return machinesNamed(u, names)
}

// requireSameKubelet marks a machine as unverified if its kubelet is older than that of verified machines with the
// same architecture. This matters when the expected version is only a minor version: then all machines must have
// the same patch version. It returns the version that the older machines must reach, or an empty string.
func requireSameKubelet(machines []cluster.Machine, expected string) (behind string) {
	if !version.OnlyMinor(expected) {
		return ""
	}
	newest := map[string]string{}
	for _, m := range machines {
		if m.Verified.Good() && (newest[m.Architecture] == "" || version.Fits(m.Kubelet, newest[m.Architecture])) {
			newest[m.Architecture] = m.Kubelet
		}
	}
	for i, m := range machines {
		if n := newest[m.Architecture]; m.Verified.Good() && m.Kubelet != n {
			behind = n
			machines[i].Verified = cluster.Verdict{
				Status:  cluster.False,
				Message: "machine " + m.Name + " runs kubelet " + m.Kubelet + ", its peers run " + n,
			}
		}
	}
	return behind
}
