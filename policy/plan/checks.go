// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// CheckSettings describes one check of a policy.
type CheckSettings struct {
	Name string            `json:"name"`
	At   policy.CheckPoint `json:"at"`
	// Waves lists the waves in which the check runs. If it is empty, the check runs in all waves.
	Waves []string `json:"waves,omitempty"`
	// Hash is the hash of the Check's spec. It is empty if the Check does not exist and therefore cannot pass.
	Hash string `json:"hash,omitempty"`
}

func sortedChecks(checks []CheckSettings) (sorted []CheckSettings) {
	for _, c := range checks {
		c.Waves = slices.Sorted(slices.Values(c.Waves))
		sorted = append(sorted, c)
	}
	slices.SortFunc(sorted, func(a, b CheckSettings) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.At, b.At)) })
	return sorted
}

// checks reports each covered check that was removed, narrowed or edited. A new one only adds a condition.
func (d *settingsDiff) checks() {
	for _, previous := range d.previous.Checks {
		i := slices.IndexFunc(d.current.Checks, func(c CheckSettings) bool { return c.Name == previous.Name && c.At == previous.At })
		if i < 0 {
			d.addIf(true, "check %s no longer runs at %s", previous.Name, previous.At)
			continue
		}
		current := d.current.Checks[i]
		lost := func(wave string) bool { return !slices.Contains(current.Waves, wave) }
		d.addIf(len(current.Waves) > 0 && (len(previous.Waves) == 0 || slices.ContainsFunc(previous.Waves, lost)), "check %s runs in fewer waves", current.Name)
		d.addIf(current.Hash != "" && current.Hash != previous.Hash, "check %s was edited", current.Name)
	}
}
