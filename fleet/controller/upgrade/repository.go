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

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// repositoryInterval is how often a repository is read for a cluster that is in progress or refused.
const repositoryInterval = time.Minute

// committer is the part of the Reconciler that reads repositories and pushes to them.
type committer struct {
	commit.Queue
	current  func(context.Context, client.ObjectKey) bool
	mayWrite func() error
	writer   client.Client
}

func (r *Reconciler) commits() *committer {
	c := &r.committer
	r.committerOnce.Do(func() {
		c.Hub, c.Secrets, c.Clock = r.Hub, cmp.Or[client.Reader](r.Secrets, r.Hub), r.Clock
		c.current, c.mayWrite, c.writer, c.Report = r.Current, r.MayWrite, r.Hub, c.reportRepository
		if c.Open = r.OpenBranch; c.Open == nil {
			c.Open = func(url, branch string) git.Branch { return git.Open(url, branch, r.Outbound) }
		}
	})
	return c
}

// watchCommits moves Git requests to the background, and reconciles an upgrade when its request has finished.
func (c *committer) watchCommits(ctx context.Context, requests workqueue.TypedRateLimitingInterface[mcreconcile.Request]) error {
	c.Go = func(run func(context.Context)) { go run(ctx) }
	c.Done = func(cu *fleetv1.ClusterUpgrade) { requests.Add(requestFor(ctx, cu)[0]) }
	return nil
}

// withRepository observes a cluster again with the last read of its repository, if it has one. It requests the next read when that is due.
func (c *committer) withRepository(ctx context.Context, s *clusterSnapshot, ro *fleetv1.Rollout) (*clusterSnapshot, error) {
	cu := s.Object
	s.withdrawProposal(c.Clock.Now())
	if !s.State.Present || !model.Traits(cu).WritesVersion {
		return s, nil
	}
	all, err := kube.Shared[fleetv1.ClusterRepository](ctx, c.Hub, cu.Namespace)
	if err != nil || len(all) == 0 && cu.Spec.Repository == nil {
		return s, err
	}
	wc := &fleetv1.WorkloadCluster{}
	if err := c.Hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.WorkloadCluster.Name}, wc); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	if cu.Spec.Repository == nil {
		return s.refuseDirectWrite(c.Hub, model.RepositoryOf(all, wc), c.Clock.Now()), nil
	}
	name := cu.Spec.Repository.Name
	s.Repository = &method.Repository{
		State: c.readRepository(ctx, cu, specsOf(s.State)), Name: name, VerifiedValues: model.CommittedValues(wc), ReplacedValues: replacedValues(wc),
		Deleted: true, Guarded: s.reach.guarded, Hub: c.Hub, Rollback: ro.IsRollback(),
		DeletionError: c.Swept(client.ObjectKey{Namespace: cu.Namespace, Name: name}).Problem.Message,
	}
	if i := slices.IndexFunc(all, func(o *fleetv1.ClusterRepository) bool { return o.Name == name }); i >= 0 {
		s.Repository.Spec, s.Repository.Deleted = all[i].Spec, false
		s.Repository.Deleting = all[i].DeletionTimestamp != nil
	}
	updateCommit(&cu.Status, Committer().ConfirmedCommit(s.Upgrade), c.Clock.Now())
	return s.observeAgain(s.State), nil
}

// updateCommit stores the result of a push.
func updateCommit(s *fleetv1.ClusterUpgradeStatus, confirmed *fleetv1.CommitStatus, now time.Time) {
	if s.Commit != nil && confirmed == nil {
		stored.WriteRecord(s, stored.WriteReset, now)
	}
	before := fleetv1.ClusterUpgradeStatus{Commit: s.Commit}
	if s.Commit = confirmed; isMerge(&before, s) {
		recordMerge(s, now)
	}
	resetRevertedWrites(s, now)
}

