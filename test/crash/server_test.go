// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package crash_test

import (
	"context"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/json"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// server is the hub's API server and the member's in one, since they have no kind in common. What it stores is never
// changed, only replaced. So it can be copied at any instant, which the fake client of fakeapi cannot.
type server struct {
	client.Client // nil: the rest is not used

	clock *clocktesting.FakeClock
	// objects by place: "<kind>/<namespace>/<name>".
	objects map[string]client.Object
	// sorted are the places of the objects; nil when there are others than before.
	sorted []string
	// version is the resourceVersion of the last write. written has that of the last write to an object, to a kind, to a
	// kind in a namespace, and to what an index finds.
	version int64
	written map[string]int64
	// read are the places that were read, in the terms of written.
	read map[string]bool
	// point is called before and after each write of the hub.
	point func(what string)
}

func kindOf(o runtime.Object) string {
	if kind := o.GetObjectKind().GroupVersionKind().Kind; kind != "" {
		return kind
	}
	return reflect.TypeOf(o).Elem().Name()
}

func placeOf(o client.Object) string { return kindOf(o) + "/" + o.GetNamespace() + "/" + o.GetName() }

// put stores an object, also for those who are not the hub.
func (s *server) put(o client.Object) {
	s.changed(o)
	o.SetResourceVersion(strconv.FormatInt(s.version, 10))
	if _, known := s.objects[placeOf(o)]; !known {
		s.sorted = nil
	}
	s.objects[placeOf(o)] = o
}

// places are those of all objects, in order.
func (s *server) places() []string {
	if s.sorted == nil {
		s.sorted = slices.Sorted(maps.Keys(s.objects))
	}
	return s.sorted
}

func (s *server) changed(o client.Object) {
	s.version++
	kind := kindOf(o) + "/"
	within := kind + o.GetNamespace() + "/"
	s.written[kind], s.written[within], s.written[within+o.GetName()] = s.version, s.version, s.version
	for _, value := range indexed(o) {
		s.written[kind+value] = s.version
	}
}

// set gives an object the content of another one.
func set(o, from client.Object) {
	reflect.ValueOf(o).Elem().Set(reflect.ValueOf(from.DeepCopyObject()).Elem())
}

func (s *server) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	place := kindOf(into) + "/" + key.String()
	s.read[place] = true
	found, is := s.objects[place]
	if !is {
		return apierrors.NewNotFound(schema.GroupResource{Resource: kindOf(into)}, key.Name)
	}
	set(into, found)
	return nil
}

func (s *server) List(_ context.Context, into client.ObjectList, opts ...client.ListOption) error {
	o := (&client.ListOptions{}).ApplyOptions(opts)
	kind := strings.TrimSuffix(kindOf(into), "List") + "/"
	within, value := kind, ""
	if o.Namespace != "" {
		within += o.Namespace + "/"
	}
	read := within
	if o.FieldSelector != nil {
		value = o.FieldSelector.Requirements()[0].Value
		read = kind + value
	}
	s.read[read] = true
	var found []runtime.Object
	for _, place := range s.places() {
		one := s.objects[place]
		if strings.HasPrefix(place, within) && (value == "" || slices.Contains(indexed(one), value)) &&
			(o.LabelSelector == nil || o.LabelSelector.Matches(labels.Set(one.GetLabels()))) {
			found = append(found, one.DeepCopyObject())
		}
	}
	return meta.SetList(into, found)
}

// indexed are the values by which the hub looks for an object, whatever the names of its indexes are.
func indexed(o client.Object) []string {
	switch o := o.(type) {
	case *fleetv1.WorkloadCluster:
		return []string{o.Spec.ManagementCluster + "/" + o.Spec.Cluster.Key().String()}
	case *fleetv1.ClusterUpgrade:
		return []string{string(o.UID), string(o.Spec.Cluster.UID), o.Spec.ManagementCluster}
	}
	return nil
}

// write is a write of the hub.
func (s *server) write(verb string, o client.Object, do func() error) error {
	s.point("before it " + verb + " " + placeOf(o))
	err := do()
	s.point("after it " + verb + " " + placeOf(o))
	return err
}

