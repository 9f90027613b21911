// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package security_test

import (
	"context"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/approval"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/lenient"
)

// policyOf returns a policy, requested by edith, that upgrades one cluster of the bank.
func policyOf(name, cluster string) *fleetv1.RolloutPolicy {
	return lenient.Policy(&fleetv1.RolloutPolicy{
		Namespace: env.HubNamespace, Name: name,
		Spec: fleetv1.RolloutPolicySpec{
			Target:   fleetv1.Target{Channel: new("1.33-classic/stable"), Version: "v1.33.9"},
			Clusters: fleetv1.ClusterSelection{Names: []string{bank + "/shop/" + cluster}},
			Canaries: fleetv1.Canaries{None: new(true)},
			Waves:    []fleetv1.Wave{{Name: "rest", Rest: new(true)}},
			AnyTime:  new(true),
			Change:   &fleetv1.Change{RequestedBy: edith},
		},
	})
}

func approvalOf(name, by string, decision fleetv1.Decision, ro fleetv1.Rollout) *fleetv1.Approval {
	return &fleetv1.Approval{
		Namespace: env.HubNamespace, Name: name,
		Spec: fleetv1.ApprovalSpec{
			Rollout: ro.Name, Wave: "rest", PlanDigest: ro.Status.Digest, Decision: decision, Reason: "looked at", By: by,
		},
	}
}

var _ = It("upgrades nothing that a second user has not approved, whoever writes the policy", func(ctx SpecContext) {
	asks, other := userClient(ctx, edith, "windlass-editor"), userClient(ctx, joe, "windlass-editor")
	member := &fleetv1.ManagementCluster{Namespace: env.HubNamespace, Name: bank}
	Expect(userClient(ctx, "reggie", "windlass-viewer", "windlass-registrar").Patch(ctx, member, merge(`{"spec":{"minApprovals":2}}`))).To(Succeed())
	DeferCleanup(func(ctx SpecContext) error {
		return testEnv.Hub.Patch(ctx, member, merge(`{"spec":{"minApprovals":null}}`))
	})
	forbidden(asks.Patch(ctx, member.DeepCopy(), merge(`{"spec":{"minApprovals":0}}`)), "cannot patch")
	cluster(ctx, build.Cluster("shop", "gated").ControlPlane(3))
	p := policyOf("gated", "gated")
	p.Spec.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 1}
	Expect(asks.Create(ctx, p)).To(Succeed())
	DeferCleanup(func(ctx SpecContext) error { return testEnv.Hub.Delete(ctx, p) })
	ro := waiting(ctx, p, "wave rest has 0 of 2 approvals")
	awaitStableAdmissionPolicy(ctx)

	By("rejecting it, which the requester cannot revoke")
	no := approvalOf("no", joe, fleetv1.DecisionRejected, ro)
	Expect(other.Create(ctx, no)).To(Succeed())
	waiting(ctx, p, joe+" rejected wave rest: looked at")
	forbidden(asks.Delete(ctx, no), `only its author "joe@example.com" may revoke this Approval`)

	By("removing the approval requirement from the policy")
	Expect(asks.Patch(ctx, p, merge(`{"spec":{"waves":[{"name":"rest","rest":true}]}}`))).To(Succeed())
	Eventually(func(g Gomega) {
		g.Expect(testEnv.Hub.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
		g.Expect(p.Status.ObservedGeneration).To(Equal(p.Generation))
	}).WithContext(ctx).Should(Succeed())
	waiting(ctx, p, joe+" rejected wave rest: looked at")

	By("revoking the rejection as its author")
	Expect(other.Delete(ctx, no)).To(Succeed())
	ro = waiting(ctx, p, "the lower count in the policy applies from the next rollout")

	By("approving it as the requester")
	own := approvalOf("own", edith, fleetv1.DecisionApproved, ro)
	Expect(asks.Create(ctx, own)).To(Succeed())
	Eventually(func(g Gomega) {
		g.Expect(testEnv.Hub.Get(ctx, client.ObjectKeyFromObject(own), own)).To(Succeed())
		g.Expect(meta.FindStatusCondition(own.Status.Conditions, fleetv1.ValidCondition)).To(
			HaveValue(HaveField("Reason", fleetv1.RequestedBySelfReason)))
	}).WithContext(ctx).Should(Succeed())
	Consistently(hasStarted).WithContext(ctx).WithArguments(ro.UID).WithTimeout(2 * time.Second).Should(BeFalse())

	By("approving it as a second user")
	Expect(other.Create(ctx, approvalOf("yes", joe, fleetv1.DecisionApproved, ro))).To(Succeed())
	waiting(ctx, p, "ManagementCluster bank requires 2 (minApprovals)")

	By("approving it as a third user")
	const third = "tom@example.com"
	Expect(userClient(ctx, third, "windlass-editor").Create(ctx, approvalOf("also", third, fleetv1.DecisionApproved, ro))).To(Succeed())
	Eventually(hasStarted).WithContext(ctx).WithArguments(ro.UID).Should(BeTrue())
})

