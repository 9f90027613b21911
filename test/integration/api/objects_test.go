// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"context"
	"errors"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

// These are the minimal valid specs of the kinds that users write.
const (
	minimalPolicy = `
target: {channel: 1.33-classic/stable}
clusters: {selector: {matchLabels: {tier: prod}}}
canaries: {names: [mgmt-a/shop/eu-1]}
anyTime: true
`
	minimalManagementCluster = `
kubeconfigSecretRef: {name: mgmt-a}
`
	minimalCalendar = `
windows: [{schedule: 0 2 * * 6, duration: 4h}]
`
	minimalFreeze = `
scope: {all: true}
reason: Christmas holidays
by: ` + admin + `
`
	minimalApproval = `
rollout: k8s-1-33-7c2f1
wave: early
planDigest: 5f0c1d9e27b34a68c1d2
decision: Approved
reason: canaries checked
by: ` + admin + `
`
	minimalAction = `
rollout: k8s-1-33-7c2f1
verb: Retry
clusters: [mgmt-a/shop/eu-1]
reason: disk replaced
by: ` + admin + `
`
	// admin is the user name of this suite's clients.
	admin = "windlass-test"
)

// minimal returns the minimal valid spec of a kind.
func minimal(kind string) string {
	return map[string]string{
		"ManagementCluster": minimalManagementCluster, "RolloutPolicy": minimalPolicy,
		"MaintenanceCalendar": minimalCalendar, "Freeze": minimalFreeze, "Approval": minimalApproval, "RolloutAction": minimalAction,
	}[kind]
}

// object returns an object with a YAML spec, to which change is applied as a merge patch.
func object(kind, spec, change string) *unstructured.Unstructured {
	u := &unstructured.Unstructured{Object: map[string]any{"spec": merged(parsed(spec), parsed(change))}}
	u.SetGroupVersionKind(fleetv1.GroupVersion.WithKind(kind))
	u.SetNamespace(env.HubNamespace)
	u.SetName("made-up")
	return u
}

func parsed(text string) map[string]any {
	values := map[string]any{}
	ExpectWithOffset(2, yaml.Unmarshal([]byte(text), &values)).To(Succeed(), text)
	return values
}

func merged(values, change map[string]any) map[string]any {
	for key, value := range change {
		inner, both := value.(map[string]any)
		old, isMap := values[key].(map[string]any)
		switch {
		case value == nil:
			delete(values, key)
		case both && isMap:
			values[key] = merged(old, inner)
		default:
			values[key] = value
		}
	}
	return values
}

// dryRunCreate creates an object in a dry run, and asserts that the offline validation of windlass has the same result.
func dryRunCreate(ctx context.Context, c client.Client, o client.Object) error {
	GinkgoHelper()
	offline, ours := offlineErrors(o)
	err := c.Create(ctx, o, client.DryRunAll)
	if !ours {
		return err
	}
	switch status := apierrors.APIStatus(nil); {
	case errors.As(err, &status) && apierrors.IsInvalid(err) && !strings.Contains(err.Error(), "ValidatingAdmissionPolicy"):
		var online []string
		for _, cause := range status.Status().Details.Causes {
			if !strings.Contains(cause.Message, "some validation rules were not checked") {
				online = append(online, cause.Field+": "+cause.Message)
			}
		}
		Expect(online).To(ConsistOf(messages(offline)), "windlass must say what the API server says")
	case !apierrors.IsBadRequest(err): // A bad request means that the object could not be decoded.
		Expect(offline).To(BeEmpty(), "windlass must not refuse what the schema accepts: %v", err)
	}
	return err
}

// offlineErrors returns the offline validation errors for a new object, and whether its kind belongs to the fleet API.
func offlineErrors(o client.Object) (all field.ErrorList, ours bool) {
	GinkgoHelper()
	u, is := o.(*unstructured.Unstructured)
	if !is || u.GroupVersionKind().GroupVersion() != fleetv1.GroupVersion {
		return nil, false
	}
	data, err := u.MarshalJSON()
	Expect(err).NotTo(HaveOccurred())
	values := map[string]any{}
	Expect(json.Unmarshal(data, &values)).To(Succeed())
	errs, err := input.AdmitSchema(values)
	Expect(err).NotTo(HaveOccurred())
	return errs, true
}

// The oldest minor versions whose API servers word validation errors as the library in windlass does.
const (
	// schemaWording applies to the errors of the OpenAPI schema.
	schemaWording = 34
	// ruleWording applies to the errors of CEL rules, in which older servers print the type in place of the value.
	ruleWording = 35
)

// messages match the causes that the API server reports for these errors. An older one prints the rejected value in another way,
// and does not repeat that a number is not an integer.
func messages(errs field.ErrorList) []types.GomegaMatcher {
	var all []types.GomegaMatcher
	for _, e := range errs {
		switch {
		case minor >= ruleWording:
			all = append(all, Equal(e.Field+": "+e.ErrorBody()))
		case strings.HasPrefix(e.Detail, "Checked value must be of type integer"):
			continue
		case minor >= schemaWording:
			all = append(all, BeElementOf(append(withTypeAsValue(*e), e.Field+": "+e.ErrorBody())))
		default:
			all = append(all, And(HavePrefix("%s: %s", e.Field, e.Type), HaveSuffix("%s", e.Detail)))
		}
	}
	return all
}

// withTypeAsValue returns the possible wordings of a rule's error before ruleWording.
func withTypeAsValue(e field.Error) []string {
	worded := func(name string) string {
		e.BadValue = name
		return e.Field + ": " + e.ErrorBody()
	}
	switch e.BadValue.(type) {
	case string:
		return []string{worded("string"), worded("")} // An int-or-string has no type.
	case int64:
		return []string{worded("integer"), worded("")}
	case bool:
		return []string{worded("boolean")}
	case field.OmitValueType:
		return []string{worded("object"), worded("array")}
	}
	return nil
}

var invalidText = regexp.MustCompile(`^Invalid value: "[^"]*"`)

// asWorded adapts the message of a validation rule to an older API server, which prints the type in place of the value.
func asWorded(message string) string {
	if minor >= ruleWording {
		return message
	}
	return invalidText.ReplaceAllLiteralString(message, `Invalid value: "string"`)
}
