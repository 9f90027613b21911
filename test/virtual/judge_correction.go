// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"reflect"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// seenCatalog is a spec of a VersionCatalog, until the next one.
type seenCatalog struct {
	name       string
	versions   []fleetv1.ListedVersion
	replacedAt time.Time
	// fromStore means that the snap store offers the versions, and that the spec only lists exceptions.
	fromStore bool
}

func (h *history) observeCatalog(c *fleetv1.VersionCatalog) {
	now := h.env.Clock.Now()
	for i, earlier := range h.catalogs {
		if earlier.name == c.Name && earlier.replacedAt.IsZero() {
			h.catalogs[i].replacedAt = now
		}
	}
	h.catalogs = append(h.catalogs, seenCatalog{name: c.Name, versions: c.Spec.Versions, fromStore: c.Spec.Source == fleetv1.SourceSnap})
}

// isCorrection takes the hub's word, since that only adds rules.
func (h *history) isCorrection(u *seenUpgrade) bool {
	return h.isRollback(u) && h.rollouts[u.rollout].Spec.Rollback.Correction
}

// correctsWithOtherValues finds a correction whose target is not what the catalog offers now for the version of its cluster.
func (h *history) correctsWithOtherValues(u *seenUpgrade) string {
	earlier := h.earlierChanges(u)
	if !h.isCorrection(u) || len(earlier) == 0 {
		return ""
	}
	target, last := h.rollouts[u.rollout].Spec.Target, h.lastRelease(u)
	if last == nil || h.rollouts[last.rollout].Spec.Target.Version != target.Version {
		return "its last upgrade was not to " + target.Version
	}
	name := h.policyOf(u).Target.ValuesFrom
	if follow := h.policyOf(u).Target.Follow; follow != nil && name == "" {
		name = follow.Catalog
	}
	for _, c := range h.catalogs {
		isCurrent := c.replacedAt.IsZero() || h.env.Clock.Since(c.replacedAt) < timeTolerance
		if c.name == name && isCurrent && c.offers(target) {
			return ""
		}
	}
	return "its values are not the current ones of the catalog, or are blocked"
}

func (c seenCatalog) offers(t fleetv1.Target) bool {
	i := slices.IndexFunc(c.versions, func(v fleetv1.ListedVersion) bool { return v.Version == t.Version })
	if i < 0 {
		return c.fromStore && len(t.Values) > 0
	}
	if c.versions[i].Blocked {
		return false
	}
	listed := c.versions[i]
	if listed.Values == nil { // The revisions of a snap come from the source.
		listed.Values = &t.Values
	}
	return len(t.Values) > 0 && !slices.ContainsFunc(t.Values, func(v fleetv1.ReleaseValue) bool {
		isBlocked := listed.BlockedValues != nil && slices.Contains(*listed.BlockedValues, v.Name+"="+v.Value)
		return isBlocked || !slices.ContainsFunc(*listed.Values, func(other fleetv1.ReleaseValue) bool { return reflect.DeepEqual(v, other) })
	})
}

// judgeCorrection is called when a correction starts. One that a user has requested keeps its target while it waits.
func (h *history) judgeCorrection(u *seenUpgrade) {
	if !h.isCorrection(u) {
		return
	}
	if !h.isRequested(u) && !u.changed {
		h.report(u, "is corrected", finding{25, h.correctsWithOtherValues(u)})
	}
	for _, other := range h.upgrades {
		if other.clusterUID != u.clusterUID && other.policy == u.policy && other.inProgress && h.isCorrection(other) {
			h.report(u, "is corrected", finding{7, "the correction of " + other.cluster + " is in progress too"})
		}
	}
}

// followsCorrection reports whether a correction has already given the cluster of an ordinary upgrade its artifact.
func (h *history) followsCorrection(u *seenUpgrade) bool {
	earlier := h.earlierChanges(u)
	return !h.isRollback(u) && len(earlier) > 0 && h.isCorrection(earlier[0]) && earlier[0].artifact == u.artifact
}

// hasArtifact reports whether an upgrade has changed its cluster, or answers for the change of a correction.
func (u *seenUpgrade) hasArtifact() bool { return u.changed || u.verifiesCorrection }
