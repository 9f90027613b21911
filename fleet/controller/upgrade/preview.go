// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
)

// These functions let the CLI preview a commit with the hub's own checks.

// Edits returns the changes that the hub would commit for an upgrade with spec.repository, or why it would refuse them.
func Edits(markers []commit.Marker, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) ([]commit.Edit, error) {
	edits, err := Committer().Edits(markers, cu, &wc.Status)
	if err != nil {
		return nil, err
	}
	return edits, nil
}

// CheckVersions compares the markers with a cluster that has a control plane, as for an upgrade to its current version.
func CheckVersions(markers []commit.Marker, wc *fleetv1.WorkloadCluster) error {
	if err := commit.CheckOwners(markers); err != nil {
		return err
	}
	return commit.CompareVersions(markers, commit.DeclaredVersions(&wc.Status), wc.Status.ControlPlane.Version)
}

// CheckValues returns an error if a marker uses a value that no release of a target provides.
func CheckValues(markers []commit.Marker, t *fleetv1.ClusterAPITarget) error {
	const anyVersion, anyValue = "v1.1.1", "1"
	values := map[string]string{}
	for _, name := range t.ValueNames() {
		values[name] = anyValue
	}
	_, err := commit.FillMarkers(markers, anyVersion, values)
	return err
}
