// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

// newDeclaredSession has a cluster of Argo CD that no ClusterRepository declares, and a cluster for each field manager.
func newDeclaredSession(t *testing.T, managers ...string) *gitSession {
	t.Helper()
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{})
	e.AddCluster(mgmt, virtual.Cluster{
		Name: "argo", Version: guideVersion, Kind: virtual.Kubeadm, ControlPlane: 3, Class: true, Git: virtual.MarkVersion, Tool: virtual.Application,
	})
	e.Delete(virtual.List[*fleetv1.ClusterRepository](e)[0])
	for _, manager := range managers {
		name := "by-" + strings.ToLower(manager)
		e.AddCluster(mgmt, virtual.Cluster{Name: name, Version: guideVersion, Kind: virtual.Kubeadm, ControlPlane: 3})
		entry := map[string]any{
			"manager": manager, "operation": "Update", "apiVersion": e.Object(mgmt, virtual.Kubeadm, name+"-cp").GetAPIVersion(), "fieldsType": "FieldsV1",
			"fieldsV1": map[string]any{"f:spec": map[string]any{"f:version": map[string]any{}, "f:kubeadmConfigSpec": map[string]any{}}},
		}
		e.SetField(mgmt, virtual.Kubeadm, name+"-cp", []any{entry}, "metadata", "managedFields")
	}
	e.Run(time.Minute)
	return &gitSession{session: newSession(t, e)}
}

// applyDraft saves the draft for the next patch as policy.yaml, and creates its policy.
func (s *gitSession) applyDraft() {
	s.t.Helper()
	s.write("policy.yaml", s.windlass("policy new patch --version "+guidePatch))
	objects, err := input.Read(nil, s.dir+"/policy.yaml")
	if err != nil {
		s.t.Fatal(err)
	}
	s.env.Create(objects.Policies[0])
	s.env.Run(time.Minute)
}

func TestADraftNamesEachDeclarerAndOmitsAToolThatKeepsApplying(t *testing.T) {
	s := newDeclaredSession(t, "helm", "Terraform", "portal")
	s.env.SetField(mgmt, "Application", "argo", "clusters/shop/argo", "spec", "source", "path")
	s.env.Run(15 * time.Minute)
	s.applyDraft()
	s.env.Run(6 * time.Hour)
	for _, command := range []string{"status", "explain argo", "explain by-helm"} {
		s.windlass(command)
	}
	golden.Equal(t, "testdata/declarers.txt", s.transcript.String())
	s.expect("explain by-helm --all", "Its upgrade has succeeded", "declared by Helm")
	s.expect("status -o json", `"omitted": 1`)
	s.expect("doctor", "1 cluster: a tool keeps applying their version", "!no RolloutPolicy selects", "policy patch omits 1 cluster", "!field manager")

	s.env.AddRepository()
	s.env.Run(time.Minute)
	s.expect("status", "!Omitted", "!not managed")
	s.expect("explain argo --all", "!omits it", "declared by ClusterRepository")
}

func TestPlanSaysWhetherTheGuardIsRegistered(t *testing.T) {
	s := newDeclaredSession(t, "helm", "kubectl-client-side-apply")
	s.write("policy.yaml", s.windlass("policy new --version "+guidePatch))
	s.expect("plan -f ./policy.yaml --fail-on warning", "selects 2 clusters", "mgmt/shop/argo: clusters.continuouslyApplied omits it, because Argo CD",
		"by-helm: update its files for Helm",
		"the guard is not registered in mgmt", "!--fail-on")
	s.env.Register(mgmt, func(spec *fleetv1.ManagementClusterSpec) { spec.GuardVersions = true })
	s.expect("plan -f ./policy.yaml", "The guard is registered")
}

func TestARepositoryInAFileSelectsAnOmittedClusterWithoutAHub(t *testing.T) {
	s := newDeclaredSession(t, "helm")
	s.write("mgmt.yaml", s.env.Manifest(mgmt))
	s.expect("inventory -f ./mgmt.yaml", "mgmt/shop/argo Argo CD Application/argo continuously", "mgmt/shop/by-helm Helm helm on command")
	s.write("fleet.yaml", s.windlass("inventory -f ./mgmt.yaml -o yaml"))
	s.write("policy.yaml", s.windlass("policy new -f ./fleet.yaml --version "+guidePatch))
	s.write("repository.yaml", `{apiVersion: fleet.windlass.dev/v1alpha1, kind: ClusterRepository, metadata: {name: clusters, namespace: fleet},
  spec: {url: "https://git.example.com/a.git", branch: main, path: argo, secretRef: {name: git}, clusters: {matchLabels: {gitops: "true"}}}}`)
	for _, command := range []string{"plan", "simulate"} {
		command += " -f ./policy.yaml -f ./fleet.yaml"
		s.expect(command, "selects 1 cluster", "mgmt/shop/argo: clusters.continuouslyApplied omits it", "unless you register with --guard-versions")
		s.expect(command+" -f ./repository.yaml", "selects 2 clusters", "!omits")
	}
}

