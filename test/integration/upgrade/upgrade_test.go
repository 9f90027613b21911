// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade_test

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/config"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/kubelet"
	"github.com/windlass-dev/windlass/test/released"
	"github.com/windlass-dev/windlass/test/suite"
)

// make test-suites upgrades this release and restores its backup, and make test-all-suites does so for all releases.
const newest = "986f4f29"

var releases = map[string]struct {
	// install installs the release as its users have.
	install func(installation, context.Context)
	// oldCRD is a CRD that has gained a field since, and oldPolicy an admission policy that has changed. Each is empty if none has.
	oldCRD, oldPolicy string
	// clusterAPI is set if the record has a Cluster API rollout.
	clusterAPI bool
	// values is set if it also has a pending commit and the rollout of an image.
	values bool
	// recovery is set if it also has a rollout in the wave "recovery", and one with a stand-in for its canary.
	recovery bool
	// waits is set if it also has policies that wait.
	waits bool
	// incident is set if one of those has an incident, and another a running clock for follow.afterTimeout.
	incident bool
	// proposal is set if it also has a proposal that awaits its merge.
	proposal bool
	// expedited is set if a policy that waits has an expedited release.
	expedited bool
	// minor is set if it also has running minor upgrades, as its CLI has drafted them beside patch policies.
	minor bool
	// defaults is set if it also has a soaking, a halted and a finished rollout whose policies have the defaults of b3db34d7.
	defaults bool
	// rollback is set if it also has CheckRuns and a running rollback.
	rollback bool
	// backup is set if it also has a backup.
	backup bool
	// defaulted is set if it also has a rollout with the default soak, check and wave, and a cluster that its owner defers.
	defaulted bool
	// guard is set if its management cluster for Cluster API is registered with --guard-versions.
	guard bool
}{
	"5f7093c":  {install: installation.withKubectl, oldCRD: "managementclusters", oldPolicy: "windlass-hub-secrets"},
	"2b1470d":  {install: installation.withHelm, oldCRD: "managementclusters", oldPolicy: "windlass-hub-secrets"},
	"94c51d1":  {install: installation.withHelm, oldCRD: "clusterupgrades", oldPolicy: "windlass-checkruns", clusterAPI: true},
	"85c462b8": {install: installation.withHelm, oldCRD: "clusterupgrades", clusterAPI: true, values: true},
	"2f033e3a": {install: installation.withHelm, oldCRD: "clusterupgrades", clusterAPI: true, values: true, recovery: true, waits: true},
	"bc0073df": {install: installation.withHelm, oldCRD: "rollouts", clusterAPI: true, values: true, waits: true},
	"95992b92": {install: installation.withHelm, oldCRD: "clusterupgrades", clusterAPI: true, values: true, waits: true, incident: true, proposal: true},
	"353b06ed": {
		install: installation.withHelm, oldCRD: "rolloutpolicies", clusterAPI: true, values: true, waits: true, incident: true, proposal: true,
		expedited: true, minor: true,
	},
	"6d3def26": {
		install: installation.withHelm, oldCRD: "rolloutpolicies", clusterAPI: true, values: true, waits: true, incident: true, proposal: true,
		expedited: true, minor: true,
	},
	"b3db34d7": {
		install: installation.withHelm, oldCRD: "rolloutpolicies", clusterAPI: true, values: true, waits: true, incident: true, proposal: true,
		expedited: true, minor: true, defaults: true, rollback: true, backup: true,
	},
	"986f4f29": {
		install: installation.withHelm, oldCRD: "rolloutpolicies", clusterAPI: true, values: true, waits: true, incident: true, proposal: true,
		expedited: true, minor: true, defaults: true, rollback: true, backup: true, defaulted: true, guard: true,
	},
}

var _ = It("Every recorded release is upgraded", func() {
	records, err := os.ReadDir("testdata")
	Expect(err).NotTo(HaveOccurred())
	Expect(records).To(HaveLen(len(releases)))
	Expect(releases).To(HaveKey(newest))
	Expect(os.ReadFile(filepath.Join("..", "..", "compat", "released", "decisions.txt"))).
		To(HavePrefix("# Release "+newest+" "), "set newest to the release that was recorded last")
	for _, record := range records {
		Expect(releases).To(HaveKey(record.Name()))
	}
})

