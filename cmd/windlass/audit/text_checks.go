// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package audit

import (
	"cmp"
	"fmt"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// checks writes the failures and the edits of checks.
func (p *page) checks(h fleetv1.CheckHistory) {
	if len(h.Failures) > 0 {
		p.title("CHECKS THAT DID NOT PASS")
	}
	for _, f := range h.Failures {
		text := fmt.Sprintf("%s: check %s at %s %s: %s", cmp.Or(f.Cluster, "a wave"), f.Name, f.At, f.Result, cmp.Or(f.Message, "no message"))
		switch {
		case f.PassedLater:
			text += "; it passed later"
		case f.AcceptedBy != "":
			text += "; counted as verified by " + f.AcceptedBy
		}
		p.dated(&f.Time, text)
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
