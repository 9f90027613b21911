// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
)

func TestDeletesFirstIsMaxUnavailableWithoutSurge(t *testing.T) {
	for strategy, want := range map[string]int32{
		`"paused":false`: 0,
		`"rollout":{"strategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":2}}}`:        0,
		`"rollout":{"strategy":{"rollingUpdate":{"maxSurge":"1%","maxUnavailable":2}}}`:     0,
		`"rollout":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":2}}}`:        2,
		`"rollout":{"strategy":{"rollingUpdate":{"maxSurge":"0%","maxUnavailable":"39%"}}}`: 3,
		`"rollout":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":"5%"}}}`:     1,
		`"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}`:                    1,
	} {
		md := &unstructured.Unstructured{}
		if err := md.UnmarshalJSON([]byte(`{"kind":"MachineDeployment","spec":{"replicas":10,` + strategy + `}}`)); err != nil {
			t.Fatal(err)
		}
		if _, err := capi.Trim(md); err != nil {
			t.Fatal(err)
		}
		if got := capi.ParseMachineDeployment(md).DeletesFirst; got != want {
			t.Errorf("%s: got %d, want %d", strategy, got, want)
		}
	}
}
