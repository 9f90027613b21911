// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// This file tests what findings mean for a pipeline without a hub, and for the choices of a draft.

// planFromFiles exports the fleet, and makes plan read it together with some manifests. It checks Git in the clone.
func (f *findingsFleet) planFromFiles(manifests string) {
	f.write("mgmt.yaml", f.env.Manifest(mgmt))
	_, inventory, _ := f.run("inventory -f ./mgmt.yaml -o yaml")
	f.write("fleet.yaml", inventory)
	f.write("hub.yaml", manifests)
	f.lines = map[findings.Command]string{findings.Plan: "plan -f ./fleet.yaml -f ./hub.yaml -o json --checkout ./"}
	f.env.StopHub()
}

// wantPlan compares the severity of a rule, which is empty if plan does not report it, and the exit code of --fail-on warning.
func (f *findingsFleet) wantPlan(rule findings.Rule, severity findings.Severity, exitCode int) {
	f.t.Helper()
	code, out, errs := f.run(f.line(findings.Plan) + " --fail-on warning")
	all := f.fromJSON(findings.Plan, out)
	var got findings.Severity
	if i := slices.IndexFunc(all, func(found findings.Finding) bool { return found.Rule == rule }); i >= 0 {
		got = all[i].Severity
	}
	if got != severity || code != exitCode {
		f.t.Errorf("%s is %q with the exit code %d, want %q and %d:\n%s%s", rule, got, code, severity, exitCode, all.Text(findings.Style{}), errs)
	}
}

func patchPolicyFile(spec string) string {
	return "---\n{apiVersion: fleet.windlass.dev/v1alpha1, kind: RolloutPolicy, metadata: {name: prod, namespace: fleet}, " +
		"spec: {target: {version: v1.33.5, clusterAPI: {}}, " + oneWave + ", " + spec + "}}\n"
}

const repositoryFile = `{apiVersion: fleet.windlass.dev/v1alpha1, kind: ClusterRepository, metadata: {name: clusters, namespace: fleet},
  spec: {url: "` + virtual.RepositoryURL + `", branch: main, secretRef: {name: git}, clusters: {}, path: "clusters/shop/${cluster.name}"}}
`

func TestAMisspelledExceptionFailsAPipeline(t *testing.T) {
	f := findingCase{setup: addNeighbor("payments")}.start(t)
	f.planFromFiles(patchPolicyFile("clusters: {all: true, except: {names: [mgmt/shop/paymnets]}}"))
	f.wantPlan("UnknownClusterName", findings.Refusal, exitFinding)

	f.write("hub.yaml", patchPolicyFile("clusters: {all: true, except: {names: [mgmt/shop/payments]}}"))
	f.wantPlan("UnknownClusterName", "", exitOK)
}

func TestAnUnreadHelmReleasePassesAPipeline(t *testing.T) {
	f := findingCase{cluster: appliedBy(virtual.HelmRelease), setup: writeInClone("manifest.yaml", euManifest)}.start(t)
	f.planFromFiles(repositoryFile + patchPolicyFile("clusters: {all: true}"))
	f.wantPlan("ToolNotRead", findings.Note, exitOK)
}

func TestACommitThatChangesTheScriptEndsTheDoubtAboutTheKubelet(t *testing.T) {
	const script = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: eu-cp, namespace: shop}
spec:
  version: v1.33.4 # windlass: ${version}
  kubeadmConfigSpec:
    preKubeadmCommands:
    - dnf install kubelet-1.33.4 # windlass: ${version.number}
`
	f := findingCase{cluster: withScript, setup: writeInClone("manifest.yaml", script)}.start(t)
	f.planFromFiles(repositoryFile + patchPolicyFile("clusters: {all: true}"))
	f.wantPlan("FixedKubelet", "", exitOK)

	f.lines[findings.Plan] = strings.TrimSuffix(f.lines[findings.Plan], " --checkout ./")
	f.wantPlan("FixedKubelet", findings.Note, exitFinding) // The cause of that exit code is FilesNotRead.
}

// draftPolicy returns the policy that policy new writes for a patch, and what it reports.
func (f *findingsFleet) draftPolicy() (*fleetv1.RolloutPolicy, string) {
	f.t.Helper()
	_, manifest, errs := f.run("policy new draft --version v1.33.9")
	objects, err := input.Read(strings.NewReader(manifest), input.Stdin)
	if err != nil {
		f.t.Fatal(err)
	}
	return objects.Policies[0], unwrapped(manifest + errs)
}

func TestADraftDoesNotChooseARefusedClusterAsItsCanary(t *testing.T) {
	f := findingCase{
		cluster: withPoolAndClass,
		setup:   addNeighbor("us"),
	}.start(t)
	wantCanary := func(name string) {
		t.Helper()
		p, _ := f.draftPolicy()
		if diff := cmp.Diff([]string{name}, p.Spec.Canaries.Names); diff != "" {
			t.Errorf("the canaries (-want +got):\n%s", diff)
		}
	}
	wantCanary("mgmt/shop/eu")
	excludePool(f)
	f.env.Run(time.Minute)
	wantCanary("mgmt/shop/us")
}

func TestADraftUpgradesStageBeforeProd(t *testing.T) {
	f := findingCase{setup: func(f *findingsFleet) {
		f.env.RemoveCluster(mgmt, "eu")
		for _, name := range []string{"a-prod", "b-prod", "c-stage", "d-stage", "e-stage"} {
			f.addCluster(name)
		}
	}}.start(t)
	f.env.Delete(virtual.List[*fleetv1.RolloutPolicy](f.env)[0])
	p, report := f.draftPolicy()
	if want := "the draft has guessed from its name or labels that it goes before production"; !strings.Contains(report, want) {
		t.Errorf("the draft does not report %q:\n%s", want, report)
	}
	if diff := cmp.Diff([]string{"mgmt/shop/d-stage", "mgmt/shop/e-stage"}, p.Spec.Waves[0].Names); diff != "" {
		t.Errorf("the first wave after the canary (-want +got):\n%s", diff)
	}

	f.env.Create(p)
	f.startRollouts()
	// upgrades returns those of the clusters whose names have a suffix.
	upgrades := func(suffix string) []*fleetv1.ClusterUpgrade {
		all := slices.Clone(virtual.List[*fleetv1.ClusterUpgrade](f.env))
		return slices.DeleteFunc(all, func(cu *fleetv1.ClusterUpgrade) bool { return !strings.HasSuffix(cu.Spec.Cluster.Name, suffix) })
	}
	prodHasStarted := func() bool {
		return slices.ContainsFunc(upgrades("-prod"), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.StartedAt != nil })
	}
	if !f.env.RunUntil(7*24*time.Hour, prodHasStarted) {
		t.Fatalf("production has not started:\n%s", f.windlass("status"))
	}
	var phases []fleetv1.UpgradePhase
	for _, cu := range upgrades("-stage") {
		phases = append(phases, cu.Status.Phase)
	}
	if diff := cmp.Diff(slices.Repeat([]fleetv1.UpgradePhase{fleetv1.UpgradeSucceeded}, 3), phases); diff != "" {
		t.Errorf("the stage clusters when production starts (-want +got):\n%s", diff)
	}
}
