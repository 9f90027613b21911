// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/policy"
)

// Content is what the files of one cluster contain.
type Content struct {
	Markers []Marker
	// Unmarked are the other lines with a version or a value that one of the markers has.
	Unmarked []Unmarked
	// Doubts are warnings that hold for any target, such as a comment that may be a misspelled marker. Those about other clusters
	// are first, because a ClusterUpgrade stores only a few.
	Doubts []string

	// markerDoubt is the first of the Doubts that are about the markers themselves.
	markerDoubt string
	// declarations are the objects with which a renamed one can collide.
	declarations []declaration
}

// Warnings returns the doubts, and describes what some edits of the markers leave behind.
func (c Content) Warnings(edits []Edit) []string {
	return slices.Concat(c.Doubts, MarkerWarnings(c.Unmarked, edits))
}

// Explain adds the first doubt to a refusal, because a marker that is missing may only be misspelled.
func (c Content) Explain(refusal error) error {
	if refusal == nil || c.markerDoubt == "" {
		return refusal
	}
	return fmt.Errorf("%w. See also %s", refusal, c.markerDoubt)
}

// Scanner reads the files of the clusters of one namespace.
type Scanner struct {
	// byName has the clusters by their own names, and by those of their node groups.
	byName   map[string][]*fleetv1.WorkloadCluster
	clusters []*fleetv1.WorkloadCluster
	catalogs []*fleetv1.VersionCatalog
	declared map[string]model.Declaration
}

// NewScanner takes all clusters of the namespace, whether or not a repository declares them.
func NewScanner(clusters []*fleetv1.WorkloadCluster, catalogs []*fleetv1.VersionCatalog) Scanner {
	s := Scanner{byName: map[string][]*fleetv1.WorkloadCluster{}, clusters: clusters, catalogs: catalogs}
	for _, wc := range clusters {
		for _, name := range namesOf(wc) {
			s.byName[name] = append(s.byName[name], wc)
		}
	}
	return s
}

// WithDeclarations returns a Scanner that knows which clusters have their files at another path. The argument is from model.Declarations.
func (s Scanner) WithDeclarations(declared map[string]model.Declaration) Scanner {
	s.declared = declared
	return s
}

func namesOf(wc *fleetv1.WorkloadCluster) []string {
	names := []string{wc.Spec.Cluster.Name}
	for _, o := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		names = append(names, o.Name)
	}
	return names
}

// Scan returns the content of the files at the path of a cluster, or why nothing may be committed to them.
func (s Scanner) Scan(wc *fleetv1.WorkloadCluster, path string, files []git.File) (Content, error) {
	markers, err := FindMarkers(path, files)
	if err != nil {
		return Content{}, err
	}
	for _, m := range markers {
		if other := s.otherOwner(wc, m.Document); other != "" {
			return Content{}, fmt.Errorf("%s:%d: the marker is in a document of cluster %s, which a commit would upgrade too; give each cluster its "+
				"own file or directory in spec.path", m.Path, m.Line, other)
		}
	}
	running := ptr.Deref(wc.Status.ControlPlane, fleetv1.OwnerStatus{}).Version
	content := Content{Markers: markers, Doubts: slices.Concat(IgnoredMarkers(files), MarkerDoubts(markers, running), unknownOwners(wc, markers, files))}
	content.markerDoubt = cmp.Or(content.Doubts...)
	if !HasVersion(markers) && !s.implyVersion(wc, markers, files) {
		return Content{}, content.Explain(MissingVersion(path, files))
	}
	content.Doubts = append(s.newLayout(wc, path, files, markers).markForeign(), content.Doubts...)
	content.Unmarked = FindUnmarked(files, markers, MarkerTexts(markers...))
	content.declarations = findDeclarations(files, markers)
	return content, nil
}

// otherOwner returns the other cluster to which a document belongs, or an empty string. A tool may still change its names, with a prefix,
// a namespace or a variable.
func (s Scanner) otherOwner(wc *fleetv1.WorkloadCluster, d Document) string {
	name, own := cmp.Or(d.Cluster, d.Name), wc.Spec.Cluster
	isOwnName := name == own.Name || d.Cluster == "" && slices.Contains(namesOf(wc), name)
	if isOwnName && cmp.Or(d.Namespace, own.Namespace) == own.Namespace {
		return ""
	}
	for _, other := range s.byName[name] {
		// A HelmRelease or an Application with the name of a cluster can be in any namespace.
		byName := !isOwnName && name == other.Spec.Cluster.Name
		if other.Name != wc.Name && (byName || cmp.Or(d.Namespace, own.Namespace) == other.Spec.Cluster.Namespace) {
			return other.Path()
		}
	}
	return ""
}

// unknownOwners warns of marked documents that name a cluster which the hub does not know. A tool may rename it, or it may be in a
// management cluster that is not registered.
func unknownOwners(wc *fleetv1.WorkloadCluster, markers []Marker, files []git.File) (all []string) {
	patches, seen := kustomizePatches(files), map[string]bool{}
	for _, m := range markers {
		name := m.Document.Cluster
		if seen[name] || patches[m.Path] || strings.Contains(wc.Spec.Cluster.Name, name) || strings.ContainsAny(name, "${") {
			continue
		}
		seen[name] = true
		all = append(all, fmt.Sprintf("%s:%d: the marker is in a document of cluster %.100q, which the hub does not know; if that is another "+
			"cluster, move the document out of spec.path, or a commit upgrades it too", m.Path, m.Line, name))
	}
	return all
}

// imageName matches the name of a value that sets no version in a spec, although each release has its own.
var imageName = regexp.MustCompile(`(?i:image|^ami|templateID)|AMI|Ami`)

// implyVersion lets other markers stand for the version. It returns false if a version marker was more likely forgotten. A new image would
// then reach machines of the old version.
func (s Scanner) implyVersion(wc *fleetv1.WorkloadCluster, markers []Marker, files []git.File) bool {
	running := strings.TrimPrefix(ptr.Deref(wc.Status.ControlPlane, fleetv1.OwnerStatus{}).Version, "v")
	if running == "" || len(FindUnmarked(files, markers, []string{running})) > 0 {
		return false
	}
	implyVersion(markers, s.releases(wc))
	if !HasVersion(markers) {
		ImplyFromMetadata(markers)
	}
	return HasVersion(markers) || slices.ContainsFunc(markers, func(m Marker) bool {
		return m.UsesValues() && !slices.ContainsFunc(m.ValueNames(), imageName.MatchString)
	})
}

// releases returns the versions of all catalogs, with those values for a cluster that can imply them.
func (s Scanner) releases(wc *fleetv1.WorkloadCluster) (all []Release) {
	for _, catalog := range s.catalogs {
		for _, listed := range catalog.Spec.Versions {
			release, values := Release{Version: listed.Version, Values: map[string]string{}}, listed.Values
			for _, v := range values {
				if !imageName.MatchString(v.Name) {
					release.Values[v.Name], _ = fleetv1.ValueFor(values, v.Name, wc.Labels)
				}
			}
			all = append(all, release)
		}
	}
	return all
}

// DeclaredVersions returns the versions that Git must have for a cluster with a control plane.
func DeclaredVersions(wc *fleetv1.WorkloadClusterStatus) []string {
	specs := []string{wc.ControlPlane.Version}
	for _, pool := range wc.Pools {
		if wc.ClusterClass == "" {
			specs = append(specs, pool.Version)
		}
	}
	return specs
}
