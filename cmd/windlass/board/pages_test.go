// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"fmt"
	"html"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/snapshot"
)

func TestPages(t *testing.T) {
	b := sampleBoard(t)
	for path, want := range map[string]map[string][]string{
		"/": {
			".headline p":     {"3 actions are required", "1 of 9 clusters is up to date."},
			".states li":      {"Broken 0", "Needs action 2", "Behind 1", "Upgrading 1", "Waiting 1", "Up to date 1", "Not managed 3"},
			".lag li":         {"Clusters that lack a patch 5", "Near end of life 1"},
			".action.harm h3": {"1 cluster of rollout prod-1 failed"},
			".freeze-list p":  {"Freeze launch will stop 9 clusters from 13:00 UTC until 15:00 UTC. product launch Thaw"},
			".action h3":      {"management cluster mgmt-b is not ready, so its 0 clusters cannot be upgraded", "1 cluster of rollout prod-1 failed", "1 cluster of rollout prod-1 cannot continue"},
			".action .button": {"Retry", "Skip", "Skip"},
			".group h3":       {"mgmt-a 8", "mgmt-b 1"},
			".tiles a@title": {
				"mgmt-a/shop/done: Up to date", "mgmt-a/shop/failed: Needs action", "mgmt-a/shop/held: Needs action", "mgmt-a/shop/newer: Not managed",
				"mgmt-a/shop/old: Behind", "mgmt-a/shop/running: Upgrading", "mgmt-a/shop/sick: Not managed", "mgmt-a/shop/waiting: Waiting",
				"mgmt-b/shop/dark: Not managed",
			},
			".tiles .is-NeedsAction@href": {clusterPath("failed"), clusterPath("held")},
		},
		"/?group=wave":         {".group h3": {"canaries 1", "rest 4", "Ineligible 1", "In no rollout 3"}},
		"/?group=label:region": {".group h3": {"Without this label 3", "eu 3", "us 3"}, "option[selected]": {"Label region", "State"}},
		"/?color=version": {
			".legend li":      {"v1.34.10 1", "v1.33.9 3", "v1.33.4 4", "v1.32.8 1"},
			".tiles a@data-v": {"33.9", "33.4", "33.4", "34.10", "32.8", "33.4", "33.9", "33.4", "33.9"},
		},
		"/rollouts": {"tbody tr": {"prod-1 prod v1.33.9 In progress 1 of 5, 1 failed 6h ago"}},
		rolloutPath: {
			".heading .button":                           {"Freeze", "Cancel rollout"},
			".problem:first-of-type dt":                  {"Cluster", "Machine", "Cause", "Next step"},
			".problem:first-of-type div:not(.step) > dd": {"mgmt-a/shop/failed", "failed-1", "it failed 3 times Runbook: MachineQuarantined Last error: disk <b>full</b>"},
			".problem code": {
				`windlass retry prod-1 mgmt-a/shop/failed -n fleet --reason="…"`, `windlass skip prod-1 mgmt-a/shop/failed -n fleet --reason="…"`,
				`windlass skip prod-1 mgmt-a/shop/held -n fleet --reason="…"`, "kubectl describe rollout prod-1 -n fleet", // its reason has no row
			},
			".pipeline h3": {"canaries Succeeded", "rest In progress"},
			".gates li": {
				"Check budgets Before the upgrade: 1 passed", "Soak 2h done", "Approval 1 of 1 by vera@example.com", "Check budgets Before the upgrade: 1 failed, 1 passed 1 budget blocks",
				"Check errors During the soak: no result yet", "Soak 1h pending",
			},
			".gates li@class": {"met", "met", "met", "failed", "open", "open"},
			".tiles a@class":  {"s-upgraded", "s-failed", "s-upgrading", "s-waiting", "s-action-required", "s-ineligible"},
			// The axis is from 05:48 to 16:20, and the window closes at 13:00.
			".axis div span":                {"06:00", "08:00", "10:00", "12:00", "14:00"},
			".chart .line@d":                {"M0 100H112V80H589"},
			".chart .forecast@d":            {"M589 80H682V60H968V40"},
			".chart .closed@d":              {"M684 0H1000V1H684Z"},
			".chart .frozen title":          {"frozen from Tue 1 Dec 2026 13:00 UTC until Tue 1 Dec 2026 15:00 UTC"},
			".track:not(.chart) rect@class": {"done", "soak", "planned", "busy", "frozen"},
			".failure title":                {"a cluster failed Tue 1 Dec 2026 11:00 UTC"},
			".timeline > p":                 {"The forecast lacks 1 cluster for which the hub has no prediction."},
			".chip@href":                    {"/record/fleet/prod-0"},
		},
		clusterPath("failed"): {
			".problem .button":                    {"Retry", "Skip"},
			"[aria-labelledby=groups] tbody tr":   {"cp CK8sControlPlane Control plane 3 × v1.33.4 0 of 3"},
			"[aria-labelledby=machines] tbody th": {"failed-1", "failed-10", "failed-2"},
			"[aria-labelledby=history] tbody tr": {
				"prod-1 v1.33.4 v1.33.9 Failed Tue 1 Dec 2026 10:00 UTC Tue 1 Dec 2026 11:00 UTC it failed 3 times",
				"prod-0 v1.33.4 Succeeded Sat 21 Nov 2026 11:00 UTC Sat 21 Nov 2026 12:00 UTC errors during the soak: Passed " +
					"An earlier hub has started it, and has not recorded its approvers or what the cluster ran then",
			},
		},
		clusterPath("waiting"): {
			".heading .button":                  {"Skip", "Freeze"},
			"[aria-labelledby=checks] tbody tr": {"budgets Before the upgrade Failed 1m ago 1 budget blocks", "RemovedAPIs On request Passed 2m ago"},
			"[aria-labelledby=findings] tbody tr": {
				"PodDisruptionBudget shop/db Blocking it allows no disruption add a replica budgets", "flowschemas Warning it is read RemovedAPIs",
			},
			"[aria-labelledby=history] tbody tr": {"prod-1 v1.33.9 Pending budgets before the upgrade: Failed"},
			".gates .met:first-child":            {"its rollout is in progress"},
		},
		clusterPath("held"): {
			"[aria-labelledby=findings] tbody tr": {"Cluster held Blocking its owner holds upgrades: stocktaking remove the annotation " + fleetv1.HoldAnnotation + " Inventory"},
		},
		"/versions": {
			".minors .heading": {"v1.34", "v1.33", "v1.32 Near end of life"},
			".minors dd": {
				"1", "Unknown", "Unknown", "7", "v1.33.9 catalog upstream", "Mon 28 Jun 2027 in 208d", "1", "v1.32.11 catalog upstream", "Sun 28 Feb 2027 in 88d",
			},
			".patches tbody tr":                   {"v1.34.10 1 Not compared", "v1.33.9 3 Newest", "v1.33.4 4 5 behind", "v1.32.11 0 Newest", "v1.32.8 1 3 behind"},
			"[aria-labelledby=policies] tbody tr": {"prod v1.33 v1.33.9 In progress None the policy has a fixed target"},
		},
		"/fleet": {
			".track:not(.axis) > span": {"Freeze launch product launch", "days Open, closes in 60m"},
			"[aria-labelledby=groups] tbody tr": {
				"mgmt-a 8 Needs action 2 Behind 1 Upgrading 1 Waiting 1 Up to date 1 Not managed 2 1 × v1.34.10, 2 × v1.33.9, 4 × v1.33.4, 1 × v1.32.8", "mgmt-b 1 Not managed 1 1 × v1.33.9",
			},
		},
		"/fleet?by=region": {"[aria-labelledby=groups] tbody th": {"Without this label", "eu", "us"}},
	} {
		t.Run(path, func(t *testing.T) { visit(t, b, path).expect(t, want) })
	}
}

