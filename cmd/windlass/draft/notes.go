// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// managedScope describes what is and is not patched in a managed service.
var managedScope = map[string]string{
	"EKS": "AWS patches the control plane of EKS itself, but not its nodes. Windlass upgrades only their minor version, so they keep " +
		"their kubelet and image until you replace them",
	"AKS": "Windlass sets the Kubernetes version of the control plane and the node pools of AKS. It does not update node images " +
		"between versions; the node OS upgrade channel of AKS does that",
}

// catalogAdd returns the command that publishes a release.
func (d draft) catalogAdd() string {
	command := term.ForHub("windlass catalog add", d.HubFlags) + " " + d.Catalog + " " + cmp.Or(d.Version, "<version>") + " -n " + d.Namespace
	words := []string{command}
	if len(d.Images.Values) > 0 {
		words = append(words, "--check-version")
	}
	for _, v := range d.Images.Values {
		words = append(words, "--value", v.Name+"=…")
	}
	return strings.Join(words, " ")
}

// explainTarget returns the comment of target.clusterAPI. It is empty if the target sets images or variables, which speak for themselves.
func (d draft) explainTarget(clusters []*fleetv1.WorkloadCluster) string {
	text := "Cluster API replaces the machines. "
	switch source := commonSource(clusters); {
	case managedScope[d.Provider.Name] != "":
		text = managedScope[d.Provider.Name] + "."
	case len(d.Images.Images) > 0, len(d.Images.Variables) > 0:
		return ""
	case len(findings.ImageTargetFor(clusters).Values) > 0:
		text += "They would keep their old node image. To set a new one, draft again with --version or --follow."
	case slices.ContainsFunc(clusters, hasFixedKubelet):
		text += "This policy cannot change the image or the script that has their kubelet (docs/platforms/node-images.md#troubleshooting)."
	case slices.ContainsFunc(clusters, awaitsOwnImage):
		text += "The version selects one of your own node images. If that does not exist yet, the first cluster fails."
	case source == findings.FromDownload:
		text += "They download Kubernetes, and keep their operating system image."
	case source == findings.FromLookup:
		text += "Their provider or ClusterClass looks up the image of the version. If there is none, the first cluster fails."
	default:
		text += "If Kubernetes is part of your node images, name them here first (docs/platforms/node-images.md)."
	}
	return strings.TrimSuffix(term.Wrap(term.DefaultWidth, "    # ", "    # ", text), "\n")
}

// commonSource is empty unless all clusters have the same kubelet source.
func commonSource(clusters []*fleetv1.WorkloadCluster) string {
	source := findings.KubeletSource(clusters[0])
	if slices.ContainsFunc(clusters, func(wc *fleetv1.WorkloadCluster) bool { return findings.KubeletSource(wc) != source }) {
		return ""
	}
	return source
}

// addNotes adds what the user has to do before the policies of a group upgrade its clusters.
func (r *Result) addNotes(d *draft, g group) {
	r.policies = append(r.policies, *d.group...)
	for _, p := range *d.group {
		r.Risks = append(r.Risks, p.obstacles.warnings...)
		if p.Following != nil && len(p.Following.untried) > 0 {
			r.Risks = append(r.Risks, paths(p.Following.untried)+": no cluster of policy "+p.Following.After+" runs its minor version, so each "+
				"of its patches waits for afterTimeout. To have them tried there, add such a cluster")
		}
	}
	r.Steps = append(r.Steps, allowDowntime(g.clusters)...)
	if slices.ContainsFunc(g.clusters, model.SupportsInPlace) {
		r.Risks = append(r.Risks, inPlaceRisks(g.clusters)...)
		return
	}
	manual := d.Follow && sourceOf(g.provider, false) == ""
	switch {
	case len(d.Images.Values) > 0:
		r.Steps = append(r.Steps, Step{"After kubectl apply, publish each node image for " + paths(g.clusters), d.catalogAdd()})
		r.Warnings = append(r.Warnings, doubtsAboutImages(g.clusters)...)
	case d.Follow && d.OwnImages:
		r.Steps = append(r.Steps, Step{"After kubectl apply, add each version once its node image exists for " + paths(g.clusters), d.catalogAdd()})
	case manual:
		r.Steps = append(r.Steps, Step{
			"The hub cannot read the releases of " + g.provider.Name + ". To patch " + paths(g.clusters) + ", add each one", d.catalogAdd(),
		})
	}
	for _, v := range d.Images.Values {
		if len(v.Current) > 1 {
			r.Warnings = append(r.Warnings, fmt.Sprintf("the value %s of catalog %s replaces different images (%s); to keep them apart, "+
				"run catalog add for each, with a label of its clusters such as -l region=eu", v.Name, d.Catalog, policy.JoinNames(v.Current)))
		}
	}
	fixed := slices.DeleteFunc(slices.Clone(g.clusters), func(wc *fleetv1.WorkloadCluster) bool { return !hasFixedKubelet(wc) })
	if len(fixed) > 0 {
		r.Warnings = append(r.Warnings, "the draft alone does not patch "+paths(fixed)+": "+whyFixed(fixed[0])+" (docs/platforms/node-images.md#troubleshooting)")
	}
}

