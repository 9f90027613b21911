// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/windlass-dev/windlass/fleet/view/advice"
)

func TestTheObjectsOfTheToolGetTheSettingsThatTheHubChecks(t *testing.T) {
	const (
		ofRoot = "labels: {kustomize.toolkit.fluxcd.io/name: root, kustomize.toolkit.fluxcd.io/namespace: flux-system}"
		root   = "\n---\n{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: root, namespace: flux-system}, " +
			"spec: {path: ./flux, sourceRef: {kind: GitRepository, name: fleet}}}"
		waits = "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: web, namespace: flux-system}\n" +
			"spec:\n  path: ./shop/web\n  sourceRef: {kind: GitRepository, name: fleet}\n  wait: true # for the add-ons\n"
		waitCause = "Kustomization flux-system/web has wait: true, so it is not ready while a pool is held, and those that depend on it get no changes meanwhile"
		waitPatch = `kubectl --context=… patch kustomizations.kustomize.toolkit.fluxcd.io/web -n flux-system --type=merge --patch '{"spec":{"wait":false}}'`

		release = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: web, namespace: shop, " + ofRoot + "}\nspec:\n" +
			"  chart: {spec: {chart: chart, sourceRef: {kind: GitRepository, name: fleet, namespace: flux-system}}}\n" +
			"  upgrade:\n    remediation: {retries: 3}\n  values:\n    version: v1.34.3\n"
		helmCause = "HelmRelease shop/web waits for the machines and has spec.upgrade.remediation, so it would time out and undo the upgrade of the control plane"
		oldCRD    = "\n---\n{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: helmreleases.helm.toolkit.fluxcd.io}, " +
			"spec: {versions: [{name: v2, schema: {openAPIV3Schema: {properties: {spec: {properties: {upgrade: {properties: {disableWait: {}}}}}}}}}]}}"

		app = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: web, namespace: argocd}\nspec:\n" +
			"  source: {repoURL: 'https://git.example.com/fleet.git', path: shop/web}\n  syncPolicy:\n    syncOptions:\n    - CreateNamespace=true\n"
	)
	waiting := with(byFlux, "path:", "wait: true, path:")
	appliedByRoot := with(waiting, "name: web, namespace: flux-system}", "name: web, namespace: flux-system, "+ofRoot+"}") + root
	byHelm := with(byFlux, "kustomize.toolkit.fluxcd.io/name: web, kustomize.toolkit.fluxcd.io/namespace: flux-system",
		"helm.toolkit.fluxcd.io/name: web, helm.toolkit.fluxcd.io/namespace: shop") + root + "\n---\n" + release
	cluster, _, _ := strings.Cut(appliedByArgoCD, "\n---\n")
	releaseMarker := with(release, "v1.34.3", "v1.34.3 # windlass: ${version}")
	for name, tc := range map[string]struct {
		objects string
		// before and after are the files in flux. An absent one stays as it is.
		before, after tree
		want          []string
	}{
		"nothing is needed": {objects: byFlux},
		"a Kustomization in the checkout": {
			appliedByRoot,
			tree{"web.yaml": waits},
			tree{"web.yaml": with(waits, "wait: true", "wait: false")},
			[]string{"Edited flux/web.yaml to set spec.wait to false, because " + waitCause + "."},
		},
		"the edit of an earlier run": {objects: appliedByRoot, before: tree{"web.yaml": with(waits, "wait: true", "wait: false")}},
		"a patch sets the field": {
			appliedByRoot,
			tree{"web.yaml": with(waits, "wait: true", "prune: true"), "slow.yaml": waits, "kustomization.yaml": "resources: [web.yaml]\npatches: [{path: slow.yaml}]"},
			tree{"slow.yaml": with(waits, "wait: true", "wait: false")},
			[]string{"Edited flux/slow.yaml to set spec.wait to false, because " + waitCause + "."},
		},
		"a patch sets it for applications too": {
			appliedByRoot,
			tree{
				"web.yaml": waits, "apps.yaml": with(waits, "name: web", "name: apps", "shop/web", "apps"),
				"slow.yaml":          "{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: all}, spec: {wait: true}}",
				"kustomization.yaml": "resources: [web.yaml, apps.yaml]\npatches: [{path: slow.yaml, target: {kind: Kustomization}}]",
			},
			nil,
			[]string{"Warning: " + waitCause + ". Set its spec.wait to false in flux/web.yaml, or in the patch that overrides that file."},
		},
		"a Kustomization from another repository": {
			objects: with(appliedByRoot, "./flux, sourceRef: {kind: GitRepository", "./flux, sourceRef: {kind: OCIRepository"),
			want:    []string{"Warning: " + waitCause + ". In the source of Kustomization flux-system/root, which applies it, set its spec.wait to false."},
		},
		"a Kustomization that nothing applies": {objects: waiting, want: []string{waitCause + ". A step below changes it.", waitPatch}},
		"a copy of one that nothing applies": {
			waiting,
			tree{"web.yaml": waits},
			tree{"web.yaml": with(waits, "wait: true", "wait: false")},
			[]string{"Edited flux/web.yaml to set spec.wait to false, because " + waitCause + ".", waitPatch},
		},
		"a HelmRelease that waits and remediates": {
			byHelm,
			tree{"web.yaml": release},
			tree{"web.yaml": with(releaseMarker, "upgrade:\n", "upgrade:\n    disableWait: true\n    strategy:\n      name: RetryOnFailure\n")},
			[]string{"Edited flux/web.yaml to set spec.upgrade.disableWait to true and spec.upgrade.strategy.name to RetryOnFailure, because " + helmCause + "."},
		},
		"a Flux without that strategy": {
			byHelm + oldCRD,
			tree{"web.yaml": release},
			tree{"web.yaml": releaseMarker},
			[]string{"Refused: " + helmCause + "; set its spec.upgrade.strategy.name to RetryOnFailure, and spec.upgrade.disableWait to true"},
		},
		"an Application gets no automated sync": {
			cluster + "\n---\n" + app,
			tree{"web.yaml": app},
			tree{"web.yaml": with(app, "syncOptions:\n", "syncOptions:\n    - ServerSideApply=true\n")},
			[]string{
				"Warning: Application argocd/web has no spec.syncPolicy.automated, so the control plane is upgraded whenever it is synced, even outside a window",
				`Edited flux/web.yaml to set spec.syncPolicy.syncOptions to ["ServerSideApply=true","CreateNamespace=true"], because Application argocd/web ` +
					"uses client-side apply, which can remove the holds on the pools of a ClusterClass.",
				`kubectl --context=… patch applications.argoproj.io/web -n argocd --type=merge --patch ` +
					`'{"spec":{"syncPolicy":{"syncOptions":["ServerSideApply=true","CreateNamespace=true"]}}}'`,
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			files := map[string]string{
				"shop/web/all.yaml": manifest, "chart/Chart.yaml": chartManifest, "chart/templates/a.yaml": with(manifest, "v1.34.3", "{{ .Values.version }}"),
			}
			for name, text := range tc.before {
				files["flux/"+name] = text
			}
			result := draft(t, request(t, tc.objects, files))
			got := tree{}
			for name, data := range result.files {
				if name, found := strings.CutPrefix(name, "flux/"); found {
					got[name] = string(data)
				}
			}
			if diff := cmp.Diff(tc.after, got, cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("files (-want +got):\n%s", diff)
			}
			_, text, _ := strings.Cut(result.Text(), "${version}\n")
			for _, step := range result.Steps("fleet", true) {
				if step.Tool == advice.MemberKubectl {
					text += step.Command("", "")
				}
			}
			if diff := cmp.Diff(strings.Join(tc.want, " "), strings.Join(strings.Fields(text), " ")); diff != "" {
				t.Errorf("text (-want +got):\n%s\n%s", diff, result.Text())
			}
		})
	}
}

