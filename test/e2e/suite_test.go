// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

// Package e2e_test installs Windlass as the README says, and upgrades real kubeadm nodes. Run it with make test-e2e.
//
// Cluster API runs beside the management cluster, not in it. Node images differ only in the name that kubelets report, and the images of
// Kubernetes link to binaries that all nodes share. k8sd is simulated, but its refresh restarts the real kubelet, API server and
// kube-controller-manager. The judge reads only Nodes and /version, and a client calls an application throughout.
//
// Each node is a set of namespaces without a route to the outside, and gets the CPU before other programs. Only the downloads in the
// user's cache and the logs in bin/e2e outlast the test, even if it is killed.
package e2e_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/windlass-dev/windlass/test/e2e/sandbox"
)

var (
	nodes *sandbox.Sandbox
	// running ends with the suite, or when a node fails to join.
	running, stop = context.WithCancelCause(context.Background())
)

func TestEndToEnd(t *testing.T) {
	log.SetLogger(logr.Discard())
	RegisterFailHandler(Fail)
	SetDefaultEventuallyTimeout(10 * time.Minute)
	SetDefaultEventuallyPollingInterval(3 * time.Second)
	// Ginkgo's summary omits the messages, and the end of a long log is often all that CI shows.
	ReportAfterEach(func(report SpecReport) {
		if report.Failed() {
			t.Log(report.FailureMessage())
		}
	})
	RunSpecs(t, "End to end")
}

var _ = BeforeSuite(func(ctx SpecContext) {
	var err error
	nodes, err = sandbox.Start(ctx)
	Expect(err).NotTo(HaveOccurred())
	go func() { stop(nodes.Provision(running)) }()
	Expect(os.MkdirAll(clientcmd.RecommendedConfigDir, 0o700)).To(Succeed())
	Expect(os.WriteFile(clientcmd.RecommendedHomeFile, nodes.Kubeconfig, 0o600)).To(Succeed())
	run("kubectl config rename-context kubernetes-admin@kubernetes mgmt-a")
	run("kubectl create namespace shop")
	createCluster("eu-1", "cluster.yaml", sandbox.Initial, sandbox.Initial)
	createCluster("eu-2", "cluster-with-class.yaml", sandbox.Initial, sandbox.Initial)
	// A ClusterClass requires an infrastructure cluster, which has nothing to provision.
	eventually(`kubectl patch -n shop sandboxcluster eu-2 --type merge -p '{"status": {"initialization": {"provisioned": true}}}'`).
		WithTimeout(2 * time.Minute).Should(ContainSubstring("patched"))
}, NodeTimeout(10*time.Minute))

var _ = JustAfterEach(func() {
	if CurrentSpecReport().Failed() {
		out, _ := exec.Command("bash", "-c", "windlass status; kubectl get -A pods,machines; kubectl get -A -o yaml cluster-api,clusterupgrades > "+
			filepath.Join(sandbox.LogDir, "objects.yaml")).CombinedOutput()
		GinkgoWriter.Printf("%s\nThis output (suite.log) and the logs of all nodes and Pods are in bin/e2e/logs.\n", out)
	}
})

func createCluster(name, manifest, version, workerVersion string) {
	GinkgoHelper()
	port, err := nodes.Balance(running, name)
	Expect(err).NotTo(HaveOccurred())
	run(fmt.Sprintf("sed 's/$NAME/%s/g; s/$PORT/%d/; s/$VERSION/%s/; s/$WORKER_VERSION/%s/' test/e2e/testdata/%s | kubectl apply -f -",
		name, port, version, workerVersion, manifest))
}

// execute runs a shell command in the root of the repository.
func execute(command string) (string, error) {
	ctx, cancel := context.WithTimeout(running, 15*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, "bash", "-eo", "pipefail", "-c", command)
	cmd.WaitDelay = time.Second
	out, err := cmd.CombinedOutput()
	if running.Err() != nil {
		err = StopTrying("the infrastructure provider has failed").Wrap(context.Cause(running))
	}
	return string(out), err
}

// try logs a command with its output, and returns the output in one line.
func try(command string) (string, error) {
	GinkgoWriter.Println(time.Now().Format(time.TimeOnly), "$", command)
	out, err := execute(command)
	GinkgoWriter.Println(strings.TrimSpace(out))
	return strings.Join(strings.Fields(out), " "), err
}

func run(command string) string {
	GinkgoHelper()
	out, err := try(command)
	if err != nil {
		Fail(fmt.Sprintf("%s: %v", command, err))
	}
	return out
}

// eventually polls the output of a command.
func eventually(command string) AsyncAssertion {
	return Eventually(execute).WithArguments(command)
}
