// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// matcher decides which clusters a policy selects. Names are looked up in maps, so that a long list of names stays
// fast.
type matcher struct {
	all, omitsApplied bool
	names             map[string]bool
	clusters, members labels.Selector
	canaryNames       map[string]bool
	canaries          labels.Selector
	// namedWaves are the indexes of the waves that name a cluster, ascending. perWave are the selectors of the waves;
	// nil where there is none.
	namedWaves    map[string][]int
	perWave       []labels.Selector
	exceptNames   map[string]bool
	except        []labels.Selector
	patchPolicies []patchPolicy
}

// newMatcher needs the policies of the namespace only for patchedBy.
func newMatcher(spec *fleetv1.RolloutPolicySpec, policies []*fleetv1.RolloutPolicy) (*matcher, error) {
	m := &matcher{
		all: spec.Clusters.All != nil && *spec.Clusters.All, names: set(spec.Clusters.Names),
		canaryNames: set(spec.Canaries.Names), namedWaves: map[string][]int{},
	}
	m.omitsApplied = spec.OmitsContinuouslyApplied()
	var err error
	if m.clusters, err = selectorOf("spec.clusters.selector", spec.Clusters.Selector, m.all); err != nil {
		return nil, err
	}
	m.members, err = selectorOf("spec.clusters.managementClusterSelector", spec.Clusters.ManagementClusterSelector, m.all)
	if err != nil {
		return nil, err
	}
	if m.canaries, err = selectorOf("spec.canaries.selector", spec.Canaries.Selector, false); err != nil {
		return nil, err
	}
	for i := range spec.Waves {
		s, err := selectorOf(fmt.Sprintf("spec.waves[%d].selector", i), spec.Waves[i].Selector, false)
		if err != nil {
			return nil, err
		}
		m.perWave = append(m.perWave, s)
		for name := range set(spec.Waves[i].Names) {
			m.namedWaves[name] = append(m.namedWaves[name], i)
		}
	}
	if m.patchPolicies, err = patchPoliciesOf(spec, policies); err != nil {
		return nil, err
	}
	if err := m.addExceptions(value(spec.Clusters.Except)); err != nil {
		return nil, err
	}
	return m, nil
}

func (m *matcher) addExceptions(except fleetv1.ClusterExceptions) error {
	m.exceptNames = set(except.Names)
	for i := range except.Selectors {
		s, err := selectorOf(fmt.Sprintf("spec.clusters.except.selectors[%d]", i), &except.Selectors[i], false)
		if err != nil {
			return err
		}
		m.except = append(m.except, s)
	}
	return nil
}

// excludes reports whether a cluster is an exception, or belongs to no policy of patchedBy.
func (m *matcher) excludes(wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster) bool {
	isNamed := len(m.exceptNames) > 0 && m.exceptNames[wc.Path()]
	isUnpatched := len(m.patchPolicies) > 0 && m.stageOf(wc, mc) == nil
	return isNamed || isUnpatched || slices.ContainsFunc(m.except, func(s labels.Selector) bool { return s.Matches(labels.Set(wc.Labels)) })
}

// selectorOf parses a label selector, and returns nil if there is none. An empty selector would match every cluster, so
// it is an error unless all is set (invariant "No implicit widening").
func selectorOf(field string, s *metav1.LabelSelector, all bool) (labels.Selector, error) {
	if s == nil {
		return nil, nil
	}
	if len(s.MatchLabels)+len(s.MatchExpressions) == 0 && !all {
		return nil, fmt.Errorf("%s: {} must not be empty, for example matchLabels: {tier: prod}", field)
	}
	selector, err := metav1.LabelSelectorAsSelector(s)
	if err != nil {
		return nil, fmt.Errorf("%s: %w; write, for example, matchLabels: {tier: prod}", field, err)
	}
	return selector, nil
}

// matching returns the clusters that the names or selectors of the policy match.
func (m *matcher) matching(s Series) (clusters []*fleetv1.WorkloadCluster) {
	for _, wc := range s.WorkloadClusters {
		if mc := s.Members[wc.Spec.ManagementCluster]; mc != nil && m.selects(wc, mc) {
			clusters = append(clusters, wc)
		}
	}
	return clusters
}

// selects reports whether the policy selects a cluster: by name, by all, by its selectors or by patchedBy. Without any of them it
// selects nothing (invariant "No implicit widening").
func (m *matcher) selects(wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster) bool {
	switch {
	case m.excludes(wc, mc):
		return false
	case m.all, len(m.names) > 0 && m.names[wc.Path()]:
		return true
	case m.clusters == nil && m.members == nil:
		return len(m.patchPolicies) > 0 && len(m.names) == 0
	}
	return (m.clusters == nil || m.clusters.Matches(labels.Set(wc.Labels))) &&
		(m.members == nil || m.members.Matches(labels.Set(mc.Labels)))
}

func (m *matcher) canary(wc *fleetv1.WorkloadCluster, path string) bool {
	return m.canaryNames[path] || (m.canaries != nil && m.canaries.Matches(labels.Set(wc.Labels)))
}

// waves returns the indexes of the waves that match a cluster, ascending.
func (m *matcher) waves(wc *fleetv1.WorkloadCluster, path string) []int {
	named := m.namedWaves[path]
	matches := slices.Clone(named)
	for i, s := range m.perWave {
		if s != nil && s.Matches(labels.Set(wc.Labels)) && !slices.Contains(named, i) {
			matches = append(matches, i)
		}
	}
	slices.Sort(matches)
	return matches
}

func set(names []string) map[string]bool {
	if len(names) == 0 {
		return nil
	}
	s := make(map[string]bool, len(names))
	for _, name := range names {
		s[name] = true
	}
	return s
}
