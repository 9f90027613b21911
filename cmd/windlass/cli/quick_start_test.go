// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

func (p providerDefault) named() virtual.Cluster {
	p.cluster.Name = strings.ToLower(p.provider)
	return p.cluster
}

func (p providerDefault) check(q *quickStart) {
	q.t.Helper()
	if p.wantMessage == "" {
		q.wantNodes(p.named().Name, quickStartPatch, p.newImage)
		return
	}
	q.wantUnchanged(p.named())
	q.wantText(q.draft, p.wantMessage)
}

// row describes what the hub has found in the only cluster, what the user had to do, and the result.
func (p providerDefault) row(q *quickStart) string {
	source := virtual.List[*fleetv1.WorkloadCluster](q.env)[0].Status.Pools[0].KubeletSource
	var fields []string
	for _, f := range source.Images {
		if source.Type == fleetv1.KubeletTemplate {
			fields = append(fields, code(f.Field))
		}
	}
	return fmt.Sprintf("| %s | %s | %s | %s | %s |", p.provider, source.Type, p.eachPatch(q), code(q.copiedKinds()), strings.Join(fields, ", "))
}

func code(text string) string { return strings.TrimSuffix("`"+text+"`", "``") }

// eachPatch describes what the user had to do.
func (p providerDefault) eachPatch(q *quickStart) string {
	_, values, needed := strings.Cut(q.catalogAdd(p.named().Name), " -n fleet")
	switch {
	case strings.Contains(q.draft, "needs a variable for its node image"):
		return "[A change of the class](#a-class-without-an-image-variable) first"
	case len(q.env.Created) == 0:
		return "**Not patched**"
	case needed:
		return code("catalog add" + values)
	}
	return "Nothing"
}

// run does what policy new prints for the cluster, and checks the result.
func (p providerDefault) run(t *testing.T) *quickStart {
	t.Helper()
	q := newQuickStart(t, "--follow", p.named())
	if p.cluster.Kind != virtual.EKS { // It gets no draft.
		q.apply()
	}
	q.publish(p.named().Name, slices.Repeat([]string{p.newImage}, max(1, strings.Count(q.catalogAdd(p.named().Name), "--value image")))...)
	q.applyAgain()
	q.awaitRollout()
	p.check(q)
	q.wantText(q.windlass("status"), cmp.Or(p.wantStatus, "No action required"))
	return q
}

func TestTheQuickStartPatchesTheDefaultClusterOfEachProvider(t *testing.T) {
	virtual.RaiseBudget(t, 9_000) // It has many short cases.
	var rows []string
	for _, p := range providerDefaults() {
		t.Run(p.provider, func(t *testing.T) {
			row, withClass := p.row(p.run(t)), "It has none"
			if inClass, found := p.inOwnClass(); found {
				withClass = inClass.eachPatch(inClass.run(t))
			}
			rows = append(rows, row+" "+withClass+" |\n")
		})
	}
	if len(rows) == len(providerDefaults()) { // -run may select some.
		const header = "| Provider | Kubelet source | Each patch needs | `--copy-templates` | Changed in the copy | With its ClusterClass |\n" +
			"|---|---|---|---|---|---|\n"
		generatedInGuide(t, "providers", header+strings.Join(rows, ""))
	}
}

func TestAMissingImageDelaysNoOtherProvider(t *testing.T) {
	sample.Long(t)
	oneOfEachKind := []string{"AKS", "AWS", "EKS", "Hetzner", "Metal3", "Talos", "vSphere"}
	all := slices.DeleteFunc(providerDefaults(), func(p providerDefault) bool { return !slices.Contains(oneOfEachKind, p.provider) })
	others, late := all[:len(all)-1], all[len(all)-1]
	inClass := vSphereCluster("fixed")
	inClass.Class = true
	for name, flags := range map[string]string{"follow": "--follow", "version": "--version " + quickStartPatch} {
		t.Run(name, func(t *testing.T) {
			clusters := []virtual.Cluster{inClass}
			for _, p := range all {
				clusters = append(clusters, p.named())
			}
			q := newQuickStart(t, flags, clusters...)
			golden.Equal(t, "testdata/quick-start-"+name+".txt", q.printed(`(?s)^(.*?)# No policy`))
			q.apply()
			for _, p := range others {
				q.publish(p.named().Name, p.newImage)
			}
			q.applyAgain()
			q.awaitRollout()
			for _, p := range others {
				p.check(q)
			}
			q.wantUnchanged(late.named())
			q.publish(late.named().Name, late.newImage)
			q.awaitRollout()
			late.check(q)
			q.wantUnchanged(inClass)
		})
	}
}

// newImage names its version, as the image of vSphereCluster does.
const newImage = "base-" + quickStartPatch

