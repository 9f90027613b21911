// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// fleetLayout returns the files and the clusters of a fleet. All clusters run the same version and image.
type fleetLayout func(names []string) (tree, []clusterToMark)

func eachCluster(files tree, add func(files tree, name string) clusterToMark) fleetLayout {
	return func(names []string) (tree, []clusterToMark) {
		all := tree{}
		for path, text := range files {
			all[path] = with(text, "NAMES", "- "+strings.Join(names, "\n- "))
		}
		var clusters []clusterToMark
		for _, name := range names {
			clusters = append(clusters, add(all, name))
		}
		return all, clusters
	}
}

func overlayOf(source func(name string) string) func(tree, string) clusterToMark {
	return func(files tree, name string) clusterToMark {
		files["clusters/"+name+"/kustomization.yaml"] = "namePrefix: " + strings.TrimSuffix(name, "x") + "\nresources: [../../base]\n"
		return testCluster(name, source(name))
	}
}

var overlayBase = tree{
	"base/all.yaml":           with(unmarked(plain), "web", "x"),
	"base/kustomization.yaml": "resources: [all.yaml]\nconfigurations: [names.yaml]\n",
	"base/names.yaml":         nameReferences + "- kind: KubeadmControlPlane\n  fieldSpecs: [{kind: Cluster, path: spec/controlPlaneRef/name}]\n",
}

func (t tree) and(path, text string) tree {
	all := maps.Clone(t)
	all[path] = text
	return all
}

var fleetLayouts = map[string]fleetLayout{
	"manifests of one Kustomization": eachCluster(nil, func(files tree, name string) clusterToMark {
		files["clusters/"+name+"/all.yaml"] = unmarked(with(plain, "web", name))
		return testCluster(name, "clusters")
	}),
	"manifests of one Kustomization each": eachCluster(nil, func(files tree, name string) clusterToMark {
		files["clusters/"+name+"/all.yaml"] = unmarked(with(plain, "web", name))
		return testCluster(name, "clusters/"+name)
	}),
	"directories with a part of the name": eachCluster(nil, func(files tree, name string) clusterToMark {
		files["clusters/"+strings.TrimSuffix(name, "-x")+"/all.yaml"] = unmarked(with(plain, "web", name))
		return testCluster(name, "clusters")
	}),
	"overlays of one Kustomization": eachCluster(overlayBase.and("clusters/kustomization.yaml", "resources:\nNAMES\n"),
		overlayOf(func(string) string { return "clusters" })),
	"overlays of one Kustomization each": eachCluster(overlayBase, overlayOf(func(name string) string { return "clusters/" + name })),
	"HelmReleases of one Kustomization": eachCluster(
		tree{"chart/Chart.yaml": chartManifest, "chart/templates/all.yaml": with(chartTemplate("web-{{ .Values.image }}", ""), "web", "{{ .Release.Name }}")},
		func(files tree, name string) clusterToMark {
			files["releases/"+name+".yaml"] = helmReleaseOf(name, "    "+with(unmarked(chartValues), "\ni", "\n    i"))
			return testCluster(name, "releases")
		}),
}

func helmReleaseOf(name, values string) string {
	return "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: " + name + ", namespace: shop}\nspec:\n" +
		"  chart: {spec: {chart: chart, reconcileStrategy: Revision, sourceRef: {kind: GitRepository, name: clusters}}}\n  values:\n" + values
}

func clusterNames(count int) (names []string) {
	for i := range count {
		names = append(names, fmt.Sprintf("eu-%d-x", i+1))
	}
	return names
}

func TestASplitSourceGetsTheMarkersOfTheWholeOne(t *testing.T) {
	for name, layout := range fleetLayouts {
		t.Run(name, func(t *testing.T) {
			files, clusters := layout(clusterNames(3))
			checkout, dir := writeTree(t, files, unmarked)
			w := newWorkspace(checkout, clusters, true)
			for _, s := range w.scopes {
				if diff := cmp.Diff([]string{s.cluster}, clustersOf(s.baseline)); diff != "" {
					t.Errorf("the clusters of a scope (-want +got):\n%s", diff)
				}
			}
			got, released := w.markAll(dir, clusters)
			want, _ := newWorkspace(checkout, clusters, false).markAll(dir, clusters)
			for _, c := range want.Clusters {
				if c.Markers < 2 {
					t.Errorf("%s has %d markers: %s", c.Cluster.Name, c.Markers, c.Problem)
				}
			}
			for _, s := range w.splits {
				if !s.agrees(released) {
					t.Error("the scopes differ from the whole Source after the trial release")
				}
			}
			if diff := cmp.Diff(summary(want), summary(got)) + cmp.Diff(checkout.apply(want.edits), checkout.apply(got.edits)); diff != "" {
				t.Errorf("(-whole +split):\n%s", diff)
			}
		})
	}
}

