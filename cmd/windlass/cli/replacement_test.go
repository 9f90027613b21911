// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestCommandsListAHoldWithACommandThatAShellAccepts(t *testing.T) {
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	printed := regexp.MustCompile(`windlass cleanup (?:.*\\\n)*.*`)
	const want = "windlass cleanup --member-context=… --hold=MachineDeployment/shop/eu-1-md\n"
	for _, command := range []string{"status", "doctor", "unregister mgmt-eu"} {
		t.Run(command, func(t *testing.T) {
			s := newSituation(t)
			s.holdPool()
			out := s.windlass(strings.Fields(command)...)
			release := printed.FindString(out)
			if release == "" {
				t.Fatalf("no command releases the hold:\n%s", out)
			}
			if got, err := exec.CommandContext(t.Context(), "sh", "-c", "echo "+release).Output(); string(got) != want {
				t.Errorf("a shell reads %q (%v), want %q", got, err, want)
			}
		})
	}
}

func TestPlanAndDoctorWarnWhenGitOpsOwnsTheVersion(t *testing.T) {
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	for manager, warns := range map[string]bool{"kustomize-controller": true, "argocd-controller": true, "kubectl-edit": false} {
		s := newSituation(t)
		s.useKubeadm()
		owner := map[string]any{"manager": manager, "fieldsV1": map[string]any{"f:spec": map[string]any{"f:version": map[string]any{}}}}
		s.SetField("mgmt-eu", virtual.Kubeadm, "eu-1-cp", []any{owner}, "metadata", "managedFields")
		p := lenientPolicyOf(t, replacePolicy)
		p.Spec.Paused = true
		s.Create(p)
		s.Run(time.Minute)
		for _, command := range []string{"plan images", "doctor"} {
			out := strings.Join(strings.Fields(s.windlass(strings.Fields(command)...)), " ")
			if got := strings.Contains(out, `mgmt-eu/shop/eu-1: field manager "`+manager+`" owns its version`); got != warns {
				t.Errorf("%s with manager %s warns: %t, want %t:\n%s", command, manager, got, warns, out)
			}
		}
	}
}

func TestPlanShowsTemplateChangesAndWarnings(t *testing.T) {
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	s := newSituation(t)
	s.AddCluster("mgmt-eu", virtual.Cluster{Name: "talos", Kind: virtual.Talos, ControlPlane: 1, Pools: []int{1}})
	s.AddCluster("mgmt-eu", virtual.Cluster{Name: "eks", Kind: virtual.EKS, MachinePools: []int{3}})
	s.AddCluster("mgmt-eu", virtual.Cluster{Name: "k3s", Kind: virtual.K3s, Version: "v1.33.4+k3s1", ControlPlane: 3})
	s.SetField("mgmt-eu", "MachineDeployment", "talos-md", "OnDelete", "spec", "rollout", "strategy", "type")
	s.Create(policyOf(t, `{metadata: {name: mixed}, spec: {paused: true, canaries: {none: true}, waves: [{name: all, rest: true}], anyTime: true,
  target: {version: v1.34.2, minorUpgrade: Allow, clusterAPI: {templates: {controlPlane: "cp-${version}", workers: "${pool}-${version}"}}},
  clusters: {selector: {matchExpressions: [{key: fleet.windlass.dev/distribution, operator: NotIn, values: [canonical]}]}}}}`))
	s.Run(time.Minute)
	golden.Equal(t, "testdata/plan-mixed.txt", s.windlass("plan", "mixed"))
}

func TestPolicyNewDraftsOnePolicyForEachDistribution(t *testing.T) {
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	s := newSituation(t)
	for kind, version := range map[string]string{virtual.RKE2: "v1.33.4+rke2r2", virtual.K3s: "v1.32.1+k3s1", virtual.EKS: "", virtual.K0s: ""} {
		s.AddCluster("mgmt-eu", virtual.Cluster{Name: strings.ToLower(kind), Kind: kind, Version: version, ControlPlane: 1, MachinePools: []int{1}})
	}
	s.Run(time.Minute)
	got := map[string]string{}
	for text := range strings.SplitSeq(s.windlass("policy", "new"), "---\n") {
		p := policyOf(t, text)
		got[p.Name] = p.Spec.Target.Text() + " " + p.Spec.Clusters.Selector.MatchLabels[fleetv1.DistributionLabel]
	}
	want := map[string]string{
		"canonical-1-33": "channel=1.33-classic/stable canonical", "eks-1-34": "clusterAPI=v1.34.0 eks", "k0s-1-34": "clusterAPI=v1.34.0+k0s.0 k0s",
		"k3s-1-33": "clusterAPI=v1.33.0+k3s1 k3s", "rke2-1-34": "clusterAPI=v1.34.0+rke2r1 rke2",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("policies (-want +got):\n%s", diff)
	}
}

func TestDoctorReportsMissingCanonicalProvidersOnlyWhereNeeded(t *testing.T) {
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	for _, inPlace := range []bool{true, false} {
		s := newSituation(t)
		if !inPlace {
			s.useKubeadm()
		}
		virtual.Edit(s.Env, "mgmt-eu", func(mc *fleetv1.ManagementCluster) { mc.Spec.Refresh = fleetv1.RefreshProvider })
		if out := s.windlass("doctor"); strings.Contains(out, "--refresh=K8sd") != inPlace {
			t.Errorf("with clusters for in-place upgrades: %t, doctor prints:\n%s", inPlace, out)
		}
	}
}
