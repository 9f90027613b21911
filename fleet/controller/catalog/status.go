// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package catalog

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// status returns the status of a catalog after a read.
func (read readResult) status(c *fleetv1.VersionCatalog, started, now time.Time) fleetv1.VersionCatalogStatus {
	s := *c.Status.DeepCopy()
	s.LastReadRequest = readRequest(c)
	if s.ObservedGeneration != c.Generation {
		s.ObservedGeneration, s.Failures = c.Generation, 0
	}
	if s.NextReadAt = nil; c.Spec.Source != "" || c.Spec.EndOfLifeURL != "" || c.Spec.WhyUnknown() != "" {
		s.NextReadAt = fleetv1.WholeSeconds(now.Add(interval))
	}
	if c.Spec.WhyUnknown() == "" {
		read.record(c, &s, started)
	}
	if read.sourceErr != nil || read.newest.misplaced() != "" {
		s.Failures++
		s.NextReadAt = fleetv1.WholeSeconds(now.Add(read.backoff(s.Failures)))
	} else {
		s.Failures = 0
	}
	ready := metav1.Condition{Type: fleetv1.ReadyCondition, Status: metav1.ConditionFalse, ObservedGeneration: c.Generation, LastTransitionTime: metav1.NewTime(now)}
	if ready.Reason, ready.Message = read.reason(c, s.Versions); ready.Reason == fleetv1.AvailableReason {
		ready.Status = metav1.ConditionTrue
	}
	meta.SetStatusCondition(&s.Conditions, ready)
	return s
}

// record stores the usable responses.
func (read readResult) record(c *fleetv1.VersionCatalog, s *fleetv1.VersionCatalogStatus, at time.Time) {
	if s.Source != c.Spec.Source {
		s.Source, s.ReadAt = c.Spec.Source, nil
	}
	s.Blocks = stored.CatalogBlocks(c, at)
	if read.minorsErr == nil {
		s.Minors = read.minors
	}
	if c.Spec.Source == "" || read.sourceErr != nil || read.newest.misplaced() != "" {
		s.Versions = stored.SeenVersions(c, nil, at)
		return
	}
	s.Versions, s.ReadAt = stored.SeenVersions(c, read.newest.all(), at), fleetv1.WholeSeconds(at)
	for i, v := range s.Versions {
		s.Versions[i].Revisions = stored.SeenRevisions(c, v, read.revisions[v.Version], at)
		if v.Published && read.newest.behind(v.Version) {
			s.Versions[i].Withdrawn, s.Versions[i].Offered = true, false
		}
	}
}

func (read readResult) reason(c *fleetv1.VersionCatalog, versions []fleetv1.SeenVersion) (reason, message string) {
	undecided := slices.IndexFunc(versions, func(v fleetv1.SeenVersion) bool {
		return v.Withdrawn && read.newest.behind(v.Version) && !c.Blocks(v.Version) && !c.Accepts(v.Version)
	})
	switch {
	case c.Spec.WhyUnknown() != "":
		return fleetv1.UnknownFieldReason, fleetv1.Bound(c.Spec.WhyUnknown())
	case read.sourceErr != nil:
		return fleetv1.SourceUnavailableReason, fmt.Sprintf("reading source %s: %v", c.Spec.Source, read.sourceErr)
	case read.newest.misplaced() != "":
		return fleetv1.SourceWentBackwardsReason, fmt.Sprintf("source %s has %s, so its whole response is ignored", c.Spec.Source, read.newest.misplaced())
	case undecided >= 0:
		return fleetv1.SourceWentBackwardsReason,
			fmt.Sprintf("source %s has withdrawn %s; list it in spec.versions with blocked: true or accepted: true", c.Spec.Source, versions[undecided].Version)
	case invalidSelector(c) != "":
		return policy.ReasonInvalid, fleetv1.Bound(invalidSelector(c))
	case read.minorsErr != nil: // No release depends on the dates.
		return fleetv1.AvailableReason, fmt.Sprintf("reading endOfLifeURL: %v", read.minorsErr)
	}
	return fleetv1.AvailableReason, ""
}

// invalidSelector describes the first value whose clusters cannot be determined; empty if there is none.
func invalidSelector(c *fleetv1.VersionCatalog) string {
	for i, listed := range c.Spec.Versions {
		for j, v := range c.ValuesOf(listed.Version) {
			if _, err := metav1.LabelSelectorAsSelector(v.Clusters); err != nil {
				return fmt.Sprintf("spec.versions[%d].values[%d].clusters: %v; value %q of %s needs a selector such as {matchLabels: {region: eu}}",
					i, j, err, v.Name, listed.Version)
			}
		}
	}
	return ""
}

// backoff doubles with each failure up to the normal interval. A longer Retry-After takes precedence.
func (read readResult) backoff(failures int32) time.Duration {
	wait := min(minInterval<<min(max(failures-1, 0), 16), interval)
	if limited, is := errors.AsType[*statusError](read.sourceErr); is {
		wait = max(wait, limited.retryAfter)
	}
	return min(wait, maxInterval)
}

func (o offers) all() []string { return slices.Concat(slices.Collect(maps.Values(o))...) }

// behind reports whether the source has only older releases than v. Dropping its oldest minor versions withdraws nothing.
func (o offers) behind(v string) bool {
	if own, found := o[version.MinorOf(v)]; found {
		return len(own) > 0 && version.CompareReleases(slices.MaxFunc(own, version.CompareReleases), v) < 0
	}
	return slices.ContainsFunc(o.all(), func(other string) bool { return version.LaterMinor(v, other) })
}

// misplaced describes a release that is offered for another minor version than its own; empty if there is none.
func (o offers) misplaced() string {
	for _, minor := range slices.Sorted(maps.Keys(o)) {
		for _, v := range o[minor] {
			if version.MinorOf(v) != minor {
				return v + " as the newest release of " + minor
			}
		}
	}
	return ""
}
