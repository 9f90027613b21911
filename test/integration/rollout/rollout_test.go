// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	ctrl "sigs.k8s.io/controller-runtime"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/integration/rollout"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/suite"
)

const before, after, channel = "v1.33.4", "v1.33.9", "1.33-classic/stable"

// inPlace names the management cluster and the policy.
const inPlace = "in-place"

// hub is set once, before the first spec.
var hub *fleet.Fleet

func TestRollout(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Rollout")
}

var _ = BeforeSuite(func(ctx SpecContext) {
	ctrl.SetLogger(GinkgoLogr)
	SetDefaultEventuallyPollingInterval(500 * time.Millisecond)
	var err error
	hub, err = fleet.Start(ctx, GinkgoWriter, fleet.Member{
		Name: inPlace, Engine: fleetv1.EngineAgent, Refresh: fleetv1.RefreshK8sd, WorkloadAccess: fleetv1.WorkloadAccessRead,
		Clusters: []build.ClusterSpec{
			build.Cluster("shop", "canary").ControlPlane(3).Pool("a", 1).At(before), build.Cluster("shop", "another").ControlPlane(3).At(before),
		},
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(hub.Close)
	hub.World.Sim().Default(k8sd.Done(100 * time.Millisecond))
	hub.World.Sim().Release("channel="+channel, after)
	Expect(hub.StartHub()).To(Succeed())
	Expect(hub.World.Build(ctx, "windlass")).Error().NotTo(HaveOccurred())
}, NodeTimeout(time.Hour)) // the binaries may have to be built

var _ = It("upgrades a canary and then a wave in place, with one refresh for each machine", func(ctx SpecContext) {
	paths := []string{inPlace + "/shop/canary", inPlace + "/shop/another"}
	witness, err := hub.Watch(ctx, fleet.Rules{Limits: map[string]int{"canaries": 1, "rest": 1}, Policies: []string{inPlace}})
	Expect(err).NotTo(HaveOccurred())

	rollout.Run(ctx, hub, inPlace, fleetv1.Target{Channel: new(channel), Version: after}, paths...)

	Expect(witness.Broken()).To(BeEmpty())
	Expect(witness.Began()).To(Equal(paths))
	Expect(hub.World.Sim().Log()).To(HaveLen(7))
	for _, refresh := range hub.World.Sim().Log() {
		Expect(hub.World.Sim().Refreshes(refresh.Node)).To(Equal(1))
		Expect(hub.World.Sim().Version(refresh.Node)).To(Equal(after))
	}
}, SpecTimeout(5*time.Minute))
