// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build browser

package board_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/cli"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/virtual"
)

// newReplacedFleet has one cluster whose machines Cluster API replaces, and a policy with some further settings.
func newReplacedFleet(settings string) *virtual.Env {
	e := virtual.NewFleet(GinkgoTB(), time.Date(2026, 11, 2, 8, 0, 0, 0, time.UTC), member, virtual.ManagementCluster{RollbackPatches: true},
		virtual.Cluster{Name: "eu-1", Version: "v1.33.4", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}})
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: prod}, spec: {target: {version: v1.33.9, clusterAPI: {}},
		clusters: {all: true}, canaries: {none: true}, `+settings+`}}`)
	e.Run(time.Hour)
	return e
}

// serveWithButtons runs windlass board on the present state of a virtual fleet, whose watches send no events.
func serveWithButtons(e *virtual.Env) {
	GinkgoHelper()
	args := []string{"windlass", "board", "--port=0", "--kubeconfig=" + clitest.Kubeconfig(GinkgoTB(), "https://hub.example.com")}
	program := cli.Dependencies{
		Connect: func(*rest.Config) (client.WithWatch, error) { return e.Operator(), nil },
		Now:     e.Clock.Now, Suffix: func() string { return "pressed" },
	}
	ctx, stop := context.WithCancel(context.Background())
	out, ended := gbytes.NewBuffer(), make(chan int, 1)
	go func() { ended <- program.Run(ctx, args, out, out) }()
	DeferCleanup(func() {
		stop()
		Eventually(ended).Should(Receive())
	})
	openPrintedURL(out, out, func() bool { return len(ended) > 0 })
}

var _ = Describe("the buttons for one cluster", Label("buttons"), func() {
	const page = "/cluster/" + virtual.Namespace + "/" + member + "/shop/eu-1"

	It("roll it back", func() {
		e := newReplacedFleet("anyTime: true")
		serveWithButtons(e)
		open(page)
		confirm("Rollback", "pods lose their volumes")
		Expect(virtual.List[*fleetv1.Rollout](e)).To(ContainElement(HaveField("Spec.Rollback", Not(BeNil()))))
	})

	It("upgrade it now, although its calendar is missing", func() {
		e := newReplacedFleet("calendars: [missing]")
		serveWithButtons(e)
		open(page)
		confirm("Upgrade now", "a fix is urgent")
		Expect(virtual.List[*fleetv1.ClusterUpgrade](e)).To(ConsistOf(HaveField("Status.StartedAt", Not(BeNil()))))
	})
})
