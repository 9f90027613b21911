// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"maps"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/model"
)

// Expedited returns a paragraph about each expedited release.
func (r Report) Expedited() (lines []string) {
	policies := map[string][]string{}
	for _, p := range r.Policies {
		for _, e := range p.Expedited {
			line := model.DescribeExpedited(e) + ": " + e.Reason
			policies[line] = append(policies[line], (&page{Report: r}).name(p.Namespace, p.Name))
		}
	}
	for _, line := range slices.Sorted(maps.Keys(policies)) {
		lines = append(lines, term.Line("In policy "+strings.Join(slices.Compact(policies[line]), " and policy ")+", "+line))
	}
	return lines
}
