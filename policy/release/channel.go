// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// A snap channel installs whatever it has at the time. Suppose that the canary gets revision 4100 on Tuesday, the channel moves to 4200
// on Thursday, and the last wave has its window on Saturday. Its clusters would install what no canary has run.
//
// A cluster is therefore refreshed by revision where that is possible (WhyByChannel), and otherwise only while the channel still has the
// release of its rollout (Channel). With onMoved: Continue, a rollout that exists accepts any release that is not blocked.

// channelReadValidFor is twice the interval at which a catalog is read during a rollout.
const channelReadValidFor = 10 * time.Minute

// WhyByChannel returns why a target with revisions refreshes a cluster by channel. It is empty if the cluster is refreshed by
// revision. snapd returns a snap without a hold to its channel, and repeats a refresh to the installed revision, so that requires both
// a hold and Nodes that report their revisions.
func WhyByChannel(t Target, w *Workload) string {
	controlPlane := w.controlPlane()
	keepsMinor := func(kubelet string) bool { return SameMinor(kubelet, t.Version) }
	switch {
	case !t.SnapsHeld:
		return "target.snapsHeld is not set"
	case slices.ContainsFunc(w.Groups, func(g NodeGroup) bool { return g.Snap != nil && g.Snap.Unheld }):
		return "a bootstrap configuration does not hold the snap"
	case slices.ContainsFunc(w.Groups, func(g NodeGroup) bool { return g.Snap == nil || !g.Snap.Held }):
		return "a bootstrap configuration could not be read"
	case controlPlane.Snap == nil || !controlPlane.Snap.NodesRead:
		return "no revisions were read from the Nodes, which requires workload access and a recent snap"
	case t.Version != "" && !policy.Every(withoutUnreported(controlPlane.Kubelets), keepsMinor):
		return "the minor version changes"
	case t.Version != "" && t.Plan.MinorUpgrade && version.LaterMinor(t.Version, OldestKubelet(w.Groups)):
		return "the minor version of its workers changes"
	}
	return ""
}

func (t Target) refreshesByRevision(w *Workload) bool {
	return t.Revisions != nil && WhyByChannel(t, w) == ""
}

// Channel compares the target of a rollout with what its channel installs now.
type Channel struct {
	// KnownUntil is when the last read of the snap store becomes too old to show what the channel installs. Zero means never.
	KnownUntil time.Time

	target Target
	// offers start with the newest version. There are none unless the policy follows a catalog with such a channel.
	offers []channelOffer
}

type channelOffer struct {
	version   string
	revisions Revisions
	// qualified means that it is the version of the target, or has qualified with that for other architectures.
	qualified bool
	// blocked means that the catalog blocks its version or one of its revisions, or that it is above follow.maxVersions.
	blocked bool
}

// Channel compares the release of a rollout with what its snap channel offers now. Without a followed catalog, it reports no move.
func (s *State) Channel(r *Record) Channel {
	c, catalog := Channel{target: r.Target}, &s.Catalog
	if !s.follows() {
		return c
	}
	chosenAt := firstCreatedAt(s.Rollouts, r)
	for _, v := range s.inChannel(MinorNumber(r.Version)) {
		if v.Withdrawn {
			continue
		}
		var current RevisionSet
		if history := catalog.revisions(v.Version); len(history) > 0 {
			current = history[len(history)-1]
		}
		allowed := s.Settings.MaxVersions.allow(v.Version)
		beside := allowed && catalog.seen(r.Version).Offered && !s.Settings.FollowsRevisions && !v.FirstSeen.After(chosenAt)
		c.offers = append(c.offers, channelOffer{
			version: v.Version, revisions: current.Revisions, qualified: beside || version.Same(v.Version, r.Version),
			blocked: !allowed || catalog.Block(v.Version, current.Pairs...) != "",
		})
	}
	if c.binds() && catalog.FromStore && !catalog.ReadAt.IsZero() && !catalog.accepts(r.Version) {
		c.KnownUntil = catalog.ReadAt.Add(channelReadValidFor)
	}
	return c
}

