// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package catalog

import (
	"fmt"
	"slices"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Block returns the Edit that blocks values of the form NAME=VALUE, or without any the whole version.
func Block(pairs []string) (Edit, error) {
	for _, pair := range pairs {
		if _, err := SetValues([]string{pair}, ""); err != nil {
			return Edit{}, err
		}
	}
	return Edit{Block: len(pairs) == 0, blockedValues: pairs}, nil
}

// unknownValues warns about blocked values that the catalog does not have. A running rollout may still have them.
func (r Release) unknownValues(c *fleetv1.VersionCatalog, pairs []string) (warnings []string) {
	known := slices.Clone(c.ValuesOf(r.Version))
	for _, seen := range c.Status.Versions {
		if seen.Version != r.Version {
			continue
		}
		for _, published := range slices.Concat(ptr.Deref(seen.History, nil), ptr.Deref(seen.Revisions, nil)) {
			known = append(known, published.ReleaseValues()...)
		}
	}
	for _, pair := range pairs {
		if !slices.ContainsFunc(known, func(v fleetv1.ReleaseValue) bool { return v.Pair() == pair }) {
			warnings = append(warnings, fmt.Sprintf("%s is neither a current nor a retained value of %s; check the spelling.", pair, r.Version))
		}
	}
	return warnings
}
