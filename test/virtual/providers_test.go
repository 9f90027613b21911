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

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// to is a target that changes only the version.
func to(version string) fleetv1.Target {
	return fleetv1.Target{Version: version, MinorUpgrade: fleetv1.MinorUpgradeAllow, ClusterAPI: &fleetv1.ClusterAPITarget{}}
}

func withTemplates(version string, templates fleetv1.MachineTemplates) fleetv1.Target {
	t := to(version)
	t.ClusterAPI.Templates = templates
	return t
}

// wantIneligible plans a target, which must be refused for eu without any write.
func (f *fixture) wantIneligible(target fleetv1.Target, pattern string) {
	f.t.Helper()
	f.apply(target)
	f.Run(time.Hour)
	pattern = regexp.MustCompile(`^[A-Z]\w+`).ReplaceAllStringFunc(pattern, func(word string) string {
		if phrase := policy.LookupReason(word).Phrase; phrase != "" { // The message has that instead of the name of a reason.
			return phrase
		}
		return word
	})
	w := f.rollout().Status.Waiting
	if w == nil || !regexp.MustCompile(pattern).MatchString(w.Message) {
		f.t.Errorf("the rollout is %s %+v, want %s", f.rollout().Status.Phase, w, pattern)
	}
	if len(f.Created) > 0 || len(f.Leftovers(mgmt)) > 0 {
		f.t.Errorf("created %q, and wrote %q", f.Created, f.Leftovers(mgmt))
	}
}

// recorded returns the first cluster in the record of the only rollout.
func (f *fixture) recorded() fleetv1.RecordedCluster {
	f.t.Helper()
	f.Run(time.Hour)
	for _, record := range virtual.List[*fleetv1.RolloutRecord](f.Env) {
		if len(record.Spec.Clusters) > 0 {
			return record.Spec.Clusters[0]
		}
	}
	f.t.Fatal("no record has a cluster")
	return fleetv1.RecordedCluster{}
}

func TestEachProviderIsUpgradedInOrderAndRecorded(t *testing.T) {
	t.Parallel()
	builds := map[string]string{virtual.RKE2: "+rke2r1", virtual.K3s: "+k3s1", virtual.K0s: "+k0s.0", virtual.K0smotron: "+k0s.0"}
	kinds := []string{virtual.UnknownHosted}
	for _, p := range capi.Providers() {
		kinds = append(kinds, p.Kinds...)
	}
	for i, kind := range kinds {
		for j, class := range []bool{false, true} {
			if !sample.Runs(t, i%2 == j) {
				continue
			}
			t.Run(fmt.Sprint(kind, " class=", class), func(t *testing.T) {
				f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{
					Name: "eu", Kind: kind, Version: "v1.33.4" + builds[kind], ControlPlane: 1, Pools: []int{1}, MachinePools: []int{2, 0, 1}, Class: class,
				})
				target := withTemplates("v1.34.0"+builds[kind], fleetv1.MachineTemplates{ControlPlane: "good", Workers: "good"})
				f.apply(target)
				f.wantUpgradedOnce()
				if diff := cmp.Diff([]string{"eu-cp-2", "eu-md-2", "eu-mp-3", "eu-mp-4", "eu-mp3-2"}, f.Created); diff != "" {
					t.Errorf("new machines (-want +got):\n%s", diff)
				}
				recorded := f.recorded()
				if !slices.Contains(recorded.To, target.Version) || !slices.Contains(recorded.From, "v1.33.4"+builds[kind]) {
					t.Errorf("the record has %q to %q", recorded.From, recorded.To)
				}
				if s := f.upgrade("eu").Status.Summary; s.CP != "1/1" || s.Workers != "4/4" {
					t.Errorf("summary: %+v", s)
				}
			})
		}
	}
}

