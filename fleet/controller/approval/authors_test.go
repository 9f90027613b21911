// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package approval_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Each of these changes could admit an Approval in another user's name.
func TestAnAuthorIsVerifiedOnlyByTheCompleteAdmissionPolicy(t *testing.T) {
	type (
		policy  = admissionv1.ValidatingAdmissionPolicy
		binding = admissionv1.ValidatingAdmissionPolicyBinding
	)
	some := &metav1.LabelSelector{MatchLabels: map[string]string{"a": "b"}}
	for name, c := range map[string]struct {
		change func(*policy, *binding)
		want   string // a substring of the message; empty if the author is verified
	}{
		"unchanged":                {func(*policy, *binding) {}, ""},
		"failurePolicy omitted":    {func(p *policy, _ *binding) { p.Spec.FailurePolicy = nil }, ""},
		"selectors without limits": {func(p *policy, _ *binding) { p.Spec.MatchConstraints.NamespaceSelector = &metav1.LabelSelector{} }, ""},
		"it audits too":            {func(_ *policy, b *binding) { b.Spec.ValidationActions = append(b.Spec.ValidationActions, "Audit") }, ""},
		"every operation":          {func(p *policy, _ *binding) { rule(p).Operations = []admissionv1.OperationType{"*"} }, ""},
		"every resource":           {func(p *policy, _ *binding) { rule(p).Resources = []string{"*"} }, ""},
		"failures are ignored":     {func(p *policy, _ *binding) { p.Spec.FailurePolicy = new(admissionv1.Ignore) }, "has spec.failurePolicy Ignore"},
		"nothing is validated":     {func(p *policy, _ *binding) { p.Spec.Validations = nil }, "has no spec.validations"},
		"parameters":               {func(p *policy, _ *binding) { p.Spec.ParamKind = &admissionv1.ParamKind{} }, "spec.paramKind"},
		"conditions":               {func(p *policy, _ *binding) { p.Spec.MatchConditions = []admissionv1.MatchCondition{{}} }, "spec.matchConditions"},
		"no constraints":           {func(p *policy, _ *binding) { p.Spec.MatchConstraints = nil }, "spec.matchConstraints"},
		"some namespaces":          {func(p *policy, _ *binding) { p.Spec.MatchConstraints.NamespaceSelector = some }, "spec.matchConstraints"},
		"some objects":             {func(p *policy, _ *binding) { p.Spec.MatchConstraints.ObjectSelector = some }, "spec.matchConstraints"},
		"freezes only":             {func(p *policy, _ *binding) { rule(p).Resources = []string{"freezes"} }, "spec.matchConstraints"},
		"another group":            {func(p *policy, _ *binding) { rule(p).APIGroups = []string{"apps"} }, "spec.matchConstraints"},
		"another version":          {func(p *policy, _ *binding) { rule(p).APIVersions = []string{"v1"} }, "spec.matchConstraints"},
		"updates only":             {func(p *policy, _ *binding) { rule(p).Operations = []admissionv1.OperationType{"UPDATE"} }, "spec.matchConstraints"},
		"no deletions":             {func(p *policy, _ *binding) { dropRule(p, "UPDATE", "DELETE") }, "does not apply to each UPDATE of approvals, because of spec.matchConstraints"},
		"no changes of policies":   {func(p *policy, _ *binding) { dropRule(p, "CREATE", "UPDATE") }, "does not apply to each CREATE of rolloutpolicies, because of spec.matchConstraints"},
		"it binds some writes": {func(_ *policy, b *binding) {
			b.Spec.MatchResources = &admissionv1.MatchResources{ResourceRules: []admissionv1.NamedRuleWithOperations{{}}}
		}, "does not apply to each CREATE of approvals, because of spec.matchResources"},
		"some names":              {func(p *policy, _ *binding) { rule(p).ResourceNames = []string{"a"} }, "spec.matchConstraints"},
		"it only audits":          {func(_ *policy, b *binding) { b.Spec.ValidationActions = []admissionv1.ValidationAction{"Audit"} }, "without Deny"},
		"it binds another policy": {func(_ *policy, b *binding) { b.Spec.PolicyName = "other" }, `has spec.policyName "other"`},
		"it binds some namespaces": {func(_ *policy, b *binding) {
			b.Spec.MatchResources = &admissionv1.MatchResources{NamespaceSelector: some}
		}, "spec.matchResources"},
		"the binding is too new":    {func(_ *policy, b *binding) { b.CreationTimestamp = metav1.NewTime(noon.Add(-10 * time.Second)) }, "was changed at 2026-11-30T11:59:50Z"},
		"the binding is old enough": {func(_ *policy, b *binding) { b.CreationTimestamp = metav1.NewTime(noon.Add(-11 * time.Second)) }, ""},
		"the policy came later":     {func(p *policy, _ *binding) { p.CreationTimestamp = metav1.NewTime(noon.Add(time.Hour)) }, "was changed at 2026-11-30T13:00:00Z"},
		"it was edited since":       {func(p *policy, _ *binding) { p.ManagedFields = written(noon.Add(time.Minute), "") }, "was changed at 2026-11-30T12:01:00Z"},
		"it was edited long before": {func(p *policy, _ *binding) { p.ManagedFields = written(noon.Add(-time.Minute), "") }, ""},
		"a label was added": {func(p *policy, _ *binding) {
			p.ManagedFields = written(noon.Add(time.Minute), "")
			p.ManagedFields[0].FieldsV1 = metav1.NewFieldsV1(`{"f:metadata":{"f:labels":{"f:team":{}}}}`)
		}, ""},
		"its status was written": {func(p *policy, _ *binding) { p.ManagedFields = written(noon.Add(time.Minute), "status") }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			p, b := admissionObjects(t)
			c.change(p, b)
			w := newFixture(t, p, b, planned(), newApproval("a", "jane"))
			got, _ := w.status(newApproval("a", "jane"))
			if c.want == "" && got != "True Counted" || c.want != "" &&
				(!strings.HasPrefix(got, "Unknown AuthorUnverified: ") || !strings.Contains(got, c.want) || !strings.HasSuffix(got, "create a new Approval")) {
				t.Errorf("status %q, want %q", got, c.want)
			}
		})
	}
}

