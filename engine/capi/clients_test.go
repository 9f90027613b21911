// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
)

// owns returns an entry of managedFields. The fields are separated by spaces, and their parts by commas.
func owns(manager, operation, fields string) map[string]any {
	entry := map[string]any{"manager": manager, "operation": operation}
	for field := range strings.FieldsSeq(fields) {
		path := strings.Split("fieldsV1,f:"+strings.ReplaceAll(field, ",", ",f:"), ",")
		_ = unstructured.SetNestedField(entry, map[string]any{}, path...)
	}
	return entry
}

func TestClientsOf(t *testing.T) {
	const (
		controlPlane = `{kind: KubeadmControlPlane, spec: {version: v1.33.4, machineTemplate: {spec: {infrastructureRef: {kind: T, name: a}}}}}`
		legacy       = `{kind: KubeadmControlPlane, spec: {version: v1.33.4, machineTemplate: {infrastructureRef: {kind: T, name: a}}}}`
		hosted       = `{kind: KamajiControlPlane, spec: {version: v1.33.4}}`
		pool         = `{kind: MachineDeployment, spec: {template: {spec: {version: v1.33.4}}}}`
		topology     = `{kind: Cluster, spec: {topology: {version: v1.33.4, classRef: {name: a}}}}`
		applied      = `{kind: KamajiControlPlane, spec: {version: v1.33.4},
 metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"spec":{"version":"v1.33.4"}}'}}}`

		upgraded = "spec,version spec,machineTemplate,spec,infrastructureRef,name"
		rest     = "spec,machineTemplate,spec,infrastructureRef,kind spec,kubeadmConfigSpec"
		whole    = upgraded + " " + rest
		hub      = "windlass-hub"
	)
	flux := capi.Declarer{Name: "kustomize-controller", Tool: "Flux", Continuous: true}
	argo := capi.Declarer{Name: "argocd-controller", Tool: "Argo CD", Continuous: true}
	helm := capi.Declarer{Name: "helm", Tool: "Helm"}
	kubectl := capi.Declarer{Name: "kubectl-client-side-apply", Tool: "kubectl"}
	by := func(d capi.Declarer, version, template string) capi.Clients {
		return capi.Clients{Declarer: d, VersionWriter: version, TemplateWriter: template}
	}
	ownedBy := func(owner string) string { return `{kind: Cluster, metadata: {ownerReferences: [` + owner + `]}}` }
	scaled := owns("keda", "Update", "spec,minReadySeconds")
	scaled["subresource"] = "scale"
	for name, c := range map[string]struct {
		object  string
		entries []any
		want    capi.Clients
	}{
		"without managed fields": {object: controlPlane},
		"client-side kubectl":    {controlPlane, []any{owns(kubectl.Name, "Update", whole)}, by(kubectl, kubectl.Name, kubectl.Name)},
		"Helm 3 after an upgrade": {
			controlPlane, []any{owns("helm", "Update", rest), owns(hub, "Update", upgraded)}, by(helm, hub, hub),
		},
		"Helm has reverted only the version": {
			controlPlane,
			[]any{owns("helm", "Apply", rest+" spec,version"), owns(hub, "Update", "spec,machineTemplate,spec,infrastructureRef,name")},
			by(helm, "helm", hub),
		},
		"Argo CD shares the values that it ignores": {
			controlPlane, []any{owns(argo.Name, "Apply", whole), owns(hub, "Update", upgraded)}, by(argo, hub, hub),
		},
		"Flux after a move and an upgrade": {
			controlPlane, []any{owns(flux.Name, "Apply", rest), owns("clusterctl", "Update", rest), owns(hub, "Update", upgraded)}, by(flux, hub, hub),
		},
		"Flux after an edit": {
			controlPlane, []any{owns(flux.Name, "Apply", rest), owns("kubectl-edit", "Update", upgraded)}, by(flux, "kubectl-edit", "kubectl-edit"),
		},
		"Flux adds only a file": {
			controlPlane, []any{owns(flux.Name, "Apply", "spec,kubeadmConfigSpec"), owns("helm", "Update", whole)}, by(helm, "helm", "helm"),
		},
		"Argo CD has adopted an object without changing it": {
			applied,
			[]any{owns(kubectl.Name, "Update", "spec,version"), owns(argo.Name, "Update", "metadata,annotations,kubectl.kubernetes.io/last-applied-configuration")},
			by(argo, kubectl.Name, ""),
		},
		"a reference of v1beta1 is taken over as a whole": {
			legacy,
			[]any{owns(flux.Name, "Apply", "spec,kubeadmConfigSpec"), owns(hub, "Update", "spec,version spec,machineTemplate,infrastructureRef")},
			by(flux, hub, hub),
		},
		"a hosted control plane after an upgrade": {
			hosted,
			[]any{owns("Terraform", "Apply", "spec,network"), owns(hub, "Update", "spec,version")},
			by(capi.Declarer{Name: "Terraform", Tool: "Terraform"}, hub, ""),
		},
		"scaling declares nothing": {hosted, []any{scaled, owns("script", "Update", "spec,replicas")}, capi.Clients{}},
		"a pool after an upgrade": {
			pool, []any{owns("helm", "Apply", "spec,clusterName"), owns(hub, "Update", "spec,template,spec,version")}, by(helm, hub, ""),
		},
		"a topology after a change of its class": {
			topology,
			[]any{owns(flux.Name, "Apply", "spec,topology,workers"), owns(hub, "Update", "spec,topology,version spec,topology,classRef,name")},
			by(flux, hub, hub),
		},
		"an unknown client is a guess": {controlPlane, []any{owns("portal", "Update", whole)}, by(capi.Declarer{Name: "portal"}, "portal", "portal")},
		"a topology's node group":      {controlPlane, []any{owns("capi-topology", "Apply", whole)}, by(capi.Declarer{}, "capi-topology", "capi-topology")},
		"a restore":                    {controlPlane, []any{owns("velero-server", "Update", whole)}, by(capi.Declarer{}, "velero-server", "velero-server")},
		"a move and a patch": {
			controlPlane,
			[]any{owns("clusterctl", "Update", rest), owns("manager", "Update", "spec,rollout"), owns("kubectl-patch", "Update", upgraded)},
			by(capi.Declarer{}, "kubectl-patch", "kubectl-patch"),
		},
		"Rancher's Cluster": {
			object: ownedBy(`{apiVersion: provisioning.cattle.io/v1, kind: Cluster, name: a, controller: true}`),
			want:   by(capi.Declarer{Name: "Cluster/a", Tool: "Rancher", Continuous: true}, "", ""),
		},
		"an unknown operator": {
			object: ownedBy(`{apiVersion: example.com/v1, kind: Tenant, name: a, controller: true}`),
			want:   by(capi.Declarer{Name: "Tenant/a", Continuous: true}, "", ""),
		},
		"an owner that is no controller": {object: ownedBy(`{apiVersion: example.com/v1, kind: Tenant, name: a}`)},
		"an owner of Cluster API":        {object: ownedBy(`{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, name: a, controller: true}`)},
	} {
		t.Run(name, func(t *testing.T) {
			u := read(t, c.object)
			if err := unstructured.SetNestedSlice(u.Object, c.entries, "metadata", "managedFields"); err != nil {
				t.Fatal(err)
			}
			for trims := range 3 {
				if diff := cmp.Diff(c.want, capi.ClientsOf(u)); diff != "" {
					t.Errorf("after %d trims (-want +got):\n%s", trims, diff)
				}
				if _, err := capi.Trim(u); err != nil {
					t.Fatal(err)
				}
			}
		})
	}
}
