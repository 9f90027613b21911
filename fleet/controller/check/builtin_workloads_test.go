// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// evaluateWorkload evaluates a cluster with one workload such as "DaemonSet 9/10", or none. The suffix " new" means that it was reinstalled.
func evaluateWorkload(t *testing.T, state string, r BuiltinRequest, others ...client.Object) Result {
	t.Helper()
	var kind string
	var available, desired int32
	_, _ = fmt.Sscanf(state, "%s %d/%d", &kind, &available, &desired)
	m, selector := named("app"), &metav1.LabelSelector{MatchLabels: map[string]string{"app": "app"}}
	if strings.HasSuffix(state, " new") {
		m.CreationTimestamp = metav1.NewTime(start.Add(time.Hour))
	}
	switch kind {
	case "DaemonSet":
		others = append(others, &appsv1.DaemonSet{
			ObjectMeta: m, Spec: appsv1.DaemonSetSpec{Selector: selector}, Status: appsv1.DaemonSetStatus{DesiredNumberScheduled: desired, NumberAvailable: available},
		})
	case "StatefulSet":
		others = append(others, &appsv1.StatefulSet{ObjectMeta: m, Spec: appsv1.StatefulSetSpec{Replicas: &desired}, Status: appsv1.StatefulSetStatus{AvailableReplicas: available}})
	case "Deployment":
		others = append(others, &appsv1.Deployment{ObjectMeta: m, Spec: appsv1.DeploymentSpec{Replicas: &desired}, Status: appsv1.DeploymentStatus{AvailableReplicas: available}})
	}
	result, err := workloads(t.Context(), &Cluster{Client: fakeapi.NewBuilder().WithObjects(others...).Build()}, r)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

var recording = fleetv1.CheckRunSpec{RecordsBaseline: true}

func TestAWorkloadMustBeNoWorseThanInItsLastGoodState(t *testing.T) {
	const passed, noWorse = "Passed: 1 workload available", "Passed: 0 workloads available, 1 incomplete but no worse than before"
	for name, c := range map[string]struct{ before, after, want string }{
		"an incomplete DaemonSet fails":   {"DaemonSet 9/10", "DaemonSet 0/10", "Failed: DaemonSet shop/app has 0 of 10 Pods available"},
		"an incomplete StatefulSet fails": {"StatefulSet 2/3", "StatefulSet 0/3", "Failed: StatefulSet shop/app has 0 of 3 Pods available"},
		"it lacks one more Pod":           {"StatefulSet 2/3", "StatefulSet 1/3", "Failed: StatefulSet shop/app has 1 of 3 Pods available"},
		"it loses its last Pod":           {"Deployment 1/2", "Deployment 0/1", "Failed: Deployment shop/app has 0 of 1 Pod available"},
		"it matches no node":              {"DaemonSet 2/2", "DaemonSet 0/0", "Failed: DaemonSet shop/app matches no node, and had 2 Pods"},
		"reinstalled without a Pod":       {"DaemonSet 10/10", "DaemonSet 0/10 new", "Failed: DaemonSet shop/app has 0 of 10 Pods available"},
		"reinstalled as another kind":     {"Deployment 2/2", "DaemonSet 0/10 new", "Failed: DaemonSet shop/app has 0 of 10 Pods available"},
		"it still lacks its Pod":          {"DaemonSet 9/10", "DaemonSet 7/8", noWorse},
		"it is being scaled up":           {"DaemonSet 10/10", "DaemonSet 10/11", noWorse},
		"fewer nodes":                     {"DaemonSet 10/10", "DaemonSet 6/6", passed},
		"it never matched a node":         {"DaemonSet 0/0", "DaemonSet 0/0", passed},
		"scaled to zero":                  {"StatefulSet 3/3", "StatefulSet 0/0", passed},
		"deleted":                         {"Deployment 2/2", "", "Passed: the cluster has no workloads to check; deleted: Deployment shop/app; 1 warning"},
	} {
		first := evaluateWorkload(t, c.before, BuiltinRequest{Spec: recording}).Baseline
		restarted := evaluateWorkload(t, c.after, BuiltinRequest{Spec: recording, Baseline: first, Unchecked: true}).Baseline
		for rollout, b := range []*fleetv1.Baseline{first, restarted} {
			got := evaluateWorkload(t, c.after, BuiltinRequest{Baseline: b}, &corev1.Node{Name: "a"})
			if diff := cmp.Diff(c.want, fmt.Sprintf("%s: %s", got.Result, got.Message)); diff != "" {
				t.Errorf("%s, rollout %d (-want +got):\n%s", name, rollout, diff)
			}
		}
	}
}

func TestABaselineOfAnEarlierReleaseKeepsItsExceptions(t *testing.T) {
	for before, want := range map[string]fleetv1.CheckResult{"DaemonSet 9/10": fleetv1.CheckPassed, "DaemonSet 10/10": fleetv1.CheckFailed} {
		b := evaluateWorkload(t, before, BuiltinRequest{Spec: recording}).Baseline
		b.Workloads = nil
		if got := evaluateWorkload(t, "DaemonSet 9/10", BuiltinRequest{Baseline: b}); got.Result != want {
			t.Errorf("after %s: %s: %s", before, got.Result, got.Message)
		}
	}
}

func TestOnlyReadyPodsCountWhileTheStatusMayBeFrozen(t *testing.T) {
	pod := func(name, app string, ready corev1.ConditionStatus) client.Object {
		p := &corev1.Pod{ObjectMeta: named(name), Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}}}}
		p.Labels = map[string]string{"app": app}
		return p
	}
	for name, c := range map[string]struct {
		state  string
		second client.Object
		want   string
	}{
		"both are ready":          {"DaemonSet 2/2", pod("b", "app", corev1.ConditionTrue), "Passed: 1 workload available"},
		"one is not":              {"DaemonSet 2/2", pod("b", "app", corev1.ConditionFalse), "Failed: DaemonSet shop/app has 1 of 2 Pods available"},
		"one is of another":       {"DaemonSet 2/2", pod("b", "other", corev1.ConditionTrue), "Failed: DaemonSet shop/app has 1 of 2 Pods available"},
		"the status counts fewer": {"DaemonSet 1/2", pod("b", "app", corev1.ConditionTrue), "Failed: DaemonSet shop/app has 1 of 2 Pods available"},
	} {
		got := evaluateWorkload(t, c.state, BuiltinRequest{CountsPods: true}, pod("a", "app", corev1.ConditionTrue), c.second)
		if diff := cmp.Diff(c.want, fmt.Sprintf("%s: %s", got.Result, got.Message)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestASoakToleratesAutoscaling(t *testing.T) {
	for name, c := range map[string]struct {
		state    string
		passing  bool
		age      time.Duration
		restarts int32
		want     fleetv1.CheckResult
	}{
		"one starting Pod":       {"DaemonSet 9/10", true, time.Minute, 0, fleetv1.CheckPassed},
		"it takes too long":      {"DaemonSet 9/10", true, startupTime, 0, fleetv1.CheckFailed},
		"it crashes":             {"DaemonSet 9/10", true, time.Minute, 1, fleetv1.CheckFailed},
		"another Pod is missing": {"DaemonSet 8/10", true, time.Minute, 0, fleetv1.CheckFailed},
		"before the first pass":  {"DaemonSet 9/10", false, time.Minute, 0, fleetv1.CheckFailed},
	} {
		pod := &corev1.Pod{ObjectMeta: named("app-1"), Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{RestartCount: c.restarts}}}}
		pod.Labels = map[string]string{"app": "app"}
		leaving := &corev1.Node{
			Name: "a", Spec: corev1.NodeSpec{Unschedulable: true, Taints: []corev1.Taint{{Key: "ToBeDeletedByClusterAutoscaler"}}},
		}
		r := BuiltinRequest{Spec: fleetv1.CheckRunSpec{At: fleetv1.Soak}, Passing: c.passing, Now: start.Add(c.age)}
		r.Baseline = evaluateWorkload(t, "DaemonSet 10/10", BuiltinRequest{Spec: recording}).Baseline
		if got := evaluateWorkload(t, c.state, r, pod, leaving); got.Result != c.want {
			t.Errorf("%s: %s: %s", name, got.Result, got.Message)
		}
	}
}
