// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Unblock returns the Edit that lifts the blocks of values of the form NAME=VALUE, or without any the block of the whole version.
func Unblock(pairs []string) (CatalogEdit, error) {
	if err := validatePairs(pairs); err != nil {
		return CatalogEdit{}, err
	}
	return CatalogEdit{unblocks: true, unblockedValues: pairs}, nil
}

// lift removes the blocks of the edit from an entry, and describes those of its values.
func (e CatalogEdit) lift(v *fleetv1.ListedVersion) (lines []string) {
	if len(e.unblockedValues) == 0 {
		v.Blocked = false
	}
	blocked := v.BlockedValues
	for _, pair := range e.unblockedValues {
		if slices.Contains(blocked, pair) {
			lines = append(lines, pair+": unblocked")
		} else {
			lines = append(lines, pair+": not blocked (unchanged)")
		}
	}
	v.BlockedValues = nil
	for _, pair := range blocked {
		if !slices.Contains(e.unblockedValues, pair) {
			v.BlockedValues = append(v.BlockedValues, pair)
			lines = append(lines, pair+": still blocked; lift that with --value")
		}
	}
	if !v.Blocked && len(v.BlockedValues) == 0 {
		v.BlockReason = ""
	}
	return lines
}

// refuseUnblock returns an error if the block of a version is not in an entry of its own. Listing the version would publish it.
func (r CatalogRelease) refuseUnblock(c *fleetv1.VersionCatalog, edit CatalogEdit) error {
	base, _, isBuild := strings.Cut(r.Version, "+")
	switch {
	case !edit.unblocks:
	case isBuild && c.Blocks(base) && len(edit.unblockedValues) == 0:
		return fmt.Errorf("the block of %s applies to all its builds; unblock that version", base)
	case !slices.ContainsFunc(c.Spec.Versions, func(v fleetv1.ListedVersion) bool { return v.Version == r.Version }):
		return errors.New("spec.versions does not list that version, so it has no block to lift; check the spelling")
	}
	return nil
}
