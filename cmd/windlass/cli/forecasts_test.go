// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// agendaSays expects the agenda to have each phrase, or with "!" to lack it.
func (v *views) agendaSays(phrases ...string) {
	v.t.Helper()
	v.wantText(v.dashboard.Text(v.t, "/agenda"), phrases...)
}

func TestNoForecastPassesARejection(t *testing.T) {
	v := newViews(t, "a", "b", "c")
	v.addPolicy("prod", followsReleases, unattended, "clusters: {all: true}, canaries: {names: [mgmt/shop/a], soakDuration: 1h}",
		"change: {requestedBy: rita@example.com}, waves: [{name: early, names: [mgmt/shop/b], approval: {count: 1}}, {name: rest, rest: true}]")
	v.publish("v1.33.5")
	v.await("prod", "a", fleetv1.UpgradeSucceeded)
	v.env.Run(2 * time.Minute)
	v.agendaSays("2 of 3 clusters will be upgraded")

	v.silently("reject prod early --reason=audit")
	for _, pause := range []time.Duration{2 * time.Minute, 2 * time.Hour} { // during the soak, and at the wave's turn
		v.env.Run(pause)
		v.says("clusters", "Wave early is rejected", "!Gets")
		v.says("explain c", "It waits for the rejection of wave early to be withdrawn.")
		v.agendaSays("!will be upgraded", "the rejection of wave early")
		if eta := v.rolloutTo("v1.33.5").Status.ETA; eta != nil {
			t.Errorf("a rejected rollout is expected to end at %s", eta)
		}
	}
}

func TestNoForecastPassesAHold(t *testing.T) {
	v := newViews(t, "a", "b")
	v.addPolicy("prod", followsReleases, canaryAndRest, "anyTime: true, deferral: {max: 8760h}")
	v.publish("v1.33.5")
	v.await("prod", "a", fleetv1.UpgradeSucceeded)
	v.env.Annotate(mgmt, "Cluster", "b", map[string]string{fleetv1.HoldAnnotation: "sale"})
	v.env.Run(time.Minute)
	v.says("clusters", "Deferred", "!Gets")
	v.agendaSays("!will be upgraded", "its owner to remove the hold")
	v.says("plan prod -o json", "without a date: sale", "!no reason was given")
	v.says("expedite v1.33.5 --reason=fix --dry-run=server", "mgmt/shop/b: its owner has deferred it", "!has lasted")
}

func TestADeferralShowsTheDateOnWhichItsLimitEndsIt(t *testing.T) {
	v := newViews(t, "a", "b")
	v.env.Annotate(mgmt, "Cluster", "b", map[string]string{fleetv1.DeferUntilAnnotation: "2027-01-26; sale"})
	v.addPolicy("prod", followsReleases, canaryAndRest, "anyTime: true, deferral: {max: 24h}")
	v.publish("v1.33.5")
	v.await("prod", "a", fleetv1.UpgradeProgressing)
	v.says("clusters", "deferred it for at most", "!26 Jan")
	v.env.Run(2 * time.Hour)
	v.says("clusters", "deferred it until Tue 12", "!26 Jan")
}

func TestExpediteCountsExemptClustersSeparately(t *testing.T) {
	v := newViews(t, "a", "b", "c")
	v.addPolicy("prod", followsReleases, canaryAndRest, unattended)
	v.freezeNamed("launch", "mgmt/shop/c", "until: '2027-01-12T00:00:00Z'")
	v.publish("v1.33.5")
	v.says("expedite v1.33.5 --reason=fix --dry-run=server",
		"2 more clusters will have the fix by about Mon 11 Jan", "1 frozen or deferred cluster will have it by about Tue 12 Jan")
}

func TestAnotherPolicyFinishesTheClustersOfADeletedOne(t *testing.T) {
	v := newSnapViews(t, "a", "b")
	v.addPolicy("prod", fmt.Sprintf(followsSnaps, "0s"), canaryAndRest, unattended)
	v.addPolicy("slow", fmt.Sprintf(followsSnaps, "72h"), canaryAndRest, unattended)
	v.env.PublishSnap("v1.33.5", virtual.AMD64)
	v.await("prod", "a", fleetv1.UpgradeProgressing)
	v.env.Run(v.env.RefreshTime + time.Minute)
	v.env.Delete(virtual.List[*fleetv1.RolloutPolicy](v.env)[0])
	v.env.Run(time.Hour)
	v.says("status", "Let policy slow finish the remaining clusters", "!Draft a policy")
}

func TestStatusShowsARejectionFromBeforeTheRestore(t *testing.T) {
	b := newBackedUp(t, "a")
	b.addPolicyFor("bank", followsReleases, ", approval: {count: 1}", "a")
	b.env.Run(time.Minute)
	b.wantExit("reject bank rest --reason=audit", exitOK)
	b.env.Run(time.Minute)
	b.wantText(b.quietly("backup ./hub.json"), "Saved")
	b.loseHub()
	b.paste(b.windlass("restore ./hub.json"), "thaw restore-\\S+")
	b.env.Run(5 * time.Minute)
	out := b.quietly("status")
	b.wantText(out, "rejected wave rest", "audit", "!windlass approve")
	b.paste(out, "thaw rejected-\\S+")
	b.env.Run(time.Minute)
	b.wantText(b.quietly("status"), "windlass approve")
}

