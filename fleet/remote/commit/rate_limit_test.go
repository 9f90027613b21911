// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"context"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	clocktesting "k8s.io/utils/clock/testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// scriptedServer lets a function answer each request, by its name.
type scriptedServer struct {
	server

	answer func(request string) error
}

func (s scriptedServer) Fetch(context.Context, map[string][]byte) (string, error) {
	return "head", s.answer("fetch")
}

func (s scriptedServer) CheckPush(context.Context) error { return s.answer("check") }

func (s scriptedServer) Find(context.Context, string, string) (string, error) {
	return "", s.answer("search")
}

func (s scriptedServer) Push(context.Context, git.Commit) (string, error) {
	return "pushed", s.answer("push")
}

func TestTheHubWaitsForARateLimitAndSaysUntilWhen(t *testing.T) {
	reset := git.UnavailableError{Message: "limited", RetryAfter: 20 * time.Minute}
	for name, c := range map[string]struct {
		request string
		limit   git.UnavailableError
		// want are the minutes of the first limited requests, and until that of the last wait.
		want  []int
		until int
	}{
		"a fetch":           {"fetch", reset, []int{0, 20}, 40},
		"the check to push": {"check", reset, []int{0, 20}, 40},
		"a push":            {"push", reset, []int{0, 20}, 40},
		"a search":          {"search", reset, []int{0, 20}, 40},
		"without a time":    {"fetch", git.UnavailableError{Message: "limited", RetryAfter: time.Minute, Guessed: true}, []int{0, 1, 3, 7, 15, 31}, 47},
	} {
		t.Run(name, func(t *testing.T) {
			var got []int
			var quietUntil time.Time
			now := clocktesting.NewFakeClock(fakeapi.Start)
			answer := func(request string) error {
				if now.Now().Before(quietUntil) {
					t.Errorf("a %s during the wait", request)
				}
				if request != c.request {
					return nil
				}
				got = append(got, int(now.Since(fakeapi.Start).Minutes()))
				quietUntil = now.Now().Add(c.limit.RetryAfter)
				return &c.limit
			}
			cu := upgrade("working", "a")
			if c.request == "search" {
				cu.Status.Commit = &fleetv1.CommitStatus{} // An earlier hub may have pushed it.
			}
			hub := hubOf(t, cu)
			q := &commit.Queue{Hub: hub, Secrets: hub, Clock: now, Open: func(_, _ string) git.Branch { return scriptedServer{answer: answer} }}
			for range 35 {
				q.Add(t.Context(), commit.Job{Upgrade: cu, Confirm: func(_ context.Context, r commit.Reading) ([]commit.Edit, string) {
					return []commit.Edit{{Marker: r.Markers[0], To: "v1.33.9"}}, "Upgrade"
				}})
				now.Step(time.Minute)
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			until := fakeapi.Start.Add(time.Duration(c.until) * time.Minute).UTC().Format(time.RFC3339)
			s := q.State(cu)
			if diff := cmp.Diff("RepositoryUnreachable ClusterRepository working: waiting until "+until+": limited", s.Problem.Reason+" "+s.Problem.Message); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
