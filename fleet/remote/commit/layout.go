// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/policy/version"
)

// A commit for one cluster must not upgrade another. Suppose that eu-1 has the path "clusters", and that no ClusterRepository declares
// us-1. With markers in values-eu-1.yaml and values-us-1.yaml, or in the entries eu-1 and us-1 of one file, the commit is refused. With
// values.yaml and workers-us-1.yaml it only gets a warning, because that name may be a coincidence. So do base.yaml and override.yaml with
// the version in the same key. If us-1 is declared at another path, the refusals are warnings too.

// maxWords limits the search for the name of a cluster within another name.
const maxWords = 16

var (
	nameWord = regexp.MustCompile(`[a-z0-9]+`)
	// repeatedKind matches the kinds of which one cluster has several objects.
	repeatedKind = regexp.MustCompile(`(?:MachineDeployment|MachinePool|Template|Config)$`)
	// spreadingField matches the fields of a kustomization that copy a value, or that apply a patch to other objects than it names.
	spreadingField = regexp.MustCompile(`\b(?:replacements|vars|target|transformers)"?:`)
)

// layout finds out whose markers are at the path of a cluster. Helm values need not name their cluster, and a name can match by
// coincidence, so a marker is refused only if the files tell two clusters apart by their names. Less than that gives a warning.
type layout struct {
	Scanner

	own     *fleetv1.WorkloadCluster
	root    string
	markers []Marker
	patches map[string]bool
	// dedicated means that root is named after the cluster, and shared that it has the same file for this cluster and for another.
	dedicated, shared bool
	// spreads means that a kustomization may apply a line of one manifest to other objects.
	spreads bool
}

func (s Scanner) newLayout(wc *fleetv1.WorkloadCluster, root string, files []git.File, markers []Marker) layout {
	l := layout{Scanner: s, own: wc, root: root, markers: markers, patches: kustomizePatches(files)}
	l.dedicated = l.isOwn(l.namedIn(root, ""))
	owners := map[string]*fleetv1.WorkloadCluster{}
	for _, f := range files {
		l.spreads = l.spreads || isKustomization(f) && spreadingField.Match(f.Data)
		file := l.relative(f.Path)
		if owner := l.namedIn(file, file); owner != nil {
			pattern := withoutName(file, owner)
			if earlier := owners[pattern]; earlier != nil && l.isOwn(earlier) != l.isOwn(owner) {
				l.shared = true
			}
			owners[pattern] = owner
		}
	}
	return l
}

// markForeign sets Foreign and spreads in the markers, and returns warnings where the evidence is too weak, each at its first marker.
func (l layout) markForeign() (warnings []string) {
	warned := map[string]bool{}
	for i, m := range l.markers {
		l.markers[i].spreads = l.spreads
		switch refusal, warning := l.check(m); {
		case refusal != "":
			l.markers[i].Foreign = refusal
		case warning != "" && !warned[warning]:
			warned[warning] = true
			warnings = append(warnings, fmt.Sprintf("%s:%d: %s", m.Path, m.Line, warning))
		}
	}
	return warnings
}

func (l layout) check(m Marker) (refusal, warning string) {
	owner, certain := l.identify(m)
	switch {
	case l.isOwn(owner):
		return "", ""
	case owner == nil:
		return "", l.checkUnnamed(m)
	case certain && !l.hasOwnPath(owner):
		return fmt.Sprintf("the marker is in the values of cluster %s, which a commit would upgrade too; give each cluster its own file or "+
			"directory in spec.path", owner.Path()), ""
	case certain, !l.dedicated, l.isRepeated(m):
		return "", fmt.Sprintf("the marker may be in the values of cluster %s; if it is, correct spec.path, or a commit upgrades that cluster too",
			owner.Path())
	}
	return "", ""
}

// identify returns the cluster that a marker seems to belong to, or nil, and whether that is more than a coincidence of names.
func (l layout) identify(m Marker) (owner *fleetv1.WorkloadCluster, certain bool) {
	if other := l.entryOwner(m); other != nil {
		return other, true
	}
	owner = l.owner(m)
	switch {
	case owner == nil, l.isOwn(owner), l.shared:
		return owner, owner != nil
	case l.dedicated, !l.hasOtherVersion(m):
		return owner, false
	case m.Document.Release == owner.Spec.Cluster.Name:
		return owner, true
	}
	file := l.relative(m.Path)
	inOwnDirectory := l.isOwn(l.namedIn(path.Dir(file), file))
	return owner, !inOwnDirectory && slices.ContainsFunc(l.markers, l.isNamedAsOwn)
}

// isNamedAsOwn reports whether a file or its values have the name of this cluster. A manifest has it in any layout, so that does not count.
func (l layout) isNamedAsOwn(m Marker) bool {
	if m.Document.Cluster != "" {
		m.Document = Document{}
	}
	return l.isOwn(l.owner(m))
}

// checkUnnamed returns the warning for a marker whose file names no cluster of the hub. One cluster can have several such files, such as
// base values and their overrides.
func (l layout) checkUnnamed(m Marker) string {
	isValues := slices.Contains([]string{"", "HelmRelease", "Application", "ConfigMap"}, m.Document.Kind) && !l.patches[m.Path]
	fitsAnother := isValues && l.hasOtherVersion(m) && l.anotherClusterRuns(m.Version())
	doubtful := l.shared || l.isRepeated(m) || fitsAnother
	if l.dedicated || !doubtful {
		return ""
	}
	return fmt.Sprintf("the path %q may hold several clusters, and a commit would upgrade each that uses this file; set spec.path to the "+
		"files of one cluster, or put %q into the name of this file or its directory if it belongs to that cluster alone", l.root, l.own.Spec.Cluster.Name)
}

