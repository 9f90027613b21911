// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/images"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// maxVariables is the limit of target.clusterAPI.variables.
const maxVariables = 16

// settable matches the fields that a policy can set. Their names are untrusted.
var settable = regexp.MustCompile(`^[-\w]+(\.[-\w]+){0,6}$`)

// variables is the draft of target.clusterAPI.variables.
type variables struct {
	// Derived are the entries whose values follow from the version. All adds those that need values from a catalog.
	Derived, All []string
	// Values are the flags of windlass catalog add, and Fields the value of windlass register --variables.
	Values, Fields string
	// Partial means that some clusters lack one of the variables.
	Partial bool
}

// draftVariables returns an entry for each variable that looks like a node image, and for each override with another value.
func draftVariables(clusters []*fleetv1.WorkloadCluster) (d variables) {
	refs, patterns := imagePatterns(clusters)
	refs = refs[:min(len(refs), maxVariables)]
	needsCatalog := map[string]bool{}
	for _, ref := range refs {
		lacks := func(wc *fleetv1.WorkloadCluster) bool { return !images.Has(wc.Status.Variables, ref.Field()) }
		partial := slices.ContainsFunc(clusters, lacks)
		d.Partial = d.Partial || partial
		needsCatalog[ref.Field()] = needsCatalog[ref.Field()] || patterns[ref] == "" || partial
	}
	var flags []string
	for _, ref := range refs {
		value := patterns[ref]
		if !needsCatalog[ref.Field()] {
			d.Derived = append(d.Derived, entry(ref, value))
		} else {
			name := images.DefaultValue
			if len(flags) > 0 {
				name += strconv.Itoa(len(flags) + 1)
			}
			value, flags = "${values."+name+"}", append(flags, "--value "+name+"=…")
		}
		d.All = append(d.All, entry(ref, value))
	}
	d.Values, d.Fields = strings.Join(flags, " "), strings.Join(slices.Sorted(maps.Keys(needsCatalog)), ",")
	return d
}

// imagePatterns returns the variables that need an entry. A pattern is empty unless it gives the value of all clusters from their versions.
func imagePatterns(clusters []*fleetv1.WorkloadCluster) (refs []fleetv1.VariableRef, patterns map[fleetv1.VariableRef]string) {
	patterns = map[fleetv1.VariableRef]string{}
	for _, wc := range clusters {
		for _, v := range images.Variables(wc) {
			pattern := versionPattern(wc, v.Value)
			if earlier, found := patterns[v.VariableRef]; found && earlier != pattern {
				pattern = ""
			}
			general := v
			general.Pool, patterns[v.VariableRef] = "", pattern
			if settable.MatchString(v.Field()) && (v.Pool == "" || !slices.Contains(wc.Status.Variables, general)) {
				refs = append(refs, v.VariableRef)
			}
		}
	}
	slices.SortFunc(refs, func(a, b fleetv1.VariableRef) int { return cmp.Compare(a.Label(), b.Label()) })
	return slices.Compact(refs), patterns
}

// versionPattern replaces the version of a cluster in a value by a placeholder. It is empty if the value does not contain the version in that form,
// or also identifies one build of the image.
func versionPattern(wc *fleetv1.WorkloadCluster, value string) string {
	version := strings.ReplaceAll(images.Version(wc), "+", "-")
	pattern := strings.ReplaceAll(value, version, "${version}")
	pattern = strings.ReplaceAll(pattern, strings.TrimPrefix(version, "v"), "${version.number}")
	if pattern == value || !images.HasVersion(wc, value) || namesBuild(pattern) {
		return ""
	}
	return pattern
}

var (
	// buildDate matches a date or a timestamp, but not the release of an operating system, such as 2404 or al2023.
	buildDate = regexp.MustCompile(`\d{6}|(^|[^[:alnum:]])v?20\d\d[-._](0[1-9]|1[0-2])|\d\d[-._]\d\d[-._]20[2-9]\d`)
	// buildNumber matches a counter that has a name, or that directly follows the version.
	buildNumber = regexp.MustCompile(`(?i)[-._+ ]((build|rev)[-._ ]?\d+|[br]\d+$)|\}[-._+]v?\d{1,3}$`)
	// buildHash matches a commit or a digest.
	buildHash = regexp.MustCompile(`(^|[^[:alnum:]])g?[0-9a-f]{7,}($|[^[:alnum:]])`)
)

// namesBuild reports whether a pattern has a part that the image of another version will not have. It skips the folders before the
// version, which can have the ID of an account.
func namesBuild(pattern string) bool {
	before, _, _ := strings.Cut(pattern, "${version")
	name := pattern[strings.LastIndex(before, "/")+1:]
	return buildDate.MatchString(name) || buildNumber.MatchString(name) || buildHash.MatchString(name)
}

func entry(ref fleetv1.VariableRef, value string) string {
	var fields []string
	for _, f := range [][2]string{{"name", ref.Name}, {"path", ref.Path}, {"pool", ref.Pool}, {"value", value}} {
		if f[1] != "" {
			fields = append(fields, fmt.Sprintf("%s: %q", f[0], f[1]))
		}
	}
	return "- {" + strings.Join(fields, ", ") + "}"
}
