// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package declarers

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
)

const (
	// label has the name of the drafted ClusterRepository of a Cluster.
	label = "cluster-repository"
	// unknown stands for a value that the user fills in. The API server rejects it as a URL.
	unknown = "…"
	// keptManager is the field manager whose changes Flux does not remove, as it does those of kubectl.
	keptManager = "--field-manager=flux-client-side-apply"
)

const manifest = `apiVersion: fleet.windlass.dev/v1alpha1
kind: ClusterRepository
metadata: {name: %[1]s, namespace: %[2]q}
spec:
  url: %[3]s
  branch: %[4]s
  path: %[5]s
  secretRef: {name: %[1]s-git}
  clusters: {matchLabels: {` + label + `: %[1]s}}
  onSyncTimeout: Revert
  # pushBranch: windlass   # to upgrade by pull requests (docs/platforms/pull-requests.md)
`

// place is where a ClusterRepository has its clusters. Unknown parts are empty.
type place struct{ url, branch, path string }

type repository struct {
	place
	name     string
	clusters []*fleetv1.WorkloadCluster
}

// repositories drafts ClusterRepositories for the omitted clusters.
func (s Selection) repositories() (all []repository) {
	users := map[place]int{}
	for _, wc := range s.Inventory.Clusters {
		users[placeOf(wc)]++
	}
	taken := observe.ByName(s.Inventory.Repositories)
	for _, wc := range s.Omitted {
		p := placeOf(wc)
		if users[p] > 1 { // Each cluster needs its own path.
			p.path = ""
		}
		p.path = withVariables(p.path, wc.Spec.Cluster)
		i := slices.IndexFunc(all, func(r repository) bool { return r.place == p })
		if i < 0 {
			i = len(all)
			all = append(all, repository{place: p, name: freeName(taken)})
			taken[all[i].name] = &fleetv1.ClusterRepository{}
		}
		all[i].clusters = append(all[i].clusters, wc)
	}
	return all
}

func freeName(taken map[string]*fleetv1.ClusterRepository) string {
	name := "clusters"
	for n := 2; taken[name] != nil; n++ {
		name = fmt.Sprintf("clusters-%d", n)
	}
	return name
}

// plain matches values that need no quotes in YAML. They come from a management cluster, and are not trusted.
var plain = regexp.MustCompile(`^\w([\w@:/.+~%-]*[\w/])?$`)

func placeOf(wc *fleetv1.WorkloadCluster) place {
	tool := ptr.Deref(wc.Status.GitOps, fleetv1.GitOpsStatus{})
	return place{plain.FindString(tool.URL), plain.FindString(tool.Branch), plain.FindString(tool.Path)}
}

// withVariables lets clusters share a repository whose directories have their names.
func withVariables(path string, cluster fleetv1.ObjectRef) string {
	segments := strings.Split(path, "/")
	i := slices.Index(segments, cluster.Name)
	if i < 0 {
		return path
	}
	segments[i] = "${cluster.name}"
	if i = slices.Index(segments, cluster.Namespace); i >= 0 {
		segments[i] = "${cluster.namespace}"
	}
	return strings.Join(segments, "/")
}

// Declared returns the inventory as it is after the steps of Repositories.
func (s Selection) Declared() observe.Inventory {
	inv := s.Inventory
	inv.Repositories = slices.Clip(inv.Repositories)
	inv.Clusters = slices.Clone(inv.Clusters)
	for _, r := range s.repositories() {
		selector := map[string]string{label: r.name}
		inv.Repositories = append(inv.Repositories, &fleetv1.ClusterRepository{
			ObjectMeta: metav1.ObjectMeta{Name: r.name}, Spec: fleetv1.ClusterRepositorySpec{Clusters: &metav1.LabelSelector{MatchLabels: selector}},
		})
		for _, wc := range r.clusters {
			labeled := wc.DeepCopy()
			metav1.SetMetaDataLabel(&labeled.ObjectMeta, label, r.name)
			inv.Clusters[slices.Index(inv.Clusters, wc)] = labeled
		}
	}
	return inv
}

// Repositories returns the steps after which the policies select the omitted clusters. namespace contains the policies.
func (s Selection) Repositories(namespace, hubFlags string) (notes []Note) {
	for _, r := range s.repositories() {
		path := r.path
		if path == "" {
			path = unknown + " # of each cluster, such as clusters/${cluster.name}"
		}
		text := fmt.Sprintf(manifest, r.name, namespace, orUnknown(r.url), orUnknown(r.branch), path)
		verb := "apply"
		if strings.Contains(text, unknown) {
			verb = "complete and apply"
		}
		notes = append(notes,
			Note{Message: "To upgrade " + byTool(r.clusters) + " by commits, mark the versions in Git (docs/platforms/gitops.md), and " + verb + " this on the hub", Manifest: text},
			Note{Message: "Create its Secret, with a credential that may push", Commands: r.secretCommands(namespace, hubFlags)})
		notes = append(notes, r.labelNotes()...)
	}
	if len(notes) == 0 {
		return nil
	}
	return append(notes, Note{Message: "Alternatively, make the tool ignore the versions and node images, and annotate the Cluster with " +
		fleetv1.VersionIgnoredAnnotation + "=true (docs/reference/gitops.md#upgrade-without-commits)"})
}

func orUnknown(value string) string {
	if value == "" {
		return unknown
	}
	return value
}

func (r repository) secretCommands(namespace, hubFlags string) []string {
	keys := []string{"--from-file=identity=…", "--from-file=known_hosts=…"}
	if strings.HasPrefix(r.url, "https:") {
		keys = []string{"--from-literal=username=…", "--from-file=password=…"}
	}
	create := advice.Step{Tool: advice.Kubectl, Verb: "create", Args: []string{"secret", "generic", r.name + "-git"}, Namespace: namespace, Flags: keys}
	allow := advice.Step{Tool: advice.Kubectl, Verb: "label", Args: []string{"secret", r.name + "-git", fleetv1.CredentialLabel + "=true"}, Namespace: namespace}
	return []string{create.Command("", hubFlags), allow.Command("", hubFlags)}
}

// labelNotes has one note for each management cluster.
func (r repository) labelNotes() (notes []Note) {
	names := map[string]map[string][]string{}
	flags := []string{"--overwrite"}
	for _, wc := range r.clusters {
		member, ref := wc.Spec.ManagementCluster, wc.Spec.Cluster
		if names[member] == nil {
			names[member] = map[string][]string{}
		}
		names[member][ref.Namespace] = append(names[member][ref.Namespace], ref.Name)
		if wc.Status.DeclaredBy.Tool == "Flux" {
			flags = []string{"--overwrite", keptManager}
		}
	}
	for _, member := range slices.Sorted(maps.Keys(names)) {
		note := Note{Message: "Label its Clusters, in Git or in management cluster " + member}
		for _, namespace := range slices.Sorted(maps.Keys(names[member])) {
			args := slices.Concat([]string{"clusters.cluster.x-k8s.io"}, names[member][namespace], []string{label + "=" + r.name})
			note.Commands = append(note.Commands, inMember("label", namespace, args, flags...))
		}
		notes = append(notes, note)
	}
	return notes
}
