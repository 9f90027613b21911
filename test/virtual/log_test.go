// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

// loggedFixture is a fleet of four clusters whose hub logs at the default level.
type loggedFixture struct {
	*fixture

	log strings.Builder
}

func newLoggedFixture(t *testing.T, kind string) *loggedFixture {
	t.Helper()
	var clusters []virtual.Cluster
	for _, name := range []string{"canary", "eu-1", "eu-2", "eu-3"} {
		clusters = append(clusters, virtual.Cluster{Name: name, Kind: kind, ControlPlane: 1, Pools: []int{2}})
	}
	f := &loggedFixture{fixture: newFixture(t, virtual.ManagementCluster{}, clusters...)}
	f.Log = funcr.New(func(_, line string) {
		fmt.Fprintln(&f.log, f.Clock.Now().UTC().Format(time.TimeOnly), line)
	}, funcr.Options{LogInfoLevel: new("")})
	return f
}

// note marks a step of the test in the log.
func (f *loggedFixture) note(step string) { fmt.Fprintln(&f.log, "#", step) }

func (f *loggedFixture) decide(name, by string, decision fleetv1.Decision, reason string) {
	f.Create(&fleetv1.Approval{Name: name, Spec: fleetv1.ApprovalSpec{
		Rollout: f.rollout().Name, Wave: "rest", PlanDigest: f.rollout().Status.Digest, Decision: decision, By: by, Reason: reason,
	}})
	f.Run(10 * time.Minute)
}

func TestTheLogHasOneLineForEachApprovalRejectionWaitAndEnd(t *testing.T) {
	f := newLoggedFixture(t, virtual.Canonical)
	f.apply(inPlace(), needsApproval)
	f.Run(3 * time.Hour)
	f.note("the hub restarts")
	f.StartHub()
	f.Run(time.Hour)
	f.note("the requester approves")
	f.decide("own", "editor", fleetv1.DecisionApproved, "my change")
	f.note("a rejection, whose status cannot be written yet")
	f.Deny("", virtual.Denial{Code: http.StatusForbidden, Kind: "Approval", Text: "conditions"})
	f.decide("no", "approver", fleetv1.DecisionRejected, "not during the sale\nwave approved")
	f.note("the status can be written")
	f.Deny("", virtual.Denial{})
	f.Run(10 * time.Minute)
	f.note("an approval, while the owner holds eu-2")
	f.Annotate(mgmt, "Cluster", "eu-2", map[string]string{fleetv1.HoldAnnotation: "migration"})
	f.decide("yes", "approver", fleetv1.DecisionApproved, "the sale is over")
	f.Run(3 * time.Hour)
	f.note("the owner removes the hold")
	f.Annotate(mgmt, "Cluster", "eu-2", nil, fleetv1.HoldAnnotation)
	f.Run(6 * time.Hour)
	f.note("the hub restarts")
	f.StartHub()
	f.Run(time.Hour)
	golden.Equal(t, "testdata/log-approved.txt", f.log.String())
}

func TestTheLogTellsWhyARolloutHaltedAndWhoCancelledIt(t *testing.T) {
	f := newLoggedFixture(t, virtual.Kubeadm)
	f.apply(replaceWith("bad"))
	f.Run(6 * time.Hour)
	f.note("a skip of a cluster that does not exist")
	f.request("typo", fleetv1.VerbSkip, "eu-9")
	f.Run(time.Minute)
	f.note("a cancellation, while the end of the Rollout cannot be written")
	f.Deny("", virtual.Denial{Code: http.StatusForbidden, Kind: "Rollout", Text: "endedAt"})
	f.request("stop", fleetv1.VerbCancel)
	f.Run(10 * time.Minute)
	f.note("the end can be written")
	f.Deny("", virtual.Denial{})
	f.Run(time.Hour)
	golden.Equal(t, "testdata/log-cancelled.txt", f.log.String())
}

func TestAFreezeHasOneLineForAllPendingClusters(t *testing.T) {
	f := newLoggedFixture(t, virtual.Canonical)
	f.Create(&fleetv1.Freeze{Name: "sale", Spec: fleetv1.FreezeSpec{
		Scope: fleetv1.FreezeScope{All: new(true)}, By: f.User, Reason: "the sale",
	}})
	f.apply(inPlace())
	f.Run(48 * time.Hour)
	f.note("the policy gets a calendar that does not exist")
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.AnyTime = nil
		s.Calendars = []string{"nights"}
	})
	f.Run(time.Hour)
	golden.Equal(t, "testdata/log-frozen.txt", f.log.String())
}
