// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"fmt"
	"iter"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The hub edits all markers below the path of a cluster. If eu-1 has clusters/eu and eu-2 has clusters/eu/2, a commit for the former
// would also upgrade the latter. This file expands the paths, and finds such overlaps.

const examplePath = "clusters/${cluster.namespace}/${cluster.name}"

var pathVariable = regexp.MustCompile(`\$(\{[^}]*\})?`)

// clusterPath expands spec.path of a repository for a cluster, or else returns a problem.
func clusterPath(repo *fleetv1.ClusterRepository, wc *fleetv1.WorkloadCluster) (expanded, problem string) {
	field := "spec.path of ClusterRepository " + repo.Name
	expanded = pathVariable.ReplaceAllStringFunc(repo.Spec.Path, func(variable string) string {
		switch key, isLabel := strings.CutPrefix(strings.TrimSuffix(variable, "}"), "${cluster.labels."); {
		case variable == "${cluster.name}":
			return wc.Spec.Cluster.Name
		case variable == "${cluster.namespace}":
			return wc.Spec.Cluster.Namespace
		case variable == "${managementCluster}":
			return wc.Spec.ManagementCluster
		case !isLabel:
			problem = fmt.Sprintf("%s has the unknown variable %s: use, for example, %s", field, variable, examplePath)
		case wc.Labels[key] == "":
			problem = fmt.Sprintf("%s uses the label %s, which is missing or empty on the WorkloadCluster: set it on the Cluster", field, key)
		default:
			return wc.Labels[key]
		}
		return ""
	})
	switch {
	case problem != "":
		return "", problem
	case expanded == "", path.IsAbs(expanded), slices.Contains(strings.Split(expanded, "/"), ".."):
		return "", fmt.Sprintf("%s results in %q, which is not inside the repository: use, for example, %s", field, expanded, examplePath)
	}
	return path.Clean(expanded), ""
}

// place is the path of a cluster on a branch. Its key is a prefix of the keys of all places inside it.
type place struct {
	cluster   *fleetv1.WorkloadCluster
	path, key string
}

func newPlace(wc *fleetv1.WorkloadCluster, spec *fleetv1.ClusterRepositorySpec, at string) place {
	address := spec.URL
	if u, err := url.Parse(address); err == nil { // The SSH and HTTPS addresses of a repository usually differ only in the rest.
		address = strings.ToLower(u.Host) + strings.TrimSuffix(path.Clean(u.Path), ".git")
	}
	return place{wc, at, address + "\x00" + spec.Branch + "\x00" + strings.TrimPrefix(at+"/", "./")}
}

// likelyPlaces returns where the layouts of the repositories put clusters that none of them selects. Their files may be there nonetheless,
// with markers. A path without variables says nothing about other clusters.
func likelyPlaces(repos []*fleetv1.ClusterRepository, undeclared []*fleetv1.WorkloadCluster) (all []place) {
	seen := map[[3]string]bool{}
	for _, repo := range repos {
		layout := [3]string{repo.Spec.URL, repo.Spec.Branch, repo.Spec.Path}
		if seen[layout] || !pathVariable.MatchString(repo.Spec.Path) {
			continue
		}
		seen[layout] = true
		for _, wc := range undeclared {
			if at, problem := clusterPath(repo, wc); problem == "" {
				all = append(all, newPlace(wc, &repo.Spec, at))
			}
		}
	}
	return all
}

// overlaps sorts places, and yields each one that equals, contains or lies in another, together with such another one.
func overlaps(places []place) iter.Seq2[place, place] {
	slices.SortFunc(places, func(a, b place) int {
		return cmp.Or(cmp.Compare(a.key, b.key), cmp.Compare(a.cluster.Name, b.cluster.Name))
	})
	return func(yield func(own, other place) bool) {
		var outer place
		for i, p := range places {
			if i == 0 || !strings.HasPrefix(p.key, outer.key) {
				outer = p
			} else if !yield(outer, p) || !yield(p, outer) {
				return
			}
		}
	}
}
