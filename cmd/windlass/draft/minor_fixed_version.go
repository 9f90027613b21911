// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// With --minor v1.36.5, the draft has that version, and so it cannot have patchedBy. It needs clusters and windows of its own, which must
// not exceed those of the patch policies.

// maxSelectedNames is the limit of clusters.names.
const maxSelectedNames = 500

// fixVersion completes such a policy, and returns the calendars that it needs.
func (d *drafter) fixVersion(p *fleetv1.RolloutPolicy, f *fleet, waves []*wave) ([]*fleetv1.MaintenanceCalendar, error) {
	d.warn("the draft has the fixed version " + d.Version + ". It does not follow newer releases, new clusters or changed windows, and it can install " +
		"a blocked release or remove an expedited fix. With --minor " + version.MinorOf(d.Version) + ", the hub handles all of that")
	for _, s := range f.active() { // Only a policy with patchedBy keeps that limit.
		if above := model.MaxVersions(s.RolloutPolicy, nil).Exceeded(f.releases[0]); above.Reason != "" {
			return nil, errors.New(above.Message)
		}
	}
	p.Spec.Target = f.production().fixedTarget(f.releases[0])
	if err := d.selectClusters(&p.Spec.Clusters, f.active(), waves); err != nil {
		return nil, err
	}
	return d.setWindows(p, f.active())
}

// selectClusters names the clusters of the waves. If they are too many, it unites the selectors of the stages.
func (d *drafter) selectClusters(clusters *fleetv1.ClusterSelection, stages []*minorStage, waves []*wave) error {
	var names []string
	for _, w := range waves {
		names = append(names, w.Names...)
	}
	if slices.Sort(names); len(names) <= maxSelectedNames {
		clusters.Names = names
		clusters.Except = nil
		return nil
	}
	tooMany := fmt.Errorf("a policy can name %d clusters, and no selector matches exactly these %d", maxSelectedNames, len(names))
	first := stages[0].Spec.Clusters
	united := requirementsOf(first.Selector)
	for _, s := range stages {
		own, isExact := s.Spec.Clusters, false
		united, isExact = unite(united, requirementsOf(own.Selector))
		if !isExact || len(own.Names) > 0 || own.Except != nil || !equality.Semantic.DeepEqual(own.ManagementClusterSelector, first.ManagementClusterSelector) {
			return tooMany
		}
	}
	clusters.ManagementClusterSelector = first.ManagementClusterSelector
	if len(united) > 0 {
		clusters.Selector = &metav1.LabelSelector{MatchExpressions: united}
	} else if clusters.ManagementClusterSelector == nil { // Together, the stages select every cluster.
		clusters.All = new(true)
	}
	if !slices.Equal(pathsOf(d.namespace.Series(&fleetv1.RolloutPolicy{Spec: fleetv1.RolloutPolicySpec{Target: stages[0].Spec.Target, Clusters: *clusters}}).Selected()), names) {
		return tooMany
	}
	return nil
}

type requirements = []metav1.LabelSelectorRequirement

func requirementsOf(s *metav1.LabelSelector) (all requirements) {
	if s == nil {
		return nil
	}
	for _, key := range slices.Sorted(maps.Keys(s.MatchLabels)) {
		all = append(all, metav1.LabelSelectorRequirement{Key: key, Operator: metav1.LabelSelectorOpIn, Values: []string{s.MatchLabels[key]}})
	}
	return append(all, s.MatchExpressions...)
}

// unite returns the selector that matches what either of two does. That exists if they differ only in the values of one label.
func unite(a, b requirements) (united requirements, exists bool) {
	onlyA, onlyB := without(a, b), without(b, a)
	united = without(a, onlyA)
	switch {
	case len(onlyA) == 0, len(onlyB) == 0:
		return united, true
	case len(onlyA)+len(onlyB) > 2, onlyA[0].Key != onlyB[0].Key, onlyA[0].Operator != metav1.LabelSelectorOpIn:
		return nil, false
	case onlyB[0].Operator == metav1.LabelSelectorOpIn:
		onlyA[0].Values = distinct(slices.Concat(onlyA[0].Values, onlyB[0].Values))
		return append(united, onlyA[0]), true
	}
	return united, onlyB[0].Operator == metav1.LabelSelectorOpNotIn && slices.Equal(distinct(onlyA[0].Values), distinct(onlyB[0].Values))
}

