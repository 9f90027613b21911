// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestAnInterruptedRestoreReturnsTheRemainingFieldsToTheirManagers(t *testing.T) {
	manifests := []string{
		"kind: RolloutRecord, metadata: {name: record}", "kind: Secret, metadata: {name: done}", "kind: Check, metadata: {name: created}",
		"kind: Check, metadata: {name: kept}", "kind: RolloutPolicy, metadata: {name: missing}",
	}
	var existing []client.Object
	for _, o := range planFor(t, manifests).create {
		o.SetManagedFields([]metav1.ManagedFieldsEntry{{Manager: creator}})
		switch o.GetName() {
		case "missing":
			continue
		case "done":
			o.SetManagedFields([]metav1.ManagedFieldsEntry{{Manager: annotator}})
		case "kept":
			o.SetAnnotations(nil)
		}
		existing = append(existing, o)
	}
	var got []string
	for _, o := range planFor(t, manifests, existing...).unowned {
		got = append(got, o.GetName())
	}
	if diff := cmp.Diff([]string{"created", "missing"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestSavedManagersReplaceTheCreator(t *testing.T) {
	type entries = []metav1.ManagedFieldsEntry
	for name, tt := range map[string]struct {
		saved, current entries
		want           []string
	}{
		"with those that have written since": {
			saved:   entries{{Manager: "flux"}, {Manager: "old-hub", Subresource: "status"}},
			current: entries{{Manager: creator}, {Manager: "flux"}, {Manager: "hub", Subresource: "status"}, {Manager: "kubectl-edit"}},
			want:    []string{annotator, "flux", "hub", "kubectl-edit"},
		},
		"from a hub that was restored itself": {
			saved:   entries{{Manager: annotator, Operation: metav1.ManagedFieldsOperationUpdate}, {Manager: creator}, {Manager: "flux"}},
			current: entries{{Manager: creator}},
			want:    []string{annotator, "flux"},
		},
		"none were saved": {current: entries{{Manager: creator}}, want: []string{annotator, unknownManager}},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			for _, e := range fieldManagers(tt.saved, tt.current, "v1") {
				got = append(got, e.Manager)
			}
			if diff := cmp.Diff(tt.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
