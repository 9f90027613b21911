// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// eu has three control plane machines and three workers.
func eu(class bool) virtual.Cluster {
	return virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{3}, Class: class}
}

func withAndWithoutClass(t *testing.T, mc virtual.ManagementCluster, run func(*fixture)) {
	t.Helper()
	for _, class := range []bool{false, true} {
		t.Run(fmt.Sprint("class=", class), func(t *testing.T) { run(newFixture(t, mc, eu(class))) })
	}
}

// state is "<phase> <reason> [<current machine>]: <message>" of a cluster in the newest rollout.
func (f *fixture) state(cluster string) string {
	s := f.upgrade(cluster).Status
	return fmt.Sprintf("%s %s [%s]: %s", s.Phase, s.Reason, s.CurrentMachine, s.Message)
}

// await runs until the state of a cluster matches a regular expression.
func (f *fixture) await(limit time.Duration, cluster, pattern string) {
	f.t.Helper()
	want := regexp.MustCompile(pattern)
	if !f.RunUntil(limit, func() bool { return want.MatchString(f.state(cluster)) }) {
		f.t.Fatalf("after %s, %s is\n%s\nwant\n%s", limit, cluster, f.state(cluster), pattern)
	}
}

// awaitDrain runs until a machine is being deleted.
func (f *fixture) awaitDrain(machine string) {
	f.t.Helper()
	if !f.RunUntil(time.Hour, func() bool { return f.Object(mgmt, "Machine", machine).GetDeletionTimestamp() != nil }) {
		f.t.Fatalf("%s is not drained: %s", machine, f.state(f.canary))
	}
}

func (f *fixture) retarget(target fleetv1.Target) {
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target = target })
}

func noCanaries(s *fleetv1.RolloutPolicySpec) { s.Canaries = fleetv1.Canaries{None: new(true)} }

func TestAStallNamesItsCauseAndItsMachine(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		image string
		fault func(*fixture)
		// early is shown within 20 minutes, and failed after machine.timeout.
		early, failed string
	}{
		"a hook": {
			"good", func(f *fixture) { f.Annotate(mgmt, "Cluster", "eu", map[string]string{virtual.HookAnnotation: ""}) },
			`^Progressing ReplacementBlocked \[\w+/eu-cp\]: a lifecycle hook blocks the upgrade: .*` + virtual.HookAnnotation,
			`\[\w+/eu-cp\]: a lifecycle hook.*no progress for .*Complete or remove that hook`,
		},
		"a PodDisruptionBudget": {
			"good", func(f *fixture) { f.EditNode("eu-md-2", func(n *virtual.Node) { n.DisruptionBudget = "web" }) },
			`^Progressing ReplacementBlocked \[eu-md-2\]: the drain of machine eu-md-2 .*disruption budget web`,
			`\[eu-md-2\]: .*disruption budget web.*no progress for .*relax the budget`,
		},
		"a machine without a Node": {
			"bad", func(*fixture) {}, `^Progressing Upgrading \[eu-cp-4\]`, `\[eu-cp-4\]: machine eu-cp-4 has no Node. There was no progress for `,
		},
		"the wrong kubelet": {
			"old", func(f *fixture) { f.AddImage(mgmt, "old", virtual.Image{Kubelet: virtual.InitialVersion}) },
			`^Progressing ReplacementBlocked \[eu-cp-4\]: machine eu-cp-4 was created for v1.33.9 but runs kubelet v1.33.4`,
			`\[eu-cp-4\]: .*runs kubelet v1.33.4. There was no progress for .* Its node image has the wrong version`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, eu(true))
			c.fault(f)
			f.apply(replaceWith(c.image))
			f.await(20*time.Minute, "eu", c.early)
			f.await(2*time.Hour, "eu", "^Failed ProgressDeadlineExceeded "+c.failed)
		})
	}
}

func TestANormalReplacementIsNeverReportedAsBlocked(t *testing.T) {
	t.Parallel()
	normal := regexp.MustCompile(`^( |Pending|Progressing (Upgrading|Starting)|Verifying|Succeeded)`)
	withAndWithoutClass(t, virtual.ManagementCluster{}, func(f *fixture) {
		f.apply(replaceWith("good"))
		f.RunUntil(time.Hour, func() bool {
			if !normal.MatchString(f.state("eu")) {
				f.t.Fatal(f.state("eu"))
			}
			return false
		})
		f.wantUpgradedOnce()
	})
}

func TestAClusterThatFailsInItsControlPlaneReleasesItsSlot(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, eu(true), virtual.Cluster{Name: "us", Kind: virtual.Kubeadm, ControlPlane: 1, Class: true})
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{virtual.HookAnnotation: ""})
	f.apply(replaceWith("good"), noCanaries)
	f.await(2*time.Hour, "eu", "^Failed")
	f.Run(time.Minute)

	retried := crashPoint{state: *f}.fork(t)
	retried.StartHub()
	retried.request("again", fleetv1.VerbRetry, "eu")
	retried.await(10*time.Second, "eu", "^Progressing ReplacementBlocked")
	retried.Annotate(mgmt, "Cluster", "eu", nil, virtual.HookAnnotation)
	retried.wantUpgradedOnce()

	f.request("skip", fleetv1.VerbSkip, "eu")
	f.await(20*time.Minute, "us", "^Succeeded")
	f.Run(time.Minute)
	f.wantOnlyListedHolds()
}

