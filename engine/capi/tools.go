// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"slices"
	"strings"
)

// tools has the products that apply manifests, by the start of their field managers in lower case. The first match counts.
var tools = [...]Declarer{
	{"argocd", "Argo CD", true},
	{"kustomize-controller", "Flux", true},
	{"helm-controller", "Flux", true},
	{"fleetagent", "Rancher Fleet", true},
	{"configsync.gke.io", "Config Sync", true},
	{"helm", "Helm", false},
	{"kubectl", "kubectl", false},
	{"terraform", "Terraform", false},
	{"pulumi", "Pulumi", false},
}

// operators has products by the end of their API groups.
var operators = [...]struct{ group, tool string }{
	{"cattle.io", "Rancher"}, {"k0rdent.mirantis.com", "k0rdent"}, {"crossplane.io", "Crossplane"}, {"kro.run", "kro"},
}

// kubectlWithFile are the field managers of the commands that send a whole manifest.
var kubectlWithFile = []string{"kubectl", "kubectl-client-side-apply", "kubectl-last-applied", "kubectl-create", "kubectl-replace"}

// isEditor reports whether a field manager changes single fields of objects that others have created.
func isEditor(manager string) bool {
	if strings.HasPrefix(manager, "kubectl") {
		return !slices.Contains(kubectlWithFile, manager)
	}
	return strings.HasPrefix(manager, "windlass") || strings.Contains(manager, "autoscaler")
}

// copiers start the field managers that create objects without keeping a manifest: Cluster API, its providers, and restores.
var copiers = []string{"capi-", "cluster-api", "clusterctl", "velero", "backup-restore-operator", "before-first-apply"}

// declarerOf returns the client behind a field manager; zero if that has no manifest.
func declarerOf(manager string) Declarer {
	lower := strings.ToLower(manager)
	startsWith := func(prefix string) bool { return strings.HasPrefix(lower, prefix) }
	// The binaries of Cluster API are named manager, and the API server records a client without a name as unknown.
	if manager == "manager" || manager == "unknown" || isEditor(manager) || slices.ContainsFunc(copiers, startsWith) {
		return Declarer{}
	}
	for _, tool := range tools {
		if startsWith(tool.Name) {
			tool.Name = manager
			return tool
		}
	}
	return Declarer{Name: manager}
}

func operatorTool(group string) string {
	for _, operator := range operators {
		if strings.HasSuffix(group, operator.group) {
			return operator.tool
		}
	}
	return ""
}
