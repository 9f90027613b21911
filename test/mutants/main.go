// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command mutants shows that the tests of CI notice a gate that is disabled. It runs a test with each mutant of its table, and
// reports whether the test failed, and whether a judge objected. It changes no file. Run it in the root of the module:
//
//	go run ./test/mutants [name...]
//
// The test must pass without the mutant, and a compile error, panic, timeout or skip does not count. Run the command after you change a
// judge, and delete a rule of a judge only if its mutants are still noticed. The command compiles the hub again, so .ci/run only
// checks that the table still fits the code.
//
// A gate that serves a guarantee gets a row in table.go, which names its scenario in test/gates. Only this gate may hold back the cluster
// "held" there, and that cluster must be upgraded once the gate opens.
package main

import (
	"fmt"
	"maps"
	"os"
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
	dir, err := os.MkdirTemp("", "mutants")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	tests := map[string][]string{}
	for _, m := range selected {
		tests[m.pkg] = append(tests[m.pkg], m.test)
	}
	if err := compile(dir, slices.Sorted(maps.Keys(tests))); err != nil {
		return err
	}
	if err := passUnchanged(dir, tests); err != nil {
		return err
	}
	var missed []string
	for _, m := range selected {
		r, err := m.try(dir)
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

// passUnchanged returns an error unless the tests of each package pass without a mutant.
func passUnchanged(dir string, tests map[string][]string) error {
	for _, pkg := range slices.Sorted(maps.Keys(tests)) {
		events, err := runTests(dir, pkg, tests[pkg], "")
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

// try runs the test of the mutant against the changed product.
func (m mutant) try(dir string) (result, error) {
	events, err := runTests(dir, m.pkg, []string{m.test}, m.name)
	if err != nil {
		return result{}, err
	}
	return readResult(events, m.test)
}
