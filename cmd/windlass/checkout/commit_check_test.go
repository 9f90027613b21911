// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout_test

import (
	"errors"
	"maps"
	"os"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/checkout"
	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

const (
	url         = "https://git.example.com/fleet.git"
	byFlux      = "Kustomization flux/eu"
	markVersion = "v1.33.4 # windlass: ${version}"
	markName    = "os-1 # windlass: os-${values.image}"
	keep        = "\n  annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}"
)

type files = map[string]string

func pool(cluster, version, template string) string {
	return "---\napiVersion: cluster.x-k8s.io/v1beta2\nkind: MachineDeployment\nmetadata:\n  name: " + cluster + "\nspec:\n  clusterName: " + cluster +
		"\n  template:\n    spec:\n      version: " + version + "\n      infrastructureRef:\n        kind: RackMachineTemplate\n        name: " + template + "\n"
}

func template(name string) string {
	return "---\napiVersion: infrastructure.cluster.x-k8s.io/v1\nkind: RackMachineTemplate\nmetadata:\n  name: " + name + "\n"
}

func kustomization(path, more string) string {
	return "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: eu, namespace: flux}\nspec:\n  path: " + path +
		"\n  sourceRef: {kind: GitRepository, name: fleet}\n  " + more + "\n"
}

// withVariable has the version of eu in a variable of Flux, and these objects.
func withVariable(objects string) files {
	return files{"eu/flux.yaml": kustomization("shared", "postBuild:\n    substitute:\n      V: "+markVersion), "shared/all.yaml": objects}
}

func helmRelease(source string) string {
	return "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: eu}\nspec:\n  chart: {spec: {chart: chart, sourceRef: {kind: " +
		source + ", name: fleet}}}\n  values:\n    version: " + markVersion + "\n    os: " + markName + "\n"
}

func withChart(content string) files {
	return files{
		"eu/release.yaml": helmRelease("GitRepository"), "chart/Chart.yaml": "{apiVersion: v2, name: chart, version: 1.0.0}", "chart/templates/all.yaml": content,
	}
}

func declared(name, tool string) findings.DeclaredCluster {
	wc := &fleetv1.WorkloadCluster{Spec: fleetv1.WorkloadClusterSpec{ManagementCluster: "mgmt", Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: name}}}
	wc.Name = name
	wc.Status.ControlPlane = &fleetv1.OwnerStatus{Kind: "KubeadmControlPlane", Name: name, Version: "v1.33.4"}
	wc.Status.GitOps = &fleetv1.GitOpsStatus{Object: tool}
	return findings.DeclaredCluster{Cluster: wc, Path: name}
}

