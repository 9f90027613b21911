// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// The code in cluster_names*.go finds the cluster names in a policy that have never matched. Automatic recovery lets a user delete a
// cluster without editing the policy, and any policy allows that for the clusters in spec.clusters.except. Only their history then
// tells a misspelled name from that of a deleted cluster.

// field is a list of cluster names in a policy.
type field struct {
	path  string
	names []string
	// harm is what a misspelled name would do to the cluster that was meant, such as "lack the approval of wave early". It is empty
	// if that cluster would lose no protection.
	harm string
	// needsSelection means that the harm is the same if the name is that of a cluster which the policy does not select.
	needsSelection bool
}

// exceptField lists clusters that the policy must not select, so it has its own history.
func exceptField(spec *fleetv1.RolloutPolicySpec) field {
	return field{path: "spec.clusters.except.names", names: exceptionsOf(spec).Names, harm: "be upgraded"}
}

func exceptionsOf(spec *fleetv1.RolloutPolicySpec) fleetv1.ClusterExceptions {
	return ptr.Deref(spec.Clusters.Except, fleetv1.ClusterExceptions{})
}

// fieldsOf returns the lists of selected clusters. A typo in spec.clusters does no harm, since that cluster is not upgraded. One in the
// canaries does unless the policy has another canary.
func fieldsOf(spec *fleetv1.RolloutPolicySpec, hasCanary bool) []field {
	canaries := field{path: "spec.canaries.names", names: spec.Canaries.Names}
	if !hasCanary {
		canaries.harm = "not go first"
		canaries.needsSelection = true
	}
	fields := []field{{path: "spec.clusters.names", names: spec.Clusters.Names}, canaries}
	for i, w := range spec.Waves {
		f := field{path: fmt.Sprintf("spec.waves[%d].names", i), names: w.Names}
		switch {
		case w.Approval != nil:
			f.harm = "lack the approval of wave " + w.Name
		case slices.ContainsFunc(spec.Checks, func(c fleetv1.PolicyCheck) bool { return slices.Contains(c.Waves, w.Name) }):
			f.harm = "lack the checks of wave " + w.Name
		}
		fields = append(fields, f)
	}
	return fields
}

// RecordClusterNames returns status.clusterNames of a policy. It is never nil, because only an earlier release writes a status without it.
func RecordClusterNames(s model.Series) *fleetv1.ClusterNames {
	status, named := &s.Policy.Status, sets.New[string]()
	for _, f := range fieldsOf(&s.Policy.Spec, true) {
		named.Insert(f.names...)
	}
	record := &fleetv1.ClusterNames{Except: recordExceptions(s)}
	if named.Len() == 0 {
		return record
	}
	stored := ptr.Deref(status.ClusterNames, fleetv1.ClusterNames{})
	matched := paths(append(s.Selected(), s.Omitted()...)).Insert(stored.Matched...).Insert(deletedClusters(s.Snapshot)...)
	unknown := sets.New(stored.Unknown...)
	if status.ClusterNames == nil && status.ObservedGeneration > 0 {
		unknown = named
	}
	record.Matched, record.Unknown = classify(named, matched, unknown)
	return record
}

// recordExceptions returns nil for a policy that excepts no cluster by name.
func recordExceptions(s model.Series) *fleetv1.ExceptedNames {
	status, named := &s.Policy.Status, sets.New(exceptionsOf(&s.Policy.Spec).Names...)
	if named.Len() == 0 {
		return nil
	}
	others := ptr.Deref(status.ClusterNames, fleetv1.ClusterNames{})
	stored := ptr.Deref(others.Except, fleetv1.ExceptedNames{})
	matched := paths(s.WorkloadClusters).Insert(slices.Concat(stored.Matched, others.Matched, deletedClusters(s.Snapshot))...)
	unknown := sets.New(stored.Unknown...)
	// A hub that has seen these names without recording them is of an earlier release.
	isObserved := status.ObservedGeneration > 0 && status.ObservedGeneration == s.Policy.Generation
	if isObserved && others.Except == nil {
		unknown = named
	}
	record := &fleetv1.ExceptedNames{}
	record.Matched, record.Unknown = classify(named, matched, unknown)
	return record
}

// classify returns the names that have matched, and those of the others whose history is unknown. Both are sorted.
func classify(named, matched, unknown sets.Set[string]) (withMatch, withoutHistory []string) {
	for _, name := range sets.List(named) {
		switch {
		case matched.Has(name):
			withMatch = append(withMatch, name)
		case unknown.Has(name):
			withoutHistory = append(withoutHistory, name)
		}
	}
	return withMatch, withoutHistory
}

// deletedClusters returns the paths of the clusters that are gone, but still have a ClusterUpgrade.
func deletedClusters(s model.Snapshot) (deleted []string) {
	existing := paths(s.WorkloadClusters)
	for _, cu := range s.ClusterUpgrades {
		if path := cu.Path(); !existing.Has(path) {
			deleted = append(deleted, path)
		}
	}
	return deleted
}

func paths(clusters []*fleetv1.WorkloadCluster) sets.Set[string] {
	all := make(sets.Set[string], len(clusters))
	for _, wc := range clusters {
		all.Insert(wc.Path())
	}
	return all
}
