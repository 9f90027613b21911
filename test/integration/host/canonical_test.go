// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package host_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/provider"
)

var theirs = protocol.Provider

const withoutControllers = "--without-canonical-controllers"

// standalone runs the real windlass-engine with the RBAC permissions of config/engine, behind a proxy that can kill it.
type standalone struct {
	*env.Management
	world              *env.World
	kinds              capi.Kinds
	binary, kubeconfig string

	mu      sync.Mutex
	process *env.Program
	// killedAfter has the writes after which the engine was killed. It is nil unless that is wanted.
	killedAfter map[string]bool
}

func newStandalone(ctx context.Context) *standalone {
	t, s := GinkgoTB(), &standalone{}
	s.world, s.Management = startEnv(t, nil)
	apply(t, s.Management, "engine/kustomize/objects.yaml")
	cfg := rest.CopyConfig(s.Config)
	cfg.Impersonate.UserName = "system:serviceaccount:windlass-system:windlass-engine"
	cfg.Wrap(s.killAfterWrites)
	transport, err := rest.TransportFor(cfg)
	Expect(err).NotTo(HaveOccurred())
	proxy, err := env.ReverseProxy(cfg.Host, transport)
	Expect(err).NotTo(HaveOccurred())
	server := httptest.NewServer(proxy)
	DeferCleanup(func() {
		s.process.Kill()
		server.Close()
	})
	s.kubeconfig = filepath.Join(t.TempDir(), "kubeconfig")
	Expect(clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters: map[string]*clientcmdapi.Cluster{"mc": {Server: server.URL}},
		Contexts: map[string]*clientcmdapi.Context{"mc": {Cluster: "mc"}}, CurrentContext: "mc",
	}, s.kubeconfig)).To(Succeed())
	s.kinds, err = capi.Discover(s.Client.RESTMapper(), capi.DefaultControlPlanes())
	Expect(err).NotTo(HaveOccurred())
	s.binary, err = s.world.Build(ctx, "windlass-engine")
	Expect(err).NotTo(HaveOccurred())
	return s
}

// killAfterWrites kills the engine before it gets the response to a patch, once for each object and set of annotations. Killing it
// after each record of an attempt would let no refresh through.
func (s *standalone) killAfterWrites(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(r *http.Request) (*http.Response, error) {
		if r.Method != http.MethodPatch {
			return next.RoundTrip(r)
		}
		var body bytes.Buffer
		var patch metav1.PartialObjectMetadata
		if err := json.NewDecoder(io.TeeReader(r.Body, &body)).Decode(&patch); err != nil {
			return nil, err
		}
		r.Body = io.NopCloser(&body)
		response, err := next.RoundTrip(r)
		write := fmt.Sprint(r.URL.Path, slices.Sorted(maps.Keys(patch.Annotations)))
		s.mu.Lock()
		defer s.mu.Unlock()
		if err == nil && response.StatusCode == http.StatusOK && s.killedAfter != nil && !s.killedAfter[write] {
			s.killedAfter[write] = true
			s.process.Kill()
		}
		return response, err
	})
}

// setKills returns the number of kills so far.
func (s *standalone) setKills(killedAfter map[string]bool) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	kills := len(s.killedAfter)
	s.killedAfter = killedAfter
	return kills
}

func (s *standalone) restart(ctx context.Context, flags ...string) {
	GinkgoHelper()
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.process != nil {
		s.process.Kill()
	}
	lease := &coordinationv1.Lease{Namespace: metav1.NamespaceSystem, Name: protocol.AgentLease}
	Expect(client.IgnoreNotFound(s.Client.Delete(ctx, lease))).To(Succeed())
	var err error
	s.process, err = s.world.Run("engine", s.binary, append(flags, "--kubeconfig="+s.kubeconfig, "--allow-member-addresses=127.0.0.0/8",
		"--health-probe-bind-address=0", "--snap-folders=/var/snaps", "--lease-duration=2m", "--lease-renew-deadline=1m")...)
	Expect(err).NotTo(HaveOccurred())
}

