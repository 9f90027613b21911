// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package crash_test ends the hub at each of its writes, in one process and in virtual time. The controllers are the real
// ones, of the hub and of its engine; the API servers and the nodes are in memory.
package crash_test

import (
	"fmt"
	"os"
	"runtime/debug"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/intstr"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

func TestMain(m *testing.M) {
	log.SetLogger(logr.Discard())
	debug.SetGCPercent(800) // a run keeps little memory and throws much away
	os.Exit(m.Run())
}

// newWorld has three clusters: a canary whose machine fails until it is repaired, one whose machine always fails, and a
// good one.
func newWorld() *world {
	w := &world{nodes: map[string]node{}, server: &server{
		clock: clocktesting.NewFakeClock(fakeapi.Start), objects: map[string]client.Object{}, written: map[string]int64{},
		point: func(string) {},
	}}
	w.create(&fleetv1.ManagementCluster{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "mgmt"},
		Spec:       fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, Refresh: fleetv1.RefreshK8sd},
		Status: fleetv1.ManagementClusterStatus{
			ObservedGeneration: 1, ClusterID: "id", Clusters: new(int32(3)),
			Conditions: []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue}},
		},
	})
	w.join("canary", true)
	w.join("bad", false)
	w.join("good", true)
	w.nodes["canary-cp"], w.nodes["bad-cp"] = node{broken: true}, node{broken: true}
	w.create(&fleetv1.RolloutPolicy{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "k8s"},
		Spec: fleetv1.RolloutPolicySpec{
			Target:   fleetv1.Target{Channel: new("1.33-classic/stable"), Version: newVersion},
			Clusters: fleetv1.ClusterSelection{All: new(true)}, AnyTime: new(true),
			Canaries: fleetv1.Canaries{Names: []string{"mgmt/canary/canary"}},
			Waves:    []fleetv1.Wave{{Name: "rest", Rest: new(true), MaxConcurrency: new(intstr.FromInt32(1))}},
			Upgrade: &fleetv1.PolicyUpgrade{SingleControlPlane: fleetv1.SingleControlPlaneAllow, Machine: &fleetv1.PolicyMachine{
				Timeout: &metav1.Duration{Duration: 2 * time.Minute}, MaxAttempts: new(int32(2)),
			}},
		},
	})
	return w
}

// join adds a cluster with one control plane machine, and one worker or none, in a namespace of its own.
func (w *world) join(name string, workers bool) {
	object := func(kind schema.GroupVersionKind, suffix string, labels map[string]string, spec, status map[string]any) {
		o := capi.Object(kind)
		o.SetNamespace(name)
		o.SetName(name + suffix)
		if labels != nil {
			labels[capi.ClusterNameLabel] = name
		}
		o.SetLabels(labels)
		o.Object["spec"], o.Object["status"] = spec, status
		w.create(o)
	}
	one := map[string]any{"replicas": int64(1), "readyReplicas": int64(1)}
	of := map[string]any{"clusterName": name, "replicas": int64(1)}
	object(fakeapi.Kinds.Cluster, "", nil, map[string]any{"controlPlaneRef": map[string]any{
		"apiGroup": fakeapi.ControlPlane.Group, "kind": fakeapi.ControlPlane.Kind, "name": name + "-cp",
	}}, nil)
	object(fakeapi.ControlPlane, "-cp", map[string]string{}, of, one)
	object(fakeapi.Kinds.Machine, "-cp", map[string]string{capi.ControlPlaneLabel: ""}, of, machineStatus(oldVersion))
	if workers {
		object(fakeapi.Kinds.MachineDeployment, "-md", map[string]string{}, of, one)
		labels := map[string]string{capi.DeploymentNameLabel: name + "-md"}
		object(fakeapi.Kinds.Machine, "-md", labels, of, machineStatus(oldVersion))
	}
}

func machineStatus(version string) map[string]any {
	return map[string]any{
		"nodeRef":  map[string]any{"name": "node"},
		"nodeInfo": map[string]any{"kubeletVersion": version, "architecture": "amd64"},
		"conditions": []any{
			map[string]any{"type": "NodeReady", "status": "True"}, map[string]any{"type": "NodeHealthy", "status": "True"},
		},
	}
}

