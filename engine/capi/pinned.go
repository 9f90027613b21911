// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// pinningFields are the fields, by kind, that take precedence over the version of a node group or conflict with it.
var pinningFields = map[string][]string{
	"CK8sControlPlane":        {"spec.spec.channel", "spec.spec.revision", "spec.spec.localPath", "spec.spec.version"},
	"CK8sConfigTemplate":      {"spec.template.spec.channel", "spec.template.spec.revision", "spec.template.spec.localPath", "spec.template.spec.version"},
	"K0sControlPlane":         {"spec.k0sConfigSpec.downloadURL"},
	"K0sWorkerConfigTemplate": {"spec.template.spec.version", "spec.template.spec.downloadURL"},
	"K0sWorkerConfig":         {"spec.version", "spec.downloadURL"},
	"KThreesControlPlane":     {"spec.kthreesConfigSpec.version"},
	"KThreesConfigTemplate":   {"spec.template.spec.version"},
	"KThreesConfig":           {"spec.version"},
	"AWSManagedMachinePool":   {"spec.amiVersion", "spec.awsLaunchTemplate.ami.id"},
	"GCPManagedControlPlane":  {"spec.controlPlaneVersion"},
}

// k0sInstaller is the only downloadURL of k0s that follows the version.
const k0sInstaller = "https://get.k0s.sh"

// asoVersions are the resources that the kinds of AKS by Azure Service Operator embed, with their version fields.
var asoVersions = map[string]struct{ kind, field string }{
	"AzureASOManagedControlPlane": {"ManagedCluster", "kubernetesVersion"},
	"AzureASOManagedMachinePool":  {"ManagedClustersAgentPool", "orchestratorVersion"},
}

// CanPin reports whether PinnedVersion knows a field of a kind.
func CanPin(kind string) bool { return pinningFields[kind] != nil || asoVersions[kind].kind != "" }

// PinnedVersion returns the field of a control plane, a bootstrap config or an infrastructure pool that takes precedence over the
// version of its node group, or conflicts with it; empty if none is set.
func PinnedVersion(u *unstructured.Unstructured) string {
	for _, field := range pinningFields[u.GetKind()] {
		if value := (object{u.Object}).text(strings.Split(field, ".")...); value != "" && value != k0sInstaller {
			return field
		}
	}
	if embedded := asoVersions[u.GetKind()]; embeddedVersion(u) != "" {
		return "spec.resources[kind=" + embedded.kind + "].spec." + embedded.field
	}
	return ""
}

func embeddedVersion(u *unstructured.Unstructured) string {
	return embeddedResource(u).text("spec", asoVersions[u.GetKind()].field)
}

// embeddedResource returns the cluster or the pool that a kind of AKS by Azure Service Operator embeds. It is empty for other kinds.
func embeddedResource(u *unstructured.Unstructured) object {
	resources, _ := sliceAt(u.Object, "spec", "resources")
	for _, resource := range resources {
		if fields, _ := resource.(map[string]any); fields["kind"] == asoVersions[u.GetKind()].kind {
			return object{fields}
		}
	}
	return object{}
}

// Preinstalled reports whether a k0s control plane or bootstrap config takes k0s from the node image.
func Preinstalled(u *unstructured.Unstructured) bool {
	return slices.ContainsFunc([][]string{{"spec", "k0sConfigSpec"}, {"spec", "template", "spec"}, {"spec"}}, func(config []string) bool {
		return object{u.Object}.is(true, append(config, "preInstalledK0s")...)
	})
}

// airGappedFields locate the setting airGapped in the control planes of RKE2 and k3s, and in their bootstrap templates.
var airGappedFields = [...][]string{
	{"spec", "agentConfig", "airGapped"},
	{"spec", "kthreesConfigSpec", "agentConfig", "airGapped"},
	{"spec", "template", "spec", "agentConfig", "airGapped"},
}

// AirGapped reports whether a control plane or bootstrap template of RKE2 or k3s takes its binary from the node image.
func AirGapped(u *unstructured.Unstructured) bool {
	return slices.ContainsFunc(airGappedFields[:], func(path []string) bool { return object{u.Object}.is(true, path...) })
}
