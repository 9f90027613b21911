// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package minor

import (
	"cmp"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// selection returns what the selectors of the stages have in common, if that selects exactly the clusters of the waves. Otherwise it
// names them.
func (d *drafter) selection(p *fleetv1.RolloutPolicy, stages []*stage, waves []*wave) fleetv1.ClusterSelection {
	byName := fleetv1.ClusterSelection{ContinuouslyApplied: p.Spec.Clusters.ContinuouslyApplied}
	for _, w := range waves {
		byName.Names = append(byName.Names, w.Names...)
	}
	slices.Sort(byName.Names)
	candidate := p.DeepCopy()
	common := &candidate.Spec.Clusters
	common.Names = nil
	common.Selector = commonSelector(stages)
	if common.Selector == nil && common.ManagementClusterSelector == nil {
		common.All = new(true)
	}
	var selected []string
	for _, wc := range d.namespace.Series(candidate).Selected() {
		selected = append(selected, wc.Path())
	}
	if slices.Sort(selected); slices.Equal(selected, byName.Names) {
		return *common
	}
	return byName
}

// commonSelector returns nil if the stages have no requirement in common.
func commonSelector(stages []*stage) *metav1.LabelSelector {
	common := cmp.Or(stages[0].Spec.Clusters.Selector.DeepCopy(), &metav1.LabelSelector{})
	for _, s := range stages[1:] {
		own := cmp.Or(s.Spec.Clusters.Selector, &metav1.LabelSelector{})
		maps.DeleteFunc(common.MatchLabels, func(key, value string) bool { return own.MatchLabels[key] != value })
		common.MatchExpressions = slices.DeleteFunc(common.MatchExpressions, func(r metav1.LabelSelectorRequirement) bool {
			return !slices.ContainsFunc(own.MatchExpressions, func(other metav1.LabelSelectorRequirement) bool { return equality.Semantic.DeepEqual(r, other) })
		})
	}
	if len(common.MatchLabels)+len(common.MatchExpressions) == 0 {
		return nil
	}
	return common
}

// setWindows gives each cluster the windows that it has for patches. The calendars that a policy names apply to all its clusters, so
// if those of the stages differ, it returns copies that select the clusters of their stage.
func (d *drafter) setWindows(p *fleetv1.RolloutPolicy, stages []*stage) (copies []*fleetv1.MaintenanceCalendar) {
	spec := &p.Spec
	differ := slices.ContainsFunc(stages, func(s *stage) bool { return !slices.Equal(s.Spec.Calendars, spec.Calendars) })
	if i := slices.IndexFunc(stages, d.lacksCopies); differ && i >= 0 {
		d.warn("all clusters get the windows of policy " + stages[len(stages)-1].Name + ", because no calendar can select those of policy " + stages[i].Name)
		return nil
	}
	var byCluster []string
	hasOpenStage := false
	for _, s := range stages {
		own := slices.Clone(s.Spec.CalendarsByCluster)
		if differ {
			for _, c := range d.copiesFor(p, s) {
				own = append(own, c.Name)
				copies = append(copies, c)
			}
			spec.Calendars = nil
		}
		byCluster = append(byCluster, own...)
		hasOpenStage = hasOpenStage || len(own) == 0
	}
	spec.CalendarsByCluster = slices.Compact(slices.Sorted(slices.Values(byCluster)))
	if hasOpenStage { // The calendars still apply through their selectors.
		spec.CalendarsByCluster = nil
	}
	if len(spec.Calendars)+len(spec.CalendarsByCluster) == 0 {
		spec.AnyTime = new(true)
	}
	return copies
}

func (d *drafter) lacksCopies(s *stage) bool {
	selectsByLabel := s.Spec.Clusters.Selector != nil && s.Spec.Clusters.ManagementClusterSelector == nil
	return slices.ContainsFunc(s.Spec.Calendars, func(name string) bool { return !selectsByLabel || observe.ByName(d.objects.Calendars)[name] == nil })
}

func (d *drafter) copiesFor(p *fleetv1.RolloutPolicy, s *stage) (copies []*fleetv1.MaintenanceCalendar) {
	for _, name := range s.Spec.Calendars {
		c := &fleetv1.MaintenanceCalendar{
			ObjectMeta: metav1.ObjectMeta{Namespace: p.Namespace, Name: p.Name + "-" + s.Name + "-" + name}, Spec: observe.ByName(d.objects.Calendars)[name].Spec,
		}
		c.Spec.ClusterSelector = s.Spec.Clusters.Selector
		copies = append(copies, c)
		d.warn("calendar " + c.Name + " is a copy of " + name + ", and also applies to patches. Delete it together with the policy")
	}
	return copies
}