var _ = Describe("Release", func() {
	for _, release := range slices.Sorted(maps.Keys(releases)) {
		labels := suite.Slow()
		if release == newest {
			labels = Label()
		}
		Describe(release+": its hub", Ordered, labels, func() { upgradeSpecs(release) })
		if releases[release].backup {
			It(release+": its backup is restored on a new hub", labels, func(ctx SpecContext) {
				restoreBackup(ctx, release)
			}, NodeTimeout(30*time.Minute)) // the CLI may have to be built
		}
	}
})

func upgradeSpecs(release string) {
	var in installation
	var recovered, substituted, minor, soaking, defaulted, rollback fleetv1.Rollout // as the release has stored them
	var checkRuns []fleetv1.CheckRun
	var waits map[string][]string
	var proposal *fleetv1.Proposal
	var recorded history
	var expedited []fleetv1.ExpeditedRelease
	var deferrals []fleetv1.DeferralGroup
	further := 0 // counts the Rollouts beside the first of each policy
	finalizers := map[string]int{"ended": 0, "waves": 0, "canceled": 0, "rejected": 1}

	BeforeAll(func(ctx SpecContext) {
		in = start(ctx, release)
		in.hasGuard = releases[release].guard
		releases[release].install(in, ctx)
		Expect(in.Restore(ctx)).To(Succeed())
		recovered = in.Rollout(ctx, released.Recovered)
		substituted = in.Rollout(ctx, released.Substituted)
		minor = in.Rollout(ctx, released.MinorPrefix+released.Kept)
		soaking = in.Rollout(ctx, released.Soaking)
		defaulted = in.Rollout(ctx, released.Defaulted)
		deferrals = in.Deferrals(ctx, released.Deferred)
		rollback = in.Rollout(ctx, released.RolledBack)
		proposal = in.Proposal(ctx)
		if releases[release].rollback {
			checkRuns = in.checkRuns(ctx)
		}
		if releases[release].expedited {
			expedited = in.expedited(ctx)
		}
		if releases[release].incident {
			recorded = in.history(ctx, Default)
		}
		var err error
		waits, err = in.Waits(ctx)
		Expect(err).NotTo(HaveOccurred())
		_, err = in.Run(ctx, in.Members[released.Agent].Server, in.programs["windlass-engine"], "--allow-member-addresses=127.0.0.0/8")
		Expect(err).NotTo(HaveOccurred())
		in.runKubelet()
	}, NodeTimeout(30*time.Minute)) // the binaries may have to be built

	if releases[release].oldCRD != "" {
		It("is not ready, changes nothing and names the command if only its image is upgraded", func(ctx SpecContext) {
			before := in.upgrades(ctx)
			Eventually(ctx, func() string { return string(kubelet.Log(in.World, in.Hub)) }).
				Should(MatchRegexp(`The hub is not ready.*windlass init`))
			Consistently(ctx, func() int32 { return in.deployment(ctx).Status.ReadyReplicas }, time.Second).Should(BeZero())
			Expect(in.upgrades(ctx)).To(Equal(before))

			out, err := in.windlass(ctx, "doctor")
			Expect(err).To(HaveOccurred())
			Expect(strings.Join(strings.Fields(out), " ")).To(And(
				ContainSubstring("CRD "+releases[release].oldCRD+".fleet.windlass.dev is older than this CLI"),
				ContainSubstring(releases[release].oldPolicy), ContainSubstring("windlass init")))
		}, NodeTimeout(time.Minute))
	} else {
		It("has CRDs with all fields of this version", func(ctx SpecContext) {
			out, _ := in.windlass(ctx, "doctor") // the recorded CRDs have no descriptions, so they count as modified
			out = strings.Join(strings.Fields(out), " ")
			Expect(out).NotTo(ContainSubstring("is older than this CLI, and lacks"), "set oldCRD of this release")
			Expect(out).To(ContainSubstring("these CRDs are older than this CLI, or were modified"))
		}, NodeTimeout(time.Minute))
	}

	if releases[release].waits {
		It("lets the new CLI show which rollouts the upgrade will create", func(ctx SpecContext) {
			in.expectPlanToShowTheStarts(ctx, release, waits)
		}, NodeTimeout(2*time.Minute))
	}

	It("is upgraded by windlass init, which keeps its ID and who refreshes the machines", func(ctx SpecContext) {
		Expect(in.windlass(ctx, "init", "--timeout=1m", "--set=image.repository=registry.example.com/windlass-hub", "--set=image.tag=next")).
			To(ContainSubstring("The hub is running"))
		Expect(in.deployment(ctx).Spec.Template.Spec.Containers[0].Args).To(ContainElement("--hub-id=" + released.HubID))
		var all fleetv1.ManagementClusterList
		Expect(in.Hub.Client.List(ctx, &all)).To(Succeed())
		got := map[string]fleetv1.Refresh{}
		for _, mc := range all.Items {
			got[mc.Name] = mc.Spec.Refresher()
		}
		Expect(got).To(Equal(map[string]fleetv1.Refresh{
			released.Provider: fleetv1.RefreshProvider, released.K8sd: fleetv1.RefreshK8sd,
			released.Beside: fleetv1.RefreshK8sd, released.Agent: fleetv1.RefreshK8sd,
		}))
	}, NodeTimeout(2*time.Minute))

	It("can then be upgraded by Helm, without taking ownership or forcing conflicts", func(ctx SpecContext) {
		in.helmUpgrade(ctx)
		Expect(in.deployment(ctx).Spec.Template.Spec.Containers[0]).To(And(
			HaveField("Image", "registry.example.com/windlass-hub:helm"), HaveField("Args", ContainElement("--hub-id="+released.HubID))))
	}, NodeTimeout(2*time.Minute))

	It("finishes its rollout with the approval that it had, and refreshes no machine twice", func(ctx SpecContext) {
		Expect(in.windlass(ctx, "cancel", "canceled", "--reason=wrong cluster")).Error().NotTo(HaveOccurred())
		if releases[release].minor {
			in.cancelMinor(ctx)
		}
		in.Continue()
		Eventually(ctx, func() fleetv1.RolloutStatus { return in.Rollout(ctx, "waves").Status }).Should(HaveField("Phase", fleetv1.RolloutSucceeded))
		for _, c := range [][2]string{
			{released.Provider, "first"},
			{released.K8sd, "first"},
			{released.Beside, "first"},
			{released.Agent, "first"},
			{released.Provider, "approved"},
			{released.K8sd, "ended"},
		} {
			Expect(in.refreshes(c[0], c[1])).To(Equal([]int{1, 1, 1, 1}), "%v", c)
			Eventually(ctx, in.leftovers).WithArguments(c[0], c[1]).Should(BeEmpty(), "%v", c)
		}
	}, NodeTimeout(3*time.Minute))

	if releases[release].clusterAPI {
		finalizers[released.Replaced] = 0
		It("finishes its Cluster API rollout, one node group at a time", func(ctx SpecContext) {
			in.finishReplacing(ctx)
		}, NodeTimeout(3*time.Minute))
	}

	if releases[release].values {
		finalizers[released.Committed], finalizers[released.Imaged] = 0, 0
		It("finishes the upgrade whose commit was pending, without another push", func(ctx SpecContext) {
			in.finishWithHeldPool(ctx, released.Committed, released.NextMinor, func(string) error { return in.Sync(ctx, released.Committed) })
			Expect(in.Git.Pushes()).To(BeZero())
		}, NodeTimeout(3*time.Minute))

		It("finishes the rollout of an image", func(ctx SpecContext) {
			in.finishWithHeldPool(ctx, released.Imaged, "v1.33.4", func(group string) error { return in.SetImage(ctx, group, released.NewImage) })
		}, NodeTimeout(3*time.Minute))
	}

	if releases[release].proposal {
		finalizers[released.Proposed] = 0
		It("keeps the proposal that awaits its merge, and then finishes that upgrade", func(ctx SpecContext) {
			in.finishProposal(ctx, proposal)
		}, NodeTimeout(3*time.Minute))
	}

	if releases[release].recovery {
		finalizers[released.Recovered] = 0
		finalizers[released.Substituted] = 0
		further++
		It("finishes the rollout in the wave recovery with its waves, digest, approvals and soaks", func(ctx SpecContext) {
			in.finishRecovery(ctx, recovered)
		}, NodeTimeout(5*time.Minute))

		It("keeps the stand-in for a canary, which still needs the approval of its own wave", func(ctx SpecContext) {
			in.finishWithStandIn(ctx, substituted)
		}, NodeTimeout(5*time.Minute))
	}

	if releases[release].minor {
		finalizers[released.MinorPrefix+released.Kept] = 0
		finalizers[released.MinorPrefix+released.Stopped] = 0
		It("finishes the minor upgrade that it has drafted, with the same Rollout and approval", func(ctx SpecContext) {
			in.finishMinor(ctx, minor)
		}, NodeTimeout(3*time.Minute))

		It("does not let a patch policy finish a minor upgrade that it has started, and that is canceled after the upgrade", func(ctx SpecContext) {
			in.expectCanceledMinorToHold(ctx)
		}, NodeTimeout(time.Minute))
	}

	if releases[release].rollback {
		finalizers[released.RolledBack] = 1
		further++
		It("keeps the results of its checks, and finishes its rollback", func(ctx SpecContext) {
			in.expectCheckRuns(ctx, checkRuns)
			in.finishRollback(ctx, rollback)
		}, NodeTimeout(3*time.Minute))
	}

	It("leaves nothing behind of a rollout that is canceled after the upgrade", func(ctx SpecContext) {
		Eventually(ctx, func() fleetv1.RolloutStatus { return in.Rollout(ctx, "canceled").Status }).Should(HaveField("EndedAt", Not(BeNil())))
		Eventually(ctx, in.leftovers).WithArguments(released.K8sd, "canceled").Should(BeEmpty())
		Expect(in.refreshes(released.K8sd, "canceled")).To(Equal([]int{1, 1, 0, 0}))
	}, NodeTimeout(time.Minute))

	It("still holds the wave that was rejected", func(ctx SpecContext) {
		Expect(in.Rollout(ctx, "rejected").Status.Waiting).To(HaveField("Reason", ContainSubstring("Rejected")))
		Expect(in.refreshes(released.Beside, "rejected")).To(Equal([]int{0, 0, 0, 0}))
	})

	if releases[release].waits {
		It("starts and stops nothing for the policies that wait, apart from the cases in the upgrade guide", func(ctx SpecContext) {
			in.expectWaits(ctx, release, waits)
		}, NodeTimeout(3*time.Minute))
	}

	if releases[release].defaults {
		finalizers[released.Soaking] = 0
		It("finishes its soaking rollout with the approval that it had, and without the new defaults", func(ctx SpecContext) {
			in.finishSoak(ctx, soaking)
		}, NodeTimeout(3*time.Minute))

		It("neither retries nor rolls back a halted rollout whose policy does not write that", func(ctx SpecContext) {
			in.expectHalts(ctx)
		}, NodeTimeout(time.Minute))

		It("upgrades a cluster that is behind a finished policy with one version only once the policy asks for it", func(ctx SpecContext) {
			in.expectFinishedToRest(ctx)
		}, NodeTimeout(time.Minute))
	}

	if releases[release].defaulted {
		finalizers[released.Defaulted] = 0
		It("finishes a rollout with the default soak, check and wave that it had", func(ctx SpecContext) {
			in.finishDefaultSoak(ctx, defaulted)
		}, NodeTimeout(3*time.Minute))

		It("continues the clock of a deferral", func(ctx SpecContext) {
			in.expectDeferral(ctx, deferrals)
		}, NodeTimeout(time.Minute))
	}

	if releases[release].incident {
		It("keeps an incident and its failed artifact, and continues the wait for follow.afterTimeout", func(ctx SpecContext) {
			in.expectHistory(ctx, recorded)
		}, NodeTimeout(time.Minute))
	}

	if releases[release].expedited {
		It("keeps a release expedited until the same time", func(ctx SpecContext) {
			Expect(in.expedited(ctx)).To(And(HaveLen(1), Equal(expedited)))
		})
	}

	It("keeps each Rollout, records those that end, and removes the finalizers of all that have ended", func(ctx SpecContext) {
		Eventually(ctx, func(g Gomega) {
			var rollouts fleetv1.RolloutList
			var records fleetv1.RolloutRecordList
			g.Expect(in.Hub.Client.List(ctx, &rollouts)).To(Succeed())
			g.Expect(in.Hub.Client.List(ctx, &records)).To(Succeed())
			rollouts.Items = slices.DeleteFunc(rollouts.Items, func(ro fleetv1.Rollout) bool { return strings.HasPrefix(ro.Name, released.WaitPrefix) })
			got := map[string]int{}
			for _, ro := range rollouts.Items {
				got[ro.Spec.Policy.Name] += len(ro.Finalizers)
			}
			g.Expect(got).To(Equal(finalizers))
			g.Expect(rollouts.Items).To(HaveLen(len(got)+further), "a Rollout was created or deleted")
			g.Expect(records.Items).To(ContainElements(
				HaveField("Spec.Rollout.Name", HavePrefix("waves-")), HaveField("Spec.Rollout.Name", HavePrefix("canceled-"))))
		}).Should(Succeed())
	}, NodeTimeout(time.Minute))

	It("has the CRDs and admission policies of this version, and nothing left to migrate", func(ctx SpecContext) {
		out, _ := in.windlass(ctx, "doctor") // the rejected wave requires action
		Expect(out).To(And(ContainSubstring("CRDs of this CLI"), ContainSubstring("admission policies are enforced")))
		Expect(in.windlass(ctx, "migrate")).To(Equal("No ManagementCluster needs a migration.\n"))
	}, NodeTimeout(time.Minute))
}