// open returns a Checker for some files, and the commit of v1.33.5 for the cluster eu.
func open(t *testing.T, content files, tool string) (*checkout.CommitChecker, findings.CommitPrediction) {
	t.Helper()
	dir, tree := t.TempDir(), fstest.MapFS{}
	for name, data := range content {
		tree[name] = &fstest.MapFile{Data: []byte(data)}
	}
	must(t, os.CopyFS(dir, tree))
	eu := declared("eu", tool)
	predicted := findings.CommitPrediction{DeclaredCluster: eu, Others: []findings.DeclaredCluster{eu, declared("us", "")}}
	own, err := git.ReadCheckout(dir, "eu")
	must(t, err)
	scanned, err := commit.NewScanner(nil, nil).Scan(eu.Cluster, "eu", own)
	must(t, err)
	predicted.Edits, err = upgrade.Edits(scanned.Markers, &fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{
		Owners: []fleetv1.UpgradeOwner{{Version: "v1.33.5"}}, ClusterAPI: &fleetv1.ClusterAPITarget{},
		Repository: &fleetv1.UpgradeRepository{Values: map[string]string{"image": "2"}},
	}}, eu.Cluster)
	must(t, err)
	c, err := checkout.NewCommitChecker(dir, url)
	must(t, err)
	t.Cleanup(func() { _ = c.Close() })
	c.Now = func() time.Time { return time.Time{} }
	c.Chain = func(*fleetv1.WorkloadCluster) ([]checkout.Applier, error) { return nil, nil }
	return c, predicted
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// wantRendering compares the source, and the start of each warning and note.
func wantRendering(t *testing.T, r findings.Rendering, want ...string) {
	t.Helper()
	got := []string{r.Source}
	for _, warning := range r.Warnings {
		got = append(got, "warning: "+warning)
	}
	got = append(got, r.Notes...)
	for i := 1; i < min(len(got), len(want)); i++ {
		if strings.HasPrefix(got[i], want[i]) {
			got[i] = want[i]
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestARenderedCommitIsJudged(t *testing.T) {
	const (
		notRendered = "the commit is not rendered: "
		deletes     = " deletes the old RackMachineTemplate os-1, so a held pool"
		besides     = "besides versions, images and template names, the commit "
	)
	marked := pool("eu", markVersion, markName) + template(markName)
	chart := pool("eu", "{{ .Values.version }}", "{{ .Values.os }}") + template("{{ .Values.os }}")
	const imageOperation = "    - op: add\n      path: /spec/image\n      value: os-1 # windlass: os-${values.image}\n"
	inlinePatch := func(operations string) files {
		return files{
			"eu/all.yaml":           pool("eu", markVersion, "other") + template("os") + "spec: {}\n",
			"eu/kustomization.yaml": "resources: [all.yaml]\npatches:\n- target: {kind: RackMachineTemplate}\n  patch: |-\n" + operations,
		}
	}
	for name, tc := range map[string]struct {
		files files
		tool  string
		want  []string
	}{
		"manifests":                {files{"eu/all.yaml": marked}, "", []string{"eu"}},
		"Argo CD keeps a template": {files{"eu/all.yaml": marked}, "Application argocd/eu", []string{"eu"}},
		"Flux may prune":           {files{"eu/all.yaml": marked}, byFlux, []string{"eu", "with prune: true, " + byFlux + deletes}},
		"Flux prunes": {
			files{"eu/all.yaml": marked, "flux.yaml": kustomization("eu", "prune: true")}, byFlux, []string{byFlux, "warning: " + byFlux + deletes},
		},
		"Flux does not prune": {files{"eu/all.yaml": marked, "flux.yaml": kustomization("eu", "prune: false")}, byFlux, []string{byFlux}},
		"a kept template":     {files{"eu/all.yaml": pool("eu", markVersion, markName) + template(markName+keep)}, byFlux, []string{"eu"}},
		"a template of no pool": {
			files{"eu/all.yaml": pool("eu", markVersion, "other") + template(markName), "flux.yaml": kustomization("eu", "prune: true")}, byFlux, []string{byFlux},
		},
		"only an image in an inline patch": {inlinePatch(imageOperation), "", []string{"eu", "warning: the commit changes RackMachineTemplate os, which keeps its name"}},
		"an image and a name in inline patches": {
			inlinePatch(imageOperation + "    - op: replace\n      path: /metadata/name\n      value: os # windlass: os-${values.image}\n"), "", []string{"eu"},
		},
		"Helm deletes a template": {withChart(chart), "", []string{"HelmRelease eu", "warning: HelmRelease eu" + deletes}},
		"Helm keeps a template":   {withChart(chart + "  annotations: {helm.sh/resource-policy: keep}"), "", []string{"HelmRelease eu"}},
		"a chart that fails": {
			withChart(`{{ if ne .Values.version "v1.33.4" }}{{ fail "no image" }}{{ end }}`), "", []string{"", "warning: after the commit, HelmRelease eu does not build"},
		},
		"a chart that derives more": {
			withChart(pool("eu", "{{ .Values.version }}", "os") + `  paused: {{ eq .Values.version "v1.33.5" }}`), "",
			[]string{"HelmRelease eu", besides + "changes spec.paused of MachineDeployment eu"},
		},
		"a chart from a registry": {files{"eu/all.yaml": helmRelease("HelmRepository")}, "", []string{"", notRendered + "could not render HelmRelease eu"}},
		"values without a chart":  {files{"eu/values.yaml": "version: " + markVersion}, "", []string{"", notRendered + "its files are not Kubernetes objects"}},
		"a remote base": {
			files{"eu/all.yaml": marked, "eu/kustomization.yaml": "resources: [all.yaml, 'file:///base']"},
			"",
			[]string{"", notRendered + "without the commit, could not render eu"},
		},
		"a build that fails already": {
			files{"eu/all.yaml": marked, "eu/kustomization.yaml": "resources: [all.yaml, gone.yaml]"},
			"",
			[]string{"", notRendered + "without the commit, eu does not build"},
		},
		"an unused file": {
			files{"eu/unused.yaml": marked, "eu/all.yaml": template("os"), "eu/kustomization.yaml": "resources: [all.yaml]"},
			"",
			[]string{"", notRendered + "it changes none of the objects"},
		},
		"the target of a patch is renamed": {
			files{
				"base/kustomization.yaml": "resources: [all.yaml]", "base/all.yaml": pool("eu", "v1.33.1", "os-1") + template("os-1"),
				"eu/kustomization.yaml": "resources: [../base]\npatches: [{path: patch.yaml}]", "eu/patch.yaml": marked,
			},
			byFlux,
			[]string{"", "warning: after the commit, eu does not build", "with prune: true, " + byFlux + deletes},
		},
		"an unmarked reference": {
			files{"eu/all.yaml": pool("eu", markVersion, "os-1") + template(markName)},
			"",
			[]string{"eu", "warning: the commit renames RackMachineTemplate os-1, but MachineDeployment eu still refers"},
		},
		"a variable": {withVariable(pool("eu", "${V}", "os") + pool("us", "v1.33.4", "os")), "", []string{byFlux}},
		"a variable of two clusters": {
			withVariable(pool("eu", "${V}", "os") + pool("us", "${V}", "os")), "",
			[]string{byFlux, "warning: the commit also reaches cluster us: it changes spec.template.spec.version of MachineDeployment us"},
		},
		"a cluster with another name in Git": {withVariable(pool("base", "${V}", "os")), "", []string{byFlux}},
		"a variable in the name of a pool": {
			withVariable(strings.Replace(pool("eu", "${V}", "os"), "name: eu", "name: eu-${V}", 1)), "",
			[]string{byFlux, "warning: the commit renames MachineDeployment eu-v1.33.4 to eu-v1.33.5"},
		},
		"a variable of an add-on": {
			withVariable(pool("eu", "${V}", "os") + "---\n{apiVersion: v1, kind: Pod, metadata: {name: proxy}, spec: {image: 'proxy:${V}'}}"), "",
			[]string{byFlux, besides + "changes spec.image of Pod proxy"},
		},
		"the base of another cluster": {
			files{
				"eu/all.yaml": pool("eu", markVersion, "os"), "eu/kustomization.yaml": "resources: [all.yaml]",
				"us/kustomization.yaml": "resources: [../eu]\nnamespace: us\npatches:\n- target: {name: eu}\n  patch: '- {op: add, path: /spec/clusterName, value: us}'",
			},
			"",
			[]string{"eu", "warning: the commit also reaches cluster mgmt/shop/us"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			c, predicted := open(t, tc.files, tc.tool)
			wantRendering(t, c.Check(predicted), tc.want...)
		})
	}
}

func TestACommitThatFluxWouldNotPackageIsRefused(t *testing.T) {
	for strategy, want := range map[string]findings.Rendering{
		"Revision": {Source: "HelmRelease eu"},
		"ChartVersion": {Refusal: "HelmRelease eu ignores a commit to eu/values.yaml until the version of its chart changes; set its " +
			"spec.chart.spec.reconcileStrategy to Revision"},
	} {
		all := withChart(pool("eu", "{{ .Values.version }}", "os"))
		all["eu/values.yaml"] = "version: " + markVersion
		all["eu/release.yaml"] = "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: eu}, spec: {chart: {spec: {chart: chart, " +
			"sourceRef: {kind: GitRepository, name: fleet}, valuesFiles: [eu/values.yaml], reconcileStrategy: " + strategy + "}}}}"
		c, predicted := open(t, all, "")
		if diff := cmp.Diff(want, c.Check(predicted)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", strategy, diff)
		}
	}
}

func TestTheObjectInTheManagementClusterDecides(t *testing.T) {
	c, predicted := open(t, files{"eu/all.yaml": pool("eu", markVersion, markName) + template(markName)}, byFlux)
	object := &unstructured.Unstructured{}
	must(t, yaml.Unmarshal([]byte(kustomization("eu", "prune: true\n  postBuild: {substituteFrom: [{kind: Secret, name: site}]}")), object))
	c.Chain = func(*fleetv1.WorkloadCluster) ([]checkout.Applier, error) {
		return []checkout.Applier{{Object: object, Origins: []checkout.Origin{{URL: "ssh://git@git.example.com/fleet"}}}}, nil
	}
	const missing = "the commit is rendered without Secret flux/site"
	wantRendering(t, c.Check(predicted), byFlux, "warning: "+byFlux+" deletes", missing)

	predicted.Cluster.Status.GitOps.Read = true // The hub has its own warning.
	wantRendering(t, c.Check(predicted), byFlux, missing)
}

func TestAnUnreadToolIsNoted(t *testing.T) {
	c, predicted := open(t, files{"eu/all.yaml": pool("eu", markVersion, "os")}, byFlux)
	c.Chain = func(*fleetv1.WorkloadCluster) ([]checkout.Applier, error) { return nil, errors.New("forbidden") }
	wantRendering(t, c.Check(predicted), "eu", "rendering has used only the checkout, and not the objects of its GitOps tool: forbidden")
}

func TestAStepIsRenderedOnTopOfTheEarlierOnes(t *testing.T) {
	c, predicted := open(t, files{"eu/all.yaml": pool("eu", markVersion, markName) + template(markName)}, byFlux)
	predicted.Earlier, predicted.Edits = predicted.Edits, nil
	for _, e := range predicted.Earlier {
		predicted.Edits = append(predicted.Edits, commit.Edit{Marker: e.After(""), To: e.To + "0"})
	}
	wantRendering(t, c.Check(predicted), "eu", "with prune: true, "+byFlux+" deletes the old RackMachineTemplate os-2,")
}

func TestAScriptInABaseMustChange(t *testing.T) {
	const controlPlane = "apiVersion: controlplane.cluster.x-k8s.io/v1beta2\nkind: KubeadmControlPlane\n" +
		"metadata: {name: eu, labels: {cluster.x-k8s.io/cluster-name: eu}}\nspec:\n"
	const script = "  kubeadmConfigSpec:\n    preKubeadmCommands:\n    - install "
	content := files{
		"base/kustomization.yaml": "resources: [all.yaml]", "base/all.yaml": controlPlane + script + "v1.33.4",
		"eu/kustomization.yaml": "resources: [../base]\npatches: [{path: patch.yaml}]",
	}
	for more, want := range map[string][]string{
		"":                   {"eu", "warning: after the commit, spec.kubeadmConfigSpec.preKubeadmCommands[0] of KubeadmControlPlane eu still has 1.33.4"},
		script + markVersion: {"eu"},
	} {
		maps.Copy(content, files{"eu/patch.yaml": controlPlane + "  version: " + markVersion + "\n" + more})
		c, predicted := open(t, content, "")
		predicted.Cluster.Status.ControlPlane.KubeletSource = &fleetv1.KubeletSource{
			Type: fleetv1.KubeletScript, Object: "KubeadmControlPlane/eu", Field: "spec.kubeadmConfigSpec.preKubeadmCommands[0]",
		}
		wantRendering(t, c.Check(predicted), want...)
	}
}

func TestRenderingEndsWithItsBudget(t *testing.T) {
	c, predicted := open(t, files{"eu/all.yaml": pool("eu", markVersion, "os")}, "")
	var now time.Time
	c.Now = func() time.Time {
		now = now.Add(3 * time.Minute)
		return now
	}
	wantRendering(t, c.Check(predicted), "eu")
	wantRendering(t, c.Check(predicted), "", "the commit is not rendered: rendering has used up")
}
