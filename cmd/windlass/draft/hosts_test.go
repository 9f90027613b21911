// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

func withKind(kind string) func(*fleetv1.WorkloadCluster) {
	return func(wc *fleetv1.WorkloadCluster) { wc.Status.ControlPlane.Kind = kind }
}

func withChannel(channel string) func(*fleetv1.WorkloadCluster) {
	return func(wc *fleetv1.WorkloadCluster) { wc.Status.ControlPlane.Settings.UpgradeChannel = channel }
}

func onDelete(wc *fleetv1.WorkloadCluster) { wc.Status.ControlPlane.OnDelete = true }

func withSource(source fleetv1.KubeletSource) func(*fleetv1.WorkloadCluster) {
	return func(wc *fleetv1.WorkloadCluster) {
		wc.Labels[fleetv1.KubeletSourceLabel] = strings.ToLower(string(source.Type))
		wc.Labels[fleetv1.DistributionLabel] = "kubeadm"
		wc.Status.ControlPlane.MachineTemplate = "nodes"
		wc.Status.ControlPlane.KubeletSource = &source
	}
}

// order describes each policy as "name: clusters", with its canaries and what it waits for.
func order(t *testing.T, result draft.Result, clusters []*fleetv1.WorkloadCluster) (all []string) {
	t.Helper()
	inventory := model.Snapshot{ManagementClusters: hub().ManagementClusters, WorkloadClusters: clusters}
	for _, p := range read(t, result.YAML).Policies {
		words := []string{p.Name + ":"}
		for _, wc := range inventory.Series(p).Selected() {
			words = append(words, wc.Spec.Cluster.Name)
		}
		text := strings.Join(words, " ")
		if names := p.Spec.Canaries.Names; len(names) > 0 {
			text += ", canary " + strings.ReplaceAll(strings.Join(names, " "), "mgmt-eu/shop/", "")
		}
		if f := p.Spec.Target.Follow; f != nil && f.After != "" {
			text += fmt.Sprintf(", after %s, timeout %t", f.After, f.AfterTimeout != nil)
		}
		if p.Spec.Paused {
			text += ", paused"
		}
		all = append(all, text)
	}
	return all
}

