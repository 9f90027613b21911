// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
)

// Kinds of control planes. The models follow the providers' API types and controllers, not the table in package capi.
const (
	Canonical = "CK8sControlPlane"
	Kubeadm   = "KubeadmControlPlane"
	RKE2      = "RKE2ControlPlane"
	K3s       = "KThreesControlPlane"
	// K0s runs on machines without a kubelet, with the update strategy Recreate.
	K0s       = "K0sControlPlane"
	K0smotron = "K0smotronControlPlane"
	Talos     = "TalosControlPlane"
	Kamaji    = "KamajiControlPlane"
	EKS       = "AWSManagedControlPlane"
	AKS       = "AzureManagedControlPlane"
	AKSByASO  = "AzureASOManagedControlPlane"
	GKE       = "GCPManagedControlPlane"
	// UnknownHosted is a hosted control plane that Windlass does not know.
	UnknownHosted = "ExampleControlPlane"
)

// instanceKind stands for a Pod or a cloud instance, which the hub cannot see.
const instanceKind = "Instance"

type providerModel struct {
	// template is the field of the reference to the machine template, below spec; empty for a hosted control plane.
	template string
	// cloud means that the control plane has no replicas.
	cloud bool
	// omitsUpToDate means that its machines do not report whether they are up to date.
	omitsUpToDate bool
	group         string
}

var providerModels = map[string]providerModel{
	Canonical: {template: "machineTemplate.infrastructureTemplate"},
	Kubeadm:   {template: "machineTemplate.spec.infrastructureRef"},
	RKE2:      {template: "machineTemplate.infrastructureRef", omitsUpToDate: true},
	K3s:       {template: "machineTemplate.infrastructureRef", omitsUpToDate: true},
	K0s:       {template: "machineTemplate.infrastructureRef", omitsUpToDate: true},
	Talos:     {template: "infrastructureTemplate", omitsUpToDate: true},
	K0smotron: {}, Kamaji: {}, UnknownHosted: {}, EKS: {cloud: true},
	AKS: {cloud: true, group: templateKind.Group}, GKE: {cloud: true, group: templateKind.Group},
	AKSByASO: {cloud: true, group: templateKind.Group},
}

func controlPlaneKind(kind string) schema.GroupVersionKind {
	return schema.GroupVersionKind{Group: cmp.Or(providerModels[kind].group, "controlplane.cluster.x-k8s.io"), Version: "v1beta2", Kind: kind}
}

func otherControlPlanes() (all []schema.GroupVersionKind) {
	for _, kind := range slices.Sorted(maps.Keys(providerModels)) {
		if kind != Canonical {
			all = append(all, controlPlaneKind(kind))
		}
	}
	return all
}

func (g *group) isMachinePool() bool { return g.object.GetKind() == capi.MachinePoolKind }

func (g *group) isHosted() bool {
	return g.isControlPlane() && providerModels[g.object.GetKind()].template == ""
}

// machineKind is the kind under which the machines of the group are stored.
func (g *group) machineKind() string {
	if g.isHosted() || g.isMachinePool() && !flag(g.object, "spec", "hasMachines") {
		return instanceKind
	}
	return "Machine"
}

// machinePoolStatus sets the fields that reflect the instances, and the counters that Cluster API only copies from the spec.
func (g *group) machinePoolStatus(status fields) {
	kubelets := map[string]int64{}
	var nodeRefs []any
	for _, m := range g.machines {
		if kubelet := g.node(m).Kubelet; kubelet != "" {
			kubelets[kubelet]++
			nodeRefs = append(nodeRefs, fields{"name": m.GetName()})
		}
	}
	var versions []any
	for _, v := range slices.Sorted(maps.Keys(kubelets)) {
		versions = append(versions, fields{"version": v, "replicas": kubelets[v]})
	}
	if flag(g.object, "spec", "reportsNoVersions") {
		status["nodeRefs"] = nodeRefs
	} else {
		status["versions"] = versions
	}
	status["deprecated"] = fields{"v1beta1": fields{"readyReplicas": status["readyReplicas"]}}
	status["phase"], status["readyReplicas"], status["upToDateReplicas"] = "Running", status["replicas"], int64(g.replicas())
}

// controlPlaneStatus adds the lowest version, in the provider's form.
func (g *group) controlPlaneStatus(status fields) {
	old, current := where(g.machines, g.outdated)
	reported := g.version()
	if i := slices.IndexFunc(old, func(m *unstructured.Unstructured) bool { return text(m, "spec", "version") != reported }); i >= 0 {
		reported = text(old[i], "spec", "version")
	}
	kind := g.object.GetKind()
	switch kind {
	case GKE, EKS:
		reported = strings.TrimPrefix(reported, "v")
	case Talos:
		status["conditions"] = []any{condition("MachinesSpecUpToDate", len(old) == 0, "", "")}
	case RKE2:
		status["updatedReplicas"] = int64(len(current))
	case K3s: // it omits the counter at zero
		status["conditions"] = []any{condition("MachinesSpecUpToDate", len(old) == 0, "", "")}
		if len(current) > 0 {
			status["updatedReplicas"] = int64(len(current))
		}
	case K0s, K0smotron:
		status["updatedReplicas"], status["externalManagedControlPlane"] = int64(len(current)), true
		delete(status, "observedGeneration")
		if !strings.Contains(reported, "+") {
			reported += "+k0s.0"
		}
	}
	if providerModels[kind].cloud {
		status["ready"] = status["readyReplicas"] != int64(0)
		delete(status, "replicas")
		delete(status, "readyReplicas")
		delete(status, "observedGeneration")
	}
	status["version"] = cmp.Or(text(g.object, "spec", "releaseChannelVersion"), reported)
}
