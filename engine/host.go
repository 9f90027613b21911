// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	coordinationclient "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"sigs.k8s.io/controller-runtime/pkg/cluster"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/process"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// LeaseName is the name of the agent's leader election Lease.
const LeaseName = protocol.AgentLease

// ErrLeaseLost means that another replica may have become the leader.
var ErrLeaseLost = errors.New("the engine lost its Lease")

// Host runs an engine for a single management cluster under leader election. It returns nil when ctx is canceled and
// ErrLeaseLost when the Lease is lost, and may then be called again. The caller must start cl. Its cache must be able to
// read the Cluster API kinds, and its scheme must include the core kinds.
func Host(ctx context.Context, cl cluster.Cluster, opts Options) error {
	opts = opts.withDefaults()
	kinds, err := capi.Discover(cl.GetRESTMapper(), opts.ControlPlaneKinds)
	if err != nil {
		return fmt.Errorf("discovering the Cluster API resources: %w", err)
	}
	cfg := rest.CopyConfig(cl.GetConfig())
	cfg.Timeout = opts.RenewDeadline / 2
	leases, err := coordinationclient.NewForConfig(cfg)
	if err != nil {
		return fmt.Errorf("preparing the lease: %w", err)
	}
	held := process.NewLeaseLock(&resourcelock.LeaseLock{
		LeaseMeta: metav1.ObjectMeta{Namespace: opts.LeaseNamespace, Name: LeaseName}, Client: leases,
		Labels: map[string]string{protocol.FormatLabel: protocol.Format, protocol.BatchesLabel: "true"},
		// Each call needs its own identity, even on the same host.
		LockConfig: resourcelock.ResourceLockConfig{Identity: hostname() + "_" + string(uuid.NewUUID())},
	}, opts.RenewDeadline, opts.Clock)
	caller := opts.MayWrite
	opts.MayWrite = func() error { return cmp.Or(held.MayWrite(), caller()) }
	return elect(ctx, held, opts, func(ctx context.Context) error {
		e := New(opts)
		both, ctx := errgroup.WithContext(ctx)
		both.Go(func() error { return e.Run(ctx) })
		both.Go(func() error { return e.Serve(ctx, Site{Name: LeaseName, Cluster: cl, Kinds: kinds}) })
		return both.Wait()
	})
}

// elect acquires the Lease and runs work while it is held. It releases the Lease only after work has returned, because
// another replica takes over immediately.
func elect(ctx context.Context, lock resourcelock.Interface, opts Options, work func(context.Context) error) error {
	holding, release := context.WithCancel(context.WithoutCancel(ctx))
	defer release()
	waiting := context.AfterFunc(ctx, release) // until work starts, canceling ctx stops the election
	defer waiting()
	taken, gone := make(chan struct{}), make(chan struct{})
	elector, err := leaderelection.NewLeaderElector(leaderelection.LeaderElectionConfig{
		Lock: lock, Name: LeaseName, ReleaseOnCancel: true,
		LeaseDuration: opts.LeaseDuration, RenewDeadline: opts.RenewDeadline, RetryPeriod: opts.RetryPeriod,
		Callbacks: leaderelection.LeaderCallbacks{
			OnStartedLeading: func(context.Context) { close(taken) },
			OnStoppedLeading: func() {},
		},
	})
	if err != nil {
		return fmt.Errorf("preparing the election: %w", err)
	}
	working, stop := context.WithCancel(ctx)
	go func() {
		defer close(gone)
		defer stop()
		elector.Run(holding)
	}()
	select {
	case <-gone:
	case <-taken:
		waiting() // from now on, work must return before the Lease is released
		err = work(working)
	}
	if working.Err() != nil && ctx.Err() == nil {
		err = errors.Join(ErrLeaseLost, err)
	}
	release()
	<-gone
	return err
}
