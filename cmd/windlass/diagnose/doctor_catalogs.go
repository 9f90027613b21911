// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// catalogValues warns of the entries of catalogs and policies that do not have their intended effect.
func (d *Diagnosis) catalogValues(in *hubstate.State) {
	var warnings []string
	for _, c := range in.Catalogs {
		warnings = append(warnings, findings.Unreached(c, &in.Snapshot)...)
	}
	for _, p := range in.Policies {
		if len(p.Spec.PatchedBy) == 0 { // A minor upgrade has the entries of its patch policies.
			warnings = append(warnings, findings.UnmatchedEntries(p, &in.Snapshot)...)
		}
	}
	d.Warnings = append(d.Warnings, shorten(warnings, "entries match nothing or omit staging")...)
}