func rule(p *admissionv1.ValidatingAdmissionPolicy) *admissionv1.NamedRuleWithOperations {
	return &p.Spec.MatchConstraints.ResourceRules[0]
}

// dropRule removes the rule for these operations.
func dropRule(p *admissionv1.ValidatingAdmissionPolicy, operations ...admissionv1.OperationType) {
	rules := &p.Spec.MatchConstraints.ResourceRules
	*rules = slices.DeleteFunc(*rules, func(r admissionv1.NamedRuleWithOperations) bool { return slices.Equal(r.Operations, operations) })
}

func written(at time.Time, subresource string) []metav1.ManagedFieldsEntry {
	return []metav1.ManagedFieldsEntry{{
		Manager: "kubectl", Operation: metav1.ManagedFieldsOperationUpdate, Time: new(metav1.NewTime(at)), Subresource: subresource,
		APIVersion: admissionv1.SchemeGroupVersion.String(), FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{}}`),
	}}
}

// Installing the admission policy later does not verify existing Approvals.
func TestNoAuthorIsVerifiedWithoutTheAdmissionPolicy(t *testing.T) {
	p, b := admissionObjects(t)
	for name, objects := range map[string][]client.Object{"both": {}, "the binding": {p}, "the policy": {b}} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, append(objects, planned(), newApproval("a", "jane"))...)
			const want = "Unknown AuthorUnverified: the author is not verified, since ValidatingAdmissionPolicy " +
				"windlass-acts or its binding does not exist; run windlass init, then create a new Approval"
			if got, _ := w.status(newApproval("a", "jane")); got != want {
				t.Errorf("status %q", got)
			}
			p, b := admissionObjects(t)
			p.SetCreationTimestamp(metav1.NewTime(noon.Add(time.Minute)))
			later := newApproval("b", "john")
			later.CreationTimestamp = metav1.NewTime(noon.Add(2 * time.Minute))
			w.replaceObjects(p, b, planned(), newApproval("a", "jane"), later)
			for restarts := range 2 {
				if got, _ := w.status(newApproval("a", "jane")); !strings.HasPrefix(got, "Unknown AuthorUnverified: ") {
					t.Errorf("installed later, after %d restarts: status %q", restarts, got)
				}
				if got, _ := w.status(later); got != "True Counted" {
					t.Errorf("created later, after %d restarts: status %q", restarts, got)
				}
				w.restart()
			}
		})
	}
}

// An Approval that was created after the admission policy was removed does not count.
func TestAStaleCacheVerifiesNoAuthor(t *testing.T) {
	w := newFixture(t, append(installed(t), planned(), newApproval("a", "jane"))...)
	w.cache = newFixture(t, installed(t)...).hub // This cache is never updated.
	a, b := newApproval("a", "jane"), newApproval("b", "john")
	if got, _ := w.status(a); got != "True Counted" {
		t.Fatalf("status %q", got)
	}
	_, bound := admissionObjects(t)
	if err := w.hub.Delete(t.Context(), bound); err != nil {
		t.Fatal(err)
	}
	if err := w.hub.Create(t.Context(), b); err != nil {
		t.Fatal(err)
	}
	if got, _ := w.status(b); !strings.HasPrefix(got, "Unknown AuthorUnverified") {
		t.Errorf("created without admission policy: status %q", got)
	}
	if got, _ := w.status(a); got != "True Counted" {
		t.Errorf("created with admission policy: status %q", got)
	}
	w.cache = w.hub
	if got, _ := w.status(a); !strings.HasPrefix(got, "Unknown AuthorUnverified") {
		t.Errorf("after the cache was updated: status %q", got)
	}
}

// The next check must be able to succeed.
func TestAnErrorOfTheAPIServerIsNotStoredAsAResult(t *testing.T) {
	w := newFixture(t, append(installed(t), planned(), newApproval("a", "jane"))...)
	silent := errors.New("no answer")
	under, ok := w.hub.(client.WithWatch)
	if !ok {
		t.Fatal("the fake client cannot watch")
	}
	w.authors.Live = interceptor.NewClient(under, interceptor.Funcs{
		Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
			return silent
		},
	})
	given := []*fleetv1.Approval{newApproval("a", "jane")}
	if _, err := w.authors.Verified(t.Context(), given); !errors.Is(err, silent) {
		t.Errorf("error %v", err)
	}
	w.authors.Live = w.hub
	verified, err := w.authors.Verified(t.Context(), given)
	if err != nil || !verified(given[0]) {
		t.Errorf("after the API server answers again: %v", err)
	}
	if verified(newApproval("b", "john")) {
		t.Error("the author of an Approval that was not given is verified")
	}
}

func TestAnApprovalWithTheSameNameIsCheckedAgain(t *testing.T) {
	w := newFixture(t, append(installed(t), planned())...)
	first, second := newApproval("a", "jane"), newApproval("a", "jane")
	second.UID = "uid-second"
	verified, err := w.authors.Verified(t.Context(), []*fleetv1.Approval{first})
	if err != nil || !verified(first) {
		t.Fatal(err)
	}
	w.cache = newFixture(t, installed(t)...).hub
	_, bound := admissionObjects(t)
	if err := w.hub.Delete(t.Context(), bound); err != nil {
		t.Fatal(err)
	}
	if verified, err = w.authors.Verified(t.Context(), []*fleetv1.Approval{second}); err != nil || verified(second) {
		t.Errorf("the author of the second one is verified: %v", err)
	}
}

func TestAnUpgradeOfTheAdmissionPolicyKeepsVerifiedAuthors(t *testing.T) {
	changed := noon.Add(time.Hour)
	condition := func(reason string, at time.Time) fleetv1.ApprovalStatus {
		return fleetv1.ApprovalStatus{
			Conditions: []metav1.Condition{{Type: fleetv1.ValidCondition, Reason: reason, LastTransitionTime: metav1.NewTime(at)}},
		}
	}
	for name, c := range map[string]struct {
		status    fleetv1.ApprovalStatus
		recreated bool
		want      bool
	}{
		"verified":                           {status: fleetv1.ApprovalStatus{AuthorVerified: new(true)}, want: true},
		"found unverified":                   {status: fleetv1.ApprovalStatus{AuthorVerified: new(false)}},
		"never checked":                      {},
		"verified, and the policy recreated": {status: fleetv1.ApprovalStatus{AuthorVerified: new(true)}, recreated: true},
		"counted by an older hub":            {status: condition("Counted", noon), want: true},
		"not checked by an older hub":        {status: condition(fleetv1.UnknownRolloutReason, noon)},
		"found unverified by an older hub":   {status: condition(fleetv1.AuthorUnverifiedReason, noon)},
		"discarded by an older hub because of the upgrade": {
			status: condition(fleetv1.AuthorUnverifiedReason, changed.Add(time.Second)), want: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			p, b := admissionObjects(t)
			p.ManagedFields = written(changed, "")
			if c.recreated {
				p.CreationTimestamp = metav1.NewTime(changed)
			}
			a := newApproval("a", "jane")
			a.Status = c.status
			if got := statusOf(t, newFixture(t, p, b), a); (got == "True Counted") != c.want {
				t.Errorf("status %q, want it to count: %t", got, c.want)
			}
		})
	}
}
