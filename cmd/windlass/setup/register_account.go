// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// ServiceAccount returns the namespace and the name of the hub's account in a management cluster, for permissions that a user grants.
func ServiceAccount(mc *fleetv1.ManagementCluster) (namespace, name string) {
	return system, cmp.Or(stateOf(mc).Account, account)
}
