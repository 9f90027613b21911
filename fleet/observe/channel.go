// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// A snap channel installs whatever it has at the time. A cluster is therefore either refreshed by revision, or only while the
// channel has the release that qualified. With onMoved: Continue, a rollout that exists accepts any release that is not blocked.

// channelReadValidFor is twice the interval at which a catalog is read during a rollout.
const channelReadValidFor = 10 * time.Minute

// WhyByChannel returns why the target of a policy or of a Rollout refreshes a cluster by channel. It is empty if the cluster is
// refreshed by revision. snapd returns a snap without a hold to its channel, and repeats a refresh to the installed revision, so
// that requires both a hold and Nodes that report their revisions.
func WhyByChannel(t fleetv1.Target, wc *fleetv1.WorkloadCluster) string {
	cp := value(wc.Status.ControlPlane)
	hasHold := func(holds ...fleetv1.SnapHold) bool {
		return slices.ContainsFunc(OwnersOf(wc, policy.ControlPlaneFirst), func(o fleetv1.OwnerStatus) bool { return slices.Contains(holds, value(o.Snap).Hold) })
	}
	keepsMinor := func(kubelet string) bool { return kubelet == unknown || minorNumber(kubelet) == minorNumber(t.Version) }
	switch {
	case t.Follow != nil && !t.Follow.Revisions:
		return "target.follow.revisions is not set"
	case t.Follow == nil && t.Snap() == nil:
		return "the release has no revisions"
	case !t.SnapsHeld:
		return "target.snapsHeld is not set"
	case hasHold(fleetv1.SnapNotHeld):
		return "a bootstrap configuration does not hold the snap"
	case hasHold(fleetv1.SnapHoldUnknown, ""):
		return "a bootstrap configuration could not be read"
	case !value(cp.Snap).NodesRead:
		return "no revisions were read from the Nodes, which requires workload access and a recent snap"
	case t.Version != "" && !all(cp.ByKubelet, keepsMinor):
		return "the minor version changes"
	}
	return ""
}

// snapTarget returns ClusterUpgradeSpec.Snap. It has all architectures, since a node group may get its first machine later.
func snapTarget(t fleetv1.Target, wc *fleetv1.WorkloadCluster) *fleetv1.SnapTarget {
	snap := t.Snap()
	if snap != nil {
		snap.ByRevision = WhyByChannel(t, wc) == ""
	}
	return snap
}

// channel compares the target of a Rollout with what its channel installs now.
type channel struct {
	target fleetv1.Target
	// offers start with the newest version. There are none unless the policy follows a catalog with such a channel.
	offers []channelOffer
}

type channelOffer struct {
	version   string
	revisions *fleetv1.SnapTarget
	// qualified means that it is the version of the target, or has qualified with that for other architectures.
	qualified bool
	// blocked means that the catalog blocks its version or one of its revisions.
	blocked bool
}

func (h Hub) channel() channel {
	c := channel{target: h.Rollout.Spec.Target}
	if h.Policy == nil || h.Policy.Spec.Target.Follow == nil || h.Catalog == nil {
		return c
	}
	f, own, chosenAt := followedCatalog{h.Policy, h.Catalog}, c.target.Version, h.Rollout.CreationTimestamp.Time
	for _, ro := range h.Rollouts { // A restart or a catch-up qualifies nothing.
		if ro.Spec.Policy.UID == h.Policy.UID && ro.Spec.Target.Version == own {
			chosenAt = policy.Earlier(chosenAt, ro.CreationTimestamp.Time)
		}
	}
	for _, v := range f.inChannel(minorNumber(own)) {
		if v.Withdrawn {
			continue
		}
		beside := f.seen(own).Offered && !followsRevisions(h.Policy) && !v.FirstSeen.After(chosenAt)
		c.offers = append(c.offers, channelOffer{
			version: v.Version, revisions: currentRevisions(h.Catalog, v.Version), qualified: version.Same(v.Version, own) || beside,
			blocked: f.blockedTarget(fleetv1.Target{Version: v.Version, Values: h.Catalog.RevisionsOf(v.Version)}) != "",
		})
	}
	return c
}

