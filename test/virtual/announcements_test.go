// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/notify"
	"github.com/windlass-dev/windlass/test/virtual"
)

func announces(s *fleetv1.RolloutPolicySpec) { s.Announce = new(true) }

func (f *fixture) wantAnnotation(cluster, want string) {
	f.t.Helper()
	if diff := cmp.Diff(want, virtual.NextUpgradeOf(f.Object(mgmt, "Cluster", cluster))); diff != "" {
		f.t.Errorf("the next upgrade of %s (-want +got):\n%s", cluster, diff)
	}
}

// wantNotices matches the announcements since its last call.
func (f *fixture) wantNotices(patterns ...string) {
	f.t.Helper()
	f.wantPolicyEvents("UpgradeAnnounced", patterns...)
}

func (f *fixture) wantPolicyEvents(reason string, patterns ...string) {
	f.t.Helper()
	got := slices.DeleteFunc(f.Events[policyName], func(e string) bool { return !strings.Contains(e, reason) })
	delete(f.Events, policyName)
	if !slices.EqualFunc(got, patterns, func(e, pattern string) bool { return regexp.MustCompile(pattern).MatchString(e) }) {
		f.t.Errorf("at %s, got the notices %q, want %q", f.Clock.Now(), got, patterns)
	}
}

func TestAnUpgradeIsAnnouncedBeforeItsRolloutExists(t *testing.T) {
	t.Parallel()
	f := newRegionalFleet(t, "eu1", "eu2", "us1")
	f.CreateFromYAML(&fleetv1.VersionCatalog{}, `{metadata: {name: releases}, spec: {versions: [{version: v1.33.9}]}}`)
	f.apply(fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "releases", MinAge: minutes(36 * 60)}, ClusterAPI: &fleetv1.ClusterAPITarget{}},
		byRegion, announces, func(s *fleetv1.RolloutPolicySpec) { s.Upgrade.Machine = &fleetv1.PolicyMachine{Expected: minutes(5)} })
	var seen virtual.Promises
	f.OnChange = func(before, after client.Object) { seen.Observe(before, after, f.Clock.Now(), nil) }
	f.Run(time.Minute)
	f.wantAnnotation("us1", `{"release":"v1.33.9","notBefore":"2026-09-03T08:00:00Z","expected":"Thu 2026-09-03 08:00 UTC – 12:00 UTC",`+
		`"policy":"fleet/`+policyName+`","hub":"hub-1"}`)
	f.wantNotices()
	f.passUntil(september(2, 2))
	f.wantNotices("v1.33.9 is expected on Thu 2026-09-03 02:00 UTC – 06:00 UTC in mgmt/shop/eu1, mgmt/shop/eu2. To defer .*defer-until")
	f.passUntil(september(3, 13))
	f.wantNotices("08:00 UTC – 12:00 UTC in mgmt/shop/us1")
	f.wantAnnotation("us1", "")
	if seen.Starts != 3 || seen.Writes != 6 || len(seen.Broken) > 0 {
		t.Errorf("got %+v, want two writes for each of three starts", seen)
	}
}

func TestAnEarlierWindowIsAnnouncedAgain(t *testing.T) {
	t.Parallel()
	f := newRegionalFleet(t, "us1")
	f.apply(replaceWith("good"), byRegion, announces)
	f.passUntil(september(2, 9))
	f.wantNotices("08:00 UTC")
	f.Owner(mgmt, "us1").SetLabel("region", "eu")
	f.Run(3 * time.Minute)
	f.wantNotices("Thu 2026-09-03 02:00 UTC .* earlier than announced")
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Announce = new(false) })
	f.StartHub()
	f.Run(time.Minute)
	f.wantAnnotation("us1", "")
}

func TestATeamHearsWhatBecameOfAnAnnouncedUpgrade(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		happens func(*fixture)
		want    string
	}{
		"done": {func(*fixture) {}, "announced for Thu 2026-09-03 02:00 UTC – 06:00 UTC, is done in mgmt/shop/eu1, mgmt/shop/eu2$"},
		"deferred": {func(f *fixture) {
			f.Annotate(mgmt, "Cluster", "eu2", map[string]string{fleetv1.DeferUntilAnnotation: "2026-09-05T00:00:00Z; sale"})
		}, "is deferred in mgmt/shop/eu2, and is now expected on Thu 2026-09-10 .*. It is done in mgmt/shop/eu1$"},
		"an outage that ends in the window": {func(f *fixture) { f.disconnectUntil(september(3, 3)) }, "is done in mgmt/shop/eu1, mgmt/shop/eu2$"},
		"an outage that outlasts the window": {
			func(f *fixture) { f.disconnectUntil(september(3, 8)) }, `is deferred in mgmt/shop/eu1, mgmt/shop/eu2, and waits for .*\(its management cluster is unreachable\)$`,
		},
		"paused": {func(f *fixture) { f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Paused = true }) }, "is deferred in mgmt/shop/eu1, mgmt/shop/eu2, and waits"},
		"called off": {func(f *fixture) {
			f.CreateFromYAML(&fleetv1.RolloutAction{}, fmt.Sprintf("{metadata: {name: stop}, spec: {verb: Cancel, reason: doubts, rollout: %s, by: %s}}",
				f.rollout().Name, f.User))
		}, "is called off in mgmt/shop/eu1, mgmt/shop/eu2$"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newRegionalFleet(t, "eu1", "eu2")
			f.apply(replaceWith("good"), byRegion, announces)
			f.passUntil(september(2, 9))
			f.wantNotices("in mgmt/shop/eu1, mgmt/shop/eu2")
			c.happens(f)
			f.passUntil(september(3, 9))
			f.wantPolicyEvents("AnnouncementEnded", c.want)
		})
	}
}

