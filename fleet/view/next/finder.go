// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package next

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// Finder finds next upgrades in one state of a hub. It is not safe for concurrent use.
type Finder struct {
	// MaxSimulated limits the clusters of a future rollout that get an expected time. A larger one has only NotBefore. Zero is no limit.
	MaxSimulated int

	state *hubstate.State
	now   time.Time
	// policies has the highest priority first, and then a minor upgrade before its patch policies. The first wins a tie.
	policies []*policyView
}

// policyView computes what it knows about a policy at the first use.
type policyView struct {
	*fleetv1.RolloutPolicy
	selected          func() map[string]*fleetv1.WorkloadCluster
	running, upcoming func() []*rollout
}

// NewFinder needs a state with hubstate.Rollouts.
func NewFinder(s *hubstate.State, now time.Time) *Finder {
	f := &Finder{state: s, now: now.UTC().Truncate(time.Second)}
	for _, p := range s.Policies {
		running := sync.OnceValue(func() []*rollout { return f.running(p) })
		f.policies = append(f.policies, &policyView{
			RolloutPolicy: p,
			selected:      sync.OnceValue(func() map[string]*fleetv1.WorkloadCluster { return model.ByName(s.Series(p).Selected()) }),
			running:       running,
			upcoming:      sync.OnceValue(func() []*rollout { return f.upcoming(p, running()) }),
		})
	}
	slices.SortFunc(f.policies, func(a, b *policyView) int {
		return cmp.Or(cmp.Compare(b.priority(), a.priority()), cmp.Compare(len(b.Spec.PatchedBy), len(a.Spec.PatchedBy)), cmp.Compare(a.Name, b.Name))
	})
	return f
}

func (p *policyView) priority() int32 { return ptr.Deref(p.Spec.Priority, 0) }

// Of returns the next upgrade of a cluster, or nil if no policy has a release for it.
func (f *Finder) Of(wc *fleetv1.WorkloadCluster) *Upgrade {
	return f.first(wc, func(*Upgrade) bool { return true })
}

// PatchOf is Of without the minor upgrades that have not started.
func (f *Finder) PatchOf(wc *fleetv1.WorkloadCluster) *Upgrade {
	return f.first(wc, func(u *Upgrade) bool { return !u.minor || u.Started || u.Continues })
}

// OfRelease is Of for one Upgrade.Release, even if another comes first.
func (f *Finder) OfRelease(wc *fleetv1.WorkloadCluster, release string) *Upgrade {
	return f.first(wc, func(u *Upgrade) bool { return u.Release == release })
}

// first returns the earliest of some upgrades of a cluster, or nil.
func (f *Finder) first(wc *fleetv1.WorkloadCluster, counts func(*Upgrade) bool) *Upgrade {
	var first *Upgrade
	var owner *policyView
	var notBefore, validUntil time.Time
	for _, p := range f.policies {
		for _, u := range f.upgradesBy(p, wc) {
			if !counts(u) {
				continue
			}
			notBefore = policy.Earlier(notBefore, u.NotBefore)
			validUntil = policy.Earlier(validUntil, u.ValidUntil)
			if first == nil || u.precedes(first) {
				first = u
				owner = p
			}
		}
	}
	if first == nil {
		return nil
	}
	first.NotBefore = notBefore // The promise also holds if another rollout gets there first.
	first.ValidUntil = validUntil
	first.Planned.Policy = owner.RolloutPolicy
	if !first.Planned.Started {
		f.addOverlap(first, owner, wc)
	}
	return first
}

func (f *Finder) upgradesBy(p *policyView, wc *fleetv1.WorkloadCluster) (all []*Upgrade) {
	if p.Namespace != wc.Namespace {
		return nil
	}
	add := func(rollouts []*rollout) {
		for _, r := range rollouts {
			if c := r.clusters[wc.Path()]; c != nil {
				all = append(all, r.upgrade(c, wc))
			}
		}
	}
	add(p.running())
	if p.selected()[wc.Name] != nil {
		add(p.upcoming())
	}
	return all
}

// Announced is Of for a cluster whose upgrades a policy announces, and otherwise nil. Its team also has to know those of other policies.
// annotate reports whether one of those policies lets the hub write that to the Cluster.
func (f *Finder) Announced(wc *fleetv1.WorkloadCluster) (u *Upgrade, annotate bool) {
	plans := func(r *rollout) bool { return r.clusters[wc.Path()] != nil }
	mc, isAnnounced := f.state.ManagementCluster(wc.Namespace, wc.Spec.ManagementCluster), false
	for _, p := range f.policies {
		if p.Namespace != wc.Namespace || !p.Spec.AnnouncesIn(mc) {
			continue
		}
		if p.selected()[wc.Name] != nil || slices.ContainsFunc(p.running(), plans) {
			isAnnounced = true
			annotate = annotate || p.Spec.Annotates(wc)
		}
	}
	if !isAnnounced {
		return nil, false
	}
	return f.Of(wc), annotate
}
