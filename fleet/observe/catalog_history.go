// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// valueHistory returns SeenVersion.History, including current values that the status of the catalog lacks. It is nil without
// spec.keepValuesFor.
func valueHistory(c *fleetv1.VersionCatalog, v string, now time.Time) *[]fleetv1.PublishedValues {
	current := c.ValuesOf(v)
	if c.Spec.KeepValuesFor == nil || len(current) == 0 {
		return nil
	}
	all := slices.Clone(value(followedCatalog{catalog: c}.seen(v).History))
	if len(all) == 0 {
		since := time.Time{}
		for _, seen := range value(seenValues(c, v, now)) {
			since = policy.Later(since, seen.Since.Time)
		}
		all = append(all, published(current, since))
	}
	return withCurrent(all, current, c.Spec.KeepValuesFor.Duration, now)
}

// withCurrent makes a history end with the current values, and drops those that have expired or were recalled.
func withCurrent(all []fleetv1.PublishedValues, current []fleetv1.ReleaseValue, keep time.Duration, now time.Time) *[]fleetv1.PublishedValues {
	switch last := len(all) - 1; {
	case last < 0:
		all = append(all, published(current, now))
	case !slices.Equal(fleetv1.Fingerprints(all[last].ReleaseValues()), fleetv1.Fingerprints(current)):
		all[last].ReplacedAt = fleetv1.WholeSeconds(now)
		all = append(all, published(current, now))
	}

	var publications []release.Publication
	for _, p := range all {
		converted := release.Publication{Since: p.Since.Time, ReplacedAt: fleetv1.Instant(p.ReplacedAt)}
		for _, entry := range p.ReleaseValues() {
			converted.Entries = append(converted.Entries, entry.Pair()+" "+entry.Clusters.String())
		}
		publications = append(publications, converted)
	}
	var kept []fleetv1.PublishedValues
	for _, i := range release.Retained(publications, keep, now) {
		kept = append(kept, all[i])
	}
	return &kept
}

func published(values []fleetv1.ReleaseValue, since time.Time) fleetv1.PublishedValues {
	p := fleetv1.PublishedValues{Since: metav1.NewTime(since.Truncate(time.Second))}
	for _, v := range values {
		p.Values = append(p.Values, fleetv1.PublishedValue(v))
	}
	return p
}

// retainedRelease is a version with values that the catalog has replaced, and keeps installable.
type retainedRelease struct {
	target            fleetv1.Target
	since, replacedAt time.Time
}

// retained returns the replaced values of a target's version, the newest first. Only a policy that follows the catalog uses them.
// They expire when the catalog is next reconciled, so that all readers agree without a clock.
func (f followedCatalog) retained(t fleetv1.Target) (all []retainedRelease) {
	if f.catalog == nil || f.policy.Spec.Target.Follow == nil {
		return nil
	}
	for _, p := range slices.Backward(f.history(t.Version)) {
		if p.ReplacedAt != nil {
			all = append(all, retainedRelease{f.withRelease(t, p.ReleaseValues()), p.Since.Time, p.ReplacedAt.Time})
		}
	}
	return all
}

// history returns the publications of a version that concern the policy, the oldest first.
func (f followedCatalog) history(v string) []fleetv1.PublishedValues {
	if followsRevisions(f.policy) {
		return value(f.seen(v).Revisions)
	}
	stored := value(f.seen(v).History)
	if len(stored) == 0 {
		return nil
	}
	return value(valueHistory(f.catalog, v, stored[len(stored)-1].Since.Time))
}

func indexOfValues(retained []retainedRelease, fingerprint string) int {
	return slices.IndexFunc(retained, func(r retainedRelease) bool { return Fingerprint(r.target) == fingerprint })
}

// ValuesRecalled reports whether the catalog has replaced the values of a Rollout, and does not retain them.
func (s Series) ValuesRecalled(last fleetv1.Target) bool {
	return !s.retains(last) && s.ValuesChanged(last)
}

func (s Series) retains(t fleetv1.Target) bool {
	return indexOfValues(followedCatalog{s.Policy, s.Catalog}.retained(t), Fingerprint(t)) >= 0
}

// hasLaterImage returns a function that reports whether a cluster has values that were published after those of the Rollout,
// as a new cluster does. Only publishing an earlier image again installs it.
func (h Hub) hasLaterImage(inv Inventory) func(plan.Candidate) bool {
	own := h.Rollout.Spec.Target
	later := h.laterReleases()
	if len(later) == 0 || own.Snap() != nil {
		return func(plan.Candidate) bool { return false }
	}
	clusters, repos, known := ByName(inv.Clusters), indexRepositories(inv.Repositories), pairs(own)
	return func(c plan.Candidate) bool {
		wc := clusters[c.ID]
		if c.AtTarget || !hasVersion(wc, own.Version) {
			return false
		}
		names, declared := imageNames(wc), repos.of(wc) != nil
		mentioned := func(v fleetv1.ReleaseValue) bool {
			return strings.Contains(names, v.Value) && !slices.Contains(known, v.Pair())
		}
		has := func(t fleetv1.Target) bool {
			return slices.ContainsFunc(t.Values, mentioned) && HasImages(t, wc, declared)
		}
		return slices.ContainsFunc(later, has) && !HasImages(own, wc, declared)
	}
}

// laterReleases returns the unblocked releases of the Rollout's version that have replaced its retained values.
func (h Hub) laterReleases() []fleetv1.Target {
	own := h.Rollout.Spec.Target
	retained, current := followedCatalog{h.Policy, h.Catalog}.retained(own), withValues(own, h.Catalog)
	at := indexOfValues(retained, Fingerprint(own))
	if at < 0 || Fingerprint(current) == Fingerprint(own) {
		return nil
	}
	later := []fleetv1.Target{current}
	for _, r := range retained[:at] {
		later = append(later, r.target)
	}
	return slices.DeleteFunc(later, func(t fleetv1.Target) bool { return h.Catalog.BlockedValue(t.Version, t.Values) != "" })
}

// imageNames returns all text in which the inventory can show a value of a cluster. Searching it is much faster than HasImages.
func imageNames(wc *fleetv1.WorkloadCluster) string {
	names := []string{wc.Status.ClusterClass, wc.Annotations[fleetv1.CommittedValuesAnnotation]}
	for _, v := range wc.Status.Variables {
		names = append(names, v.Value)
	}
	for _, o := range OwnersOf(wc, policy.ControlPlaneFirst) {
		names = append(names, o.MachineTemplate)
		for _, f := range value(o.KubeletSource).Images {
			names = append(names, f.Value)
		}
	}
	return strings.Join(names, "\n")
}

// pairs returns the values of a target as NAME=VALUE.
func pairs(t fleetv1.Target) (all []string) {
	for _, v := range t.Values {
		all = append(all, v.Pair())
	}
	return all
}
