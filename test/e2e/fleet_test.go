// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e_test

import (
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/onsi/gomega/gexec"

	"github.com/windlass-dev/windlass/test/e2e/sandbox"
)

const (
	register = "windlass register mgmt-a --member-context mgmt-a"
	kubeadm  = "KubeadmControlPlane.controlplane.cluster.x-k8s.io"
	leader   = "kubectl get -n windlass-system lease windlass-hub -o 'jsonpath={.spec.holderIdentity}' | cut -d_ -f1"
)

var _ = Describe("A fleet of real nodes", Ordered, func() {
	var canary, other, aborted *cluster
	var engineImage string

	It("names the Pod and the image that cannot be pulled", func() {
		cause := And(MatchRegexp(`windlass-hub-\w+-\w+`), MatchRegexp("ErrImagePull|ImagePullBackOff"), ContainSubstring(sandbox.Registry+"/absent"))
		out, err := try("windlass init --timeout 30s --set image.repository=" + sandbox.Registry + "/absent --set image.tag=1")
		Expect(err).To(MatchError("exit status 1"))
		Expect(out).To(cause)
		out, err = try("windlass doctor")
		Expect(err).To(MatchError("exit status 2"))
		Expect(out).To(cause)
	})

	It("runs the hub as a Pod, and registers its own cluster", func() {
		words := strings.Fields(run("make deploy IMAGES=" + sandbox.Registry + "/windlass ARGS='--set=dashboard.namespaces={fleet}'"))
		engineImage = words[len(words)-1]
		canary, other = connect("eu-1", beAt(sandbox.Initial)), connect("eu-2", beAt(sandbox.Initial))
		Expect(run(register + " --access Upgrade --cluster-api --variables image --copy-templates SandboxMachineTemplate" +
			" --workload-access RunJobs --namespaces shop")).To(ContainSubstring("2 clusters, 6 machines"))
		Expect(run("windlass policy new | windlass plan -f -")).To(ContainSubstring("It selects 2 clusters"))
		// Only eu-2 has an image variable, so each cluster gets its own policy.
		Expect(run("windlass policy new --follow | kubectl apply --dry-run=server -f -")).
			To(MatchRegexp(`(rolloutpolicy.fleet.windlass.dev/\S*patches\S* created.*){2}`))
	})

	It("replaces all machines for a minor version, while the leader is killed and Helm upgrades the hub", func() {
		Expect(run("windlass plan -f test/e2e/testdata/minor.yaml")).To(ContainSubstring("2 to upgrade"))
		run("kubectl apply -f test/e2e/testdata/minor.yaml")

		By("killing the leader during the canary's control plane")
		eventually("kubectl get -n shop machines").Should(ContainSubstring(sandbox.NextMinor))
		pod := run(leader)
		Expect(nodes.KillContainer(running, run("kubectl get -n windlass-system pod "+pod+" -o 'jsonpath={.status.containerStatuses[0].containerID}'"))).To(Succeed())
		run("kubectl delete -n windlass-system pod " + pod)
		eventually(leader).Should(And(HavePrefix("windlass-hub-"), Not(ContainSubstring(pod))))

		By("upgrading the hub during the canary's workers")
		eventually("kubectl get -n shop machines -l cluster.x-k8s.io/deployment-name").Should(ContainSubstring(sandbox.NextMinor))
		pod = run(leader)
		run("helm upgrade windlass config/chart -n windlass-system --reset-then-reuse-values --wait --set 'args={--control-plane-kinds=" + kubeadm + "}'")
		eventually(leader).Should(And(HavePrefix("windlass-hub-"), Not(ContainSubstring(pod))))

		run("windlass watch minor --until-done")
		first, second := canary.takeHistory(), other.takeHistory()
		second.expectUpgrade(sandbox.Initial, sandbox.NextMinor)
		Expect(second.survivors()).To(BeEmpty())
		first.expectImages(sandbox.Initial, sandbox.NextMinor, "os-"+sandbox.NextMinor, "worker-"+sandbox.NextMinor)
		unfinished := first.with(func(n node) bool { return n.Version == sandbox.Initial })
		started := second.with(func(n node) bool { return n.Version == sandbox.NextMinor })
		Expect(started[0].Time).To(BeTemporally(">", unfinished[len(unfinished)-1].Time), "the wave must follow the canary")
		for _, c := range []*cluster{canary, other} {
			Expect(run(c.kubectl + "get events --field-selector involvedObject.kind=Job,reason=Completed -o name")).NotTo(BeEmpty())
		}
	})

	It("serves the dashboard from its Pod through a port-forward", func() {
		forward, err := gexec.Start(exec.Command("kubectl", "port-forward", "-n", "fleet", "deployment/windlass-dashboard", ":8765"), GinkgoWriter, GinkgoWriter)
		Expect(err).NotTo(HaveOccurred())
		defer forward.Kill()
		const listening = `127\.0\.0\.1:\d+`
		Eventually(forward).Should(gbytes.Say(listening + " "))
		address := "http://" + string(regexp.MustCompile(listening).Find(forward.Out.Contents()))
		for path, want := range map[string]string{"/policy/fleet/minor": "Succeeded", "/report": "2 clusters in namespace fleet", "/fleet": "read-only"} {
			Eventually(http.Get).WithArguments(address + path).WithTimeout(time.Minute).
				Should(HaveHTTPBody(And(ContainSubstring(want), Not(MatchRegexp("is incomplete|are missing")))))
		}
		Expect(run("kubectl events -n fleet")).To(And(ContainSubstring("WaveCompleted"), ContainSubstring("ClusterSucceeded")))
	})

	It("has copied the template of the cluster without a ClusterClass once for each image", func() {
		const templates = "kubectl get -n shop sandboxmachinetemplates "
		copies := run(templates + "-l windlass.dev/copy-for -o 'jsonpath={.items[*].spec.template.spec.image}'")
		Expect(strings.Fields(copies)).To(ConsistOf("os-"+sandbox.NextMinor, "worker-"+sandbox.NextMinor))
		Expect(run(templates + "eu-1 -o 'jsonpath={.spec.template.spec.image}'")).To(Equal("os-jan"))
	})

	It("finds a budget that allows no eviction", func() {
		run(other.kubectl + `patch pdb web -p '{"spec": {"maxUnavailable": 0}}'`)
		run(other.kubectl + "wait pdb web --for 'jsonpath={.status.disruptionsAllowed}=0'")
		out, err := try("windlass preflight")
		Expect(err).To(MatchError("exit status 2"))
		Expect(out).To(MatchRegexp("default/web.* never allows an eviction.*eu-2 .*set maxUnavailable: 1"))
	})

	It("stops a revision that breaks a DaemonSet after one machine, although kube-controller-manager restarts with it", func() {
		const controllerManager = "get -n kube-system lease kube-controller-manager -o 'jsonpath={.spec.holderIdentity}'"
		run(canary.kubectl + "apply -f test/e2e/testdata/storage.yaml")
		run(canary.kubectl + "rollout status daemonset/storage")
		before := run(canary.kubectl + controllerManager)
		nodes.BreakRevision()
		run(register + " --engine Agent --engine-image " + engineImage + " --engine-control-plane-kinds " + kubeadm)
		nodes.K8sd.Release("channel=1.34-classic/stable", sandbox.NextPatch)
		// Meanwhile, a third cluster starts, and the other one gets a new image and runs into its budget.
		createCluster("eu-3", "cluster.yaml", sandbox.NextPatch, sandbox.NextMinor)
		run("kubectl apply -f test/e2e/testdata/patch-in-place.yaml -f test/e2e/testdata/image.yaml")
		run("windlass catalog add images " + sandbox.NextMinor + " --value image=os-feb --value workerImage=worker-feb")

		eventually("windlass explain eu-1 | tr -s ' \n' ' '").Should(MatchRegexp(`check workloads fails: .*DaemonSet default/storage has \d of 3`))
		Expect(run(canary.kubectl + controllerManager)).NotTo(Equal(before))
		Expect(nodes.K8sd.Log()).To(ConsistOf(HaveField("Node", HavePrefix("eu-1-cp-"))))
	})

	It("patches the other nodes in place through the agent, once that DaemonSet has recovered", func() {
		Expect(nodes.RepairRevision(running)).To(Succeed())
		run("windlass watch patch-in-place --until-done")

		h := canary.takeHistory()
		h.expectUpgrade(sandbox.NextMinor, sandbox.NextPatch)
		Expect(h.survivors()).To(HaveLen(3))
		for _, name := range h.survivors() {
			Expect(h.with(func(n node) bool { return n.Name == name && n.Cordoned })).NotTo(BeEmpty(), "%s must be drained", name)
			Expect(nodes.K8sd.Refreshes(name)).To(Equal(1))
		}
	})

	It("refreshes a control plane machine only once the kubelets of its peers renew their Leases", func() {
		canary.expectRefreshOnlyBesideLiveKubelets()
	})

	It("names the budget that blocks a drain, and finishes after the fix", func() {
		eventually("windlass status --all | tr -s ' \n' ' '").Should(MatchRegexp("ReplacementBlocked.*(?i:budget) (default/)?web"))
		run("windlass status")
		Expect(other.sample(running)).To(HaveField("Nodes", ContainElement(And(HaveField("Cordoned", true), HaveField("Image", Not(HaveSuffix("-feb")))))))
		run(other.kubectl + `patch pdb web -p '{"spec": {"maxUnavailable": 1}}'`)
		run("windlass watch image --until-done")
		Expect(run("windlass doctor")).To(ContainSubstring("No action required"))
	})

	It("has replaced all machines for the new image of the same version", func() {
		other.takeHistory().expectImages(sandbox.NextMinor, sandbox.NextMinor, "os-feb", "worker-feb")
	})

	It("aborts the patch of a pool whose new machine never joins, and replaces no node", func() {
		const pool = `kubectl get -n shop machinedeployment eu-3-workers -o 'jsonpath={.spec.template.spec.version} {..infrastructureRef.name}'`
		unpatched := haveOlderWorkers(sandbox.NextPatch, sandbox.NextMinor)
		aborted = connect("eu-3", unpatched)
		run("kubectl apply -f test/e2e/testdata/bad-patch.yaml")
		eventually(pool).Should(HavePrefix(sandbox.NextPatch + " eu-3-wl-"))
		run(`kubectl patch -n fleet rolloutpolicy bad-patch --type merge -p '{"spec": {"upgrade": null}}'`) // The rollback may take longer.
		eventually("windlass status bad-patch | tr -s ' \n' ' '").Should(MatchRegexp("Rollback to [^;]*; ended"))
		eventually("windlass status bad-patch -o json").Should(MatchRegexp(`"totals": {[^}]*"clusters": 1,[^}]*"healthy": 1\b`))
		Expect(run("windlass status bad-patch")).To(ContainSubstring("rolled back to " + sandbox.NextMinor + " with os-jan in eu-3-workers"))
		Expect(run("windlass status bad-patch --all")).To(ContainSubstring("eu-3 runs " + sandbox.NextMinor + " with os-jan in eu-3-workers again"))
		Expect(run("kubectl get -n shop machines -l cluster.x-k8s.io/cluster-name=eu-3 -o name | wc -l")).To(Equal("3"))
		Expect(run(pool)).To(Equal(sandbox.NextMinor + " eu-3"))
		h := aborted.takeHistory()
		Expect(h).To(HaveEach(unpatched))
		Expect(h.survivors()).To(HaveLen(3))

		By("replacing a worker, which joins with the previous patch and image")
		worker := h[0].names(func(n node) bool { return n.Worker })[0]
		run("kubectl delete -n shop machine " + worker)
		Eventually(running, aborted.sample).Should(And(unpatched, HaveField("Nodes", Not(ContainElement(HaveField("Name", worker))))))
	})

	It("has served the application throughout", func() {
		Expect(aborted.failedCalls()).To(BeEmpty())
		Expect(canary.failedCalls()).To(BeEmpty())
		Expect(other.failedCalls()).To(BeEmpty())

		By("showing that the client would have noticed")
		run(canary.kubectl + "scale deployment web --replicas 0")
		Eventually(canary.failedCalls).ShouldNot(BeEmpty())
	})

	It("leaves only the templates in use after the documented removal", func() {
		guide, err := os.ReadFile("docs/start/install.md")
		Expect(err).NotTo(HaveOccurred())
		run(string(regexp.MustCompile("(?m)^windlass unregister [^`]+").Find(guide)))

		for _, kubectl := range []string{"kubectl ", canary.kubectl, other.kubectl} {
			kinds := kubectl + "api-resources --verbs list -o name | grep -v '^events\\|^componentstatuses\\|^endpoints$' | paste -sd,"
			const fields = `{.kind} {.metadata.namespace}/{.metadata.name} {.metadata.labels} {.metadata.annotations} {.metadata.finalizers}`
			// The test has labeled the CronJob, and eu-1 needs its templates. eu-3 keeps its previous one, and what has failed there.
			const kept = `/^CronJob/d; /^SandboxMachineTemplate shop.eu-[13]-wl-/d; /^Cluster shop.eu-3 /s|windlass.dev/failed-artifacts||`
			// Cluster API removes the annotations that it has copied to MachineSets.
			eventually(kubectl + "get -A $(" + kinds + `) -o 'jsonpath={range .items[*]}` + fields + `{"\n"}{end}' | sed -n '` + kept + `; /windlass/p'`).
				WithTimeout(time.Minute).Should(BeEmpty())
		}
	})
})
