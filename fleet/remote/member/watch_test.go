// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	clienttesting "k8s.io/client-go/testing"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"

	"github.com/windlass-dev/windlass/engine/capi"
)

// A broken watch causes a relist. Objects deleted in the meantime must be dropped, or a deleted cluster would be
// upgraded (invariant "Identity"). Unchanged objects cause no event.
func TestRelistDropsDeletedObjectsAndSkipsUnchangedOnes(t *testing.T) {
	machine := schema.GroupVersionKind{Group: "cluster.x-k8s.io", Version: "v1beta2", Kind: "Machine"}
	object := func(namespace, name, version string) any {
		u := &unstructured.Unstructured{}
		u.SetNamespace(namespace)
		u.SetName(name)
		u.SetResourceVersion(version)
		return u
	}
	keep := origin{transform: func(o any) (any, error) { return o, nil }}
	kind := newObjectCache([]schema.GroupVersionKind{machine}, []string{"shop", "bank"}, keep).kinds[machine]
	var told []string
	tell := func(what string, o any) {
		u := o.(*unstructured.Unstructured)
		told = append(told, what+" "+u.GetNamespace()+"/"+u.GetName())
	}
	handler := toolscache.ResourceEventHandlerFuncs{
		AddFunc:    func(o any) { tell("added", o) },
		UpdateFunc: func(_, o any) { tell("changed", o) },
		DeleteFunc: func(o any) { tell("deleted", o.(toolscache.DeletedFinalStateUnknown).Obj) },
	}
	shop, bank := kind.watches[0], kind.watches[1]
	steps := []struct {
		name   string
		do     func() error
		synced bool
		told   []string
	}{
		{name: "one namespace is listed", do: func() error {
			return shop.replace([]any{object("shop", "a", "1"), object("shop", "b", "1"), object("shop", "c", "1")})
		}},
		{name: "both namespaces are listed", synced: true, do: func() error { return bank.replace([]any{object("bank", "a", "1")}) }},
		{name: "a handler comes later", synced: true, told: []string{"added bank/a", "added shop/a", "added shop/b", "added shop/c"}, do: func() error {
			_, err := kind.AddEventHandler(handler)
			return err
		}},
		{name: "one namespace is listed again", synced: true, told: []string{"added shop/d", "changed shop/b", "deleted shop/c"}, do: func() error {
			return shop.replace([]any{object("shop", "a", "1"), object("shop", "b", "2"), object("shop", "d", "2")})
		}},
	}
	for _, step := range steps {
		told = nil
		if err := step.do(); err != nil {
			t.Fatal(err)
		}
		slices.Sort(told)
		if diff := cmp.Diff(step.told, told); diff != "" || kind.HasSynced() != step.synced {
			t.Errorf("%s: synced %t, told (-want +got):\n%s", step.name, kind.HasSynced(), diff)
		}
	}
	have := kind.objects.ListKeys()
	slices.Sort(have)
	if diff := cmp.Diff([]string{"bank/a", "shop/a", "shop/b", "shop/d"}, have); diff != "" {
		t.Errorf("at last (-want +got):\n%s", diff)
	}
}

func TestAWatchResumesAndListsAgainOnlyAfterAnError(t *testing.T) {
	gvk := schema.GroupVersionKind{Group: "cluster.x-k8s.io", Version: "v1beta2", Kind: "Machine"}
	at := func(name, version string) *unstructured.Unstructured {
		u := capi.Object(gvk)
		u.SetName(name)
		u.SetResourceVersion(version)
		return u
	}
	watches := [][]watch.Event{
		{{Type: watch.Added, Object: at("b", "11")}, {Type: watch.Bookmark, Object: at("", "15")}},
		{{Type: watch.Deleted, Object: at("b", "16")}, {Type: watch.Error, Object: &apierrors.NewResourceExpired("too old").ErrStatus}},
		{{Type: watch.Error, Object: &apierrors.NewUnauthorized("token expired").ErrStatus}},
		{{Type: watch.Added, Object: at("c", "20")}},
	}
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		var calls []string
		server := dynamicfake.NewSimpleDynamicClientWithCustomListKinds(runtime.NewScheme(),
			map[schema.GroupVersionResource]string{gvk.GroupVersion().WithResource("machines"): "MachineList"})
		server.PrependReactor("list", "*", func(clienttesting.Action) (bool, runtime.Object, error) {
			calls = append(calls, "list")
			list := capi.List(gvk)
			list.SetResourceVersion("10")
			list.Items = append(list.Items, *at("a", "1"))
			return true, list, nil
		})
		server.PrependWatchReactor("*", func(a clienttesting.Action) (bool, watch.Interface, error) {
			calls = append(calls, "watch from "+a.(clienttesting.WatchAction).GetWatchRestrictions().ResourceVersion)
			events := watch.NewRaceFreeFake()
			if len(watches) == 0 {
				stop()
				return true, events, nil
			}
			for _, e := range watches[0] {
				events.Action(e.Type, e.Object)
			}
			watches = watches[1:]
			events.Stop()
			return true, events, nil
		})
		mapper := meta.NewDefaultRESTMapper(nil)
		mapper.Add(gvk, meta.RESTScopeNamespace)
		kind := newObjectCache([]schema.GroupVersionKind{gvk}, nil, origin{
			server, mapper, capi.Trim, func(_ context.Context, err error) { calls = append(calls, err.Error()) }, clock.RealClock{},
		}).kinds[gvk]
		kind.watches[0].run(ctx)
		want := []string{
			"list", "watch from 10", "watch from 15", "list", "watch from 10", "watching Machine objects: token expired",
			"list", "watch from 10", "watch from 20", "a", "c",
		}
		if diff := cmp.Diff(want, append(calls, slices.Sorted(slices.Values(kind.objects.ListKeys()))...)); diff != "" {
			t.Errorf("requests, then cached objects (-want +got):\n%s", diff)
		}
	})
}
