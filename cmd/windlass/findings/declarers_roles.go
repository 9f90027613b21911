// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy"
)

// permission is that to get a kind in a namespace of a management cluster.
type permission struct{ member, kind, namespace string }

// roles has the resources for each kind. They include only kinds that are installed with it, since kubectl rejects any other.
var roles = map[string]struct{ name, resources string }{
	"Application":   {"applications", "applications.argoproj.io"},
	"Kustomization": {"kustomizations", "kustomizations.kustomize.toolkit.fluxcd.io,gitrepositories.source.toolkit.fluxcd.io"},
	"HelmRelease":   {"helmreleases", "helmreleases.helm.toolkit.fluxcd.io,configmaps"},
	"GitRepository": {"gitrepositories", "gitrepositories.source.toolkit.fluxcd.io"},
}

// Roles returns a warning with commands for each Role that the hub lacks to read the tools of the clusters.
func (s DeclaredSelection) Roles() (notes []DeclarerNote) {
	var lacking []permission
	paths := map[permission][]string{}
	for _, wc := range slices.Concat(s.Selected, s.Omitted) {
		if tool := wc.Status.GitOps; tool != nil && roles[tool.ForbiddenKind].name != "" {
			p := permission{wc.Spec.ManagementCluster, tool.ForbiddenKind, tool.ForbiddenNamespace}
			if paths[p] = append(paths[p], wc.Path()); len(paths[p]) == 1 {
				lacking = append(lacking, p)
			}
		}
	}
	members := model.ByName(s.Inventory.ManagementClusters)
	for _, p := range lacking {
		notes = append(notes, DeclarerNote{
			Warning: true, Commands: p.commands(members[p.member]),
			Message: fmt.Sprintf("the hub is forbidden to read the %s of %s in namespace %s, so it checks none of its settings. Give it a Role in "+
				"management cluster %s", p.kind, policy.JoinNames(paths[p]), p.namespace, p.member),
		})
	}
	return notes
}

func (p permission) commands(mc *fleetv1.ManagementCluster) []string {
	namespace, account := setup.ServiceAccount(mc)
	name := account + "-" + roles[p.kind].name
	return []string{
		inMember("create", p.namespace, []string{"role", name}, "--verb=get", "--resource="+roles[p.kind].resources),
		inMember("create", p.namespace, []string{"rolebinding", name}, "--role="+name, "--serviceaccount="+namespace+":"+account),
	}
}

// inMember returns a kubectl command for a management cluster.
func inMember(verb, namespace string, args []string, flags ...string) string {
	return advice.Step{Tool: advice.MemberKubectl, Verb: verb, Args: args, Namespace: namespace, Flags: flags}.Command("", "")
}
