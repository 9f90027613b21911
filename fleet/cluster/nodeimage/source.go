// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// A new version in a spec does not always bring a new kubelet. Talos downloads it, and some providers look up an image for it. But a
// template that names the image ubuntu-kube-v1.34.2 boots that kubelet whatever the spec says, so Cluster API would replace its machines
// in vain. This file finds where a node group gets its kubelet, which decides what else an upgrade has to change.

// Object is an object from which machines are made. It has no name if the node group has no such object.
type Object struct {
	capi.Ref
	Facts
}

func (o Object) id() string { return fleetv1.BoundTo(fleetv1.MaxText, o.Kind+"/"+o.Name) }

// NodeGroup is what the source of a kubelet depends on.
type NodeGroup struct {
	// Distribution is the name of the control plane provider.
	Distribution string
	Version      string
	// Kubelets are the versions of its machines.
	Kubelets []string
	// Stated is the value of fleetv1.KubeletSourceAnnotation.
	Stated string
	// AirGapped means that its distribution downloads nothing.
	AirGapped bool

	Template, Kubeadm, Class Object
	// Variables are the strings in the variables and overrides that apply to the node group.
	Variables []fleetv1.ClusterVariable
}

// downloading are the distributions whose nodes download the version of their Machine.
var downloading = []string{"Canonical", "RKE2", "k3s", "k0s", "k0smotron", "Talos"}

// Source returns where the new machines of a node group get their kubelet.
func Source(g NodeGroup) *fleetv1.KubeletSource {
	s := &fleetv1.KubeletSource{Images: g.Template.Images, PreviousVersion: g.Template.previousVersion}
	if g.Template.Name != "" {
		s.Object = g.Template.id()
		s.TemplateKind = fleetv1.BoundTo(fleetv1.MaxText, capi.TemplateKind(g.Template.Ref))
		s.TemplateUnread = !g.Template.Found
	}
	if g.Class.Name == "" {
		s.Settings = g.Template.settings
	}
	stated := statedType(g.Stated)
	s.Type = cmp.Or(stated, g.sourceType(s))
	if stated == "" {
		s.InvalidAnnotation = fleetv1.BoundTo(fleetv1.MaxText, g.Stated)
		g.infer(s)
		s.Unless = g.doubt(s)
	}
	s.PrivateLookup = g.isPrivateLookup(s)
	if s.Image() == "" {
		s.LookupFields = g.Template.lookupFields
	}
	g.locate(s)
	return s
}

// infer completes a source by the values that have the version. It changes no type but Unknown, since policies select by it.
func (g NodeGroup) infer(s *fleetv1.KubeletSource) {
	if s.Type == fleetv1.KubeletUnknown || s.Type == fleetv1.KubeletTemplate || s.Type == fleetv1.KubeletVariable {
		s.Images = g.imagesByValue()
	}
	if s.Type == fleetv1.KubeletUnknown {
		s.Type = g.inferredType(s)
		s.Inferred = s.Type != fleetv1.KubeletUnknown
	}
}

// locate sets the fields that tell a user where to change a source.
func (g NodeGroup) locate(s *fleetv1.KubeletSource) {
	if len(s.Images) > 0 {
		first := max(0, slices.IndexFunc(s.Images, func(f fleetv1.ImageField) bool { return f.Inferred }))
		s.Field = strings.Join(append(specPath(g.Template.Kind), s.Images[first].Field), ".")
	}
	if s.Type == fleetv1.KubeletScript && g.Kubeadm.Name != "" {
		s.Object = g.Kubeadm.id()
		s.Field = fleetv1.BoundTo(fleetv1.MaxText, cmp.Or(g.commandField(), g.scriptField()))
	}
	if s.Type == fleetv1.KubeletVariable {
		s.Variable = g.imageVariable(s.Image())
	}
	if s.Type != fleetv1.KubeletTemplate {
		return
	}
	if slices.ContainsFunc(s.Images, func(f fleetv1.ImageField) bool { return f.Inferred }) {
		s.Variable = g.imageVariable(s.Image())
	}
	s.TemplateAPIVersion = fleetv1.BoundTo(fleetv1.MaxText, g.Class.apiVersions[g.Template.Kind])
}

func statedType(annotation string) fleetv1.KubeletSourceType {
	for _, t := range [...]fleetv1.KubeletSourceType{
		fleetv1.KubeletDownload, fleetv1.KubeletLookup, fleetv1.KubeletVariable, fleetv1.KubeletTemplate, fleetv1.KubeletScript,
	} {
		if strings.EqualFold(strings.TrimSpace(annotation), string(t)) {
			return t
		}
	}
	return ""
}

