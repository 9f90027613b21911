// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade_test

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/released"
)

// history is what a hub has stored about released.WithIncident and released.WithTimeout.
type history struct {
	incident        fleetv1.Incident
	failedArtifacts string
	clock           fleetv1.AfterClock
}

func (in installation) history(ctx context.Context, g Gomega) history {
	GinkgoHelper()
	var broken, waiting fleetv1.RolloutPolicy
	g.Expect(in.Hub.Client.Get(ctx, client.ObjectKey{Namespace: config.FleetNamespace, Name: released.WithIncident}, &broken)).To(Succeed())
	g.Expect(in.Hub.Client.Get(ctx, client.ObjectKey{Namespace: config.FleetNamespace, Name: released.WithTimeout}, &waiting)).To(Succeed())
	g.Expect(broken.Status.Incidents).To(HaveLen(1))
	g.Expect(waiting.Status.Steps).To(ConsistOf(HaveField("AfterClock.Since", Not(BeNil()))))
	failed, err := in.FailedArtifacts(ctx, released.WithIncident)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(failed).To(ContainSubstring(released.NextMinor))
	return history{incident: broken.Status.Incidents[0], failedArtifacts: failed, clock: *waiting.Status.Steps[0].AfterClock}
}

// expectHistory expects the recorded incident and failed artifact, and a clock that continues the recorded wait.
func (in installation) expectHistory(ctx context.Context, recorded history) {
	Eventually(ctx, func(g Gomega) {
		got := in.history(ctx, g)
		g.Expect(got.incident.ObservedAt).To(HaveField("Time", BeTemporally(">=", recorded.incident.DueAt.Time)), "the hub must continue the incident")
		got.incident.ObservedAt = recorded.incident.ObservedAt
		g.Expect(got.incident).To(Equal(recorded.incident))
		g.Expect(got.failedArtifacts).To(MatchJSON(recorded.failedArtifacts))
		g.Expect(got.clock.StartedAt).To(Equal(recorded.clock.StartedAt))
		g.Expect(got.clock.Since.Time).To(BeTemporally(">", recorded.clock.Since.Time), "the time without a hub must not count")
	}).Should(Succeed())
}
