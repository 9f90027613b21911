// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Values of Why.Of.
const (
	// OfWave marks a reason that a cluster inherits from its wave.
	OfWave = "wave"
	// OfRollout marks a reason that a wave or a cluster inherits from the rollout.
	OfRollout = "rollout"
)

// RequiresAction reports whether only a user's action can end the wait. w may be nil.
func (w *Why) RequiresAction() bool { return w != nil && w.Until == fleetv1.UntilAct }

// Own returns the reason, or nil if it is inherited from the wave or rollout.
func (w *Why) Own() *Why {
	if w == nil || w.Of != "" {
		return nil
	}
	return w
}
