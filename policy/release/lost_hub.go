// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// The hub is lost while its canary is broken with ami-b. The new hub has the same policy and catalog, and would roll ami-b out as a new
// release. With automatic recovery, this file makes a release that has failed wait for a user. If the policy has rollbacks and the broken
// cluster still has that release in its specs, a rollout for such clusters alone resumes the upgrade, so that it can end in a rollback.
//
// A restored hub or a renamed policy has no Rollouts, and knows earlier upgrades only from what they have left in their clusters. A
// cluster owner can edit that, so it counts only until the policy has changed the cluster, and stops other clusters only before the first
// rollout of their minor version.

// Leftover is a cluster that a lost hub has left broken.
type Leftover struct {
	// Cluster is a path.
	Cluster string
	// Failures are recorded on the Cluster. KeepsFailed means that its specs still have one of their artifacts.
	Failures    []Failure
	KeepsFailed bool
}

// LeftBroken returns the clusters of the policy that a lost hub has left unhealthy, or with a failed artifact.
func (s *State) LeftBroken() (all []Leftover) {
	for _, w := range s.Fleet.Selected() {
		if s.isLeftBroken(w) {
			all = append(all, Leftover{Cluster: w.Path, Failures: s.inherited(w), KeepsFailed: slices.ContainsFunc(s.inherited(w), w.keeps)})
		}
	}
	return all
}

func (s *State) isLeftBroken(w *Workload) bool {
	if w == nil || !s.WasLeftUnfinished(w) {
		return false
	}
	return w.Health == policy.Unhealthy || slices.ContainsFunc(s.inherited(w), w.keeps)
}

// WasLeftUnfinished reports whether a cluster shows an upgrade that is incomplete or has failed, and that the hub does not know.
func (s *State) WasLeftUnfinished(w *Workload) bool {
	showsUpgrade := w.Interrupted || len(s.inherited(w)) > 0
	return showsUpgrade && s.Policy.Recovers && s.timeline(w.ID).lastBy((*Upgrade).changedAt) == nil
}

// inherited returns the failures of a cluster that are older than the policy, and that no user has dismissed.
func (s *State) inherited(w *Workload) []Failure {
	if len(w.Failures) == 0 || !s.Policy.Recovers || s.timeline(w.ID).lastInstalled() != nil {
		return nil
	}
	created := s.Settings.CreatedAt
	return slices.DeleteFunc(slices.Clone(w.Failures), func(f Failure) bool {
		isOwn := !created.IsZero() && f.BrokeAt.After(created)
		return isOwn || slices.Contains(s.Settings.Dismissals, f.Dismissal())
	})
}

// keeps reports whether the specs of a cluster still have the version and the images of a failure. In place, its kubelets show that.
func (w *Workload) keeps(f Failure) bool {
	images := w.Images()
	isInstalled := func(pair string) bool {
		return slices.ContainsFunc(images, func(image Image) bool { return hasValue(image.Value, pair) })
	}
	hasVersion := w.hasVersion(f.version()) || slices.Contains(w.controlPlane().Kubelets, f.version())
	return hasVersion && policy.Every(f.Pairs(), isInstalled)
}

// hasValue reports whether an image is the value of NAME=VALUE, possibly after a prefix that the policy adds.
func hasValue(image, pair string) bool {
	_, value, _ := strings.Cut(pair, "=")
	return value != "" && strings.HasSuffix(image, value)
}

// Runs reports whether any machine of a cluster has the kubelet of a version.
func (w *Workload) Runs(v string) bool {
	return v != "" && slices.ContainsFunc(w.Groups, func(g NodeGroup) bool {
		return slices.ContainsFunc(g.Kubelets, func(kubelet string) bool { return version.Same(kubelet, v) })
	})
}

// MayReturnTo reports whether a cluster has a version in its spec, and may be rolled back to some images: none is blocked, or has
// failed there.
func (s *State) MayReturnTo(w *Workload, v string, images []string) bool {
	hasAny := func(pair string) bool {
		return slices.ContainsFunc(images, func(image string) bool { return hasValue(image, pair) })
	}
	hasFailed := func(f Failure) bool { return len(f.Pairs()) > 0 && policy.Every(f.Pairs(), hasAny) }
	blocks := func(l Listed) bool { return l.Version == v && slices.ContainsFunc(l.BlockedValues, hasAny) }
	return w.hasVersion(v) && !slices.ContainsFunc(w.Failures, hasFailed) && !slices.ContainsFunc(s.Catalog.Listed, blocks)
}

// InheritedFailures returns the failures on Clusters for which a version waits with policy.ReasonReleaseFailed.
func (s *State) InheritedFailures(v string) []Failure {
	current := s.Target(v)
	for _, e := range slices.Insert(s.retained(current), 0, Edition{Target: current}) {
		if all := s.inheritedWith(e.Target); len(all) > 0 && s.Block(e.Target) == "" {
			return all
		}
	}
	return nil
}

// inheritedWith returns the inherited failures of the artifacts that a target would install in the same clusters.
func (s *State) inheritedWith(t Target) (all []Failure) {
	for _, w := range s.Fleet.Selected() {
		all = append(all, policy.Filter(s.inherited(w), func(f Failure) bool { return f.Artifact == t.artifact(w) })...)
	}
	slices.SortFunc(all, func(a, b Failure) int { return strings.Compare(a.Cluster, b.Cluster) })
	return all
}

