// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/plan"
)

// approvedHub returns a hub with a stored digest, and an Approval for it.
func approvedHub(p *fleetv1.RolloutPolicy, calendars ...*fleetv1.MaintenanceCalendar) model.Hub {
	h := hubOf(p, calendars, seen("mgmt-a/shop/a", func(wc *fleetv1.WorkloadCluster) { wc.Labels["tier"] = "prod" }))
	planned()(h.ClusterUpgrades[0])
	h.Policy.Spec.Waves = []fleetv1.Wave{{Name: "early", MaxConcurrency: new(intstr.FromInt32(2))}}
	digest, covered := model.ApprovalDigest(h, model.Fleet(h))
	h.Rollout.Status.Digest, h.Rollout.Status.Settings = digest, covered.Text()
	h.Approvals = []*fleetv1.Approval{{
		Namespace: "fleet", Name: "a",
		Spec: fleetv1.ApprovalSpec{
			Rollout: "ro", Wave: "early", PlanDigest: digest, Decision: fleetv1.DecisionApproved, By: "joe",
		},
	}}
	return h
}

// Otherwise a requester could have others approve settings that look slower than those that the digest covers.
func TestARequestersApprovalDoesNotPreserveTheDigest(t *testing.T) {
	for name, edit := range map[string]func(*model.Hub){
		"now":                        func(h *model.Hub) { h.Policy.Spec.Change = &fleetv1.Change{RequestedBy: "joe"} },
		"before another user's edit": func(h *model.Hub) { h.Rollout.Status.RequestedBy = []string{"joe"} },
		"in an earlier rollout of the target": func(h *model.Hub) {
			earlier := h.Rollout.DeepCopy()
			earlier.UID, earlier.Status.RequestedBy = "earlier", []string{"joe"}
			h.Rollouts, h.Siblings = []*fleetv1.Rollout{earlier}, map[types.UID]bool{"earlier": true}
		},
	} {
		h := approvedHub(anyTime())
		edit(&h)
		h.Policy.Spec.Waves[0].MaxConcurrency = new(intstr.FromInt32(1))
		if f := model.Fleet(h); f.Digest == h.Rollout.Status.Digest || !f.Requested("joe") {
			t.Errorf("%s: the digest is kept by their own approval", name)
		}
	}
}

// Any other edit invalidates the approval.
func TestAnEditThatOnlySlowsDownKeepsTheApproval(t *testing.T) {
	nights := func(schedule string) *fleetv1.MaintenanceCalendar { return calendar("nights", schedule, time.Hour) }
	bound := calendar("weekends", "0 0 * * 6", time.Hour, withClusterSelector(selector("tier", "prod")))
	cases := map[string]struct {
		edit func(*model.Hub)
		kept bool
	}{
		"nothing":              {func(*model.Hub) {}, true},
		"a pause":              {func(h *model.Hub) { h.Policy.Spec.Paused = true }, true},
		"a lower concurrency":  {func(h *model.Hub) { h.Policy.Spec.Waves[0].MaxConcurrency = new(intstr.FromInt32(1)) }, true},
		"a higher concurrency": {func(h *model.Hub) { h.Policy.Spec.Waves[0].MaxConcurrency = new(intstr.FromInt32(3)) }, false},
		"an additional limit": {
			func(h *model.Hub) { h.Policy.Spec.Limits = []fleetv1.Limit{{PerLabel: "site", Max: 1}} }, true,
		},
		"a soak":             {func(h *model.Hub) { h.Policy.Spec.Waves[0].SoakDuration = lasting(time.Hour) }, true},
		"any time":           {func(h *model.Hub) { h.Policy.Spec.Calendars, h.Policy.Spec.AnyTime = nil, new(true) }, false},
		"a calendar's hours": {func(h *model.Hub) { h.Calendars[0] = nights("0 3 * * *") }, false},
		"a calendar's end":   {func(h *model.Hub) { h.Calendars = nil }, true},
		"a calendar of its own": {
			func(h *model.Hub) { h.Calendars = append(h.Calendars, bound) }, true,
		},
		"a label of a cluster": {func(h *model.Hub) { h.WorkloadClusters[0].Labels["tier"] = "lab" }, true},
		"clusters planned although they have a ClusterClass": {
			func(h *model.Hub) { h.ClusterUpgrades[0].Spec.Upgrade.ManagedTopology = fleetv1.ManagedTopologyAllow }, false,
		},
		"settings that are fixed at planning change nothing": {
			func(h *model.Hub) {
				h.Policy.Spec.Upgrade = &fleetv1.PolicyUpgrade{SingleControlPlane: fleetv1.SingleControlPlaneAllow}
			}, true,
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			h := approvedHub(policyWithCalendars("nights"), nights("0 2 * * *"))
			c.edit(&h)
			f := model.Fleet(h)
			if kept := f.Digest == h.Rollout.Status.Digest; kept != c.kept {
				t.Errorf("kept: %t", kept)
			}
			if digest, covered := model.ApprovalDigest(h, f); c.kept && covered.Text() != h.Rollout.Status.Settings || digest != f.Digest {
				t.Errorf("digest %s of %s covers %s", digest, f.Digest, covered.Text())
			}
		})
	}
}

func TestTheDigestCoversTheContentsOfCalendars(t *testing.T) {
	bound := calendar("weekends", "0 0 * * 6", time.Hour, withClusterSelector(selector("tier", "prod")))
	broken := calendar("broken", "0 24 * * *", time.Hour)
	elsewhere := calendar("elsewhere", "0 2 * * *", time.Hour, withClusterSelector(selector("tier", "lab")))
	h := approvedHub(policyWithCalendars("nights", "broken", "absent"),
		calendar("nights", "0 2 * * *", time.Hour, perCluster), broken, bound, elsewhere)
	s := model.Settings(h, model.Fleet(h))
	for i := range s.Calendars {
		if s.Calendars[i].Hash != "" {
			s.Calendars[i].Hash = "hash"
		}
	}
	want := []plan.CalendarSettings{
		{Name: "nights", Hash: "hash"}, {Name: "broken"}, {Name: "absent"}, {Name: "weekends", Hash: "hash", BySelector: true},
	}
	if diff := cmp.Diff(want, s.Calendars); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestThereIsNoDigestBeforeThePlan(t *testing.T) {
	h := hubOf(anyTime(), nil)
	h.Rollout.Status.Plan = nil
	if f := model.Fleet(h); f.Digest != "" {
		t.Errorf("digest %s", f.Digest)
	}
}
