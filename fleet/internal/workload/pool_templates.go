// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import "github.com/windlass-dev/windlass/fleet/internal/gitops"

// PoolTemplates returns the templates from which the pools make their machines.
func PoolTemplates(groups []NodeGroup) (all []gitops.PoolTemplate) {
	for _, g := range groups {
		if !g.ControlPlane {
			all = append(all, gitops.PoolTemplate{Ref: g.Template.Ref, Version: g.Version}, gitops.PoolTemplate{Ref: g.BootstrapRef, Version: g.Version})
		}
	}
	return all
}
