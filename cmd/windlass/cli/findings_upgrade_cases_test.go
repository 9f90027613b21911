// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// This file has the cases about one upgrade that starts, but may not go as its user expects.

var upgradeCases = map[string]findingCase{
	"OverruledDeferral": {
		setup: annotateCluster(fleetv1.DeferUntilAnnotation, "2027-01-21"), more: "deferral: {max: 24h}", then: runHub(time.Minute),
		want: "because deferral.max is 24h", later: skipTime(24 * time.Hour),
	},
	"Overlap": {
		setup: inOrder(addNeighbor("us"), addCalendar("noon", atNoon), addCalendar("night", `windows: [{schedule: "0 22 * * *", duration: 8h}]`),
			addOtherPolicy("team", "target: {version: v1.34.1, minorUpgrade: Allow, clusterAPI: {}}, clusters: {names: [mgmt/shop/eu]}, calendars: [night], priority: 10", noCanary)),
		windows: "calendars: [noon]", want: "prod upgrades it first", fix: patchPolicy("clusters: {except: {names: [mgmt/shop/eu]}}"),
	},
	"PausedPools": {
		cluster: func(c *virtual.Cluster) { c.Pools = []int{3} }, setup: addCalendar("early", `windows: [{schedule: "0 4 * * *", duration: 6h}]`),
		windows: "calendars: [early]", want: "Remove upgrade.finishInWindow: false", fix: patchPolicy("upgrade: {finishInWindow: null}"),
	},
	"UnpublishedImage": {
		cluster: withImage("node-v1.33.4"), setup: addCatalog("versions: [{version: v1.33.4}]"),
		target: "target: {follow: {catalog: k8s, upTo: v1.34}, minorUpgrade: Allow, clusterAPI: {images: [{value: '${values.image}'}]}}",
		lines:  map[findings.Command]string{findings.Preflight: "preflight prod --to v1.34.1 --all --timeout 1ms"},
		want:   "is not in VersionCatalog k8s yet", later: runCommand("catalog add k8s v1.34.1 --value image=node-v1.34.1"),
	},
	"UnreadImageField": {
		cluster: withImage("node-a"), method: "clusterAPI: {images: [{field: disk.image, value: node-b}]}",
		want: "unless the inventory is only incomplete", neverStarts: "the template lacks the field too, which only the hub can tell",
		fix: useImage("node-b"),
	},
	"UnsetVariable": {
		management: setsAMI, cluster: withAMI, want: "add it to target.clusterAPI.variables",
		fix: patchPolicy("target: {clusterAPI: {variables: [{name: amiID, value: new}]}}"),
	},
	"SmallControlPlane": {want: "fewer than 3 machines", fix: editControlPlane("replicas: 3")},
	"MachinePoolImage": {
		cluster: func(c *virtual.Cluster) { c.MachinePools = []int{1} }, setup: func(f *findingsFleet) { f.env.AddImage(mgmt, "new", virtual.Image{}) },
		method: "clusterAPI: {templates: {workers: new}}", want: "does not apply to a MachinePool",
	},
	"ProviderChoosesPatch": {kind: virtual.EKS, want: "only the minor version is verified"},
}
