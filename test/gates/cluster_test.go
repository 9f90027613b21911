// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gates_test

import (
	"net/http"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// afterPlanning applies the usual policy, and then changes held while the canary is in progress.
func afterPlanning(change func(*fleet)) func(*fleet) {
	return func(f *fleet) {
		f.apply("k8s")
		change(f)
	}
}

// clusterScenarios are for the gates that the upgrade of a cluster evaluates.
func clusterScenarios() map[string]scenario {
	withSnap := func(c *virtual.Cluster) { c.Snap = &virtual.Snap{Held: true} }
	return map[string]scenario{
		"it is neither paused nor being deleted": {
			reason: policy.ReasonClusterPaused,
			close:  afterPlanning(func(f *fleet) { f.Owner(mgmt, "held").SetPaused(true) }),
			open:   func(f *fleet) { f.Owner(mgmt, "held").SetPaused(false) },
		},
		"its owner has not deferred it": {
			reason: policy.ReasonDeferredByOwner,
			close: afterPlanning(func(f *fleet) {
				f.Annotate(mgmt, "Cluster", "held", map[string]string{"fleet.windlass.dev/defer-until": f.in(2 * time.Hour)})
			}),
		},
		"no fault of its own has stopped an earlier attempt": {
			reason: policy.ReasonDrainBlocked, edit: withWorkers(1),
			close: func(f *fleet) {
				f.StartFault(mgmt, "held", virtual.DisruptionBudget)
				f.apply("k8s", "recovery: Automatic")
				f.await("the deferral", func() bool { return f.upgrade("held").Status.Phase == fleetv1.UpgradeDeferred })
			},
			open: func(f *fleet) { f.EndFault(mgmt, "held", virtual.DisruptionBudget) },
		},
		"the time in refreshedAfter has come": {
			reason: policy.ReasonWaiting, message: "refreshedAfter", inPlace: true,
			close: func(f *fleet) {
				f.apply("k8s", "target: {version: "+patch+", channel: "+channel+", refreshedAfter: "+f.in(time.Hour)+"}",
					"clusters: {"+selects("held", "later")+"}", "canaries: {none: true}")
			},
		},
		"the policy allows its ClusterClass": {
			reason: policy.ReasonManagedTopology, inPlace: true,
			close: afterPlanning(func(f *fleet) {
				f.SetField(mgmt, "Cluster", "held", "standard", "spec", "topology", "classRef", "name")
			}),
			open: func(f *fleet) { f.SetField(mgmt, "Cluster", "held", nil, "spec", "topology") },
		},
		"its node groups can be upgraded": {
			reason: policy.ReasonOwnerPaused,
			close:  afterPlanning(func(f *fleet) { f.Annotate(mgmt, virtual.Kubeadm, "held-cp", map[string]string{pausedAnnotation: ""}) }),
			open:   func(f *fleet) { f.Annotate(mgmt, virtual.Kubeadm, "held-cp", nil, pausedAnnotation) },
		},
		"no other upgrade changes its machines": {
			planAssumes: staysBlocked,
			reason:      policy.ReasonForeignUpgrade,
			close: afterPlanning(func(f *fleet) {
				f.EditNode("held-cp-1", func(n *virtual.Node) { n.DrainTime = 35 * time.Minute })
				f.SetField(mgmt, virtual.Kubeadm, "held-cp", "v1.33.5", "spec", "version")
			}),
		},
		"its version skew allows the next node group": {
			reason: policy.ReasonSkewTooWide,
			close: func(f *fleet) {
				f.apply("k8s")
				f.SetField(mgmt, virtual.Kubeadm, "held-cp", "v1.31.8", "spec", "version")
				f.Run(machineTime + time.Minute)
			},
			open: func(f *fleet) {
				f.SetField(mgmt, virtual.Kubeadm, "held-cp", virtual.InitialVersion, "spec", "version")
			},
		},
		"its upgrade is not known to fail": {
			reason: policy.ReasonKnownObstacle, want: minor,
			close: func(f *fleet) {
				f.apply("k8s", fixedMinor(minor), waves(twoAtOnce)) // The hub defers it while ahead is in progress. For plan, that takes no time.
				f.setFeatureGates("DevicePluginCDIDevices=true")
			},
			open: func(f *fleet) { f.setFeatureGates("") },
		},
		"its upgrade method can work": {
			reason: policy.ReasonEngineAbsent, inPlace: true, remote: []string{"held"},
			close: func(f *fleet) {
				f.Register(f.managerOf("held"), func(s *fleetv1.ManagementClusterSpec) { s.Engine = fleetv1.EngineAgent })
				f.apply("k8s")
			},
			open: func(f *fleet) {
				f.Register(f.managerOf("held"), func(s *fleetv1.ManagementClusterSpec) { s.Engine = fleetv1.EngineHub })
			},
		},
		"it is healthy": {
			reason: policy.ReasonClusterUnhealthy, edit: withWorkers(1),
			close: afterPlanning(func(f *fleet) { f.setReady("held-md-1", false) }),
			open:  func(f *fleet) { f.setReady("held-md-1", true) },
		},
		"k8sd has no unfinished upgrade": {
			planAssumes: staysBlocked,
			reason:      policy.ReasonWaitingForK8sd, inPlace: true, edit: withSnap,
			close: func(f *fleet) {
				f.PublishSnap(patch)
				f.repairWorkloads()
				// A finished Upgrade has the name that k8sd needs for the new revision.
				f.SetK8sdUpgrade(mgmt, "held", virtual.K8sdUpgrade{Name: "cluster-upgrade-to-k8s-1.33.9-rev-4002", Phase: "Completed"})
				f.addSnapCatalog()
				f.apply("k8s", `target: {follow: {catalog: snap, revisions: true}, channel: "${minor}-classic/stable", snapsHeld: true}`)
			},
			open: func(f *fleet) {
				f.Register(mgmt, func(s *fleetv1.ManagementClusterSpec) { s.CompleteK8sdUpgrades = true })
			},
		},
		"all control plane machines have joined": {
			reason: policy.ReasonClusterUnhealthy, message: "has not joined", inPlace: true,
			edit: func(c *virtual.Cluster) {
				if withSnap(c); c.Name == "held" {
					c.ControlPlane = 3
				}
			},
			close: func(f *fleet) {
				f.PublishSnap(patch)
				f.RemoveObject(mgmt, "Machine", "held-cp-1") // k8sd refuses its successor, which has installed the patch.
				f.Run(2 * machineTime)
				f.apply("k8s")
				f.await("the deferral", func() bool { return f.upgrade("held").Status.Phase == fleetv1.UpgradeDeferred })
			},
			open: func(f *fleet) { f.RemoveObject(mgmt, "Machine", "held-cp-4") },
		},
		"its next attempt is due": {
			reason: policy.ReasonEngineSilent, inPlace: true,
			close: func(f *fleet) {
				f.Deny(mgmt, virtual.Denial{Kind: "Machine", Cluster: "held", Code: http.StatusInternalServerError})
				f.apply("k8s")
				f.await("the deferral", func() bool { return f.upgrade("held").Status.Phase == fleetv1.UpgradeDeferred })
			},
			open: func(f *fleet) { f.Deny(mgmt, virtual.Denial{}) },
		},
		"the hub may run its checks": {
			reason: policy.ReasonAccessReadOnly, message: "cannot run", remote: []string{"held"},
			close: func(f *fleet) {
				f.addCheck()
				f.apply("k8s", "checks: [{name: workloads, at: AfterCluster}]")
			},
			open: func(f *fleet) { f.SetWorkloads(f.managerOf("held"), "held", virtual.WorkloadsAvailable) },
		},
		"the checks before its upgrade have passed": {
			planAssumes: checksPass,
			reason:      policy.ReasonCheckBlocked,
			close: func(f *fleet) {
				f.addCheck()
				f.SetWorkloads(mgmt, "held", virtual.WorkloadsBroken)
				f.apply("k8s", "checks: [{name: workloads, at: BeforeCluster}]")
			},
			open: (*fleet).repairWorkloads,
		},
	}
}

const pausedAnnotation = "cluster.x-k8s.io/paused"

// setFeatureGates sets that flag of the API server in held.
func (f *fleet) setFeatureGates(value string) {
	f.SetField(mgmt, virtual.Kubeadm, "held-cp", value, "spec", "kubeadmConfigSpec", "clusterConfiguration", "apiServer", "extraArgs", "feature-gates")
}
