// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

func kubeadmSituation(t *testing.T) *situation {
	t.Helper()
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	s := newSituation(t)
	s.useKubeadm()
	return s
}

// prints checks that a command prints each text, or none that starts with !.
func (s *situation) prints(line string, texts ...string) string {
	s.t.Helper()
	out := s.windlass(splitWords(line)...)
	for _, want := range texts {
		if text, absent := strings.CutPrefix(want, "!"); strings.Contains(strings.Join(strings.Fields(out), " "), text) == absent {
			s.t.Errorf("%s: want %q in\n%s", line, want, out)
		}
	}
	return out
}

func TestADraftThatFollowsPatchesStagingAndThenAllOthers(t *testing.T) {
	sample.Long(t)
	s := kubeadmSituation(t)
	s.Owner("mgmt-us", "us-3").SetLabel("env", "staging")
	s.Owner("mgmt-eu", "eu-1").SetLabel("env", "prod")
	s.Run(time.Minute)
	file, draft := filepath.Join(s.files, "policy.yaml"), s.prints("policy new --follow")
	golden.Equal(t, "testdata/follow-stages.yaml", draft)
	if err := os.WriteFile(file, []byte(draft), 0o600); err != nil {
		t.Fatal(err)
	}
	s.prints("plan -f "+file, "assumes v1.33.5", "production v1.33.5 5 of 5")
	s.kubectlApply(file)
	s.Run(3 * 24 * time.Hour)
	s.prints("versions", "v1.33.9 1 ", "v1.33.4 5 ")
	s.Run(2 * 24 * time.Hour)
	s.prints("versions", "v1.33.9 6 ")
	s.prints("status", "No action required")

	s.AddCluster("mgmt-eu", virtual.Cluster{Name: "old", Kind: virtual.Kubeadm, Version: "v1.32.8", ControlPlane: 1})
	s.Run(time.Minute)
	s.prints("policy new again --follow", "after: again-staging", "mgmt-eu/shop/old]", "mgmt-eu/shop/old: no cluster of policy again-staging")
}

func TestADraftUpgradesAClusterThatIsCreatedAfterItsRollout(t *testing.T) {
	sample.Long(t)
	s := kubeadmSituation(t)
	file := filepath.Join(s.files, "policy.yaml")
	if err := os.WriteFile(file, []byte(s.prints("policy new --follow")), 0o600); err != nil {
		t.Fatal(err)
	}
	s.kubectlApply(file)
	s.Run(4 * 24 * time.Hour)
	s.AddCluster("mgmt-eu", virtual.Cluster{Name: "late", Kind: virtual.Kubeadm, ControlPlane: 3})
	s.Run(time.Minute)
	s.prints("versions", "v1.33.9 6 ", "v1.33.4 1 ")
	s.Run(2 * time.Hour)
	s.prints("versions", "v1.33.9 7 ")
	s.Run(24 * time.Hour)
	s.prints("status", "No action required")
	if got := len(virtual.List[*fleetv1.Rollout](s.Env)); got != 2 {
		t.Errorf("%d rollouts, want 2", got)
	}
}

func TestADraftFollowsTheReleasesOfEachDistribution(t *testing.T) {
	s := kubeadmSituation(t)
	for kind, version := range map[string]string{virtual.RKE2: "v1.33.4+rke2r2", virtual.EKS: "", virtual.K0s: "", virtual.Canonical: ""} {
		s.AddCluster("mgmt-eu", virtual.Cluster{Name: strings.ToLower(kind), Kind: kind, Version: version, ControlPlane: 3})
	}
	s.AddCluster("mgmt-eu", virtual.Cluster{Name: "ami", Kind: virtual.Kubeadm, ControlPlane: 1, ImageVariable: "amiID"})
	s.Run(time.Minute)
	s.prints("policy new --follow", "source: RKE2", "source: Snap", "channel: ${minor}-classic/stable", "catalog add k0s <version>", "!versions:",
		"No policy for EKS", "# Warning: mgmt-eu/shop/"+strings.ToLower(virtual.EKS)+": the draft has no policy",
		`value: "${values.image}"`, "catalog add kubernetes-amiid <version>", "!minorUpgrade: Allow")
}

