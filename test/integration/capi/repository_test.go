// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"context"
	_ "embed"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/gitserver"
)

const (
	charted = "charted" // Git has its Helm values, and the hub pushes over SSH.
	classed = "classed" // Git has its Cluster, which has a ClusterClass, and the hub pushes over HTTPS.
	direct  = "direct"  // The hub writes to its Cluster.
)

var (
	//go:embed testdata/charted.yaml
	chartedValues string
	//go:embed testdata/classed.yaml
	classedManifest string
)

func fileOf(cluster string) string { return "clusters/" + cluster + "/cluster.yaml" }

// withRelease returns a file with the target version and the images of a build.
func withRelease(content, build string) string {
	return strings.NewReplacer(oldVersion[1:], version[1:], "-jan", "-"+build).Replace(content)
}

var _ = Describe("a fleet that Git partly declares", Ordered, func() {
	var hub repositoryHub
	var logs map[string]*machineLog
	apply := map[string]applyFunc{charted: helmUpgrade, classed: fluxApply}
	untilSecondPool := []string{"control-plane created", "control-plane deleted", "md created", "md deleted"}
	inOrder := map[string][]string{
		charted: slices.Concat(untilSecondPool, []string{"more deleted", "more created"}), // It has maxSurge: 0.
		classed: slices.Concat(untilSecondPool, []string{"more created", "more deleted"}),
		direct:  untilSecondPool,
	}

	// syncCommit acts as a GitOps tool that reconciles the previous revision once more before it gets the hub's commit.
	syncCommit := func(ctx context.Context, cluster string) {
		GinkgoHelper()
		hub.await(ctx, cluster, ContainSubstring(policy.ReasonWaitingForSync))
		Expect(hub.windlass(ctx, "status", "--all")).To(ContainSubstring(hub.git.Head()[:7]))
		expectNoDrift(ctx, cluster, apply[cluster], hub.git.Files(gitserver.Branch + "^")[fileOf(cluster)])
		Expect(logs[cluster].events()).To(BeEmpty())
		apply[cluster](ctx, hub.git.Read(fileOf(cluster)))
	}

	// syncAndFreeze creates a Freeze while the first pool drains its last machine, and returns it when that pool has finished.
	syncAndFreeze := func(ctx context.Context, cluster string) *fleetv1.Freeze {
		GinkgoHelper()
		draining, unblock := blockDrain(ctx, cluster, "md")
		syncCommit(ctx, cluster)
		Eventually(ctx, draining).WithTimeout(6 * time.Minute).Should(BeTrue())
		freeze := hub.freeze(ctx)
		hub.await(ctx, cluster, HavePrefix("Holding "+policy.ReasonFrozen))
		unblock()
		expectNoDrift(ctx, cluster, apply[cluster], hub.git.Read(fileOf(cluster))) // This must not lift the hold.
		Eventually(logs[cluster].events).Should(ContainElement("md deleted"))
		Consistently(logs[cluster].events).WithTimeout(8 * time.Second).Should(Equal(untilSecondPool))
		return freeze
	}

	expectReplaced := func(ctx context.Context, cluster, build string) {
		GinkgoHelper()
		hub.await(ctx, cluster, HavePrefix("Succeeded"))
		want := []string{"control-plane " + version + " small base-" + build, "md " + version + " small base-" + build}
		if cluster != direct {
			want = append(want, "more "+version+" large gpu-"+build)
		}
		Expect(describeMachines(ctx, cluster)).To(ConsistOf(want))
		Eventually(logs[cluster].events).Should(ContainElements(inOrder[cluster]))
		Expect(logs[cluster].events()).To(Equal(inOrder[cluster]))
		expectNoHoldsOrAnnotations(ctx, cluster)
	}

	expectGitEqualsClusters := func(ctx context.Context, chartedBuild string) {
		GinkgoHelper()
		Expect(hub.git.Files(gitserver.Branch)).To(BeComparableTo(map[string]string{
			fileOf(charted): withRelease(chartedValues, chartedBuild), fileOf(classed): withRelease(classedManifest, "feb"),
		}))
		for cluster, tool := range map[string]string{charted: helmManager, classed: fluxManager} {
			Expect(fieldManagers(ctx, cluster, "version")).To(ContainElement(tool))
			Expect(fieldManagers(ctx, cluster, "spec")).NotTo(ContainElement(HavePrefix("windlass")))
			expectNoDrift(ctx, cluster, apply[cluster], hub.git.Read(fileOf(cluster)))
		}
	}

	BeforeAll(func(ctx SpecContext) { hub = startRepositoryHub(ctx) })
	BeforeEach(func() {
		logs = map[string]*machineLog{charted: logMachines(charted), classed: logMachines(classed), direct: logMachines(direct)}
	})

	It("goes through a canary and a wave with one commit for each declared cluster, and stops between pools for a Freeze", func(ctx SpecContext) {
		Expect(hub.git.Requests()).To(BeZero(), "requests of an idle hub")
		hub.publish(ctx, "feb")
		p := imagePolicy()
		p.Spec.Canaries = fleetv1.Canaries{Names: []string{path.Join(stack.Name, charted, charted)}, SoakDuration: &metav1.Duration{}}
		p.Spec.Waves[0].MaxConcurrency = new(intstr.FromInt32(2))
		Expect(hub.plan(ctx, p)).To(SatisfyAll(
			ContainSubstring(fileOf(charted)+":3: 1.35.0 -> 1.35.1"), ContainSubstring(fileOf(classed)+":27: gpu-jan -> gpu-feb")))
		Expect(hub.Hub.Create(ctx, p)).To(Succeed())

		By("upgrading the canary with Helm")
		freeze := syncAndFreeze(ctx, charted)
		Expect(hub.git.Read(fileOf(classed))).To(Equal(classedManifest))
		Expect(logs[direct].events()).To(BeEmpty())
		Expect(hub.Hub.Delete(ctx, freeze)).To(Succeed())
		expectReplaced(ctx, charted, "feb")

		By("upgrading the wave with Flux's library and directly")
		Expect(hub.Hub.Delete(ctx, syncAndFreeze(ctx, classed))).To(Succeed())
		expectReplaced(ctx, classed, "feb")
		expectReplaced(ctx, direct, "feb")

		expectGitEqualsClusters(ctx, "feb")
		Expect(fieldManagers(ctx, direct, "version")).To(ContainElement("windlass-hub"))
		hub.expectRecordedCommits(ctx, charted, classed)
	})

	It("rolls out a new node image of the chart's cluster in the same order, and changes no other cluster", func(ctx SpecContext) {
		hub.publishForChart(ctx, "mar")

		syncCommit(ctx, charted)
		expectReplaced(ctx, charted, "mar")

		hub.expectRecordedCommits(ctx, charted, classed, charted)
		expectGitEqualsClusters(ctx, "mar")
		Expect(append(logs[classed].events(), logs[direct].events()...)).To(BeEmpty())
	})

	It("refuses a HelmRelease that would roll back, and reports the rollback of a Helm whose settings it cannot read", func(ctx SpecContext) {
		head, release := hub.git.Head(), addHelmRelease(ctx)
		hub.publishForChart(ctx, "apr")
		hub.await(ctx, charted, And(ContainSubstring(policy.ReasonCommitRefused), ContainSubstring("spec.upgrade.disableWait")))
		Expect(hub.git.Head()).To(Equal(head))
		repo := &fleetv1.ClusterRepository{}
		Expect(hub.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: "values"}, repo)).To(Succeed())
		Expect(meta.IsStatusConditionTrue(repo.Status.Conditions, fleetv1.ReadyCondition)).To(BeTrue())

		Expect(stack.Client.Delete(ctx, release)).To(Succeed())
		hub.await(ctx, charted, ContainSubstring(policy.ReasonWaitingForSync))
		hub.freeze(ctx)
		err := runHelm(ctx, hub.git.Read(fileOf(charted)), 30*time.Second)
		GinkgoWriter.Println(err)
		Expect(err).To(MatchError(And(ContainSubstring("MachineDeployment"), ContainSubstring("roll"))))
		hub.await(ctx, charted, And(HavePrefix("Failed"), ContainSubstring("rolled back in the management cluster")))
		Expect(hub.windlass(ctx, "status", "--all")).NotTo(ContainSubstring("author"))
		Expect(logs[charted].events()).NotTo(ContainElement(Or(HavePrefix("md "), HavePrefix("more "))))
	})
})

