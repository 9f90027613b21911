// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package doctor

import (
	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/images"
	"github.com/windlass-dev/windlass/fleet/hubstate"
)

// catalogValues warns of those that apply to no cluster.
func (d *Diagnosis) catalogValues(in *hubstate.State) {
	objects := &files.Objects{Policies: in.Policies, Members: in.ManagementClusters, Clusters: in.WorkloadClusters}
	var warnings []string
	for _, c := range in.Catalogs {
		warnings = append(warnings, images.Unreached(c, objects)...)
	}
	d.Warnings = append(d.Warnings, shorten(warnings, "values apply to no cluster")...)
}
