// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
)

func TestTheFlagsOfTalosAreReadFromEachForm(t *testing.T) {
	const merged, gate = `"cluster: {apiServer: {extraArgs: {feature-gates: Old=true}}}"`, "kube-apiserver Old=true"
	for name, c := range map[string]struct{ config, want string }{
		"a whole document":       {"data: " + merged, gate},
		"a strategic patch":      {"strategicPatches: [" + merged + "]", gate},
		"a later document":       {`strategicPatches: ["machine: {}\n---\nkind: KubeAPIServerConfig\nextraArgs: {feature-gates: [Old=true]}"]`, gate},
		"a JSON patch of a flag": {"configPatches: [{op: add, path: /cluster/apiServer/extraArgs/feature-gates, value: Old=true}]", gate},
		"a JSON patch of a part": {"configPatches: [{op: replace, path: /cluster/apiServer, value: {extraArgs: {v: 2, feature-gates: Old=true}}}]", gate},
		"the kubelet's config":   {`strategicPatches: ["machine: {kubelet: {extraConfig: {featureGates: {Old: false}}}}"]`, "kubelet Old=false"},
		"its own document":       {`strategicPatches: ["{kind: KubeletConfig, config: {featureGates: {Old: false}}}"]`, "kubelet Old=false"},
		"that document, deleted": {`data: "{kind: KubeletConfig, config: {featureGates: {Old: false}}}", strategicPatches: ["{kind: KubeletConfig, $patch: delete}"]`, ""},
		"the config of another":  {`strategicPatches: ["{kind: KubeProxyConfig, config: {featureGates: {Old: false}}}"]`, ""},
		"a replaced value":       {"strategicPatches: [" + strings.Replace(merged, "Old", "Older", 1) + ", " + merged + "]", gate},
		"a removed part":         {"data: " + merged + ", configPatches: [{op: remove, path: /cluster/apiServer}]", ""},
		"a deleted part":         {"strategicPatches: [" + merged + `, "cluster: {apiServer: {extraArgs: {$patch: delete}}}"]`, ""},
		"another component":      {`strategicPatches: ["cluster: {etcd: {extraArgs: {feature-gates: Old=true}}}"]`, ""},
		"an invalid patch":       {`strategicPatches: ["{", ` + merged + "]", gate},
	} {
		u := read(t, "{apiVersion: v1, kind: TalosControlPlane, spec: {controlPlaneConfig: {controlplane: {"+c.config+"}}}}")
		for _, state := range []string{"complete", "trimmed"} {
			var gates []string
			for _, f := range capi.Flags(u) {
				if f.Value != "" {
					gates = append(gates, f.Component+" "+f.Name+"="+f.Value)
				}
			}
			if diff := cmp.Diff(c.want, strings.Join(gates, ", ")); diff != "" {
				t.Errorf("%s, %s (-want +got):\n%s", name, state, diff)
			}
			if _, err := capi.Trim(u); err != nil {
				t.Fatal(err)
			}
		}
	}
}
