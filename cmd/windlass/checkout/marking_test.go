// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

type scenario struct {
	files    tree
	clusters []clusterToMark
	// want has the lines of summary.
	want []string
}

func summary(r marking) (lines []string) {
	for _, o := range r.Clusters {
		if o.Problem != "" {
			problem, _, _ := strings.Cut(o.Problem, " does not build: ") // The rest is the text of kustomize.
			lines = append(lines, o.Cluster.Name+": "+problem)
		} else {
			lines = append(lines, fmt.Sprintf("%s: %d markers in %s %v", o.Cluster.Name, o.Markers, o.Path, o.Values))
		}
		for _, l := range o.Unsure {
			lines = append(lines, l.String())
		}
		lines = append(lines, o.Warnings...)
		if o.Patch != nil {
			lines = append(lines, o.Patch.Path+"\n"+o.Patch.Text)
		}
	}
	return lines
}

// run checks each byte of the edited files, and that a second run changes nothing and reports the same.
func run(t *testing.T, scenarios map[string]scenario) {
	t.Helper()
	for name, s := range scenarios {
		t.Run(name, func(t *testing.T) {
			first, got := mark(t, s.files, unmarked, s.clusters)
			if diff := cmp.Diff(s.want, summary(first)); diff != "" {
				t.Fatalf("outcome (-want +got):\n%s", diff)
			}
			want := tree{}
			for path, text := range s.files {
				if marked(text) != text {
					want[path] = marked(text)
				}
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Fatalf("files (-want +got):\n%s", diff)
			}
			second, edited := mark(t, s.files, marked, s.clusters)
			ignored := []cmp.Option{cmpopts.IgnoreFields(markOutcome{}, "Cluster", "Added", "Kept", "Repackaged", "Warnings", "Patch"), cmpopts.IgnoreFields(markedLine{}, "Number")}
			if diff := cmp.Diff(first.Clusters, second.Clusters, ignored...); diff != "" || len(edited) > 0 {
				t.Errorf("second run edits %v (-want +got):\n%s", edited, diff)
			}
		})
	}
}

func TestManifests(t *testing.T) {
	web := []clusterToMark{testCluster("web", "web")}
	four := []string{"web: 4 markers in web [{image ami-0a4}]"}
	annotated := func(metadata string) tree {
		return tree{"web/all.yaml": with(plain, keep, metadata)}
	}
	run(t, map[string]scenario{
		"version, image, name and reference": {tree{"web/all.yaml": plain}, web, four},
		"CRLF, quotes, a comment and no last line ending": {
			tree{"web/all.yaml": strings.TrimSuffix(with(plain, "\n", "\r\n", "v1.34.3", `"v1.34.3"  # pinned`, "ami-0a4", "'ami-0a4'"), "\r\n")}, web, four,
		},
		"a byte order mark, and comments": {
			tree{"web/all.yaml": "\ufeff# Größe: 3\n" + with(plain, "spec:\n  template:", "# v1.34.3 has ami-0a4.\nspec:\n  template:")}, web, four,
		},
		"annotations in block style":  {annotated("\n  annotations:«\n      " + pruneEntry + "»\n      team: shop"), web, four},
		"annotations in flow style":   {annotated("\n  annotations: {«" + pruneEntry + ", »team: shop}"), web, four},
		"already kept":                {annotated("\n  annotations: {" + pruneEntry + "}"), web, four},
		"Argo CD needs no annotation": {annotated(""), []clusterToMark{testCluster("web", "web", byArgoCD)}, four},
		"the name has the image": {
			tree{"web/all.yaml": with(plain, "web"+nameMarker, "web-ami-0a4"+nameMarker)}, web, four,
		},
		"an existing marker gives the value its name": {
			tree{"web/all.yaml": with(plain, imageMarker, " # windlass: ${values.ami}", "values.image", "values.ami")},
			web,
			[]string{"web: 4 markers in web [{ami ami-0a4}]"},
		},
		"a pool with its own image": {
			tree{"web/all.yaml": plain, "web/gpu.yaml": with(poolManifest+templateManifest, "name: web«", "name: gpu«", "web-${values.image", "gpu-${values.imageGpu",
				"values.image", "values.imageGpu", "ami-0a4", "nvidia-7")},
			[]clusterToMark{testCluster("web", "web", withPool("web-gpu", "nvidia-7"))},
			[]string{"web: 8 markers in web [{image ami-0a4} {imageGpu nvidia-7}]"},
		},
		"an image with a version, which is not valid in a name": {
			tree{"web/all.yaml": with(plain, "ami-0a4", "/dc/vm/kube-v1.34.3", "web-${values.image}", "web-${version}")},
			[]clusterToMark{testCluster("web", "web", withImage("/dc/vm/kube-v1.34.3"))},
			[]string{
				"web: 4 markers in web [{image /dc/vm/kube-v1.34.3}]",
				"/dc/vm/kube-v1.34.3 cannot be a part of a name, so AWSMachineTemplate web gets a new name only with a new version; " +
					"publish each new image with a new version",
			},
		},
		"nodes that download the kubelet keep their image": {
			tree{"web/all.yaml": with(plain, nameMarker, "", imageMarker, "", keep, "")},
			[]clusterToMark{testCluster("web", "web", withSource(fleetv1.KubeletDownload))},
			[]string{"web: 1 markers in web []"},
		},
		"a ClusterClass, with a file for each cluster": {
			tree{"all/web.yaml": topology, "all/api.yaml": with(topology, "web", "api"), "all/other.yaml": unmarked(with(topology, "web", "other"))},
			[]clusterToMark{testCluster("web", "all", withClass), testCluster("api", "all", withClass)},
			[]string{"web: 2 markers in all/web.yaml [{image ami-0a4}]", "api: 2 markers in all/api.yaml [{image ami-0a4}]"},
		},
	})
}

