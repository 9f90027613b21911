// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// This file has the cases about Canonical Kubernetes and its snap.

// inPlaceCase makes the policy refresh the machines from the stable channel of its version.
func inPlaceCase(c findingCase) findingCase {
	c.kind = virtual.Canonical
	c.to = cmp.Or(c.to, "v1.34.1")
	c.method = "channel: " + virtual.StableChannel(c.to)
	c.upgrade = strings.TrimSuffix("singleControlPlane: Allow, "+c.upgrade, ", ")
	c.setup = inOrder(annotateCluster(fleetv1.AllowSingleControlPlaneAnnotation, "true"), c.setup) // A draft needs that consent.
	return c
}

// snapCase is inPlaceCase for a patch of a cluster whose nodes have revisions, and hold the snap.
func snapCase(c findingCase) findingCase {
	edit := c.cluster
	c.to = cmp.Or(c.to, "v1.33.9")
	c.cluster = func(cluster *virtual.Cluster) {
		cluster.Pools = []int{1}
		cluster.Snap = &virtual.Snap{Held: true}
		if edit != nil {
			edit(cluster)
		}
	}
	return inPlaceCase(c)
}

func withThreeMachines(c *virtual.Cluster) { c.ControlPlane = 3 }

func withoutHold(c *virtual.Cluster) { c.Snap.Held = false }

func publishSnap(version string) action { return func(f *findingsFleet) { f.env.PublishSnap(version) } }

func addSnapCatalog(f *findingsFleet) {
	addCatalog("source: Snap, url: '" + f.env.ServeSnapStore(f.t) + "'")(f)
}

func pinWorkers(field, value string) action {
	return func(f *findingsFleet) { f.env.PinWorkers(mgmt, "eu-md", field, value) }
}

// editWorkerConfig replaces the spec in the CK8sConfigTemplate of the pool.
func editWorkerConfig(fields string) action {
	return func(f *findingsFleet) { f.setSpec("CK8sConfigTemplate", "eu-md", "template: {spec: {"+fields+"}}") }
}

func setK8sdUpgrade(phase string) action {
	return func(f *findingsFleet) {
		f.env.SetK8sdUpgrade(mgmt, "eu", virtual.K8sdUpgrade{Name: "cluster-upgrade", Phase: phase, Strategy: "InPlace"})
	}
}

const (
	holdsSnap      = "postRunCommands: ['" + virtual.HoldCommand + "']"
	followsChannel = "target: {follow: {catalog: k8s}, channel: '${minor}-classic/stable'}"
)

var snapCases = map[string]findingCase{
	"UnheldSnap": snapCase(findingCase{
		cluster: withoutHold, want: "do not hold the k8s snap", fix: inOrder(editControlPlane("spec: {"+holdsSnap+"}"), editWorkerConfig(holdsSnap)),
	}),
	"SnapFile": snapCase(findingCase{setup: editWorkerConfig("localPath: /opt/k8s.snap"), want: "install the snap from a file"}),
	"OtherChannel": snapCase(findingCase{
		setup: inOrder(addSnapCatalog, editWorkerConfig(holdsSnap+", channel: 1.33-classic/candidate")), target: followsChannel,
		lines: map[findings.Command]string{findings.Draft: "policy new draft --follow"},
		want:  "new workers would install channel=1.33-classic/candidate", later: inOrder(publishSnap("v1.33.9"), skipTime(time.Hour)),
		fix: editWorkerConfig(holdsSnap + ", channel: 1.33-classic/stable"),
	}),
	"StaleTemplateAfterUpgrade": snapCase(findingCase{
		to: "v1.34.1", setup: publishSnap("v1.34.1"), want: "Set spec.template.spec.channel of their CK8sConfigTemplate to 1.34-classic/stable",
		fix: inOrder(editControlPlane("spec: {channel: 1.34-classic/stable, "+holdsSnap+"}"), editWorkerConfig(holdsSnap+", channel: 1.34-classic/stable")),
	}),
	"RefreshMethod": snapCase(findingCase{setup: inOrder(publishSnap("v1.33.9"), addSnapCatalog), target: followsChannel, want: "refreshed by channel, because"}),
	"UnjoinedMachine": snapCase(findingCase{
		cluster: withThreeMachines, setup: inOrder(publishSnap("v1.33.9"), editControlPlane("replicas: 4")), want: "a control plane machine has no Node",
	}),
	"StaleTemplate": snapCase(findingCase{
		setup: editWorkerConfig("channel: 1.32-classic/stable"), want: "CK8sConfigTemplate to 1.33-classic/stable", fix: editWorkerConfig("channel: 1.33-classic/stable"),
	}),
	"ChannelAhead": snapCase(findingCase{
		setup: inOrder(publishSnap("v1.33.9"), addSnapCatalog), want: "Upgrade the cluster before you replace or add one", fix: runHub(time.Hour),
	}),
	"RefreshedOutside": snapCase(findingCase{
		then: func(f *findingsFleet) {
			f.env.PublishSnap("v1.33.5")
			f.env.RefreshByHand("eu-cp-1", "channel=1.33-classic/stable")
			f.env.Run(inventoryTime)
		},
		want: "refreshed outside a rollout (eu-cp-1)", fix: inOrder(publishSnap("v1.33.9"), runHub(time.Hour)),
	}),
	"ExternalChange": inPlaceCase(findingCase{
		to: "v1.33.9",
		then: func(f *findingsFleet) {
			f.env.Releases["channel=1.33-classic/stable"] = "v1.33.9"
			f.env.StopHub() // A hub that sees the change reports it as RefreshedOutside.
			f.env.SetKubelet("eu-cp-1", "v1.33.5")
			f.env.Run(time.Minute)
			f.env.StartHub()
			f.stopRollouts()
			f.env.Run(inventoryTime)
		},
		want: "changed their version outside a rollout", fix: runHub(time.Hour),
	}),
	"OpenK8sdUpgrade": snapCase(findingCase{setup: setK8sdUpgrade("NodeUpgrade"), want: "Upgrade cluster-upgrade is open", fix: setK8sdUpgrade("Completed")}),
	"UnreadLeases": snapCase(findingCase{
		management: virtual.ManagementCluster{Refresh: fleetv1.RefreshProvider}, cluster: withThreeMachines, setup: setWorkloadAccess(""),
		want: "has just died still looks ready",
	}),
	"PartialUpgrade": snapCase(findingCase{
		upgrade: "order: ControlPlaneOnly", setup: publishSnap("v1.33.9"), want: "upgrade.order is ControlPlaneOnly", fix: patchPolicy("upgrade: {order: null}"),
	}),
	"OutrunByChannel": snapCase(findingCase{
		setup: inOrder(publishSnap("v1.34.1"), addSnapCatalog,
			addOtherPolicy("patches", followsChannel, "clusters: {all: true}, upgrade: {singleControlPlane: Allow}", oneWave)),
		target: "target: {follow: {catalog: k8s, upTo: v1.34, minAge: 168h}, minorUpgrade: Allow, channel: '${minor}-classic/stable'}", windows: "patchedBy: [patches]",
		want: "the minor upgrade may not finish", later: skipTime(168 * time.Hour), fix: patchPolicy("target: {follow: {minAge: 24h}}"),
	}),
}