func TestAnUpgradeThatCannotWorkIsIneligible(t *testing.T) {
	t.Parallel()
	shared := withTemplates(newVersion, fleetv1.MachineTemplates{Workers: "good"})
	for name, c := range map[string]struct {
		kind, version string
		edit          func(*fixture)
		target        fleetv1.Target
		want          string
	}{
		"no build for k3s":     {virtual.K3s, "v1.33.4+k3s1", nil, to("v1.34.0"), `OtherDistribution.* such as v1.34.0\+k3s1$`},
		"k3s for RKE2":         {virtual.RKE2, "v1.33.4+rke2r1", nil, to("v1.34.0+k3s1"), `OtherDistribution.* such as v1.34.0\+rke2r1$`},
		"RKE2 for kubeadm":     {virtual.Kubeadm, "", nil, to("v1.34.0+rke2r1"), `OtherDistribution.* such as v1.34.0$`},
		"a build for GKE":      {virtual.GKE, "", nil, to("v1.34.1-gke.100"), `OtherDistribution.* such as v1.34.1$`},
		"a patch for EKS":      {virtual.EKS, "", nil, to(newVersion), `PatchIgnored.*only for minor upgrades`},
		"a copied EKS patch":   {virtual.EKS, newVersion, nil, to(newVersion), `PatchIgnored`},
		"a patch of Canonical": {virtual.Canonical, "", nil, to(newVersion), `PatchIgnored.*in place`},
		"a skipped minor":      {virtual.Kamaji, "", nil, to("v1.35.0"), `SkewTooWide`},
		"a pinned snap": {
			virtual.Canonical, "", func(f *fixture) {
				f.SetField(mgmt, virtual.Canonical, "eu-cp", "1.32/stable", "spec", "spec", "channel")
			},
			to("v1.34.0"), `VersionPinned.*spec.spec.channel of CK8sControlPlane/eu-cp.*in place`,
		},
		"different templates": {
			virtual.Kubeadm, "", func(f *fixture) { f.setTemplate("eu-md2", "windows") }, shared,
			`TemplatesDiffer.*eu-md \(initial\).*eu-md2 \(windows\).*\$\{pool\}`,
		},
		"one pool has the template already": {
			virtual.Kubeadm, "", func(f *fixture) { f.setTemplate("eu-md", "good") }, shared, `TemplatesDiffer`,
		},
		"a MachinePool without versions": {
			virtual.Kubeadm, "", func(f *fixture) { f.SetField(mgmt, "MachinePool", "eu-mp", true, "spec", "reportsNoVersions") }, to(newVersion),
			`Unsupported.*MachinePool eu-mp .*register the management cluster with --workload-access Read --namespaces`,
		},
		"a build that kubelets do not report": {virtual.Kubeadm, "", nil, to("v1.33.4+vendor.2"), `Unsupported.*only the build of MachinePool eu-mp`},
		"a MachinePool in place":              {virtual.Canonical, "", nil, inPlace(), `Unsupported.*MachinePool cannot be upgraded in place`},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{},
				virtual.Cluster{Name: "eu", Kind: c.kind, Version: c.version, ControlPlane: 1, Pools: []int{1, 1}, MachinePools: []int{1}})
			if c.edit != nil {
				c.edit(f)
			}
			f.Run(time.Hour)
			f.Created = nil
			f.wantIneligible(c.target, c.want)
		})
	}
}

func (f *fixture) setTemplate(pool, name string) {
	if f.Object(mgmt, "DevMachineTemplate", name) == nil {
		f.AddImage(mgmt, name, virtual.Image{})
	}
	f.SetField(mgmt, "MachineDeployment", pool, name, "spec", "template", "spec", "infrastructureRef", "name")
}

func TestAnUpgradeThatCannotWorkIsRefusedBeforeTheFirstWrite(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		edit func(*fixture)
		want string
	}{
		"OnDelete": {
			func(f *fixture) {
				f.SetField(mgmt, "MachineDeployment", "eu-md2", "OnDelete", "spec", "rollout", "strategy", "type")
			},
			"MachineDeployment/eu-md2 has the rollout strategy OnDelete",
		},
		"a template that has changed since the plan": {func(f *fixture) { f.setTemplate("eu-md2", "windows") }, "different machine templates"},
		"a snap that workers pin": {
			func(f *fixture) { f.PinWorkers(mgmt, "eu-md2", "revision", "640") }, "spec.template.spec.revision of CK8sConfigTemplate/eu-md2",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", ControlPlane: 1, Pools: []int{1, 1}})
			freeze := f.freeze()
			f.apply(withTemplates("v1.34.0", fleetv1.MachineTemplates{Workers: "good"}))
			f.Run(time.Minute)
			c.edit(f)
			f.Run(time.Hour)
			f.Delete(freeze)
			f.await(time.Hour, "eu", "^Deferred VersionRefused .*"+c.want)
			if n := f.started("-cp"); n > 0 || len(f.Leftovers(mgmt)) > 0 {
				t.Errorf("%d control plane machines were created; left behind: %q", n, f.Leftovers(mgmt))
			}
		})
	}
}