// waiting waits until the rollout of a policy needs an approval, with a message that contains the given text, and
// returns it.
func waiting(ctx context.Context, p *fleetv1.RolloutPolicy, words string) (found fleetv1.Rollout) {
	GinkgoHelper()
	Eventually(func(g Gomega) {
		var all fleetv1.RolloutList
		g.Expect(testEnv.Hub.List(ctx, &all, client.InNamespace(p.Namespace))).To(Succeed())
		for _, ro := range all.Items {
			if ro.Spec.Policy.UID == p.UID {
				found = ro
			}
		}
		g.Expect(found.Status.Phase).To(Equal(fleetv1.RolloutAwaitingApproval), "%+v", found.Status.Waiting)
		g.Expect(found.Status.Waiting.Message).To(ContainSubstring(words))
	}).WithContext(ctx).Should(Succeed())
	return found
}

// awaitStableAdmissionPolicy waits until the admission policy has been unchanged long enough for an Approval to
// count.
func awaitStableAdmissionPolicy(ctx context.Context) {
	GinkgoHelper()
	b := &admissionv1.ValidatingAdmissionPolicyBinding{}
	Expect(testEnv.Hub.Get(ctx, client.ObjectKey{Name: approval.AdmissionPolicy}, b)).To(Succeed())
	Eventually(time.Now).WithContext(ctx).Should(BeTemporally(">=", b.CreationTimestamp.Add(approval.AdmissionDelay+time.Second)))
}

// hasStarted reports whether any cluster of a rollout was allowed to start.
func hasStarted(ctx context.Context, rollout types.UID) (bool, error) {
	var all fleetv1.ClusterUpgradeList
	err := testEnv.Hub.List(ctx, &all, client.InNamespace(env.HubNamespace))
	for _, cu := range all.Items {
		if cu.Spec.Rollout.UID == rollout && cu.Spec.Intent != fleetv1.IntentWait {
			return true, err
		}
	}
	return false, err
}

var _ = Describe("a RolloutPolicy", Ordered, func() {
	// It selects no cluster that exists, so the hub does nothing with it.
	stored := policyOf("asked-for", "none")
	users := map[string]client.Client{}
	const robot = "system:serviceaccount:fleet:robot"
	BeforeAll(func(ctx SpecContext) {
		for _, name := range []string{edith, joe, robot} {
			users[name] = userClient(ctx, name, "windlass-editor")
		}
		attester(ctx, "git", "rolloutpolicies")
		users["git"] = userClient(ctx, "git", "windlass-editor")
		Eventually(func() error { return users[edith].Create(ctx, stored) }).WithContext(ctx).Should(Succeed())
		DeferCleanup(func(ctx SpecContext) error { return testEnv.Hub.Delete(ctx, stored) })
	})

	DescribeTable("names the user who changes it", func(ctx SpecContext, by, change, words string) {
		err := users[by].Patch(ctx, stored.DeepCopy(), merge(change), client.DryRunAll)
		switch {
		case words == "":
			Expect(err).NotTo(HaveOccurred())
		case strings.Contains(words, "is required"):
			Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
			Expect(err).To(MatchError(ContainSubstring(words)))
		default:
			forbidden(err, words)
		}
	},
		Entry("the requester", edith, `{"spec":{"priority":5}}`, ""),
		Entry("another user, in the name of the first", joe, `{"spec":{"priority":5}}`,
			`spec.change.requestedBy: "edith@example.com" is not the caller; write "joe@example.com"`),
		Entry("another user, in their own name", joe, `{"spec":{"priority":5,"change":{"requestedBy":"joe@example.com"}}}`, ""),
		Entry("the requester, in the name of another user", edith, `{"spec":{"change":{"requestedBy":"joe@example.com"}}}`, "is not the caller"),
		Entry("another user who pauses it", joe, `{"spec":{"paused":true}}`, ""),
		Entry("another user who labels it", joe, `{"metadata":{"labels":{"a":"b"}}}`, ""),
		Entry("nobody, where no approval is needed", joe, `{"spec":{"priority":5,"change":null}}`, ""),
		Entry("nobody, where one is needed", edith,
			`{"spec":{"change":null,"waves":[{"name":"rest","rest":true,"approval":{"count":1}}]}}`,
			`spec.change.requestedBy: is required when a wave needs approval, since the requester cannot approve the change; write "edith@example.com"`),
		Entry("nobody, where one is needed for the canaries", edith,
			`{"spec":{"change":null,"canaries":{"none":null,"names":["bank/shop/none"],"approval":{"count":1}}}}`, "is required when a wave needs approval"),
		Entry("a ServiceAccount", robot, `{"spec":{"priority":5,"change":{"requestedBy":"`+robot+`"}}}`,
			"a ServiceAccount needs the verb attest on rolloutpolicies, to name the requester"),
		Entry("a Git controller that attests", "git", `{"spec":{"priority":5,"change":{"requestedBy":"joe@example.com","reference":"9e0f2c1"}}}`, ""),
		Entry("a Git controller that names no source", "git", `{"spec":{"priority":5,"change":{"requestedBy":"joe@example.com"}}}`,
			"spec.change.reference: is required when requestedBy is not the caller"),
	)
})

