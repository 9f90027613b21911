// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// followedCatalog decides which versions a policy may install from its catalog, which is nil if it does not exist.
type followedCatalog struct {
	policy  *fleetv1.RolloutPolicy
	catalog *fleetv1.VersionCatalog
}

// unavailable returns why the catalog cannot be used at all, or an empty string if it can.
func (f followedCatalog) unavailable() string {
	if f.catalog == nil {
		return "does not exist"
	}
	if why := cmp.Or(f.catalog.Spec.WhyUnknown(), f.catalog.Status.Unreadable); why != "" {
		return "cannot be decoded: " + why
	}
	return ""
}

// inherited reports whether an earlier catalog has blocked a version, or else withdrawn it, and the current one has not accepted it.
func (f followedCatalog) inherited(v string, blocked bool) bool {
	return slices.ContainsFunc(f.policy.Status.Excluded, func(e fleetv1.ExcludedVersion) bool {
		matches := e.Blocked == blocked && (e.Version == v || blocked && strings.HasPrefix(v, e.Version+"+"))
		return matches && (f.unavailable() != "" || e.CatalogUID != f.catalog.UID && !f.catalog.Accepts(v))
	})
}

// blocked returns why a version is blocked, or an empty string if it is not.
func (f followedCatalog) blocked(v string) string {
	switch name := f.policy.Spec.Target.Catalog(); {
	case f.catalog != nil && f.catalog.Blocks(v):
		return fmt.Sprintf("VersionCatalog %s blocks %s", name, v)
	case f.inherited(v, true):
		return fmt.Sprintf("an earlier VersionCatalog has blocked %s (accepted: true in spec.versions of VersionCatalog %s lifts that)", v, name)
	}
	return ""
}

// blockedTarget returns why a version or one of its values is blocked, or an empty string if none is.
func (f followedCatalog) blockedTarget(t fleetv1.Target) string {
	if why := f.blocked(t.Version); why != "" || f.catalog == nil {
		return why
	}
	if pair := f.catalog.BlockedValue(t.Version, t.Values); pair != "" {
		return fmt.Sprintf("VersionCatalog %s blocks %s of %s", f.catalog.Name, pair, t.Version)
	}
	return ""
}

func (f followedCatalog) seen(v string) fleetv1.SeenVersion {
	if i := slices.IndexFunc(f.catalog.Status.Versions, func(s fleetv1.SeenVersion) bool { return s.Version == v }); i >= 0 {
		return f.catalog.Status.Versions[i]
	}
	return fleetv1.SeenVersion{}
}

// withdrawn returns why a version counts as withdrawn, or an empty string if it does not.
func (f followedCatalog) withdrawn(v string) string {
	switch {
	case f.catalog.Accepts(v):
	case f.seen(v).Withdrawn:
		return fmt.Sprintf("the source of VersionCatalog %s has withdrawn %s", f.catalog.Name, v)
	case f.inherited(v, false):
		return "the source of an earlier VersionCatalog has withdrawn " + v
	}
	return ""
}

// has reports whether the catalog lists a version, or its current source has published it.
func (f followedCatalog) has(v string) bool {
	c := f.catalog
	listed := slices.ContainsFunc(c.Spec.Versions, func(l fleetv1.ListedVersion) bool { return l.Version == v })
	return listed || f.seen(v).Published && !f.outdated()
}

// outdated reports whether the status is that of another source, or of an earlier release that did not record which
// versions a source withdrew.
func (f followedCatalog) outdated() bool {
	s := &f.catalog.Status
	ready := meta.FindStatusCondition(s.Conditions, fleetv1.ReadyCondition)
	return s.Source != f.catalog.Spec.Source || s.ReadAt == nil && s.Failures == 0 && ready != nil && ready.Reason == fleetv1.SourceWentBackwardsReason
}

