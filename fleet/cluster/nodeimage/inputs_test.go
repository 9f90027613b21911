// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
)

func TestTheInputsOfAClass(t *testing.T) {
	const patches = "definitions: [{selector: {kind: KubeadmControlPlaneTemplate}, jsonPatches: [{valueFrom: {variable: audit.path}}]}]"
	for patch, want := range map[string]*fleetv1.ClassInputs{
		"enabledIf: '{{ .legacy }}', " + patches:                       {Variables: []string{"audit", "legacy"}},
		"enabledIf: '{{ .builtin.controlPlane.version }}', " + patches: nil,
		"external: {generatePatchesExtension: any}":                    nil,

		"enabledIf: '{{ and .image .builtin.controlPlane.version }}', definitions: [{selector: {kind: AWSMachineTemplate}}]": {},
	} {
		class := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{kind: ClusterClass, spec: {patches: [{"+patch+"}]}}"), class); err != nil {
			t.Fatal(err)
		}
		got := nodeimage.Read(class, nil).Inputs("KubeadmControlPlane", []capi.Variable{{Name: "audit"}, {Name: "image"}, {Name: "legacy"}})
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", patch, diff)
		}
	}
	if got := (nodeimage.Facts{Unread: true}).Inputs("KubeadmControlPlane", nil); got != nil {
		t.Errorf("an unread class has the inputs %+v", got)
	}
}
