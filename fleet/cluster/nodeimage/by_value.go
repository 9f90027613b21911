// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage

import (
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The table of providers does not know every image field. For the others, such as that of CloudStack, the image is the string of the
// machine template that contains the running version, as in ubuntu-kube-1.36.4 or kube-1-36-4. Labels, annotations and descriptions do not
// count. Without such a string, a bootstrap command with that version is the source. Both are guesses, so they are marked as inferred.

// candidate is a string of a machine template that selects the kubelet if it has the version of a node group.
type candidate struct {
	fleetv1.ImageField
	versions []string
	// copied means that it did so in the template from which the hub has copied this one.
	copied bool
}

// describesMachine matches the paths of text that selects nothing.
var describesMachine = regexp.MustCompile(`(?i)^\w*tags\b|(metadata|labels|annotations|description)\b`)

// isText reports whether a string is a description or a command. Only a field that is named like an image may have several words.
func isText(l capi.Leaf) bool {
	hasWords := strings.Contains(l.Value, " ") && !capi.NamesImage(l.Path())
	return hasWords || strings.Contains(l.Value, "\n") || describesMachine.MatchString(l.Path())
}

// candidates returns the fields that could hold a node image. A field that is named like an image comes first.
func candidates(o *unstructured.Unstructured, leaves []capi.Leaf) []candidate {
	var named, others []candidate
	copied := recordOf(o)
	for _, l := range leaves {
		path := l.Path()
		c := candidate{versions: fleetv1.ImageVersions(l.Value), copied: slices.Contains(copied.Inferred, path)}
		mayHaveVersion := len(c.versions) > 0 || c.copied
		if !mayHaveVersion || path == "" || len(path) > maxField || isText(l) {
			continue
		}
		c.ImageField = imageField(l, "", copied)
		if capi.NamesImage(path) {
			named = append(named, c)
		} else {
			others = append(others, c)
		}
	}
	all := slices.Concat(named, others)
	return all[:min(len(all), fleetv1.MaxImageFields)]
}

// runs reports whether the node group or one of its machines has one of some versions.
func (g NodeGroup) runs(versions []string) bool {
	has := func(version string) bool { return slices.Contains(versions, fleetv1.ImageVersion(version)) }
	return has(g.Version) || slices.ContainsFunc(g.Kubelets, has)
}

// imagesByValue returns the image fields of the template, with the inferred ones.
func (g NodeGroup) imagesByValue() []fleetv1.ImageField {
	all := slices.Clone(g.Template.Images)
	for _, c := range g.Template.candidates {
		hasVersion := c.copied || g.runs(c.versions)
		if !hasVersion || !maySelectImage(c.Field, g.Template.Images) {
			continue
		}
		c.Inferred = true
		if i := slices.IndexFunc(all, func(f fleetv1.ImageField) bool { return f.Field == c.Field }); i >= 0 {
			all[i].Inferred = true
		} else if len(all) < fleetv1.MaxImageFields {
			all = append(all, c.ImageField)
		}
	}
	return all
}

// maySelectImage reports whether the fields of a provider leave room for another one. They do if there is none, if there are several, such
// as tags, or if the only one has no version and is part of a reference, such as computeGallery.version beside computeGallery.name.
func maySelectImage(field string, known []fleetv1.ImageField) bool {
	images := slices.DeleteFunc(slices.Clone(known), func(f fleetv1.ImageField) bool { return f.Role != fleetv1.ImageRoleImage })
	var role fleetv1.ImageRole
	if i := slices.IndexFunc(known, func(f fleetv1.ImageField) bool { return f.Field == field }); i >= 0 {
		role = known[i].Role
	}
	switch {
	case len(images) == 0:
		return role == ""
	case len(images) > 1:
		return role == fleetv1.ImageRoleImage
	}
	reference := images[0].Field[:strings.LastIndex(images[0].Field, ".")+1]
	return role == "" && reference != "" && strings.HasPrefix(field, reference) && fleetv1.ImageVersion(images[0].Value) == ""
}

// inferredType returns the type of a source that its provider does not show.
func (g NodeGroup) inferredType(s *fleetv1.KubeletSource) fleetv1.KubeletSourceType {
	switch {
	case s.Image() != "":
		return g.imageType(s, capi.InfrastructureOf(s.TemplateKind))
	case s.TemplateUnread && !g.Kubeadm.script.mayInstall: // Its template may still show an image.
	case g.commandField() != "": // Any program can install a kubelet, even cp.
		return fleetv1.KubeletScript
	}
	return fleetv1.KubeletUnknown
}

// commandField returns a bootstrap command with the current version; empty if there is none.
func (g NodeGroup) commandField() string {
	return g.Kubeadm.script.commands[versionNumber.FindString(g.Version)]
}

// isPrivateLookup returns the value of KubeletSource.PrivateLookup.
func (g NodeGroup) isPrivateLookup(s *fleetv1.KubeletSource) bool {
	provider := capi.InfrastructureOf(s.TemplateKind)
	switch {
	case s.Type == fleetv1.KubeletVariable: // The class appends the version to a name.
		namesVersion := func(v fleetv1.ClusterVariable) bool {
			return fleetv1.ImageVersion(v.Value) != "" && strings.Contains(s.Image(), v.Value)
		}
		derived := s.Unless != "" && g.Class.DependsOnVersion(g.Template.Kind)
		return derived && g.runs(fleetv1.ImageVersions(s.Image())) && !slices.ContainsFunc(g.Variables, namesVersion)
	case s.Type != fleetv1.KubeletLookup:
		return false
	case s.Image() != "":
		return provider.PublicImages == "" || !strings.Contains(s.Image(), provider.PublicImages)
	case provider.Lookup:
		return provider.PrivateLookup || g.Template.hasLookupOwner
	}
	return provider.Kind != "" || slices.ContainsFunc(g.Template.candidates, func(c candidate) bool { return g.runs(c.versions) })
}
