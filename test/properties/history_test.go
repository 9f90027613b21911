// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/cmd/windlass/history"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/virtual"
)

func needsApproval(s *fleetv1.RolloutPolicySpec) {
	s.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 1}
}

// as runs a command as another user.
func (f *stagedFleet) as(user, line string) {
	defer func(previous string) { f.User = previous }(f.User)
	f.User = user
	f.want(line)
	f.Run(10 * time.Second)
}

func (f *stagedFleet) policyNamed(name string) *fleetv1.RolloutPolicy {
	return model.ByName(virtual.List[*fleetv1.RolloutPolicy](f.Env))[name]
}

func (f *stagedFleet) lastRollout(policy string) string {
	return f.policyNamed(policy).Status.Rollout
}

func TestAHistoryHasOnlyTheApprovalsThatLetItsClusterStart(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.editBoth(needsApproval)
		f.publish(olderPatch)
		f.await(3*time.Hour, olderPatch, "s1")
		f.as("sam", "approve staging rest --reason=staged")
		f.await(3*time.Hour, olderPatch, "s2", "p1")
		f.as("ada", "approve production rest --reason=first")
		f.want("freeze --cluster=p3 --for=2h --reason=sale")
		f.await(time.Hour, olderPatch, "p2")
		f.Run(10 * time.Minute)
		f.as("bob", "approve production rest --reason=afterwards")
		f.want("report --cluster p2", "still running.* Approved by ada on [^:]*:.. UTC: first", "!bob", "!sam")
		f.await(3*time.Hour, olderPatch, "p3")
		f.Run(10 * time.Minute)
		f.want("report --cluster p2", "!still running", "Approved by ada", "!bob")
		f.want("report --cluster p3", "Approved by ada", "Approved by bob")
		f.want("report "+f.lastRollout("production"), "shop/p2 started with the approval of ada[; ]", "!shop/p3 started with")

		f.publish(urgentPatch)
		f.await(3*time.Hour, urgentPatch, "s1")
		out := f.want("report --cluster s2", "To v1.33.9: Pending")
		f.require(strings.Count(out, "Approved by") == 1, "a waiting upgrade has the approval of an earlier rollout")
	})
}

func TestARejectionIsListedOnlyForItsRollout(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.editBoth(needsApproval)
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.After = "" })
		f.publish(urgentPatch)
		f.await(time.Hour, urgentPatch, "s1", "p1")
		f.Run(10 * time.Minute)
		f.as("ada", "reject production rest --reason=doubts")
		f.want("report --since 30d", "production-.* Rejection by ada", "!Rejection.*Rejection")
		f.want("report --cluster p2", "Rejection by ada: wave rest. Reason: doubts")
		f.want("report --cluster p1", "!Rejection")
		f.want("report --cluster s2", "!Rejection")

		f.as("bob", "approve production rest --reason=fine")
		f.want("report --cluster p2", "Rejection by ada", "!withdrawn")
		f.as("ada", "approve production rest --reason=convinced")
		f.await(time.Hour, urgentPatch, "p2", "p3")
		f.Run(10 * time.Minute)
		const withdrawn = `withdrawn on \w+ \d+ \w+ \d{4} \d\d:\d\d UTC`
		f.want("report --cluster p2", "Rejection by ada: wave rest, "+withdrawn)
		f.want("report --since 30d", "Rejection by ada: wave rest, "+withdrawn)
		f.want("report "+f.lastRollout("production"), "ada rejected wave rest: doubts; "+withdrawn)
	})
}

func TestAHistoryNamesAChangeThatKeepsTheVersion(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages, inPlace}, func(f *stagedFleet) {
		f.edit("staging", atOnce)
		f.publish(urgentPatch)
		f.await(3*time.Hour, urgentPatch, "s1", "s2")
		f.Run(10 * time.Minute)
		title := "v1.33.9 with a new image: Succeeded"
		if f.route == inPlace {
			title = "v1.33.9 with a new snap revision: Succeeded"
			f.PublishSnap(urgentPatch)
		} else {
			f.publishImage(urgentPatch, "ami-rebuilt", virtual.Image{})
		}
		f.Run(4 * time.Hour)
		const machineTimeOrName = `!\d{4}-\d\d-\d\d|\b[A-Z][a-z]+[A-Z][a-z]+:`
		f.want("report --cluster s1", title, "!v1.33.9 to v1.33.9", machineTimeOrName)
		f.want("report "+f.lastRollout("staging"), "!v1.33.9 to v1.33.9", machineTimeOrName)
		f.want("report --since 30d", machineTimeOrName)
		f.want("report --fix v1.33.9", machineTimeOrName)
	})
}

