// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package scale_test

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
	"golang.org/x/sync/errgroup"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	hubmodel "github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
)

const (
	clustersOfMember  = 10
	machinesOfCluster = 5
)

// hub is a hub whose management clusters share one API server. Each has its own namespace and address.
type hub struct {
	*fleet.Fleet

	tb      testing.TB
	api     managementServer
	process *env.Program
	members []*env.Proxy
	metrics string // address
	flags   []string
	// clusterAPI registers management clusters for replacement.
	clusterAPI bool
	// workloadAccess is set in each registration.
	workloadAccess fleetv1.WorkloadAccess
	// peak is the most memory that it was seen to use.
	peak float64
}

// managementServer is the API server of all management clusters. Several hubs may share it.
type managementServer struct {
	*env.Management

	world *env.World
}

func TestMain(m *testing.M) {
	log.SetLogger(logr.Discard())
	m.Run()
}

func must(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}

func until(tb testing.TB, every time.Duration, is func() bool) time.Duration {
	tb.Helper()
	begin := time.Now()
	must(tb, wait.PollUntilContextTimeout(tb.Context(), every, 15*time.Minute, true, func(context.Context) (bool, error) { return is(), nil }))
	return time.Since(begin)
}

func name(member int) string { return fmt.Sprintf("m-%04d", member) }

func clusterName(cluster int) string { return fmt.Sprintf("wc-%04d", cluster) }

// start makes namespaces with healthy clusters, and starts a hub that knows none of them.
func start(tb testing.TB, namespaces, clusters int, flags ...string) *hub {
	tb.Helper()
	h := newHub(tb, flags...)
	h.createClusters(namespaces, clusters)
	h.run(h.StartHub)
	return h
}

// newHub starts the API server of a hub.
func newHub(tb testing.TB, flags ...string) *hub {
	tb.Helper()
	f, err := fleet.Start(tb.Context(), io.Discard)
	must(tb, err)
	tb.Cleanup(func() { _ = f.Close() })
	return &hub{Fleet: f, tb: tb, flags: flags}
}

// createClusters starts the API server of the management clusters, and waits until its clusters are healthy.
func (h *hub) createClusters(namespaces, clusters int) {
	tb, ctx := h.tb, h.tb.Context()
	server, err := h.World.Management(ctx, "members")
	must(tb, err)
	h.api = managementServer{server, h.World}
	must(tb, h.api.Client.Create(ctx, &coordinationv1.Lease{
		Namespace: "default", Name: protocol.ProviderLeases()[0],
		Spec: coordinationv1.LeaseSpec{RenewTime: new(metav1.NewMicroTime(time.Now().AddDate(1, 0, 0)))},
	}))
	var all errgroup.Group
	all.SetLimit(16)
	for i := range namespaces * clusters {
		cluster := clusterName(i % clusters)
		spec := build.Cluster(name(i/clusters), cluster).ControlPlane(3).Pool("a", machinesOfCluster-3).Label("name", cluster)
		all.Go(func() error { return h.api.AddSimulated(ctx, spec, "v1.33.9") })
	}
	must(tb, all.Wait())
	for i := range namespaces * clusters {
		until(tb, time.Second, func() bool {
			c := &clusterv1.Cluster{}
			must(tb, h.api.Client.Get(ctx, client.ObjectKey{Namespace: name(i / clusters), Name: clusterName(i % clusters)}, c))
			return meta.IsStatusConditionTrue(c.Status.Conditions, clusterv1.AvailableCondition)
		})
	}
	admin := setup.Member{Client: h.api.Client, Config: h.api.Config}
	access := fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, ClusterAPI: h.clusterAPI, WorkloadAccess: h.workloadAccess}
	if h.workloadAccess != "" { // That is granted only for named namespaces.
		access.Namespaces = []string{name(0)}
	}
	must(tb, admin.Allow(ctx, setup.Registration{Name: "members", Spec: access}))
}

// run starts a hub of this build, which is measured from then on.
func (h *hub) run(start func(flags ...string) error) {
	must(h.tb, start(h.nextFlags()...))
	h.process = h.RunningHub()
	h.usageAfter(0) // it has its port before a management cluster can take it
}

// runBinary is like run for another build.
func (h *hub) runBinary(path string) {
	account, err := fleet.HubsAccount(h.tb.Context(), h.Server)
	must(h.tb, err)
	kubeconfig := filepath.Join(h.World.Dir(), "hub.kubeconfig")
	must(h.tb, os.WriteFile(kubeconfig, account, 0o600))
	h.process, err = h.World.Run("windlass-hub", path, append([]string{
		"--kubeconfig=" + kubeconfig, "--hub-id=hub", "--allow-member-addresses=127.0.0.0/8", "--health-probe-bind-address=0",
		"--leader-election-lease-duration=2m", "--leader-election-renew-deadline=1m",
	}, h.nextFlags()...)...)
	must(h.tb, err)
	h.usageAfter(0)
}

// nextFlags chooses the metrics address of the next process, and returns its flags. The probe interval is the default.
func (h *hub) nextFlags() []string {
	free, err := (&net.ListenConfig{}).Listen(h.tb.Context(), "tcp", "127.0.0.1:0")
	must(h.tb, err)
	h.metrics = free.Addr().String()
	must(h.tb, free.Close())
	return append([]string{"--metrics-bind-address=" + h.metrics, "--probe-interval=30s"}, h.flags...)
}

