// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// Target is a release as a policy or a rollout installs it.
type Target struct {
	Version string
	// Fingerprint identifies its values together with the clusters that get them. It has an entry for each name, separated by commas.
	Fingerprint string
	// Pairs are its values as NAME=VALUE.
	Pairs []string
	// Plan is the target for the planner, without its values.
	Plan plan.Target

	// Channel or Revision is the source of its snap, if it has one.
	Channel, Revision string
	// Revisions is nil unless its values are snap revisions.
	Revisions Revisions
	// RevisionsByDefault means that its policy does not write follow.revisions.
	RevisionsByDefault bool
	SnapsHeld          bool

	Resolver Resolver
}

// Resolver applies a Target to the selectors of its values, and to the fields of clusters. That is costly.
type Resolver interface {
	// ID returns Entry.Target.
	ID() string
	// Selectors identifies the names of the values and their selectors. Targets with the same lack values for the same clusters.
	Selectors() string
	// Current returns the target with the values that the catalog has now, and History with those that it has had, the oldest first.
	Current() Target
	History() []Edition
	// WithoutImages returns a target that changes only the version.
	WithoutImages() Target

	// Input converts clusters for the planner. AtTarget of a candidate means only that it has the values.
	Input(clusters []*Workload) (plan.Input, error)
	// Artifact names what a cluster installs. declared means that it gets that through Git.
	Artifact(w *Workload, declared bool) string
	// Complete reports whether each value that a cluster needs exists, and Installed whether its specs have them.
	Complete(w *Workload) bool
	Installed(w *Workload) bool
	// Changes identifies all that the target sets in a cluster.
	Changes(w *Workload) string
}

// Edition is a version with the values that it had during one period.
type Edition struct {
	Target Target
	// ReplacedAt is zero for the current values.
	Since, ReplacedAt time.Time
}

// Name identifies the version together with its values, so that accepting it accepts no later ones.
func (t Target) Name() string { return strings.TrimSuffix(t.Version+"@"+t.Fingerprint, "@") }

// CoveredBy reports whether a Fingerprint includes all values of the target.
func (t Target) CoveredBy(fingerprint string) bool {
	others := strings.Split(fingerprint, ",")
	return policy.Every(t.fingerprints(), func(own string) bool { return slices.Contains(others, own) })
}

func (t Target) fingerprints() []string {
	if t.Fingerprint == "" {
		return nil
	}
	return strings.Split(t.Fingerprint, ",")
}

func (t Target) hasValues() bool { return len(t.Pairs) > 0 }

func (t Target) installsSnap() bool { return t.Plan.Traits().InstallsSnap }

func (t Target) writesVersion() bool { return t.Plan.Traits().WritesVersion }

func (t Target) artifact(w *Workload) string { return t.Resolver.Artifact(w, w.Declared) }

// has reports whether an artifact belongs to the release.
func (t Target) has(artifact string) bool { return Contains(t.Version, t.Pairs, artifact) }