func TestADraftKeepsTheImagesOfPoolsApart(t *testing.T) {
	for name, newCluster := range map[string]func(string) virtual.Cluster{"one field": vSphereCluster, "two fields": metal3Cluster} {
		t.Run(name, func(t *testing.T) {
			special, plain := newCluster("special"), newCluster("plain")
			special.Pools = []int{1, 1, 1}
			special.Overrides = map[string]string{"md2": "gpu-1", "md3": "arm-1"}
			plain.Pools = []int{1, 1} // Its md2 has the usual image.
			q := newQuickStart(t, "--follow", special, plain)
			q.wantText(q.draft, `{pool: "md3", value: "${values.imageMd3}"}`)
			q.apply()
			q.publish("special", newImage, "arm-2", "gpu-2")
			q.awaitRollout()
			for prefix, image := range map[string]string{
				"plain": newImage, "special-cp": newImage, "special-md": newImage, "special-md2": "gpu-2", "special-md3": "arm-2",
			} {
				q.wantNodes(prefix, quickStartPatch, image)
			}
		})
	}
}

func TestADraftGivesItsImageOnlyToLaterClustersOfTheSameKind(t *testing.T) {
	q := newQuickStart(t, "--follow", vSphereCluster("first"))
	q.apply()
	q.publish("first", newImage)
	q.awaitRollout()
	q.env.Run(4 * time.Hour) // The soak ends.
	talos, metal := vSphereCluster("talos"), metal3Cluster("metal")
	talos.Kind = virtual.Talos
	q.env.RegisterTemplates(mgmt, "VSphereMachineTemplate", "Metal3MachineTemplate")
	for _, c := range []virtual.Cluster{vSphereCluster("later"), talos, metal} {
		q.env.AddCluster(mgmt, c)
		q.env.SetWorkloads(mgmt, c.Name, virtual.WorkloadsAvailable)
	}
	q.env.Run(3 * time.Hour)
	q.wantNodes("later", quickStartPatch, newImage)
	q.wantUnchanged(talos)
	q.wantUnchanged(metal)
	if again := q.windlass("policy new --follow"); strings.Contains(again, "catalog: images}") {
		t.Error("a second draft gives other clusters the catalog of the first")
	}
}

func TestADraftFindsAnImageVariableByItsValue(t *testing.T) {
	onVSphere, onGCP := vSphereCluster("eu"), clusterOn("GCPMachineTemplate", "noble-8", `{image: "${image}"}`)
	onVSphere.Image = "noble-7"
	onVSphere.ImageVariable = "node.os"
	onGCP.Name = "us"
	onGCP.ImageVariable = "node.os"
	q := newQuickStart(t, "--follow", onVSphere, onGCP)
	q.wantText(q.draft, "--variables=node.os")
	q.wantText(q.draft, `{name: "node", path: "os", value: "${values.image}"}`)
	q.wantText(q.draft, `{key: "fleet.windlass.dev/infrastructure", operator: In, values: ["vsphere"]}`)
	if q.catalogAdd("eu") == q.catalogAdd("us") {
		t.Error("two providers share their images")
	}
}

func TestTheGuideToNodeImagesWorks(t *testing.T) {
	const image = "ubuntu-2404-kube-v1.36.9-20260901"
	show := func(name, text string) { generatedInGuide(t, name, "```\n"+text+"```\n") }
	clusters := []virtual.Cluster{vSphereCluster("eu-1"), vSphereCluster("eu-2")}
	for i := range clusters {
		clusters[i].Version = guideVersion
		clusters[i].Image = "ubuntu-2404-kube-" + guideVersion
	}
	q := newQuickStartTo(t, guidePatch, "--follow", clusters...)
	show("draft", "$ windlass policy new --follow > policy.yaml\n"+q.printed(`(?s)^(.*?)apiVersion:`))
	show("policy", q.printed(`(?s)(  target:.*?)  canaries:`))
	q.apply()
	q.windlass("explain eu-1 --all")
	show("publish", strings.Replace(q.publish("eu-1", image), " --value", " \\\n    --value", 1))
	show("status", "$ windlass status\n"+q.windlass("status"))
	q.awaitRollout()
	q.wantNodes("eu", guidePatch, image)
	show("versions", "$ windlass versions\n"+q.windlass("versions"))
	wantExcerpts(t, "docs/platforms/node-images.md", q.transcript.String())
}

// awsClusters have the default machine templates of that provider.
func awsClusters(names ...string) (clusters []virtual.Cluster) {
	all := providerDefaults()
	aws := all[slices.IndexFunc(all, func(p providerDefault) bool { return p.provider == "AWS" })]
	for _, name := range names {
		aws.cluster.Name = name
		clusters = append(clusters, aws.cluster)
	}
	return clusters
}

func TestTheQuickStartPatchesAnArchitectureThatTheCanaryLacks(t *testing.T) {
	names := []string{"a", "b", "c", "d"}
	q := newQuickStart(t, "--follow", awsClusters(names...)...)
	q.env.SetArchitecture(mgmt, "b-md", virtual.ARM64)
	q.env.Run(time.Minute)
	q.apply()
	q.wantText(q.windlass("plan patches"), "Expected end")
	q.awaitRollout()
	for _, name := range names {
		q.wantNodes(name, quickStartPatch, "")
	}
	status := q.windlass("status patches")
	q.wantText(status, "No action required")
	if !strings.Contains(status, "on amd64") || strings.Contains(status, "on arm64") {
		t.Errorf("want only amd64 as verified:\n%s", status)
	}
}
