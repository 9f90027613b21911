// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// This file asks release.State about the releases of a policy.

// Target returns the target of a new Rollout of a version, with the current values of the catalog.
func (s Series) Target(v string) fleetv1.Target {
	return objectOf(s.state().Target(v))
}

// Needs reports whether an eligible cluster of the policy lacks a version or its current values.
func (s Series) Needs(v string) bool {
	return s.state().Needs(v)
}

// MissingValues returns the names of the values that a version lacks for the clusters of the policy, and the resulting wait.
func (s Series) MissingValues(v string) ([]string, policy.Waiting) {
	return s.state().MissingValues(v)
}

// ValuesChanged reports whether the catalog now gives a cluster of the policy other values than the target of a Rollout does. Entries for
// other clusters do not count, so that they start no cancelled rollout again.
func (s Series) ValuesChanged(last fleetv1.Target) bool {
	c := s.convert()
	return c.state.ValuesChanged(c.target(last))
}

// ValuesRecalled reports whether the catalog has replaced the values of a Rollout, and does not retain them.
func (s Series) ValuesRecalled(last fleetv1.Target) bool {
	c := s.convert()
	return c.state.ValuesRecalled(c.target(last))
}

// WhyWithheld returns why the catalog in valuesFrom keeps a version from starting. The reason is empty if it does not.
func (s Series) WhyWithheld(v string) policy.Waiting {
	return s.state().WhyWithheld(v)
}

// RestartTarget returns the target with which a Rollout is restarted, or else why it is not. A restart neither installs replaced values nor lets new
// ones skip minAge and after. It adopts changes for other clusters, which is how a user accepts those for the policies that follow this one.
func (s Series) RestartTarget(last fleetv1.Target) (target fleetv1.Target, whyNot string) {
	c := s.convert()
	next, allowed := c.state.RestartTarget(c.target(last))
	if !allowed {
		return last, ValuesReplaced(s.Policy, last.Version)
	}
	return objectOf(next), ""
}

// ValuesReplaced returns the message that refuses the restart of a Rollout with outdated values.
func ValuesReplaced(p *fleetv1.RolloutPolicy, v string) string {
	if p.HasPatchPolicies() {
		return fmt.Sprintf("VersionCatalog %s no longer has these values of %s: restart once the current ones have reached minAge, and staging has tried them where it can",
			p.Spec.Target.Catalog(), v)
	}
	return fmt.Sprintf("VersionCatalog %s no longer has these values of %s: a rollout of the current ones starts automatically", p.Spec.Target.Catalog(), v)
}

// Selected returns the clusters of the policy. An invalid one has none.
func (s Series) Selected() []*fleetv1.WorkloadCluster {
	match, err := newMatcher(&s.Policy.Spec, s.Policies)
	if err != nil {
		return nil
	}
	return match.selected(s)
}

// KnownSince returns since when the catalog has a version with its current values.
func (s Series) KnownSince(v string, now time.Time) time.Time {
	return s.state().KnownSince(v, now)
}

// WithdrawnRevision returns a withdrawn revision of a target as NAME=VALUE. It is empty if there is none, or if the whole version is
// withdrawn.
func (s Series) WithdrawnRevision(t fleetv1.Target) string {
	return new(policyCatalog(s.Policy, s.Catalog)).WithdrawnRevision(plainTarget(t))
}

// ReleaseTimes returns when the catalog got each release that the policy could give a cluster within the minor version of v, the
// oldest first. New values are a release only if they change what that cluster installs.
func (s Series) ReleaseTimes(wc *fleetv1.WorkloadCluster, v string, now time.Time) []time.Time {
	c := s.convert()
	return c.state.ReleaseTimes(c.Workload(wc.Name), v, now)
}

// NextNumber returns the number of the next Rollout of the policy.
func (s Series) NextNumber() int64 { return s.state().NextNumber() }

// ArtifactProgress is how far an artifact has come in one policy.
type ArtifactProgress struct {
	Artifact string `json:"artifact"`
	Version  string `json:"version"`
	// Published is zero if the catalog no longer has it.
	Published time.Time `json:"published,omitzero"`
	// State is Untested, OnTrial, Passed, Failed, Suspended, Cancelled or Blocked. Message explains a suspension.
	State   string `json:"state"`
	Message string `json:"message,omitempty"`
	// TriedIn is the path of the cluster that went first, or that has caused the suspension.
	TriedIn string `json:"triedIn,omitempty"`
	// Clusters is how many clusters the artifact is for, and Installed how many of them run it.
	Clusters  int `json:"clusters"`
	Installed int `json:"installed"`
}

// Progress returns the artifacts that the clusters of the policy run or lack. It omits untested ones that a newer version has overtaken.
func (s Series) Progress(now time.Time) (all []ArtifactProgress) {
	for _, p := range s.state().Progress(now) {
		all = append(all, ArtifactProgress(p))
	}
	return all
}
