// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"errors"
	"flag"
	"log"
	"os"
	"path/filepath"
	"runtime/debug"
	"testing"

	"github.com/windlass-dev/windlass/test/clitest"
)

// TestMain sets what all tests share, since they run in parallel.
func TestMain(m *testing.M) {
	debug.SetGCPercent(800)              // A case keeps little memory, and discards much.
	if os.Getenv("RAPID_CHECKS") == "" { // A case takes seconds, so the default of 100 is left to make search.
		if err := flag.Set("rapid.checks", "25"); err != nil {
			log.Fatal(err)
		}
	}
	dir, err := os.MkdirTemp("", "windlass-properties-")
	if err != nil {
		log.Fatal(err)
	}
	kubeconfig := filepath.Join(dir, "kubeconfig")
	if err := errors.Join(clitest.WriteKubeconfig(kubeconfig, "https://hub.example.com"), os.Setenv("KUBECONFIG", kubeconfig)); err != nil {
		log.Fatal(err)
	}
	m.Run()
	if err := os.RemoveAll(dir); err != nil {
		log.Fatal(err)
	}
}
