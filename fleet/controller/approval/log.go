// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package approval

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func validCondition(a *fleetv1.Approval) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(a.Status.Conditions, fleetv1.ValidCondition), metav1.Condition{})
}

// logResult logs an Approval whose stored status has a new reason. As in the lines about actions, the key reason has the author's text.
func logResult(ctx context.Context, before metav1.Condition, a *fleetv1.Approval) {
	valid := validCondition(a)
	if valid.Reason == before.Reason {
		return
	}
	line := "wave approved"
	switch counts, rejects := valid.Status == metav1.ConditionTrue, a.Spec.Decision == fleetv1.DecisionRejected; {
	case counts && rejects:
		line = "wave rejected"
	case rejects:
		line = "rejection does not count"
	case !counts:
		line = "approval does not count"
	}
	log.FromContext(ctx).Info(line, "rollout", a.Namespace+"/"+a.Spec.Rollout, "wave", a.Spec.Wave, "by", a.Spec.By,
		"reason", a.Spec.Reason, "result", valid.Reason, "message", valid.Message)
}
