// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage

import (
	"cmp"
	"crypto/pbkdf2"
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"k8s.io/utils/lru"
)

// A value that must not be shown is replaced by a text such as "(hidden 1a2b3c4d: named like a credential)". Its hash still tells it
// from other values, and shows whether a template has the value of a target. A Sealer replaces that hash before viewers can read it.

const (
	// maxValue is the limit of ImageField.Value.
	maxValue = 253
	// hashIterations makes each guess at a hidden value cost some milliseconds.
	hashIterations = 50_000
)

var (
	// hiddenValue captures the hash and the reason. A sealed hash has 12 digits. Earlier releases stored a shortHash without a reason.
	hiddenValue = regexp.MustCompile(`^\(hidden ([0-9a-f]{8}|[0-9a-f]{12})(: [A-Za-z ]{1,64})?\)$`)
	// slowHashes caches the results of slowHash.
	slowHashes = lru.New(1 << 14)
)

// Shown returns the value of a field in a machine template, or the text that hides it.
func Shown(field, value string) string {
	why := cmp.Or(whyCredential(field, value), whyUnprintable(value))
	if why == "" || value == "" || IsHidden(value) {
		return value
	}
	return "(hidden " + hashOf(value) + ": " + why + ")"
}

// IsHidden reports whether a text stands for a hidden value.
func IsHidden(text string) bool { return hiddenValue.MatchString(text) }

// Same reports whether two values are equal, although either may be hidden.
func Same(a, b string) bool {
	if a == b {
		return true
	}
	return (IsHidden(a) || IsHidden(b)) && hashOf(a) == hashOf(b)
}

func whyUnprintable(value string) string {
	switch {
	case !utf8.ValidString(value), strings.ContainsFunc(value, func(r rune) bool { return !unicode.IsPrint(r) }):
		return "not printable"
	case utf8.RuneCountInString(value) > maxValue:
		return "too long"
	}
	return ""
}

// hashOf returns the same hash for a value and for each text that hides it.
func hashOf(text string) string {
	switch parts := hiddenValue.FindStringSubmatch(text); {
	case parts == nil:
		return slowHash(shortHash(text))
	case parts[2] == "":
		return slowHash(parts[1])
	default:
		return parts[1]
	}
}

func shortHash(value string) string { return fmt.Sprintf("%.4x", sha256.Sum256([]byte(value))) }

func slowHash(short string) string {
	cached, _ := slowHashes.Get(short)
	if hash, found := cached.(string); found {
		return hash
	}
	key, _ := pbkdf2.Key(sha256.New, short, []byte("windlass.dev/hidden"), hashIterations, sha256.Size) // These lengths are valid.
	hash := fmt.Sprintf("%.4x", key)
	slowHashes.Add(short, hash)
	return hash
}

// alignEarlier gives each earlier value the form that it has elsewhere among the changes, hidden or not, so that they can be compared.
func alignEarlier(all []Change) {
	var known []string
	for _, c := range all {
		known = append(known, c.Value)
	}
	for i := range all {
		earlier := slices.Clone(all[i].Earlier)
		for j, value := range earlier {
			known = append(known, value)
			earlier[j] = known[slices.IndexFunc(known, func(other string) bool { return Same(other, value) })]
		}
		all[i].Earlier = earlier
	}
}

// restoresHidden reports whether a rollback gives a field the hidden value that it has, or that its copy has recorded.
func (c Change) restoresHidden() bool {
	return IsHidden(c.To) && (Same(c.To, c.Value) || Same(c.To, c.Previous))
}
