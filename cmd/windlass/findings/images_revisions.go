// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// With follow.revisions, a release of the k8s snap has one revision for each architecture, as a release for Cluster API has a node image.
// Its channel moves on: staging may have verified revision 4200 of 1.35-classic/stable, while the channel has 4310 by the turn of
// production. The name of the channel therefore tells neither a user what an upgrade installs, nor a forecast what a cluster runs
// afterward.

// DescribeTarget returns the text of a target for a sentence about an upgrade. With revisions in values, that is "a release of
// channel=1.35-classic/stable", since it need not be the one that the channel has now.
func DescribeTarget(target string, values []fleetv1.ReleaseValue) string {
	if strings.HasPrefix(target, "channel=") && len(values) > 0 {
		return "a release of " + target
	}
	return target
}

// applyRevisions updates a node group of a simulated cluster after an in-place upgrade: all machines of each architecture get the
// upgrade's revision for it. The next step of the forecast then starts from those. A node group that the upgrade omits stays as it is.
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
