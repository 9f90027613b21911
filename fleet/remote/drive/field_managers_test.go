// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive_test

import (
	"context"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

// writers are the managed fields of objects, by name.
type writers map[string][]metav1.ManagedFieldsEntry

func (w writers) Get(_ context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	o.SetManagedFields(w[key.Name])
	return nil
}

func (writers) List(context.Context, client.ObjectList, ...client.ListOption) error { return nil }

func TestLastWriterNamesTheOtherFieldManager(t *testing.T) {
	wrote := func(manager string, minute int, fields string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{
			Manager: manager, Operation: metav1.ManagedFieldsOperationUpdate,
			Time: new(metav1.NewTime(now.Add(time.Duration(minute) * time.Minute))), FieldsV1: metav1.NewFieldsV1(fields),
		}
	}
	status := wrote("capi-controller", 9, "{}")
	status.Subresource = "status"
	us, engine := wrote("windlass-hub", 8, `{"f:windlass.dev/plan":{}}`), wrote("windlass-engine", 8, "{}")
	const to, hold = `{"f:windlass.dev/in-place-upgrade-to":{}}`, `{"f:fleet.windlass.dev/hold":{}}`
	for name, c := range map[string]struct {
		cluster, owner []metav1.ManagedFieldsEntry
		want           string
	}{
		"no other manager": {[]metav1.ManagedFieldsEntry{us, status}, []metav1.ManagedFieldsEntry{us, engine}, ""},
		"the last of several": {
			[]metav1.ManagedFieldsEntry{wrote("kubectl", 1, "{}"), us},
			[]metav1.ManagedFieldsEntry{wrote("terraform", 2, "{}"), wrote("argocd", 3, "{}"), us, status},
			`"argocd" last wrote CK8sControlPlane cp at 2026-11-30T02:03:00Z`,
		},
		"a manager of our annotations takes precedence": {
			[]metav1.ManagedFieldsEntry{wrote("kubectl", 5, hold)},
			[]metav1.ManagedFieldsEntry{wrote("script", 2, to), us},
			`"script" last wrote CK8sControlPlane cp at 2026-11-30T02:02:00Z`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			m := drive.Member{Live: writers{"eu-1": c.cluster, "cp": c.owner}, Kinds: kinds}
			seen := capi.Cluster{Name: "eu-1"}
			got, err := m.LastWriter(t.Context(), seen, []drive.NodeGroup{{Name: "cp", GVK: cp}})
			if got != c.want || err != nil {
				t.Errorf("%q, %v", got, err)
			}
		})
	}
}
