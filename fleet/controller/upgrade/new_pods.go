// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/clock"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// podReader finds out whether a release has broken the Pods of a workload cluster.
type podReader struct {
	workloads *workloadReader
	dialer    workloadDialer
	clock     clock.PassiveClock
}

func (r *Reconciler) pods() podReader { return podReader{&r.workloads, r.dialer(), r.Clock} }

// addUnreadyBefore reads the Pods of a cluster that is about to start. The only error is errBusy: without a read, no Pod is excused.
func (r podReader) addUnreadyBefore(ctx context.Context, s *clusterSnapshot) error {
	o, now := &s.Observation, r.clock.Now()
	s.unreadyBefore = s.Object.Status.UnreadyBefore
	untouched := o.StartedAt.IsZero() && !cluster.Started(o.Groups) && !s.Object.Spec.Repair && s.Object.Spec.Retries == 0
	if !o.Recovery.Automatic || !s.reach.WorkloadAccess || o.Intent != policy.Run || !untouched || !cluster.Next(*o, now).Starts {
		return nil
	}
	pods, err := r.podsOf(ctx, s)
	if errors.Is(err, errBusy) {
		return err
	}
	s.unreadyBefore = pods.Unready(now)
	return nil
}

// newPods returns the value of cluster.Observation.NewPods. The only error is errBusy: the release may be why a read fails.
func (r podReader) newPods(ctx context.Context, s *clusterSnapshot, unreadyBefore []fleetv1.WorkloadPods) (cluster.Verdict, error) {
	upgraded := s.Observation.UpgradedMachines()
	if !s.reach.WorkloadAccess || len(upgraded) == 0 {
		return cluster.Verdict{}, nil
	}
	pods, err := r.podsOf(ctx, s)
	switch {
	case errors.Is(err, errBusy):
		return cluster.Verdict{}, err
	case err != nil:
		return cluster.Verdict{Status: cluster.False, Message: unreadable(err)}, nil
	}
	nodes := map[string]bool{}
	for _, m := range s.State.Machines {
		nodes[m.NodeName] = slices.ContainsFunc(upgraded, func(other cluster.Machine) bool { return other.Name == m.Name })
	}
	if problem := pods.Regression(nodes, s.Observation.StartedAt, unreadyBefore); problem != "" {
		return cluster.Verdict{Status: cluster.False, Message: problem}, nil
	}
	return cluster.Verdict{Status: cluster.True}, nil
}

// podsOf returns a recent read of the Pods of a workload cluster.
func (r podReader) podsOf(ctx context.Context, s *clusterSnapshot) (evidence.Pods, error) {
	key := workloadKey{cluster: s.State.Cluster.UID, pods: true}
	w, err := r.workloads.get(key, r.clock.Now, func() (*evidence.Workload, error) { return r.dialer.readPods(ctx, s) })
	if err != nil {
		return evidence.Pods{}, err
	}
	return w.Pods, nil
}

func (dial workloadDialer) readPods(ctx context.Context, s *clusterSnapshot) (*evidence.Workload, error) {
	ctx, cancel := context.WithTimeout(ctx, workloadTimeout)
	defer cancel()
	c, err := dial.connect(ctx, s)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	w := &evidence.Workload{}
	return w, kube.Each(ctx, c, &corev1.PodList{}, func(pod *corev1.Pod) error {
		w.Pods.Add(pod)
		return nil
	})
}
