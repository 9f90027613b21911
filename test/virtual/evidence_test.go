// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

type status = map[string]any

// distort changes the status of the objects of a kind whose names have a prefix, whenever it is written.
func (f *fixture) distort(kind, prefix string, change func(status)) {
	f.Distort = func(k, name string, s status) {
		if k == kind && strings.HasPrefix(name, prefix) {
			change(s)
		}
	}
	f.reconcileModel()
}

func (f *fixture) undistort() {
	f.Distort = nil
	f.reconcileModel()
}

func (f *fixture) reconcileModel() {
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{"example.com/changed": time.Duration(f.Revision()).String()})
	f.SettleModels()
}

func withField(name string, value any) func(status) { return func(s status) { s[name] = value } }

// withCondition puts a condition before the others, where it hides one of the same type.
func withCondition(kind, is, reason, message string) func(status) {
	return func(s status) {
		others, _ := s["conditions"].([]any)
		s["conditions"] = slices.Insert(others, 0, any(status{"type": kind, "status": is, "reason": reason, "message": message}))
	}
}

// signals returns each way in which one source can contradict the target of a cluster of a provider.
func signals(p capi.Provider, kind, old string) map[string]func(*fixture) {
	of := func(kind, prefix string, change func(status)) func(*fixture) {
		return func(f *fixture) { f.distort(kind, prefix, change) }
	}
	inWorkload := func(name string) func(*fixture) {
		return func(f *fixture) { f.ReportInWorkload(mgmt, "eu", name, old) }
	}
	kubelet := func(version string) func(status) { return withField("nodeInfo", status{"kubeletVersion": version}) }
	hook := func(reason, message string) func(*fixture) {
		return of("Cluster", "eu", withCondition("TopologyReconciled", "False", reason, message))
	}
	all := map[string]func(*fixture){
		"kubelet of a worker":      of("Machine", "eu-md", kubelet(old)),
		"worker not ready":         of("Machine", "eu-md", withCondition("NodeReady", "False", "", "")),
		"worker not up to date":    of("Machine", "eu-md", withCondition("UpToDate", "False", "NotUpToDate", "")),
		"pool not up to date":      of("MachineDeployment", "eu", withField("upToDateReplicas", int64(0))),
		"pool not ready":           of("MachineDeployment", "eu", withField("readyReplicas", int64(0))),
		"pool not observed":        of("MachineDeployment", "eu", withField("observedGeneration", int64(0))),
		"kubelet of a MachinePool": of("MachinePool", "eu", withField("versions", []any{status{"version": old, "replicas": int64(1)}})),
		"surge of a MachinePool": of("MachinePool", "eu", func(s status) {
			s["replicas"], s["deprecated"] = int64(2), status{"v1beta1": status{"readyReplicas": int64(2)}}
			s["versions"].([]any)[0].(status)["replicas"] = int64(2)
		}),
		"status.version":             of(kind, "eu", withField("version", old)),
		"control plane unavailable":  of(kind, "eu", withCondition("Available", "False", "", "")),
		"control plane not observed": of(kind, "eu", withField("observedGeneration", int64(0))),
		"MachinesSpecUpToDate":       of(kind, "eu", withCondition("MachinesSpecUpToDate", "False", "RollingUpdateInProgress", "")),
		"RollingOut":                 of(kind, "eu", withCondition("RollingOut", "True", "", "")),
		"hook":                       hook("ClusterUpgrading", "Cluster is upgrading\n  * Following hooks are blocking upgrade: AfterClusterUpgrade"),
		"hook before 1.12":           hook("LifecycleHookBlocking", `hook "AfterWorkersUpgrade" is blocking`),
		"hook that was not called yet": func(f *fixture) {
			f.Annotate(mgmt, "Cluster", "eu", map[string]string{capi.PendingHooksAnnotation: "AfterClusterUpgrade"})
			hook("ClusterUpgrading", "Cluster is upgrading")(f)
		},
		"/version":              inWorkload(virtual.APIServer),
		"Node of a worker":      inWorkload("eu-md-2"),
		"Node of a MachinePool": inWorkload("eu-mp-2"),
	}
	for _, c := range p.Conditions {
		all[c.Type] = of(kind, "eu", withCondition(c.Type, "False", "Creating", ""))
	}
	if p.Updating != "" {
		all[p.Updating] = of(kind, "eu", withCondition(p.Updating, "True", "", ""))
	}
	if !slices.Contains([]string{virtual.EKS, virtual.AKS, virtual.AKSByASO, virtual.GKE}, kind) {
		all["control plane not up to date"] = of(kind, "eu", withField("updatedReplicas", int64(0)))
		all["control plane not ready"] = of(kind, "eu", withField("readyReplicas", int64(0)))
	}
	if p.Hosted || kind == virtual.K0s || kind == virtual.UnknownHosted {
		all["status.ready"] = of(kind, "eu", withField("ready", false))
	} else {
		all["kubelet of the control plane"], all["Node of the control plane"] = of("Machine", "eu-cp", kubelet(old)), inWorkload("eu-cp-2")
	}
	if kind == virtual.K0s {
		all["update by an extension"] = of("Machine", "eu-cp", withCondition("Updating", "True", "", ""))
		all["controller not provisioned"] = of("Machine", "eu-cp", withField("phase", "Provisioning"))
	}
	if p.Build.First != "" && !p.Build.Optional {
		all["build of a worker"] = of("Machine", "eu-md", kubelet("v1.34.0"+p.Build.First))
		all["build of the control plane"] = of("Machine", "eu-cp", kubelet("v1.34.0"+p.Build.First))
	}
	return all
}

