// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// This file reads objects of the hub from YAML or JSON files. In kinds that users write, an unknown field or a
// value that the API server would reject is an error. In kinds that the hub writes, unknown fields are ignored, so that the
// inventory of a newer hub can be read.

// Objects are objects of the hub by kind.
type Objects struct {
	Policies  []*fleetv1.RolloutPolicy
	Members   []*fleetv1.ManagementCluster
	Clusters  []*fleetv1.WorkloadCluster
	Calendars []*fleetv1.MaintenanceCalendar
	Freezes   []*fleetv1.Freeze
	Checks    []*fleetv1.Check
	Catalogs  []*fleetv1.VersionCatalog
	Approvals []*fleetv1.Approval
	// Repositories declare clusters in Git.
	Repositories []*fleetv1.ClusterRepository
	// Rollouts and Upgrades were read from a hub, so that a forecast continues them.
	Rollouts []*fleetv1.Rollout
	Upgrades []*fleetv1.ClusterUpgrade
	// Notes name the files and objects that were skipped.
	Notes []string
}

// Read reads files, standard input, and the .yaml, .yml and .json files of directories in the order of their names. The
// error lists the documents that the hub would reject, with their file and position.
func Read(stdin io.Reader, paths ...string) (*Objects, error) {
	all := &collector{Objects: &Objects{}, seen: map[string]string{}, foreign: map[string][]string{}}
	reader := ManifestReader{Stdin: stdin}
	err := reader.Read(all.add, paths...)
	all.Notes = reader.Notes
	for _, kind := range slices.Sorted(maps.Keys(all.foreign)) {
		note := fmt.Sprintf("skipped %s, which is not a Windlass kind: %s", kind, policy.JoinNames(all.foreign[kind]))
		if strings.HasPrefix(kind, "Cluster ("+capi.Group+"/") {
			note += "; convert Cluster API objects with windlass inventory -f"
		}
		all.Notes = append(all.Notes, note)
	}
	return all.Objects, err
}

// collector collects the objects while files are read.
type collector struct {
	*Objects
	// seen is the file and document of each object, by kind, namespace and name.
	seen map[string]string
	// foreign are the names of the objects of other API groups, by kind.
	foreign map[string][]string
}

// Merge adds objects. If an object with the same name exists, the existing one is kept.
func (o *Objects) Merge(other *Objects) {
	o.Policies = merge(o.Policies, other.Policies)
	o.Members = merge(o.Members, other.Members)
	o.Clusters = merge(o.Clusters, other.Clusters)
	o.Calendars = merge(o.Calendars, other.Calendars)
	o.Freezes = merge(o.Freezes, other.Freezes)
	o.Checks = merge(o.Checks, other.Checks)
	o.Catalogs = merge(o.Catalogs, other.Catalogs)
	o.Approvals = merge(o.Approvals, other.Approvals)
	o.Repositories = merge(o.Repositories, slices.DeleteFunc(slices.Clone(other.Repositories), func(added *fleetv1.ClusterRepository) bool {
		// One without a namespace also replaces it, or both would declare the same clusters.
		return slices.ContainsFunc(o.Repositories, func(kept *fleetv1.ClusterRepository) bool { return kept.Namespace == "" && kept.Name == added.Name })
	}))
	o.Rollouts = merge(o.Rollouts, other.Rollouts)
	o.Upgrades = merge(o.Upgrades, other.Upgrades)
}

func merge[T metav1.Object](kept, added []T) []T {
	exists := map[string]bool{}
	for _, object := range kept {
		exists[object.GetNamespace()+"/"+object.GetName()] = true
	}
	for _, object := range added {
		if !exists[object.GetNamespace()+"/"+object.GetName()] {
			kept = append(kept, object)
		}
	}
	return kept
}
