// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

func upgrade(repository, name string) *fleetv1.ClusterUpgrade {
	return &fleetv1.ClusterUpgrade{
		Namespace: "fleet", Name: name, UID: types.UID("uid-" + name),
		Spec: fleetv1.ClusterUpgradeSpec{
			Rollout: fleetv1.LocalRef{Name: "patch-1"}, WorkloadCluster: fleetv1.LocalRef{Name: name}, ManagementCluster: "mgmt",
			Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: name}, Owners: []fleetv1.UpgradeOwner{{Version: "v1.33.9"}},
			Repository: &fleetv1.UpgradeRepository{Name: repository},
		},
	}
}

// server is a branch that can only be read.
type server struct {
	git.Branch
	hangs bool
}

func (s server) Fetch(ctx context.Context, _ map[string][]byte) (string, error) {
	if s.hangs {
		<-ctx.Done()
	}
	return "head", ctx.Err()
}

func (server) CheckPush(context.Context) error { return nil }

func (server) Read(path string) ([]git.File, error) {
	return []git.File{{Path: path, Data: []byte("version: v1.33.4 # windlass: ${version}\n")}}, nil
}

func repository(name string) *fleetv1.ClusterRepository {
	return &fleetv1.ClusterRepository{Namespace: "fleet", Name: name, Spec: fleetv1.ClusterRepositorySpec{
		URL: "https://git.example.com/" + name, Branch: name, SecretRef: fleetv1.SecretRef{Name: "git"}, Path: "${cluster.name}.yaml",
		Clusters: &metav1.LabelSelector{MatchLabels: map[string]string{"repository": name}},
	}}
}

func hubOf(t *testing.T, upgrades ...*fleetv1.ClusterUpgrade) client.Reader {
	t.Helper()
	secret := &corev1.Secret{Namespace: "fleet", Name: "git", Labels: map[string]string{fleetv1.CredentialLabel: "true"}}
	secret.Annotations = map[string]string{fleetv1.GitServerAnnotation: "git.example.com"}
	objects := []client.Object{repository("hanging"), repository("working"), secret}
	for _, cu := range upgrades {
		objects = append(objects, &fleetv1.WorkloadCluster{
			Namespace: "fleet", Name: cu.Name, Labels: map[string]string{"repository": cu.Spec.Repository.Name},
			Spec: fleetv1.WorkloadClusterSpec{ManagementCluster: "mgmt", Cluster: cu.Spec.Cluster},
		})
	}
	return fakeapi.Hub(t, objects...).Build()
}

func TestAHangingRepositoryDelaysOnlyItsOwnClustersWhichShareTheNextFetch(t *testing.T) {
	upgrades := []*fleetv1.ClusterUpgrade{upgrade("hanging", "a"), upgrade("hanging", "b"), upgrade("hanging", "c"), upgrade("working", "d")}
	hub := hubOf(t, upgrades...)
	synctest.Test(t, func(t *testing.T) {
		start, done := time.Now(), make(chan string, len(upgrades))
		q := &commit.Queue{
			Hub: hub, Secrets: hub, Clock: clock.RealClock{}, Go: func(run func(context.Context)) { go run(t.Context()) },
			Open: func(_, branch string) git.Branch { return server{hangs: branch == "hanging"} },
		}
		q.Done = func(cu *fleetv1.ClusterUpgrade) {
			s := q.State(cu)
			done <- fmt.Sprintf("%s after %s: %d %s", cu.Name, time.Since(start), len(s.Markers), s.Problem.Reason)
		}
		for _, cu := range upgrades {
			q.Add(t.Context(), commit.Job{Upgrade: cu})
			q.Add(t.Context(), commit.Job{Upgrade: upgrades[0]}) // It already has a job.
			synctest.Wait()
		}
		want := []string{
			"d after 0s: 1 ", "a after 1m0s: 0 RepositoryUnreachable", "b after 2m0s: 0 RepositoryUnreachable", "c after 2m0s: 0 RepositoryUnreachable",
		}
		if diff := cmp.Diff(want, []string{<-done, <-done, <-done, <-done}); diff != "" {
			t.Error(diff)
		}
	})
}

func TestOnePushFollowsAQueuedRead(t *testing.T) {
	var got []string
	var drain func(context.Context)
	cu := upgrade("working", "a")
	hub := hubOf(t, cu)
	q := &commit.Queue{
		Hub: hub, Secrets: hub, Clock: clock.RealClock{}, Go: func(run func(context.Context)) { drain = run },
		Open: func(_, _ string) git.Branch { return server{} },
	}
	q.Done = func(cu *fleetv1.ClusterUpgrade) {
		got = append(got, fmt.Sprintf("busy %t, pushing %t", q.State(cu).Busy, q.State(cu).Pushing))
	}
	push := commit.Job{Upgrade: cu, Confirm: func(context.Context, commit.Reading) ([]commit.Edit, string) {
		got = append(got, "confirm")
		return nil, ""
	}}
	for _, job := range []commit.Job{{Upgrade: cu}, push, push, {Upgrade: cu}} {
		q.Add(t.Context(), job)
	}
	drain(t.Context())
	if diff := cmp.Diff([]string{"busy true, pushing true", "confirm", "busy false, pushing false"}, got); diff != "" {
		t.Error(diff)
	}
}

// limitedServer answers each push with a rate limit.
type limitedServer struct {
	server

	fetches *int
}

func (s limitedServer) Fetch(context.Context, map[string][]byte) (string, error) {
	*s.fetches++
	return "head", nil
}

func (limitedServer) Push(context.Context, git.Commit) (string, error) {
	return "", &git.UnavailableError{Message: "429", RetryAfter: 2 * time.Minute}
}

func TestARateLimitLeavesNoDoubtAndSuspendsAllRequests(t *testing.T) {
	var got []string
	cu, fetches, now := upgrade("working", "a"), 0, clocktesting.NewFakeClock(fakeapi.Start)
	hub := hubOf(t, cu)
	q := &commit.Queue{Hub: hub, Secrets: hub, Clock: now, Open: func(_, _ string) git.Branch { return limitedServer{fetches: &fetches} }}
	push := commit.Job{Upgrade: cu, Confirm: func(_ context.Context, r commit.Reading) ([]commit.Edit, string) {
		return []commit.Edit{{Marker: r.Markers[0], To: "v1.33.9"}}, "Upgrade"
	}}
	for _, job := range []commit.Job{push, {Upgrade: cu}, {Upgrade: cu}} {
		q.Add(t.Context(), job)
		s := q.State(cu)
		got = append(got, fmt.Sprintf("%d %t %s", fetches, s.Rejected || !s.DoubtUntil.IsZero(), s.Problem.Reason+s.ReadOnly.Reason))
		now.Step(time.Minute)
	}
	if diff := cmp.Diff([]string{"1 false RepositoryUnreachable", "1 false RepositoryUnreachable", "2 false "}, got); diff != "" {
		t.Error(diff)
	}
}
