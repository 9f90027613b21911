// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command compat checks that what the last release published changes only with an entry in the changelog.
//
// The interface is described as facts, one per line: a CRD field with its type, an enum value, a flag, a reason. Those show that a
// name still exists. The directory cases has inputs that show what it means, and the decisions of the CLI for them are facts too.
// Each recorded fact must still hold, unless breaks.txt declares its change.
//
// The facts of the last release are in the directory released. To add a case, record that release again:
//
//	go run ./test/compat -record <release> -root <checkout of the release>
package main

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

// description has the facts of a checkout. A later release may add to the interfaces, but not to the decisions.
type description struct{ interfaces, decisions []string }

func main() {
	root := flag.String("root", ".", "checkout to describe; make build must have run in it")
	release := flag.String("record", "", "record the facts as those of this release instead of checking them")
	flag.Parse()
	if err := run(*root, *release); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(root, release string) error {
	current, err := describe(root)
	if err != nil {
		return err
	}
	if release != "" {
		return writeRecord(release, current)
	}
	if err := check(os.DirFS("."), current); err != nil {
		return err
	}
	fmt.Println("the changelog has each change of the released interfaces and decisions")
	return nil
}

// describe returns the sorted facts of a checkout.
func describe(root string) (description, error) {
	var interfaces []string
	for _, source := range []func(root string) ([]string, error){crdFacts, chartFacts, metricFacts, flagFacts, literalFacts, statusFacts} {
		found, err := source(root)
		if err != nil {
			return description{}, err
		}
		interfaces = append(interfaces, found...)
	}
	cli, err := filepath.Abs(filepath.Join(root, "bin", "windlass"))
	if err != nil {
		return description{}, err
	}
	decisions, err := decisionFacts(os.DirFS(caseDirectory), cli)
	slices.Sort(interfaces)
	slices.Sort(decisions)
	return description{interfaces: slices.Compact(interfaces), decisions: slices.Compact(decisions)}, err
}
