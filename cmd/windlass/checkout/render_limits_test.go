// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
)

const (
	fromGit   = "sourceRef: {kind: GitRepository, name: git}"
	chartFile = "{apiVersion: v2, name: c, version: 1.0.0}"
)

type files = map[string]string

func flux(kind, spec string) string {
	group := map[string]string{"Kustomization": "kustomize", "HelmRelease": "helm"}[kind]
	return "---\napiVersion: " + group + ".toolkit.fluxcd.io/v1\nkind: " + kind + "\nmetadata: {name: web, namespace: flux}\nspec: {" + spec + "}\n"
}

func application(source string) string {
	return "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: web}\nspec: {source: {" + source + "}}\n"
}

// firstFailure renders the directory web, and returns why that or a source in it has failed.
func firstFailure(c *Checkout) (Rendering, error) {
	result, err := c.Render(Source{Path: "web"}, nil)
	if err == nil && len(result.Failures) > 0 {
		err = result.Failures[0]
	}
	return result, err
}

func TestNothingIsFetchedOrRun(t *testing.T) {
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer server.Close()
	trace := filepath.Join(t.TempDir(), "ran")
	const top = "web/kustomization.yaml"
	for name, tc := range map[string]struct {
		files files
		want  string
	}{
		"a resource":           {files{top: "resources: [URL/pool.yaml]"}, "has a remote resource"},
		"a base":               {files{top: "bases: [URL/git//base]"}, "has a remote resource"},
		"a component":          {files{top: "components: [URL/git//base]"}, "has a remote resource"},
		"a resource of a base": {files{top: "resources: [../base]", "base/kustomization.yml": "resources: [URL/pool.yaml]"}, "base/kustomization.yml has a remote"},
		"a patch":              {files{top: "patches: [{path: URL/patch.yaml}]"}, "downloads a file"},
		"a generated file":     {files{top: "configMapGenerator: [{name: a, files: [key=URL/a]}]"}, "downloads a file"},
		"a schema":             {files{top: "openapi: {path: URL/schema.json}"}, "downloads a file"},
		"a transformer":        {files{top: "transformers: [URL/t.yaml]"}, "remote generator or transformer"},
		"a built-in transformer": {
			files{top: "transformers: [t.yaml]", "web/t.yaml": "{apiVersion: builtin, kind: PatchTransformer, metadata: {name: t}, path: URL/patch.yaml}"}, "with a URL",
		},
		"a function": {
			files{
				top: "generators: [f.yaml]", "web/f.yaml": "apiVersion: example.com/v1\nkind: Function\nmetadata:\n  name: f\n  annotations:\n" +
					"    config.kubernetes.io/function: 'exec: {path: touch, args: [" + trace + "]}'",
			},
			"runs the plugin Function",
		},
		"a component of Flux": {files{"web/a.yaml": flux("Kustomization", "path: app, components: [URL/git//c], "+fromGit), "app/a.yaml": pool("a", "1")}, "remote resource"},
		"a dependency": {
			files{"web/Chart.yaml": "{apiVersion: v2, name: c, version: 1.0.0, dependencies: [{name: d, version: 1.0.0, repository: URL}]}"}, "depends on d",
		},
		"a chart of Flux":     {files{"web/a.yaml": flux("HelmRelease", "chart: {spec: {chart: c, sourceRef: {kind: HelmRepository}}}")}, "do not come from a GitRepository"},
		"a chart of Argo CD":  {files{"web/a.yaml": application("chart: c, repoURL: URL")}, "its chart c is not in the checkout"},
		"a values file":       {files{"web/a.yaml": application("path: c, helm: {valueFiles: [URL/v.yaml]}")}, "downloads a values file"},
		"a plugin of Argo CD": {files{"web/a.yaml": application("path: c, plugin: {}")}, "spec.source.plugin is not supported"},
		"Jsonnet":             {files{"web/a.yaml": application("path: app"), "app/a.jsonnet": "{}"}, "needs Jsonnet"},
		"another repository":  {files{"web/a.yaml": application("path: web, repoURL: URL/other.git")}, "another repository"},
		"a schema of a chart": {files{"web/Chart.yaml": chartFile, "web/values.schema.json": `{"$ref": "URL/schema.json"}`}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			for path, content := range tc.files {
				tc.files[path] = strings.NewReplacer("repoURL", "repoURL", "URL", server.URL).Replace(content)
			}
			c := open(t, tc.files)
			c.URL = "https://git.example.com/fleet.git"
			switch _, err := firstFailure(c); {
			case tc.want == "" && err == nil:
			case tc.want == "", err == nil, isBroken(err), !strings.Contains(err.Error(), tc.want):
				t.Errorf("got %v, want it to say that it cannot render: %s", err, tc.want)
			}
			if _, err := os.Stat(trace); err == nil || requests.Swap(0) > 0 {
				t.Error("it has run a program or made a request")
			}
		})
	}
}

func TestNothingOutsideTheCheckoutIsRead(t *testing.T) {
	const top = "web/kustomization.yaml"
	for name, content := range map[string]files{
		"a resource":            {top: "resources: [../../outside/pool.yaml]"},
		"a patch":               {top: "patches: [{path: ../../outside/pool.yaml}]"},
		"a generated file":      {top: "configMapGenerator: [{name: a, files: [../../outside/pool.yaml]}]"},
		"a link to a file":      {"web/pool.yaml": "-> ../../outside/pool.yaml"},
		"a link to a directory": {"web": "-> ../outside"},
		"a loop of links":       {"web/a.yaml": "-> b.yaml", "web/b.yaml": "-> a.yaml"},
		"a link in a chart":     {"web/Chart.yaml": chartFile, "web/templates/pool.yaml": "-> ../../../outside/pool.yaml"},
		"the path of Flux":      {"web/a.yaml": flux("Kustomization", "path: ../outside, "+fromGit)},
		"a values file":         {"web/a.yaml": application("path: c, helm: {valueFiles: [../../outside/pool.yaml]}"), "c/Chart.yaml": chartFile},
		"a dependency":          {"web/Chart.yaml": "{apiVersion: v2, name: c, version: 1.0.0, dependencies: [{name: c, repository: 'file://../../outside'}]}"},
	} {
		t.Run(name, func(t *testing.T) {
			content["../outside/pool.yaml"], content["../outside/Chart.yaml"] = pool("outside", "1"), chartFile
			result, err := firstFailure(open(t, content))
			if err == nil || isBroken(err) || !strings.Contains(err.Error(), "the checkout") || strings.Contains(strings.Join(result.Files, " "), "outside") {
				t.Errorf("got %v with the files %q, want a refusal", err, result.Files)
			}
		})
	}
}
