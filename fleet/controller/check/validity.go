// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=checks/status,verbs=patch

// Problems returns the errors in a Check that its CRD does not reject. Each names its field.
func Problems(spec *fleetv1.CheckSpec) (problems []string) {
	var errs []error
	switch {
	case spec.WhyUnknown() != "":
		return []string{spec.WhyUnknown()}
	case spec.Objects != nil:
		errs = validateObjects(spec.Objects)
	case spec.Prometheus != nil:
		_, _, err := bounds(spec.Prometheus)
		errs = append(validateQuery(spec.Prometheus.Query), err)
	}
	for _, err := range errs {
		if err != nil && !slices.Contains(problems, "spec."+err.Error()) {
			problems = append(problems, "spec."+err.Error())
		}
	}
	return problems
}

func validateObjects(spec *fleetv1.ObjectsCheck) (errs []error) {
	if gv, err := schema.ParseGroupVersion(spec.APIVersion); err != nil || gv.Version == "" {
		errs = append(errs, fmt.Errorf("objects.apiVersion: %q must be a version with an optional group, for example apps/v1", spec.APIVersion))
	}
	if _, err := metav1.LabelSelectorAsSelector(spec.Selector); err != nil {
		errs = append(errs, fmt.Errorf("objects.selector: %w", err))
	}
	_, err := compile(spec.Expression)
	return append(errs, err)
}

// validateQuery substitutes the placeholders for a run in which each variable has a value. Only the server knows its dialect of PromQL.
func validateQuery(query string) (errs []error) {
	const value = "value"
	s := subject{
		run: &fleetv1.CheckRun{Spec: fleetv1.CheckRunSpec{Wave: value, To: value}},
		cluster: &fleetv1.WorkloadCluster{Spec: fleetv1.WorkloadClusterSpec{
			ManagementCluster: value, Cluster: fleetv1.ObjectRef{Namespace: value, Name: value},
		}},
	}
	report := func(_ string, err error) {
		if err != nil {
			errs = append(errs, fmt.Errorf("prometheus.query: %w", err))
		}
	}
	report(substitute(query, func(name string) (string, error) {
		if key, isLabel := strings.CutPrefix(name, "cluster.labels."); !isLabel {
			report(s.variable(name))
		} else if len(validation.IsQualifiedName(key)) > 0 {
			report("", fmt.Errorf("${%s} must end with the key of a label, for example ${cluster.labels.tier}", name))
		}
		return value, nil
	}))
	return errs
}

func readyCondition(spec *fleetv1.CheckSpec) metav1.Condition {
	ready := metav1.Condition{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: fleetv1.AcceptedReason}
	if problems := Problems(spec); len(problems) > 0 {
		ready.Status, ready.Reason, ready.Message = metav1.ConditionFalse, fleetv1.InvalidReason, fleetv1.Bound(strings.Join(problems, "; "))
	}
	if spec.WhyUnknown() != "" {
		ready.Reason = fleetv1.UnknownFieldReason
	}
	return ready
}

// reportValidity writes the status of a Check.
func (r *Reconciler) reportValidity(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	check := &fleetv1.Check{}
	if err := r.Hub.Get(ctx, req.NamespacedName, check); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	ready := readyCondition(&check.Spec)
	ready.ObservedGeneration, ready.LastTransitionTime = check.Generation, metav1.NewTime(r.Clock.Now())
	next := fleetv1.CheckStatus{Conditions: slices.Clone(check.Status.Conditions), ObservedGeneration: check.Generation}
	meta.SetStatusCondition(&next.Conditions, ready)
	_, err := kube.WriteStatus(ctx, r.Hub, check, &check.Status, next)
	return reconcile.Result{}, client.IgnoreNotFound(err)
}
