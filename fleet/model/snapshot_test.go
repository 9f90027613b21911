// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// listsOf finds the slices of objects by reflection, so that the tests cover a new kind without an edit.
func listsOf(s *model.Snapshot) map[string]reflect.Value {
	all := map[string]reflect.Value{}
	for field, value := range reflect.ValueOf(s).Elem().Fields() {
		if field.Type.Kind() == reflect.Slice && field.Type.Elem().Implements(reflect.TypeFor[metav1.Object]()) {
			all[field.Name] = value
		}
	}
	return all
}

// withEachKind returns a Snapshot that has an object of each kind for each of some names.
func withEachKind(names ...metav1.ObjectMeta) model.Snapshot {
	var s model.Snapshot
	for _, list := range listsOf(&s) {
		for _, name := range names {
			o := reflect.New(list.Type().Elem().Elem())
			o.Elem().FieldByName("ObjectMeta").Set(reflect.ValueOf(name))
			list.Set(reflect.Append(list, o))
		}
	}
	return s
}

func wantObjects(t *testing.T, got, want model.Snapshot) {
	t.Helper()
	wanted := listsOf(&want)
	for kind, list := range listsOf(&got) {
		if diff := cmp.Diff(wanted[kind].Interface(), list.Interface()); diff != "" {
			t.Errorf("%s (-want +got):\n%s", kind, diff)
		}
	}
}

func TestANamespaceHasItsObjectsAndTheFreezesOfTheHub(t *testing.T) {
	own, unnamed := metav1.ObjectMeta{Namespace: "fleet", Name: "own"}, metav1.ObjectMeta{Name: "from-a-file"}
	ofHub, other := metav1.ObjectMeta{Namespace: "hub", Name: "of-the-hub"}, metav1.ObjectMeta{Namespace: "other", Name: "other"}
	all := withEachKind(other, own, unnamed, ofHub)
	all.HubNamespace = "hub"
	want := withEachKind(own, unnamed)
	want.Freezes = withEachKind(own, unnamed, ofHub).Freezes

	wantObjects(t, all.In("fleet"), want)
	wantObjects(t, all.Series(&fleetv1.RolloutPolicy{Namespace: "fleet"}).Snapshot, want)
	wantObjects(t, all.Hub(&fleetv1.Rollout{Namespace: "fleet"}).Snapshot, want)
	wantObjects(t, all.In(""), withEachKind(other, own, unnamed, ofHub))
}

func TestMergeKeepsTheObjectsThatAFileReplaces(t *testing.T) {
	edited, unnamed := metav1.ObjectMeta{Namespace: "fleet", Name: "a", Generation: 2}, metav1.ObjectMeta{Name: "b"}
	elsewhere, added := metav1.ObjectMeta{Namespace: "other", Name: "a"}, metav1.ObjectMeta{Namespace: "fleet", Name: "c"}
	files := withEachKind(edited, unnamed)
	files.Unread = model.KindRecord
	hub := withEachKind(metav1.ObjectMeta{Namespace: "fleet", Name: "a"}, metav1.ObjectMeta{Namespace: "fleet", Name: "b"}, elsewhere, added)
	hub.HubNamespace = "hub"
	hub.Unread = model.KindCheck

	files.Merge(&hub)
	wantObjects(t, files, withEachKind(edited, unnamed, elsewhere, added))
	if files.Unread != model.KindRecord|model.KindCheck || files.HubNamespace != "hub" {
		t.Errorf("the unread kinds are %b, and the namespace of the hub is %q", files.Unread, files.HubNamespace)
	}
}

func TestAWhatIfLeavesTheOriginal(t *testing.T) {
	stored := []*fleetv1.RolloutPolicy{{Namespace: "other", Name: "a"}, {Namespace: "fleet", Name: "a"}, {Name: "spare"}}
	edited, added := &fleetv1.RolloutPolicy{Namespace: "fleet", Name: "a", Generation: 2}, &fleetv1.RolloutPolicy{Name: "b"}
	want := []*fleetv1.RolloutPolicy{stored[0], edited, added}
	if diff := cmp.Diff(want, model.With(model.With(stored[:2], edited), added)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	model.With(stored[:2], added)
	if stored[1].Generation != 0 || stored[2].Name != "spare" {
		t.Errorf("the original is %v", stored)
	}
}
