// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"

	"golang.org/x/mod/modfile"
)

// modVersionsCommand checks that go.mod files use the versions of the first one for all modules that they share with it.
func modVersionsCommand(files []string) error { return checkVersions(os.DirFS("."), files) }

func checkVersions(dir fs.FS, files []string) error {
	if len(files) < 2 {
		return errors.New("usage: modversions <go.mod> <other go.mod>")
	}
	want, err := versions(dir, files[0])
	errs := []error{err}
	for _, file := range files[1:] {
		got, err := versions(dir, file)
		errs = append(errs, err)
		for _, module := range slices.Sorted(maps.Keys(got)) {
			if v, shared := want[module]; shared && v != got[module] {
				errs = append(errs, fmt.Errorf("%s has %s %s, but %s has %s: require or replace it with that version", file, module, got[module], files[0], v))
			}
		}
	}
	return errors.Join(errs...)
}

// versions returns the version of each required module, after replacements.
func versions(dir fs.FS, file string) (map[string]string, error) {
	data, err := fs.ReadFile(dir, file)
	if err != nil {
		return nil, err
	}
	parsed, err := modfile.Parse(file, data, nil)
	if err != nil {
		return nil, err
	}
	all := map[string]string{}
	for _, r := range parsed.Require {
		all[r.Mod.Path] = r.Mod.Version
	}
	for _, r := range parsed.Replace {
		if _, required := all[r.Old.Path]; required {
			all[r.Old.Path] = r.New.Version
		}
	}
	return all, nil
}
