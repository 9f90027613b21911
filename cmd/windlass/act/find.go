// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// rollout finds a Rollout by name, or the current Rollout of the policy with that name.
func (p *Commands) rollout(ctx context.Context, name string, clusters ...string) (*fleetv1.Rollout, error) {
	ro := &fleetv1.Rollout{}
	err := p.Hub.Get(ctx, client.ObjectKey{Namespace: p.Namespace, Name: name}, ro)
	if !apierrors.IsNotFound(err) {
		return ro, err
	}
	of := &fleetv1.RolloutPolicy{}
	err = p.Hub.Get(ctx, client.ObjectKey{Namespace: p.Namespace, Name: name}, of)
	switch {
	case apierrors.IsNotFound(err):
		return nil, p.noRollout(ctx, name)
	case err != nil:
		return nil, err
	case of.Status.Rollout == "":
		return nil, fmt.Errorf("policy %s has no rollout yet; %s status %[1]s -n %[3]s shows the reason", name, p.Program, p.Namespace)
	}
	current, err := p.currentOf(ctx, of, clusters)
	if err != nil {
		return nil, err
	}
	err = p.Hub.Get(ctx, client.ObjectKey{Namespace: p.Namespace, Name: current}, ro)
	if apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("rollout %s of policy %s was deleted, which cancels it; %s restart %[2]s -n %[4]s starts a new one",
			current, name, p.Program, p.Namespace)
	}
	return ro, err
}

// rolloutToRestart is like rollout, but also returns the name of one that was deleted. For a policy that waits for a restart before its
// first Rollout, that is the name of the policy.
func (p *Commands) rolloutToRestart(ctx context.Context, name string) (*fleetv1.Rollout, error) {
	ro, err := p.rollout(ctx, name)
	if err == nil {
		return ro, nil
	}
	policies, _ := kube.List[fleetv1.RolloutPolicy](ctx, p.Hub, client.InNamespace(p.Namespace)) // the first error is more useful
	for _, of := range policies {
		current := name
		if of.Name == name {
			current, _ = p.currentOf(ctx, of, nil)
		}
		if slices.Contains(of.Status.CurrentRollouts(), current) || of.Name == name && of.WaitsForRestart() {
			ro = &fleetv1.Rollout{}
			ro.Name, ro.Spec.Policy.Name = cmp.Or(current, of.Name), of.Name
			return ro, nil
		}
	}
	return nil, err
}

// noRollout returns a not-found error that lists the existing policies.
func (p *Commands) noRollout(ctx context.Context, name string) error {
	policies, err := names[fleetv1.RolloutPolicy](ctx, p)
	if err != nil {
		return err
	}
	return fmt.Errorf("there is no rollout or policy %q in namespace %q%s", name, p.Namespace, listKnownNames(name, policies))
}

// names lists the names of all objects of a kind.
func names[T any, P interface {
	*T
	client.Object
}](ctx context.Context, p *Commands) ([]string, error) {
	all, err := kube.List[T, P](ctx, p.Hub, client.InNamespace(p.Namespace))
	var list []string
	for _, o := range all {
		list = append(list, o.GetName())
	}
	return list, err
}

// listKnownNames lists the existing names for a not-found error.
func listKnownNames(name string, known []string) string {
	if len(known) == 0 {
		return "; the namespace has none; choose another namespace with --namespace"
	}
	available := "; available: " + policy.JoinNames(slices.Sorted(slices.Values(known)))
	if nearest := text.Nearest(name, known); nearest != "" {
		return fmt.Sprintf("; did you mean %s?%s", nearest, available[1:])
	}
	return available
}

// upgrades returns the ClusterUpgrades of a Rollout in plan order.
func (p *Commands) upgrades(ctx context.Context, ro *fleetv1.Rollout) ([]*fleetv1.ClusterUpgrade, error) {
	all, err := kube.List[fleetv1.ClusterUpgrade](ctx, p.Hub, client.InNamespace(p.Namespace))
	all = slices.DeleteFunc(all, func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Rollout.UID != ro.UID || cu.Spec.Ineligible != nil
	})
	model.SortByPosition(all)
	return all, err
}

// Cluster finds a cluster among paths of the form <management cluster>/<namespace>/<name>. name may be any unique suffix
// of a path, such as eu-1. where describes the searched scope in errors.
func Cluster(name, where string, paths []string) (string, error) {
	var found []string
	for _, path := range paths {
		if path == name {
			return path, nil
		}
		if strings.HasSuffix(path, "/"+name) {
			found = append(found, path)
		}
	}
	slices.Sort(found)
	switch found = slices.Compact(found); len(found) {
	case 0:
		return "", fmt.Errorf("there is no cluster %q in %s%s", name, where, listKnownNames(name, paths))
	case 1:
		return found[0], nil
	}
	return "", fmt.Errorf("%d clusters are named %q; specify one of: %s", len(found), name, policy.JoinNames(found))
}

// WorkloadCluster is Cluster for the objects of an inventory.
func WorkloadCluster(name, where string, all []*fleetv1.WorkloadCluster) (*fleetv1.WorkloadCluster, error) {
	paths := pathsOf(all)
	path, err := Cluster(name, where, paths)
	if err != nil {
		return nil, err
	}
	return all[slices.Index(paths, path)], nil
}

func pathsOf[T interface{ Path() string }](all []T) (paths []string) {
	for _, o := range all {
		paths = append(paths, o.Path())
	}
	return paths
}

// failedPaths returns the paths of the upgrades that have failed.
func failedPaths(all []*fleetv1.ClusterUpgrade) []string {
	return pathsOf(slices.DeleteFunc(slices.Clone(all), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Phase != fleetv1.UpgradeFailed }))
}

// clusters resolves several cluster names and removes duplicates.
func clusters(wanted []string, where string, paths []string) ([]string, error) {
	var found []string
	for _, name := range wanted {
		path, err := Cluster(name, where, paths)
		if err != nil {
			return nil, err
		}
		if !slices.Contains(found, path) {
			found = append(found, path)
		}
	}
	return found, nil
}
