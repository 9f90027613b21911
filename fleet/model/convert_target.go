// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"strings"
	"sync"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// resolver implements release.Resolver for the target of a Rollout.
type resolver struct {
	converter *converter
	target    fleetv1.Target

	id      func() string
	namer   func() func(wc *fleetv1.WorkloadCluster, declared bool) string
	history func() []release.Edition
}

// target converts the target of a Rollout of the policy.
func (c *converter) target(t fleetv1.Target) release.Target {
	r := &resolver{converter: c, target: t}
	r.id = sync.OnceValue(func() string { return targetID(t) })
	r.namer = sync.OnceValue(func() func(*fleetv1.WorkloadCluster, bool) string { return artifactNamer(t) })
	r.history = sync.OnceValue(func() []release.Edition { return c.editions(t) })
	converted := plainTarget(t)
	converted.Resolver = r
	converted.RevisionsByDefault = value(c.series.Policy.Spec.Target.Follow).Revisions == nil
	return converted
}

// plainTarget converts a target without its Resolver.
func plainTarget(t fleetv1.Target) release.Target {
	return release.Target{
		Version: t.Version, Fingerprint: Fingerprint(t), Pairs: pairs(t.Values), Plan: Target(t),
		Channel: value(t.Channel), Revision: value(t.Revision), Revisions: revisionsOf(t.Snap()), SnapsHeld: t.SnapsHeld,
	}
}

// objectOf is the inverse of converter.target.
func objectOf(t release.Target) fleetv1.Target {
	return t.Resolver.(*resolver).target //nolint:forcetypeassert // The rules only pass on the targets that they were given.
}

// pairs returns values as NAME=VALUE.
func pairs(values []fleetv1.ReleaseValue) (all []string) {
	for _, v := range values {
		all = append(all, v.Pair())
	}
	return all
}

func revisionsOf(snap *fleetv1.SnapTarget) release.Revisions {
	if snap == nil {
		return nil
	}
	all := make(release.Revisions, len(snap.Revisions))
	for _, r := range snap.Revisions {
		all[r.Architecture] = r.Revision
	}
	return all
}

// withCurrentValues returns a target with the current values or revisions of its version.
func (c *converter) withCurrentValues(t fleetv1.Target) fleetv1.Target {
	if catalog := c.series.Catalog; catalog != nil && c.state.Settings.FollowsRevisions {
		return withRevisions(t, catalog.RevisionsOf(t.Version))
	}
	return withValues(t, c.series.Catalog)
}

func withRevisions(t fleetv1.Target, revisions []fleetv1.ReleaseValue) fleetv1.Target {
	t = t.WithValues(nil)
	t.Values = revisions
	return t
}

func (c *converter) editions(t fleetv1.Target) (all []release.Edition) {
	if c.series.Catalog == nil {
		return nil
	}
	history, with := stored.ValueHistory, fleetv1.Target.WithValues
	if c.state.Settings.FollowsRevisions {
		history, with = stored.RevisionHistory, withRevisions
	}
	for _, p := range history(c.series.Catalog, t.Version) {
		all = append(all, release.Edition{Target: c.target(with(t, p.ReleaseValues())), Since: p.Since.Time, ReplacedAt: fleetv1.Instant(p.ReplacedAt)})
	}
	return all
}

func (r *resolver) ID() string { return r.id() }

func (r *resolver) Selectors() string {
	var all []string
	for _, v := range r.target.Values {
		all = append(all, v.Name+" "+v.Clusters.String())
	}
	return strings.Join(all, "\n")
}

func (r *resolver) Current() release.Target {
	return r.converter.target(r.converter.withCurrentValues(r.target))
}

func (r *resolver) History() []release.Edition { return r.history() }

func (r *resolver) WithoutImages() release.Target {
	t := r.target
	t.ClusterAPI = &fleetv1.ClusterAPITarget{}
	return r.converter.target(t)
}

func (r *resolver) Input(clusters []*release.Workload) (plan.Input, error) {
	return r.converter.planInput(r.target, clusters)
}

func (r *resolver) Artifact(w *release.Workload, declared bool) string {
	return r.namer()(r.converter.cluster(w), declared)
}

func (r *resolver) Complete(w *release.Workload) bool {
	_, missing := targetFor(r.target, r.converter.cluster(w), w.Declared)
	return len(missing) == 0
}

func (r *resolver) Installed(w *release.Workload) bool {
	return HasImages(r.target, r.converter.cluster(w), w.Declared)
}

func (r *resolver) Changes(w *release.Workload) string {
	filled, _ := targetFor(r.target, r.converter.cluster(w), w.Declared)
	return plan.ContentHash(fleetv1.Target{ClusterAPI: filled.ClusterAPI, Values: filled.Values})
}

// artifactNamer returns a function that names what a cluster installs from the target of a Rollout. Only the values that the
// cluster uses count: one with a ClusterClass is no evidence for a machine template.
func artifactNamer(t fleetv1.Target) func(wc *fleetv1.WorkloadCluster, declared bool) string {
	if snap := t.Snap(); snap != nil {
		return func(wc *fleetv1.WorkloadCluster, _ bool) string {
			own, _ := revisionsFor(snap, wc)
			return release.Artifact(t.Version, own)
		}
	}
	all := t.ClusterAPI.ValueNames()
	replacement := value(t.ClusterAPI)
	withClass := (&fleetv1.ClusterAPITarget{ClusterClass: replacement.ClusterClass, Variables: replacement.Variables}).ValueNames()
	withoutClass := (&fleetv1.ClusterAPITarget{Templates: replacement.Templates}).ValueNames()
	return func(wc *fleetv1.WorkloadCluster, declared bool) string {
		used := withoutClass
		switch {
		case wc == nil, len(all) == 0:
			return t.Version
		case declared && len(replacement.Images) > 0:
			own := replacement
			own.Images = usedImages(t.ClusterAPI, wc)
			used = own.ValueNames()
		case declared:
			used = all
		case wc.Status.ClusterClass != "":
			used = withClass
		case len(replacement.Images) > 0:
			used = (&fleetv1.ClusterAPITarget{Images: usedImages(t.ClusterAPI, wc)}).ValueNames()
		}
		values := make(map[string]string, len(used))
		for _, name := range used {
			if v, found := fleetv1.ValueFor(t.Values, name, wc.Labels); found {
				values[name] = v
			}
		}
		return release.Artifact(t.Version, values)
	}
}

// targetID returns the hash under which the ledger keeps the evidence of a target. It ignores the values, and the fields that do not
// change what a cluster installs.
func targetID(t fleetv1.Target) string {
	t.MinorUpgrade = ""
	t.OnMoved = ""
	t.SnapsHeld = false
	return plan.ContentHash(t.WithValues(nil))[:32]
}
