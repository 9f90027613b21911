// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// onRoute runs a scenario in a fleet that has no minAge and short soaks, once its catalog has the next minor version.
func onRoute(t *testing.T, r route, scenario func(*stagedFleet)) {
	t.Helper()
	onRoutes(t, []route{r}, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.offer(nextMinor)
		scenario(f)
	})
}

// offer publishes releases, and waits until the hub has read them.
func (f *stagedFleet) offer(versions ...string) {
	for _, v := range versions {
		f.publish(v)
	}
	f.Run(61 * time.Minute)
}

// drafted returns the output of policy new --minor, with shorter soaks.
func (f *stagedFleet) drafted(args string, patterns ...string) *files.Objects {
	f.t.Helper()
	out := f.want("policy new --minor "+args, patterns...)
	all, err := files.Read(strings.NewReader(strings.ReplaceAll(out, "soakDuration: 24h", "soakDuration: 10m")), files.Stdin)
	f.require(err == nil, fmt.Sprint(err))
	return all
}

// startDraft applies a draft, and continues as another user.
func (f *stagedFleet) startDraft(args string, patterns ...string) {
	f.t.Helper()
	all := f.drafted(args, patterns...)
	for _, c := range all.Calendars {
		f.Create(c)
	}
	f.Create(all.Policies[0])
	f.User += "-colleague"
	f.Run(time.Minute)
}

// comment matches words of a comment, wherever its lines break.
func comment(words string) string { return strings.ReplaceAll(words, " ", "[ #]+") }

func TestTheDraftFollowsThePatchPoliciesAndNeedsOneApprove(t *testing.T) {
	for r, target := range map[route]string{withImages: "values.image", inPlace: "revisions: true .* drain: {}"} {
		onRoute(t, r, func(f *stagedFleet) {
			f.addClusters("unpatched", 1)
			f.weekly("production", f.Clock.Now().Add(3*time.Hour), 12*time.Hour)
			f.edit("staging", func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MinAge = &metav1.Duration{Duration: time.Second} })
			f.Run(time.Minute)
			f.startDraft("v1.34", target, "minAge: 1s upTo: v1.34", "patchedBy: - staging - production", "behind: Upgrade", "approve minor-1-34 --all",
				"!all: true|anyTime|[cC]alendar|clusters:|Warning")
			f.wantOnly(time.Hour, nextMinor, "s1")
			f.want("approve minor-1-34 production-rest all --reason=ok", `no wave "all".*--all approves`, "!Approved")
			f.want("approve minor-1-34 --all --dry-run=server --reason=ok", `approve minor-1-34-\w+ production-canaries production-rest --digest=`)
			f.want("approve minor-1-34 production-canaries production-rest --digest=000000000000 --reason=ok", "has changed", "!Approved")
			f.want("approve minor-1-34 --all -o yaml --reason=ok", "wave: production-canaries --- .*wave: production-rest")
			f.want("approve minor-1-34 --all --reason=ok", "production-canaries: Approved.*production-rest: Approved", "!Wave (new|last)")
			f.wantOnly(time.Hour, nextMinor, "s1")
			f.want("approve minor-1-34 --all --reason=ok", "has no wave that needs an approval")
			f.wantOnly(3*time.Hour, nextMinor, "s1", "s2", "p1", "p2", "p3")
		})
	}
}

func TestEveryDraftedWaveOfProductionHasItsGates(t *testing.T) {
	onRoute(t, withImages, func(f *stagedFleet) {
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) {
			s.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 2}
			s.Checks = []fleetv1.PolicyCheck{{Name: "workloads", At: "AfterCluster", Waves: []string{"rest"}}}
		})
		f.drafted("v1.34", "name: new rest: true approval: count: 2", "AfterCluster waves: - production-rest - new")
		f.drafted("v1.34 --except tier=staging", "canaries: names: - mgmt/shop/p1 soakDuration: 24h approval: count: 1")
		f.drafted("v1.34 --except tier=staging --except team=p1", "canaries: names: - mgmt/shop/p. soakDuration: 24h approval: count: 2", "!AfterCluster waves")
	})
}

func TestRepeatedExceptionsAreUnited(t *testing.T) {
	for _, v := range []string{"v1.34", nextMinor} {
		onRoute(t, withImages, func(f *stagedFleet) {
			f.want("policy new --minor "+v+" --except team=p1 --except team=shpo", `"team=shpo" must be a label selector that matches`)
			f.startDraft(v+" --except team=p1 --except team=p2,tier!=staging", comment("keeps 2 clusters behind: mgmt/shop/p1, mgmt/shop/p2"), "also leaves mgmt/shop/s2")
			f.want("approve minor-1-34 --all --reason=ok", "Approved")
			f.wantOnly(4*time.Hour, nextMinor, "s1", "p3")
		})
	}
}

