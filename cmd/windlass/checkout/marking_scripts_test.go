// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"maps"
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Each advice has a second scenario, in which the user has followed it.
func TestACommandThatInstallsTheKubeletFollowsTheVersion(t *testing.T) {
	const (
		script  = "  kubeadmConfigSpec:\n    preKubeadmCommands:\n    - install kubelet=1.34.3-1.1\n"
		refusal = "web: the bootstrap commands of KubeadmControlPlane web-cp install a fixed version, which a release would not change; "
		inChart = `{{ .Values.version | trimPrefix "v" }}`
	)
	byScript := func(path string) []clusterToMark {
		return []clusterToMark{testCluster("web", path, withSource(fleetv1.KubeletScript))}
	}
	objects := with(controlPlane, nameMarker, "")
	own := func(command string) tree {
		return tree{"web/all.yaml": objects + with(script, "install kubelet=1.34.3-1.1", command)}
	}
	chart := func(content func(string) string, number string) tree {
		template := with(unmarked(objects), "v1.34.3", "{{ .Values.version }}", "web", "{{ .Release.Name }}") + with(script, "1.34.3-1.1", number)
		return tree{
			"chart/Chart.yaml": chartManifest, "chart/templates/all.yaml": template,
			"flux/web.yaml": content(helmReleaseOf("web", "    version: v1.34.3"+versionMarker+"\n")), "flux/api.yaml": helmReleaseOf("api", "    version: v1.34.3\n"),
		}
	}
	variables := func(content func(string) string, number string) tree {
		return tree{
			"base/all.yaml": with(unmarked(objects), "v1.34.3", "${VERSION}", "web", "${NAME}") + with(script, "1.34.3", number),
			"flux/web.yaml": content(with(fluxKustomization, imageMarker, "")), "flux/api.yaml": unmarked(with(fluxKustomization, "web", "api")),
		}
	}
	overlay := func(content func(string) string, patch string) tree {
		all := tree{"base/all.yaml": unmarked(objects) + script, "base/kustomization.yaml": "resources: [all.yaml]\n"}
		maps.Copy(all, tree{
			"web/kustomization.yaml": "resources: [../base]\npatches: [{path: own.yaml}]\n",
			"web/own.yaml": content("apiVersion: controlplane.cluster.x-k8s.io/v1beta2\nkind: KubeadmControlPlane\nmetadata: {name: web-cp, namespace: shop}\n" +
				"spec:\n  version: v1.34.3" + versionMarker + "\n" + patch),
		})
		return all
	}
	asIs := func(text string) string { return text }
	const numberMarker = "« # windlass: ${version.number}»"
	two := []string{"web: 2 markers in web []"}
	run(t, map[string]scenario{
		"a command of the cluster": {own("install kubelet=1.34.3-1.1" + numberMarker), byScript("web"), two},
		"a version with its v":     {own("install-kubelet --release v1.34.3" + numberMarker), byScript("web"), two},
		"a variable of the shell":  {own("KUBELET=1.34.3« # windlass: KUBELET=${version.number}»"), byScript("web"), two},
		"a block scalar": {tree{"web/all.yaml": unmarked(own("|\n      install kubelet 1.34.3")["web/all.yaml"])}, byScript("web"), []string{
			refusal + `a comment would be a part of the script in web/all.yaml:26, so set a variable in a command of its own, such as "- KUBELET=1.34.3". ` +
				"That edit replaces the machines of a control plane at once",
		}},
		"a chart": {chart(unmarked, "1.34.3-1.1"), byScript("flux"), []string{
			refusal + "in chart/templates/all.yaml:25, replace 1.34.3 with " + inChart + ", which renders the same text now, and run the command again",
		}},
		"a chart that takes its value": {chart(asIs, inChart+"-1.1"), byScript("flux"), []string{"web: 1 markers in flux/web.yaml []"}},
		"a marker in a chart": {chart(unmarked, "1.34.3-1.1 # windlass: ${version.number}"), byScript("flux"), []string{
			"web: the marker at chart/templates/all.yaml:25 also changes cluster api; remove it, and run the command again",
		}},
		"a base with variables": {variables(unmarked, "1.34.3"), byScript("flux"), []string{
			refusal + "in base/all.yaml:25, replace 1.34.3 with ${VERSION#v}, which renders the same text now, and run the command again",
		}},
		"a base that takes its variable": {variables(asIs, "${VERSION#v}"), byScript("flux"), []string{"web: 1 markers in flux/web.yaml []"}},
		"a base of overlays": {overlay(unmarked, ""), byScript("web"), []string{
			refusal + "other clusters can use base/all.yaml:25 too, so copy that list of commands to a patch file or to the values of this cluster, " +
				"and run the command again",
		}},
		"an overlay with its own commands": {overlay(asIs, with(script, "1.1", "1.1"+numberMarker)), byScript("web"), two},
	})
}
