// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

const week = 168 * time.Hour

// ownerRequests sets a cluster owner's request, which is honored for a week.
func ownerRequests(r cluster.OwnerRequest) edit {
	return func(o *cluster.Observation) { o.Deferral.OwnerRequest, o.Deferral.Max = r, week }
}

func honoredSince(t time.Time) edit   { return func(o *cluster.Observation) { o.Deferral.Since = t } }
func waveOpen(o *cluster.Observation) { o.WaveOpen = true }

func TestReadOwnerRequestParsesAnnotations(t *testing.T) {
	midnight := time.Date(2026, 9, 27, 0, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		marks map[string]string
		want  cluster.OwnerRequest
	}{
		"none": {nil, cluster.OwnerRequest{}},
		"a time without seconds": {
			map[string]string{"defer": "2026-09-27T00:00Z"}, cluster.OwnerRequest{DeferUntil: midnight},
		},
		"a time and a reason": {
			map[string]string{"defer": "2026-09-27T02:00:00+02:00; sale; until Sunday"},
			cluster.OwnerRequest{DeferUntil: midnight, DeferReason: "sale; until Sunday"},
		},
		"a hold and its reason":   {map[string]string{"hold": " audit "}, cluster.OwnerRequest{Hold: true, HoldReason: "audit"}},
		"a hold without a reason": {map[string]string{"hold": ""}, cluster.OwnerRequest{Hold: true}},
		"both": {
			map[string]string{"hold": "audit", "defer": "2026-09-27T00:00:00Z;sale"},
			cluster.OwnerRequest{DeferUntil: midnight, DeferReason: "sale", Hold: true, HoldReason: "audit"},
		},
		"an invalid time": {map[string]string{"defer": "tomorrow; sale"}, cluster.OwnerRequest{
			DeferReason: "sale", Problem: `defer "tomorrow" is neither a date nor a time; write, for example, 2026-12-01, 2026-12-01T02:00 or ` +
				"2026-12-01T02:00:00Z. A reason follows after a semicolon",
		}},
		"a time after a space": {map[string]string{"defer": "2026-09-27 10:00"}, cluster.OwnerRequest{DeferUntil: midnight.Add(10 * time.Hour)}},
		"a time without a zone": {
			map[string]string{"defer": "2026-09-27T10:00; sale"}, cluster.OwnerRequest{DeferUntil: midnight.Add(10 * time.Hour), DeferReason: "sale"},
		},
		"seconds without a zone":      {map[string]string{"defer": "2026-09-27T00:00:00"}, cluster.OwnerRequest{DeferUntil: midnight}},
		"a time that the CLI printed": {map[string]string{"defer": "Sun 2026-09-27 00:00 UTC"}, cluster.OwnerRequest{DeferUntil: midnight}},
		"the abbreviation of a zone": {map[string]string{"defer": "2026-09-27 10:00 CET"}, cluster.OwnerRequest{
			Problem: `defer "2026-09-27 10:00 CET" is not in the time zone UTC; use UTC or an offset, for example 2026-12-01T02:00:00+01:00. ` +
				"A reason follows after a semicolon",
		}},
		"a date without a time": {map[string]string{"defer": "2026-09-27"}, cluster.OwnerRequest{DeferUntil: midnight}},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(c.want, cluster.ReadOwnerRequest(c.marks, "defer", "hold")); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestClusterOwnerCanDeferTheUpgrade(t *testing.T) {
	tomorrow := ownerRequests(cluster.OwnerRequest{DeferUntil: noon.Add(24 * time.Hour), DeferReason: "sale"})
	held := ownerRequests(cluster.OwnerRequest{Hold: true, HoldReason: "audit"})
	unreadable := ownerRequests(cluster.OwnerRequest{Problem: "defer-until names no instant"})
	deferred := "Deferred DeferredByOwner"
	for name, r := range map[string]row{
		"until a given time":                     {[]edit{tomorrow}, deferred},
		"also with the intent Wait":              {[]edit{tomorrow, intent(policy.Wait)}, deferred},
		"the cluster starts after the expiry":    {[]edit{storedPhase(policy.Deferred), ownerRequests(cluster.OwnerRequest{DeferUntil: noon})}, "Progressing Starting TakeClaim"},
		"a hold, without an end of its own":      {[]edit{held}, deferred},
		"nothing is written meanwhile":           {[]edit{held, waveOpen, storedPhase(policy.Deferred)}, deferred},
		"an invalid request counts as a hold":    {[]edit{unreadable}, deferred},
		"a hold is honored for deferral.max":     {[]edit{held, waveOpen, honoredSince(noon.Add(time.Second - week))}, deferred},
		"a hold expires after deferral.max":      {[]edit{held, waveOpen, honoredSince(noon.Add(-week))}, "Progressing Starting TakeClaim"},
		"deferral.max limits a later time":       {[]edit{tomorrow, honoredSince(noon.Add(-week))}, "Progressing Starting TakeClaim"},
		"deferral.max limits an invalid request": {[]edit{unreadable, honoredSince(noon.Add(-week))}, "Progressing Starting TakeClaim"},
		"deferral.max 0s ignores requests": {
			[]edit{held, func(o *cluster.Observation) { o.Deferral.Max = 0 }}, "Progressing Starting TakeClaim",
		},
		"a started cluster stops at the next machine": {
			[]edit{claimed, granted("cp"), held}, "Holding DeferredByOwner SetPermission",
		},
		"a stopped cluster keeps its annotations": {
			[]edit{claimed, permitted(noon), granted("cp"), machine("cp", 0, busy), held}, "Holding DeferredByOwner",
		},
		"one that is done is verified all the same": {
			[]edit{claimed, permitted(noon), finished("cp", "pool-a", "pool-b"), held}, "Verifying Confirming",
		},
		"a withdrawal continues": {
			[]edit{claimed, granted("cp"), held, intent(policy.Withdraw)}, "Holding CleaningUp WithdrawOwner CK8sControlPlane/cp",
		},
	} {
		t.Run(name, r.check)
	}
}

func TestDeferralReportsItsExpiryOrRequiresAction(t *testing.T) {
	friday := noon.Add(72 * time.Hour)
	for name, c := range map[string]struct {
		edits   []edit
		message string
		until   time.Time
		counts  bool
	}{
		"a time": {
			[]edit{ownerRequests(cluster.OwnerRequest{DeferUntil: friday, DeferReason: "sale"}), waveOpen},
			"the cluster owner deferred it until 2026-12-04T12:00:00Z: sale", friday, true,
		},
		"a time in a wave that is not open": {
			[]edit{ownerRequests(cluster.OwnerRequest{DeferUntil: friday}), intent(policy.Wait)},
			"the cluster owner deferred it until 2026-12-04T12:00:00Z: no reason was given", friday, false,
		},
		"a time beyond deferral.max": {
			[]edit{ownerRequests(cluster.OwnerRequest{DeferUntil: friday, DeferReason: "sale"}), honoredSince(noon.Add(24*time.Hour - week))},
			"the cluster owner deferred it until 2026-12-04T12:00:00Z: sale; the deferral applies until 2026-12-02T12:00:00Z (deferral.max: " +
				"168h)", noon.Add(24 * time.Hour), true,
		},
		"a hold": {
			[]edit{ownerRequests(cluster.OwnerRequest{Hold: true, HoldReason: "audit"}), honoredSince(noon)},
			"the cluster owner deferred it without a date: audit; the deferral applies until 2026-12-08T12:00:00Z (deferral.max: 168h)", noon.Add(week), true,
		},
		"a hold in a wave that is not open": {
			[]edit{ownerRequests(cluster.OwnerRequest{Hold: true, HoldReason: "audit"})},
			"the cluster owner deferred it without a date: audit; the deferral applies for at most 168h from the start of its wave (deferral.max)",
			time.Time{},
			false,
		},
		"an invalid annotation": {
			[]edit{ownerRequests(cluster.OwnerRequest{Problem: "names no instant", DeferReason: "sale"}), honoredSince(noon)},
			"the cluster owner deferred it without a date: names no instant; the deferral applies until 2026-12-08T12:00:00Z (deferral.max: 168h)",
			noon.Add(week), true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			o := idle()
			for _, edit := range c.edits {
				edit(&o)
			}
			got := cluster.Next(o, noon)
			want := cluster.Step{
				Action: cluster.None, Phase: policy.Deferred, Reason: policy.ReasonDeferredByOwner, Message: c.message,
				WaitUntil: c.until, Recheck: c.until, RequiresAction: c.until.IsZero(), Settled: true, DeferralCounts: c.counts,
				NextMachine: "cp-0",
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
	o := idle()
	ownerRequests(cluster.OwnerRequest{Hold: true})(&o)
	o.Intent, o.Deferral.Since = policy.Wait, noon.Add(-week)
	if got := cluster.Next(o, noon); !strings.HasSuffix(got.Message, "deferral expired at 2026-12-01T12:00:00Z "+
		"(deferral.max: 168h)") || !got.DeferralCounts {
		t.Errorf("a request that is no longer honoured is not told, or counts anew: %+v", got)
	}
}
