// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"crypto/sha256"
	"fmt"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/policy/release"
)

// This file converts a release.Rollback into a Rollout. rollback_plan.go has its gates, and its record in other Rollouts.

// These are the limits of target.clusterAPI.variables and images, and of rollback.to.
const maxTargetEntries, maxRollbackText = 16, 256

// RollbackName returns the name of a rollback. Each failure, suspension, correction or action has one.
func RollbackName(spec fleetv1.RolloutSpec) string {
	id := fmt.Append(nil, spec.Rollback.Upgrade, "/", spec.Rollback.Retries)
	if spec.Rollback.Dropped > 0 {
		id = fmt.Append(id, "/", spec.Rollback.Dropped)
	}
	if spec.Rollback.Correction || spec.Action != "" {
		id = fmt.Append(id, "/", spec.Rollback.To, "/", spec.Action)
	}
	sum := sha256.Sum256(id)
	return spec.Policy.Name + "-" + fmt.Sprintf("%x", sum)[:5]
}

// RequestedRollback returns the Rollout that a Rollback action creates for a cluster now, or else why it is refused.
func (s Series) RequestedRollback(path string) (spec fleetv1.RolloutSpec, refusal string) {
	c := s.convert()
	r, refusal := c.state.RequestedRollback(path)
	if r == nil {
		return spec, refusal
	}
	return c.rollback(*r), ""
}

// BlockAgainstReturn returns the block that halts the rollback of a cluster, or that would refuse a request for one.
func (s Snapshot) BlockAgainstReturn(p *fleetv1.RolloutPolicy, path string) release.ReturnBlock {
	return release.Blocks{State: s.Series(p).state()}.AgainstReturn(path)
}

func (c *converter) rollbacks(due []release.Rollback) (all []fleetv1.RolloutSpec) {
	for _, r := range due {
		all = append(all, c.rollback(r))
	}
	return all
}

func (c *converter) rollback(r release.Rollback) fleetv1.RolloutSpec {
	undo := &fleetv1.RolloutRollback{
		Rollout: r.Of.Name, Upgrade: r.Upgrade.Name, Retries: int32(r.Upgrade.Retries), Dropped: int32(r.Dropped), Cluster: r.Upgrade.Path,
		To: fleetv1.BoundTo(maxRollbackText, r.Goal()), Reason: fleetv1.BoundTo(fleetv1.MaxText, r.Reason), Correction: r.Correction != nil,
	}
	p := c.series.Policy
	spec := fleetv1.RolloutSpec{Policy: fleetv1.LocalRef{Name: p.Name, UID: p.UID}, Number: r.Of.Number, Rollback: undo}
	spec.Defaults = value(Named(c.series.OwnRollouts, r.Of.Name)).Spec.Defaults
	if undo.Correction {
		spec.Target = objectOf(*r.Correction)
		return spec
	}
	spec.Target = fleetv1.Target{Version: r.Of.Version, ClusterAPI: targetWith(r.To.Images, c.clusters()[r.Upgrade.Cluster])}
	for _, m := range r.To.Markers {
		undo.Markers = append(undo.Markers, fleetv1.MarkerChange{ID: m.Field, From: m.From, To: m.To})
	}
	for _, g := range r.To.Groups {
		undo.NodeGroups = append(undo.NodeGroups, fleetv1.RollbackNodeGroup{
			Kind: g.Kind, Name: g.Name, Version: g.Version,
			Undoes: g.Undoes, ReplacesNodes: g.ReplacesNodes, Template: g.Template,
		})
		spec.Target.Version = undo.NodeGroups[0].Version
	}
	return spec
}

