// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
)

// Input is what a command asks about. Its State has the other objects that the answer may depend on.
type Input struct {
	*hubstate.State
	Now time.Time
	// Chosen are the policies, and Clusters the clusters, to check.
	Chosen   []*fleetv1.RolloutPolicy
	Clusters []*fleetv1.WorkloadCluster
	// Upgrades are what those policies are expected to do, and Overlaps the clusters that two of them compete for.
	Upgrades []next.Planned
	Overlaps []next.Overlap
	// Durations has how long each simulated Rollout takes until its catch-up wave.
	Durations map[*fleetv1.Rollout]time.Duration
	// Committed has the commits that were read from Git, by the name of their WorkloadCluster.
	Committed map[string]Committed

	obstacles map[Rule]List
	selected  map[*fleetv1.RolloutPolicy][]*fleetv1.WorkloadCluster
}

// Find evaluates the rows that a command shows.
func Find(in Input, c Command) (all List) {
	for _, row := range Table() {
		if row.In&c == 0 || row.find == nil {
			continue
		}
		for _, f := range row.find(&in) {
			f.Rule = row.Rule
			f.Severity = cmp.Or(f.Severity, row.Severity)
			all = append(all, f)
		}
	}
	return all.Distinct()
}

// Distinct removes repetitions, which several steps or policies cause for one object.
func (l List) Distinct() List {
	seen := map[[3]string]bool{}
	return l.Where(func(f Finding) bool {
		key := [3]string{string(f.Rule), f.Object, f.Message}
		isNew := !seen[key]
		seen[key] = true
		return isNew
	})
}

// Of returns findings of a rule whose facts are not in a snapshot, such as the files of a repository. It ignores empty messages.
func Of(rule Rule, object string, messages ...string) List {
	all := about(object, messages...)
	for i := range all {
		all[i].Rule = rule
		all[i].Severity = rows[slices.IndexFunc(rows, func(r Row) bool { return r.Rule == rule })].Severity
	}
	return all
}

// AddNext adds the next upgrade of a cluster.
func (in *Input) AddNext(u *next.Upgrade) {
	in.Upgrades = append(in.Upgrades, u.Planned)
	if u.Overlap != nil {
		in.Overlaps = append(in.Overlaps, *u.Overlap)
	}
}

// AssumeNext adds the next patch for each cluster of a following policy that has no upgrade of that policy yet.
func (in *Input) AssumeNext(p *fleetv1.RolloutPolicy) {
	if p.Spec.Target.Follow == nil || p.HasPatchPolicies() {
		return
	}
	planned := map[string]bool{}
	for _, u := range in.Upgrades {
		if u.Policy != nil && u.Policy.Namespace == p.Namespace && u.Policy.Name == p.Name {
			planned[u.Cluster.Name] = true
		}
	}
	others := filter(in.selectedBy(p), func(wc *fleetv1.WorkloadCluster) bool { return !planned[wc.Name] })
	in.Upgrades = append(in.Upgrades, next.AssumeNext(in.In(p.Namespace), p, others, in.Now)...)
}

func (in *Input) selectedBy(p *fleetv1.RolloutPolicy) []*fleetv1.WorkloadCluster {
	if in.selected == nil {
		in.selected = map[*fleetv1.RolloutPolicy][]*fleetv1.WorkloadCluster{}
	}
	if _, found := in.selected[p]; !found {
		in.selected[p] = in.Series(p).Selected()
	}
	return in.selected[p]
}

func (in *Input) registrationOf(wc *fleetv1.WorkloadCluster) *fleetv1.ManagementCluster {
	return cmp.Or(in.ManagementCluster(wc.Namespace, wc.Spec.ManagementCluster), &fleetv1.ManagementCluster{})
}

// name returns Finding.Object for an object of the hub.
func (in *Input) name(kind string, o metav1.Object) string {
	return kind + " " + in.Qualify(o.GetNamespace(), o.GetName())
}

// The functions below turn a question about one object into Row.find.

// each asks about each of some objects.
func each[T any](objects func(*Input) []T, find func(*Input, T) List) func(*Input) List {
	return func(in *Input) (all List) {
		for _, o := range objects(in) {
			all = append(all, find(in, o)...)
		}
		return all
	}
}

func eachPolicy(find func(*Input, *fleetv1.RolloutPolicy) List) func(*Input) List {
	return each(func(in *Input) []*fleetv1.RolloutPolicy { return in.Chosen }, find)
}

// ofPolicy asks a question about each chosen policy, and makes each message a finding about that policy.
func ofPolicy(find func(*Input, model.Series) []string) func(*Input) List {
	return eachPolicy(func(in *Input, p *fleetv1.RolloutPolicy) List {
		return about(in.name("policy", p), find(in, in.Series(p))...)
	})
}

// eachNamespace asks about the chosen policies of each namespace together.
func eachNamespace(find func(*Input, []*fleetv1.RolloutPolicy) List) func(*Input) List {
	return each(func(in *Input) (all [][]*fleetv1.RolloutPolicy) {
		for _, p := range in.Chosen {
			if i := slices.IndexFunc(all, func(some []*fleetv1.RolloutPolicy) bool { return some[0].Namespace == p.Namespace }); i >= 0 {
				all[i] = append(all[i], p)
			} else {
				all = append(all, []*fleetv1.RolloutPolicy{p})
			}
		}
		return all
	}, find)
}

func eachCluster(find func(*Input, *fleetv1.WorkloadCluster) List) func(*Input) List {
	return each(func(in *Input) []*fleetv1.WorkloadCluster { return in.Clusters }, find)
}

// ofCluster asks a question about each cluster, and makes a message that is not empty a finding about that cluster.
func ofCluster(find func(*Input, *fleetv1.WorkloadCluster) string) func(*Input) List {
	return eachCluster(func(in *Input, wc *fleetv1.WorkloadCluster) List { return aboutCluster(wc, find(in, wc)) })
}

// eachUpgrade skips the clusters that a plan omits.
func eachUpgrade(find func(*Input, next.Planned) List) func(*Input) List {
	return each(func(in *Input) []next.Planned { return in.Upgrades }, func(in *Input, u next.Planned) List {
		if u.Upgrade == nil || u.Upgrade.Spec.Ineligible != nil {
			return nil
		}
		return find(in, u)
	})
}

// ofUpgrade asks a question about each planned upgrade, and makes a message that is not empty a finding about its cluster.
func ofUpgrade(find func(*Input, next.Planned) string) func(*Input) List {
	return eachUpgrade(func(in *Input, u next.Planned) List { return aboutCluster(u.Cluster, find(in, u)) })
}

// aboutCluster returns a finding for each message. It builds no path for the many clusters that have none.
func aboutCluster(wc *fleetv1.WorkloadCluster, messages ...string) List {
	if cmp.Or(messages...) == "" {
		return nil
	}
	return about(wc.Path(), messages...)
}