func TestASourceIsNotSplitIfItsClustersDependOnEachOther(t *testing.T) {
	const copies = "replacements:\n- source: {kind: Cluster, name: web, fieldPath: spec.topology.version}\n" +
		"  targets: [{select: {kind: Cluster, name: api}, fieldPaths: [spec.topology.version]}]\n"
	files := tree{
		"all/web.yaml": topology, "all/api.yaml": with(topology, "web", "api"), "all/kustomization.yaml": "resources: [web.yaml, api.yaml]\n" + copies,
	}
	result, edited := mark(t, files, unmarked, []clusterToMark{testCluster("web", "all", withClass)})
	if result.Clusters[0].Problem == "" || len(edited) > 0 {
		t.Errorf("web is marked, although api copies its version: %v", edited)
	}
}

func TestClustersThatShareAKustomization(t *testing.T) {
	both := []clusterToMark{testCluster("web", "all", withClass, downloads), testCluster("api", "all", withClass, downloads)}
	const (
		common    = "resources: [web.yaml, api.yaml]\npatches:\n- target: {kind: Cluster}\n  path: common.yaml\n"
		operation = "- op: replace\n  path: /spec/topology/version\n  value: v1.34.3 # windlass: ${version}\n"
		header    = "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: web, namespace: shop}\n"
	)
	files := func(kustomization, suffix, own string) tree {
		old := unmarked(with(topology, "v1.34.3", "v1.34.0"))
		return tree{
			"all/web.yaml": old, "all/api.yaml": with(old, "web", "api"), "all/kustomization.yaml": common + kustomization,
			"all/common.yaml": with(operation, " # windlass: ${version}", ""), "all/web" + suffix: own, "all/api" + suffix: with(own, "web", "api"),
		}
	}
	listed := func(suffix string) string {
		item := "- target: {kind: Cluster, name: web}\n  path: web" + suffix + "\n"
		return item + with(item, "web", "api")
	}
	marks := func(suffix, text string) []string {
		return []string{
			"web: 1 markers in all/web" + suffix + " []", "all/web" + suffix + "\n" + text, "api: 1 markers in all/api" + suffix + " []", "all/api" + suffix + "\n" + text,
		}
	}
	run(t, map[string]scenario{
		"each has a JSON patch": {
			files(listed("-patch.yaml"), "-patch.yaml", "- {op: add, path: /spec/paused, value: false}\n«"+operation+"»"), both, marks("-patch.yaml", operation),
		},
		"each has a strategic merge patch": {
			files(listed("-patch.yaml"), "-patch.yaml", header+"spec:«\n  topology:\n    version: v1.34.3 # windlass: ${version}»\n  paused: false\n"),
			both, marks("-patch.yaml", "spec:\n  topology:\n    version: v1.34.3 # windlass: ${version}\n"),
		},
		"none has a patch": {files("«"+listed("-release.yaml")+"»", "-release.yaml", "«"+operation+"»"), both, marks("-release.yaml", operation)},
	})
}

// BenchmarkMarking measures repository new without its requests to API servers.
func BenchmarkMarking(b *testing.B) {
	for name, layout := range fleetLayouts {
		for _, count := range []int{100, 1000} {
			b.Run(fmt.Sprintf("%s/%d", name, count), func(b *testing.B) {
				files, clusters := layout(clusterNames(count))
				for b.Loop() {
					b.StopTimer()
					checkout, dir := writeTree(b, files, unmarked)
					b.StartTimer()
					if last := markClusters(checkout, dir, clusters).Clusters[count-1]; last.Problem != "" {
						b.Fatal(last.Problem)
					}
				}
			})
		}
	}
}
