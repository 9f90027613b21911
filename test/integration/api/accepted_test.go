// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Each entry changes the minimal object of its kind to another form that the hub understands.
var _ = DescribeTable("is accepted", func(ctx SpecContext, kind, change string) {
	Expect(dryRunCreate(ctx, strict, object(kind, minimal(kind), change))).To(Succeed())
},
	Entry("the minimal policy", "RolloutPolicy", ``),
	Entry("a channel with the version that must be reached", "RolloutPolicy", `target: {version: v1.33.9}`),
	Entry("a channel that is a track alone", "RolloutPolicy", `target: {channel: "1.33"}`),
	Entry("a channel with a branch", "RolloutPolicy", `target: {channel: 1.33-classic/stable/fix-1}`),
	Entry("a nameless track with a version", "RolloutPolicy", `target: {channel: latest/edge, version: v1.34.0-rc.1}`),
	Entry("a risk alone with a version", "RolloutPolicy", `target: {channel: stable, version: v1.34.1}`),
	Entry("a revision", "RolloutPolicy",
		`target: {channel: null, revision: "640", version: v1.33.9, architecture: amd64}`),
	Entry("a local path", "RolloutPolicy", `target: {channel: null, localPath: /var/snaps/k8s.snap, version: v1.33.9}`),
	Entry("machines that Cluster API replaces", "RolloutPolicy",
		`{target: {channel: null, clusterAPI: {clusterClass: quick-start-v2}, version: v1.34.2}, upgrade: {machine: {timeout: 1h}, workersWithin: 12h}}`),
	Entry("a limit for workers that are upgraded in place", "RolloutPolicy", `upgrade: {workersWithin: 24h}`),
	Entry("a version of RKE2", "RolloutPolicy", `target: {channel: null, version: v1.34.2+rke2r1, clusterAPI: {}}`),
	Entry("with machine templates for clusters without a ClusterClass", "RolloutPolicy", `target: {channel: null, version: v1.34.2, clusterAPI:
		{clusterClass: quick-start-v2, templates: {controlPlane: "${version}-ubuntu", workers: ubuntu-v1.34.2}}}`),
	Entry("a minor upgrade, and a moved target", "RolloutPolicy",
		`target: {minorUpgrade: Allow, onMoved: Continue}`),
	Entry("clusters of chosen management clusters", "RolloutPolicy",
		`clusters: {selector: null, managementClusterSelector: {matchLabels: {region: eu}}}`),
	Entry("clusters by both selectors", "RolloutPolicy",
		`clusters: {managementClusterSelector: {matchExpressions: [{key: region, operator: In, values: [eu]}]}}`),
	Entry("clusters by name", "RolloutPolicy", `clusters: {selector: null, names: [mgmt-a/shop/eu-1, mgmt-b/shop/eu.2]}`),
	Entry("all clusters", "RolloutPolicy", `clusters: {selector: null, all: true}`),
	Entry("an empty selector with all: true", "RolloutPolicy", `clusters: {selector: {matchLabels: null}, all: true}`),
	Entry("canaries by selector", "RolloutPolicy", `canaries: {names: null, selector: {matchLabels: {tier: canary}}}`),
	Entry("explicitly no canaries", "RolloutPolicy", `canaries: {names: null, none: true}`),
	Entry("every kind of wave", "RolloutPolicy", `
waves:
- {name: named, names: [mgmt-a/shop/eu-2], maxConcurrency: 1, maxFailures: 0}
- {name: chosen, selector: {matchLabels: {ring: early}}, maxConcurrency: 10%, maxFailures: 0%}
- {name: tenth, percent: 10, maxConcurrency: 100%, maxFailures: 100%}
- {name: all-but, percent: 90}
- {name: rest, rest: true, maxConcurrency: 25%, maxFailures: 2}`),
	Entry("an empty list of waves", "RolloutPolicy", `waves: []`),
	Entry("a check in the default wave", "RolloutPolicy", `checks: [{name: smoke, at: AfterCluster, waves: [canaries, rest]}]`),
	Entry("the same with an empty list of waves", "RolloutPolicy", `{waves: [], checks: [{name: smoke, at: AfterCluster, waves: [rest]}]}`),
	Entry("a policy without the default check", "RolloutPolicy", `checkWorkloads: false`),
	Entry("a policy without the other defaults", "RolloutPolicy", `{announce: false, upgrade: {noDrain: true, finishInWindow: false}}`),
	Entry("waves without a rest", "RolloutPolicy", `waves: [{name: half, percent: 50}]`),
	Entry("a paused policy", "RolloutPolicy", `paused: true`),
	Entry("one that upgrades clusters that are behind", "RolloutPolicy", `catchUp: {behind: Upgrade}`),
	Entry("the deprecated fields of a policy", "RolloutPolicy", `catchUp: {lateJoiners: Include, drift: Report}`),
	Entry("a policy that keeps its newest rollout alone", "RolloutPolicy", `historyLimit: 0`),
	Entry("the budget that counts observed failures", "RolloutPolicy", `failureBudget: Observed`),
	Entry("every upgrade setting", "RolloutPolicy", `
upgrade:
  order: WorkersOnly
  maxConcurrentMachines: 4
  singleControlPlane: Allow
  managedTopology: Allow
  machine: {timeout: 1h30m, maxAttempts: 5, backoff: 90s}`),
	Entry("durations as Go writes them", "RolloutPolicy", `upgrade: {machine: {timeout: 1h0m1.5s, backoff: 0s}}`),

	Entry("the minimal management cluster", "ManagementCluster", ``),
	Entry("one that uses its installed providers", "ManagementCluster", `{engine: Hub, refresh: Provider}`),
	Entry("one whose nodes the hub calls directly", "ManagementCluster", `{engine: null, refresh: K8sd}`),
	Entry("one with an agent and without refresh", "ManagementCluster", `{engine: Agent}`),
	Entry("one with deprecated values", "ManagementCluster", `{engine: Provider, grant: Machine}`),
	Entry("one whose token the hub renews", "ManagementCluster", `{renewToken: true}`),
	Entry("every setting of one", "ManagementCluster", `
engine: Hub
refresh: K8sd
access: Upgrade
namespaces: [shop]
maxConcurrentClusters: 3
minApprovals: 10
policiesFrom: {from: Same}`),
)

