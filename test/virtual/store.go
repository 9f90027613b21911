// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/member"
)

// key identifies an object. Without a name it stands for a list.
type key struct{ server, kind, namespace, name string }

func keyOf(server string, o client.Object) key {
	return key{server, kindOf(o), o.GetNamespace(), o.GetName()}
}

func kindOf(o runtime.Object) string {
	if kind := o.GetObjectKind().GroupVersionKind().Kind; kind != "" {
		return kind
	}
	return reflect.TypeOf(o).Elem().Name()
}

// list is the key of all objects of the same kind on the same server.
func (k key) list() key { return key{server: k.server, kind: k.kind} }

// index is the key of the objects of that kind which an index finds by a value.
func (k key) index(value string) key { return key{k.server, k.kind, "", "=" + value} }

// indexed returns the values by which controllers look for an object, whatever the names of their indexes are.
func indexed(o client.Object) []string {
	switch o := o.(type) {
	case *fleetv1.WorkloadCluster:
		return []string{o.Spec.ManagementCluster + "/" + o.Spec.Cluster.Key().String()}
	case *fleetv1.ClusterUpgrade:
		return []string{string(o.UID), string(o.Spec.Cluster.UID), o.Spec.ManagementCluster, member.RequestFor(o).String()}
	case *fleetv1.CheckRun:
		return []string{o.Spec.ClusterUpgrade}
	case *corev1.Event:
		return []string{string(o.InvolvedObject.UID), o.Reason}
	}
	return []string{o.GetLabels()[capi.ClusterNameLabel]}
}

// store holds sorted objects by kind. Neither objects nor slices are ever modified, so a copy of the map is a snapshot.
type store map[key][]client.Object

func (s store) find(k key) (int, bool) {
	return slices.BinarySearchFunc(s[k.list()], k, func(o client.Object, k key) int {
		if order := strings.Compare(o.GetName(), k.name); order != 0 {
			return order
		}
		return strings.Compare(o.GetNamespace(), k.namespace)
	})
}

func (s store) get(k key) client.Object {
	if i, found := s.find(k); found {
		return s[k.list()][i]
	}
	return nil
}

// set stores an object; nil removes it.
func (s store) set(k key, o client.Object) {
	i, found := s.find(k)
	all := slices.Clone(s[k.list()])
	if found {
		all = slices.Delete(all, i, i+1)
	}
	if o != nil {
		all = slices.Insert(all, i, o)
	}
	s[k.list()] = all
}

// each calls a function for all objects, in a fixed order.
func (s store) each(do func(key, client.Object)) {
	byName := func(a, b key) int { return strings.Compare(a.server+"/"+a.kind, b.server+"/"+b.kind) }
	for _, list := range slices.SortedFunc(maps.Keys(s), byName) {
		for _, o := range s[list] {
			do(keyOf(list.server, o), o)
		}
	}
}
