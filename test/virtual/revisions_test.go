// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// revisionFleet has clusters of one control plane machine and one worker at revision 4000, and a catalog of the snap store. Only the
// Nodes of those whose name starts with "seen" report their revisions, and without any the hub has no workload access. The worker of
// one that ends in "arm" has revision 4001.
type revisionFleet struct{ *fixture }

func newRevisionFleet(t *testing.T, names ...string) revisionFleet {
	t.Helper()
	seen := func(name string) bool { return strings.HasPrefix(name, "seen") }
	var clusters []virtual.Cluster
	for _, name := range names {
		snap := &virtual.Snap{Held: true, HidesRevisions: !seen(name)}
		if strings.HasSuffix(name, "arm") {
			snap.Architectures = map[string]string{"md": virtual.ARM64}
		}
		clusters = append(clusters, virtual.Cluster{Name: name, Version: oldRelease, Kind: virtual.Canonical, ControlPlane: 1, Pools: []int{1}, Snap: snap})
	}
	f := revisionFleet{newFixture(t, virtual.ManagementCluster{CompleteK8sdUpgrades: true}, clusters...)}
	for _, name := range names {
		if slices.ContainsFunc(names, seen) {
			f.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
		}
	}
	f.PublishSnap(oldRelease) // 4002 and 4003
	f.Create(&fleetv1.VersionCatalog{
		Name: "snap", Spec: fleetv1.VersionCatalogSpec{Source: fleetv1.SourceSnap, URL: f.ServeSnapStore(t)},
	})
	f.Run(time.Minute)
	return f
}

func (f revisionFleet) followSnap(name string, follow fleetv1.Follow, clusters ...string) {
	follow.Catalog = "snap"
	follow.Revisions = new(ptr.Deref(follow.Revisions, false))
	f.follow(name, follow, func(s *fleetv1.RolloutPolicySpec) {
		s.Target = fleetv1.Target{Follow: &follow, Channel: new("${minor}-classic/stable"), SnapsHeld: *follow.Revisions}
		s.Upgrade = &fleetv1.PolicyUpgrade{SingleControlPlane: fleetv1.SingleControlPlaneAllow}
		s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade}
		if *follow.Revisions {
			s.Recovery = fleetv1.RecoveryAutomatic
		}
	}, clusters...)
}

// wantRevisions compares the number of Rollouts, and the revisions of all nodes in the order of their names.
func (f revisionFleet) wantRevisions(after time.Duration, rollouts int, want string) {
	f.t.Helper()
	f.Run(after)
	var got []string
	for _, name := range slices.Sorted(slices.Values(f.Nodes())) {
		got = append(got, f.NodeState(name).Revision)
	}
	if diff, n := cmp.Diff(want, strings.Join(got, " ")), len(virtual.List[*fleetv1.Rollout](f.Env)); diff != "" || n != rollouts {
		for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
			f.t.Log(cu.Name, cu.Spec.Artifact, cu.Spec.Intent, cu.Status.Phase, cu.Status.Reason, cu.Status.Message)
		}
		f.t.Fatalf("%d rollouts, want %d; revisions (-want +got):\n%s\n%+v\n%+v", n, rollouts, diff, f.policy(policyName).Status.Steps, f.rollout().Status.Waiting)
	}
}

func (f revisionFleet) wantWait(reason string) {
	f.t.Helper()
	if w := f.rollout().Status.Waiting; w == nil || w.Reason != reason {
		f.t.Fatalf("the rollout waits with %+v, want %s", w, reason)
	}
}

func TestARevisionIsAReleaseOnlyForPoliciesThatAskForIt(t *testing.T) {
	t.Parallel()
	f := newRevisionFleet(t, "a", "seen-arm")
	f.followSnap(policyName, fleetv1.Follow{MinAge: minutes(120)}, "a", "seen-arm")
	f.wantRevisions(3*time.Hour, 0, "4000 4000 4000 4001")
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.Revisions = new(true) })
	f.wantRevisions(time.Hour, 1, "4002 4002 4002 4003")
	if cu := f.upgrade("seen-arm"); !cu.Spec.Trial || cu.Spec.Artifact != "v1.33.4 with revisionAmd64=4002, revisionArm64=4003" {
		t.Errorf("the first cluster with arm64 has %+v", cu.Spec)
	}
	f.PublishSnap(oldRelease, virtual.AMD64)
	f.Run(time.Hour)
	f.PublishSnap(oldRelease, virtual.ARM64)
	f.wantRevisions(110*time.Minute, 1, "4002 4002 4002 4003")
	if lag := f.policy(policyName).Status.Lag; len(lag.Groups) != 2 {
		t.Errorf("the lag is %+v, want both clusters", lag)
	}
	f.wantRevisions(4*time.Hour, 2, "4004 4004 4004 4005")
	if lag := f.policy(policyName).Status.Lag; len(lag.Groups) != 0 {
		t.Errorf("the lag is %+v, want none", lag)
	}
}