func TestADraftNamesMissingWorkloadAccess(t *testing.T) {
	s := kubeadmSituation(t)
	for _, name := range []string{"eu-1", "eu-2", "eu-3"} {
		s.SetWorkloads("mgmt-eu", name, virtual.WorkloadsAvailable)
	}
	s.prints("policy new --follow", "!no workload access") // The registration has accepted that with None.
	s.Register("mgmt-us", func(spec *fleetv1.ManagementClusterSpec) { spec.WorkloadAccess = "" })
	s.prints("policy new --follow", "# Note: management cluster mgmt-us: the hub has no workload access", "!checkWorkloads")
	for _, name := range []string{"us-1", "us-2", "us-3"} {
		s.SetWorkloads("mgmt-us", name, virtual.WorkloadsAvailable)
	}
	out := s.prints("policy new --follow", "is a guess")
	if strings.Count(out, "Warning") != 1 {
		t.Errorf("want only the warning about the canary:\n%s", out)
	}
}

func TestADraftWithAFixedTarget(t *testing.T) {
	s := kubeadmSituation(t)
	s.prints("policy new", "version: v1.34.0", "no patch of it is known")
	s.prints("policy new --version v1.33.9", "name: k8s-1-33", "version: v1.33.9", "!minorUpgrade", "!is known")
	s.prints("policy new --version v1.34.1", "minorUpgrade: Allow")
	s.prints("policy new --version 1.34", `--version "1.34" must be a whole Kubernetes version`)
	s.prints("policy new --version v1.34.1 --follow", "mutually exclusive")
	s.Create(&fleetv1.VersionCatalog{Name: "upstream", Spec: fleetv1.VersionCatalogSpec{Versions: []fleetv1.ListedVersion{
		{Version: "v1.34.2"}, {Version: "v1.34.10"}, {Version: "v1.34.11", Blocked: true}, {Version: "v1.34.12+rke2r1"}, {Version: "v1.35.1"},
	}}})
	s.prints("policy new", "version: v1.34.10", "!is known")
}

func TestTheQuickStartWorksForAMixedFleet(t *testing.T) {
	s := kubeadmSituation(t)
	s.AddCluster("mgmt-eu", virtual.Cluster{Name: "ami", Kind: virtual.Kubeadm, ControlPlane: 1, ImageVariable: "amiID"})
	s.AddCluster("mgmt-eu", virtual.Cluster{Name: "snap", Kind: virtual.Canonical, ControlPlane: 3})
	s.Run(time.Minute)
	file := filepath.Join(s.files, "now.yaml")
	if err := os.WriteFile(file, []byte(s.prints("policy new --version v1.33.9")), 0o600); err != nil {
		t.Fatal(err)
	}
	s.kubectlApply(file)
	s.Run(25 * time.Minute)
	s.prints(`promote k8s-1-33 --reason "first try"`, "Done: the soak of wave canaries has ended")
}

func TestAWrongVerbIsAnsweredWithTheRightCommand(t *testing.T) {
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	s := newSituation(t)
	for line, want := range map[string]string{
		"pause k8s": "windlass freeze --policy", "suspend k8s --all": "windlass freeze --policy", "get rollouts -o wide -n shop": "windlass status --all -n shop",
		"describe eu-1": "windlass explain <cluster>",
	} {
		s.prints(line, "Error: unknown command", want)
	}
	s.startRollout(10 * time.Minute)
	s.freeze()
	s.Run(time.Minute)
	s.prints("resume k8s-1-33 --reason=x", "windlass thaw holidays -n fleet")
	virtual.Edit(s.Env, "k8s-1-33", func(p *fleetv1.RolloutPolicy) { p.Spec.Paused = true })
	s.Run(time.Minute)
	s.prints("resume k8s-1-33 --reason=x", "kubectl patch rolloutpolicy k8s-1-33", `'{"spec":{"paused":false}}'`)
}

func TestAnApproverIsToldOfAFailedCheckAndItsOverride(t *testing.T) {
	s := kubeadmSituation(t)
	s.SetWorkloads("mgmt-eu", "eu-1", virtual.WorkloadsAvailable)
	s.Create(&fleetv1.Check{Name: "workloads", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}})
	s.Create(policyOf(t, `{metadata: {name: k8s}, spec: {target: {version: v1.33.9, clusterAPI: {}}, clusters: {all: true}, anyTime: true,
  canaries: {names: [mgmt-eu/shop/eu-1], soakDuration: 9h}, waves: [{name: rest, rest: true, approval: {count: 1}}],
  checks: [{name: workloads, at: Soak, waves: [canaries]}], change: {requestedBy: requester@example.com}}}`))
	s.Run(2 * time.Hour)
	s.SetWorkloads("mgmt-eu", "eu-1", virtual.WorkloadsBroken)
	s.Run(6 * time.Minute)
	s.prints(`promote k8s --reason="probably fine"`, "Done")
	s.prints("approve k8s --dry-run=server --reason=x", "Warning: check workloads at Soak is Failed for mgmt-eu/shop/eu-1", "has requested Promote: probably fine")
}