func TestOverlays(t *testing.T) {
	web := []clusterToMark{testCluster("web", "web")}
	base := unmarked(with(plain, "v1.34.3", "v1.34.1", "ami-0a4", "ami-001"))
	const overlay = "resources: [../base]\npatches:\n- path: release.yaml"
	const withNames = "resources: [all.yaml]\nconfigurations: [names.yaml]\n"
	run(t, map[string]scenario{
		"kustomize follows the name": {tree{
			"base/all.yaml": base, "base/kustomization.yaml": withNames, "base/names.yaml": nameReferences,
			"web/release.yaml": release, "web/kustomization.yaml": overlay + "«" + renamePatch + "»\n\n# The end.\nnamespace: shop\n",
		}, web, []string{"web: 3 markers in web [{image ami-0a4}]"}},
		"the reference needs a patch too": {tree{
			"base/all.yaml": base, "base/kustomization.yaml": "resources: [all.yaml]\n",
			"web/release.yaml": release, "web/kustomization.yaml": overlay + "«" + renamePatch + referencePatch + "»\n",
		}, web, []string{"web: 4 markers in web [{image ami-0a4}]"}},
		"an inherited version gets a patch": {tree{
			"base/all.yaml": unmarked(topology), "base/kustomization.yaml": "resources: [all.yaml]\n",
			"web/kustomization.yaml": "resources: [../base]\n«patches:\n" + marked(ownValues) + "»",
		}, []clusterToMark{testCluster("web", "web", withClass)}, []string{"web: 2 markers in web [{image ami-0a4}]", "web/kustomization.yaml\n" + marked(ownValues)}},
		"a kustomization in flow style needs the patch from its owner": {tree{
			"base/all.yaml": unmarked(topology), "base/kustomization.yaml": "resources: [all.yaml]\n", "web/kustomization.yaml": "{resources: [../base]}\n",
		}, []clusterToMark{testCluster("web", "web", withClass)}, []string{
			"web: it inherits spec.topology.version of Cluster web from a file that other clusters can use too; set it to v1.34.3 in a file of its own",
			"base/all.yaml:9: this line is in a base, which other clusters can use too",
			"base/all.yaml:12: this line is in a base, which other clusters can use too",
			"web/kustomization.yaml\n" + unmarked(ownValues),
		}},
		"a marker on the name of a patch's target": {tree{
			"base/all.yaml": base, "base/kustomization.yaml": withNames, "base/names.yaml": nameReferences, "web/kustomization.yaml": overlay,
			"web/release.yaml": unmarked(with(release, "name: web\n", "name: web # windlass: web-${values.image}\n")),
		}, web, []string{
			"web: its files would not render after a release: web",
			"web/release.yaml:10: the build fails when this marker changes its value, as when it renames the target of a patch; remove the marker, " +
				"and run the command again",
		}},
		"two overlays with a prefix share the annotation in their base": {
			tree{
				"base/all.yaml":           with(unmarked(with(plain, keep, "KEEP")), "KEEP", keep, "web", "x"),
				"base/kustomization.yaml": withNames,
				"base/names.yaml":         nameReferences + "- kind: KubeadmControlPlane\n  fieldSpecs: [{kind: Cluster, path: spec/controlPlaneRef/name}]\n",
				"a/kustomization.yaml":    "namePrefix: a-\nresources: [../base]\n«patches:\n" + prefixed + with(renamePatch[1:], "web", "x") + "\n»",
				"b/kustomization.yaml":    "namePrefix: b-\nresources: [../base]\n«patches:\n" + prefixed + with(renamePatch[1:], "web", "x") + "\n»",
			},
			[]clusterToMark{testCluster("a-x", "a"), testCluster("b-x", "b")},
			[]string{
				"a-x: 3 markers in a/kustomization.yaml [{image ami-0a4}]", "a/kustomization.yaml\n" + prefixed,
				"b-x: 3 markers in b/kustomization.yaml [{image ami-0a4}]", "b/kustomization.yaml\n" + prefixed,
			},
		},
		"the printed patch is marked by the next run": {tree{
			"base/all.yaml": unmarked(topology), "base/kustomization.yaml": "resources: [all.yaml]\n",
			"web/kustomization.yaml": "resources: [../base]\npatches:\n" + ownValues,
		}, []clusterToMark{testCluster("web", "web", withClass)}, []string{"web: 2 markers in web [{image ami-0a4}]"}},
	})
}

