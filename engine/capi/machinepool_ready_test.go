// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
)

func TestACopyOfTheReplicasIsNoCountOfReadyNodes(t *testing.T) {
	type count struct {
		Ready   int32
		Unknown bool
	}
	for name, c := range map[string]struct {
		version, status string
		want            count
	}{
		"v1beta1":                {"v1beta1", `{replicas: 3, readyReplicas: 3}`, count{Ready: 3}},
		"the deprecated count":   {"v1beta2", `{replicas: 3, readyReplicas: 3, deprecated: {v1beta1: {readyReplicas: 1}}}`, count{Ready: 1}},
		"a deprecated zero":      {"v1beta2", `{replicas: 3, readyReplicas: 3, deprecated: {v1beta1: {}}}`, count{}},
		"only the copy":          {"v1beta2", `{replicas: 3, readyReplicas: 3, phase: Running}`, count{Unknown: true}},
		"a count that's no copy": {"v1beta2", `{replicas: 3, readyReplicas: 1}`, count{Ready: 1}},
		"no instances":           {"v1beta2", `{replicas: 0, readyReplicas: 0}`, count{}},
	} {
		t.Run(name, func(t *testing.T) {
			pool := &unstructured.Unstructured{}
			if err := yaml.Unmarshal([]byte(`{apiVersion: cluster.x-k8s.io/`+c.version+`, kind: MachinePool, status: `+c.status+`}`), pool); err != nil {
				t.Fatal(err)
			}
			for _, form := range []string{"whole", "trimmed"} {
				p := capi.ParseMachinePool(pool)
				if diff := cmp.Diff(c.want, count{p.ReadyNodes, p.ReadyUnknown}); diff != "" {
					t.Errorf("%s (-want +got):\n%s", form, diff)
				}
				if _, err := capi.Trim(pool); err != nil {
					t.Fatal(err)
				}
			}
		})
	}
}
