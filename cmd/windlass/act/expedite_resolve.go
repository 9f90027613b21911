// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// ExpeditePlan is a request that is resolved against the objects of a namespace.
type ExpeditePlan struct {
	// Actions has an entry for each policy that has something to expedite.
	Actions []fleetv1.RolloutActionSpec

	request ExpediteRequest
	now     time.Time
	objects *model.Snapshot
	scopes  []*scope
	// ahead has the requested versions to which clusters of a patch policy can get a minor upgrade.
	ahead []*scope
}

// scope is one requested version in one policy.
type scope struct {
	series model.Series
	// clusters run its minor version, and previous the one below.
	clusters, previous []*fleetv1.WorkloadCluster
	// version has the build that the policy installs. releases are empty if the policy does not have it.
	version  string
	releases []string
	// obstacle is why it cannot be expedited there, and steps remove that.
	obstacle string
	steps    []advice.Step
}

// resolveExpedite looks up the releases in each policy.
func resolveExpedite(r ExpediteRequest, all *model.Snapshot, now time.Time) (*ExpeditePlan, error) {
	for _, name := range r.Policies {
		switch known := model.ByName(all.Policies); {
		case known[name] == nil:
			return nil, fmt.Errorf("--policy: there is no RolloutPolicy %q; available: %s", name, policy.JoinNames(slices.Sorted(maps.Keys(known))))
		case known[name].HasPatchPolicies():
			return nil, fmt.Errorf("--policy: %s is a minor upgrade, which is never expedited; use --policy %s", name, strings.Join(known[name].Spec.PatchedBy, ","))
		}
	}
	result := &ExpeditePlan{request: r, now: now, objects: all}
	for _, p := range slices.SortedFunc(slices.Values(all.Policies), stagingFirst) {
		if releases := result.addScopes(p); len(releases) > 0 {
			result.Actions = append(result.Actions, r.spec(p.Name, releases))
		}
	}
	return result, nil
}

// addScopes returns the releases for the action of a policy.
func (p *ExpeditePlan) addScopes(of *fleetv1.RolloutPolicy) (releases []string) {
	if of.HasPatchPolicies() {
		return nil
	}
	for _, v := range p.request.Versions {
		s := newScope(p.objects.Series(of), v)
		if !p.request.Includes(of) {
			s.obstacle = "--policy omits policy " + of.Name
			s.steps = nil
		}
		if len(s.clusters) > 0 {
			p.scopes = append(p.scopes, s)
			releases = append(releases, s.toExpedite()...)
		}
		// The hub counts a release as named only if no action for the previous minor version is newer, so each such action has both.
		if p.request.Includes(of) && s.isAhead() {
			p.ahead = append(p.ahead, s)
			if s.canBeNamed() {
				releases = append(releases, s.releases[0])
			}
		}
	}
	return releases
}

// isAhead reports whether another policy may take clusters of this one to the minor version of the release, now or later.
func (s *scope) isAhead() bool {
	t := s.series.Policy.Spec.Target
	if t.Follow == nil || t.MinorUpgrade == fleetv1.MinorUpgradeAllow {
		return false
	}
	isLinked := slices.ContainsFunc(s.series.Policies, func(p *fleetv1.RolloutPolicy) bool {
		return slices.Contains(p.Spec.PatchedBy, s.series.Policy.Name) && release.SameMinor(ptr.Deref(p.Spec.Target.Follow, fleetv1.Follow{}).UpTo, s.version)
	})
	return isLinked || len(s.previous) > 0
}

// canBeNamed reports whether a minor upgrade can wait for the release. Its node images may follow later.
func (s *scope) canBeNamed() bool {
	return len(s.releases) > 0 && model.ReleasesOf(s.series.Catalog).Block(s.version) == ""
}

func after(p *fleetv1.RolloutPolicy) string {
	return ptr.Deref(p.Spec.Target.Follow, fleetv1.Follow{}).After
}

func stagingFirst(a, b *fleetv1.RolloutPolicy) int {
	return cmp.Or(cmp.Compare(after(a), after(b)), cmp.Compare(a.Name, b.Name))
}

