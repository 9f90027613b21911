// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func message(s fleetv1.ManagementClusterStatus, condition string) string {
	return meta.FindStatusCondition(s.Conditions, condition).Message
}

func upgrades(s *fleetv1.ManagementClusterSpec) { s.Access = fleetv1.AccessUpgrade }

func TestManagementClusterWithoutUpgradePermissionsIsStillRead(t *testing.T) {
	s := serve(t, func(s *server) { s.clusters = []string{"eu-1", "eu-2"} })
	h := newHub(t, kubeconfigFor(s))
	s.deny("patch clusters.cluster.x-k8s.io", "list events")
	if diff := cmp.Diff(allTrue, conditionSummary(h.reconcile())); diff != "" {
		t.Errorf("access: ReadOnly needs none of them (-want +got):\n%s", diff)
	}
	h.edit(upgrades)
	got := h.reconcile()
	want := conditions("True UpgradeNotPermitted", "True Reachable", "False UpgradeNotPermitted", "True Installed")
	want[fleetv1.WriteConfinedCondition] = "False NotConfined"
	if diff := cmp.Diff(want, conditionSummary(got)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	const missing = "the hub's ServiceAccount may not patch clusters.cluster.x-k8s.io, list events; register the " +
		"management cluster again"
	if text := message(got, fleetv1.AuthorizedCondition); text != missing {
		t.Errorf("Authorized says %q", text)
	}
	mc := &fleetv1.ManagementCluster{Spec: fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade}, Status: got}
	if mc.WhyReadOnly(nil) != missing || *got.Clusters != 2 {
		t.Errorf("read only because %q, with %d clusters", mc.WhyReadOnly(nil), *got.Clusters)
	}
	s.deny()
	want[fleetv1.ReadyCondition], want[fleetv1.AuthorizedCondition] = "True Available", "True Authorized"
	if diff := cmp.Diff(want, conditionSummary(h.reconcile())); diff != "" {
		t.Errorf("after the role was applied (-want +got):\n%s", diff)
	}
}

func TestMissingReadPermissionIsNamed(t *testing.T) {
	s := serve(t, nil)
	s.deny("list machines.cluster.x-k8s.io")
	h := newHub(t, kubeconfigFor(s))
	got := h.reconcile()
	want := conditions("False Unauthorized", "True Reachable", "False Unauthorized", "Unknown Unreachable")
	if diff := cmp.Diff(want, conditionSummary(got)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	const missing = "the hub's ServiceAccount may not list machines.cluster.x-k8s.io; register the management " +
		"cluster again"
	if text := message(got, fleetv1.ReadyCondition); text != missing {
		t.Errorf("Ready says %q", text)
	}
	s.deny()
	if diff := cmp.Diff(allTrue, conditionSummary(h.reconcile())); diff != "" {
		t.Errorf("after the role was applied (-want +got):\n%s", diff)
	}
}

func TestPermissionsAreNeededInEachWatchedNamespace(t *testing.T) {
	const everywhere, shop = "create configmaps in ", "create configmaps in shop"
	const apply = `; register the management cluster again`
	for name, c := range map[string]struct {
		namespaces, denied []string
		wantMessage        string
	}{
		"all watched, granted cluster-wide":         {nil, nil, ""},
		"all watched, granted in some":              {nil, []string{everywhere}, "create configmaps" + apply},
		"some watched, granted in those":            {[]string{"lab", "shop"}, []string{everywhere}, ""},
		"some watched, missing in an unwatched one": {[]string{"lab"}, []string{everywhere, shop}, ""},
		"some watched, missing in one of them": {
			[]string{"lab", "shop"}, []string{everywhere, shop}, "create configmaps in namespace shop" + apply,
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := serve(t, func(s *server) { s.secrets = []string{""} })
			s.deny(c.denied...)
			h := newHub(t, kubeconfigFor(s))
			h.edit(func(s *fleetv1.ManagementClusterSpec) {
				s.Access, s.Refresh, s.Namespaces = fleetv1.AccessUpgrade, fleetv1.RefreshK8sd, c.namespaces
			})
			want := c.wantMessage
			if want != "" {
				want = "the hub's ServiceAccount may not " + want
			}
			if text := message(h.reconcile(), fleetv1.ReadyCondition); text != want {
				t.Errorf("Ready says %q", text)
			}
		})
	}
}

func TestPermissionsAreRecheckedRarely(t *testing.T) {
	s := serve(t, nil)
	h := newHub(t, kubeconfigFor(s))
	asked := func(after time.Duration) int32 {
		before := s.reviews.Load()
		h.clock.Step(after)
		h.reconcile()
		return s.reviews.Load() - before
	}
	all := asked(0)
	if again := asked(time.Hour - time.Second); all == 0 || again != 0 {
		t.Errorf("%d questions at first, %d within an hour", all, again)
	}
	s.deny("list machines.cluster.x-k8s.io")
	if again := asked(time.Second); again != all {
		t.Errorf("%d questions after an hour", again)
	}
	if again := asked(time.Second); again != 1 {
		t.Errorf("%d questions while one right is missing", again)
	}
	h.edit(func(s *fleetv1.ManagementClusterSpec) { s.Engine = fleetv1.EngineHub })
	if again := asked(time.Second); again != all {
		t.Errorf("%d questions after the registration was changed", again)
	}
}

func TestASingleNamespaceNeedsOneReviewForEachPermission(t *testing.T) {
	reviews := func(denied ...string) int32 {
		s := serve(t, nil)
		s.deny(denied...)
		h := newHub(t, kubeconfigFor(s))
		h.serves([]string{"shop"})
		h.reconcile()
		return s.reviews.Load()
	}
	if clusterWide, local := reviews(), reviews("list machines.cluster.x-k8s.io in "); local != clusterWide {
		t.Errorf("%d reviews with a RoleBinding, %d with a ClusterRoleBinding", local, clusterWide)
	}
}
