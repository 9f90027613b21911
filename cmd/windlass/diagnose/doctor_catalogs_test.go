// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/diagnose"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestCatalogsThatAreMissingOrNotReadyAreReported(t *testing.T) {
	for name, tc := range map[string]struct {
		catalog string
		ready   metav1.ConditionStatus
		want    []diagnose.Finding
	}{
		"ready": {"upstream", metav1.ConditionTrue, []diagnose.Finding{}},
		"failing": {"upstream", metav1.ConditionFalse, []diagnose.Finding{{
			Message: "VersionCatalog upstream is not ready: status 503; the next attempt is at 2026-12-01T09:30:00Z",
			Command: "kubectl edit versioncatalog upstream -n fleet",
		}}},
		"missing": {"other", metav1.ConditionTrue, []diagnose.Finding{{
			Message: "policy k8s-1-33 starts nothing, because VersionCatalog upstream does not exist",
			Command: "kubectl apply -n fleet -f …",
		}}},
	} {
		t.Run(name, func(t *testing.T) {
			w, c := newFixture(t), &fleetv1.VersionCatalog{Namespace: "fleet", Name: tc.catalog}
			c.Status.Failures, c.Status.NextReadAt = 1, fleetv1.WholeSeconds(now)
			set(&c.Status.Conditions, fleetv1.ReadyCondition, tc.ready, fleetv1.SourceUnavailableReason, "status 503")
			w.policy.Spec.Target.Follow, w.more = &fleetv1.Follow{Catalog: "upstream"}, append(w.more, c)
			if diff := cmp.Diff(tc.want, w.diagnose(t).ToDo, cmpopts.IgnoreFields(diagnose.Finding{}, "Steps")); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestUnreadEndOfLifeDatesAreOnlyAWarning(t *testing.T) {
	for message, want := range map[string][]string{
		"": nil,
		"reading endOfLifeURL: status 503": {"VersionCatalog upstream: reading endOfLifeURL: status 503. Patching continues, " +
			"but an end of life may go unreported; if this lasts, replace the URL with dates in spec.minors"},
	} {
		w, c := newFixture(t), &fleetv1.VersionCatalog{Namespace: "fleet", Name: "upstream"}
		set(&c.Status.Conditions, fleetv1.ReadyCondition, metav1.ConditionTrue, fleetv1.AvailableReason, message)
		w.more = append(w.more, c)
		got := w.diagnose(t)
		if diff := cmp.Diff(want, got.Warnings); diff != "" || len(got.ToDo) > 0 {
			t.Errorf("required: %v; warnings (-want +got):\n%s", got.ToDo, diff)
		}
	}
}

func TestAnEntryThatMatchesNothingIsAWarning(t *testing.T) {
	w := newFixture(t)
	w.eu1.Status.ControlPlane = &fleetv1.OwnerStatus{Name: "cp"}
	w.policy.Spec.Target.ClusterAPI = &fleetv1.ClusterAPITarget{Images: []fleetv1.TemplateImage{{Pool: "gpu", Value: "a"}}}
	got := w.diagnose(t).Warnings
	if !slices.ContainsFunc(got, func(text string) bool { return strings.Contains(text, "target.clusterAPI.images[0] has no effect") }) {
		t.Errorf("the warnings are %q", got)
	}
}
