// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// A cluster passes a release only if it still runs it at the end of its soak and of its checks.

const slowJob, slowJobTimeout = 30 * time.Minute, 45 * time.Minute

// stagingKind is how the policy staging tests a release.
type stagingKind struct {
	route    route
	recovery fleetv1.Recovery
	canaries bool
}

// onStagingKinds runs a scenario with each of them. Staging has some clusters and no soak, and production has three clusters.
func onStagingKinds(t *testing.T, clusters int, matches func(stagingKind) bool, scenario func(*stagedFleet, stagingKind)) {
	t.Helper()
	all := []stagingKind{
		{inPlace, fleetv1.RecoveryManual, true},
		{withImages, fleetv1.RecoveryManual, false},
		{inPlace, fleetv1.RecoveryAutomatic, false},
		{withImages, fleetv1.RecoveryAutomatic, true},
		{withImages, fleetv1.RecoveryManual, true},
		{inPlace, fleetv1.RecoveryManual, false},
		{withImages, fleetv1.RecoveryAutomatic, false},
		{inPlace, fleetv1.RecoveryAutomatic, true},
	}
	for i, kind := range slices.DeleteFunc(all, func(kind stagingKind) bool { return !matches(kind) }) {
		if !sample.Runs(t, i < 2) {
			continue
		}
		t.Run(fmt.Sprintf("%s,%s,canaries=%t", kind.route, kind.recovery, kind.canaries), func(t *testing.T) {
			f := newStagedFleet(t, kind.route, clusters, 3)
			f.editBoth(leniently)
			f.offerMinor()
			f.edit("staging", func(s *fleetv1.RolloutPolicySpec) {
				s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindReport}
				s.Canaries.SoakDuration = &metav1.Duration{}
				if !kind.canaries {
					s.Canaries = fleetv1.Canaries{None: new(true)}
				}
				if kind.recovery == fleetv1.RecoveryManual {
					manually(s)
				}
			})
			scenario(f, kind)
		})
	}
}

func everyKind(stagingKind) bool { return true }

func replacesMachines(kind stagingKind) bool { return kind.route == withImages }

// soakWithSlowJob gives a policy a Soak check whose Job takes 30 minutes.
func (f *stagedFleet) soakWithSlowJob(policy string) {
	f.Create(&fleetv1.Check{Name: "smoke", Spec: fleetv1.CheckSpec{
		Job: &fleetv1.JobCheck{CronJob: virtual.CronJob}, Timeout: &metav1.Duration{Duration: slowJobTimeout},
	}})
	for _, name := range f.clusters {
		f.SetJobTime(mgmt, name, slowJob)
	}
	f.edit(policy, func(s *fleetv1.RolloutPolicySpec) {
		s.Checks = []fleetv1.PolicyCheck{{Name: "smoke", At: fleetv1.Soak}}
	})
}

// soakInStaging sets the soakDuration of the first wave.
func (f *stagedFleet) soakInStaging(kind stagingKind, length time.Duration) {
	f.edit("staging", func(s *fleetv1.RolloutPolicySpec) {
		if kind.canaries {
			s.Canaries.SoakDuration = &metav1.Duration{Duration: length}
		} else {
			s.Waves[0].SoakDuration = &metav1.Duration{Duration: length}
		}
	})
}

// patchFirstStagingCluster returns when s1 runs the patch.
func (f *stagedFleet) patchFirstStagingCluster() {
	f.publish(urgentPatch)
	f.await(2*time.Hour, urgentPatch, "s1")
}

// createMinorWithoutS2 creates a minor upgrade for a fleet with one staging cluster.
func (f *stagedFleet) createMinorWithoutS2() {
	f.createMinor("minor-1-34", linkedMinor)
	f.edit("minor-1-34", func(s *fleetv1.RolloutPolicySpec) {
		s.Waves = slices.DeleteFunc(s.Waves, func(w fleetv1.Wave) bool { return w.Name == "last" })
	})
}

func (f *stagedFleet) takeWithMinorUpgrade() {
	f.createMinorWithoutS2()
	f.want("upgrade-now minor-1-34 s1 --for=1h --reason=test --timeout=1ms")
}

// installByHand gives s1 a version without the hub.
func (f *stagedFleet) installByHand(v string) {
	if f.route != inPlace {
		f.require(f.Owner(mgmt, "s1").Upgrade(v) == nil, "Cluster API refuses "+v)
		return
	}
	for _, node := range f.Nodes() {
		if strings.HasPrefix(node, "s1-") {
			f.RefreshByHand(node, "revision="+f.NewestSnap(v).Revisions[virtual.AMD64])
		}
	}
}

// wantNoPass fails if staging has a result for the patch, or production has started it.
func (f *stagedFleet) wantNoPass() {
	f.t.Helper()
	f.wantUntouchedBy(urgentPatch, "p1", "p2", "p3")
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](f.Env) {
		listed := slices.ContainsFunc(slices.Concat(p.Status.Verified, p.Status.Unverified), func(v fleetv1.VerifiedVersion) bool { return v.Version == urgentPatch })
		f.require(!listed, "policy "+p.Name+" lists the patch as verified or unverified")
	}
}

