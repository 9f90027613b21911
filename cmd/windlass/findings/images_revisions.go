// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// DescribeTarget returns the text of a target for a sentence about an upgrade. A release with snap revisions need not be the one that
// its channel has now.
func DescribeTarget(target string, values []fleetv1.ReleaseValue) string {
	if strings.HasPrefix(target, "channel=") && len(values) > 0 {
		return "a release of " + target
	}
	return target
}

// applyRevisions gives a node group the snap revisions of an upgrade that includes it.
func applyRevisions(cu *fleetv1.ClusterUpgrade, o *fleetv1.OwnerStatus) {
	includes := func(planned fleetv1.UpgradeOwner) bool { return planned.Kind == o.Kind && planned.Name == o.Name }
	if cu.Spec.Snap == nil || o == nil || !slices.ContainsFunc(cu.Spec.Owners, includes) {
		return
	}
	o.Snap = new(ptr.Deref(o.Snap, fleetv1.SnapStatus{}))
	o.Snap.Revisions = nil
	for _, a := range o.ByArchitecture {
		o.Snap.Revisions = append(o.Snap.Revisions, fleetv1.RevisionCount{Architecture: a.Name, Revision: cu.Spec.Snap.RevisionFor(a.Name), Machines: a.Count})
	}
}