func (s *server) Create(_ context.Context, o client.Object, _ ...client.CreateOption) error {
	return s.write("creates", o, func() error {
		if _, is := s.objects[placeOf(o)]; is {
			return apierrors.NewAlreadyExists(schema.GroupResource{Resource: kindOf(o)}, o.GetName())
		}
		next, err := merged(o, nil)
		if err != nil {
			return err
		}
		s.create(next)
		set(o, next)
		return nil
	})
}

// create stores a new object.
func (s *server) create(o client.Object) {
	o.SetUID(types.UID("uid-" + strconv.FormatInt(s.version+1, 10)))
	o.SetGeneration(1)
	o.SetCreationTimestamp(metav1.NewTime(s.clock.Now().Truncate(time.Second)))
	s.put(o)
}

func (s *server) Delete(_ context.Context, o client.Object, _ ...client.DeleteOption) error {
	return s.write("deletes", o, func() error {
		if _, err := s.current(o, o.GetResourceVersion()); err != nil {
			return err
		}
		s.changed(o)
		delete(s.objects, placeOf(o))
		s.sorted = nil
		return nil
	})
}

func (s *server) Patch(_ context.Context, o client.Object, p client.Patch, _ ...client.PatchOption) error {
	return s.write("patches", o, func() error { return s.patch(o, p) })
}

func (s *server) Status() client.SubResourceWriter { return status{server: s} }

type status struct {
	client.SubResourceWriter // nil: the rest is not used

	server *server
}

func (w status) Patch(_ context.Context, o client.Object, p client.Patch, _ ...client.SubResourcePatchOption) error {
	return w.server.write("patches the status of", o, func() error { return w.server.patch(o, p) })
}

func (s *server) patch(o client.Object, p client.Patch) error {
	text, err := p.Data(o)
	if err != nil {
		return err
	}
	if p.Type() == types.JSONPatchType {
		return s.replace(o, text)
	}
	change := map[string]any{}
	if err := json.Unmarshal(text, &change); err != nil {
		return err
	}
	seen, _, _ := unstructured.NestedString(change, "metadata", "resourceVersion")
	now, err := s.current(o, seen)
	if err != nil {
		return err
	}
	next, err := merged(now, change)
	if err != nil {
		return err
	}
	if _, is := change["spec"]; is {
		next.SetGeneration(now.GetGeneration() + 1)
	}
	s.put(next)
	set(o, next)
	return nil
}

// replace applies the only form of a JSON patch that the hub sends: one that sets a field at the top.
func (s *server) replace(o client.Object, text []byte) error {
	var steps [1]struct {
		Path  string `json:"path"`
		Value any    `json:"value"`
	}
	if err := json.Unmarshal(text, &steps); err != nil {
		return err
	}
	next, err := s.current(o, "")
	if err != nil {
		return err
	}
	for _, value := range []any{nil, steps[0].Value} {
		if next, err = merged(next, map[string]any{strings.TrimPrefix(steps[0].Path, "/"): value}); err != nil {
			return err
		}
	}
	s.put(next)
	return nil
}

// current returns the object that is stored, if it is there and has the version that the hub has seen; empty: any.
func (s *server) current(o client.Object, seen string) (client.Object, error) {
	now, found := s.objects[placeOf(o)]
	resource := schema.GroupResource{Resource: kindOf(o)}
	switch {
	case !found:
		return nil, apierrors.NewNotFound(resource, o.GetName())
	case seen != "" && seen != now.GetResourceVersion():
		return nil, apierrors.NewConflict(resource, o.GetName(), nil)
	}
	return now, nil
}

// merged returns a copy of an object with a merge patch applied, as JSON carries it.
func merged(o client.Object, change map[string]any) (client.Object, error) {
	if u, is := o.(*unstructured.Unstructured); is {
		u = u.DeepCopy()
		merge(u.Object, change)
		return u, nil
	}
	all, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	if err != nil {
		return nil, err
	}
	merge(all, change)
	next := reflect.New(reflect.TypeOf(o).Elem()).Interface().(client.Object)
	return next, runtime.DefaultUnstructuredConverter.FromUnstructured(all, next)
}

func merge(into, change map[string]any) {
	for key, value := range change {
		inner, isMap := value.(map[string]any)
		old, wasMap := into[key].(map[string]any)
		switch {
		case value == nil:
			delete(into, key)
		case isMap && wasMap:
			merge(old, inner)
		case isMap:
			into[key] = map[string]any{}
			merge(into[key].(map[string]any), inner)
		default:
			into[key] = value
		}
	}
}