func TestTheTableFollowsItsURL(t *testing.T) {
	b := sampleBoard(t)
	for query, want := range map[string]string{
		"":                                   "failed held old running waiting done newer sick dark",
		"sort=name":                          "done failed held newer old running sick waiting dark",
		"sort=version&order=descending":      "newer done sick dark failed held running waiting old",
		"search=+ING+us":                     "waiting",
		"search=v1.32":                       "old",
		"label=region%3Deu&sort=name":        "done failed running",
		"label=!region&health=healthy":       "newer",
		"patch=up-to-date":                   "done sick",
		"patch=near-end-of-life":             "old",
		"state=NeedsAction":                  "failed held",
		"state=NotManaged":                   "newer sick dark",
		"state=Behind":                       "old",
		"state=UpToDate":                     "done",
		"state=Upgrading":                    "running",
		"version=v1.33.9&sort=name":          "done sick dark",
		"management-cluster=mgmt-b":          "dark",
		"management-cluster=fleet/mgmt-b":    "dark",
		"rollout=none":                       "newer sick dark",
		"rollout=fleet/prod-1&wave=canaries": "done",
		"rollout=fleet/prod-1&sort=progress": "failed held running waiting old done",
		"progress=ineligible&page=7":         "old",
		"search=nothing":                     "",
	} {
		got := visit(t, b, "/clusters?"+query).texts(".clusters tbody th")
		for i := range got {
			got[i] = got[i][strings.LastIndex(got[i], "/")+1:]
		}
		if diff := cmp.Diff(want, strings.Join(got, " ")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", query, diff)
		}
	}
}