// add creates a cluster with the control plane <name>-cp and the MachineDeployment <name>-md.
func (s *standalone) add(ctx context.Context, name, at string, controlPlane, workers int32) *env.Cluster {
	GinkgoHelper()
	c, err := s.Cluster(ctx, build.Cluster("shop", name).ControlPlane(controlPlane).Pool("md", workers).At(at))
	Expect(err).NotTo(HaveOccurred())
	return c
}

func (s *standalone) kindOf(name string) schema.GroupVersionKind {
	switch {
	case !strings.Contains(name, "-"):
		return s.kinds.Cluster
	case strings.HasSuffix(name, "-cp"):
		return s.kinds.ControlPlanes[0]
	case strings.HasSuffix(name, "-md"):
		return s.kinds.MachineDeployment
	}
	return s.kinds.Machine
}

func (s *standalone) set(name, key, value string) {
	annotate(GinkgoTB(), s.Client, s.kindOf(name), name, map[string]string{key: value})
}

func (s *standalone) remove(ctx context.Context, name, key string) {
	GinkgoHelper()
	patch := client.RawPatch("application/merge-patch+json", fmt.Appendf(nil, `{"metadata": {"annotations": {%q: null}}}`, key))
	Expect(s.Client.Patch(ctx, capi.Named(s.kindOf(name), "shop", name), patch)).To(Succeed())
}

func (s *standalone) annotations(name string) map[string]string {
	return get(GinkgoTB(), s.Client, s.kindOf(name), name).GetAnnotations()
}

func (s *standalone) marks(name string) protocol.Annotations { return theirs.Read(s.annotations(name)) }

func (s *standalone) awaitDone(release string, names ...string) {
	GinkgoHelper()
	for _, name := range names {
		Eventually(s.annotations, 2*eventuallyTimeout, often).WithArguments(name).Should(And(
			HaveKeyWithValue(theirs.Status, protocol.StatusDone), HaveKeyWithValue(theirs.Release, release), Satisfy(protocol.IsIdle),
			Not(HaveKey(theirs.LastFailed))), name)
	}
}

func (s *standalone) awaitFailure(name string) {
	GinkgoHelper()
	Eventually(s.annotations, eventuallyTimeout, often).WithArguments(name).Should(And(
		HaveKeyWithValue(theirs.Status, protocol.StatusFailed), HaveKey(theirs.LastFailed), HaveKey(theirs.To)))
}

// refreshes returns the machines of a cluster in the order of their refreshes.
func (s *standalone) refreshes(c *env.Cluster, machines ...string) (refreshed []string) {
	for _, p := range s.world.Sim().Log() {
		if i := slices.IndexFunc(machines, func(m string) bool { return c.Node(m) == p.Node }); i >= 0 {
			refreshed = append(refreshed, machines[i])
		}
	}
	return refreshed
}

func (s *standalone) awaitWarning(ctx context.Context, name, pattern string) {
	GinkgoHelper()
	Eventually(func() ([]corev1.Event, error) {
		var warnings corev1.EventList
		err := s.Client.List(ctx, &warnings, client.MatchingFields{"involvedObject.name": name, "type": corev1.EventTypeWarning})
		return warnings.Items, err
	}, 2*eventuallyTimeout, often).Should(ConsistOf(HaveField("Message", MatchRegexp(pattern))))
}

// startProvider runs Canonical's controllers until the spec ends. Their Leases stay.
func startProvider(ctx context.Context, s *standalone) {
	GinkgoHelper()
	go func() { _ = provider.New(s.Config, provider.Options{Requeue: often}).Run(ctx) }()
	Eventually(func() error { return s.Client.Get(ctx, provider.Leases()[0], &coordinationv1.Lease{}) }, eventuallyTimeout, often).Should(Succeed())
}

