// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package board serves the dashboard: required actions, a map of the fleet, the agenda, rollouts, clusters, versions and maintenance windows. It runs
// on the user's machine, with the RBAC permissions of their kubeconfig, or read-only for a team.
package board

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"runtime/debug"
	"strconv"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// Options configure the dashboard. All but Namespace are required.
type Options struct {
	Hub client.WithWatch
	// Namespace limits the dashboard to one namespace, unless it is empty. HubNamespace is the hub's own namespace, whose
	// Freezes apply everywhere.
	Namespace, HubNamespace string
	// HubFlags select the hub in printed commands. It may be empty.
	HubFlags string
	// Port is the port on the loopback address. Zero selects a free port.
	Port int
	Out  io.Writer
	Now  func() time.Time
	// Zone is the time zone in which times are shown.
	Zone *time.Location
	// Run runs a windlass command and returns its output.
	Run func(ctx context.Context, args []string) (string, error)
	// Preview is like Run, for a dry run. It also returns the arguments, if any, that apply exactly the previewed change.
	Preview func(ctx context.Context, args []string) (text string, exact []string, err error)

	// sharing is nil for the dashboard of one user.
	sharing *Sharing
}

// Serve serves the dashboard of a hub until the context ends.
func Serve(ctx context.Context, o Options) error {
	ctx, cancel := context.WithCancel(ctx)
	s := show.NewSource(o.Hub, o.Namespace)
	s.HubNamespace = o.HubNamespace
	defer s.Wait()
	defer cancel()
	return serve(ctx, o, func(b *board) {
		s.Start(ctx)
		go b.follow(ctx, s)
	})
}

// serve opens the port, calls start, and serves requests until the context ends.
func serve(ctx context.Context, o Options, start func(*board)) error {
	address := cmp.Or(o.sharing, &Sharing{Address: "127.0.0.1"}).Address
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", net.JoinHostPort(address, strconv.Itoa(o.Port)))
	if err != nil {
		return fmt.Errorf("opening the port: %w; choose another with --port", err)
	}
	port := strconv.Itoa(listener.Addr().(*net.TCPAddr).Port)
	b := newBoard(o, port)
	if o.sharing != nil && o.sharing.ProbeAddress != "" {
		stop, err := startProbe(ctx, o.sharing.ProbeAddress, b)
		if err != nil {
			return errors.Join(err, listener.Close())
		}
		defer stop()
	}
	start(b)
	server := &http.Server{
		Handler: b, ReadHeaderTimeout: 10 * time.Second, BaseContext: func(net.Listener) context.Context { return ctx },
	}
	stopped := context.AfterFunc(ctx, func() { _ = server.Close() })
	defer stopped()
	greeting := "Open http://localhost:" + port + "/?token=" + b.secret + "\nKeep this URL secret. Press Ctrl-C to stop."
	if o.sharing != nil {
		greeting = "Serving namespace " + o.Namespace + " read-only and without a login at http://" + listener.Addr().String()
	}
	if _, err := fmt.Fprintln(o.Out, greeting); err != nil {
		return err
	}
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// board serves requests.
type board struct {
	Options

	routes http.Handler
	port   string
	// token is the CSRF token that every form must include.
	token string
	// secret is in the URL that is printed, and then in a cookie. Other users of this machine do not know it.
	secret   string
	compiled model.Calendars
	// simulation is nil for a real hub.
	simulation *simulation

	mu     sync.Mutex
	latest latest
	// changed is closed at the next change of latest.
	changed chan struct{}
}

// latest is the newest state of the hub.
type latest struct {
	// hubView is nil until everything has been read once.
	*hubView
	// broken is why the hub is unreachable; empty if it is reachable.
	broken string
	// version counts the changes.
	version int
}

func newBoard(o Options, port string) *board {
	b := &board{Options: o, port: port, token: rand.Text(), secret: rand.Text(), changed: make(chan struct{})}
	if o.Now != nil { // Sentences have the zone of the time that they are given.
		b.Now = func() time.Time { return o.Now().In(o.Zone) }
	}
	b.routes = b.newRoutes()
	return b
}

// follow keeps the view of the hub up to date.
func (b *board) follow(ctx context.Context, s *show.Source) {
	show := func(state show.WatchState) {
		b.update(func(l *latest) {
			l.broken = ""
			if state.Broken != nil {
				l.broken = state.Broken.Error()
			}
		})
	}
	for s.Next(ctx, show) {
		if err := b.guard(func() error { b.show(newHubView(s.Snapshot(ctx), s, b.Now())); return nil }); err != nil {
			b.update(func(l *latest) { l.broken = err.Error() })
		}
	}
}

// guard turns a panic into an error, and prints its stack to the terminal. The other pages keep working.
func (b *board) guard(do func() error) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("internal error: %v. Please report it with the output in your terminal", cause)
			_, _ = fmt.Fprintf(cmp.Or(b.Out, io.Discard), "panic: %v\n%s", cause, debug.Stack())
		}
	}()
	return do()
}

func (b *board) show(s *hubView) { b.update(func(l *latest) { l.hubView = s }) }

func (b *board) update(change func(*latest)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	change(&b.latest)
	b.latest.version++
	close(b.changed)
	b.changed = make(chan struct{})
}

// current returns the newest state, and a channel that is closed at the next change.
func (b *board) current() (latest, <-chan struct{}) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.latest, b.changed
}

// await waits until everything has been read once, or cannot be.
func (b *board) await(ctx context.Context) (latest, error) {
	for {
		l, changed := b.current()
		switch {
		case l.hubView != nil:
			return l, nil
		case l.broken != "":
			return l, errors.New(l.broken)
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return l, ctx.Err()
		}
	}
}

// Pages returns a handler for the pages of one namespace, which reads the hub again for each request. It has no login, and runs no commands.
func Pages(hub client.Reader, namespace string, now func() time.Time) http.HandlerFunc {
	b := newBoard(Options{Namespace: namespace, Now: now, Zone: time.UTC, sharing: &Sharing{}}, "")
	return func(w http.ResponseWriter, r *http.Request) {
		state, err := hubstate.Read(r.Context(), hub, hubstate.Scope{Namespace: namespace, With: hubstate.Rollouts})
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		b.show(newHubView(state, hub, now()))
		b.ServeHTTP(w, r)
	}
}

// ActionsPage returns a handler for only the page of required actions, which calls read for each request. It runs no commands.
func ActionsPage(read func() (*hubstate.State, time.Time)) http.HandlerFunc {
	b := newBoard(Options{Zone: time.UTC}, "")
	b.Now = func() time.Time { l, _ := b.current(); return l.report.Time.Time }
	page := b.page("actions.html", b.actionsPage)
	return func(w http.ResponseWriter, r *http.Request) {
		state, now := read()
		b.show(newHubView(state, nil, now))
		page(w, r)
	}
}
