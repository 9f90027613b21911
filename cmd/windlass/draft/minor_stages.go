// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// A user has already ordered the fleet for patches: staging, and then production, each with its canaries, waves and checks. The draft of a
// minor upgrade keeps that order in a single policy. This file finds those patch policies, and gives each cluster to one of them.
// minor_waves.go joins their waves.

// fleet is a policy that follows patches, and all that follow it. With several stages, the first is staging, and the others are production.
type fleet struct {
	stages []*minorStage
	// releases are the versions that the draft can install, the newest first.
	releases []string
	// omitted has the paths of the clusters that stay behind although no --except matches them.
	omitted []string
}

// minorStage is a policy that follows patches, with the order in which it would take its clusters to the new version.
type minorStage struct {
	*fleetv1.RolloutPolicy
	// clusters need the upgrade. So do those in staying, but --except matches them.
	clusters, staying []*fleetv1.WorkloadCluster
	plan              plan.Plan
	// onlyHosts means that each cluster of the policy runs Cluster API or the hub. Such a stage goes last, but is not production.
	onlyHosts bool
}

// active returns the stages that have a cluster to upgrade.
func (f *fleet) active() []*minorStage {
	return slices.DeleteFunc(slices.Clone(f.stages), func(s *minorStage) bool { return s.plan.Minor+s.plan.Patch == 0 })
}

// main returns the first stage, and the later ones that have more than hosts.
func (f *fleet) main() []*minorStage {
	return slices.DeleteFunc(slices.Clone(f.stages), func(s *minorStage) bool { return s.onlyHosts && s != f.stages[0] })
}

func (f *fleet) isStaging(s *minorStage) bool { return len(f.main()) > 1 && s == f.stages[0] }

// production returns the stage whose settings the draft has.
func (f *fleet) production() *minorStage {
	main := f.main()
	for _, s := range slices.Backward(main[1:]) {
		if len(s.clusters) > 0 {
			return s
		}
	}
	first := slices.IndexFunc(f.stages, func(s *minorStage) bool { return len(s.clusters) > 0 })
	if first >= 0 && f.stages[first].onlyHosts { // The other clusters are upgraded already.
		return f.stages[first]
	}
	return main[len(main)-1]
}

// followers returns the policies that follow only patches, after a policy or after none.
func (d *drafter) followers(after string) []*fleetv1.RolloutPolicy {
	all := slices.DeleteFunc(model.Followers(after, d.objects.Policies), func(p *fleetv1.RolloutPolicy) bool {
		return p.Spec.Target.Follow == nil || p.Spec.Target.MinorUpgrade == fleetv1.MinorUpgradeAllow
	})
	slices.SortFunc(all, func(a, b *fleetv1.RolloutPolicy) int { return cmp.Compare(a.Name, b.Name) })
	return all
}

func (d *drafter) fleetFrom(first *fleetv1.RolloutPolicy) (*fleet, error) {
	f := &fleet{}
	for queue := []*fleetv1.RolloutPolicy{first}; len(queue) > 0; queue = append(queue[1:], d.followers(queue[0].Name)...) {
		f.stages = append(f.stages, &minorStage{RolloutPolicy: queue[0]})
	}
	d.assignClusters(f)
	d.warnOfStaying(f)
	production := f.production()
	for _, s := range f.stages {
		if len(s.clusters) == 0 {
			continue
		}
		if f.releases = d.releasesFor(production, s.clusters[0]); len(f.releases) == 0 {
			return nil, fmt.Errorf("RolloutPolicy %s: VersionCatalog %s has no release of %s; publish one, or name the patch, "+
				"for example --minor %[3]s.1", production.Name, production.Spec.Target.Catalog(), d.Version)
		}
		if err := d.planStage(s, f.releases[0]); err != nil {
			return nil, fmt.Errorf("RolloutPolicy %s: %w", s.Name, err)
		}
		if !equality.Semantic.DeepEqual(s.fixedTarget(f.releases[0]), production.fixedTarget(f.releases[0])) {
			d.warn("policies " + s.Name + " and " + production.Name + " have different targets. Check that the draft's suits the clusters of both")
		}
	}
	return f, nil
}

