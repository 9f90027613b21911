// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package clusternames finds the cluster names in a policy that have never matched. Automatic recovery lets a user delete a cluster
// without editing the policy, so only their history tells a misspelled name from that of a deleted cluster.
package clusternames

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// field is a list of cluster names in a policy.
type field struct {
	path  string
	names []string
	// gate is what a cluster would lose in another wave, such as "the approval of wave early". It is empty if there is nothing.
	gate string
}

// fieldsOf gives only waves a gate. A cluster that spec.clusters omits is not upgraded, and whichever cluster goes first has the
// gates of the canaries.
func fieldsOf(spec *fleetv1.RolloutPolicySpec) []field {
	fields := []field{{path: "spec.clusters.names", names: spec.Clusters.Names}, {path: "spec.canaries.names", names: spec.Canaries.Names}}
	for i, w := range spec.Waves {
		f := field{path: fmt.Sprintf("spec.waves[%d].names", i), names: w.Names}
		switch {
		case w.Approval != nil:
			f.gate = "the approval of wave " + w.Name
		case slices.ContainsFunc(spec.Checks, func(c fleetv1.PolicyCheck) bool { return slices.Contains(c.Waves, w.Name) }):
			f.gate = "the checks of wave " + w.Name
		}
		fields = append(fields, f)
	}
	return fields
}

// Record returns status.clusterNames of a policy. It is never nil, because only an earlier release writes a status without it.
func Record(s observe.Series) *fleetv1.ClusterNames {
	status, named := &s.Policy.Status, sets.New[string]()
	for _, f := range fieldsOf(&s.Policy.Spec) {
		named.Insert(f.names...)
	}
	record := &fleetv1.ClusterNames{}
	if named.Len() == 0 {
		return record
	}
	stored := ptr.Deref(status.ClusterNames, fleetv1.ClusterNames{})
	matched, unknown := paths(append(s.Selected(), s.Omitted()...)).Insert(stored.Matched...), sets.New(stored.Unknown...)
	if status.ClusterNames == nil && status.ObservedGeneration > 0 {
		unknown = named
	}
	existing := paths(s.Inventory.Clusters)
	for _, cu := range s.Inventory.Upgrades {
		if path := cu.Path(); !existing.Has(path) { // Its cluster was deleted.
			matched.Insert(path)
		}
	}
	for _, name := range sets.List(named) {
		switch {
		case matched.Has(name):
			record.Matched = append(record.Matched, name)
		case unknown.Has(name):
			record.Unknown = append(record.Unknown, name)
		}
	}
	return record
}

func paths(clusters []*fleetv1.WorkloadCluster) sets.Set[string] {
	all := make(sets.Set[string], len(clusters))
	for _, wc := range clusters {
		all.Insert(wc.Path())
	}
	return all
}