func (f *fixture) disconnectUntil(end time.Time) {
	f.SetUnreachable(mgmt, "i/o timeout")
	f.passUntil(end)
	f.SetUnreachable(mgmt, "")
}

func TestNoUpgradeIsAnnouncedAfterAnEarlierStepWasCancelled(t *testing.T) {
	t.Parallel()
	f := newRegionalFleet(t, "eu1", "us1")
	f.apply(fleetv1.Target{Versions: []string{"v1.33.9", "v1.34.2"}, MinorUpgrade: fleetv1.MinorUpgradeAllow, ClusterAPI: &fleetv1.ClusterAPITarget{}},
		byRegion, announces)
	f.passUntil(september(3, 7))
	f.await(0, "eu1", "^Succeeded")
	f.request("stop", fleetv1.VerbCancel)
	f.Run(time.Hour)
	f.wantAnnotation("eu1", "")
}

// By their timeouts, the machines of three clusters would need more than one window.
func TestUnmeasuredClustersAreAnnouncedForTheEarlierWindow(t *testing.T) {
	t.Parallel()
	f := newRegionalFleet(t, "eu1", "eu2", "eu3", "us1")
	f.apply(replaceWith("good"), byRegion, announces, func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].MaxConcurrency = new(intstr.FromInt32(1)) })
	f.passUntil(september(2, 9))
	f.wantNotices("Thu 2026-09-03 02:00 .* in mgmt/shop/eu1, mgmt/shop/eu2, mgmt/shop/eu3",
		"kubectl --context=mgmt annotate clusters.cluster.x-k8s.io us1 -n shop --overwrite .*defer-until='2026-09-04T08:00:00Z; REASON'")
	f.passUntil(september(3, 7))
	f.await(0, "eu3", "^Succeeded")
}

func TestARefusedAnnouncementStallsNothing(t *testing.T) {
	t.Parallel()
	f := newRegionalFleet(t, "eu1")
	f.Deny(mgmt, virtual.Denial{Kind: "Cluster", Text: "next-upgrade", Code: 403})
	f.apply(replaceWith("good"), byRegion, announces)
	f.passUntil(september(2, 9))
	f.wantAnnotation("eu1", "")
	f.wantNotices("eu1")
	f.passUntil(september(3, 5))
	f.await(0, "eu1", "^Succeeded")
	f.wantStatus("^No action required")
}

func TestADeferralThatWillBeOverruledIsReportedBeforehand(t *testing.T) {
	t.Parallel()
	f := newRegionalFleet(t, "eu1", "eu2", "us1")
	f.Annotate(mgmt, "Cluster", "us1", map[string]string{fleetv1.DeferUntilAnnotation: "2026-09-20T00:00:00Z; sale"})
	f.apply(replaceWith("good"), byRegion, announces, func(s *fleetv1.RolloutPolicySpec) { s.Deferral = &fleetv1.Deferral{Max: minutes(7 * 24 * 60)} })
	f.Run(3 * time.Minute)
	f.wantStatus("us1: its owner defers it until Sun 20 Sep 2026 .* from Thu 10 Sep 2026 on, because deferral.max is 168h",
		"windlass freeze .*--until=2026-09-20T00:00:00Z")
	f.wantNotices("us1 will get .* from Thu 2026-09-10 on despite a deferral")
	f.passUntil(september(10, 10))
	f.wantStartIn("us1", september(10, 8))
	if got := fmt.Sprint(f.Events[f.rollout().Name]); strings.Count(got, "DeferralOverruled") != 1 {
		t.Errorf("the rollout has the events %s", got)
	}
}

func TestStatusWarnsOfAnUpgradeThatAUserHasTriedToPrevent(t *testing.T) {
	t.Parallel()
	f := newRegionalFleet(t, "eu1", "eu2", "eu3")
	f.apply(replaceWith("good"), byRegion)
	f.Run(2 * time.Minute)
	f.wantStatus("!selects? it")
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Clusters = fleetv1.ClusterSelection{Names: []string{path("eu1"), path("eu3")}}
	})
	own := &fleetv1.RolloutPolicy{Name: "payments", Spec: *f.policy(policyName).Spec.DeepCopy()}
	own.Spec.Clusters.Names = []string{path("eu3")}
	own.Spec.Priority = new(int32(100))
	own.Spec.Paused = true
	noCanaries(&own.Spec)
	f.Create(own)
	f.Run(2 * time.Minute)
	f.wantStatus("!eu2: policy",
		"eu3: .* "+policyName+" upgrades it first, without the windows and approvals of payments.* kubectl edit rolloutpolicy "+policyName)
}

func TestAPolicyStoresItsRequiredActionForHealthChecks(t *testing.T) {
	t.Parallel()
	f := newRegionalFleet(t, "eu1", "usa1")
	f.apply(replaceWith("good"), byRegion)
	actions := &notify.RequiredActions{Hub: f.Operator(), Writer: f.Operator(), Events: &events.FakeRecorder{}, Clock: f.Clock}
	var got []string
	poll := func() {
		f.Run(time.Minute)
		if err := actions.Poll(t.Context()); err != nil {
			t.Fatal(err)
		}
		f.Run(time.Second)
		action := ptr.Deref(f.policy(policyName).Status.ActionRequired, fleetv1.RequiredAction{})
		got = append(got, fmt.Sprint(action.Reason, action.ObservedGeneration))
	}
	poll()
	poll()
	f.edit(announces)
	poll()
	poll()
	f.Owner(mgmt, "usa1").SetLabel("region", "us")
	poll()
	if diff := cmp.Diff([]string{"0", "NoCalendar1", "NoCalendar1", "NoCalendar2", "0"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
