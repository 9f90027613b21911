// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package dryrun

import (
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// lacksRecommended returns a line about the settings that a draft would have, and that a policy leaves to their defaults. Those
// defaults wait for a user, and cannot change. A policy that spells one out has made its choice.
func lacksRecommended(spec *fleetv1.RolloutPolicySpec) string {
	var lacks []string
	if spec.Recovery == "" {
		lacks = append(lacks, "recovery: Automatic")
	}
	if spec.Target.Follow != nil {
		if spec.CatchUp == nil || spec.CatchUp.Behind == "" {
			lacks = append(lacks, "catchUp: {behind: Upgrade}")
		}
		if spec.Rollback == "" && spec.Recovery != fleetv1.RecoveryManual && len(spec.PatchedBy) == 0 {
			lacks = append(lacks, "rollback: Patches")
		}
	}
	if len(lacks) == 0 {
		return ""
	}
	return "\nTo run unattended, the policy lacks " + strings.Join(lacks, ", ") + ".\n"
}