// refuseDirectWrite keeps a cluster from starting that a repository has declared since the planning. One that has started is finished.
func (s *clusterSnapshot) refuseDirectWrite(hub client.Reader, repository *fleetv1.ClusterRepository, now time.Time) *clusterSnapshot {
	groups := s.Observation.Groups
	if repository == nil || !method.Unfinished(groups) || cluster.Started(groups) {
		return s
	}
	why := errors.New("it did not declare the cluster when the rollout was planned; to commit the target, retry the cluster once it is deferred, " +
		"or cancel and restart the rollout")
	s.Repository = &method.Repository{Name: repository.Name, Hub: hub}
	s.Repository.Reading = commit.Reading{At: now, Problem: commit.Refusal(repository.Name, why)}
	return s.observeAgain(s.State)
}

// readRepository returns the last read. One from before the specs changed has no time, since Git may have changed with them.
func (c *committer) readRepository(ctx context.Context, cu *fleetv1.ClusterUpgrade, specs string) commit.State {
	current := func() commit.State {
		state := c.State(cu)
		if state.Specs != specs {
			state.At = time.Time{}
		}
		return state
	}
	if at, wanted := nextRepositoryRead(cu, &cu.Status, current()); wanted && !c.Clock.Now().Before(at) {
		c.Add(ctx, readJob(cu, specs, current(), c.Clock.Now()))
	}
	return current()
}

// nextRepositoryRead returns when the files of a cluster are read again. One that only waits for its turn is read once.
func nextRepositoryRead(cu *fleetv1.ClusterUpgrade, s *fleetv1.ClusterUpgradeStatus, last commit.State) (at time.Time, wanted bool) {
	if s.UnmergedProposal() != nil {
		return nextProposalRead(cu, s, last)
	}
	pending := s.Commit != nil && s.Commit.AppliedAt == nil && !s.Settled
	withdrawn := cu.Spec.Intent == fleetv1.IntentWithdraw && s.Reason != policy.ReasonRevertedTooLate
	ended := s.EndedAt != nil || withdrawn
	confirmedAt := fleetv1.Instant(s.ProvenSince).Add(cluster.ConfirmAfter)
	if s.Reason == policy.ReasonReadingRepository { // Its checks may have passed since.
		confirmedAt = policy.Later(confirmedAt, fleetv1.Instant(s.Since))
	}
	switch {
	case last.Busy, ended && !pending && s.ProvenSince == nil:
		return at, false
	case last.At.IsZero():
		return at, true
	case s.ProvenSince != nil && last.At.Before(confirmedAt):
		return confirmedAt, true
	case pending, cu.Spec.Intent == fleetv1.IntentRun, cluster.WaitsForRepository(s.Reason), last.Rejected:
		return last.At.Add(repositoryInterval), true
	}
	return last.At.Add(kube.MaxRequeue), s.Claimed || s.ProvenSince != nil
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
func specsOf(w workload.ClusterState) string {
	specs := []string{w.Cluster.Class, w.Cluster.TopologyVersion, fmt.Sprint(w.Cluster.Variables)}
	for _, g := range w.Groups {
		specs = append(specs, g.Version, g.Template.Name, g.Bootstrap)
	}
	return strings.Join(specs, " ")
}

// reportRepository sets the condition Ready. After an error, the next read does.
func (c *committer) reportRepository(ctx context.Context, read *fleetv1.ClusterRepository, problem policy.Waiting) {
	ready := metav1.Condition{
		Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: fleetv1.AvailableReason,
		ObservedGeneration: read.Generation, LastTransitionTime: *fleetv1.WholeSeconds(c.Clock.Now()),
	}
	if problem.Reason != "" {
		ready.Status, ready.Reason, ready.Message = metav1.ConditionFalse, problem.Reason, fleetv1.Bound(problem.Message)
	}
	repo := &fleetv1.ClusterRepository{}
	err := c.Hub.Get(ctx, client.ObjectKeyFromObject(read), repo)
	if next := repo.Status.DeepCopy(); err == nil && meta.SetStatusCondition(&next.Conditions, ready) {
		_, err = kube.WriteStatus(ctx, c.writer, repo, &repo.Status, *next)
	}
	if client.IgnoreNotFound(err) != nil {
		log.FromContext(ctx).Info("not reporting the state of a ClusterRepository", "cause", err.Error())
	}
}
