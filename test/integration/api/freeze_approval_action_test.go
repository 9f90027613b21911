// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Each entry changes the minimal object of its kind.
var _ = DescribeTable("a Freeze, Approval or RolloutAction is refused with the field and an accepted form",
	func(ctx SpecContext, kind, change, field, words string) {
		err := dryRunCreate(ctx, strict, object(kind, minimal(kind), change))
		Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
		Expect(err).To(MatchError(And(ContainSubstring(field+": "), ContainSubstring(asWorded(words)))))
	},

	Entry("a Freeze without a scope", "Freeze", `scope: null`, "spec.scope",
		"is required, for example {all: true}, {policies: [k8s-1-33]} or {clusters: [mgmt-a/shop/eu-1]}"),
	Entry("a Freeze of an empty scope", "Freeze", `scope: {all: null}`, "spec.scope",
		"exactly one of all, policies, clusters, selector and managementClusters is required, for example {all: true} or {policies: [k8s-1-33]}"),
	Entry("a Freeze with two scopes", "Freeze", `scope: {policies: [k8s-1-33]}`, "spec.scope", "exactly one of all, policies, clusters"),
	Entry("a Freeze with all: false", "Freeze", `scope: {all: false}`, "spec.scope.all", "can only be true; otherwise omit it"),
	Entry("a Freeze of no policies", "Freeze", `scope: {all: null, policies: []}`, "spec.scope.policies",
		"must not be empty, for example [k8s-1-33]"),
	Entry("a Freeze with an invalid policy name", "Freeze", `scope: {all: null, policies: [K8s!]}`, "spec.scope.policies[0]",
		"each must be the name of a RolloutPolicy, for example k8s-1-33"),
	Entry("a Freeze of no clusters", "Freeze", `scope: {all: null, clusters: []}`, "spec.scope.clusters",
		"must not be empty, for example [mgmt-a/shop/eu-1]"),
	Entry("a Freeze of a cluster without its management cluster", "Freeze", `scope: {all: null, clusters: [eu-1]}`,
		"spec.scope.clusters[0]", "each must be <management cluster>/<namespace>/<name>, for example mgmt-a/shop/eu-1"),
	Entry("a Freeze of no management clusters", "Freeze", `scope: {all: null, managementClusters: []}`,
		"spec.scope.managementClusters", "must not be empty, for example [mgmt-a]"),
	Entry("an unknown effect", "Freeze", `effect: Everything`, "spec.effect", `supported values: "NoNewMachines", "NoNewClusters"`),
	Entry("a Freeze without a reason", "Freeze", `reason: null`, "spec.reason", "is required, for example Christmas holidays"),
	Entry("a Freeze with a reason of blanks", "Freeze", `reason: "  "`, "spec.reason", "must not be empty, for example Christmas holidays"),
	Entry("a Freeze without an author", "Freeze", `by: null`, "spec.by",
		"is required: your own user name, as kubectl auth whoami prints it"),
	Entry("a Freeze with an empty author", "Freeze", `by: ""`, "spec.by",
		"must be your own user name, as kubectl auth whoami prints it"),
	Entry("an empty reference", "Freeze", `reference: ""`, "spec.reference", "must not be empty, for example CHG0042; or omit it"),
	Entry("a start that is a date", "Freeze", `from: "2026-12-24"`, "spec.from",
		"must be an RFC 3339 time, for example 2026-12-18T16:00:00Z or 2026-12-01T02:00:00+01:00"),
	Entry("a start that only some parsers accept", "Freeze", `from: "2026-12-24t00:00:00z"`, "spec.from", "must be an RFC 3339 time"),
	Entry("an end on a date that does not exist", "Freeze", `until: "2027-02-30T00:00:00Z"`, "spec.until",
		`Invalid value: "2027-02-30T00:00:00Z": spec.until: must be an RFC 3339 time`),
	Entry("an end on February 29 of a common year", "Freeze", `until: "2100-02-29T00:00:00Z"`, "spec.until",
		`Invalid value: "2100-02-29T00:00:00Z": spec.until: must be an RFC 3339 time`),
	Entry("an end in the year 1, which would read as unset", "Freeze", `until: "0001-01-01T00:00:00Z"`, "spec.until", "must be an RFC 3339 time"),
	Entry("an end before its start", "Freeze", `{from: "2026-12-24T00:00:00+02:00", until: "2026-12-23T22:00:00Z"}`, "spec.until",
		"must be later than from"),

	Entry("an Approval of no Rollout", "Approval", `rollout: null`, "spec.rollout", "is required, for example k8s-1-33-7c2f1"),
	Entry("an Approval with an invalid Rollout name", "Approval", `rollout: K8S`, "spec.rollout",
		"must be the name of a Rollout, for example k8s-1-33-7c2f1"),
	Entry("an Approval of no wave", "Approval", `wave: null`, "spec.wave", "is required, for example canaries or early"),
	Entry("an Approval with an invalid wave name", "Approval", `wave: Early`, "spec.wave",
		"must be the name of a wave, for example canaries or early"),
	Entry("an Approval of no plan", "Approval", `planDigest: null`, "spec.planDigest",
		"is required: the value of status.digest of the Rollout"),
	Entry("an Approval with an invalid digest", "Approval", `planDigest: "any plan"`, "spec.planDigest",
		"must be the value of status.digest of the Rollout"),
	Entry("an Approval without a decision", "Approval", `decision: null`, "spec.decision",
		"is required: Approved or Rejected"),
	Entry("an Approval with an unknown decision", "Approval", `decision: Maybe`, "spec.decision", `supported values: "Approved", "Rejected"`),
	Entry("an Approval without a reason", "Approval", `reason: null`, "spec.reason",
		"is required, for example canaries checked, no alerts"),
	Entry("an Approval without an author", "Approval", `by: null`, "spec.by", "is required: your own user name, as kubectl auth whoami prints it"),
	Entry("an expiry that is a date", "Approval", `expiresAt: "2026-12-24"`, "spec.expiresAt",
		"must be an RFC 3339 time, for example 2026-12-01T00:00:00Z"),

	Entry("an action on no Rollout", "RolloutAction", `rollout: null`, "spec.rollout", "is required, for example k8s-1-33-7c2f1"),
	Entry("an action with an invalid Rollout name", "RolloutAction", `rollout: K8S`, "spec.rollout",
		"must be the name of a Rollout, for example k8s-1-33-7c2f1"),
	Entry("an action without a verb", "RolloutAction", `verb: null`, "spec.verb",
		"is required: Retry, Skip, Resume, Cancel, Promote, Restart, UpgradeNow, Rollback or Expedite"),
	Entry("an unknown verb", "RolloutAction", `verb: Pause`, "spec.verb", `supported values: "Retry", "Skip", "Resume"`),
	Entry("a Retry of no clusters", "RolloutAction", `clusters: null`, "spec.clusters",
		"is required with Retry, Skip and UpgradeNow, for example [mgmt-a/shop/eu-1]"),
	Entry("a Skip of an empty list", "RolloutAction", `{verb: Skip, clusters: []}`, "spec.clusters",
		"must not be empty, for example [mgmt-a/shop/eu-1]"),
	Entry("a Retry of a cluster without its management cluster", "RolloutAction", `clusters: [eu-1]`, "spec.clusters[0]",
		"each must be <management cluster>/<namespace>/<name>, for example mgmt-a/shop/eu-1"),
	Entry("a Cancel of one cluster", "RolloutAction", `verb: Cancel`, "spec.clusters",
		"can only be set with Retry, Skip, UpgradeNow and Rollback: other verbs apply to the whole rollout"),
	Entry("a Rollback of no cluster", "RolloutAction", `{verb: Rollback, clusters: null}`, "spec.clusters",
		"must be one cluster with Rollback, for example [mgmt-a/shop/eu-1]"),
	Entry("a Rollback of two clusters", "RolloutAction", `{verb: Rollback, clusters: [mgmt-a/shop/eu-1, mgmt-a/shop/eu-2]}`, "spec.clusters",
		"must be one cluster with Rollback, for example [mgmt-a/shop/eu-1]"),
	Entry("a Rollback that bypasses its calendar", "RolloutAction", `{verb: Rollback, bypass: [Calendar]}`, "spec.bypass",
		"can only be set with UpgradeNow"),
	Entry("a Retry with an end", "RolloutAction", `until: "2026-12-01T06:00:00Z"`, "spec.until", "can only be set with UpgradeNow"),
	Entry("an end that is a date", "RolloutAction", `{verb: UpgradeNow, until: "2026-12-01"}`, "spec.until", "must be an RFC 3339 time"),
	Entry("a Retry that bypasses a Freeze", "RolloutAction", `bypass: [Freeze]`, "spec.bypass", "can only be set with UpgradeNow"),
	Entry("a Retry with a soak", "RolloutAction", `soak: 1m`, "spec.soak", "is required with Expedite, for example 30m, and cannot be set with other verbs"),
	Entry("an Expedite that bypasses a Freeze", "RolloutAction", `{verb: Expedite, clusters: null, bypass: [Freeze], `+expediteFields+`}`, "spec.bypass",
		"can only be [Calendar] with Expedite"),
	Entry("an empty bypass", "RolloutAction", `{verb: UpgradeNow, bypass: []}`, "spec.bypass",
		"must not be empty, for example [Calendar]; omit it to bypass nothing"),
	Entry("a bypass of the quorum", "RolloutAction", `{verb: UpgradeNow, bypass: [Quorum]}`, "spec.bypass[0]",
		`supported values: "Calendar", "Freeze", "Deferral", "Checks", "Health"`),
	Entry("an action without a reason", "RolloutAction", `reason: null`, "spec.reason", "is required, for example disk replaced"),
	Entry("an action with a reason of blanks", "RolloutAction", `reason: "  "`, "spec.reason", "must not be empty, for example disk replaced"),
	Entry("an action without an author", "RolloutAction", `by: null`, "spec.by",
		"is required: your own user name, as kubectl auth whoami prints it"),
	Entry("an action with an empty reference", "RolloutAction", `reference: ""`, "spec.reference",
		"must not be empty, for example INC4711; or omit it"),
)