func TestLinksOfTheTableKeepItsParameters(t *testing.T) {
	b, _ := newTest(t, large(120, 10, 8))
	visit(t, b, "/clusters?search=shop&sort=name&page=2&token=secret").expect(t, map[string][]string{
		".pager span":                  {"51–100 of 120"},
		".pager a@href":                {"/clusters?page=1&search=shop&sort=name", "/clusters?page=3&search=shop&sort=name"},
		"[aria-sort] a@href":           {"/clusters?order=descending&search=shop&sort=name"},
		"input[type=hidden]@value":     {"name"},
		"thead th:nth-child(2) a@href": {"/clusters?search=shop&sort=state"},
	})
}

func TestEachCountLinksToItsClusters(t *testing.T) {
	b := sampleBoard(t)
	for _, path := range []string{"/", "/?group=wave&color=version", "/?group=label:region", rolloutPath, "/versions", "/fleet"} {
		page := visit(t, b, path)
		for _, place := range []struct{ link, count string }{
			{`.figures a[href^="/clusters"]`, `.figures a[href^="/clusters"] b`},
			{".legend a", ".legend b"},
			{".group h3 a", ".group h3 span"},
			{".states a", ".states b"},
			{".lag a", ".lag a b"},
		} {
			counts := page.texts(place.count)
			for i, target := range page.attributes(place.link, "href") {
				if got := len(visit(t, b, target).texts(".clusters tbody tr")); fmt.Sprint(got) != counts[i] {
					t.Errorf("%s shows %s, and its link %s has %d clusters", path, counts[i], target, got)
				}
			}
		}
	}
}

func TestABadParameterIsExplained(t *testing.T) {
	b := sampleBoard(t)
	for path, want := range map[string]string{
		"/?group=region":         `The parameter group is "region"; use management-cluster, wave, or a label such as label:region.`,
		"/?color=red":            `The parameter color is "red"; use one of state, version.`,
		"/clusters?page=0":       `The parameter page is "0"; use a number from 1.`,
		"/clusters?order=up":     `The parameter order is "up"; use one of ascending, descending.`,
		"/clusters?label=a%3D(":  `The parameter label is "a=("; use a label selector such as region=eu,tier!=test.`,
		"/clusters?rollout=prod": `The parameter rollout is "prod"; use <namespace>/<name>, or none.`,
	} {
		got := sendRequest(b, http.MethodGet, path, nil)
		if got.Code != http.StatusBadRequest || !strings.Contains(html.UnescapeString(got.Body.String()), want) {
			t.Errorf("%s: status %d without %q:\n%s", path, got.Code, want, got.Body)
		}
	}
}

