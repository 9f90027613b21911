// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package env runs a test environment on one machine: one etcd, and real API servers for the hub, management clusters and
// workload clusters. Each workload node has a kubelet endpoint that forwards to a simulated k8sd. Both tests and demos use
// the package. Closing an environment stops its processes and removes its temporary files.
package env

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/clock"

	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/test/k8sd"
)

// HubNamespace is the namespace of the fleet's objects on the hub.
const HubNamespace = "fleet"

// Outbound returns rules that allow connections to loopback addresses, where all servers of the environment listen.
func Outbound() outbound.Rules {
	return outbound.Rules{Allow: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}}
}

// Options configures a World. The zero value is valid.
type Options struct {
	// Log receives progress messages, if it is set.
	Log io.Writer
	// Dir holds logs, certificates and etcd's data, and is kept after Close. Defaults to a temporary directory that Close removes.
	Dir string
	// HubCRDs is the directory of the hub's CRDs. Defaults to config/chart/templates/crds.
	HubCRDs string
	// Clock is used by the simulated k8sd. Defaults to the real clock.
	Clock clock.Clock
}

// World is a test environment: one etcd and the API servers that use it. Its methods may be called concurrently to speed up setup.
type World struct {
	opts     Options
	root     string // repository directory
	dir      string
	binaries string
	cert     *Certificate // shared by all servers
	etcd     string
	sim      *k8sd.Simulator
	table    *nodeTable
	shared   workloadOnce

	mu      sync.Mutex
	closers []func() error
}

// workloadOnce holds the shared workload API server, which is started on first use.
type workloadOnce struct {
	mu     sync.Mutex
	server *workload
}

// Start creates an empty environment. ctx applies only to startup; the environment runs until Close or until this process exits.
func Start(ctx context.Context, opts Options) (*World, error) {
	if opts.Log == nil {
		opts.Log = io.Discard
	}
	w := &World{opts: opts, table: newNodeTable()}
	if err := w.start(ctx); err != nil {
		return nil, errors.Join(err, w.Close())
	}
	return w, nil
}

func (w *World) start(ctx context.Context) error {
	var err error
	if w.root, err = RepositoryRoot(); err != nil {
		return err
	}
	if w.binaries, err = (Search{Root: w.root, Log: w.opts.Log}).Dir(ctx); err != nil {
		return fmt.Errorf("finding etcd and kube-apiserver: %w", err)
	}
	if err := w.makeDir(); err != nil {
		return err
	}
	if w.cert, err = NewCertificate(w.dir, net.IPv4(127, 0, 0, 1)); err != nil {
		return fmt.Errorf("making a certificate: %w", err)
	}
	w.sim, err = k8sd.New(k8sd.Options{Nodes: w.table, Clock: w.opts.Clock, Log: w.opts.Log})
	if err != nil {
		return err
	}
	w.onClose(func() error { w.sim.Close(); return nil })
	return onFreePorts(2, func(ports []int) error { return w.startEtcd(ctx, ports[0], ports[1]) })
}

func (w *World) makeDir() error {
	if w.dir = w.opts.Dir; w.dir != "" {
		return os.MkdirAll(w.dir, 0o755)
	}
	dir, err := os.MkdirTemp("", "windlass-world-")
	if err != nil {
		return err
	}
	w.dir = dir
	w.onClose(func() error { return os.RemoveAll(dir) })
	return nil
}

func (w *World) startEtcd(ctx context.Context, clientPort, peerPort int) error {
	w.etcd = fmt.Sprintf("http://127.0.0.1:%d", clientPort)
	peer := fmt.Sprintf("http://127.0.0.1:%d", peerPort)
	path := filepath.Join(w.binaries, "etcd")
	command := []string{
		path,
		"--data-dir=" + filepath.Join(w.dir, fmt.Sprintf("etcd-%d", clientPort)), "--unsafe-no-fsync", "--log-level=warn",
		"--listen-client-urls=" + w.etcd, "--advertise-client-urls=" + w.etcd,
		"--listen-peer-urls=" + peer, "--initial-advertise-peer-urls=" + peer, "--initial-cluster=default=" + peer,
	}
	// The API server requests no progress notifications from conda-forge's etcd 3.4, so a watch of an unchanged kind would time out.
	if version, _ := exec.CommandContext(ctx, path, "--version").Output(); bytes.Contains(version, []byte("Version: 3.4.")) {
		command = append(command, "--experimental-watch-progress-notify-interval=250ms")
	}
	p, err := start("etcd", filepath.Join(w.dir, "etcd.log"), command...)
	if err != nil {
		return err
	}
	err = p.waitFor(ctx, http.DefaultClient, w.etcd+"/health")
	if err != nil {
		p.kill()
		return err
	}
	w.onClose(func() error { p.kill(); return nil })
	return nil
}

// Close stops all components in reverse order and removes temporary files. It is idempotent.
func (w *World) Close() error {
	w.mu.Lock()
	closers := w.closers
	w.closers = nil
	w.mu.Unlock()
	var errs []error
	for i := range closers {
		errs = append(errs, closers[len(closers)-1-i]())
	}
	return errors.Join(errs...)
}

func (w *World) onClose(f func() error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.closers = append(w.closers, f)
}

// Sim returns the k8sd simulator of all nodes. It identifies nodes by the names that Cluster.Node returns.
func (w *World) Sim() *k8sd.Simulator { return w.sim }

// Dir returns the directory that contains the log of each process.
func (w *World) Dir() string { return w.dir }

// Hub starts an API server with the hub's CRDs, its admission policies and the namespace "fleet". The given schemes are
// added to the built-in types of its Client.
func (w *World) Hub(ctx context.Context, schemes ...func(*runtime.Scheme) error) (*Server, error) {
	folder := w.opts.HubCRDs
	if folder == "" {
		folder = filepath.Join(w.root, "config", "chart", "templates", "crds")
	}
	crds, err := ReadCRDs(folder, "*.yaml")
	if err != nil {
		return nil, err
	}
	s, err := w.APIServer(ctx, "hub", schemes...)
	if err != nil {
		return nil, err
	}
	if err := s.install(ctx, crds); err != nil {
		return nil, fmt.Errorf("installing the hub's kinds: %w", err)
	}
	if err := s.ensureNamespace(ctx, HubNamespace); err != nil {
		return nil, err
	}
	if w.opts.HubCRDs != "" {
		return s, nil // The admission policies apply only to the repository's CRDs.
	}
	return s, s.installAdmission(ctx, w.root)
}

// Workload returns the API server shared by all workload clusters that have no dedicated one.
func (w *World) Workload(ctx context.Context) (*Server, error) {
	s, err := w.sharedWorkload(ctx)
	if err != nil {
		return nil, err
	}
	return s.Server, nil
}

func (w *World) sharedWorkload(ctx context.Context) (*workload, error) {
	w.shared.mu.Lock()
	defer w.shared.mu.Unlock()
	if w.shared.server != nil {
		return w.shared.server, nil
	}
	s, err := w.startWorkload(ctx, "workload")
	if err == nil {
		w.shared.server = s
	}
	return s, err
}

func (s *Server) ensureNamespace(ctx context.Context, name string) error {
	err := s.Client.Create(ctx, &corev1.Namespace{Name: name})
	if apierrors.IsAlreadyExists(err) {
		return nil
	}
	return err
}
