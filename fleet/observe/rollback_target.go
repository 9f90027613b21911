// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/nodeimage"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// These are the limits of target.clusterAPI.variables and images, and of rollback.to.
const maxTargetEntries, maxRollbackText = 16, 256

// restoration is what a cluster had before some upgrades.
type restoration struct {
	target  fleetv1.ClusterAPITarget
	markers []fleetv1.MarkerChange
	// values are those of the target that differ from the current ones.
	values []string
}

// previousImages returns the values that a cluster had before some upgrades, of which the last comes first. They need not be in any
// catalog. A value that another client has set since is kept.
func previousImages(upgrades []*fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) (r restoration, found bool) {
	if slices.ContainsFunc(upgrades, changesVersion) {
		return r, false
	}
	if wc.Status.ClusterClass != "" {
		r.addVariables(upgrades, wc.Status.Variables)
	} else {
		r.addImages(upgrades, nodeimage.Groups(wc.Spec.Cluster.Name, &wc.Status))
	}
	found = len(r.values) > 0
	if upgrades[0].Spec.Repository != nil {
		r.addMarkers(upgrades)
		found = len(r.markers) > 0 && len(r.markers) <= fleetv1.MaxMarkerChanges
	}
	return r, found && r.fitsTarget()
}

// changesVersion reports whether the previous image of a cluster may have another kubelet (invariant "Version safety").
func changesVersion(cu *fleetv1.ClusterUpgrade) bool {
	if len(cu.Spec.From) == 0 || len(cu.Spec.Owners) == 0 {
		return true
	}
	return slices.ContainsFunc(cu.Spec.From, func(kubelet string) bool { return !version.KubeletFits(kubelet, cu.Spec.Owners[0].Version) })
}

// before follows a variable or an image field back through the upgrades. A change without a pool applies to those without their own.
func (r *restoration) before(upgrades []*fleetv1.ClusterUpgrade, current fleetv1.ClusterVariable) string {
	previous := current.Value
	for _, cu := range upgrades {
		for _, pool := range []string{current.Pool, ""} {
			i := slices.IndexFunc(cu.Spec.Variables, func(c fleetv1.VariableChange) bool {
				return c.Field() == current.Field() && c.Pool == pool && c.To == previous
			})
			if i >= 0 {
				previous = cu.Spec.Variables[i].From
				break
			}
		}
	}
	if previous != current.Value {
		r.values = append(r.values, previous)
	}
	return previous
}

func changesField(upgrades []*fleetv1.ClusterUpgrade, field string) bool {
	return slices.ContainsFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool {
		return slices.ContainsFunc(cu.Spec.Variables, func(c fleetv1.VariableChange) bool { return c.Field() == field })
	})
}

func (r *restoration) addVariables(upgrades []*fleetv1.ClusterUpgrade, current []fleetv1.ClusterVariable) {
	var variables []fleetv1.ClusterVariable
	for _, v := range current {
		if changesField(upgrades, v.Field()) {
			variables = append(variables, fleetv1.ClusterVariable{VariableRef: v.VariableRef, Value: r.before(upgrades, v)})
		}
	}
	if len(variables) > 0 {
		r.target.Variables = &variables
	}
}

func (r *restoration) addImages(upgrades []*fleetv1.ClusterUpgrade, groups []nodeimage.Group) {
	var changes []nodeimage.Change
	for _, g := range groups {
		for _, f := range g.Source.Images {
			if changesField(upgrades, f.Field) {
				current := fleetv1.ClusterVariable{VariableRef: fleetv1.VariableRef{Name: f.Field, Pool: g.Pool}, Value: f.Value}
				changes = append(changes, nodeimage.Change{ImageField: fleetv1.ImageField{Field: f.Field}, Group: g, To: r.before(upgrades, current)})
			}
		}
	}
	var images []fleetv1.TemplateImage
	for _, c := range nodeimage.Recorded(changes, len(groups)) {
		images = append(images, fleetv1.TemplateImage{Field: c.Name, Pool: c.Pool, Value: c.To})
	}
	if len(images) > 0 {
		r.target.Images = &images
	}
}

// addMarkers reverses the commits, unless the last one was never applied or a user has reverted it.
func (r *restoration) addMarkers(upgrades []*fleetv1.ClusterUpgrade) {
	if last := upgrades[0].Status.Commit; last != nil && !isInEffect(last) {
		return
	}
	for _, cu := range upgrades {
		for _, change := range value(cu.Status.Commit).Markers {
			switch i := slices.IndexFunc(r.markers, func(m fleetv1.MarkerChange) bool { return m.ID == change.ID }); {
			case i < 0:
				r.markers = append(r.markers, fleetv1.MarkerChange{ID: change.ID, From: change.To, To: change.From})
			case r.markers[i].To == change.To:
				r.markers[i].To = change.From
			}
		}
	}
	r.markers = slices.DeleteFunc(r.markers, func(m fleetv1.MarkerChange) bool { return m.From == m.To })
}

func isInEffect(c *fleetv1.CommitStatus) bool { return c.AppliedAt != nil && c.RevertedAt == nil }

// fitsTarget reports whether the API server accepts the values in a Rollout.
func (r *restoration) fitsTarget() bool {
	entries := len(r.target.VariableList()) + len(r.target.ImageList())
	return entries <= maxTargetEntries && !slices.ContainsFunc(r.values, func(v string) bool { return !fleetv1.IsPlainName(v) })
}

// String names the previous images.
func (r *restoration) String() string {
	values := slices.Clone(r.values)
	if len(values) == 0 {
		for _, m := range r.markers {
			values = append(values, m.To)
		}
	}
	return fleetv1.BoundTo(maxRollbackText, policy.JoinNames(distinct(values)))
}
