// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"
	kjson "sigs.k8s.io/json"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const kinds = "RolloutPolicy, ManagementCluster, WorkloadCluster, MaintenanceCalendar, Freeze, Approval, Check, VersionCatalog, ClusterRepository, and lists of them"

// add reads one object.
func (c *collector) add(d Document) error {
	place := d.Place
	values, is := d.Value.(map[string]any)
	if !is {
		return fmt.Errorf("%s: not a Kubernetes object; it needs apiVersion, kind, metadata: {name: …} and spec", place)
	}
	o := unstructured.Unstructured{Object: values}
	kind := o.GetKind()
	if kind == "" {
		return fmt.Errorf("%s: kind is missing; use one of %s", place, kinds)
	}
	object := fmt.Sprintf("%s, %s %s", place, kind, cmp.Or(o.GetName(), "without a name"))
	if isForeign(o) {
		key := kind + " (" + o.GetAPIVersion() + ")"
		c.foreign[key] = append(c.foreign[key], cmp.Or(o.GetName(), "one without a name"))
		return nil
	}
	if o.GetAPIVersion() != fleetv1.GroupVersion.String() {
		return fmt.Errorf("%s: apiVersion %q is not known; use %s", object, o.GetAPIVersion(), fleetv1.GroupVersion)
	}
	key := kind + " " + o.GetNamespace() + "/" + o.GetName()
	if before, twice := c.seen[key]; twice && o.GetName() != "" {
		return fmt.Errorf("%s: the same object is in %s; remove one of them", object, before)
	}
	c.seen[key] = place
	d.Place = object
	return c.addKind(kind, d, values)
}

// isForeign reports whether an object belongs to another API, rather than being one of the hub with a misspelled apiVersion.
func isForeign(o unstructured.Unstructured) bool {
	return o.GetAPIVersion() != "" && !strings.Contains(o.GetAPIVersion(), "windlass") &&
		(o.GetKind() == "Check" || !slices.Contains(strings.Split(kinds, ", "), o.GetKind())) // other APIs have a Check, too
}

// checkTimeZone rejects a zone that has a valid form but does not exist.
func checkTimeZone(place string, values map[string]any) error {
	zone, _, _ := unstructured.NestedString(values, "spec", "timeZone")
	if _, err := time.LoadLocation(zone); err != nil {
		return fmt.Errorf("%s: spec.timeZone: %q is not in the time zone database; use a region such as Europe/Berlin, or UTC", place, zone)
	}
	return nil
}

func (c *collector) addKind(kind string, d Document, values map[string]any) error {
	switch kind {
	case "RolloutPolicy":
		return readValidated(&c.Policies, func(o *fleetv1.RolloutPolicy) []string { return o.Spec.Unknown }, d, values)
	case "ManagementCluster":
		return readValidated(&c.ManagementClusters, func(o *fleetv1.ManagementCluster) []string { return o.Spec.Unknown }, d, values)
	case "MaintenanceCalendar":
		return cmp.Or(readValidated(&c.Calendars, func(o *fleetv1.MaintenanceCalendar) []string { return o.Spec.Unknown }, d, values),
			checkTimeZone(d.Place, values))
	case "Freeze":
		return readValidated(&c.Freezes, func(o *fleetv1.Freeze) []string { return o.Spec.Unknown }, d, values)
	case "Approval":
		return readValidated(&c.Approvals, func(o *fleetv1.Approval) []string { return o.Spec.Unknown }, d, values)
	case "Check":
		return readValidated(&c.Checks, func(o *fleetv1.Check) []string { return o.Spec.Unknown }, d, values)
	case "VersionCatalog":
		return readValidated(&c.Catalogs, func(o *fleetv1.VersionCatalog) []string { return o.Spec.Unknown }, d, values)
	case "ClusterRepository":
		return readValidated(&c.Repositories, func(o *fleetv1.ClusterRepository) []string { return o.Spec.Unknown }, d, values)
	case "WorkloadCluster":
		return c.addCluster(d, values)
	case "Rollout":
		return readUnvalidated(&c.Rollouts, func(*fleetv1.Rollout) []string { return nil }, d, values)
	case "ClusterUpgrade":
		return readUnvalidated(&c.ClusterUpgrades, func(*fleetv1.ClusterUpgrade) []string { return nil }, d, values)
	case "RolloutAction", "RolloutRecord", "CheckRun":
		return nil // See skippedKinds.
	}
	return fmt.Errorf("%s: kind %q is not known; use one of %s", d.Place, kind, kinds)
}

// addCluster reads a WorkloadCluster. An inventory has thousands, so one without problems is decoded in a single pass.
func (c *collector) addCluster(d Document, values map[string]any) error {
	type ( // without their lenient UnmarshalJSON
		spec   fleetv1.WorkloadClusterSpec
		status fleetv1.WorkloadClusterStatus
	)
	wc := &fleetv1.WorkloadCluster{}
	strict := struct {
		*fleetv1.WorkloadCluster
		Spec   *spec   `json:"spec"`
		Status *status `json:"status"`
	}{wc, (*spec)(&wc.Spec), (*status)(&wc.Status)}
	if data, err := json.Marshal(values); err == nil {
		if unknown, err := kjson.UnmarshalStrict(data, &strict, kjson.DisallowUnknownFields); err == nil && len(unknown) == 0 {
			c.WorkloadClusters = append(c.WorkloadClusters, wc)
			return nil
		}
	}
	return readUnvalidated(&c.WorkloadClusters, func(*fleetv1.WorkloadCluster) []string { return nil }, d, values)
}

// readValidated reads an object of a kind that users write. It sets the defaults and validates the object as the API server
// would. The spec of such a kind keeps its unknown fields, which unknown returns.
func readValidated[T any](into *[]*T, unknown func(*T) []string, d Document, values map[string]any) error {
	refused, err := Admit(values)
	if err != nil {
		return fmt.Errorf("%s: %w", d.Place, err)
	}
	if len(refused) == 0 {
		return readUnvalidated(into, unknown, d, values)
	}
	misspelled, _ := decode(new(T), unknown, values) // refused already contains the error
	return joinErrors(d.Place, append(misspelled, errorTexts(d, values, refused)...))
}

// readUnvalidated reads an object without the checks of the API server.
func readUnvalidated[T any](into *[]*T, unknown func(*T) []string, d Document, values map[string]any) error {
	object := new(T)
	wrong, err := decode(object, unknown, values)
	if err != nil {
		shape, _ := CheckShape(values)
		if wrong = append(wrong, errorTexts(d, values, shape)...); len(wrong) == 0 {
			wrong = []string{"cannot be read: " + err.Error()}
		}
	}
	if len(wrong) > 0 {
		return joinErrors(d.Place, wrong)
	}
	*into = append(*into, object)
	return nil
}

// decode fills an object and returns the misspelled fields. The error means that a value has the wrong type.
func decode[T any](object *T, unknown func(*T) []string, values map[string]any) (misspelled []string, err error) {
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
		misspelled = append(misspelled, term.SuggestField(object, path))
	}
	for _, item := range unknownFields {
		var field kjson.FieldError
		if errors.As(item, &field) && !strings.HasPrefix(field.FieldPath(), "status.") {
			misspelled = append(misspelled, term.SuggestField(object, field.FieldPath()))
		}
	}
	return misspelled, err
}

func joinErrors(place string, texts []string) error {
	var errs []error
	for _, text := range texts {
		errs = append(errs, fmt.Errorf("%s: %s", place, text))
	}
	return errors.Join(errs...)
}

// decodePartStrictly checks a spec or a status whose own UnmarshalJSON would silently drop values that it cannot decode.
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
