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

const welcome = `
The sandbox is ready after %[1]s. Its %[2]s.

  Kubeconfig  %[3]s (contexts: hub, approver, %[4]s)
  Dashboard   %[5]s
  Hub log     %[6]s

In another terminal:

  cd %[7]q && %[8]s
%[9]s
docs/start/sandbox.md has more, such as a minor upgrade. Ctrl-C stops the sandbox and deletes its clusters.
`

const inPlaceSteps = `
1. Publish a patch, and preview its rollout through a canary and two waves:
     windlass catalog add snap v1.35.5
     windlass plan -f policy.yaml
2. Start it, and ask when a cluster is next. The window of the region ap opens at %[1]s:
     kubectl apply -f policy.yaml
     windlass status
     windlass explain ap-1
3. Approve the last wave as a second user:
     windlass approve patches rest --context approver --reason "the canary is healthy"
4. Pause everything. The command prints how to continue:
     windlass freeze --all --reason "network maintenance" --reference CHG0042
5. After the rollout, publish the bad patch. It stops at the canary, which v1.35.14 repairs:
     windlass catalog add snap %[2]s
     windlass watch
`

const clusterAPISteps = `
1. Set up staging and production, and publish a node image. Cluster API replaces the machines:
     kubectl apply -f stages.yaml
     windlass catalog add images %[1]s --value image=%[2]s
     windlass status
     kubectl get machines --context mgmt
2. After both rollouts, return one cluster to its previous image:
     windlass rollback us-2 --reason "slow disks"
3. Publish a bad image. It stops at the canary, which the hub rolls back:
     windlass catalog add images %[1]s --value image=%[3]s
     windlass watch
`

// introduction has the parts of welcome in which the two sandboxes differ.
type introduction struct{ fleet, contexts, steps string }

// try runs the sandbox until ctx is done.
func try(ctx context.Context) (err error) {
	begin := time.Now()
	fmt.Println("Starting a hub and three management clusters on real API servers, with simulated machines.")
	s, err := sandbox.Start(ctx, sandboxDir, os.Stdout)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	lateWindow := time.Now().Add(8 * time.Minute)
	if err := s.WritePolicy(sandbox.Times{Soak: 2 * time.Minute, MachineTimeout: 45 * time.Second, LateWindow: lateWindow}); err != nil {
		return err
	}
	return serve(ctx, s, begin, introduction{
		fleet:    "nine clusters run " + sandbox.FirstVersion,
		contexts: "mgmt-eu, mgmt-us, mgmt-ap",
		steps:    fmt.Sprintf(inPlaceSteps, lateWindow.Format("15:04 MST"), sandbox.BadVersion),
	})
}

// tryClusterAPI runs the sandbox that replaces machines until ctx is done.
func tryClusterAPI(ctx context.Context) (err error) {
	begin := time.Now()
	fmt.Println("Starting a hub, and a management cluster with the real controllers of Cluster API and simulated machines.")
	fmt.Println("This takes a minute or two.")
	s, err := sandbox.StartClusterAPI(ctx, sandboxDir+"-clusterapi", os.Stdout)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	if err := s.PrepareImageStages(ctx); err != nil {
		return err
	}
	return serve(ctx, s, begin, introduction{
		fleet:    "four clusters run " + sandbox.FirstVersion + " with the node image " + sandbox.FirstImage,
		contexts: s.ClusterAPI.Name,
		steps:    fmt.Sprintf(clusterAPISteps, sandbox.FirstVersion, goodImage, sandbox.BadImage),
	})
}

// serve starts the dashboard and prints the instructions. It returns when ctx is done or a controller has exited.
func serve(ctx context.Context, s *sandbox.Sandbox, begin time.Time, intro introduction) error {
	dashboard, err := s.RunDashboard(ctx)
	if err != nil {
		return err
	}
	kubeconfig := filepath.Join(filepath.Base(s.Dir), "kubeconfig")
	fmt.Printf(welcome, time.Since(begin).Round(time.Second), intro.fleet, kubeconfig, intro.contexts, dashboard, s.HubLog(),
		s.Dir, sandbox.Exports, intro.steps)
	return wait.PollUntilContextCancel(ctx, time.Second, false, func(context.Context) (bool, error) { return false, s.Ended() })
}