const prefixed = `- target: {kind: KubeadmControlPlane, name: x-cp}
  patch: |-
    - op: replace
      path: /spec/version
      value: v1.34.3 # windlass: ${version}
- target: {kind: AWSMachineTemplate, name: x}
  patch: |-
    - op: replace
      path: /spec/template/spec/ami/id
      value: ami-0a4 # windlass: ${values.image}
`

const ownValues = `- target: {kind: Cluster, name: web}
  patch: |-
    - op: replace
      path: /spec/topology/version
      value: v1.34.3` + versionMarker + `
- target: {kind: Cluster, name: web}
  patch: |-
    - op: test
      path: /spec/topology/variables/0/name
      value: amiID
    - op: replace
      path: /spec/topology/variables/0/value
      value: ami-0a4` + imageMarker + "\n"

func TestSubstitution(t *testing.T) {
	base := func(name string) string {
		return with(plain, "web"+nameMarker, name, "web", "${NAME}", "v1.34.3"+versionMarker, "${VERSION}", "ami-0a4"+imageMarker, "${AMI}")
	}
	patches := with("\npatches:"+renamePatch+referencePatch, "\n", "\n  ", "name: web}", `name: ".*"}`, "name: web-cp}", `name: ".*-cp"}`, "${", "$${")
	run(t, map[string]scenario{
		"the name has the image": {
			tree{"base/all.yaml": base("${NAME}-${AMI}"), "flux/web.yaml": fluxKustomization, "flux/api.yaml": with(fluxKustomization, "web", "api")},
			[]clusterToMark{testCluster("web", "flux"), testCluster("api", "flux")},
			[]string{"web: 2 markers in flux/web.yaml [{image ami-0a4}]", "api: 2 markers in flux/api.yaml [{image ami-0a4}]"},
		},
		"the namespace may come from a Secret": {
			tree{
				"base/all.yaml": with(base("${NAME}-${AMI}"), "namespace: shop", "namespace: ${NS:=default}"),
				"flux/web.yaml": with(fluxKustomization, "postBuild:", "postBuild:\n    substituteFrom: [{kind: Secret, name: site}]"),
			},
			[]clusterToMark{testCluster("web", "flux")},
			[]string{"web: 2 markers in flux/web.yaml [{image ami-0a4}]"},
		},
		"the name needs a patch": {
			tree{"base/all.yaml": base("${NAME}"), "flux/web.yaml": fluxKustomization + "«" + patches + "»\n"},
			[]clusterToMark{testCluster("web", "flux")},
			[]string{"web: 4 markers in flux/web.yaml [{image ami-0a4}]"},
		},
	})
}

