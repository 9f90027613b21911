// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// patchPolicySpecs applies a merge patch to policy specs whenever they are read, because the fake API server drops
// unknown fields. An empty patch ends this.
func (h *hub) patchPolicySpecs(patch string) {
	h.t.Helper()
	apply := func(p *fleetv1.RolloutPolicy) error {
		p.Spec.Unknown = nil
		return json.Unmarshal([]byte(patch), &p.Spec)
	}
	h.cache = interceptor.NewClient(h.cache.(client.WithWatch), interceptor.Funcs{
		Get: func(
			ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption,
		) error {
			err := c.Get(ctx, key, o, opts...)
			if p, is := o.(*fleetv1.RolloutPolicy); is && err == nil {
				return apply(p)
			}
			return err
		},
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			err := c.List(ctx, list, opts...)
			if policies, is := list.(*fleetv1.RolloutPolicyList); is && err == nil {
				for i := range policies.Items {
					err = errors.Join(err, apply(&policies.Items[i]))
				}
			}
			return err
		},
	})
	h.policies.Hub, h.rollouts.Hub = h.cache, h.cache
}

func TestAPolicyWithAnUnknownFieldIsNotAccepted(t *testing.T) {
	cases := map[string]struct{ patch, field, explain string }{
		"matchExpressions beside matchLabels": {
			`{"clusters":{"selector":{"matchLabels":{"tier":"prod"},"matchExpresions":[{"key":"region"}]}}}`,
			"spec.clusters.selector.matchExpresions", "rolloutpolicy.spec.clusters.selector",
		},
		"managementClusterSelector beside selector": {
			`{"clusters":{"selector":{"matchLabels":{"tier":"prod"}},"managmentClusterSelector":{}}}`,
			"spec.clusters.managmentClusterSelector", "rolloutpolicy.spec.clusters",
		},
		"paused": {`{"puased":true}`, "spec.puased", "rolloutpolicy.spec"},
		"order":  {`{"upgrade":{"oder":"WorkersOnly"}}`, "spec.upgrade.oder", "rolloutpolicy.spec.upgrade"},
		"in a wave": {
			`{"waves":[{"name":"rest","rest":true,"maxConcurency":1}]}`, "spec.waves[0].maxConcurency", "rolloutpolicy.spec.waves",
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			h := newHub(t, newPolicy("k8s"), member("mgmt-a", 1), newCluster("a"))
			h.patchPolicySpecs(c.patch)
			h.reconcilePolicy()
			h.reconcilePolicy()
			if got := h.allRollouts(); len(got) != 0 {
				t.Errorf("%d Rollouts", len(got))
			}
			p := &fleetv1.RolloutPolicy{}
			h.get("k8s", p)
			got := meta.FindStatusCondition(p.Status.Conditions, fleetv1.ReadyCondition)
			want := &metav1.Condition{
				Type: "Ready", Status: metav1.ConditionFalse, Reason: "UnknownField", ObservedGeneration: 1,
				Message:            "unknown field " + c.field + "; see kubectl explain " + c.explain,
				LastTransitionTime: got.LastTransitionTime,
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			h.patchPolicySpecs("{}")
			h.reconcilePolicy()
			if got := h.allRollouts(); len(got) != 1 {
				t.Errorf("put right, it has %d Rollouts", len(got))
			}
		})
	}
}

// waits returns why a Rollout waits.
func (h *hub) waits(name string) (phase fleetv1.RolloutPhase, reason, message string) {
	h.t.Helper()
	ro := &fleetv1.Rollout{}
	h.get(name, ro)
	if ro.Status.Waiting == nil {
		return ro.Status.Phase, "", ""
	}
	return ro.Status.Phase, ro.Status.Waiting.Reason, ro.Status.Waiting.Message
}

func TestARolloutWhosePolicyHasAnUnknownFieldIsNotPlanned(t *testing.T) {
	h, name := fleet(t)
	h.patchPolicySpecs(`{"clusters":{"managmentClusterSelector":{}}}`)
	h.settle(name)
	phase, reason, message := h.waits(name)
	if phase != fleetv1.RolloutPlanning || reason != policy.ReasonUnknownField || len(h.upgrades()) != 0 ||
		!strings.Contains(message, "spec.clusters.managmentClusterSelector") {
		t.Errorf("%s %s %q, %d ClusterUpgrades", phase, reason, message, len(h.upgrades()))
	}
	h.patchPolicySpecs("{}")
	h.settle(name)
	if h.running() != 1 {
		t.Errorf("put right, %d clusters run", h.running())
	}
}

func TestAnUnknownFieldInItsPolicyStopsARollout(t *testing.T) {
	h, name := started(t)
	h.patchPolicySpecs(`{"puased":true}`)
	h.settle(name)
	phase, reason, message := h.waits(name)
	if phase != fleetv1.RolloutPaused || reason != policy.ReasonUnknownField || !strings.Contains(message, "spec.puased") {
		t.Errorf("%s %s %q", phase, reason, message)
	}
	intents := map[fleetv1.Intent]int{}
	for _, cu := range h.upgrades() {
		intents[cu.Spec.Intent]++
	}
	want := map[fleetv1.Intent]int{fleetv1.IntentHold: 1, fleetv1.IntentWait: 2}
	if diff := cmp.Diff(want, intents); diff != "" {
		t.Errorf("intents (-want +got):\n%s", diff)
	}
	h.patchPolicySpecs("{}")
	h.settle(name)
	if h.running() != 1 {
		t.Errorf("put right, %d clusters run", h.running())
	}
}
