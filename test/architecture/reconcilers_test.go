// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const maxReconcilerMethods = 30

func TestNoReconcilerHasTooManyMethods(t *testing.T) {
	declaration := regexp.MustCompile(`(?m)^func \((?:\w+ )?\*?(\w+)[^)]*\) (\w+)\(`)
	methods := map[string][]string{} // by directory and type
	err := filepath.WalkDir(root, func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir():
			return skipped(file)
		case !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go"):
			return nil
		}
		source, err := os.ReadFile(file)
		for _, m := range declaration.FindAllStringSubmatch(string(source), -1) {
			receiver := filepath.Dir(file) + "." + m[1]
			methods[receiver] = append(methods[receiver], m[2])
		}
		return err
	})
	maps.DeleteFunc(methods, func(_ string, names []string) bool { return !slices.Contains(names, "Reconcile") })
	if err != nil || len(methods) == 0 {
		t.Fatalf("found %d reconcilers: %v", len(methods), err)
	}
	for receiver, names := range methods {
		if len(names) > maxReconcilerMethods {
			t.Errorf("%s has %d methods, and the limit is %d; move one of its jobs to another type", receiver, len(names), maxReconcilerMethods)
		}
	}
}
