// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// The source of a kubelet says what a node group needs for a new version: nothing if its nodes download the kubelet, but another image if
// its machine template names one. This file turns the sources into labels, and carries over what a single read cannot show.
//
// Suppose that a policy selects the clusters whose label kubelet-source is variable, and that the hub cannot read a template of eu-1 for
// a minute. If the source became unknown, eu-1 would drop out of that policy, and a rollout that is planned in that minute would omit it.
// The previous source is therefore kept (keepSources, keepSourceTypes).
//
// Another template names an image that downloads the kubelet at boot. It looks fixed, so the hub would refuse each new version that comes
// without an image. Once the node group has changed its version with the same image, AddSourceHistory records that, and the refusal
// becomes a warning.

// labelOrder has the sources that need the most for a new version first.
var labelOrder = [...]fleetv1.KubeletSourceType{
	fleetv1.KubeletScript, fleetv1.KubeletVariable, fleetv1.KubeletTemplate, fleetv1.KubeletUnknown, fleetv1.KubeletLookup, fleetv1.KubeletDownload,
}

// addSourceLabels sets the labels that follow from the sources of a cluster's kubelets.
func addSourceLabels(labels map[string]string, s *fleetv1.WorkloadClusterStatus) {
	first, provider := len(labelOrder), ""
	for _, o := range nodeGroupsOf(*s) {
		if o.KubeletSource != nil {
			labeled := o.KubeletSource.Type
			if o.KubeletSource.Inferred { // Stored policies select these clusters as unknown.
				labeled = fleetv1.KubeletUnknown
			}
			// A cluster has one label, so the node group that needs the most decides.
			first = min(first, max(0, slices.Index(labelOrder[:], labeled)))
			provider = cmp.Or(provider, strings.ToLower(capi.InfrastructureOf(o.KubeletSource.TemplateKind).Name))
		}
	}
	if first < len(labelOrder) {
		labels[fleetv1.KubeletSourceLabel] = strings.ToLower(string(labelOrder[first]))
	}
	if provider != "" && len(validation.IsValidLabelValue(provider)) == 0 {
		labels[fleetv1.InfrastructureLabel] = provider
	}
}

// sameTemplate returns the previous source of a node group if it still has that machine template, and otherwise nil.
func sameTemplate(o fleetv1.OwnerStatus, previous *fleetv1.WorkloadClusterStatus) *fleetv1.KubeletSource {
	for _, before := range nodeGroupsOf(*previous) {
		if before.Kind == o.Kind && before.Name == o.Name && before.MachineTemplate == o.MachineTemplate && o.KubeletSource != nil {
			return before.KubeletSource
		}
	}
	return nil
}

// keepSources keeps the labels and images of a cluster while a template cannot be read, or has yet to get the new value of a variable.
func keepSources(next, previous *fleetv1.WorkloadClusterStatus, topologyApplied bool) {
	for _, o := range nodeGroupsOf(*next) {
		switch before := sameTemplate(o, previous); {
		case before == nil:
		case o.KubeletSource.TemplateUnread && !before.TemplateUnread, before.Type == fleetv1.KubeletVariable && !topologyApplied:
			before.DeepCopyInto(o.KubeletSource)
		}
	}
}

// keepSourceTypes keeps the labels of a cluster while node groups refer to templates that do not exist yet. Such a group gets the type
// that it had before, or a new one that of another group. Its image stays unknown.
func keepSourceTypes(w *workload.ClusterState, missing map[capi.Ref]bool, previous fleetv1.WorkloadClusterStatus) {
	for _, g := range w.Groups {
		lacksTemplate := missing[cmp.Or(g.Template.Ref, g.InfrastructurePool)] || missing[g.Kubeadm]
		isStated := cmp.Or(g.Annotations[fleetv1.KubeletSourceAnnotation], w.Cluster.Annotations[fleetv1.KubeletSourceAnnotation]) != ""
		if g.Source == nil || !lacksTemplate || isStated {
			continue
		}
		alike := slices.DeleteFunc(slices.Clone(nodeGroupsOf(previous)), func(o fleetv1.OwnerStatus) bool {
			return o.KubeletSource == nil || o.KubeletSource.TemplateKind != g.Source.TemplateKind
		})
		if len(alike) == 0 {
			continue
		}
		same := slices.IndexFunc(alike, func(o fleetv1.OwnerStatus) bool { return o.Kind == g.GVK.Kind && o.Name == g.Name })
		// A new node group has no previous source, and takes that of the first with the same kind of template.
		before := alike[max(same, 0)].KubeletSource
		g.Source.Type = before.Type
		g.Source.Inferred = before.Inferred
		g.Source.Variable = before.Variable
	}
}

// AddSourceHistory records which node groups have got another kubelet although their image has stayed. upgrades may be nil. They
// show that for the time before the first source was recorded.
func AddSourceHistory(next, previous *fleetv1.WorkloadClusterStatus, upgrades []*fleetv1.ClusterUpgrade) {
	recorded := slices.ContainsFunc(nodeGroupsOf(*previous), func(o fleetv1.OwnerStatus) bool { return o.KubeletSource.Image() != "" })
	for _, o := range nodeGroupsOf(*next) {
		s := o.KubeletSource
		// Only an image that looks fixed can turn out not to be.
		if s.Image() == "" || !nodeimage.IsFixed(s) || s.Type == fleetv1.KubeletScript {
			continue
		}
		// The history belongs to the image, so it starts again with another one.
		if before := sameTemplate(o, previous); nodeimage.Same(before.Image(), s.Image()) {
			s.FollowedVersion = before.FollowedVersion
			s.VerifiedVersion = before.VerifiedVersion
		} else if !recorded {
			s.FollowedVersion = slices.ContainsFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool { return changedOnlyVersion(cu, o) })
		}
		// A version in the spec shows nothing until all machines run it. The second such version shows that the image does not fix the
		// kubelet.
		if o.Outdated == 0 && len(o.ByKubelet) == 1 && version.Same(o.ByKubelet[0].Name, o.Version) {
			s.FollowedVersion = s.FollowedVersion || !version.Same(o.Version, cmp.Or(s.VerifiedVersion, o.Version))
			s.VerifiedVersion = o.Version
		}
	}
}

// changedOnlyVersion reports whether an upgrade has given the machines of a node group their current version without a new image.
func changedOnlyVersion(cu *fleetv1.ClusterUpgrade, o fleetv1.OwnerStatus) bool {
	t := cu.Spec.ClusterAPI
	if t == nil || !equality.Semantic.DeepEqual(t, &fleetv1.ClusterAPITarget{}) || cu.Spec.Repository != nil || cu.Status.Reason != policy.ReasonProven {
		return false
	}
	return len(o.ByKubelet) > 0 && slices.ContainsFunc(cu.Spec.Owners, func(p fleetv1.UpgradeOwner) bool {
		return p.Kind == o.Kind && p.Name == o.Name && version.Same(p.Version, o.Version)
	})
}
