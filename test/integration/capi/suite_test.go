// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package capi_test tests in-place upgrades alongside the real Cluster API controllers, whose concurrent changes
// to node groups and machines must break neither an upgrade nor a cluster. It also tests how they roll out node images for a hub,
// directly and through Git.
package capi_test

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/cluster"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
	simulated "github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/suite"
)

// These are the initial and the target versions of the machines.
const (
	oldVersion      = "v1.35.0"
	target, version = "channel=1.35-classic/stable", "v1.35.1"
)

// Each scenario has its own cluster, in a namespace of the same name. The clusters are created concurrently.
const (
	whole   = "whole"
	grow    = "grow"
	shrink  = "shrink"
	loss    = "loss"
	rollout = "rollout"
	sick    = "sick"
	imaged  = "imaged"
	copied  = "copied"
	broken  = "broken"
)

// clusters returns the clusters of the specs that run.
func clusters() []capistack.ClusterSpec {
	spec := func(name string, controlPlane, workers int32) capistack.ClusterSpec {
		return capistack.ClusterSpec{
			Namespace: name, Name: name, Version: oldVersion, ControlPlane: controlPlane, Workers: workers,
		}
	}
	always := []capistack.ClusterSpec{
		spec(whole, 3, 2), spec(loss, 3, 0), spec(sick, 1, 2),
		{
			Namespace: imaged, Name: imaged, Version: oldVersion, ControlPlane: 1, Workers: 1, MoreWorkers: 1,
			ClusterClass: true, Image: "base-jan", MoreImage: "gpu-jan",
		},
	}
	if !suite.RunsSlowSpecs() {
		return always
	}
	return append(always, spec(grow, 1, 2), spec(shrink, 1, 3), spec(rollout, 1, 2),
		capistack.ClusterSpec{Namespace: broken, Name: broken, Version: oldVersion, ControlPlane: 1, Workers: 1, ClusterClass: true, Image: "base-jan"},
		capistack.ClusterSpec{Namespace: copied, Name: copied, Version: oldVersion, ControlPlane: 1, Workers: 1, Image: "base-jan"})
}

// These are shared by all specs, and are set once before the first.
var (
	testEnv *env.World
	stack   *capistack.Stack
	seen    *machineObserver
)

func TestCapi(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Cluster API")
}

var _ = BeforeSuite(func() {
	ctrl.SetLogger(GinkgoLogr)
	SetDefaultEventuallyTimeout(3 * time.Minute) // on a busy machine
	SetDefaultEventuallyPollingInterval(250 * time.Millisecond)
	SetDefaultConsistentlyPollingInterval(250 * time.Millisecond)
	ctx, cancel := context.WithTimeout(context.Background(), time.Hour) // the binaries may have to be built
	defer cancel()
	begin := time.Now()
	var err error
	testEnv, err = env.Start(ctx, env.Options{Log: os.Stderr})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return testEnv.Close() })
	stack, err = capistack.Start(ctx, testEnv, "management")
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return stack.Close() })
	stack.Sim().Release(target, version)
	stack.Sim().Default(simulated.Done(300 * time.Millisecond))
	fmt.Fprintf(os.Stderr, "Cluster API ready in %s\n", time.Since(begin).Round(100*time.Millisecond))

	making, cancelMaking := context.WithTimeout(ctx, 30*time.Minute) // on a busy machine
	defer cancelMaking()
	var creations errgroup.Group
	for _, spec := range clusters() {
		creations.Go(func() error { return stack.Cluster(making, spec) })
	}
	Expect(creations.Wait()).To(Succeed())
	fmt.Fprintf(os.Stderr, "%d clusters ready in %s\n", len(clusters()), time.Since(begin).Round(100*time.Millisecond))
	startEngine()
})

// startEngine hosts the engine on the management cluster as an agent does, until the suite ends.
func startEngine() {
	cl, err := cluster.New(stack.Config, func(o *cluster.Options) {
		o.Cache = cache.Options{DefaultTransform: capi.Trim}
	})
	Expect(err).NotTo(HaveOccurred())
	ctx, stop := context.WithCancel(context.Background())
	started, hosted := make(chan error, 1), make(chan error, 1)
	go func() { started <- cl.Start(ctx) }()
	seen, err = watch(ctx, cl.GetCache())
	Expect(err).NotTo(HaveOccurred())
	go func() { hosted <- stack.HostEngine(ctx, cl, GinkgoLogr) }()
	DeferCleanup(func() {
		stop()
		Expect(<-hosted).To(Succeed())
		Expect(<-started).To(Succeed())
	})
}

// The controller logs are needed to diagnose a failure.
var _ = JustAfterEach(func() {
	Expect(stack.Ended()).To(Succeed(), "no controller of Cluster API has ended")
	if !CurrentSpecReport().Failed() {
		return
	}
	logs, err := filepath.Glob(filepath.Join(testEnv.Dir(), "management-*.log"))
	Expect(err).NotTo(HaveOccurred())
	for _, log := range logs {
		text, err := os.ReadFile(log)
		if err != nil {
			continue
		}
		lines := bytes.Split(text, []byte("\n"))
		const shown = 60
		lines = lines[max(0, len(lines)-shown):]
		GinkgoWriter.Printf("the last lines of %s:\n%s\n", filepath.Base(log), bytes.Join(lines, []byte("\n")))
	}
})
