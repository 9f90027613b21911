// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// This file asks release.State what the Rollouts of a policy have shown.

// Unverified returns the last versions that status.verified omits because of their checks.
func (s Series) Unverified() []fleetv1.VerifiedVersion {
	return verifiedVersions(s.state().Unverified())
}

// VerifiedForFollowers returns status.verified. It adds the versions of the Rollouts that have succeeded with a cluster, unless checks
// were overridden without countAsVerified, and the releases that each follower may try itself.
func (s Series) VerifiedForFollowers(now time.Time) []fleetv1.VerifiedVersion {
	return verifiedVersions(s.state().VerifiedForFollowers(now))
}

func verifiedVersions(list []release.Verification) (all []fleetv1.VerifiedVersion) {
	for _, v := range list {
		all = append(all, fleetv1.VerifiedVersion{
			Version: v.Version, Values: v.Values, At: metav1.NewTime(v.At), Rollout: v.Rollout, Caveat: fleetv1.BoundTo(fleetv1.MaxText, v.Caveat),
		})
	}
	return all
}

// IsObserved reports whether the clusters of a Rollout are observed after its end: it has verified a release, and a follower with
// automatic recovery has neither that nor a later one.
func (s Snapshot) IsObserved(ro *fleetv1.Rollout, p *fleetv1.RolloutPolicy) bool {
	series := s.Series(p)
	if len(series.Followers) == 0 {
		return false
	}
	c := series.convert()
	return c.state.IsObserved(c.record(ro))
}

// Artifacts returns status.artifacts of the policy.
func (s Series) Artifacts() (all []fleetv1.PolicyArtifact) {
	for _, e := range s.state().Evidence() {
		all = append(all, fleetv1.PolicyArtifact{Artifact: artifactOf(e), Target: e.Target, Version: e.Version, Number: e.Number})
	}
	return all
}

func artifactOf(e release.Entry) fleetv1.Artifact {
	return fleetv1.Artifact{
		Name: e.Artifact, Lookup: e.Lookup, Coverage: string(e.Coverage),
		Evidence: fleetv1.ArtifactEvidence(e.Evidence), Cluster: e.Cluster, Cancelled: e.Cancelled,
	}
}

// inheritedArtifacts returns the evidence with which the Rollout starts, for the artifacts of its ClusterUpgrades.
func (h Hub) inheritedArtifacts(upgrades []*fleetv1.ClusterUpgrade) (all []fleetv1.RolloutArtifact) {
	state := h.OwnSeries().state()
	target := targetID(h.Rollout.Spec.Target)
	known := release.Ledger(policy.Filter(state.Evidence(), func(e release.Entry) bool { return e.Target == target }))
	scopes, names := map[policy.Scope]bool{}, map[string]bool{}
	add := func(entries ...release.Entry) {
		for _, e := range entries {
			if !scopes[e.Scope()] && len(all) < fleetv1.MaxArtifacts {
				scopes[e.Scope()] = true
				names[e.Artifact] = true
				all = append(all, fleetv1.RolloutArtifact{Artifact: artifactOf(e)})
			}
		}
	}
	for _, cu := range upgrades {
		scope := policy.Scope{Artifact: cu.Spec.Artifact, Lookup: cu.Spec.Lookup, Coverage: policy.Coverage(cu.Spec.Coverage)}
		if scopes[scope] {
			continue
		}
		if cu.Spec.Ineligible != nil {
			// What has stopped any scope is kept, unless the plan tries the artifact again. Its clusters come before the ineligible ones.
			if e := known.Find(target, scope.Artifact); e.Stopped() && !names[scope.Artifact] {
				add(e)
			}
			continue
		}
		own := known.FindScope(target, scope)
		add(known.PassesOf(scope.Artifact, scope.Lookup)...)
		if state.Policy.OnlyMinorUpgrade {
			add(release.MinorPolicy{State: state}.InheritedPasses(own)...)
		}
		add(own)
	}
	return all
}

// caveat returns the value of RolloutStatus.Caveat. Once stored, it outlasts edits of the policies.
func (h Hub) caveat(s *release.State, t release.Target) string {
	switch {
	case h.Rollout.Status.Caveat != "", s.Policy.Following == nil:
		return h.Rollout.Status.Caveat
	case h.Rollout.IsRollback() && s.Settings.AfterTimeout > 0: // Its images are no release that staging could verify.
		return ""
	case s.Accepted(t):
		return fmt.Sprintf("the annotation %s starts %s without follow.after and follow.minAge", fleetv1.AcceptUnverifiedAnnotation, t.Version)
	}
	return fleetv1.BoundTo(fleetv1.MaxText, s.Caveat(t))
}

// ExplainsSuspension reports whether only incidents suspend a version, which report their own required actions.
func (s Series) ExplainsSuspension(v string) bool {
	state := s.state()
	return state.ExplainsSuspension(state.Target(v))
}

// HasFailed reports whether a witness has failed an artifact.
func (s Series) HasFailed(artifact string) bool { return !s.state().MayKeep(artifact) }

// Objection returns why a user should not install an artifact in a cluster, such as "is blocked". It is empty if nothing is known.
func (s Series) Objection(artifact, cluster string) string {
	return s.state().Objection(artifact, cluster)
}
