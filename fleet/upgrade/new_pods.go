// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/fleet/internal/check/builtin"
	"github.com/windlass-dev/windlass/fleet/internal/evidence"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// newPods returns the value of cluster.Observation.NewPods. The only error is errBusy: the release may be why a read fails.
func (r *Reconciler) newPods(ctx context.Context, s *clusterSnapshot) (cluster.Verdict, error) {
	if !s.reach.WorkloadAccess || len(s.Observation.UpgradedMachines()) == 0 {
		return cluster.Verdict{}, nil
	}
	key := workloadKey{cluster: s.State.Cluster.UID, pods: true}
	w, err := r.workloads.get(key, r.Clock.Now, func() (*evidence.Workload, error) { return r.dialer().readPods(ctx, s) })
	switch {
	case errors.Is(err, errBusy):
		return cluster.Verdict{}, err
	case err != nil:
		return cluster.Verdict{Status: cluster.False, Message: unreadable(err)}, nil
	case w.UnreadyPod != "":
		return cluster.Verdict{Status: cluster.False, Message: w.UnreadyPod}, nil
	}
	return cluster.Verdict{Status: cluster.True}, nil
}

func (dial workloadDialer) readPods(ctx context.Context, s *clusterSnapshot) (*evidence.Workload, error) {
	ctx, cancel := context.WithTimeout(ctx, workloadTimeout)
	defer cancel()
	c, err := dial.connect(ctx, s)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	upgraded, nodes := s.Observation.UpgradedMachines(), map[string]bool{}
	for _, m := range s.State.Machines {
		nodes[m.NodeName] = slices.ContainsFunc(upgraded, func(other cluster.Machine) bool { return other.Name == m.Name })
	}
	w := &evidence.Workload{}
	return w, builtin.Each(ctx, c, &corev1.PodList{}, func(pod *corev1.Pod) error {
		w.UnreadyPod = cmp.Or(w.UnreadyPod, podProblem(pod, nodes, s.Observation.StartedAt))
		return nil
	})
}

// podProblem describes a Pod that is not ready on an upgraded node, or that was created during the upgrade and fits on no node.
func podProblem(pod *corev1.Pod, upgraded map[string]bool, started time.Time) string {
	ready := func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue }
	name := "Pod " + pod.Namespace + "/" + pod.Name
	switch owner := metav1.GetControllerOf(pod); {
	case pod.DeletionTimestamp != nil, pod.Status.Phase == corev1.PodSucceeded, owner != nil && owner.Kind == "Job":
	case pod.Spec.NodeName == "":
		if pod.CreationTimestamp.After(started) {
			return name + " is not scheduled"
		}
	case upgraded[pod.Spec.NodeName] && !slices.ContainsFunc(pod.Status.Conditions, ready):
		return name + " is not ready on the upgraded node " + pod.Spec.NodeName
	}
	return ""
}
