// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// calmSeason has a fleet that starts with the newest release, good releases from a mirror, and only outages that end by themselves.
type calmSeason struct {
	*season
	// patch is the patch number of the newest release of v1.33.
	patch atomic.Int32
	// sourceIsDown also means that an outage is in progress. lacksMarker removes the file of v1.32 from the mirror.
	sourceIsDown, lacksMarker atomic.Bool
	// seen has the reasons that the hub has reported while the required actions were checked.
	seen map[string]bool
}

func TestACalmSeasonRaisesNoAlarm(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	s := newCalmSeason(t)
	s.schedule(2*day, func() { s.lacksMarker.Store(true) })
	s.schedule(3*day, func() { s.lacksMarker.Store(false) })
	s.schedule(5*day, func() { s.patch.Add(1) })
	s.schedule(17*day, func() { s.patch.Add(1) })
	s.schedule(19*day, func() { s.freeze(4 * day) })
	s.pass(s.wantNoAction)

	s.wantOnlyRoutineEvents()
	for _, node := range s.Nodes() {
		if kubelet := s.NodeState(node).Kubelet; kubelet != "v1.33.6" {
			s.object("%s runs %s", node, kubelet)
		}
	}
	for _, reason := range []string{
		fleetv1.SourceUnavailableReason, policy.ReasonMemberUnreachable, policy.ReasonRepositoryUnreachable, policy.ReasonSoaking, policy.ReasonFrozen,
	} {
		if !s.seen[reason] {
			s.object("the actions were never checked during %s, only during %v", reason, s.seen)
		}
	}
}

func newCalmSeason(t *testing.T) *calmSeason {
	t.Helper()
	s := &calmSeason{season: emptySeason(t, seasonSpec{weeks: 5, delivery: byVersion}), seen: map[string]bool{}}
	s.patch.Store(4)
	mirror := httptest.NewServer(s)
	t.Cleanup(mirror.Close)
	s.addNights()
	for _, member := range imageRegions {
		s.addManagementCluster(member, virtual.ManagementCluster{})
		shape := virtual.Cluster{ControlPlane: 1, Pools: []int{1}}
		if member == "eu" {
			shape.Git = virtual.MarkVersion
		}
		for _, tier := range []string{staging, production} {
			s.provision(&cluster{name: tier + member, member: member, tier: tier, calendar: nights.name}, shape)
		}
	}
	s.start(s.planOutages)
	s.applyDraft(func(drafted *model.Snapshot) { drafted.Catalogs[0].Spec.URL = mirror.URL })
	virtual.Edit(s.Env, s.catalog(), func(c *fleetv1.VersionCatalog) { c.Spec.EndOfLifeURL = mirror.URL + "/dates" })
	s.begin()
	return s
}

func (s *calmSeason) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	pages := map[string]string{
		"/stable.txt":      fmt.Sprint("v1.33.", s.patch.Load()),
		"/stable-1.31.txt": "v1.31.9",
		"/dates":           `{"result": {"releases": [{"name": "1.33", "eolFrom": "2099-01-01"}]}}`,
	}
	if !s.lacksMarker.Load() {
		pages["/stable-1.32.txt"] = "v1.32.7"
	}
	switch page := pages[r.URL.Path]; {
	case s.sourceIsDown.Load():
		w.WriteHeader(http.StatusServiceUnavailable)
	case page == "":
		w.WriteHeader(http.StatusNotFound)
	default:
		_, _ = io.WriteString(w, page)
	}
}

// planOutages puts outages at the first window of a policy's first rollout, into upgrades, and into the soaks after them.
func (s *calmSeason) planOutages(before, after client.Object) {
	s.observe(before, after)
	switch current := after.(type) {
	case *fleetv1.Rollout:
		if before == nil && current.Spec.Number == 1 {
			opens := s.now().Truncate(day).Add(windowOpens)
			if s.isOpen(s.clusters[0], s.now()) {
				opens = s.now()
			}
			s.After(opens.Sub(s.now())-time.Minute, func() { s.startOutage("eu") })
		}
	case *fleetv1.ClusterUpgrade:
		previous, found := before.(*fleetv1.ClusterUpgrade)
		start := func() { s.startOutage(current.Spec.ManagementCluster) }
		switch {
		case !found:
		case virtual.HasStarted(current) && !virtual.HasStarted(previous):
			s.After(10*time.Second, start)
		case current.Status.EndedAt != nil && previous.Status.EndedAt == nil && current.Spec.Canary:
			s.After(90*time.Minute, start)
		}
	}
}

// startOutage disconnects a management cluster, Git and the mirror. They return one after the other, so that none hides the next.
func (s *calmSeason) startOutage(region string) {
	if s.sourceIsDown.Swap(true) {
		return
	}
	s.note("an outage in %s", region)
	s.faultChangedAt = s.now()
	s.SetUnreachable(region, "i/o timeout")
	s.Git.Unreachable = "i/o timeout"
	s.endOutage(10*time.Minute, func() { s.SetUnreachable(region, "") })
	s.endOutage(25*time.Minute, func() { s.Git.Unreachable = "" })
	s.endOutage(time.Hour, func() { s.sourceIsDown.Store(false) })
}

// endOutage checks the required actions just before the end of an outage, when it has lasted longest. It uses timers, since
// an appointment may be late by a step.
func (s *calmSeason) endOutage(d time.Duration, end func()) {
	s.After(d-5*time.Second, s.wantNoAction)
	s.After(d, end)
}

func (s *calmSeason) wantNoAction() {
	s.calls.poll() // The ledger has no cause, so any action fails.
	for _, condition := range virtual.List[*fleetv1.VersionCatalog](s.Env)[0].Status.Conditions {
		s.seen[condition.Reason] = true
	}
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](s.Env) {
		s.seen[cu.Status.Reason] = true
	}
	for _, ro := range virtual.List[*fleetv1.Rollout](s.Env) {
		if w := ro.Status.Waiting; w != nil {
			s.seen[w.Reason] = true
		}
	}
}

func (s *calmSeason) wantOnlyRoutineEvents() {
	for name, all := range s.Events {
		answered := map[string]bool{}
		routine := func(event string) bool {
			if window, _, _ := strings.Cut(event, ", is "); strings.HasPrefix(event, "AnnouncementEnded ") && !answered[window] {
				answered[window] = true
				return strings.Contains(event, "is done in") || strings.Contains(event, "is now expected on")
			}
			if strings.HasPrefix(event, "Freeze") {
				return true
			}
			return strings.HasPrefix(event, "WaveBeginsSoon ") || strings.HasPrefix(event, "UpgradeAnnounced ") || strings.HasPrefix(event, "Ended Deciding Succeeded:")
		}
		if others := slices.DeleteFunc(all, routine); len(others) > 0 {
			s.object("%s has the events %q", name, others)
		}
	}
}