func TestStatusShowsEachInterruptionOfARestore(t *testing.T) {
	b := newBackedUp(t, "a")
	b.addPolicyFor("shop", followsReleases, "", "a")
	b.env.Run(time.Minute)
	b.wantText(b.quietly("backup ./hub.json"), "Saved")
	b.loseHub()
	for writes := 1; ; writes++ {
		b.writesLeft = writes
		if out := b.windlass("restore ./hub.json"); strings.Contains(out, "Then lift") || writes > 30 {
			break
		}
		b.wantText(b.quietly("status"), "restore from a backup has not finished", "windlass restore …")
	}
	b.wantText(b.quietly("status"), "!has not finished")
}

func TestTheForecastOfACorrectionDoesNotWaitForItsBrokenCanary(t *testing.T) {
	v := newSnapViews(t, "a", "b")
	v.env.RefreshTime = 10 * time.Second
	v.addPolicy("prod", fmt.Sprintf(followsSnaps, "0s"), unattended, "upgrade: {machine: {expected: 10s, timeout: 60s}}",
		"clusters: {all: true}, canaries: {names: [mgmt/shop/a], soakDuration: 2m}, waves: [{name: rest, rest: true}]")
	isBad := true
	v.env.OnRefresh = func(node, _ string) {
		if node == "a-md-1" {
			v.env.After(time.Second, func() { v.env.EditNode(node, func(n *virtual.Node) { n.NotReady = isBad }) })
		}
	}
	v.env.PublishSnap("v1.33.5", virtual.AMD64)
	v.await("prod", "a", fleetv1.UpgradeFailed)
	v.env.Run(2 * time.Minute)
	isBad = false
	v.env.PublishSnap("v1.33.6", virtual.AMD64)

	var latestETA time.Time
	var correction *fleetv1.Rollout
	hasEnded := v.env.RunUntil(8*time.Hour, func() bool {
		correction = v.rolloutTo("v1.33.6")
		latestETA = policy.Later(latestETA, fleetv1.Instant(correction.Status.ETA))
		return correction.Status.EndedAt != nil
	})
	if !hasEnded || latestETA.Sub(correction.Status.EndedAt.Time).Abs() > 10*time.Minute {
		t.Errorf("it was expected to end at %s, and has ended at %v", latestETA, correction.Status.EndedAt)
	}
}

func TestAPlanThatFailsNamesTheOtherRefusals(t *testing.T) {
	f := inPlaceCase(findingCase{setup: func(f *findingsFleet) {
		f.env.Annotate(mgmt, "Machine", "eu-cp-1", map[string]string{capi.PausedAnnotation: "true"})
	}})
	f.target = "target: {follow: {catalog: k8s, minAge: 0s}, channel: '${minor}-classic/stable'}"
	f.setup = inOrder(f.setup, addCatalog("versions: [{version: v1.33.9}]"))
	f.cluster = nil
	f.upgrade = "singleControlPlane: Refuse"
	f.waves = "canaries: {names: [mgmt/shop/eu]}"
	f.start(t).says("plan prod", "cannot be planned", "machine eu-cp-1 of CK8sControlPlane/eu-cp is paused")
}

// rolloutTo returns the Rollout of a version, or an empty one.
func (v *views) rolloutTo(version string) *fleetv1.Rollout {
	isIt := func(ro *fleetv1.Rollout) bool { return ro.Spec.Target.Version == version && !ro.IsRollback() }
	return cmp.Or(policy.First(virtual.List[*fleetv1.Rollout](v.env), isIt), &fleetv1.Rollout{})
}

func TestTheRollbackOfAClusterClassCountsItsMachines(t *testing.T) {
	s, target := sessionForPatches(t, true, 1)
	s.env.AddImage(mgmt, "node-b", virtual.Image{NeverBoots: true})
	s.addPolicy("prod", target, canaryThenRest)
	s.env.Run(time.Hour)
	s.quietly("catalog add images v1.33.4 --value image=node-b")
	s.env.Run(2 * time.Hour)
	s.wantText(s.quietly("rollback eu-1 --reason=test --dry-run=server"), "up to 4 machines will be replaced, also healthy ones")
}

func TestExpediteNamesWhatStopsTheRollout(t *testing.T) {
	v := viewSituations["worker-not-ready"](t)
	v.says("expedite v1.33.5 --reason=fix --dry-run=server", "its rollout stops", "!has not started it yet")
}

func TestNoPolicyIsSaidToBeFirstOnceAnotherHasUpgradedTheCluster(t *testing.T) {
	v := newViews(t, "a", "b")
	v.addPolicy("prod", followsReleases, canaryAndRest, unattended)
	v.publish("v1.33.5")
	v.await("prod", "a", fleetv1.UpgradeSucceeded)
	v.addPolicy("urgent", followsReleases, "priority: 10, clusters: {names: [mgmt/shop/b]}, canaries: {names: [mgmt/shop/b]}", unattended)
	v.await("urgent", "b", fleetv1.UpgradeSucceeded)
	v.env.Run(time.Minute)
	v.says("explain b", "!upgrades it first")
}

func TestAClusterWaitsForItsPolicyToBeUnpaused(t *testing.T) {
	v := newViews(t, "a", "b")
	v.addPolicy("prod", followsReleases, canaryAndRest, unattended)
	v.publish("v1.33.5")
	v.await("prod", "a", fleetv1.UpgradeSucceeded)
	virtual.Edit(v.env, "prod", func(p *fleetv1.RolloutPolicy) { p.Spec.Paused = true })
	v.env.Run(time.Minute)
	v.says("explain b", "waits for policy prod to be unpaused")
}
