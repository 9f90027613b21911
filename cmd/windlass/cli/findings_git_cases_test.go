// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"path/filepath"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// This file has the cases about Git, and about other clients that declare the version of a cluster.

var notInGit = map[findings.Command]string{findings.Connect: "no repository has the cluster"}

func appliedBy(tool virtual.Tool) func(*virtual.Cluster) {
	return func(c *virtual.Cluster) {
		c.Class = true
		c.Git = virtual.MarkVersion
		c.Tool = tool
	}
}

const (
	euDirectory = "clusters/shop/eu/"
	euManifest  = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: eu, namespace: shop}
spec:
  topology:
    version: v1.33.4 # windlass: ${version}
`
	euWithoutClass = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: eu, namespace: shop}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: eu-cp, namespace: shop}
spec:
  version: v1.33.4 # windlass: ${version}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: eu-mp, namespace: shop}
spec:
  template:
    spec:
      version: v1.33.4
`
)

// inClone lets Flux apply the cluster, and makes the directory of the session a clone. Only that has manifests which can be rendered, since
// the model of Git has one file of values for each cluster.
func inClone(c findingCase) findingCase {
	edit := c.cluster
	c.cluster = func(cluster *virtual.Cluster) {
		appliedBy(virtual.Kustomization)(cluster)
		if edit != nil {
			edit(cluster)
		}
	}
	clone := func(f *findingsFleet) {
		git := (&cloneSession{session: f.session}).git
		git("init", "--quiet", "--initial-branch=main", f.dir)
		git("-C", f.dir, "remote", "add", "origin", virtual.RepositoryURL)
	}
	c.setup = inOrder(clone, writeInClone("kustomization.yaml", "resources: [manifest.yaml]\n"), writeInClone("manifest.yaml", euManifest),
		configureTool("Kustomization", "path: ./"+euDirectory+", sourceRef: {kind: GitRepository, name: eu}"),
		configureTool("GitRepository", "url: '"+virtual.RepositoryURL+"', interval: 1m, ref: {branch: main}"), c.setup)
	return c
}

// writeInClone writes a file into the directory of the cluster.
func writeInClone(name, content string) action {
	return func(f *findingsFleet) {
		if err := os.MkdirAll(filepath.Join(f.dir, euDirectory), 0o700); err != nil {
			f.t.Fatal(err)
		}
		f.write(euDirectory+name, content)
	}
}

func commitFile(name, content string) action {
	return func(f *findingsFleet) { f.env.CommitFile(euDirectory+name, content) }
}

func configureTool(kind, spec string) action {
	return func(f *findingsFleet) { f.env.Owner(mgmt, "eu").Configure(kind, "spec: {"+spec+"}") }
}

func patchRepository(spec string) action {
	return patchSpec(&fleetv1.ClusterRepository{Name: virtual.RepositoryName}, spec)
}

func addRepository(f *findingsFleet) { f.env.AddRepository() }

func removeRepository(f *findingsFleet) {
	f.env.Delete(virtual.List[*fleetv1.ClusterRepository](f.env)[0])
}

// applyWithHelm makes Helm the field manager of the version.
func applyWithHelm(f *findingsFleet) { f.env.Owner(mgmt, "eu").SaveFile("helm") }

const addsNoMarker = "it adds no marker, and reports the cause as UnknownKubelet"

var withCheckout = map[findings.Command]string{findings.Plan: "plan prod -o json --checkout ./"}

