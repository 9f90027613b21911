// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// This file has the rows about the other clients that declare the versions of clusters.

// DescribeDeclarer names the declarer of a cluster, and how it applies the version. It is empty if there is none.
func DescribeDeclarer(wc *fleetv1.WorkloadCluster) string {
	d := wc.Status.DeclaredBy
	if d == nil {
		return ""
	}
	name := d.Name
	if d.Tool != "" {
		name = d.Tool + " (" + d.Name + ")"
	}
	switch {
	case d.IgnoresVersion:
		name += ", which ignores changes of the version"
	case d.Continuous:
		name += ", which keeps applying it"
	case d.Tool == "":
		name += ", which is not a known tool"
	}
	return term.Line(name)
}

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

func omitted(in *Input, p *fleetv1.RolloutPolicy) List {
	return omissions(advice.OmittedByAll(in.State, p))
}

// OfOmitted returns what a cluster needs if a policy omits it, and no other one selects it.
func OfOmitted(s *hubstate.State, wc *fleetv1.WorkloadCluster) List {
	if !slices.ContainsFunc(s.Policies, func(p *fleetv1.RolloutPolicy) bool { return slices.Contains(advice.OmittedByAll(s, p), wc) }) {
		return nil
	}
	all := append(omissions([]*fleetv1.WorkloadCluster{wc}), missingRole(&Input{State: s}, wc)...)
	for i := range all {
		all[i].Severity = Note
	}
	return all
}

func omissions(clusters []*fleetv1.WorkloadCluster) (all List) {
	byTool := map[string][]string{}
	for _, wc := range clusters {
		byTool[toolOf(wc)] = append(byTool[toolOf(wc)], wc.Path())
	}
	for _, wc := range clusters {
		f := Finding{Object: wc.Path(), Message: "clusters.continuouslyApplied omits it, because " + toolOf(wc) + " keeps applying its version, and would " +
			"undo an upgrade. Either make the tool ignore the versions and node images, and annotate the Cluster with " + fleetv1.VersionIgnoredAnnotation +
			"=true (docs/reference/gitops.md#upgrade-without-commits), or upgrade it by commits (docs/platforms/gitops.md)"}
		if wc.Status.GitOps != nil {
			f.Steps = []advice.Step{{When: "For commits, run this in a clone of the repository:", Verb: "repository new", Namespace: wc.Namespace, Flags: []string{"--checkout=."}}}
		} else {
			f.Message += ". For commits, mark the versions in Git, create a Secret (docs/reference/markers.md), and complete and apply this on the hub"
			f.Manifest = fmt.Sprintf(manifest, wc.Namespace, strings.Join(byTool[toolOf(wc)], ", "))
		}
		all = append(all, f)
	}
	return all
}

func toolOf(wc *fleetv1.WorkloadCluster) string {
	return cmp.Or(wc.Status.DeclaredBy.Tool, wc.Status.DeclaredBy.Name)
}

// eachWritten asks about the clusters whose version a policy writes itself, and not through Git.
func (in *Input) eachWritten(p *fleetv1.RolloutPolicy, find func(*fleetv1.WorkloadCluster) string) (all List) {
	if !model.Target(p.Spec.Target).Traits().WritesVersion || in.Lacks(model.KindRepository) {
		return nil
	}
	declared := model.Declarations(in.In(p.Namespace).Repositories, in.selectedBy(p))
	for _, wc := range in.selectedBy(p) {
		if declared[wc.Name].Repository == nil {
			all = append(all, aboutCluster(wc, find(wc))...)
		}
	}
	return all
}

func revertedByTool(in *Input, p *fleetv1.RolloutPolicy) List {
	return in.eachWritten(p, UndoneByDeclarer)
}

