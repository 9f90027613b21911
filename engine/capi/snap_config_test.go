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

func TestOnlyAnIndefiniteHoldOfTheSnapCounts(t *testing.T) {
	for config, want := range map[string]bool{
		`postRunCommands: [snap refresh k8s --hold]`:                            true,
		`postRunCommands: [sudo /usr/bin/snap refresh --hold=forever lxd k8s]`:  true,
		`postRunCommands: ["cd / && snap refresh --hold >/dev/null 2>&1"]`:      true,
		`postRunCommands: ["sh -c 'snap refresh \\\n k8s --hold' # note"]`:      true,
		`preRunCommands: [snap refresh --hold]`:                                 true,
		`bootCommands: [snap set system refresh.hold=forever]`:                  true,
		`preRunCommands: [snap refresh k8s --hold]`:                             false,
		`postRunCommands: [snap refresh k8s --hold=72h]`:                        false,
		`postRunCommands: [snap refresh microk8s --hold]`:                       false,
		`postRunCommands: [snap refresh k8s --hold, snap refresh --unhold k8s]`: false,
		`postRunCommands: ["# true; snap refresh k8s --hold"]`:                  false,
		`postRunCommands: [echo snap refresh k8s --hold, snap, sudo]`:           false,
		`postRunCommands: 7`: false,
	} {
		t.Run(config, func(t *testing.T) {
			u := &unstructured.Unstructured{}
			if err := yaml.Unmarshal([]byte("{kind: CK8sControlPlane, spec: {spec: {revision: '7', "+config+"}}}"), u); err != nil {
				t.Fatal(err)
			}
			for trims := range 3 {
				if diff := cmp.Diff(&capi.SnapConfig{Target: "revision=7", Held: want}, capi.ParseSnapConfig(u)); diff != "" {
					t.Errorf("trimmed %d times (-want +got):\n%s", trims, diff)
				}
				if _, err := capi.Trim(u); err != nil {
					t.Fatal(err)
				}
			}
		})
	}
}
