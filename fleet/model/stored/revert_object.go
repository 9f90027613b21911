// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/policy/version"
)

// The code in revert*.go decides whether another client has undone a verified upgrade by replacement. It makes no requests.

const (
	// ClusterKind is the kind of the only Object of a cluster with a ClusterClass.
	ClusterKind = "Cluster"
	// VersionField names the version among the values of an Object.
	VersionField = "version"
	// TemplateField names its machine template.
	TemplateField = "machine template"
)

// Object is the present state of a node group, or of a Cluster with a ClusterClass.
type Object struct {
	capi.Meta

	Version string
	// Pool is the name of a node group in the changes of a ClusterUpgrade.
	Pool string
	// Values has its machine template and the image fields of that, or its variables by their labels.
	Values []Value
}

// Value is the value of a field.
type Value = fleetv1.EarlierValue

func same(a, b Value) bool { return a.Field == b.Field && nodeimage.Same(a.Value, b.Value) }

func contains(all []Value, v Value) bool {
	return slices.ContainsFunc(all, func(other Value) bool { return same(other, v) })
}

func (o Object) is(v fleetv1.VerifiedObject) bool {
	return o.Kind == v.Kind && o.Name == v.Name && o.UID == v.UID
}

// returned lists the values with which the object has gone back.
func (o Object) returned(verified fleetv1.VerifiedObject) (all []Value) {
	if version.Downgrades(verified.Version, o.Version) {
		all = append(all, Value{Field: VersionField, Value: o.Version})
	}
	for _, v := range o.Values {
		if contains(verified.Earlier, v) {
			all = append(all, v)
		}
	}
	return all
}
