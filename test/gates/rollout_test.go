// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gates_test

import (
	"fmt"
	"net/http"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

const twoAtOnce = "maxConcurrency: 2"

// rolloutScenarios are for the gates of a rollout that involve no other policy.
func rolloutScenarios() map[string]scenario {
	return map[string]scenario{
		"all planned clusters are known": {
			planAssumes: restartsWithPlan,
			reason:      policy.ReasonPlanIncomplete,
			close: func(f *fleet) {
				f.apply("k8s")
				f.awaitStart("ahead")
				f.Delete(f.upgrade("later"))
			},
			open: func(f *fleet) {
				f.windlass("cancel k8s --reason=test")
				f.windlass("restart k8s --reason=test")
			},
		},
		"the hub reaches its management clusters": {
			reason: policy.ReasonHubIsolated, remote: []string{"ahead", "later"},
			close: func(f *fleet) {
				f.apply("k8s")
				f.setUnreachable("ahead", "later")
			},
			open: (*fleet).reconnect,
		},
		"clusters in progress are reachable": {
			reason: policy.ReasonMaxUnknown, remote: []string{"ahead"},
			close: func(f *fleet) {
				f.apply("k8s", "unreachable: {grace: 1m, maxUnknown: 0}")
				f.awaitStart("ahead")
				f.setUnreachable("ahead")
			},
			open: (*fleet).reconnect,
		},
		"no soak or deferred canary blocks its wave": {
			reason: policy.ReasonSoaking,
			close: func(f *fleet) {
				f.apply("k8s", "waves: [{name: first, "+selects("ahead")+", soakDuration: 30m}, {name: early, "+selects("held")+"}, {name: rest, rest: true}]")
			},
		},
		"no Freeze stops all clusters": {
			reason: policy.ReasonFrozen,
			close: func(f *fleet) {
				f.apply("k8s")
				f.freeze("scope: {all: true}, effect: NoNewClusters")
			},
			open: (*fleet).unfreeze,
		},
		"no expedited release takes over": {
			reason: policy.ReasonYieldsToExpedited, want: nextPatch,
			close: func(f *fleet) {
				f.publish(patch)
				f.freeze("scope: {clusters: [mgmt/shop/held]}") // until the release is expedited
				f.apply("k8s", followsCatalog, waves(twoAtOnce))
				f.awaitStart("ahead")
				f.publish(nextPatch)
				f.windlass("expedite " + nextPatch + " --reason=test")
				f.unfreeze()
			},
		},
		"its wave is approved": {
			reason: policy.ReasonAwaitingApproval, planAssumes: approvesAtOnce,
			close: (*fleet).applyWithApproval,
			open:  (*fleet).approve,
		},
		"no check fails in a cluster that has its release": {
			planAssumes: checksPass,
			reason:      policy.ReasonWaitingForCheck,
			close: func(f *fleet) {
				f.addCheck()
				f.freeze("scope: {clusters: [mgmt/shop/held]}") // until the check has failed beyond its timeout
				f.apply("k8s", "recovery: Automatic", waves(twoAtOnce), "checks: [{name: workloads, at: AfterCluster}]")
				f.awaitStart("ahead")
				f.SetWorkloads(mgmt, "ahead", virtual.WorkloadsBroken)
				f.Run(2 * machineTime)
				f.unfreeze()
				f.After(30*time.Minute, f.repairWorkloads)
			},
		},
		"its release has passed a canary, or it goes first": {
			reason: policy.ReasonWaitingForTrial,
			close:  func(f *fleet) { f.applyWithOtherImage("ahead, held", waves(twoAtOnce)) },
		},
		"no Freeze stops the cluster": {
			reason: policy.ReasonFrozen,
			close: func(f *fleet) {
				f.freeze("scope: {clusters: [mgmt/shop/held]}")
				f.apply("k8s")
			},
			open: (*fleet).unfreeze,
		},
		"its wave has a free slot": {
			reason: policy.ReasonMaxConcurrency,
			close:  func(f *fleet) { f.apply("k8s") },
		},
		"the failure budget allows one more": {
			reason: policy.ReasonBudgetReserved,
			close:  func(f *fleet) { f.apply("k8s", waves(twoAtOnce+", maxFailures: 1"), "failureBudget: Reserved") },
		},
		"an earlier start is cleaned up": {
			planAssumes: reactsAtOnce,
			reason:      policy.ReasonReleasingSlot,
			close: func(f *fleet) {
				f.apply("k8s", waves(twoAtOnce))
				// Its upgrade can confirm neither the start nor its withdrawal for a Freeze.
				f.Deny(hub, virtual.Denial{Kind: "ClusterUpgrade", Text: "observedGeneration", Cluster: f.upgrade("held").Name, Code: http.StatusInternalServerError})
				f.awaitStart("ahead")
				f.freeze("scope: {clusters: [mgmt/shop/held]}, until: " + f.in(time.Minute))
				f.After(30*time.Minute, func() { f.Deny(hub, virtual.Denial{}) })
			},
		},
		"its management cluster is reachable": {
			reason: policy.ReasonMemberUnreachable, remote: []string{"held"},
			close: func(f *fleet) {
				f.apply("k8s")
				f.setUnreachable("held")
			},
			open: (*fleet).reconnect,
		},
		"its management cluster allows upgrades": {
			reason: policy.ReasonAccessReadOnly, remote: []string{"held"},
			close: func(f *fleet) {
				f.apply("k8s")
				f.Register(f.managerOf("held"), func(s *fleetv1.ManagementClusterSpec) { s.Access = fleetv1.AccessReadOnly })
			},
			open: func(f *fleet) {
				f.Register(f.managerOf("held"), func(s *fleetv1.ManagementClusterSpec) { s.Access = fleetv1.AccessUpgrade })
			},
		},
		"it would finish before the next Freeze": {
			reason: policy.ReasonWouldNotFinishBeforeFreeze, edit: withWorkers(2),
			close: func(f *fleet) {
				f.freeze("scope: {all: true}, from: " + f.in(40*time.Minute) + ", until: " + f.in(2*time.Hour))
				f.apply("k8s")
			},
		},
		"it has a calendar": {
			reason: policy.ReasonNoCalendar,
			close: func(f *fleet) {
				f.addCalendar(-time.Hour, "canary, ahead, later")
				f.apply("k8s", "anyTime: null", "calendarsByCluster: [daily]")
			},
			open: func(f *fleet) { f.Owner(mgmt, "held").SetLabel("name", "ahead") },
		},
		"its calendars are open for long enough": {
			reason: policy.ReasonWindowClosed,
			close: func(f *fleet) {
				opens := f.Clock.Now().Add(time.Hour).Truncate(time.Minute)
				f.judge.Closed = func(s virtual.Start) string {
					if s.Cluster == "held" && f.Clock.Now().Before(opens) {
						return "its window is closed"
					}
					return ""
				}
				f.addCalendar(time.Hour, "held")
				f.apply("k8s")
			},
		},
		"its management cluster has a free slot": {
			reason: policy.ReasonMaxConcurrency,
			close: func(f *fleet) {
				f.Register(mgmt, func(s *fleetv1.ManagementClusterSpec) { s.MaxConcurrentClusters = new(int32(1)) })
				f.apply("k8s", waves(twoAtOnce))
			},
		},
		"the limits of the policy have a free slot": {
			reason: policy.ReasonMaxConcurrency,
			close:  func(f *fleet) { f.apply("k8s", waves(twoAtOnce), "limits: [{per: ManagementCluster, max: 1}]") },
		},
		"its snap channel still has the release": {
			planAssumes: catalogIsRead,
			reason:      policy.ReasonVersionNotConfirmed, inPlace: true,
			edit: func(c *virtual.Cluster) { c.Snap = &virtual.Snap{Held: true} },
			close: func(f *fleet) {
				f.PublishSnap(patch)
				f.addSnapCatalog()
				f.apply("k8s", `target: {follow: {catalog: snap}, channel: "${minor}-classic/stable"}`)
				f.awaitStart("ahead")
				f.SetSnapStoreDown(true)
			},
			open: func(f *fleet) { f.SetSnapStoreDown(false) },
		},
		"no broken cluster with the same label takes its slot": {
			reason: policy.ReasonPartnerBroken,
			edit: func(c *virtual.Cluster) {
				c.Labels["site"] = map[string]string{"canary": "b", "held": "a", "ahead": "a", "later": "c"}[c.Name]
			},
			close: func(f *fleet) {
				f.freeze("scope: {clusters: [mgmt/shop/held]}") // until its partner is broken. A broken canary would suspend the release.
				f.apply("k8s", "limits: [{perLabel: site, max: 1}]")
				f.await("the upgrade of ahead", func() bool { return f.upgrade("ahead").Status.Phase == fleetv1.UpgradeSucceeded })
				f.setReady("ahead-cp-2", false)
				f.Run(time.Minute)
				f.unfreeze()
			},
			open: func(f *fleet) { f.setReady("ahead-cp-2", true) },
		},
		"no cluster that manages it, or that it manages, is in progress": {
			reason: policy.ReasonMaxConcurrency,
			close: func(f *fleet) {
				f.Annotate(mgmt, "Cluster", "held", map[string]string{fleetv1.RunsHubAnnotation: "true"})
				f.Run(time.Minute)
				f.apply("k8s", waves(twoAtOnce))
			},
		},
		"the checks before its wave have passed": {
			planAssumes: checksPass,
			reason:      policy.ReasonWaitingForCheck,
			close: func(f *fleet) {
				f.addCheck()
				f.SetWorkloads(mgmt, "held", virtual.WorkloadsBroken)
				f.apply("k8s", "checks: [{name: workloads, at: BeforeWave, waves: [early]}]")
			},
			open: (*fleet).repairWorkloads,
		},
		"if it goes first, the checks before the canaries have passed": {
			planAssumes: checksPass,
			reason:      policy.ReasonWaitingForCheck,
			close: func(f *fleet) {
				f.addCheck()
				f.SetWorkloads(mgmt, "held", virtual.WorkloadsBroken)
				f.applyWithOtherImage("held", "checks: [{name: workloads, at: BeforeWave, waves: [canaries]}]")
			},
			open: (*fleet).repairWorkloads,
		},
	}
}

func (f *fleet) applyWithApproval() {
	f.apply("k8s", waves("approval: {count: 1}"), "change: {requestedBy: author}")
}

func (f *fleet) approve() { f.windlass("approve k8s --all --reason=test") }

// withWorkers gives held a pool.
func withWorkers(replicas int) func(*virtual.Cluster) {
	return func(c *virtual.Cluster) {
		if c.Name == "held" {
			c.Pools = []int{replicas}
		}
	}
}

func (f *fleet) setUnreachable(clusters ...string) {
	for _, name := range clusters {
		f.SetUnreachable(f.managerOf(name), "connection refused")
	}
}

func (f *fleet) reconnect() {
	for _, name := range f.setup.remote {
		f.SetUnreachable(f.managerOf(name), "")
	}
}

// addCalendar gives some clusters a daily window of 20 hours, which opens after a delay.
func (f *fleet) addCalendar(opensIn time.Duration, clusters string) {
	schedule := f.Clock.Now().UTC().Add(opensIn).Format("4 15 * * *")
	f.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, fmt.Sprintf(`{metadata: {name: daily}, spec: {windows: [{schedule: %q, duration: 20h}],
		clusterSelector: {matchExpressions: [{key: name, operator: In, values: [%s]}]}}}`, schedule, clusters))
}

// applyWithOtherImage creates the policy k8s with an image for some clusters that the canary does not try.
func (f *fleet) applyWithOtherImage(clusters string, fields ...string) {
	f.AddImage(mgmt, "usual", virtual.Image{})
	f.AddImage(mgmt, "other", virtual.Image{})
	f.CreateFromYAML(&fleetv1.VersionCatalog{}, `{metadata: {name: upstream}, spec: {versions: [{version: `+patch+`, values: [
		{name: image, value: other, clusters: {matchExpressions: [{key: name, operator: In, values: [`+clusters+`]}]}}, {name: image, value: usual}]}]}}`)
	f.apply("k8s", append(fields, `target: {follow: {catalog: upstream}, clusterAPI: {templates: {controlPlane: "${values.image}"}}}`)...)
}

func (f *fleet) addSnapCatalog() {
	f.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: snap}, spec: {source: Snap, url: "+f.ServeSnapStore(f.t)+"}}")
	f.Run(time.Minute)
}
