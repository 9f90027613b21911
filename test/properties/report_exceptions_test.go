// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/history"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestTheReportRemembersAFaultAfterItsRollout(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{inPlace, withImages}, func(f *stagedFleet) {
		f.edit("staging", atOnce)
		f.editBoth(func(s *fleetv1.RolloutPolicySpec) {
			s.Checks = []fleetv1.PolicyCheck{{Name: "workloads", At: fleetv1.Soak}}
			s.Rollback = fleetv1.RollbackNever
		})
		f.publish(olderPatch)
		f.await(3*time.Hour, olderPatch, "s1", "s2")
		f.Run(30 * time.Minute)
		f.SetWorkloads(mgmt, "s1", virtual.WorkloadsBroken)
		f.Run(8 * time.Hour)
		f.publish(urgentPatch)
		f.await(6*time.Hour, urgentPatch, "s1")
		f.require(!strings.Contains(fmt.Sprint(f.Events), "Recovered"), "a broken cluster is reported as recovered")
		f.SetWorkloads(mgmt, "s1", virtual.WorkloadsAvailable)
		f.Run(4 * time.Hour)
		f.require(strings.Count(fmt.Sprint(f.Events), "Recovered") == 1, fmt.Sprint("want one recovery among ", f.Events))
		f.want("report --since 30d --objective 6h", "mgmt/shop/s1 .* Broken: after its upgrade by rollout staging-")
		f.want("report --since 30d --objective 6h -l team=s1 -o csv", "Late", "!Met")
		f.want("report --cluster s1", "v1.33.8 to v1.33.9: Succeeded", "Check workloads passed during the soak", "FAULTS AND STOPS .* Broken")
	})
}

func TestTheReportRemembersAHoldAndHasTheFiguresOfAPastPeriod(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		figures := func(flags string) history.Figures {
			var r history.Report
			f.require(json.Unmarshal([]byte(f.windlass("report --since 30d --objective 3h -o json"+flags)), &r) == nil, "that is no report")
			return r.Figures
		}
		f.editBoth(atOnce)
		f.Annotate(mgmt, "Cluster", "p3", map[string]string{fleetv1.HoldAnnotation: "=Prüfung"})
		f.publish(urgentPatch)
		f.Run(6 * time.Hour)
		then, until := figures(""), f.Clock.Now().Format(time.RFC3339)
		f.require(then.Overdue == 1 && then.WithoutMiss == 4, "want one overdue cluster")
		f.want("report --cluster p2", "v1.33.4 to v1.33.9: Succeeded")

		f.Run(time.Hour)
		f.Annotate(mgmt, "Cluster", "p3", nil, fleetv1.HoldAnnotation)
		f.await(3*time.Hour, urgentPatch, "p3")
		f.Run(3 * time.Hour)
		f.publish(laterPatch)
		f.Run(4 * time.Hour)
		for _, output := range []string{"text", "json", "csv", "html"} {
			f.want("report --since 30d --objective 3h -o "+output, "Hold.*=Prüfung")
		}
		f.wantWorkbook("report --since 30d --objective 3h", "=Prüfung")
		f.require(len(model.ByName(virtual.List[*fleetv1.RolloutPolicy](f.Env))["production"].Status.Episodes) == 0, "the policy keeps what a record has")
		diff := cmp.Diff(then, figures(" --until "+until))
		f.require(diff == "", "(-at that time +afterwards):\n"+diff)
	})
}

func TestTheReportNamesTheClustersThatWereExpeditedOutsideTheirWindow(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages, inPlace}, func(f *stagedFleet) {
		f.weekly("production", f.Clock.Now().Add(72*time.Hour), 4*time.Hour)
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.Announce = new(true) })
		f.publish(urgentPatch)
		f.Run(time.Hour)
		f.want(expedite + " --bypass=calendar")
		f.await(8*time.Hour, urgentPatch, f.clusters...)
		f.Run(time.Hour)
		f.want("report --since 30d", "Expedite", "shop/p1 .* because of an expedited release .*shop/p[23] .* because of an expedited release", "!shop/s")
		f.want("report --cluster p3 -o json", `"outsideWindow": "it started while its calendars were closed`)
		f.require(strings.Contains(fmt.Sprint(f.Events["production"]), "and starts at about"), fmt.Sprint("no notice has a time: ", f.Events["production"]))
	})
}

func TestAClusterPastItsEndOfLifeIsAMiss(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.publish(urgentPatch)
		f.Run(4 * time.Hour)
		f.want("report --since 30d", "without a miss: 100%")
		virtual.Edit(f.Env, catalogName, func(c *fleetv1.VersionCatalog) {
			c.Spec.Minors = []fleetv1.CatalogMinor{{Minor: "v1.33", EndOfLife: "2025-08-01"}}
		})
		f.Run(time.Minute)
		f.want("report --since 30d", "without a miss: 0%", "END OF LIFE .*mgmt/shop/p1, .*v1.33 has been unsupported since Fri 1 Aug 2025")
	})
}

