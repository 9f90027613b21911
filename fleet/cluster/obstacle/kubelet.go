// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/policy/version"
)

const stateSource = "annotate the Cluster or its node group with " + fleetv1.KubeletSourceAnnotation + "=Download"

// fixedKubelet finds an image or a script that stays while the version changes.
func fixedKubelet(s subject) []match {
	source := s.group.KubeletSource
	if !nodeimage.IsFixed(source) || source.PrivateLookup {
		return nil
	}
	certain := s.keepsListedSource()
	if !certain && !s.keepsInferredSource() {
		return nil
	}
	m := match{object: cmp.Or(source.Object, s.id()), text: "has a fixed node image", unless: cmp.Or(s.mayFollowVersion(), source.Unless)}
	if source.Type == fleetv1.KubeletScript {
		m.text = "installs Kubernetes " + s.group.Version
	} else if source.Image() != "" {
		m.text = "has the fixed node image " + source.Image()
	}
	if source.Field != "" {
		m.text += " in " + source.Field
	}
	m.fix = s.kubeletFix()
	m.onRequest = !certain
	return []match{m}
}

// unknownKubelet finds a node group whose new machines may keep the old kubelet. If they do, Cluster API replaces a whole control plane
// in vain, so the cluster waits on request.
func unknownKubelet(s subject) []match {
	source := s.group.KubeletSource
	if source == nil {
		return nil
	}
	isUnknown := source.Type == fleetv1.KubeletUnknown && source.TemplateKind != "" && s.needsNewKubelet() && !s.changesSource()
	// The inventory may merely lack the template of a provider that usually needs no image.
	mayBeKnown := source.TemplateUnread && capi.InfrastructureOf(source.TemplateKind).Kind != ""
	waits := isUnknown && !mayBeKnown
	switch {
	case source.InvalidAnnotation != "":
		return []match{{
			object: "the annotation " + fleetv1.KubeletSourceAnnotation, text: fmt.Sprintf("is ignored, because it is %q", source.InvalidAnnotation),
			unknown: "set it to Download, Lookup, Variable, Template or Script", onRequest: waits, mistake: true,
		}}
	case !isUnknown:
		return nil
	case source.TemplateUnread:
		return []match{{object: "its " + source.TemplateKind, text: "was not read, and may have a fixed node image", unknown: seeUnknownFacts, onRequest: waits}}
	}
	return []match{{
		object: "its " + source.TemplateKind, text: "has no known image field, so new machines may keep the old kubelet", onRequest: waits,
		unknown: "state where they get it, with the annotation " + fleetv1.KubeletSourceAnnotation + " on the Cluster: Download or Lookup if " +
			"that follows the version of the Machine, Template for a fixed image, or Script (docs/platforms/node-images.md#troubleshooting)",
	}}
}

// needsNewKubelet reports whether the version is still to be written, and nothing shows that the current image has it. The
// image of a rollback has run that version before.
func (s subject) needsNewKubelet() bool {
	written := s.group.Version
	if s.Cluster.ClusterClass != "" && s.Cluster.ControlPlane != nil { // A deferred pool has the templates of the previous topology.
		written = s.Cluster.ControlPlane.Version
	}
	if s.InPlace || s.Restores || s.Target == "" || version.Fits(written, s.Target) || version.LaterMinor(written, s.Target) {
		return false
	}
	return !version.Fits(s.versionInImage(), s.Target) && !slices.ContainsFunc(s.sameImage(), s.runsTarget)
}

func (s subject) runsTarget(o fleetv1.OwnerStatus) bool {
	return slices.ContainsFunc(o.ByKubelet, func(kubelet fleetv1.VersionCount) bool { return version.Fits(kubelet.Name, s.Target) })
}

// sameImage returns the node group, and the others that take their kubelet from the same image.
func (s subject) sameImage() []fleetv1.OwnerStatus {
	all, source := []fleetv1.OwnerStatus{*s.group}, s.group.KubeletSource
	if source.Image() == "" || source.Type == fleetv1.KubeletScript || s.Cluster.ControlPlane == nil {
		return all
	}
	for _, o := range append([]fleetv1.OwnerStatus{*s.Cluster.ControlPlane}, s.Cluster.Pools...) {
		if o.KubeletSource.Image() == source.Image() && o.KubeletSource.Type == source.Type {
			all = append(all, o)
		}
	}
	return all
}

