// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics/filters"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/engine"
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/process"
)

// run hosts the engine until ctx is done. The manager provides the cache, health probes and metrics. The engine runs its own
// leader election, and releases the Lease once all work has finished.
func run(ctx context.Context, o options) error {
	cfg, err := ctrl.GetConfig()
	if err != nil {
		return fmt.Errorf("reading the kubeconfig: %w", err)
	}
	program.BypassProxy(cfg)
	cfg.QPS, cfg.Burst = o.qps, o.burst
	cfg.Wrap(process.Timeouts(10 * time.Second))
	mgr, err := ctrl.NewManager(cfg, ctrl.Options{
		Scheme:                 clientgoscheme.Scheme,
		Cache:                  cache.Options{DefaultTransform: capi.Trim},
		Metrics:                metricsserver.Options{BindAddress: o.metricsAddress, SecureServing: true, FilterProvider: filters.WithAuthenticationAndAuthorization},
		HealthProbeBindAddress: o.healthAddress,
	})
	if err != nil {
		return fmt.Errorf("preparing the connection: %w", err)
	}
	dog := &process.Watchdog{Limit: 5 * time.Minute, Clock: clock.RealClock{}}
	if err := errors.Join(mgr.AddHealthzCheck("healthz", dog.Check), mgr.AddReadyzCheck("readyz", healthz.Ping)); err != nil {
		return err
	}
	err = mgr.Add(manager.RunnableFunc(func(ctx context.Context) error { return engine.Host(dog.Into(ctx), mgr, o.engine) }))
	if err != nil {
		return err
	}
	return mgr.Start(ctx)
}
