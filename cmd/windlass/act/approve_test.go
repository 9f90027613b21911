// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestApproveReportsAnActiveRejection(t *testing.T) {
	const starts = "Its clusters start"
	base := newFixture(t)
	digest := base.rollout().Status.Digest
	for name, c := range map[string]struct {
		by, wave, digest string
		expires          *metav1.Time
		want             string
	}{
		"of another user": {"omar", "early", digest, nil, "No cluster starts until omar, who rejected the wave, approves it or deletes Approval no."},
		"of the approver": {"oncall@example.com", "early", digest, nil, starts},
		"of another wave": {"omar", "canaries", digest, nil, starts},
		"of another plan": {"omar", "early", strings.Repeat("0", len(digest)), nil, starts},
		"is no approval":  {"omar", "early", strings.Repeat("0", len(digest)), nil, "Since omar rejected it,"},
		"expired":         {"omar", "early", digest, new(metav1.NewTime(now.Add(time.Second))), starts},
	} {
		t.Run(name, func(t *testing.T) {
			w := base.fork(t)
			rejection := w.approval("no", c.by)
			s := &rejection.Spec
			s.Decision, s.Wave, s.PlanDigest, s.ExpiresAt = fleetv1.DecisionRejected, c.wave, c.digest, c.expires
			w.Create(rejection)
			w.Run(time.Minute)
			p, out := w.person(act.Options{})
			err := p.Approve(t.Context(), fleetv1.DecisionApproved, "k8s-1-33", "")
			if got := strings.Join(strings.Fields(out.String()), " "); err != nil || !strings.Contains(got, c.want) {
				t.Errorf("error %v and output %q, want %q", err, got, c.want)
			}
		})
	}
}

func TestAUserWhoMayNotListClustersCanStillApprove(t *testing.T) {
	w := newFixture(t)
	p, out := w.person(act.Options{})
	p.Hub = interceptor.NewClient(p.Hub, interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			if _, is := list.(*fleetv1.WorkloadClusterList); is {
				return errors.New("forbidden")
			}
			return c.List(ctx, list, opts...)
		},
	})
	err := p.Approve(t.Context(), fleetv1.DecisionApproved, "k8s-1-33", "")
	got := strings.Join(strings.Fields(out.String()), " ")
	if err != nil || !strings.Contains(got, "Warning: the review lacks") || !strings.HasSuffix(got, "Its clusters start in order.") {
		t.Errorf("error %v and output %q", err, got)
	}
}
