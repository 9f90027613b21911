// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package minor_test follows docs/tasks/minor-upgrade.md in the sandbox whose machines the real Cluster API replaces. It has a hub of
// its own, because the draft and windlass status cover all policies of a hub's namespace.
package minor_test

import (
	"context"
	"encoding/json"
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/demo/sandbox"
	"github.com/windlass-dev/windlass/test/suite"
)

// fleet is set once, before the first spec.
var fleet *sandbox.Sandbox

func TestMinorUpgrade(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "A minor upgrade by replacement")
}

var _ = BeforeSuite(func(ctx SpecContext) {
	ctrl.SetLogger(GinkgoLogr)
	SetDefaultEventuallyPollingInterval(time.Second)
	var err error
	fleet, err = sandbox.StartClusterAPI(ctx, GinkgoT().TempDir(), GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(fleet.Close)
	Expect(fleet.PrepareImageStages(ctx)).To(Succeed())
}, NodeTimeout(time.Hour)) // the binaries may have to be built

var _ = JustAfterEach(func(ctx SpecContext) {
	if CurrentSpecReport().Failed() {
		run(ctx, "windlass status --all")
		run(ctx, "kubectl get machines --context mgmt")
	}
}, NodeTimeout(time.Minute))

// run runs a command that must succeed, and returns its output.
func run(ctx context.Context, line string) string {
	GinkgoHelper()
	out, err := fleet.Shell(ctx, line).CombinedOutput()
	GinkgoWriter.Printf("$ %s\n%s", line, out)
	Expect(err).NotTo(HaveOccurred(), line)
	return string(out)
}

// status returns the output of windlass status on one line.
func status(ctx context.Context) (string, error) { return oneLine(ctx, "windlass status") }

// details is status with --all, which names each rollout and the wave that it waits for.
func details(ctx context.Context) (string, error) { return oneLine(ctx, "windlass status --all") }

func oneLine(ctx context.Context, command string) (string, error) {
	out, err := fleet.Shell(ctx, command).CombinedOutput()
	return strings.Join(strings.Fields(string(out)), " "), err
}

// releasesOf returns a function that lists the kubelet and the image of each machine in some clusters. The kubelet of an unavailable
// machine is empty.
func releasesOf(clusters ...string) func(context.Context) ([]string, error) {
	return func(ctx context.Context) (all []string, err error) {
		kubelets, err := fleet.ClusterAPI.Kubelets(ctx, sandbox.Namespace)
		if err != nil {
			return nil, err
		}
		images, err := fleet.Images(ctx)
		for _, cluster := range clusters {
			for machine, kubelet := range kubelets {
				if strings.HasPrefix(machine, cluster+"-") {
					all = append(all, kubelet+" "+images[machine])
				}
			}
		}
		return all, err
	}
}

// forbidReason fails the spec if a policy or a Rollout ever has a reason. Unlike polling, it also sees one that lasts only a moment.
func forbidReason(ctx context.Context, reason string) {
	GinkgoHelper()
	var watchers sync.WaitGroup
	DeferCleanup(watchers.Wait)
	for _, list := range []client.ObjectList{&fleetv1.RolloutPolicyList{}, &fleetv1.RolloutList{}} {
		changes, err := fleet.Hub.Watch(ctx, list)
		Expect(err).NotTo(HaveOccurred())
		watchers.Go(func() {
			defer GinkgoRecover()
			defer changes.Stop()
			for change := range changes.ResultChan() {
				Expect(json.Marshal(change.Object)).NotTo(ContainSubstring(reason))
			}
			Expect(ctx.Err()).To(HaveOccurred(), "the watch has ended before the spec")
		})
	}
}
