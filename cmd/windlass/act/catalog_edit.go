// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// CatalogEdit is a change to the entry of a release.
type CatalogEdit struct {
	Block bool
	// CheckVersion refuses a value that names another version or none. Otherwise that is a warning.
	CheckVersion bool

	values []fleetv1.ReleaseValue
	// blockedValues have the form NAME=VALUE.
	blockedValues []string
	reason        string
	// unblocks lifts the blocks of unblockedValues, or without any that of the version.
	unblocks        bool
	unblockedValues []string
}

// apply changes the entry, and describes each change of a value.
func (e CatalogEdit) apply(v *fleetv1.ListedVersion) (lines []string) {
	if e.unblocks {
		return e.lift(v)
	}
	addsBlock := e.Block && !v.Blocked
	v.Blocked = v.Blocked || e.Block
	for _, value := range e.values {
		all, from := set(v.Values, value)
		v.Values = all
		lines = append(lines, describe(value, from))
	}
	for _, pair := range e.blockedValues {
		if !slices.Contains(v.BlockedValues, pair) {
			v.BlockedValues = append(v.BlockedValues, pair)
			addsBlock = true
		}
		lines = append(lines, pair+": blocked")
	}
	if addsBlock || e.reason != "" { // A new block must not inherit the reason of an earlier one.
		v.BlockReason = e.reason
	}
	return lines
}

var valueName = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9]{0,31}$`)

// SetValues returns the Edit for values of the form NAME=VALUE and a label selector, which may be empty.
func SetValues(pairs []string, selector string) (CatalogEdit, error) {
	clusters, err := parseSelector(selector)
	if err != nil {
		return CatalogEdit{}, err
	}
	if clusters != nil && len(pairs) == 0 {
		return CatalogEdit{}, errors.New("--selector requires --value, for example --value image=ami-0a1b2c3d")
	}
	var values []fleetv1.ReleaseValue
	for _, pair := range pairs {
		name, value, _ := strings.Cut(pair, "=")
		switch {
		case !valueName.MatchString(name):
			return CatalogEdit{}, fmt.Errorf("--value %q must start with a name of up to 32 letters and digits, for example image=ami-0a1b2c3d", pair)
		case !fleetv1.IsImageName(value):
			return CatalogEdit{}, fmt.Errorf("--value %q must end in a name of up to 253 letters, digits and - . _ : / @ + ( ) [ ] %% ~, with single spaces between words, for example image=ami-0a1b2c3d", pair)
		case slices.ContainsFunc(values, func(v fleetv1.ReleaseValue) bool { return v.Name == name }):
			return CatalogEdit{}, fmt.Errorf("--value %q repeats the name %s; run the command once for each --selector", pair, name)
		}
		values = append(values, fleetv1.ReleaseValue{Name: name, Value: value, Clusters: clusters})
	}
	return CatalogEdit{values: values}, nil
}

// sameEntry reports whether two entries have the same name and equivalent selectors.
func sameEntry(a, b fleetv1.ReleaseValue) bool {
	return a.Name == b.Name && covers(a.Clusters, b.Clusters) && covers(b.Clusters, a.Clusters)
}

// set replaces the entry with the same name and selector, or adds one. Either goes before the entries that would hide it.
func set(all []fleetv1.ReleaseValue, value fleetv1.ReleaseValue) (result []fleetv1.ReleaseValue, from string) {
	hides := func(v fleetv1.ReleaseValue) bool { return v.Name == value.Name && covers(v.Clusters, value.Clusters) }
	same := func(v fleetv1.ReleaseValue) bool { return sameEntry(v, value) }
	first := slices.IndexFunc(all, hides)
	if first < 0 {
		return append(all, value), "(none)"
	}
	from = all[first].Value
	if same(all[first]) {
		all[first].Value = value.Value
		return all, from
	}
	if hidden := slices.IndexFunc(all, same); hidden >= 0 { // A pipeline may not replace a selector, even with an equivalent one.
		value.Clusters = all[hidden].Clusters
	}
	return slices.Insert(slices.DeleteFunc(all, same), first, value), from + " (from a more general entry)"
}

func describe(v fleetv1.ReleaseValue, from string) string {
	name := v.Name
	if v.Clusters != nil {
		name += " for " + metav1.FormatLabelSelector(v.Clusters)
	}
	if from == v.Value {
		return name + ": " + from + " (unchanged)"
	}
	return name + ": " + from + " → " + v.Value
}
