// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/model"
)

// A policy serves one distribution, and starts only when each of its clusters has its node image. A fleet with kubeadm on vSphere and on
// AWS, and with RKE2, therefore gets several policies, with names such as patches-kubeadm-vsphere. A group that cannot be planned, for
// example because its clusters are still provisioning, is omitted with a warning.

// writeFunc completes a draft for the clusters of the objects, and returns its YAML.
type writeFunc func(*model.Snapshot, capi.Provider, *draft, time.Time) (string, error)

func (r Request) writer(objects *model.Snapshot) writeFunc {
	if r.Follow {
		return (&follower{existing: objects.Catalogs, withValues: imageCatalogs(objects), groups: r.groups(objects)}).policies
	}
	return fixedPolicy
}

func (r Request) groups(objects *model.Snapshot) (groups []group) {
	for _, distribution := range byDistribution(objects.WorkloadClusters) {
		groups = append(groups, r.split(distribution)...)
	}
	return groups
}

// orderedPolicies drafts a fleet with hosts twice, since it takes all policies to tell which of them a host can follow.
func (r Request) orderedPolicies(objects *model.Snapshot, now time.Time) (Result, error) {
	if len(withoutHosts(objects.WorkloadClusters, objects)) == len(objects.WorkloadClusters) {
		return r.policies(objects, nil, now)
	}
	first, err := r.policies(objects, nil, now)
	if err != nil {
		return Result{}, err
	}
	leaders, risks := orderHosts(first.policies, objects)
	result, err := r.policies(objects, leaders, now)
	result.Findings = append(result.Findings, risks...)
	return result, err
}

// policies drafts the policies of all groups. It fails if none gets one, or if the name that the user expects cannot be used.
func (r Request) policies(objects *model.Snapshot, leaders map[string]string, now time.Time) (Result, error) {
	groups := r.groups(objects)
	write := r.writer(objects)
	if len(groups) <= 1 {
		g := append(groups, group{})[0]
		d := r.draftFor(g, "")
		d.leaders = leaders
		text, err := write(objects, g.provider, d, now)
		result := Result{YAML: text}
		result.addNotes(d, g)
		return result, err
	}
	var result Result
	var texts []string
	var comments strings.Builder
	var rejected error
	for i, qualifier := range r.qualifiers(objects, groups, now) {
		g := groups[i]
		d := r.draftFor(g, qualifier)
		d.leaders = leaders
		text, err := write(g.only(objects), g.provider, d, now)
		switch {
		case err == nil:
			texts = append(texts, text)
			result.addNotes(d, g)
			if g.selection.ByName {
				result.addForEach(findings.DraftGap, g.clusters, "the draft lists it by name, so it does not select future clusters like it; give the "+
					"Clusters of each policy their own value of one label, and draft again")
			}
		case qualifier == "":
			return Result{}, err
		default:
			comments.WriteString(term.Wrap(term.DefaultWidth, "# ", "# ", term.Line(fmt.Sprintf("No policy for %s: %v", g.provider.Name+g.suffix, err))))
			result.addForEach(findings.DraftGap, g.clusters, "the draft has no policy for it: "+err.Error())
			rejected = cmp.Or(rejected, err)
		}
	}
	if len(texts) == 0 {
		return Result{}, rejected
	}
	result.YAML = comments.String() + strings.Join(texts, "---\n")
	for _, wc := range objects.WorkloadClusters {
		if wc.Status.ControlPlane == nil {
			result.add(findings.DraftGap, wc.Path(), "the draft may not cover it, because the inventory has no control plane for it; draft again once it has one")
		}
	}
	return result, nil
}

// qualifiers returns the part that each group adds to the name of its policy. One group of each distribution has the name that it would
// have without the others, so that a script finds it.
func (r Request) qualifiers(objects *model.Snapshot, groups []group, now time.Time) []string {
	qualifiers := make([]string, len(groups))
	mixed := len(byDistribution(objects.WorkloadClusters)) > 1
	for i, g := range groups {
		qualifiers[i] = g.distribution() + g.suffix
	}
	if r.Follow && r.Name == "" {
		if !slices.ContainsFunc(groups[1:], func(g group) bool { return !g.extra }) { // The first has the name that the whole would have.
			qualifiers[0] = ""
		}
		return qualifiers
	}
	ranks := make([]rank, len(groups))
	leads := map[string]int{}
	for i, g := range groups {
		ranks[i] = r.rankOf(objects, g, now)
		lead, found := leads[g.distribution()]
		if !found || ranks[i] > ranks[lead] {
			leads[g.distribution()] = i
		}
	}
	for _, i := range leads {
		qualifiers[i] = ""
		if mixed {
			qualifiers[i] = groups[i].distribution()
		}
	}
	if r.Name == "" && r.Target != "" { // The name follows from the version in any fleet.
		best := slices.MinFunc(slices.Sorted(maps.Values(leads)), func(a, b int) int {
			return cmp.Or(cmp.Compare(ranks[b], ranks[a]), largestFirst(groups[a], groups[b]))
		})
		qualifiers[best] = ""
	}
	return qualifiers
}

// rank is how well a group suits the commands that follow a draft.
type rank uint8

const (
	getsNoPolicy rank = iota
	getsNoCanary
	getsCanary
)

func (r Request) rankOf(objects *model.Snapshot, g group, now time.Time) rank {
	some := g.only(objects)
	some.Policies = nil // The name is not final.
	trial := r.draftFor(g, "")
	_, err := r.writer(objects)(some, g.provider, trial, now)
	switch {
	case err != nil:
		return getsNoPolicy
	case trial.Canaries == noCanaries, trial.Canaries == onlyHosts, trial.Canaries == futureCanaries, hasFixedKubelet(leastCritical(g.clusters)):
		return getsNoCanary
	}
	return getsCanary
}

func (r Request) draftFor(g group, qualifier string) *draft {
	d := &draft{Request: r, Selection: g.selection, suffix: g.suffix, group: new([]written)}
	if r.setsImages(g.clusters) {
		d.Images = findings.ImageTargetFor(g.clusters)
		d.OwnImages = slices.ContainsFunc(g.clusters, awaitsOwnImage)
	}
	if qualifier == "" {
		return d
	}
	d.prefix = qualifier + "-"
	if r.Name != "" {
		d.Name = r.Name + "-" + qualifier
	}
	return d
}

// only returns the objects without the clusters of other groups.
func (g group) only(objects *model.Snapshot) *model.Snapshot {
	some := *objects
	some.WorkloadClusters = g.clusters
	return &some
}