var _ = Describe("Canonical's annotation", Ordered, ContinueOnFailure, func() {
	var s *standalone
	BeforeAll(func(ctx SpecContext) { s = newStandalone(ctx) })
	BeforeEach(func(ctx SpecContext) { s.restart(ctx, withoutControllers) })

	It("upgrades a control plane, and then the MachineDeployment that the version guard has refused", func(ctx SpecContext) {
		c, machines := s.add(ctx, "minor", "v1.33.4", 3, 1), []string{"minor-cp-0", "minor-cp-1", "minor-cp-2", "minor-md-0"}
		s.set("minor-md", theirs.To, target)
		s.awaitFailure("minor-md")
		s.awaitWarning(ctx, "minor-md", "upgrade the control plane first")
		s.set("minor-cp", theirs.To, target)
		Eventually(s.marks, eventuallyTimeout, often).WithArguments("minor-cp").Should(HaveField("Status", protocol.StatusInProgress))
		s.awaitDone(target, append([]string{"minor-cp", "minor-md"}, machines...)...)
		Expect(s.refreshes(c, machines...)).To(Equal(machines))
	})

	It("upgrades annotated Machines one at a time, to a revision and a local path", func(ctx SpecContext) {
		const revision, file = "revision=4200", "localPath=/var/snaps/k8s.snap"
		s.world.Sim().Release(revision, version)
		s.world.Sim().Release(file, version)
		c, machines := s.add(ctx, "each", "v1.34.0", 3, 0), []string{"each-cp-0", "each-cp-1", "each-cp-2"}
		finish := make(chan struct{})
		Expect(s.world.Sim().Script(c.Node("each-cp-2"), k8sd.Done(0).Until(finish))).To(Succeed())
		refreshed := func() []string { return s.refreshes(c, machines...) }
		s.set("each-cp-2", theirs.To, revision)
		Eventually(refreshed, eventuallyTimeout, often).Should(HaveLen(1))
		Expect(s.Client.Get(ctx, client.ObjectKey{Namespace: "shop", Name: protocol.LockName("each")}, &corev1.ConfigMap{})).To(Succeed())
		s.set("each-cp-1", theirs.To, file)
		Consistently(refreshed, time.Second, often).Should(HaveLen(1))
		close(finish)
		s.awaitDone(revision, "each-cp-2")
		s.awaitDone(file, "each-cp-1")
		Eventually(s.annotations, eventuallyTimeout, often).WithArguments("each-cp").Should(Satisfy(protocol.IsIdle))
		Expect(refreshed()).To(Equal([]string{"each-cp-2", "each-cp-1"}))
		Expect(s.marks("each-cp")).To(BeZero())
	})

	It("takes down a single control plane machine only with the plan that its warning names", func(ctx SpecContext) {
		const plan = `{"allowSingleControlPlane":true}`
		s.add(ctx, "single", "v1.34.0", 1, 0)
		s.set("single-cp-0", theirs.To, target)
		s.awaitFailure("single-cp-0")
		s.awaitWarning(ctx, "single-cp-0", "annotate single-cp with windlass.dev/plan='"+plan)
		s.set("single-cp", protocol.PlanKey, plan)
		s.awaitDone(target, "single-cp-0")
	})

	It("fails after the last attempt, and starts again only after its removal", func(ctx SpecContext) {
		c := s.add(ctx, "bad", "v1.34.0", 1, 2)
		Expect(s.world.Sim().Script(c.Node("bad-md-0"), k8sd.Error(0, "the disk is full"), k8sd.Done(0))).To(Succeed())
		s.set("bad-md", protocol.PlanKey, `{"maxAttempts":1}`)
		s.set("bad-md", theirs.To, target)
		s.awaitFailure("bad-md")
		Consistently(func() []string {
			s.set("bad-md", theirs.To, target)
			return s.refreshes(c, "bad-md-0", "bad-md-1")
		}, time.Second, often).Should(Equal([]string{"bad-md-0"}))
		s.remove(ctx, "bad-md", theirs.To)
		s.remove(ctx, "bad-md", protocol.PlanKey)
		Eventually(s.marks, eventuallyTimeout, often).WithArguments("bad-md-0").Should(BeZero())
		s.set("bad-md", theirs.To, target)
		s.awaitDone(target, "bad-md")
	})

	It("refreshes each machine once, although the engine is killed after each write and a tool keeps applying it", func(ctx SpecContext) {
		c := s.add(ctx, "kill", "v1.34.0", 1, 2)
		s.setKills(map[string]bool{})
		s.set("kill-md", protocol.PlanKey, `{"timeout":"8s","backoff":"100ms"}`)
		reapply := func() protocol.Annotations {
			if s.process.Ended() != nil {
				s.restart(ctx, withoutControllers)
			}
			s.set("kill-md", theirs.To, target)
			return s.marks("kill-md")
		}
		Eventually(reapply, 5*time.Minute, often).Should(HaveField("Release", target))
		Consistently(reapply, 2*time.Second, often).Should(HaveField("Status", protocol.StatusDone))
		Expect(s.setKills(nil)).To(BeNumerically(">", 15))
		s.awaitDone(target, "kill-md-0", "kill-md-1")
		Expect(s.refreshes(c, "kill-md-0", "kill-md-1")).To(Equal([]string{"kill-md-0", "kill-md-1"}))
	})

	It("starts no machine without the flag, beside an expired Lease, or under the claim of a hub", func(ctx SpecContext) {
		s.restart(ctx)
		c := s.add(ctx, "wait", "v1.34.0", 1, 1)
		refreshed := func() []string { return s.refreshes(c, "wait-md-0") }
		s.set("wait-md", theirs.To, target)
		s.awaitWarning(ctx, "wait-md", "windlass.dev/in-place-upgrade-to .* "+withoutControllers)

		lease := &coordinationv1.Lease{Namespace: "default", Name: protocol.ProviderLeases()[1]}
		Expect(s.Client.Create(ctx, lease)).To(Succeed())
		s.restart(ctx, withoutControllers)
		Consistently(refreshed, 3*time.Second, often).Should(BeEmpty())

		s.set("wait", protocol.ClaimKey, `{"hub":"other"}`)
		Expect(s.Client.Delete(ctx, lease)).To(Succeed())
		s.restart(ctx, withoutControllers)
		Consistently(refreshed, 3*time.Second, often).Should(BeEmpty())

		s.remove(ctx, "wait", protocol.ClaimKey)
		s.awaitDone(target, "wait-md")
	})

	It("is not needed beside Canonical's controllers, where the engine's key has the same guard and plan", func(ctx SpecContext) {
		s.restart(ctx)
		c, machines := s.add(ctx, "own", "v1.33.4", 1, 1), []string{"own-cp-0", "own-md-0"}
		startProvider(ctx, s)
		status := func(name string) string { return keys.Read(s.annotations(name)).Status }
		s.set("own-md", keys.To, target)
		s.awaitWarning(ctx, "own-md", "upgrade the control plane first")
		Expect(s.annotations("own-md")).To(And(HaveKeyWithValue(keys.Status, protocol.StatusFailed), HaveKey(keys.LastFailed)))
		s.set("own-cp", protocol.PlanKey, `{"allowSingleControlPlane":true}`)
		s.set("own-cp", keys.To, target)
		Eventually(status, 2*eventuallyTimeout, often).WithArguments("own-md").Should(Equal(protocol.StatusDone))
		Expect(s.refreshes(c, machines...)).To(Equal(machines))
	})

	It("is left to Canonical's controllers despite the flag", func(ctx SpecContext) {
		c := s.add(ctx, "both", "v1.34.0", 1, 2)
		s.world.Sim().Default(k8sd.Done(0).UntilPolled())
		startProvider(ctx, s)
		s.set("both-md", theirs.To, target)
		s.awaitDone(target, "both-md")
		for _, name := range []string{"both-md", "both-md-0", "both-md-1"} {
			Expect(s.annotations(name)).NotTo(HaveKey(HavePrefix(protocol.OwnPrefix)), "each refresh by the engine leaves a record")
		}
		Expect(s.refreshes(c, "both-md-0", "both-md-1")).To(ContainElements("both-md-0", "both-md-1"))
	})
})
