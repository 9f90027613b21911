// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"

	"github.com/google/cel-go/cel"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apiserver/pkg/cel/environment"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/policy/text"
)

// maxObjects limits the objects that one check evaluates.
const maxObjects = 5000

// celEnvironment has the functions of Kubernetes, and its cost limit for one call.
var celEnvironment = sync.OnceValues(func() (*cel.Env, error) {
	return environment.MustBaseEnvSet(environment.DefaultCompatibilityVersion()).StoredExpressionsEnv().Extend(cel.Variable("object", cel.DynType))
})

func compile(expression string) (cel.Program, error) {
	env, err := celEnvironment()
	if err != nil {
		return nil, err
	}
	ast, issues := env.Compile(expression)
	if issues.Err() != nil {
		first := issues.Errors()[0]
		return nil, fmt.Errorf("objects.expression: column %d: %s", first.Location.Column()+1, first.Message)
	}
	if result := ast.OutputType(); !result.IsAssignableType(cel.BoolType) {
		return nil, fmt.Errorf("objects.expression: has the type %s, and must be true or false, for example object.status.phase == 'Ready'", result)
	}
	program, err := env.Program(ast, cel.InterruptCheckFrequency(100))
	if err != nil {
		return nil, fmt.Errorf("objects.expression: %w", err)
	}
	return program, nil
}

// holds evaluates an expression. Its errors have no value of the object.
func holds(ctx context.Context, program cel.Program, expression string, o *unstructured.Unstructured) (bool, error) {
	value, _, err := program.ContextEval(ctx, map[string]any{"object": o.Object})
	if err != nil {
		key, absent := strings.CutPrefix(err.Error(), "no such key: ")
		switch {
		case absent && strings.Contains(expression, "."+key):
			return false, fmt.Errorf("it has no field %s; write .?%s.orValue(...) for a field that may be absent", key, key)
		case strings.Contains(err.Error(), "cost limit exceeded"):
			return false, errors.New("the expression exceeds its cost limit")
		}
		return false, cmp.Or(ctx.Err(), errors.New("the expression cannot be evaluated; check the types and keys that it uses"))
	}
	result, is := value.Value().(bool)
	if !is {
		return false, errors.New("the expression must be true or false, for example object.status.phase == 'Ready'")
	}
	return result, nil
}

// selection returns the list and its options for a check. If confinedTo is not empty, only that namespace may be
// read.
func selection(c client.Client, spec *fleetv1.ObjectsCheck, confinedTo string) (*unstructured.UnstructuredList, []client.ListOption, error) {
	kind := schema.FromAPIVersionAndKind(spec.APIVersion, spec.Kind)
	mapping, err := c.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	switch {
	case err != nil:
		return nil, nil, err
	case mapping.Resource.GroupResource() == schema.GroupResource{Resource: "secrets"}:
		return nil, nil, errors.New("objects.kind: must not be Secret")
	case confinedTo != "" && (mapping.Scope.Name() != meta.RESTScopeNameNamespace || cmp.Or(spec.Namespace, confinedTo) != confinedTo):
		return nil, nil, fmt.Errorf("objects: in the management cluster, only objects in namespace %s can be read", confinedTo)
	}
	selector, err := metav1.LabelSelectorAsSelector(cmp.Or(spec.Selector, &metav1.LabelSelector{}))
	if err != nil {
		return nil, nil, fmt.Errorf("objects.selector: %w", err)
	}
	opts := []client.ListOption{client.InNamespace(cmp.Or(confinedTo, spec.Namespace)), client.MatchingLabelsSelector{Selector: selector}}
	if spec.Name != "" {
		opts = append(opts, client.MatchingFields{"metadata.name": spec.Name})
	}
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(mapping.GroupVersionKind.GroupVersion().WithKind(mapping.GroupVersionKind.Kind + "List"))
	return list, opts, nil
}

// checkObjects evaluates an expression for each selected object. A failure takes precedence over an error.
func checkObjects(ctx context.Context, c client.Client, spec *fleetv1.ObjectsCheck, confinedTo string) (Result, error) {
	program, err := compile(spec.Expression)
	if err != nil {
		return Result{}, err
	}
	list, opts, err := selection(c, spec, confinedTo)
	if err != nil {
		return Result{}, err
	}
	var findings []fleetv1.Finding
	var unknown error
	count := 0
	err = kube.Each(ctx, c, list, func(o *unstructured.Unstructured) error {
		if count++; count > maxObjects {
			return fmt.Errorf("more than %d objects match; set objects.namespace or objects.selector", maxObjects)
		}
		switch ok, err := holds(ctx, program, spec.Expression, o); {
		case err != nil:
			unknown = cmp.Or(unknown, fmt.Errorf("%s: %w", builtinName(spec.Kind, o), err))
		case !ok:
			findings = append(findings, fleetv1.Finding{Object: builtinName(spec.Kind, o), Problem: "does not satisfy the expression"})
		}
		return ctx.Err()
	}, opts...)
	switch {
	case len(findings) > 0:
	case err != nil || unknown != nil:
		return Result{}, cmp.Or(err, unknown)
	case count == 0:
		return Result{}, fmt.Errorf("no %s matches", spec.Kind)
	}
	return judgeBuiltin(findings, "the expression holds for "+text.Count(count, "object")), nil
}
