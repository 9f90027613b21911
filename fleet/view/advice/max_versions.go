// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"

	"github.com/windlass-dev/windlass/fleet/model"
)

// raiseMaxVersions edits each policy whose limit holds the subject's version back. For a minor upgrade, that may be a patch policy.
func raiseMaxVersions(s subject) (steps []Step) {
	own := s.ownPolicy()
	for _, name := range slices.Concat([]string{own.Name}, own.Spec.PatchedBy) {
		if p := s.Policy(s.namespace, name); p != nil && model.MaxVersions(p, nil).Exceeded(s.version).Reason != "" {
			steps = append(steps, kubectl("allow "+s.version+" in follow.maxVersions", "edit", []string{"rolloutpolicy", name})...)
		}
	}
	return steps
}
