// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	toolscache "k8s.io/client-go/tools/cache"
	cachetesting "k8s.io/client-go/tools/cache/testing"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// oneInformer is a cache of one kind.
type oneInformer struct {
	cache.Informers

	informer toolscache.SharedIndexInformer
}

func (c oneInformer) GetInformer(context.Context, client.Object, ...cache.InformerGetOption) (cache.Informer, error) {
	return c.informer, nil
}

func TestSharedObjectsAreThoseOfACacheThatHasSynced(t *testing.T) {
	source, elsewhere := cachetesting.NewFakeControllerSource(), freeze("b", "2")
	elsewhere.Namespace = "other"
	source.Add(freeze("a", "1"))
	source.Add(elsewhere)
	informer := toolscache.NewSharedIndexInformer(source, &fleetv1.Freeze{}, 0,
		toolscache.Indexers{toolscache.NamespaceIndex: toolscache.MetaNamespaceIndexFunc})
	c := kube.CachedClient{Cache: oneInformer{informer: informer}}
	if all, err := kube.Shared[fleetv1.Freeze](t.Context(), c, "fleet"); err == nil {
		t.Errorf("before the cache has synced: %d objects and no error", len(all))
	}

	go informer.RunWithContext(t.Context())
	<-informer.HasSyncedChecker().Done()
	for namespace, want := range map[string]string{"fleet": "a", "other": "b", "empty": "", "": "a b"} {
		all, err := kube.Shared[fleetv1.Freeze](t.Context(), c, namespace)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, fz := range all {
			got = append(got, fz.Name)
			if !slices.Contains(informer.GetStore().List(), any(fz)) {
				t.Errorf("%s is a copy", fz.Name)
			}
		}
		if slices.Sort(got); strings.Join(got, " ") != want {
			t.Errorf("in namespace %q: %q, want %q", namespace, got, want)
		}
	}
}
