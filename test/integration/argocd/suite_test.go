// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package argocd_test runs the hub beside the other writers of a cluster's version: the real Argo CD, kubectl and Helm. All clusters
// are in one management cluster with the real Cluster API.
//
// argocd, redis-server, gitea and kubectl come from the PATH, or else from conda-forge. The suite is skipped if they or
// git are missing. make argocd installs them or fails, and make test-all-suites runs it first.
package argocd_test

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/format"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/windlass-dev/windlass/test/argocd"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/suite"
)

const (
	member        = "mgmt"
	before, after = "v1.33.4", "v1.33.5"
	// quiet is how long a state must last: several polls of Argo CD, after which Cluster API would have created a machine.
	quiet = 15 * time.Second
	// The in-memory API servers do not serve StatefulSets, so the default check would have no result.
	noWorkloadAccess = "--workload-access=None"
)

// These are shared by all specs, and are set once.
var (
	hub      *fleet.Fleet
	stack    *capistack.Stack
	argo     *argocd.ArgoCD
	programs argocd.Programs
	cli      string
)

func TestArgoCD(t *testing.T) {
	RegisterFailHandler(func(message string, callerSkip ...int) {
		GinkgoWriter.Println("FAILED:", message) // Ginkgo reports only the first failure of the scenarios that run together.
		Fail(message, append(callerSkip, 0)[0]+1)
	})
	suite.Run(t, "Argo CD, kubectl and Helm")
}

var _ = BeforeSuite(func(ctx SpecContext) {
	ctrl.SetLogger(GinkgoLogr)
	format.TruncatedDiff = false
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(8 * time.Minute) // The scenarios share the machine with three other suites.
	SetDefaultEventuallyPollingInterval(2 * time.Second)
	SetDefaultConsistentlyPollingInterval(2 * time.Second)
	SetDefaultConsistentlyDuration(quiet)
	var err error
	programs, err = argocd.FindPrograms(ctx)
	if errors.Is(err, exec.ErrNotFound) {
		Skip("this suite needs argocd, redis-server and kubectl, or micromamba to install them")
	}
	Expect(err).NotTo(HaveOccurred())
	hub = must(fleet.Start(ctx, GinkgoWriter))
	DeferCleanup(hub.Close)
	cli = must(hub.World.Build(ctx, "windlass"))
	Expect(hub.StartHub()).To(Succeed())
	stack = must(capistack.Start(ctx, hub.World, member))
	DeferCleanup(stack.Close)
	argo = must(argocd.Start(ctx, hub.World, stack.Server, programs))
	for _, server := range []*env.Server{hub.Server, stack.Server} {
		Expect(os.WriteFile(kubeconfig(server), server.Kubeconfig(), 0o600)).To(Succeed())
	}
}, NodeTimeout(time.Hour)) // The binaries may have to be built.

var _ = JustAfterEach(func(ctx SpecContext) {
	if !CurrentSpecReport().Failed() {
		return
	}
	_, _ = tryWindlass(ctx, "status", "--all")
	_, _ = kubectl(ctx, "", "get", "machines", "--all-namespaces")
	_, _ = kubectl(ctx, "", "get", "applications", "--all-namespaces",
		"--output=custom-columns=NAME:.metadata.name,SYNC:.status.sync.status,OPERATION:.status.operationState.message,CONDITIONS:.status.conditions")
}, NodeTimeout(time.Minute))

func must[T any](value T, err error) T {
	GinkgoHelper()
	Expect(err).NotTo(HaveOccurred())
	return value
}

// together runs scenarios at the same time, since they mostly wait.
func together(ctx context.Context, scenarios ...func(context.Context)) {
	var all sync.WaitGroup
	for _, run := range scenarios {
		all.Go(func() {
			defer GinkgoRecover()
			run(ctx)
		})
	}
	all.Wait()
}

func kubeconfig(s *env.Server) string {
	return filepath.Join(hub.World.Dir(), s.Name+"-admin.kubeconfig")
}

// register runs windlass register, which keeps the values of omitted flags.
func register(ctx context.Context, flags ...string) {
	GinkgoHelper()
	windlass(ctx, append([]string{
		"register", member, "--member-context=" + member, "--member-kubeconfig=" + kubeconfig(stack.Server), "--member-server=" + stack.Config.Host,
		"--access=Upgrade", "--cluster-api", "--namespaces=*", noWorkloadAccess, "--timeout=5m",
	}, flags...)...)
}

// windlass returns the output of a command that must succeed.
func windlass(ctx context.Context, args ...string) string {
	GinkgoHelper()
	out, err := tryWindlass(ctx, args...)
	Expect(err).NotTo(HaveOccurred(), out)
	return out
}

func tryWindlass(ctx context.Context, args ...string) (string, error) {
	return logged(windlassCommand(ctx, args...))
}

// windlassCommand runs as the hub's administrator.
func windlassCommand(ctx context.Context, args ...string) *exec.Cmd {
	return exec.CommandContext(ctx, cli, append(args, "--kubeconfig="+kubeconfig(hub.Server), "--namespace="+env.HubNamespace)...)
}

// kubectl runs as the administrator of the management cluster.
func kubectl(ctx context.Context, stdin string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, programs.Kubectl, args...)
	cmd.Env = []string{"KUBECONFIG=" + kubeconfig(stack.Server), "HOME=" + hub.World.Dir()}
	cmd.Stdin = strings.NewReader(stdin)
	return logged(cmd)
}

// logged runs a command, and returns its output in one line.
func logged(cmd *exec.Cmd) (string, error) {
	out, err := cmd.CombinedOutput()
	GinkgoWriter.Printf("%s $ %s\n%s", time.Now().Format(time.TimeOnly), strings.Join(cmd.Args, " "), out)
	return strings.Join(strings.Fields(string(out)), " "), err
}
