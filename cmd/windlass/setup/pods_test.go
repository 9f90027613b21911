// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

func TestProblems(t *testing.T) {
	const (
		pod, describe = "Pod ns/p with image hub:2 is not ready: ", " kubectl describe --context=c -n ns pod/p"
		exit          = `{terminated: {exitCode: 1, reason: Error, message: "unknown flag\n"}}`
		logs          = " kubectl logs --context=c -n ns pod/p -c hub"
	)
	container := func(fields string) string { return "status: {containerStatuses: [{name: hub, " + fields + "}]}" }
	for name, c := range map[string]struct{ pod, deployment, want string }{
		"ready":        {pod: `status: {conditions: [{type: Ready, status: "True"}]}`},
		"evicted":      {pod: "status: {phase: Failed}"},
		"terminating":  {pod: `metadata: {deletionTimestamp: "2026-01-01T00:00:00Z"}`},
		"not selected": {pod: "metadata: {labels: {app: other}}"},
		"pending":      {want: pod + "Pending" + describe},
		"no image":     {pod: container("state: {waiting: {reason: ErrImagePull, message: not found}}"), want: pod + "ErrImagePull: not found" + describe},
		"unschedulable": {
			pod: `status: {conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, message: taint}]}`, want: pod + "Unschedulable: taint" + describe,
		},
		"crash loop": {
			pod:  container("state: {waiting: {reason: CrashLoopBackOff}}, lastState: " + exit),
			want: pod + "CrashLoopBackOff: exit code 1 (Error): unknown flag" + logs + " --previous",
		},
		"just crashed": {pod: container("state: " + exit), want: pod + "Restarting: exit code 1 (Error): unknown flag" + logs},
		"probe fails":  {pod: container("state: {running: {}}"), want: pod + "Running: its startup or readiness probe has not passed" + logs},
		"injected init container": {
			pod:  "{spec: {initContainers: [{name: i, image: mesh}]}, status: {initContainerStatuses: [{name: i, state: {waiting: {reason: ErrImagePull}}}]}}",
			want: "Pod ns/p with image mesh is not ready: ErrImagePull" + describe,
		},
		"rejected by admission": {
			pod: "status: {phase: Failed}", deployment: `status: {conditions: [{type: ReplicaFailure, status: "True", reason: FailedCreate, message: quota}]}`,
			want: "Deployment ns/d with image hub:2 is not ready: FailedCreate: quota kubectl describe --context=c -n ns deployment/d",
		},
	} {
		const spec = `spec: {containers: [{name: hub, image: "hub:2"}]}`
		p := merged[corev1.Pod](t, "metadata: {namespace: ns, name: p, labels: {app: hub}}", spec, c.pod)
		d := merged[appsv1.Deployment](t, "metadata: {namespace: ns, name: d}", "spec: {selector: {matchLabels: {app: hub}}, template: {"+spec+"}}", c.deployment)
		got := describePods(PodProblems(&d, []corev1.Pod{p}, "--context=c"))
		if diff := cmp.Diff(c.want, strings.Join(strings.Fields(got), " ")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestRolledOut(t *testing.T) {
	for change, want := range map[string]bool{
		"": true, "metadata: {generation: 1}": false, "status: {replicas: 2}": false, "status: {updatedReplicas: 0}": false, "status: {availableReplicas: 0}": false,
	} {
		if d := merged[appsv1.Deployment](t, "status: {replicas: 1, updatedReplicas: 1, availableReplicas: 1}", change); rolledOut(&d) != want {
			t.Errorf("%q: want %t", change, want)
		}
	}
}

func merged[T appsv1.Deployment | corev1.Pod](t *testing.T, parts ...string) (o T) {
	t.Helper()
	for _, part := range parts {
		if err := yaml.UnmarshalStrict([]byte(part), &o); err != nil {
			t.Fatal(err)
		}
	}
	return o
}