// clustersToResume returns the sorted paths of the broken clusters that already have a target in their specs. Continuing there installs
// nothing new, and ends in a rollback if it fails.
func (s *State) clustersToResume(t Target) (paths []string) {
	if !s.Settings.RollsBack {
		return nil
	}
	for _, w := range s.Fleet.Selected() {
		if s.isLeftBroken(w) && w.CanResume(t) {
			paths = append(paths, w.Path)
		}
	}
	return policy.Distinct(paths)
}

// isFirst reports whether the policy has no other rollout of a minor version. r may be nil.
func (s *State) isFirst(minor int, r *Record) bool {
	return !slices.ContainsFunc(s.Rollouts, func(other *Record) bool {
		isOwn := r != nil && other.UID == r.UID
		return !isOwn && (s.Policy.OneVersion || MinorNumber(other.Version) == minor)
	})
}

// inheritedOffer returns Step.Inherited. It includes the releases that would follow the next one, because they would then no longer wait.
func (s *State) inheritedOffer(step *Step, now time.Time) Offer {
	hasPast := func(w *Workload) bool { return len(s.inherited(w)) > 0 || s.WasLeftUnfinished(w) }
	if !s.Policy.Recovers || !s.isFirst(step.Minor, nil) || !slices.ContainsFunc(s.Fleet.Selected(), hasPast) {
		return Offer{}
	}
	if !s.follows() {
		return s.namedOfferAfterLoss(step)
	}
	next, waiting := s.Policy.Following.Choose(step.Releases, step.Last.Version, now)
	last := slices.IndexFunc(step.Releases, func(r plan.Release) bool { return r.Version == next.Version && r.Retained == next.Retained })
	for i, r := range step.Releases[:last+1] {
		isPassedOver := s.Policy.OnlyMinorUpgrade && r.Suspended.Reason != ""
		if r.Blocked || r.Missing != "" || isPassedOver {
			continue
		}
		if offer := s.offerAfterLoss(s.targetOf(&r), r.Retained, i == last && waiting.Reason == ""); offer.Version != "" {
			return offer
		}
	}
	return Offer{}
}

// namedOfferAfterLoss applies what a lost hub has left in the clusters to a version that the policy names. A deleted rollout still cancels
// that version.
func (s *State) namedOfferAfterLoss(step *Step) Offer {
	hadRollout := step.Last.Name != "" && !step.Last.NewValues
	if hadRollout || !step.Named.qualifies() {
		return Offer{}
	}
	return s.offerAfterLoss(s.Target(step.Named.Version), "", true)
}

// offerAfterLoss offers a release for the clusters that a lost hub has left broken with it, or else makes it wait if it has failed before.
// The offer is empty otherwise. A release that starts now, and has not failed, reaches broken clusters in its own rollout.
func (s *State) offerAfterLoss(t Target, retained string, starts bool) Offer {
	offer, failures := Offer{Version: t.Version, Retained: retained}, s.inheritedWith(t)
	switch {
	case starts && len(failures) == 0:
		return Offer{}
	case len(s.clustersToResume(t)) > 0:
		return offer
	case len(failures) == 0:
		return Offer{}
	}
	offer.Waiting = refusal(policy.ReasonReleaseFailed, "%s, and starts only if a user accepts it", failures[0].Summary())
	return offer
}

// Summary describes a failure that the hub knows only from its cluster.
func (f Failure) Summary() string {
	return fmt.Sprintf("%s has failed in %s at %s, before this policy was created", f.Artifact, f.Cluster, f.BrokeAt.UTC().Format(time.RFC3339))
}

func mayResume(s *step) bool { return s.Inherited.qualifies() }

func resume(s *step) result {
	return proposing(Proposal{Action: Resume, Version: s.offer.Version, Retained: s.offer.Retained})
}

// omitInherited limits a rollout that resumes upgrades to their clusters, since its release may not have qualified. Any other omits the
// clusters in which its artifact has failed. The first one omits all clusters of that artifact: it may be older than the inventory.
func (s *State) omitInherited(in *plan.Input, r *Record) {
	if !s.Policy.Recovers || r.Restart {
		return
	}
	first, failures := s.isFirst(MinorNumber(r.Version), r), s.inheritedWith(r.Target)
	stepWaits := first && r.draft
	if !r.Resumes && (len(failures) == 0 || stepWaits) {
		return
	}
	stops := func(f Failure, c *plan.Candidate) bool {
		hasArtifact := first && f.Artifact == r.Target.artifact(s.Fleet.Workload(c.ID))
		return hasArtifact || f.Cluster == c.Path
	}
	for i := range in.Candidates {
		c := &in.Candidates[i]
		failed := slices.IndexFunc(failures, func(f Failure) bool { return stops(f, c) })
		switch {
		case r.Resumes && slices.Contains(r.First, c.Path):
			c.Unchecked = true
		case c.AtTarget:
		case r.Resumes:
			c.Refusal = refusal(policy.ReasonFailedBefore, "this rollout only resumes the upgrade of %s; if that succeeds, a restart includes the others",
				policy.JoinNames(r.First))
		case failed >= 0:
			c.Refusal = refusal(policy.ReasonFailedBefore, "%s; publish a correction, or restart the rollout to try it again", failures[failed].Summary())
		}
	}
}

// awaitsUser reports whether a policy that gets releases before this one may be waiting with policy.ReasonReleaseFailed.
func (s *State) awaitsUser(stage *Stage, t Target) bool {
	if slices.ContainsFunc(stage.Rollouts, func(r *Record) bool { return SameMinor(r.Version, t.Version) }) {
		return false
	}
	return slices.ContainsFunc(s.Fleet.Workloads(), func(w *Workload) bool {
		return slices.ContainsFunc(s.inherited(w), func(f Failure) bool { return t.has(f.Artifact) })
	})
}
