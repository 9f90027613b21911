// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The guard is an admission policy, which sees only the Cluster that is being written. To refuse an old manifest, it needs the earlier
// values in an annotation. Those are values that the status of a WorkloadCluster or a ClusterUpgrade shows anyway.

// guardableLabel matches the variables whose path the guard can follow.
var guardableLabel = regexp.MustCompile(`^[-\w]+(\.[-\w]+){0,6}( of [-\w.]+)?$`)

// ClusterObject returns the only Object of a cluster with a ClusterClass.
func ClusterObject(c capi.Cluster, variables []fleetv1.ClusterVariable) Object {
	o := Object{Meta: c.Meta, Version: c.TopologyVersion}
	o.Kind = ClusterKind
	for _, v := range variables {
		o.Values = append(o.Values, Value{Field: v.Label(), Value: v.Value})
	}
	return o
}

// GuardRecord returns the value of fleetv1.EarlierVariablesAnnotation for a Cluster. verified may be nil, and upgrades are those that
// replace its machines.
func (o Object) GuardRecord(verified *fleetv1.VerifiedUpgrade, upgrades []*fleetv1.ClusterUpgrade) string {
	record := cmp.Or(verified.DeepCopy(), &fleetv1.VerifiedUpgrade{})
	later := newUpgrades(upgrades, record)
	for _, cu := range later { // status.verified does not change during a claim.
		addUpgrade(record, cu, []Object{o})
	}
	var earlier []Value
	if i := slices.IndexFunc(record.Objects, o.is); i >= 0 {
		earlier = record.Objects[i].Earlier
	}
	// A direct write is guarded from its start. If it fails, the owner may return to the previous values.
	for _, cu := range later {
		if cu.Status.EndedAt == nil && cu.Spec.Repository == nil && !isRepair(cu) {
			replaced, _ := o.changes(cu, fleetv1.UpgradeOwner{})
			earlier = append(earlier, replaced...)
		}
	}
	var entries []string
	for _, v := range earlier {
		isCommitted := slices.ContainsFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool { return mayCommit(cu, v) })
		if !isCommitted && guardableLabel.MatchString(v.Field) && fleetv1.IsPlainName(v.Value) {
			entries = append(entries, v.Field+"="+v.Value)
		}
	}
	slices.Sort(entries)
	return strings.Join(slices.Compact(entries), ",")
}

// mayCommit reports whether a GitOps tool may yet write a value on behalf of an upgrade. A proposal can be merged at any time.
func mayCommit(cu *fleetv1.ClusterUpgrade, v Value) bool {
	commit := cu.Status.Commit
	if commit == nil || cu.Status.Settled {
		return false
	}
	isMarked := func(m fleetv1.MarkerChange) bool { return m.To != "" && strings.Contains(v.Value, m.To) }
	isPlanned := func(c fleetv1.VariableChange) bool { return c.To == v.Value }
	return isRepair(cu) || slices.ContainsFunc(commit.Markers, isMarked) || slices.ContainsFunc(cu.Spec.Variables, isPlanned)
}
