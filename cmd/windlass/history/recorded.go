// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The code in recorded*.go has what the record of a rollout and the history of a cluster print alike.

// asStarted returns a cluster with the versions and values of its start in place of the planned ones, if the hub has recorded those.
func asStarted(c fleetv1.RecordedCluster) fleetv1.RecordedCluster {
	if c.Start != nil {
		c.From = c.Start.From
		c.Variables = c.Start.Variables
	}
	return c
}

// Approvers returns the users whose approvals have let a cluster start.
func Approvers(c fleetv1.RecordedCluster) (users []string) {
	for _, a := range cmp.Or(c.Start, &fleetv1.UpgradeStart{}).Approvals {
		users = append(users, a.By)
	}
	return users
}

// recordedRelease names what a block is about, such as "image=ami-0b7 of v1.34.2".
func recordedRelease(b fleetv1.RecordedBlock) string {
	if b.Value == "" {
		return b.Version
	}
	return b.Value + " of " + b.Version
}
