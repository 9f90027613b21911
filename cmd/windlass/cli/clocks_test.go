// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"regexp"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// heldFleet has the clusters a and held. The owner of the second has put it on hold, and the rollout of v1.33.9 has just started.
func heldFleet(t *testing.T, limit time.Duration) *backedUp {
	t.Helper()
	b := newBackedUp(t, "a", "held")
	b.setHold(true)
	b.env.Run(time.Minute)
	deferral := "deferral: {max: " + limit.String() + "}"
	b.addPolicy("shop", followsReleases, deferral, "recovery: Automatic, clusters: {all: true}, canaries: {none: true}",
		"waves: [{name: rest, rest: true}], anyTime: true, catchUp: {behind: Upgrade}")
	return b
}

func (b *backedUp) setHold(held bool) {
	if held {
		b.env.Annotate(mgmt, "Cluster", "held", map[string]string{fleetv1.HoldAnnotation: "sale"})
	} else {
		b.env.Annotate(mgmt, "Cluster", "held", nil, fleetv1.HoldAnnotation)
	}
}

// restoreWhileUnreachable restores the hub from a backup, and lets it read the management cluster only an hour later.
func (b *backedUp) restoreWhileUnreachable() {
	b.wantText(b.quietly("backup ./hub.json"), "Saved")
	b.env.SetUnreachable(mgmt, "connection refused")
	b.loseHub()
	out := b.windlass("restore ./hub.json")
	b.env.Run(time.Hour)
	b.env.SetUnreachable(mgmt, "")
	b.env.Run(10 * time.Minute)
	b.paste(out, "thaw restore-\\S+")
}

func TestADeferralExpiresAlthoughReleasesComeMoreOften(t *testing.T) {
	b := heldFleet(t, 48*time.Hour)
	b.env.Run(30 * time.Hour)
	b.quietly("catalog add k8s v1.33.10")
	b.env.Run(12 * time.Hour)
	b.wantUpgraded("a v1.33.10")
	b.env.Run(3 * time.Hour)
	b.wantUpgraded("a v1.33.10", "held v1.33.10")

	// The upgrade has stopped the clock, so the hold applies to the next release again.
	b.quietly("catalog add k8s v1.33.11")
	b.env.Run(40 * time.Hour)
	b.wantUpgraded("a v1.33.11", "held v1.33.10")
	b.env.Run(5 * time.Hour)
	b.wantUpgraded("a v1.33.11", "held v1.33.11")
	if deferrals := virtual.List[*fleetv1.RolloutPolicy](b.env)[0].Status.Deferrals; len(deferrals) > 0 {
		t.Errorf("the policy still records %+v", deferrals)
	}
}

func TestADeferralStartsAgainAfterItsOwnerHasEndedIt(t *testing.T) {
	b := heldFleet(t, 48*time.Hour)
	b.env.Run(30 * time.Hour)
	virtual.Edit(b.env, "shop", func(p *fleetv1.RolloutPolicy) { p.Spec.Paused = true })
	b.env.Run(time.Minute)
	b.setHold(false)
	b.env.Run(time.Hour)
	b.setHold(true)
	b.env.Run(time.Minute)
	virtual.Edit(b.env, "shop", func(p *fleetv1.RolloutPolicy) { p.Spec.Paused = false })
	b.quietly("catalog add k8s v1.33.10")
	b.env.Run(40 * time.Hour)
	b.wantUpgraded("a v1.33.10")
}

func TestADeferralWithoutALimitKeepsRequiringActionAfterARelease(t *testing.T) {
	b := heldFleet(t, fleetv1.UnlimitedDeferral)
	b.env.Run(13 * 24 * time.Hour)
	b.quietly("catalog add k8s v1.33.10")
	b.expect(20 * time.Hour)
	b.expect(5*time.Hour, "DeferredByOwner: edit upgrade-now skip")
	b.quietly("catalog add k8s v1.33.11")
	b.expect(3*time.Hour, "DeferredByOwner: edit upgrade-now skip")
}

func TestADeferralAndALagContinueAfterARestore(t *testing.T) {
	b := heldFleet(t, 48*time.Hour)
	behindSince := func() string {
		return regexp.MustCompile(`"behindSince": "\S+"`).FindString(b.quietly("clusters -o json"))
	}
	b.env.Run(30 * time.Hour)
	want := behindSince()
	b.restoreWhileUnreachable()
	b.env.Run(10 * time.Hour)
	if got := behindSince(); got != want || want == "" {
		t.Errorf("after the restore, the cluster has %s, want %s", got, want)
	}
	b.wantUpgraded("a")
	b.env.Run(3 * time.Hour)
	b.wantUpgraded("a", "held")
}
