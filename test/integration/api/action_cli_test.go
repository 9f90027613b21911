// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"bytes"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

var _ = It("accepts an action from windlass, which waits for the hub's result", func(ctx SpecContext) {
	ro := minimalRollout("acted-on")
	create(ctx, ro)
	cu := upgrade("acted-on-eu-1", ro.Name, "early")
	cu.Spec.Rollout.UID = ro.UID
	create(ctx, cu)
	watching, err := client.NewWithWatch(config, client.Options{Scheme: hub.Scheme()})
	Expect(err).NotTo(HaveOccurred())

	action := &fleetv1.RolloutAction{Namespace: env.HubNamespace, Name: "retry-acted-on-x7k2p"}
	DeferCleanup(func(ctx SpecContext) error { return hub.Delete(ctx, action) })
	answered := make(chan struct{})
	go func() { // This goroutine acts as the hub.
		defer GinkgoRecover()
		defer close(answered)
		Eventually(func(g Gomega) {
			g.Expect(hub.Get(ctx, client.ObjectKeyFromObject(action), action)).To(Succeed())
			action.Status = fleetv1.RolloutActionStatus{Result: fleetv1.ActionDone, Message: "retried: 1 cluster"}
			g.Expect(hub.Status().Update(ctx, action)).To(Succeed())
		}).Should(Succeed())
	}()
	var out bytes.Buffer
	person := &act.Commands{
		Reason: "disk replaced", Timeout: time.Minute, Hub: watching, Namespace: env.HubNamespace, Out: &out,
		Suffix: "x7k2p", Program: "windlass",
	}
	Expect(person.Do(ctx, act.Action{Verb: fleetv1.VerbRetry, Rollout: ro.Name, Clusters: []string{"eu-1"}})).To(Succeed())
	Expect(out.String()).To(ContainSubstring("Done: retried: 1 cluster\n"))
	<-answered
	Expect(action.Spec.By).To(Equal(admin))
	Expect(action.Spec.Clusters).To(ConsistOf("mgmt-a/shop/eu-1"))
})
