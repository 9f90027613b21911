// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package sandbox runs a hub for people and tests that use it with the real commands. make sandbox, the demos and the suite of
// everyday tasks share it.
package sandbox

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
)

const poll = 250 * time.Millisecond

// Sandbox is a hub with its management clusters, and a directory in which users work with them.
type Sandbox struct {
	*fleet.Fleet

	// Dir is the absolute path of that directory. It has the kubeconfig, and bin with windlass and kubectl.
	Dir string
	// ClusterAPI is the management cluster of StartClusterAPI. It is nil after Start.
	ClusterAPI *capistack.Stack

	started         time.Time
	log             io.Writer
	simulations     sync.WaitGroup
	stopSimulations context.CancelFunc
}

// newSandbox starts the API servers of a hub and of its management clusters, and prepares dir. ctx bounds only the startup.
func newSandbox(ctx context.Context, dir string, log io.Writer, members ...fleet.Member) (*Sandbox, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	if isRunning(ctx, dir) {
		return nil, fmt.Errorf("another sandbox is running in %s; stop it first with Ctrl-C", dir)
	}
	f, err := fleet.Start(ctx, log, members...)
	if err != nil {
		return nil, err
	}
	s := &Sandbox{Fleet: f, Dir: dir, started: time.Now(), log: log, stopSimulations: func() {}}
	if err := errors.Join(s.linkPrograms(ctx), s.writeKubeconfig(), s.authorizeApprover(ctx)); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// isRunning reports whether the hub of a directory's kubeconfig responds.
func isRunning(ctx context.Context, dir string) bool {
	config, err := clientcmd.BuildConfigFromFlags("", filepath.Join(dir, "kubeconfig"))
	if err != nil {
		return false
	}
	hub, err := discovery.NewDiscoveryClientForConfig(config)
	return err == nil && hub.RESTClient().Get().AbsPath("/version").Do(ctx).Error() == nil
}

// Close stops all processes, and removes the kubeconfig.
func (s *Sandbox) Close() error {
	s.stopSimulations()
	s.simulations.Wait()
	var err error
	if s.ClusterAPI != nil {
		err = s.ClusterAPI.Close()
	}
	return errors.Join(err, s.Fleet.Close(), os.RemoveAll(s.Kubeconfig()))
}

// Ended returns an error if the hub or a controller of Cluster API has exited.
func (s *Sandbox) Ended() error {
	if s.ClusterAPI == nil {
		return s.RunningHub().Ended()
	}
	return errors.Join(s.RunningHub().Ended(), s.ClusterAPI.Ended())
}

// runHub starts the hub, and returns when it has found a number of healthy clusters.
func (s *Sandbox) runHub(ctx context.Context, clusters int) error {
	if err := s.StartHub(); err != nil {
		return err
	}
	err := wait.PollUntilContextTimeout(ctx, 2*poll, 5*time.Minute, true, func(ctx context.Context) (bool, error) {
		r, err := s.Status(ctx)
		return r.Totals[status.FigureHealthy] == clusters, errors.Join(err, s.Ended())
	})
	if err != nil {
		return fmt.Errorf("waiting for the hub to find %d healthy clusters: %w", clusters, err)
	}
	return nil
}

// Status returns the report that windlass status shows.
func (s *Sandbox) Status(ctx context.Context) (show.Report, error) {
	in, err := hubstate.Read(ctx, s.Hub, hubstate.Scope{Namespace: env.HubNamespace, With: hubstate.Rollouts})
	if err != nil {
		return show.Report{}, err
	}
	return show.ReportOf(in, "", time.Now())
}

// HubLog returns the path of the hub's log, which Close removes.
func (s *Sandbox) HubLog() string { return filepath.Join(s.World.Dir(), "windlass-hub.log") }

var dashboardURL = regexp.MustCompile(`http://localhost:\S+`)

// RunDashboard starts windlass board on a free port, and returns its address.
func (s *Sandbox) RunDashboard(ctx context.Context) (address string, err error) {
	board, err := s.World.Run("board", filepath.Join(s.Dir, "bin", "windlass"), "board", "--port=0", "--kubeconfig="+s.Kubeconfig())
	if err != nil {
		return "", err
	}
	err = wait.PollUntilContextTimeout(ctx, poll, time.Minute, true, func(context.Context) (bool, error) {
		printed, err := os.ReadFile(filepath.Join(s.World.Dir(), "board.log"))
		address = string(dashboardURL.Find(printed))
		return address != "", errors.Join(err, board.Ended())
	})
	return address, err
}
