// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/safety"
	"github.com/windlass-dev/windlass/test/build"
)

// acquirers is how many machines want the lock at once.
const acquirers = 200

var _ = Describe("A lock that two engines share", func() {
	It("is taken by one of 200 machines that want it at once, and by no more", func(ctx SpecContext) {
		cluster, machines := createContenders(ctx)
		replicas := [2]safety.Lock{replica(), replica()}
		held := make([]bool, acquirers)
		together(func(i int) error {
			return retryOnConflict(func() (err error) {
				held[i], err = replicas[i%2].Acquire(ctx, cluster, machines[i])
				return err
			})
		})
		Expect(held).To(WithTransform(count, Equal(1)))
		Expect(replicas[0].Holder(ctx, cluster)).To(HaveField("Name", machines[slices.Index(held, true)].Name))

		By("Releasing it concurrently")
		together(func(i int) error {
			return retryOnConflict(func() error { return replicas[i%2].Release(ctx, cluster, holderOf(machines[i])) })
		})
		Expect(replicas[1].Holder(ctx, cluster)).To(BeNil())
	}, NodeTimeout(3*time.Minute))
})

// replica is the lock of one engine, with a connection of its own.
func replica() safety.Lock {
	GinkgoHelper()
	c, err := client.New(testEnv.member.Config, client.Options{Scheme: testEnv.member.Client.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	return safety.Lock{Member: member.Member{
		Cache: c, Live: c, Writer: c, Kinds: testEnv.kinds, Clock: clock.RealClock{},
	}}
}

// createContenders creates machines that compete for the lock of a cluster.
func createContenders(ctx context.Context) (capi.Cluster, []capi.Machine) {
	GinkgoHelper()
	namespace := &corev1.Namespace{GenerateName: "locks-"}
	Expect(testEnv.member.Client.Create(ctx, namespace)).To(Succeed())
	spec := build.Cluster(namespace.Name, "race").ControlPlane(acquirers)
	machines := make([]capi.Machine, acquirers)
	planned := spec.Machines()
	together(func(i int) error {
		planned[i].OwnerReferences = nil // Their owners do not exist.
		if err := testEnv.member.Client.Create(ctx, planned[i]); err != nil {
			return err
		}
		machines[i] = capi.Machine{Namespace: namespace.Name, Name: planned[i].Name, UID: planned[i].UID}
		return nil
	})
	return capi.Cluster{Namespace: namespace.Name, Name: "race", UID: "uid-race"}, machines
}

// together calls do for all acquirers concurrently.
func together(do func(i int) error) {
	GinkgoHelper()
	failures := make([]error, acquirers)
	var all sync.WaitGroup
	for i := range acquirers {
		all.Go(func() { failures[i] = do(i) })
	}
	all.Wait()
	Expect(errors.Join(failures...)).To(Succeed())
}

// retryOnConflict repeats do for as long as it returns ErrStale.
func retryOnConflict(do func() error) error {
	for {
		if err := do(); !errors.Is(err, member.ErrStale) {
			return err
		}
	}
}

func holderOf(m capi.Machine) safety.LockHolder {
	return safety.LockHolder{Namespace: m.Namespace, Name: m.Name, UID: m.UID}
}

func count(held []bool) int {
	n := 0
	for _, h := range held {
		if h {
			n++
		}
	}
	return n
}
