// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

// PoolTemplates returns the templates from which the pools make their machines.
func PoolTemplates(groups []NodeGroup) (all []PoolTemplate) {
	for _, g := range groups {
		if !g.ControlPlane {
			all = append(all, PoolTemplate{Ref: g.Template.Ref, Version: g.Version}, PoolTemplate{Ref: g.BootstrapRef, Version: g.Version})
		}
	}
	return all
}
