// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
)

// withTemplates returns a cluster whose control plane and pool gpu have machine templates with these fields.
func withTemplates(name, class, kind string, controlPlane, pool []fleetv1.ImageField) *fleetv1.WorkloadCluster {
	wc := cluster(name, "v1.33.4", "unknown", map[string]string{fleetv1.KubeletSourceLabel: "template"})
	wc.Status.NotInPlace = "kubeadm"
	wc.Status.ClusterClass = class
	source := func(images []fleetv1.ImageField) *fleetv1.KubeletSource {
		return &fleetv1.KubeletSource{
			Type: fleetv1.KubeletTemplate, TemplateKind: kind, TemplateAPIVersion: "infrastructure.cluster.x-k8s.io/v1beta1", Images: images,
		}
	}
	cp := wc.Status.ControlPlane
	cp.Kind = "KubeadmControlPlane"
	cp.Version = "v1.33.4"
	cp.MachineTemplate = name
	cp.KubeletSource = source(controlPlane)
	workers := *cp
	workers.Kind = "MachineDeployment"
	workers.Name = name + "-gpu"
	workers.KubeletSource = source(pool)
	wc.Status.Pools = []fleetv1.OwnerStatus{workers}
	return wc
}

func draftFollowing(t *testing.T, clusters ...*fleetv1.WorkloadCluster) draft.Result {
	t.Helper()
	result, err := draft.Request{Namespace: "fleet", Follow: true}.Generate(hub(clusters...), now)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func tagWithVersion(index string) []fleetv1.ImageField {
	return []fleetv1.ImageField{{Field: "templateSelector.matchTags[" + index + "]", Value: "v1.33.4", Role: fleetv1.ImageRoleImage, Inferred: true}}
}

func TestNodeGroupsWithTheVersionInDifferentFieldsGetTheirOwnEntries(t *testing.T) {
	result := draftFollowing(t, withTemplates("eu", "", "ProxmoxMachineTemplate", tagWithVersion("1"), tagWithVersion("2")))
	want := []string{
		`{field: "templateSelector.matchTags[1]", pool: "control-plane", value: "${values.imageControlPlane}"}`,
		`{field: "templateSelector.matchTags[2]", pool: "gpu", value: "${values.imageGpu}"}`,
	}
	if diff := cmp.Diff(want, regexp.MustCompile(`\{.*\$\{values.*`).FindAllString(result.YAML, -1)); diff != "" {
		t.Error(diff)
	}
}

func TestAClassGetsOnePatchThatKeepsEachImage(t *testing.T) {
	image := func(name string) []fleetv1.ImageField {
		return []fleetv1.ImageField{
			{Field: "image.url", Value: "https://example.com/" + name, Role: fleetv1.ImageRoleImage},
			{Field: "image.checksum", Value: "sum-" + name, Role: fleetv1.ImageRoleChecksum},
		}
	}
	result := draftFollowing(t,
		withTemplates("eu", "metal", "Metal3MachineTemplate", image("base"), image("base")),
		withTemplates("us", "metal", "Metal3MachineTemplate", image("base"), image("cuda")),
		withTemplates("tags", "unpatchable", "ProxmoxMachineTemplate", tagWithVersion("1"), tagWithVersion("1")))
	golden.Equal(t, "testdata/class-changes.txt", strings.Join(result.ClassChanges, ""))
}
