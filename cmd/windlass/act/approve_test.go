// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act_test

import (
	"errors"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestApproveReportsARejectionThatStands(t *testing.T) {
	const starts = "Its clusters start"
	for name, c := range map[string]struct {
		by, wave, digest string
		valid            metav1.ConditionStatus
		want             string
	}{
		"of another user": {"omar", "early", digest, "True", "No cluster starts until omar, who rejected the wave, approves it or deletes Approval no."},
		"of the approver": {"oncall@example.com", "early", digest, "True", starts},
		"of another wave": {"omar", "canaries", digest, "True", starts},
		"of another plan": {"omar", "early", "other", "True", starts},
		"expired":         {"omar", "early", digest, "False", starts},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			rejection := &fleetv1.Approval{
				ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "no"},
				Spec:       fleetv1.ApprovalSpec{Rollout: "k8s-1-33-7c2f1", Wave: c.wave, PlanDigest: c.digest, By: c.by, Decision: fleetv1.DecisionRejected},
			}
			created := w.Create(t.Context(), rejection)
			rejection.Status.Conditions = []metav1.Condition{{Type: fleetv1.ValidCondition, Status: c.valid}}
			p, out := w.person(act.Options{})
			err := errors.Join(created, w.Status().Update(t.Context(), rejection), p.Approve(t.Context(), fleetv1.DecisionApproved, "k8s-1-33", ""))
			if got := strings.Join(strings.Fields(out.String()), " "); err != nil || !strings.Contains(got, c.want) {
				t.Errorf("error %v and output %q, want %q", err, got, c.want)
			}
		})
	}
}