var _ = DescribeTable("a Freeze, Approval or RolloutAction is accepted", func(ctx SpecContext, kind, change string) {
	Expect(dryRunCreate(ctx, strict, object(kind, minimal(kind), change))).To(Succeed())
},
	Entry("the minimal Freeze", "Freeze", ``),
	Entry("a Freeze of policies", "Freeze", `scope: {all: null, policies: [k8s-1-33, k8s-1-34]}`),
	Entry("a Freeze of clusters", "Freeze", `scope: {all: null, clusters: [mgmt-a/shop/eu-1]}`),
	Entry("a Freeze of a label's clusters", "Freeze", `scope: {all: null, selector: {matchLabels: {tier: prod}}}`),
	Entry("a Freeze of management clusters", "Freeze", `scope: {all: null, managementClusters: [mgmt-a]}`),
	Entry("a Freeze with the explicit effect NoNewMachines", "Freeze", `effect: NoNewMachines`),
	Entry("a Freeze with an end alone", "Freeze", `until: "2027-01-07T06:00:00Z"`),
	Entry("a Freeze in local time", "Freeze", `{from: "2026-12-18T17:00:00+01:00", until: "2026-12-18T17:00:01.5+01:00"}`),
	Entry("the minimal Approval", "Approval", ``),
	Entry("a rejection", "Approval", `decision: Rejected`),
	Entry("an Approval of the canaries that expires", "Approval", `{wave: canaries, expiresAt: "2026-12-12T00:00:00Z"}`),
	Entry("the minimal Retry", "RolloutAction", ``),
	Entry("a Skip", "RolloutAction", `verb: Skip`),
	Entry("a Resume", "RolloutAction", `{verb: Resume, clusters: null}`),
	Entry("a Cancel", "RolloutAction", `{verb: Cancel, clusters: null}`),
	Entry("a Promote", "RolloutAction", `{verb: Promote, clusters: null}`),
	Entry("a Restart", "RolloutAction", `{verb: Restart, clusters: null}`),
	Entry("a Rollback", "RolloutAction", `verb: Rollback`),
	Entry("the minimal UpgradeNow", "RolloutAction", `verb: UpgradeNow`),
	Entry("a bypass of health", "RolloutAction", `{verb: UpgradeNow, bypass: [Health]}`),
)

