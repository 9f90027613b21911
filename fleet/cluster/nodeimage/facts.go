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

// Facts summarize an object that the hub does not watch. They are small enough to be kept between two reads.
type Facts struct {
	// Found is false if the object does not exist or was not read. Unread means the latter.
	Found, Unread bool
	// Flags are the component arguments of a kubeadm configuration.
	Flags []capi.Flag
	// Images are the image fields of a machine template or of an infrastructure pool.
	Images []fleetv1.ImageField
	// Snap is set for a bootstrap template of Canonical Kubernetes.
	Snap *capi.SnapConfig
	// AirGapped is set for a bootstrap template that takes RKE2 or k3s from the node image.
	AirGapped bool
	// Pinned is the field of a config that takes precedence over the version of its node group.
	Pinned string
	// Versions are the kubernetesVersions of a ClusterClass.
	Versions []string
	// ReadsAnnotations says whether a ClusterClass reads the annotations of its Clusters. It is nil if that is unknown.
	ReadsAnnotations *bool

	// previousVersion is KubeletSource.PreviousVersion.
	previousVersion string

	candidates []candidate
	// hasLookupOwner means that a template limits the provider's lookup to the images of one account.
	hasLookupOwner bool
	// lookupFields is KubeletSource.LookupFields.
	lookupFields string
	// apiVersions maps each kind to the API version with which a ClusterClass refers to it.
	apiVersions map[string]string

	settings string
	script   script
	// versioned are the kinds that a ClusterClass patches depending on the version, or anyKind.
	versioned []string
	// inputs has the words in the conditions and computed values of its patches, by the kind that they patch.
	inputs map[string][]string
}

const anyKind = "*"

// Read summarizes an object, which is nil if it does not exist. named are the images of policies, whose fields are listed too.
func Read(o *unstructured.Unstructured, named []fleetv1.TemplateImage) Facts {
	switch {
	case o == nil:
		return Facts{}
	case o.GetKind() == "ClusterClass":
		versions, _, _ := unstructured.NestedStringSlice(o.Object, "spec", "kubernetesVersions")
		return Facts{
			Found: true, Versions: versions, ReadsAnnotations: readsClusterAnnotations(o),
			versioned: versionedKinds(o), inputs: patchInputs(o), apiVersions: apiVersions(o),
		}
	case o.GetKind() == capi.SnapConfigKind:
		return Facts{Found: true, Snap: capi.ParseSnapConfig(o), Pinned: capi.PinnedVersion(o)}
	case MayBeAirGapped(o.GetKind()):
		return Facts{Found: true, AirGapped: capi.AirGapped(o), Pinned: capi.PinnedVersion(o)}
	case capi.HasFlags(o.GetKind()):
		return Facts{Found: true, Flags: capi.Flags(o), script: readScript(o)}
	}
	leaves := capi.Leaves(o, specPath(o.GetKind())...)
	images := imageFields(o, leaves, named)
	provider := capi.InfrastructureOf(kindOf(o))
	return Facts{
		Found: true, Images: images, candidates: candidates(o, leaves), settings: settings(leaves, images), Pinned: capi.PinnedVersion(o),
		previousVersion: fleetv1.BoundTo(maxVersion, recordOf(o).PreviousVersion),
		hasLookupOwner:  slices.ContainsFunc(leaves, func(l capi.Leaf) bool { return l.Path() == provider.LookupOwner && l.Value != "" }),
		lookupFields:    lookupFields(provider, leaves),
	}
}

// MayBeAirGapped reports whether a kind is the bootstrap template of RKE2 or k3s.
func MayBeAirGapped(kind string) bool {
	return kind == "RKE2ConfigTemplate" || kind == "KThreesConfigTemplate"
}

func apiVersions(class *unstructured.Unstructured) map[string]string {
	byKind := map[string]string{}
	for _, field := range [...]string{"controlPlane", "workers"} {
		values := map[string]string{}
		for _, l := range capi.Leaves(class, "spec", field) { // They are sorted, so apiVersion comes before kind.
			values[l.Path()] = l.Value
			if reference, isKind := strings.CutSuffix(l.Path(), ".kind"); isKind {
				byKind[l.Value] = values[reference+".apiVersion"]
			}
		}
	}
	return byKind
}

// DependsOnVersion reports whether a patch of a ClusterClass may change the templates of a kind for another version.
func (f Facts) DependsOnVersion(kind string) bool {
	return slices.ContainsFunc(f.versioned, func(patched string) bool {
		return patched == anyKind || patched == kind || patched == kind+"Template"
	})
}

var builtinVersion = regexp.MustCompile(`(?s)builtin\b.*\bversion\b`)

// versionedKinds considers each patch as a whole, since its enabledIf applies to all its definitions.
func versionedKinds(class *unstructured.Unstructured) (kinds []string) {
	leaves, versioned := capi.Leaves(class, "spec", "patches"), map[string]bool{}
	for _, l := range leaves {
		switch {
		case len(l.Keys) < 2:
		case l.Keys[1] == "external":
			return []string{anyKind}
		case builtinVersion.MatchString(l.Value):
			versioned[l.Keys[0]] = true
		}
	}
	for _, l := range leaves {
		if strings.HasSuffix(l.Path(), ".selector.kind") && versioned[l.Keys[0]] {
			kinds = append(kinds, l.Value)
		}
	}
	return kinds
}

// Inputs returns the variables from which a ClusterClass generates the objects of a kind. It is nil if those may depend on more, such as
// the version.
func (f Facts) Inputs(kind string, variables []capi.Variable) *fleetv1.ClassInputs {
	var used []string
	words := f.inputs[strings.TrimSuffix(kind, "Template")]
	for _, v := range variables {
		if slices.Contains(words, v.Name) && !slices.Contains(used, v.Name) {
			used = append(used, v.Name)
		}
	}
	if !f.Found || f.DependsOnVersion(kind) || len(used) > fleetv1.MaxClassVariables {
		return nil
	}
	return &fleetv1.ClassInputs{Variables: used}
}

var variableName = regexp.MustCompile(`[-\w]+`)

func patchInputs(class *unstructured.Unstructured) map[string][]string {
	leaves := capi.Leaves(class, "spec", "patches")
	byPatch := map[string][]string{}
	for _, l := range leaves {
		if slices.Contains(l.Keys, "enabledIf") || slices.Contains(l.Keys, "valueFrom") {
			byPatch[l.Keys[0]] = append(byPatch[l.Keys[0]], variableName.FindAllString(l.Value, -1)...)
		}
	}
	byKind := map[string][]string{}
	for _, l := range leaves {
		if strings.HasSuffix(l.Path(), ".selector.kind") {
			kind := strings.TrimSuffix(l.Value, "Template")
			words := slices.Concat(byKind[kind], byPatch[l.Keys[0]])
			slices.Sort(words)
			byKind[kind] = slices.Compact(words)
		}
	}
	return byKind
}