func TestProductionDoesNotInstallWhatTheChannelGotWhileItWaited(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		production, bad, corrected string
		revisions                  bool
		want                       string
	}{
		"a patch":                 {"p", "v1.33.6", "v1.33.7", false, "4000 4000"},
		"a revision":              {"p", newRelease, newRelease, true, "4000 4000"},
		"a patch, by revision":    {"seen", "v1.33.6", "v1.33.6", true, "4004 4004"},
		"a revision, by revision": {"seen", newRelease, newRelease, true, "4004 4004"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newRevisionFleet(t, "a", tc.production)
			f.PublishSnap(newRelease)
			f.Run(time.Hour)
			freeze := &fleetv1.Freeze{Name: "stop", Spec: fleetv1.FreezeSpec{
				Scope: fleetv1.FreezeScope{Policies: []string{policyName}}, By: f.User, Reason: "test",
			}}
			f.Create(freeze)
			f.followSnap("staging", fleetv1.Follow{Revisions: new(true)}, "a")
			f.followSnap(policyName, fleetv1.Follow{After: "staging", Revisions: new(tc.revisions)}, tc.production)
			f.wantRevisions(30*time.Minute, 2, "4004 4004 4000 4000")
			f.BreakSnap(f.PublishSnap(tc.bad), virtual.RefreshFails)
			f.Run(2 * time.Hour)
			f.Delete(freeze)
			f.wantRevisions(time.Hour, 3, "4004 4004 "+tc.want)
			if tc.production == "p" {
				f.wantRefreshes("p", 0, 0)
			}
			f.PublishSnap(tc.corrected)
			f.wantRevisions(2*time.Hour, 5, "4008 4008 4008 4008")
			f.wantAdvice("^$")
		})
	}
}

func TestAClusterDoesNotContinueAfterItsChannelHasMoved(t *testing.T) {
	t.Parallel()
	f := newRevisionFleet(t, "seen")
	f.followSnap(policyName, fleetv1.Follow{Revisions: new(true), MinAge: minutes(180)}, "seen")
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.SnapsHeld = false })
	f.await(4*time.Hour, "seen", "Progressing")
	f.Run(10 * time.Second)
	freeze := f.freeze()
	f.wantRevisions(20*time.Minute, 1, "4002 4000")
	f.SetSnapStoreDown(true)
	f.PublishSnap(oldRelease)
	f.Run(20 * time.Minute)
	f.Delete(freeze)
	f.Run(10 * time.Minute)
	f.wantWait(policy.ReasonVersionNotConfirmed)
	f.SetSnapStoreDown(false)
	f.runUnattended(170 * time.Minute)
	f.wantWait(policy.ReasonChannelMoved)
	f.wantRefreshes("seen", 1, 0)
	if message := f.rollout().Status.Waiting.Message; !strings.Contains(message, "seen is partially upgraded") || f.OpenK8sdUpgrade(mgmt, "seen") == nil {
		t.Errorf("the message is %q, and k8sd has %+v", message, f.K8sdUpgrades(mgmt, "seen"))
	}
	f.wantRevisions(2*time.Hour, 2, "4004 4004")
	f.wantSteps(policyName, "v1.33.4 Succeeded > NoNewerVersion")
	if open := f.OpenK8sdUpgrade(mgmt, "seen"); open != nil {
		t.Errorf("%+v is still open", open)
	}
}

func TestOnMovedContinueFollowsTheChannelUnlessItsReleaseIsBlocked(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		revisions, storeDown bool
		blocks               []fleetv1.ListedVersion
		want                 string
		phase                fleetv1.RolloutPhase
	}{
		"a patch":           {want: "4006 4004", phase: fleetv1.RolloutSucceeded},
		"with revisions":    {revisions: true, want: "4006 4004", phase: fleetv1.RolloutSucceeded},
		"an unread store":   {storeDown: true, want: "4006 4004", phase: fleetv1.RolloutSucceeded},
		"a blocked version": {blocks: []fleetv1.ListedVersion{{Version: "v1.33.6", Blocked: true}}, want: "4000 4004", phase: fleetv1.RolloutPaused},
		"blocked, with revisions": {
			revisions: true, blocks: []fleetv1.ListedVersion{{Version: "v1.33.6", Blocked: true}}, want: "4000 4004", phase: fleetv1.RolloutPaused,
		},
		"a blocked revision": {
			revisions: true, blocks: []fleetv1.ListedVersion{{Version: "v1.33.6", BlockedValues: []string{"revisionAmd64=4006"}}},
			want: "4000 4004", phase: fleetv1.RolloutPaused,
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newRevisionFleet(t, "z", "a")
			f.PublishSnap(newRelease)
			f.Run(3 * time.Hour)
			f.followSnap(policyName, fleetv1.Follow{Revisions: new(tc.revisions), MinAge: minutes(120)}, "z", "a")
			f.edit(func(s *fleetv1.RolloutPolicySpec) {
				s.Target.OnMoved = fleetv1.OnMovedContinue
				s.Canaries = fleetv1.Canaries{Names: []string{path("z")}, SoakDuration: minutes(60)}
			})
			f.await(2*time.Hour, "z", "^Succeeded")
			f.PublishSnap("v1.33.6")
			virtual.Edit(f.Env, "snap", func(c *fleetv1.VersionCatalog) {
				c.Spec.Versions = tc.blocks
				if tc.storeDown {
					c.Spec.URL += "/missing"
				}
			})
			a, z, _ := strings.Cut(tc.want, " ")
			f.wantRevisions(90*time.Minute, 1, strings.Join([]string{a, a, z, z}, " "))
			if diff := cmp.Diff(tc.phase, f.rollout().Status.Phase); diff != "" {
				t.Errorf("phase (-want +got):\n%s", diff)
			}
		})
	}
}

