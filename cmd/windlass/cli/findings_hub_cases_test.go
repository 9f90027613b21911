// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"net/http"
	"net/http/httptest"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// This file has the cases about a running hub.

var hubCases = map[string]findingCase{
	"IgnoredCheck": snapCase(findingCase{
		cluster: withThreeMachines, more: "checks: [{name: storage, at: AfterMachine}]", then: func(f *findingsFleet) {
			f.startRollouts()
			isRefreshing := func() bool { return len(f.env.Node("eu-cp-1").Requests) > 0 }
			f.env.RunUntil(time.Hour, isRefreshing)
			f.env.Run(time.Minute)
		},
		setup: inOrder(publishSnap("v1.33.9"), setDaemonPods(1),
			addCheck("storage", "objects: {apiVersion: apps/v1, kind: DaemonSet, expression: 'object.status.numberAvailable == 3'}")),
		want: "check storage is ignored between its machines", fix: setDaemonPods(3),
	}),
	"PendingEdit": {
		setup: addCalendar("noon", atNoon), windows: "calendars: [noon]",
		then: inOrder(runHub(time.Minute), patchPolicy("upgrade: {machine: {timeout: 77m}}")),
		want: "the edit of upgrade.machine.timeout applies from the next rollout on",
		fix:  inOrder(runCommand("cancel prod --reason=edit"), runHub(time.Minute), runCommand("restart prod --reason=edit")),
	},
	"EndOfLife": {
		setup: inOrder(addCalendar("noon", atNoon), addCatalog("versions: [{version: v1.33.4}], minors: [{minor: v1.33, endOfLife: '2027-01-31'}]"),
			addOtherPolicy("patches", followsReleases, "clusters: {all: true}", oneWave)),
		windows: "calendars: [noon]", want: "upgrades it", fix: runHub(5 * time.Hour),
	},
	"EndOfLifeDates": {
		setup: func(f *findingsFleet) {
			server := httptest.NewServer(http.NotFoundHandler())
			f.t.Cleanup(server.Close)
			addCatalog(nextPatch + ", endOfLifeURL: '" + server.URL + "'")(f)
		},
		want: "404", fix: patchCatalog("endOfLifeURL: null"),
	},
	"BriefOutage": {
		then: func(f *findingsFleet) {
			f.env.SetUnreachable(mgmt, "connection refused")
			f.env.Run(time.Minute)
		},
		want: "The hub keeps retrying", fix: func(f *findingsFleet) { f.env.SetUnreachable(mgmt, "") },
	},
	"OutdatedGuard": {
		setup: func(f *findingsFleet) {
			f.env.RegisterGuard(mgmt)
			virtual.Edit(f.env, mgmt, func(mc *fleetv1.ManagementCluster) { mc.Status.GuardOutdated = true })
		},
		want: "its guard lacks rules of this release",
	},
	"UnknownHost": {
		setup: annotateCluster(fleetv1.RunsManagementClusterAnnotation, "mgmt-eu"), want: "such as mgmt",
		fix: annotateCluster(fleetv1.RunsManagementClusterAnnotation, mgmt),
	},
	"TimeZoneData": {
		setup: addCalendar("noon", atNoon+", timeZone: Europe/Berlin"),
		then: inOrder(planRollouts, func(f *findingsFleet) { // The hub of the test has the same data as the CLI.
			virtual.Edit(f.env, "noon", func(c *fleetv1.MaintenanceCalendar) {
				opens := &c.Status.Zones[0].Next[0].OpensAt
				opens.Time = opens.Add(time.Hour)
			})
		}),
		want: "upgrade the hub", fix: runHub(time.Minute),
	},
	"PendingRelease": {
		setup: addCatalog(nextPatch), target: followsReleases,
		then:  inOrder(runHub(time.Hour), (*findingsFleet).stopRollouts, runCommand("catalog add k8s v1.33.10")),
		lines: map[findings.Command]string{findings.Status: "watch --until-done --timeout 10s"},
		want:  "has not installed v1.33.10 yet", fix: runHub(time.Hour),
	},
	"PodStarting": {then: addHubPod, want: "windlass-hub-1", fix: readyHubPod},
}

func setDaemonPods(available int32) action {
	return func(f *findingsFleet) { f.env.SetDaemonPods(mgmt, "eu", available, 3) }
}

var hubLabels = map[string]string{"app": "hub"}

func addHubPod(f *findingsFleet) {
	f.pods = []corev1.Pod{{
		Namespace: config.Namespace, Name: "windlass-hub-1", Labels: hubLabels, CreationTimestamp: metav1.NewTime(f.env.Clock.Now()),
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "hub"}}},
	}}
}

func readyHubPod(f *findingsFleet) {
	f.pods[0].Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
}

// listOnHub adds the Pods of the hub with their Deployment, which test/virtual does not model.
func (f *findingsFleet) listOnHub(ctx context.Context, hub client.WithWatch, into client.ObjectList, opts ...client.ListOption) error {
	if len(f.pods) == 0 {
		return hub.List(ctx, into, opts...)
	}
	switch list := into.(type) {
	case *corev1.PodList:
		list.Items = f.pods
	case *appsv1.DeploymentList:
		list.Items = []appsv1.Deployment{{Namespace: config.Namespace, Name: "windlass-hub", Spec: appsv1.DeploymentSpec{
			Selector: &metav1.LabelSelector{MatchLabels: hubLabels}, Template: corev1.PodTemplateSpec{Spec: f.pods[0].Spec},
		}}}
	default:
		return hub.List(ctx, into, opts...)
	}
	return nil
}
