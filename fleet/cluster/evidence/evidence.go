// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package evidence

import (
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy/version"
)

// The replicas and conditions in the status of a node group can be stale, so they can only contradict a target. The kubelet versions of
// the Machines can confirm it, and so can the API server and the Nodes of the workload cluster. If all Machines report v1.35.9 and one
// Node still has v1.35.4, the node group is not verified.

// These are the names of the sources as they appear in statuses.
const (
	Kubelets        = "Kubelets"
	Status          = "Status"
	ProviderVersion = "ProviderVersion"
	APIServer       = "APIServer"
	Nodes           = "Nodes"
	// KubeadmConfig is read only for an abort. It can contradict the target, but confirms nothing.
	KubeadmConfig = "KubeadmConfig"
	// K8sdUpgradeSource concerns the whole cluster. It is stored with the first node group, and verifies none.
	K8sdUpgradeSource = "K8sdUpgrade"
)

// Subject is a node group with its target.
type Subject struct {
	State   *workload.ClusterState
	Group   workload.NodeGroup
	Version string
	// NewMachines means that Cluster API replaces its machines. Otherwise its spec and its status keep the old version.
	NewMachines bool
	// NewTemplate means that this upgrade changes its machine template, or names a ClusterClass or variables.
	NewTemplate bool
	// Revisions has the snap revision that each Node must report, if one is expected.
	Revisions map[string]string
	// Workload is nil unless the workload cluster was read.
	Workload *Workload
}

// finding is the result of one source. The zero value neither confirms nor contradicts.
type finding struct {
	confirms      bool
	contradiction string
}

var sources = [...]struct {
	name string
	read func(Subject) finding
}{{Kubelets, kubelets}, {ProviderVersion, providerVersion}, {Status, status}, {APIServer, apiServer}, {Nodes, nodes}, {KubeadmConfig, kubeadmConfig}}

// Collect returns the sources that confirm or contradict the target. If the workload cluster was not read, its results are taken from an
// earlier call, so that an outage does not end a contradiction.
func Collect(s Subject, earlier []fleetv1.Evidence) (all []fleetv1.Evidence) {
	for _, source := range sources {
		if f := source.read(s); f != (finding{}) {
			all = append(all, fleetv1.Evidence{Source: source.name, Contradiction: fleetv1.BoundTo(fleetv1.MaxText, f.contradiction)})
		}
	}
	for _, e := range earlier {
		if s.Workload == nil && FromWorkload(e) {
			all = append(all, e)
		}
	}
	return all
}

// FromWorkload reports whether a source is in the workload cluster.
func FromWorkload(e fleetv1.Evidence) bool {
	return e.Source == APIServer || e.Source == Nodes || e.Source == KubeadmConfig
}

// Contradiction returns the first contradiction, or an empty string.
func Contradiction(all []fleetv1.Evidence) string {
	if i := slices.IndexFunc(all, func(e fleetv1.Evidence) bool { return e.Contradiction != "" }); i >= 0 {
		return all[i].Contradiction
	}
	return ""
}

// Unverified returns why the evidence does not verify a node group; empty if it does.
func (s Subject) Unverified(all []fleetv1.Evidence) string {
	switch {
	case len(all) > 0:
		return Contradiction(all)
	case s.NeedsWorkload():
		return s.Group.ID() + " has no kubelets, and its status.version only copies a spec"
	}
	return "nothing reports which version " + s.Group.ID() + " runs"
}

// NeedsWorkload reports whether only the workload cluster can confirm the target. k0s takes status.version from the specs of its
// Machines. It changes those after a node has reported the version, unless it replaces the machines.
func (s Subject) NeedsWorkload() bool {
	p := s.State.Provider()
	return s.Group.Hosted() && !p.Hosted && p.Kinds != nil && (s.Group.Recreates || s.NewTemplate)
}

// Expected is the version that the nodes must run. A MachinePool or a hosted control plane keeps a newer version in its spec, and is
// upgraded until it has that.
func (s Subject) Expected() string {
	switch g := s.Group; {
	case !s.NewMachines:
		return s.Version
	case (g.Summary != nil || g.GVK.Kind == capi.MachinePoolKind) && version.Newer(g.Version, s.Version):
		return s.State.KubeletFor(g.Version)
	}
	return s.State.KubeletFor(s.Version)
}
