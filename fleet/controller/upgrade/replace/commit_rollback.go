// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"errors"
	"fmt"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy/plan"
)

// A rollback restores each marker on its own, because the previous values may fit no release.

// maxMarkedLength is the limit of the values in a MarkerChange.
const maxMarkedLength = 512

// markerID identifies a marker regardless of its value and of other lines.
func markerID(m commit.Marker, all []commit.Marker) string {
	position := 0
	for _, other := range all {
		if other.Path == m.Path && other.Template == m.Template && other.Line < m.Line {
			position++
		}
	}
	return fmt.Sprintf("%.16s", plan.ContentHash(fmt.Sprintln(m.Path, m.Template, position)))
}

// markerChanges returns CommitStatus.Markers. It is empty if they do not all fit, since a partial rollback could mix two images.
func markerChanges(markers []commit.Marker, edits []commit.Edit) (all []fleetv1.MarkerChange) {
	for _, e := range edits {
		if e.Version() != "" && !e.UsesValues() {
			continue
		}
		if len(all) == fleetv1.MaxMarkerChanges || max(len(e.Value), len(e.To)) > maxMarkedLength {
			return nil
		}
		all = append(all, fleetv1.MarkerChange{ID: markerID(e.Marker, markers), From: e.Value, To: e.To})
	}
	return all
}

// restore returns the edits of a rollback. It overwrites no value that a user has committed since the failure.
func restore(markers []commit.Marker, changes []fleetv1.MarkerChange) (edits []commit.Edit, err error) {
	if len(markers) == 0 { // The repository has not been read.
		return nil, nil
	}
	ids := make([]string, len(markers))
	for i, m := range markers {
		ids[i] = markerID(m, markers)
	}
	for _, c := range changes {
		i := slices.Index(ids, c.ID)
		if i < 0 {
			return nil, errors.New("the marker of " + c.From + " was edited or moved to another file; restore it, or cancel the rollback")
		}
		m := markers[i]
		if m.Value == c.To {
			continue
		}
		if m.Value != c.From {
			return nil, fmt.Errorf("%s:%d has %.100q instead of the failed value %q; cancel the rollback to keep it", m.Path, m.Line, m.Value, c.From)
		}
		edit, err := m.Set(c.To)
		if err != nil {
			return nil, err
		}
		edits = append(edits, edit)
	}
	return edits, nil
}
