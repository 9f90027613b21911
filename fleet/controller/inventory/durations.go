// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// measurement is how long the upgrade of a machine took.
type measurement struct {
	duration time.Duration
	endedAt  metav1.Time
}

// Durations adds the machines of new ClusterUpgrades to the recorded durations of a cluster.
func Durations(before []fleetv1.RoleDuration, upgrades []*fleetv1.ClusterUpgrade) []fleetv1.RoleDuration {
	var next []fleetv1.RoleDuration
	for _, role := range [...]fleetv1.OwnerRole{fleetv1.RoleControlPlane, fleetv1.RoleWorkers} {
		d := fleetv1.RoleDuration{Role: role}
		if i := slices.IndexFunc(before, func(d fleetv1.RoleDuration) bool { return d.Role == role }); i >= 0 {
			d = *before[i].DeepCopy()
		}
		for _, m := range measurementsSince(d.MeasuredAt, role, upgrades) {
			d.Samples++
			d.Recent = append(d.Recent, int32(m.duration/time.Second))
			d.MeasuredAt = m.endedAt.DeepCopy()
		}
		if d.Samples == 0 {
			continue
		}
		d.Recent = d.Recent[max(0, len(d.Recent)-fleetv1.MaxRecentDurations):]
		of := make([]time.Duration, 0, len(d.Recent))
		for _, s := range d.Recent {
			of = append(of, time.Duration(s)*time.Second)
		}
		d.P90 = metav1.Duration{Duration: cluster.P90(of)}
		next = append(next, d)
	}
	return next
}

// addDurations adds the machines of each upgrade to the durations of its method.
func addDurations(s *fleetv1.WorkloadClusterStatus, upgrades []*fleetv1.ClusterUpgrade) {
	for _, field := range [...]*[]fleetv1.RoleDuration{&s.Durations, &s.Replacements} {
		otherMethod := func(cu *fleetv1.ClusterUpgrade) bool { return model.MeasuredDurations(s, cu) != field }
		*field = Durations(*field, slices.DeleteFunc(slices.Clone(upgrades), otherMethod))
	}
}

// measurementsSince returns the machines of a role that ended after a time, sorted by their end. Machines that
// took longer than all their attempts may take are skipped, because they were not observed in the meantime.
func measurementsSince(last *metav1.Time, role fleetv1.OwnerRole, upgrades []*fleetv1.ClusterUpgrade) []measurement {
	var all []measurement
	for _, cu := range upgrades {
		longest := cu.Spec.Upgrade.Machine.Timeout.Duration * time.Duration(cu.Spec.Upgrade.Machine.MaxAttempts)
		of := map[string]bool{}
		for _, o := range cu.Status.Owners {
			of[o.Name] = of[o.Name] || o.Role == role
		}
		for _, m := range cu.Status.Machines {
			if m.StartedAt == nil || m.EndedAt == nil || !of[m.Owner] || last != nil && !m.EndedAt.After(last.Time) ||
				missedTarget(cu, m) {
				continue
			}
			if elapsed := m.EndedAt.Sub(m.StartedAt.Time); elapsed > 0 && elapsed <= longest {
				all = append(all, measurement{elapsed, *m.EndedAt})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b measurement) int {
		return cmp.Or(a.endedAt.Compare(b.endedAt.Time), cmp.Compare(a.duration, b.duration))
	})
	return all
}

// missedTarget reports whether the machine ended without reaching its target.
func missedTarget(cu *fleetv1.ClusterUpgrade, m fleetv1.MachineProgress) bool {
	return !slices.ContainsFunc(cu.Spec.Owners, func(o fleetv1.UpgradeOwner) bool { return o.Target == m.Release })
}
