// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// manifest is for the clusters whose tool windlass repository new does not know. The API server rejects it until it is complete.
const manifest = `apiVersion: fleet.windlass.dev/v1alpha1
kind: ClusterRepository
metadata: {name: …, namespace: %q}
spec:
  url: …
  branch: …
  path: … # of each cluster, such as clusters/${cluster.name}
  secretRef: {name: …}
  clusters: {}
  clusterNames: [%s]
`

// Declared returns the inventory as it is after the steps of Repositories.
func (s DeclaredSelection) Declared() model.Snapshot {
	inv := s.Inventory
	if len(s.Omitted) == 0 {
		return inv
	}
	repo := &fleetv1.ClusterRepository{Spec: fleetv1.ClusterRepositorySpec{Clusters: &metav1.LabelSelector{}}}
	repo.Name = "(new)"
	for _, wc := range s.Omitted {
		repo.Spec.ClusterNames = append(repo.Spec.ClusterNames, wc.Path())
	}
	inv.Repositories = append(slices.Clip(inv.Repositories), repo)
	return inv
}

// Repositories returns the steps after which the policies select the omitted clusters. namespace contains the policies.
func (s DeclaredSelection) Repositories(namespace, hubFlags string) (notes []DeclarerNote) {
	var known, others []*fleetv1.WorkloadCluster
	for _, wc := range s.Omitted {
		if wc.Status.GitOps != nil {
			known = append(known, wc)
		} else {
			others = append(others, wc)
		}
	}
	if len(known) > 0 {
		connect := advice.Step{Verb: "repository new", Namespace: namespace, Flags: []string{"--checkout=."}}
		notes = append(notes, DeclarerNote{
			Message:  "To upgrade " + byTool(known) + " by commits, run this in a clone of the repository (docs/platforms/gitops.md)",
			Commands: []string{connect.Command("", hubFlags)},
		})
	}
	if len(others) > 0 {
		var names []string
		for _, wc := range others {
			names = append(names, wc.Path())
		}
		notes = append(notes, DeclarerNote{
			Message:  "To upgrade " + byTool(others) + " by commits, mark the versions in Git, create a Secret (docs/reference/markers.md), and complete and apply this on the hub",
			Manifest: fmt.Sprintf(manifest, namespace, strings.Join(names, ", ")),
		})
	}
	if len(notes) == 0 {
		return nil
	}
	return append(notes, DeclarerNote{Message: "Alternatively, make the tool ignore the versions and node images, and annotate the Cluster with " +
		fleetv1.VersionIgnoredAnnotation + "=true (docs/reference/gitops.md#upgrade-without-commits)"})
}
