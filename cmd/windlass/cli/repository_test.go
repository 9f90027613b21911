// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	clusterManifest = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: eu-1
  namespace: shop
`
	// machineManifests have placeholders for each layout.
	machineManifests = clusterManifest + `spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: eu-1-cp}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: eu-1-cp, namespace: shop}
spec:
  version: VERSION
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: TEMPLATE
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: eu-1-md, namespace: shop}
spec:
  clusterName: eu-1
  template:
    spec:
      version: VERSION
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: TEMPLATE
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: TEMPLATE
  namespace: shop
spec:
  template:
    spec:
      ami:
        id: IMAGE
`
	overlay = `resources: [../../base]
patches:
- target: {kind: KubeadmControlPlane}
  patch: |
    - op: replace
      path: /spec/version
      value: v1.36.4
    - op: replace
      path: /spec/machineTemplate/spec/infrastructureRef/name
      value: eu-1
- target: {kind: MachineDeployment}
  patch: |
    - op: replace
      path: /spec/template/spec/version
      value: v1.36.4
    - op: replace
      path: /spec/template/spec/infrastructureRef/name
      value: eu-1
- target: {kind: AWSMachineTemplate}
  patch: |
    - op: replace
      path: /metadata/name
      value: eu-1
    - op: replace
      path: /spec/template/spec/ami/id
      value: ami-0a4
`
	helmRelease = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: eu-1, namespace: shop}
spec:
  upgrade: {disableWait: true, strategy: {name: RetryOnFailure}}
  chart:
    spec:
      chart: chart
      reconcileStrategy: Revision
      sourceRef: {kind: GitRepository, name: clusters}
      valuesFiles: [clusters/eu-1/values.yaml]
`
)

func machines(version, image, template string) string {
	return strings.NewReplacer("VERSION", version, "IMAGE", image, "TEMPLATE", template).Replace(machineManifests)
}

func fluxKustomization(name, path string) string {
	return "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: " + name + ", namespace: shop}\n" +
		"spec:\n  path: ./" + path + "\n  prune: true\n  sourceRef: {kind: GitRepository, name: clusters}\n"
}

var layouts = map[string]layout{
	"plain manifests": {
		applier: fluxKustomization("eu-1", "clusters/eu-1"),
		files:   map[string]string{"clusters/eu-1/cluster.yaml": machines("v1.36.4", "ami-0a4", "eu-1")},
	},
	"a ClusterClass": {
		applier: fluxKustomization("eu-1", "clusters/eu-1"), hasClass: true,
		files: map[string]string{
			"clusters/eu-1/cluster.yaml": clusterManifest + "spec:\n  topology:\n    version: v1.36.4\n    variables:\n    - name: amiID\n      value: ami-0a4\n",
		},
	},
	"a base with overlays": {
		applier: fluxKustomization("eu-1", "clusters/eu-1"),
		files: map[string]string{
			"base/kustomization.yaml": "resources: [cluster.yaml]\n", "base/cluster.yaml": machines("v1.36.0", "none", "nodes"),
			"clusters/eu-1/kustomization.yaml": overlay,
		},
	},
	"overlays that inherit everything": {
		applier: fluxKustomization("eu-1", "clusters/eu-1"),
		files: map[string]string{
			"base/kustomization.yaml": "resources: [cluster.yaml]\n", "base/cluster.yaml": machines("v1.36.4", "ami-0a4", "eu-1"),
			"clusters/eu-1/kustomization.yaml": "resources: [../../base]\n",
		},
	},
	"postBuild": {
		applier: fluxKustomization("root", "clusters"),
		files: map[string]string{
			"base/cluster.yaml": machines("${VERSION}", "${IMAGE}", "${TEMPLATE}"),
			"clusters/eu-1.yaml": fluxKustomization("eu-1", "base") +
				"  postBuild:\n    substitute:\n      VERSION: v1.36.4\n      IMAGE: ami-0a4\n      TEMPLATE: eu-1\n",
		},
	},
	"a values file": {
		applier: helmRelease,
		files: map[string]string{
			"chart/Chart.yaml":             "{apiVersion: v2, name: cluster, version: 1.0.0}\n",
			"chart/templates/cluster.yaml": machines("v{{ .Values.kubernetesVersion }}", "{{ .Values.image }}", "{{ .Values.template }}"),
			"clusters/eu-1/values.yaml":    "kubernetesVersion: 1.36.4\nimage: ami-0a4\ntemplate: eu-1\n",
		},
	},
}

// follow runs a command of the guide, and returns what it prints.
func (s *cloneSession) follow(command, previous string) string {
	command, file, _ := strings.Cut(command, " > ")
	words := strings.Fields(command)
	switch {
	case words[0] == "git":
		return s.git(words[1:]...)
	case words[0] == "kubectl":
		s.kubectlApply(words[3])
		return ""
	case words[1] == "register": // The virtual management cluster is registered. test/integration/argocd runs this.
		if _, variables, found := strings.Cut(command, "--variables "); found {
			s.env.RegisterVariables(mgmt, variables)
		}
		s.env.RegisterRollbackPatches(mgmt, true)
		return ""
	case words[1] == "repository":
		words = append(words, "--member-context=…")
	case words[1] == "catalog": // The draft names the catalog.
		words[3] = regexp.MustCompile(`windlass catalog add (\S+)`).FindStringSubmatch(previous)[1]
	}
	code, out, errs := s.run(words[1:]...)
	if code != exitOK {
		s.t.Fatalf("%s: exit code %d: %s%s", command, code, out, errs)
	}
	if file != "" {
		s.must(os.WriteFile(file, []byte(out), 0o600))
	}
	return errs + out
}