func TestProductionGetsNoPatchWhoseSlowSoakJobFailsBeforeAMinorUpgrade(t *testing.T) {
	t.Parallel()
	onStagingKinds(t, 1, everyKind, func(f *stagedFleet, _ stagingKind) {
		f.soakWithSlowJob("staging")
		f.patchFirstStagingCluster()
		f.SetWorkloads(mgmt, "s1", virtual.WorkloadsBroken)
		f.createMinorWithoutS2()
		f.Run(slowJob - 5*time.Minute)
		f.wantUntouchedBy(nextMinor, "s1")
		f.want("status", "^No action required", "WaitingForSoak")
		f.Run(4 * time.Hour)
		f.wantNoPass()
		f.want("status", "SoakCheckFailed")
	})
}

func TestAMinorUpgradeWaitsForASlowSoakJobAndTheSoakAfterIt(t *testing.T) {
	t.Parallel()
	onStagingKinds(t, 1, everyKind, func(f *stagedFleet, kind stagingKind) {
		const soak = 10 * time.Minute
		f.soakWithSlowJob("staging")
		f.soakInStaging(kind, soak)
		f.patchFirstStagingCluster()
		f.createMinorWithoutS2()
		f.Run(slowJob + soak - time.Minute)
		f.wantUntouchedBy(nextMinor, "s1")
		f.await(20*time.Minute, nextMinor, "s1")
		f.await(time.Hour, urgentPatch, "p1", "p2", "p3")
	})
}

func TestAMinorUpgradeWaitsForASoakCheckNoLongerThanItsTimeout(t *testing.T) {
	t.Parallel()
	onStagingKinds(t, 1, everyKind, func(f *stagedFleet, _ stagingKind) {
		f.soakWithSlowJob("staging")
		f.SetJobTime(mgmt, "s1", 24*time.Hour)
		f.patchFirstStagingCluster()
		f.createMinorWithoutS2()
		f.Run(slowJobTimeout - time.Minute)
		f.wantUntouchedBy(nextMinor, "s1")
		f.await(20*time.Minute, nextMinor, "s1")
		f.Run(time.Hour)
		f.wantNoPass()
	})
}

func TestAStagingClusterThatLosesAPatchInItsSoakDoesNotPassIt(t *testing.T) {
	virtual.RaiseBudget(t, 15_000) // It has many short cases.
	t.Parallel()
	cases := map[string]struct {
		on func(stagingKind) bool
		// prepare runs before the patch, and returns the loss.
		prepare func(*stagedFleet) (lose func())
	}{
		"a minor upgrade takes it": {everyKind, func(f *stagedFleet) func() { return f.takeWithMinorUpgrade }},
		"it is deleted":            {everyKind, func(f *stagedFleet) func() { return func() { f.RemoveCluster(mgmt, "s1") } }},
		"its owner upgrades it":    {everyKind, func(f *stagedFleet) func() { return func() { f.installByHand(nextMinor) } }},
		"its owner reverts it": {everyKind, func(f *stagedFleet) func() {
			if f.route == inPlace {
				return func() { f.installByHand(virtual.InitialVersion) }
			}
			return func() { f.Owner(mgmt, "s1").SetVariable("", "amiID", virtual.InitialImage) }
		}},
		"its owner gives it another image": {replacesMachines, func(f *stagedFleet) func() {
			f.AddImage(mgmt, "special", virtual.Image{})
			return func() { f.Owner(mgmt, "s1").SetVariable("", "amiID", "special") }
		}},
	}
	for name, c := range cases {
		for _, soak := range []string{"soakDuration", "Job"} {
			t.Run(name+"/"+soak, func(t *testing.T) {
				onStagingKinds(t, 1, c.on, func(f *stagedFleet, kind stagingKind) {
					if soak == "Job" {
						f.soakWithSlowJob("staging")
					} else {
						f.soakInStaging(kind, time.Hour)
					}
					lose := c.prepare(f)
					f.patchFirstStagingCluster()
					f.Run(10 * time.Minute)
					lose()
					f.Run(150 * time.Minute)
					f.wantNoPass()
					f.want("status", "!No action required", "VersionNotVerified|SoakStopped|SoakWaitsForCheck|NoClusters")
				})
			})
		}
	}
}

func TestProductionContinuesWithoutAPassOnlyAsItsUserDecides(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for _, way := range []string{"afterTimeout", "accept-unverified"} {
		t.Run(way, func(t *testing.T) {
			onStagingKinds(t, 1, everyKind, func(f *stagedFleet, _ stagingKind) {
				f.soakWithSlowJob("staging")
				if way == "afterTimeout" {
					f.edit("production", func(s *fleetv1.RolloutPolicySpec) {
						s.Target.Follow.AfterTimeout = &metav1.Duration{Duration: 4 * time.Hour}
					})
				}
				f.patchFirstStagingCluster()
				f.Run(10 * time.Minute)
				f.takeWithMinorUpgrade()
				f.Run(2 * time.Hour)
				f.wantNoPass()
				if way == "afterTimeout" {
					f.want("status", "!VersionNotVerified:", "afterTimeout")
				} else {
					out := f.want("status", "no cluster of policy staging still ran it at the end of its soak")
					_, rest, _ := strings.Cut(strings.ReplaceAll(out, "\\\n", ""), fleetv1.AcceptUnverifiedAnnotation+"=")
					virtual.Edit(f.Env, "production", func(p *fleetv1.RolloutPolicy) {
						metav1.SetMetaDataAnnotation(&p.ObjectMeta, fleetv1.AcceptUnverifiedAnnotation, strings.Trim(strings.Fields(rest)[0], "'"))
					})
				}
				f.await(3*time.Hour, urgentPatch, "p1", "p2", "p3")
			})
		})
	}
}

