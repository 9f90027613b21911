// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/k8sd"
)

// theirs are the annotation keys of the providers, and ours those of the engine.
var (
	theirs = protocol.Provider
	ours   = protocol.OnMachine
)

// namespaces is a counter that gives each fixture its own namespace.
var namespaces atomic.Int32 //nolint:gochecknoglobals // specs share the environment

// fixture is the cluster of one spec. It records the upgrade requests on its machines.
type fixture struct {
	*env.Cluster

	member *env.Management

	mu sync.Mutex
	// requested lists the values of the providers' upgrade-to annotation, by machine.
	requested map[string][]string
}

// given creates a cluster "eu" that was upgraded in place to the old target, so its node groups have a release
// annotation that the providers act on. Machines are permitted to start.
func given(ctx context.Context, with func(build.ClusterSpec) build.ClusterSpec) *fixture {
	GinkgoHelper()
	spec := build.Cluster(fmt.Sprintf("shop-%d", namespaces.Add(1)), "eu").ControlPlane(0).At(oldVersion).
		Release(oldTarget).OwnerRelease(oldTarget).
		Annotate(protocol.StartBeforeKey, protocol.FormatStartBefore(time.Now().Add(time.Hour)))
	spec = with(spec)
	c, err := testEnv.member.Cluster(ctx, spec)
	Expect(err).NotTo(HaveOccurred())
	s := &fixture{Cluster: c, member: testEnv.member, requested: map[string][]string{}}
	s.recordRequests(ctx)
	DeferCleanup(s.reportOnFailure)
	Eventually(func(g Gomega) { // An event during a refresh request makes the providers send another (docs/development/in-place-upgrade-protocol.md).
		for _, m := range spec.Machines() {
			if capi.ParseMachine(s.object(ctx, g, m.Name)).ControlPlane {
				g.Expect(fmt.Sprint(s.object(ctx, g, m.Name).Object["status"])).To(ContainSubstring("EtcdMemberHealthy"))
			}
		}
	}).WithContext(ctx).Should(Succeed())
	return s
}

// reportOnFailure adds the final state of the objects and nodes to the report of a failed spec.
func (s *fixture) reportOnFailure(ctx context.Context) {
	if !CurrentSpecReport().Failed() {
		return
	}
	for _, kind := range []schema.GroupVersionKind{
		testEnv.kinds.ControlPlanes[0], testEnv.kinds.MachineDeployment, testEnv.kinds.Machine,
	} {
		list := capi.List(kind)
		Expect(s.member.Client.List(ctx, list, client.InNamespace(s.Namespace))).To(Succeed())
		for _, o := range list.Items {
			AddReportEntry(kind.Kind+" "+o.GetName(), o.GetAnnotations())
		}
	}
	for _, p := range testEnv.Sim().Log() {
		if strings.Contains(p.Node, "."+s.Namespace+".") {
			AddReportEntry("refresh of "+p.Node, p)
		}
	}
}

// notYetUpgraded is for machines that the providers refresh. With the release of an earlier upgrade they sometimes
// send a refresh twice, and a second one that finds nothing to do stays in progress forever.
func notYetUpgraded(with func(build.ClusterSpec) build.ClusterSpec) func(build.ClusterSpec) build.ClusterSpec {
	return func(c build.ClusterSpec) build.ClusterSpec { return with(c).Release("").OwnerRelease("") }
}

func (s *fixture) recordRequests(ctx context.Context) {
	GinkgoHelper()
	w, err := testEnv.watch.Watch(ctx, capi.List(testEnv.kinds.Machine), client.InNamespace(s.Namespace))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(w.Stop)
	go func() {
		for e := range w.ResultChan() {
			o, ok := e.Object.(*unstructured.Unstructured)
			if !ok {
				continue
			}
			if marks := theirs.Read(o.GetAnnotations()); marks.HasTo {
				s.mu.Lock()
				s.requested[o.GetName()] = append(s.requested[o.GetName()], marks.To)
				s.mu.Unlock()
			}
		}
	}()
}

// providerRequests returns the targets observed in the providers' annotations of a machine.
func (s *fixture) providerRequests(machine string) []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.requested[machine]
}

// kindOf derives the kind of a fixture's object from its name.
func kindOf(name string) schema.GroupVersionKind {
	switch {
	case name == "eu-cp":
		return testEnv.kinds.ControlPlanes[0]
	case strings.Count(name, "-") == 1:
		return testEnv.kinds.MachineDeployment
	}
	return testEnv.kinds.Machine
}

func (s *fixture) object(ctx context.Context, g Gomega, name string) *unstructured.Unstructured {
	GinkgoHelper()
	o := capi.Object(kindOf(name))
	g.Expect(s.member.Client.Get(ctx, types.NamespacedName{Namespace: s.Namespace, Name: name}, o)).To(Succeed())
	return o
}

