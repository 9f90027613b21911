// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// With this setting, the roots of package roots also apply on a system that has its own.
//go:debug x509usefallbackroots=1

// Command windlass-hub upgrades a fleet: it watches management clusters, applies rollout policies and reports the fleet's
// state on the hub.
package main

import (
	"fmt"
	"os"
	"runtime/debug"

	ctrl "sigs.k8s.io/controller-runtime"
)

func main() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(40) // most of the heap is long-lived cache data
	}
	if err := command().ExecuteContext(ctrl.SetupSignalHandler()); err != nil {
		fmt.Fprintln(os.Stderr, "windlass-hub:", err)
		os.Exit(1)
	}
}
