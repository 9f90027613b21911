// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// These are the limits of ImageField.Field and KubeletSource.Settings.
const maxField, maxSettings = 128, 1024

var listIndex = regexp.MustCompile(`\[\d+\]`)

// specPath returns where a template or a pool describes its machines.
func specPath(kind string) []string {
	if strings.HasSuffix(kind, "Pool") {
		return []string{"spec"}
	}
	return []string{"spec", "template", "spec"}
}

func kindOf(o *unstructured.Unstructured) string {
	return capi.TemplateKind(capi.Ref{Group: o.GroupVersionKind().Group, Kind: o.GetKind()})
}

// matches reports whether a path is a field, in which [] stands for any index.
func matches(field, path string) bool {
	if strings.Contains(field, "[]") {
		path = listIndex.ReplaceAllString(path, "[]")
	}
	return field == path
}

// imageFields returns the fields of the provider and the named ones. For an unknown provider, it adds those that look like an image.
func imageFields(o *unstructured.Unstructured, leaves []capi.Leaf, named []fleetv1.TemplateImage) (all []fleetv1.ImageField) {
	kind, copied := kindOf(o), recordOf(o)
	add := func(field string, role fleetv1.ImageRole) {
		for _, l := range leaves {
			path := l.Path()
			listed := slices.ContainsFunc(all, func(f fleetv1.ImageField) bool { return f.Field == path })
			if matches(field, path) && l.Value != "" && !listed && path != "" && len(path) <= maxField {
				all = append(all, imageField(l, role, copied))
			}
		}
	}
	provider := capi.InfrastructureOf(kind)
	for _, field := range provider.Images {
		if len(all) == 0 {
			add(field, fleetv1.ImageRoleImage)
		}
	}
	add(provider.Checksum, fleetv1.ImageRoleChecksum)
	for _, image := range named {
		if hasKind(image, kind) {
			add(image.Field, "")
		}
	}
	for _, l := range leaves {
		if provider.Kind == "" && capi.NamesImage(l.Path()) {
			add(l.Path(), "")
		}
	}
	return all[:min(len(all), fleetv1.MaxImageFields)]
}

func imageField(l capi.Leaf, role fleetv1.ImageRole, copied record) fleetv1.ImageField {
	f := fleetv1.ImageField{Field: l.Path(), Value: Shown(l.Path(), l.Value), Integer: l.Number, Role: role}
	if previous := copied.Previous[f.Field]; fleetv1.IsImageName(previous) {
		f.Previous = Shown(f.Field, previous)
	}
	earlier := copied.Earlier[f.Field]
	for _, value := range earlier[:min(len(earlier), maxEarlier)] {
		f.Earlier = append(f.Earlier, Shown(f.Field, value))
	}
	return f
}

// settings returns the value of KubeletSource.Settings.
func settings(leaves []capi.Leaf, images []fleetv1.ImageField) string {
	content := map[string][]byte{}
	for _, l := range leaves {
		isImage := slices.ContainsFunc(images, func(f fleetv1.ImageField) bool { return f.Field == l.Path() })
		if !isImage && len(l.Keys) > 0 && !IsCredential(l.Path(), l.Value) { // A short hash could reveal one.
			content[l.Keys[0]] = fmt.Appendf(content[l.Keys[0]], "%q=%q\n", l.Path(), l.Value)
		}
	}
	var text string
	for _, field := range slices.Sorted(maps.Keys(content)) {
		entry := fmt.Sprintf(",%s=%.3x", field, sha256.Sum256(content[field]))
		if len(text)+len(entry) <= maxSettings {
			text += entry
		}
	}
	return strings.TrimPrefix(text, ",")
}

// DifferentSettings returns the fields other than the image in which some machine templates differ, sorted.
func DifferentSettings(sources []*fleetv1.KubeletSource) (fields []string) {
	count := map[string]int{}
	for _, s := range sources {
		for entry := range strings.SplitSeq(s.Settings, ",") {
			count[entry]++
		}
	}
	for entry, n := range count {
		if field, _, found := strings.Cut(entry, "="); found && n < len(sources) {
			fields = append(fields, field)
		}
	}
	slices.Sort(fields)
	return slices.Compact(fields)
}
