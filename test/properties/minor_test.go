// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// applyMinor drafts the policy for the next minor version, and applies it with shorter soaks.
func (f *stagedFleet) applyMinor(flags string, patterns ...string) {
	f.publish(nextMinor)
	f.Run(61 * time.Minute)
	draft := f.want("policy new --minor v1.34 "+flags, patterns...)
	all, err := input.Read(strings.NewReader(strings.ReplaceAll(draft, "soakDuration: 24h", "soakDuration: 10m")), input.Stdin)
	f.require(err == nil, fmt.Sprint(err))
	for _, c := range all.Calendars {
		f.Create(c)
	}
	f.Create(all.Policies[0])
	f.User = "approver"
}

func (f *stagedFleet) approveMinor() {
	f.want("approve minor-1-34 production-canaries --reason=ok")
	f.want("approve minor-1-34 production-rest --reason=ok")
}

func TestPatchesContinueBesideADraftedMinorUpgrade(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.applyMinor("", "windlass preflight --to v1.34.2", "!Warning|Refused:")
		f.wantOnly(time.Hour, nextMinor, "s1")
		f.want("plan minor-1-34", "!both select", "!selects it too")
		f.publish(urgentPatch)
		f.RunUntil(2*time.Hour, func() bool { return !f.started[[2]string{"p2", urgentPatch}].IsZero() })
		f.Run(time.Minute)
		f.want("status", "^1 action required", "1 of 5 upgraded.* 1 of 3 upgraded", "!ClaimedByOther")
		f.wantOnly(2*time.Hour, urgentPatch, "s2", "p1", "p2", "p3")
		f.want("status", "^1 action required", "approve", "!Warning|Refused:")
		f.approveMinor()
		f.await(time.Hour, nextMinor, "p3")
		f.wantOnly(0, urgentPatch, "s2")
		f.wantOnly(time.Hour, nextMinor, f.clusters...)
		f.want("status", "^No action required", "!Warning|Refused:")
	})
}

func TestStatusHasNoWaitForWhatAMinorUpgradeHasInstalled(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes, func(f *stagedFleet) {
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) {
			s.Target.Follow.AfterTimeout = &metav1.Duration{Duration: 384 * time.Hour}
		})
		f.applyMinor("")
		f.Run(stagedMinAge)
		f.approveMinor()
		f.wantOnly(3*time.Hour, nextMinor, f.clusters...)
		f.want("status", "^No action required", "!Next[:,] ", "!No next release")
		f.publish("v1.34.3")
		f.Run(61 * time.Minute)
		f.want("status", `production v1.34.3 Next: policy staging has not verified .* \(afterTimeout\)`, "staging v1.34.3 Next, from Thu 3 Sep")
		f.want("status production -o json", `"selected": 3, "canaries": 1`)
	})
}

func TestATeamThatStaysBehindKeepsItsPatchesAndAllKeepTheirWindows(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages, inPlace}, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.weekly("staging", f.Clock.Now(), 12*time.Hour)
		f.weekly("production", f.Clock.Now().Add(3*time.Hour), 12*time.Hour)
		f.want("policy new --minor v1.34", "has no release of v1.34")
		f.want("policy new --minor v1.34 --except team=none", "that matches a cluster")
		f.applyMinor("--except team=p1", "also leaves mgmt/shop/s2")
		f.Run(30 * time.Minute)
		f.approveMinor()
		f.wantOnly(time.Hour, nextMinor, "s1")
		f.wantOnly(90*time.Minute, nextMinor, "s1", "p2", "p3")
		f.publish(urgentPatch)
		f.wantOnly(2*time.Hour, urgentPatch, "s2", "p1")
		f.want("status", "^No action required", "!Warning|Refused:")
	})
}

// startMinorInOnePolicy lets the canary of production soak on the next minor version.
func (f *stagedFleet) startMinorInOnePolicy() {
	f.edit("production", func(s *fleetv1.RolloutPolicySpec) {
		s.Target.MinorUpgrade = fleetv1.MinorUpgradeAllow
		s.Target.Follow = &fleetv1.Follow{Catalog: catalogName, UpTo: "v1.34", MinAge: &metav1.Duration{}, Revisions: s.Target.Follow.Revisions}
	})
	f.publish(nextMinor)
	f.await(4*time.Hour, nextMinor, "p1")
}

func TestOnePolicyPatchesTheClustersThatAwaitItsMinorUpgrade(t *testing.T) {
	t.Parallel()
	for recovery, edit := range map[string]func(*fleetv1.RolloutPolicySpec){"automatic": asUsual, "manual": manually} {
		t.Run(recovery, func(t *testing.T) {
			onRoutes(t, routes, func(f *stagedFleet) {
				f.editBoth(edit)
				f.startMinorInOnePolicy()
				f.publish(urgentPatch)
				f.wantOnly(time.Hour, urgentPatch, "p2")
				f.want("plan production", `v1.34.2 \(3\)`)
				f.wantOnly(stagedSoak-30*time.Minute, nextMinor, "p1", "p2", "p3") // It does not wait for the soak of the patch.
				f.Run(2 * stagedSoak)
				f.want("status", "^No action required", "!WAVES")
			})
		})
	}
}

func TestAnExpediteNeitherHastensNorSupersedesAMinorUpgrade(t *testing.T) {
	t.Parallel()
	// In place, a minor upgrade follows its channel to each new patch, expedited or not.
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.startMinorInOnePolicy()
		f.Run(5 * time.Minute)
		f.publish(urgentPatch)
		f.publish("v1.34.3")
		f.want(expedite+" v1.34.3 --policy=production", "2 more clusters", "p1: policy production installs v1.34.3 as a minor upgrade")
		f.wantOnly(2*time.Hour, urgentPatch, "p2", "p3")
		f.wantOnly(0, nextMinor, "p1")
	})
}

func TestAPatchContinuesIfTheMinorUpgradeTakesItsCanary(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[:2], func(f *stagedFleet) {
		f.editBoth(manually)
		f.want("freeze --cluster=p1 --for=3h --reason=busy")
		f.After(90*time.Minute, func() { f.publish(urgentPatch) })
		f.startMinorInOnePolicy()
		f.wantOnly(time.Hour, urgentPatch, "p2")
		f.want("status", "^No action required")
	})
}

func TestNoProductionClusterPrecedesTheApprovalIfItsCanaryIsUnavailable(t *testing.T) {
	t.Parallel()
	for name, withdraw := range map[string]func(*stagedFleet){
		"frozen": func(f *stagedFleet) { f.want("freeze --cluster=p1 --for=24h --reason=busy") },
		"paused": func(f *stagedFleet) { f.Owner(mgmt, "p1").SetPaused(true) },
		"deleted": func(f *stagedFleet) {
			f.RemoveCluster(mgmt, "p1")
			f.clusters = []string{"s1", "s2", "p2", "p3"}
		},
	} {
		t.Run(name, func(t *testing.T) {
			onRoutes(t, []route{withImages}, func(f *stagedFleet) {
				f.editBoth(atOnce)
				f.applyMinor("")
				f.Run(time.Minute)
				withdraw(f)
				f.wantOnly(3*time.Hour, nextMinor, "s1")
			})
		})
	}
}