var _ = Describe("an omitted field", func() {
	It("gives a management cluster read-only access", func(ctx SpecContext) {
		mc := object("ManagementCluster", minimalManagementCluster, ``)
		Expect(dryRunCreate(ctx, strict, mc)).To(Succeed())
		Expect(mc.Object["spec"]).To(HaveKeyWithValue("access", "ReadOnly"))
	})

	It("lets the hub upgrade through the providers of a management cluster", func(ctx SpecContext) {
		mc := object("ManagementCluster", minimalManagementCluster, ``)
		Expect(dryRunCreate(ctx, strict, mc)).To(Succeed())
		Expect(mc.Object["spec"]).To(And(HaveKeyWithValue("engine", "Hub"), HaveKeyWithValue("refresh", "Provider")))
	})

	It("is not defaulted in a stored policy, so that Git and the hub agree", func(ctx SpecContext) {
		policy := object("RolloutPolicy", minimalPolicy, `upgrade: {machine: {}}`)
		submitted := policy.DeepCopy()
		Expect(dryRunCreate(ctx, strict, policy)).To(Succeed())
		Expect(policy.Object["spec"]).To(Equal(submitted.Object["spec"]))
	})
})

var _ = Describe("the samples", func() {
	files, err := filepath.Glob("../../../config/samples/*.yaml")
	if err != nil {
		panic(err)
	}
	fleet500, err := filepath.Glob("../../../config/samples/*-500/*.yaml")
	if err != nil {
		panic(err)
	}
	for _, file := range slices.Concat(files, fleet500) {
		if filepath.Base(file) == "kustomization.yaml" {
			continue
		}
		It("are accepted: "+filepath.Base(file), func(ctx SpecContext) {
			data, err := os.ReadFile(file)
			Expect(err).NotTo(HaveOccurred())
			for document := range strings.SplitSeq(string(data), "\n---\n") {
				sample := &unstructured.Unstructured{}
				Expect(yaml.UnmarshalStrict([]byte(document), &sample.Object)).To(Succeed())
				Expect(dryRunCreate(ctx, strict, sample)).To(Succeed())
			}
		})
	}

	It("exist for each kind that users write", func() {
		Expect(files).To(ContainElements(
			HaveSuffix("/managementcluster.yaml"), HaveSuffix("/rolloutpolicy.yaml"), HaveSuffix("/maintenancecalendar.yaml"),
			HaveSuffix("/freeze.yaml"), HaveSuffix("/approval.yaml"), HaveSuffix("/rolloutaction.yaml"), HaveSuffix("/kustomization.yaml")))
		Expect(fleet500).To(ContainElements(
			HaveSuffix("/policy.yaml"), HaveSuffix("/calendars.yaml"), HaveSuffix("/holiday.yaml")))
	})
})

// A typed client must be able to write any valid object, so fields that Go serializes by default must be accepted.
var _ = It("accepts a policy from Go", func(ctx SpecContext) {
	policy := &fleetv1.RolloutPolicy{}
	policy.Namespace, policy.Name = "fleet", "typed"
	policy.Spec = fleetv1.RolloutPolicySpec{
		Target:   fleetv1.Target{Channel: new("1.33-classic/stable")},
		Clusters: fleetv1.ClusterSelection{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"tier": "prod"}}},
		Canaries: fleetv1.Canaries{None: new(true)},
		AnyTime:  new(true),
	}
	Expect(dryRunCreate(ctx, strict, policy)).To(Succeed())
	policy.Spec.AnyTime = nil
	Expect(apierrors.IsInvalid(dryRunCreate(ctx, strict, policy))).To(BeTrue())
})
