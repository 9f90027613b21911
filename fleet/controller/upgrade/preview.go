// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/windlass-dev/windlass/engine/outbound"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// These names let the CLI preview a commit with the hub's own checks.
type (
	// Marker is a marked value in a File.
	Marker = commit.Marker
	// Edit is a new value for a Marker.
	Edit = commit.Edit
	// Scanner reads the files of the clusters of one namespace.
	Scanner = commit.Scanner
	// Content is what the files of one cluster contain.
	Content = commit.Content
)

// OpenBranch returns an empty copy of a remote branch, without connecting.
func OpenBranch(url, branch string, rules outbound.Rules) Branch { return git.Open(url, branch, rules) }

// Credentials returns the argument of Branch.Fetch, or why the hub would not use the Secret for a URL.
func Credentials(secret *corev1.Secret, url string) (map[string][]byte, error) {
	return commit.Credentials(secret, url)
}

// ReadCheckout is Branch.Read for a local directory.
func ReadCheckout(dir, path string) ([]File, error) { return git.ReadCheckout(dir, path) }

// NewScanner takes all clusters and catalogs of a namespace.
func NewScanner(clusters []*fleetv1.WorkloadCluster, catalogs []*fleetv1.VersionCatalog) Scanner {
	return commit.NewScanner(clusters, catalogs)
}

// Edits returns the changes that the hub would commit for an upgrade with spec.repository, or why it would refuse them.
func Edits(markers []Marker, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) ([]Edit, error) {
	edits, err := Committer().Edits(markers, cu, &wc.Status)
	if err != nil {
		return nil, err
	}
	return edits, nil
}

// Apply returns edited copies of the files that change. The markers of the edits must have been scanned from the same content.
func Apply(files []File, edits []Edit) []File { return commit.ApplyEdits(files, edits) }

// CheckVersions compares the markers with a cluster that has a control plane, as for an upgrade to its current version.
func CheckVersions(markers []Marker, wc *fleetv1.WorkloadCluster) error {
	if err := commit.CheckOwners(markers); err != nil {
		return err
	}
	return commit.CompareVersions(markers, commit.DeclaredVersions(&wc.Status), wc.Status.ControlPlane.Version)
}

// CheckValues returns an error if a marker uses a value that no release of a target provides.
func CheckValues(markers []Marker, t *fleetv1.ClusterAPITarget) error {
	const anyVersion, anyValue = "v1.1.1", "1"
	values := map[string]string{}
	for _, name := range t.ValueNames() {
		values[name] = anyValue
	}
	_, err := commit.FillMarkers(markers, anyVersion, values)
	return err
}
