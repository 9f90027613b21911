// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// confirmTimeout limits the reads before a push, for which the other clusters of the repository wait.
const confirmTimeout = 10 * time.Second

// queuePush carries out the action PushCommit or ProposeCommit.
func (c *committer) queuePush(ctx context.Context, s clusterSnapshot, action cluster.Action) {
	s.Object = s.Object.DeepCopy()
	logger := log.FromContext(ctx)
	confirm := func(ctx context.Context, reading commit.Reading) ([]commit.Edit, string) {
		edits, message, err := c.confirmPush(ctx, s, action, reading)
		if err != nil {
			logger.Info("not pushing", "cause", err.Error())
			return nil, ""
		}
		return edits, message
	}
	job := commit.Job{Upgrade: s.Object, Specs: specsOf(s.State), Confirm: confirm}
	if action == cluster.ProposeCommit {
		job.Branch = s.branch()
	}
	c.Add(ctx, job)
}

// confirmPush repeats the decision to push with the head of the branch, the uncached cluster, its tool and the current intent. All may have
// changed while the push was queued.
func (c *committer) confirmPush(
	ctx context.Context, s clusterSnapshot, action cluster.Action, reading commit.Reading,
) (edits []commit.Edit, message string, err error) {
	ctx, cancel := context.WithTimeout(ctx, confirmTimeout)
	defer cancel()
	state, err := s.readUncached(ctx)
	if err != nil {
		return nil, "", err
	}
	fresh := s.observeAgain(state)
	if err := fresh.findObstacle(ctx, c.Hub, c.Clock.Now()); err != nil {
		return nil, "", err
	}
	// The hub's own objects are read after all requests, so that a stop in between is seen.
	tool, err := workload.ReadTool(ctx, s.Writer.Config, state.Cluster, c.Hub, client.ObjectKey{Namespace: s.Object.Namespace, Name: s.Repository.Name})
	if err != nil {
		return nil, "", err
	}
	rollout := client.ObjectKey{Namespace: s.Object.Namespace, Name: s.Object.Spec.Rollout.Name}
	if c.current != nil && !c.current(ctx, rollout) {
		return nil, "", fmt.Errorf("rollout %s has not been decided since its last change", rollout)
	}
	cu, ro := &fleetv1.ClusterUpgrade{}, &fleetv1.Rollout{}
	if err := c.Hub.Get(ctx, client.ObjectKeyFromObject(s.Object), cu); err != nil {
		return nil, "", err
	}
	if err := c.Hub.Get(ctx, rollout, ro); err != nil {
		return nil, "", err
	}
	if cu.UID != s.Object.UID || state.Cluster.UID != cu.Spec.Cluster.UID || ro.Status.EndedAt != nil {
		return nil, "", fmt.Errorf("the upgrade of %s has ended", cu.Path())
	}
	decided := s.Upgrade
	cu.Status = s.Object.Status // That of the first decision has no commit yet.
	s.Object, s.Repository = cu, &method.Repository{Name: s.Repository.Name, Spec: s.Repository.Spec, Hub: c.Hub, Reading: reading}
	current := s.observeAgain(state)
	if err := current.markAbandoned(ctx, c.Hub); err != nil {
		return nil, "", err
	}
	current.Observation.Checks = s.Observation.Checks
	current.Observation.Obstacle = fresh.Observation.Obstacle
	current.Observation.Refused = cmp.Or(current.Observation.Refused, fresh.Observation.Refused)
	Committer().ObserveTool(current.Upgrade, tool)
	if step := cluster.Next(current.Observation, c.Clock.Now()); step.Action != action {
		return nil, "", fmt.Errorf("the next step is now %s: %s", step, step.Message)
	}
	if edits, err = Committer().PlannedEdits(current.Upgrade); err != nil {
		return nil, "", err
	}
	if action == cluster.ProposeCommit {
		message, err = c.proposalMessage(ctx, cu, ro, edits)
	} else {
		message, err = c.message(ctx, cu, ro)
	}
	return edits, message, cmp.Or(err, checkRecordedEdits(decided, current.Upgrade), c.mayWrite())
}

func (c *committer) message(ctx context.Context, cu *fleetv1.ClusterUpgrade, ro *fleetv1.Rollout) (string, error) {
	p, repo := &fleetv1.RolloutPolicy{}, &fleetv1.ClusterRepository{}
	err := errors.Join(
		client.IgnoreNotFound(c.Hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: ro.Spec.Policy.Name}, p)),
		c.Hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.Repository.Name}, repo))
	return commit.Message(&repo.Spec, cu, ro.Status.Waves, p.Spec.Change), err
}

// recordValues keeps fleetv1.CommittedValuesAnnotation true: it is removed before a push or with a merge, and set before a success is stored.
// For fleetv1.ReplacedValuesAnnotation it is the other way around.
func (s *clusterSnapshot) recordValues(ctx context.Context, hub client.Client, step cluster.Step, merged bool) error {
	cu := s.Object
	if cu.Spec.Repository == nil || !merged && !changesCommittedValues(step) {
		return nil
	}
	wc := &fleetv1.WorkloadCluster{}
	if err := hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.WorkloadCluster.Name}, wc); err != nil {
		return client.IgnoreNotFound(err)
	}
	next := wc.DeepCopy()
	delete(next.Annotations, fleetv1.CommittedValuesAnnotation)
	switch {
	case len(cu.Spec.Repository.Values) == 0:
	case step.Phase == policy.Succeeded:
		metav1.SetMetaDataAnnotation(&next.ObjectMeta, fleetv1.CommittedValuesAnnotation, s.committedValues())
		delete(next.Annotations, fleetv1.ReplacedValuesAnnotation)
	default:
		pushed := cu.Status.Commit
		if !merged {
			pushed = Committer().NewCommit(s.Upgrade)
		}
		if values := pushed.PreviousValues; len(values) > 0 {
			list, _ := json.Marshal(values) //nolint:errchkjson // They are strings.
			metav1.SetMetaDataAnnotation(&next.ObjectMeta, fleetv1.ReplacedValuesAnnotation, string(list))
		}
	}
	if maps.Equal(next.Annotations, wc.Annotations) {
		return nil
	}
	if err := hub.Patch(ctx, next, client.MergeFrom(wc)); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("annotating WorkloadCluster %s: %w", wc.Name, err)
	}
	return nil
}

// committedValues adds the machine template of each node group to the values, as KIND/NAME:TEMPLATE. Another template may have other values.
func (s *clusterSnapshot) committedValues() string {
	entries := []string{s.Object.Spec.Repository.ValuesText()}
	for _, g := range s.State.Groups {
		entries = append(entries, g.ID()+":"+g.Template.Name)
	}
	return strings.Join(entries, ",")
}

func replacedValues(wc *fleetv1.WorkloadCluster) (values []string) {
	_ = json.Unmarshal([]byte(wc.Annotations[fleetv1.ReplacedValuesAnnotation]), &values) // An invalid list counts as one that was removed.
	return values
}

func changesCommittedValues(step cluster.Step) bool {
	return step.Action == cluster.PushCommit || step.Phase == policy.Succeeded
}
