// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// This file records the edits that concern the approvals of a rollout.

// recordsEdit reports whether a status is the first to record an edit or its author. The next edit would hide both.
func recordsEdit(previous, current *fleetv1.RolloutStatus) bool {
	return !slices.Equal(current.RequestedBy, previous.RequestedBy) ||
		!slices.Equal(current.ApprovalCounts, previous.ApprovalCounts) ||
		!equality.Semantic.DeepEqual(current.InheritedCalendars, previous.InheritedCalendars)
}
