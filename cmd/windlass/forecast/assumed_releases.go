// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy/version"
)

// AssumeReleases gives each new catalog without releases those that its policies would install next, with example values. It returns a
// note for each.
func AssumeReleases(objects *model.Snapshot, stored []*fleetv1.VersionCatalog, hubFlags string, now time.Time) string {
	var notes strings.Builder
	for _, c := range objects.Catalogs {
		if len(c.Spec.Versions)+len(c.Status.Versions) > 0 || model.ByName(stored)[c.Name] != nil {
			continue
		}
		usage := findings.ImageUsageOf(c, objects)
		for _, v := range nextVersions(usage, c.Spec.Source) {
			c.Spec.Versions = append(c.Spec.Versions, exampleRelease(usage, v))
		}
		if len(c.Spec.Versions) > 0 {
			notes.WriteString(assumption(c, hubFlags) + "\n")
			c.Status.Versions = model.WithListed(c, nil, now) // As if its source had been read, on which some defaults depend.
		}
	}
	return notes.String()
}

// assumption describes the assumed releases of a catalog, and how it gets real ones.
func assumption(c *fleetv1.VersionCatalog, hubFlags string) string {
	versions := namesOf(c.Spec.Versions, func(v fleetv1.ListedVersion) string { return v.Version })
	cause, duty := "Only a hub reads the releases of VersionCatalog "+c.Name, ""
	if c.Spec.Source == "" {
		cause, duty = "VersionCatalog "+c.Name+" has no source and no release", " Nothing is upgraded until you add a release:"
	}
	newest := versions[len(versions)-1]
	add := advice.Step{Verb: "catalog add", Args: []string{c.Name, newest}, Namespace: c.Namespace}
	for _, value := range c.ValuesOf(newest) {
		add.Flags = append(add.Flags, "--value", value.Name+"=…")
		duty = " The values are made up too. A real release waits until you add them:"
	}
	note := term.Wrap(term.Width(), "", "", cause+". As an example, this plan assumes "+strings.Join(versions, ", ")+"."+duty)
	if duty == "" {
		return note
	}
	return note + term.Command("  ", add.Command("", hubFlags))
}

// nextVersions returns the versions that policies name, and the next patches of the clusters that follow the catalog.
func nextVersions(usage findings.ImageUsage, source fleetv1.VersionSource) (versions []string) {
	var following []*fleetv1.WorkloadCluster
	for _, p := range usage.Policies() {
		switch t := p.Spec.Target; {
		case t.Follow != nil:
			following = append(following, usage.Selected(p)...)
		case t.Version != "":
			versions = append(versions, t.Version)
		default:
			versions = append(versions, t.Versions...)
		}
	}
	versions = append(versions, nextPatches(following, source)...)
	slices.Sort(versions)
	return slices.Compact(versions)
}

var firstBuilds = map[fleetv1.VersionSource]string{fleetv1.SourceRKE2: "+rke2r1", fleetv1.SourceK3s: "+k3s1"}

func nextPatches(clusters []*fleetv1.WorkloadCluster, source fleetv1.VersionSource) []string {
	byMinor := map[string]string{}
	for _, wc := range clusters {
		runs := model.OldestKubelet(wc)
		patch := next.Patch(runs)
		if patch == "" {
			continue
		}
		if number, _, _ := strings.Cut(patch, "+"); source != "" {
			patch = number + firstBuilds[source]
		}
		if minor := version.MinorOf(patch); version.SameDistribution(patch, runs) && version.Newer(patch, byMinor[minor]) {
			byMinor[minor] = patch
		}
	}
	return slices.Collect(maps.Values(byMinor))
}

// exampleRelease has one value for each name. An integer takes precedence, since a string field accepts it too.
func exampleRelease(usage findings.ImageUsage, v string) fleetv1.ListedVersion {
	byName := map[string]fleetv1.ReleaseValue{}
	for _, p := range usage.Policies() {
		for _, value := range next.WithExampleValues(p.Spec.Target.ForVersion(v), usage.Selected(p)...).Values {
			if !capi.IsInteger(byName[value.Name].Value) {
				byName[value.Name] = value
			}
		}
	}
	release := fleetv1.ListedVersion{Version: v}
	if len(byName) > 0 {
		release.Values = slices.SortedFunc(maps.Values(byName), func(a, b fleetv1.ReleaseValue) int { return cmp.Compare(a.Name, b.Name) })
	}
	return release
}
