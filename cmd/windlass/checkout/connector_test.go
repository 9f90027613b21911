// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

const (
	manifest = "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: web, namespace: shop}\nspec:\n  topology:\n    version: v1.34.3\n"

	byFlux = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: web, namespace: shop,
  labels: {kustomize.toolkit.fluxcd.io/name: web, kustomize.toolkit.fluxcd.io/namespace: flux-system}}}
---
{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: web, namespace: flux-system},
  spec: {path: ./shop/web, sourceRef: {kind: GitRepository, name: fleet}}}
---
{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: fleet, namespace: flux-system},
  spec: {url: "ssh://git@git.example.com/fleet.git", ref: {branch: production}}}`

	appliedByArgoCD = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: web, namespace: shop,
  annotations: {argocd.argoproj.io/tracking-id: "web:cluster.x-k8s.io/Cluster:shop/web"}}}
---
{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web, namespace: argocd},
  spec: {source: {repoURL: "https://ci:hunter2@git.example.com/fleet.git", targetRevision: HEAD, path: teams/front}}}`
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// request has a clone on the branch markers, and a management cluster with some objects.
func request(t *testing.T, objects string, files map[string]string) ConnectRequest {
	t.Helper()
	dir := t.TempDir()
	all := map[string]string{
		".git/HEAD": "ref: refs/heads/markers\n", ".git/refs/remotes/origin/HEAD": "ref: refs/remotes/origin/trunk\n",
		".git/config": "[remote \"origin\"]\n\turl = git@git.example.com:fleet.git\n",
	}
	maps.Copy(all, files)
	for name, text := range all {
		must(t, os.MkdirAll(filepath.Join(dir, filepath.Dir(name)), 0o750))
		must(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	builder := fake.NewClientBuilder()
	mappers := map[string]meta.RESTMapper{}
	for document := range strings.SplitSeq(objects, "\n---\n") {
		o := &unstructured.Unstructured{}
		must(t, yaml.Unmarshal([]byte(document), o))
		mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{o.GroupVersionKind().GroupVersion()})
		mapper.Add(o.GroupVersionKind(), meta.RESTScopeNamespace)
		mappers[o.GetKind()] = mapper
		builder.WithObjects(o)
	}
	reader := &ApplierReader{Client: builder.WithRESTMapper(meta.MultiRESTMapper(slices.Collect(maps.Values(mappers)))).Build()}
	return ConnectRequest{
		Dir: dir, Namespace: "fleet", Readers: func(string) []*ApplierReader { return []*ApplierReader{reader} },
		Clusters: []*fleetv1.WorkloadCluster{{
			Name: "web",
			Spec: fleetv1.WorkloadClusterSpec{ManagementCluster: "mgmt", Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: "web"}},
			Status: fleetv1.WorkloadClusterStatus{
				ClusterClass: "docker", NotInPlace: "it uses kubeadm", GitOps: &fleetv1.GitOpsStatus{Object: "its tool"},
				ControlPlane: &fleetv1.OwnerStatus{Kind: "KubeadmControlPlane", Name: "web-cp", Version: "v1.34.3"},
			},
		}},
	}
}

func draft(t *testing.T, r ConnectRequest) *Connection {
	t.Helper()
	result, err := r.Draft(t.Context())
	must(t, err)
	return result
}

