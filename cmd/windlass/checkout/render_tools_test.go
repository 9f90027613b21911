// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestEachToolReadsItsFiles(t *testing.T) {
	const settings = "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: site, namespace: flux}, data: {V: v2, values.yaml: 'v: v2'}}\n"
	kustomization := func(spec string) string { return flux("Kustomization", "path: app, "+fromGit+", "+spec) }
	release := func(spec string) string {
		return flux("HelmRelease", "chart: {spec: {chart: chart, "+fromGit+"}}, "+spec)
	}
	repository := func(spec string) string {
		return "---\n{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: git, namespace: flux}, spec: {" + spec + "}}\n"
	}
	kept := func(annotation string) string {
		return "{apiVersion: example.com/v1, kind: Pool, metadata: {name: a, annotations: {" + annotation + "}}, spec: {version: v1}}"
	}
	for name, tc := range map[string]struct {
		applier string
		files   files
		want    []string
	}{
		"Flux reads subdirectories": {
			kustomization("prune: true"),
			files{"app/a.yaml": pool("a", "v1"), "app/sub/b.yml": pool("b", "v1"), "app/.sops.yaml": "keys: []"},
			[]string{"Pool a v1 from app/a.yaml, pruned", "Pool b v1 from app/sub/b.yml, pruned"},
		},
		"a .sourceignore": {
			kustomization(""), files{"app/a.yaml": pool("a", "v1"), "app/b.yaml": pool("b", "v1"), ".sourceignore": "b.yaml"}, []string{"Pool a v1 from app/a.yaml"},
		},
		"spec.ignore of the GitRepository": {
			kustomization("") + repository("ignore: values.yaml"),
			files{"app/a.yaml": pool("a", "v1"), "app/values.yaml": "v: v1"},
			[]string{"Pool a v1 from app/a.yaml"},
		},
		"an annotation for Flux": {
			kustomization("prune: true"), files{"app/a.yaml": kept("kustomize.toolkit.fluxcd.io/prune: disabled")}, []string{"Pool a v1 from app/a.yaml"},
		},
		"a duplicate": {
			kustomization(""),
			files{"app/a.yaml": pool("a", "v1"), "app/b.yaml": pool("a", "v1")},
			[]string{"Kustomization flux/web does not build: Pool a is declared twice, in app/a.yaml and in app/b.yaml"},
		},
		"variables of a ConfigMap": {
			kustomization("postBuild: {substituteFrom: [{kind: ConfigMap, name: site}]}") + settings,
			files{"app/a.yaml": pool("a", "${V}")},
			[]string{"Pool a v2 from app/a.yaml"},
		},
		"variables of a missing Secret": {
			kustomization("postBuild: {substituteFrom: [{kind: Secret, name: site}]}"),
			files{"app/a.yaml": pool("a", "${V:=v1}"), "app/b.yaml": pool("b", "${V}")},
			[]string{"Pool a v1 from app/a.yaml", "Pool b ${V} from app/b.yaml", "Secret flux/site"},
		},
		"values of a ConfigMap": {
			release("valuesFrom: [{kind: ConfigMap, name: site}]") + settings, nil, []string{"Pool flux/web v2 from chart/templates/a.yaml, pruned"},
		},
		"inline values win": {
			release("valuesFrom: [{kind: ConfigMap, name: site}], values: {v: v3}") + settings, nil, []string{"Pool flux/web v3 from chart/templates/a.yaml, pruned"},
		},
		"an annotation for Helm": {
			release(""), files{"chart/templates/a.yaml": kept("helm.sh/resource-policy: keep")}, []string{"Pool flux/a v1 from chart/templates/a.yaml"},
		},
		"Argo CD does not recurse": {
			application("path: app"), files{"app/a.yaml": pool("a", "v1"), "app/sub/b.yaml": pool("b", "v1")}, []string{"Pool a v1 from app/a.yaml"},
		},
		"Argo CD recurses and excludes": {
			application("path: app, directory: {recurse: true, exclude: a.yaml}"),
			files{"app/a.yaml": pool("a", "v1"), "app/sub/b.yaml": pool("b", "v1")},
			[]string{"Pool b v1 from app/sub/b.yaml"},
		},
		"a prefix of Argo CD": {
			application("path: app, kustomize: {namePrefix: eu-}"),
			files{"app/a.yaml": pool("a", "v1"), "app/kustomization.yaml": "resources: [a.yaml]"},
			[]string{"Pool eu-a v1 from app/a.yaml"},
		},
		"a missing component that Flux ignores": {
			kustomization("components: [../extra], ignoreMissingComponents: true"),
			files{"app/a.yaml": pool("a", "v1"), "app/kustomization.yaml": "resources: [a.yaml]"},
			[]string{"Pool a v1 from app/a.yaml"},
		},
		"a chart that asks for Cluster API": {
			release("values: {v: v2}"),
			files{"chart/templates/a.yaml": `{{ if .Capabilities.APIVersions.Has "cluster.x-k8s.io/v1beta2" }}` + "\n" + pool("a", "v1") + "\n{{ end }}"},
			[]string{"Pool flux/a v1 from chart/templates/a.yaml, pruned"},
		},
		"the name of the Application in a values file": {
			application("path: chart, helm: {valueFiles: [$ARGOCD_APP_NAME.yaml]}"), files{"chart/web.yaml": "v: v2"}, []string{"Pool web v2 from chart/templates/a.yaml"},
		},
		"a pattern of values files": {
			application("path: chart, helm: {valueFiles: ['sites/*.yaml'], ignoreMissingValueFiles: true}"),
			files{"chart/sites/a.yaml": "v: v2"},
			[]string{"could not render Application web, because its valueFiles has the pattern or variable sites/*.yaml; list the files by name"},
		},
		"a file that overrides one Application": {
			application("path: chart"),
			files{"chart/.argocd-source-web.yaml": "helm: {parameters: [{name: v, value: v3}]}"},
			[]string{"could not render Application web, because chart/.argocd-source-web.yaml overrides its settings; move them to the Application"},
		},
		"a file that overrides another Application": {
			application("path: chart, helm: {values: 'v: v2'}"), files{"chart/.argocd-source-api.yaml": "{}"}, []string{"Pool web v2 from chart/templates/a.yaml"},
		},
		"the name of the Application in a parameter": {
			application("path: chart, helm: {parameters: [{name: v, value: $ARGOCD_APP_NAME-1}]}"), nil, []string{"Pool web web-1 from chart/templates/a.yaml"},
		},
		"a setting of a later release": {
			kustomization("interval: 5m, postBuild: {futureMode: Fast}"),
			files{"app/a.yaml": pool("a", "v1")},
			[]string{"could not render Kustomization flux/web, because its spec.postBuild.futureMode is not supported (docs/reference/rendering.md)"},
		},
		"values that Helm preserves": {
			release("upgrade: {disableWait: true, preserveValues: true}"), nil,
			[]string{"could not render HelmRelease flux/web, because its spec.upgrade.preserveValues is not supported (docs/reference/rendering.md)"},
		},
		"a literal value": {
			release("valuesFrom: [{kind: ConfigMap, name: site, valuesKey: V, targetPath: v, literal: true}]") + strings.Replace(settings, "V: v2", `V: 'a\b'`, 1),
			nil,
			[]string{`Pool flux/web a\b from chart/templates/a.yaml, pruned`},
		},
		"defaults without a variable": {
			kustomization("postBuild: {substituteStrategy: Always}"), files{"app/a.yaml": pool("a", "${V:=v1}")}, []string{"Pool a v1 from app/a.yaml"},
		},
		"Flux ignores the replicas": {
			kustomization("ignore: [{paths: [/spec/replicas], target: {kind: Pool}}]"), files{"app/a.yaml": pool("a", "v1")}, []string{"Pool a v1 from app/a.yaml"},
		},
		"Flux ignores the version": {
			kustomization("ignore: [{paths: [/spec/topology]}]"),
			files{"app/a.yaml": pool("a", "v1")},
			[]string{`could not render Kustomization flux/web, because its spec.ignore has "/spec/topology", so Flux may not apply a new version`},
		},
		"another repository in another directory": {
			kustomization("") + repository("include: [{repository: {name: shared}}]"), files{"app/a.yaml": pool("a", "v1")}, []string{"Pool a v1 from app/a.yaml"},
		},
		"another repository in the path": {
			kustomization("") + repository("include: [{repository: {name: shared}, toPath: app/shared}]"),
			files{"app/a.yaml": pool("a", "v1")},
			[]string{"could not render Kustomization flux/web, because its GitRepository includes another repository at app/shared"},
		},
		"a sparse checkout of a part of the path": {
			kustomization("") + repository("sparseCheckout: [app/eu]"),
			files{"app/a.yaml": pool("a", "v1")},
			[]string{"could not render Kustomization flux/web, because spec.sparseCheckout of its GitRepository has only a part of app"},
		},
		"a parameter of Argo CD": {
			application("path: chart, helm: {values: 'v: v2', parameters: [{name: v, value: v3}]}"), nil, []string{"Pool web v3 from chart/templates/a.yaml"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			all := files{"web.yaml": tc.applier, "chart/Chart.yaml": chartFile, "chart/templates/a.yaml": pool("{{ .Release.Name }}", "{{ .Values.v }}")}
			maps.Copy(all, tc.files)
			result, err := open(t, all).Render(Source{Path: "web.yaml"}, nil)
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, o := range result.Objects {
				version, isPool, _ := unstructured.NestedString(o.Object, "spec", "version")
				if !isPool {
					continue
				}
				got = append(got, fmt.Sprintf("%s %s from %s", o.ID(), version, o.File))
				if o.Pruned {
					got[len(got)-1] += ", pruned"
				}
			}
			for _, failure := range result.Failures {
				got = append(got, failure.Error())
			}
			if diff := cmp.Diff(tc.want, append(got, result.Missing...)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestVariablesAreSubstituted(t *testing.T) {
	in := inputs{Variables: map[string]string{"V": "v1.33.4", "NAME": "Edge"}}
	for text, want := range map[string]string{
		"${V} $V $${V}": "v1.33.4 $V ${V}", "${NONE}": "", "${NONE:=${V}}": "v1.33.4", "${V:-other}": "v1.33.4",
		"${V#v}": "1.33.4", "${V##*.}": "4", "${V%.*}": "v1.33", "${V%%.*}": "v1", "${V:1:4}": "1.33", "${#V}": "7",
		"${V/./-}": "v1-33.4", "${V//./-}": "v1-33-4", "${NAME,,}": "edge", "${NAME^^}": "EDGE",
	} {
		if got, err := in.substitute(text); got != want || err != nil {
			t.Errorf("%s gives %q, %v; want %q", text, got, err, want)
		}
	}
}

func TestAVariableOfAMissingInputStaysAsItsName(t *testing.T) {
	in := inputs{Variables: map[string]string{"V": "v1.33.4"}, Missing: []string{"Secret settings"}}
	for text, want := range map[string]string{
		"${V}-${NS}": "v1.33.4-${NS}", "${NS:2}": "${NS}", "${NS,,}": "${NS}", "${NS:=${V}}": "v1.33.4", "${NS:-shop}": "shop", "${NS=shop}": "shop", "${NS:=${OTHER}}": "${OTHER}", "$${NS:2}": "${NS:2}",
	} {
		if got, err := in.substitute(text); got != want || err != nil {
			t.Errorf("%s gives %q, %v; want %q", text, got, err, want)
		}
	}
}

func TestRenamedObjectsArePairedWithTheMostSimilarOnes(t *testing.T) {
	c := open(t, files{"all.yaml": pool("a-1", "small") + "---\n" + pool("b-1", "large") + "---\n" + pool("gone", "tiny")})
	source := Source{Path: "all.yaml"}
	before, _ := c.Render(source, nil)
	after, _ := c.Render(source, map[string][]byte{"all.yaml": []byte(pool("b-2", "large") + "---\n" + pool("a-2", "small"))})
	var got []string
	diff := compare(before, after)
	for _, change := range diff.Changed {
		got = append(got, change.Before.GetName()+" to "+change.After.GetName())
	}
	for _, o := range diff.Removed {
		got = append(got, "without "+o.GetName())
	}
	if diff := cmp.Diff([]string{"a-1 to a-2", "b-1 to b-2", "without gone"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
