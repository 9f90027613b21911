// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestWriteConfinedReportsWhetherForbiddenWritesAreDenied(t *testing.T) {
	s := serve(t, func(s *server) { s.clusters = []string{"eu-1"} })
	h := newHub(t, kubeconfigFor(s))
	if c := meta.FindStatusCondition(h.reconcile().Conditions, fleetv1.WriteConfinedCondition); c != nil || s.tried.Load() != 0 {
		t.Errorf("access: ReadOnly: %+v, tried %d times", c, s.tried.Load())
	}
	h.edit(upgrades)
	is := func(want, part string) {
		t.Helper()
		got := h.reconcile()
		if text := message(got, fleetv1.WriteConfinedCondition); conditionSummary(got)[fleetv1.WriteConfinedCondition] != want || !strings.Contains(text, part) {
			t.Errorf("%v: %s", conditionSummary(got), text)
		}
	}
	is("False NotConfined", "register the management cluster again")
	s.confined.Store(true)
	is("True Confined", "")
	tried := s.tried.Load()
	h.clock.Step(10*time.Minute - time.Second)
	is("True Confined", "")
	if again := s.tried.Load(); again != tried {
		t.Errorf("tried %d times more within ten minutes", again-tried)
	}
	s.confined.Store(false)
	h.clock.Step(time.Second)
	is("False NotConfined", "may change every field")
}

func TestWriteConfinedIsUnknownWithoutClusters(t *testing.T) {
	h := newHub(t, kubeconfigFor(serve(t, nil)))
	h.edit(upgrades)
	if got := conditionSummary(h.reconcile())[fleetv1.WriteConfinedCondition]; got != "Unknown NotObserved" {
		t.Error(got)
	}
}
