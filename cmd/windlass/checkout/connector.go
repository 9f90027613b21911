// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// The code in connector*.go implements windlass repository new. It finds the clusters that Flux or Argo CD applies from a checkout,
// has their lines marked, and drafts the ClusterRepositories that declare them. A cluster is either connected completely, or none of
// its files is edited and the result has the cause.

const referencePage = "docs/reference/markers.md"

// ConnectRequest has the inventory of one namespace of the hub, and the root of a clone.
type ConnectRequest struct {
	Dir, Namespace string
	Clusters       []*fleetv1.WorkloadCluster
	Repositories   []*fleetv1.ClusterRepository
	// Readers returns the contexts that may be those of a management cluster.
	Readers func(managementCluster string) []*ApplierReader
}

// Connection has the changes that connect the clusters. Nothing has been written yet.
type Connection struct {
	// Repositories are new, or name a connected cluster in clusterNames.
	Repositories []*fleetv1.ClusterRepository
	// Secret is the name of the credential for URL.
	Secret, URL string

	// isSecretInUse means that a ClusterRepository of the hub already names Secret.
	isSecretInUse bool

	dir, branch string
	files       map[string][]byte
	// created are the names in files that do not exist in the checkout yet.
	created   []string
	settings  []*setting
	connected []markOutcome
	omitted   []markOutcome
}

// Draft decides what to change.
func (r ConnectRequest) Draft(ctx context.Context) (*Connection, error) {
	git, err := openClone(r.Dir)
	if err != nil {
		return nil, err
	}
	checkout, err := Open(r.Dir)
	if err != nil {
		return nil, err
	}
	defer func() { _ = checkout.Close() }() // It was only read.
	result := &Connection{dir: r.Dir}
	found, err := r.locateAll(ctx, checkout, git, result)
	if err != nil || len(found) == 0 {
		return result, err
	}
	if found, err = result.chooseBranch(found, git); err != nil {
		return nil, err
	}
	result.URL = found[0].url
	checkout.URL = result.URL
	// A cluster that the hub would refuse must get no markers, so the others are marked again without it.
	for len(found) > 0 {
		var clusters []clusterToMark
		for _, l := range found {
			clusters = append(clusters, clusterToMark{Inventory: l.cluster, Source: l.source})
		}
		marked := markClusters(checkout, r.Dir, clusters)
		connected := slices.DeleteFunc(slices.Clone(marked.Clusters), hasProblem)
		repositories, secret := r.repositories(result.URL, result.branch, connected)
		declared := r.declarations(repositories)
		refused := refusals(declared, connected)
		if len(refused) == 0 {
			result.Repositories = repositories
			result.Secret = secret
			result.isSecretInUse = slices.ContainsFunc(r.Repositories, func(old *fleetv1.ClusterRepository) bool { return old.Spec.SecretRef.Name == secret })
			result.connected = connected
			result.omitted = append(result.omitted, slices.DeleteFunc(marked.Clusters, func(o markOutcome) bool { return !hasProblem(o) })...)
			if err := result.checkTools(ctx, found, declared); err != nil {
				return nil, err
			}
			result.files = checkout.apply(slices.Concat(marked.edits, result.editSettings(ctx, checkout, git)))
			result.created = slices.DeleteFunc(slices.Sorted(maps.Keys(result.files)), checkout.exists)
			return result, nil
		}
		result.omitted = append(result.omitted, refused...)
		found = slices.DeleteFunc(found, func(l located) bool {
			return slices.ContainsFunc(refused, func(o markOutcome) bool { return o.Cluster == l.cluster })
		})
	}
	return result, nil
}

func hasProblem(o markOutcome) bool { return o.Problem != "" }

func (r *Connection) omit(wc *fleetv1.WorkloadCluster, problem string) {
	r.omitted = append(r.omitted, markOutcome{Cluster: wc, Problem: problem})
}

// locateAll fails if no tool applies a cluster, or if all are in other repositories.
func (r ConnectRequest) locateAll(ctx context.Context, checkout *Checkout, git clone, result *Connection) (found []located, err error) {
	var elsewhere []error
	for _, wc := range r.Clusters {
		switch tool := wc.Status.GitOps; {
		case tool == nil, strings.HasPrefix(tool.Object, "Helm release"):
			continue
		case wc.Status.DeclaredBy != nil && wc.Status.DeclaredBy.IgnoresVersion:
			result.omit(wc, "its tool ignores the version, so the hub upgrades it without commits")
			continue
		}
		l, err := r.locateCluster(ctx, checkout, git, wc)
		if err == nil {
			found = append(found, l)
			continue
		}
		result.omit(wc, err.Error())
		if errors.Is(err, errElsewhere) {
			elsewhere = append(elsewhere, err)
		}
	}
	switch {
	case len(found) > 0:
	case len(result.omitted) == 0:
		return nil, fmt.Errorf("no cluster of namespace %s has the labels of Flux or the tracking annotation of Argo CD; for other tools, see %s", r.Namespace, referencePage)
	case len(elsewhere) == len(result.omitted):
		return nil, fmt.Errorf("--checkout %q is a clone of %s, which has none of the clusters. For %s, %w; specify a clone of that",
			r.Dir, policy.JoinNames(git.remotes), result.omitted[0].Cluster.Path(), elsewhere[0])
	}
	return found, ctx.Err()
}

// chooseBranch keeps the clusters of the branch that is checked out. On any other branch, the user prepares a pull request, whose
// target is clear only if all clusters follow the same one.
func (r *Connection) chooseBranch(found []located, git clone) (kept []located, err error) {
	var branches []string
	for _, l := range found {
		branches = append(branches, l.branch)
	}
	branches = slices.Compact(slices.Sorted(slices.Values(branches)))
	switch {
	case branches[0] == "":
		return nil, fmt.Errorf("--checkout %q does not show the default branch of its remote; check out that branch", r.dir)
	case slices.Contains(branches, git.branch):
		r.branch = git.branch
	case len(branches) == 1:
		r.branch = branches[0]
	default:
		return nil, fmt.Errorf("the clusters follow the branches %s; check out each of those in --checkout %q, and run the command for it", policy.JoinNames(branches), r.dir)
	}
	for _, l := range found {
		if l.branch == r.branch {
			kept = append(kept, l)
		} else {
			r.omit(l.cluster, "it follows branch "+l.branch+"; check that out, and run the command again")
		}
	}
	return kept, nil
}

// IsEmpty reports whether no cluster is connected.
func (r *Connection) IsEmpty() bool { return len(r.connected) == 0 }

// WriteMarkers edits the working tree. It checks all files first, so that a read-only one does not leave half of a cluster's markers.
func (r *Connection) WriteMarkers() (err error) {
	root, err := os.OpenRoot(r.dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, root.Close()) }()
	existing := slices.DeleteFunc(slices.Sorted(maps.Keys(r.files)), func(name string) bool { return slices.Contains(r.created, name) })
	for _, name := range existing {
		file, err := root.OpenFile(name, os.O_WRONLY, 0)
		if err != nil {
			return fmt.Errorf("no file was changed, because %s is not writable: %w", name, errors.Unwrap(err))
		}
		_ = file.Close() // Nothing was written.
	}
	for _, name := range slices.Concat(r.created, existing) { // A new file has no effect until a kustomization lists it.
		if err := root.WriteFile(name, r.files[name], 0o644); err != nil {
			return err
		}
	}
	return nil
}
