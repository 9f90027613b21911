// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"errors"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/policy"
)

func imageGroups(t *fleetv1.ClusterAPITarget, wc *fleetv1.WorkloadCluster) []nodeimage.Group {
	if len(t.ImageList()) == 0 {
		return nil
	}
	return nodeimage.Groups(wc.Spec.Cluster.Name, &wc.Status)
}

// usedImages returns the entries of clusterAPI.images that apply to a cluster, or nil.
func usedImages(t *fleetv1.ClusterAPITarget, wc *fleetv1.WorkloadCluster) []fleetv1.TemplateImage {
	if used := nodeimage.Used(t.ImageList(), imageGroups(t, wc)); len(used) > 0 {
		return used
	}
	// clusterctl move creates a paused Cluster before its pools. Until then, a hosted control plane only seems to need no image.
	if pausedSince, _ := pause(wc); !pausedSince.IsZero() && len(wc.Status.Pools) == 0 {
		return t.Images
	}
	return nil
}

// ImageChanges returns the changes that a target makes to the machine templates of a cluster, or why it cannot make them. Its version
// and values must be filled in.
func ImageChanges(t *fleetv1.ClusterAPITarget, wc *fleetv1.WorkloadCluster) ([]fleetv1.VariableChange, error) {
	groups := imageGroups(t, wc)
	changes, err := nodeimage.Changes(t.ImageList(), groups)
	if err != nil {
		return nil, err
	}
	return nodeimage.Recorded(changes, len(groups)), nil
}

func imageRefusal(wc *fleetv1.WorkloadCluster, t *fleetv1.ClusterAPITarget) policy.Waiting {
	if _, err := ImageChanges(t, wc); err != nil && !errors.Is(err, nodeimage.ErrUnread) {
		return refusal(policy.ReasonVariableRefused, "%v", err)
	}
	return policy.Waiting{}
}

func hasTemplateImages(wc *fleetv1.WorkloadCluster, t *fleetv1.ClusterAPITarget) bool {
	changes, err := ImageChanges(t, wc)
	return err == nil && len(changes) == 0
}

func imageChangesOf(t *fleetv1.ClusterAPITarget, wc *fleetv1.WorkloadCluster, o fleetv1.OwnerStatus) []nodeimage.Change {
	if len(t.ImageList()) == 0 || wc.Status.ClusterClass != "" || o.MachineTemplate == "" {
		return nil
	}
	changes, _ := nodeimage.Changes(t.ImageList(), []nodeimage.Group{nodeimage.NewGroup(wc.Spec.Cluster.Name, o.Kind, o.Name, o.KubeletSource)})
	return changes
}

// getsTemplate reports whether a target moves a node group to another machine template, by its name or by a copy.
func getsTemplate(t fleetv1.Target, wc *fleetv1.WorkloadCluster, o fleetv1.OwnerStatus) bool {
	return NewTemplate(&wc.Status, o, Target(t)) != "" || len(imageChangesOf(t.ClusterAPI, wc, o)) > 0
}

// ApplyImages gives a simulated cluster the images of a target.
func ApplyImages(t *fleetv1.ClusterAPITarget, wc *fleetv1.WorkloadCluster) {
	apply := func(o *fleetv1.OwnerStatus) {
		for _, c := range imageChangesOf(t, wc, *o) {
			o.KubeletSource = o.KubeletSource.DeepCopy()
			images := o.KubeletSource.Images
			images[slices.IndexFunc(images, func(f fleetv1.ImageField) bool { return f.Field == c.Field })].Value = nodeimage.Shown(c.Field, c.To)
		}
	}
	if wc.Status.ControlPlane != nil {
		apply(wc.Status.ControlPlane)
	}
	for i := range wc.Status.Pools {
		apply(&wc.Status.Pools[i])
	}
}

// CopiedKinds returns the kinds of the machine templates in which a target sets an image, sorted. The target may have placeholders.
func CopiedKinds(t *fleetv1.ClusterAPITarget, wc *fleetv1.WorkloadCluster) (kinds []string) {
	for _, g := range imageGroups(t, wc) {
		if g.Source.TemplateKind != "" && slices.ContainsFunc(t.ImageList(), g.Uses) {
			kinds = append(kinds, g.Source.TemplateKind)
		}
	}
	return distinct(kinds)
}
