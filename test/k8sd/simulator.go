// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package k8sd simulates k8sd on many nodes. It serves the two calls of an in-place upgrade over TLS with the same
// responses as k8sd, follows a script for each node, and records all refresh requests.
//
// As on a real node, change IDs increase per node, concurrent refreshes and unreleased targets are refused, and a refresh
// to a channel with the installed snap returns an empty change ID. A refresh by revision always starts a change.
package k8sd

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"sync"
	"time"

	"k8s.io/utils/clock"
)

// Nodes updates the Node objects of the workload clusters after a refresh.
type Nodes interface {
	// SetVersion writes the Node's kubelet version.
	SetVersion(ctx context.Context, node, version string) error
	// SetReady writes the Node's condition Ready.
	SetReady(ctx context.Context, node string, ready bool) error
}

// Annotator is implemented by Nodes that report their snap revision.
type Annotator interface {
	// Annotate sets an annotation of the Node.
	Annotate(ctx context.Context, node, key, value string) error
}

// snap is a build of the k8s snap. Its revision may be unknown.
type snap struct{ version, revision string }

// Options configures a Simulator. The zero value is valid.
type Options struct {
	// Nodes receives the results of refreshes. It is optional.
	Nodes Nodes
	// Clock measures how long refreshes and outages take. Defaults to the real clock.
	Clock clock.Clock
	// Log receives one line for each failed Node update. It is optional.
	Log io.Writer
}

// Post is one refresh request.
type Post struct {
	Time     time.Time
	Node     string
	Target   string // in the grammar of the annotations, for example channel=1.33-classic/stable
	ChangeID string // empty if no change was started
}

// Simulator simulates k8sd on every node that was added. It is safe for concurrent use.
type Simulator struct {
	opts Options
	cert tls.Certificate

	ctx  func() context.Context // ends with Close
	stop context.CancelFunc
	work sync.WaitGroup

	mu          sync.Mutex
	released    map[string]snap // by target
	defaultStep Step
	nodes       map[string]*node
	posts       []Post
}

// New returns a simulator without nodes, in which every refresh is Done at once.
func New(opts Options) (*Simulator, error) {
	if opts.Clock == nil {
		opts.Clock = clock.RealClock{}
	}
	if opts.Log == nil {
		opts.Log = io.Discard
	}
	cert, err := selfSigned()
	if err != nil {
		return nil, fmt.Errorf("making k8sd's certificate: %w", err)
	}
	ctx, stop := context.WithCancel(context.Background())
	return &Simulator{
		opts: opts, cert: cert, stop: stop, ctx: func() context.Context { return ctx },
		released: map[string]snap{}, nodes: map[string]*node{},
	}, nil
}

// Close stops all nodes and waits until no refresh is running.
func (s *Simulator) Close() {
	s.stop()
	s.mu.Lock()
	for _, n := range s.nodes {
		n.close()
	}
	s.mu.Unlock()
	s.work.Wait()
}

// Release sets the kubelet version that a node runs after a refresh to target. A target that was not released is refused
// as a node refuses a channel that does not exist. Release again to move a channel.
func (s *Simulator) Release(target, kubeletVersion string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.released[target] = snap{version: kubeletVersion}
}

// Publish moves a channel to a revision, which also stays installable by its number. A node that installs it reports it in the
// annotation k8sd.io/version.
func (s *Simulator) Publish(channel, revision, kubeletVersion string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.released["channel="+channel] = snap{kubeletVersion, revision}
	s.released["revision="+revision] = snap{kubeletVersion, revision}
}

// Default sets the behavior of refreshes when their node's script is empty.
func (s *Simulator) Default(step Step) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.defaultStep = step
}

// Script sets the behavior of the node's next refreshes, one step each. After that the default applies.
func (s *Simulator) Script(name string, steps ...Step) error {
	return s.withNode(name, func(n *node) { n.script = steps })
}

// Fail makes the next count calls of any kind to the node end in f.
func (s *Simulator) Fail(name string, f Fault, count int) error {
	return s.withNode(name, func(n *node) { n.fault, n.faults, n.faultsEnd = f, count, time.Time{} })
}

// FailFor makes all calls to the node end in f for d from now.
func (s *Simulator) FailFor(name string, f Fault, d time.Duration) error {
	return s.withNode(name, func(n *node) { n.failUntil(f, s.opts.Clock.Now().Add(d)) })
}

// Refreshes counts the refreshes of the node that reached its snap command, those that it refused included.
func (s *Simulator) Refreshes(name string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	count := 0
	for _, p := range s.posts {
		if p.Node == name {
			count++
		}
	}
	return count
}

// Log returns all refreshes that reached a snap command, oldest first.
func (s *Simulator) Log() []Post {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]Post(nil), s.posts...)
}

// Version returns the kubelet version that the node has installed, empty for an unknown node.
func (s *Simulator) Version(name string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if n := s.nodes[name]; n != nil {
		return n.snap.version
	}
	return ""
}

// Addr returns where the node's k8sd listens, nil for an unknown node.
func (s *Simulator) Addr(name string) net.Addr {
	s.mu.Lock()
	defer s.mu.Unlock()
	if n := s.nodes[name]; n != nil {
		return n.listener.Addr()
	}
	return nil
}

func (s *Simulator) withNode(name string, change func(*node)) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	n := s.nodes[name]
	if n == nil {
		return fmt.Errorf("no node %q in the simulator", name)
	}
	change(n)
	return nil
}