// hasOwnPath reports whether a ClusterRepository declares a cluster. Its path cannot overlap this one, since that is refused earlier.
func (l layout) hasOwnPath(wc *fleetv1.WorkloadCluster) bool { return l.declared[wc.Name].Path != "" }

// owner returns the cluster that the document or the file of a marker names, or nil.
func (l layout) owner(m Marker) *fleetv1.WorkloadCluster {
	d := m.Document
	file := l.relative(m.Path)
	return cmp.Or(l.named(d.Cluster, file), l.named(d.Release, file), l.namedIn(file, file), l.namedIn(d.Release, file), l.namedIn(d.Name, file))
}

// entryOwner returns the other cluster of a marker in a file that has the same entry for this cluster, or nil.
func (l layout) entryOwner(m Marker) *fleetv1.WorkloadCluster {
	for key := range strings.SplitSeq(m.Field, "/") {
		other := l.named(key, "")
		if other == nil || l.isOwn(other) {
			continue
		}
		ownField := strings.Replace(m.Field+"/", "/"+key+"/", "/"+l.own.Spec.Cluster.Name+"/", 1)
		if slices.ContainsFunc(l.markers, func(o Marker) bool { return o.Path == m.Path && o.Field+"/" == ownField }) {
			return other
		}
	}
	return nil
}

// isRepeated reports whether another document sets the version in the same field, which one cluster does not need.
func (l layout) isRepeated(m Marker) bool {
	if m.Version() == "" || repeatedKind.MatchString(m.Document.Kind) {
		return false
	}
	// These may be node groups, although their kind is unknown.
	isFragment := l.patches[m.Path] || strings.Contains(m.Field, "/spec/template/")
	return slices.ContainsFunc(l.markers, func(o Marker) bool {
		if o.Field != m.Field || o.Document.Kind != m.Document.Kind || sameDocument(m, o) {
			return false
		}
		return !isFragment || path.Dir(o.Path) != path.Dir(m.Path)
	})
}

// hasOtherVersion reports whether a marker is a version, and another document has one too.
func (l layout) hasOtherVersion(m Marker) bool {
	return m.Version() != "" && slices.ContainsFunc(l.markers, func(o Marker) bool { return !sameDocument(m, o) && o.Version() != "" })
}

func sameDocument(a, b Marker) bool { return a.Path == b.Path && a.Document == b.Document }

// anotherClusterRuns reports whether a cluster without a path of its own has a version.
func (l layout) anotherClusterRuns(v string) bool {
	return slices.ContainsFunc(l.clusters, func(wc *fleetv1.WorkloadCluster) bool {
		return !l.isOwn(wc) && !l.hasOwnPath(wc) && wc.Status.ControlPlane != nil && version.SpecFits(wc.Status.ControlPlane.Version, v)
	})
}

// namedIn returns the cluster with the longest name in the last element of a path that has one, as values-eu-1.yaml has eu-1, or nil.
func (l layout) namedIn(text, file string) (found *fleetv1.WorkloadCluster) {
	for _, element := range slices.Backward(strings.Split(strings.ToLower(text), "/")) {
		longest := 0
		words := nameWord.FindAllStringIndex(element, maxWords)
		for i, first := range words {
			for _, last := range words[i:] {
				name := strings.ReplaceAll(element[first[0]:last[1]], "_", "-")
				if wc := l.named(name, file); wc != nil && len(name) > longest {
					found = wc
					longest = len(name)
				}
			}
		}
		if found != nil {
			break
		}
	}
	return found
}

// named returns the cluster with a name, or nil. Of several, it prefers the one whose namespace and management cluster are
// directories of a file, and then this cluster.
func (l layout) named(name, file string) (found *fleetv1.WorkloadCluster) {
	best := -1
	for _, wc := range l.byName[name] {
		score := 0
		if l.isOwn(wc) {
			score = 1
		}
		for _, dir := range []string{wc.Spec.Cluster.Namespace, wc.Spec.ManagementCluster} {
			if dir != name && strings.Contains("/"+file, "/"+dir+"/") {
				score += 2
			}
		}
		if wc.Spec.Cluster.Name == name && score > best {
			found = wc
			best = score
		}
	}
	return found
}

func (l layout) isOwn(wc *fleetv1.WorkloadCluster) bool { return wc != nil && wc.Name == l.own.Name }

// relative returns the part of a file's path below the root.
func (l layout) relative(file string) string {
	if file == l.root {
		return ""
	}
	return strings.TrimPrefix(file, l.root+"/")
}

// withoutName returns the same text for the corresponding files of different clusters.
func withoutName(file string, wc *fleetv1.WorkloadCluster) string {
	words := " " + strings.Join(nameWord.FindAllString(strings.ToLower(file), -1), " ") + " "
	return strings.ReplaceAll(words, " "+strings.Join(nameWord.FindAllString(wc.Spec.Cluster.Name, -1), " ")+" ", " * ")
}