func TestAMinorUpgradeIsFromThePatchThatItsClusterGotWhileItWaited(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes, func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		f.publish(urgentPatch)
		f.await(8*time.Hour, urgentPatch, "p1", "p2", "p3")
		f.want("report --cluster p1", "To v1.34.2: Pending", "!v1.33.4 to v1.34.2")
		f.want("approve minor-1-34 --all --reason=ok")
		f.await(12*time.Hour, nextMinor, f.clusters...)
		f.Run(time.Hour)
		f.want("report --cluster p1", "v1.33.9 to v1.34.2: Succeeded .* v1.33.4 to v1.33.9: Succeeded")
		f.want("report "+f.lastRollout("minor-1-34")+" -o csv", `shop/p1,\S*,v1.33.9,v1.34.2,`)
		if f.route != inPlace {
			f.want("report --cluster p1", "amiID from ami-v1.33.9 to ami-v1.34.2")
			f.want("report "+f.lastRollout("minor-1-34"), "from v1.33.9 to v1.34.2, amiID from ami-v1.33.9 to ami-v1.34.2")
		}
		f.want("report --fix v1.33.9,v1.34.2", "5 of 5", `shop/p1 Fixed v1.34.2 (\S+ ){5}UTC production-`, `shop/s1 Fixed v1.34.2 (\S+ ){5}UTC minor-1-34-`)
		f.want("report --fix v1.33.9", "0 of 5", "shop/p1: no release of v1.34 was named")
	})
}

func TestAnUpgradeThatAnEarlierHubHasStartedShowsNoApproverAndNoPreviousVersion(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.edit("staging", needsApproval)
		f.publish(urgentPatch)
		f.await(time.Hour, urgentPatch, "s1")
		f.as("ada", "approve staging rest --reason=ok")
		f.RunUntil(time.Hour, func() bool { return !f.started[[2]string{"s2", urgentPatch}].IsZero() })
		for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
			virtual.Edit(f.Env, cu.Name, func(cu *fleetv1.ClusterUpgrade) { cu.Spec.Start = nil })
		}
		f.want("freeze --all --for=20m --reason=sale --timeout=1ms") // It continues with a new intent.
		f.Run(2 * time.Hour)
		f.want("report --cluster s2", "To v1.33.9: Succeeded", "An earlier hub has started it", "!Approved by", "!v1.33.4")
		f.want("report "+f.lastRollout("staging"), "ada approved wave rest", "to v1.33.9, planned from v1.33.4")
	})
}

func TestARepairThatIsSupersededHasNotFailed(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.edit("staging", func(s *fleetv1.RolloutPolicySpec) {
			atOnce(s)
			s.Rollback = fleetv1.RollbackNever
		})
		f.publishBroken(urgentPatch)
		f.Run(time.Hour) // The canary has failed after 30 minutes.
		f.publishImage(urgentPatch, "ami-corrected", virtual.Image{})
		f.Run(10 * time.Second)
		f.publishImage(urgentPatch, "ami-third", virtual.Image{})
		f.edit("staging", func(s *fleetv1.RolloutPolicySpec) { // The corrected control plane still repairs the cluster.
			s.Target = fleetv1.Target{Version: urgentPatch, ValuesFrom: catalogName, ClusterAPI: s.Target.ClusterAPI}
		})
		isBroken := func(node string) bool { return f.Node(node).Image == "broken-"+urgentPatch }
		hasBrokenMachine := func(m *unstructured.Unstructured) bool { return isBroken(m.GetName()) }
		f.RunUntil(time.Hour, func() bool { return !slices.ContainsFunc(f.Objects(mgmt, "Machine"), hasBrokenMachine) })
		repairedAt := f.Clock.Now()
		f.await(time.Hour, urgentPatch, "s1", "s2")
		f.Run(10 * time.Minute)
		f.want("report --cluster s1", "v1.33.9: Superseded", "!Skipped")
		var history history.ClusterHistory
		f.require(json.Unmarshal([]byte(f.windlass("report --cluster s1 -o json")), &history) == nil, "that is no history")
		f.require(history.Events[0].Until.Sub(repairedAt).Abs() < time.Minute, "its last broken machine was gone at "+repairedAt.String())
		f.want("report --since 30d", "Broken: .* the upgrade to v1.33.9 has failed", "!Skipped", "!Failed", "!Broken.*Broken")
	})
}

