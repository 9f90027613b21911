// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/policy/text"
)

// This file suggests the field that a misspelled one was meant to be.

var index = regexp.MustCompile(`\[[0-9]+\]$`)

// SuggestField returns the message for a field that does not exist: its path, the name that was probably meant, and the fields that exist there.
func SuggestField(object any, path string) string {
	parent, name := reflect.TypeOf(object), path
	if before, after, ok := strings.CutLast(path, "."); ok {
		name = after
		for step := range strings.SplitSeq(before, ".") {
			parent = child(parent, step)
		}
	}
	message, known := "unknown field "+path, slices.Sorted(maps.Keys(fields(parent)))
	if nearest := text.Nearest(name, known); nearest != "" {
		message += fmt.Sprintf("; did you mean %s?", nearest)
	}
	return message + " (known fields: " + strings.Join(known, ", ") + ")"
}

// child returns the type of a field, or the element type for a step such as "waves[1]". It returns nil for an unknown field.
func child(parent reflect.Type, step string) reflect.Type {
	field := fields(parent)[index.ReplaceAllString(step, "")]
	for strings.HasSuffix(step, "]") && field != nil {
		field, step = withoutPointer(field), index.ReplaceAllString(step, "")
		if field.Kind() == reflect.Slice {
			field = field.Elem()
		}
	}
	return field
}

// fields returns the fields of a struct by JSON name, including those of embedded structs.
func fields(t reflect.Type) map[string]reflect.Type {
	all := map[string]reflect.Type{}
	if t = withoutPointer(t); t == nil || t.Kind() != reflect.Struct {
		return all
	}
	for field := range t.Fields() {
		name, options, _ := strings.Cut(field.Tag.Get("json"), ",")
		switch {
		case name == "-" || !field.IsExported():
		case name == "" && (field.Anonymous || strings.Contains(options, "inline")):
			maps.Copy(all, fields(field.Type))
		case name != "":
			all[name] = field.Type
		}
	}
	return all
}

// withoutPointer returns the type that a pointer points to.
func withoutPointer(t reflect.Type) reflect.Type {
	for t != nil && t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}
