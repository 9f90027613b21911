// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

// Command binaries downloads and builds the binaries that the end-to-end test runs.
package main

import (
	"context"
	"log"
	"os"

	"github.com/windlass-dev/windlass/test/e2e/sandbox"
)

func main() {
	if err := sandbox.Download(context.Background(), os.Stderr); err != nil {
		log.Fatal(err)
	}
}