// restorationOf is the inverse of converter.rollback. It is zero for a correction, and for a Rollout that is no rollback.
func restorationOf(spec *fleetv1.RolloutSpec) (r release.Restoration) {
	if spec.Rollback == nil || spec.Rollback.Correction {
		return r
	}
	for _, v := range spec.Target.ClusterAPI.VariableList() {
		r.Images = append(r.Images, release.Image{Field: v.Field(), Pool: v.Pool, Value: v.Value})
	}
	for _, image := range spec.Target.ClusterAPI.ImageList() {
		r.Images = append(r.Images, release.Image{Field: image.Field, Pool: image.Pool, Value: image.Value})
	}
	for _, m := range spec.Rollback.Markers {
		r.Markers = append(r.Markers, release.Change{Field: m.ID, From: m.From, To: m.To})
	}
	for _, g := range spec.Rollback.NodeGroups {
		r.Groups = append(r.Groups, release.GroupRestoration{
			Kind: g.Kind, Name: g.Name, Version: g.Version, Undoes: g.Undoes, ReplacesNodes: g.ReplacesNodes, Template: g.Template,
		})
	}
	return r
}

// CanRestore implements release.Fleet with the limits of the API and of the ClusterClass.
func (c *converter) CanRestore(w *release.Workload, r release.Restoration) bool {
	wc := c.cluster(w)
	t := targetWith(r.Images, wc)
	fits := len(t.VariableList())+len(t.ImageList()) <= maxTargetEntries && len(r.Markers) <= fleetv1.MaxMarkerChanges
	switch {
	case !fits:
		return false
	case nodeimage.IgnoresVariables(wc): // The previous values were only in the spec, and no machine has run them.
		return false
	case !slices.ContainsFunc(r.Values, func(v string) bool { return !fleetv1.IsPlainName(v) }):
		return true
	case w.HasClass, w.Declared:
		return false
	}
	_, err := ImageChanges(t, wc) // A copy also takes other names, and the hidden value that it has recorded.
	return err == nil
}

// targetWith returns a target that gives some of a cluster's variables or image fields other values.
func targetWith(images []release.Image, wc *fleetv1.WorkloadCluster) *fleetv1.ClusterAPITarget {
	values := map[[2]string]string{}
	for _, image := range images {
		values[[2]string{image.Field, image.Pool}] = image.Value
	}
	if wc.Status.ClusterClass != "" {
		return &fleetv1.ClusterAPITarget{Variables: variablesWith(values, wc)}
	}
	return &fleetv1.ClusterAPITarget{Images: templateImagesWith(values, wc)}
}

// variablesWith returns nil without a value. Those are by field and pool.
func variablesWith(values map[[2]string]string, wc *fleetv1.WorkloadCluster) []fleetv1.ClusterVariable {
	var variables []fleetv1.ClusterVariable
	for _, v := range wc.Status.Variables {
		if previous, found := values[[2]string{v.Field(), v.Pool}]; found {
			variables = append(variables, fleetv1.ClusterVariable{VariableRef: v.VariableRef, Value: previous})
		}
	}
	return variables
}

// templateImagesWith returns the images that a rollback writes to machine templates, from their previous values by field and pool. One
// entry stands for all node groups, unless their images differ now.
func templateImagesWith(values map[[2]string]string, wc *fleetv1.WorkloadCluster) []fleetv1.TemplateImage {
	var changes []nodeimage.Change
	groups := nodeimage.Groups(wc.Spec.Cluster.Name, &wc.Status)
	for _, g := range groups {
		for _, f := range g.Source.Images {
			if previous, found := values[[2]string{f.Field, g.Pool}]; found {
				changes = append(changes, nodeimage.Change{Field: f.Field, Group: g, To: previous})
			}
		}
	}
	if len(changes) == 0 {
		return nil
	}
	images := templateImages(nodeimage.Recorded(changes, len(groups)))
	if _, err := nodeimage.Changes(images, groups); err != nil {
		images = templateImages(nodeimage.Recorded(changes, len(groups)+1))
	}
	return images
}

func templateImages(changes []fleetv1.VariableChange) (images []fleetv1.TemplateImage) {
	for _, c := range changes {
		images = append(images, fleetv1.TemplateImage{Field: c.Name, Pool: c.Pool, Value: c.To})
	}
	return images
}
