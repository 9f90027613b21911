// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

const (
	// maxVariableDepth is the number of keys in the longest path inside a variable that can be set.
	maxVariableDepth = 6
	// maxFieldLength limits the name of a variable together with a path, and maxValueLength a value.
	maxFieldLength, maxValueLength = 128, 253
	// unsettableField holds Variable.Unsettable in a trimmed variable, which lacks those values.
	unsettableField = "unsettable"
)

var (
	// plainName is the pattern of IsPlainName in fleet/api.
	plainName = regexp.MustCompile(`^[A-Za-z0-9/](:*[-A-Za-z0-9._/@+]| (- )?[A-Za-z0-9])*:*$`)
	plainKey  = regexp.MustCompile(`^[-\w]+$`)
	// integer matches the numbers that survive a conversion to JSON unchanged.
	integer = regexp.MustCompile(`^(0|[1-9][0-9]{0,14})$`)
)

// IsInteger reports whether a value can be written to a variable that is an integer.
func IsInteger(value string) bool { return integer.MatchString(value) }

// versionNumber returns the version of a Cluster's topology in the form 1.34.2.
func (o object) versionNumber() string {
	number, _, _ := strings.Cut(strings.TrimPrefix(o.text("spec", "topology", "version"), "v"), "+")
	return number
}

func (o object) variable(pool, version string) Variable {
	v := Variable{Name: o.text("name"), Pool: pool, Strings: map[string]string{}}
	v.Unsettable, _, _ = unstructured.NestedStringSlice(o.fields, unsettableField)
	room := max(0, maxFieldLength-len(v.Name+"."))
	for _, l := range o.leaves("value") {
		switch path := l.Path(); {
		case l.settable() && len(path) <= room:
			if v.Strings[path] = l.Value; l.Number {
				v.Integers = append(v.Integers, path)
			}
		case NamesImage(v.Name + path), version != "" && strings.Contains(l.Value, version):
			v.Unsettable = append(v.Unsettable, strings.ToValidUTF8(path[:min(len(path), room)], ""))
		}
	}
	return v
}

func (l Leaf) settable() bool {
	switch {
	case len(l.Keys) > maxVariableDepth, len(l.Value) > maxValueLength:
		return false
	case slices.ContainsFunc(l.Keys, func(key string) bool { return !plainKey.MatchString(key) }):
		return false
	case l.Number:
		return IsInteger(l.Value)
	}
	return l.Value == "" || plainName.MatchString(l.Value)
}

// keepVariables copies a list of variables, reduced to what Variable has.
func (o object) keepVariables(into object, list []string, version string) {
	entries, is := sliceAt(o.fields, list...)
	if !is {
		return
	}
	entries = slices.Clone(entries)
	for i, entry := range entries {
		v := asObject(entry).variable("", version)
		kept := map[string]any{"name": v.Name}
		for path, value := range v.Strings {
			setField(kept, value, valuePath(path)...)
		}
		for _, path := range v.Integers {
			n, _ := strconv.ParseInt(v.Strings[path], 10, 64) // It was formatted from a number.
			setField(kept, n, valuePath(path)...)
		}
		if len(v.Unsettable) > 0 {
			_ = unstructured.SetNestedStringSlice(kept, v.Unsettable, unsettableField) // A path of one key cannot fail.
		}
		entries[i] = kept
	}
	setField(into.fields, entries, list...)
}

// HasInteger reports whether a path in a variable or an override of the Cluster holds an integer.
func (c Cluster) HasInteger(pool, name, path string) bool {
	return slices.ContainsFunc(c.Variables, func(v Variable) bool { return v.Pool == pool && v.Name == name && slices.Contains(v.Integers, path) })
}