func TestAnotherStagingClusterPassesAPatchInPlaceOfOneThatAMinorUpgradeHasTaken(t *testing.T) {
	t.Parallel()
	onStagingKinds(t, 2, everyKind, func(f *stagedFleet, _ stagingKind) {
		f.soakWithSlowJob("staging")
		f.patchFirstStagingCluster()
		f.Run(10 * time.Minute)
		f.createMinor("minor-1-34", linkedMinor)
		f.want("upgrade-now minor-1-34 s1 --for=1h --reason=test --timeout=1ms")
		f.Run(15 * time.Minute)
		f.wantNoPass()
		f.await(2*time.Hour, urgentPatch, "s2", "p1", "p2", "p3")
	})
}

func TestAClusterSoaksInCatchUpIfItsArtifactHasNotPassed(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, state := range map[string]virtual.Workloads{"passes": virtual.WorkloadsAvailable, "fails": virtual.WorkloadsBroken} {
		t.Run(name, func(t *testing.T) {
			onStagingKinds(t, 2, func(kind stagingKind) bool { return !kind.canaries }, func(f *stagedFleet, _ stagingKind) {
				f.soakWithSlowJob("staging")
				f.Owner(mgmt, "s2").SetPaused(true)
				f.patchFirstStagingCluster()
				f.Run(10 * time.Minute)
				f.installByHand(nextMinor)
				f.Run(time.Hour)
				f.Owner(mgmt, "s2").SetPaused(false)
				f.await(time.Hour, urgentPatch, "s2")
				f.SetWorkloads(mgmt, "s2", state)
				f.Run(slowJob - time.Minute)
				f.wantNoPass()
				if state == virtual.WorkloadsAvailable {
					f.await(time.Hour, urgentPatch, "p1", "p2", "p3")
					return
				}
				f.Run(4 * time.Hour)
				f.wantNoPass()
				f.want("status", "SoakCheckFailed")
			})
		})
	}
}

func TestAMinorUpgradeOfTheSamePolicyWaitsForTheSoakChecksOfAPatch(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[:2], func(f *stagedFleet) {
		f.editBoth(manually)
		f.soakWithSlowJob("production")
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration.Duration = 2 * time.Hour })
		f.startMinorInOnePolicy()
		f.Run(2*time.Hour + 10*time.Minute) // The soak of the minor upgrade ends in the Job of the patch.
		f.publish(urgentPatch)
		f.await(time.Hour, urgentPatch, "p2")
		f.Run(slowJob - time.Minute)
		f.wantUntouchedBy(nextMinor, "p2")
		f.await(2*time.Hour, nextMinor, "p2", "p3")
	})
}

func TestAMinorUpgradeWaitsUntilTheRetryOfAFailedPatchHasSoaked(t *testing.T) {
	t.Parallel()
	for _, recovery := range []fleetv1.Recovery{fleetv1.RecoveryManual, fleetv1.RecoveryAutomatic} {
		t.Run(string(recovery), func(t *testing.T) {
			onRoutes(t, []route{inPlace}, func(f *stagedFleet) {
				f.startMinor(linkedMinor)
				f.edit("staging", func(s *fleetv1.RolloutPolicySpec) {
					s.Recovery = recovery
					s.Canaries.SoakDuration.Duration = time.Hour
				})
				f.failMinorReleaseAsPatch()
				f.EditNode("s3-cp-1", func(n *virtual.Node) { n.Outcomes = nil })
				f.want("retry staging s3 --reason=repaired --timeout=1ms")
				f.await(time.Hour, nextMinor, "s3")
				f.Run(55 * time.Minute)
				f.wantUntouchedBy(nextMinor, "p1")
				f.want("status", "^No action required")
				f.await(90*time.Minute, nextMinor, "p1")
			})
		})
	}
}

func TestAStagingClusterSoaksAloneIfProductionSharesItsWave(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.offerMinor()
		f.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: minor-1-34}, spec: {
  patchedBy: [staging, production], canaries: {none: true}, waves: [{name: rest, rest: true, soakDuration: 1h}],
  target: {minorUpgrade: Allow, clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}, follow: {catalog: upstream, upTo: v1.34}}}}`)
		f.wantOnly(time.Hour, nextMinor, "s1", "s2")
		f.wantUntouchedBy(nextMinor, "p1", "p2", "p3")
		f.await(time.Hour, nextMinor, "p1", "p2", "p3")
	})
}
