// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package approval

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// +kubebuilder:rbac:groups=admissionregistration.k8s.io,resources=validatingadmissionpolicies;validatingadmissionpolicybindings,resourceNames=windlass-acts,verbs=get;list;watch

// AdmissionPolicy is the name of a ValidatingAdmissionPolicy and of its binding. It ensures that users create Approvals
// and RolloutActions only in their own name, cannot delete the Approvals of others, and can change a RolloutPolicy only
// as its requester.
const AdmissionPolicy = "windlass-acts"

// AdmissionDelay is how long API servers may need until they use a changed admission policy.
const AdmissionDelay = 10 * time.Second

// kind is a kind whose authors are verified.
type kind struct {
	name string
	// writes must all be checked by the admission policy, or no author of this kind is verified.
	writes []write
}

// write is an operation on a resource, given by its plural name.
type write struct {
	operation admissionv1.OperationType
	resource  string
}

var (
	approvals = kind{"Approval", []write{
		{admissionv1.Create, "approvals"},
		{admissionv1.Update, "approvals"},
		{admissionv1.Delete, "approvals"},
		{admissionv1.Create, "rolloutpolicies"},
		{admissionv1.Update, "rolloutpolicies"}, // A policy names the requester, who may not approve.
	}}
	actions = kind{"RolloutAction", []write{{admissionv1.Create, "rolloutactions"}}}
)

func (k kind) createAnother() string { return "create a new " + k.name }

func (k kind) install() string {
	return "run windlass init, then " + k.createAnother()
}

// admission is the state of the admission policy and its binding, for the objects of one kind.
type admission struct {
	kind kind
	// problem is why they do not verify authors, or empty.
	problem string
	// changedAt is when one of them was last changed.
	changedAt time.Time
	// createdAt is when the newer one was created.
	createdAt time.Time
}

// VerifiesFrom returns when the API server starts to verify the authors of new Approvals and RolloutActions. It is zero if the
// admission policy is not in force.
func VerifiesFrom(ctx context.Context, c client.Reader) (time.Time, error) {
	s, err := readAdmission(ctx, c, approvals)
	if err != nil || s.problem != "" {
		return time.Time{}, err
	}
	return s.changedAt.Add(AdmissionDelay + time.Second), nil // Timestamps are truncated to seconds.
}

func readAdmission(ctx context.Context, c client.Reader, k kind) (admission, error) {
	key := client.ObjectKey{Name: AdmissionPolicy}
	p, b := &admissionv1.ValidatingAdmissionPolicy{}, &admissionv1.ValidatingAdmissionPolicyBinding{}
	err := cmp.Or(c.Get(ctx, key, p), c.Get(ctx, key, b))
	if apierrors.IsNotFound(err) {
		return admission{kind: k, problem: "the author is not verified, since ValidatingAdmissionPolicy " + AdmissionPolicy +
			" or its binding does not exist; " + k.install()}, nil
	}
	if err != nil {
		return admission{}, fmt.Errorf("reading ValidatingAdmissionPolicy %s and its binding: %w", AdmissionPolicy, err)
	}
	return checkAdmission(p, b, k), nil
}

// checkAdmission checks whether the policy and its binding apply to every object of a kind. It does not check the
// expressions, because anyone who can change them can also impersonate other users.
func checkAdmission(
	p *admissionv1.ValidatingAdmissionPolicy, b *admissionv1.ValidatingAdmissionPolicyBinding, k kind,
) admission {
	const format = "the author is not verified, since %s %s %s; %s"
	if problem := k.policyProblem(p); problem != "" {
		return admission{
			kind: k, problem: fmt.Sprintf(format, "ValidatingAdmissionPolicy", AdmissionPolicy, problem, k.install()),
		}
	}
	if problem := k.bindingProblem(b); problem != "" {
		return admission{
			kind: k, problem: fmt.Sprintf(format, "ValidatingAdmissionPolicyBinding", AdmissionPolicy, problem, k.install()),
		}
	}
	return admission{
		kind:      k,
		changedAt: slices.MaxFunc([]time.Time{lastChange(p), lastChange(b)}, time.Time.Compare),
		createdAt: slices.MaxFunc([]time.Time{p.CreationTimestamp.Time, b.CreationTimestamp.Time}, time.Time.Compare),
	}
}

func (k kind) policyProblem(p *admissionv1.ValidatingAdmissionPolicy) string {
	s := &p.Spec
	switch {
	case !p.DeletionTimestamp.IsZero():
		return "is being deleted"
	case s.FailurePolicy != nil && *s.FailurePolicy != admissionv1.Fail: // The default is Fail.
		return fmt.Sprintf("has spec.failurePolicy %s", *s.FailurePolicy)
	case len(s.Validations) == 0:
		return "has no spec.validations"
	case s.ParamKind != nil:
		return "has spec.paramKind"
	case len(s.MatchConditions) > 0:
		return "does not apply to all " + k.name + "s, because of spec.matchConditions"
	case s.MatchConstraints == nil || isLimited(s.MatchConstraints):
		return "does not apply to all " + k.name + "s, because of spec.matchConstraints"
	}
	return k.unchecked(s.MatchConstraints, "spec.matchConstraints")
}

