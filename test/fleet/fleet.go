// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package fleet runs the real binaries against real API servers: one hub, management clusters with their engines,
// and workload clusters. Its methods stand in for a user's kubectl commands.
package fleet

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
)

// Member describes a management cluster to create.
type Member struct {
	Name string
	// Engine and Refresh are set on the ManagementCluster. Empty values select the defaults.
	Engine  fleetv1.Engine
	Refresh fleetv1.Refresh
	// WorkloadAccess is set on the ManagementCluster.
	WorkloadAccess fleetv1.WorkloadAccess
	// Labels are set on the ManagementCluster.
	Labels   map[string]string
	Clusters []build.ClusterSpec
	// Namespaces limits the watched namespaces. Empty means all.
	Namespaces []string
	// MaxConcurrentClusters limits concurrent upgrades. Zero means no limit.
	MaxConcurrentClusters int32
}

// Fleet is a hub with its management clusters.
type Fleet struct {
	World   *env.World
	Server  *env.Server
	Members map[string]*env.Management
	// Hub is the administrator's client of the hub; it can watch.
	Hub client.WithWatch

	hub      string // path of the binary
	running  *env.Program
	watching map[string]client.WithWatch // by member

	mu       sync.Mutex
	clusters map[string]*env.Cluster // by path: "<member>/<namespace>/<name>"
}

// Start creates the environment and the clusters, builds the binaries, and starts the agents of management
// clusters with engine: Agent. StartHub starts the hub. ctx bounds only the startup.
func Start(ctx context.Context, log io.Writer, members ...Member) (*Fleet, error) {
	w, err := env.Start(ctx, env.Options{Log: log})
	if err != nil {
		return nil, err
	}
	f := &Fleet{
		World: w, Members: map[string]*env.Management{}, watching: map[string]client.WithWatch{},
		clusters: map[string]*env.Cluster{},
	}
	if err := f.start(ctx, members); err != nil {
		_ = w.Close() // The first error is more informative.
		return nil, err
	}
	return f, nil
}

func (f *Fleet) start(ctx context.Context, members []Member) error {
	servers := make([]*env.Management, len(members))
	var parts errgroup.Group
	parts.Go(func() (err error) { f.Server, err = f.World.Hub(ctx, fleetv1.AddToScheme); return err })
	if len(members) > 0 { // otherwise it starts with the first cluster that needs it
		parts.Go(func() error { _, err := f.World.Workload(ctx); return err })
	}
	parts.Go(func() (err error) { f.hub, err = f.World.Build(ctx, "windlass-hub"); return err })
	for i, m := range members {
		parts.Go(func() (err error) { servers[i], err = f.World.Management(ctx, m.Name); return err })
	}
	if err := parts.Wait(); err != nil {
		return err
	}
	var err error
	if f.Hub, err = watching(f.Server, fleetv1.AddToScheme); err != nil {
		return err
	}
	for i, m := range members {
		f.Members[m.Name] = servers[i]
		if f.watching[m.Name], err = watching(servers[i].Server, clusterv1.AddToScheme); err != nil {
			return err
		}
		if err := f.populate(ctx, m); err != nil {
			return err
		}
	}
	return nil
}

func watching(s *env.Server, add func(*runtime.Scheme) error) (client.WithWatch, error) {
	scheme := runtime.NewScheme()
	if err := clientgoscheme.AddToScheme(scheme); err != nil {
		return nil, err
	}
	if err := add(scheme); err != nil {
		return nil, err
	}
	return client.NewWithWatch(s.Config, client.Options{Scheme: scheme})
}

// populate creates the clusters of a management cluster, registers it and starts its agent.
func (f *Fleet) populate(ctx context.Context, m Member) error {
	f.Members[m.Name].WorkloadAccess = m.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead)
	for _, spec := range m.Clusters {
		if _, err := f.AddCluster(ctx, m.Name, spec); err != nil {
			return err
		}
	}
	if err := f.register(ctx, m); err != nil || m.Engine != fleetv1.EngineAgent {
		return err
	}
	text, err := ServiceAccount(ctx, f.Members[m.Name].Server, "windlass-engine")
	if err != nil {
		return err
	}
	kubeconfig, err := f.store(m.Name, text)
	if err != nil {
		return err
	}
	engine, err := f.World.Build(ctx, "windlass-engine")
	if err != nil {
		return err
	}
	_, err = f.World.Run("engine-"+m.Name, engine, "--kubeconfig="+kubeconfig, "--allow-member-addresses=127.0.0.0/8",
		"--lease-duration="+lease.String(), "--lease-renew-deadline="+renewal.String(),
		"--metrics-bind-address=0", "--health-probe-bind-address=0", "--without-canonical-controllers")
	return err
}