func TestAMovedChannelDoesNotDelayTheClustersThatGoByRevision(t *testing.T) {
	t.Parallel()
	f := newRevisionFleet(t, "seen1", "a", "seen2")
	freeze := f.freeze()
	f.followSnap(policyName, fleetv1.Follow{Revisions: new(true), MinAge: minutes(120)}, "seen1", "a", "seen2")
	f.Run(130 * time.Minute)
	f.PublishSnap(oldRelease)
	f.Run(10 * time.Minute)
	f.Delete(freeze)
	f.wantRevisions(time.Hour, 1, "4000 4000 4002 4002 4002 4002")
	f.wantWait(policy.ReasonChannelMoved)
	f.PublishSnap(oldRelease)
	f.wantRevisions(100*time.Minute, 1, "4000 4000 4002 4002 4002 4002") // 4004 was replaced before it qualified.
	f.wantSteps(policyName, "v1.33.4 Paused > v1.33.4 VersionTooNew")
	f.wantAdvice("^$")
	f.wantRevisions(2*time.Hour, 2, "4006 4006 4006 4006 4006 4006")
}

func TestARequestNamesTheTargetOfItsMachines(t *testing.T) {
	t.Parallel()
	for cluster, want := range map[string]string{
		"seen": "CK8sControlPlane/seen-cp to revision=4002",
		"a":    "CK8sControlPlane/a-cp to channel=" + channel,
	} {
		f := newRevisionFleet(t, cluster)
		f.followSnap(policyName, fleetv1.Follow{Revisions: new(true)}, cluster)
		var got string
		f.RunUntil(time.Hour, func() bool {
			for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
				_, got, _ = strings.Cut(cu.Status.Message, "requesting the upgrade of ")
			}
			return got != ""
		})
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("request in %s (-want +got):\n%s", cluster, diff)
		}
	}
}

func TestARecalledRevisionIsNotInstalled(t *testing.T) {
	t.Parallel()
	for reason, recall := range map[string]func(revisionFleet, virtual.SnapRelease){
		policy.ReasonVersionWithdrawn: func(f revisionFleet, previous virtual.SnapRelease) { f.OfferSnap(channel, previous) },
		policy.ReasonVersionBlocked: func(f revisionFleet, _ virtual.SnapRelease) {
			virtual.Edit(f.Env, "snap", func(c *fleetv1.VersionCatalog) {
				c.Spec.Versions = []fleetv1.ListedVersion{{Version: oldRelease, BlockedValues: []string{"revisionAmd64=4004"}}}
			})
		},
	} {
		t.Run(reason, func(t *testing.T) {
			f := newRevisionFleet(t, "seen")
			previous := f.NewestSnap(oldRelease)
			f.PublishSnap(oldRelease)
			f.Run(3 * time.Hour)
			freeze := f.freeze()
			f.followSnap(policyName, fleetv1.Follow{Revisions: new(true), MinAge: minutes(60)}, "seen")
			f.Run(time.Minute)
			recall(f, previous)
			f.Run(10 * time.Minute)
			f.Delete(freeze)
			f.wantRevisions(10*time.Minute, 1, "4000 4000")
			f.wantWait(reason)
			f.PublishSnap(oldRelease)
			f.Run(10 * time.Minute)
			f.wantWait(reason)
			f.Run(2 * time.Hour)
			f.wantSteps(policyName, "v1.33.4 Succeeded > NoNewerVersion")
		})
	}
}

func TestAChannelThatOutpacesMinAgeRequiresAction(t *testing.T) {
	t.Parallel()
	f := newRevisionFleet(t, "a")
	f.followSnap(policyName, fleetv1.Follow{Revisions: new(true), MinAge: minutes(8 * 24 * 60)}, "a")
	for range 4 {
		f.wantAdvice("^$")
		f.PublishSnap(oldRelease)
		f.skipTo(f.Clock.Now().AddDate(0, 0, 7))
	}
	f.Run(time.Minute)
	f.wantAdvice("^PatchOverdue.*the channel keeps moving first.*workload access")
}
