// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"fmt"
	"slices"
	"strings"
)

// Before it commits, the hub checks that Git has the version that the cluster runs. Some platforms have no version in Git: k0rdent has the
// name of a template, such as aws-1-0-4. If the catalogs list that value under v1.36.4 and no other version, its marker stands for
// v1.36.4.

var errNotImplied = fmt.Errorf("the cluster has no version marker, and no VersionCatalog has this value for exactly one version; add %q to each "+
	"line that sets the Kubernetes version, or list the value under the version that the cluster runs", example)

// Release is a version of a catalog, with its values for one cluster.
type Release struct {
	Version string
	Values  map[string]string
}

// implyVersion lets each marker stand for a version if only one version has its value. Such a value can be the name of a template that has the
// version built in, or the number of a vendor's release.
func implyVersion(markers []Marker, releases []Release) {
	for i, m := range markers {
		var versions []string
		for _, r := range releases {
			if edits, err := FillMarkers([]Marker{m}, r.Version, r.Values); err == nil && len(edits) == 0 && !slices.Contains(versions, r.Version) {
				versions = append(versions, r.Version)
			}
		}
		if m.UsesValues() && len(versions) == 1 {
			markers[i].implied = versions[0]
		}
	}
}

// ImplyFromMetadata lets a label or a name that is only the version stand for it. A tool such as Kustomize can copy it into the specs.
func ImplyFromMetadata(markers []Marker) {
	for i, m := range markers {
		if m.isVersion() && !m.inCommand {
			markers[i].implied = "v" + strings.TrimPrefix(m.Bare(), "v")
		}
	}
}

// ValueNames returns the names of the values that the template refers to.
func (m Marker) ValueNames() (names []string) {
	for _, p := range placeholder.FindAllString(m.Template, -1) {
		if name, isValue := strings.CutPrefix(strings.Trim(p, "${}"), "values."); isValue {
			names = append(names, name)
		}
	}
	return names
}