func TestAClusterThatIsDeletedAfterItsPatchWasPatchedInTime(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.edit("staging", func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MinAge.Duration = 0 })
		f.publish(urgentPatch)
		f.wantOnly(3*time.Hour, urgentPatch, "s1")
		f.RemoveCluster(mgmt, "s1")
		f.Run(8 * time.Hour)
		f.want("report --since 30d --objective 1h -o csv", `mgmt/shop/s1,\S*Met`, `!mgmt/shop/s1,\S*(Late|Unknown)`)
	})
}

func TestTheReportHasAClusterThatIsDeletedBeforeAnyRolloutListsIt(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages, inPlace}, func(f *stagedFleet) {
		f.publish(urgentPatch)
		f.Run(8 * time.Hour) // The release waits for minAge.
		f.Last = "inventory" // A new hub reconciles its policies while it connects to the management cluster.
		f.StartHub()
		f.RemoveCluster(mgmt, "p3")
		f.clusters = f.clusters[:4]
		f.Run(5 * time.Minute)
		const row = `mgmt/shop/p3,,production,,v1.33.4,v1.33.9,\S*,,2\d{4},Late,true,"it was deleted`
		f.want("report --since 30d --objective 4h -o csv", row)
		const history = "Behind: it was deleted with v1.33.4, and never got v1.33.9"
		f.want("report --cluster p3", history)

		f.editBoth(atOnce)
		f.await(6*time.Hour, urgentPatch, "p1", "p2")
		f.Run(2 * time.Hour)
		f.publish(laterPatch)
		f.await(6*time.Hour, laterPatch, "p1", "p2")
		f.Run(time.Hour)
		f.require(len(model.ByName(virtual.List[*fleetv1.RolloutPolicy](f.Env))["production"].Status.Episodes) == 0, "the policy keeps what a record has")
		f.want("report --since 30d --objective 4h --policy production -o csv", row, "!shop/p3,.*shop/p3,")
		f.want("report --since 30d --policy staging -o csv", "!shop/p3")
		f.want("report --cluster p3", history)
	})
}

func TestEditingACalendarDoesNotChangeWhoWasUpgradedOutsideIt(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		setSchedule := func(schedule string) {
			virtual.Edit(f.Env, "staging", func(c *fleetv1.MaintenanceCalendar) { c.Spec.Windows[0].Schedule = new(fleetv1.Schedule(schedule)) })
		}
		f.weekly("staging", f.Clock.Now().Add(72*time.Hour), 4*time.Hour)
		f.publish(urgentPatch)
		f.Run(time.Hour)
		f.want(expedite + " --bypass=calendar")
		f.await(time.Hour, urgentPatch, "s1")
		f.Run(time.Minute)
		setSchedule("0 */4 * * *") // It is always open, while the canary still soaks.
		f.await(8*time.Hour, urgentPatch, "s2")
		f.Run(10 * time.Minute) // Its upgrade ends inside the window.
		setSchedule("0 0 1 1 *")
		f.Run(time.Hour)
		f.want("report --since 30d", "shop/s1 .* because of an expedited release", `!shop/s2 \([^)]*\): Outside a window`)
	})
}

func TestTheReportNamesAnUpgradeThatContinuesAfterItsWindow(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages, inPlace}, func(f *stagedFleet) {
		f.edit("staging", atOnce)
		f.weekly("staging", f.Clock.Now().Add(time.Hour), 4*time.Hour)
		f.publish(urgentPatch)
		f.RunUntil(2*time.Hour, func() bool { return !f.started[[2]string{"s1", urgentPatch}].IsZero() })
		virtual.Edit(f.Env, "staging", func(c *fleetv1.MaintenanceCalendar) { c.Spec.Windows[0].Schedule = new(fleetv1.Schedule("0 0 1 1 *")) })
		f.Run(2 * time.Hour)
		f.want("report --since 30d", "EXCEPTIONS None are recorded")
		f.want("upgrade-now staging s1 --for=2h --bypass=calendar --reason=test --timeout=1ms")
		f.await(2*time.Hour, urgentPatch, "s1")
		f.want("report --since 30d", "shop/s1 .* it continued after its maintenance window, because of upgrade-now")
	})
}

func TestTheReportNamesAMergeOutsideAWindow(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withReviews}, func(f *stagedFleet) {
		f.edit("staging", atOnce)
		f.weekly("staging", f.Clock.Now().Add(72*time.Hour), 4*time.Hour)
		f.reviewerAway = true
		f.publish(urgentPatch)
		f.Run(3 * time.Hour)
		f.want("report --since 30d", "EXCEPTIONS None are recorded")
		f.reviewerAway = false
		f.Run(time.Hour)
		f.want("report --since 30d", "Tue 1 Sep 2026 .*shop/s1 .* because its pull request was merged")
	})
}

func TestTheHistoryOfAClusterDoesNotWaitForACancelledRollout(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.edit("staging", func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MinAge.Duration = 0 })
		f.publish(urgentPatch)
		f.wantOnly(time.Hour, urgentPatch, "s1")
		f.want("report --cluster s2", "v1.33.9: Pending")
		f.want("cancel staging --reason=doubts")
		f.Run(time.Minute)
		f.want("report --cluster s2", "v1.33.9: Not started", "Cancel by .* Reason: doubts", "!waiting")
	})
}
