// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"cmp"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// The hub upgrades a cluster from the image ubuntu-jan to ubuntu-feb. A week later, its owner applies the original manifest, and Cluster
// API reinstalls ubuntu-jan. To report that as a revert, the hub has to know that ubuntu-jan is an earlier value, since images have no
// order.
//
// This file keeps that baseline in status.verified: for each object, its verified version and the values that upgrades have replaced. It
// reads them from ClusterUpgrades and not from the object, which may have gone back before the hub has recorded its upgrade.

// The limits of the API.
const maxEarlier, maxVersion, maxValue = 16, 128, 1024

func isVerified(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Status.Phase == fleetv1.UpgradeSucceeded && cu.Status.Reason == policy.ReasonProven && cu.Status.EndedAt != nil
}

// isRepair reports whether an upgrade is a rollback or an abort.
func isRepair(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Restores || cu.Spec.Partial }

// newUpgrades returns the upgrades that may have changed the cluster since a record, the oldest first.
func newUpgrades(upgrades []*fleetv1.ClusterUpgrade, record *fleetv1.VerifiedUpgrade) []*fleetv1.ClusterUpgrade {
	upgrades = slices.DeleteFunc(slices.Clone(upgrades), func(cu *fleetv1.ClusterUpgrade) bool {
		changed := isVerified(cu) || FirstWrite(&cu.Status).Started()
		return !changed || !record.Time.Before(cmp.Or(cu.Status.EndedAt, cu.Status.StartedAt, &cu.CreationTimestamp))
	})
	slices.SortFunc(upgrades, func(a, b *fleetv1.ClusterUpgrade) int {
		return cmp.Or(fleetv1.Instant(a.Status.StartedAt).Compare(fleetv1.Instant(b.Status.StartedAt)), cmp.Compare(a.Name, b.Name))
	})
	return upgrades
}

// addUpgrade updates a record with the writes of the hub.
func addUpgrade(record *fleetv1.VerifiedUpgrade, cu *fleetv1.ClusterUpgrade, objects []Object) {
	for _, o := range objects {
		planned, isPlanned := o.plannedIn(cu)
		i := slices.IndexFunc(record.Objects, o.is)
		if !isPlanned || i < 0 && !isVerified(cu) {
			continue
		}
		if i < 0 {
			i = len(record.Objects)
			record.Objects = append(record.Objects, fleetv1.VerifiedObject{Kind: o.Kind, Name: o.Name, UID: o.UID})
		}
		o.update(&record.Objects[i], cu, planned)
	}
	if !isVerified(cu) {
		return
	}
	artifact := fleetv1.BoundTo(fleetv1.MaxText, cu.Spec.Artifact)
	if artifact == "" && len(cu.Spec.Owners) > 0 {
		artifact = cu.Spec.Owners[0].Version
	}
	if artifact != record.Artifact {
		record.Reverts = 0
		record.Revert = nil
	}
	record.Time = *cu.Status.EndedAt
	record.Artifact = artifact
	record.Committed = cu.Spec.Repository != nil
}

// plannedIn returns the node group that an upgrade has planned for the object.
func (o Object) plannedIn(cu *fleetv1.ClusterUpgrade) (fleetv1.UpgradeOwner, bool) {
	for _, p := range cu.Spec.Owners {
		if o.Kind == ClusterKind || p.Kind == o.Kind && p.Name == o.Name {
			return p, true
		}
	}
	return fleetv1.UpgradeOwner{}, false
}

// update lets the object have whatever an upgrade installs, and no longer what a verified one has replaced.
func (o Object) update(v *fleetv1.VerifiedObject, cu *fleetv1.ClusterUpgrade, planned fleetv1.UpgradeOwner) {
	if isVerified(cu) || version.Downgrades(v.Version, planned.Version) {
		v.Version = fleetv1.BoundTo(maxVersion, planned.Version)
	}
	replaced, installed := o.changes(cu, planned)
	switch {
	case isRepair(cu): // Its plan does not show all the values that return.
		installed = append(installed, o.Values...)
	case isVerified(cu):
		for _, value := range replaced {
			if value.Value != "" && len(value.Value) <= maxValue && !contains(v.Earlier, value) {
				v.Earlier = append(v.Earlier, value)
			}
		}
	}
	v.Earlier = slices.DeleteFunc(v.Earlier, func(value Value) bool { return contains(installed, value) })
	if excess := len(v.Earlier) - maxEarlier; excess > 0 { // The original file has the first ones.
		v.Earlier = slices.Delete(v.Earlier, maxEarlier/2, maxEarlier/2+excess)
	}
}

// changes returns the values that an upgrade replaces in the object, and those that it installs.
func (o Object) changes(cu *fleetv1.ClusterUpgrade, planned fleetv1.UpgradeOwner) (replaced, installed []Value) {
	for _, c := range cu.Spec.Variables {
		switch {
		case o.Kind == ClusterKind:
			replaced = append(replaced, Value{Field: c.Label(), Value: c.From})
			installed = append(installed, Value{Field: c.Label(), Value: c.To})
		case c.Pool == "" || c.Pool == o.Pool:
			replaced = append(replaced, Value{Field: c.Field(), Value: nodeimage.Shown(c.Field(), c.From)})
			installed = append(installed, Value{Field: c.Field(), Value: nodeimage.Shown(c.Field(), c.To)})
		}
	}
	if commit := cu.Status.Commit; commit != nil {
		for _, m := range commit.Markers {
			from, to := o.marked(m)
			replaced = append(replaced, from...)
			installed = append(installed, to...)
		}
	}
	named := cu.Spec.ClusterAPI.Templates.ForPool(o.Name)
	if planned.Role == fleetv1.RoleControlPlane {
		named = cu.Spec.ClusterAPI.Templates.ControlPlane
	}
	// The name of a copy says nothing: the hub returns to the original if that has the image.
	if named = cmp.Or(planned.Template, named); named != "" && o.Kind != ClusterKind {
		replaced = append(replaced, Value{Field: TemplateField, Value: planned.PreviousTemplate})
		installed = append(installed, Value{Field: TemplateField, Value: named})
	}
	return replaced, installed
}

// marked returns the fields of the object that a marker in Git sets, with their values before and after a commit.
func (o Object) marked(m fleetv1.MarkerChange) (before, after []Value) {
	for _, v := range o.Values {
		switch {
		case m.From == "", m.To == "":
		case v.Value == m.From:
			before = append(before, v)
			after = append(after, Value{Field: v.Field, Value: m.To})
		case strings.Contains(v.Value, m.To):
			before = append(before, Value{Field: v.Field, Value: strings.Replace(v.Value, m.To, m.From, 1)})
			after = append(after, v)
		}
	}
	return before, after
}
