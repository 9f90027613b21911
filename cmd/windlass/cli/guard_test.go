// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// withNewImage returns a guarded cluster with a ClusterClass, whose variable amiID the hub has changed from initial to feb.
func withNewImage(t *testing.T) *gitSession {
	t.Helper()
	s := &gitSession{session: sessionWithClusters(t, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, ImageVariable: "amiID"})}
	entry := map[string]any{
		"manager": "kubectl-client-side-apply", "operation": "Update", "apiVersion": s.env.Object(mgmt, "Cluster", "eu").GetAPIVersion(), "fieldsType": "FieldsV1",
		"fieldsV1": map[string]any{"f:spec": map[string]any{"f:topology": map[string]any{"f:version": map[string]any{}, "f:classRef": map[string]any{}}}},
	}
	s.env.SetField(mgmt, "Cluster", "eu", []any{entry}, "metadata", "managedFields")
	s.env.RegisterVariables(mgmt, "amiID")
	s.env.RegisterGuard(mgmt)
	s.addPolicy("prod", "target: {version: v1.33.4, clusterAPI: {variables: [{name: amiID, value: feb}]}}", "clusters: {all: true}", oneWave)
	s.env.Run(2 * time.Hour)
	return s
}

func TestExplainCorrectsTheImageOfAClusterWithAClusterClass(t *testing.T) {
	const file = "{kind: Cluster, metadata: {name: eu}, spec: {topology: {class: by-amiid, version: v1.33.4, variables: [{name: amiID, value: initial}]}}} # Shop"
	s := withNewImage(t)
	s.write("eu.yaml", file)
	s.expect("explain eu --manifest ./eu.yaml", strings.Replace(file, "initial", "feb", 1))
}

func TestDoctorSaysHowToRenewTheGuardOfAnEarlierRelease(t *testing.T) {
	const command = "windlass register mgmt -n fleet --member-context=… --guard-versions"
	s := withNewImage(t)
	s.expect("doctor", "!"+command)
	virtual.Edit(s.env, mgmt, func(mc *fleetv1.ManagementCluster) { mc.Status.GuardOutdated = true })
	s.expect("doctor", "its guard lacks rules of this release", command)
	s.expect("status", "No action required")

	s.env.Owner(mgmt, "eu").SetVariable("", "amiID", virtual.InitialImage)
	s.env.Run(time.Minute)
	s.expect("status", "was reverted", command)
	virtual.Edit(s.env, mgmt, func(mc *fleetv1.ManagementCluster) { mc.Status.GuardOutdated = false })
	s.expect("status", "was reverted", "!"+command)
}

func TestStatusNamesTheWaysOutOfARevertThatTheGuardRefuses(t *testing.T) {
	runScenarios(t, map[string]func(*session, *virtual.Env){
		"refused-revert": func(s *session, e *virtual.Env) {
			e.AddCluster(mgmt, virtual.Cluster{Name: "eu-1", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, Git: virtual.MarkVersion, Tool: virtual.Kustomization})
			e.RegisterGuard(mgmt)
			e.Settle()
			s.addPolicy("prod", replaceTarget, "clusters: {all: true}", oneWave)
			e.Run(time.Hour)
			e.Owner(mgmt, "eu-1").Revert()
			s.expect(20*time.Minute, "SyncBlocked: get annotate")
			e.Owner(mgmt, "eu-1").Revert()
			s.expect(5 * time.Minute)
		},
	})
}
