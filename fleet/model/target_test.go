// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

func planOne(
	t *testing.T, wc *fleetv1.WorkloadCluster, target fleetv1.Target, upgrade fleetv1.PolicyUpgrade,
) plan.Candidate {
	t.Helper()
	inv := model.Snapshot{
		ManagementClusters: []*fleetv1.ManagementCluster{member("mgmt-a", nil)},
		WorkloadClusters:   []*fleetv1.WorkloadCluster{wc},
	}
	spec := &fleetv1.RolloutPolicySpec{Clusters: fleetv1.ClusterSelection{All: new(true)}, Upgrade: &upgrade}
	in, err := model.PlanInput(spec, target, inv)
	if err != nil || len(in.Candidates) != 1 {
		t.Fatalf("%+v, %v", in.Candidates, err)
	}
	return in.Candidates[0]
}

// at returns a cluster with this control plane and this pool of workers.
func at(cp, pool fleetv1.OwnerStatus, change ...func(*fleetv1.WorkloadCluster)) *fleetv1.WorkloadCluster {
	return seen("mgmt-a/shop/a1", append([]func(*fleetv1.WorkloadCluster){func(wc *fleetv1.WorkloadCluster) {
		wc.Status.ControlPlane, wc.Status.Pools = &cp, []fleetv1.OwnerStatus{pool}
	}}, change...)...)
}

func health(status metav1.ConditionStatus) func(*fleetv1.WorkloadCluster) {
	return func(wc *fleetv1.WorkloadCluster) {
		meta.SetStatusCondition(&wc.Status.Conditions, metav1.Condition{Type: fleetv1.HealthyCondition, Status: status})
	}
}

// A cluster is skipped only if it is verified to be at the target (invariant "Unknown is never success").
func TestAtTargetRequiresVerificationForThisTarget(t *testing.T) {
	newest, older := map[string]int32{"v1.33.9": 3}, map[string]int32{"v1.33.4": 3}
	mixed := map[string]int32{"v1.33.9": 2, "v1.33.10": 1}
	minor := fleetv1.Target{Channel: target.Channel, Version: "v1.33"}
	again := fleetv1.Target{Channel: target.Channel, Version: "v1.33.9", RefreshedAfter: new(metav1.NewTime(now))}
	cases := map[string]struct {
		wc     *fleetv1.WorkloadCluster
		target fleetv1.Target
		order  fleetv1.Order
		want   bool
	}{
		"every machine is verified": {wc: at(owner("cp", already, newest), owner("md", already, newest)), want: true},
		"the right release and an older kubelet": {
			wc: at(owner("cp", already, newest), owner("md", already, older)),
		},
		"a pool whose machines do not exist yet": {
			wc: at(owner("cp", already, newest), owner("md", nil, nil)),
		},
		"one machine of another release": {
			wc: at(owner("cp", already, newest), owner("md", map[string]int32{channel: 2, "channel=1.33/edge": 1}, newest)),
		},
		"one machine of no known release": {
			wc: at(owner("cp", already, newest), owner("md", map[string]int32{channel: 2, "unknown": 1}, newest)), want: true,
		},
		"one machine of no known release, and a minor version target": {
			wc: at(owner("cp", already, newest), owner("md", map[string]int32{channel: 2, "unknown": 1}, newest)), target: minor,
		},
		"one machine of no known kubelet": {
			wc: at(owner("cp", already, newest), owner("md", already, map[string]int32{"v1.33.9": 2, "unknown": 1})),
		},
		"newer patches beside the version": {
			wc: at(owner("cp", already, mixed), owner("md", already, newest)), want: true,
		},
		"a minor version target, and all machines of a node group agree": {
			wc: at(owner("cp", already, newest), owner("md", already, older)), target: minor, want: true,
		},
		"a minor version target, and machines of a node group differ": {
			wc: at(owner("cp", already, mixed), owner("md", already, newest)), target: minor,
		},
		"machines are to be refreshed after an instant, and when they were is not recorded": {
			wc: at(owner("cp", already, newest), owner("md", already, newest)), target: again,
		},
		"not healthy": {
			wc: at(owner("cp", already, newest), owner("md", already, newest), health(metav1.ConditionFalse)),
		},
		"health is not known": {
			wc: at(owner("cp", already, newest), owner("md", already, newest), health(metav1.ConditionUnknown)),
		},
		"a machine of no known architecture": {
			wc: at(owner("cp", already, newest), owner("md", already, newest), func(wc *fleetv1.WorkloadCluster) {
				wc.Status.ControlPlane.ByArchitecture[0].Name = "unknown"
			}),
		},
		"workers that nothing accounts for": {
			wc: at(owner("cp", already, newest), owner("md", already, newest), func(wc *fleetv1.WorkloadCluster) {
				wc.Status.Unsupported = "a MachinePool"
			}),
		},
		"the order includes only the control plane": {
			wc: at(owner("cp", already, newest), owner("md", nil, older)), order: fleetv1.OrderControlPlaneOnly, want: true,
		},
		"the order includes only the workers": {
			wc: at(owner("cp", nil, older), owner("md", already, newest)), order: fleetv1.OrderWorkersOnly, want: true,
		},
		"the order includes only the workers, which are not at the target": {
			wc: at(owner("cp", already, newest), owner("md", nil, older)), order: fleetv1.OrderWorkersOnly,
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			want := target
			if c.target.Version != "" {
				want = c.target
			}
			got := planOne(t, c.wc, want, fleetv1.PolicyUpgrade{Order: c.order})
			if got.AtTarget != c.want {
				t.Errorf("at the target: %t (%+v)", got.AtTarget, got)
			}
		})
	}
}

