// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// Hold keeps Cluster API from replacing machines. An upgrade that stops leaves it on purpose.
type Hold struct {
	// Namespace on the hub, and Cluster as <management cluster>/<namespace>/<name>.
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`
	// Kind and Name of the object in the management cluster.
	Kind string `json:"kind"`
	Name string `json:"name"`
	// Command releases the hold. It needs the kubeconfig context of the management cluster.
	Command string `json:"command"`
	// Version is what Cluster API installs once the hold is released; empty if it is not known.
	Version string `json:"version,omitempty"`
	// BlockedBy is a VersionCatalog that blocks that version.
	BlockedBy string `json:"blockedBy,omitempty"`
}

// HoldsOf returns the holds on a cluster that no upgrade is working on.
func HoldsOf(wc *fleetv1.WorkloadCluster) []Hold {
	type metadata struct {
		Namespace string `json:"namespace"`
		Name      string `json:"name"`
	}
	type object struct {
		APIVersion string   `json:"apiVersion"`
		Kind       string   `json:"kind"`
		Metadata   metadata `json:"metadata"`
	}
	var all []Hold
	for _, h := range wc.Status.Holds {
		text, _ := json.Marshal(object{h.APIVersion, h.Kind, metadata{wc.Spec.Cluster.Namespace, h.Name}}) // strings cannot fail
		all = append(all, Hold{
			Namespace: wc.Namespace, Cluster: wc.Path(), Kind: h.Kind, Name: h.Name, Version: heldVersion(wc.Status, h),
			Command: "echo '" + strings.NewReplacer("'", `\u0027`, " ", `\u0020`).Replace(string(text)) +
				"' | kubectl --context=… apply --server-side --field-manager=" + fleetv1.HoldFieldManager + " -f -",
		})
	}
	return all
}

// heldVersion is the version of a paused pool. Deferred pools get that of the topology, which the control plane has if it is ahead of them.
func heldVersion(s fleetv1.WorkloadClusterStatus, h fleetv1.Hold) string {
	for _, pool := range s.Pools {
		switch {
		case pool.Kind == h.Kind && pool.Name == h.Name && s.ClusterClass == "":
			return pool.Version
		case s.ClusterClass != "" && s.ControlPlane != nil && (pool.Version != s.ControlPlane.Version || pool.Kind == h.Kind && pool.Name == h.Name):
			return s.ControlPlane.Version
		}
	}
	return ""
}

// Holds is HoldsOf, with the catalogs that block their versions.
func (in Input) Holds(wc *fleetv1.WorkloadCluster) []Hold {
	all := HoldsOf(wc)
	for i, h := range all {
		blocks := func(c fleetv1.VersionCatalog) bool { return c.Namespace == h.Namespace && c.Blocks(h.Version) }
		if at := slices.IndexFunc(in.Catalogs, blocks); at >= 0 {
			all[i].BlockedBy = in.Catalogs[at].Name
		}
	}
	return all
}

// Effect says what the release of the hold installs.
func (h Hold) Effect() string {
	if h.BlockedBy != "" {
		return "WARNING: releasing the hold installs " + h.Version + ", which VersionCatalog " + h.BlockedBy + " blocks"
	}
	return "Releasing the hold installs " + cmp.Or(h.Version, "the version of the stopped upgrade")
}

// Describe says what is held.
func (h Hold) Describe() string {
	if h.Kind == "Cluster" {
		return "pools are deferred in spec.topology"
	}
	return h.Kind + " " + h.Name + " is paused"
}

// holds returns those of the report's clusters, except where a rollout is going to continue. One whose version is refused is not.
func (x *index) holds(r Report) []Hold {
	var all []Hold
	for i := range x.WorkloadClusters {
		wc := &x.WorkloadClusters[i]
		if len(wc.Status.Holds) == 0 || r.comes(wc.Path()) && !r.isRefused(wc.Path()) {
			continue
		}
		has := func(ro Rollout) bool {
			return slices.ContainsFunc(ro.clusters(), func(c Cluster) bool { return c.Name == wc.Path() })
		}
		if x.Policy == "" || slices.ContainsFunc(r.Rollouts, has) {
			all = append(all, x.Holds(wc)...)
		}
	}
	slices.SortStableFunc(all, func(a, b Hold) int { return strings.Compare(a.Namespace+"/"+a.Cluster, b.Namespace+"/"+b.Cluster) })
	return all
}

func (r Report) isRefused(path string) bool {
	refused := func(c Cluster) bool {
		return c.Name == path && c.Why != nil && c.Why.Reason == policy.ReasonVersionRefused
	}
	return slices.ContainsFunc(r.Rollouts, func(ro Rollout) bool { return !ro.ended() && slices.ContainsFunc(ro.clusters(), refused) })
}

func (r Report) needsOfHolds() []Need {
	var needs []Need
	for _, h := range r.Holds {
		needs = append(needs, Need{
			What: "cluster " + r.name(h.Namespace, h.Cluster) + " is held by an upgrade that has stopped: " + h.Describe(),
			Next: []Way{{"A retry or a new rollout continues it. " + h.Effect() + ". To let Cluster API replace the machines now, run this " +
				"against the management cluster:", h.Command}},
		})
	}
	return needs
}