func TestPoolsGetTheTemplatesThatThePolicyAllows(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		templates fleetv1.MachineTemplates
		want      []string
	}{
		"each its own": {fleetv1.MachineTemplates{Workers: "${pool}-${version}"}, []string{"eu-md-v1.33.9", "eu-md2-v1.33.9"}},
		"merged":       {fleetv1.MachineTemplates{Workers: "good", MergePools: true}, []string{"good", "good"}},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1, 1}})
			f.AddImage(mgmt, "eu-md-v1.33.9", virtual.Image{})
			f.AddImage(mgmt, "eu-md2-v1.33.9", virtual.Image{})
			f.setTemplate("eu-md2", "windows")
			f.Run(time.Hour)
			f.apply(withTemplates(newVersion, c.templates))
			f.wantSuccess()
			if diff := cmp.Diff(c.want, []string{f.Node("eu-md-2").Image, f.Node("eu-md2-3").Image}); diff != "" {
				t.Errorf("images (-want +got):\n%s", diff)
			}
		})
	}
}

func TestPoolsThatDifferOnlyThroughAnUnfinishedUpgradeGetTheSameTemplate(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1, 1}})
	f.apply(withTemplates(newVersion, fleetv1.MachineTemplates{Workers: "bad"}))
	f.await(2*time.Hour, "eu", "^Failed")
	f.retarget(withTemplates(newVersion, fleetv1.MachineTemplates{Workers: "good"}))
	f.wantSuccess()
}

func TestANewTemplateIsVerifiedWhereMachinesDoNotReportWhetherTheyAreUpToDate(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{virtual.Talos, virtual.K0s} {
		f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: kind, ControlPlane: 3})
		f.NoScaling = true
		f.apply(withTemplates(virtual.InitialVersion, fleetv1.MachineTemplates{ControlPlane: "good"}))
		f.Run(10 * time.Minute)
		f.await(0, "eu", "^Progressing")
		f.NoScaling = false
		f.Annotate(mgmt, "Cluster", "eu", map[string]string{"reconcile": "now"})
		f.wantUpgradedOnce()
	}
}

func TestAGroupWithoutMachinesFailsWithItsCause(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		fault func(*fixture)
		after time.Duration
		want  string
	}{
		"a hosted control plane that ignores the version": {
			func(f *fixture) { f.NoScaling = true }, 2 * time.Hour,
			`KamajiControlPlane/eu-cp reports version "v1.33.4", expected v1.33.9.* no progress for 2h \(hostedTimeout\)`,
		},
		"a MachinePool whose image has the old kubelet": {
			func(f *fixture) {
				f.AddImage(mgmt, "old", virtual.Image{Kubelet: virtual.InitialVersion})
				f.SetField(mgmt, "MachinePool", "eu-mp", "old", "spec", "template", "spec", "infrastructureRef", "name")
			}, time.Hour,
			`\[MachinePool/eu-mp\]: MachinePool/eu-mp has 2 nodes with kubelet "v1.33.4".* no progress for 1h \(machine.timeout for each of 2 nodes\).*node image`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kamaji, ControlPlane: 2, MachinePools: []int{2}})
			c.fault(f)
			f.Run(time.Hour)
			f.apply(to(newVersion))
			f.Run(c.after - time.Minute)
			f.await(0, "eu", "^Progressing")
			f.await(15*time.Minute, "eu", "^Failed ProgressDeadlineExceeded .*"+c.want)
		})
	}
}

func TestAHostedControlPlaneWithoutReplicasIsNotVerified(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kamaji})
	f.apply(to(newVersion))
	f.await(time.Hour, "eu", "^Deferred ClusterUnhealthy .*scaled to zero")
}

func TestAVersionThatTheCloudHasPassedIsNotWritten(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.GKE, ControlPlane: 1, MachinePools: []int{1}})
	freeze := f.freeze()
	f.apply(to(newVersion))
	f.Run(time.Minute)
	f.SetField(mgmt, virtual.GKE, "eu-cp", "1.33.11", "spec", "releaseChannelVersion")
	f.SetKubelet("eu-cp-1", "v1.33.11")
	f.Delete(freeze)
	f.await(time.Hour, "eu", "^Succeeded")
	if diff := cmp.Diff([]string{"eu-mp-2"}, f.Created); diff != "" {
		t.Errorf("new machines (-want +got):\n%s", diff)
	}
}

