// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"
	"github.com/google/go-cmp/cmp"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/config"
)

const gatedWave = `waves: [{name: rest, rest: true, approval: {count: 1}}]`

func TestAdmitRejectsWhatTheAdmissionPoliciesRejectForEveryUser(t *testing.T) {
	for name, tc := range map[string]struct {
		change   string
		rejected bool
	}{
		"no approval":                 {},
		"an approval of a wave":       {change: gatedWave, rejected: true},
		"an approval of the canaries": {change: `canaries: {names: [mgmt/shop/eu], approval: {count: 1}}`, rejected: true},
		"only a reference":            {change: gatedWave + `, change: {reference: CHG-1}`, rejected: true},
		"any requester":               {change: gatedWave + `, change: {requestedBy: rita}`},
	} {
		t.Run(name, func(t *testing.T) {
			o := &unstructured.Unstructured{Object: object(t, "RolloutPolicy", "p", policyHeader, "{"+tc.change+"}")}
			errs, err := input.Admit(o.Object)
			if err != nil || (len(errs) > 0) != tc.rejected {
				t.Fatalf("got %v and %v", errs, err)
			}
			var got []string
			for _, e := range errs {
				got = append(got, e.Field+": "+e.Detail)
			}
			if diff := cmp.Diff(rejectionsForEveryUser(t, o), got); diff != "" {
				t.Errorf("(-policies +Admit):\n%s", diff)
			}
		})
	}
}

func TestAnExportOfAStoredPolicyNeedsNoRequester(t *testing.T) {
	o := &unstructured.Unstructured{Object: object(t, "RolloutPolicy", "p", policyHeader, "{"+gatedWave+"}")}
	o.SetResourceVersion("7")
	if errs, err := input.Admit(o.Object); err != nil || len(errs) > 0 {
		t.Errorf("got %v and %v", errs, err)
	}
}

func TestEachValidationOfTheAdmissionPoliciesWasConsideredForAdmit(t *testing.T) {
	got := map[string]int{}
	for _, p := range admissionPolicies(t) {
		got[p.Name] = len(p.Spec.Validations)
	}
	if diff := cmp.Diff(map[string]int{"windlass-acts": 7, "windlass-freezes": 2, "windlass-verbs": 1}, got); diff != "" {
		t.Errorf("add a validation that does not depend on the user to Admit, and then correct the count (-want +got):\n%s", diff)
	}
}

// admissionPolicies returns the policies for objects that users create, except those for unknown fields.
func admissionPolicies(t *testing.T) (all []admissionv1.ValidatingAdmissionPolicy) {
	t.Helper()
	text, err := config.Files.ReadFile("chart/templates/admission/acts.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for document := range strings.SplitSeq(string(text), "\n---\n") {
		var p admissionv1.ValidatingAdmissionPolicy
		if err := yaml.Unmarshal([]byte(document), &p); err != nil {
			t.Fatal(err)
		}
		if p.Kind == "ValidatingAdmissionPolicy" {
			all = append(all, p)
		}
	}
	return all
}

// rejectionsForEveryUser evaluates the creation of a RolloutPolicy without a user and an authorizer. In CEL, an expression that
// depends on those then results in an error, and one that results in false is false for every user.
func rejectionsForEveryUser(t *testing.T, o *unstructured.Unstructured) (messages []string) {
	t.Helper()
	const resource = "rolloutpolicies"
	env, err := cel.NewEnv()
	if err != nil {
		t.Fatal(err)
	}
	variables := map[string]ref.Val{"nameYourself": types.String("write the name with which you log in to the hub")}
	request := map[string]ref.Val{
		"operation": types.String(admissionv1.Create),
		"resource":  types.NewStringStringMap(types.DefaultTypeAdapter, map[string]string{"resource": resource}),
	}
	evaluate := func(expression string) ref.Val {
		ast, issues := env.Parse(expression)
		if issues.Err() != nil {
			t.Fatal(issues.Err())
		}
		program, err := env.Program(ast)
		if err != nil {
			t.Fatal(err)
		}
		value, _, _ := program.Eval(map[string]any{"object": o.Object, "request": request, "variables": variables}) // An error is a value too.
		return value
	}
	matches := func(r admissionv1.NamedRuleWithOperations) bool { return slices.Contains(r.Resources, resource) }
	for _, p := range admissionPolicies(t) {
		if !slices.ContainsFunc(p.Spec.MatchConstraints.ResourceRules, matches) {
			continue
		}
		for _, v := range p.Spec.Variables {
			if value := evaluate(v.Expression); !types.IsError(value) {
				variables[v.Name] = value
			}
		}
		for _, v := range p.Spec.Validations {
			if evaluate(v.Expression) == types.False {
				message, _ := evaluate(v.MessageExpression).(types.String)
				messages = append(messages, string(message))
			}
		}
	}
	return messages
}