func TestADraftGuessesNothingInFavourOfAnUpgrade(t *testing.T) {
	const goesFirst = "no other cluster can try its releases first"
	type clusters = []*fleetv1.WorkloadCluster
	kamaji, rke2 := withKind("KamajiControlPlane"), withKind("RKE2ControlPlane")
	unknown := withSource(fleetv1.KubeletSource{Type: fleetv1.KubeletUnknown, TemplateKind: "RackMachineTemplate"})
	ownImage := withSource(fleetv1.KubeletSource{
		Type: fleetv1.KubeletTemplate, TemplateKind: "VSphereMachineTemplate", Images: []fleetv1.ImageField{{Field: "template", Value: "os", Role: fleetv1.ImageRoleImage}},
	})
	fromFile := cluster("a", "v1.34.1", "unknown", nil)
	fromFile.Status.ControlPlane.Snap = &fleetv1.SnapStatus{Source: fleetv1.SnapFromConfig, Installs: "localPath=/opt/k8s.snap"}
	for name, tc := range map[string]struct {
		clusters clusters
		// version is empty for --follow.
		version string
		want    []string
		// warning is empty if no cluster may be named as a host or as refused.
		warning string
	}{
		"a host among others": {clusters: clusters{replaced("admin", runsHub), replaced("b")}, want: []string{"patches: admin b, canary b"}},
		"a host of another distribution": {
			clusters: clusters{replaced("admin", runsHub), replaced("b", kamaji)},
			want:     []string{"kamaji-patches: b, canary b", "kubeadm-patches: admin, after kamaji-patches, timeout false"},
		},
		"a host follows production": {
			clusters: clusters{replaced("admin", runsHub), replaced("b", kamaji, inStaging), replaced("c", kamaji)},
			want: []string{
				"kamaji-staging: b, canary b", "kamaji-production: c, canary c, after kamaji-staging, timeout true",
				"kubeadm-patches: admin, after kamaji-production, timeout false",
			},
		},
		"a host is all of staging": {clusters: clusters{replaced("admin", runsHub, inStaging), replaced("b")}, want: []string{"patches: admin b, canary b"}},
		"only another policy has the minor version of a host": {
			clusters: clusters{replaced("admin", runsHub), replaced("b", nextMinor), replaced("c", kamaji)},
			want:     []string{"kamaji-patches: c, canary c", "kubeadm-patches: b, canary b", "kubeadm-patches-last: admin, after kamaji-patches, timeout false"},
		},
		"all but a host are refused": {
			clusters: clusters{replaced("admin", runsHub), replaced("b", onDelete)},
			want:     []string{"patches: b, canary b", "patches-last: admin, after patches, timeout false"}, warning: "it runs the hub, so it waits for policy patches",
		},
		"a host with a fixed version": {
			clusters: clusters{replaced("admin", runsHub), replaced("b", kamaji)}, version: "v1.34.2",
			want: []string{"k8s-1-34: b, canary b", "kubeadm-1-34: admin, paused"}, warning: "Remove paused once policy k8s-1-34 has succeeded",
		},
		"a host is alone": {clusters: clusters{replaced("admin", runsHub)}, want: []string{"patches: admin"}, warning: goesFirst},
		"a host has its own minor version": {
			clusters: clusters{replaced("admin", runsHub), replaced("b", nextMinor)}, want: []string{"patches: admin b, canary b"}, warning: goesFirst,
		},
		"a host has its own releases": {
			clusters: clusters{replaced("admin", runsHub), replaced("b", rke2)},
			want:     []string{"kubeadm-patches: admin", "rke2-patches: b, canary b"}, warning: goesFirst,
		},
		"a host has its own image": {
			clusters: clusters{replaced("admin", runsHub, ownImage), replaced("b")},
			want:     []string{"kubeadm-other-patches: b, canary b", "kubeadm-template-patches: admin"}, warning: goesFirst,
		},
		"OnDelete": {
			clusters: clusters{replaced("a", onDelete), replaced("b")}, want: []string{"patches: a b, canary b"},
			warning: "shop/a: with the next release of policy patches, the upgrade waits (cannot be upgraded to this version), because KubeadmControlPlane/a has the rollout strategy OnDelete",
		},
		"OnDelete, with a fixed version": {
			clusters: clusters{replaced("a", onDelete, inStaging), replaced("b")}, version: "v1.34.2", want: []string{"k8s-1-34: a b, canary b"},
			warning: "shop/a: the upgrade waits (cannot be upgraded to this version)",
		},
		"an unknown source": {
			clusters: clusters{replaced("a", unknown), replaced("b")}, want: []string{"patches: a b, canary b"}, warning: "state where they get it",
		},
		"a snap file": {
			clusters: clusters{fromFile, cluster("b", "v1.34.1", "unknown", nil)}, want: []string{"patches: a b, canary b"},
			warning: "shop/a: its machines install the snap from a file",
		},
		"GKE": {
			clusters: clusters{replaced("a", withKind("GCPManagedControlPlane"), withChannel("rapid"))}, want: []string{"patches: a, canary a"},
			warning: `has spec.releaseChannel "rapid", and is also upgraded by GKE itself`,
		},
		"EKS": {
			clusters: clusters{replaced("a", withKind("AWSManagedControlPlane"), withChannel("standard"))}, version: "v1.35.0",
			want: []string{"k8s-1-35: a, canary a"}, warning: `has spec.upgradePolicy "standard", and is also upgraded by AWS itself`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			request := draft.Request{Namespace: "fleet", Follow: tc.version == "", Target: tc.version}
			result, err := request.Generate(hub(tc.clusters...), now)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want, order(t, result, tc.clusters)); diff != "" {
				t.Errorf("policies (-want +got):\n%s", diff)
			}
			risks := strings.Join(result.Findings.Lines(), "\n")
			namesCluster := strings.Contains(risks, "it runs ") || strings.Contains(risks, "will not upgrade")
			if !strings.Contains(risks, tc.warning) || tc.warning == "" && namesCluster {
				t.Errorf("got the warnings\n%s\nwant %q", risks, tc.warning)
			}
		})
	}
}
