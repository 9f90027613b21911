// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Declaration is the place of a cluster in Git.
type Declaration struct {
	Repository *fleetv1.ClusterRepository
	// Path is relative to the root of the repository. Nothing may be committed for a cluster that has a Problem.
	Path, Problem string
}

// RepositoryOf returns the first repository by name that declares a cluster, or nil. Pass the repositories of the cluster's namespace.
// One whose selector cannot be read declares all clusters, so that none is written directly by mistake.
func RepositoryOf(repos []*fleetv1.ClusterRepository, wc *fleetv1.WorkloadCluster) *fleetv1.ClusterRepository {
	return indexRepositories(repos).of(wc)
}

// Declarations returns the clusters of a namespace that its repositories declare, by the name of their WorkloadCluster.
func Declarations(repos []*fleetv1.ClusterRepository, clusters []*fleetv1.WorkloadCluster) map[string]Declaration {
	if len(repos) == 0 {
		return nil
	}
	var places []place
	var undeclared []*fleetv1.WorkloadCluster
	all, index := map[string]Declaration{}, indexRepositories(repos)
	for _, wc := range clusters {
		found := index.matching(wc)
		if len(found) == 0 {
			undeclared = append(undeclared, wc)
			continue
		}
		path, problem := clusterPath(found[0].ClusterRepository, wc)
		all[wc.Name] = Declaration{found[0].ClusterRepository, path, cmp.Or(selectionProblem(found), problem)}
		if problem == "" {
			places = append(places, newPlace(wc, &found[0].Spec, path))
		}
	}
	for own, other := range overlaps(append(places, likelyPlaces(repos, undeclared)...)) {
		if d, declared := all[own.cluster.Name]; declared && d.Problem == "" {
			d.Problem = fmt.Sprintf("its path %q overlaps the path %q of cluster %s: give each cluster its own file or directory in "+
				"spec.path of ClusterRepository %s, for example %s", own.path, other.path, other.cluster.Path(), d.Repository.Name, examplePath)
			all[own.cluster.Name] = d
		}
	}
	return all
}

// selectionProblem returns why the repositories that match a cluster cannot be used, or an empty string.
func selectionProblem(found []repository) string {
	for _, r := range found {
		if r.problem != "" {
			return "ClusterRepository " + r.Name + ": " + r.problem
		}
	}
	if len(found) > 1 {
		return fmt.Sprintf("ClusterRepositories %s and %s both declare it: change spec.clusters so that only one matches", found[0].Name, found[1].Name)
	}
	return ""
}

// repository is a ClusterRepository with its parsed selector.
type repository struct {
	*fleetv1.ClusterRepository
	selector labels.Selector
	problem  string
}

func parseRepository(repo *fleetv1.ClusterRepository) repository {
	const example = "for example matchLabels: {gitops: flux}"
	r := repository{repo, labels.Everything(), repo.Spec.WhyUnknown()}
	switch selector, err := metav1.LabelSelectorAsSelector(repo.Spec.Clusters); {
	case r.problem != "" && strings.HasPrefix(repo.Spec.Unknown[0], fleetv1.UnreadablePrefix):
	case repo.Spec.Clusters == nil:
		r.problem = cmp.Or(r.problem, "spec.clusters is required, "+example)
	case err != nil:
		r.problem = fmt.Sprintf("spec.clusters: %v; it must be a label selector, %s", err, example)
	default:
		r.selector = selector
	}
	return r
}

// repositoryIndex has each repository under one label that it requires, or else under the zero key, because a fleet may have
// a repository for each cluster. One with clusterNames is instead under each of those, as a label without a name.
type repositoryIndex map[[2]string][]repository

func indexRepositories(repos []*fleetv1.ClusterRepository) repositoryIndex {
	if len(repos) == 0 {
		return nil
	}
	index := repositoryIndex{}
	for _, repo := range repos {
		r, key := parseRepository(repo), [2]string{}
		if names := repo.Spec.ClusterNames; len(names) > 0 {
			for _, path := range slices.Compact(slices.Sorted(slices.Values(names))) {
				named := [2]string{"", path}
				index[named] = append(index[named], r)
			}
			continue
		}
		for name, required := range value(repo.Spec.Clusters).MatchLabels {
			if label := [2]string{name, required}; !r.selector.Empty() && (key[0] == "" || len(index[label]) < len(index[key])) {
				key = label
			}
		}
		index[key] = append(index[key], r)
	}
	return index
}

// matching returns the repositories that declare a cluster, sorted by name.
func (x repositoryIndex) matching(wc *fleetv1.WorkloadCluster) []repository {
	if len(x) == 0 {
		return nil
	}
	found := slices.Concat(x[[2]string{}], x[[2]string{"", wc.Path()}])
	for name, has := range wc.Labels {
		found = append(found, x[[2]string{name, has}]...)
	}
	found = slices.DeleteFunc(found, func(r repository) bool { return !r.selector.Matches(labels.Set(wc.Labels)) })
	slices.SortFunc(found, func(a, b repository) int { return cmp.Compare(a.Name, b.Name) })
	return found
}

func (x repositoryIndex) of(wc *fleetv1.WorkloadCluster) *fleetv1.ClusterRepository {
	if found := x.matching(wc); len(found) > 0 {
		return found[0].ClusterRepository
	}
	return nil
}
