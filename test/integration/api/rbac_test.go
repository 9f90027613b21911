// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/discovery"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

// These specs check the shipped roles with the API server's own authorizer.
var _ = Describe("the shipped roles", Ordered, func() {
	BeforeAll(func(ctx SpecContext) {
		for role, user := range map[string]string{
			"windlass-viewer": "vera", "windlass-editor": "edith", "windlass-emergency": "erika", "windlass-hub": "hub",
			"windlass-registrar":   "reggie",
			"windlass-member-read": "reader", "windlass-member-upgrade": "upgrader", "windlass-member-k8sd": "asker",
		} {
			create(ctx, &rbacv1.ClusterRoleBinding{
				Name:     "test-" + user,
				RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role},
				Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: user}},
			})
		}
		for _, file := range []string{
			"chart/templates/roles/role.yaml", "chart/templates/roles/viewer.yaml", "chart/templates/roles/editor.yaml",
			"chart/templates/roles/emergency.yaml", "chart/templates/roles/registrar.yaml", "member/roles.yaml",
		} {
			apply(ctx, "../../../config/"+file)
		}
	})

	DescribeTable("allow", func(ctx SpecContext, user string, what accessRequest) {
		Eventually(may).WithArguments(ctx, user, what).Should(BeTrue())
	},
		Entry("a viewer to read", "vera", accessRequest{"get", "fleet.windlass.dev", "clusterupgrades", ""}),
		Entry("an editor to write policies", "edith", accessRequest{"create", "fleet.windlass.dev", "rolloutpolicies", ""}),
		Entry("an editor to read management clusters", "edith", accessRequest{"watch", "fleet.windlass.dev", "managementclusters", ""}),
		Entry("a registrar to register management clusters", "reggie", accessRequest{"create", "fleet.windlass.dev", "managementclusters", ""}),
		Entry("a registrar to store a credential", "reggie", accessRequest{"create", "", "secrets", ""}),
		Entry("a registrar to change management clusters", "reggie", accessRequest{"patch", "fleet.windlass.dev", "managementclusters", ""}),
		Entry("a viewer to read repositories", "vera", accessRequest{"watch", "fleet.windlass.dev", "clusterrepositories", ""}),
		Entry("an editor to read repositories", "edith", accessRequest{"watch", "fleet.windlass.dev", "clusterrepositories", ""}),
		Entry("the hub to read repositories", "hub", accessRequest{"watch", "fleet.windlass.dev", "clusterrepositories", ""}),
		Entry("a viewer to read calendars", "vera", accessRequest{"list", "fleet.windlass.dev", "maintenancecalendars", ""}),
		Entry("a viewer to read freezes", "vera", accessRequest{"watch", "fleet.windlass.dev", "freezes", ""}),
		Entry("a viewer to read approvals", "vera", accessRequest{"get", "fleet.windlass.dev", "approvals", ""}),
		Entry("an editor to write calendars", "edith", accessRequest{"update", "fleet.windlass.dev", "maintenancecalendars", ""}),
		Entry("an editor to read a catalog", "edith", accessRequest{"get", "fleet.windlass.dev", "versioncatalogs", ""}),
		Entry("an editor to add and block releases", "edith", accessRequest{"patch", "fleet.windlass.dev", "versioncatalogs", ""}),
		Entry("an editor to freeze", "edith", accessRequest{"create", "fleet.windlass.dev", "freezes", ""}),
		Entry("an editor to remove their own freeze", "edith", accessRequest{"delete", "fleet.windlass.dev", "freezes", ""}),
		Entry("the emergency role to lift a freeze", "erika", accessRequest{"lift", "fleet.windlass.dev", "freezes", ""}),
		Entry("an editor to approve", "edith", accessRequest{"create", "fleet.windlass.dev", "approvals", ""}),
		Entry("an editor to withdraw an approval", "edith", accessRequest{"delete", "fleet.windlass.dev", "approvals", ""}),
		Entry("a viewer to read actions", "vera", accessRequest{"list", "fleet.windlass.dev", "rolloutactions", ""}),
		Entry("an editor to act", "edith", accessRequest{"create", "fleet.windlass.dev", "rolloutactions", ""}),
		Entry("an editor to read an action's result", "edith", accessRequest{"watch", "fleet.windlass.dev", "rolloutactions", ""}),
		Entry("the emergency role to read an action's result", "erika", accessRequest{"watch", "fleet.windlass.dev", "rolloutactions", ""}),
		Entry("an editor to cancel a rollout", "edith", accessRequest{"cancel", "fleet.windlass.dev", "rolloutactions", ""}),
		Entry("a viewer to read records", "vera", accessRequest{"get", "fleet.windlass.dev", "rolloutrecords", ""}),
		Entry("the hub to write records", "hub", accessRequest{"create", "fleet.windlass.dev", "rolloutrecords", ""}),
		Entry("the hub to delete old records", "hub", accessRequest{"delete", "fleet.windlass.dev", "rolloutrecords", ""}),
		Entry("the hub to create rollouts", "hub", accessRequest{"create", "fleet.windlass.dev", "rollouts", ""}),
		Entry("the hub to write their status", "hub", accessRequest{"patch", "fleet.windlass.dev", "rollouts", "status"}),
		Entry("a management cluster's reader to watch machines", "reader", accessRequest{"watch", "cluster.x-k8s.io", "machines", ""}),
		Entry("a management cluster's upgrader to annotate machines", "upgrader", accessRequest{"patch", "cluster.x-k8s.io", "machines", ""}),
		Entry("a hub that calls k8sd directly to keep its lock", "asker", accessRequest{"create", "", "configmaps", ""}),
	)

	It("let the hub change only the finalizers of a repository", func(ctx SpecContext) {
		const account = "system:serviceaccount:windlass-system:windlass-hub"
		create(ctx, &rbacv1.ClusterRoleBinding{
			Name:     "test-hub-account",
			RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "windlass-hub"},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: account}},
		})
		repo := object("ClusterRepository", minimalRepository, "")
		create(ctx, repo)
		patch := func(text string) error {
			return as(account).Patch(ctx, repo.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(text)), client.DryRunAll)
		}
		Eventually(patch).WithArguments(`{"metadata":{"finalizers":["` + fleetv1.RolloutFinalizer + `"]}}`).Should(Succeed())
		for _, change := range []string{`{"spec":{"branch":"other"}}`, `{"metadata":{"labels":{"a":"b"}}}`} {
			Eventually(patch).WithArguments(change).Should(MatchError(ContainSubstring("may change only the finalizers")))
		}
	})

	DescribeTable("refuse", func(ctx SpecContext, user string, what accessRequest) {
		Consistently(may).WithArguments(ctx, user, what).WithTimeout(0).Should(BeFalse())
	},
		Entry("a viewer to write", "vera", accessRequest{"patch", "fleet.windlass.dev", "rolloutpolicies", ""}),
		Entry("an editor to lower the minApprovals of a management cluster", "edith", accessRequest{"patch", "fleet.windlass.dev", "managementclusters", ""}),
		Entry("an editor to register a management cluster", "edith", accessRequest{"create", "fleet.windlass.dev", "managementclusters", ""}),
		Entry("an editor to remove a management cluster", "edith", accessRequest{"delete", "fleet.windlass.dev", "managementclusters", ""}),
		Entry("a registrar to write policies", "reggie", accessRequest{"create", "fleet.windlass.dev", "rolloutpolicies", ""}),
		Entry("a viewer to freeze", "vera", accessRequest{"create", "fleet.windlass.dev", "freezes", ""}),
		Entry("a viewer to approve", "vera", accessRequest{"create", "fleet.windlass.dev", "approvals", ""}),
		Entry("an editor to change an approval", "edith", accessRequest{"patch", "fleet.windlass.dev", "approvals", ""}),
		Entry("an editor to approve for others", "edith", accessRequest{"attest", "fleet.windlass.dev", "approvals", ""}),
		Entry("an editor to lift the freeze of others", "edith", accessRequest{"lift", "fleet.windlass.dev", "freezes", ""}),
		Entry("an editor to name others in policies", "edith", accessRequest{"attest", "fleet.windlass.dev", "rolloutpolicies", ""}),
		Entry("an editor to freeze for others", "edith", accessRequest{"attest", "fleet.windlass.dev", "freezes", ""}),
		Entry("a viewer to act", "vera", accessRequest{"create", "fleet.windlass.dev", "rolloutactions", ""}),
		Entry("an editor to change an action", "edith", accessRequest{"patch", "fleet.windlass.dev", "rolloutactions", ""}),
		Entry("an editor to act for others", "edith", accessRequest{"attest", "fleet.windlass.dev", "rolloutactions", ""}),
		Entry("the hub to create a repository", "hub", accessRequest{"create", "fleet.windlass.dev", "clusterrepositories", ""}),
		Entry("the hub to freeze", "hub", accessRequest{"create", "fleet.windlass.dev", "freezes", ""}),
		Entry("the hub to approve", "hub", accessRequest{"create", "fleet.windlass.dev", "approvals", ""}),
		Entry("an editor to delete a rollout", "edith", accessRequest{"delete", "fleet.windlass.dev", "rollouts", ""}),
		Entry("an editor to write a record", "edith", accessRequest{"create", "fleet.windlass.dev", "rolloutrecords", ""}),
		Entry("an editor to delete a record", "edith", accessRequest{"delete", "fleet.windlass.dev", "rolloutrecords", ""}),
		Entry("the hub to change a record", "hub", accessRequest{"patch", "fleet.windlass.dev", "rolloutrecords", ""}),
		Entry("an editor to create a rollout", "edith", accessRequest{"create", "fleet.windlass.dev", "rollouts", ""}),
		Entry("an editor to edit a rollout", "edith", accessRequest{"patch", "fleet.windlass.dev", "rollouts", ""}),
		Entry("an editor to write a status", "edith", accessRequest{"patch", "fleet.windlass.dev", "rollouts", "status"}),
		Entry("an editor to drive a cluster", "edith", accessRequest{"patch", "fleet.windlass.dev", "clusterupgrades", ""}),
		Entry("an editor to invent a cluster", "edith", accessRequest{"create", "fleet.windlass.dev", "workloadclusters", ""}),
		Entry("a registrar to read Secrets", "reggie", accessRequest{"get", "", "secrets", ""}),
		Entry("a registrar to see Secrets by patching them", "reggie", accessRequest{"patch", "", "secrets", ""}),
		Entry("an editor to read Secrets", "edith", accessRequest{"get", "", "secrets", ""}),
		Entry("the hub to write a policy", "hub", accessRequest{"patch", "fleet.windlass.dev", "rolloutpolicies", ""}),
		Entry("the hub to read Secrets without a binding", "hub", accessRequest{"get", "", "secrets", ""}),
		Entry("a management cluster's reader to write", "reader", accessRequest{"patch", "cluster.x-k8s.io", "machines", ""}),
		Entry("a management cluster's upgrader to delete machines", "upgrader", accessRequest{"delete", "cluster.x-k8s.io", "machines", ""}),
		Entry("a management cluster's upgrader to read Secrets", "upgrader", accessRequest{"get", "", "secrets", ""}),
	)

	DescribeTable("allow no other writes than", func(ctx SpecContext, user string, writable ...string) {
		served, err := discovery.NewDiscoveryClientForConfigOrDie(config).ServerResourcesForGroupVersion(fleetv1.GroupVersion.String())
		Expect(err).NotTo(HaveOccurred())
		Eventually(func(g Gomega) (found []string) {
			for _, r := range served.APIResources {
				resource, subresource, _ := strings.Cut(r.Name, "/")
				if slices.ContainsFunc([]string{"create", "update", "patch", "delete", "deletecollection"}, func(verb string) bool {
					allowed, err := may(ctx, user, accessRequest{verb, fleetv1.GroupVersion.Group, resource, subresource})
					g.Expect(err).NotTo(HaveOccurred())
					return allowed
				}) {
					found = append(found, r.Name)
				}
			}
			return found
		}).Should(ConsistOf(writable))
		for _, verb := range []string{"get", "list", "watch", "update", "patch"} {
			Expect(may(ctx, user, accessRequest{verb, "", "secrets", ""})).To(BeFalse(), "%s secrets", verb)
		}
	},
		Entry("none by a viewer", "vera"),
		Entry("those of an editor", "edith",
			"rolloutpolicies", "maintenancecalendars", "freezes", "checks", "versioncatalogs", "approvals", "checkruns", "rolloutactions"),
		Entry("those of the emergency role", "erika", "rolloutactions", "freezes"),
		Entry("those of a registrar", "reggie", "managementclusters", "clusterrepositories"),
	)

	Describe("for CheckRuns", checkRunSpecs)

	DescribeTable("give the verbs of a RolloutAction", func(ctx SpecContext, user, verb, denied string) {
		Eventually(may).WithArguments(ctx, user, accessRequest{"create", "fleet.windlass.dev", "rolloutactions", ""}).Should(BeTrue())
		change := `{by: ` + user + `, verb: ` + verb
		if !act.AboutClusters(fleetv1.Verb(verb)) {
			change += `, clusters: null`
		}
		if verb == "Expedite" {
			change += ", " + expediteFields
		}
		err := dryRunCreate(ctx, as(user), object("RolloutAction", minimalAction, change+`}`))
		if denied == "" {
			Expect(err).NotTo(HaveOccurred())
			return
		}
		Expect(apierrors.IsForbidden(err)).To(BeTrue(), "%v", err)
		Expect(err).To(MatchError(ContainSubstring("spec.verb: you need the verb " + denied)))
	},
		Entry(nil, "edith", "Retry", ""),
		Entry(nil, "edith", "Skip", ""),
		Entry(nil, "edith", "Resume", ""),
		Entry(nil, "edith", "Cancel", ""),
		Entry(nil, "edith", "Promote", ""),
		Entry(nil, "edith", "Restart", ""),
		Entry(nil, "edith", "Rollback", ""),
		Entry(nil, "erika", "Rollback",
			"rollback on rolloutactions in namespace "+env.HubNamespace+", as in the ClusterRole windlass-editor"),
		Entry(nil, "edith", "UpgradeNow",
			"upgradenow on rolloutactions in namespace "+env.HubNamespace+", as in the ClusterRole windlass-emergency"),
		Entry(nil, "erika", "UpgradeNow", ""),
		Entry(nil, "edith", "Expedite",
			"expedite on rolloutactions in namespace "+env.HubNamespace+", as in the ClusterRole windlass-emergency"),
		Entry(nil, "erika", "Expedite", ""),
		Entry(nil, "erika", "Retry",
			"retry on rolloutactions in namespace "+env.HubNamespace+", as in the ClusterRole windlass-editor"),
	)
})

type accessRequest struct{ verb, group, resource, subresource string }

// may reports whether a user is authorized for a request in the hub's namespace.
func may(ctx context.Context, user string, what accessRequest) (bool, error) {
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User: user,
		ResourceAttributes: &authorizationv1.ResourceAttributes{
			Namespace: env.HubNamespace, Verb: what.verb, Group: what.group, Resource: what.resource, Subresource: what.subresource,
		},
	}}
	err := hub.Create(ctx, review)
	return review.Status.Allowed, err
}

// apply creates the objects of a file.
func apply(ctx context.Context, file string) {
	data, err := os.ReadFile(file)
	ExpectWithOffset(1, err).NotTo(HaveOccurred())
	documents := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(data), 4096)
	for {
		o := &unstructured.Unstructured{}
		err := documents.Decode(&o.Object)
		if errors.Is(err, io.EOF) {
			return
		}
		ExpectWithOffset(1, err).NotTo(HaveOccurred(), file)
		if len(o.Object) > 0 {
			create(ctx, o)
		}
	}
}
