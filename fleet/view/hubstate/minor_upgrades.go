// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hubstate

import (
	"sync"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// minorUpgrades has the unfinished ones, by the namespace and the path of their cluster.
type minorUpgrades struct {
	once   sync.Once
	byPath map[key]fleetv1.MinorUpgradeRecord
}

// UnfinishedMinorUpgrade returns the minor upgrade that is in progress in the cluster with a path, or was left unfinished there.
func (s *State) UnfinishedMinorUpgrade(namespace, path string) (record fleetv1.MinorUpgradeRecord, found bool) {
	s.minor.once.Do(func() {
		s.minor.byPath = map[key]fleetv1.MinorUpgradeRecord{}
		byNamespace := map[string]map[string]fleetv1.MinorUpgradeRecord{}
		for _, wc := range s.WorkloadClusters {
			if !model.MayHaveMinorUpgrade(wc) {
				continue
			}
			if byNamespace[wc.Namespace] == nil {
				byNamespace[wc.Namespace] = s.In(wc.Namespace).UnfinishedMinorUpgrades()
			}
			if record, found := byNamespace[wc.Namespace][wc.Name]; found {
				s.minor.byPath[key{wc.Namespace, wc.Path()}] = record
			}
		}
	})
	record, found = s.minor.byPath[key{namespace, path}]
	return record, found
}
