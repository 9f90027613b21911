// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/text"
)

// maxDescribed is how many names of each kind get a message.
const maxDescribed = 5

// Unmatched describes the names in a policy that are not known to have matched a cluster.
type Unmatched struct {
	// Never has a message for each name that has never matched, and Unknown for each that may be that of a deleted cluster.
	Never, Unknown []string
	// Blocks means that no rollout is planned, because the cluster that was meant would lose its place as a canary, an approval or a check
	// (invariant "Canaries go first"), or its exception (invariant "No implicit widening").
	Blocks bool
	// LacksCanary means that such a name is why the policy has no canary.
	LacksCanary bool
}

// entry is one name in a field.
type entry struct {
	field
	name string
}

// UnmatchedNames reads only spec.clusters.except without automatic recovery, where any other absent name prevents the plan.
func UnmatchedNames(s model.Series) Unmatched {
	if !s.Policy.Spec.RecoversAutomatically(nil) && s.Policy.Spec.Clusters.Except == nil {
		return Unmatched{}
	}
	record, spec := RecordClusterNames(s), &s.Policy.Spec
	existing, unread := paths(s.WorkloadClusters), unreadManagementClusters(s)
	var harmful, others, unknown []entry
	add := func(f field, matched, wasUnknown sets.Set[string]) {
		for _, name := range f.names {
			switch managementCluster, _, _ := strings.Cut(name, "/"); {
			case matched.Has(name), unread.Has(managementCluster):
			case wasUnknown.Has(name):
				unknown = append(unknown, entry{f, name})
			case f.needsSelection, f.harm != "" && !existing.Has(name): // A cluster that is not selected is not upgraded.
				harmful = append(harmful, entry{f, name})
			default:
				others = append(others, entry{f, name})
			}
		}
	}
	if except := record.Except; except != nil {
		add(exceptField(spec), sets.New(except.Matched...), sets.New(except.Unknown...))
	}
	hasCanary := model.Canaries{Series: s}.Exist()
	if s.Policy.Spec.RecoversAutomatically(nil) {
		matched, wasUnknown := sets.New(record.Matched...), sets.New(record.Unknown...)
		for _, f := range fieldsOf(spec, hasCanary) {
			add(f, matched, wasUnknown)
		}
	}
	return Unmatched{
		Never: describeAll(slices.Concat(harmful, others), existing), Unknown: describeAll(unknown, existing),
		Blocks: len(harmful) > 0, LacksCanary: slices.ContainsFunc(harmful, func(e entry) bool { return e.needsSelection }),
	}
}

// unreadManagementClusters returns the management clusters that may have clusters which the inventory lacks (invariant "Isolated outages").
func unreadManagementClusters(s model.Series) sets.Set[string] {
	recorded := map[string]int32{}
	for _, wc := range s.WorkloadClusters {
		recorded[wc.Spec.ManagementCluster]++
	}
	unread := sets.New[string]()
	for name, mc := range s.Members {
		expected := int32(1)
		if mc.Status.Clusters != nil {
			expected = *mc.Status.Clusters
		}
		if recorded[name] < expected {
			unread.Insert(name)
		}
	}
	return unread
}

func describeAll(entries []entry, existing sets.Set[string]) (messages []string) {
	for _, e := range entries[:min(len(entries), maxDescribed)] {
		messages = append(messages, e.describe(existing))
	}
	if more := len(entries) - maxDescribed; more > 0 {
		messages = append(messages, "the same applies to "+text.Count(more, "other name"))
	}
	return messages
}

func (e entry) describe(existing sets.Set[string]) string {
	if existing.Has(e.name) {
		return fmt.Sprintf("%s: %s exists, but spec.clusters does not select it", e.path, e.name)
	}
	message := fmt.Sprintf("%s: no cluster is named %s%s", e.path, e.name, didYouMean(e.nearest(existing)))
	if e.harm != "" {
		message += ", so the cluster that was meant would " + e.harm
	}
	return message
}

func didYouMean(nearest string) string {
	if nearest == "" {
		return ""
	}
	return " (did you mean " + nearest + "?)"
}

// nearest returns a cluster that the field lacks: one of the same name elsewhere, or else one with a similar path.
func (e entry) nearest(existing sets.Set[string]) string {
	candidates := sets.List(existing.Difference(sets.New(e.names...)))
	namesakes := slices.DeleteFunc(slices.Clone(candidates), func(other string) bool { return path.Base(other) != path.Base(e.name) })
	if len(namesakes) > 0 {
		return cmp.Or(text.Nearest(e.name, namesakes), namesakes[0])
	}
	return text.Nearest(e.name, candidates)
}
