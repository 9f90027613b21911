// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/lenient"
)

// failureOutlivesItsRollout breaks the application of the guide during another upgrade.
func (c checkedCluster) failureOutlivesItsRollout(ctx context.Context) {
	setReady := func(ready string) {
		for _, pod := range c.pods(ctx, "guide", 2) {
			c.setStatus(ctx, &pod, `{"conditions": [{"type": "Ready", "status": "`+ready+`"}]}`)
		}
	}
	awaitFailure := func(number int64) {
		c.Eventually(ctx, func(g Gomega) {
			g.Expect(newest(ctx, g, checked)).To(And(HaveField("Spec.Number", number),
				HaveField("Status.CheckHistory.Failures", ContainElement(HaveField("Message", "Deployment guide/web has 0 of 2 Pods available")))))
		}).Should(Succeed())
	}
	annotations := func(g Gomega) map[string]string { return recorded(ctx, g, checkedPath).Annotations }
	p := &fleetv1.RolloutPolicy{Namespace: env.HubNamespace, Name: checked}
	c.Expect(world.Hub.Get(ctx, key(p), p)).To(Succeed())
	edit(ctx, c, p, func(s *fleetv1.RolloutPolicySpec) {
		s.Checks = []fleetv1.PolicyCheck{{Name: "workloads", At: fleetv1.AfterCluster}}
		s.Canaries.SoakDuration = &metav1.Duration{}
		lenient.Spec(s)
		s.Target.RefreshedAfter = fleetv1.WholeSeconds(time.Now())
	})
	c.Eventually(ctx, annotations).Should(HaveKeyWithValue(fleetv1.UncheckedAnnotation, Not(BeEmpty())))
	setReady("False")
	awaitFailure(2)
	runAction(ctx, c, checked, fleetv1.VerbCancel)
	awaitEnd(ctx, c, checked)

	edit(ctx, c, p, func(s *fleetv1.RolloutPolicySpec) { s.Target.RefreshedAfter = nil })
	awaitFailure(3)
	baseline := &fleetv1.CheckRun{}
	c.Expect(world.Hub.Get(ctx, client.ObjectKey{Namespace: p.Namespace, Name: annotations(c)[fleetv1.UncheckedAnnotation]}, baseline)).To(Succeed())
	c.Expect(baseline.Status.Baseline.Workloads).To(ConsistOf(fleetv1.WorkloadPods{Kind: "Deployment", Name: "guide/web", Available: 2, Desired: 2}))

	check := &fleetv1.Check{}
	c.Expect(world.Hub.Get(ctx, client.ObjectKey{Namespace: p.Namespace, Name: "workloads"}, check)).To(Succeed())
	check.Spec = fleetv1.CheckSpec{Objects: &fleetv1.ObjectsCheck{APIVersion: "v1", Kind: "Namespace", Expression: "true"}}
	c.Expect(world.Hub.Update(ctx, check)).To(Succeed())
	ended, record := awaitEnd(ctx, c, checked), &fleetv1.RolloutRecord{}
	c.Expect(world.Hub.Get(ctx, client.ObjectKey{Namespace: p.Namespace, Name: ended.Name + "-1"}, record)).To(Succeed())
	c.Expect(record.Spec.CheckHistory).To(And(HaveField("Failures", Not(BeEmpty())),
		HaveField("Edits", ConsistOf(HaveField("Message", ContainSubstring(`"expression":"true"`))))))
	c.Expect(annotations(c)).NotTo(HaveKey(fleetv1.UncheckedAnnotation))

	setReady("True")
	c.Eventually(ctx, func() string { return c.try(ctx, "{builtin: Workloads}") }).Should(HavePrefix("0 Passed"))
}
