// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"errors"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
)

// kube-controller-manager restarts with its control plane node, and can take 100 seconds to lead again. Until then, a DaemonSet whose
// Pods have all failed still reports 3 of 3 available. A run that follows an upgrade therefore has its first result only after the
// Lease of that leader has changed, and the cluster has had some time to settle. Two reads are compared, since the clocks may differ.

// settleTime is how long the status of workloads may take to show the restart of a kubelet.
const settleTime = 10 * time.Second

// errNoLeader is the result of a run until that Lease has changed.
var errNoLeader = errors.New("waiting until kube-controller-manager renews its Lease, since the status of workloads is frozen without it")

// settling is the wait of one run for a current status. It is kept only in memory: after a restart of the hub, it starts again.
type settling struct {
	run types.UID
	// firstVersion is the resource version of the Lease when the run started.
	firstVersion string
	// endsAt is zero until the Lease has changed.
	endsAt time.Time
}

// next returns the wait after a read of the Lease. The zero Lease stands for none.
func (s settling) next(lease controllerLease, at fleetv1.CheckPoint, now time.Time) settling {
	switch {
	case !s.endsAt.IsZero():
	case lease.Version == "" && at == fleetv1.AfterMachine:
		s.endsAt = now.Add(settleTime)
	case lease.Version == "": // The other points follow the second read of the cluster, which has waited as long.
		s.endsAt = now
	case s.firstVersion == "":
		s.firstVersion = lease.Version
	case lease.Held && lease.Version != s.firstVersion:
		s.endsAt = now.Add(settleTime)
	}
	return s
}

// settlingRuns has the wait of each run. It is safe for concurrent use.
type settlingRuns struct {
	mu    sync.Mutex
	byRun map[client.ObjectKey]settling
}

// await returns errNoLeader or errBusy until a run may be evaluated. One that has had a result has already waited.
func (s *settlingRuns) await(run *fleetv1.CheckRun, lease controllerLease, now time.Time) error {
	if run.Status.Result == fleetv1.CheckPassed || run.Status.Result == fleetv1.CheckFailed {
		return nil
	}
	wait := s.of(run).next(lease, run.Spec.At, now)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byRun == nil {
		s.byRun = map[client.ObjectKey]settling{}
	}
	s.byRun[client.ObjectKeyFromObject(run)] = wait
	switch {
	case wait.endsAt.IsZero():
		return errNoLeader
	case now.Before(wait.endsAt):
		return errBusy
	}
	return nil
}

func (s *settlingRuns) of(run *fleetv1.CheckRun) settling {
	s.mu.Lock()
	defer s.mu.Unlock()
	if known := s.byRun[client.ObjectKeyFromObject(run)]; known.run == run.UID {
		return known
	}
	return settling{run: run.UID}
}

func (s *settlingRuns) forget(key client.ObjectKey) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.byRun, key)
}

// awaitControllers keeps a run from reading a frozen status in a workload cluster. It reports whether that may still be frozen,
// because there is no Lease to wait for.
func (r *Reconciler) awaitControllers(ctx context.Context, workload client.Reader, run *fleetv1.CheckRun, now time.Time) (mayBeFrozen bool, err error) {
	followsUpgrade := stored.ChecksAfterUpgrade(run.Spec.At) || run.Spec.At == fleetv1.Finally
	if !followsUpgrade || run.Spec.Observes || run.Status.Result == fleetv1.CheckPassed {
		return false, nil
	}
	lease, err := readControllerLease(ctx, workload)
	if err != nil {
		return false, err
	}
	return lease.Version == "", r.settling.await(run, lease, now)
}
