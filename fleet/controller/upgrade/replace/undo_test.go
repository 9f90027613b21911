// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
)

func TestAnAbortNeedsAStuckMachineThatIsNotAboutToBeRemediated(t *testing.T) {
	for reason, wantWait := range map[string]bool{"WaitingForRemediation": true, "CannotBeRemediated": false, "RemediationDeferred": false} {
		stuck := &unstructured.Unstructured{}
		if err := stuck.UnmarshalJSON([]byte(`{"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Machine", "spec": {"version": "v1.33.5"},
			"status": {"conditions": [{"type": "OwnerRemediated", "status": "False", "reason": "` + reason + `"}]}}`)); err != nil {
			t.Fatal(err)
		}
		if _, err := capi.Trim(stuck); err != nil {
			t.Fatal(err)
		}
		g := group{machines: []capi.Machine{capi.ParseMachine(stuck)}}
		g.planned.Undoes = "v1.33.5"
		g.observed.Version = "v1.33.4"
		if got := g.checkAbort(); got.refusal != "" || (got.wait != "") != wantWait {
			t.Errorf("with %s: got %+v", reason, got)
		}
	}
}
