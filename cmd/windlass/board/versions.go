// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"maps"
	"net/http"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// Limits of the versions page.
const (
	maxMinors   = 24
	maxPatches  = 16
	maxReleases = 60
)

// versions is the page that compares the fleet with the catalogs.
type versions struct {
	Shares   truncatedList[share]
	Minors   truncatedList[minor]
	Releases truncatedList[releaseRow]
	Policies []nextVersion
	Pager    pager
	Catalogs truncatedList[catalog]
	Unread   unread
}

// minor is the clusters of one minor version that are compared with the same releases.
type minor struct {
	Name, Namespace string
	// Catalog is empty if Newest is the target of a rollout.
	Catalog, Newest string
	EndOfLife       time.Time
	// Near includes Past.
	Near, Past bool
	Clusters   int
	Patches    truncatedList[*patch]
}

// patch is the clusters with one version. The newest release is listed even without any.
type patch struct {
	model.FleetVersion
	Class, Link string
	// OldImages counts its clusters with an old node image, and Behind those with a patch lag. That includes a release that has
	// failed, unlike PatchesBehind.
	OldImages, Behind int
}

// nextVersion is the next step of a policy. A policy with several versions has one for each minor version.
type nextVersion struct {
	fleetv1.PolicyStep
	Namespace, Policy, Image, NextImage string
}

func (n nextVersion) isNone() bool { return n.Next == "" && n.Reason != policy.ReasonStepCancelled }

// catalog is the state of a VersionCatalog.
type catalog struct {
	Name, Source, Newest string
	// Problem is nil unless its source could not be read, or it is stale.
	Problem *metav1.Condition
}

func (b *board) versionsPage(r *http.Request, s *hubView) (string, any, error) {
	f := s.fleet()
	page := versions{Shares: first(sharesOf(f.clusters, f.byVersion(), nil), maxLegend), Minors: first(s.minors(), maxMinors)}
	page.Unread.add(s.Err(model.KindCatalog))
	page.Catalogs = convert(first(slices.SortedFunc(slices.Values(s.Catalogs), byName), pageSize/2), func(c *fleetv1.VersionCatalog) catalog {
		row := catalog{Name: s.Qualify(c.Namespace, c.Name), Source: cmp.Or(string(c.Spec.Source), "spec.versions")}
		if len(c.Status.Versions) > 0 {
			row.Newest = c.Status.Versions[0].Version
		}
		if since := model.StaleSince(c, b.Now()); !since.IsZero() {
			row.Problem = &metav1.Condition{LastTransitionTime: metav1.NewTime(since), Message: "it has no source, and has had no new release"}
		}
		if ready := meta.FindStatusCondition(c.Status.Conditions, fleetv1.ReadyCondition); ready != nil && ready.Status != metav1.ConditionTrue {
			row.Problem = ready
		}
		return row
	})
	recorded := s.WhatIf(s.Snapshot)
	if s.simulated == nil {
		page.Unread.add(load.Into(r.Context(), s.hub, &recorded.Snapshot, model.KindRecord))
	}
	page.Releases = first(releaseRows(recorded, b.Now()), maxReleases)
	var err error
	page.Policies, page.Pager, err = paged(r, s.nextVersions(), pageSize)
	return "Versions", page, err
}

// releaseRow is an artifact in one policy.
type releaseRow struct {
	show.ReleaseProgress
	Values, Tone string
	// Verified means that the policy has verified the version for its followers. Only a way has it.
	Verified bool
}

// releaseTones has the class of each state that is not neutral.
var releaseTones = map[string]string{"OnTrial": "busy", "Passed": "good", "Suspended": "warn", "Cancelled": "warn", "Failed": "bad", "Blocked": "bad"}

func releaseRows(state *hubstate.State, now time.Time) (all []releaseRow) {
	for _, p := range show.WithoutSuperseded(state, show.ListReleases(state, "", now)) {
		row := releaseRow{ReleaseProgress: p, Tone: releaseTones[p.State]}
		_, row.Values = release.SplitArtifact(p.Artifact)
		all = append(all, row)
	}
	return all
}

