// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package provider_test verifies that the hub upgrades clusters whose management cluster runs the Canonical
// Kubernetes providers, either through them or alongside them, and that none of their defects has an effect.
// test/provider simulates the providers, including those defects.
package provider_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	coordinationv1client "k8s.io/client-go/kubernetes/typed/coordination/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/provider"
	"github.com/windlass-dev/windlass/test/rights"
	"github.com/windlass-dev/windlass/test/suite"
)

// The providers run in both management clusters. The hub refreshes machines through them in "through", and calls
// k8sd itself in "beside".
const (
	through = "through"
	beside  = "beside"
)

// These are the initial version of the clusters and the releases that follow it.
const (
	oldTarget, oldVersion   = "channel=1.33-classic/old", "v1.33.4"
	nextTarget, nextVersion = "channel=1.33-classic/stable", "v1.33.9"
)

// raced is the spec in which the controllers repeat each failed refresh before they see that the request is removed.
const raced = "raced"

// testEnv is shared by all specs: each has clusters and policies of its own. It is written once, before the first
// spec.
var testEnv *fleet.Fleet

func TestProvider(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Provider")
}

var _ = BeforeSuite(func() {
	ctrl.SetLogger(GinkgoLogr)
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(3 * time.Minute)
	SetDefaultEventuallyPollingInterval(250 * time.Millisecond)
	SetDefaultConsistentlyPollingInterval(250 * time.Millisecond)
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Minute) // the binaries may have to be built
	defer cancel()
	var err error
	testEnv, err = fleet.Start(ctx, GinkgoWriter,
		fleet.Member{Name: through}, fleet.Member{Name: beside, Refresh: fleetv1.RefreshK8sd},
	)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return testEnv.Close() })
	Expect(rights.ServeManagedControlPlanes(ctx, testEnv.Members[through].Server)).To(Succeed())
	for _, member := range []string{through, beside} {
		run(member)
		awaitLeases(ctx, member)
	}
	testEnv.World.Sim().Default(k8sd.Done(300 * time.Millisecond))
	testEnv.World.Sim().Release(nextTarget, nextVersion)
	testEnv.World.Sim().Release(oldTarget, oldVersion)
	Expect(testEnv.StartHub()).To(Succeed())
})

// run runs the providers in a management cluster until the suite ends.
func run(member string) {
	GinkgoHelper()
	p := provider.New(testEnv.Members[member].Config, provider.Options{
		Requeue: 200 * time.Millisecond, Logger: GinkgoLogr, WinsRace: func(namespace string) bool { return namespace == raced },
	})
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() {
		defer GinkgoRecover()
		Expect(p.Run(ctx)).To(Succeed())
	})
	DeferCleanup(func() {
		stop()
		running.Wait()
	})
}

// awaitLeases waits until the providers hold their leader Leases, by which the hub detects them.
func awaitLeases(ctx context.Context, member string) {
	GinkgoHelper()
	leases := coordinationv1client.NewForConfigOrDie(testEnv.Members[member].Config)
	for _, key := range provider.Leases() {
		Eventually(func() error {
			_, err := leases.Leases(key.Namespace).Get(ctx, key.Name, metav1.GetOptions{})
			return err
		}).WithContext(ctx).Should(Succeed())
	}
}

// The hub's log is needed to diagnose a failure.
var _ = JustAfterEach(func() {
	if !CurrentSpecReport().Failed() {
		return
	}
	text, err := os.ReadFile(filepath.Join(testEnv.World.Dir(), "windlass-hub.log"))
	if err != nil {
		return
	}
	lines := bytes.Split(text, []byte("\n"))
	const shown = 200
	GinkgoWriter.Printf("the last lines of the hub:\n%s\n", bytes.Join(lines[max(0, len(lines)-shown):], []byte("\n")))
})
