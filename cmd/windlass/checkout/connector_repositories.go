// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// maxNames is the limit of spec.clusterNames.
const maxNames = 500

// repositories gives the clusters whose paths have the same pattern one ClusterRepository. An existing one keeps its settings, so
// that applying the output again changes nothing, and a new one copies them from another of the same branch.
func (r ConnectRequest) repositories(url, branch string, clusters []markOutcome) (printed []*fleetv1.ClusterRepository, secret string) {
	var all []*fleetv1.ClusterRepository
	for _, repo := range r.Repositories {
		all = append(all, repo.DeepCopy())
	}
	ofBranch := func(repo *fleetv1.ClusterRepository) bool { return repo.Spec.URL == url && repo.Spec.Branch == branch }
	existing := model.Declarations(all, r.Clusters)
	for _, c := range clusters {
		pattern := r.pathPattern(c.Path, c.Cluster)
		repo := existing[c.Cluster.Name].Repository
		if repo == nil {
			repo = find(all, func(other *fleetv1.ClusterRepository) bool {
				names := len(other.Spec.ClusterNames)
				return ofBranch(other) && other.Spec.Path == pattern && names > 0 && names < maxNames && other.Spec.Clusters.Size() == 0
			})
			if repo == nil {
				repo = r.newRepository(all, url, branch, find(all, ofBranch))
				repo.Spec.Path = pattern
				all = append(all, repo)
			}
			repo.Spec.ClusterNames = append(repo.Spec.ClusterNames, c.Cluster.Path())
		}
		secret = cmp.Or(secret, repo.Spec.SecretRef.Name)
		if len(repo.Spec.ClusterNames) > 0 && !slices.Contains(printed, repo) {
			printed = append(printed, repo)
		}
	}
	return printed, secret
}

func find(all []*fleetv1.ClusterRepository, is func(*fleetv1.ClusterRepository) bool) *fleetv1.ClusterRepository {
	if i := slices.IndexFunc(all, is); i >= 0 {
		return all[i]
	}
	return nil
}

func (r ConnectRequest) newRepository(all []*fleetv1.ClusterRepository, url, branch string, like *fleetv1.ClusterRepository) *fleetv1.ClusterRepository {
	name, taken := "clusters", model.ByName(all)
	for n := 2; taken[name] != nil; n++ {
		name = fmt.Sprintf("clusters-%d", n)
	}
	spec := fleetv1.ClusterRepositorySpec{URL: url, Branch: branch, SecretRef: fleetv1.SecretRef{Name: name + "-git"}}
	if like != nil {
		spec = *like.Spec.DeepCopy()
	}
	spec.Clusters = &metav1.LabelSelector{}
	spec.ClusterNames = nil
	return &fleetv1.ClusterRepository{Namespace: r.Namespace, Name: name, Spec: spec}
}

// pathPattern replaces the name and the namespace of a cluster in its path with variables, unless the result would also be the path
// of another cluster.
func (r ConnectRequest) pathPattern(literal string, wc *fleetv1.WorkloadCluster) string {
	own, segments := wc.Spec.Cluster, strings.Split(literal, "/")
	i := slices.IndexFunc(segments, func(s string) bool { return s == own.Name || s == own.Name+path.Ext(s) })
	if i < 0 {
		i = len(segments) - 1
	}
	at := wordIndexes(segments[i], own.Name)
	if len(at) == 0 {
		return literal
	}
	segments[i] = segments[i][:at[0]] + "${cluster.name}" + segments[i][at[0]+len(own.Name):]
	i = slices.Index(segments, own.Namespace)
	if i >= 0 {
		segments[i] = "${cluster.namespace}"
	}
	for _, other := range r.Clusters {
		inOtherDirectory := i >= 0 && other.Spec.Cluster.Namespace != own.Namespace
		if other != wc && other.Spec.Cluster.Name == own.Name && !inOtherDirectory {
			return literal
		}
	}
	return strings.Join(segments, "/")
}

// declarations returns where the hub is going to look for each cluster, once the drafted objects are applied.
func (r ConnectRequest) declarations(drafted []*fleetv1.ClusterRepository) map[string]model.Declaration {
	replaced := model.ByName(drafted)
	kept := slices.DeleteFunc(slices.Clone(r.Repositories), func(repo *fleetv1.ClusterRepository) bool { return replaced[repo.Name] != nil })
	return model.Declarations(append(kept, drafted...), r.Clusters)
}

// refusals returns the clusters that the hub would refuse, or whose markers it would not find.
func refusals(declared map[string]model.Declaration, clusters []markOutcome) (refused []markOutcome) {
	for _, c := range clusters {
		d := declared[c.Cluster.Name]
		problem := d.Problem
		i := slices.IndexFunc(c.Files, func(file string) bool { return !within(file, path.Clean(d.Path)) })
		if problem == "" && i >= 0 {
			problem = fmt.Sprintf("ClusterRepository %s declares it at %q, but %s needs a marker; set spec.path to %q", d.Repository.Name, d.Path, c.Files[i], c.Path)
		}
		if problem != "" {
			refused = append(refused, markOutcome{Cluster: c.Cluster, Problem: problem})
		}
	}
	return refused
}

// YAML returns the manifests of the ClusterRepositories.
func (r *Connection) YAML() (string, error) {
	var documents []string
	for _, repo := range r.Repositories {
		data, err := yaml.Marshal(fleetv1.ClusterRepository{
			APIVersion: fleetv1.GroupVersion.String(), Kind: "ClusterRepository",
			Namespace: repo.Namespace, Name: repo.Name, Labels: repo.Labels, Spec: repo.Spec,
		})
		if err != nil {
			return "", err
		}
		documents = append(documents, string(data))
	}
	return strings.Join(documents, "---\n"), nil
}
