// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"fmt"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// minorUpgradeNotes explains why a cluster gets no patch.
func minorUpgradeNotes(s *hubstate.State, wc *fleetv1.WorkloadCluster) (lines []string) {
	record, isUnfinished := s.UnfinishedMinorUpgrade(wc.Namespace, wc.Path())
	for _, p := range s.Policies {
		if isUnfinished && p.Name != record.Policy && p.Spec.Target.MinorUpgrade != fleetv1.MinorUpgradeAllow && s.Selects(p, wc) {
			lines = append(lines, fmt.Sprintf("It gets no patch from policy %s, because policy %s has not finished its minor upgrade to %s.", p.Name, record.Policy, record.Version))
		}
	}
	return lines
}