func newScope(series model.Series, requested string) *scope {
	s := &scope{series: series, version: buildOf(series, requested), clusters: clustersOf(series, requested)}
	s.previous = clustersOf(series, release.MinorName(release.MinorNumber(requested)-1))
	s.releases = series.ReleaseIDs(s.version)
	s.obstacle, s.steps = s.findObstacle()
	return s
}

// clustersOf returns the clusters of a policy that run the minor version of v.
func clustersOf(series model.Series, v string) []*fleetv1.WorkloadCluster {
	return slices.DeleteFunc(series.Selected(), func(wc *fleetv1.WorkloadCluster) bool { return !release.SameMinor(model.OldestKubelet(wc), v) })
}

// buildOf returns the newest build of a version that the clusters of a policy need, such as v1.36.5+rke2r1.
func buildOf(series model.Series, requested string) string {
	t := series.Policy.Spec.Target
	known := append([]string{t.Version}, t.Versions...)
	if t.Follow != nil && series.Catalog != nil {
		for _, v := range series.Catalog.Status.Versions {
			known = append(known, v.Version)
		}
	}
	known = slices.DeleteFunc(known, func(v string) bool { return v != requested && !strings.HasPrefix(v, requested+"+") })
	if i := slices.IndexFunc(known, series.Needs); i >= 0 {
		return known[i]
	}
	// No cluster has that minor version yet, and the catalog may have the builds of several distributions.
	for _, wc := range series.Selected() {
		provider := capi.ProviderOf(ptr.Deref(wc.Status.ControlPlane, fleetv1.OwnerStatus{}).Kind)
		if i := slices.IndexFunc(known, func(v string) bool { return provider.Version(v) == v }); i >= 0 {
			return known[i]
		}
	}
	return cmp.Or(append(known, requested)...)
}

func (s *scope) findObstacle() (string, []advice.Step) {
	p := s.series.Policy
	add := advice.Step{When: "Add it, and expedite again:", Verb: "catalog", Args: []string{"add", p.Spec.Target.Catalog(), s.version}, Namespace: p.Namespace}
	names, missing := s.series.MissingValues(s.version)
	for _, name := range names {
		add.Flags = append(add.Flags, "--value="+name+"=…")
	}
	aboveMax := model.MaxVersions(p, nil).Exceeded(s.version)
	switch blocked := model.ReleasesOf(s.series.Catalog).Block(s.version); {
	case len(s.releases) == 0 && p.Spec.Target.Follow == nil:
		return "policy " + p.Name + " has another fixed version", edit("Set the version, and expedite again:", "rolloutpolicy", p.Name, p.Namespace)
	case len(s.releases) == 0:
		return "VersionCatalog " + p.Spec.Target.Catalog() + " does not have " + s.version, []advice.Step{add}
	case blocked != "":
		return blocked, edit("Remove the block, and expedite again:", "versioncatalog", p.Spec.Target.Catalog(), p.Namespace)
	case aboveMax.Reason != "":
		return aboveMax.Message + ", which expedite does not lift", edit("Raise follow.maxVersions, and expedite again:", "rolloutpolicy", p.Name, p.Namespace)
	case missing.Reason != "":
		return missing.Message, []advice.Step{add}
	case s.raisesMinor():
		return "policy " + p.Name + " installs " + s.version + " as a minor upgrade, which is never expedited", nil
	}
	return "", nil
}

func (s *scope) raisesMinor() bool {
	return s.series.Target(s.version).MinorUpgrade == fleetv1.MinorUpgradeAllow && len(s.previous) > 0
}

func edit(when, kind, name, namespace string) []advice.Step {
	return []advice.Step{{When: when, Tool: advice.Kubectl, Verb: "edit", Args: []string{kind, name}, Namespace: namespace}}
}

// toExpedite returns the current release, and a running rollout's release if the two differ only for the clusters of other policies.
func (s *scope) toExpedite() (releases []string) {
	if s.obstacle != "" {
		return nil
	}
	for _, ro := range s.series.OwnRollouts {
		if t := ro.Spec.Target; ro.Status.EndedAt == nil && !ro.IsRollback() && t.Version == s.version && !s.series.ValuesChanged(t) {
			releases = append(releases, model.ReleaseID(t))
		}
	}
	if s.series.Needs(s.version) {
		releases = append(releases, s.releases[0])
	}
	return releases
}
