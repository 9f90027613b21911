// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	rackControlPlane = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: edge, namespace: lab, labels: {cluster.x-k8s.io/cluster-name: edge}}
spec:
  version: v1.33.4 # windlass: ${version}
  replicas: 1
  machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: RackMachineTemplate, name: os}}}
`
	rackScript = `  kubeadmConfigSpec:
    preKubeadmCommands:
    - dnf install kubelet-$(echo v1.33.4 | tr -d v)`
	rackTemplate = `
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: RackMachineTemplate
metadata:
  namespace: lab
  name: os`
	rackCluster = `
status: {version: v1.33.4, replicas: 1, readyReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata: {name: edge-1, namespace: lab, labels: {cluster.x-k8s.io/cluster-name: edge, cluster.x-k8s.io/control-plane: ""}}
spec: {clusterName: edge, version: v1.33.4}
status:
  nodeRef: {name: edge-1}
  nodeInfo: {kubeletVersion: v1.33.4}
  conditions: [{type: NodeReady, status: "True"}, {type: NodeHealthy, status: "True"}]
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: edge}}
metadata:
  name: edge
  namespace: lab
  `
	rackHub = `apiVersion: fleet.windlass.dev/v1alpha1
kind: ClusterRepository
metadata: {name: sites, namespace: fleet}
spec: {url: "https://git.example.com/sites.git", branch: main, secretRef: {name: git}, clusters: {}, path: "${cluster.name}"}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: patch, namespace: fleet}
spec:
  target: {version: v1.33.5, clusterAPI: {}}
  clusters: {all: true}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
  upgrade: {imageCheck: `
)

func TestPlanJudgesACheckoutWithoutAHub(t *testing.T) {
	const (
		byFlux = "labels: {kustomize.toolkit.fluxcd.io/name: edge, kustomize.toolkit.fluxcd.io/namespace: flux}"
		byArgo = `annotations: {argocd.argoproj.io/tracking-id: "edge:cluster.x-k8s.io/Cluster:lab/edge"}`
		named  = " # windlass: os-${version}\n"
	)
	overlay := func(patches string) map[string]string {
		return map[string]string{
			"base/kustomization.yaml": "resources: [all.yaml]", "base/all.yaml": rackControlPlane + rackTemplate,
			"edge/kustomization.yaml": "resources: [../base]\npatches:\n- path: patch.yaml\n" + patches, "edge/patch.yaml": rackControlPlane,
		}
	}
	renamedTarget := overlay("")
	renamedTarget["edge/patch.yaml"] += rackTemplate + named
	for name, tc := range map[string]struct {
		tool, script, imageCheck string
		git                      map[string]string
		wantCode                 int
		want                     []string
	}{
		"a patch loses its target": {
			tool: byFlux, git: renamedTarget, wantCode: 2,
			want: []string{"after the commit, edge does not build", "only a JSON patch", "Kustomization flux/edge deletes the old RackMachineTemplate os"},
		},
		"a JSON patch renames the template": {
			tool: byFlux, want: []string{"os -> os-v1.33.5", "rendered from edge"},
			git: overlay("- target: {kind: RackMachineTemplate}\n  patch: |\n    - op: replace\n      path: /metadata/name\n      value: os" + named +
				"- target: {kind: KubeadmControlPlane}\n  patch: |\n    - op: replace\n      path: /spec/machineTemplate/spec/infrastructureRef/name\n" +
				"      value: os" + named),
		},
		"a plugin": {
			git:  map[string]string{"edge/all.yaml": rackControlPlane, "edge/kustomization.yaml": "generators: [all.yaml]"},
			want: []string{"the commit is not rendered", "runs the plugin"},
		},
		"an unread Application": {
			tool: byArgo, git: map[string]string{"edge/all.yaml": rackControlPlane}, want: []string{"the settings of its Application are not checked"},
		},
		"a script that stays": {
			script: rackScript, imageCheck: "Wait", git: map[string]string{"edge/all.yaml": rackControlPlane + rackScript}, wantCode: 2,
			want: []string{"edge/all.yaml:10: the commit would keep 1.33.4", "Refused: mgmt/lab/edge:"},
		},
		"a script that stays without the check": {
			script: rackScript, git: map[string]string{"edge/all.yaml": rackControlPlane + rackScript}, wantCode: 2,
			want: []string{"edge/all.yaml:5: v1.33.4 -> v1.33.5", "new machines would keep the old kubelet"},
		},
		"a marked script": {
			script: rackScript, imageCheck: "Wait", git: map[string]string{"edge/all.yaml": rackControlPlane + rackScript + " # windlass: ${version.number}"},
			want: []string{"edge/all.yaml:10: 1.33.4 -> 1.33.5", "rendered from edge"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if tc.imageCheck == "" {
				tc.imageCheck = "Warn"
			}
			tree := fstest.MapFS{
				"hub.yaml":  {Data: []byte(rackHub + tc.imageCheck + "}")},
				"mgmt.yaml": {Data: []byte(rackControlPlane + tc.script + rackCluster + tc.tool + rackTemplate)},
			}
			for path, content := range tc.git {
				tree["git/"+path] = &fstest.MapFile{Data: []byte(content)}
			}
			t.Chdir(t.TempDir())
			t.Setenv("KUBECONFIG", "none")
			if err := os.CopyFS(".", tree); err != nil {
				t.Fatal(err)
			}
			_, fleet, _ := windlass(t, "inventory", "-f", "mgmt.yaml", "-o", "yaml")
			if err := os.WriteFile("fleet.yaml", []byte(fleet), 0o600); err != nil {
				t.Fatal(err)
			}
			code, out, errs := windlass(t, strings.Fields("plan -f fleet.yaml -f hub.yaml --checkout git --fail-on warning")...)
			for _, want := range tc.want {
				if code != tc.wantCode || !strings.Contains(strings.Join(strings.Fields(out), " "), want) {
					t.Errorf("got exit code %d, want %d and %q:\n%s%s", code, tc.wantCode, want, out, errs)
				}
			}
		})
	}
}

type servesApplications struct{ discoverable }

func (s servesApplications) RESTMapper() meta.RESTMapper {
	kind := s.env.Objects(mgmt, "Application")[0].GroupVersionKind()
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{kind.GroupVersion()})
	mapper.Add(kind, meta.RESTScopeNamespace)
	return meta.MultiRESTMapper{s.discoverable.RESTMapper(), mapper}
}

func TestPlanRendersWithTheApplicationOfAMemberContext(t *testing.T) {
	s := newGitSession(t)
	s.env.AddCluster(mgmt, virtual.Cluster{
		Name: "edge", Version: guideVersion, Kind: virtual.Kubeadm, ControlPlane: 3, Git: virtual.MarkVersionAndImage, Tool: virtual.Application,
	})
	s.env.SetField(mgmt, "Application", "edge", map[string]any{
		"repoURL": "ssh://git@git.example.com/platform/clusters.git", "path": "chart", "helm": map[string]any{"valueFiles": []any{"/" + virtual.FileOf("edge")}},
	}, "spec", "source")
	tree := fstest.MapFS{
		virtual.FileOf("edge"):     {Data: []byte(s.env.Git.File(virtual.FileOf("edge")))},
		"chart/Chart.yaml":         {Data: []byte("{apiVersion: v2, name: chart, version: 1.0.0}")},
		"chart/templates/all.yaml": {Data: []byte(strings.Replace(rackControlPlane, "v1.33.4", "v{{ .Values.version }}", 1))},
	}
	if err := os.CopyFS(s.dir, tree); err != nil {
		t.Fatal(err)
	}
	s.hub = servesApplications{discoverable{s.env.Client(mgmt), s.env}}
	s.replace("hub/policy.yaml", "mgmt/", "hub/")
	s.expect("plan -f ./hub --member-context hub --checkout ./ --fail-on warning",
		"rendered from Application shop/edge", "the settings of its Application are not checked", "!has a warning")
}
