// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command mutants shows that the tests of CI notice a gate that is disabled. It applies each mutant of its table with go test -overlay,
// which changes no file, and reports whether the test failed, and whether a judge objected. Run it in the root of the module:
//
//	go run ./test/mutants [name...]
//
// The test must pass without the mutant, and a compile error, panic, timeout or skip does not count. Run the command after you change a
// judge, and delete a rule of a judge only if its mutants are still noticed. Each mutant compiles the hub again, so .ci/run only checks
// that the table still fits the code.
//
// A gate that serves a guarantee gets a row in table.go, and a scenario in which only this gate holds back the cluster "held". That
// cluster must be upgraded once the gate opens.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(names []string) error {
	selected, err := selectMutants(names)
	if err != nil {
		return err
	}
	if err := passUnchanged(selected); err != nil {
		return err
	}
	var missed []string
	for _, m := range selected {
		r, err := m.try()
		if err != nil {
			return fmt.Errorf("mutant %s: %w", m.name, err)
		}
		fmt.Printf("guarantee %d  %-26s%s\n", m.guarantee, m.name, r.verdict())
		if r.outcome != failed {
			fmt.Print(r.output)
			missed = append(missed, m.name)
		}
	}
	if len(missed) > 0 {
		return fmt.Errorf("not noticed: %s", strings.Join(missed, ", "))
	}
	return nil
}

// selectMutants returns all mutants if there are no names.
func selectMutants(names []string) (selected []mutant, err error) {
	if len(names) == 0 {
		return mutants, nil
	}
	for _, name := range names {
		i := slices.IndexFunc(mutants, func(m mutant) bool { return m.name == name })
		if i < 0 {
			return nil, fmt.Errorf("unknown mutant %q; test/mutants/table.go lists them", name)
		}
		selected = append(selected, mutants[i])
	}
	return selected, nil
}

// passUnchanged returns an error unless the tests of some mutants pass without them. It runs each package once.
func passUnchanged(selected []mutant) error {
	tests := map[string][]string{}
	for _, m := range selected {
		tests[m.pkg] = append(tests[m.pkg], m.test)
	}
	for _, pkg := range slices.Sorted(maps.Keys(tests)) {
		events, err := goTest(pkg, tests[pkg])
		if err != nil {
			return err
		}
		for _, test := range tests[pkg] {
			switch r, err := readResult(events, test); {
			case err != nil:
				return err
			case r.outcome != passed:
				return fmt.Errorf("without its mutant, %s %s:\n%s", test, r.outcome, r.output)
			}
		}
	}
	return nil
}

// source returns the changed file. root is the directory of the module.
func (m mutant) source(root string) (string, error) {
	original, err := os.ReadFile(filepath.Join(root, m.file))
	if err != nil {
		return "", err
	}
	if n := strings.Count(string(original), m.old); n != 1 {
		return "", fmt.Errorf("%s has %q %d times instead of once; update test/mutants/table.go", m.file, m.old, n)
	}
	return strings.Replace(string(original), m.old, m.new, 1), nil
}

// try runs the test of the mutant against the changed product.
func (m mutant) try() (result, error) {
	source, err := m.source(".")
	if err != nil {
		return result{}, err
	}
	dir, err := os.MkdirTemp("", "mutant")
	if err != nil {
		return result{}, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	sourceFile, overlayFile := filepath.Join(dir, "mutant.go"), filepath.Join(dir, "overlay.json")
	overlay, err := json.Marshal(map[string]map[string]string{"Replace": {m.file: sourceFile}})
	if err != nil {
		return result{}, err
	}
	if err := errors.Join(os.WriteFile(sourceFile, []byte(source), 0o600), os.WriteFile(overlayFile, overlay, 0o600)); err != nil {
		return result{}, err
	}
	events, err := goTest(m.pkg, []string{m.test}, "-overlay", overlayFile)
	if err != nil {
		return result{}, err
	}
	return readResult(events, m.test)
}
