// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// runUntil advances the clock, and reconciles at each requeue time. The hub is restarted for each reconcile.
func (h *hub) runUntil(name, until string) {
	h.t.Helper()
	end, err := time.Parse(time.RFC3339, until)
	if err != nil {
		h.t.Fatal(err)
	}
	for again := time.Second; again > 0 && h.clock.Now().Before(end); h.clock.Step(again) {
		h.restart()
		result, err := h.rollouts.Reconcile(h.t.Context(), request(name))
		if err != nil {
			h.t.Fatal(err)
		}
		again = result.RequeueAfter
	}
}

func TestAWaveIsAnnouncedOnce(t *testing.T) {
	const soon = "Normal WaveBeginsSoon wave rest starts in "
	for name, c := range map[string]struct {
		from  string
		needs client.Object
		edit  func(*fleetv1.RolloutPolicySpec)
		want  []string
	}{
		"15 minutes before":                {from: "2026-12-05T01:00:00Z", want: []string{soon + "15m, at 2026-12-05T02:00:00Z"}},
		"immediately if less time is left": {from: "2026-12-05T01:51:00Z", want: []string{soon + "9m, at 2026-12-05T02:00:00Z"}},
		"not if it starts within a minute": {from: "2026-12-05T01:59:30Z"},
		"not if it starts immediately":     {from: "2026-12-05T02:00:00Z"},
		"not while the policy is paused": {
			from: "2026-12-05T01:00:00Z", edit: func(p *fleetv1.RolloutPolicySpec) { p.Paused = true },
		},
		"not while it is frozen": {
			from: "2026-12-05T01:00:00Z", needs: &fleetv1.Freeze{
				Namespace: namespace, Name: "stop",
				Spec: fleetv1.FreezeSpec{Until: new(metav1.NewTime(time.Date(2026, 12, 6, 0, 0, 0, 0, time.UTC)))},
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := policyWith("nights")
			if c.edit != nil {
				c.edit(&p.Spec)
			}
			objects := []client.Object{calendar("nights", "0 2 * * *", 4*time.Hour)}
			if c.needs != nil {
				objects = append(objects, c.needs)
			}
			h, name := rolloutAt(t, c.from, p, objects...)
			h.settle(name)
			h.runUntil(name, "2026-12-05T02:30:00Z")
			if diff := cmp.Diff(c.want, h.newEvents()); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
