// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package board serves the dashboard: required actions, versions, calendars, rollouts and clusters. It runs on the user's
// machine, with the RBAC permissions of their kubeconfig.
package board

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/live"
	"github.com/windlass-dev/windlass/cmd/windlass/report"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// Options say what the board shows and where. All but Namespace and Preview are required.
type Options struct {
	Hub client.WithWatch
	// Namespace of the hub; empty: all. HubNamespace is that of the hub itself, whose Freezes apply to all.
	Namespace, HubNamespace string
	// Port on the loopback address; 0: any that is free.
	Port int
	Out  io.Writer
	Now  func() time.Time
	// Zone of the person who looks.
	Zone *time.Location
	// Run carries out a windlass command and returns what it prints.
	Run func(ctx context.Context, args []string) (string, error)
	// Preview is Run for a dry run. It also returns the arguments that do exactly what it shows, if there are any.
	Preview func(ctx context.Context, args []string) (text string, exact []string, err error)
}

// Serve shows the board until the context ends.
func Serve(ctx context.Context, o Options) error {
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(o.Port)))
	if err != nil {
		return fmt.Errorf("opening the port: %w; choose another with --port", err)
	}
	_, port, err := net.SplitHostPort(listener.Addr().String())
	if err != nil {
		return err
	}
	b := newBoard(o, port)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	s := live.NewSource(o.Hub, o.Namespace)
	s.HubNamespace = o.HubNamespace
	s.Start(ctx)
	defer s.Wait()
	defer cancel()
	go b.follow(ctx, s)
	server := &http.Server{
		Handler: b, ReadHeaderTimeout: 10 * time.Second, BaseContext: func(net.Listener) context.Context { return ctx },
	}
	stopped := context.AfterFunc(ctx, func() { _ = server.Close() })
	defer stopped()
	if _, err := fmt.Fprintf(o.Out, "Open http://localhost:%s/?token=%s\nKeep this URL secret. Press Ctrl-C to stop.\n", port, b.secret); err != nil {
		return err
	}
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// board answers requests.
type board struct {
	Options

	routes http.Handler
	port   string
	// token is in each form, so that no other page can send one.
	token string
	// secret is in the URL that is printed, and then in a cookie. Other users of this machine do not know it.
	secret   string
	compiled observe.Calendars

	mu   sync.Mutex
	seen seen
	// changed is closed at the next change of seen.
	changed chan struct{}
}

// seen is the newest state of the hub.
type seen struct {
	ready  bool
	input  report.Input
	report report.Report
	// broken is why the hub cannot be reached; empty: it can.
	broken string
	// version counts the changes.
	version int
}

func newBoard(o Options, port string) *board {
	b := &board{Options: o, port: port, token: rand.Text(), secret: rand.Text(), changed: make(chan struct{})}
	b.routes = b.newRoutes()
	return b
}

// follow keeps seen up to date.
func (b *board) follow(ctx context.Context, s *live.Source) {
	show := func(state live.State) {
		b.update(func(now *seen) {
			now.broken = ""
			if state.Broken != nil {
				now.broken = state.Broken.Error()
			}
		})
	}
	for s.Next(ctx, show) {
		in := s.Input()
		r, err := report.Build(in, b.Now())
		if err != nil {
			continue // only a policy that is asked for can be missing
		}
		b.update(func(now *seen) { now.ready, now.input, now.report = true, in, r })
	}
}

func (b *board) update(change func(*seen)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	change(&b.seen)
	b.seen.version++
	close(b.changed)
	b.changed = make(chan struct{})
}

// now returns the newest state, and a channel that is closed at the next change.
func (b *board) now() (seen, <-chan struct{}) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.seen, b.changed
}

// first waits until everything was read once, or cannot be.
func (b *board) first(ctx context.Context) (seen, error) {
	for {
		now, changed := b.now()
		switch {
		case now.ready:
			return now, nil
		case now.broken != "":
			return now, errors.New(now.broken)
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return now, ctx.Err()
		}
	}
}