func TestAClusterThatWasNotObservedIsUnknown(t *testing.T) {
	cases := map[string]struct {
		change func(*fleetv1.WorkloadCluster)
		known  bool
	}{
		"seen":             {func(*fleetv1.WorkloadCluster) {}, true},
		"never observed":   {func(wc *fleetv1.WorkloadCluster) { wc.Status.ObservedTime = nil }, false},
		"no control plane": {func(wc *fleetv1.WorkloadCluster) { wc.Status.ControlPlane = nil }, false},
		"no machine of it": {func(wc *fleetv1.WorkloadCluster) { wc.Status.ControlPlane.ByKubelet = nil }, true},
		"an unknown kubelet": {func(wc *fleetv1.WorkloadCluster) {
			wc.Status.ControlPlane.ByKubelet = append(wc.Status.ControlPlane.ByKubelet, fleetv1.VersionCount{Name: "unknown"})
		}, true},
		"an unknown kubelet of a worker": {func(wc *fleetv1.WorkloadCluster) {
			wc.Status.Pools = []fleetv1.OwnerStatus{owner("md", nil, map[string]int32{"unknown": 1})}
		}, true},
		"a worker pool without machines": {func(wc *fleetv1.WorkloadCluster) {
			wc.Status.Pools = []fleetv1.OwnerStatus{{Kind: "MachineDeployment", Name: "md"}}
		}, true},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			if got := planOne(t, seen("mgmt-a/shop/a1", c.change), target, fleetv1.PolicyUpgrade{}); got.Known != c.known {
				t.Errorf("known: %t (%+v)", got.Known, got)
			}
		})
	}
}

