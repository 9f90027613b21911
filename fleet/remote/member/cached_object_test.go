// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"runtime"
	"testing"
	"weak"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"pgregory.net/rapid"
)

func jsonValues(depth int) *rapid.Generator[any] {
	leaf := rapid.OneOf(
		rapid.SampledFrom([]any{nil, true, false, 1.0, "\xff", []any(nil), map[string]any(nil)}),
		rapid.Int64().AsAny(), rapid.Float64().AsAny(), rapid.String().AsAny(), rapid.StringN(128, 300, -1).AsAny(),
	)
	if depth == 0 {
		return leaf
	}
	inner := jsonValues(depth - 1)
	return rapid.OneOf(leaf, rapid.SliceOf(inner).AsAny(), rapid.MapOf(rapid.String(), inner).AsAny())
}

func TestPackingPreservesEveryValue(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		want := &unstructured.Unstructured{Object: rapid.MapOf(rapid.String(), jsonValues(2)).Draw(t, "object")}
		cached, err := newCachedObject(want)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, cached.unpack()); diff != "" {
			t.Fatalf("(-want +got):\n%s", diff)
		}
	})
}

func TestPackingRejectsOtherTypes(t *testing.T) {
	u := &unstructured.Unstructured{Object: map[string]any{"spec": []any{int32(1)}}}
	u.SetName("a")
	const want = "caching a: spec: int32 is not a JSON type"
	if _, err := newCachedObject(u); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestAnObjectStaysUnpackedOnlyWhileItIsUsed(t *testing.T) {
	want := &unstructured.Unstructured{}
	want.SetName("a")
	cached, err := newCachedObject(want.DeepCopy())
	if err != nil {
		t.Fatal(err)
	}
	unused := weak.Make(cached.shared())
	runtime.GC()
	if unused.Value() != nil {
		t.Error("the cache keeps the unpacked object")
	}
	used := cached.shared()
	if cached.shared() != used {
		t.Error("an object in use was unpacked again")
	}
	read(cached, nil).SetName("changed")
	if diff := cmp.Diff(want, used); diff != "" {
		t.Errorf("after a copy was changed (-want +got):\n%s", diff)
	}
}
