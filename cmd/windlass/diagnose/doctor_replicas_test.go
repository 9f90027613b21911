// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/diagnose"
)

func TestAStuckPodIsReportedWhileAnOldReplicaLeads(t *testing.T) {
	for _, c := range []struct {
		reason   string
		age      time.Duration
		required bool
	}{{"ImagePullBackOff", time.Second, true}, {"ContainerCreating", time.Second, false}, {"ContainerCreating", time.Hour, true}} {
		w, labels := newFixture(t), map[string]string{"app": "hub"}
		w.deployment.Spec.Selector = &metav1.LabelSelector{MatchLabels: labels}
		w.more = append(w.more, &corev1.Pod{
			Namespace: "windlass-system", Name: "new", Labels: labels, CreationTimestamp: metav1.NewTime(now.Add(-c.age)),
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "hub", Image: "hub:2"}}},
			Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{
				{Name: "hub", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: c.reason}}},
			}},
		})
		toDo, warnings := []diagnose.Finding{}, []string{"Pod windlass-system/new with image hub:2 is not ready: " + c.reason}
		if c.required {
			toDo, warnings = []diagnose.Finding{{Message: warnings[0], Command: "kubectl describe -n windlass-system pod/new"}}, nil
		}
		got := w.diagnose(t)
		if diff := cmp.Diff(toDo, got.ToDo) + cmp.Diff(warnings, got.Warnings); diff != "" {
			t.Errorf("%+v (-want +got):\n%s", c, diff)
		}
	}
}
