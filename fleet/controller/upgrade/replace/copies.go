// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// A node group has the images of the target if its current machine template has their values. Otherwise it gets a copy of that
// template, and from there on is upgraded like one whose new template the policy names.

// imageGroup describes a node group whose template the target may change.
func imageGroup(u method.Upgrade, g workload.NodeGroup) []nodeimage.Group {
	images := u.Object.Spec.ClusterAPI.ImageList()
	if len(images) == 0 || u.State.Cluster.Class != "" || g.Template.Name == "" || g.Deleting {
		return nil
	}
	template := nodeimage.Object{Ref: g.Template.Ref, Facts: nodeimage.Read(u.Templates.Read[g.Template.Ref], images)}
	group := nodeimage.NewGroup(u.State.Cluster.Name, g.GVK.Kind, g.Name, nodeimage.Source(nodeimage.NodeGroup{Template: template, Version: g.Version}))
	group.Version = g.Version
	u.State.Sealer.Seal(group.Pool, group.Source)
	for i := range group.Source.Images {
		f := &group.Source.Images[i]
		f.Earlier = append(plannedPeers(u.Object.Spec.Variables, group.Pool, *f), f.Earlier...)
	}
	return []nodeimage.Group{group}
}

// plannedPeers returns the images that the plan has found to belong to the current one of a node group. Its template records neither
// what the catalog has published, nor, after an undo, the image that the other node groups still have.
func plannedPeers(planned []fleetv1.VariableChange, pool string, f fleetv1.ImageField) (images []string) {
	i := slices.IndexFunc(planned, func(c fleetv1.VariableChange) bool {
		hasValue := nodeimage.Same(c.From, f.Value) || nodeimage.Same(c.To, f.Value)
		return c.Name == f.Field && cmp.Or(c.Pool, pool) == pool && hasValue
	})
	for _, c := range planned {
		if i >= 0 && c.Name == f.Field && c.To == planned[i].To && !nodeimage.Same(c.From, f.Value) {
			images = append(images, c.From)
		}
	}
	return images
}

// lacksImages reports whether the template of the group has other images than the target. If it cannot be read, the annotation that is
// written with it decides, so that the group can still be stopped.
func (g group) lacksImages() bool {
	u := g.upgrade
	changes, err := nodeimage.Changes(u.Object.Spec.ClusterAPI.ImageList(), imageGroup(u, g.NodeGroup))
	if err != nil && u.Templates.Read[g.Template.Ref] == nil {
		return !marks(u, g.target())
	}
	return err != nil || len(changes) > 0
}

// wantedCopies returns the templates that the planned node groups still have to get, by their IDs, or why they cannot get them.
func wantedCopies(u method.Upgrade) (map[string]*unstructured.Unstructured, error) {
	var groups []nodeimage.Group
	for _, p := range u.Groups {
		if g, found := u.State.Group(p.Kind + "/" + p.Name); found {
			groups = append(groups, imageGroup(u, g)...)
		}
	}
	changes, err := nodeimage.Changes(u.Object.Spec.ClusterAPI.ImageList(), groups)
	if err != nil || u.Repository != nil || len(changes) == 0 {
		return nil, err
	}
	c := u.State.Cluster
	owner := metav1.OwnerReference{APIVersion: u.Writer.Kinds.Cluster.GroupVersion().String(), Kind: "Cluster", Name: c.Name, UID: c.UID}
	copies := map[string]*unstructured.Unstructured{}
	var kinds []string
	for _, g := range u.State.Groups {
		if own := nodeimage.Of(changes, g.ID()); len(own) > 0 {
			copies[g.ID()] = nodeimage.Copy(u.Templates.Read[g.Template.Ref], own, owner)
			kinds = append(kinds, capi.TemplateKind(g.Template.Ref))
		}
	}
	if why := u.Templates.Registration.WhyNotCopied(kinds); why != "" {
		return nil, errors.New(why)
	}
	return copies, nil
}

// imageRefusal returns why the images of the target cannot be written; empty if they can, or if no write is due.
func imageRefusal(u method.Upgrade, groups []cluster.NodeGroup) string {
	if len(u.Object.Spec.ClusterAPI.ImageList()) == 0 || !writeIsDue(u, groups) {
		return ""
	}
	if _, err := wantedCopies(u); err != nil {
		return cmp.Or(u.Templates.Err, err).Error()
	}
	return ""
}