func TestCharts(t *testing.T) {
	web := []clusterToMark{testCluster("web", "chart", fromChart)}
	files := func(name, annotation, values string) tree {
		return tree{"chart/Chart.yaml": chartManifest, "chart/templates/all.yaml": chartTemplate(name, annotation), "values/web.yaml": values}
	}
	const checksum, kept = "web-{{ .Values.image | sha256sum | trunc 8 }}", "\n  annotations: {" + helmEntry + "}"
	marks := []string{"web: 2 markers in values/web.yaml [{image ami-0a4}]"}
	bare := files(checksum, "", chartValues)
	bare["chart/templates/all.yaml"] = with(bare["chart/templates/all.yaml"], "metadata:\n  namespace", "metadata:«\n  annotations:\n    "+helmEntry+"»\n  namespace")
	const conditional = "\n  {{- with .Values.annotations }}\n  annotations:\n    {{- toYaml . | nindent 4 }}\n  {{- end }}"
	released := files(checksum, "\n  annotations:«\n    "+helmEntry+"»\n    team: shop", "")
	released["flux/web.yaml"] = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: web, namespace: shop}
spec:
  chart: {spec: {chart: chart, sourceRef: {kind: GitRepository, name: clusters}}}
  valuesFrom: [{kind: ConfigMap, name: web}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: web, namespace: shop}