var gitCases = map[string]findingCase{
	"RevertedByTool": {
		cluster: appliedBy(virtual.Application), setup: removeRepository, want: "declare the cluster in a ClusterRepository", fix: addRepository,
	},
	"Omitted": {
		cluster: appliedBy(virtual.Application), setup: inOrder(removeRepository, addNeighbor("us")), clusters: "all: true, continuouslyApplied: Omit",
		want: "clusters.continuouslyApplied omits it", neverStarts: "the policy omits the cluster on purpose", fix: addRepository,
	},
	"OriginalFiles": {setup: applyWithHelm, want: "update its files for Helm after each upgrade"},
	"MissingRole": {
		cluster: appliedBy(virtual.Application), setup: func(f *findingsFleet) { f.env.Deny(mgmt, virtual.Denial{Kind: "Application", Code: 403, Reads: true}) },
		want: "forbidden to read its Application", fix: func(f *findingsFleet) { f.env.Deny(mgmt, virtual.Denial{}) },
	},
	"ToolRefused": inClone(findingCase{
		setup: configureTool("GitRepository", "verify: {mode: HEAD}"), want: "has spec.verify", waits: policy.ReasonCommitRefused,
		fix: configureTool("GitRepository", "verify: null"),
	}),
	"ToolSettings": inClone(findingCase{
		setup: configureTool("Kustomization", "wait: true, timeout: 200h"), want: "spec.wait", fix: configureTool("Kustomization", "wait: false"),
		blind: map[findings.Command]string{findings.Connect: "it changes that setting, or prints the command that does"},
	}),
	"ToolSettings that only a user can choose": inClone(findingCase{
		setup: configureTool("GitRepository", "interval: 200h"), want: "spec.interval", fix: configureTool("GitRepository", "interval: 1m"),
	}),
	"ToolNotRead": {
		cluster: appliedBy(virtual.HelmRelease), setup: func(f *findingsFleet) { f.env.Owner(mgmt, "eu").HideTool() },
		want: "has not read the settings with which Helm applies it",
	},
	"CommitRefused": {
		cluster: appliedBy(virtual.Kustomization), setup: commitFile("image.yaml", "image: a # windlass: ${image}\n"),
		want: "image.yaml:1: the marker", waits: policy.ReasonCommitRefused, fix: commitFile("image.yaml", "image: a\n"),
	},
	"RepositoryRefused": {
		cluster: appliedBy(virtual.Kustomization), setup: patchRepository("secretRef: {name: none}"),
		want: "there is no Secret none", waits: policy.ReasonRepositoryRefused, hubSays: `secrets "none" not found`,
		fix: patchRepository("secretRef: {name: " + virtual.RepositoryName + "}"),
	},
	"FilesNotRead": inClone(findingCase{
		setup: func(f *findingsFleet) { f.openBranch = nil }, want: "its files are not checked", fix: func(f *findingsFleet) { f.lines = withCheckout },
	}),
	"DoubtfulMarkers": {
		cluster: appliedBy(virtual.Kustomization), setup: commitFile("tools.yaml", "kubectl: v1.33.4\n"), want: "tools.yaml:1", fix: commitFile("tools.yaml", ""),
		blind: map[findings.Command]string{findings.Connect: "it marks such a line itself, or lists it as unsure"},
	},
	"DoubtfulMarkers while marking": inClone(findingCase{
		cluster: withUnknownTemplate, want: "no node image is marked", fix: annotateCluster(fleetv1.KubeletSourceAnnotation, "Download"),
		blind: map[findings.Command]string{findings.Plan: addsNoMarker, findings.Doctor: addsNoMarker},
	}),
	"HarmfulCommit": inClone(findingCase{
		setup: inOrder(
			writeInClone("kustomization.yaml", "resources: [manifest.yaml, settings.yaml]\npatches: [{path: patch.yaml}]\n"),
			writeInClone("settings.yaml", rackTemplate+" # windlass: os-${version}\n"), writeInClone("patch.yaml", rackTemplate+"\n")),
		lines: withCheckout, want: "does not build", fix: writeInClone("settings.yaml", rackTemplate+"\n"),
	}),
	"UncertainCommit": inClone(findingCase{
		setup: writeInClone("kustomization.yaml", "generators: [manifest.yaml]\n"), lines: withCheckout, want: "the commit is not rendered",
		fix: writeInClone("kustomization.yaml", "resources: [manifest.yaml]\n"),
	}),
	"UnreviewedPush": {
		cluster: appliedBy(virtual.Kustomization), setup: patchRepository("reviewTimeout: 24h"), want: "but no pushBranch", fix: patchRepository("pushBranch: windlass"),
	},
	"RevertOfMerge": {
		cluster: appliedBy(virtual.Kustomization), setup: patchRepository("pushBranch: windlass, onSyncTimeout: Revert"),
		want: "has no effect with pushBranch", fix: patchRepository("onSyncTimeout: null"),
	},
	"UnusedRepository": {setup: addRepository, want: "declares no cluster", fix: labelCluster(virtual.GitLabel, "true")},
	"FreezeDoesNotHold": {
		cluster: appliedBy(virtual.Kustomization), setup: patchRepository("pushBranch: windlass"),
		then: inOrder(runHub(time.Minute), func(f *findingsFleet) { f.wantExit("freeze --all --reason test", exitError) }), want: "does not hold mgmt/shop/eu",
		fix: func(f *findingsFleet) { f.env.DeleteBranch(f.env.Git.Branches()[0].Name) },
	},
}
