// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/windlass-dev/windlass/policy/version"
)

// This file reads Kubernetes versions as people type them on the command line, so that all commands accept the same forms.

// ParseVersions splits values at commas, semicolons and spaces, and adds the v that a version may lack. Without the split, all that follows
// the first version would count as its build. what names the values in an error, such as "--below".
func ParseVersions(what string, values ...string) (all []string, err error) {
	for _, value := range values {
		words := strings.FieldsFunc(value, func(r rune) bool { return r == ',' || r == ';' || unicode.IsSpace(r) })
		if len(words) == 0 {
			words = []string{value}
		}
		for _, word := range words {
			v, ok := normalize(word)
			if !ok {
				return nil, fmt.Errorf("%s %q is not a Kubernetes version; write, for example, v1.35.9 or v1.36", what, word)
			}
			all = append(all, v)
		}
	}
	return all, nil
}

var (
	// anyPatch are the suffixes with which a minor version stands for all its patches.
	anyPatch = []string{".x", ".X", ".*"}
	// The suffix of a vendor starts with a separator. After a minor version, a number would be a patch with the wrong separator.
	patchSuffix = regexp.MustCompile(`^[-+_]`)
	minorSuffix = regexp.MustCompile(`^[-+_][A-Za-z]`)
)

// normalize is stricter than version.Parse, which takes any text after the numbers for the suffix of a vendor. That would read the
// typo v1.35.1o as v1.35.1.
func normalize(word string) (string, bool) {
	word = strings.TrimSuffix(word, ".")
	v, err := version.Parse(word)
	if err != nil {
		return "", false
	}
	word = "v" + strings.TrimPrefix(word, "v")
	switch suffix := v.Build(); {
	case suffix == "":
		return word, true
	case !version.OnlyMinor(word):
		return word, patchSuffix.MatchString(suffix)
	case slices.Contains(anyPatch, suffix):
		return strings.TrimSuffix(word, suffix), true
	default:
		return word, minorSuffix.MatchString(suffix)
	}
}

// ParseVersion is Versions for a value that takes only one.
func ParseVersion(what, value string) (string, error) {
	all, err := ParseVersions(what, value)
	if err != nil {
		return "", err
	}
	if len(all) > 1 {
		return "", fmt.Errorf("%s %q has %d versions; name one, for example %s", what, value, len(all), all[0])
	}
	return all[0], nil
}
