// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package approval_test

import (
	"context"
	"os"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/approval"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

const namespace = "fleet"

// noon is when the tests start.
var noon = time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)

// fixture is a hub with Approvals.
type fixture struct {
	t *testing.T
	// hub has the objects. The controller reads the admission policy from cache, which a test can let fall behind.
	hub, cache client.Client
	clock      *clocktesting.FakeClock
	authors    *approval.Authors
	approvals  *approval.Reconciler
}

func newFixture(t *testing.T, objects ...client.Object) *fixture {
	t.Helper()
	hub := fakeapi.Hub(t, objects...).Build()
	w := &fixture{t: t, hub: hub, cache: hub, clock: clocktesting.NewFakeClock(noon)}
	w.restart()
	return w
}

// replaceObjects gives the hub other objects, without a restart.
func (w *fixture) replaceObjects(objects ...client.Object) {
	w.t.Helper()
	w.hub = newFixture(w.t, objects...).hub
	w.cache, w.authors.Live, w.approvals.Hub = w.hub, w.hub, w.hub
}

// restart replaces the controller with one that has no state.
func (w *fixture) restart() {
	w.authors = &approval.Authors{Hub: reader{&w.cache}, Live: w.hub}
	w.approvals = &approval.Reconciler{
		Hub: w.hub, Clock: w.clock, Authors: w.authors, RateLimit: &kube.WriteLimiter[types.UID]{Clock: w.clock},
	}
}

// reader reads from the current cache.
type reader struct{ cache *client.Client }

func (r reader) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	return (*r.cache).Get(ctx, key, o, opts...)
}

func (r reader) List(ctx context.Context, l client.ObjectList, opts ...client.ListOption) error {
	return (*r.cache).List(ctx, l, opts...)
}

// reconcile reconciles an Approval once, reads it again, and returns the RequeueAfter.
func (w *fixture) reconcile(a *fleetv1.Approval) time.Duration {
	w.t.Helper()
	key := client.ObjectKeyFromObject(a)
	result, err := w.approvals.Reconcile(w.t.Context(), reconcile.Request{NamespacedName: key})
	if err != nil {
		w.t.Fatal(err)
	}
	if err := w.hub.Get(w.t.Context(), key, a); err != nil {
		w.t.Fatal(err)
	}
	return result.RequeueAfter
}

// status reconciles an Approval and returns its condition as "<status> <reason>: <message>".
func (w *fixture) status(a *fleetv1.Approval) (text string, requeueAfter time.Duration) {
	w.t.Helper()
	w.clock.Step(kube.WriteInterval)
	requeueAfter = w.reconcile(a)
	return conditionText(w.t, a.Status.Conditions), requeueAfter
}

func conditionText(t *testing.T, conditions []metav1.Condition) string {
	t.Helper()
	c := meta.FindStatusCondition(conditions, fleetv1.ValidCondition)
	if c == nil {
		t.Fatal("there is no condition Valid")
	}
	text := string(c.Status) + " " + c.Reason
	if c.Message != "" {
		text += ": " + c.Message
	}
	return text
}

// admissionObjects returns the admission policy and its binding of the chart, installed an hour before noon.
func admissionObjects(t *testing.T) (*admissionv1.ValidatingAdmissionPolicy, *admissionv1.ValidatingAdmissionPolicyBinding) {
	t.Helper()
	file, err := os.Open("../../../config/chart/templates/admission/acts.yaml")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Close() }()
	p, b := &admissionv1.ValidatingAdmissionPolicy{}, &admissionv1.ValidatingAdmissionPolicyBinding{}
	d := yaml.NewYAMLOrJSONDecoder(file, 4096)
	for _, o := range []client.Object{p, b} {
		if err := d.Decode(o); err != nil {
			t.Fatal(err)
		}
		o.SetCreationTimestamp(metav1.NewTime(noon.Add(-time.Hour)))
	}
	return p, b
}

func installed(t *testing.T) []client.Object {
	t.Helper()
	p, b := admissionObjects(t)
	return []client.Object{p, b}
}

// newApproval returns an Approval for wave rest of rollout k8s, created at noon.
func newApproval(name, by string) *fleetv1.Approval {
	return &fleetv1.Approval{
		Namespace: namespace, Name: name, UID: types.UID("uid-" + name), Generation: 1, CreationTimestamp: metav1.NewTime(noon),
		Spec: fleetv1.ApprovalSpec{
			Rollout: "k8s", Wave: "rest", PlanDigest: "d1", Decision: fleetv1.DecisionApproved, By: by, Reason: "no alarms",
		},
	}
}

// planned returns the rollout k8s, whose wave rest needs an Approval.
func planned() *fleetv1.Rollout {
	return &fleetv1.Rollout{
		Namespace: namespace, Name: "k8s", UID: "uid-k8s", Generation: 1,
		Spec: fleetv1.RolloutSpec{Policy: fleetv1.LocalRef{Name: "k8s", UID: "uid-policy"}},
		Status: fleetv1.RolloutStatus{
			Phase: fleetv1.RolloutAwaitingApproval, Plan: &fleetv1.RolloutPlan{Total: 1}, Digest: "d1",
			Waves: []fleetv1.WaveStatus{
				{Name: "early"}, {Name: "rest", Approvals: &fleetv1.WaveApprovals{Needed: 1}},
			},
		},
	}
}

// statusOf returns the condition of an Approval that is not stored.
func statusOf(t *testing.T, w *fixture, a *fleetv1.Approval) string {
	t.Helper()
	unverified, err := w.authors.Unverified(t.Context(), []*fleetv1.Approval{a})
	if err != nil {
		t.Fatal(err)
	}
	s, _ := outcome.Approval(a, outcome.Gate{Rollout: planned(), Unverified: unverified}, noon)
	return conditionText(t, s.Conditions)
}
