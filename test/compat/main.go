// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command compat checks that nothing which a release published has been removed or changed.
//
// The public interface is described as facts, one per line: a CRD field with its type, an enum value, a flag, an exported Go
// declaration. The directory released has the facts of each release, and each of them must still hold.
//
// Those show that a name still exists. The directory cases has inputs that show what it means, and decisions has what the last
// release decides for them. The CLI must decide the same, except for a list of corrections.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const records = "test/compat/released"

func main() {
	root := flag.String("root", ".", "checkout to describe; make build must have run in it")
	record := flag.String("record", "", "record the facts as those of this release instead of checking them")
	flag.Parse()
	if err := run(*root, *record); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(root, record string) error {
	current, err := describe(root)
	if err != nil {
		return err
	}
	decisions, err := decisionsOf(root)
	if err != nil {
		return err
	}
	if record != "" {
		err := os.WriteFile(filepath.Join(records, record+".txt"), []byte(strings.Join(current, "\n")+"\n"), 0o644)
		return errors.Join(err, recordDecisions(record, decisions))
	}
	if err := errors.Join(check(os.DirFS(records), current), checkDecisions(os.DirFS(decisionDirectory), decisions)); err != nil {
		return err
	}
	fmt.Println("the released interfaces and decisions are intact")
	return nil
}

// describe returns the sorted facts of a checkout.
func describe(root string) ([]string, error) {
	var all []string
	for _, source := range []func(root string) ([]string, error){crdFacts, chartFacts, metricFacts, flagFacts, literalFacts, goFacts} {
		facts, err := source(root)
		if err != nil {
			return nil, err
		}
		all = append(all, facts...)
	}
	slices.Sort(all)
	return slices.Compact(all), nil
}

// check returns an error that lists the released facts that are missing from current, which must be sorted.
func check(released fs.FS, current []string) error {
	files, err := fs.Glob(released, "*.txt")
	if err != nil || len(files) == 0 {
		return errors.Join(errors.New("no release is recorded in "+records), err)
	}
	var errs []error
	for _, file := range files {
		text, err := fs.ReadFile(released, file)
		if err != nil {
			return err
		}
		if broken := brokenFacts(strings.Split(strings.TrimSpace(string(text)), "\n"), current); len(broken) > 0 {
			errs = append(errs, fmt.Errorf("removed or changed since release %s (restore it, and mark it as deprecated):\n  %s",
				strings.TrimSuffix(file, ".txt"), strings.Join(broken, "\n  ")))
		}
	}
	return errors.Join(errs...)
}

func brokenFacts(released, current []string) []string {
	return slices.DeleteFunc(released, func(fact string) bool {
		_, holds := slices.BinarySearch(current, fact)
		return holds || strings.HasPrefix(fact, "#") || acceptsAnyValue(fact, current)
	})
}

// acceptsAnyValue reports whether a fact is an enum value of a field that has no enum now. The field's own fact shows that it exists.
func acceptsAnyValue(fact string, current []string) bool {
	field, _, isEnumValue := strings.Cut(fact, " enum ")
	return isEnumValue && !slices.ContainsFunc(current, func(other string) bool { return strings.HasPrefix(other, field+" enum ") })
}
