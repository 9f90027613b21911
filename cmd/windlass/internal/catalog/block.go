// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package catalog

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/images"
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
	for _, pair := range pairs {
		if !slices.Contains(images.KnownValues(c, r.Version), pair) {
			warnings = append(warnings, fmt.Sprintf("%s is neither a current nor a retained value of %s; check the spelling.", pair, r.Version))
		}
	}
	return warnings
}
