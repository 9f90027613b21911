// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"regexp"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// draftAgain drafts the fleet after a change, without the waits that are slow to run.
func (q *quickStart) draftAgain() {
	q.env.Run(time.Minute)
	q.draft = withWaits(q.windlass("policy new --follow"), "0s", "1m")
}

// withWaits gives the policies of a draft with --follow another minAge and soak.
func withWaits(draft, minAge, soak string) string {
	draft = regexp.MustCompile(`, minAge: \w+`).ReplaceAllString(draft, "")
	return strings.NewReplacer("follow: {", "follow: {minAge: "+minAge+", ", "canaries: {", "canaries: {soakDuration: "+soak+", ").Replace(draft)
}

// withField adds a line to the spec of each policy of a draft.
func withField(draft, line string) string {
	return strings.ReplaceAll(draft, "  canaries:", "  "+line+"\n  canaries:")
}

func TestAHostGetsNoReleaseThatHasFailedInAnotherPolicy(t *testing.T) {
	admin := virtual.Cluster{Name: "admin", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}}
	for name, isBroken := range map[string]bool{"a broken release": true, "a good release": false} {
		t.Run(name, func(t *testing.T) {
			q := newQuickStart(t, "--follow", admin, virtual.Cluster{Name: "dev", Kind: virtual.Kamaji, ControlPlane: 1, Pools: []int{1}})
			q.env.Annotate(mgmt, "Cluster", "admin", map[string]string{fleetv1.RunsHubAnnotation: "true"})
			if isBroken {
				q.env.Distort = func(kind, _ string, status map[string]any) {
					if kind == virtual.Kamaji {
						status["version"] = virtual.InitialVersion
					}
				}
			}
			q.draftAgain()
			q.apply()
			q.wantUnchanged(admin)
			q.env.Run(4 * time.Hour)
			if isBroken {
				q.wantText(q.windlass("status"), "failed")
				q.wantUnchanged(admin)
			} else {
				q.wantNodes("admin", quickStartPatch, "")
			}
		})
	}
}

func TestAMinorUpgradeDoesNotTakeAHostForProduction(t *testing.T) {
	hosted := func(name string) virtual.Cluster {
		return virtual.Cluster{Name: name, Kind: virtual.Kamaji, ControlPlane: 1, Pools: []int{1}}
	}
	q := newQuickStart(t, "--follow", virtual.Cluster{Name: "admin", Kind: virtual.Kubeadm, ControlPlane: 1}, hosted("dev"), hosted("live"))
	q.env.Annotate(mgmt, "Cluster", "admin", map[string]string{fleetv1.RunsHubAnnotation: "true"})
	q.env.Run(time.Minute)
	q.draft = q.windlass("policy new --follow")
	q.apply()
	if minor := q.succeeds("policy new --minor v1.34.1"); strings.Count(minor, "count: 1") != 3 {
		t.Errorf("want approvals for live, admin and new clusters:\n%s", minor)
	}
}

func TestAnUnknownSourceWaitsUntilItsOwnerStatesIt(t *testing.T) {
	rack := namedCluster("rack", clusterOn("RackMachineTemplate", "base-os", `{os: "${image}"}`, "/usr/bin/provision"))
	rack.Infrastructure.Installs = virtual.InstallsMachineVersion
	q := newQuickStart(t, "--follow", rack)
	q.draftAgain()
	q.wantText(q.draft, "state where they get it, with the annotation "+fleetv1.KubeletSourceAnnotation)
	q.apply()
	q.env.Run(30 * time.Minute)
	q.wantUnchanged(rack)
	q.wantText(q.windlass("status"), "has no known image field")

	q.env.Annotate(mgmt, "Cluster", "rack", map[string]string{fleetv1.KubeletSourceAnnotation: "Download"})
	q.env.Run(2 * time.Hour)
	q.wantNodes("rack", quickStartPatch, "")
}

func TestAnyCommandWithTheVersionStopsADraft(t *testing.T) {
	rack := namedCluster("rack", clusterOn("RackMachineTemplate", "base-os", `{os: "${image}"}`, "ctr image mount example.com/node:v1.33.4 /mnt"))
	q := newQuickStart(t, "--follow", rack)
	q.draftAgain()
	q.wantText(q.draft, "installs Kubernetes v1.33.4 in spec.kubeadmConfigSpec.preKubeadmCommands[0]")
	q.apply()
	q.env.Run(30 * time.Minute)
	q.wantUnchanged(rack)
	q.wantText(q.windlass("status"), "installs Kubernetes v1.33.4")
}

func TestAnExcludedPoolWithOnDeleteLetsItsControlPlaneStart(t *testing.T) {
	q := newQuickStart(t, "--follow", virtual.Cluster{Name: "batch", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}})
	q.env.SetField(mgmt, "MachineDeployment", "batch-md", "OnDelete", "spec", "rollout", "strategy", "type")
	q.draftAgain()
	q.wantText(q.draft, "or annotate it with "+fleetv1.ExcludeAnnotation+"=true")

	q.env.Annotate(mgmt, "MachineDeployment", "batch-md", map[string]string{fleetv1.ExcludeAnnotation: "true"})
	q.apply()
	q.env.Run(time.Hour)
	q.wantNodes("batch-cp", quickStartPatch, "")
	q.wantNodes("batch-md", virtual.InitialVersion, "")
}

func TestAChannelOfAKSIsFoundInAnEmbeddedResource(t *testing.T) {
	q := newQuickStart(t, "--follow", virtual.Cluster{Name: "web", Kind: virtual.AKSByASO, ControlPlane: 1})
	embedded := map[string]any{"kind": "ManagedCluster", "spec": map[string]any{"autoUpgradeProfile": map[string]any{"upgradeChannel": "stable"}}}
	q.env.SetField(mgmt, virtual.AKSByASO, "web-cp", []any{embedded}, "spec", "resources")
	q.draftAgain()
	const want = `spec.resources[kind=ManagedCluster].spec.autoUpgradeProfile.upgradeChannel of AzureASOManagedControlPlane/web-cp is "stable"`
	q.wantText(q.draft, want)
	q.wantText(q.windlass("preflight --timeout 1ms --to "+quickStartPatch), "STOPS THE UPGRADE - "+want)
}
