// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/util/uuid"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	coordinationclient "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/metrics/filters"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/engine"
	"github.com/windlass-dev/windlass/engine/process"
	"github.com/windlass-dev/windlass/fleet"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/approval"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/fleet/view/metrics"
	"github.com/windlass-dev/windlass/fleet/view/notify"
)

// leaseName is the hub's leader Lease.
const leaseName = "windlass-hub"

const (
	// requestTimeout limits each request to the hub's API server.
	requestTimeout = 10 * time.Second
	// stuckAfter is how long a controller may be busy without finishing a request. Then the liveness probe fails, and the Lease is no
	// longer renewed.
	stuckAfter = 3 * time.Minute
)

// run starts every controller of the hub and blocks until ctx is done.
func run(ctx context.Context, o options) error {
	cfg, err := ctrl.GetConfig()
	if err != nil {
		return fmt.Errorf("reading the hub's kubeconfig: %w", err)
	}
	program.BypassProxy(cfg)
	cfg.QPS = -1 // the hub writes few objects at a time, and relies on API Priority and Fairness
	cfg.Wrap(process.Timeouts(requestTimeout))
	dog := &process.Watchdog{Limit: stuckAfter, Clock: clock.RealClock{}}
	lock, err := leaderLease(cfg, o, dog)
	if err != nil {
		return err
	}
	installed, err := awaitInstallation(ctx, cfg, o.healthAddress)
	if err != nil {
		return err
	}
	mayWrite := func() error { return cmp.Or(lock.MayWrite(), installed.MayWrite()) }
	members := member.NewProvider(member.Options{
		Scheme: clientgoscheme.Scheme, ControlPlanes: o.kinds, QPS: o.memberQPS, Burst: o.memberBurst, Clock: clock.RealClock{},
	})
	settings := managerOptions(o, lock, mayWrite)
	settings.BaseContext = func() context.Context { return dog.Into(context.WithoutCancel(ctx)) }
	mgr, err := mcmanager.New(cfg, members, settings)
	if err != nil {
		return err
	}
	if err := setup(ctx, mgr, members, lock, mayWrite, o); err != nil {
		return err
	}
	err = errors.Join(
		mgr.GetLocalManager().Add(installed), mgr.AddHealthzCheck("ping", healthz.Ping), mgr.AddHealthzCheck("controllers", dog.Check),
		mgr.AddReadyzCheck("ping", healthz.Ping), mgr.AddReadyzCheck("installation", installed.Ready),
	)
	if err != nil {
		return err
	}
	return mgr.Start(ctx)
}

// setup registers all controllers and runnables of the hub with the manager.
func setup(ctx context.Context, mgr mcmanager.Manager, members *member.Provider, lock *process.LeaseLock, mayWrite func() error, o options) error {
	local, now := mgr.GetLocalManager(), clock.RealClock{}
	hub, live := kube.CachedClient{Client: local.GetClient(), Cache: local.GetCache()}, local.GetAPIReader()
	messages := notify.New(local.GetEventRecorder("windlass-hub"), live, o.outbound.Dial)
	messages.Outbound = &o.outbound
	messages.Hub = hub
	set, err := fleet.New(fleet.Options{
		Clock: now, Hub: hub, Live: live, Server: local.GetConfig().Host, Members: members, Health: members, Events: messages, MayWrite: mayWrite,
		HubID: o.hubID, HubNamespace: o.leaseNamespace, KeepRecords: o.keepRecords, Outbound: o.outbound, SnapFolders: o.snapFolders,
	})
	if err != nil {
		return err
	}
	return kube.Join(
		crmetrics.Registry.Register(leaderMetrics{lock.MayWrite, append(messages.Metrics(), &metrics.Collector{Hub: hub, Elected: mgr.Elected()})}),
		local.Add(messages),
		(&member.Reconciler{
			Hub: hub, Live: live, Provider: members, Outbound: o.outbound, Clock: now, ProbeInterval: o.probeInterval,
			MaxClusters: o.maxClusters, InFlight: set.Upgrades.InFlight, Events: messages,
		}).Setup(ctx, local),
		set.Setup(ctx, mgr),
		mgr.Add(host{
			hub: hub, members: members, rollouts: set.Rollouts, upgrades: set.Upgrades,
			engine: engine.New(engine.Options{
				Hub: o.hubID, MayWrite: mayWrite, Workers: engineWorkers, SnapFolders: o.snapFolders,
				Outbound: o.outbound,
			}),
		}),
	)
}

// leaderLease returns the lock of the leader election, which is checked before each write to a management cluster.
func leaderLease(cfg *rest.Config, o options, dog *process.Watchdog) (*process.LeaseLock, error) {
	leases, err := coordinationclient.NewForConfig(cfg)
	if err != nil {
		return nil, err
	}
	host, err := os.Hostname()
	if err != nil {
		return nil, fmt.Errorf("reading the host name: %w", err)
	}
	lock := &resourcelock.LeaseLock{
		LeaseMeta: ctrl.ObjectMeta{Namespace: o.leaseNamespace, Name: leaseName}, Client: leases,
		LockConfig: resourcelock.ResourceLockConfig{Identity: host + "_" + string(uuid.NewUUID())},
	}
	return process.NewLeaseLock(liveLock{lock, dog}, o.renewDeadline, clock.RealClock{}), nil
}

func managerOptions(o options, lock *process.LeaseLock, mayWrite func() error) mcmanager.Options {
	scheme := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(scheme))
	utilruntime.Must(fleetv1.AddToScheme(scheme))
	cached := approval.CacheOptions()
	for _, many := range []client.Object{&fleetv1.WorkloadCluster{}, &fleetv1.ClusterUpgrade{}, &fleetv1.CheckRun{}} {
		cached[many] = cache.ByObject{Transform: cache.TransformStripManagedFields()}
	}
	return mcmanager.Options{
		Scheme:                              scheme,
		Logger:                              ctrl.Log,
		Cache:                               cache.Options{ByObject: cached},
		NewClient:                           leaderClient(mayWrite),
		Client:                              client.Options{Cache: &client.CacheOptions{DisableFor: []client.Object{&corev1.Secret{}}}},
		Controller:                          config.Controller{RecoverPanic: new(true)},
		LeaderElection:                      true,
		LeaderElectionResourceLockInterface: lock,
		LeaderElectionReleaseOnCancel:       true,
		LeaseDuration:                       &o.leaseDuration,
		RenewDeadline:                       &o.renewDeadline,
		RetryPeriod:                         &o.retryPeriod,
		HealthProbeBindAddress:              o.healthAddress,
		Metrics:                             metricsserver.Options{BindAddress: o.metricsAddress, SecureServing: true, FilterProvider: filters.WithAuthenticationAndAuthorization},
	}
}
