// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// This file has the part of the guarantee about canaries (2) for images that no object names: a provider finds another one for each
// kind of template, and for each setting of its lookup.

// lookupOf returns how the provider of a cluster finds its images; empty if its templates name them.
func (h *history) lookupOf(u *seenUpgrade) string {
	in := h.env.infrastructures[u.cluster]
	if in == nil || strings.Contains(in.Spec, "${image}") || h.targetOf(u).ClusterAPI == nil {
		return ""
	}
	lookup, values := in.Kind, leaves("", h.env.parse(in.Spec))
	for _, field := range slices.Sorted(maps.Keys(values)) {
		if strings.Contains(field, "Lookup") {
			lookup += fmt.Sprintf(" %s=%v", field, values[field])
		}
	}
	return lookup
}

// joinsLookupTrial finds a cluster that starts while another one tries the image that their provider looks up.
func (h *history) joinsLookupTrial(u *seenUpgrade) (why string) {
	lookup := h.lookupOf(u)
	if lookup == "" || u.wave == canaryWave || h.isRollback(u) || u.plannedWith.Canaries.None != nil {
		return ""
	}
	for _, other := range h.upgrades {
		if h.targetOf(other).Version != h.targetOf(u).Version || h.lookupOf(other) != lookup {
			continue
		}
		if h.hasPassed(other) || h.needsNoSoakOf(other, u) {
			return ""
		}
		isTrying := h.isSoaking(other) || h.isInProgress(other)
		if isTrying && other.rollout == u.rollout && h.hasTriedBefore(other, u) && !h.isDismissed(other, u) {
			why = "it is the second cluster with an image for " + lookup + " that has not passed: " + h.whyNotPassed(other)
		}
	}
	return why
}

// needsNoSoakOf reports whether upgrade-now lets a cluster start, because the upgrade of a trial has ended.
func (h *history) needsNoSoakOf(trial, u *seenUpgrade) bool {
	return trial.soak.nodes != nil && h.requested(u, fleetv1.VerbUpgradeNow)
}
