// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/notify"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// chatLog keeps the events of a hub, and replays them at their times to the webhooks /program and /people.
type chatLog struct {
	env    *virtual.Env
	events []func(*notify.Recorder)

	mu    sync.Mutex
	posts map[string][]string
}

// Eventf implements events.EventRecorder.
func (l *chatLog) Eventf(regarding, _ runtime.Object, kind, reason, action, note string, args ...any) {
	at, copied := l.env.Clock.Now(), regarding.DeepCopyObject()
	l.events = append(l.events, func(r *notify.Recorder) {
		<-time.After(time.Until(at))
		r.Eventf(copied, nil, kind, reason, action, note, args...)
	})
}

// RoundTrip is the chat server.
func (l *chatLog) RoundTrip(req *http.Request) (*http.Response, error) {
	var body struct{ Text string }
	err := json.NewDecoder(req.Body).Decode(&body)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.posts[req.URL.Path] = append(l.posts[req.URL.Path], body.Text)
	return &http.Response{StatusCode: http.StatusOK, Body: http.NoBody}, err
}

func (l *chatLog) replay(t *testing.T) (program, people []string) {
	t.Helper()
	l.posts = map[string][]string{}
	secrets := fakeapi.Hub(t, &corev1.Secret{
		Namespace: virtual.Namespace, Name: notify.SecretName,
		Data: map[string][]byte{
			"urls": []byte("https://chat.invalid/program"), "slack": []byte("https://chat.invalid/people"), "dashboard": []byte("https://board.invalid"),
		},
	}).Build()
	synctest.Test(t, func(t *testing.T) {
		r := notify.New(&events.FakeRecorder{}, secrets, nil)
		r.Transport = l
		r.Hub = l.env.Operator()
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		go func() { _ = r.Start(ctx) }()
		for _, send := range l.events {
			send(r)
		}
		<-time.After(time.Hour)
	})
	return l.posts["/program"], l.posts["/people"]
}

// passQuietHours is passUntil with enough time before each jump for the events that follow an upgrade.
func (f *fixture) passQuietHours(end time.Time) {
	for f.Clock.Now().Before(end) {
		created := len(f.Created)
		f.Run(2 * time.Minute)
		for len(f.Created) > created || slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), isBusy) {
			created = len(f.Created)
			f.Run(10 * time.Minute)
		}
		f.Jump(f.Clock.Now().Truncate(time.Hour).Add(time.Hour))
	}
}

func TestAChatGetsFewerPostsThanEventsForNineClustersAndSixPatches(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	staging, production := []string{"dev1", "dev2"}, []string{"eu1", "eu2", "eu3", "eu4", "us1", "us2", "us3"}
	var clusters []virtual.Cluster
	for _, name := range slices.Concat(staging, production) {
		clusters = append(clusters, virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Labels: map[string]string{"region": name[:2]}})
	}
	f := newFixture(t, virtual.ManagementCluster{}, clusters...)
	f.SkipIdlePolls = true
	chats := &chatLog{env: f.Env}
	f.Recorder = chats
	for i, region := range []string{"eu", "us"} {
		f.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, fmt.Sprintf(`{metadata: {name: %s}, spec: {windows: [{schedule: "0 %d * * *", duration: 4h}],
			clusterSelector: {matchLabels: {region: %[1]s}}}}`, region, 2+6*i))
	}
	f.publish()
	soaks := func(s *fleetv1.RolloutPolicySpec) {
		announces(s)
		s.Canaries.SoakDuration = minutes(60)
	}
	f.follow("staging", fleetv1.Follow{Catalog: "upstream"}, soaks, staging...)
	f.follow("production", fleetv1.Follow{Catalog: "upstream", After: "staging"}, func(s *fleetv1.RolloutPolicySpec) {
		soaks(s)
		byRegion(s)
	}, production...)
	for patch := range 6 {
		f.passQuietHours(september(2+patch, 18))
		f.publish(fmt.Sprint("v1.33.", 5+patch))
	}
	f.passQuietHours(september(8, 18))

	program, people := chats.replay(t)
	t.Log(strings.Join(people, "\n---\n"))
	lines := strings.Split(strings.Join(people, "\n"), "\n")
	type counts struct{ Events, Lines, Posts int }
	if diff := cmp.Diff(counts{Events: 60, Lines: 60, Posts: 36}, counts{len(program), len(lines), len(people)}); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	for _, post := range slices.Concat(program, people) {
		if !strings.Contains(post, "See https://board.invalid/") {
			t.Errorf("no link in %q", post)
		}
	}
}

func TestAHaltNamesTheContactOfItsClusterAlsoAfterALeaderChange(t *testing.T) {
	t.Parallel()
	f := twoKubeadmClusters(t)
	chats := &chatLog{env: f.Env}
	f.Recorder = chats
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{fleetv1.ContactAnnotation: "Shop team"})
	f.Annotate(mgmt, "Cluster", "us", map[string]string{fleetv1.ContactAnnotation: "Bank team"})
	f.apply(replaceWith("bad"))
	f.Run(150 * time.Minute)
	chats.events = append(chats.events, func(r *notify.Recorder) {
		<-time.After(time.Hour)
		newLeader := &notify.RequiredActions{Hub: f.Operator(), Events: r, Clock: f.Clock}
		for range 3 {
			if err := newLeader.Poll(t.Context()); err != nil {
				t.Error(err)
			}
		}
	})
	_, people := chats.replay(t)
	t.Log(strings.Join(people, "\n---\n"))
	if len(people) != 2 {
		t.Fatalf("got %d posts, want the halt and its repetition", len(people))
	}
	for _, post := range people {
		if !strings.HasPrefix(post, "Action required") || !strings.Contains(post, ". Contact: Shop team. See ") {
			t.Errorf("got %q", post)
		}
	}
}
