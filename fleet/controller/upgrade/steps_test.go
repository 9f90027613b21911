// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"errors"
	"maps"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// advance takes one step of an upgrade, as Reconcile does with a hub.
func (a *orphan) advance(cu *fleetv1.ClusterUpgrade) error {
	a.t.Helper()
	w, d, now := a.clusterState(), a.driver(cu), a.server.Clock.Now()
	w.Groups[0].Replicas = new(int32(1))
	s := observe(cu, a.reach, w, d)
	l := s.decide(now)
	cu.Status = outcome.Upgrade(cu, l, now)
	_, _, err := a.Upgrades.apply(a.t.Context(), l.Step, s)
	return err
}

// upgradeOf is an upgrade of that cluster, to any patch of its minor version, so that each machine needs a refresh.
func upgradeOf(intent fleetv1.Intent) *fleetv1.ClusterUpgrade {
	cu := planned("v1.33")
	cu.UID, cu.Spec.Intent, cu.Spec.Upgrade.SingleControlPlane = "cu-1", intent, fleetv1.SingleControlPlaneAllow
	return cu
}

func TestAConflictIsARefusedWrite(t *testing.T) {
	a, cu := newOrphan(t, nil), upgradeOf(fleetv1.IntentRun)
	a.server.AtWrite = func() error {
		return apierrors.NewConflict(schema.GroupResource{Resource: "clusters"}, "eu", errors.New("changed"))
	}
	w, d := a.clusterState(), a.driver(cu)
	w.Groups[0].Replicas = new(int32(1))
	s := observe(cu, a.reach, w, d)
	if _, refused, err := a.Upgrades.apply(t.Context(), s.decide(a.server.Clock.Now()).Step, s); err != nil || !refused {
		t.Errorf("refused: %t, %v", refused, err)
	}
}

func TestTemporarilyRejectedWritesAreRetried(t *testing.T) {
	for name, c := range map[string]struct {
		refusal error
		// quiet means that the rejection is not returned as an error.
		quiet bool
	}{
		"another client keeps causing conflicts": {
			apierrors.NewConflict(schema.GroupResource{Resource: "machinedeployments"}, "md", errors.New("changed")), true,
		},
		"the Cluster API webhook is unreachable": {
			apierrors.NewInternalError(errors.New("failed calling webhook: connection refused")), false,
		},
		"the hub lacks write permission": {
			apierrors.NewForbidden(schema.GroupResource{Resource: "clusters"}, "eu-1", errors.New("no role")), false,
		},
	} {
		t.Run(name, func(t *testing.T) {
			a, cu := newOrphan(t, nil), upgradeOf(fleetv1.IntentRun)
			back := start.Add(3 * time.Minute)
			a.server.AtWrite = func() error {
				if a.server.Clock.Now().Before(back) {
					return c.refusal
				}
				return nil
			}
			for a.server.Clock.Now().Before(back) {
				if err := a.advance(cu); c.quiet != (err == nil) {
					t.Fatalf("it gave %v", err)
				}
				if cu.Status.Phase != fleetv1.UpgradeProgressing {
					t.Fatalf("meanwhile: %s(%s)", cu.Status.Phase, cu.Status.Reason)
				}
				a.server.Clock.Step(10 * time.Second)
			}
			for range 4 { // claim, permission, grant
				if err := a.advance(cu); err != nil {
					t.Fatal(err)
				}
			}
			if to := a.after()["cp"][keys.To]; to != target {
				t.Errorf("afterwards the control plane is asked for %q: %s(%s)", to, cu.Status.Phase, cu.Status.Reason)
			}
		})
	}
}

// annotationsByName maps object names to their annotations.
type annotationsByName map[string]map[string]string

// and adds annotations to a copy.
func (m annotationsByName) and(more annotationsByName) annotationsByName {
	all := annotationsByName{}
	for _, some := range []annotationsByName{m, more} {
		for object, annotations := range some {
			if all[object] == nil {
				all[object] = map[string]string{}
			}
			maps.Copy(all[object], annotations)
		}
	}
	return all
}

// A user has paused the cluster and excluded one machine from remediation. The hub has excluded another one.
func TestOnlyOwnAnnotationsAreRemovedHoweverAnUpgradeEnds(t *testing.T) {
	theirs := annotationsByName{"md": {"team": "shop"}, "md-1": {capi.SkipRemediationAnnotation: ""}}
	paused := theirs.and(annotationsByName{"eu-1": {capi.PausedAnnotation: ""}})
	proven := annotationsByName{"cp-1": release(target), "md-1": release(target), "md-2": release(target)}
	ours := annotationsByName{
		"eu-1": claimBy("hub-1", "cu-1"), "cp": by("hub-1/cu-1", map[string]string{protocol.PlanKey: "{}"}),
		"cp-1": by("hub-1/cu-1", map[string]string{
			capi.SkipRemediationAnnotation: "", protocol.SkipRemediationKey: protocol.SkipRemediationSet,
		}),
	}.and(annotationsByName{"eu-1": {protocol.StartBeforeKey: "2026-11-30T02:00:00Z"}})
	quarantined := protocol.Attempt{Target: target, Count: 3, Quarantined: true}.Format()
	for name, c := range map[string]struct {
		intent      fleetv1.Intent
		stays, goes annotationsByName
		want        fleetv1.UpgradePhase
	}{
		"success": {fleetv1.IntentRun, theirs.and(proven), ours, fleetv1.UpgradeSucceeded},
		"failure": {
			fleetv1.IntentRun, paused, ours.and(annotationsByName{"cp-1": {protocol.AttemptKey: quarantined}}), fleetv1.UpgradeFailed,
		},
		"cancel": {fleetv1.IntentWithdraw, paused, ours, fleetv1.UpgradeSkipped},
	} {
		t.Run(name, func(t *testing.T) {
			a, cu := newOrphan(t, c.stays.and(c.goes)), upgradeOf(c.intent)
			cu.Status.StartedAt = fleetv1.WholeSeconds(start)
			for range 10 {
				if err := a.advance(cu); err != nil {
					t.Fatal(err)
				}
				a.server.Clock.Step(cluster.ConfirmAfter)
			}
			if diff := cmp.Diff(c.stays, annotationsByName(a.after())); diff != "" || cu.Status.Phase != c.want {
				t.Errorf("%s(%s), and what stays (-want +got):\n%s", cu.Status.Phase, cu.Status.Reason, diff)
			}
		})
	}
	t.Run("delete", func(t *testing.T) {
		a := newOrphan(t, paused.and(ours))
		a.run()
		if diff := cmp.Diff(paused, annotationsByName(a.after())); diff != "" {
			t.Errorf("what stays (-want +got):\n%s", diff)
		}
	})
}