func TestAFixedDraftWidensNeitherClustersNorWindows(t *testing.T) {
	onRoute(t, withImages, func(f *stagedFleet) {
		f.addClusters("unpatched", 1)
		f.weekly("production", f.Clock.Now().Add(3*time.Hour), 12*time.Hour)
		f.Run(time.Minute)
		f.drafted("1.34.2", "version: v1.34.2", "calendars: - production", "get the windows of policy production", "!anyTime")
		f.weekly("staging", f.Clock.Now(), 12*time.Hour)
		f.startDraft(nextMinor, "has the fixed version", "!patchedBy|follow:|anyTime|all: true")
		f.want("approve minor-1-34 --all --reason=ok", "Approved", "!Warning")
		f.wantOnly(2*time.Hour, nextMinor, "s1")
		f.wantOnly(3*time.Hour, nextMinor, "s1", "s2", "p1", "p2", "p3")
	})
}

func TestExpediteNamesTheFixForAMinorUpgrade(t *testing.T) {
	for _, r := range []route{withImages, inPlace} {
		onRoute(t, r, func(f *stagedFleet) {
			f.startDraft("v1.34")
			f.wantOnly(time.Hour, nextMinor, "s1")
			f.publish(urgentPatch)
			f.want(expedite+" --policy=minor-1-34", "never expedited; use --policy staging,production")
			f.want(expedite, "minor-1-34 pauses until you name a release of v1.34.* windlass expedite '?v1.34", "!Expedite in policy minor")
			f.want("approve minor-1-34 --all --reason=ok", "Approved")
			f.wantOnly(3*time.Hour, nextMinor, "s1")
			f.want("expedite v1.34.7 --reason=fix", "does not have v1.34.7", "nothing was expedited")
			f.want("expedite v1.34.2 --dry-run=server --reason=fix", "minor-1-34 continues", "Expedite in policy production", "!will not get it")
			f.publish("v1.34.3")
			f.want("expedite v1.34.3 --reason=fix", "minor-1-34 waits for v1.34.3", "!Expedite in policy minor")
			f.Run(2 * time.Hour)
			f.want("approve minor-1-34 --all --reason=ok", "v1.34.3.*Approved")
			f.wantOnly(3*time.Hour, "v1.34.3", f.clusters...)
		})
	}
}

func TestExpediteNamesTheFixBeforeAMinorPolicyExists(t *testing.T) {
	onRoute(t, withImages, func(f *stagedFleet) {
		f.publish(urgentPatch)
		f.want(expedite, "!minor upgrade")
		f.drafted("v1.34", "v1.33.9 was expedited.* windlass expedite v1.34.2")
		f.Run(time.Minute)
		f.want("expedite v1.33.9,v1.34.2 --reason=fix", "v1.34.2 is recorded", "production expedites v1.33.9, v1.34.2")
		f.wantOnly(2*time.Hour, urgentPatch, f.clusters...)
		f.startDraft("v1.34", "!expedite")
		f.wantOnly(time.Hour, nextMinor, "s1")
	})
}

func TestCommandsNameAFixedMinorUpgradeThatIgnoresAFixOrABlock(t *testing.T) {
	const cancel = `.* windlass cancel minor-1-34-\w+`
	onRoute(t, withImages, func(f *stagedFleet) {
		f.startDraft(nextMinor)
		f.Run(time.Hour)
		f.publish(urgentPatch)
		f.want(expedite, "will install v1.34.2, which may remove the fix of v1.33.9"+cancel)
		f.publish("v1.34.3")
		f.want("expedite v1.34.3 --reason=fix", "will install v1.34.2, which lacks the fix"+cancel)
		f.want("approve minor-1-34 --all --dry-run=server --reason=ok", "lacks the fix"+cancel)
		f.want("catalog block upstream v1.34.2", "!although") // It takes its values from that catalog.
		f.Run(time.Minute)
		f.want("status minor-1-34", "blocks v1.34.2")
	})
	onRoute(t, inPlace, func(f *stagedFleet) {
		f.startDraft(nextMinor)
		f.Run(time.Hour)
		f.offer("v1.34.3")
		f.want("catalog block upstream v1.34.2", "!Warning")
		f.want("catalog block upstream v1.34.3", "will install v1.34.3, although VersionCatalog upstream blocks"+cancel)
		f.want("approve minor-1-34 --dry-run=server --reason=ok", "blocks v1.34.3"+cancel)
		f.want("cancel minor-1-34 --reason=blocked")
		f.want("catalog block upstream v1.34.3", "!Warning")
	})
}
