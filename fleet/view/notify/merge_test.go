// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// chatRoom keeps the text of each post, after the time since it was opened.
type chatRoom struct {
	opened time.Time
	posts  []string
}

func (c *chatRoom) RoundTrip(req *http.Request) (*http.Response, error) {
	if err := req.Context().Err(); err != nil {
		return nil, err
	}
	var body struct{ Text string }
	err := json.NewDecoder(req.Body).Decode(&body)
	c.posts = append(c.posts, fmt.Sprint(time.Since(c.opened), " ", body.Text))
	return &http.Response{StatusCode: http.StatusOK, Body: http.NoBody}, err
}

// hubFreeze covers clusters of the namespace fleet.
type hubFreeze struct{}

func (hubFreeze) String() string { return "for the hub" }

func (hubFreeze) Elsewhere() map[string]string { return map[string]string{"fleet": "for the tenant"} }

func TestWhatAChatGetsTogether(t *testing.T) {
	pass := func(d time.Duration) { <-time.After(d) }
	event := func(r *Recorder, reason, note string) {
		r.Eventf(&fleetv1.RolloutPolicy{Namespace: "fleet", Name: "p"}, nil, "Normal", reason, "", "%s", note)
	}
	long := strings.Repeat("x", maxPost/2)
	for name, tc := range map[string]struct {
		key     format
		happens func(*Recorder)
		want    []string
	}{
		"a later result does not extend the wait": {slack, func(r *Recorder) {
			event(r, "Recovered", "a")
			pass(9 * time.Minute)
			event(r, "Recovered", "b")
			pass(2 * time.Minute)
			event(r, "Recovered", "c")
			pass(time.Hour)
		}, []string{"10m0s Policy fleet/p: a\nPolicy fleet/p: b", "21m0s Policy fleet/p: c"}},
		"a required action ends the wait": {markdown, func(r *Recorder) {
			event(r, "Recovered", "a")
			pass(time.Minute)
			event(r, "Stalled", "b")
			pass(time.Hour)
		}, []string{"1m5s Policy fleet/p: a\n\nAction required. Policy fleet/p: b"}},
		"a shutdown ends the wait": {slack, func(r *Recorder) {
			event(r, "Recovered", "a")
			pass(time.Second)
		}, []string{"1s Policy fleet/p: a"}},
		"a post has a limit": {slack, func(r *Recorder) {
			event(r, "Expedited", long)
			event(r, "Expedited", long)
			pass(time.Hour)
		}, []string{"0s Policy fleet/p: " + long, "1m0s Policy fleet/p: " + long}},
		"a program gets each event at once": {generic, func(r *Recorder) {
			event(r, "Recovered", "a")
			event(r, "Continued", "b")
			pass(time.Hour)
		}, []string{
			"0s Recovered: policy p in namespace fleet: a (2000-01-01T00:00:00Z)", "0s Continued: policy p in namespace fleet: b (2000-01-01T00:00:00Z)",
		}},
		"a Freeze of the hub's namespace": {slack, func(r *Recorder) {
			r.Eventf(&fleetv1.Freeze{Namespace: "hub", Name: "f"}, nil, "Normal", "FreezeStarted", "", "%s", hubFreeze{})
			pass(time.Hour)
		}, []string{"1m0s Freeze hub/f: for the tenant"}},
	} {
		t.Run(name, func(t *testing.T) {
			secrets := fakeapi.Hub(t, &corev1.Secret{
				Namespace: "fleet", Name: SecretName,
				Data: map[string][]byte{string(tc.key): []byte("https://chat.invalid/1")},
			}).Build()
			synctest.Test(t, func(t *testing.T) {
				room := &chatRoom{opened: time.Now()}
				r := New(&events.FakeRecorder{}, secrets, nil)
				r.Transport = room
				ctx, stop := context.WithCancel(t.Context())
				ended := make(chan error)
				go func() { ended <- r.Start(ctx) }()
				tc.happens(r)
				stop()
				if err := <-ended; err != nil {
					t.Fatal(err)
				}
				if diff := cmp.Diff(tc.want, room.posts); diff != "" {
					t.Errorf("posts (-want +got):\n%s", diff)
				}
			})
		})
	}
}
