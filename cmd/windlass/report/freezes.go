// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/fleet/advice"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// openEndedFreezes warns of the active Freezes without an end, unless a rollout already requires action because it is frozen.
// During a soak or between two releases, nothing else would show them.
func (x *index) openEndedFreezes(required []advice.Item, now time.Time) (warnings []string) {
	isFrozen := func(item advice.Item) bool { return item.Reason == policy.ReasonFrozen }
	if x.policy != "" || slices.ContainsFunc(required, isFrozen) {
		return nil
	}
	for _, f := range x.Freezes {
		if from, until := observe.FreezeSpan(&f.Spec); until.IsZero() && !now.Before(from) {
			warnings = append(warnings, fmt.Sprintf("Freeze %s in namespace %s stops upgrades until it is thawed: %s (%s)",
				f.Name, f.Namespace, f.Spec.Reason, f.Spec.By))
		}
	}
	slices.Sort(warnings)
	return warnings
}
