// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/model"
)

// reconcilePolicy reconciles the policy k8s.
func (h *hub) reconcilePolicy() {
	h.t.Helper()
	if _, err := h.policies.Reconcile(h.t.Context(), request("k8s")); err != nil {
		h.t.Fatal(err)
	}
}

func (h *hub) setTarget(target fleetv1.Target) {
	h.t.Helper()
	p := &fleetv1.RolloutPolicy{}
	h.get("k8s", p)
	p.Spec.Target, p.Generation = target, p.Generation+1
	if err := h.live.Update(h.t.Context(), p); err != nil {
		h.t.Fatal(err)
	}
}

func TestATargetCreatesOneRollout(t *testing.T) {
	h := newHub(t, newPolicy("k8s"))
	h.reconcilePolicy()
	h.reconcilePolicy()
	want := []fleetv1.Rollout{{
		Namespace: namespace, Name: rollout.Name(newPolicy("k8s"), first, 1), UID: "made-1", Generation: 1, CreationTimestamp: metav1.NewTime(h.clock.Now()),
		Labels:      map[string]string{model.PolicyLabel: "k8s"},
		Annotations: map[string]string{"argocd.argoproj.io/sync-options": "Prune=false"},
		Finalizers:  []string{"fleet.windlass.dev/rollout"},
		Spec:        fleetv1.RolloutSpec{Policy: fleetv1.LocalRef{Name: "k8s", UID: "uid-k8s"}, Target: first, Number: 1, Defaults: true},
	}}
	got := h.allRollouts()
	ignore := cmpopts.IgnoreFields(metav1.ObjectMeta{}, "ResourceVersion")
	if diff := cmp.Diff(want, got, ignore); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAStaleCacheCausesNoSecondRollout(t *testing.T) {
	h := newHub(t, newPolicy("k8s"))
	h.freezeCache()
	h.reconcilePolicy()
	h.reconcilePolicy()
	h.restart()
	h.reconcilePolicy()
	if got := h.allRollouts(); len(got) != 1 {
		t.Errorf("%d Rollouts", len(got))
	}
}

func TestANewTargetOrAnOldOneCreatesARollout(t *testing.T) {
	h := newHub(t, newPolicy("k8s"))
	for _, target := range []fleetv1.Target{first, second, first} {
		h.setTarget(target)
		h.reconcilePolicy()
		h.reconcilePolicy()
	}
	var numbers []int64
	names := map[string]bool{}
	for _, ro := range h.allRollouts() {
		numbers = append(numbers, ro.Spec.Number)
		names[ro.Name] = true
	}
	less := func(a, b int64) bool { return a < b }
	if diff := cmp.Diff([]int64{1, 2, 3}, numbers, cmpopts.SortSlices(less)); diff != "" || len(names) != 3 {
		t.Errorf("names %v, numbers (-want +got):\n%s", names, diff)
	}
}

func TestEditsOfLimitsCreateNoRollout(t *testing.T) {
	h := newHub(t, newPolicy("k8s"))
	h.reconcilePolicy()
	p := &fleetv1.RolloutPolicy{}
	h.get("k8s", p)
	p.Spec.Paused, p.Spec.Waves[0].MaxConcurrency = true, nil
	if err := h.live.Update(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	h.reconcilePolicy()
	if got := h.allRollouts(); len(got) != 1 {
		t.Errorf("%d Rollouts", len(got))
	}
}

func TestATargetWithoutAVersionIsResolvedOnce(t *testing.T) {
	p := newPolicy("k8s")
	p.Spec.Target.Version = ""
	h := newHub(t, p)
	h.reconcilePolicy()
	h.reconcilePolicy()
	if got := h.allRollouts(); len(got) != 1 || got[0].Spec.Target.Version != "v1.33" {
		t.Errorf("%+v", got)
	}
}

func TestThePolicyReportsItsState(t *testing.T) {
	ready := func(h *hub) *metav1.Condition {
		p := &fleetv1.RolloutPolicy{}
		h.get("k8s", p)
		if p.Status.ObservedGeneration != p.Generation {
			t.Errorf("generation %d is reported as %d", p.Generation, p.Status.ObservedGeneration)
		}
		return meta.FindStatusCondition(p.Status.Conditions, fleetv1.ReadyCondition)
	}
	for name, refused := range map[string]struct {
		target      fleetv1.Target
		wantMessage string
	}{
		"a target that cannot be read": {fleetv1.Target{Channel: new("latest/stable")}, "for example"},
		"a file that may not be installed": {
			fleetv1.Target{LocalPath: new("/tmp/k8s.snap"), Version: "v1.33.9"}, `spec.target: target "localPath=/tmp/k8s.snap": files may not be`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPolicy("k8s")
			p.Spec.Target = refused.target
			h := newHub(t, p)
			h.reconcilePolicy()
			c := ready(h)
			if c.Status != metav1.ConditionFalse || c.Reason != fleetv1.InvalidReason || !strings.Contains(c.Message, refused.wantMessage) {
				t.Errorf("%+v", c)
			}
			if got := h.allRollouts(); len(got) != 0 {
				t.Errorf("Rollouts were made: %+v", got)
			}
		})
	}
	t.Run("planning, with its reason", func(t *testing.T) {
		h := newHub(t, newPolicy("k8s"))
		h.reconcilePolicy()
		if c := ready(h); c.Status != metav1.ConditionFalse || c.Reason != "Planning" {
			t.Errorf("%+v", c)
		}
		ro := h.allRollouts()[0]
		ro.Status.Waiting = &fleetv1.Waiting{Reason: "NoClusters", Message: "none"}
		if err := h.live.Status().Update(t.Context(), &ro); err != nil {
			t.Fatal(err)
		}
		h.reconcilePolicy()
		if c := ready(h); c.Status != metav1.ConditionFalse || c.Reason != "NoClusters" || c.Message != "none" {
			t.Errorf("%+v", c)
		}
	})
	t.Run("nothing to do, with a hint", func(t *testing.T) {
		p := newPolicy("k8s")
		p.Spec.Target.Version = ""
		h := newHub(t, p)
		h.reconcilePolicy()
		ro := h.allRollouts()[0]
		ro.Status.Plan = &fleetv1.RolloutPlan{AtTarget: 2}
		if err := h.live.Status().Update(t.Context(), &ro); err != nil {
			t.Fatal(err)
		}
		h.reconcilePolicy()
		want := "Rollout " + ro.Name + " has nothing to do: every selected cluster (2) is already at the target, which is any patch of " +
			"v1.33; for a newer one set spec.target.version, for example v1.33.9"
		if diff := cmp.Diff(want, ready(h).Message); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	})
	t.Run("planned, with the effective values", func(t *testing.T) {
		h := newHub(t, newPolicy("k8s"))
		h.reconcilePolicy()
		ro := h.allRollouts()[0]
		ro.Status.Plan = &fleetv1.RolloutPlan{Total: 3, AtTarget: 2, Ineligible: 1}
		ro.Status.Waves = []fleetv1.WaveStatus{
			{Name: "canaries", Canary: true, Planned: 1, MaxConcurrency: 1}, {Name: "rest", Planned: 2, MaxConcurrency: 2},
		}
		if err := h.live.Status().Update(t.Context(), &ro); err != nil {
			t.Fatal(err)
		}
		h.reconcilePolicy()
		if c := ready(h); c.Status != metav1.ConditionTrue || c.Reason != fleetv1.PlannedReason {
			t.Errorf("%+v", c)
		}
		p := &fleetv1.RolloutPolicy{}
		h.get("k8s", p)
		want := fleetv1.RolloutPolicyStatus{
			ObservedGeneration: 1, Target: "channel=1.33-classic/stable", Rollout: ro.Name, Number: 1, Selected: 6,
			ObservedSince: new(metav1.NewTime(h.clock.Now())),
			Canaries:      1, Behind: &fleetv1.ClustersBehind{}, Outdated: new(int32(0)), ClusterNames: &fleetv1.ClusterNames{},
			Waves: []fleetv1.EffectiveWave{
				{Name: "canaries", Clusters: 1, MaxConcurrency: 1}, {Name: "rest", Clusters: 2, MaxConcurrency: 2},
			},
		}
		if diff := cmp.Diff(want, p.Status, cmpopts.IgnoreFields(want, "Conditions")); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	})
}

func TestADeletedPolicyCreatesNothing(t *testing.T) {
	h := newHub(t)
	h.reconcilePolicy()
	if got := h.allRollouts(); len(got) != 0 {
		t.Errorf("%+v", got)
	}
}

func TestARefusedRolloutIsAnError(t *testing.T) {
	refused := errors.New("quota")
	h := newHub(t, newPolicy("k8s"))
	h.refuse = func(client.Object) error { return refused }
	if _, err := h.policies.Reconcile(t.Context(), request("k8s")); !errors.Is(err, refused) {
		t.Errorf("it gave %v", err)
	}
}

func TestRolloutNamesDependOnPolicyTargetAndNumber(t *testing.T) {
	p := newPolicy(strings.Repeat("k", 40))
	name := rollout.Name(p, first, 1)
	if len(name) != 46 || !strings.HasPrefix(name, p.Name+"-") || len(validation.IsDNS1123Label(name)) > 0 {
		t.Errorf("named %s", name)
	}
	other := newPolicy("k8s")
	other.Name = p.Name
	sameText := first
	sameText.Version = "v1.33.10"
	for what, got := range map[string]string{
		"a new target": rollout.Name(p, second, 1), "another version": rollout.Name(p, sameText, 1),
		"another number": rollout.Name(p, first, 2), "another policy of that name": rollout.Name(other, first, 1),
	} {
		if got == name {
			t.Errorf("%s has the same name", what)
		}
	}
	if again := rollout.Name(p, first, 1); again != name {
		t.Errorf("the same is named %s and %s", name, again)
	}
}

// Only a new target starts another rollout (invariant "Failure budget").
func TestADeletedRolloutIsNotCreatedAgain(t *testing.T) {
	h := newHub(t, newPolicy("k8s"))
	h.reconcilePolicy()
	ro := h.allRollouts()[0]
	ro.Finalizers = nil
	if err := h.live.Update(t.Context(), &ro); err != nil {
		t.Fatal(err)
	}
	if err := h.live.Delete(t.Context(), &ro); err != nil {
		t.Fatal(err)
	}
	h.reconcilePolicy()
	h.restart()
	h.reconcilePolicy()
	if got := h.allRollouts(); len(got) != 0 {
		t.Errorf("it was made again: %s", got[0].Name)
	}
	h.setTarget(second)
	h.reconcilePolicy()
	if got := h.allRollouts(); len(got) != 1 || got[0].Name == ro.Name {
		t.Errorf("a new target: %+v", got)
	}
	h.setTarget(first)
	h.reconcilePolicy()
	names := map[string]bool{ro.Name: true}
	for _, ro := range h.allRollouts() {
		names[ro.Name] = true
	}
	if len(names) != 3 {
		t.Errorf("a name was used twice: %v", names)
	}
}

func TestAnyChangeOfTheTargetCreatesARollout(t *testing.T) {
	for name, change := range map[string]func(*fleetv1.Target){
		"refreshedAfter": func(t *fleetv1.Target) {
			t.RefreshedAfter = new(metav1.NewTime(time.Date(2026, 11, 30, 1, 0, 0, 0, time.UTC)))
		},
		"minorUpgrade": func(t *fleetv1.Target) { t.MinorUpgrade = fleetv1.MinorUpgradeAllow },
		"onMoved":      func(t *fleetv1.Target) { t.OnMoved = fleetv1.OnMovedContinue },
	} {
		t.Run(name, func(t *testing.T) {
			h := newHub(t, newPolicy("k8s"), member("mgmt-a", 1), newCluster("a"))
			h.reconcilePolicy()
			h.settle(h.allRollouts()[0].Name)
			h.reconcilePolicy()
			h.policy(func(s *fleetv1.RolloutPolicySpec) { change(&s.Target) })
			h.reconcilePolicy()
			h.reconcilePolicy()
			all := h.allRollouts()
			if len(all) != 2 || all[0].Name == all[1].Name {
				t.Fatalf("%d Rollouts", len(all))
			}
		})
	}
}

// This also holds after the Rollout was cancelled by deletion, because the hash in its name does not depend on the
// form.
func TestTheSameTargetInAnotherFormIsTheSameRollout(t *testing.T) {
	zone := time.FixedZone("", 3600)
	for name, change := range map[string]func(*fleetv1.Target){
		"minorUpgrade by default":  func(t *fleetv1.Target) { t.MinorUpgrade = fleetv1.MinorUpgradeRefuse },
		"onMoved by default":       func(t *fleetv1.Target) { t.OnMoved = fleetv1.OnMovedHalt },
		"the minor of the track":   func(t *fleetv1.Target) { t.Version = "v1.33" },
		"the time in another zone": func(t *fleetv1.Target) { t.RefreshedAfter = new(metav1.NewTime(t.RefreshedAfter.In(zone))) },
		"only applied again":       func(*fleetv1.Target) {},
	} {
		for _, deleted := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, deleted: %t", name, deleted), func(t *testing.T) {
				p := newPolicy("k8s")
				p.Spec.Target.Version = ""
				p.Spec.Target.RefreshedAfter = new(metav1.NewTime(time.Date(2026, 11, 30, 1, 0, 0, 0, time.UTC)))
				h := newHub(t, p)
				h.reconcilePolicy()
				h.reconcilePolicy()
				want := 1
				if deleted {
					ro := h.allRollouts()[0]
					ro.Finalizers, want = nil, 0
					if err := errors.Join(h.live.Update(t.Context(), &ro), h.live.Delete(t.Context(), &ro)); err != nil {
						t.Fatal(err)
					}
				}
				h.policy(func(s *fleetv1.RolloutPolicySpec) { change(&s.Target) })
				h.reconcilePolicy()
				if got := len(h.allRollouts()); got != want {
					t.Errorf("%d Rollouts, want %d", got, want)
				}
			})
		}
	}
}
