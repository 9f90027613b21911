// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command programs prints the paths of Argo CD, Redis and kubectl, and installs those that are missing.
package main

import (
	"context"
	"fmt"
	"os"

	"github.com/windlass-dev/windlass/test/argocd"
)

func main() {
	programs, err := argocd.FindPrograms(context.Background())
	if err != nil {
		fmt.Fprintln(os.Stderr, "finding argocd, redis-server and kubectl:", err)
		os.Exit(1)
	}
	fmt.Println(programs.ArgoCD, programs.Redis, programs.Kubectl)
}