func without(all, some requirements) requirements {
	return slices.DeleteFunc(slices.Clone(all), func(r metav1.LabelSelectorRequirement) bool {
		return slices.ContainsFunc(some, func(other metav1.LabelSelectorRequirement) bool { return equality.Semantic.DeepEqual(r, other) })
	})
}

// setWindows gives each cluster at most the windows that it has for patches. The common calendars of a policy apply to all its
// clusters, so if those of the stages differ, it returns copies that select the clusters of their stage. Regional ones are never copied.
func (d *drafter) setWindows(p *fleetv1.RolloutPolicy, stages []*minorStage) (copies []*fleetv1.MaintenanceCalendar, err error) {
	for _, s := range stages { // Regional calendars keep their meaning in calendarsByCluster, where those of the stages can be united.
		s.RolloutPolicy = s.DeepCopy()
		common, regional := s.Spec.CalendarsOf(nil, d.objects.Calendars)
		s.Spec.Calendars = common
		s.Spec.CalendarsByCluster = append(s.Spec.CalendarsByCluster, regional...)
	}
	limited := slices.DeleteFunc(slices.Clone(stages), (*minorStage).isOpen)
	if len(limited) == 0 {
		limited = stages
	}
	spec, last := &p.Spec, limited[len(limited)-1]
	spec.AnyTime = last.Spec.AnyTime
	spec.Calendars = last.Spec.Calendars
	spec.CalendarsByCluster = nil
	differ := slices.ContainsFunc(limited, func(s *minorStage) bool { return !slices.Equal(distinct(s.Spec.Calendars), distinct(spec.Calendars)) })
	for _, s := range limited {
		spec.CalendarsByCluster = append(spec.CalendarsByCluster, s.Spec.CalendarsByCluster...)
		if !differ {
			continue
		}
		if d.lacksCopies(s) {
			return nil, fmt.Errorf("the policies have different windows, and no calendar can select the clusters of policy %s", s.Name)
		}
		spec.Calendars = nil
		for _, c := range d.copiesFor(p, s) {
			spec.CalendarsByCluster = append(spec.CalendarsByCluster, c.Name)
			copies = append(copies, c)
		}
	}
	spec.CalendarsByCluster = distinct(spec.CalendarsByCluster)
	withCopies := d.namespace
	withCopies.Calendars = slices.Concat(d.objects.Calendars, copies)
	if uncovered := withCopies.Series(p).WithoutCalendar(); len(uncovered) > 0 {
		return nil, fmt.Errorf("the policies have different windows, and no calendar selects %s", policy.JoinNames(pathsOf(uncovered)))
	}
	if len(limited) < len(stages) && len(spec.Calendars) > 0 {
		d.warn("all clusters get the windows of policy " + last.Name + ", also those that are patched at any time")
	}
	return copies, nil
}

func (s *minorStage) isOpen() bool { return s.Spec.AnyTime != nil }

func (d *drafter) lacksCopies(s *minorStage) bool {
	selectsByLabel := s.Spec.Clusters.Selector != nil && s.Spec.Clusters.ManagementClusterSelector == nil
	return slices.ContainsFunc(s.Spec.Calendars, func(name string) bool { return !selectsByLabel || model.ByName(d.objects.Calendars)[name] == nil })
}

func (d *drafter) copiesFor(p *fleetv1.RolloutPolicy, s *minorStage) (copies []*fleetv1.MaintenanceCalendar) {
	for _, name := range s.Spec.Calendars {
		c := &fleetv1.MaintenanceCalendar{
			Namespace: p.Namespace, Name: p.Name + "-" + s.Name + "-" + name, Spec: model.ByName(d.objects.Calendars)[name].Spec,
		}
		c.Spec.ClusterSelector = s.Spec.Clusters.Selector
		copies = append(copies, c)
		d.warn("calendar " + c.Name + " is a copy of " + name + ", and also applies to patches. Delete it together with the policy")
	}
	return copies
}
