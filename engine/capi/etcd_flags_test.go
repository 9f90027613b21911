// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
)

func TestOnlyTheFlagsOfALocalEtcdAreRead(t *testing.T) {
	const local = "local: {extraArgs: {experimental-memory-mlock: 'true'}}"
	want := []string{"etcd --experimental-memory-mlock"}
	for name, c := range map[string]struct {
		etcd string
		want []string
	}{
		"a map":            {local, want},
		"a list":           {"local: {extraArgs: [{name: experimental-memory-mlock, value: 'true'}]}", want},
		"an external etcd": {local + ", external: {endpoints: ['https://etcd.example.com:2379']}", nil},
	} {
		u := read(t, "{apiVersion: v1, kind: KubeadmControlPlane, spec: {kubeadmConfigSpec: {clusterConfiguration: {etcd: {"+c.etcd+"}}}}}")
		for _, state := range []string{"complete", "trimmed"} {
			var got []string
			for _, f := range capi.Flags(u) {
				got = append(got, f.Component+" "+f.Name)
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("%s, %s (-want +got):\n%s", name, state, diff)
			}
			if _, err := capi.Trim(u); err != nil {
				t.Fatal(err)
			}
		}
	}
}
