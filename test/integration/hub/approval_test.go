// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	gomegatypes "github.com/onsi/gomega/types"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	restclient "k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/approval"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/env"
)

// These are the users that the specs impersonate.
const (
	jane = "jane@example.com" // Jane requests the change.
	john = "john@example.com"
)

// These specs cannot run with the concurrent scenarios. One of those removes the admission policies, and no Approval
// counts without them.
var _ = Describe("a wave that needs an approval", func() {
	It("starts only after another user has approved this exact plan", func(ctx SpecContext) {
		const name, first, second = "approval", "north/approval/eu-1", "south/approval/us-1"
		smallClusters(ctx, Default, name, first, second)
		before, err := world.Objects(ctx, first)
		Expect(err).NotTo(HaveOccurred())
		later, err := world.Objects(ctx, second)
		Expect(err).NotTo(HaveOccurred())
		people := map[string]client.Client{jane: editorClient(ctx, jane), john: editorClient(ctx, john)}
		p := policyFor(name)
		p.Spec.Change = &fleetv1.Change{RequestedBy: jane, Reference: "CHG0042"}
		last := rest(1)
		last.Approval = &fleetv1.ApprovalGate{Count: 1}
		p.Spec.Waves = []fleetv1.Wave{{Name: "early", Names: []string{first}, Approval: last.Approval}, last}
		apply(ctx, Default, p)
		ro := awaitApprovalGate(ctx, name, "early")
		awaitAdmissionDelay(ctx)

		By("approving as the requester, for another plan, for another wave, and in another user's name")
		own := createApproval(ctx, people[jane], "own", jane, ro, "early")
		wrong := newApproval("wrong", john, ro, "early")
		wrong.Spec.PlanDigest = strings.Repeat("0123456789abcdef", 4)
		Expect(people[john].Create(ctx, wrong)).To(Succeed())
		none := createApproval(ctx, people[john], "none", john, ro, "late")
		forged := people[jane].Create(ctx, newApproval("forged", john, ro, "early"))
		Expect(apierrors.IsForbidden(forged)).To(BeTrue(), "%v", forged)
		Expect(forged).To(MatchError(ContainSubstring(`"john@example.com" is not the caller`)))
		awaitValidCondition(ctx, own, metav1.ConditionFalse, fleetv1.RequestedBySelfReason, ContainSubstring("jane@example.com has requested this change"))
		awaitValidCondition(ctx, wrong, metav1.ConditionFalse, fleetv1.DigestChangedReason, ContainSubstring(policy.ShortDigest(ro.Status.Digest)))
		awaitValidCondition(ctx, none, metav1.ConditionFalse, fleetv1.UnknownRolloutReason, ContainSubstring("has no wave late"))
		expectStillAwaitingApproval(ctx, name, "early")
		expectUntouched(ctx, Default, before, first)

		By("approving as another user")
		right := createApproval(ctx, people[john], "right", john, ro, "early")
		awaitValidCondition(ctx, right, metav1.ConditionTrue, fleetv1.CountedReason, BeEmpty())
		ro = awaitApprovalGate(ctx, name, "rest")
		expectUpgradedOnce(ctx, Default, nextTarget, nextVersion, first)

		By("removing the admission policies that would have rejected a forged Approval")
		var unseen *fleetv1.Approval
		withoutAdmissionPolicies(ctx, Default, func() {
			unseen = createApproval(ctx, people[john], "unseen", john, ro, "rest")
			awaitValidCondition(ctx, unseen, metav1.ConditionUnknown, fleetv1.AuthorUnverifiedReason,
				ContainSubstring("windlass-acts or its binding does not exist; run windlass init"))
			expectStillAwaitingApproval(ctx, name, "rest")
		})
		awaitValidCondition(ctx, unseen, metav1.ConditionUnknown, fleetv1.AuthorUnverifiedReason, HaveSuffix("; create a new Approval"))
		expectStillAwaitingApproval(ctx, name, "rest")
		expectUntouched(ctx, Default, later, second)

		By("approving again, now that the author can be verified")
		awaitAdmissionDelay(ctx)
		awaitValidCondition(ctx, createApproval(ctx, people[john], "seen", john, ro, "rest"), metav1.ConditionTrue, fleetv1.CountedReason, BeEmpty())
		phase(ctx, Default, name, fleetv1.RolloutSucceeded)
		expectUpgradedOnce(ctx, Default, nextTarget, nextVersion, first, second)
	})

	It("does not block the deletion of its rollout, and leaves its clusters unchanged", func(ctx SpecContext) {
		const name, path = "unapproved", "south/unapproved/us-1"
		smallClusters(ctx, Default, name, path)
		before, err := world.Objects(ctx, path)
		Expect(err).NotTo(HaveOccurred())
		p := policyFor(name)
		p.Spec.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 1}
		p.Spec.Change = &fleetv1.Change{RequestedBy: jane, Reference: "CHG0043"}
		apply(ctx, Default, p)
		ro := awaitApprovalGate(ctx, name, "rest")
		Expect(world.Hub.Delete(ctx, &ro)).To(Succeed())
		Eventually(func() bool {
			return apierrors.IsNotFound(world.Hub.Get(ctx, key(&ro), &fleetv1.Rollout{}))
		}).WithContext(ctx).WithTimeout(30 * time.Second).Should(BeTrue())
		expectUntouched(ctx, Default, before, path)
	})
})

