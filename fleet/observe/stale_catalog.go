// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// staleAfter has room for three monthly patch releases.
const staleAfter = 90 * 24 * time.Hour

// StaleSince returns when a catalog without a source last got a release or a value, if that is months ago. Otherwise it is zero.
func StaleSince(c *fleetv1.VersionCatalog, now time.Time) time.Time {
	if c.Spec.Source != "" {
		return time.Time{}
	}
	last := c.CreationTimestamp.Time
	for _, v := range c.Status.Versions {
		last = policy.Later(last, v.FirstSeen.Time)
		for _, seen := range value(v.Values) {
			last = policy.Later(last, seen.Since.Time)
		}
	}
	if now.Sub(last) < staleAfter {
		return time.Time{}
	}
	return last
}
