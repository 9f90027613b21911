// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// These scenarios have policies that write none of announce, deferral, upgrade.drain and follow.revisions.

// applyShort creates a policy for all clusters, with a soak that takes no time.
func (f *fixture) applyShort(name string, target fleetv1.Target, edits ...func(*fleetv1.RolloutPolicySpec)) {
	p := &fleetv1.RolloutPolicy{Name: name, Spec: fleetv1.RolloutPolicySpec{
		Target: target, Clusters: fleetv1.ClusterSelection{All: new(true)}, AnyTime: new(true),
		Canaries: fleetv1.Canaries{Names: []string{path(f.canary)}, SoakDuration: minutes(0)}, CheckWorkloads: new(false),
	}}
	if target.Channel != nil {
		p.Spec.Upgrade = &fleetv1.PolicyUpgrade{SingleControlPlane: fleetv1.SingleControlPlaneAllow}
	}
	for _, edit := range edits {
		edit(&p.Spec)
	}
	f.Create(p)
}

func inRegionalCalendars(s *fleetv1.RolloutPolicySpec) {
	s.AnyTime = nil
	s.Calendars = []string{"eu", "us"}
}

func TestEachOfSeveralCalendarsAppliesToTheClustersThatItSelects(t *testing.T) {
	t.Parallel()
	f := newRegionalFleet(t, "eu1", "us1", "usa1")
	f.applyShort(policyName, replaceWith("good"), inRegionalCalendars)
	f.passUntil(september(3, 13))
	f.wantStartIn("eu1", september(3, 2))
	f.wantStartIn("us1", september(3, 8))
	f.wantAdvice("^NoCalendar; .*none of calendars selects it: eu selects region=eu, us selects region=us")
	f.Owner(mgmt, "usa1").SetLabel("region", "us")
	f.passUntil(september(10, 13))
	f.wantStartIn("usa1", september(10, 8))
	f.wantAdvice("^$")
}

func snapFollowing(after string) fleetv1.Target {
	return fleetv1.Target{Channel: new("${minor}-classic/stable"), Follow: &fleetv1.Follow{Catalog: "snap", After: after, MinAge: minutes(0)}}
}

func TestARevisionIsAReleaseByDefault(t *testing.T) {
	t.Parallel()
	f := newRevisionFleet(t, "seen")
	f.applyShort(policyName, snapFollowing(""))
	f.wantRevisions(time.Hour, 1, "4002 4002")
	f.PublishSnap(oldRelease)
	f.wantRevisions(3*time.Hour, 2, "4004 4004")
}

func TestAnUnknownRevisionStartsNoRolloutByDefault(t *testing.T) {
	t.Parallel()
	f := newRevisionFleet(t, "a")
	f.applyShort(policyName, snapFollowing(""))
	f.wantRevisions(3*time.Hour, 0, "4000 4000")
	if lag := f.policy(policyName).Status.Lag; lag != nil && len(lag.Groups) > 0 {
		t.Errorf("the lag is %+v, want none", lag)
	}
	f.PublishSnap(newRelease)
	f.wantRevisions(3*time.Hour, 1, "4004 4004")
	f.PublishSnap(newRelease) // The hub knows the revision that it has installed.
	f.wantRevisions(3*time.Hour, 2, "4006 4006")
}

func TestTheDefaultOfRevisionsRestartsNoCancelledRelease(t *testing.T) {
	t.Parallel()
	f := newRevisionFleet(t, "seen")
	f.PublishSnap(newRelease)
	f.Run(2 * time.Hour)
	freeze, target := f.freeze(), snapFollowing("")
	target.Follow.Revisions = new(false)
	f.applyShort(policyName, target)
	f.Run(time.Minute)
	f.request("stop", fleetv1.VerbCancel)
	f.Run(time.Minute)
	f.Delete(freeze)
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.Revisions = nil })
	f.wantRevisions(3*time.Hour, 1, "4000 4000")
	f.request("again", fleetv1.VerbRestart)
	f.wantRevisions(time.Hour, 2, "4004 4004")
}