func (k kind) bindingProblem(b *admissionv1.ValidatingAdmissionPolicyBinding) string {
	s := &b.Spec
	switch {
	case !b.DeletionTimestamp.IsZero():
		return "is being deleted"
	case s.PolicyName != AdmissionPolicy:
		return fmt.Sprintf("has spec.policyName %q", s.PolicyName)
	case !slices.Contains(s.ValidationActions, admissionv1.Deny):
		return fmt.Sprintf("has spec.validationActions %v without Deny", s.ValidationActions)
	case s.MatchResources != nil && isLimited(s.MatchResources):
		return "does not apply to all " + k.name + "s, because of spec.matchResources"
	case s.MatchResources != nil && len(s.MatchResources.ResourceRules) > 0:
		return k.unchecked(s.MatchResources, "spec.matchResources")
	}
	return ""
}

// isLimited reports whether some namespaces or objects are excluded.
func isLimited(m *admissionv1.MatchResources) bool {
	limits := func(s *metav1.LabelSelector) bool { return s != nil && len(s.MatchLabels)+len(s.MatchExpressions) > 0 }
	return limits(m.NamespaceSelector) || limits(m.ObjectSelector) || len(m.ExcludeResourceRules) > 0
}

// unchecked returns a message about the first write that no rule matches, or an empty string.
func (k kind) unchecked(m *admissionv1.MatchResources, field string) string {
	for _, w := range k.writes {
		if !slices.ContainsFunc(m.ResourceRules, w.isMatched) {
			return fmt.Sprintf("does not apply to each %s of %s, because of %s", w.operation, w.resource, field)
		}
	}
	return ""
}

// isMatched reports whether a rule applies to each such write.
func (w write) isMatched(r admissionv1.NamedRuleWithOperations) bool {
	has := func(list []string, want string) bool {
		return slices.Contains(list, want) || slices.Contains(list, "*")
	}
	return len(r.ResourceNames) == 0 && has(r.APIGroups, fleetv1.GroupVersion.Group) &&
		has(r.APIVersions, fleetv1.GroupVersion.Version) && has(r.Resources, w.resource) &&
		(slices.Contains(r.Operations, w.operation) || slices.Contains(r.Operations, admissionv1.OperationAll)) &&
		(r.Scope == nil || *r.Scope != admissionv1.ClusterScope)
}

// lastChange returns when the spec of an object may last have been changed.
func lastChange(o metav1.Object) time.Time {
	at := o.GetCreationTimestamp().Time
	for _, f := range o.GetManagedFields() {
		onlyMetadata := f.FieldsV1 != nil && !strings.Contains(f.FieldsV1.GetRawString(), `"f:spec"`)
		if f.Subresource == "" && !onlyMetadata && f.Time != nil && f.Time.After(at) {
			at = f.Time.Time
		}
	}
	return at
}

// unverified returns why the author of an object is not verified, or an empty string.
func (s admission) unverified(by string, created time.Time) string {
	switch {
	case s.problem != "":
		return s.problem
	case by == "":
		return "spec.by is empty; " + s.kind.createAnother()
	case !created.After(s.changedAt.Add(AdmissionDelay)):
		return fmt.Sprintf("the author is not verified, since ValidatingAdmissionPolicy %s was changed at %s, "+
			"and this %s was created at %s; %s", AdmissionPolicy, s.changedAt.UTC().Format(time.RFC3339), s.kind.name,
			created.UTC().Format(time.RFC3339), s.kind.createAnother())
	}
	return ""
}

// unverifiedApproval returns why the author of an Approval is not verified. An author who was verified before the last
// change stays verified, so that approvals and rejections survive an upgrade of Windlass.
func (s admission) unverifiedApproval(a *fleetv1.Approval) string {
	if s.problem == "" && a.CreationTimestamp.After(s.createdAt) && s.wasVerified(a) {
		return ""
	}
	return s.unverified(a.Spec.By, a.CreationTimestamp.Time)
}

// wasVerified reads from the status, which only the hub writes, whether the author was verified before the last change.
func (s admission) wasVerified(a *fleetv1.Approval) bool {
	if a.Status.AuthorVerified != nil {
		return *a.Status.AuthorVerified
	}
	// Older hubs record the result only in the condition. They report AuthorUnverified as soon as the upgrade changes the policy.
	c := meta.FindStatusCondition(a.Status.Conditions, fleetv1.ValidCondition)
	switch {
	case c == nil, c.Reason == fleetv1.UnknownFieldReason, c.Reason == fleetv1.UnknownRolloutReason: // The author was not checked.
		return false
	case c.Reason != fleetv1.AuthorUnverifiedReason:
		return true
	}
	changeStarted := s.changedAt.Add(-AdmissionDelay)
	return a.CreationTimestamp.Time.Before(changeStarted) && !c.LastTransitionTime.Time.Before(changeStarted)
}
