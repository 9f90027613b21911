// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package files

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"
	kjson "sigs.k8s.io/json"

	"github.com/windlass-dev/windlass/cmd/windlass/admit"
	"github.com/windlass-dev/windlass/cmd/windlass/spelling"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const kinds = "RolloutPolicy, ManagementCluster, WorkloadCluster, MaintenanceCalendar, Freeze, Approval, and lists of them"

// add reads one document, which may be a list of objects.
func (r *reading) add(place string, document any) error {
	values, is := document.(map[string]any)
	if !is {
		return fmt.Errorf("%s: not a Kubernetes object; it needs apiVersion, kind, metadata: {name: …} and spec", place)
	}
	o := unstructured.Unstructured{Object: values}
	kind := o.GetKind()
	if items, is := values["items"].([]any); is && strings.HasSuffix(kind, "List") {
		var errs []error
		for i, item := range items {
			errs = append(errs, r.add(fmt.Sprintf("%s, items[%d]", place, i), item))
		}
		return errors.Join(errs...)
	}
	if kind == "" {
		return fmt.Errorf("%s: kind is missing; use one of %s", place, kinds)
	}
	object := fmt.Sprintf("%s, %s %s", place, kind, cmp.Or(o.GetName(), "without a name"))
	if o.GetAPIVersion() != fleetv1.GroupVersion.String() {
		return fmt.Errorf("%s: apiVersion %q is not known; use %s", object, o.GetAPIVersion(), fleetv1.GroupVersion)
	}
	key := kind + " " + o.GetNamespace() + "/" + o.GetName()
	if before, twice := r.seen[key]; twice && o.GetName() != "" {
		return fmt.Errorf("%s: the same object is in %s; remove one of them", object, before)
	}
	r.seen[key] = place
	return r.addKind(kind, object, values)
}

func (r *reading) addKind(kind, place string, values map[string]any) error {
	switch kind {
	case "RolloutPolicy":
		return readChecked(&r.Policies, func(o *fleetv1.RolloutPolicy) []string { return o.Spec.Unknown }, place, values)
	case "ManagementCluster":
		return readChecked(&r.Members, func(o *fleetv1.ManagementCluster) []string { return o.Spec.Unknown }, place, values)
	case "MaintenanceCalendar":
		return readChecked(&r.Calendars, func(o *fleetv1.MaintenanceCalendar) []string { return o.Spec.Unknown }, place, values)
	case "Freeze":
		return readChecked(&r.Freezes, func(o *fleetv1.Freeze) []string { return o.Spec.Unknown }, place, values)
	case "Approval":
		return readChecked(&r.Approvals, func(o *fleetv1.Approval) []string { return o.Spec.Unknown }, place, values)
	case "WorkloadCluster":
		return readAsIs(&r.Clusters, func(*fleetv1.WorkloadCluster) []string { return nil }, place, values)
	case "Rollout", "ClusterUpgrade":
		return nil // a simulation starts a new rollout; those of the hub are not needed
	}
	return fmt.Errorf("%s: kind %q is not known; use one of %s", place, kind, kinds)
}

// readChecked reads an object of a kind that people write. It sets the defaults and refuses what the API server would
// refuse. The spec of such a kind keeps its unknown fields, which unknown returns.
func readChecked[T any](into *[]*T, unknown func(*T) []string, place string, values map[string]any) error {
	refused, err := admit.Create(values)
	if err != nil {
		return fmt.Errorf("%s: %w", place, err)
	}
	if len(refused) == 0 {
		return readAsIs(into, unknown, place, values)
	}
	misspelt, _ := decode(new(T), unknown, values) // refused already contains the error
	return joined(place, append(misspelt, texts(values, refused)...))
}

// readAsIs reads an object without the checks of the API server.
func readAsIs[T any](into *[]*T, unknown func(*T) []string, place string, values map[string]any) error {
	object := new(T)
	wrong, err := decode(object, unknown, values)
	if err != nil {
		shape, _ := admit.Shape(values)
		if wrong = append(wrong, texts(values, shape)...); len(wrong) == 0 {
			wrong = []string{"cannot be read: " + err.Error()}
		}
	}
	if len(wrong) > 0 {
		return joined(place, wrong)
	}
	*into = append(*into, object)
	return nil
}

// decode fills an object and returns the misspelt fields. The error means that a value has the wrong type.
func decode[T any](object *T, unknown func(*T) []string, values map[string]any) (misspelt []string, err error) {
	data, err := json.Marshal(values)
	if err != nil {
		return nil, err
	}
	unknownFields, err := kjson.UnmarshalStrict(data, object, kjson.DisallowUnknownFields)
	for _, part := range []string{"spec", "status"} {
		fields, wrong := decodePartStrictly(reflect.TypeFor[T](), part, values[part])
		unknownFields, err = append(unknownFields, fields...), errors.Join(err, wrong)
	}
	for _, path := range unknown(object) {
		if why, is := strings.CutPrefix(path, fleetv1.UnreadablePrefix); is {
			err = errors.Join(err, errors.New(why))
			continue
		}
		misspelt = append(misspelt, spelling.Field(object, path))
	}
	for _, one := range unknownFields {
		var field kjson.FieldError
		if errors.As(one, &field) && !strings.HasPrefix(field.FieldPath(), "status.") {
			misspelt = append(misspelt, spelling.Field(object, field.FieldPath()))
		}
	}
	return misspelt, err
}

func texts(values map[string]any, refused field.ErrorList) (all []string) {
	for _, e := range refused {
		all = append(all, admit.Text(values, e))
	}
	return all
}

func joined(place string, texts []string) error {
	var errs []error
	for _, text := range texts {
		errs = append(errs, fmt.Errorf("%s: %s", place, text))
	}
	return errors.Join(errs...)
}

// decodePartStrictly checks a spec or a status whose own UnmarshalJSON would leave out what it cannot decode.
func decodePartStrictly(object reflect.Type, part string, value any) (unknown []error, err error) {
	field, found := object.FieldByNameFunc(func(name string) bool { return strings.EqualFold(name, part) })
	if !found {
		return nil, nil
	}
	if _, lenient := field.Type.FieldByName("Unreadable"); !lenient {
		return nil, nil
	}
	data, err := json.Marshal(map[string]any{part: value})
	if err != nil {
		return nil, err
	}
	field.Type = reflect.StructOf(slices.Collect(field.Type.Fields())) // the same without methods
	return kjson.UnmarshalStrict(data, reflect.New(reflect.StructOf([]reflect.StructField{field})).Interface(), kjson.DisallowUnknownFields)
}