func TestTheRestartOfADeletedRolloutKeepsItsRevisions(t *testing.T) {
	t.Parallel()
	f := newRevisionFleet(t, "seen1", "seen2")
	only := func(cluster string) func(*fleetv1.RolloutPolicySpec) {
		return func(s *fleetv1.RolloutPolicySpec) {
			s.Clusters = fleetv1.ClusterSelection{Names: []string{path(cluster)}}
			s.Canaries.Names = s.Clusters.Names
		}
	}
	freeze := &fleetv1.Freeze{
		Name: "stop", Spec: fleetv1.FreezeSpec{Scope: fleetv1.FreezeScope{Policies: []string{policyName}}, By: f.User, Reason: "test"},
	}
	f.Create(freeze)
	f.applyShort("staging", snapFollowing(""), only("seen1"))
	f.applyShort(policyName, snapFollowing("staging"), only("seen2")) // It follows revisions only because staging does.
	f.wantRevisions(3*time.Hour, 2, "4002 4002 4000 4000")

	deleted := &fleetv1.Rollout{Namespace: virtual.Namespace, Name: f.policy(policyName).Status.Steps[0].Rollout}
	f.Delete(deleted)
	f.Run(time.Minute)
	f.Delete(freeze)
	f.Create(&fleetv1.RolloutAction{
		Name: "again", Spec: fleetv1.RolloutActionSpec{Rollout: deleted.Name, Verb: fleetv1.VerbRestart, By: f.User, Reason: "test"},
	})
	f.Run(time.Minute)
	if got := f.action("again").Status; got.Result != fleetv1.ActionDone {
		t.Fatalf("the restart is %s: %s", got.Result, got.Message)
	}
	f.wantRevisions(3*time.Hour, 2, "4002 4002 4002 4002")
}

