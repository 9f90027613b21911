// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// key identifies an object. Without a name it stands for a list.
type key struct{ server, kind, namespace, name string }

func keyOf(server string, o client.Object) key {
	return key{server, fakeapi.KindOf(o), o.GetNamespace(), o.GetName()}
}

// list is the key of all objects of the same kind on the same server.
func (k key) list() key { return key{server: k.server, kind: k.kind} }

// index is the key of the objects of that kind which an index finds by a value.
func (k key) index(value string) key { return key{k.server, k.kind, "", "=" + value} }

func (k key) objectKey() client.ObjectKey {
	return client.ObjectKey{Namespace: k.namespace, Name: k.name}
}

// affected returns the keys of the queries that can find an object.
func affected(k key, o client.Object) []key {
	keys := []key{k, k.list(), k.index(o.GetLabels()[capi.ClusterNameLabel])}
	for _, i := range indexes() {
		if i.Kind != k.kind {
			continue
		}
		for _, value := range i.Values(o) {
			keys = append(keys, k.index(value))
		}
	}
	return keys
}

// queried returns the key of a query.
func queried(server string, q fakeapi.Query) key {
	k := key{server, q.Kind, q.Name.Namespace, q.Name.Name}
	if q.Options == nil {
		return k
	}
	if q.Options.FieldSelector != nil {
		for _, r := range q.Options.FieldSelector.Requirements() {
			if !strings.HasPrefix(r.Field, "metadata.") {
				return k.index(r.Value)
			}
		}
	}
	if q.Options.LabelSelector != nil {
		if name, found := q.Options.LabelSelector.RequiresExactMatch(capi.ClusterNameLabel); found {
			return k.index(name)
		}
	}
	return k
}

// store holds the objects of each API server.
type store map[string]fakeapi.Store

func (s store) of(server string) fakeapi.Store {
	if s[server] == nil {
		s[server] = fakeapi.Store{}
	}
	return s[server]
}

func (s store) get(k key) client.Object { return s[k.server][k.kind].Get(k.objectKey()) }

// set stores an object; nil removes it.
func (s store) set(k key, o client.Object) { s.of(k.server).Set(k.kind, k.objectKey(), o) }

func (s store) snapshot() store {
	c := store{}
	for server, objects := range s {
		c[server] = maps.Clone(objects)
	}
	return c
}

// each calls a function for all objects, in a fixed order.
func (s store) each(do func(key, client.Object)) {
	for _, server := range slices.Sorted(maps.Keys(s)) {
		for _, kind := range slices.Sorted(maps.Keys(s[server])) {
			for _, o := range s[server][kind] {
				do(keyOf(server, o), o)
			}
		}
	}
}

// storage returns the storage of an API server. The models write to it directly.
func (e *Env) storage(server string) *fakeapi.Storage {
	if e.storages[server] == nil {
		e.storages[server] = &fakeapi.Storage{
			Objects: e.objects.of(server), Clock: e.Clock, Revision: &e.version,
			Creating: func(o client.Object) types.UID {
				k := keyOf(server, o)
				e.judgeCreation(k, o)
				e.incarnations[k]++
				return types.UID(fmt.Sprintf("%s-%s-%d", k.kind, k.name, e.incarnations[k]))
			},
			Changed: func(before, after client.Object) { e.changed(server, before, after) },
		}
	}
	return e.storages[server]
}

func (e *Env) put(k key, o client.Object) { e.storage(k.server).Put(k.kind, k.objectKey(), o) }

func (e *Env) create(server string, o client.Object) { e.storage(server).Create(o) }

func (e *Env) update(server string, before, after client.Object) {
	e.storage(server).Update(before, after)
}

func (e *Env) delete(server string, o client.Object) { e.storage(server).Delete(o) }
