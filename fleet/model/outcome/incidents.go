// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"maps"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// IncidentChanges returns an event for each witness that has suspended or failed an artifact, or no longer halts it. None requires action.
func IncidentChanges(before, after []release.Incident) (all []Event) {
	all = widespreadChanges(before, after)
	for _, x := range after {
		var previous release.Incident
		for _, other := range before {
			if other.Cluster == x.Cluster && other.Artifact == x.Artifact {
				previous = other
			}
		}
		unchanged := slices.ContainsFunc(before, func(other release.Incident) bool { return other.Upgrade == x.Upgrade && other.State == x.State })
		if !x.Witness || unchanged || x.Cause == release.CauseFinal {
			continue
		}
		e := Event{Type: eventNormal, Action: "Observing"}
		switch {
		case x.State == release.IncidentSuspended && x.Suspensions > previous.Suspensions:
			e.What = "Suspended"
			e.Message = x.Artifact + " is halted, because of " + x.Cluster + ": " + x.Summary()
		case x.State == release.IncidentFailed:
			e.What = "ReleaseFailed"
			e.Message = x.Artifact + " has failed in " + x.Cluster + ", and is not installed again: " + x.Summary()
		case x.State == release.IncidentEnded && x.Suspensions > 0:
			all = append(all, continued(e.Action, fleetv1.Bound(x.Cluster+" no longer halts "+x.Artifact)))
			continue
		default:
			continue
		}
		e.Message = fleetv1.Bound(e.Message)
		all = append(all, e)
	}
	return all
}

// widespreadChanges returns an event for each artifact that faults in several clusters have begun or ceased to suspend.
func widespreadChanges(before, after []release.Incident) (all []Event) {
	clustersOf := func(incidents []release.Incident) map[string][]string {
		byArtifact := map[string][]string{}
		for _, x := range incidents {
			if x.Widespread {
				byArtifact[x.Artifact] = append(byArtifact[x.Artifact], x.Cluster)
			}
		}
		return byArtifact
	}
	previous, current := clustersOf(before), clustersOf(after)
	for _, artifact := range slices.Sorted(maps.Keys(current)) {
		if previous[artifact] == nil {
			message := artifact + " is halted, because several clusters have broken with it, including " + policy.JoinNames(current[artifact])
			all = append(all, Event{Type: eventNormal, Action: "Observing", What: "Suspended", Message: fleetv1.Bound(message)})
		}
	}
	for _, artifact := range slices.Sorted(maps.Keys(previous)) {
		if current[artifact] == nil {
			all = append(all, continued("Observing", fleetv1.Bound("faults in several clusters no longer halt "+artifact)))
		}
	}
	return all
}