func TestWhichClustersGetAnAnnotation(t *testing.T) {
	t.Parallel()
	const (
		labels      = `{definitions: [{jsonPatches: [{op: add, valueFrom: {variable: builtin.cluster.metadata.labels}}]}]}`
		annotations = `{definitions: [{jsonPatches: [{op: add, valueFrom: {template: "{{ toYaml .builtin.cluster.metadata.annotations }}"}}]}]}`
		external    = `{external: {generatePatchesExtension: generate}}`
	)
	type announcement struct{ Annotation, Notice bool }
	for name, tc := range map[string]struct {
		patch    string
		announce *bool
		readOnly bool
		want     announcement
	}{
		"no ClusterClass":                        {want: announcement{true, true}},
		"announce: false":                        {announce: new(false)},
		"a read-only registration":               {readOnly: true},
		"a class that reads labels":              {patch: labels, want: announcement{true, true}},
		"a class that reads annotations":         {patch: annotations, want: announcement{false, true}},
		"a class that reads them, with announce": {patch: annotations, announce: new(true), want: announcement{false, true}},
		"a class with an external patch":         {patch: external, want: announcement{false, true}},
		"an external patch, with announce":       {patch: external, announce: new(true), want: announcement{true, true}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, Class: tc.patch != ""})
			f.SkipIdlePolls = true
			if tc.patch != "" {
				f.SetClassPatch(mgmt, virtual.InitialImage, tc.patch)
			}
			if tc.readOnly {
				f.Register(mgmt, func(s *fleetv1.ManagementClusterSpec) { s.Access = fleetv1.AccessReadOnly })
			}
			f.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: night}, spec: {windows: [{schedule: "0 2 * * 4", duration: 4h}]}}`)
			f.StartHub()
			f.applyShort(policyName, replaceWith("good"), func(s *fleetv1.RolloutPolicySpec) {
				s.AnyTime = nil
				s.Calendars = []string{"night"}
				s.Announce = tc.announce
			})
			f.passUntil(september(2, 9))
			got := announcement{virtual.NextUpgradeOf(f.Object(mgmt, "Cluster", "eu")) != "", strings.Contains(fmt.Sprint(f.Events[policyName]), "UpgradeAnnounced")}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAnOwnerIsNotOverruledAndRequiresActionAfterTwoWeeks(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	requests := map[string]map[string]string{
		"a hold": {fleetv1.HoldAnnotation: "database migration"},
		"a date": {fleetv1.DeferUntilAnnotation: "2026-12-24; database migration"},
	}
	targets := map[string]fleetv1.Target{
		"one version": {Version: newVersion, ClusterAPI: &fleetv1.ClusterAPITarget{}},
		"follow":      {Follow: &fleetv1.Follow{Catalog: "upstream"}, ClusterAPI: &fleetv1.ClusterAPITarget{}},
	}
	for request, annotations := range requests {
		for name, target := range targets {
			t.Run(request+" with "+name, func(t *testing.T) {
				t.Parallel()
				f := newRegionalFleet(t, "test1", "held1")
				f.Annotate(mgmt, "Cluster", "held1", annotations)
				f.publish(newVersion)
				f.applyShort(policyName, target)
				f.passDays(13)
				f.wantAdvice("^$")
				f.passDays(2)
				f.wantAdvice("^DeferredByOwner; .*database migration; this has lasted for more than 14d.* upgrade-now .*held1 --bypass=deferral")
				f.await(0, "held1", "^Deferred")
				f.CreateFromYAML(&fleetv1.RolloutAction{}, fmt.Sprintf(`{metadata: {name: now}, spec: {verb: UpgradeNow, reason: agreed, rollout: %s, by: %s,
					clusters: [%s], bypass: [Deferral], until: "%s"}}`, f.rollout().Name, f.User, path("held1"), f.Clock.Now().Add(8*time.Hour).Format(time.RFC3339)))
				f.await(2*time.Hour, "held1", "^Succeeded")
				f.Run(time.Hour)
				f.wantAdvice("^$")
			})
		}
	}
}

func TestANewReleaseDoesNotHideAHold(t *testing.T) {
	t.Parallel()
	f := newRegionalFleet(t, "test1", "held1")
	f.Annotate(mgmt, "Cluster", "held1", map[string]string{fleetv1.HoldAnnotation: "database migration"})
	f.publish("v1.33.8")
	f.applyShort(policyName, fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream"}, ClusterAPI: &fleetv1.ClusterAPITarget{}})
	f.passDays(9)
	f.publish("v1.33.9")
	f.passDays(4)
	f.wantAdvice("^$")
	f.passDays(2)
	f.wantAdvice("^DeferredByOwner; .*database migration")
}

// passDays lets each day start with the time for a few upgrades.
func (f *fixture) passDays(days int) {
	for range days {
		end := f.Clock.Now().Add(day)
		f.Run(2 * time.Hour)
		f.Jump(end)
	}
	f.Run(15 * time.Minute)
}

const nextMinorChannel = "1.34-classic/stable"

func toNextMinor() fleetv1.Target {
	return fleetv1.Target{Channel: new(nextMinorChannel), Version: "v1.34.2", MinorUpgrade: fleetv1.MinorUpgradeAllow}
}

func TestOnlyTheUpgradeThatMayNotDrainWaits(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{DeniesDrains: true},
		virtual.Cluster{Name: "edge", ControlPlane: 1}, virtual.Cluster{Name: "eu", ControlPlane: 1, Pools: []int{1}}, virtual.Cluster{Name: "shop", ControlPlane: 1})
	f.Releases["channel="+nextMinorChannel] = "v1.34.2"
	f.applyShort(policyName, toNextMinor())
	f.Run(2 * time.Hour)
	f.await(0, "shop", "^Succeeded")
	f.wantAdvice("^DrainNotPermitted; .*windlass register mgmt .*--drain")
	f.wantRefreshes("eu", 0, 0)
	f.AllowDrains(mgmt)
	f.await(2*time.Hour, "eu", "^Succeeded")
}

func TestWhichUpgradesDrain(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		target  fleetv1.Target
		pools   []int
		noDrain bool
		want    bool
	}{
		"a minor upgrade":              {target: toNextMinor(), pools: []int{1}, want: true},
		"a minor upgrade of one node":  {target: toNextMinor()},
		"a minor upgrade with noDrain": {target: toNextMinor(), pools: []int{1}, noDrain: true},
		"a patch":                      {target: inPlace(), pools: []int{1}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t, virtual.ManagementCluster{DeniesDrains: true}, virtual.Cluster{Name: "eu", ControlPlane: 1, Pools: tc.pools})
			f.Releases["channel="+nextMinorChannel] = "v1.34.2"
			f.applyShort(policyName, tc.target, func(s *fleetv1.RolloutPolicySpec) { s.Upgrade.NoDrain = tc.noDrain })
			if tc.want {
				f.Run(time.Hour)
				f.await(0, "eu", "DrainNotPermitted")
				f.wantAdvice("its nodes must be drained.*windlass register mgmt .*--drain")
				f.wantRefreshes("eu", 0, 0)
				f.AllowDrains(mgmt)
			}
			isCordoned := false
			f.OnChange = func(_, after client.Object) {
				isCordoned = isCordoned || after != nil && after.GetAnnotations()[protocol.DrainKey] != ""
			}
			f.Run(time.Minute)
			f.await(2*time.Hour, "eu", "^Succeeded")
			if isCordoned != tc.want {
				t.Errorf("a node was drained: %t, want %t", isCordoned, tc.want)
			}
		})
	}
}
