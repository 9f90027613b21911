// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/commit"
	"github.com/windlass-dev/windlass/fleet/internal/git"
	"github.com/windlass-dev/windlass/fleet/internal/method"
	"github.com/windlass-dev/windlass/fleet/internal/method/replace"
	"github.com/windlass-dev/windlass/fleet/member"
	"github.com/windlass-dev/windlass/fleet/objects"
	hubobserve "github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/fleet/ratelimit"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// repositoryInterval is how often a repository is read for a cluster that is in progress or refused.
const repositoryInterval = time.Minute

// commits returns the queue of Git requests.
func (r *Reconciler) commits() *commit.Queue {
	r.queueOnce.Do(func() {
		r.queue = &commit.Queue{Hub: r.Hub, Secrets: cmp.Or[client.Reader](r.Secrets, r.Hub), Clock: r.Clock, Open: r.OpenBranch}
		if r.OpenBranch == nil {
			r.queue.Open = func(url, branch string) git.Branch { return git.Open(url, branch, r.Outbound) }
		}
	})
	return r.queue
}

// watchCommits moves Git requests to the background, and reconciles an upgrade when its request has finished.
func (r *Reconciler) watchCommits(ctx context.Context, requests workqueue.TypedRateLimitingInterface[mcreconcile.Request]) error {
	q := r.commits()
	q.Go = func(run func(context.Context)) { go run(ctx) }
	q.Done = func(cu *fleetv1.ClusterUpgrade) { requests.Add(requestFor(ctx, cu)[0]) }
	return nil
}

// withRepository observes a cluster again with the last read of its repository, if it has one. It requests the next read when that is due.
func (r *Reconciler) withRepository(ctx context.Context, s *clusterSnapshot) (*clusterSnapshot, error) {
	cu := s.Object
	if !s.State.Present || !hubobserve.Traits(cu).WritesVersion {
		return s, nil
	}
	all, err := objects.Shared[fleetv1.ClusterRepository](ctx, r.Hub, cu.Namespace)
	if err != nil || len(all) == 0 && cu.Spec.Repository == nil {
		return s, err
	}
	wc := &fleetv1.WorkloadCluster{}
	if err := r.Hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.WorkloadCluster.Name}, wc); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	if cu.Spec.Repository == nil {
		return s.refuseDirectWrite(hubobserve.RepositoryOf(all, wc), r.Clock.Now()), nil
	}
	name := cu.Spec.Repository.Name
	s.Repository = &method.Repository{
		State: r.readRepository(ctx, cu, specsOf(s.State)), Name: name, VerifiedValues: verifiedValues(wc),
		Deleted: !slices.ContainsFunc(all, func(o *fleetv1.ClusterRepository) bool { return o.Name == name }),
	}
	cu.Status.Commit = replace.ConfirmedCommit(s.Upgrade)
	return s.observeAgain(s.State), nil
}

// refuseDirectWrite keeps a cluster from starting that a repository has declared since the planning. One that has started is finished.
func (s *clusterSnapshot) refuseDirectWrite(repository *fleetv1.ClusterRepository, now time.Time) *clusterSnapshot {
	owners := s.Observation.Owners
	if repository == nil || !method.Unfinished(owners) || slices.ContainsFunc(owners, func(o cluster.Owner) bool { return !o.GrantedAt.IsZero() }) {
		return s
	}
	why := errors.New("it did not declare the cluster when the rollout was planned; cancel and restart the rollout to commit the target")
	s.Repository = &method.Repository{Name: repository.Name}
	s.Repository.Reading = commit.Reading{At: now, Problem: commit.Refusal(repository.Name, why)}
	return s.observeAgain(s.State)
}

// readRepository returns the last read. One from before the specs changed has no time, since Git may have changed with them.
func (r *Reconciler) readRepository(ctx context.Context, cu *fleetv1.ClusterUpgrade, specs string) commit.State {
	current := func() commit.State {
		state := r.commits().State(cu)
		if state.Specs != specs {
			state.At = time.Time{}
		}
		return state
	}
	if at, wanted := nextRepositoryRead(cu, &cu.Status, current()); wanted && !r.Clock.Now().Before(at) {
		r.commits().Add(ctx, commit.Job{Upgrade: cu.DeepCopy(), Specs: specs})
	}
	return current()
}

// nextRepositoryRead returns when the files of a cluster are read again. One that only waits for its turn is read once.
func nextRepositoryRead(cu *fleetv1.ClusterUpgrade, s *fleetv1.ClusterUpgradeStatus, last commit.State) (at time.Time, wanted bool) {
	pending := s.Commit != nil && s.Commit.AppliedAt == nil && !s.Settled
	ended := s.EndedAt != nil || cu.Spec.Intent == fleetv1.IntentWithdraw
	switch {
	case last.Busy, ended && !pending && s.ProvenSince == nil:
		return at, false
	case last.At.IsZero(), last.At.Before(fleetv1.Instant(s.ProvenSince)):
		return at, true
	case pending, cu.Spec.Intent == fleetv1.IntentRun, cluster.WaitsForRepository(s.Reason), last.Rejected:
		return last.At.Add(repositoryInterval), true
	}
	return last.At.Add(ratelimit.MaxRequeue), s.Claimed || s.ProvenSince != nil
}

// untilRepositoryRead is when to reconcile again for the sake of the repository; 0 if that is not needed.
func (s *clusterSnapshot) untilRepositoryRead(status *fleetv1.ClusterUpgradeStatus, now time.Time) time.Duration {
	if s.Repository == nil {
		return 0
	}
	if at, wanted := nextRepositoryRead(s.Object, status, s.Repository.State); wanted {
		return max(at.Sub(now), retryDelay)
	}
	return 0
}

// specsOf identifies the fields of a cluster that a commit changes.
func specsOf(w member.World) string {
	specs := []string{w.Cluster.Class, w.Cluster.TopologyVersion, fmt.Sprint(w.Cluster.Variables)}
	for _, g := range w.Owners {
		specs = append(specs, g.Version, g.Template.Name)
	}
	return strings.Join(specs, " ")
}