func TestTheFirstPatchFromGitTakesEightCommands(t *testing.T) {
	sample.Long(t)
	guide := page(t, "docs/platforms/gitops.md")
	commands := strings.Split(strings.TrimSpace(strings.ReplaceAll(strings.Split(guide, "```\n")[1], "\\\n", "")), "\n")
	if len(commands) > 8 || strings.ContainsAny(strings.Join(commands, ""), "|&;") {
		t.Fatalf("the guide has more than eight commands: %q", commands)
	}
	for name, l := range layouts {
		t.Run(name, func(t *testing.T) {
			s, printed := newCloneSession(t, l), ""
			nodes := s.env.Nodes()
			for _, command := range commands {
				if l.hasClass && strings.HasPrefix(command, "windlass register") {
					command += " " + regexp.MustCompile(`--variables \w+`).FindString(guide)
				}
				printed += s.follow(command, printed)
				s.sync()
				s.env.Run(time.Minute)
			}
			if diff := cmp.Diff(nodes, s.env.Nodes()); diff != "" {
				t.Fatalf("the markers have replaced machines: %s", diff)
			}
			if strings.Contains(printed, "windlass register") || strings.Contains(printed, "Unsure") {
				t.Fatalf("the commands ask for more:\n%s", printed)
			}
			marked := s.server.Head()
			for i := 0; i < 100 && s.server.Head() == marked; i++ { // The draft waits for minAge.
				s.env.Run(time.Hour)
			}
			s.sync()
			s.env.Run(4 * time.Hour)
			kubelets := map[string]int{}
			for _, node := range s.env.Nodes() {
				kubelets[s.env.NodeState(node).Kubelet]++
			}
			_, status, _ := s.run("explain", "eu-1")
			if diff := cmp.Diff(map[string]int{"v1.36.7": 5}, kubelets); diff != "" || !strings.Contains(status, "Up to date") {
				t.Fatalf("%s\n%s\n%s", diff, printed, status)
			}
			printed = strings.ReplaceAll(printed, s.server.SSH.URL, "ssh://git@git.example.com/platform/clusters.git")
			for _, block := range regexp.MustCompile("(?s)```console\n(.*?)```").FindAllStringSubmatch(guide, -1) {
				if name == "plain manifests" && !strings.Contains(printed, block[1]) {
					t.Errorf("the guide has:\n%s\nbut the commands print:\n%s", block[1], printed)
				}
			}
		})
	}
}

func TestASecondRunOfRepositoryNewChangesNothing(t *testing.T) {
	s := newCloneSession(t, layouts["plain manifests"])
	const command = "windlass repository new --checkout . > ../repository.yaml"
	head := s.git("rev-parse", "HEAD")
	first := s.follow(command, "")
	if s.git("rev-parse", "HEAD") != head || s.git("diff", "--cached") != "" {
		t.Error("it has committed or staged the markers")
	}
	_, manifest, _ := strings.Cut(first, "apiVersion:")
	if !strings.Contains(first, "kubectl create secret generic clusters-git") || !strings.Contains(s.git("status", "--short"), " M clusters/eu-1/") {
		t.Fatal(first)
	}
	diff := s.git("diff")
	s.kubectlApply("../repository.yaml")
	virtual.Edit(s.env, "clusters", func(r *fleetv1.ClusterRepository) { r.Spec.PushBranch = "windlass" })
	s.env.Run(time.Minute)
	second := s.follow(command, "")
	if s.git("diff") != diff || strings.Contains(second, "secret ") || !strings.HasSuffix(second, strings.Replace(manifest, "  secretRef", "  pushBranch: windlass\n  secretRef", 1)) {
		t.Errorf("first:\n%s\nsecond:\n%s", first, second)
	}
}

func TestRepositoryNewReadsAnInventoryInsteadOfTheHub(t *testing.T) {
	s := newCloneSession(t, layouts["plain manifests"])
	writeInventory(t, s.env, "../fleet.yaml")
	got := s.follow("windlass repository new --checkout . -f ../fleet.yaml --context=none", "")
	if !strings.Contains(got, "has 6 markers in clusters/eu-1 (6 new)") || !strings.Contains(got, "kind: ClusterRepository") {
		t.Error(got)
	}
}

func TestRepositoryNewRefusesAWrongCheckout(t *testing.T) {
	s := newCloneSession(t, layouts["plain manifests"])
	refuses := func(want string, args ...string) {
		t.Helper()
		code, out, errs := s.run(append([]string{"repository", "new"}, args...)...)
		if code != exitError || out != "" || !strings.Contains(strings.Join(strings.Fields(errs), " "), want) || strings.Contains(errs, "hunter2") || s.git("diff") != "" {
			t.Errorf("%s: exit code %d, want %q: %s%s", args, code, want, out, errs)
		}
	}
	const member = "--member-context=…"
	refuses("--checkout is required")
	refuses("is not a directory", "--checkout=none")
	refuses("is not a Git clone", "--checkout=..")
	refuses("is a subdirectory of a clone", "--checkout=clusters")
	refuses("must have KEY=FILE pairs", "--checkout=.", "--secret-from-file=hunter2")
	refuses("needs identity=FILE,known_hosts=FILE", "--checkout=.", member, "--secret-from-file=identity=../deploy-key")
	s.env.SetField(mgmt, "GitRepository", "clusters", "v1", "spec", "ref", "tag")
	refuses(`follows "v1", which is not a branch`, "--checkout=.", member)
	s.git("remote", "set-url", "origin", "https://alex:hunter2@git.example.com/other.git")
	refuses("is a clone of https://git.example.com/other.git, which has none of the clusters", "--checkout=.", member)
}