func TestAClusterOfAnotherToolGetsAClusterRepositoryToComplete(t *testing.T) {
	s := newDeclaredSession(t, "portal")
	owner := map[string]any{"apiVersion": "example.com/v1", "kind": "Tenant", "name": "a", "uid": "a", "controller": true}
	s.env.SetField(mgmt, "Cluster", "by-portal", []any{owner}, "metadata", "ownerReferences")
	s.env.Run(15 * time.Minute)
	s.expect("policy new --follow", "windlass repository new", "kind: ClusterRepository", "clusterNames: [mgmt/shop/by-portal]")
}

func TestADraftForOnlyOmittedClustersHasACanary(t *testing.T) {
	s := newDeclaredSession(t)
	s.expect("policy new --follow", "names: [mgmt/shop/argo]", "mgmt/shop/argo: clusters.continuouslyApplied omits it", "windlass repository new")
	s.applyDraft()
	s.expect("plan -f ./policy.yaml", "declare mgmt/shop/argo in a ClusterRepository")
	s.env.AddRepository()
	s.env.Run(3 * time.Hour)
	s.expect("explain argo", "It was upgraded", "in wave canaries")
}

func TestAnApplicationThatIgnoresTheVersionIsSelectedAlsoWhileItCannotBeRead(t *testing.T) {
	s := newDeclaredSession(t, "helm")
	s.env.Create(policyOf(t, `{metadata: {name: all}, spec: {target: {version: `+guidePatch+`, clusterAPI: {}}, paused: true,
  clusters: {all: true, continuouslyApplied: Include}, canaries: {none: true}, waves: [{name: all, rest: true}], anyTime: true}}`))
	const warning = "Application/argo keeps applying its version"
	for _, command := range []string{"doctor", "plan all"} {
		s.expect(command, warning)
	}
	rule := map[string]any{"group": "cluster.x-k8s.io", "kind": "Cluster", "jsonPointers": []any{"/spec/topology/version"}}
	s.env.SetField(mgmt, "Application", "argo", []any{rule}, "spec", "ignoreDifferences")
	s.env.SetField(mgmt, "Application", "argo", []any{"RespectIgnoreDifferences=true"}, "spec", "syncPolicy", "syncOptions")
	for _, code := range []int32{0, 500, 403} {
		s.env.Deny(mgmt, virtual.Denial{Kind: "Application", Code: code, Reads: true})
		s.env.StopHub()
		s.env.StartHub()
		s.env.Run(2 * time.Minute)
		s.expect("doctor", "!"+warning)
		s.expect("plan all", "!"+warning)
		s.expect("policy new --follow", "!omits")
	}
	virtual.Edit(s.env, mgmt, func(mc *fleetv1.ManagementCluster) {
		mc.Annotations = map[string]string{"fleet.windlass.dev/register-state": `{"account":"windlass-member-0a"}`}
	})
	for _, command := range []string{"doctor", "plan all", "policy new --follow"} {
		s.expect(command, "mgmt/shop/argo: the hub is forbidden to read its Application", "-n shop", "--resource=applications.argoproj.io",
			"--serviceaccount=windlass-system:windlass-member-0a")
	}
	s.env.Deny(mgmt, virtual.Denial{})
	s.env.Run(2 * time.Minute)
	s.expect("doctor", "!forbidden")
}

func TestCatalogAddCountsAClusterThatOnlyItsRepositorySelects(t *testing.T) {
	s := newDeclaredSession(t)
	s.create(&fleetv1.VersionCatalog{}, "{metadata: {name: images}, spec: {}}")
	s.addPolicy("prod", "target: {follow: {catalog: images}, clusterAPI: {values: [image]}}", "clusters: {all: true, continuouslyApplied: Omit}", oneWave)
	s.expect("catalog add images "+guidePatch+" --value image=a", "applies to no cluster")
	s.env.AddRepository()
	s.expect("catalog add images "+guidePatch+" --value image=b", "applies to 1 cluster")
	s.expect("policy new --follow --catalog image", `--catalog "image" is not a VersionCatalog of namespace fleet, which has images`)
}

func TestExplainHasThePresentValuesWithoutARecordOfAnUpgrade(t *testing.T) {
	s := &gitSession{session: sessionWithClusters(t, virtual.Cluster{Name: "eu", Kind: virtual.Kamaji, ControlPlane: 1, Pools: []int{1}})}
	s.env.Run(time.Minute)
	s.expect("explain eu --all", "# KamajiControlPlane eu-cp version: v1.33.4 # MachineDeployment eu-md version: v1.33.4 infrastructureRef.name:")
	s.write("eu.yaml", "{kind: KamajiControlPlane, metadata: {name: eu-cp}, spec: {version: v1.33.1}} # Shop")
	s.expect("explain eu --manifest ./eu.yaml", "{version: v1.33.4}} # Shop", "MachineDeployment eu-md is not in this file")
	s.addPolicy("prod", replaceTarget, "clusters: {all: true}", oneWave)
	s.env.Run(time.Minute)
	s.expect("explain eu --all", "still changing these values")
	s.expect("explain eu --manifest ./eu.yaml", "is being upgraded", "!# Shop")
}