func (in installation) deployment(ctx context.Context) *appsv1.Deployment {
	GinkgoHelper()
	d := &appsv1.Deployment{}
	Expect(in.Hub.Client.Get(ctx, client.ObjectKey{Namespace: config.Namespace, Name: "windlass-hub"}, d)).To(Succeed())
	return d
}

// upgrades returns the resourceVersion of each ClusterUpgrade.
func (in installation) upgrades(ctx context.Context) map[string]string {
	GinkgoHelper()
	var all fleetv1.ClusterUpgradeList
	Expect(in.Hub.Client.List(ctx, &all)).To(Succeed())
	versions := map[string]string{}
	for _, cu := range all.Items {
		versions[cu.Name] = cu.ResourceVersion
	}
	return versions
}

// refreshes counts the refreshes of each node of a cluster. The providers may repeat a request from a stale cache, which k8sd refuses
// while the first one runs (docs/reference/canonical-controllers.md), so only those count that they have started.
func (in installation) refreshes(member, cluster string) []int {
	var counts []int
	for _, node := range released.Nodes(member, cluster) {
		count := 0
		for _, post := range in.World.Sim().Log() {
			if post.Node == node && (post.ChangeID != "" || member != released.Provider) {
				count++
			}
		}
		counts = append(counts, count)
	}
	return counts
}

// leftovers returns the locks, claims and unfinished requests of a cluster.
func (in installation) leftovers(ctx context.Context, member, cluster string) ([]string, error) {
	objects, err := in.Annotations(ctx, member, cluster)
	var found []string
	for name, annotations := range objects {
		_, held := annotations[protocol.HolderKey]
		if held || strings.HasPrefix(name, "ConfigMap/") || protocol.Own.Read(annotations).Busy() || protocol.Provider.Read(annotations).Busy() {
			found = append(found, name)
		}
		for key := range annotations {
			if strings.HasPrefix(key, fleetv1.GroupVersion.Group) || strings.HasSuffix(key, "skip-remediation") {
				found = append(found, name+" "+key)
			}
		}
	}
	return found, err
}
