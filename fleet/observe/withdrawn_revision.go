// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"

// WithdrawnRevision returns a withdrawn revision of a target as NAME=VALUE. It is empty if there is none, or if the whole version is
// withdrawn.
func (s Series) WithdrawnRevision(t fleetv1.Target) string {
	catalog := followedCatalog{s.Policy, s.Catalog}
	if t.Snap() == nil || s.Catalog == nil || catalog.withdrawn(t.Version) != "" {
		return ""
	}
	return catalog.withdrawnRevision(t)
}
