// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	member "github.com/windlass-dev/windlass/fleet/remote/member"
)

// pipes is an in-memory network, which allows testing/synctest to advance time. While it is cut, the server is
// unreachable.
type pipes struct {
	accepted chan net.Conn
	closed   chan struct{}
	close    func()

	mu  sync.Mutex
	cut bool
	all []net.Conn
}

func (p *pipes) Accept() (net.Conn, error) {
	select {
	case c := <-p.accepted:
		return c, nil
	case <-p.closed:
		return nil, net.ErrClosed
	}
}

func (p *pipes) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(192, 0, 2, 1), Port: 6443} }

func (p *pipes) Close() error {
	p.close()
	return nil
}

func (p *pipes) dial(ctx context.Context, _, _ string) (net.Conn, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.cut {
		return nil, errors.New("no route to host")
	}
	here, there := net.Pipe()
	p.all = append(p.all, here, there)
	select {
	case p.accepted <- there:
		return here, nil
	case <-p.closed:
		return nil, net.ErrClosed
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// silence ends every connection, and refuses new ones.
func (p *pipes) silence() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.cut = true
	for _, c := range p.all {
		_ = c.Close()
	}
}

// serveInMemory is serve without the machine's network.
func serveInMemory(t *testing.T) (*server, *pipes) {
	t.Helper()
	network := &pipes{accepted: make(chan net.Conn), closed: make(chan struct{})}
	network.close = sync.OnceFunc(func() { close(network.closed) })
	s := &server{uid: "system-1", clusters: []string{"eu-1"}, dial: network.dial}
	s.Server = httptest.NewUnstartedServer(http.HandlerFunc(s.answer))
	_ = s.Listener.Close()
	s.Listener = network
	s.Start()
	t.Cleanup(func() { _ = s.Config.Close(); s.Close() })
	return s, network
}

// log holds the lines that were logged at the default level.
var log = &lines{}

type lines struct {
	mu  sync.Mutex
	all []string
}

func (l *lines) add(prefix, text string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.all = append(l.all, prefix+": "+text)
}

// take returns the lines since it was last called.
func (l *lines) take() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	all := l.all
	l.all = nil
	return all
}

func TestMain(m *testing.M) {
	ctrl.SetLogger(funcr.New(log.add, funcr.Options{}))
	m.Run()
}

// client-go logs the lost connection once per watch, and the hub logs the outage once.
func TestOutageDoesNotFloodTheLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, network := serveInMemory(t)
		p, _ := started(t, member.Options{ProbeTimeout: time.Second, RequestTimeout: time.Second})
		if err := p.Connect(t.Context(), "fleet/a", to(s, "1")); err != nil {
			t.Fatal(err)
		}
		network.silence()
		time.Sleep(time.Minute)
		log.take()
		time.Sleep(time.Hour)
		if h := p.Probe(t.Context(), "fleet/a"); h.State != member.Unreachable {
			t.Errorf("it is %+v", h)
		}
		if said := log.take(); len(said) > 0 {
			t.Errorf("%d lines, the first is %s", len(said), said[0])
		}
	})
}

// controllers is a manager that has nothing but controllers.
type controllers struct {
	mcmanager.Manager

	local manager.Manager
	all   []mcmanager.Runnable
}

func (c *controllers) GetLocalManager() manager.Manager { return c.local }

func (c *controllers) Add(r mcmanager.Runnable) error {
	c.all = append(c.all, r)
	return nil
}

type quiet struct{ manager.Manager }

func (quiet) GetLogger() logr.Logger { return logr.Discard() }

// GetClient is for the names of clusters in log lines, which the requests of this test do not have.
func (quiet) GetClient() client.Client { return nil }

func TestARotatedCredentialLeavesNothingRunning(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := serveInMemory(t)
		mgr := &controllers{local: quiet{}}
		seen := make(chan mcreconcile.Request, 100)
		c, err := member.NewController(mgr, "rotation", "object", mcreconcile.Func(
			func(_ context.Context, r mcreconcile.Request) (reconcile.Result, error) {
				seen <- r
				return reconcile.Result{}, nil
			}), 1, time.Second, time.Minute)
		if err != nil {
			t.Fatal(err)
		}
		p := startedWith(t, member.Options{}, c)
		c.WatchMembers(p, capi.Kinds.All, func(
			_ context.Context, name multicluster.ClusterName, o *unstructured.Unstructured,
		) []mcreconcile.Request {
			return []mcreconcile.Request{member.Request(name, client.ObjectKeyFromObject(o))}
		})
		go func() { _ = mgr.all[0].Start(t.Context()) }()
		var running []string
		for n := range 21 {
			if err := p.Connect(t.Context(), "fleet/a", to(s, fmt.Sprint(n))); err != nil {
				t.Fatal(err)
			}
			<-seen
			time.Sleep(2 * time.Minute) // Idle connections are closed.
			synctest.Wait()
			running = append(running, fmt.Sprint(inBubble()))
		}
		if first := running[0]; slices.ContainsFunc(running, func(n string) bool { return n != first }) {
			t.Errorf("goroutines after each rotation: %s", strings.Join(running, " "))
		}
	})
}

// inBubble counts the goroutines of the test.
func inBubble() int {
	synctest.Wait() // A running goroutine leaves its bubble while it assists the garbage collector.
	stacks := make([]byte, 4<<20)
	return strings.Count(string(stacks[:runtime.Stack(stacks, true)]), "synctest bubble")
}
