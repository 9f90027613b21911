// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/windlass-dev/windlass/test/demo/sandbox"
)

const sandboxDir = ".sandbox"

const instructions = `
The sandbox is ready after %[1]s. Its nine clusters run %[2]s.

  Kubeconfig  %[3]s (contexts: hub, approver, mgmt-eu, mgmt-us, mgmt-ap)
  Dashboard   %[4]s
  Hub log     %[5]s

In another terminal:

  cd %[6]q && %[7]s

1. Publish a patch, and preview its rollout through a canary and two waves:
     windlass catalog add snap v1.35.5
     windlass plan -f policy.yaml
2. Start it, and ask when a cluster is next. The window of the region ap opens at %[8]s:
     kubectl apply -f policy.yaml
     windlass status
     windlass explain ap-1
3. Approve the last wave as a second user:
     windlass approve patches rest --context approver --reason "the canary is healthy"
4. Pause everything. The command prints how to continue:
     windlass freeze --all --reason "network maintenance" --reference CHG0042
5. After the rollout, publish the bad patch. It stops at the canary, which v1.35.14 repairs:
     windlass catalog add snap %[9]s
     windlass watch

docs/start/sandbox.md has more, such as a minor upgrade. Ctrl-C stops the sandbox and deletes its clusters.
`

// try runs the sandbox until ctx is done.
func try(ctx context.Context) (err error) {
	begin := time.Now()
	fmt.Println("Starting a hub and three management clusters on real API servers, with simulated machines.")
	s, err := sandbox.Start(ctx, sandboxDir, os.Stdout)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	lateWindow := time.Now().Add(6 * time.Minute)
	if err := s.WritePolicy(sandbox.Times{Soak: 2 * time.Minute, MachineTimeout: 45 * time.Second, LateWindow: lateWindow}); err != nil {
		return err
	}
	dashboard, err := s.RunDashboard(ctx)
	if err != nil {
		return err
	}
	fmt.Printf(instructions, time.Since(begin).Round(time.Second), sandbox.FirstVersion, filepath.Join(sandboxDir, "kubeconfig"), dashboard,
		s.HubLog(), s.Dir, sandbox.Exports, lateWindow.Format("15:04 MST"), sandbox.BadVersion)
	return wait.PollUntilContextCancel(ctx, time.Second, false, func(context.Context) (bool, error) { return false, s.RunningHub().Ended() })
}