func TestNoProviderIsVerifiedWhileOneSourceContradictsTheTarget(t *testing.T) {
	t.Parallel()
	kinds := []string{virtual.UnknownHosted}
	for _, p := range capi.Providers() {
		kinds = append(kinds, p.Kinds...)
	}
	for i, kind := range kinds {
		if !sample.Runs(t, i%4 == 1) {
			continue
		}
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			p := capi.ProviderOf(kind)
			old, secondBuild := "v1.33.4"+p.Build.First, strings.TrimRight(p.Build.First, "01")+map[bool]string{true: "2"}[p.Build.First != ""]
			f := newFixture(t, virtual.ManagementCluster{},
				virtual.Cluster{Name: "eu", Kind: kind, Version: old, ControlPlane: 1, Pools: []int{1}, MachinePools: []int{1}, Class: true})
			f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
			f.apply(to("v1.34.0" + secondBuild))
			f.RunUntil(time.Hour, func() bool { return f.started("-mp") > 0 })
			f.StopHub()
			f.Run(5 * time.Minute)
			for name, contradict := range signals(p, kind, old) {
				f := crashPoint{state: *f}.fork(t)
				contradict(f)
				f.StartHub()
				if f.RunUntil(3*time.Minute, func() bool { return f.upgrade("eu").Status.ProvenSince != nil }) {
					t.Errorf("%s: %s", name, f.state("eu"))
				}
				for _, reported := range []string{virtual.APIServer, "eu-cp-2", "eu-md-2", "eu-mp-2"} {
					f.ReportInWorkload(mgmt, "eu", reported, "")
				}
				f.undistort()
				if !f.RunUntil(2*time.Minute, func() bool { return f.upgrade("eu").Status.Phase == fleetv1.UpgradeSucceeded }) {
					t.Errorf("%s has ended: %s", name, f.state("eu"))
				}
			}
		})
	}
}

func TestAKubeletOfThePreviousBuildIsNamed(t *testing.T) {
	t.Parallel()
	const old, target = "v1.33.4+rke2r1", "v1.33.4+rke2r2"
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.RKE2, Version: old, ControlPlane: 1})
	f.AddImage(mgmt, "air-gapped", virtual.Image{Kubelet: old})
	f.apply(withTemplates(target, fleetv1.MachineTemplates{ControlPlane: "air-gapped"}))
	f.await(time.Hour, "eu", `^Failed .*machine eu-cp-2 was created for v1.33.4\+rke2r2 but runs kubelet v1.33.4\+rke2r1`)
	f.request("retry", fleetv1.VerbRetry, "eu")
	f.await(time.Minute, "eu", "^Progressing")
	f.await(time.Hour, "eu", "^Failed")
	f.request("cancel", fleetv1.VerbCancel)
	f.Run(time.Minute)
	f.request("restart", fleetv1.VerbRestart)
	f.Run(time.Minute)
	if plan := f.rollout().Status.Plan; plan == nil || plan.AtTarget > 0 {
		t.Errorf("the next plan is %+v", plan)
	}
}

