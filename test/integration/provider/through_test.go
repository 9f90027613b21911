// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/k8sd"
)

// refused is the error from snapd on a node that cannot reach the store.
const refused = `cannot refresh "k8s": store is unreachable`

// quietPeriod is how long a spec checks that nothing more happens. It spans many reconciles of the providers.
const quietPeriod = 5 * time.Second

var _ = Describe("refresh: Provider", func() {
	It("upgrades a cluster with one refresh per machine, and removes the providers' annotations from its node groups",
		func(ctx SpecContext) {
			const name = "success"
			path := clusterFor(ctx, name, through)
			w := watch(ctx, through, name)
			Expect(testEnv.Hub.Create(ctx, policyFor(name))).To(Succeed())
			phase(ctx, name, fleetv1.RolloutSucceeded)

			done := func(g Gomega) {
				g.Expect(posts(ctx, g, path)).To(HaveEach(1))
				expectUpgraded(ctx, g, path)
				expectCleanedUp(ctx, g, path)
				w.expectNoViolations(g)
			}
			Eventually(done).WithContext(ctx).Should(Succeed())
			cu := upgradeOf(ctx, Default, name).Status
			Expect(cu.Owners).To(HaveLen(2))
			for _, o := range cu.Owners {
				Expect(o.PreviousRelease).To(Equal(oldTarget), o.Name)
			}
			Consistently(done).WithContext(ctx).WithTimeout(quietPeriod).Should(Succeed())
		}, SpecTimeout(5*time.Minute))

	It("limits the refreshes of a machine that always fails, keeps its last error and touches no other machine",
		func(ctx SpecContext) {
			const name, bad = "failure", "eu-1-cp-1"
			path := clusterFor(ctx, name, through)
			w := watch(ctx, through, name)
			failure := k8sd.Error(time.Second, refused)
			script(path, bad, failure, failure, failure, failure, failure, failure, failure, failure)
			Expect(testEnv.Hub.Create(ctx, policyFor(name))).To(Succeed())
			phase(ctx, name, fleetv1.RolloutHalted)

			stopped := func(g Gomega) {
				cu := upgradeOf(ctx, g, name).Status
				g.Expect(cu.Phase).To(Equal(fleetv1.UpgradeFailed))
				g.Expect(cu.Reason).To(Equal(fleetv1.MachineQuarantinedReason))
				g.Expect(cu.LastError).To(ContainSubstring(refused))
				g.Expect(cu.Settled).To(BeTrue())
				expectCleanedUp(ctx, g, path, bad)
			}
			Eventually(stopped).WithContext(ctx).Should(Succeed())
			counted := posts(ctx, Default, path)
			Expect(counted[bad]).To(BeNumerically("<=", 2+w.times()[bad]), "grants: %v", w.times())
			Expect(counted["eu-1-cp-0"]).To(Equal(1))
			for _, other := range []string{"eu-1-cp-2", "eu-1-a-0", "eu-1-a-1"} {
				Expect(counted[other]).To(BeZero(), other)
			}
			Consistently(func(g Gomega) {
				stopped(g)
				g.Expect(posts(ctx, g, path)).To(Equal(counted))
				w.expectNoViolations(g)
			}).WithContext(ctx).WithTimeout(quietPeriod).Should(Succeed())
		}, SpecTimeout(5*time.Minute))

	It("refreshes a machine to the next target although the controllers have repeated a failed refresh of it", func(ctx SpecContext) {
		const bad, otherChannel = "eu-1-cp-0", "1.33-classic/candidate"
		testEnv.World.Sim().Release("channel="+otherChannel, nextVersion)
		path := clusterFor(ctx, raced, through)
		script(path, bad, k8sd.Error(time.Second, refused))
		first := policyFor(raced)
		first.Name, first.Spec.Target.Channel, first.Spec.Upgrade.Machine.MaxAttempts = "raced-first", new(otherChannel), new(int32(1))
		Expect(testEnv.Hub.Create(ctx, first)).To(Succeed())
		phase(ctx, first.Name, fleetv1.RolloutHalted)
		Eventually(func(g Gomega) {
			g.Expect(posts(ctx, g, path)).To(HaveKeyWithValue(bad, 2))
			g.Expect(upgradeOf(ctx, g, first.Name).Status.Settled).To(BeTrue())
		}).WithContext(ctx).Should(Succeed())
		Expect(testEnv.Hub.Delete(ctx, first)).To(Succeed())

		Expect(testEnv.Hub.Create(ctx, policyFor(raced))).To(Succeed())
		phase(ctx, raced, fleetv1.RolloutSucceeded)
		node, err := testEnv.Node(path, bad)
		Expect(err).NotTo(HaveOccurred())
		Expect(testEnv.World.Sim().Log()).To(ContainElement(And(HaveField("Node", node), HaveField("Target", nextTarget))))
	}, SpecTimeout(5*time.Minute))

	It("does not mistake a change that k8sd reports late for that of the next target", func(ctx SpecContext) {
		const name, slow, firstChannel = "late", "eu-1-cp-0", "1.33-classic/beta"
		testEnv.World.Sim().Release("channel="+firstChannel, nextVersion)
		path := clusterFor(ctx, name, through)
		gate := make(chan struct{})
		script(path, slow, k8sd.Done(0).AnsweringAfter(gate))
		p := policyFor(name)
		p.Spec.Target.Channel = new(firstChannel)
		Expect(testEnv.Hub.Create(ctx, p)).To(Succeed())
		annotations := func() map[string]string {
			m, err := testEnv.AwaitMachine(ctx, path, func(m *clusterv1.Machine) bool { return m.Name == slow })
			Expect(err).NotTo(HaveOccurred())
			return m.Annotations
		}
		Eventually(annotations).WithContext(ctx).Should(HaveKey(keys.To))

		before := p.DeepCopy()
		p.Spec.Target = policyFor(name).Spec.Target
		Expect(testEnv.Hub.Patch(ctx, p, client.MergeFrom(before))).To(Succeed())
		Eventually(annotations).WithContext(ctx).ShouldNot(HaveKeyWithValue(keys.To, "channel="+firstChannel))
		Consistently(annotations).WithContext(ctx).WithTimeout(2 * time.Second).
			Should(And(HaveKey(clusterv1.MachineSkipRemediationAnnotation), Not(HaveKey(keys.To))))
		close(gate)

		phase(ctx, name, fleetv1.RolloutSucceeded)
		node, err := testEnv.Node(path, slow)
		Expect(err).NotTo(HaveOccurred())
		Expect(testEnv.World.Sim().Log()).To(ContainElement(And(HaveField("Node", node), HaveField("Target", nextTarget))))
	}, SpecTimeout(5*time.Minute))

	It("treats machines as done that have nothing to refresh and run the expected version", func(ctx SpecContext) {
		const name = "nothing"
		path := clusterAt(ctx, name, through, nextVersion, oldTarget)
		for machine := range posts(ctx, Default, path) {
			script(path, machine, k8sd.NoChange())
		}
		Expect(testEnv.Hub.Create(ctx, policyFor(name))).To(Succeed())
		phase(ctx, name, fleetv1.RolloutSucceeded)
		Eventually(func(g Gomega) { expectCleanedUp(ctx, g, path) }).WithContext(ctx).Should(Succeed())
		for machine, began := range posts(ctx, Default, path) {
			node, err := testEnv.Node(path, machine)
			Expect(err).NotTo(HaveOccurred())
			Expect(began).To(BeZero(), machine)
			Expect(testEnv.World.Sim().Refreshes(node)).To(BeNumerically(">=", 1), "%s was asked", machine)
		}
	}, SpecTimeout(5*time.Minute))

	It("verifies a machine whose change was lost by the version of its node", func(ctx SpecContext) {
		const name, stuck = "forgotten", "eu-1-cp-1"
		path := clusterFor(ctx, name, through)
		w := watch(ctx, through, name)
		script(path, stuck, k8sd.Pruned(time.Second))
		p := policyFor(name)
		p.Spec.Upgrade.Machine.Timeout = &metav1.Duration{Duration: 20 * time.Second}
		Expect(testEnv.Hub.Create(ctx, p)).To(Succeed())
		phase(ctx, name, fleetv1.RolloutSucceeded)
		Expect(posts(ctx, Default, path)).To(HaveEach(1))
		expectUpgraded(ctx, Default, path)
		expectCleanedUp(ctx, Default, path)
		w.expectNoViolations(Default)
	}, SpecTimeout(5*time.Minute))

	It("refreshes machines that have the release annotation but an older version, and restores the release of node groups",
		func(ctx SpecContext) {
			const name = "again"
			path := clusterAt(ctx, name, through, oldVersion, nextTarget)
			w := watch(ctx, through, name)
			Expect(testEnv.Hub.Create(ctx, policyFor(name))).To(Succeed())
			phase(ctx, name, fleetv1.RolloutSucceeded)
			returned := func(g Gomega) {
				_, owners := releases(ctx, g, path, keys)
				g.Expect(owners).To(Equal(map[string]string{"eu-1-cp": nextTarget, "eu-1-a": nextTarget}))
				g.Expect(posts(ctx, g, path)).To(HaveEach(1))
				expectUpgraded(ctx, g, path)
				w.expectNoViolations(g)
			}
			Eventually(returned).WithContext(ctx).Should(Succeed())
			Consistently(returned).WithContext(ctx).WithTimeout(quietPeriod).Should(Succeed())
		}, SpecTimeout(5*time.Minute))

	DescribeTable("stops at a machine boundary and leaves nothing of ours", func(ctx SpecContext, name string,
		stop func(ctx context.Context),
	) {
		const machine = "eu-1-cp-0"
		path := clusterFor(ctx, name, through)
		w := watch(ctx, through, name)
		gate := make(chan struct{})
		script(path, machine, k8sd.Done(0).Until(gate))
		Expect(testEnv.Hub.Create(ctx, policyFor(name))).To(Succeed())
		_, err := testEnv.AwaitMachine(ctx, path, func(m *clusterv1.Machine) bool {
			return keys.Read(m.Annotations).State() == protocol.InProgress
		})
		Expect(err).NotTo(HaveOccurred())
		ro := rolloutOf(ctx, Default, name)
		stop(ctx)
		Eventually(func(g Gomega) { expectStopped(ctx, g, ro.Name) }).WithContext(ctx).Should(Succeed())
		close(gate)

		stopped := func(g Gomega) {
			machines, owners := releases(ctx, g, path, keys)
			g.Expect(machines).To(Equal(map[string]string{
				machine: nextTarget, "eu-1-cp-1": oldTarget, "eu-1-cp-2": oldTarget, "eu-1-a-0": oldTarget, "eu-1-a-1": oldTarget,
			}))
			g.Expect(owners).To(HaveEach(""))
			g.Expect(posts(ctx, g, path)).To(Equal(map[string]int{
				machine: 1, "eu-1-cp-1": 0, "eu-1-cp-2": 0, "eu-1-a-0": 0, "eu-1-a-1": 0,
			}))
			expectCleanedUp(ctx, g, path)
			w.expectNoViolations(g)
		}
		Eventually(stopped).WithContext(ctx).Should(Succeed())
		Consistently(stopped).WithContext(ctx).WithTimeout(quietPeriod).Should(Succeed())
	},
		Entry("when the rollout is canceled halfway", SpecTimeout(5*time.Minute), "cancel",
			func(ctx context.Context) {
				ro := rolloutOf(ctx, Default, "cancel")
				Expect(testEnv.Hub.Delete(ctx, &ro)).To(Succeed())
			}),
		Entry("when the policy is deleted in mid-upgrade", SpecTimeout(5*time.Minute), "delete",
			func(ctx context.Context) { Expect(testEnv.Hub.Delete(ctx, policyFor("delete"))).To(Succeed()) }),
	)

	It("counts correctly and repeats nothing when the hub is killed halfway", func(ctx SpecContext) {
		const name = "killed"
		path := clusterFor(ctx, name, through)
		w := watch(ctx, through, name)
		gate := make(chan struct{})
		script(path, "eu-1-cp-1", k8sd.Error(0, refused).Until(gate))
		Expect(testEnv.Hub.Create(ctx, policyFor(name))).To(Succeed())
		await := func(machine string, is func(protocol.Annotations) bool) {
			GinkgoHelper()
			_, err := testEnv.AwaitMachine(ctx, path, func(m *clusterv1.Machine) bool {
				return m.Name == machine && is(keys.Read(m.Annotations))
			})
			Expect(err).NotTo(HaveOccurred())
		}
		requested := func(m protocol.Annotations) bool { return m.HasTo }
		await("eu-1-cp-0", requested)
		testEnv.KillHub()
		Expect(testEnv.StartHub()).To(Succeed())
		await("eu-1-cp-1", requested)
		testEnv.KillHub()
		close(gate)
		await("eu-1-cp-1", func(m protocol.Annotations) bool { return m.Release == nextTarget }) // It failed and was retried in the meantime.
		Expect(testEnv.StartHub()).To(Succeed())
		phase(ctx, name, fleetv1.RolloutSucceeded)
		counted := posts(ctx, Default, path)
		Expect(counted["eu-1-cp-1"]).To(BeNumerically(">=", 2))
		delete(counted, "eu-1-cp-1") // The providers continued with it while the hub was down.
		Expect(counted).To(HaveEach(1))
		expectUpgraded(ctx, Default, path)
		expectCleanedUp(ctx, Default, path)
		w.expectNoViolations(Default)
	}, SpecTimeout(5*time.Minute))
})
