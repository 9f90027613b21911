// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/policy"
)

// A worker dies, and each DaemonSet loses a Pod. A pool is scaled to zero, and a Deployment loses all. A team deploys a new version, whose
// Pods take a minute to start. None of that says anything about a release, so this file counts such Pods as available.

// startupTime is how long a new Pod may be unavailable.
const startupTime = 5 * time.Minute

// excusePods sets excused in the workloads that are worse than before.
func excusePods(ctx context.Context, c client.Reader, r BuiltinRequest, before baseline, subjects []judgedWorkload) error {
	// Only a soak that has passed tolerates new Pods. Directly after an upgrade all are new.
	toleratesNew := r.Spec.At == fleetv1.Soak && r.Passing
	for i := range subjects {
		s := &subjects[i]
		if s.pods.Name == "" || before.regression(*s) == "" {
			continue
		}
		if s.pods.Kind == daemonSet {
			s.excused = excusedDaemons(s.pods, subjects)
		}
		if !r.LacksWorkers && (!toleratesNew || s.pods.Available == 0) {
			continue
		}
		starting, failing, err := countPods(ctx, c, *s, r.Now)
		switch {
		case err != nil:
			return err
		case r.LacksWorkers && failing == 0:
			s.excused = max(1, s.pods.Desired, before.pods[s.Object].Available)
		case toleratesNew && s.pods.Available > 0:
			s.excused += min(starting, max(1, s.pods.Desired/10))
		}
	}
	return nil
}

// excusedDaemons counts the Pods that a DaemonSet lacks because of its Nodes. The health of the cluster reports those that are not Ready.
func excusedDaemons(pods fleetv1.WorkloadPods, subjects []judgedWorkload) int32 {
	nodes := policy.Filter(subjects, func(s judgedWorkload) bool { return s.isNode })
	if len(nodes) == 0 && pods.Desired == 0 { // The last pool of a hosted control plane may have been deleted.
		return 1
	}
	return int32(len(policy.Filter(nodes, func(s judgedWorkload) bool { return s.isUnready })))
}

// countPods counts the new Pods of a workload that have not failed, and those that have had a Node for long enough and are not ready.
func countPods(ctx context.Context, c client.Reader, s judgedWorkload, now time.Time) (starting, failing int32, err error) {
	selector, err := metav1.LabelSelectorAsSelector(s.selector)
	if err != nil {
		return 0, 0, fmt.Errorf("reading the selector of %s: %w", s.Object, err)
	}
	restarted := func(c corev1.ContainerStatus) bool { return c.RestartCount > 0 }
	err = kube.Each(ctx, c, &corev1.PodList{}, func(p *corev1.Pod) error {
		failed := p.Status.Phase == corev1.PodFailed || slices.ContainsFunc(slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses), restarted)
		if now.Sub(p.CreationTimestamp.Time) < startupTime && !failed {
			starting++
		}
		shouldRun := p.Spec.NodeName != "" && p.DeletionTimestamp == nil && now.Sub(fleetv1.Instant(p.Status.StartTime)) >= startupTime
		if shouldRun && p.Status.Phase != corev1.PodFailed && !isPodReady(p) {
			failing++
		}
		return nil
	}, client.InNamespace(s.namespace), client.MatchingLabelsSelector{Selector: selector})
	return starting, failing, err
}

func isPodReady(p *corev1.Pod) bool {
	return slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue })
}
