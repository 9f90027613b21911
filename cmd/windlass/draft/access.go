// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// registrations returns a step for each management cluster that does not allow what the drafted policies need, or can use.
func (r Request) registrations(drafted model.Snapshot) (steps []Step) {
	for _, step := range advice.MissingAccess(drafted) {
		steps = append(steps, Step{"Allow these upgrades in " + step.Args[0], step.Command("", r.HubFlags)})
	}
	for _, step := range advice.RollbackAccess(drafted) {
		steps = append(steps, Step{"Allow rollbacks to the previous patch in " + step.Args[0], step.Command("", r.HubFlags)})
	}
	for _, step := range advice.OptionalAccess(drafted) {
		steps = append(steps, Step{"Optionally, " + step.When + " (docs/platforms/canonical-kubernetes.md)", step.Command("", r.HubFlags)})
	}
	return steps
}