// end is what is left in a world: the phases of the rollout and its clusters, what came of the actions, and the
// annotations in the member.
func (w *world) end() map[string]string {
	end := map[string]string{}
	for place, o := range w.objects {
		switch o := o.(type) {
		case *fleetv1.Rollout:
			end["rollout"] = string(o.Status.Phase)
		case *fleetv1.ClusterUpgrade:
			end[o.Path()] = string(o.Status.Phase)
		case *fleetv1.RolloutAction:
			end["action "+o.Name] = string(o.Status.Result)
		case *corev1.ConfigMap:
			end[place] = "a lock"
		case *unstructured.Unstructured:
			end[place] = strings.TrimSpace(capi.ParseMachine(o).KubeletVersion + fmt.Sprint(" ", o.GetAnnotations()))
		}
	}
	return end
}

const (
	unmarked    = "map[]"
	ownerDone   = "map[windlass.dev/in-place-upgrade-release:" + newTarget + " windlass.dev/in-place-upgrade-status:done]"
	machineDone = newVersion + " map[v1beta2.k8sd.io/in-place-upgrade-release:" + newTarget +
		" windlass.dev/in-place-upgrade-status:done]"
)

// wantEnd compares a world with how it ends if the hub never does.
func (w *world) wantEnd(t *testing.T) {
	t.Helper()
	want := map[string]string{
		"rollout": "CompletedWithFailures", "action again": "Done", "action go-on": "Done",
		"mgmt/canary/canary": "Succeeded", "mgmt/bad/bad": "Failed", "mgmt/good/good": "Succeeded",

		"Cluster/canary/canary": unmarked, "CK8sControlPlane/canary/canary-cp": ownerDone,
		"Machine/canary/canary-cp": machineDone, "MachineDeployment/canary/canary-md": ownerDone,
		"Machine/canary/canary-md": machineDone,

		"Cluster/bad/bad": unmarked, "CK8sControlPlane/bad/bad-cp": unmarked,
		"Machine/bad/bad-cp": oldVersion + " " + unmarked,

		"Cluster/good/good": unmarked, "CK8sControlPlane/good/good-cp": ownerDone, "Machine/good/good-cp": machineDone,
		"MachineDeployment/good/good-md": ownerDone, "Machine/good/good-md": machineDone,
	}
	if diff := cmp.Diff(want, w.end()); diff != "" {
		t.Errorf("end of the rollout (-want +got):\n%s", diff)
	}
	if len(w.errors) > 0 {
		t.Errorf("errors of controllers:\n%s", strings.Join(w.errors, "\n"))
	}
	// An attempt that ends with the hub before its refresh is sent counts, so there may be fewer.
	most := map[string]int{"canary-cp": 3, "canary-md": 1, "bad-cp": 2, "good-cp": 1, "good-md": 1}
	for name, n := range w.nodes {
		attempts := map[string]bool{}
		for _, r := range n.refreshes {
			attempts[r.attempt] = true
		}
		if all := len(n.refreshes); all > most[name] || all > len(attempts) {
			t.Errorf("machine %s was refreshed %d times in %d attempts, want at most %d", name, all, len(attempts), most[name])
		}
	}
}

// crashPoints runs a world to its end, and copies it before and after each write. In a copy the hub has ended there.
func crashPoints() (w *world, points []string, copies []*world) {
	w = newWorld()
	w.point = func(what string) {
		if last := len(copies) - 1; last >= 0 && copies[last].isLike(w) {
			points[last] += " and " + what
			return
		}
		points, copies = append(points, what), append(copies, w.copy())
	}
	w.run()
	return w, points, copies
}

// In each copy another hub goes on, which remembers nothing.
func TestC131_AHubThatEndsBeforeOrAfterAnyWriteLeavesWhatTheNextOneFinishes(t *testing.T) {
	t.Parallel()
	w, points, copies := crashPoints()
	w.wantEnd(t)
	if len(points) < 200 {
		t.Errorf("%d points: the rollout is not what this test is about", len(points))
	}
	for i, point := range points {
		t.Run(fmt.Sprint(i+1), func(t *testing.T) {
			t.Parallel()
			t.Logf("the hub ends %s", point)
			copies[i].run()
			copies[i].wantEnd(t)
		})
	}
}
