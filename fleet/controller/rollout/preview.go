// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// Refusal returns why the hub would refuse an action on a Rollout now, or an empty string. It applies the preconditions of the hub
// itself, except for the user's permissions.
func Refusal(h model.Hub, a *fleetv1.RolloutAction, now time.Time) string {
	restarts := a.Spec.Verb == fleetv1.VerbRestart
	if restarts {
		if why := restartRefusal(h, a); why != "" {
			return why
		}
	}
	if o := policy.Act(fleetFor(h, a), policy.Action{Name: a.Name, Verb: policy.Verb(a.Spec.Verb), Clusters: a.Spec.Clusters}, now); o.Refused {
		return o.Message
	}
	if !restarts {
		return ""
	}
	_, why := model.RestartTargetAt(h.Series(policyByName(h)), h.Rollout.Spec.Target, now)
	return why
}
