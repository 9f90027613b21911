// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// This file has the cases about a policy, its catalog and its access.

const (
	nextPatch     = "versions: [{version: v1.33.9}]"
	euGoesFirst   = "canaries: {names: [mgmt/shop/eu]}, waves: [{name: rest, rest: true}]"
	inRegion      = ", clusterSelector: {matchLabels: {region: eu}}"
	followsAMI    = "target: {follow: {catalog: k8s, minAge: 24h}, clusterAPI: {variables: [{name: amiID, value: '${values.image}'}]}}"
	invalidScript = "objects: {apiVersion: apps/v1, kind: Deployment, expression: 'object.'}"
)

var setsAMI = virtual.ManagementCluster{Variables: []string{"amiID"}}

func withAMI(c *virtual.Cluster) { c.ImageVariable = "amiID" }

func withIntegerImage(c *virtual.Cluster) {
	withAMI(c)
	c.Image = "100"
}

var policyCases = map[string]findingCase{
	"Ineligible": {
		setup: func(f *findingsFleet) {
			f.env.AddCluster(mgmt, virtual.Cluster{Name: "us", Kind: virtual.Kubeadm, Version: "v1.34.1", ControlPlane: 1})
		},
		to: "v1.35.3", want: "cannot skip a minor version", waits: "SkewTooWide",
		fix: func(f *findingsFleet) {
			f.to = "v1.34.2"
			patchPolicy("target: {version: v1.34.2}")(f)
		},
	},
	"VariableType": {
		management: setsAMI, method: "clusterAPI: {variables: [{name: amiID, value: new}]}",
		cluster: withIntegerImage,
		want:    "variable amiID is an integer", waits: refused, fix: patchPolicy("target: {clusterAPI: {variables: [{name: amiID, value: '101'}]}}"), blind: withoutImages,
	},
	"VariableType in a catalog": publishesPatch("new", findingCase{
		management: setsAMI, cluster: withIntegerImage, target: "target: {follow: {catalog: k8s}, clusterAPI: {variables: [{name: amiID, value: '${values.image}'}]}}",
		want: "variable amiID is an integer", waits: refused, fix: patchCatalog(patchWith("101")),
	}),
	"DrainNotPermitted": inPlaceCase(findingCase{
		upgrade: "drain: {}",
		then: inOrder(planRollouts, func(f *findingsFleet) { // Without the permission, a new plan would omit the cluster.
			f.env.DenyDrains(mgmt)
		}),
		want: "its nodes must be drained", waits: policy.ReasonDrainNotPermitted,
	}),
	"NoCalendar": {
		setup: addCalendar("eu", atNoon+inRegion), windows: "calendarsByCluster: [eu]",
		want: "Correct its labels", waits: policy.ReasonNoCalendar, hubSays: "selects it", fix: labelCluster("region", "eu"),
	},
	"UnusableCheck": {
		more: "checks: [{name: backup, at: BeforeWave}]", want: "Check backup does not exist", waits: policy.ReasonWaitingForCheck,
		fix: addCheck("backup", "builtin: Workloads"),
	},
	"UnusableCheck after the upgrade": {
		more: "checks: [{name: backup, at: AfterCluster}]", want: "Check backup does not exist", severity: findings.Warning,
		fix: addCheck("backup", "builtin: Workloads"),
	},
	"CheckNotPermitted": {
		setup: setWorkloadAccess(""), more: "checks: [{name: workloads, at: BeforeCluster, waves: [rest]}]",
		want: "Check workloads cannot run there", waits: policy.ReasonAccessReadOnly, hubSays: "workloads",
	},
	"MissingAccess": {
		setup: func(f *findingsFleet) {
			f.env.Register(mgmt, func(spec *fleetv1.ManagementClusterSpec) { spec.ClusterAPI = false })
		},
		want: "not yet allowed to upgrade its clusters", waits: policy.ReasonAccessReadOnly, hubSays: "mgmt",
	},
	"UnknownClusterName": {
		setup: addNeighbor("payments"), clusters: "all: true, except: {names: [mgmt/shop/paymnets]}",
		want: "mgmt/shop/paymnets", waits: "ClusterNotFound", fix: patchPolicy("clusters: {except: {names: [mgmt/shop/payments]}}"),
	},
	"DoubtfulSelection": {
		clusters: "all: true, except: {selectors: [{matchLabels: {tier: prdo}}]}", want: "the clusters that were meant are upgraded",
		fix: patchPolicy("clusters: {except: null}"),
	},
	"UnmatchedEntry": {
		cluster: withImage("node-a"), method: "clusterAPI: {images: [{pool: gpu, value: gpu-b}, {value: node-b}]}",
		want: "images[0] has no effect", fix: useImage("node-b"),
	},
	"UnreachedValue": {
		setup: addCatalog("versions: [{version: v1.33.9, values: [{name: image, value: node-b}]}]"), target: followsReleases,
		want: "applies to no cluster", severity: findings.Note, fix: patchCatalog(nextPatch),
	},
	"UnreachedValue that blocks nothing": {
		setup: addCatalog("versions: [{version: v1.33.9, blockedValues: [image=node-b]}]"), target: followsReleases,
		want: "in blockedValues blocks nothing", fix: patchCatalog(nextPatch),
	},
	"UnmatchedAcceptance": {
		setup: addCatalog(nextPatch), target: "target: {follow: {catalog: k8s, minAge: 72h}, clusterAPI: {}}", then: inOrder(acceptUnverified("latest"), runHub(time.Minute)),
		want: "For the one that waits, write v1.33.9", fix: acceptUnverified("v1.33.9"),
	},
	"SharedTemplate": {
		cluster: withImage("node-a"), method: "clusterAPI: {templates: {controlPlane: eu-new}}",
		setup: func(f *findingsFleet) {
			other := onVSphere("us")
			other.Pools = nil
			f.env.AddCluster(mgmt, other)
			f.env.Owner(mgmt, "eu").AddTemplate("eu-new", "node-b")
		},
		want: "would share machine template eu-new", fix: patchPolicy("target: {clusterAPI: {templates: {controlPlane: '${cluster}-new'}}}"),
	},
	"CalendarForAll": {
		setup: addCalendar("eu", atNoon+inRegion), windows: "calendars: [eu]",
		want: "write calendarsByCluster: [eu] instead", fix: patchPolicy("calendars: null, calendarsByCluster: [eu]"),
	},
	"ShortAfterTimeout": {
		setup: inOrder(addNeighbor("lab"), addCatalog(nextPatch),
			addOtherPolicy("staging", "target: {follow: {catalog: k8s, minAge: 72h}, clusterAPI: {}}, clusters: {names: [mgmt/shop/lab]}", oneWave)),
		target: "target: {follow: {catalog: k8s, after: staging, afterTimeout: 24h}, clusterAPI: {}}", clusters: "names: [mgmt/shop/eu]",
		waves: euGoesFirst, more: "recovery: Automatic",
		want: "Set target.follow.afterTimeout: 96h", later: skipTime(24 * time.Hour), fix: patchPolicy("target: {follow: {afterTimeout: 96h}}"),
	},
	"SkippedWindows": {
		cluster: func(c *virtual.Cluster) { c.Pools = []int{6} }, windows: "calendars: [hours]", upgrade: "finishInWindow: true",
		setup: addCalendar("hours", `windows: [{schedule: "0 2 * * *", duration: 2h}, {schedule: "0 10 1 */3 *", duration: 8h}]`),
		want:  "skips all shorter windows until Thu 1 Apr 2027", later: skipTime(80 * 24 * time.Hour), fix: patchPolicy("upgrade: {finishInWindow: false}"),
	},
	"CanaryIsHost": {
		setup: inOrder(addNeighbor("lab"), annotateCluster(fleetv1.RunsHubAnnotation, "true")), waves: euGoesFirst,
		want: "choose another canary", fix: patchPolicy("canaries: {names: [mgmt/shop/lab]}"),
	},
	"InvalidCheck": {
		setup: addCheck("ready", invalidScript), want: "Check ready is invalid",
		fix: patchSpec(&fleetv1.Check{Name: "ready"}, "objects: {expression: 'object.status.readyReplicas > 0'}"),
	},
	"PossibleRollback": {
		management: setsAMI, cluster: withAMI, setup: addCatalog("versions: [{version: v1.33.4, values: [{name: image, value: june}]}]"),
		target: followsAMI, then: runHub(time.Minute), want: "that may be a rollback", fix: runCommand("catalog add k8s v1.33.4 --value image=july"),
	},
	"AbsentCanary": {
		waves: "canaries: {selector: {matchLabels: {tier: lab}}}, waves: [{name: rest, rest: true}]", more: "recovery: Automatic",
		to: "v1.33.9", want: "no selected cluster matches selector tier=lab", fix: labelCluster("tier", "lab"),
	},
	"AnyTimeBesideCalendars": {
		setup: inOrder(addCalendar("eu", atNoon+inRegion), addNeighbor("us"), labelCluster("region", "eu")),
		want:  "mgmt/shop/us, which no calendar selects", later: skipTime(220 * time.Minute),
		fix: patchPolicy("anyTime: null, calendarsByCluster: [eu]"),
	},
	"AnyTimeBesideCalendars while each cluster has one": {
		severity: findings.Note,
		setup:    inOrder(addCalendar("eu", atNoon+inRegion), labelCluster("region", "eu")),
		want:     "replace anyTime with calendarsByCluster: [eu]", later: skipTime(220 * time.Minute),
		fix: patchPolicy("anyTime: null, calendarsByCluster: [eu]"),
	},
	"SlowRollout": {
		setup: inOrder(addNeighbor("us"), addCatalog(nextPatch)), target: followsReleases,
		waves: "canaries: {names: [mgmt/shop/eu], soakDuration: 720h}, waves: [{name: rest, rest: true}]",
		want:  "releases wait for it or are skipped", fix: patchPolicy("canaries: {soakDuration: 24h}"),
	},
	"RollbackAccess": {to: "v1.33.9", more: "rollback: Patches, recovery: Automatic", want: "lacks --rollback-patches"},
	"NoWorkloadAccess": {
		setup: setWorkloadAccess(""), more: "checkWorkloads: true", want: "so it checks only nodes", fix: setWorkloadAccess(fleetv1.WorkloadAccessRead),
	},
	"DraftGuess": {setup: addNeighbor("us"), want: "the choice as a canary is a guess", fix: labelCluster("canary", "true")},
	"DraftGap": {
		lines: map[findings.Command]string{findings.Draft: "policy new draft --version v1.34.1 --window 'Sat 22:00-04:00' --zone cluster"},
		want:  "the calendar is closed for it", fix: annotateCluster(fleetv1.TimeZoneAnnotation, "Europe/Berlin"),
	},
}

func acceptUnverified(release string) action {
	return func(f *findingsFleet) {
		virtual.Edit(f.env, "prod", func(p *fleetv1.RolloutPolicy) {
			p.Annotations = map[string]string{fleetv1.AcceptUnverifiedAnnotation: release}
		})
	}
}