// scriptField returns the field in which the bootstrap commands mention the current version; empty if they do not.
func (g NodeGroup) scriptField() string {
	return g.Kubeadm.script.versions[versionNumber.FindString(g.Version)]
}

func (g NodeGroup) sourceType(s *fleetv1.KubeletSource) fleetv1.KubeletSourceType {
	provider := capi.InfrastructureOf(s.TemplateKind)
	needsScript := provider.PlainImages && g.Kubeadm.script.mayInstall
	installs := g.Kubeadm.script.installs || needsScript
	switch {
	case g.AirGapped:
	case g.Kubeadm.Name == "" && slices.Contains(downloading, g.Distribution):
		return fleetv1.KubeletDownload
	case installs && g.Class.DependsOnVersion(g.Kubeadm.Kind):
		return fleetv1.KubeletDownload
	case installs && g.scriptField() != "":
		return fleetv1.KubeletScript
	case needsScript:
		return fleetv1.KubeletDownload
	}
	return g.imageType(s, provider)
}

func (g NodeGroup) imageType(s *fleetv1.KubeletSource, provider capi.Infrastructure) fleetv1.KubeletSourceType {
	switch {
	case provider.Lookup && g.Template.Found && s.Image() == "", provider.Lookup && len(provider.Images) == 0:
		return fleetv1.KubeletLookup
	case g.imageVariable(s.Image()) != "":
		return fleetv1.KubeletVariable
	case g.derivedByClass(provider):
		return fleetv1.KubeletLookup
	case s.Image() != "":
		return fleetv1.KubeletTemplate
	case s.TemplateUnread && provider.Kind != "" && !provider.Lookup && !provider.PlainImages:
		return fleetv1.KubeletTemplate
	}
	return fleetv1.KubeletUnknown
}

func (g NodeGroup) derivedByClass(provider capi.Infrastructure) bool {
	if g.Class.Found {
		return g.Class.DependsOnVersion(g.Template.Kind)
	}
	return g.Class.Name != "" && provider.ByClass
}

// imageVariable returns the variable that has an image as its value, or else one that looks like a part of it.
func (g NodeGroup) imageVariable(image string) (field string) {
	number := versionNumber.FindString(g.Version)
	for _, v := range g.Variables {
		named := capi.NamesImage(v.Field())
		versioned := number != "" && versionNumber.FindString(v.Value) == number
		switch {
		case v.Value == "", capi.IsInteger(v.Value) && !named:
		case Same(v.Value, image):
			return v.Field()
		case named, versioned && strings.Contains(image, v.Value):
			field = cmp.Or(field, v.Field())
		}
	}
	return field
}

// doubt returns the value of KubeletSource.Unless.
func (g NodeGroup) doubt(s *fleetv1.KubeletSource) string {
	switch {
	case !IsFixed(s):
	case g.Class.Unread:
		return "its ClusterClass, which the hub could not read, derives it from the version"
	case s.Type == fleetv1.KubeletScript:
	case g.Class.DependsOnVersion(g.Template.Kind):
		return "its ClusterClass derives the image from the version"
	case s.Image() == "":
		return "its machine template, whose image is not known, finds one for that version"
	case g.Kubeadm.script.mayInstall, g.Kubeadm.Name != "" && !g.Kubeadm.Found:
		return "its bootstrap commands install the kubelet"
	case g.Kubeadm.Name == "" && g.Distribution != "kubeadm" && !g.AirGapped:
		return "its bootstrap provider installs the kubelet"
	case IsMoving(s):
		return "that name now stands for an image with that version"
	}
	return ""
}

// movingImage matches FIELD=VALUE if that selects the newest of several images.
var movingImage = regexp.MustCompile(`imageFamily=|/family/|\blatest$`)

// IsMoving reports whether the image of a source may change without a change of its template.
func IsMoving(s *fleetv1.KubeletSource) bool {
	return movingImage.MatchString(s.Field + "=" + s.Image())
}

// IsFixed reports whether a new version alone does not change the kubelet of a source, which may be nil.
func IsFixed(s *fleetv1.KubeletSource) bool {
	return s != nil && slices.Contains([]fleetv1.KubeletSourceType{fleetv1.KubeletTemplate, fleetv1.KubeletVariable, fleetv1.KubeletScript}, s.Type)
}