// repositoryHub is a hub with two ClusterRepositories for the same branch.
type repositoryHub struct {
	imageHub
	git *gitserver.Server
}

// startRepositoryHub returns when the hub has found the three clusters healthy.
func startRepositoryHub(ctx context.Context) repositoryHub {
	GinkgoHelper()
	git := gitserver.Start(GinkgoTB(), map[string]string{fileOf(charted): chartedValues, fileOf(classed): classedManifest})
	specs := createMixedFleet(ctx)
	hub := startImageHub(ctx, charted, classed, direct)
	Expect(hub.AddRepository(ctx, "values", git.SSH, fileOf("${cluster.name}"), map[string]string{"gitops": "helm"})).To(Succeed())
	Expect(hub.AddRepository(ctx, "manifests", git.HTTPS, "clusters/${cluster.name}", map[string]string{"gitops": "flux"})).To(Succeed())
	for _, spec := range specs {
		Expect(stack.Await(ctx, spec)).To(Succeed())
	}
	Eventually(func(g Gomega) {
		var list fleetv1.WorkloadClusterList
		g.Expect(hub.Hub.List(ctx, &list)).To(Succeed())
		g.Expect(list.Items).To(HaveLen(3))
		for _, wc := range list.Items {
			g.Expect(meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition)).To(BeTrue(), "%s: %v", wc.Name, wc.Status.Conditions)
		}
	}).Should(Succeed())
	return repositoryHub{hub, git}
}

