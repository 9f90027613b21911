// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package process_test

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/process"
)

func TestOnlyAControllerThatFinishesNothingIsStuck(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dog := &process.Watchdog{Limit: time.Minute, Clock: clock.RealClock{}}
		r := process.Track("rollout", reconcile.TypedFunc[time.Duration](func(_ context.Context, d time.Duration) (reconcile.Result, error) {
			time.Sleep(d)
			return reconcile.Result{}, nil
		}))
		work := func(d time.Duration) { _, _ = r.Reconcile(dog.Into(t.Context()), d) }
		stuckAfter := func(d time.Duration, want bool) {
			t.Helper()
			time.Sleep(d)
			if err := dog.Check(nil); (err != nil) != want {
				t.Errorf("check: %v, want an error: %t", err, want)
			}
		}
		work(time.Second)
		stuckAfter(time.Hour, false) // idle
		go work(10 * time.Minute)
		stuckAfter(59*time.Second, false)
		work(0) // another worker still moves the queue
		stuckAfter(59*time.Second, false)
		stuckAfter(2*time.Second, true)
		stuckAfter(10*time.Minute, false)
	})
}

// slowServer answers after a time, and sends a line after each further one.
type slowServer struct{ first, next time.Duration }

func (s slowServer) RoundTrip(r *http.Request) (*http.Response, error) {
	wait := func(d time.Duration) error {
		select {
		case <-r.Context().Done():
			return r.Context().Err()
		case <-time.After(d):
			return nil
		}
	}
	if err := wait(s.first); err != nil {
		return nil, err
	}
	body, to := io.Pipe()
	go func() {
		err := wait(s.next)
		if err == nil {
			_, err = io.Copy(to, strings.NewReader("event\n"))
		}
		to.CloseWithError(err)
	}()
	return &http.Response{Body: body}, nil
}

func TestEachRequestHasATimeout(t *testing.T) {
	const rollouts = "https://hub/apis/fleet.windlass.dev/v1alpha1/namespaces/fleet/rollouts"
	for name, c := range map[string]struct {
		method, url string
		server      slowServer
		fails       bool
	}{
		"a write in time":             {http.MethodPatch, rollouts + "/a", slowServer{9 * time.Second, 0}, false},
		"a write without an answer":   {http.MethodPatch, rollouts + "/a", slowServer{11 * time.Second, 0}, true},
		"a body that stops":           {http.MethodGet, rollouts + "/a", slowServer{0, 11 * time.Second}, true},
		"discovery without an answer": {http.MethodGet, "https://hub/apis", slowServer{11 * time.Second, 0}, true},
		"a slow list":                 {http.MethodGet, rollouts, slowServer{59 * time.Second, 0}, false},
		"a list without an answer":    {http.MethodGet, rollouts, slowServer{61 * time.Second, 0}, true},
		"a quiet watch":               {http.MethodGet, rollouts + "?watch=true", slowServer{0, 10 * time.Minute}, false},
		"a watch without an answer":   {http.MethodGet, rollouts + "?watch=true", slowServer{11 * time.Second, 0}, true},
		"a watch that never ends":     {http.MethodGet, rollouts + "?watch=true", slowServer{0, time.Hour}, true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				request, _ := http.NewRequestWithContext(t.Context(), c.method, c.url, nil)
				response, err := process.Timeouts(10 * time.Second)(c.server).RoundTrip(request)
				if err == nil {
					_, err = bufio.NewReader(response.Body).ReadString('\n')
					err = errors.Join(err, response.Body.Close())
				}
				if (err != nil) != c.fails {
					t.Errorf("error %v, want one: %t", err, c.fails)
				}
			})
		})
	}
}
