// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func open(t *testing.T, files map[string]string) *Checkout {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "clone")
	for name, content := range files {
		name = filepath.Join(dir, name)
		err := os.MkdirAll(filepath.Dir(name), 0o755)
		if target, isLink := strings.CutPrefix(content, "-> "); isLink && err == nil {
			err = os.Symlink(target, name)
		} else if err == nil {
			err = os.WriteFile(name, []byte(content), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	c, err := Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	return c
}

func pool(name, version string) string {
	return "apiVersion: example.com/v1\nkind: Pool\nmetadata:\n  name: " + name + "\nspec:\n  version: " + version + "\n"
}

func TestAnEditChangesTheRenderedObjects(t *testing.T) {
	const git = "sourceRef: {kind: GitRepository, name: git}"
	tests := map[string]struct{ edited, content, want string }{
		"manifests": {"web.yaml", pool("web-OLD", "OLD"), "Pool web-OLD metadata.name web-NEW, Pool web-OLD spec.version NEW"},
		"an overlay": {
			"web/kustomization.yaml", "resources: [../base]\npatches:\n- target: {kind: Pool}\n  patch: '- {op: add, path: /spec/version, value: OLD}'",
			"Pool web spec.version NEW",
		},
		"postBuild": {
			"web.yaml", "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: web}\n" +
				"spec: {path: ./plain, targetNamespace: shop, " + git + ", postBuild: {substitute: {V: OLD}}}",
			"Kustomization web spec.postBuild.substitute.V NEW, Pool shop/web spec.version NEW",
		},
		"a HelmRelease": {
			"web.yaml", "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: web}\n" +
				"spec: {chart: {spec: {chart: ./chart, " + git + "}}, values: {v: OLD}}",
			"HelmRelease web spec.values.v NEW, Pool web spec.version NEW",
		},
		"the values file of an Application": {"values/web.yaml", "v: OLD", "Pool shop/app spec.version NEW"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			c := open(t, map[string]string{
				tc.edited:                 tc.content,
				"base/kustomization.yaml": "resources: [pool.yaml]", "base/pool.yaml": pool("web", "base"),
				"plain/pool.yaml":  pool("web", "${V:=none}"),
				"chart/Chart.yaml": "{apiVersion: v2, name: c, version: 1.0.0}", "chart/templates/p.yaml": pool("{{ .Release.Name }}", "{{ .Values.v }}"),
				"app.yaml": "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: app}\n" +
					"spec: {destination: {namespace: shop}, source: {path: chart, helm: {valueFiles: [../values/web.yaml]}}}",
			})
			source := c.Infer(tc.edited)[0]
			before, err := c.Render(source, nil)
			if err != nil {
				t.Fatal(err)
			}
			after, err := c.Render(source, map[string][]byte{tc.edited: []byte(strings.ReplaceAll(tc.content, "OLD", "NEW"))})
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, change := range compare(before, after).Changed {
				for _, field := range change.Fields {
					got = append(got, change.Before.ID().String()+" "+field.Path+" "+field.After)
				}
			}
			if diff := cmp.Diff(tc.want, strings.Join(got, ", ")); diff != "" {
				t.Errorf("(-want +got):\n%s\nfailures: %v", diff, after.Failures)
			}
		})
	}
}

func TestABrokenBuildDiffersFromOneThatCannotBeRendered(t *testing.T) {
	const refused = "could not render web, because "
	for kustomization, want := range map[string]string{
		"resources: [missing.yaml]":                "web does not build: ",
		"resources: [file:///nowhere/base]":        refused + "web/kustomization.yaml has a remote resource",
		"resources: [../../outside.yaml]":          refused + "a kustomization names a path outside the checkout",
		"resources: [link.yaml]":                   refused + "web/link.yaml is outside the checkout",
		"generators: [pool.yaml]":                  refused + "web/kustomization.yaml runs the plugin Pool",
		"helmCharts: [{name: c}]":                  refused + "web/kustomization.yaml runs the helm program",
		"resources: [pool.yaml, ../web/pool.yaml]": "web does not build: ",
	} {
		t.Run(kustomization, func(t *testing.T) {
			c := open(t, map[string]string{
				"web/kustomization.yaml": kustomization, "web/pool.yaml": pool("web", "v1"),
				"web/link.yaml": "-> ../../outside.yaml", "../outside.yaml": pool("outside", "v1"),
			})
			_, err := c.Render(Source{Path: "web"}, nil)
			if err == nil || !strings.HasPrefix(err.Error(), want) || isBroken(err) == strings.HasPrefix(want, refused) {
				t.Errorf("got %v, want %s", err, want)
			}
		})
	}
}
