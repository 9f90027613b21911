// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command compile is go build with a line of progress every ten seconds.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"

	"github.com/windlass-dev/windlass/test/env/compile"
)

func main() {
	output := flag.String("o", "bin/", "the file or directory for the binaries")
	flag.Parse()
	if err := (compile.Build{Output: *output, Packages: flag.Args()}).Run(context.Background(), os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