// editorClient returns a client for a user with the editor role.
func editorClient(ctx context.Context, name string) client.Client {
	GinkgoHelper()
	Expect(world.Hub.Create(ctx, &rbacv1.ClusterRoleBinding{
		GenerateName: "editor-",
		RoleRef:      rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "windlass-editor"},
		Subjects:     []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: name}},
	})).To(Succeed())
	impersonating := restclient.CopyConfig(world.Server.Config)
	impersonating.Impersonate = restclient.ImpersonationConfig{UserName: name}
	c, err := client.New(impersonating, client.Options{Scheme: world.Hub.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	return c
}

// awaitAdmissionDelay waits until the admission policies are old enough for a new Approval to be verified.
func awaitAdmissionDelay(ctx context.Context) {
	GinkgoHelper()
	b := &admissionv1.ValidatingAdmissionPolicyBinding{}
	Expect(world.Hub.Get(ctx, client.ObjectKey{Name: approval.AdmissionPolicy}, b)).To(Succeed())
	// API server timestamps are truncated to seconds.
	enough := b.CreationTimestamp.Add(approval.AdmissionDelay + time.Second)
	Eventually(time.Now).WithContext(ctx).Should(BeTemporally(">=", enough))
}

// newApproval returns an Approval for a wave of the rollout's current plan.
func newApproval(name, by string, ro fleetv1.Rollout, wave string) *fleetv1.Approval {
	return &fleetv1.Approval{
		Namespace: env.HubNamespace, Name: name,
		Spec: fleetv1.ApprovalSpec{
			Rollout: ro.Name, Wave: wave, PlanDigest: ro.Status.Digest, Decision: fleetv1.DecisionApproved, By: by,
			Reason: "no alarms",
		},
	}
}

// createApproval creates an Approval with a user's client.
func createApproval(ctx context.Context, c client.Client, name, by string, ro fleetv1.Rollout, wave string) *fleetv1.Approval {
	GinkgoHelper()
	a := newApproval(name, by, ro, wave)
	Expect(c.Create(ctx, a)).To(Succeed())
	return a
}

// awaitValidCondition waits until the Valid condition of an Approval has the given status, reason and message.
func awaitValidCondition(
	ctx context.Context, a *fleetv1.Approval, status metav1.ConditionStatus, reason string, message gomegatypes.GomegaMatcher,
) {
	GinkgoHelper()
	Eventually(func(g Gomega) {
		g.Expect(world.Hub.Get(ctx, key(a), a)).To(Succeed())
		g.Expect(meta.FindStatusCondition(a.Status.Conditions, fleetv1.ValidCondition)).To(HaveValue(SatisfyAll(
			HaveField("Status", status), HaveField("Reason", reason), HaveField("Message", message))))
	}).WithContext(ctx).Should(Succeed())
}

// awaitApprovalGate waits until a rollout waits for the approval of a wave, and returns it.
func awaitApprovalGate(ctx context.Context, policyName, wave string) fleetv1.Rollout {
	GinkgoHelper()
	var ro fleetv1.Rollout
	Eventually(func(g Gomega) { ro = expectAwaitingApproval(ctx, g, policyName, wave) }).WithContext(ctx).Should(Succeed())
	return ro
}

// expectAwaitingApproval asserts that a rollout is awaiting approval for a wave that has no valid Approval.
func expectAwaitingApproval(ctx context.Context, g Gomega, policyName, wave string) fleetv1.Rollout {
	GinkgoHelper()
	ro := newest(ctx, g, policyName)
	g.Expect(ro.Status.Phase).To(Equal(fleetv1.RolloutAwaitingApproval), "waiting: %+v", ro.Status.Waiting)
	g.Expect(ro.Status.Wave).To(Equal(wave))
	g.Expect(ro.Status.Digest).NotTo(BeEmpty())
	g.Expect(ro.Status.Waiting).To(HaveValue(HaveField("Reason", policy.ReasonAwaitingApproval)))
	g.Expect(ro.Status.Until).To(Equal(fleetv1.UntilAct))
	return ro
}

// expectStillAwaitingApproval asserts that a wave keeps awaiting approval.
func expectStillAwaitingApproval(ctx context.Context, policyName, wave string) {
	GinkgoHelper()
	Consistently(func(g Gomega) { expectAwaitingApproval(ctx, g, policyName, wave) }).WithContext(ctx).Should(Succeed())
}
