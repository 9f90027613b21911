// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Message returns the commit message of an upgrade. The approvers are those of its wave and of the waves before it. change may be nil.
func Message(cu *fleetv1.ClusterUpgrade, waves []fleetv1.WaveStatus, change *fleetv1.Change) string {
	version := cu.Spec.Owners[0].Version
	lines := []string{fmt.Sprintf("Upgrade %s to %s", cu.Path(), version), ""}
	add := func(key, value string) {
		words := strings.FieldsFunc(value, func(r rune) bool { return !unicode.IsPrint(r) }) // A user's text must not add a trailer.
		if line := key + ": " + strings.Join(words, " "); len(words) > 0 && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}
	add("Rollout", cu.Namespace+"/"+cu.Spec.Rollout.Name)
	add("From", strings.Join(cu.Spec.From, ", "))
	add("To", version)
	for _, name := range slices.Sorted(maps.Keys(cu.Spec.Repository.Values)) {
		add("Value", name+"="+cu.Spec.Repository.Values[name])
	}
	for _, w := range waves {
		if w.Approvals != nil {
			for _, user := range w.Approvals.By {
				add("Approved-by", user)
			}
		}
		if w.Name == cu.Spec.Wave {
			break
		}
	}
	if change != nil {
		add("Change", change.Reference)
	}
	return strings.Join(append(lines, trailer(cu), ""), "\n")
}

// trailer is the line by which the hub recognizes its commit.
func trailer(cu *fleetv1.ClusterUpgrade) string { return "Windlass-Upgrade: " + string(cu.UID) }