// assignClusters gives each cluster that needs the upgrade to the last stage that selects it, as the hub does.
func (d *drafter) assignClusters(f *fleet) {
	assigned, minor := map[string]bool{}, release.MinorNumber(d.Version)
	hosts := model.NewHosts(model.ByName(d.namespace.ManagementClusters))
	for _, s := range slices.Backward(f.stages) {
		series := d.namespace.Series(s.RolloutPolicy)
		selected := series.Selected()
		s.onlyHosts = len(selected) > 0 && !slices.ContainsFunc(selected, func(wc *fleetv1.WorkloadCluster) bool { return hosts.Role(wc) == "" })
		withoutCalendar := series.WithoutCalendar()
		for _, wc := range selected {
			switch next := d.nextMinor(wc); {
			case assigned[wc.Name], next > minor:
			case d.staysBehind(wc):
				s.staying = append(s.staying, wc)
			case next < minor:
				d.farBehind = append(d.farBehind, wc)
			case d.isFixed() && slices.Contains(withoutCalendar, wc): // A calendar of another stage could give it a window.
				d.warn("the draft omits " + wc.Path() + ": " + model.WhyNoCalendar(s.RolloutPolicy, d.objects.Calendars))
			default:
				s.clusters = append(s.clusters, wc)
			}
			assigned[wc.Name] = true
		}
	}
}

// nextMinor returns the number of the minor version to which a cluster has to be upgraded next.
func (d *drafter) nextMinor(wc *fleetv1.WorkloadCluster) int {
	switch started, current := d.unfinished[wc.Name].Version, model.StepMinor(wc); {
	case started != "":
		return release.MinorNumber(started)
	case current == "": // The planner reports what is unknown.
		return release.MinorNumber(d.Version)
	default:
		return release.MinorNumber(current) + 1
	}
}

// planStage orders the clusters of a stage as for a patch.
func (d *drafter) planStage(s *minorStage, v string) error {
	for _, wc := range s.clusters {
		started := d.unfinished[wc.Name]
		if started.Version != "" {
			d.warn("policy " + started.Policy + " has not finished the upgrade of " + wc.Path() + " to " + started.Version + ". The draft continues it")
		}
		if !d.isFixed() && started.Version != "" && version.Newer(started.Version, v) { // That release is blocked now, and a later one will follow.
			v = started.Version
		}
	}
	spec, target, inv := s.Spec, s.fixedTarget(v), d.namespace
	inv.WorkloadClusters = s.clusters
	spec.Recovery = fleetv1.RecoveryAutomatic // A cluster that the policy names may stay behind.
	if model.Target(target).Traits().WritesVersion {
		target.ClusterAPI = &fleetv1.ClusterAPITarget{} // Its images may not be published yet.
	}
	in, err := model.PlanInput(&spec, target, inv)
	if err != nil {
		return err
	}
	for i := range in.Candidates {
		in.Candidates[i].AtTarget = false // An unfinished cluster may lack only its checks.
	}
	if s.plan, err = plan.Make(in); err != nil { // The canary cannot get the version, so the first other cluster takes its place.
		in.NoCanaries = true
		in.AbsentCanaries = nil
		s.plan, err = plan.Make(in)
	}
	for _, c := range s.plan.Ineligible {
		d.warn("the draft omits " + c.Message)
	}
	return err
}

// fixedTarget returns the target of a stage for a minor upgrade to one version.
func (s *minorStage) fixedTarget(v string) fleetv1.Target {
	own := s.Spec.Target
	t := fleetv1.Target{Version: v, MinorUpgrade: fleetv1.MinorUpgradeAllow, Channel: own.ForVersion(v).Channel, OnMoved: own.OnMoved, ClusterAPI: own.ClusterAPI}
	if len(t.ClusterAPI.ValueNames()) > 0 {
		t.ValuesFrom = own.Catalog()
	}
	return t
}