func TestAPatchIsMergedInTheStyleOfItsDocument(t *testing.T) {
	const patch = `{"spec":{"upgrade":{"wait":false,"options":["A=1"]}}}`
	for before, want := range map[string]string{
		"kind: X\n":                                         "kind: X\nspec:\n  upgrade:\n    wait: false\n    options:\n      - A=1\n",
		"spec: # Größe\r\n    a: b\r\n":                     "spec: # Größe\r\n    upgrade:\r\n      wait: false\r\n      options:\r\n        - A=1\r\n    a: b\r\n",
		"spec: {ä: ö, upgrade: {}}":                         "spec: {ä: ö, upgrade: {wait: false, options: [A=1]}}",
		"spec: {ä: ö, upgrade: {wait: true, options: [B]}}": "spec: {ä: ö, upgrade: {wait: false, options: [A=1, B]}}",
		"spec: {upgrade: {wait: false, options: [A=1]}}":    "spec: {upgrade: {wait: false, options: [A=1]}}",
		"spec:\n  upgrade:\n":                               "",
		"base: &a {x: y}\nspec: *a\n":                       "",
	} {
		c := open(t, map[string]string{"a.yaml": before})
		got := ""
		if edits, found := mergeInto(documentsOf("a.yaml", []byte(before))[0], splitLines("a.yaml", before), patch); found {
			got = string(c.apply(append(edits, edit{path: "a.yaml"}))["a.yaml"])
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%q (-want +got):\n%s", before, diff)
		}
	}
}