// register registers a management cluster as `windlass register` does.
func (f *Fleet) register(ctx context.Context, m Member) error {
	spec := fleetv1.ManagementClusterSpec{
		Engine: m.Engine, Refresh: m.Refresh, Access: fleetv1.AccessUpgrade, Namespaces: m.Namespaces, WorkloadAccess: m.WorkloadAccess,
	}
	if m.MaxConcurrentClusters > 0 {
		spec.MaxConcurrentClusters = &m.MaxConcurrentClusters
	}
	return f.Register(ctx, f.Members[m.Name].Server, spec, m.Labels)
}

// Register makes a management cluster known to the hub, as `windlass register` does, with labels for its ManagementCluster.
func (f *Fleet) Register(ctx context.Context, s *env.Server, spec fleetv1.ManagementClusterSpec, labels map[string]string) error {
	spec.WorkloadAccess = cmp.Or(spec.WorkloadAccess, fleetv1.WorkloadAccessNone) // An absent value would require action.
	for _, name := range spec.Namespaces {
		namespace := &corev1.Namespace{Name: name}
		if err := client.IgnoreAlreadyExists(s.Client.Create(ctx, namespace)); err != nil {
			return err
		}
	}
	r := setup.Registration{Name: s.Name, Spec: spec}
	member := setup.Member{Client: s.Client, Config: s.Config, Server: s.Config.Host}
	if err := member.Allow(ctx, r); err != nil {
		return err
	}
	credential, _, err := member.Credential(ctx, s.Name, 30*24*time.Hour)
	if err != nil {
		return err
	}
	secret, mc := r.HubObjects(env.HubNamespace, "test", credential)
	if err := f.Hub.Create(ctx, secret); err != nil {
		return err
	}
	mc.Labels = labels
	return f.Hub.Create(ctx, mc)
}

// store writes a kubeconfig to the environment's directory.
func (f *Fleet) store(name string, kubeconfig []byte) (string, error) {
	path := filepath.Join(f.World.Dir(), name+".kubeconfig")
	return path, os.WriteFile(path, kubeconfig, 0o600)
}

// The Leases outlast any pause of a busy machine, because nothing restarts a process that loses its Lease.
const (
	lease   = 2 * time.Minute
	renewal = time.Minute
)

// StartHub starts the hub process. It may be called again after KillHub, because it expires the previous Lease.
// The given flags override its defaults.
func (f *Fleet) StartHub(flags ...string) error {
	if err := f.ExpireLease(); err != nil {
		return err
	}
	return f.StartNextHub(flags...)
}

// ExpireLease lets the next hub lead at once.
func (f *Fleet) ExpireLease() error {
	held := &coordinationv1.Lease{Namespace: config.Namespace, Name: "windlass-hub"}
	if err := client.IgnoreNotFound(f.Hub.Delete(context.Background(), held)); err != nil {
		return fmt.Errorf("letting the hub's Lease expire: %w", err)
	}
	return nil
}

// StartNextHub is StartHub for a hub that waits until the Lease of the last one has expired.
func (f *Fleet) StartNextHub(flags ...string) error {
	text, err := HubsAccount(context.Background(), f.Server)
	if err != nil {
		return err
	}
	kubeconfig, err := f.store("hub", text)
	if err != nil {
		return err
	}
	f.running, err = f.World.Run("windlass-hub", f.hub, append([]string{
		"--kubeconfig=" + kubeconfig, "--hub-id=hub", "--probe-interval=3s", "--allow-member-addresses=127.0.0.0/8",
		"--leader-election-lease-duration=" + lease.String(), "--leader-election-renew-deadline=" + renewal.String(),
		"--metrics-bind-address=0", "--health-probe-bind-address=0",
	}, flags...)...)
	return err
}

// RunningHub returns the hub process that was started last.
func (f *Fleet) RunningHub() *env.Program { return f.running }

// KillHub sends SIGKILL to the hub process.
func (f *Fleet) KillHub() { f.running.Kill() }

// Close stops all processes and API servers.
func (f *Fleet) Close() error { return f.World.Close() }