// aheadOfChannel reports whether a snap channel still has an older release for some architecture.
func aheadOfChannel(c *fleetv1.VersionCatalog, v fleetv1.SeenVersion) bool {
	return c.Spec.Source == fleetv1.SourceSnap && v.Published && !v.Withdrawn && slices.ContainsFunc(c.Status.Versions, func(other fleetv1.SeenVersion) bool {
		return other.Offered && minorNumber(other.Version) == minorNumber(v.Version) && version.CompareReleases(other.Version, v.Version) < 0
	})
}

// ofMinor returns the versions of a minor version, newest first.
func (f followedCatalog) ofMinor(minor int) []fleetv1.SeenVersion {
	return slices.DeleteFunc(slices.Clone(f.catalog.Status.Versions), func(v fleetv1.SeenVersion) bool { return minorNumber(v.Version) != minor })
}

// inChannel returns the releases that the policy's channel installs now, on any architecture, or nil if the policy has
// no such channel.
func (f followedCatalog) inChannel(minor int) []fleetv1.SeenVersion {
	if f.catalog == nil || !onlyNewest(f.policy.Spec.Target) {
		return nil
	}
	all := f.ofMinor(minor)
	if offered := slices.DeleteFunc(slices.Clone(all), func(v fleetv1.SeenVersion) bool { return !v.Offered }); f.catalog.Spec.Source == fleetv1.SourceSnap && len(offered) > 0 {
		return offered
	}
	for _, e := range f.policy.Status.Excluded { // Omitting a release from a catalog does not remove it from the channel.
		if minorNumber(e.Version) == minor && f.inherited(e.Version, true) && (len(all) == 0 || version.Newer(e.Version, all[0].Version)) {
			return []fleetv1.SeenVersion{{Version: e.Version}}
		}
	}
	return all[:min(1, len(all))]
}

// releases returns the candidates of a minor version. Those that must not be installed, for whatever reason, are Blocked.
func (f followedCatalog) releases(minor int) (all []plan.Release) {
	versions := f.inChannel(minor)
	if len(versions) == 0 || followsRevisions(f.policy) {
		versions = f.ofMinor(minor)
	}
	for _, v := range versions {
		r := plan.Release{
			Version: v.Version, FirstSeen: v.FirstSeen.Time, Ahead: aheadOfChannel(f.catalog, v),
			Blocked: f.blocked(v.Version) != "" || f.withdrawn(v.Version) != "",
		}
		if v.Published && !f.catalog.Accepts(v.Version) {
			r.Confirmed = fleetv1.Instant(f.catalog.Status.ReadAt)
		}
		if r.Blocked || f.has(v.Version) {
			all = append(all, r)
		}
	}
	return all
}

// ofOwnDistribution omits the releases whose form fits no cluster of the policy, such as v1.34.2+rke2r1 for kubeadm. If none fits, it
// keeps all, so that the policy reports why its clusters are ineligible.
func (s Series) ofOwnDistribution(all []plan.Release) []plan.Release {
	if !slices.ContainsFunc(all, func(r plan.Release) bool { return strings.ContainsAny(r.Version, "+-") }) {
		return all
	}
	clusters := s.Selected()
	own := slices.DeleteFunc(slices.Clone(all), func(r plan.Release) bool {
		return !slices.ContainsFunc(clusters, func(wc *fleetv1.WorkloadCluster) bool {
			cp := wc.Status.ControlPlane
			return cp != nil && capi.ProviderOf(cp.Kind).Version(r.Version) == r.Version
		})
	})
	if len(own) == 0 {
		return all
	}
	return own
}

// newestUnblocked returns the newest release after last that the catalog does not block, and why it is excluded nevertheless, if it is.
func (f followedCatalog) newestUnblocked(minor int, last string) (v, why string) {
	all := slices.DeleteFunc(append(f.ofMinor(minor), f.inChannel(minor)...), func(v fleetv1.SeenVersion) bool {
		return f.catalog.Blocks(v.Version) || last != "" && version.CompareReleases(v.Version, last) <= 0
	})
	if len(all) == 0 {
		return "", ""
	}
	v = slices.MaxFunc(all, func(a, b fleetv1.SeenVersion) int { return version.CompareReleases(a.Version, b.Version) }).Version
	return v, cmp.Or(f.blocked(v), f.withdrawn(v))
}