func TestAHistoryHasTheRevertOfAnImage(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.publishImage(virtual.InitialVersion, "ami-old", virtual.Image{})
		f.Run(2 * time.Hour)
		f.publishImage(virtual.InitialVersion, "ami-new", virtual.Image{})
		f.Run(2 * time.Hour)
		f.Owner(mgmt, "p2").SetVariable("", "amiID", "ami-old")
		f.Run(time.Hour)
		const revert = "Reverted: Cluster/p2 has amiID=ami-old"
		f.want("report --cluster p2", "FAULTS AND STOPS since Tue 1 Sep 2026: "+revert)

		for _, v := range []string{urgentPatch, laterPatch} {
			f.publish(v)
			f.await(3*time.Hour, v, f.clusters...)
			f.Run(2 * time.Hour)
		}
		f.require(len(f.policyNamed("production").Status.Episodes) == 0, "the policy keeps what a record has")
		f.want("report --cluster p2", "Tue 1 Sep 2026, for .*: "+revert, "!Reverted.*Reverted")
		f.want("report --since 30d", "FAILURES AND ROLLBACKS mgmt/shop/p2 .*"+revert)
		f.want("report --cluster p3", "!Reverted")
	})
}

func TestReportsSayWhenAndWhyAReleaseWasBlocked(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages, inPlace}, func(f *stagedFleet) {
		f.edit("staging", func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MinAge.Duration = 0 })
		f.publish(urgentPatch)
		f.await(3*time.Hour, urgentPatch, "s1")
		f.want("catalog block upstream v1.33.9 --reason="+strings.Repeat("ü", 257), "--reason has 257 characters")
		f.want("catalog block upstream v1.33.9 --reason=<b>leaks</b>", "blocked: false → true")
		block, rollout := "v1.33.9 was blocked on "+f.Clock.Now().Format("Mon 2 Jan 2006 15:04")+" UTC", f.lastRollout("staging")
		f.Run(time.Hour)
		f.want("catalog block upstream v1.33.7", "blocked: false → true")
		f.want("cancel staging --reason=blocked")
		f.Run(time.Hour)
		f.want("report --since 30d", block+". Reason: <b>leaks</b>", "v1.33.7 was blocked on [^.]* UTC [^R]")
		f.want("report --since 30d -o html", "Reason: &lt;b&gt;leaks")
		f.want("report --since 30m", "!was blocked")
		f.want("report --cluster s1", block, "!v1.33.7")
		f.want("report "+rollout, "BLOCKS .* v1.33.9 was blocked: <b>leaks</b>", "!v1.33.7")

		virtual.Edit(f.Env, catalogName, func(c *fleetv1.VersionCatalog) { c.Spec.Versions = nil })
		f.Run(time.Minute)
		f.want("report --since 30d --policy staging", block+", until .* Reason: <b>leaks</b>", "!leaks.*leaks")
		f.Delete(&fleetv1.VersionCatalog{Namespace: virtual.Namespace, Name: catalogName})
		f.want("report --cluster s1", block+". Reason: <b>leaks</b>")
	})
}

func TestALagContinuesWhenItsClusterLeavesAndJoinsAPolicy(t *testing.T) {
	t.Parallel()
	copyPolicy := func(f *stagedFleet, removeFirst bool) {
		renamed := &fleetv1.RolloutPolicy{Namespace: virtual.Namespace, Name: "prod"}
		renamed.Spec = f.policyNamed("production").Spec
		if removeFirst {
			f.removePolicy("production")
		}
		f.Create(renamed)
		f.Run(time.Minute)
		if !removeFirst {
			f.removePolicy("production")
		}
	}
	// The first image is replaced and forgotten, so that only the record of a policy has the start of the lag.
	replaceImage := func(f *stagedFleet) {
		virtual.Edit(f.Env, catalogName, func(c *fleetv1.VersionCatalog) { c.Spec.KeepValuesFor = &metav1.Duration{} })
		f.publishImage(virtual.InitialVersion, "ami-second", virtual.Image{})
		f.Run(time.Hour)
	}
	for name, change := range map[string]func(*stagedFleet){
		"the policy is deleted, and created with another name": func(f *stagedFleet) { copyPolicy(f, true) },
		"the new policy is created first": func(f *stagedFleet) {
			replaceImage(f)
			copyPolicy(f, false)
		},
		"a label is removed and restored": func(f *stagedFleet) {
			replaceImage(f)
			f.Owner(mgmt, "p2").SetLabel("tier", "none")
			f.Run(time.Hour)
			f.Owner(mgmt, "p2").SetLabel("tier", "production")
		},
		"the cluster moves to another policy": func(f *stagedFleet) {
			f.edit("staging", func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
			replaceImage(f)
			f.Owner(mgmt, "p2").SetLabel("tier", "staging")
		},
	} {
		t.Run(name, func(t *testing.T) {
			onRoutes(t, []route{withImages}, func(f *stagedFleet) {
				f.publishImage(virtual.InitialVersion, "ami-first", virtual.Image{})
				since := f.Clock.Now().Format("2006-01-02T15:04")
				f.Run(5 * time.Hour)
				change(f)
				f.Run(time.Hour)
				f.want("clusters -l team=p2 -o json", `"behindSince": "`+since)
				f.want("report --since 30d -l team=p2 -o json", `"behindSince": "`+since)
			})
		})
	}
}

func TestDeletingAClusterDoesNotUndoItsMiss(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.Annotate(mgmt, "Cluster", "p3", map[string]string{fleetv1.HoldAnnotation: "audit"})
		f.publish(urgentPatch)
		f.Run(6 * time.Hour)
		f.want("report --since 30d --objective 3h", `without a miss: 80% \(4 of 5\)`)
		f.RemoveCluster(mgmt, "p3")
		f.Run(10 * time.Minute)
		f.want("report --since 30d --objective 3h", `without a miss: 80% \(4 of 5; 1 deleted or moved after a miss\)`)
		f.want("report --since 30d --objective 14d", `without a miss: 100% \(4 of 4\)`)
	})
}

