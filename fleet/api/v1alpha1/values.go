// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// ReleaseValue is a name that belongs to a release and cannot be derived from its version, such as the ID of a node image.
type ReleaseValue struct {
	// name consists of letters and digits, such as image, and is used in a policy as ${values.NAME}.
	// +required
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:Pattern=`^[A-Za-z][A-Za-z0-9]*$`
	Name string `json:"name"`
	// value consists of letters, digits and the characters "-._:/@+()[]%~", with single spaces between words, such as ami-0a1b2c3d, "101" or "Ubuntu 24.04".
	// A variable or a marker in Git takes only a plain name, which has only ASCII and none of "()[]%~", because it may reach a shell.
	// +required
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[\p{L}\p{N}/(\[_~%]([-\p{L}\p{M}\p{N}._:/@+()\[\]%~]| (- )?[\p{L}\p{N}/(\[_~%])*$`
	Value string `json:"value"`
	// clusters matches labels of WorkloadClusters. Default: all clusters.
	// +optional
	Clusters *metav1.LabelSelector `json:"clusters,omitempty"`
}

// SeenValue is the age of all entries of a release that have one name.
type SeenValue struct {
	// fingerprint is the name and a hash of its entries.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Fingerprint string `json:"fingerprint"`
	// since is when the hub saw these entries replace the previous ones.
	// +required
	Since metav1.Time `json:"since"`
}

var (
	plainName      = regexp.MustCompile(`^[A-Za-z0-9/](:*[-A-Za-z0-9._/@+]| (- )?[A-Za-z0-9])*:*$`)
	imageName      = regexp.MustCompile(`^[\p{L}\p{N}/(\[_~%]([-\p{L}\p{M}\p{N}._:/@+()\[\]%~]| (- )?[\p{L}\p{N}/(\[_~%])*$`)
	valueReference = regexp.MustCompile(`\$\{values\.([A-Za-z][A-Za-z0-9]*)\}`)
)

// IsPlainName reports whether a string may be the value of a variable or of a marker in Git. It excludes the syntax of shells and templates.
// A word after a space starts with a letter or a digit, so it is neither an option nor an absolute path.
func IsPlainName(value string) bool { return len(value) <= 253 && plainName.MatchString(value) }

// hiddenPrefix starts the text that stands for a hidden ImageField.
const hiddenPrefix = "(hidden "

// IsImageName reports whether a string may be the value of a release or of a field in a copied machine template, which pass through no
// shell. Every plain name is one.
func IsImageName(value string) bool {
	return utf8.RuneCountInString(value) <= 253 && imageName.MatchString(value) && !strings.HasPrefix(value, hiddenPrefix)
}

// Fingerprints returns "NAME=HASH" for each name among the values, sorted. The hash covers all entries of that name, in their order.
func Fingerprints(values []ReleaseValue) (all []string) {
	entries := map[string][]byte{}
	for _, v := range values {
		selector, _ := v.selector().Marshal() // It cannot fail, and sorts the labels.
		entries[v.Name] = fmt.Appendf(entries[v.Name], "%q %q\n", v.Value, selector)
	}
	for name, text := range entries {
		sum := sha256.Sum256(text)
		all = append(all, name+"="+hex.EncodeToString(sum[:15]))
	}
	slices.Sort(all)
	return all
}

func (v ReleaseValue) selector() *metav1.LabelSelector {
	if v.Clusters == nil {
		return &metav1.LabelSelector{}
	}
	return v.Clusters
}

// ShadowedValues describes the entries that can never apply, because an earlier one of their name matches all their clusters.
func ShadowedValues(values []ReleaseValue) (all []string) {
	requirements := make([]labels.Requirements, len(values))
	for i, v := range values {
		if selector, err := metav1.LabelSelectorAsSelector(v.selector()); err == nil {
			requirements[i], _ = selector.Requirements()
		}
		missing := func(r labels.Requirement) bool { return !slices.ContainsFunc(requirements[i], r.Equal) }
		for j, earlier := range values[:i] {
			if earlier.Name == v.Name && !slices.ContainsFunc(requirements[j], missing) {
				all = append(all, fmt.Sprintf("%s=%s can never apply, because %s comes first and matches all its clusters; list it before that", v.Name, v.Value, earlier.Value))
				break
			}
		}
	}
	return all
}

// ValueFor returns the first entry of a name that matches the labels of a cluster. An invalid entry ends the search, so that
// its clusters do not get a later, more general one.
func ValueFor(values []ReleaseValue, name string, cluster map[string]string) (value string, found bool) {
	for _, v := range values {
		if v.Name != name {
			continue
		}
		selector, err := metav1.LabelSelectorAsSelector(v.selector())
		if err != nil || !IsImageName(v.Value) {
			return "", false
		}
		if selector.Matches(labels.Set(cluster)) {
			return v.Value, true
		}
	}
	return "", false
}

// ValuesOf returns the values that the catalog lists for a version.
func (c *VersionCatalog) ValuesOf(version string) []ReleaseValue {
	for _, v := range c.Spec.Versions {
		if v.Version == version && len(v.Values) > 0 {
			return v.Values
		}
	}
	return nil
}

// Catalog returns the name of the VersionCatalog from which a target takes its versions or its values; empty if there is none.
func (t Target) Catalog() string {
	if t.Follow != nil {
		return t.Follow.Catalog
	}
	return t.ValuesFrom
}

// ValueNames returns the sorted names of the values that a target uses.
func (t *ClusterAPITarget) ValueNames() (names []string) {
	names = slices.Clone(t.MarkedValues())
	for _, text := range t.expandable() {
		for _, match := range valueReference.FindAllStringSubmatch(*text, -1) {
			names = append(names, match[1])
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// WithValues returns the target of a Rollout, which has a copy of the values of its release that it uses.
func (t Target) WithValues(release []ReleaseValue) Target {
	t.ValuesFrom, t.Values = "", nil
	if len(release) == 0 { // Each comparison of two targets takes this path, and finding the names is slow.
		return t
	}
	for _, name := range t.ClusterAPI.ValueNames() {
		for i := range release {
			if release[i].Name == name {
				t.Values = append(t.Values, *release[i].DeepCopy())
			}
		}
	}
	return t
}

// ForCluster fills in the values that match the labels of a cluster, and returns the names of those that are missing.
func (t Target) ForCluster(cluster map[string]string) (filled Target, missing []string) {
	names := t.ClusterAPI.ValueNames()
	if len(names) > 0 {
		t.ClusterAPI = t.ClusterAPI.DeepCopy()
	}
	for _, name := range names {
		value, found := ValueFor(t.Values, name, cluster)
		if !found {
			missing = append(missing, name)
			continue
		}
		for _, text := range t.ClusterAPI.expandable() {
			*text = strings.ReplaceAll(*text, "${values."+name+"}", value)
		}
	}
	return t, missing
}
