// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input

import (
	"context"
	"maps"
	"slices"

	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The code in admit*.go checks objects as the API server of a hub would, without one: it uses the schemas and rules of the CRDs, and
// the code of the API server.

// These are the CEL cost limits of the API server for all rules of an object, and for one rule.
const (
	objectBudget = 10_000_000
	ruleBudget   = 1_000_000
)

// Admit is AdmitSchema with the only validation of the admission policies that does not depend on the user. An export of a stored
// object is exempt from that, because it applies only to a change.
func Admit(object map[string]any) (field.ErrorList, error) {
	errs, err := AdmitSchema(object)
	u, p := unstructured.Unstructured{Object: object}, &fleetv1.RolloutPolicy{}
	if err != nil || len(errs) > 0 || u.GetKind() != "RolloutPolicy" || u.GetResourceVersion() != "" {
		return errs, err
	}
	_ = runtime.DefaultUnstructuredConverter.FromUnstructured(object, p) // The caller reports what cannot be decoded.
	needsApproval := p.Spec.Canaries.Approval != nil || slices.ContainsFunc(p.Spec.Waves, func(w fleetv1.Wave) bool { return w.Approval != nil })
	if needsApproval && (p.Spec.Change == nil || p.Spec.Change.RequestedBy == "") {
		errs = append(errs, field.Invalid(field.NewPath("spec", "change", "requestedBy"), field.OmitValueType{},
			"is required when a wave needs approval, since the requester cannot approve the change; write the name with which you log in to the hub"))
	}
	return errs, nil
}

// AdmitSchema sets the defaults of an object and returns the errors with which its CRD would reject its creation. It ignores
// the status. An object without a namespace is valid.
func AdmitSchema(object map[string]any) (field.ErrorList, error) {
	k, err := kindOf(object)
	if err != nil {
		return nil, err
	}
	defaulting.Default(object, k.schema)
	defaulting.PruneNonNullableNullsWithoutDefaults(object, k.schema)
	fresh := maps.Clone(object)
	delete(fresh, "status")
	errs := k.schemaErrors(fresh)
	if blocked(errs) {
		return errs, nil // like the API server, which does not check rules if the schema is violated
	}
	broken, _ := k.rules().Validate(context.Background(), nil, k.schema, fresh, nil, objectBudget)
	return append(errs, broken...), nil
}

// CheckShape returns the fields of an object, including its status, that have the wrong type.
func CheckShape(object map[string]any) (field.ErrorList, error) {
	k, err := kindOf(object)
	if err != nil {
		return nil, err
	}
	errs := validation.ValidateCustomResource(nil, object, k.validator)
	return slices.DeleteFunc(errs, func(e *field.Error) bool { return e.Type != field.ErrorTypeTypeInvalid }), nil
}

// schemaErrors returns all validation errors of an object except those of CEL rules.
func (k *kind) schemaErrors(object map[string]any) field.ErrorList {
	named := &unstructured.Unstructured{Object: maps.Clone(object)}
	if metadata, is := object["metadata"].(map[string]any); is {
		named.Object["metadata"] = maps.Clone(metadata)
	}
	if named.GetName() == "" && named.GetGenerateName() != "" {
		named.SetName(named.GetGenerateName() + "x")
	}
	if named.GetNamespace() == "" {
		named.SetNamespace("default")
	}
	errs := apivalidation.ValidateObjectMetaAccessor(named, true, apivalidation.NameIsDNSSubdomain, field.NewPath("metadata"))
	errs = append(errs, validation.ValidateCustomResource(nil, object, k.validator)...)
	return append(errs, listtype.ValidateListSetsAndMaps(nil, k.schema, object)...)
}

// blocking are the errors after which the API server does not check the rules.
var blocking = []field.ErrorType{
	field.ErrorTypeNotSupported, field.ErrorTypeRequired, field.ErrorTypeTooLong, field.ErrorTypeTooMany, field.ErrorTypeTypeInvalid,
}

func blocked(errs field.ErrorList) bool {
	return slices.ContainsFunc(errs, func(e *field.Error) bool { return slices.Contains(blocking, e.Type) })
}

// FieldErrorText formats an error as one line. For a value of the wrong type, or of a field with a pattern, it adds the description of the field.
func FieldErrorText(object map[string]any, e *field.Error) string {
	if description, pattern := describe(object, e.Field); (pattern || e.Type == field.ErrorTypeTypeInvalid) && description != "" {
		return e.Error() + "; " + description
	}
	return e.Error()
}
