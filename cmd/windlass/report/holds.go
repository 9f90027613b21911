// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"encoding/json"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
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
			Namespace: wc.Namespace, Cluster: wc.Path(), Kind: h.Kind, Name: h.Name,
			Command: "echo '" + strings.NewReplacer("'", `\u0027`, " ", `\u0020`).Replace(string(text)) +
				"' | kubectl --context=… apply --server-side --field-manager=" + fleetv1.HoldFieldManager + " -f -",
		})
	}
	return all
}

// Describe says what is held.
func (h Hold) Describe() string {
	if h.Kind == "Cluster" {
		return "pools are deferred in spec.topology"
	}
	return h.Kind + " " + h.Name + " is paused"
}

// holds returns those of the report's clusters, except where a rollout is going to continue.
func (x *index) holds(r Report) []Hold {
	var all []Hold
	for i := range x.WorkloadClusters {
		wc := &x.WorkloadClusters[i]
		if len(wc.Status.Holds) == 0 || r.comes(wc.Path()) {
			continue
		}
		has := func(ro Rollout) bool {
			return slices.ContainsFunc(ro.clusters(), func(c Cluster) bool { return c.Name == wc.Path() })
		}
		if x.Policy == "" || slices.ContainsFunc(r.Rollouts, has) {
			all = append(all, HoldsOf(wc)...)
		}
	}
	slices.SortStableFunc(all, func(a, b Hold) int { return strings.Compare(a.Namespace+"/"+a.Cluster, b.Namespace+"/"+b.Cluster) })
	return all
}

func (r Report) needsOfHolds() []Need {
	var needs []Need
	for _, h := range r.Holds {
		needs = append(needs, Need{
			What: "cluster " + r.name(h.Namespace, h.Cluster) + " is held by an upgrade that has stopped: " + h.Describe(),
			Next: []Way{{"A retry or a new rollout continues it. To let Cluster API replace the machines now, run this against the " +
				"management cluster:", h.Command}},
		})
	}
	return needs
}
