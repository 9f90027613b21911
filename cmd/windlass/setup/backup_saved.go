// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// saved has the objects of one namespace in a backup, the oldest first.
type saved struct {
	namespace string
	objects   []client.Object
}

// all returns the objects of one type.
func all[P client.Object](s saved) (found []P) {
	for _, o := range s.objects {
		if typed, is := o.(P); is {
			found = append(found, typed)
		}
	}
	return found
}

// namespaces decodes the items. It refuses a field that this release does not know, since a policy without it may upgrade more.
func (a *Archive) namespaces() ([]saved, error) {
	scheme := runtime.NewScheme()
	if err := cmp.Or(fleetv1.AddToScheme(scheme), corev1.AddToScheme(scheme)); err != nil {
		return nil, err
	}
	byName := map[string][]client.Object{}
	for _, item := range a.Items {
		o, err := decodeItem(scheme, item)
		if err != nil {
			return nil, fmt.Errorf("%s %s in the backup: %w", item.GetKind(), client.ObjectKeyFromObject(item), err)
		}
		byName[o.GetNamespace()] = append(byName[o.GetNamespace()], o)
	}
	var namespaces []saved
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		slices.SortStableFunc(byName[name], func(a, b client.Object) int {
			return a.GetCreationTimestamp().Compare(b.GetCreationTimestamp().Time)
		})
		namespaces = append(namespaces, saved{name, byName[name]})
	}
	return namespaces, nil
}

func decodeItem(scheme *runtime.Scheme, item *unstructured.Unstructured) (client.Object, error) {
	const useNewer = "use the release of windlass that the old hub had, or a newer one"
	empty, err := scheme.New(item.GroupVersionKind())
	o, isObject := empty.(client.Object)
	isSaved := item.GetKind() == "Secret" || slices.Contains(savedKinds, item.GetKind())
	if err != nil || !isObject || !isSaved {
		return nil, fmt.Errorf("unknown kind of %s; %s", item.GetAPIVersion(), useNewer)
	}
	data, err := item.MarshalJSON()
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(data, o); err != nil {
		return nil, err
	}
	kept, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	if err != nil {
		return nil, err
	}
	for _, part := range []string{"spec", "status"} {
		if path := lostField(part, item.Object[part], kept[part]); path != "" {
			return nil, fmt.Errorf("unknown or invalid field %s; %s", path, useNewer)
		}
	}
	return o, nil
}

// lostField returns the path of a value that is set in one JSON document, and missing in another.
func lostField(path string, stored, kept any) string {
	switch stored := stored.(type) {
	case nil:
	case map[string]any:
		fields, _ := kept.(map[string]any)
		for _, name := range slices.Sorted(maps.Keys(stored)) {
			if lost := lostField(path+"."+name, stored[name], fields[name]); lost != "" {
				return lost
			}
		}
	case []any:
		entries, _ := kept.([]any)
		if len(entries) < len(stored) {
			return path
		}
		for i := range stored {
			if lost := lostField(fmt.Sprintf("%s[%d]", path, i), stored[i], entries[i]); lost != "" {
				return lost
			}
		}
	default:
		if kept == nil && !reflect.ValueOf(stored).IsZero() {
			return path
		}
	}
	return ""
}
