// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestTheInventoryKeepsRevisionsThatItCannotReadAgain(t *testing.T) {
	t.Parallel()
	f := newGrowingCluster(t, true)
	f.Owner(mgmt, "eu").SetTemplateRelease("eu-cp", "revision=4000")
	f.SetK8sdUpgrade(mgmt, "eu", virtual.K8sdUpgrade{Name: "stuck", Phase: "NodeUpgrade"})
	revisions := []fleetv1.RevisionCount{{Architecture: "amd64", Revision: "4000", Machines: 1}}
	want := []*fleetv1.SnapStatus{
		{Installs: "revision=4000", Source: "Annotation", Hold: "Held", Revisions: revisions, NodesRead: true},
		{Installs: "channel=" + channel, Source: "Version", Hold: "Held", Revisions: revisions, NodesRead: true},
	}
	check := func(when, open string) {
		t.Helper()
		f.Run(10 * time.Minute)
		s := f.status()
		if diff := cmp.Diff(want, []*fleetv1.SnapStatus{s.ControlPlane.Snap, s.Pools[0].Snap}); diff != "" || s.OpenUpgrade != open {
			t.Errorf("%s: open Upgrade %q, want %q; snaps (-want +got):\n%s", when, s.OpenUpgrade, open, diff)
		}
	}
	check("at first", "stuck")
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsUnreachable)
	check("while unreachable", "stuck")
	f.StopHub()
	f.StartHub()
	check("after a restart", "stuck")
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
	f.SetK8sdUpgrade(mgmt, "eu", virtual.K8sdUpgrade{Name: "stuck", Phase: "Completed"})
	check("when reachable again", "")
}

func TestTheInventoryNamesMachinesThatWereRefreshedOutsideARollout(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		version        string
		workloadAccess bool
	}{
		"by the kubelet":  {version: newRelease},
		"by the revision": {version: oldRelease, workloadAccess: true},
	} {
		t.Run(name, func(t *testing.T) {
			f := newGrowingCluster(t, c.workloadAccess)
			check := func(when string, want ...string) {
				t.Helper()
				f.Run(70 * time.Minute)
				s := f.status()
				got := slices.Concat(s.ControlPlane.Snap.RefreshedOutside, s.Pools[0].Snap.RefreshedOutside)
				if diff := cmp.Diff(want, got); diff != "" {
					t.Errorf("%s (-want +got):\n%s", when, diff)
				}
			}
			check("at first")
			worker := f.Nodes()[1]
			f.PublishSnap(c.version)
			f.addWorker()
			f.RefreshByHand(worker, "channel="+channel)
			check("after the refresh", worker)
			f.StopHub()
			f.StartHub()
			check("after a restart", worker)
			f.PublishSnap(newVersion)
			f.apply(inPlace())
			check("after a rollout")
		})
	}
}
