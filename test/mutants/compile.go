// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
)

// Nearly all packages depend on those with gates, so compiling a mutant takes far longer than testing it. The tests are therefore compiled
// once, with all mutants, and an environment variable turns one on. "len(given) < needed" becomes:
//
//	underMutant("approval", len(given) < needed, false)

const mutantVariable = "WINDLASS_MUTANT"

// switchSource is added to each package that has a mutant.
const switchSource = `
import "os"

var activeMutant = os.Getenv("` + mutantVariable + `")

func underMutant[T comparable](name string, original, changed T) T {
	if name == activeMutant {
		return changed
	}
	return original
}
`

// mutatedFiles returns the changed and the added files by their path. root is the directory of the module.
func mutatedFiles(root string) (map[string]string, error) {
	files := map[string]string{}
	for _, m := range mutants {
		if files[m.file] == "" {
			original, err := os.ReadFile(filepath.Join(root, m.file))
			if err != nil {
				return nil, err
			}
			files[m.file] = string(original)
		}
		old := m.after + m.old
		if n := strings.Count(files[m.file], old); n != 1 {
			return nil, fmt.Errorf("%s has %q %d times instead of once; update test/mutants/table.go", m.file, old, n)
		}
		files[m.file] = strings.Replace(files[m.file], old, fmt.Sprintf("%sunderMutant(%q, %s, %s)", m.after, m.name, m.old, m.new), 1)
		pkg := path.Dir(m.file)
		files[pkg+"/under_mutant.go"] = "package " + path.Base(pkg) + switchSource
	}
	return files, nil
}

// compile writes the test binaries of some packages to dir.
func compile(dir string, pkgs []string) error {
	files, err := mutatedFiles(".")
	if err != nil {
		return err
	}
	replacements := map[string]string{}
	for name, source := range files {
		replacements[name] = filepath.Join(dir, strings.ReplaceAll(name, "/", "-"))
		if err := os.WriteFile(replacements[name], []byte(source), 0o600); err != nil {
			return err
		}
	}
	overlay, err := json.Marshal(map[string]map[string]string{"Replace": replacements})
	if err != nil {
		return err
	}
	overlayFile := filepath.Join(dir, "overlay.json")
	if err := os.WriteFile(overlayFile, overlay, 0o600); err != nil {
		return err
	}
	args := []string{"test", "-c", "-vet=off", "-overlay", overlayFile, "-o", dir}
	for _, pkg := range pkgs {
		args = append(args, "./"+pkg)
	}
	if output, err := exec.Command("go", args...).CombinedOutput(); err != nil {
		return fmt.Errorf("compiling the mutants: %w\n%s", err, output)
	}
	return nil
}