// Excluded returns status.excluded of the policy: the blocked and withdrawn versions of its catalog, and those of
// earlier catalogs that the current one does not override.
func (s Series) Excluded() []fleetv1.ExcludedVersion {
	c := s.Catalog
	if (followedCatalog{s.Policy, c}).unavailable() != "" {
		return s.Policy.Status.Excluded
	}
	all := slices.DeleteFunc(slices.Clone(s.Policy.Status.Excluded), func(e fleetv1.ExcludedVersion) bool {
		return e.CatalogUID == c.UID || c.Accepts(e.Version) || e.Blocked && c.Blocks(e.Version)
	})
	for _, v := range c.Spec.Versions {
		if v.Blocked {
			all = append(all, fleetv1.ExcludedVersion{Version: v.Version, CatalogUID: c.UID, Blocked: true})
		}
	}
	for _, v := range c.Status.Versions {
		if v.Withdrawn && !c.Accepts(v.Version) {
			all = append(all, fleetv1.ExcludedVersion{Version: v.Version, CatalogUID: c.UID})
		}
	}
	slices.SortStableFunc(all, func(a, b fleetv1.ExcludedVersion) int { return version.CompareReleases(b.Version, a.Version) })
	return all[:min(len(all), fleetv1.MaxCatalogVersions)]
}

func (h Hub) usesCatalog() bool { return h.Policy != nil && h.Policy.Spec.Target.Catalog() != "" }

// blocked returns why the version of the Rollout is blocked, which halts it, or an empty string if it is not.
func (h Hub) blocked() string {
	if !h.usesCatalog() {
		return ""
	}
	f, own := followedCatalog{h.Policy, h.Catalog}, h.Rollout.Spec.Target.Version
	if why := f.blockedTarget(h.Rollout.Spec.Target); why != "" {
		return why
	}
	if h.Rollout.Spec.Target.Snap() != nil { // Each cluster is compared with the channel, unless it is refreshed by revision.
		return ""
	}
	for _, v := range f.inChannel(minorNumber(own)) {
		if why := f.blocked(v.Version); why != "" {
			return why + ", which the channel now installs"
		}
	}
	return ""
}

// catalogHold returns why the catalog does not offer the version of the Rollout, which pauses it, or nil if it does.
func (h Hub) catalogHold() *policy.Waiting {
	if !h.usesCatalog() {
		return nil
	}
	f, own, name := followedCatalog{h.Policy, h.Catalog}, h.Rollout.Spec.Target.Version, "VersionCatalog "+h.Policy.Spec.Target.Catalog()
	hold := func(reason, why string) *policy.Waiting {
		return &policy.Waiting{Reason: reason, Message: why + "; no further machine starts"}
	}
	switch c := h.Catalog; {
	case f.unavailable() != "":
		return hold(policy.ReasonCatalogUnavailable, name+" "+f.unavailable())
	case c.Accepts(own), h.Policy.Spec.Target.Follow == nil:
		return nil
	case f.withdrawn(own) != "":
		return hold(policy.ReasonVersionWithdrawn, f.withdrawn(own))
	case f.withdrawnRevision(h.Rollout.Spec.Target) != "":
		return hold(policy.ReasonVersionWithdrawn, name+" has withdrawn "+f.withdrawnRevision(h.Rollout.Spec.Target)+" of "+own)
	case aheadOfChannel(c, f.seen(own)):
		return hold(policy.ReasonVersionWithdrawn, "the source of "+name+" has withdrawn "+own+" for some architectures")
	case f.has(own) && f.seen(own).Version != "":
		return nil
	case f.outdated() || c.Status.ObservedGeneration != c.Generation:
		return hold(policy.ReasonCatalogNotRead, name+" has not been read yet")
	case c.Status.Failures > 0:
		return hold(policy.ReasonVersionWithdrawn, name+" does not have "+own+", and its last read has failed")
	}
	return hold(policy.ReasonVersionWithdrawn, name+" does not have "+own)
}
