// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package engine_test verifies that the engine and the Canonical Kubernetes providers can run in the same
// management cluster: exactly one of them refreshes a machine, and neither undoes the other's work.
package engine_test

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"

	"github.com/windlass-dev/windlass/engine"
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/provider"
	"github.com/windlass-dev/windlass/test/suite"
)

// These are the initial version, the providers' target and the engine's target.
const (
	oldTarget, oldVersion     = "channel=1.33-classic/old", "v1.33.4"
	theirTarget, theirVersion = "channel=1.33-classic/stable", "v1.33.9"
	ourTarget, ourVersion     = "channel=1.33-classic/candidate", "v1.33.10"
)

const (
	// providerRequeue is how often the providers reconcile an upgrade in progress.
	providerRequeue = 100 * time.Millisecond
	// providerResync is how often they reconcile all objects.
	providerResync = time.Second
	// providerReactionTime is long enough for them to reconcile all objects several times.
	providerReactionTime = 3 * providerResync
)

// The Lease is long enough to survive a busy machine. Nothing competes for it here.
const (
	leaseDuration = 2 * time.Minute
	renewDeadline = time.Minute
)

// testEnv has one management cluster that runs the engine and the providers. It is set once, before the first
// spec.
var testEnv struct { //nolint:gochecknoglobals // BeforeSuite has no other way to hand it on
	*env.World

	member *env.Management
	watch  client.WithWatch
	kinds  capi.Kinds
}

func TestEngineAlongsideTheProviders(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Engine")
}

var _ = BeforeSuite(func() {
	ctrl.SetLogger(GinkgoLogr)
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(3 * time.Minute) // on a busy machine
	SetDefaultEventuallyPollingInterval(200 * time.Millisecond)
	SetDefaultConsistentlyPollingInterval(100 * time.Millisecond)
	SetDefaultConsistentlyDuration(providerReactionTime)
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Minute) // the binaries may have to be built
	defer cancel()
	var err error
	testEnv.World, err = env.Start(ctx, env.Options{Log: GinkgoWriter})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(testEnv.Close)
	testEnv.Sim().Default(k8sd.Done(200 * time.Millisecond))
	testEnv.Sim().Release(oldTarget, oldVersion)
	testEnv.Sim().Release(theirTarget, theirVersion)
	testEnv.Sim().Release(ourTarget, ourVersion)
	testEnv.member, err = testEnv.Management(ctx, "member")
	Expect(err).NotTo(HaveOccurred())
	testEnv.watch, err = client.NewWithWatch(testEnv.member.Config, client.Options{Scheme: testEnv.member.Client.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	testEnv.kinds, err = capi.Discover(testEnv.member.Client.RESTMapper(), capi.DefaultControlPlanes())
	Expect(err).NotTo(HaveOccurred())
	startProviders(ctx)
	hostEngine()
})

// runInBackground runs a function until the suite ends, and asserts that it succeeds.
func runInBackground(run func(context.Context) error) {
	GinkgoHelper()
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- run(ctx) }()
	DeferCleanup(func() {
		stop()
		Expect(<-ended).To(Succeed())
	})
}

func startProviders(ctx context.Context) {
	GinkgoHelper()
	p := provider.New(testEnv.member.Config, provider.Options{
		Requeue: providerRequeue, Resync: providerResync, Logger: GinkgoLogr.WithName("provider"),
	})
	runInBackground(p.Run)
	Eventually(func(g Gomega) {
		for _, key := range provider.Leases() {
			g.Expect(testEnv.member.Client.Get(ctx, key, &coordinationv1.Lease{})).To(Succeed())
		}
	}).WithContext(ctx).Should(Succeed())
}

// hostEngine runs an agent's engine alongside the providers.
func hostEngine() {
	GinkgoHelper()
	cl, err := cluster.New(testEnv.member.Config, func(o *cluster.Options) {
		o.Cache = cache.Options{DefaultTransform: capi.Trim}
	})
	Expect(err).NotTo(HaveOccurred())
	runInBackground(cl.Start)
	runInBackground(func(ctx context.Context) error {
		return engine.Host(ctx, cl, engine.Options{
			LeaseDuration: leaseDuration, RenewDeadline: renewDeadline, Logger: GinkgoLogr.WithName("engine"),
			Outbound: env.Outbound(),
		})
	})
}
