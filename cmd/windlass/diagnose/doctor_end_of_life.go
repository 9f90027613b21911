// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// endOfLifeDates warns of those that the hub could not read. Only then does an available catalog have a message.
func (d *Diagnosis) endOfLifeDates(in *hubstate.State) {
	for _, c := range in.Catalogs {
		ready := meta.FindStatusCondition(c.Status.Conditions, fleetv1.ReadyCondition)
		if ready != nil && ready.Reason == fleetv1.AvailableReason && ready.Message != "" {
			d.Warnings = append(d.Warnings, "VersionCatalog "+in.Qualify(c.Namespace, c.Name)+": "+ready.Message+
				". Patching continues, but an end of life may go unreported; if this lasts, replace the URL with dates in spec.minors")
		}
	}
}