func TestPlanInputConvertsAClusterToACandidate(t *testing.T) {
	wc := at(owner("cp", already, map[string]int32{"v1.33.9": 3}), owner("md", already, map[string]int32{"v1.33.9": 1}),
		func(wc *fleetv1.WorkloadCluster) {
			wc.Status.Pools[0].Replicas, wc.Status.Pools[0].ByArchitecture = 1, []fleetv1.VersionCount{{Name: "arm64", Count: 1}}
		})
	want := plan.Candidate{
		ID: "wc-a1", Path: "mgmt-a/shop/a1", Member: "mgmt-a", AtTarget: true, Known: true,
		ControlPlaneVersions: []string{"v1.33.9"}, WorkerVersions: []string{"v1.33.9"}, Carried: version.CarriedByAll,
		Architectures: []string{"amd64", "arm64"}, ControlPlaneReplicas: 3,
		Kubelets: map[string]string{"amd64": "v1.33.9", "arm64": "v1.33.9"},
	}
	if diff := cmp.Diff(want, planOne(t, wc, target, fleetv1.PolicyUpgrade{})); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// The counts do not show which architecture has which version.
func TestAMixedClusterVerifiesNoVersion(t *testing.T) {
	wc := at(owner("cp", already, map[string]int32{"v1.33.9": 3}), owner("md", already, map[string]int32{"v1.33.10": 3}))
	got := planOne(t, wc, target, fleetv1.PolicyUpgrade{})
	if !got.AtTarget || got.Kubelets != nil {
		t.Errorf("at target %t, proven %v", got.AtTarget, got.Kubelets)
	}
}

func TestPlanInputTakesTheSettings(t *testing.T) {
	in, err := model.PlanInput(&fleetv1.RolloutPolicySpec{Upgrade: &fleetv1.PolicyUpgrade{
		Order: fleetv1.OrderWorkersOnly, SingleControlPlane: fleetv1.SingleControlPlaneAllow,
		ManagedTopology: fleetv1.ManagedTopologyAllow,
	}}, target, fleet())
	if err != nil || in.Order != policy.WorkersOnly || !in.AllowSingleControlPlane || !in.AllowManagedTopology {
		t.Errorf("%+v, %v", in, err)
	}
	in, err = model.PlanInput(&fleetv1.RolloutPolicySpec{}, target, fleet())
	if err != nil || in.Order != policy.ControlPlaneFirst || in.AllowSingleControlPlane || in.AllowManagedTopology {
		t.Errorf("by default: %+v, %v", in, err)
	}
}

func TestTargetIsConvertedForThePlanner(t *testing.T) {
	cases := map[string]struct {
		target fleetv1.Target
		want   plan.Target
	}{
		"a channel, with defaults": {target, plan.Target{Text: channel, Version: "v1.33.9", OnMovedHalt: true}},
		"a revision": {
			fleetv1.Target{Revision: new("640"), Version: "v1.33.9", Architecture: "amd64", OnMoved: fleetv1.OnMovedContinue},
			plan.Target{Text: "revision=640", Version: "v1.33.9", Architecture: "amd64"},
		},
		"a path, to another minor": {
			fleetv1.Target{LocalPath: new("/k8s.snap"), Version: "v1.34.0", MinorUpgrade: fleetv1.MinorUpgradeAllow},
			plan.Target{Text: "localPath=/k8s.snap", Version: "v1.34.0", MinorUpgrade: true, OnMovedHalt: true},
		},
		"machines refreshed after an instant": {
			fleetv1.Target{Channel: target.Channel, Version: "v1.33.9", RefreshedAfter: new(metav1.NewTime(now))},
			plan.Target{Text: channel, Version: "v1.33.9", OnMovedHalt: true, RefreshedAfter: now},
		},
		"machines that Cluster API replaces": {
			fleetv1.Target{Version: "v1.34.2", ClusterAPI: &fleetv1.ClusterAPITarget{
				ClusterClass: "quick-start-v2", Templates: fleetv1.MachineTemplates{ControlPlane: "cp-v1.34.2", Workers: "md-v1.34.2"},
			}},
			plan.Target{
				Text: "clusterAPI=v1.34.2/quick-start-v2", Version: "v1.34.2", OnMovedHalt: true, Replaces: true, ClusterClass: "quick-start-v2",
				ControlPlaneTemplate: "cp-v1.34.2", WorkerTemplate: "md-v1.34.2",
			},
		},
		"none": {fleetv1.Target{}, plan.Target{OnMovedHalt: true}},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(c.want, model.Target(c.target)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestResolveDerivesTheVersionFromTheChannel(t *testing.T) {
	cases := map[string]struct {
		target fleetv1.Target
		want   string
		fails  bool
	}{
		"a version is kept":            {target, "v1.33.9", false},
		"the minor of a track":         {fleetv1.Target{Channel: new("1.33-classic/stable")}, "v1.33", false},
		"the minor of a bare track":    {fleetv1.Target{Channel: new("1.34")}, "v1.34", false},
		"a track with risk and branch": {fleetv1.Target{Channel: new("1.34/edge/fix")}, "v1.34", false},
		"a track with a branch":        {fleetv1.Target{Channel: new("1.33-classic/stable/hotfix-x")}, "v1.33", false},
		"latest/edge":                  {fleetv1.Target{Channel: new("latest/edge")}, "", true},
		"an older track":               {fleetv1.Target{Channel: new("1.32-classic/stable")}, "v1.32", false},
		"a track without a name":       {fleetv1.Target{Channel: new("latest/stable")}, "", true},
		"a risk alone":                 {fleetv1.Target{Channel: new("stable")}, "", true},
		"a track that names a patch":   {fleetv1.Target{Channel: new("1.33.4/stable")}, "", true},
		"latest/edge and a version": {
			fleetv1.Target{Channel: new("latest/edge"), Version: "v1.33.9"}, "v1.33.9", false,
		},
		"a revision is left alone": {fleetv1.Target{Revision: new("640")}, "", false},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			got, err := model.Resolve(c.target)
			if got.Version != c.want || (err != nil) != c.fails {
				t.Fatalf("%q, %v", got.Version, err)
			}
			if err != nil && (!strings.Contains(err.Error(), *c.target.Channel) || !strings.Contains(err.Error(), "for example")) {
				t.Errorf("it does not say what and what else: %v", err)
			}
		})
	}
}

// A policy that spells out the version must result in the same Rollout.
func TestResolveWritesTheVersionIntoTheNamesOfMachineTemplates(t *testing.T) {
	to := func(controlPlane, workers string) fleetv1.Target {
		return fleetv1.Target{Version: "v1.34.2", ClusterAPI: &fleetv1.ClusterAPITarget{
			Templates: fleetv1.MachineTemplates{ControlPlane: controlPlane, Workers: workers},
		}}
	}
	policy := to("ubuntu-${version}", "${version}")
	got, err := model.Resolve(policy)
	if diff := cmp.Diff(to("ubuntu-v1.34.2", "v1.34.2"), got); diff != "" || err != nil {
		t.Errorf("%v (-want +got):\n%s", err, diff)
	}
	if diff := cmp.Diff(to("ubuntu-${version}", "${version}"), policy); diff != "" {
		t.Errorf("the policy itself was changed (-want +got):\n%s", diff)
	}
	policy.Version = "v1.34.2+rke2r1"
	if got, _ = model.Resolve(policy); got.ClusterAPI.Templates.Workers != "v1.34.2-rke2r1" {
		t.Errorf("a name cannot contain a +: %s", got.ClusterAPI.Templates.Workers)
	}
}

func TestAClusterIsAtTheTargetOnlyWithItsMachineTemplates(t *testing.T) {
	const before, after = "ubuntu-1", "ubuntu-2"
	target := func(controlPlane, workers string) fleetv1.Target {
		return fleetv1.Target{Version: "v1.34.2", ClusterAPI: &fleetv1.ClusterAPITarget{
			Templates: fleetv1.MachineTemplates{ControlPlane: controlPlane, Workers: workers},
		}}
	}
	for name, c := range map[string]struct {
		controlPlane, workers, class string
		target                       fleetv1.Target
		want                         bool
	}{
		"both have them":                         {after, after, "", target(after, after), true},
		"the control plane does not":             {before, after, "", target(after, after), false},
		"the workers do not":                     {after, before, "", target(after, after), false},
		"the workers may keep theirs":            {after, before, "", target(after, ""), true},
		"those of a ClusterClass belong to that": {before, before, "quick-start", target(after, after), true},
	} {
		t.Run(name, func(t *testing.T) {
			cp, md := owner("cp", nil, map[string]int32{"v1.34.2": 3}), owner("md", nil, map[string]int32{"v1.34.2": 3})
			cp.Version, cp.MachineTemplate, md.Version, md.MachineTemplate = "v1.34.2", c.controlPlane, "v1.34.2", c.workers
			wc := at(cp, md, func(wc *fleetv1.WorkloadCluster) { wc.Status.ClusterClass = c.class })
			if got := planOne(t, wc, c.target, fleetv1.PolicyUpgrade{}); got.AtTarget != c.want {
				t.Errorf("at the target: %t (%+v)", got.AtTarget, got)
			}
		})
	}
}

func TestCarriedIncludesOnlyNodeGroupsOfTheOrder(t *testing.T) {
	other, newest := map[string]int32{"channel=1.33/edge": 3}, map[string]int32{"v1.33.10": 3}
	for name, c := range map[string]struct {
		cp, pool map[string]int32
		order    fleetv1.Order
		want     version.Carried
	}{
		"by all":                    {already, already, "", version.CarriedByAll},
		"by the control plane":      {already, other, "", version.CarriedBySome},
		"by one machine":            {other, map[string]int32{channel: 1, "unknown": 2}, "", version.CarriedBySome},
		"by none":                   {other, map[string]int32{"unknown": 3}, "", version.CarriedByNone},
		"by all that the order has": {already, other, fleetv1.OrderControlPlaneOnly, version.CarriedByAll},
		"by none that it has":       {already, other, fleetv1.OrderWorkersOnly, version.CarriedByNone},
	} {
		t.Run(name, func(t *testing.T) {
			wc := at(owner("cp", c.cp, newest), owner("md", c.pool, newest))
			if got := planOne(t, wc, target, fleetv1.PolicyUpgrade{Order: c.order}).Carried; got != c.want {
				t.Errorf("carried by %q, want %q", got, c.want)
			}
		})
	}
}

func TestOneClusterNeverKeepsOthersFromBeingPlanned(t *testing.T) {
	const r1, r2 = "v1.33.4+rke2r1", "v1.33.4+rke2r2"
	of := func(spec string, kubelets ...string) fleetv1.OwnerStatus {
		counts := map[string]int32{}
		for _, kubelet := range kubelets {
			counts[kubelet]++
		}
		o := owner("o", nil, counts)
		o.Version, o.Replicas = spec, int32(max(1, len(kubelets)))
		return o
	}
	outdated := of(r2, "v1.33.4")
	outdated.Outdated = 1
	for name, c := range map[string]struct {
		cp, pool fleetv1.OwnerStatus
		want     string
	}{
		"a worker without a node":            {of(r1, r1), of(r1, r1, "unknown"), "planned"},
		"a control plane without nodes":      {of(r1, "unknown"), of(r1, r1), "planned"},
		"a kubelet that cannot be parsed":    {of(r1, r1, "?"), of(r1, r1), "planned"},
		"a control plane without machines":   {of(r1), of(r1, r1), "Unsupported"},
		"a newer machine without a node":     {of("v1.34.0", r1, "unknown"), of(r1, r1), "Downgrade"},
		"all but a machine without a node":   {of(r2, r2), of(r2, r2, "unknown"), "planned"},
		"the previous build":                 {of(r1, "v1.33.4"), of(r1, "v1.33.4"), "planned"},
		"machines with the previous build":   {of(r2, "v1.33.4"), outdated, "planned"},
		"the build, unknown to the kubelets": {of(r2, "v1.33.4"), of(r2, "v1.33.4"), "at the target"},
	} {
		target := fleetv1.Target{Version: r2, ClusterAPI: &fleetv1.ClusterAPITarget{}}
		p, err := plan.Make(plan.Input{
			Target: model.Target(target), NoCanaries: true, AllowSingleControlPlane: true,
			Waves:      []plan.WaveSpec{{Name: "rest", Rest: true, MaxConcurrency: plan.Amount{Value: 1}}},
			Candidates: []plan.Candidate{planOne(t, at(c.cp, c.pool), target, fleetv1.PolicyUpgrade{})},
		})
		got := "at the target"
		if len(p.Ineligible) > 0 {
			got = p.Ineligible[0].Reason
		} else if p.Patch > 0 {
			got = "planned"
		}
		if err != nil || got != c.want {
			t.Errorf("%s: %s, want %s; %v", name, got, c.want, err)
		}
	}
}