data:
  values.yaml: |
    ` + strings.TrimRight(with(chartValues, "\n", "\n    ", "${", "$${"), " ")
	packaged := func(chart string) tree {
		all := files(checksum, kept, chartValues)
		all["flux/web.yaml"] = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: web, namespace: shop}\nspec:\n  chart:\n    spec:" + chart
		return all
	}
	withoutEdits := func(all tree) tree { all["values/web.yaml"] = unmarked(chartValues); return all }
	const inFlow = "chart: chart, sourceRef: {kind: GitRepository, name: clusters}, valuesFiles: [./values/web.yaml]}\n"
	byRelease := []clusterToMark{testCluster("web", "flux")}
	run(t, map[string]scenario{
		"a values file that Flux packages": {
			packaged("«\n      " + strategyEntry + "»\n      " + with(strings.TrimSuffix(inFlow, "}\n"), "chart, ", "chart\n      ", "}, ", "}\n      ")), byRelease, marks,
		},
		"the same in flow style": {packaged(" {«" + strategyEntry + ", »" + inFlow), byRelease, marks},
		"a HelmRelease that cannot be edited": {withoutEdits(packaged(" {reconcileStrategy: '', " + inFlow)), byRelease, []string{
			"web: HelmRelease shop/web ignores a commit to values/web.yaml until the version of its chart changes; set its " +
				"spec.chart.spec.reconcileStrategy to Revision, and run the command again",
		}},
		"renames and keeps":       {files(checksum, kept, chartValues), web, marks},
		"has no annotations":      {bare, web, marks},
		"a byte order mark, CRLF": {files(checksum, kept, "\ufeff"+with(chartValues, "\n", "\r\n")), web, marks},
		"values in a ConfigMap": {released, []clusterToMark{testCluster("web", "flux")}, []string{
			"web: 2 markers in flux/web.yaml [{image ami-0a4}]",
			"HelmRelease shop/web ignores the new annotation in chart/templates/all.yaml until you raise the version in Chart.yaml",
		}},
		"has annotations only with a value": {files(checksum, conditional, chartValues), web, []string{
			"web: 2 markers in values/web.yaml [{image ami-0a4}]",
			"Helm deletes the old AWSMachineTemplate web-04d571ca while a held pool still needs it; add the annotation helm.sh/resource-policy: keep " +
				"to it in chart/templates/all.yaml",
		}},
		"does not rename": {files("{{ .Release.Name }}", kept, unmarked(chartValues)), web, []string{
			"web: a release would change AWSMachineTemplate web, but no marker can change metadata.name of AWSMachineTemplate web. Cluster API " +
				"needs a template with a new name, so derive that name from the image, for example with a checksum in a chart",
		}},
	})
}

func TestUnsureLines(t *testing.T) {
	web := []clusterToMark{testCluster("web", "web", withClass)}
	const kubectl = "apiVersion: batch/v1\nkind: Job\nmetadata: {name: tidy, namespace: shop}\nspec:\n  image: kubectl:v1.34.3\n"
	const script = "  kubeadmConfigSpec:\n    preKubeadmCommands:\n    - install kubelet 1.34.3\n"
	const foreign = "; mark it yourself if it has to change with each release"
	const ownLine = "a marker needs a line with one word as its value, in block style; move the value to a line of its own"
	const ownVersion = "- target: {kind: Cluster, name: \".*\"}\n  patch: |-\n    - op: replace\n      path: /spec/topology/version\n" +
		"      value: v1.34.3 # windlass: $${version}\n"
	const twoFiles = "the markers of mgmt/shop/web would be in all/web-image.yaml and all/web.yaml, whose directory all also has those of " +
		"mgmt/shop/api; move the files of each cluster to a directory of its own"
	const noVersion = "web: no line that can have a marker sets spec.topology.version of Cluster web to v1.34.3"
	run(t, map[string]scenario{
		"another program has the same version": {tree{"web/all.yaml": topology, "web/job.yaml": kubectl}, web, []string{
			"web: 2 markers in web [{image ami-0a4}]", "web/job.yaml:5: this line has 1.34.3, but sets spec.image of Job tidy" + foreign,
		}},
		"two clusters share a line": {
			tree{
				"base/all.yaml": unmarked(with(topology, "web", "${NAME}", "ami-0a4", "${AMI}")),
				"flux/web.yaml": with(fluxKustomization, versionMarker, "") + "«" + with("\npatches:\n"+strings.TrimSuffix(ownVersion, "\n"), "\n", "\n  ") + "»",
				"flux/api.yaml": unmarked(with(fluxKustomization, "web", "api")),
			},
			[]clusterToMark{testCluster("web", "flux", withClass)},
			[]string{"web: 2 markers in flux/web.yaml [{image ami-0a4}]", "flux/web.yaml\n" + ownVersion},
		},
		"two clusters share a file": {
			tree{"all/both.yaml": unmarked(topology + "---\n" + with(topology, "web", "api"))},
			[]clusterToMark{testCluster("web", "all", withClass), testCluster("api", "all", withClass)},
			[]string{
				"web: its markers would be in all/both.yaml, as would those of mgmt/shop/api; move the lines of each cluster to a file of its own",
				"api: its markers would be in all/both.yaml, as would those of mgmt/shop/web; move the lines of each cluster to a file of its own",
			},
		},
		"a cluster has two files in a shared directory": {
			tree{
				"all/web.yaml": unmarked(controlPlane), "all/web-image.yaml": unmarked(templateManifest), "all/api.yaml": unmarked(with(plain, "web", "api")),
			},
			[]clusterToMark{testCluster("web", "all"), testCluster("api", "all")},
			[]string{"web: " + twoFiles, "api: " + twoFiles},
		},
		"JSON": {
			tree{
				"web/kustomization.yaml": "resources: [all.json]\n",
				"web/all.json": `{"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "metadata": {"name": "web", "namespace": "shop"},` +
					"\n" + `"spec": {"topology": {"version": "v1.34.3"}}}`,
			},
			[]clusterToMark{testCluster("web", "web", withClass, withSource(fleetv1.KubeletDownload))},
			[]string{noVersion, "web/all.json:2: JSON has no comments, so it cannot have a marker; move the value to a YAML file"},
		},
		"an image in flow style leaves the version unmarked too": {
			tree{"web/all.yaml": with(unmarked(topology), "- name: amiID\n      value: ami-0a4", "- {name: amiID, value: ami-0a4}")},
			web,
			[]string{"web: no line that can have a marker sets spec.topology.variables[0].value of Cluster web to ami-0a4", "web/all.yaml:11: " + ownLine},
		},
		"the user has marked the script": {
			tree{"web/all.yaml": with(controlPlane+script, nameMarker, "", "install kubelet 1.34.3", "KUBELET=1.34.3 # windlass: KUBELET=${version.number}")},
			[]clusterToMark{testCluster("web", "web", withSource(fleetv1.KubeletScript))},
			[]string{"web: 2 markers in web []"},
		},
		"the user has marked a command in another file": {
			tree{
				"web/all.yaml": with(controlPlane, nameMarker, ""), "web/kustomization.yaml": "resources: [all.yaml]\npatches: [{path: script.yaml}]\n",
				"web/script.yaml": "apiVersion: controlplane.cluster.x-k8s.io/v1beta2\nkind: KubeadmControlPlane\nmetadata: {name: web-cp, namespace: shop}\nspec:\n" +
					with(script, "1.34.3", "1.34.3 # windlass: ${version.number}"),
			},
			[]clusterToMark{testCluster("web", "web", withSource(fleetv1.KubeletScript))},
			[]string{"web: 2 markers in web []"},
		},
		"Git has another version": {tree{"web/all.yaml": unmarked(with(topology, "v1.34.3", "v1.34.2"))}, web, []string{
			"web: the hub would refuse a commit: web/all.yaml:9: the version in Git is v1.34.2, but the cluster has v1.34.3; commit v1.34.3 and " +
				"the node image that the cluster has",
		}},
		"Git has another image": {tree{"web/all.yaml": unmarked(with(topology, "ami-0a4", "ami-001"))}, web, []string{
			"web: it runs with ami-0a4, which its objects in Git do not have; sync the cluster or correct the files",
		}},
	})
}