// UndoneByDeclarer returns the warning that a tool would undo a direct write to a cluster; empty if none would.
func UndoneByDeclarer(wc *fleetv1.WorkloadCluster) string {
	ofEarlierRelease := wc.Status.DeclaredBy == nil && wc.Status.GitOpsManager != ""
	if !ofEarlierRelease && !wc.Status.DeclaredBy.UndoesWrites() {
		return ""
	}
	effect := "reverts an upgrade"
	if wc.Status.ClusterClass != "" { // Cluster API rejects the older version, also in the dry run that comes before Flux's spec.ignore.
		effect = "fails after an upgrade until Git has the new one"
	}
	owner := fmt.Sprintf("field manager %q owns", wc.Status.GitOpsManager)
	if wc.Status.GitOpsManager == "" {
		owner = wc.Status.DeclaredBy.Name + " keeps applying"
	}
	return owner + " its version, and " + effect + ": declare the cluster in a ClusterRepository (docs/platforms/gitops.md)"
}

// originalFiles is about the clusters whose files are applied again only on a command.
func originalFiles(in *Input, p *fleetv1.RolloutPolicy) List {
	const guide = " (docs/platforms/original-files.md)"
	return in.eachWritten(p, func(wc *fleetv1.WorkloadCluster) string {
		switch d := wc.Status.DeclaredBy; {
		case d == nil, d.Continuous, d.IgnoresVersion:
			return ""
		case d.Tool == "":
			return "an unknown client (" + d.Name + ") declares its version. If it applies that again, it undoes an upgrade" + guide
		default:
			return "update its files for " + d.Tool + " after each upgrade" + guide + ". " + effectOfOldFiles(wc, in.registrationOf(wc))
		}
	})
}

func effectOfOldFiles(wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster) string {
	hasClass := wc.Status.ClusterClass != ""
	switch {
	case hasClass && len(wc.Status.Variables) == 0: // With a ClusterClass, only the image in a variable can go back.
		return "Cluster API rejects an outdated version"
	case input.IsOffline(mc): // Its registration is assumed.
		return "An outdated file downgrades the machines, unless you register with --guard-versions"
	case !mc.Spec.GuardVersions, hasClass && mc.Status.GuardOutdated:
		return "An outdated file downgrades the machines, because the guard is not registered in " + mc.Name + ". To add it, register again with --guard-versions"
	}
	return "The guard is registered, and rejects an outdated version"
}

// roles has the resources for each kind. They include only kinds that are installed with it, since kubectl rejects any other.
var roles = map[string]struct{ name, resources string }{
	"Application":   {"applications", "applications.argoproj.io"},
	"Kustomization": {"kustomizations", "kustomizations.kustomize.toolkit.fluxcd.io,gitrepositories.source.toolkit.fluxcd.io"},
	"HelmRelease":   {"helmreleases", "helmreleases.helm.toolkit.fluxcd.io,configmaps"},
	"GitRepository": {"gitrepositories", "gitrepositories.source.toolkit.fluxcd.io"},
}

func missingRoles(in *Input, p *fleetv1.RolloutPolicy) (all List) {
	if !model.Target(p.Spec.Target).Traits().WritesVersion {
		return nil
	}
	for _, wc := range slices.Concat(in.selectedBy(p), in.Series(p).Omitted()) {
		all = append(all, missingRole(in, wc)...)
	}
	return all
}

func missingRole(in *Input, wc *fleetv1.WorkloadCluster) List {
	tool := wc.Status.GitOps
	if tool == nil || roles[tool.ForbiddenKind].name == "" {
		return nil
	}
	namespace, account := setup.ServiceAccount(in.registrationOf(wc))
	name := account + "-" + roles[tool.ForbiddenKind].name
	create := func(when, kind string, flags ...string) advice.Step {
		return advice.Step{When: when, Tool: advice.MemberKubectl, Verb: "create", Args: []string{kind, name}, Namespace: tool.ForbiddenNamespace, Flags: flags}
	}
	return withSteps(wc.Path(), fmt.Sprintf("the hub is forbidden to read its %s in namespace %s, so it checks none of its settings", tool.ForbiddenKind, tool.ForbiddenNamespace),
		create("Create a Role in management cluster "+wc.Spec.ManagementCluster+":", "role", "--verb=get", "--resource="+roles[tool.ForbiddenKind].resources),
		create("Give it to the hub:", "rolebinding", "--role="+name, "--serviceaccount="+namespace+":"+account))
}