// binds reports whether a rollout may start machines only while the channel has its release.
func (c channel) binds() bool {
	if c.target.OnMoved == fleetv1.OnMovedContinue {
		return slices.ContainsFunc(c.offers, func(o channelOffer) bool { return o.blocked })
	}
	return len(c.offers) > 0
}

// moved describes the other release that the channel would install in a cluster; empty if there is none.
func (c channel) moved(wc *fleetv1.WorkloadCluster) string {
	if len(c.offers) == 0 {
		return ""
	}
	architectures := snapArchitecturesOf(wc)
	if len(architectures) == 0 {
		architectures = []string{unknown}
	}
	for _, architecture := range architectures {
		for _, offer := range c.offersFor(architecture) {
			has, want := offer.revisions.RevisionFor(architecture), c.target.Snap().RevisionFor(architecture)
			switch name := value(c.target.Channel); {
			case !offer.qualified:
				return fmt.Sprintf("channel %s now has %s instead of %s", name, offer.version, c.target.Version)
			case has != "" && want != "" && has != want:
				return fmt.Sprintf("channel %s now has revision %s instead of %s for %s", name, has, want, architecture)
			}
		}
	}
	return ""
}

// offersFor returns the offer for an architecture, or all if that is not known.
func (c channel) offersFor(architecture string) []channelOffer {
	if i := slices.IndexFunc(c.offers, func(o channelOffer) bool { return o.revisions.RevisionFor(architecture) != "" }); i >= 0 {
		return c.offers[i : i+1]
	}
	return c.offers
}

// reaches reports whether a new upgrade of a cluster would install the target.
func (c channel) reaches(wc *fleetv1.WorkloadCluster) bool {
	return c.moved(wc) == "" || WhyByChannel(c.target, wc) == ""
}

// channelKnownUntil returns policy.Fleet.ChannelKnownUntil.
func (h Hub) channelKnownUntil() time.Time {
	if !h.channel().binds() {
		return time.Time{}
	}
	c := h.Catalog
	if c.Spec.Source != fleetv1.SourceSnap || c.Status.ReadAt == nil || c.Accepts(h.Rollout.Spec.Target.Version) {
		return time.Time{}
	}
	return c.Status.ReadAt.Add(channelReadValidFor)
}

// isInstallable reports whether a release can still get a rollout: a cluster of its step is refreshed by revision, or the channel
// has it for all of them.
func (s Series) isInstallable(t fleetv1.Target, in plan.Input) bool {
	if !followsRevisions(s.Policy) {
		return true
	}
	c, clusters := s.hub(&fleetv1.Rollout{Spec: fleetv1.RolloutSpec{Target: t}}).channel(), ByName(s.Inventory.Clusters)
	moved := func(candidate plan.Candidate) bool { return c.moved(clusters[candidate.ID]) != "" }
	return anyByRevision(t, in, clusters) || !slices.ContainsFunc(in.Candidates, moved)
}

func anyByRevision(t fleetv1.Target, in plan.Input, clusters map[string]*fleetv1.WorkloadCluster) bool {
	return slices.ContainsFunc(in.Candidates, func(c plan.Candidate) bool { return WhyByChannel(t, clusters[c.ID]) == "" })
}

// omitMoved removes the clusters that can no longer get the release of the Rollout, so that they neither delay others nor count
// as behind. The first plan of a rollout by channel keeps them, and reports why they wait.
func (h Hub) omitMoved(in *plan.Input, inv Inventory) {
	c := h.channel()
	if len(c.offers) == 0 {
		return
	}
	clusters := ByName(inv.Clusters)
	if h.Rollout.Status.Plan != nil || h.Rollout.Spec.Behind || anyByRevision(c.target, *in, clusters) {
		in.Candidates = slices.DeleteFunc(in.Candidates, func(candidate plan.Candidate) bool { return !c.reaches(clusters[candidate.ID]) })
	}
}
