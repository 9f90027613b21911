// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"sync"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// Outlook is release.Outlook for the objects of a policy. It is not safe for concurrent use.
type Outlook struct {
	converter *converter
	rules     func() *release.Outlook
	selected  func() map[*fleetv1.WorkloadCluster]*release.Workload
}

// Outlook says which releases the clusters of the policy can be behind. It costs nothing until it is used.
func (s Series) Outlook() Outlook {
	c := s.convert()
	return Outlook{
		converter: c, rules: sync.OnceValue(c.state.Outlook),
		selected: sync.OnceValue(func() map[*fleetv1.WorkloadCluster]*release.Workload {
			all := map[*fleetv1.WorkloadCluster]*release.Workload{}
			for _, wc := range s.Selected() {
				all[wc] = c.workload(wc)
			}
			return all
		}),
	}
}

// Outlooks returns the Outlook of each policy, in the order of Policies.
func (s Snapshot) Outlooks() (all []Outlook) {
	for _, p := range s.Policies {
		all = append(all, s.Series(p).Outlook())
	}
	return all
}

// Newest returns the newest release of a version that is not abandoned for all clusters alike.
func (o Outlook) Newest(v string) (fleetv1.Target, bool) {
	return foundObject(o.rules().Newest(v))
}

// Wanted returns the release with which a selected cluster that runs a version is compared.
func (o Outlook) Wanted(wc *fleetv1.WorkloadCluster, v string) (fleetv1.Target, bool) {
	return foundObject(o.rules().Wanted(o.converter.workload(wc), v))
}

// Abandons reports whether the release of a Rollout of the policy is blocked or withdrawn, or has failed or was rolled back for a cluster.
func (o Outlook) Abandons(wc *fleetv1.WorkloadCluster, rollout string) bool {
	for _, r := range o.converter.state.Rollouts {
		if r.Name == rollout {
			return o.rules().Abandons(o.converter.workload(wc), r)
		}
	}
	return false
}

// AbandonsNewest reports whether the newest release of a version is abandoned for a cluster, and no earlier one is left for it to get.
func (o Outlook) AbandonsNewest(wc *fleetv1.WorkloadCluster, v string) bool {
	w := o.converter.workload(wc)
	wanted, found := o.rules().Wanted(w, v)
	if !found {
		return true
	}
	keepsItsOwn := wanted.Name() != o.converter.state.Target(v).Name() && wanted.Resolver.Installed(w) && wanted.HasRevisions(w.Groups)
	return keepsItsOwn || o.rules().AbandonsVersion(w, v)
}

// SetbackInStaging returns why the policy in follow.after is not going to verify a version by itself. The reason is empty if it may.
func (o Outlook) SetbackInStaging(v string) policy.Waiting { return o.rules().SetbackInStaging(v) }

// WhyAbandoned returns why a cluster lacks the current release of a version and is not going to get it, or an empty string.
func (o Outlook) WhyAbandoned(v string) string { return o.rules().WhyAbandoned(v) }

// WhyExcluded returns why the catalog lets the policy install neither a version nor a later patch, or an empty string.
func (o Outlook) WhyExcluded(v string) string { return o.rules().WhyExcluded(v) }

func foundObject(t release.Target, found bool) (fleetv1.Target, bool) {
	if !found {
		return fleetv1.Target{}, false
	}
	return objectOf(t), true
}

// outlooks has an Outlook for each of several policies.
type outlooks []Outlook

// abandonVersion reports whether a policy that selects a cluster has abandoned a version for it.
func (all outlooks) abandonVersion(wc *fleetv1.WorkloadCluster, v string) bool {
	for _, o := range all {
		if w := o.selected()[wc]; w != nil && o.rules().AbandonsVersion(w, v) {
			return true
		}
	}
	return false
}

// catalogsOf returns the names of the catalogs that the policies of a cluster follow.
func (all outlooks) catalogsOf(wc *fleetv1.WorkloadCluster) (names []string) {
	for _, o := range all {
		if follow := o.converter.series.Policy.Spec.Target.Follow; follow != nil && o.selected()[wc] != nil {
			names = append(names, follow.Catalog)
		}
	}
	return names
}

// revisions returns the snap revisions with which a cluster is compared: those of a policy that follows them, or else the newest.
func (all outlooks) revisions(wc *fleetv1.WorkloadCluster, v string, newest release.Revisions) release.Revisions {
	for _, o := range all {
		if newest != nil && o.converter.state.Settings.FollowsRevisions && o.selected()[wc] != nil {
			wanted, _ := o.rules().Wanted(o.selected()[wc], v)
			return wanted.Revisions
		}
	}
	return newest
}
