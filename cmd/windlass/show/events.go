// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"github.com/windlass-dev/windlass/policy"
)

// eventOf names what ends a wait that has no end time, for a sentence about it. It is empty for work in progress.
func eventOf(reason string) string {
	if reason == policy.ReasonClusterPaused || reason == policy.ReasonOwnerPaused { // With automatic recovery, they require no action at first.
		return "unpaused"
	}
	return policy.LookupReason(reason).Event
}
