// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/test/golden"
)

func TestTheListOfRenderedSettingsIsCurrent(t *testing.T) {
	const (
		page  = "../../../docs/reference/rendering.md"
		start = "<!-- The rest is generated: go test ./cmd/windlass/checkout -run TestTheListOfRenderedSettingsIsCurrent -update -->\n"
	)
	data, err := os.ReadFile(page)
	must(t, err)
	introduction, _, found := strings.Cut(string(data), start)
	if !found {
		t.Fatalf("%s lacks the line %s", page, start)
	}
	var b strings.Builder
	b.WriteString(introduction + start + "\n| In | Read | Ignored |\n|---|---|---|\n")
	for _, row := range []struct {
		name string
		settings
	}{
		{"A Kustomization", kustomizationSettings{}},
		{"A HelmRelease", helmReleaseSettings{}},
		{"A GitRepository", gitRepositorySettings{}},
		{"An Application", applicationSettings{}},
		{"Each of its sources", applicationSource{}},
	} {
		fmt.Fprintf(&b, "| %s | %s | %s |\n", row.name, codeList(fieldPaths("", reflect.TypeOf(row.settings))), codeList(row.ignored()))
	}
	golden.Equal(t, page, b.String())
}

// fieldPaths lists the JSON fields of a struct. A list counts as one field.
func fieldPaths(prefix string, t reflect.Type) (all []string) {
	for _, field := range reflect.VisibleFields(t) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		value := field.Type
		if value.Kind() == reflect.Pointer {
			value = value.Elem()
		}
		switch {
		case name == "":
		case value.Kind() == reflect.Struct && !strings.HasSuffix(name, "Ref"):
			all = append(all, fieldPaths(prefix+name+".", value)...)
		default:
			all = append(all, prefix+name)
		}
	}
	return all
}

func codeList(names []string) string {
	return "`" + strings.Join(slices.Sorted(slices.Values(names)), "`, `") + "`"
}