func TestOneCommandSaysWhenEachClusterGotAFix(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.want("freeze --cluster=p3 --for=100h --reason=sale")
		f.publish(urgentPatch)
		f.await(6*time.Hour, urgentPatch, "s1", "s2", "p1", "p2")
		fixedAt := f.Clock.Now()
		f.Run(time.Hour)
		first := f.lastRollout("production")
		f.want("report "+first, "has not ended", "windlass report --fix v1.33.9")
		f.want("report --fix 1.33.9", "fix of v1.33.9: 4 of 5", "shop/p3 Lacking v1.33.4 - -", "shop/p3: v1.33.9 is expected on Sat 5 Sep")

		f.publish(laterPatch)
		f.await(6*time.Hour, laterPatch, "p1", "p2")
		f.Run(time.Minute)
		f.want("report --fix v1.33.9 --policy production -o csv", "shop/p2,Fixed,v1.33.10,[^,]+,"+first+",", "!shop/s1")
		f.wantWorkbook("report --fix v1.33.9 --policy production", "v1.33.10")
		var report history.FixReport
		f.require(json.Unmarshal([]byte(f.windlass("report --fix v1.33.9 -l team=p2 -o json")), &report) == nil, "that is no report")
		f.require(report.Clusters[0].FixedAt.Sub(fixedAt).Abs() < 3*time.Minute, "its nodes got the fix at "+fixedAt.String())
		f.want("report --fix v1.33.2", "5 of 5", "shop/p1: no recorded upgrade has brought it")
		f.want("report --fix v1.33", "must be a full version")
		f.want("report --fix v1.33.x", "must be a full version")
		f.want("report --fix v1.33.9,v1.33.10", "name only the first release")
		f.want("report --fix v1.33.9 --since 30d", "covers all rollouts and times")
	})
}

func TestAPauseOutlivesItsPolicy(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.editBoth(needsApproval)
		f.publish(urgentPatch)
		f.await(time.Hour, urgentPatch, "s1")
		for _, paused := range []bool{true, false} {
			f.edit("staging", func(s *fleetv1.RolloutPolicySpec) { s.Paused = paused })
			f.Run(10 * time.Minute)
		}
		episodes := f.policyNamed("staging").Status.Episodes
		f.require(len(episodes) == 1 && episodes[0].Until != nil, "the policy has no pause that has ended")
		f.Delete(f.policyNamed("staging"))
		f.Run(10 * time.Minute)

		var recorded []fleetv1.Episode
		for _, part := range virtual.List[*fleetv1.RolloutRecord](f.Env) {
			recorded = append(recorded, part.Spec.Episodes...)
		}
		if diff := cmp.Diff(episodes, recorded); diff != "" {
			t.Errorf("the episodes of the record (-want +got):\n%s", diff)
		}
		f.want("report --cluster s1", "policy is paused")
		f.want("report --cluster s2", "policy is paused")
		f.want("report --cluster p1", "!paused")
	})
}

func TestAPauseBetweenRolloutsOutlivesItsPolicy(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.publish(urgentPatch)
		f.await(3*time.Hour, urgentPatch, "s1", "s2")
		f.Run(2 * time.Hour)
		for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
			f.require(ro.Spec.Policy.Name != "staging" || ro.Status.EndedAt != nil, "staging still has a running rollout")
		}
		for _, paused := range []bool{true, false} {
			f.edit("staging", func(s *fleetv1.RolloutPolicySpec) { s.Paused = paused })
			f.Run(10 * time.Minute)
		}
		f.want("report --cluster s1", "policy is paused")
		f.Delete(f.policyNamed("staging"))
		f.Run(10 * time.Minute)

		f.want("report --cluster s1", "policy is paused")
		f.want("report --cluster p1", "!paused")
	})
}
