// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube_test

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

func freeze(name string, uid types.UID) *fleetv1.Freeze {
	return &fleetv1.Freeze{Namespace: "fleet", Name: name, UID: uid}
}

func hub(t *testing.T, has ...client.Object) client.Client {
	t.Helper()
	return fakeapi.Hub(t, has...).Build()
}

// names returns the names of all Freezes.
func names(t *testing.T, c client.Client) []string {
	t.Helper()
	all, err := kube.List[fleetv1.Freeze](t.Context(), c, client.InNamespace("fleet"))
	if err != nil {
		t.Fatal(err)
	}
	var found []string
	for _, fz := range all {
		found = append(found, fz.Name)
	}
	return found
}

func TestJoinedErrorsAreOneLine(t *testing.T) {
	a, b := errors.New("a"), errors.New("b")
	if err := kube.Join(nil, nil); err != nil {
		t.Errorf("of no error: %v", err)
	}
	if err := kube.Join(nil, a); err.Error() != "a" {
		t.Errorf("of one: %q", err)
	}
	err := kube.Join(a, kube.Join(b, a))
	if err.Error() != "a; b; a" || !errors.Is(err, b) {
		t.Errorf("of three: %q", err)
	}
}

func TestCreateKeepsExistingObjectsAndDeleteChecksTheUID(t *testing.T) {
	c := hub(t, freeze("old", "uid-1"))
	if err := kube.Create(t.Context(), c, freeze("old", ""), freeze("new", "")); err != nil {
		t.Error(err)
	}
	if diff := cmp.Diff([]string{"new", "old"}, names(t, c)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if err := kube.Delete(t.Context(), c, freeze("old", "uid-1"), freeze("gone", "uid-2")); err != nil {
		t.Error(err)
	}
	if diff := cmp.Diff([]string{"new"}, names(t, c)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAStatusIsWrittenOnlyIfItHasChanged(t *testing.T) {
	fz := freeze("stop", "uid-1")
	c := hub(t, fz)
	next := fleetv1.FreezeStatus{Until: fleetv1.UntilAct}
	for _, want := range []bool{true, false} {
		if wrote, err := kube.WriteStatus(t.Context(), c, fz, &fz.Status, next); wrote != want || err != nil {
			t.Errorf("wrote %t, want %t: %v", wrote, want, err)
		}
	}
	_, err := kube.WriteStatus(t.Context(), c, freeze("gone", "uid-2"), &fleetv1.FreezeStatus{}, next)
	if client.IgnoreNotFound(err) != nil || err == nil {
		t.Errorf("of a deleted object: %v", err)
	}
}
