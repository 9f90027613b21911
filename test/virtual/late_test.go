// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const slowNode = "eu-cp-1"

// requested has one machine, whose node has just received its first request.
func requested(t *testing.T, mc virtual.ManagementCluster, outcomes ...virtual.Outcome) *fixture {
	t.Helper()
	f := newFixture(t, mc, single("eu"))
	f.RefreshTime = 2 * time.Minute
	f.script(slowNode, outcomes...)
	f.apply(inPlace())
	if !f.RunUntil(time.Hour, func() bool { return f.refreshes() > 0 }) {
		t.Fatalf("no refresh was requested; the cluster is %s", f.state("eu"))
	}
	return f
}

func TestASlowNodeIsUpgraded(t *testing.T) {
	t.Parallel()
	provider, k8sd := virtual.ManagementCluster{Refresh: fleetv1.RefreshProvider}, virtual.ManagementCluster{Refresh: fleetv1.RefreshK8sd}
	for name, c := range map[string]struct {
		mc      virtual.ManagementCluster
		outcome virtual.Outcome
		restart bool
		// wantChange is the engine's change ID 39 s and 41 s after the request.
		wantChange [2]string
	}{
		"the provider gets a late answer":      {provider, virtual.AnswersLate, false, [2]string{protocol.ChangeAsked, "1"}},
		"the provider outlives the hub":        {provider, virtual.AnswersLate, true, [2]string{protocol.ChangeAsked, "1"}},
		"the provider gets no answer":          {provider, virtual.NeverAnswers, false, [2]string{protocol.ChangeAsked, protocol.ChangeAsked}},
		"the engine gets a late answer":        {k8sd, virtual.AnswersLate, false, [2]string{"", "1"}},
		"the engine restarts before an answer": {k8sd, virtual.AnswersLate, true, [2]string{"", ""}},
		"the engine gets no answer":            {k8sd, virtual.NeverAnswers, false, [2]string{"", ""}},
	} {
		t.Run(name, func(t *testing.T) {
			f := requested(t, c.mc, c.outcome, virtual.Succeeds)
			if c.restart {
				f = &fixture{Env: f.Fork(t), t: t, canary: f.canary}
				f.StartHub()
			}
			var got [2]string
			for i, d := range []time.Duration{39 * time.Second, 2 * time.Second} {
				f.Run(d)
				got[i] = protocol.OnMachine.Read(f.Object(mgmt, "Machine", slowNode).GetAnnotations()).ChangeID
			}
			if diff := cmp.Diff(c.wantChange, got); diff != "" {
				t.Errorf("change IDs (-want +got):\n%s", diff)
			}
			f.await(5*time.Minute, "eu", "^Succeeded")
			f.wantSuccess()
		})
	}
}
