// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package hub_test runs the hub and engine binaries against real API servers. It checks that a fleet is upgraded in the
// order, at the pace and within the limits of its policy, and that no crash, outage or failure widens a rollout or
// repeats work.
package hub_test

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
	ctrl "sigs.k8s.io/controller-runtime"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/rights"
	"github.com/windlass-dev/windlass/test/suite"
)

// These are the management clusters. The hub hosts the engine for north and east, and south runs an agent. The outage
// scenario freezes east, so no other scenario may have a cluster there.
const (
	north = "north"
	south = "south"
	east  = "east"
)

// These are the initial release of the clusters, and the newer releases.
const (
	oldTarget, oldVersion   = "channel=1.33-classic/old", "v1.33.4"
	nextTarget, nextVersion = "channel=1.33-classic/stable", "v1.33.9"
	laterTarget             = "channel=1.33-classic/candidate"
	laterVersion            = "v1.33.10"
)

// world is shared by all specs: each has clusters and policies of its own. It is written once, before the first spec.
var world *fleet.Fleet

func TestHub(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Hub")
}

var _ = BeforeSuite(func() {
	ctrl.SetLogger(GinkgoLogr)
	setTimeouts(Default)
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Minute) // The binaries may have to be built.
	defer cancel()
	var err error
	world, err = fleet.Start(ctx, GinkgoWriter,
		fleet.Member{Name: north, Refresh: fleetv1.RefreshK8sd, WorkloadAccess: fleetv1.WorkloadAccessRunJobs},
		fleet.Member{Name: south, Engine: fleetv1.EngineAgent, Refresh: fleetv1.RefreshK8sd},
		fleet.Member{Name: east, Refresh: fleetv1.RefreshK8sd},
	)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return world.Close() })
	DeferCleanup(northProxy.start(ctx, Default, north))
	for _, member := range []string{north, south} {
		Expect(rights.ServeManagedControlPlanes(ctx, world.Members[member].Server)).To(Succeed())
	}
	world.World.Sim().Default(k8sd.Done(300 * time.Millisecond))
	world.World.Sim().Release(nextTarget, nextVersion)
	world.World.Sim().Release(laterTarget, laterVersion)
	// Decisions read the hub's caches without copying. The mutation detector makes the hub panic if it modifies a
	// cached object.
	Expect(os.Setenv("KUBE_CACHE_MUTATION_DETECTOR", "true")).To(Succeed())
	Expect(world.StartHub()).To(Succeed())
})

// Print the logs of the binaries after a failure.
var _ = JustAfterEach(func() {
	if !CurrentSpecReport().Failed() {
		return
	}
	for _, name := range []string{"windlass-hub", "engine-" + south} {
		text, err := os.ReadFile(filepath.Join(world.World.Dir(), name+".log"))
		if err != nil {
			continue
		}
		lines := bytes.Split(text, []byte("\n"))
		const shown = 150
		lines = lines[max(0, len(lines)-shown):]
		GinkgoWriter.Printf("the last lines of %s:\n%s\n", name, bytes.Join(lines, []byte("\n")))
	}
})

// Repeat the failure messages at the end of the output, where they are easy to find.
var _ = ReportAfterSuite("what failed", func(r Report) {
	for _, spec := range r.SpecReports {
		if spec.Failed() {
			fmt.Printf("\n%s\n%s\n", spec.LeafNodeText, spec.FailureMessage())
		}
	}
})
