// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command dev has the generators and checks that the Makefile runs from the root of the checkout, and builds releases. None of it is
// part of the product. Each subcommand is in the file of its name.
package main

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
)

var commands = map[string]func(args []string) error{
	"admission":    admissionCommand,
	"deploy":       deployCommand,
	"kustomize":    kustomizeCommand,
	"modversions":  modVersionsCommand,
	"pages":        pagesCommand,
	"release":      releaseCommand,
	"removedflags": removedFlagsCommand,
	"schemas":      schemasCommand,
}

func main() {
	if len(os.Args) < 2 || commands[os.Args[1]] == nil {
		fmt.Fprintln(os.Stderr, "name one of these commands:", strings.Join(slices.Sorted(maps.Keys(commands)), ", "))
		os.Exit(2)
	}
	name := os.Args[1]
	if err := commands[name](os.Args[2:]); err != nil {
		fmt.Fprintln(os.Stderr, name+":", err)
		os.Exit(1)
	}
}