func TestTheRepositoryComesFromTheObjectsOfTheTool(t *testing.T) {
	for name, tc := range map[string]struct {
		objects, file string
		// want has the URL, the branch, the path and the flags for the Secret.
		want []string
	}{
		"Flux": {byFlux, "shop/web/all.yaml", []string{
			"ssh://git@git.example.com/fleet.git", "production", "${cluster.namespace}/${cluster.name}", "--from-file=identity=…", "--from-file=known_hosts=…",
		}},
		"Argo CD on the default branch, with a password in its URL": {appliedByArgoCD, "teams/front/all.yaml", []string{
			"https://git.example.com/fleet.git", "trunk", "teams/front/all.yaml", "--from-literal=username=…", "--from-file=password=…",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			result := draft(t, request(t, tc.objects, map[string]string{tc.file: manifest}))
			if result.IsEmpty() {
				t.Fatal(result.Text())
			}
			spec := result.Repositories[0].Spec
			steps := result.Steps("fleet", false)
			secret := steps[slices.IndexFunc(steps, func(s advice.Step) bool { return s.Verb == "create" })]
			got := append([]string{spec.URL, spec.Branch, spec.Path}, secret.Flags...)
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAFileKeepsItsModeAndEveryOtherByte(t *testing.T) {
	const mode = 0o754
	before := "\ufeff# Größe: 3\r\n" + strings.ReplaceAll(strings.Replace(manifest, "v1.34.3", "v1.34.3  # pinned", 1), "\n", "\r\n")
	r := request(t, byFlux, map[string]string{"shop/web/all.yaml": before})
	file := filepath.Join(r.Dir, "shop/web/all.yaml")
	must(t, os.Chmod(file, mode))
	must(t, draft(t, r).WriteMarkers())
	after, err := os.ReadFile(file)
	must(t, err)
	if diff := cmp.Diff(strings.Replace(before, "# pinned", "# pinned # windlass: ${version}", 1), string(after)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	info, err := os.Stat(file)
	if must(t, err); info.Mode().Perm() != mode {
		t.Errorf("the mode is %s", info.Mode())
	}
}

func TestTheTextNamesWhatNeedsAReview(t *testing.T) {
	const patch = "    - target: {kind: Cluster, name: web}\n      patch: |-\n        - op: replace\n          path: /spec/topology/version\n          value: v1.34.3"
	overlay := func(kustomization string) map[string]string {
		return map[string]string{"base/all.yaml": manifest, "base/kustomization.yaml": "resources: [all.yaml]\n", "shop/web/kustomization.yaml": kustomization}
	}
	for name, tc := range map[string]struct {
		files map[string]string
		// declaredAt is the path of an existing ClusterRepository.
		declaredAt, want string
	}{
		"an unsure line": {
			files: map[string]string{
				"shop/web/all.yaml": manifest, "shop/web/job.yaml": "apiVersion: batch/v1\nkind: Job\nmetadata: {name: tidy}\nspec:\n  image: kubectl:v1.34.3\n",
			},
			want: `mgmt/shop/web has 1 marker in shop/web (1 new).
  shop/web/all.yaml:6: ${version}
  Unsure: shop/web/job.yaml:5: this line has 1.34.3, but sets spec.image of Job
    tidy; mark it yourself if it has to change with each release
`,
		},
		"an inherited version": {files: overlay("resources: [../../base]\n"), want: `mgmt/shop/web has 1 marker in shop/web (1 new).
  shop/web/kustomization.yaml:7: ${version}
  It inherited the values below from a shared file. This patch in
    shop/web/kustomization.yaml now overrides them:
` + patch + " # windlass: ${version}\n"},
		"an inherited version, and a kustomization that cannot be edited": {
			files: overlay("{resources: [../../base]}\n"),
			want: `mgmt/shop/web is not connected: it inherits spec.topology.version of Cluster web
  from a file that other clusters can use too; set it to v1.34.3 in a file of
  its own.
  Unsure: base/all.yaml:6: this line is in a base, which other clusters can use
    too
  Add this under patches in shop/web/kustomization.yaml, and run the command
    again:
` + patch + "\n",
		},
		"the hub looks elsewhere": {
			files: map[string]string{"shop/web/all.yaml": manifest}, declaredAt: "shop/web/other.yaml",
			want: `mgmt/shop/web is not connected: ClusterRepository old declares it at
  "shop/web/other.yaml", but shop/web/all.yaml needs a marker; set spec.path to
  "shop/web".
`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := request(t, byFlux, tc.files)
			if tc.declaredAt != "" {
				spec := fleetv1.ClusterRepositorySpec{Clusters: &metav1.LabelSelector{}, Path: tc.declaredAt}
				r.Repositories = append(r.Repositories, &fleetv1.ClusterRepository{Name: "old", Spec: spec})
			}
			result := draft(t, r)
			if diff := cmp.Diff(tc.want, result.Text()); diff != "" {
				t.Errorf("(-want +got):\n%s\n%s", diff, result.Text())
			}
			if result.IsEmpty() && len(result.files) > 0 {
				t.Errorf("%s are edited, although no cluster is connected", slices.Collect(maps.Keys(result.files)))
			}
		})
	}
}

func TestAPasswordLosesOnlyItsLineEnding(t *testing.T) {
	for content, want := range map[string]string{"a b\n": "a b", "a b\r\n": "a b", "a b": "a b", "a\nb\n": "a\nb\n"} {
		file := filepath.Join(t.TempDir(), "password")
		must(t, os.WriteFile(file, []byte(content), 0o600))
		credential, err := ReadCredential([]string{"password=" + file})
		if must(t, err); string(credential["password"]) != want {
			t.Errorf("%q: got %q, want %q", content, credential["password"], want)
		}
		if credential.Check("https://git.example.com/fleet.git") != nil || credential.Check("ssh://git.example.com/fleet.git") == nil {
			t.Error("a password must be enough for HTTPS only")
		}
	}
}

func TestTheSourceWithTheClusterDecidesTheBranch(t *testing.T) {
	const (
		own    = `{repoURL: "https://git.example.com/fleet.git", `
		chart  = `path: chart, helm: {valueFiles: [$values/web.yaml]}, targetRevision: `
		values = `ref: values, targetRevision: production}`
		manual = ". Change that, or add its markers by hand (docs/reference/markers.md)"
	)
	for name, tc := range map[string]struct{ sources, want string }{
		"a chart and its values":    {own + values + ", " + own + chart + "production}", "production"},
		"add-ons at a tag":          {own + "path: addons, targetRevision: v1.0.0}, " + own + "path: plain, targetRevision: production}", "production"},
		"an add-on from a registry": {"{repoURL: charts.example.com, chart: cni}, " + own + "path: plain, targetRevision: production}", "production"},
		"a chart at a tag": {
			own + chart + "v1.0.0}, " + own + values,
			`could not render Application argocd/web, because its chart follows "v1.0.0" and its values "production", but Argo CD refuses two ` +
				"revisions of one repository; give both sources the same branch" + manual,
		},
		"a chart at a tag of another repository": {
			`{repoURL: "https://git.example.com/charts.git", ` + chart + "v1.0.0}, " + own + values,
			"could not render Application argocd/web, because it has files in another repository" + manual,
		},
	} {
		t.Run(name, func(t *testing.T) {
			before, _, _ := strings.Cut(appliedByArgoCD, "spec: {source:")
			result := draft(t, request(t, before+"spec: {sources: ["+tc.sources+"]}}", map[string]string{
				"plain/web.yaml": manifest, "addons/a.yaml": pool("a", "v1"), "web.yaml": "version: v1.34.3\n",
				"chart/Chart.yaml": chartManifest, "chart/templates/a.yaml": with(manifest, "v1.34.3", "{{ .Values.version }}"),
			}))
			var got string
			if result.IsEmpty() {
				got = result.omitted[0].Problem
			} else {
				got = result.Repositories[0].Spec.Branch
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