func TestCorrectingTheImageRecoversTheCluster(t *testing.T) {
	t.Parallel()
	badWorkers := replaceWith("good")
	badWorkers.ClusterAPI.Templates.Workers = "bad"
	for name, c := range map[string]struct {
		bad   fleetv1.Target
		class bool
		after time.Duration
	}{
		"of a control plane that has failed":   {replaceWith("bad"), false, 2 * time.Hour},
		"of a control plane that is upgrading": {replaceWith("bad"), false, 5 * time.Minute},
		"of a class":                           {replaceWith("bad"), true, 2 * time.Hour},
		"of a class that is upgrading":         {replaceWith("bad"), true, 5 * time.Minute},
		"of workers":                           {badWorkers, false, 2 * time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, eu(c.class))
			f.apply(c.bad)
			f.Run(c.after)
			f.retarget(replaceWith("good"))
			f.Run(time.Second)
			f.await(time.Minute, "eu", "^Progressing")
			f.wantSuccess()
		})
	}
}

func TestAMachineThatTheHubMayNotDeleteRequiresAction(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{OldPermissions: true}, eu(false))
	f.apply(replaceWith("bad"))
	f.await(2*time.Hour, "eu", "^Failed")
	f.retarget(replaceWith("good"))
	f.await(10*time.Minute, "eu", `^Progressing ReplacementBlocked \[eu-cp-4\]: .*kubectl --context=… delete machine eu-cp-4 -n shop`)
	if err := f.Client(mgmt).Delete(t.Context(), f.Object(mgmt, "Machine", "eu-cp-4").DeepCopy()); err != nil {
		t.Fatal(err)
	}
	f.wantSuccess()
}

func TestARetryDoesNotOverwriteAnImageThatWasCorrectedByHand(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, eu(false))
	f.apply(replaceWith("bad"))
	f.await(2*time.Hour, "eu", "^Failed")
	f.SetField(mgmt, virtual.Kubeadm, "eu-cp", "good", "spec", "machineTemplate", "spec", "infrastructureRef", "name")
	f.Run(time.Minute)
	f.request("again", fleetv1.VerbRetry, "eu")
	f.Run(time.Minute)
	f.await(0, "eu", `^Failed ChangedByOther .* to good after the hub wrote the target. To keep that change, update spec.target`)
	f.retarget(replaceWith("good"))
	f.wantSuccess()
	if n := f.started("-cp"); n != 4 {
		t.Errorf("%d control plane machines were created, want one of the bad image and three others", n)
	}
}

func TestARetryAfterChangedByOtherOverwritesTheImage(t *testing.T) {
	t.Parallel()
	withAndWithoutClass(t, virtual.ManagementCluster{}, func(f *fixture) {
		f.AddImage(mgmt, "other", virtual.Image{})
		f.EditNode("eu-cp-1", func(n *virtual.Node) { n.DisruptionBudget = "web" })
		f.apply(replaceWith("good"))
		f.await(2*time.Hour, "eu", "^Failed")
		f.EditNode("eu-cp-1", func(n *virtual.Node) { n.DisruptionBudget = "" })
		if f.Object(mgmt, "Cluster", "eu").Object["spec"].(map[string]any)["topology"] != nil {
			f.SetField(mgmt, "Cluster", "eu", "other", "spec", "topology", "classRef", "name")
		} else {
			f.SetField(mgmt, virtual.Kubeadm, "eu-cp", "other", "spec", "machineTemplate", "spec", "infrastructureRef", "name")
		}
		f.Run(time.Hour)
		f.request("first", fleetv1.VerbRetry, "eu")
		f.await(time.Minute, "eu", "^Failed ChangedByOther .*then retry the cluster")
		f.Run(time.Minute)
		f.request("second", fleetv1.VerbRetry, "eu")
		f.wantSuccess()
	})
}

func TestAFreezeStopsAPoolWhileAMachineDrains(t *testing.T) {
	t.Parallel()
	withAndWithoutClass(t, virtual.ManagementCluster{}, func(f *fixture) {
		f.apply(replaceWith("good"))
		f.awaitDrain("eu-md-2")
		freeze := f.freeze()
		f.Run(time.Hour)
		if n := f.started("-md"); n != 2 {
			f.t.Errorf("%d workers were created, want 2", n)
		}
		f.Delete(freeze)
		f.wantUpgradedOnce()
	})
}

func TestAFinishedPoolSucceedsDuringAFreeze(t *testing.T) {
	t.Parallel()
	for _, old := range []bool{false, true} {
		withAndWithoutClass(t, virtual.ManagementCluster{OldPermissions: old}, func(f *fixture) {
			f.apply(replaceWith("good"))
			f.awaitDrain("eu-md-3")
			f.freeze()
			f.await(5*time.Minute, "eu", "^Succeeded")
			f.wantUpgradedOnce()
		})
	}
}

