// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

const (
	// listedVersions also has empty fields, which the CLI omits when it writes the list.
	listedVersions = `[
  {version: v1.35.1, blocked: true, values: [{name: image, value: a}]},
  {version: v1.35.2, blockedValues: [image=b], values: [{name: image, value: b, clusters: {matchLabels: {region: eu}}}, {name: image, value: c}]},
  {version: v1.35.3, accepted: true, blocked: false},
  {version: v1.35.4, values: [{name: image, value: d, clusters: {matchLabels: {}}},
    {name: image, value: e, clusters: {matchExpressions: [{key: region, operator: In, values: [eu]}]}},
    {name: class, value: f, clusters: {matchExpressions: [{key: gpu, operator: Exists, values: []}]}}]}]`
	liftBlock = `{op: remove, path: /spec/versions/0/blocked}`
)

var _ = Describe("the account of an image pipeline", Ordered, ContinueOnFailure, func() {
	var d *pipelineDraft
	BeforeAll(func(ctx SpecContext) {
		d = newPipelineDraft(ctx)
		createAccount(ctx)
		for user, verbs := range map[string][]string{
			"earlier-pipeline": {"get", "patch"}, "catalog-editor": {"get", "update", "patch", "add-values"}, "catalog-admin": {"*"},
		} {
			name := metav1.ObjectMeta{Namespace: env.HubNamespace, Name: user}
			create(ctx, &rbacv1.Role{ObjectMeta: name, Rules: []rbacv1.PolicyRule{{
				APIGroups: []string{fleetv1.GroupVersion.Group}, Resources: []string{"versioncatalogs"}, Verbs: verbs,
			}}})
			create(ctx, &rbacv1.RoleBinding{
				ObjectMeta: name, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: user},
				Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: user}},
			})
		}
	})
	BeforeEach(func(ctx SpecContext) {
		d.applyCatalog(ctx)
		Eventually(tryCatalogPatch).WithArguments(ctx, pipelineUser, "").Should(Succeed()) // until the authorizer has seen the Role
	})
	publish := func(ctx context.Context, arguments string) string {
		GinkgoHelper()
		out, err := d.windlass(ctx, "catalog add "+arguments+" --as="+pipelineUser)
		Expect(err).NotTo(HaveOccurred(), out)
		return out
	}

	It("runs the command of the guide, also for some clusters and for a new image", func(ctx SpecContext) {
		guide := strings.ReplaceAll(readPage("docs/platforms/node-images.md"), "\\\n    ", "")
		arguments := submatches(guide, `(?m)^\$ windlass catalog add (images (\S+) .*--value image=(\S+).*)$`)
		version, image := arguments[2], arguments[3]
		Expect(publish(ctx, arguments[1])).To(And(ContainSubstring("updated"), ContainSubstring("The clusters were not counted"), Not(ContainSubstring("Warning"))))
		Expect(publish(ctx, arguments[1])).To(ContainSubstring("unchanged"))
		publish(ctx, arguments[1]+"-eu -l region=eu")
		publish(ctx, arguments[1]+"-2")
		d.applyCatalog(ctx)
		Expect(published(ctx)).To(Equal([]string{version + " " + image + "-eu " + image + "-2"}))
	})

	It("publishes beside blocks and empty fields, and moves an entry that another one hides", func(ctx SpecContext) {
		listVersions(ctx, listedVersions)
		Expect(publish(ctx, "images v1.35.1 --value image=g")).To(ContainSubstring("blocked: true (unchanged)"))
		listVersions(ctx, listedVersions)
		publish(ctx, "images v1.35.4 --value image=h -l region=eu")
		Expect(published(ctx)).To(Equal([]string{"v1.35.1 a", "v1.35.2 b c", "v1.35.3", "v1.35.4 h d f"}))
	})

	It("publishes one release after another with the kubectl command of the guide", func(ctx SpecContext) {
		drafted := storedCatalog(ctx).Spec
		publish(ctx, "images v1.36.3 --value image=a")
		for _, release := range [][2]string{{"v1.36.4", "b"}, {"v1.36.5", "101"}, {"v1.36.3", "c"}} {
			Expect(publishWithKubectl(ctx, pipelineUser, release[0], release[1])).To(Succeed())
		}
		out, err := d.windlass(ctx, "catalog block images v1.36.4")
		Expect(err).NotTo(HaveOccurred(), out)
		Expect(publishWithKubectl(ctx, pipelineUser, "v1.36.4", "d")).To(Succeed())
		c := storedCatalog(ctx)
		Expect(c.Blocks("v1.36.4")).To(BeTrue())
		c.Spec.Versions = nil
		Expect(c.Spec).To(Equal(drafted))

		d.applyCatalog(ctx)
		publish(ctx, "images v1.36.5 --value image=e -l region=eu")
		Expect(publishWithKubectl(ctx, pipelineUser, "v1.36.5", "f")).To(MatchError(ContainSubstring("cannot remove a value of v1.36.5")))
		Expect(published(ctx)).To(ConsistOf("v1.36.3 c", "v1.36.4 d", "v1.36.5 e 101"))
	})

	It("is not needed to keep that command from removing anything", func(ctx SpecContext) {
		const admin = "catalog-admin"
		Eventually(tryCatalogPatch).WithArguments(ctx, admin, "").Should(Succeed())
		setting := client.RawPatch(types.MergePatchType, asJSON("spec: {source: Kubernetes}"))
		Expect(strict.Patch(ctx, imagesCatalog(), setting, client.FieldOwner(clientSideManager))).To(Succeed())
		Expect(publishWithKubectl(ctx, admin, "v1.36.4", "a")).To(Succeed())
		Expect(storedCatalog(ctx).Spec.Source).To(Equal(fleetv1.SourceKubernetes))

		publish(ctx, "images v1.36.4 --value image=b -l region=eu")
		Expect(publishWithKubectl(ctx, admin, "v1.36.4", "c")).To(MatchError(ContainSubstring("cannot remove a value of v1.36.4")))
		Expect(published(ctx)).To(ConsistOf("v1.36.4 b a"))
	})

	DescribeTable("cannot", func(ctx SpecContext, operations, refusal string) {
		listVersions(ctx, listedVersions)
		err := tryCatalogPatch(ctx, pipelineUser, operations)
		Expect(apierrors.IsForbidden(err)).To(BeTrue(), "%v", err)
		Expect(err).To(MatchError(ContainSubstring(refusal)))
		Eventually(tryCatalogPatch).WithArguments(ctx, "earlier-pipeline", operations).Should(Succeed())
	},
		Entry("lift a block", liftBlock, "cannot change blocked of v1.35.1"),
		Entry("set a block to false", `{op: add, path: /spec/versions/0/blocked, value: false}`, "cannot change blocked of v1.35.1"),
		Entry("block", `{op: add, path: /spec/versions/2/blocked, value: true}`, "cannot change blocked of v1.35.3"),
		Entry("lift the block of a value", `{op: remove, path: /spec/versions/1/blockedValues/0}`, "cannot change blockedValues of v1.35.2"),
		Entry("block a value", `{op: add, path: /spec/versions/3/blockedValues, value: [image=d]}`, "cannot change blockedValues of v1.35.4"),
		Entry("revoke an acceptance", `{op: remove, path: /spec/versions/2/accepted}`, "cannot change accepted of v1.35.3"),
		Entry("add an accepted version", `{op: add, path: /spec/versions/-, value: {version: v1.35.5, accepted: true, values: [{name: image, value: a}]}}`,
			"cannot change accepted of v1.35.5"),
		Entry("add a version without values", `{op: add, path: /spec/versions/-, value: {version: v1.35.5}}`, "can add v1.35.5 only with values"),
		Entry("remove a version", `{op: remove, path: /spec/versions/0}`, "cannot remove v1.35.1"),
		Entry("rename a version", `{op: add, path: /spec/versions/3/version, value: v1.35.5}`, "cannot remove v1.35.4"),
		Entry("remove all versions", `{op: remove, path: /spec/versions}`, "cannot remove v1.35.1"),
		Entry("remove a value", `{op: remove, path: /spec/versions/1/values/0}`, "cannot remove a value of v1.35.2"),
		Entry("remove all values", `{op: remove, path: /spec/versions/1/values}`, "cannot remove a value of v1.35.2"),
		Entry("change a selector", `{op: add, path: /spec/versions/1/values/0/clusters/matchLabels/region, value: us}`, "cannot remove a value of v1.35.2"),
		Entry("change the source", `{op: add, path: /spec/source, value: K3s}`, "spec.source: "),
		Entry("remove the source", `{op: remove, path: /spec/source}`, "spec.source: "),
		Entry("add a mirror", `{op: add, path: /spec/url, value: "https://mirror.example.com"}`, "spec.url: "),
		Entry("shorten keepValuesFor", `{op: add, path: /spec/keepValuesFor, value: 1h}`, "spec.keepValuesFor: "),
		Entry("add a label", `{op: add, path: /metadata/labels, value: {a: b}}`, "metadata.labels: "),
		Entry("remove an annotation", `{op: remove, path: /metadata/annotations}`, "metadata.annotations: "),
		Entry("add an owner", `{op: add, path: /metadata/ownerReferences, value: [{apiVersion: v1, kind: ConfigMap, name: a, uid: b}]}`,
			"metadata.ownerReferences: "),
	)

	It("does not restrict a user who may also update the catalog", func(ctx SpecContext) {
		listVersions(ctx, listedVersions)
		for _, user := range []string{"catalog-editor", "catalog-admin"} {
			Eventually(tryCatalogPatch).WithArguments(ctx, user, liftBlock).Should(Succeed(), user)
		}
	})

	It("is told why it cannot block a release or use another catalog, and cannot delete its own", func(ctx SpecContext) {
		other := imagesCatalog()
		other.Name = "other"
		other.Spec.Source = fleetv1.SourceKubernetes
		create(ctx, other)
		for line, advice := range map[string]string{
			submatches(readPage("docs/platforms/node-images.md"), `windlass (catalog block .* --as=.*)`)[1]: "cannot change blocked of v1.0.0; that requires the ClusterRole windlass-editor\n",
			"catalog add other v1.36.3 --value image=a --as=" + pipelineUser:                                "or the Role of its pipeline\n",
		} {
			out, err := d.windlass(ctx, line)
			Expect(err).To(HaveOccurred(), line)
			Expect(out).To(HaveSuffix(advice))
		}
		Expect(as(pipelineUser).Delete(ctx, imagesCatalog(), client.DryRunAll)).To(Satisfy(apierrors.IsForbidden))
	})

	It("stays within the cost limits in a catalog with the most versions and values", func(ctx SpecContext) {
		var versions []string
		for patch := range 199 {
			count := 3
			if patch < 10 {
				count = 63
			}
			var values []string
			for region := range count {
				values = append(values, fmt.Sprintf("{name: image, value: a, clusters: {matchLabels: {region: r%d}}}", region))
			}
			// The CLI omits blocked: false, and so changes each version.
			versions = append(versions, fmt.Sprintf("{version: v1.34.%d, blocked: false, values: [%s]}", patch, strings.Join(values, ", ")))
		}
		listVersions(ctx, "["+strings.Join(versions, ", ")+"]")
		publish(ctx, "images v1.34.0 --value image=b -l region=eu")
		Expect(publishWithKubectl(ctx, pipelineUser, "v1.36.3", "b")).To(Succeed())
		Expect(storedCatalog(ctx).Spec.Versions).To(HaveLen(200))
		Expect(tryCatalogPatch(ctx, pipelineUser, `{op: remove, path: /spec/versions/9/values/2}`)).To(MatchError(ContainSubstring("cannot remove a value")))
	})
})

// published returns each version of the catalog with its values.
func published(ctx context.Context) (all []string) {
	GinkgoHelper()
	for _, v := range storedCatalog(ctx).Spec.Versions {
		words := []string{v.Version}
		for _, value := range v.Values {
			words = append(words, value.Value)
		}
		all = append(all, strings.Join(words, " "))
	}
	return all
}
