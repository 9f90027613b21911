// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// conditions sets the conditions of one object, with a common generation and timestamp.
type conditions struct {
	list       *[]metav1.Condition
	generation int64
	now        time.Time
}

// set sets a condition. Its lastTransitionTime changes only if its status does.
func (c conditions) set(kind string, status metav1.ConditionStatus, reason, message string) {
	meta.SetStatusCondition(c.list, metav1.Condition{
		Type: kind, Status: status, Reason: reason, Message: message,
		ObservedGeneration: c.generation, LastTransitionTime: metav1.NewTime(c.now),
	})
}

func (c conditions) setTrue(kind, reason string) { c.set(kind, metav1.ConditionTrue, reason, "") }

// setBool sets a condition to True with the reason yes, or to False with the reason no and the message.
func (c conditions) setBool(kind string, good bool, yes, no, message string) {
	if good {
		c.setTrue(kind, yes)
		return
	}
	c.set(kind, metav1.ConditionFalse, no, message)
}

// setInactive sets conditions that report an activity, such as RollingOut, to False.
func (c conditions) setInactive(kinds ...string) {
	reasons := map[string]string{
		clusterv1.RollingOutCondition:      clusterv1.NotRollingOutReason,
		clusterv1.ScalingUpCondition:       clusterv1.NotScalingUpReason,
		clusterv1.ScalingDownCondition:     clusterv1.NotScalingDownReason,
		clusterv1.RemediatingCondition:     clusterv1.NotRemediatingReason,
		clusterv1.MachineUpdatingCondition: clusterv1.MachineNotUpdatingReason,
		clusterv1.PausedCondition:          clusterv1.NotPausedReason,
		clusterv1.ClusterDeletingCondition: clusterv1.NotDeletingReason,
	}
	for _, kind := range kinds {
		c.set(kind, metav1.ConditionFalse, reasons[kind], "")
	}
}

func (c conditions) setDeleting(o metav1.Object) {
	if o.GetDeletionTimestamp().IsZero() {
		c.set(clusterv1.DeletingCondition, metav1.ConditionFalse, clusterv1.NotDeletingReason, "")
		return
	}
	c.set(clusterv1.DeletingCondition, metav1.ConditionTrue, clusterv1.DeletingReason, "")
}

// legacyConditions sets conditions of the v1beta1 contract, with a common timestamp.
type legacyConditions struct {
	list *clusterv1.Conditions
	now  time.Time
}

// setBool sets a condition to True, or to False with a reason. Its lastTransitionTime changes only if its status does.
func (l legacyConditions) setBool(kind clusterv1.ConditionType, good bool, no, message string) {
	want := clusterv1.Condition{Type: kind, Status: "True", LastTransitionTime: metav1.NewTime(l.now)}
	if !good {
		want.Status, want.Severity = "False", clusterv1.ConditionSeverityWarning
		want.Reason, want.Message = no, message
	}
	for i, c := range *l.list {
		if c.Type != kind {
			continue
		}
		if c.Status == want.Status {
			want.LastTransitionTime = c.LastTransitionTime
		}
		(*l.list)[i] = want
		return
	}
	*l.list = append(*l.list, want)
}
