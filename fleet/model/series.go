// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// SeriesKinds are the kinds that the decisions about a policy depend on.
const SeriesKinds = AllKinds &^ (KindApproval | KindAction | KindRecord)

// Series is a Snapshot of one namespace, related to one policy. Its other fields follow from the Snapshot, so a what-if edits
// that, and calls Snapshot.Series again.
type Series struct {
	Snapshot

	Policy *fleetv1.RolloutPolicy
	// Catalog and After are the objects that the target references. Each is nil if it does not exist.
	Catalog *fleetv1.VersionCatalog
	After   *fleetv1.RolloutPolicy
	// OwnRollouts belong to the policy.
	OwnRollouts []*fleetv1.Rollout
	// Followers are the policies that name this one in follow.after.
	Followers []*fleetv1.RolloutPolicy
	// Members are the ManagementClusters by name.
	Members map[string]*fleetv1.ManagementCluster
}

// Followers returns the policies that name one in follow.after.
func Followers(name string, policies []*fleetv1.RolloutPolicy) []*fleetv1.RolloutPolicy {
	return slices.DeleteFunc(slices.Clone(policies), func(p *fleetv1.RolloutPolicy) bool { return value(p.Spec.Target.Follow).After != name })
}

// Series relates the objects to a policy, which need not be among them. Controllers, reports and forecasts all call it, so that they
// decide on the same input.
func (s Snapshot) Series(p *fleetv1.RolloutPolicy) Series {
	s = s.In(p.Namespace)
	return s.series(p, ByName(s.ManagementClusters))
}

func (s Snapshot) series(p *fleetv1.RolloutPolicy, members map[string]*fleetv1.ManagementCluster) Series {
	series := Series{
		Snapshot: s, Policy: p, Members: members,
		Catalog: Named(s.Catalogs, p.Spec.Target.Catalog()), After: Named(s.Policies, value(p.Spec.Target.Follow).After),
	}
	if p.Name != "" {
		series.Followers = Followers(p.Name, s.Policies)
	}
	for _, ro := range s.Rollouts {
		if belongsTo(ro, p) {
			series.OwnRollouts = append(series.OwnRollouts, ro)
		}
	}
	return series
}

// belongsTo distinguishes a recreated policy from its predecessor. One from a file has no UID.
func belongsTo(ro *fleetv1.Rollout, p *fleetv1.RolloutPolicy) bool {
	if p.UID == "" {
		return ro.Spec.Policy.Name == p.Name
	}
	return ro.Spec.Policy.UID == p.UID
}

// Named returns the object with a name, or nil.
func Named[P metav1.Object](all []P, name string) (found P) {
	if i := slices.IndexFunc(all, func(o P) bool { return o.GetName() == name }); i >= 0 && name != "" {
		return all[i]
	}
	return found
}

// OwnSeries returns the Series of the Rollout's policy. A deleted policy has no settings.
func (h Hub) OwnSeries() Series {
	p := h.Policy
	if p == nil {
		p = &fleetv1.RolloutPolicy{UID: h.Rollout.Spec.Policy.UID}
	}
	return h.series(p, h.Members)
}