// doubtsAboutImages warns of the clusters for which a draft asks for node images, although they may get their kubelet in another way.
func doubtsAboutImages(clusters []*fleetv1.WorkloadCluster) []string {
	var found findings.WarningsByText
	for _, wc := range clusters {
		groups := model.NodeGroupsOf(wc, policy.ControlPlaneFirst)
		i := slices.IndexFunc(groups, func(o fleetv1.OwnerStatus) bool {
			image := o.KubeletSource.Image()
			return image != "" && o.KubeletSource.Unless != "" && !findings.HasVersion(wc, image)
		})
		if i >= 0 && !hasFixedKubelet(wc) {
			found.Add(wc.Path(), "each release needs a node image, unless "+groups[i].KubeletSource.Unless+", which Windlass cannot tell. If so, "+
				"annotate the Cluster with "+fleetv1.KubeletSourceAnnotation+"=Download, and draft again")
		}
	}
	return found.Lines()
}

func hasFixedKubelet(wc *fleetv1.WorkloadCluster) bool { return whyFixed(wc) != "" }

// whyFixed describes the first node group whose kubelet no draft can change, with the fix; empty if there is none.
func whyFixed(wc *fleetv1.WorkloadCluster) string {
	for _, o := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		s := o.KubeletSource
		if s == nil || s.FollowedVersion || findings.IsCopied(wc, o) {
			continue
		}
		place := strings.TrimPrefix(s.Field+" of "+cmp.Or(s.Object, o.Name), " of ")
		var problem, fix string
		switch {
		case s.Type == fleetv1.KubeletScript:
			problem = "the Kubernetes version is fixed in " + place
			fix = scriptFix(wc.Status.ClusterClass)
		case s.Type != fleetv1.KubeletTemplate, s.Variable != "", findings.KubeletSource(wc) == findings.FromScript:
			continue
		case listedVariable(wc) != "":
			problem = "the node image seems to be in variable " + listedVariable(wc) + ", and the hub cannot set a value inside a list"
			fix = "give it a variable of its own in ClusterClass " + wc.Status.ClusterClass + ", and draft again"
		case wc.Status.ClusterClass != "":
			problem = "ClusterClass " + wc.Status.ClusterClass + " fixes the node image in " + place
			fix = "take it from a variable and draft again, or name a new class in target.clusterAPI.clusterClass"
		case o.Kind == capi.MachinePoolKind:
			problem = "the node image is fixed in " + place
			fix = "the hub does not change the image of a MachinePool"
		default:
			problem = "the node image is fixed in " + place
			fix = "name its field in target.clusterAPI.images"
		}
		if s.Unless != "" {
			problem += ", unless " + s.Unless
		}
		return problem + "; " + fix
	}
	return ""
}

// listedVariable returns a variable inside a list that looks like a node image; empty if there is none.
func listedVariable(wc *fleetv1.WorkloadCluster) string {
	for _, v := range wc.Status.Variables {
		if strings.Contains(v.Path, "[") {
			return strings.ReplaceAll(v.Field(), ".[", "[")
		}
	}
	return ""
}

func scriptFix(class string) string {
	if class == "" {
		return "let the hub commit it to Git with a marker, or change it together with the version yourself"
	}
	return "add a patch to ClusterClass " + class + " that takes it from builtin.controlPlane.version and builtin.machineDeployment.version"
}