// createMixedFleet creates each cluster with its own tool, and does not wait for their machines.
func createMixedFleet(ctx context.Context) (specs []capistack.ClusterSpec) {
	GinkgoHelper()
	for name, moreWorkers := range map[string]int32{charted: 1, classed: 1, direct: 0} {
		spec := capistack.ClusterSpec{
			Namespace: name, Name: name, Version: oldVersion, ControlPlane: 1, Workers: 1, MoreWorkers: moreWorkers, ClusterClass: true, Image: "base-jan",
		}
		objects, err := spec.Objects()
		Expect(err).NotTo(HaveOccurred())
		Expect(stack.Client.Create(ctx, &corev1.Namespace{Name: name})).To(Succeed())
		for _, o := range objects {
			if inGit := name == charted || name == classed && o.GetKind() == "Cluster"; !inGit {
				Expect(stack.Client.Create(ctx, o)).To(Succeed())
			}
		}
		specs = append(specs, spec)
	}
	helmUpgrade(ctx, chartedValues)
	fluxApply(ctx, classedManifest)
	return specs
}

// publishForChart publishes the images of a build for the cluster charted alone.
func (h repositoryHub) publishForChart(ctx context.Context, build string) {
	GinkgoHelper()
	only := &metav1.LabelSelector{MatchLabels: map[string]string{"gitops": "helm"}}
	h.publish(ctx, "feb",
		fleetv1.ReleaseValue{Name: "image", Value: "base-" + build, Clusters: only}, fleetv1.ReleaseValue{Name: "gpuImage", Value: "gpu-" + build, Clusters: only})
}

// await waits until the latest ClusterUpgrade of a cluster matches, as "<phase> <reason>: <message>".
func (h repositoryHub) await(ctx context.Context, cluster string, matches OmegaMatcher) {
	GinkgoHelper()
	Eventually(ctx, func() (string, error) {
		var list fleetv1.ClusterUpgradeList
		var latest fleetv1.ClusterUpgrade
		err := h.Hub.List(ctx, &list)
		for _, cu := range list.Items {
			if cu.Spec.Cluster.Name == cluster && latest.CreationTimestamp.Before(&cu.CreationTimestamp) {
				latest = cu
			}
		}
		return fmt.Sprintf("%s %s: %s", latest.Status.Phase, latest.Status.Reason, latest.Status.Message), err
	}).WithTimeout(6*time.Minute).Should(matches, cluster)
}

// expectRecordedCommits asserts that the hub has pushed exactly one commit for each entry, in order, and recorded its hash.
func (h repositoryHub) expectRecordedCommits(ctx context.Context, clusters ...string) {
	GinkgoHelper()
	var recorded map[string]fleetv1.RecordedCluster
	Eventually(func(g Gomega) {
		var list fleetv1.RolloutRecordList
		g.Expect(h.Hub.List(ctx, &list)).To(Succeed())
		recorded = map[string]fleetv1.RecordedCluster{}
		for _, record := range list.Items {
			if record.Spec.Part == 1 {
				g.Expect(record.Spec.Phase).To(Equal(fleetv1.RolloutSucceeded))
			}
			for _, c := range record.Spec.Clusters {
				if c.Commit != "" {
					recorded[c.Commit] = c
					g.Expect(h.git.Git("log", "-1", "--format=%(trailers:key=Rollout,valueonly)", c.Commit)).To(HaveSuffix(record.Spec.Rollout.Name))
				}
			}
		}
		g.Expect(recorded).To(HaveLen(len(clusters)))
	}).Should(Succeed())
	hashes := strings.Fields(h.git.Git("rev-list", "--reverse", "--min-parents=1", gitserver.Branch))
	Expect(hashes).To(HaveLen(len(clusters)))
	for i, cluster := range clusters {
		name := path.Join(stack.Name, cluster, cluster)
		Expect(recorded[hashes[i]].Name).To(Equal(name))
		Expect(h.git.Git("show", "--format=%s", "--name-only", hashes[i])).To(Equal("Upgrade " + name + " to " + version + "\n\n" + fileOf(cluster)))
	}
}

// plan returns the output of `windlass plan` for a policy that is not applied yet.
func (h repositoryHub) plan(ctx context.Context, p *fleetv1.RolloutPolicy) string {
	GinkgoHelper()
	p.SetGroupVersionKind(fleetv1.GroupVersion.WithKind("RolloutPolicy"))
	text, err := yaml.Marshal(p)
	Expect(err).NotTo(HaveOccurred())
	file := filepath.Join(GinkgoT().TempDir(), "policy.yaml")
	Expect(os.WriteFile(file, text, 0o600)).To(Succeed())
	return h.windlass(ctx, "plan", "-f", file)
}
