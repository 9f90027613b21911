// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/stored"
)

func TestRevisionHistory(t *testing.T) {
	type read struct {
		hour         int
		amd64, arm64 string
	}
	for name, tc := range map[string]struct {
		reads []read
		want  []string
	}{
		"unchanged":                           {[]read{{48, "1", "2"}}, []string{"1 2"}},
		"architectures hours apart":           {[]read{{48, "3", "2"}, {50, "3", "4"}}, []string{"1 2", "3 4"}},
		"architectures days apart":            {[]read{{48, "3", "2"}, {96, "3", "4"}}, []string{"1 2", "3 2", "3 4"}},
		"two builds on one day":               {[]read{{48, "3", "4"}, {50, "5", "6"}}, []string{"1 2", "3 4", "5 6"}},
		"an architecture has another version": {[]read{{48, "", "2"}}, []string{"1 2"}},
		"not a number":                        {[]read{{48, "-3", "4.5"}}, []string{"1 2"}},
		"a return recalls":                    {[]read{{48, "3", "4"}, {96, "1", "2"}}, []string{"1 2", "1 2"}},
		"expired":                             {[]read{{48, "3", "4"}, {62 * 24, "3", "4"}}, []string{"3 4"}},
	} {
		t.Run(name, func(t *testing.T) {
			var v fleetv1.SeenVersion
			for _, r := range append([]read{{0, "1", "2"}}, tc.reads...) {
				offered := []fleetv1.ReleaseValue{fleetv1.RevisionValue("arm64", r.arm64), fleetv1.RevisionValue("amd64", r.amd64)}
				v.Revisions = stored.SeenRevisions(&fleetv1.VersionCatalog{}, v, offered, time.Date(2027, 1, 1, r.hour, 0, 0, 0, time.UTC))
			}
			var got []string
			for _, p := range v.Revisions {
				got = append(got, p.Values[0].Value+" "+p.Values[1].Value)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAClusterGoesByRevisionOnlyIfThatIsSafe(t *testing.T) {
	type input struct {
		target             fleetv1.Target
		controlPlane, pool fleetv1.SnapStatus
	}
	for want, change := range map[string]func(*input){
		"":                                     func(*input) {},
		"the policy does not follow revisions": func(in *input) { in.target.Follow.Revisions = new(false) },
		"target.snapsHeld is not set":          func(in *input) { in.target.SnapsHeld = false },
		"a bootstrap configuration does not hold the snap": func(in *input) { in.pool.Hold = fleetv1.SnapNotHeld },
		"a bootstrap configuration could not be read":      func(in *input) { in.pool.Hold = fleetv1.SnapHoldUnknown },
		"no revisions were read from the Nodes":            func(in *input) { in.controlPlane.NodesRead = false },
		"the minor version changes":                        func(in *input) { in.target.Version = "v1.34.1" },
	} {
		in := input{
			fleetv1.Target{Channel: new("1.33/stable"), Version: "v1.33.5", SnapsHeld: true, Follow: &fleetv1.Follow{Revisions: new(true)}},
			fleetv1.SnapStatus{Hold: fleetv1.SnapHeld, NodesRead: true, Revisions: []fleetv1.RevisionCount{{Revision: "1"}}},
			fleetv1.SnapStatus{Hold: fleetv1.SnapHeld},
		}
		change(&in)
		wc := &fleetv1.WorkloadCluster{Status: fleetv1.WorkloadClusterStatus{
			ControlPlane: &fleetv1.OwnerStatus{Snap: &in.controlPlane, ByKubelet: []fleetv1.VersionCount{{Name: "v1.33.4"}}},
			Pools:        []fleetv1.OwnerStatus{{Snap: &in.pool}},
		}}
		p := &fleetv1.RolloutPolicy{Spec: fleetv1.RolloutPolicySpec{Target: in.target}}
		if got, _, _ := strings.Cut(model.Snapshot{}.WhyByChannel(p, in.target.Version, wc), ","); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