func (s subject) versionInImage() string {
	return fleetv1.ImageVersion(s.group.KubeletSource.Image())
}

// changesSource reports whether the target gives the node group another image or script, or is refused with a message of its own.
func (s subject) changesSource() bool {
	t := cmp.Or(s.ClusterAPI, &fleetv1.ClusterAPITarget{})
	switch {
	case s.Declared && len(t.MarkedValues()) > 0:
		return true
	case s.Cluster.ClusterClass != "":
		return s.changesClass() || s.changesVariable(t)
	case s.group.KubeletSource.Type == fleetv1.KubeletScript, s.group.MachineTemplate == "":
		return false
	}
	changes, err := nodeimage.Changes(t.ImageList(), nodeimage.Groups(s.Name, s.Cluster))
	getsImage := slices.ContainsFunc(changes, func(c nodeimage.Change) bool {
		return c.Group.ID == s.id() || nodeimage.Same(c.To, s.group.KubeletSource.Image()) // It may have the new image already.
	})
	return getsImage || err != nil || s.getsNamedTemplate()
}

// changesVariable accepts any change, from which the class may derive the image, unless the image is the value of another variable.
func (s subject) changesVariable(t *fleetv1.ClusterAPITarget) bool {
	changes, err := t.VariableChanges(s.Cluster.Variables)
	image := s.group.KubeletSource.Image()
	if image != "" && slices.ContainsFunc(s.Cluster.Variables, func(v fleetv1.ClusterVariable) bool { return v.Value == image }) {
		changes = slices.DeleteFunc(changes, func(c fleetv1.VariableChange) bool { return c.From != image })
	}
	return len(changes) > 0 || err != nil
}

// mayFollowVersion describes what the cluster shows against a fixed kubelet; empty if nothing does.
func (s subject) mayFollowVersion() string {
	source := s.group.KubeletSource
	followed := func(o fleetv1.OwnerStatus) bool { return o.KubeletSource.FollowedVersion }
	newerThanImage := func(kubelet fleetv1.VersionCount) bool { return version.Newer(kubelet.Name, s.versionInImage()) }
	switch {
	case s.Declared:
		return "the commit changes that too"
	case source.Type == fleetv1.KubeletScript:
	case slices.ContainsFunc(s.sameImage(), followed):
		return "they get their kubelet as in an earlier upgrade, which kept that image"
	case s.versionInImage() != "" && s.group.Outdated == 0 && slices.ContainsFunc(s.group.ByKubelet, newerThanImage):
		return "they get their kubelet like the current ones, which are newer than that image"
	}
	return ""
}

func (s subject) kubeletFix() string {
	switch source := s.group.KubeletSource; {
	case source.Type == fleetv1.KubeletScript && s.Cluster.ClusterClass != "":
		return "add a patch to ClusterClass " + s.Cluster.ClusterClass + " that takes it from builtin.controlPlane.version and builtin.machineDeployment.version"
	case s.Declared:
		return "check that a marker in Git changes it"
	case source.Type == fleetv1.KubeletScript:
		return "let the hub commit it to Git with a marker (docs/platforms/gitops.md), or change it together with the version yourself"
	case source.Variable != "":
		return "give variable " + source.Variable + " a new value in target.clusterAPI.variables"
	case s.Cluster.ClusterClass != "" && slices.ContainsFunc(s.Cluster.Variables, isInList):
		return "the hub cannot set a variable inside a list, so take the image from one of its own, as a new draft shows"
	case s.Cluster.ClusterClass != "":
		return "take the image from a variable, or name a ClusterClass with the new image in target.clusterAPI.clusterClass"
	case s.group.Kind == capi.MachinePoolKind:
		return "change it together with the version of " + s.id() + " yourself, or exclude that pool"
	}
	return "set an image for that version in target.clusterAPI.images" + inferredFields(s.group.KubeletSource)
}

// isInList reports whether a list contains a variable that looks like a node image.
func isInList(v fleetv1.ClusterVariable) bool { return strings.Contains(v.Path, "[") }