func TestANewClusterClassIsNotVerifiedWhileK3sCountsOutdatedMachines(t *testing.T) {
	t.Parallel()
	const version = "v1.33.4+k3s1"
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.K3s, Version: version, ControlPlane: 3, Class: true})
	f.NoScaling = true
	f.apply(fleetv1.Target{Version: version, ClusterAPI: &fleetv1.ClusterAPITarget{ClusterClass: "good"}})
	f.Run(10 * time.Minute)
	f.await(0, "eu", "^Progressing Upgrading .*0 of 3 done")
	f.NoScaling = false
	f.reconcileModel()
	f.wantUpgradedOnce()
}

func TestAContradictionInTheWorkloadClusterOutlastsAnOutageAndARestart(t *testing.T) {
	t.Parallel()
	for name, target := range map[string]fleetv1.Target{"in place": inPlace(), "by replacement": to("v1.34.0")} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", ControlPlane: 1, Pools: []int{1}})
			f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
			f.ReportInWorkload(mgmt, "eu", virtual.APIServer, virtual.InitialVersion)
			f.apply(target)
			f.await(time.Hour, "eu", `^Progressing NotVerified .*API server .* reports version "v1.33.4"`)
			f.SetWorkloads(mgmt, "eu", virtual.WorkloadsUnreachable)
			f.StartHub()
			f.await(6*time.Hour, "eu", `^Failed ProgressDeadlineExceeded .*reports version "v1.33.4".*could not be read`)
			if n := f.started("-md"); n > 0 {
				t.Errorf("%d workers were upgraded after a control plane that is not verified", n)
			}
		})
	}
}

func TestTheResultNamesItsEvidence(t *testing.T) {
	t.Parallel()
	const kubelets, provider = "the upgrade is complete. Verified with kubelet versions", ", the control plane's status.version"
	const onlyProvider = "; only its provider reports the control plane's version, and Nodes that Cluster API does not manage were not checked, because "
	for name, c := range map[string]struct {
		kind      string
		workloads virtual.Workloads
		want      string
	}{
		"kubelets": {virtual.Kubeadm, "", kubelets},
		"only the provider": {
			virtual.AKS, "", kubelets + provider + onlyProvider + "the hub may not read the workload cluster: register its management cluster with --workload-access Read --namespaces <all namespaces with clusters>",
		},
		"a cluster that was never reached": {
			virtual.AKS, virtual.WorkloadsUnreachable,
			kubelets + provider + onlyProvider + "the workload cluster could not be read: the hub has never reached its API, so its management cluster may need a proxy",
		},
		"the workload cluster": {
			virtual.AKS, virtual.WorkloadsAvailable,
			kubelets + provider + ", the API server's /version, Nodes; not upgraded: 1 Node that Cluster API does not manage: karpenter-1 (v1.32.1)",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: c.kind, ControlPlane: 1, Pools: []int{1}})
			if f.ReportInWorkload(mgmt, "eu", "karpenter-1", "v1.32.1"); c.workloads != "" {
				f.SetWorkloads(mgmt, "eu", c.workloads)
			}
			f.apply(to(newVersion))
			f.wantSuccess()
			if diff := cmp.Diff([]string{c.want, c.want}, []string{f.upgrade("eu").Status.Message, f.recorded().Message}); diff != "" {
				t.Errorf("status and record (-want +got):\n%s", diff)
			}
		})
	}
}

func TestNodesThatClusterAPIDoesNotManageCountForVersionSkew(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kamaji, ControlPlane: 1})
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
	f.ReportInWorkload(mgmt, "eu", "joined-by-hand", "v1.30.5")
	f.apply(to("v1.34.0"))
	f.Run(time.Hour)
	f.await(0, "eu", "^Deferred SkewTooWide .*workers at v1.30.5")
	if until := f.upgrade("eu").Status.Until; until != fleetv1.UntilAct {
		t.Errorf("it waits until %q", until)
	}
	f.ReportInWorkload(mgmt, "eu", "joined-by-hand", "v1.33.4")
	f.wantUpgradedOnce()
}

