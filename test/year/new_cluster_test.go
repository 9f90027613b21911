// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/fleet/view/next"
)

const minorPolicy, newCluster = "minor-1-34", "mgmt/shop/eu6"

// lateCluster is a minor upgrade to v1.34.1 whose canary has soaked, and a cluster that is created afterwards.
type lateCluster struct {
	*user
	views *viewJudge
}

func newLateCluster(t *testing.T) lateCluster {
	f := newYearFleet(t, withImages)
	s := lateCluster{newUser(f, newVendor(f), 1), newViewJudge(f)}
	s.setUp()
	s.vendor.publishMinor()
	s.pass(13 * day)
	s.startMinorUpgrade(firstMinor + 1)
	s.pass(4 * day)
	s.addCluster("eu", s.releases[0])
	s.pass(time.Hour)
	return s
}

func (s lateCluster) pass(d time.Duration) { s.passTo(s.now().Add(d), func() {}) }

func (s lateCluster) nextOf(cluster string) *next.Upgrade {
	var explained struct{ Next *next.Upgrade }
	s.views.decode(&explained, "explain", cluster)
	if explained.Next == nil {
		s.fail("%s has no next upgrade", cluster)
	}
	return explained.Next
}

// wantNamedUntilStart requires that each cluster has one next release from now on, and then gets that.
func (s lateCluster) wantNamedUntilStart(release string, clusters ...string) {
	s.t.Helper()
	named, want := map[string][]string{}, map[string][]string{}
	isWaiting := func(name string) bool { return len(s.cluster(name).got) == 0 }
	s.pass(time.Minute)
	for end := s.now().Add(4 * week); slices.ContainsFunc(clusters, isWaiting) && s.now().Before(end); s.pass(day) {
		for _, name := range clusters {
			if isWaiting(name) {
				named[name] = slices.Compact(append(named[name], s.nextOf(name).Release))
			}
		}
	}
	for _, name := range clusters {
		want[name] = []string{release}
		if got := s.cluster(name).got; len(got) == 0 || got[0].version() != release {
			s.t.Errorf("%s got %v, want %s first", name, got, release)
		}
	}
	if diff := cmp.Diff(want, named); diff != "" {
		s.t.Errorf("next releases (-want +got):\n%s", diff)
	}
}

func TestAPatchIsNextWhileTheMinorUpgradeLacksItsApproval(t *testing.T) {
	t.Parallel()
	s := newLateCluster(t)
	s.vendor.publish(firstMinor, 5)
	s.wantNamedUntilStart("v1.33.5", "eu3", "eu4", "us5", "eu6")
}

func TestANewClusterFollowsAnApprovedMinorUpgradeInEachView(t *testing.T) {
	t.Parallel()
	s := newLateCluster(t)
	s.review("approver", "approve", minorPolicy, "--all")
	s.pass(time.Hour)
	var plan forecast.SeriesSummary
	s.views.decode(&plan, "plan", minorPolicy)
	if steps, u := stepsWith(&plan, newCluster), s.nextOf(newCluster); len(steps) != 1 || steps[0].Version != "v1.34.1" || u.Release != "v1.34.1" {
		t.Errorf("the plan has %d rollouts for the new cluster, whose next upgrade is %s; want one to v1.34.1", len(steps), u.Release)
	}

	// A pause during the soak of eu3 leaves the approved clusters without a date, like the catch-up, which waits for no soak.
	s.pass(31 * time.Hour)
	s.kubectl("patch", "rolloutpolicy", minorPolicy, "-p", `{"spec": {"paused": true}}`)
	s.pass(time.Hour)
	for _, name := range []string{"eu4", "us5", "lab2"} {
		if u := s.nextOf(name); u.Rollout == "" || strings.Contains(u.Waits(), "approval") {
			t.Errorf("%s is approved in the running rollout, but has: %s", name, u.Describe(s.now()))
		}
	}
	s.kubectl("patch", "rolloutpolicy", minorPolicy, "-p", `{"spec": {"paused": false}}`)

	// This patch needs staging's last cluster and then minAge, so the minor upgrade overtakes it.
	s.pass(3 * day)
	s.vendor.publish(firstMinor, 5)
	s.pass(time.Hour)
	if u := s.nextOf("eu4"); u.Policy != minorPolicy {
		t.Errorf("eu4 has: %s", u.Describe(s.now()))
	}
	const warning = "mgmt/shop/eu4: the times here may not hold, because its next upgrade is v1.34.1 on "
	if out := strings.Join(strings.Fields(s.windlass("plan", production)), " "); !strings.Contains(out, warning) {
		t.Errorf("the plan of production lacks %q:\n%s", warning, out)
	}
}
