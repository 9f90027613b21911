// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1_test

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestUndecodableValuesDoNotFailListsOfAnyKind(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := fleetv1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	lists := 0
	for kind, list := range scheme.KnownTypes(fleetv1.GroupVersion) {
		if !strings.HasSuffix(kind, "List") {
			continue
		}
		lists++
		into := reflect.New(list)
		err := json.Unmarshal([]byte(`{"items":[{"spec":1,"status":{"conditions":[{"lastTransitionTime":"x"}]}},{"metadata":{"name":"b"}}]}`), into.Interface())
		if items := into.Elem().FieldByName("Items"); err != nil || items.Len() != 2 {
			t.Errorf("%s: %d items, %v", kind, items.Len(), err)
		}
	}
	if lists < 10 {
		t.Errorf("only %d kinds", lists)
	}
}

func TestOnlyUndecodableValuesAreDropped(t *testing.T) {
	const status = `{"plan":{"total":3,"committedAt":%s},"phase":"Halted","waves":[{"name":"a"},{"startedAt":%[1]s,"name":"b"}]}`
	var got, want fleetv1.RolloutStatus
	if err := json.Unmarshal(fmt.Appendf(nil, status, `"2026-12-01t12:00:00z"`), &got); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(fmt.Appendf(nil, status, "null"), &want); err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(got.Unreadable, "status.plan.committedAt: ") || !strings.Contains(got.Unreadable, "; status.waves[1].startedAt: ") {
		t.Errorf("unreadable: %s", got.Unreadable)
	}
	want.Unreadable = got.Unreadable
	if diff := cmp.Diff(want, got); diff != "" || want.Plan.Total != 3 {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
