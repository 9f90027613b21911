// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"regexp"
	"slices"
	"strings"
)

// This file has what the name of a node image tells about it. Drafts, windlass catalog add, plans and the hub share these rules.

// ImageCheck selects what happens if a new node image does not fit the one that it replaces.
// +kubebuilder:validation:Enum=Warn;Wait;Strict
type ImageCheck string

// Values of upgrade.imageCheck.
const (
	// ImageCheckWarn only adds warnings to windlass plan and windlass doctor. It is the default.
	ImageCheckWarn ImageCheck = "Warn"
	// ImageCheckWait makes the cluster wait with the reason KnownObstacle.
	ImageCheckWait ImageCheck = "Wait"
	// ImageCheckStrict is Wait, and also makes a cluster wait while the source of its kubelet is unknown.
	ImageCheckStrict ImageCheck = "Strict"
)

// Waits reports whether a cluster waits if its new node image does not fit.
func (c ImageCheck) Waits() bool { return c == ImageCheckWait || c == ImageCheckStrict }

// ReplaceImageAnnotation holds the cluster's current node image, to let a policy replace it with an image of another family.
// +windlass:annotation=users;Cluster
const ReplaceImageAnnotation = "fleet.windlass.dev/replace-image"

var (
	// namedVersion matches 1.33.4, 1-33-4 or 1.33 unless that continues a number or an IP address. A date is not a patch.
	namedVersion = regexp.MustCompile(`(?:^|[^0-9.]|\D\.)1\.([1-9]\d)(?:\.(\d+))?|(?:^|[^0-9A-Za-z]|[vV])1[-_]([1-9]\d)(?:[-_](\d+))?`)
	word         = regexp.MustCompile(`[\pL\d]+`)
	timestamp    = regexp.MustCompile(`^\d{8}t\d+z?$`)
	// generated matches a hash or an ID among the words with both letters and digits.
	generated = regexp.MustCompile(`^([0-9a-f]{7,}|.{20,})$`)
)

const (
	digits = "0123456789"
	// maxPatchDigits tells a patch from a date.
	maxPatchDigits = 3
)

// versionsIn returns the Kubernetes versions in a text, such as v1.33.4 or v1.33.
func versionsIn(text string) (all []string) {
	for _, at := range namedVersion.FindAllStringSubmatchIndex(text, -1) {
		if strings.IndexAny(text[at[1]:], digits) == 0 {
			continue
		}
		match := namedVersion.FindStringSubmatch(text[at[0]:at[1]])
		v, patch := "v1."+match[1]+match[3], match[2]+match[4]
		if patch != "" && len(patch) <= maxPatchDigits {
			v += "." + patch
		}
		all = append(all, v)
	}
	return all
}

// spellings returns the names of a version: the whole one if it has a patch, and then its minor version.
func spellings(version string) []string {
	all := versionsIn(version)
	if len(all) == 0 {
		return nil
	}
	parts := strings.Split(all[0], ".")
	return slices.Compact([]string{all[0], parts[0] + "." + parts[1]})
}

// ImageVersion returns the first whole Kubernetes version in the name of an image, such as v1.33.4; empty if there is none.
func ImageVersion(name string) string {
	return append(ImageVersions(name), "")[0]
}

// ImageVersions returns all numbers in the name of an image that can be a whole Kubernetes version.
func ImageVersions(name string) []string {
	return slices.DeleteFunc(versionsIn(name), func(v string) bool { return !hasPatch(v) })
}

// NamesVersion reports whether the name of an image has a version, or only its minor version.
func NamesVersion(name, version string) bool {
	return slices.ContainsFunc(versionsIn(name), func(v string) bool { return slices.Contains(spellings(version), v) })
}

func hasPatch(version string) bool { return strings.Count(version, ".") > 1 }

// WrongImageVersion checks a new image for a target version against the current image of the running version. If the current one names
// that version and the new one does not name the target, it returns what the new one names instead, or "no version". Otherwise
// it returns an empty string.
func WrongImageVersion(current, running, next, target string) string {
	named, wanted := versionsIn(current), spellings(target)
	var places []string
	for _, spelling := range spellings(running) {
		if len(places) == 0 {
			places = slices.DeleteFunc(slices.Clone(named), func(v string) bool { return v != spelling })
		}
	}
	if len(places) == 0 || len(wanted) == 0 {
		return ""
	}
	needsPatch := hasPatch(places[0])
	found, others := 0, []string{}
	for _, v := range versionsIn(next) {
		switch {
		case slices.Contains(spellings(v), wanted[0]), slices.Contains(wanted, v) && !needsPatch:
			found++
		case slices.Contains(places, v), !slices.Contains(named, v): // Other numbers, such as the version of containerd, may stay.
			others = append(others, v)
		}
	}
	switch {
	case found < len(places) && len(others) > 0:
		return others[0]
	case found == 0:
		return "no version"
	}
	return ""
}

// ImageFamily returns the words of an image's name without digits, such as "ubuntu kube" for ubuntu-2404-kube-v1.33.4-20260901. It is
// empty for an opaque ID, such as ami-0a1b2c3d, 101 or a UUID, and for a hidden value.
func ImageFamily(name string) string {
	if strings.HasPrefix(name, hiddenPrefix) {
		return ""
	}
	var segments []string
	hasID, all := false, word.FindAllString(name, -1)
	for segment := range strings.SplitSeq(strings.ToLower(name), "/") {
		var words []string
		for _, w := range word.FindAllString(segment, -1) {
			letters := strings.Join(strings.FieldsFunc(w, func(r rune) bool { return strings.ContainsRune(digits, r) }), "")
			switch {
			case letters == "", letters == "v", timestamp.MatchString(w):
			case letters != w && generated.MatchString(w):
				hasID = true
			default:
				words = append(words, letters)
			}
		}
		if len(words) > 0 {
			segments = append(segments, strings.Join(words, " "))
		}
	}
	isNumbered := len(all) <= 2 && strings.ContainsAny(name, digits)
	if (hasID || isNumbered) && len(versionsIn(name)) == 0 {
		return ""
	}
	return strings.Join(segments, "/")
}

// SameImageFamily reports whether two images are equal or have one family. One name may omit the folders of the other.
func SameImageFamily(a, b string) bool {
	if a == b {
		return true
	}
	x, y := ImageFamily(a), ImageFamily(b)
	if x == "" || y == "" {
		return false
	}
	return strings.HasSuffix("/"+x, "/"+y) || strings.HasSuffix("/"+y, "/"+x)
}