// hasMovedTo reports whether a version in the channel keeps the rollout waiting with ChannelMoved, until the next release supersedes it.
// A version that has qualified with the target, for another architecture, does not.
func (c Channel) hasMovedTo(v string) bool {
	return slices.ContainsFunc(c.offers, func(o channelOffer) bool { return o.version == v && !o.qualified })
}

// binds reports whether a rollout may start machines only while the channel has its release.
func (c Channel) binds() bool {
	if !c.target.Plan.OnMovedHalt {
		return slices.ContainsFunc(c.offers, func(o channelOffer) bool { return o.blocked })
	}
	return len(c.offers) > 0
}

// Moved describes the other release that the channel would install in a cluster now. It is empty if there is none, or if the rollout
// accepts any. architectures is called only if it matters.
func (c Channel) Moved(architectures func() []string) string {
	if !c.binds() {
		return ""
	}
	return c.otherRelease(architectures())
}

// otherRelease describes the other release that the channel would install on some architectures; empty if there is none.
func (c Channel) otherRelease(architectures []string) string {
	if len(architectures) == 0 {
		architectures = []string{Unreported}
	}
	for _, architecture := range architectures {
		for _, offer := range c.offersFor(architecture) {
			switch has, want := offer.revisions[architecture], c.target.Revisions[architecture]; {
			case !offer.qualified:
				return fmt.Sprintf("channel %s now has %s instead of %s", c.target.Channel, offer.version, c.target.Version)
			case has != "" && want != "" && has != want:
				return fmt.Sprintf("channel %s now has revision %s instead of %s for %s", c.target.Channel, has, want, architecture)
			}
		}
	}
	return ""
}

// offersFor returns the offer for an architecture, or all if that is not known.
func (c Channel) offersFor(architecture string) []channelOffer {
	if i := slices.IndexFunc(c.offers, func(o channelOffer) bool { return o.revisions[architecture] != "" }); i >= 0 {
		return c.offers[i : i+1]
	}
	return c.offers
}

func (c Channel) hasMovedFor(w *Workload) bool {
	return c.otherRelease(withoutUnreported(w.Architectures)) != ""
}

// canStillInstall reports whether a release can get a rollout: a cluster of its step is refreshed by revision, or the channel has it
// for all of them.
func (s *State) canStillInstall(t Target, in plan.Input) bool {
	if !s.Settings.FollowsRevisions {
		return true
	}
	channel := s.Channel(s.newRecord(t))
	moved := func(c plan.Candidate) bool { return channel.hasMovedFor(s.Fleet.Workload(c.ID)) }
	return s.anyByRevision(t, in) || !slices.ContainsFunc(in.Candidates, moved)
}

func (s *State) anyByRevision(t Target, in plan.Input) bool {
	return slices.ContainsFunc(in.Candidates, func(c plan.Candidate) bool { return t.refreshesByRevision(s.Fleet.Workload(c.ID)) })
}

// omitMoved removes the clusters that can no longer get the release of a rollout, so that they neither delay others nor count as
// behind. The first plan of a rollout by channel keeps them, and reports why they wait.
func (s *State) omitMoved(in *plan.Input, r *Record) {
	channel := s.Channel(r)
	if len(channel.offers) == 0 {
		return
	}
	if r.Planned || r.Behind || s.anyByRevision(r.Target, *in) {
		in.Candidates = slices.DeleteFunc(in.Candidates, func(c plan.Candidate) bool {
			w := s.Fleet.Workload(c.ID)
			return channel.hasMovedFor(w) && !r.Target.refreshesByRevision(w)
		})
	}
}

// firstCreatedAt returns when the first rollout of a version was created. A restart or a catch-up qualifies nothing.
func firstCreatedAt(rollouts []*Record, r *Record) time.Time {
	first := r.CreatedAt
	for _, other := range rollouts {
		if other.Version == r.Version {
			first = policy.Earlier(first, other.CreatedAt)
		}
	}
	return first
}