// attester allows a user to act on behalf of others.
func attester(ctx context.Context, name, resource string) {
	GinkgoHelper()
	role := "attest-" + resource
	Expect(client.IgnoreAlreadyExists(testEnv.Hub.Create(ctx, &rbacv1.ClusterRole{
		Name:  role,
		Rules: []rbacv1.PolicyRule{{APIGroups: []string{fleetv1.GroupVersion.Group}, Resources: []string{resource}, Verbs: []string{"attest"}}},
	}))).To(Succeed())
	userClient(ctx, name, "windlass-viewer", role)
}

var _ = Describe("an Approval", func() {
	ro := fleetv1.Rollout{Name: "none", Status: fleetv1.RolloutStatus{Digest: "d"}}

	It("must come from a user, however many ServiceAccounts that user creates", func(ctx SpecContext) {
		for _, name := range []string{"one", "two"} {
			account := "system:serviceaccount:" + env.HubNamespace + ":" + name
			err := userClient(ctx, account, "windlass-editor").Create(ctx, approvalOf(name, account, fleetv1.DecisionApproved, ro))
			forbidden(err, "a ServiceAccount cannot approve, since one person can have several")
		}
		const git = "system:serviceaccount:flux-system:git"
		attester(ctx, git, "approvals")
		a := approvalOf("git", joe, fleetv1.DecisionApproved, ro)
		a.Spec.Reference = "9e0f2c1"
		c := userClient(ctx, git, "windlass-editor")
		Eventually(func() error { return c.Create(ctx, a.DeepCopy(), client.DryRunAll) }).WithContext(ctx).Should(Succeed())
	})

	It("can be revoked only by its author, or by an attester if the author has left", func(ctx SpecContext) {
		author := userClient(ctx, joe, "windlass-editor")
		for _, name := range []string{"left", "mine"} {
			Expect(author.Create(ctx, approvalOf(name, joe, fleetv1.DecisionRejected, ro))).To(Succeed())
		}
		left, mine := approvalOf("left", joe, "", ro), approvalOf("mine", joe, "", ro)
		forbidden(userClient(ctx, edith, "windlass-editor").Delete(ctx, left), "or a user with the verb attest on approvals")
		attester(ctx, "auditor", "approvals")
		auditor := userClient(ctx, "auditor", "windlass-editor")
		Eventually(func() error { return auditor.Delete(ctx, left) }).WithContext(ctx).Should(Succeed())
		Expect(author.Delete(ctx, mine)).To(Succeed())
	})
})

var _ = It("keeps no namespace from being deleted", func(ctx SpecContext) {
	namespace := &corev1.Namespace{Name: "left"}
	Expect(testEnv.Hub.Create(ctx, namespace)).To(Succeed())
	a := approvalOf("a", "windlass-test", fleetv1.DecisionRejected, fleetv1.Rollout{
		Name: "none", Status: fleetv1.RolloutStatus{Digest: "d"},
	})
	fz := &fleetv1.Freeze{Name: "a", Spec: fleetv1.FreezeSpec{
		Scope: fleetv1.FreezeScope{All: new(true)}, Reason: "holidays", By: "windlass-test",
	}}
	for _, o := range []client.Object{a, fz} {
		o.SetNamespace(namespace.Name)
		Expect(testEnv.Hub.Create(ctx, o)).To(Succeed())
	}
	collector, namespaces := as("generic-garbage-collector"), as("namespace-controller")
	for _, o := range []client.Object{a, fz} {
		Expect(collector.Delete(ctx, o, client.DryRunAll)).To(Succeed())
		Expect(namespaces.DeleteAllOf(ctx, o, client.InNamespace(namespace.Name))).To(Succeed())
		Expect(apierrors.IsNotFound(testEnv.Hub.Get(ctx, client.ObjectKeyFromObject(o), o))).To(BeTrue())
	}
})

// as returns a client that acts as a Kubernetes controller.
func as(controller string) client.Client {
	GinkgoHelper()
	cfg := rest.CopyConfig(testEnv.Server.Config)
	cfg.Impersonate = rest.ImpersonationConfig{UserName: "system:serviceaccount:kube-system:" + controller}
	c, err := client.New(cfg, client.Options{Scheme: testEnv.Hub.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	return c
}