func TestAnEditedCheckDoesNotSuspendTheDeadlineOfAVerification(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.K0s, ControlPlane: 1, Pools: []int{1}})
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
	f.CreateFromYAML(&fleetv1.Check{}, "{metadata: {name: ready}, spec: {builtin: Workloads}}")
	f.apply(to(newVersion), checkIn(fleetv1.WaveCanaries, fleetv1.BeforeCluster, "ready"))
	f.await(time.Hour, "eu", "^Progressing Upgrading")
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsUnreachable)
	f.await(time.Hour, "eu", "^Progressing NotVerified")
	virtual.Edit(f.Env, "ready", func(c *fleetv1.Check) { c.Spec.Builtin = fleetv1.BuiltinWebhooks })
	f.await(2*time.Hour, "eu", "^Failed ProgressDeadlineExceeded")
}

func TestK0sWithoutKubeletsIsReplacedOnlyIfItsAPIServerCanBeRead(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.K0s, ControlPlane: 1})
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsUnreachable)
	f.apply(to(newVersion))
	f.await(time.Hour, "eu", "^Deferred VersionRefused .*only copies a spec, so its upgrade could not be verified; the workload cluster could not be read")
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
	f.await(time.Hour, "eu", "^Progressing Upgrading")
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsUnreachable)
	f.Run(10 * time.Minute)
	f.await(0, "eu", "^Progressing NotVerified .*only copies a spec")
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
	f.wantUpgradedOnce()
}

func TestAMachineThatLosesItsNodeGroupDuringAnUpgradePreventsItsSuccess(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}})
	f.apply(to(newVersion))
	f.awaitStart("-md-") // the last node group: no health check follows
	stray := f.AddMachine(mgmt, "eu", "eu-md")
	f.SetField(mgmt, "Machine", stray, "none", "spec", "group")
	f.SetField(mgmt, "Machine", stray, status{capi.ClusterNameLabel: "eu"}, "metadata", "labels")
	f.Run(time.Hour)
	f.await(0, "eu", "^Deferred ClusterUnhealthy .*machine "+stray+" belongs to no MachineDeployment")
	if until := f.upgrade("eu").Status.Until; until != fleetv1.UntilAct {
		t.Errorf("until is %q, want %q", until, fleetv1.UntilAct)
	}
	f.RemoveObject(mgmt, "Machine", stray)
	f.await(time.Hour, "eu", "^Succeeded")
}

// Cluster API lists the last hooks as pending from the start of an upgrade, and calls them after the last machine.
func TestAHeldPoolContinuesWhileTheLastHooksArePending(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, Class: true, ControlPlane: 1, Pools: []int{3}})
	f.apply(to(newVersion))
	f.awaitStart("-md-")
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{capi.PendingHooksAnnotation: "AfterClusterUpgrade,AfterWorkersUpgrade"})
	freeze := f.freeze()
	f.await(time.Hour, "eu", "^Holding Frozen")
	f.Delete(freeze)
	f.wantUpgradedOnce()
}

// Cluster API calls them when the status of a pool changes, and does not update that of a paused one.
func TestAPoolThatFinishesOnHoldIsReleasedBeforeTheLastHooks(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, Class: true, ControlPlane: 1, Pools: []int{1}})
	f.apply(to(newVersion))
	f.awaitDrain("eu-md-1")
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{capi.PendingHooksAnnotation: "AfterClusterUpgrade,AfterWorkersUpgrade"})
	f.distort("Cluster", "eu", withCondition("TopologyReconciled", "False", "ClusterUpgrading", "Cluster is upgrading"))
	f.freeze()
	if f.Run(5 * time.Second); !f.isPaused(mgmt, "eu-md") {
		t.Fatalf("the pool is not held: %s", f.state("eu"))
	}
	if f.Run(10 * time.Minute); f.isPaused(mgmt, "eu-md") || strings.HasPrefix(f.state("eu"), "Succeeded") {
		t.Fatalf("want a released pool and a wait for the hooks: %s", f.state("eu"))
	}
	f.Annotate(mgmt, "Cluster", "eu", nil, capi.PendingHooksAnnotation)
	f.await(time.Minute, "eu", "^Succeeded Proven")
}

func TestAResultFromBeforeANodeGroupFinishedDoesNotContradictIt(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", ControlPlane: 1, Pools: []int{1}})
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
	f.RefreshTime, f.RestartTime = time.Millisecond, time.Millisecond
	f.OnChange = func(_, after client.Object) {
		if cu, is := after.(*fleetv1.ClusterUpgrade); is && cu.Status.Reason == policy.ReasonNotVerified {
			t.Errorf("it is not verified: %s", cu.Status.Message)
		}
	}
	f.apply(inPlace())
	f.wantSuccess()
}