// marks reads the annotations of an object under the given keys. The engine's keys differ between node groups and
// machines.
func (s *fixture) marks(ctx context.Context, g Gomega, k protocol.Keys, name string) protocol.Annotations {
	GinkgoHelper()
	if k == ours && kindOf(name) != testEnv.kinds.Machine {
		k = protocol.Own
	}
	return k.Read(s.object(ctx, g, name).GetAnnotations())
}

// annotate patches annotations as a user would. A nil value removes one.
func (s *fixture) annotate(ctx context.Context, name string, change map[string]any) {
	GinkgoHelper()
	body, err := json.Marshal(map[string]any{"metadata": map[string]any{"annotations": change}})
	Expect(err).NotTo(HaveOccurred())
	o := capi.Object(kindOf(name))
	o.SetNamespace(s.Namespace)
	o.SetName(name)
	Expect(s.member.Client.Patch(ctx, o, client.RawPatch(types.MergePatchType, body))).To(Succeed())
}

// requestUpgrade requests an upgrade of node groups from the engine.
func (s *fixture) requestUpgrade(ctx context.Context, owners ...string) {
	GinkgoHelper()
	plan := protocol.Plan{
		ExpectedVersion: ourVersion, MaxAttempts: 2, Backoff: protocol.Duration(100 * time.Millisecond),
	}.Format()
	for _, name := range owners {
		s.annotate(ctx, name, map[string]any{ours.To: ourTarget, protocol.PlanKey: plan})
	}
}

func (s *fixture) script(machine string, steps ...k8sd.Step) {
	GinkgoHelper()
	Expect(testEnv.Sim().Script(s.Node(machine), steps...)).To(Succeed())
}

// blockRefresh keeps the next refresh of machines running until unblock is called, so that a spec can act during
// it.
//
// The refresh also runs until its sender has polled it. The providers poll only when their cache shows the change
// ID. Before that they may send the refresh again, and if the first has finished by then, they wait for the second
// forever.
func (s *fixture) blockRefresh(machines ...string) (unblock func()) {
	GinkgoHelper()
	gate := make(chan struct{})
	for _, m := range machines {
		s.script(m, k8sd.Done(0).Until(gate).UntilPolled())
	}
	return func() { close(gate) }
}

// refreshes returns the targets of the refresh requests to a machine's node, in order.
func (s *fixture) refreshes(machine string) []string {
	targets := []string{}
	for _, p := range testEnv.Sim().Log() {
		if p.Node == s.Node(machine) {
			targets = append(targets, p.Target)
		}
	}
	return targets
}

// targets returns the refreshes of a machine without repetitions: the providers may send one twice.
func (s *fixture) targets(machine string) []string { return slices.Compact(s.refreshes(machine)) }

// inFlight waits until one of the machines has a change in progress under the given keys, and returns its name.
func (s *fixture) inFlight(ctx context.Context, k protocol.Keys, machines ...string) string {
	GinkgoHelper()
	found := ""
	Eventually(func(g Gomega) {
		for _, m := range machines {
			if s.marks(ctx, g, k, m).State() == protocol.InProgress {
				found = m
			}
		}
		g.Expect(found).NotTo(BeEmpty())
	}).WithContext(ctx).Should(Succeed())
	return found
}

// awaitDone waits until the engine reports that the node groups are done.
func (s *fixture) awaitDone(ctx context.Context, owners ...string) {
	GinkgoHelper()
	for _, name := range owners {
		Eventually(func(g Gomega) {
			g.Expect(s.marks(ctx, g, ours, name)).To(
				Equal(protocol.Annotations{Status: protocol.StatusDone, Release: ourTarget}), name)
		}).WithContext(ctx).Should(Succeed())
	}
}

// expectRetired asserts that the node groups have no annotation that the providers would act on.
func (s *fixture) expectRetired(ctx context.Context, g Gomega, owners ...string) {
	GinkgoHelper()
	for _, name := range owners {
		g.Expect(s.marks(ctx, g, theirs, name)).To(Equal(protocol.Annotations{}), name)
	}
}

// expectNoMoreRefreshes asserts that no machine gets another refresh or request within providerReactionTime.
func (s *fixture) expectNoMoreRefreshes(ctx context.Context, machines ...string) {
	GinkgoHelper()
	before := map[string][]string{}
	for _, m := range machines {
		before[m] = s.refreshes(m)
	}
	Consistently(func(g Gomega) {
		for _, m := range machines {
			g.Expect(s.refreshes(m)).To(Equal(before[m]), m)
			g.Expect(s.providerRequests(m)).To(BeEmpty(), m)
		}
	}).WithContext(ctx).Should(Succeed())
}
