// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/next"
)

func TestANoticeOffersADeferralOnlyForClustersThatHaveNotStarted(t *testing.T) {
	cluster := func(name string, started bool) entry {
		wc := &fleetv1.WorkloadCluster{}
		wc.Spec.ManagementCluster = "mgmt"
		wc.Spec.Cluster.Namespace = "shop"
		wc.Spec.Cluster.Name = name
		return entry{cluster: wc, upgrade: &next.Upgrade{Started: started, Expected: time.Date(2026, 12, 5, 2, 0, 0, 0, time.UTC)}}
	}
	const offer = "To defer a cluster for up to 168h, annotate it in its management cluster: kubectl --context=mgmt annotate " +
		"clusters.cluster.x-k8s.io b -n shop --overwrite fleet.windlass.dev/defer-until='2026-12-06T02:00:00Z; REASON'"
	for name, c := range map[string]struct {
		entries []entry
		want    string
	}{
		"it waits":             {[]entry{cluster("b", false)}, offer},
		"it has started":       {[]entry{cluster("a", true)}, "The upgrade has started, and can no longer be deferred"},
		"a canary has started": {[]entry{cluster("a", true), cluster("b", false)}, offer},
	} {
		t.Run(name, func(t *testing.T) {
			_, got, _ := strings.Cut((&Announcement{deferral: 7 * day, entries: c.entries}).String(), ". ")
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestANoticeSaysWhichClustersStartWithAPullRequest(t *testing.T) {
	cluster := func(name string, proposal bool) entry {
		wc := &fleetv1.WorkloadCluster{}
		wc.Spec.ManagementCluster = "mgmt"
		wc.Spec.Cluster.Namespace = "shop"
		wc.Spec.Cluster.Name = name
		return entry{cluster: wc, upgrade: &next.Upgrade{Proposal: proposal}}
	}
	for name, c := range map[string]struct {
		entries []entry
		want    string
	}{
		"none": {[]entry{cluster("a", false)}, "The policy allows no deferral"},
		"all":  {[]entry{cluster("a", true)}, "That is the day of the pull request"},
		"some": {[]entry{cluster("a", false), cluster("b", true)}, "For mgmt/shop/b, that is the day of the pull request"},
	} {
		t.Run(name, func(t *testing.T) {
			_, rest, _ := strings.Cut((&Announcement{entries: c.entries}).String(), ". ")
			got, _, _ := strings.Cut(rest, ":")
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
