// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"testing"
	"time"

	clocktesting "k8s.io/utils/clock/testing"

	"github.com/windlass-dev/windlass/fleet/remote/member"
)

func TestEngineWaitsForTheHubAfterEachConnectionAndOutage(t *testing.T) {
	now := clocktesting.NewFakeClock(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC))
	ready := func(returns int) member.Health { return member.Health{State: member.Ready, Returns: returns} }
	g := &gate{clock: now}
	for _, step := range []struct {
		what           string
		after          time.Duration
		health         member.Health
		upToDate, want bool
	}{
		{what: "it is connected", health: ready(0)},
		{what: "the hub has written", health: ready(0), upToDate: true, want: true},
		{what: "the hub has something new to write", health: ready(0), want: true},
		{what: "it is silent", health: member.Health{State: member.Unreachable}, upToDate: true},
		{what: "the hub is reachable again", after: time.Hour, health: ready(1)},
		{what: "the hub has written again", health: ready(1), upToDate: true, want: true},
		{what: "it was silent while the engine did not ask", after: time.Hour, health: ready(2)},
		{what: "the hub needs long", after: upToDateTimeout - time.Second, health: ready(2)},
		{what: "the hub needs too long", after: time.Second, health: ready(2), want: true},
	} {
		now.Step(step.after)
		g.health, g.upToDate = func() member.Health { return step.health }, func() bool { return step.upToDate }
		if got := g.isOpen(); got != step.want {
			t.Errorf("%s: the engine may work: %t, want %t", step.what, got, step.want)
		}
	}
}