func TestNothingIsUpToDateWithoutEvidence(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*snapshot.Hub, *fleetv1.VersionCatalog)
		// want is the cluster "done", which is at the newest release.
		want string
	}{
		"as it is": {func(*snapshot.Hub, *fleetv1.VersionCatalog) {}, "Up to date"},
		"the hub is not running": {func(in *snapshot.Hub, _ *fleetv1.VersionCatalog) {
			in.Leader = &hubstate.Leader{Lease: &coordinationv1.LeaseSpec{}}
		}, "Unknown"},
		"it is being verified": {func(in *snapshot.Hub, _ *fleetv1.VersionCatalog) {
			in.ClusterUpgrades[0].Status.Phase = fleetv1.UpgradeVerifying
		}, "Upgrading"},
		"its version is blocked": {func(_ *snapshot.Hub, c *fleetv1.VersionCatalog) {
			c.Spec.Versions = []fleetv1.ListedVersion{{Version: "v1.33.9", Blocked: true}}
		}, "Behind"},
		"a newer patch exists": {func(_ *snapshot.Hub, c *fleetv1.VersionCatalog) { c.Status.Versions[0].Version = "v1.33.10" }, "Behind"},
		"one machine is older": {func(in *snapshot.Hub, _ *fleetv1.VersionCatalog) {
			in.WorkloadClusters[0].Status.Pools = []fleetv1.OwnerStatus{{Name: "md", ByKubelet: []fleetv1.VersionCount{{Name: "v1.33.4", Count: 1}}}}
		}, "Behind"},
		"only the target of a rollout is known": {func(_ *snapshot.Hub, c *fleetv1.VersionCatalog) { c.Status.Versions = nil }, "Up to date"},
		"it went back to another minor version after its upgrade": {func(in *snapshot.Hub, _ *fleetv1.VersionCatalog) {
			in.WorkloadClusters[0].Status.ControlPlane.ByKubelet[0].Name = "v1.30.1"
		}, "Unknown"},
		"no release is known": {func(in *snapshot.Hub, c *fleetv1.VersionCatalog) {
			in.Policies[0].Spec.Clusters.All = new(true)
			in.Rollouts, in.ClusterUpgrades, c.Status.Versions = nil, nil, nil
		}, "Unknown"},
	} {
		t.Run(name, func(t *testing.T) {
			in, others := sample()
			c.change(&in, others[0].(*fleetv1.VersionCatalog))
			b, _ := newTest(t, in, others...)
			visit(t, b, clusterPath("done")).expect(t, map[string][]string{".heading .state": {c.want}})
			if got := len(visit(t, b, "/clusters?patch=up-to-date&search=done").texts(".clusters tbody tr")); (got == 1) != (c.want == "Up to date") {
				t.Errorf("%d clusters count as up to date", got)
			}
		})
	}
}

func TestPagesEscapeInvisibleCharacters(t *testing.T) {
	in, others := sample()
	for i := range in.WorkloadClusters {
		in.WorkloadClusters[i].Labels = map[string]string{"team": "an\u202ena"}
	}
	b, _ := newTest(t, in, others...)
	for _, path := range []string{"/?group=label:team", clusterPath("done"), "/clusters?search=an%E2%80%AEna"} {
		if page := sendRequest(b, http.MethodGet, path, nil).Body.String(); strings.Contains(page, "\u202e") || !strings.Contains(page, `an\u202ena`) {
			t.Errorf("%s does not escape the override:\n%s", path, page)
		}
	}
}

func TestTheOverviewWarnsOfACatalogThatIsOutOfDate(t *testing.T) {
	in, others := sample()
	others[0].(*fleetv1.VersionCatalog).Status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionFalse}}
	b, _ := newTest(t, in, others...)
	visit(t, b, "/").expect(t, map[string][]string{
		".notice": {"This page is incomplete: VersionCatalog upstream is out of date, so newer releases may exist. See Versions."},
	})
}

func TestASoakIsNotDoneWhileTheRolloutWaitsForIt(t *testing.T) {
	for reason, want := range map[string]string{
		"Soaking": "pending", "SoakWaitsForCheck": "pending", "SoakCheckFailed": "pending", "AwaitingApproval": "done",
	} {
		in, _ := sample() // the two hours of the canaries have passed
		in.Rollouts[0].Status.Waiting = &fleetv1.Waiting{Reason: reason}
		b, _ := newTest(t, in)
		visit(t, b, rolloutPath).expect(t, map[string][]string{".pipeline > li:first-child .gates li:last-child": {"Soak 2h " + want}})
	}
}