// refusalOfCopies tries to create each copy.
func refusalOfCopies(ctx context.Context, u method.Upgrade, _ []group) (string, error) {
	copies, _ := wantedCopies(u) // Observe has reported the error.
	for _, id := range slices.Sorted(maps.Keys(copies)) {
		switch err := u.Writer.TryCopy(ctx, copies[id]); {
		case errors.Is(err, drive.ErrCopyDiffers):
			return err.Error() + ": delete it", nil
		case kube.IsDenied(err):
			mc := u.Templates.Registration
			return fmt.Sprintf("the copy of the machine template of %s was rejected: %v; if the hub lacks a permission, run windlass register %s "+
				"-n %s --member-context=… --copy-templates=%s", id, err, mc.Name, mc.Namespace, strings.Join(mc.Spec.CopyTemplates, ",")), nil
		case err != nil && !errors.Is(err, drive.ErrStale):
			return "", err
		}
	}
	return "", nil
}

// createCopies creates the templates of all remaining node groups, so that none starts which the others could not follow. It returns
// their names by the IDs of the groups.
func createCopies(ctx context.Context, u method.Upgrade) (map[string]string, error) {
	copies, err := wantedCopies(u)
	if err != nil {
		return nil, err
	}
	names := map[string]string{}
	for _, id := range slices.Sorted(maps.Keys(copies)) {
		if names[id], err = u.Writer.CreateCopy(ctx, u.State.Cluster, copies[id]); err != nil {
			return nil, err
		}
	}
	return names, nil
}

// deleteOldCopies runs after a node group has got a new template, and deletes the copies of its original that came before the previous
// one. It also deletes those of deleted pools. After an error or a crash, the next image does that.
func deleteOldCopies(ctx context.Context, u method.Upgrade, moved workload.NodeGroup, next map[string]string) {
	previous := u.Templates.Read[moved.Template.Ref]
	names := append(slices.Collect(maps.Values(next)), previous.GetName())
	for _, p := range u.Groups {
		names = append(names, p.PreviousTemplate)
	}
	keptOriginals := map[string]bool{}
	for _, current := range u.Templates.Read {
		keptOriginals[nodeimage.Original(current)] = true
	}
	keptOriginals[nodeimage.Original(previous)] = hasMovedFrom(u, nodeimage.Original(previous), next)
	keep := func(o *unstructured.Unstructured) bool {
		return keptOriginals[nodeimage.Original(o)] || slices.Contains(names, o.GetName())
	}
	if err := u.Writer.DeleteCopies(ctx, u.State.Cluster, previous.GroupVersionKind(), keep); err != nil {
		log.FromContext(ctx).Error(err, "keeping unused copies of machine templates until the next image")
	}
}

// hasMovedFrom reports whether a node group with this original already has its new template. The older copies were deleted then. Its
// previous one cannot be told from them any more, because another rollout may have changed its template since the plan.
func hasMovedFrom(u method.Upgrade, original string, next map[string]string) bool {
	for _, p := range u.Groups {
		g, found := u.State.Group(p.Kind + "/" + p.Name)
		if !found || p.PreviousTemplate == "" || next[g.ID()] != "" {
			continue
		}
		if current := u.Templates.Read[g.Template.Ref]; current != nil && nodeimage.Original(current) == original {
			return true
		}
	}
	return false
}

// writeTarget gives a node group the version together with its template.
func (g group) writeTarget(ctx context.Context, wanted drive.Version) error {
	u, owner := g.upgrade, g.writable()
	copies, err := createCopies(ctx, u)
	if err != nil {
		return err
	}
	if copies[g.ID()] == "" {
		return u.Writer.Replace(ctx, u.State.Cluster, owner, wanted)
	}
	owner.Template = g.Template
	owner.Template.Name = copies[g.ID()]
	if err := u.Writer.Replace(ctx, u.State.Cluster, owner, wanted); err != nil {
		return err
	}
	if !u.Object.Spec.Partial { // The other node groups may still return to theirs.
		deleteOldCopies(ctx, u, g.NodeGroup, copies)
	}
	return nil
}