// minors returns the minor versions of the fleet, the newest first.
func (s *hubView) minors() (all []minor) {
	type key struct{ namespace, minor, catalog string }
	groups, seen, byVersion := map[key][]*patch{}, map[*model.FleetVersion]*patch{}, s.fleet().byVersion()
	for _, c := range s.fleet().clusters {
		v := c.Release.Compared
		if seen[v] == nil {
			seen[v] = &patch{FleetVersion: *v, Class: byVersion(c).Class, Link: link("/clusters", nil, "version", v.Version)}
			k := key{v.Namespace, cmp.Or(version.MinorOf(v.Version), v.Version), v.Catalog}
			groups[k] = append(groups[k], seen[v])
		}
		if c.Image.Old {
			seen[v].OldImages++
		}
		if c.Release.IsBehind() {
			seen[v].Behind++
		}
	}
	for _, k := range slices.SortedFunc(maps.Keys(groups), func(a, b key) int {
		return cmp.Or(newestFirst(a.minor+".0", b.minor+".0"), cmp.Compare(a.namespace, b.namespace),
			policy.CompareBools(a.catalog == "", b.catalog == ""), cmp.Compare(a.catalog, b.catalog))
	}) {
		patches := groups[k]
		m := minor{Name: k.minor, Catalog: k.catalog, Newest: commonNewest(patches)}
		for _, p := range patches {
			m.Clusters += len(p.Clusters)
			m.EndOfLife = policy.Earlier(m.EndOfLife, p.EndOfLife)
		}
		if s.Namespace == "" {
			m.Namespace = k.namespace
		}
		m.Near = s.isNear(m.EndOfLife)
		m.Past = m.Near && m.EndOfLife.Before(s.status.Time)
		if m.Newest != "" && !slices.ContainsFunc(patches, func(p *patch) bool { return p.Version == m.Newest }) {
			patches = append(patches, &patch{Version: m.Newest, Newest: m.Newest})
		}
		slices.SortFunc(patches, func(a, b *patch) int { return newestFirst(a.Version, b.Version) })
		m.Patches = first(patches, maxPatches)
		all = append(all, m)
	}
	return all
}

// commonNewest returns the oldest release with which a cluster is compared. A canary that runs a suspended release has a newer one.
func commonNewest(patches []*patch) (newest string) {
	for _, p := range patches {
		if p.Newest == "" {
			continue
		}
		if newest == "" || version.Newer(newest, p.Newest) {
			newest = p.Newest
		}
	}
	return newest
}

// nextVersions has a row for each step of a policy with several versions, and one for any other policy.
func (s *hubView) nextVersions() (all []nextVersion) {
	for _, p := range s.report.Policies {
		steps := p.Steps
		if len(steps) == 0 {
			steps = []fleetv1.PolicyStep{s.onlyStep(p)}
		}
		for _, step := range steps {
			next := nextVersion{PolicyStep: show.WithEarliestStart(step), Namespace: p.Namespace, Policy: p.Name}
			next.NextImage = s.imageOf(s.Policy(p.Namespace, p.Name), step.Next)
			if ro := s.Rollout(p.Namespace, step.Rollout); ro != nil {
				next.Phase = ro.Status.Phase
				next.Image = findings.ImageLabel(ro.Spec.Target)
			}
			all = append(all, next)
		}
	}
	return all
}

// onlyStep describes a policy without steps like one with them.
func (s *hubView) onlyStep(p show.Policy) fleetv1.PolicyStep {
	step := fleetv1.PolicyStep{Rollout: p.Rollout}
	if ro := s.Rollout(p.Namespace, p.Rollout); ro != nil {
		step.Minor, step.Version = version.MinorOf(ro.Spec.Target.Version), ro.Spec.Target.Version
		step.Message = "the policy has a fixed target"
	}
	if p.Why != nil {
		step.Message = p.Why.Message
	}
	return step
}

// imageOf returns the node image with which a policy would install a version; empty if it has none.
func (s *hubView) imageOf(p *fleetv1.RolloutPolicy, v string) string {
	if p == nil || v == "" {
		return ""
	}
	published := s.Snapshot // The image is that of the release, whichever clusters have got it or failed with it.
	published.WorkloadClusters, published.Rollouts, published.ClusterUpgrades = nil, nil, nil
	series := published.Series(p)
	if series.Catalog == nil {
		return ""
	}
	newest, _ := series.Outlook().Newest(v)
	return findings.ImageLabel(newest)
}