func TestAClusterThatSucceedsAfterItHasFailedKeepsNoHold(t *testing.T) {
	t.Parallel()
	withAndWithoutClass(t, virtual.ManagementCluster{}, func(f *fixture) {
		f.EditNode("eu-md-3", func(n *virtual.Node) { n.DisruptionBudget = "web" })
		f.apply(replaceWith("good"))
		f.await(2*time.Hour, "eu", "^Failed")
		f.Run(time.Minute)
		f.EditNode("eu-md-3", func(n *virtual.Node) { n.DisruptionBudget = "" })
		f.await(10*time.Minute, "eu", "^Succeeded")
		f.Run(time.Minute)
		if left := f.Leftovers(mgmt); len(left) > 0 {
			f.t.Errorf("left behind: %q", left)
		}
	})
}

func TestAnUpgradeWaitsForARolloutThatItDidNotStart(t *testing.T) {
	t.Parallel()
	withAndWithoutClass(t, virtual.ManagementCluster{}, func(f *fixture) {
		f.SetField(mgmt, "MachineDeployment", "eu-md", f.Clock.Now().Format(time.RFC3339), "spec", "rollout", "after")
		f.apply(replaceWith("good"))
		f.await(time.Minute, "eu", "^Pending ForeignUpgrade .*MachineDeployment/eu-md")
		f.awaitDrain("eu-md-3")
		if n := f.started("-cp"); n > 0 {
			f.t.Errorf("%d control plane machines were created during the other rollout", n)
		}
		f.wantSuccess()
	})
}

func TestARevertedVersionIsNotWrittenAgain(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, eu(false))
	f.apply(replaceWith("good"))
	f.Run(time.Minute)
	f.SetField(mgmt, virtual.Kubeadm, "eu-cp", virtual.InitialVersion, "spec", "version")
	f.Run(2 * time.Hour)
	f.await(0, "eu", "^Failed ChangedByOther .* set spec.version of .*/eu-cp to v1.33.4")
	for _, name := range f.Nodes() {
		if kubelet := f.NodeState(name).Kubelet; kubelet != virtual.InitialVersion {
			t.Errorf("%s runs %s", name, kubelet)
		}
	}
	f.request("again", fleetv1.VerbRetry, "eu")
	f.wantSuccess()
}

func TestAClassThatCannotBeReconciledIsNotWritten(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, eu(true))
	f.AddImage(mgmt, "broken", virtual.Image{BrokenClass: true})
	generation := f.Object(mgmt, "Cluster", "eu").GetGeneration()
	f.apply(replaceWith("broken"))
	f.Run(time.Hour)
	f.await(0, "eu", `^Deferred VersionRefused \[\w+/eu-cp\]: .*hasn't been successfully reconciled`)
	if f.Object(mgmt, "Cluster", "eu").GetGeneration() != generation || len(f.Leftovers(mgmt)) > 0 {
		t.Errorf("the cluster was changed: %q", f.Leftovers(mgmt))
	}
}

func TestAPoolThatWaitsForANewerVersionDoesNotCountAsHavingItsClass(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, eu(true))
	target := replaceWith("good")
	f.apply(target)
	f.Run(time.Minute)
	f.request("stop", fleetv1.VerbCancel)
	f.Run(time.Hour)
	target.Version = virtual.InitialVersion
	f.retarget(target)
	f.Run(time.Hour)
	if s := f.rollout().Status; s.Waiting == nil || s.Waiting.Reason != policy.ReasonCanaryIneligible {
		t.Errorf("the rollout is %s %+v, although %q", s.Phase, s.Waiting, f.NotAtTarget(mgmt, "eu", target))
	}
}

func TestTheRecordShowsAControlPlaneThatWasReplacedAfterTheWindowClosed(t *testing.T) {
	t.Parallel()
	for name, stop := range map[string]func(*fixture){
		"finished":  func(*fixture) {},
		"cancelled": func(f *fixture) { f.request("stop", fleetv1.VerbCancel) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 3})
			f.BootTime = 25 * time.Minute
			now := f.Clock.Now().UTC()
			f.Create(&fleetv1.MaintenanceCalendar{Name: "daily", Spec: fleetv1.MaintenanceCalendarSpec{
				Windows: []fleetv1.CalendarWindow{{Schedule: new(fleetv1.Schedule(now.Format("4 15 * * *"))), Duration: minutes(40)}},
			}})
			f.apply(replaceWith("good"), func(s *fleetv1.RolloutPolicySpec) {
				s.AnyTime, s.Calendars, s.Upgrade.Machine = nil, []string{"daily"}, &fleetv1.PolicyMachine{Expected: minutes(1)}
			})
			f.Run(10 * time.Minute)
			stop(f)
			f.Run(5 * time.Hour)
			var outside []string
			for _, record := range virtual.List[*fleetv1.RolloutRecord](f.Env) {
				for _, c := range record.Spec.Clusters {
					outside = append(outside, c.OutsideWindow)
				}
			}
			if len(outside) != 1 || !strings.Contains(outside[0], "eu-cp") {
				t.Errorf("the record has %q outside a window; the cluster is %s", outside, f.state("eu"))
			}
		})
	}
}
