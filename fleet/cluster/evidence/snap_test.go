// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package evidence

import (
	"context"
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestOnlyAValidRevisionIsRead(t *testing.T) {
	for annotation, want := range map[string]string{
		`{"revision":"360","kubernetesVersion":"1.33.6"}`: "360",
		`{"revision":"x1"}`:          "x1",
		`{"revision":"360 or so"}`:   "",
		`{"revision":"12345678901"}`: "",
		``:                           "",
	} {
		node := &corev1.Node{Annotations: map[string]string{"k8sd.io/version": annotation}}
		if diff := cmp.Diff(want, SnapRevision(node)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", annotation, diff)
		}
	}
}

type upgradeLister struct {
	client.Reader

	phases map[string]string
	err    error
}

func (l upgradeLister) List(_ context.Context, into client.ObjectList, _ ...client.ListOption) error {
	list := into.(*unstructured.UnstructuredList)
	for name, phase := range l.phases {
		o := K8sdUpgrade{Name: name}.object()
		if err := unstructured.SetNestedField(o.Object, phase, "status", "phase"); err != nil {
			return err
		}
		list.Items = append(list.Items, *o)
	}
	return l.err
}

func TestTheOpenUpgradeIsFound(t *testing.T) {
	const first, second, unversioned = "cluster-upgrade-to-k8s-1.33.6-rev-360", "cluster-upgrade-to-k8s-1.33.7-rev-370", "cluster-upgrade-to-rev-350"
	type result struct {
		Revision string
		Failed   bool
	}
	for name, tc := range map[string]struct {
		phases map[string]string
		err    error
		want   result
	}{
		"all have finished":         {phases: map[string]string{first: UpgradeCompleted, second: upgradeFailed}},
		"the last of two":           {phases: map[string]string{first: NodeUpgrade, second: featureUpgrade}, want: result{Revision: "370"}},
		"no phase, and an old name": {phases: map[string]string{unversioned: ""}, want: result{Revision: "350"}},
		"no CRD":                    {err: &meta.NoKindMatchError{}},
		"another error":             {err: errors.New("timeout"), want: result{Failed: true}},
		"an invalid name":           {phases: map[string]string{"two words": NodeUpgrade}, want: result{Failed: true}},
	} {
		t.Run(name, func(t *testing.T) {
			all, err := ReadK8sdUpgrades(t.Context(), upgradeLister{phases: tc.phases, err: tc.err})
			open, _ := all.Open()
			if diff := cmp.Diff(tc.want, result{open.Revision(), err != nil}); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
