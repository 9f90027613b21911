// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
)

func isInferred(f fleetv1.ImageField) bool { return f.Inferred }

// keepsListedSource reports whether the kubelet stays, by the table of providers alone. That stops any policy.
func (s subject) keepsListedSource() bool {
	if s.group.KubeletSource.Inferred {
		return false
	}
	if slices.ContainsFunc(s.group.KubeletSource.Images, isInferred) {
		if s = s.withoutInferredFields(); s.group.KubeletSource.Image() == "" {
			return false
		}
	}
	return s.needsNewKubelet() && !s.changesSource()
}

func (s subject) withoutInferredFields() subject {
	u := *s.Upgrade
	u.Cluster = u.Cluster.DeepCopy()
	listed := subject{&u, s.group.DeepCopy(), s.rule}
	groups := append([]fleetv1.OwnerStatus{*listed.group}, u.Cluster.Pools...)
	if u.Cluster.ControlPlane != nil {
		groups = append(groups, *u.Cluster.ControlPlane)
	}
	for _, g := range groups {
		if g.KubeletSource == nil {
			continue
		}
		for i := range g.KubeletSource.Images {
			g.KubeletSource.Images[i].Inferred = false
		}
	}
	return listed
}

// keepsInferredSource reports whether a value with the current version stays.
func (s subject) keepsInferredSource() bool {
	source := s.group.KubeletSource
	if !source.Inferred && !slices.ContainsFunc(source.Images, isInferred) {
		return false
	}
	return s.needsNewKubelet() && (!s.changesSource() || s.skipsInferredField())
}

// skipsInferredField reports whether the copy of the machine template changes only some fields, and not one with the version.
func (s subject) skipsInferredField() bool {
	changes, err := nodeimage.Changes(s.ClusterAPI.ImageList(), nodeimage.Groups(s.Name, s.Cluster))
	changes = nodeimage.Of(changes, s.id())
	stays := func(f fleetv1.ImageField) bool {
		return f.Inferred && !slices.ContainsFunc(changes, func(c nodeimage.Change) bool { return c.Field == f.Field })
	}
	return err == nil && len(changes) > 0 && slices.ContainsFunc(s.group.KubeletSource.Images, stays)
}

// inferredFields completes the advice to set an image; empty if the default field is the right one.
func inferredFields(source *fleetv1.KubeletSource) string {
	var entries []string
	for _, f := range source.Images {
		if f.Inferred {
			entries = append(entries, ", with field: "+f.Field)
		}
	}
	return strings.Join(entries, "")
}