func TestButtonsHaveTheVerbsOfTheCLI(t *testing.T) {
	for name, c := range map[string]struct {
		phase  fleetv1.RolloutPhase
		reason string
		want   []string
	}{
		"awaiting an approval": {fleetv1.RolloutAwaitingApproval, "AwaitingApproval", []string{"Approve", "Reject", "Freeze", "Cancel rollout"}},
		"soaking":              {fleetv1.RolloutProgressing, "Soaking", []string{"Promote", "Freeze", "Cancel rollout"}},
		"halted":               {fleetv1.RolloutHalted, "FailureBudgetExceeded", []string{"Retry", "Resume", "Cancel rollout"}},
	} {
		t.Run(name, func(t *testing.T) {
			in, _ := sample()
			in.Rollouts[0].Status.Phase, in.Rollouts[0].Status.Waiting = c.phase, &fleetv1.Waiting{Reason: c.reason}
			if c.reason == "Soaking" {
				in.Policies[0].Spec.Canaries.SoakDuration.Duration = 8 * time.Hour
				in.Rollouts[0].Status.Waves[0].Soak.Until = after(3 * time.Hour)
				for i := range in.ClusterUpgrades[1:] {
					in.ClusterUpgrades[i+1].Spec.Intent, in.ClusterUpgrades[i+1].Status = fleetv1.IntentWait, fleetv1.ClusterUpgradeStatus{}
				}
			} else {
				in.Rollouts[0].Status.Until = fleetv1.UntilAct
			}
			b, _ := newTest(t, in)
			page := visit(t, b, rolloutPath)
			page.expect(t, map[string][]string{".heading .button": c.want})
			for i, target := range page.attributes(".heading .button", "href") {
				visit(t, b, target).expect(t, map[string][]string{"form button": {c.want[i]}})
			}
		})
	}
}

func TestTheTimelineOfAHaltedRolloutSpansItsActivity(t *testing.T) {
	in, others := sample()
	in.Rollouts[0].Status.Phase, in.Rollouts[0].Status.Waves[0].Soak = fleetv1.RolloutHalted, nil
	in.Rollouts[0].Status.Waves[0].SoakSeconds = 7200
	in.ClusterUpgrades = in.ClusterUpgrades[:2]
	for i := range in.ClusterUpgrades { // each took a minute, a month ago
		s := &in.ClusterUpgrades[i].Status
		s.StartedAt, s.EndedAt = after(time.Duration(i)*time.Minute-720*time.Hour), after(time.Duration(i+1)*time.Minute-720*time.Hour)
	}
	b, _ := newTest(t, in, others...)
	visit(t, b, rolloutPath).expect(t, map[string][]string{".track rect@width": {"47.50%", "47.50%"}, ".forecast@d": nil, ".now@x1": nil})
}

func TestAnEndedRolloutHasTheCheckResultsOfItsRecord(t *testing.T) {
	in, _ := sample()
	in.Rollouts[0].Status.Phase, in.Rollouts[0].Status.EndedAt = fleetv1.RolloutCompletedWithFailures, after(0)
	in.Rollouts[0].Status.Checks[0].At = fleetv1.AfterMachine // Its run after the last machine is that after the upgrade.
	record := &fleetv1.RolloutRecord{ObjectMeta: named("prod-1-2"), Spec: fleetv1.RolloutRecordSpec{Rollout: in.ClusterUpgrades[0].Spec.Rollout, Clusters: []fleetv1.RecordedCluster{
		{Wave: "rest", Checks: []fleetv1.RecordedCheck{{Name: "errors", At: fleetv1.Soak, Result: fleetv1.CheckUnknown}}},
		{Wave: "rest", Checks: []fleetv1.RecordedCheck{{Name: "budgets", At: fleetv1.AfterCluster, Result: fleetv1.CheckFailed}}},
	}}}
	b, _ := newTest(t, in, []client.Object{record}...)
	visit(t, b, rolloutPath).expect(t, map[string][]string{
		".gates .unsure": {"Check errors During the soak: 1 unknown"}, ".gates .failed": {"Check budgets After each machine: 1 failed"}, ".button": {"Restart"},
	})
}

