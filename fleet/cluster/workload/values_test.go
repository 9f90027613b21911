// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

func TestTheClearerMatchDecidesWhichValueATemplateHas(t *testing.T) {
	for name, tc := range map[string]struct {
		spec, previous, next string
		want                 workload.Finding
	}{
		"the new string":            {"{image: new}", "old", "new", workload.HasNew},
		"both strings":              {"{image: new, disks: [old]}", "old", "new", workload.HasPrevious},
		"a number in any field":     {"{vmid: 100}", "100", "101", workload.HasPrevious},
		"a size like the old image": {"{templateID: 101, size: 100}", "100", "101", workload.HasNew},
		"a size like the new image": {"{templateID: 100, size: 101}", "100", "101", workload.HasPrevious},
		"a part of a path":          {"{url: /images/ubuntu-1.qcow2}", "ubuntu-1", "ubuntu-2", workload.HasPrevious},
		"a part of a longer number": {"{image: ubuntu-10}", "ubuntu-1", "ubuntu-2", workload.HasNeither},
		"a part of the new value":   {"{url: /images/ubuntu-2}", "ubuntu", "ubuntu-2", workload.HasNew},
		"a part of the old value":   {"{url: /images/ubuntu-2}", "ubuntu-2", "ubuntu", workload.HasPrevious},
		"a part of an address":      {"{dns: 10.0.0.100}", "100", "101", workload.HasNeither},
		"the version of the object": {"{version: v1.34.2}", "v1.33.4", "v1.34.2", workload.HasNeither},
		"an empty previous value":   {"{image: new, key: ''}", "", "new", workload.HasNew},
	} {
		var template unstructured.Unstructured
		if err := yaml.Unmarshal([]byte("{kind: Template, spec: "+tc.spec+"}"), &template); err != nil {
			t.Fatal(err)
		}
		if got, _ := workload.Config(capi.MachineConfig(&template)).Find([]string{tc.previous}, []string{tc.next}); got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}
