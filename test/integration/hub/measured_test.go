// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"fmt"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/k8sd"
)

// measured checks that measured durations override the expected one (invariant "Stop between machines"). In a window
// that is too short for the expected duration, the control plane starts, because three of its machines were measured to
// take seconds. The only worker does not start.
func measured(ctx context.Context, g Gomega) {
	const name, path, worker = "measured", "south/measured/us-1", "us-1-a-0"
	machines := []string{"us-1-cp-0", "us-1-cp-1", "us-1-cp-2"}
	clusters(ctx, g, name, path)
	script(g, path, machines, k8sd.Done(2*time.Second)) // Durations below a second are not measured.
	p := policyFor(name)
	apply(ctx, g, p)
	phase(ctx, g, name, fleetv1.RolloutSucceeded)
	var took time.Duration
	g.Eventually(func(g Gomega) {
		of := recorded(ctx, g, path).Status.Durations
		g.Expect(of).To(ContainElement(SatisfyAll(
			HaveField("Role", fleetv1.RoleControlPlane), HaveField("Samples", BeNumerically(">=", 3)))), "%+v", of)
		took = of[0].P90.Duration
	}).WithContext(ctx).Should(Succeed())
	g.Expect(took).To(BeNumerically(">=", time.Second))

	w, closes := closing(15 * time.Minute)
	cal := calendar(ctx, g, name, w)
	edit(ctx, g, p, func(s *fleetv1.RolloutPolicySpec) {
		s.Target, s.AnyTime, s.Calendars = to(laterTarget, laterVersion), nil, []string{name}
		s.Upgrade.Machine.Expected = &metav1.Duration{Duration: 40 * time.Minute}
		s.Upgrade.Machine.Timeout = &metav1.Duration{Duration: time.Hour}
	})
	g.Eventually(func(g Gomega) { g.Expect(rollouts(ctx, g, name)).To(HaveLen(2)) }).WithContext(ctx).Should(Succeed())
	open := blockRefreshes(ctx, g, path, machines[0], machines[1], machines[2])
	defer open()
	_, err := world.AwaitMachine(ctx, path, inFlight)
	g.Expect(err).NotTo(HaveOccurred())
	startedMachine := upgrade(ctx, g, name, path).Spec
	g.Expect(startedMachine.NotAfter).To(HaveValue(HaveField("Time", BeTemporally("==", closes.Add(-took)))))
	g.Expect(startedMachine.NotAfterFor).To(Equal(fleetv1.RoleControlPlane))
	open()

	held := func(g Gomega) {
		cu := upgrade(ctx, g, name, path)
		g.Expect(cu.Spec.Intent).To(Equal(fleetv1.IntentHold), "%s: %s", cu.Status.Reason, cu.Status.Message)
		g.Expect(cu.Status.Reason).To(Equal(policy.ReasonNotEnoughTimeLeft))
		g.Expect(cu.Status.Summary).To(HaveValue(HaveField("CP", "3/3")))
		g.Expect(refreshes(ctx, g, path)).To(HaveKeyWithValue(worker, 1), "that of the first rollout")
	}
	g.Eventually(held).WithContext(ctx).Should(Succeed())
	g.Consistently(held).WithContext(ctx).Should(Succeed())

	setWindow(ctx, g, cal, always)
	phase(ctx, g, name, fleetv1.RolloutSucceeded)
	g.Expect(refreshes(ctx, g, path)).To(HaveEach(2))
	expectAtTarget(ctx, g, laterTarget, laterVersion, path)
}

// closing returns a window that opened more than an hour ago, and closes after the given duration, truncated to a
// minute.
func closing(after time.Duration) (w window, closes time.Time) {
	now := time.Now().UTC()
	opened := now.Truncate(time.Hour).Add(-time.Hour)
	closes = now.Add(after).Truncate(time.Minute)
	return window{fmt.Sprintf("0 %d * * *", opened.Hour()), closes.Sub(opened)}, closes
}