// fill copies the first namespace or cluster until there are want of them.
func (h *hub) fill(named func(int) string, have, want int) {
	var others []string
	for i := have; i < want; i++ {
		others = append(others, named(i))
	}
	must(h.tb, h.api.Copy(h.tb.Context(), named(0), others...))
}

// register makes one more management cluster known to the hub, as `windlass register` does.
func (h *hub) register(namespace string) *fleetv1.ManagementCluster {
	ctx := h.tb.Context()
	// Copied objects have no Namespace, and without one the API server refuses the write that the hub tries until it is confined.
	must(h.tb, client.IgnoreAlreadyExists(h.api.Client.Create(ctx, &corev1.Namespace{Name: namespace})))
	proxy, err := h.api.world.Proxy(h.api.Server, name(len(h.members)))
	must(h.tb, err)
	h.members = append(h.members, proxy)
	admin := setup.Member{Client: h.api.Client, Config: h.api.Config, Server: proxy.Config.Host}
	credential, _, err := admin.Credential(ctx, proxy.Name, 30*24*time.Hour)
	must(h.tb, err)
	spec := fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, ClusterAPI: h.clusterAPI, WorkloadAccess: h.workloadAccess, Namespaces: []string{namespace}}
	secret, mc := setup.Registration{Name: proxy.Name, Spec: spec}.HubObjects(env.HubNamespace, "test", credential)
	must(h.tb, h.Hub.Create(ctx, secret))
	must(h.tb, h.Hub.Create(ctx, mc))
	return mc
}

// usage is the hub's resource usage since its start.
type usage struct {
	cpu        float64 // seconds
	memory     float64 // bytes, resident
	goroutines float64
	calls      float64 // requests to management clusters
	hubCalls   float64 // requests to its own API server
}

// readMetrics reads the hub's own metrics.
func (h *hub) readMetrics(ctx context.Context) (usage, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+h.metrics+"/metrics", nil)
	if err != nil {
		return usage{}, err
	}
	request.Header.Set("Authorization", "Bearer "+h.Server.Config.BearerToken)
	here := &http.Client{Transport: &http.Transport{
		DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, // The hub generates its certificate at startup.
	}}
	answer, err := here.Do(request)
	if err != nil {
		return usage{}, err
	}
	defer func() { _ = answer.Body.Close() }()
	parser := expfmt.NewTextParser(model.UTF8Validation)
	all, err := parser.TextToMetricFamilies(answer.Body)
	if err != nil {
		return usage{}, err
	}
	gauge := func(name string) float64 { return all[name].GetMetric()[0].GetGauge().GetValue() }
	u := usage{
		cpu:    all["process_cpu_seconds_total"].GetMetric()[0].GetCounter().GetValue(),
		memory: gauge("process_resident_memory_bytes"), goroutines: gauge("go_goroutines"),
	}
	for _, m := range all["rest_client_requests_total"].GetMetric() {
		for _, l := range m.GetLabel() {
			switch {
			case l.GetName() != "host":
			case strings.HasSuffix(h.Server.Config.Host, l.GetValue()):
				u.hubCalls += m.GetCounter().GetValue()
			default:
				u.calls += m.GetCounter().GetValue()
			}
		}
	}
	return u, nil
}

// usageAfter returns the usage after a pause, as soon as the hub's metrics can be read.
func (h *hub) usageAfter(pause time.Duration) usage {
	time.Sleep(pause)
	var u usage
	until(h.tb, time.Second, func() bool {
		must(h.tb, h.process.Ended())
		var err error
		u, err = h.readMetrics(h.tb.Context())
		return err == nil
	})
	h.peak = max(h.peak, u.memory)
	return u
}

// await polls a slow condition and samples the hub's memory meanwhile. It polls a large fleet less often, because
// that is expensive.
func (h *hub) await(is func() bool) {
	h.tb.Helper()
	until(h.tb, time.Second*time.Duration(1+len(h.members)/60), func() bool {
		h.usageAfter(0)
		return is()
	})
}

// awaitHealthy waits until the hub has found the given number of clusters healthy in each management cluster.
func (h *hub) awaitHealthy(each int) {
	left := h.members
	h.await(func() bool {
		for ; len(left) > 0; left = left[1:] {
			clusters := &fleetv1.WorkloadClusterList{}
			must(h.tb, h.Hub.List(h.tb.Context(), clusters, client.MatchingLabels{inventory.ManagementClusterLabel: left[0].Name},
				&client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: "0"}})) // from the API server's cache
			if len(clusters.Items) != each || slices.ContainsFunc(clusters.Items, func(wc fleetv1.WorkloadCluster) bool {
				return !meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition)
			}) {
				return false
			}
		}
		return true
	})
}

// rolloutOf is the rollout of a policy; without a name if there is none.
func rolloutOf(tb testing.TB, hub client.Client, p *fleetv1.RolloutPolicy) *fleetv1.Rollout {
	tb.Helper()
	rollouts := &fleetv1.RolloutList{}
	must(tb, hub.List(tb.Context(), rollouts, client.MatchingLabels{hubmodel.PolicyLabel: p.Name}))
	if len(rollouts.Items) == 0 {
		return &fleetv1.Rollout{}
	}
	return &rollouts.Items[0]
}

func pause(tb testing.TB, hub client.Client, p *fleetv1.RolloutPolicy, paused bool) {
	tb.Helper()
	must(tb, hub.Patch(tb.Context(), p, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"paused":%t}}`, paused))))
}
