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
		r.addForEach(findings.DraftGuess, p.EarlyWave, "the draft has guessed from its name or labels that it goes before production; review waves")
		if p.Following != nil {
			r.addForEach(findings.DraftGap, p.Following.untried, "no cluster of policy "+p.Following.After+" runs its minor version, so each "+
				"of its patches waits for afterTimeout. To have them tried there, add such a cluster")
		}
	}
	r.Steps = append(r.Steps, allowDowntime(g.clusters)...)
	if slices.ContainsFunc(g.clusters, model.SupportsInPlace) {
		return
	}
	manual := d.Follow && sourceOf(g.provider, false) == ""
	switch {
	case len(d.Images.Values) > 0:
		r.Steps = append(r.Steps, Step{"After kubectl apply, publish each node image for " + policy.JoinNames(pathsOf(g.clusters)), d.catalogAdd()})
		r.addDoubtsAboutImages(g.clusters)
	case d.Follow && d.OwnImages:
		r.Steps = append(r.Steps, Step{"After kubectl apply, add each version once its node image exists for " + policy.JoinNames(pathsOf(g.clusters)), d.catalogAdd()})
	case manual:
		r.Steps = append(r.Steps, Step{
			"The hub cannot read the releases of " + g.provider.Name + ". To patch " + policy.JoinNames(pathsOf(g.clusters)) + ", add each one", d.catalogAdd(),
		})
	}
	for _, v := range d.Images.Values {
		if len(v.Current) > 1 {
			r.add(findings.DraftGuess, "", fmt.Sprintf("the value %s of catalog %s replaces different images (%s); to keep them apart, "+
				"run catalog add for each, with a label of its clusters such as -l region=eu", v.Name, d.Catalog, policy.JoinNames(v.Current)))
		}
	}
}

// addDoubtsAboutImages names the clusters for which a draft asks for node images, although they may get their kubelet in another way.
func (r *Result) addDoubtsAboutImages(clusters []*fleetv1.WorkloadCluster) {
	for _, wc := range clusters {
		groups := model.NodeGroupsOf(wc, policy.ControlPlaneFirst)
		i := slices.IndexFunc(groups, func(o fleetv1.OwnerStatus) bool {
			image := o.KubeletSource.Image()
			return image != "" && o.KubeletSource.Unless != "" && !findings.HasVersion(wc, image)
		})
		if i >= 0 && !hasFixedKubelet(wc) {
			r.add(findings.DraftGuess, wc.Path(), "each release needs a node image, unless "+groups[i].KubeletSource.Unless+", which Windlass cannot tell. If so, "+
				"annotate the Cluster with "+fleetv1.KubeletSourceAnnotation+"=Download, and draft again")
		}
	}
}

// hasFixedKubelet reports whether a node group has its kubelet in a script or an image that no draft can change.
func hasFixedKubelet(wc *fleetv1.WorkloadCluster) bool {
	return slices.ContainsFunc(model.NodeGroupsOf(wc, policy.ControlPlaneFirst), func(o fleetv1.OwnerStatus) bool {
		s := o.KubeletSource
		if s == nil || s.FollowedVersion || findings.IsCopied(wc, o) {
			return false
		}
		isInTemplate := s.Type == fleetv1.KubeletTemplate && s.Variable == "" && findings.KubeletSource(wc) != findings.FromScript
		return s.Type == fleetv1.KubeletScript || isInTemplate
	})
}
