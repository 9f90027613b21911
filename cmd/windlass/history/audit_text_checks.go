// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// checks writes the failures and the edits of checks.
func (p *page) checks(h fleetv1.CheckHistory) {
	if len(h.Failures) > 0 {
		p.title("CHECKS THAT DID NOT PASS")
	}
	for _, f := range h.Failures {
		p.dated(&f.Time, CheckFailure(f))
	}
	if int(h.EditCount) > len(h.Edits) {
		p.title("EDITS OF CHECKS: the last %d of %d", len(h.Edits), h.EditCount)
	} else if len(h.Edits) > 0 {
		p.title("EDITS OF CHECKS")
	}
	for _, e := range h.Edits {
		p.dated(&e.Time, "check "+e.Check+" "+e.Message)
	}
}