var _ = Describe("fields are immutable", func() {
	patched := func(ctx SpecContext, kind, change string) error {
		o := object(kind, completeSpecs()[kind][0], ``)
		o.SetName("unchanging")
		create(ctx, o)
		return strict.Patch(ctx, o.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(`{"spec":`+change+`}`)))
	}

	DescribeTable("in a Freeze", func(ctx SpecContext, change string) {
		err := patched(ctx, "Freeze", change)
		Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
		Expect(err).To(MatchError(ContainSubstring(
			"only from, until, reason and liftedBy of a Freeze can be changed; for anything else create another Freeze and delete this one")))
	},
		Entry("its scope", `{"scope":{"selector":{"matchLabels":{"tier":"test"}}}}`),
		Entry("its scope, to another kind of scope", `{"scope":{"selector":null,"policies":["k8s-1-33"]}}`),
		Entry("its effect", `{"effect":"NoNewMachines"}`),
		Entry("its effect, omitted", `{"effect":null}`),
		Entry("its author", `{"by":"jane@example.com"}`),
		Entry("its reference", `{"reference":"CHG0043"}`),
		Entry("its reference, omitted", `{"reference":null}`),
	)

	DescribeTable("except for a Freeze's", func(ctx SpecContext, change string) {
		Expect(patched(ctx, "Freeze", change)).To(Succeed())
	},
		Entry("start", `{"from":"2026-12-19T16:00:00Z"}`),
		Entry("start, omitted", `{"from":null}`),
		Entry("end", `{"until":"2027-01-08T06:00:00Z"}`),
		Entry("end, omitted", `{"until":null}`),
		Entry("reason", `{"reason":"Christmas holidays, longer"}`),
	)

	DescribeTable("in an Approval", func(ctx SpecContext, change string) {
		err := patched(ctx, "Approval", change)
		Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
		Expect(err).To(MatchError(ContainSubstring("an Approval cannot be changed; create another one")))
	},
		Entry("its rollout", `{"rollout":"other"}`),
		Entry("its wave", `{"wave":"rest"}`),
		Entry("its digest", `{"planDigest":"other"}`),
		Entry("its decision", `{"decision":"Rejected"}`),
		Entry("its expiry", `{"expiresAt":"2027-12-12T00:00:00Z"}`),
		Entry("its expiry, omitted", `{"expiresAt":null}`),
		Entry("its author", `{"by":"jane@example.com"}`),
		Entry("its reason", `{"reason":"another"}`),
		Entry("its reference, omitted", `{"reference":null}`),
	)

	DescribeTable("in a RolloutAction", func(ctx SpecContext, change string) {
		err := patched(ctx, "RolloutAction", change)
		Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
		Expect(err).To(MatchError(ContainSubstring("a RolloutAction cannot be changed, since it is applied once; create another one")))
	},
		Entry("its rollout", `{"rollout":"other"}`),
		Entry("its verb", `{"verb":"Skip","until":null,"bypass":null}`),
		Entry("its clusters", `{"clusters":["mgmt-a/shop/eu-2"]}`),
		Entry("its end", `{"until":"2026-12-01T07:00:00Z"}`),
		Entry("its end, omitted", `{"until":null}`),
		Entry("its bypass", `{"bypass":["Freeze"]}`),
		Entry("its author", `{"by":"jane@example.com"}`),
		Entry("its reason", `{"reason":"another"}`),
		Entry("its reference, omitted", `{"reference":null}`),
	)
})