func TestAMachinePoolStartsOnlyIfAllOfItFitsIntoTheWindow(t *testing.T) {
	t.Parallel()
	for _, class := range []bool{false, true} {
		f := newFixture(t, virtual.ManagementCluster{},
			virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, MachinePools: []int{1, 6}, Class: class})
		f.Create(&fleetv1.MaintenanceCalendar{Name: "daily", Spec: fleetv1.MaintenanceCalendarSpec{
			Windows: []fleetv1.CalendarWindow{{Schedule: new(fleetv1.Schedule(f.Clock.Now().UTC().Format("4 15 * * *"))), Duration: minutes(22)}},
		}})
		f.apply(to(newVersion), func(s *fleetv1.RolloutPolicySpec) {
			s.AnyTime, s.Calendars, s.Upgrade.Machine = nil, []string{"daily"}, &fleetv1.PolicyMachine{Expected: minutes(3)}
		})
		f.Run(10 * time.Minute)
		f.await(0, "eu", "^Holding NotEnoughTimeLeft .*a MachinePool that takes 18m")
		f.Run(23 * time.Hour)
		if got := strings.Join(f.Created, " "); got != "eu-cp-2 eu-md-2 eu-mp-2" {
			t.Errorf("class=%t: the first window created %s", class, got)
		}
		f.wantUpgradedOnce()
		if outside := f.recorded().OutsideWindow; outside != "" {
			t.Errorf("class=%t: %s", class, outside)
		}
	}
}

func TestTheRecordShowsAMachinePoolThatOverranItsWindow(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, MachinePools: []int{6}})
	f.Create(&fleetv1.MaintenanceCalendar{Name: "daily", Spec: fleetv1.MaintenanceCalendarSpec{
		Windows: []fleetv1.CalendarWindow{{Schedule: new(fleetv1.Schedule(f.Clock.Now().UTC().Format("4 15 * * *"))), Duration: minutes(15)}},
	}})
	f.apply(to(newVersion), func(s *fleetv1.RolloutPolicySpec) {
		s.AnyTime, s.Calendars, s.Upgrade.Machine = nil, []string{"daily"}, &fleetv1.PolicyMachine{Expected: minutes(1)}
	})
	f.wantSuccess()
	if outside := f.recorded().OutsideWindow; !strings.Contains(outside, "MachinePool/eu-mp") {
		t.Errorf("the record has %q outside a window", outside)
	}
}

func TestACanaryWithoutMachinesReleasesAWaveWithMachines(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "cloud", Kind: virtual.AKS, ControlPlane: 1, MachinePools: []int{1}},
		eu(false), virtual.Cluster{Name: "us", Kind: virtual.Talos, ControlPlane: 1})
	f.apply(to(newVersion))
	f.wantUpgradedOnce()
}

func TestAMachinePoolThatIsAddedDuringAnInPlaceUpgradePreventsItsSuccess(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, single("eu"))
	f.apply(inPlace())
	f.await(time.Minute, "eu", "^Progressing")
	f.AddMachinePool(mgmt, "eu", "eu-mp", 1)
	f.await(10*time.Minute, "eu", "MachinePool cannot be upgraded in place")
}

func TestAMachinePoolThatIsReplacedWithANewerVersionIsNotVerifiedEarly(t *testing.T) {
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "a", Kind: virtual.Kubeadm, ControlPlane: 1, MachinePools: []int{3}})
	f.BootTime = 5 * time.Minute
	onlyTemplates := replaceWith("good")
	onlyTemplates.Version = virtual.InitialVersion
	f.apply(onlyTemplates)
	f.Run(time.Minute)
	f.SetField(mgmt, "MachinePool", "a-mp", "v1.33.10", "spec", "template", "spec", "version")
	if !f.RunUntil(2*time.Hour, func() bool { return f.upgrade("a").Status.Phase == fleetv1.UpgradeSucceeded }) {
		t.Fatalf("it has not succeeded: %s", f.upgrade("a").Status.Message)
	}
	for _, name := range f.Nodes() {
		if kubelet := f.NodeState(name).Kubelet; strings.HasPrefix(name, "a-mp") && kubelet != "v1.33.10" {
			t.Errorf("node %s has %s when the cluster is %s", name, kubelet, f.upgrade("a").Status.Phase)
		}
	}
}
