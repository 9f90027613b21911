// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// queueRevert carries out the action RevertCommit.
func (c *committer) queueRevert(ctx context.Context, s clusterSnapshot) {
	s.Object = s.Object.DeepCopy()
	logger := log.FromContext(ctx)
	confirm := func(ctx context.Context, reading commit.Reading) ([]commit.Edit, string) {
		edits, message, err := c.confirmRevert(ctx, s, reading)
		if err != nil {
			logger.Info("not reverting", "cause", err.Error())
			return nil, ""
		}
		return edits, message
	}
	c.Add(ctx, commit.Job{Upgrade: s.Object, Specs: specsOf(s.State), Confirm: confirm, Reverts: true})
}

// confirmRevert repeats the decision with the head of the branch, the uncached cluster and its tool. The cluster is read again after the
// tool: an operation that ends between two reads would otherwise show in neither.
func (c *committer) confirmRevert(ctx context.Context, s clusterSnapshot, reading commit.Reading) (edits []commit.Edit, message string, err error) {
	ctx, cancel := context.WithTimeout(ctx, confirmTimeout)
	defer cancel()
	cu, repo := s.Object, &fleetv1.ClusterRepository{}
	if err := c.Hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: s.Repository.Name}, repo); err != nil {
		return nil, "", err
	}
	s.Repository = &method.Repository{Name: repo.Name, Hub: c.Hub, Reading: reading, Spec: repo.Spec, Guarded: s.reach.guarded}
	state, err := s.readUncached(ctx)
	if err != nil {
		return nil, "", err
	}
	current := s.observeAgain(state)
	if current.Observation, err = current.method.Inspect(ctx, current.Upgrade); err != nil {
		return nil, "", err
	}
	if step := cluster.Next(current.Observation, c.Clock.Now()); step.Action != cluster.RevertCommit {
		return nil, "", fmt.Errorf("the next step is now %s: %s", step, step.Message)
	}
	after, err := s.readUncached(ctx)
	if err != nil {
		return nil, "", err
	}
	if after.Cluster.UID != cu.Spec.Cluster.UID || specsOf(after) != specsOf(state) {
		return nil, "", fmt.Errorf("cluster %s has just changed", cu.Path())
	}
	edits, err = Committer().RevertEdits(current.Upgrade)
	return edits, commit.RevertMessage(&repo.Spec, cu, current.Observation.Replacement.Commit.RevertCause()), cmp.Or(err, c.mayWrite())
}

// checkRecordedEdits refuses a push on a head whose marked values are not those that were stored for a revert or a rollback.
func checkRecordedEdits(decided, current method.Upgrade) error {
	if committer := Committer(); !slices.Equal(committer.NewCommit(decided).Edits, committer.NewCommit(current).Edits) {
		return fmt.Errorf("the marked values of %s have changed since the decision", current.Object.Path())
	}
	return nil
}

// resetRevertedWrites makes a cluster count as unchanged once it is deferred after a revert. The commit stays in the status until the
// next attempt, so that its late arrival is recognized.
func resetRevertedWrites(s *fleetv1.ClusterUpgradeStatus, now time.Time) {
	if s.Commit.RevertHash() != "" && s.Settled && isOwnRevert(s.Reason) {
		stored.WriteRecord(s, stored.WriteReset, now)
	}
}

func isOwnRevert(reason string) bool {
	return reason == policy.ReasonCommitReverted || reason == policy.ReasonFailedCommitReverted
}
