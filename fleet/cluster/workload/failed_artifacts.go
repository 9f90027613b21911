// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"encoding/json"
	"regexp"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// maxFailedArtifacts is the limit of status.failedArtifacts of a WorkloadCluster.
const maxFailedArtifacts = 8

// failureRecord is the value of fleetv1.FailedArtifactsAnnotation.
type failureRecord struct {
	// Cluster is NAMESPACE/NAME, so that a copied manifest inherits nothing. A UID would not survive clusterctl move.
	Cluster   string                   `json:"cluster"`
	Artifacts []fleetv1.FailedArtifact `json:"artifacts"`
}

var artifactName = regexp.MustCompile(`^v?[0-9][\pL\pM\pN[:print:]]*$`)

// FailedArtifacts returns the failures that the annotation of a Cluster records, the oldest first. Its owner can edit that, so invalid text
// is ignored.
func FailedArtifacts(c capi.Cluster) []fleetv1.FailedArtifact {
	text := c.Annotations[fleetv1.FailedArtifactsAnnotation]
	if text == "" {
		return nil
	}
	var r failureRecord
	if json.Unmarshal([]byte(text), &r) != nil || r.Cluster != c.Key().String() {
		return nil
	}
	return LastFailures(r.Artifacts)
}

// LastFailures returns the entries that the annotation can have: the last valid ones, the oldest first.
func LastFailures(all []fleetv1.FailedArtifact) (valid []fleetv1.FailedArtifact) {
	for _, a := range all {
		year := a.BrokeAt.UTC().Year()
		if len(a.Name) <= fleetv1.MaxText && artifactName.MatchString(a.Name) && year >= 2000 && year < 9999 {
			valid = append(valid, fleetv1.FailedArtifact{Name: a.Name, BrokeAt: a.BrokeAt.Rfc3339Copy()})
		}
	}
	slices.SortStableFunc(valid, func(a, b fleetv1.FailedArtifact) int { return a.BrokeAt.Compare(b.BrokeAt.Time) })
	return valid[max(0, len(valid)-maxFailedArtifacts):]
}

// RecordFailures returns the value of the annotation for a Cluster. It is empty without an artifact.
func RecordFailures(c capi.Cluster, artifacts []fleetv1.FailedArtifact) string {
	if len(artifacts) == 0 {
		return ""
	}
	text, _ := json.Marshal(failureRecord{c.Key().String(), artifacts}) //nolint:errchkjson // the times were read from JSON
	return string(text)
}
