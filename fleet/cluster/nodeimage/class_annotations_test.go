// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
)

func TestWhetherAClassReadsTheAnnotationsOfItsCluster(t *testing.T) {
	from := func(source string) string { return "{definitions: [{jsonPatches: [{valueFrom: {" + source + "}}]}]}" }
	const external = "{external: {generatePatchesExtension: generate}}"
	for name, tc := range map[string]struct {
		patches string
		want    *bool
	}{
		"no patch":                    {"", new(false)},
		"the name":                    {from("variable: builtin.cluster.name"), new(false)},
		"the labels":                  {from("template: '{{ toYaml .builtin.cluster.metadata.labels }}'"), new(false)},
		"those of the control plane":  {from("variable: builtin.controlPlane.metadata.annotations"), new(false)},
		"a description":               {"{description: sets builtin.cluster.metadata.annotations}", new(false)},
		"the variable":                {from("variable: builtin.cluster.metadata.annotations"), new(true)},
		"all metadata":                {from("template: '{{ toYaml .builtin.cluster.metadata }}'"), new(true)},
		"a block":                     {from("template: '{{ with .builtin.cluster }}{{ .metadata.annotations }}{{ end }}'"), new(true)},
		"a condition":                 {"{enabledIf: '{{ gt (len .builtin.cluster.metadata.annotations) 3 }}'}", new(true)},
		"an external patch":           {external, nil},
		"an external and a known one": {external + ", " + from("variable: builtin.cluster.metadata.annotations"), new(true)},
	} {
		class := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{kind: ClusterClass, spec: {patches: ["+tc.patches+"]}}"), &class.Object); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(tc.want, nodeimage.Read(class, nil).ReadsAnnotations); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