// as returns a client that impersonates a user.
func as(user string) client.WithWatch {
	GinkgoHelper()
	impersonating := rest.CopyConfig(config)
	impersonating.Impersonate = rest.ImpersonationConfig{UserName: user}
	c, err := client.NewWithWatch(impersonating, client.Options{Scheme: hub.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	return c
}

var _ = Describe("the author", Ordered, func() {
	// Jane and John may act; the Git controller may also act for others.
	BeforeAll(func(ctx SpecContext) {
		rules := map[string][]string{"acts-act": {"create", "patch", "retry"}, "acts-attest": {"create", "attest", "retry"}}
		for name, verbs := range rules {
			create(ctx, &rbacv1.ClusterRole{
				Name: name,
				Rules: []rbacv1.PolicyRule{{
					APIGroups: []string{fleetv1.GroupVersion.Group}, Resources: []string{"approvals", "freezes", "rolloutactions"},
					Verbs: verbs,
				}},
			})
		}
		for user, role := range map[string]string{
			"jane@example.com": "acts-act", "john@example.com": "acts-act", "git": "acts-attest",
		} {
			create(ctx, &rbacv1.ClusterRoleBinding{
				GenerateName: "acts-",
				RoleRef:      rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role},
				Subjects:     []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: user}},
			})
			freeze := object("Freeze", minimalFreeze, `by: `+user)
			Eventually(func() error { return dryRunCreate(ctx, as(user), freeze.DeepCopy()) }).Should(Succeed(), user)
		}
	})

	for kind, resource := range map[string]string{"Freeze": "freezes", "Approval": "approvals", "RolloutAction": "rolloutactions"} {
		It("is the caller, in a "+kind, func(ctx SpecContext) {
			Expect(dryRunCreate(ctx, as("jane@example.com"), object(kind, minimal(kind), `by: jane@example.com`))).To(Succeed())
			Expect(dryRunCreate(ctx, as("john@example.com"), object(kind, minimal(kind), `by: john@example.com`))).To(Succeed())
		})

		It("cannot be another user, in a "+kind, func(ctx SpecContext) {
			err := dryRunCreate(ctx, as("john@example.com"), object(kind, minimal(kind), `by: jane@example.com`))
			Expect(apierrors.IsForbidden(err)).To(BeTrue(), "%v", err)
			Expect(err).To(MatchError(ContainSubstring(`spec.by: "jane@example.com" is not the caller; write "john@example.com" ` +
				`(users with the verb attest on ` + resource + ` may name another user, with a spec.reference)`)))
		})

		It("cannot be another user with only a reference, in a "+kind, func(ctx SpecContext) {
			err := dryRunCreate(ctx, as("john@example.com"), object(kind, minimal(kind), `{by: jane@example.com, reference: CHG0042}`))
			Expect(apierrors.IsForbidden(err)).To(BeTrue(), "%v", err)
			Expect(err).To(MatchError(ContainSubstring(`spec.by: "jane@example.com" is not the caller`)))
		})

		It("can be attested by a Git controller with a reference, in a "+kind, func(ctx SpecContext) {
			Expect(dryRunCreate(ctx, as("git"), object(kind, minimal(kind), `{by: jane@example.com, reference: 9e0f2c1}`))).To(Succeed())
			err := dryRunCreate(ctx, as("git"), object(kind, minimal(kind), `by: jane@example.com`))
			Expect(apierrors.IsForbidden(err)).To(BeTrue(), "%v", err)
			Expect(err).To(MatchError(ContainSubstring(`spec.reference: is required when spec.by is not the caller: a reference to the ` +
				`action of "jane@example.com", for example a commit`)))
		})
	}

	It("stays the author of a Freeze that another user extends", func(ctx SpecContext) {
		freeze := object("Freeze", minimalFreeze, `{by: jane@example.com, until: "2027-01-02T06:00:00Z"}`)
		freeze.SetName("of-jane")
		Expect(as("jane@example.com").Create(ctx, freeze)).To(Succeed())
		DeferCleanup(func(ctx SpecContext) error { return client.IgnoreNotFound(hub.Delete(ctx, freeze)) })
		patch := func(text string) error {
			return as("john@example.com").Patch(ctx, freeze.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(text)))
		}
		Expect(patch(`{"spec":{"until":"2027-01-07T06:00:00Z"}}`)).To(Succeed())
		Expect(patch(`{"spec":{"by":"john@example.com"}}`)).To(MatchError(ContainSubstring("only from, until, reason and liftedBy of a Freeze can be changed")))
	})
})

// Every stored value must be decodable, because one object that Go cannot decode would hide all others of its kind.
var _ = DescribeTable("an accepted timestamp can be decoded", func(ctx SpecContext, instant string) {
	freeze := object("Freeze", minimalFreeze, `from: "`+instant+`"`)
	freeze.SetName("read")
	create(ctx, freeze)
	var read fleetv1.Freeze
	Expect(hub.Get(ctx, client.ObjectKeyFromObject(freeze), &read)).To(Succeed())
	Expect(read.Spec.From.IsZero()).To(BeFalse())
},
	Entry(nil, "2026-12-18T16:00:00Z"),
	Entry(nil, "2026-12-18T16:00:00.123456789+01:00"),
	Entry(nil, "2028-02-29T23:59:59-23:59"),
	Entry(nil, "2000-02-29T00:00:00Z"),
	Entry(nil, "2199-12-31T23:59:59Z"),
)

// expediteFields is what an Expedite needs in place of a rollout.
const expediteFields = `rollout: null, policy: production, releases: [v1.36.5], soak: 30m, until: "2026-12-01T06:00:00Z"`