func TestAnotherWriterOfAMarkedLineIsNamed(t *testing.T) {
	web := []clusterToMark{testCluster("web", "chart", fromChart)}
	const version, warning = "kubernetesVersion: 1.34.3", ", past canaries and maintenance windows; remove its comment"
	files := func(above, behind string) tree {
		return tree{
			"chart/Chart.yaml": chartManifest, "values/web.yaml": with(chartValues, version, above+version+behind),
			"chart/templates/all.yaml": chartTemplate("web-{{ .Values.image }}", "\n  annotations: {"+helmEntry+"}"),
		}
	}
	const marks = "web: 2 markers in values/web.yaml [{image ami-0a4}]"
	run(t, map[string]scenario{
		"Renovate": {files("# renovate: depName=kubernetes\n", ""), web, []string{marks, "Renovate also updates values/web.yaml:2" + warning}},
		"Flux": {
			files("", ` # {"$imagepolicy": "flux-system:kubernetes:tag"}`), web, []string{marks, "Flux's image automation also updates values/web.yaml:1" + warning},
		},
		"Renovate on another line": {files("cni: v1 # renovate: depName=cni\n", ""), web, []string{marks}},
	})
}

func TestVariablesWithTheSameImageGetTheNamesOfTheDraft(t *testing.T) {
	const pool = "    workers:\n      machineDeployments:\n      - name: md\n        variables:\n          overrides:\n          - name: workerImage\n" +
		"            value: ami-0a4« # windlass: ${values.image2}»\n"
	overrides := func(c *clusterToMark) {
		s := &c.Inventory.Status
		s.Variables = append(s.Variables, fleetv1.ClusterVariable{Name: "workerImage", Pool: "md", Value: "ami-0a4"})
	}
	run(t, map[string]scenario{"an override": {
		tree{"web/all.yaml": topology + pool},
		[]clusterToMark{testCluster("web", "web", withClass, overrides)},
		[]string{"web: 3 markers in web [{image ami-0a4} {image2 ami-0a4}]"},
	}})
}

func TestAClusterThatIsNotRenderedGetsItsOwnCause(t *testing.T) {
	release := func(name string) string {
		return "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: " + name + ", namespace: shop}, " +
			"spec: {chart: {spec: {chart: " + name + ", sourceRef: {kind: GitRepository, name: git}}}}}"
	}
	byRelease := func(c *clusterToMark) {
		c.Inventory.Status.GitOps = &fleetv1.GitOpsStatus{Object: "HelmRelease shop/web"}
	}
	run(t, map[string]scenario{"two missing charts": {
		tree{"flux/api.yaml": release("api"), "flux/web.yaml": release("web")},
		[]clusterToMark{testCluster("web", "flux", withClass, byRelease)},
		[]string{"web: Cluster web is not among the rendered objects: could not render HelmRelease shop/web, because web is not in the checkout. " +
			"Fix that, or add its markers by hand (docs/reference/markers.md)"},
	}})
}
