// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAnUnsafeProviderSettingIsRefusedUntilItIsCorrected(t *testing.T) {
	t.Parallel()
	strategy := func(kind string, surge int64) status {
		return status{"type": kind, "rollingUpdate": status{"maxSurge": surge}}
	}
	talos := func(patch string) status { return status{"controlplane": status{"strategicPatches": []any{patch}}} }
	for name, c := range map[string]struct {
		kind, build   string
		field         []string
		harmful, safe any
		want          string
	}{
		"RKE2 without a surge": {
			virtual.RKE2, "+rke2r1", []string{"rolloutStrategy"}, strategy("RollingUpdate", 0), strategy("RollingUpdate", 1), "maxSurge to 1",
		},
		"RKE2 without a strategy type": {
			virtual.RKE2, "+rke2r1", []string{"rolloutStrategy"}, strategy("", 1), strategy("RollingUpdate", 1), "would replace no machine",
		},
		"an image of Talos": {
			virtual.Talos, "",
			[]string{"controlPlaneConfig"},
			talos("cluster: {apiServer: {image: 'example.com/kube-apiserver:v1.33.4'}}"),
			talos("machine: {kubelet: {extraArgs: {v: '2'}}}"), "the image kube-apiserver:v1.33.4 in",
		},
		"a release of Canonical Kubernetes": {
			virtual.Canonical, "",
			[]string{"machineTemplate", "metadata", "annotations"},
			status{"v1beta2.k8sd.io/in-place-upgrade-release": "channel=1.32/stable"},
			status{},
			"could downgrade new machines",
		},
		"k0s on a single node":      {virtual.K0s, "+k0s.0", []string{"k0sConfigSpec", "args"}, []any{"--single"}, []any{"--debug"}, "--single"},
		"k0s that may not surge":    {virtual.K0s, "+k0s.0", []string{"updateStrategy"}, "InPlace", "Recreate", "despite its new template"},
		"automatic upgrades of AKS": {virtual.AKS, "", []string{"autoUpgradeProfile", "upgradeChannel"}, "patch", "node-image", "all pools at once"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: c.kind, Version: "v1.33.4" + c.build, ControlPlane: 1})
			f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
			field, target := append([]string{"spec"}, c.field...), to("v1.34.0"+c.build)
			target.ClusterAPI.Templates.ControlPlane = "good"
			f.SetField(mgmt, c.kind, "eu-cp", c.harmful, field...)
			f.apply(target)
			f.await(time.Minute, "eu", "VersionRefused .*"+c.want)
			if f.Run(5 * time.Minute); len(f.Created) > 0 {
				t.Errorf("created %q", f.Created)
			}
			f.SetField(mgmt, c.kind, "eu-cp", c.safe, field...)
			f.wantUpgradedOnce()
		})
	}
}

func TestGKEWithoutAVersionGetsNone(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.GKE, ControlPlane: 1})
	f.NoScaling = true
	f.SetField(mgmt, virtual.GKE, "eu-cp", "", "spec", "version")
	f.apply(to(newVersion))
	f.await(time.Minute, "eu", "VersionRefused .*GKE upgrades it by itself")
}

func TestEachNewMachineOfTalosCountsAsProgress(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Talos, ControlPlane: 3})
	f.BootTime = 15 * time.Minute
	f.apply(to(newVersion))
	f.await(2*time.Hour, "eu", "^Succeeded Proven")
}

func TestK0sIsVerifiedIfItLeavesTheVersionsOfItsMachinesUnchanged(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.K0s, ControlPlane: 3})
	f.SetField(mgmt, virtual.K0s, "eu-cp", "InPlace", "spec", "updateStrategy")
	f.NoScaling = true
	f.apply(to(newVersion))
	f.Run(5 * time.Minute)
	f.await(0, "eu", "^Progressing")
	f.ReportInWorkload(mgmt, "eu", virtual.APIServer, newVersion+"+k0s")
	f.Distort = func(kind, _ string, s status) {
		switch kind {
		case virtual.K0s:
			s["version"], s["updatedReplicas"] = newVersion+"+k0s.0", int64(3)
		case "Machine":
			s["nodeInfo"] = status{"kubeletVersion": virtual.InitialVersion}
		}
	}
	for _, node := range f.Nodes() {
		f.SetKubelet(node, newVersion)
	}
	f.await(2*time.Minute, "eu", "^Succeeded Proven")
}

func TestAHostedControlPlaneIsVerifiedByStatusVersionsAlone(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.UnknownHosted, ControlPlane: 1})
	reports := func(versions ...any) {
		f.distort(virtual.UnknownHosted, "eu", func(s status) {
			delete(s, "version")
			s["versions"] = versions
		})
	}
	old, target := status{"version": virtual.InitialVersion}, status{"version": newVersion}
	reports(old)
	f.apply(to(newVersion))
	f.await(time.Hour, "eu", "^Progressing")
	reports(old, target)
	f.Run(30 * time.Minute)
	f.await(0, "eu", "^Progressing")
	reports(target)
	f.await(2*time.Minute, "eu", "^Succeeded Proven")
}

func TestTheSpecOfEKSFollowsAnAutomaticUpgrade(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.EKS, ControlPlane: 1, Pools: []int{1}})
	f.distort(virtual.EKS, "eu", func(s status) {
		if s["version"] == "1.33.4" {
			s["version"], s["ready"] = "1.34", false
		}
	})
	f.apply(to("v1.34.0"))
	f.wantUpgradedOnce()
}

func TestAMachineOfATemplateThatAnotherClientHasSetIsNotOutdated(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Talos, ControlPlane: 1})
	freeze := f.freeze()
	f.apply(withTemplates(newVersion, fleetv1.MachineTemplates{ControlPlane: "good"}))
	f.Run(time.Minute)
	f.SetField(mgmt, virtual.Talos, "eu-cp", "good", "spec", "infrastructureTemplate", "name")
	f.SetField(mgmt, virtual.Talos, "eu-cp", newVersion, "spec", "version")
	f.Run(time.Hour)
	f.NoScaling = true
	f.SetField(mgmt, virtual.Talos, "eu-cp", virtual.InitialVersion, "spec", "version")
	f.Delete(freeze)
	f.await(10*time.Minute, "eu", "^Succeeded")
}