func TestAnEndedRolloutShowsOnlySkippedClustersAsSkipped(t *testing.T) {
	in, others := sample()
	in.Rollouts[0].Status.Phase, in.Rollouts[0].Status.EndedAt = fleetv1.RolloutCancelled, after(0)
	in.ClusterUpgrades[4].Status = fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeSkipped}
	b, _ := newTest(t, in, others...)
	visit(t, b, rolloutPath).expect(t, map[string][]string{
		".tiles a@class": {"s-upgraded", "s-failed", "s-not-finished", "s-not-finished", "s-skipped", "s-ineligible"},
		".sentence":      nil, ".pipeline > li:last-child .gates li:nth-last-child(-n+2)": {"Check errors During the soak: no result", "Soak 1h not completed"},
	})
}

func TestEveryPageOpensWithoutObjectsAndWithAllNamespaces(t *testing.T) {
	all, others := sample()
	all.Namespace = ""
	planning := snapshot.Hub{Namespace: "fleet", Rollouts: []fleetv1.Rollout{{ObjectMeta: named("prod-1"), Spec: all.Rollouts[0].Spec}}}
	unknown := planning
	unknown.WorkloadClusters = []fleetv1.WorkloadCluster{clusterOf("gone", "new", "unknown", metav1.ConditionUnknown, nil)}
	for _, in := range []snapshot.Hub{all, planning, unknown} {
		b, _ := newTest(t, in, others...)
		seen, todo := map[string]bool{"/": true}, []string{"/", "/?color=version"}
		for ; len(todo) > 0; todo = todo[1:] {
			for _, target := range visit(t, b, todo[0]).attributes(`a[href^="/"]:not([href^="/record"]):not(thead a)`, "href") {
				if !seen[target] {
					seen[target], todo = true, append(todo, target)
				}
			}
		}
		if !seen[rolloutPath] {
			t.Errorf("no page links to the rollout: %v", seen)
		}
	}
}

func TestAHaltedRolloutSaysWhatItWaitsFor(t *testing.T) {
	in, others := sample()
	s := &in.Rollouts[0].Status
	s.Phase = fleetv1.RolloutHalted
	s.Active = 0
	s.Waiting = &fleetv1.Waiting{Reason: policy.ReasonCanaryFailed, Message: "a canary has failed", Until: after(time.Hour)}
	watchesFault := &fleetv1.CheckRun{ObjectMeta: named("observer"), Status: fleetv1.CheckRunStatus{Result: fleetv1.CheckPassed, ObservedAt: after(0)}}
	watchesFault.Spec = fleetv1.CheckRunSpec{
		Check: "errors", At: fleetv1.Soak, Rollout: &in.ClusterUpgrades[1].Spec.Rollout, Wave: "rest", ClusterUpgrade: "prod-1-failed", Observes: true,
	}
	b, _ := newTest(t, in, append(others, watchesFault)...)
	wantTexts(t, b, [][2]string{
		{"/", phraseOf(policy.ReasonCanaryFailed) + "."},
		{rolloutPath, "a canary has failed (the wait for a recovery ends in 60m"},
		{rolloutPath, "During the soak: no result yet"},
	}...)
}

func TestARejectedRolloutHasNoForecast(t *testing.T) {
	in, others := sample()
	wantTexts(t, sampleBoard(t), [2]string{"/", "Expected to finish in 4h"})
	in.Rollouts[0].Status.Waves[1].Rejections = []string{"no"}
	b, _ := newTest(t, in, others...)
	wantTexts(t, b, [][2]string{{"/", "!Expected to finish"}, {rolloutPath, "!Expected to finish"}, {"/policy/fleet/prod", "!Expected to finish"}}...)
	visit(t, b, rolloutPath).expect(t, map[string][]string{".forecast@d": nil})
}
