// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/release"
)

// This file converts the record of an unfinished minor upgrade. Its rules are in policy/release.

// RaisesMinor reports whether an upgrade takes its cluster to another minor version. ro is its Rollout, and may be nil.
func RaisesMinor(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	return allowsMinor(ro) && len(cu.Spec.From) > 0 && !release.SameMinor(cu.Spec.From[0], ro.Spec.Target.Version)
}

func allowsMinor(ro *fleetv1.Rollout) bool {
	return ro != nil && ro.Spec.Target.MinorUpgrade == fleetv1.MinorUpgradeAllow
}

// MayHaveMinorUpgrade reports whether a cluster has a record, or may need one for the upgrade of an earlier release.
func MayHaveMinorUpgrade(wc *fleetv1.WorkloadCluster) bool {
	return wc.Status.MinorUpgrade != fleetv1.MinorUpgradeRecord{} || machinesOf(wc).MixesMinors()
}

// UnfinishedMinorUpgrades returns the minor upgrades that are in progress or were left unfinished, by the name of their WorkloadCluster.
func (s Snapshot) UnfinishedMinorUpgrades() map[string]fleetv1.MinorUpgradeRecord {
	all := map[string]fleetv1.MinorUpgradeRecord{}
	for id, m := range release.UnfinishedMinors(s.Series(&fleetv1.RolloutPolicy{}).state()) {
		all[id] = minorRecord(m)
	}
	return all
}

// NextMinorRecord returns what the Cluster of a WorkloadCluster should record now.
func (s Snapshot) NextMinorRecord(wc *fleetv1.WorkloadCluster) fleetv1.MinorUpgradeRecord {
	c := s.only(wc).Series(&fleetv1.RolloutPolicy{}).convert()
	return minorRecord(release.NextMinorRecord(c.state, c.workload(wc)))
}

// inMinorUpgrade implements release.State.InMinorUpgrade.
func (c *converter) inMinorUpgrade() (all []*release.Workload) {
	for _, wc := range c.series.WorkloadClusters {
		if wc.Status.MinorUpgrade.Version != "" {
			all = append(all, c.workload(wc))
		}
	}
	return all
}

func minorUpgradeOf(r fleetv1.MinorUpgradeRecord) release.MinorUpgrade {
	return release.MinorUpgrade{Version: r.Version, Policy: r.Policy, Since: fleetv1.Instant(r.Since), CheckFailed: r.CheckFailed, Accepted: r.Accepted}
}

func minorRecord(m release.MinorUpgrade) fleetv1.MinorUpgradeRecord {
	return fleetv1.MinorUpgradeRecord{Version: m.Version, Policy: m.Policy, Since: fleetv1.WholeSeconds(m.Since), CheckFailed: m.CheckFailed, Accepted: m.Accepted}
}
