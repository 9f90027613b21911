// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package tasks_test does everyday tasks in the sandbox, as a user would. Each spec is one task: it runs the commands of its page in the
// manual, and judges what they print and what the machines do. The specs share one fleet, and each can run alone.
//
// A spec runs every "$" line of a section, and compares the output with the lines below it, in which "…" stands for any text.
//
// To add a task, write its section, and a function that takes its commands from readPage. Publish a newer version than the previous spec,
// and end each wait, for example with windlass promote. Waits of days belong in test/virtual. A reader may start with a new sandbox, so
// the page must name each step that the task needs there.
package tasks_test

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/windlass-dev/windlass/test/demo/sandbox"
	"github.com/windlass-dev/windlass/test/suite"
)

// These are set once, before the first spec.
var (
	fleet     *sandbox.Sandbox
	dashboard string
)

func TestTasks(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Everyday tasks")
}

var _ = BeforeSuite(func(ctx SpecContext) {
	ctrl.SetLogger(GinkgoLogr)
	SetDefaultEventuallyPollingInterval(2 * time.Second)
	var err error
	fleet, err = sandbox.Start(ctx, GinkgoT().TempDir(), GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(fleet.Close)
	dashboard, err = fleet.RunDashboard(ctx)
	Expect(err).NotTo(HaveOccurred())
}, NodeTimeout(time.Hour)) // the binaries may have to be built

// The versions of the fleet only rise, and the first page names one.
var _ = Describe("A user", Ordered, func() {
	timeout := SpecTimeout(12 * time.Minute)
	It("rolls out a patch in waves", rollOutInWaves, timeout)
	It("sets up automatic patches", setUpAutomaticPatches, timeout)
	It("expedites an urgent patch", expediteAPatch, timeout)
	It("gives each region its window", useRegionalWindows, timeout)
	It("pauses everything", pauseEverything, timeout)
	It("exempts a cluster", exemptACluster, timeout)
	It("finds out when a cluster is next", findTheNextUpgrade, timeout)
	It("moves to the next minor version", upgradeTheMinorVersion, timeout)
	It("adds a check and an approval, and reports the patch", checkApproveAndReport, timeout)
	It("stops a bad release", stopARelease, timeout)
	It("upgrades a control plane with one annotation", annotateAControlPlane, timeout)

	AfterEach(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() {
			status, _ := output(ctx, "windlass status --all")
			GinkgoWriter.Println(status)
		}
		run(ctx, "kubectl delete rolloutpolicies,maintenancecalendars,rollouts,rolloutactions --all")
	}, NodeTimeout(3*time.Minute))
})

func output(ctx context.Context, line string) (string, error) {
	out, err := fleet.Shell(ctx, line).CombinedOutput()
	if err != nil {
		err = fmt.Errorf("%s: %w\n%s", line, err, out)
	}
	return string(out), err
}

// run runs a command that must succeed, and returns its output.
func run(ctx context.Context, line string) string {
	GinkgoHelper()
	out, err := output(ctx, line)
	Expect(err).NotTo(HaveOccurred())
	GinkgoWriter.Printf("$ %s\n%s", line, out)
	return out
}

// awaitStatus waits until windlass status prints some texts in their order, wherever their lines break.
func awaitStatus(ctx context.Context, texts ...string) {
	GinkgoHelper()
	example{command: "windlass status", shown: strings.Join(texts, "…")}.await(ctx)
}

// These are the words of windlass status for the waits of a rollout.
const (
	soaking          = "waits for the soak to end"
	awaitingApproval = "waits for approval"
)

// resetCatalog leaves one version in the catalog, so that a page finds none of the releases of earlier specs.
func resetCatalog(ctx context.Context, version string) {
	GinkgoHelper()
	run(ctx, `kubectl patch versioncatalog snap --type merge -p '{"spec": {"versions": [{"version": "`+version+`"}]}}'`)
}

// smallFleet are the clusters of startSmallRollout. The first is the canary.
var smallFleet = []string{"eu-1", "us-2", "ap-1"}

// startSmallRollout publishes a patch for smallFleet, with a policy that has no windows, approvals or checks.
func startSmallRollout(ctx context.Context, name, version string, soak time.Duration) {
	GinkgoHelper()
	policy := fmt.Appendf(nil, `
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: %s}
spec:
  target: {follow: {catalog: snap, minAge: 2s}, channel: "${minor}-classic/stable", snapsHeld: true}
  clusters: {names: [mgmt-eu/shop/eu-1, mgmt-us/shop/us-2, mgmt-ap/shop/ap-1]}
  canaries: {names: [mgmt-eu/shop/eu-1], soakDuration: %s}
  checkWorkloads: false
  upgrade: {machine: {expected: 5s}}
  anyTime: true
`, name, soak)
	Expect(os.WriteFile(fleet.Dir+"/small.yaml", policy, 0o600)).To(Succeed())
	run(ctx, "windlass catalog add snap "+version)
	run(ctx, "kubectl apply -f small.yaml")
}

// refreshesSince counts the requests that the machines of each cluster have received. It omits clusters without any.
func refreshesSince(since time.Time) map[string]int {
	counts := map[string]int{}
	for _, cluster := range sandbox.Clusters() {
		if n := len(fleet.Refreshes(cluster, since)); n > 0 {
			counts[cluster] = n
		}
	}
	return counts
}

// oneUpgradeOf is the result of refreshesSince after one upgrade of each of some clusters.
func oneUpgradeOf(clusters ...string) map[string]int {
	counts := map[string]int{}
	for _, cluster := range clusters {
		counts[cluster] = sandbox.MachinesPerCluster
	}
	return counts
}
