// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package minor

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// stage is a policy that follows patches, with the order in which it would take its clusters to the new version.
type stage struct {
	*fleetv1.RolloutPolicy
	target fleetv1.Target
	plan   plan.Plan
	// keepsClusters means that some of them stay on the previous minor version.
	keepsClusters bool
}

// followers returns the policies that follow only patches, after a policy or after none.
func (d *drafter) followers(after string) []*fleetv1.RolloutPolicy {
	all := slices.DeleteFunc(observe.Followers(after, d.objects.Policies), func(p *fleetv1.RolloutPolicy) bool {
		return p.Spec.Target.Follow == nil || p.Spec.Target.MinorUpgrade == fleetv1.MinorUpgradeAllow
	})
	slices.SortFunc(all, func(a, b *fleetv1.RolloutPolicy) int { return cmp.Compare(a.Name, b.Name) })
	return all
}

// stagesFrom returns a policy and all that follow it, without those that have no cluster to upgrade.
func (d *drafter) stagesFrom(first *fleetv1.RolloutPolicy) (stages []*stage, err error) {
	for queue := []*fleetv1.RolloutPolicy{first}; len(queue) > 0; queue = append(queue[1:], d.followers(queue[0].Name)...) {
		s, err := d.stageOf(queue[0])
		if err != nil {
			return nil, fmt.Errorf("RolloutPolicy %s: %w", queue[0].Name, err)
		}
		if s.plan.Minor == 0 {
			continue
		}
		if len(stages) > 0 && !equality.Semantic.DeepEqual(s.target, stages[0].target) {
			d.warn("policies " + stages[0].Name + " and " + s.Name + " have different targets. Check that the draft's suits the clusters of both")
		}
		stages = append(stages, s)
	}
	return stages, nil
}

func (d *drafter) stageOf(p *fleetv1.RolloutPolicy) (s *stage, err error) {
	series, inv := d.namespace.Series(p), d.namespace.Inventory
	s = &stage{RolloutPolicy: p, keepsClusters: slices.ContainsFunc(series.Selected(), d.staysBehind)}
	inv.Clusters = slices.DeleteFunc(series.Selected(), func(wc *fleetv1.WorkloadCluster) bool {
		return d.staysBehind(wc) || release.MinorNumber(observe.OldestKubelet(wc)) >= release.MinorNumber(d.Version)
	})
	if len(inv.Clusters) == 0 {
		return s, nil
	}
	if s.target, err = d.targetOf(series, inv.Clusters[0]); err != nil {
		return nil, err
	}
	spec, target := p.Spec, s.target
	spec.Recovery = fleetv1.RecoveryAutomatic // A cluster that the policy names may stay behind.
	if observe.Target(target).Traits().WritesVersion {
		target.ClusterAPI = &fleetv1.ClusterAPITarget{} // Its images may not be published yet.
	}
	in, err := observe.PlanInput(&spec, target, inv)
	if err != nil {
		return nil, err
	}
	if s.plan, err = plan.Make(in); err != nil { // The canary cannot get the version, so the first other cluster takes its place.
		in.NoCanaries = true
		s.plan, err = plan.Make(in)
	}
	for _, c := range s.plan.Ineligible {
		d.warn("the draft omits " + c.Message)
	}
	return s, err
}

// targetOf returns the target of a policy with the requested version, or else with the newest patch that its catalog does not exclude.
func (d *drafter) targetOf(series observe.Series, example *fleetv1.WorkloadCluster) (fleetv1.Target, error) {
	own, v := series.Policy.Spec.Target, d.Version
	provider := capi.ProviderOf(ptr.Deref(example.Status.ControlPlane, fleetv1.OwnerStatus{}).Kind)
	for _, known := range cmp.Or(series.Catalog, &fleetv1.VersionCatalog{}).Status.Versions {
		fits := version.MinorOf(known.Version) == v || strings.HasPrefix(known.Version, v+"+")
		if fits && provider.Version(known.Version) == known.Version && !known.Withdrawn && observe.ReleasesOf(series.Catalog).Block(known.Version) == "" {
			v = known.Version
			break
		}
	}
	if version.OnlyMinor(v) {
		return own, fmt.Errorf("VersionCatalog %s has no release of %s; name the patch, for example --minor %[2]s.1", own.Catalog(), v)
	}
	t := fleetv1.Target{Version: v, MinorUpgrade: fleetv1.MinorUpgradeAllow, Channel: own.ForVersion(v).Channel, OnMoved: own.OnMoved, ClusterAPI: own.ClusterAPI}
	if len(t.ClusterAPI.ValueNames()) > 0 {
		t.ValuesFrom = own.Catalog()
	}
	return t, nil
}
