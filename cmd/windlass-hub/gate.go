// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/utils/clock"

	"github.com/windlass-dev/windlass/fleet/member"
)

// upToDateWithin is how long the engine waits for the hub's writes on a member. One rollout that cannot be decided must not keep it from
// the machines of all others.
const upToDateWithin = time.Minute

// gate says whether the engine may work in a member. After a connection, and after each silence, the hub goes first: the clusters may still
// carry a permission to begin machines, though people have paused or frozen them since (law 22).
type gate struct {
	health func() member.Health
	// upToDate reports whether the member's clusters carry what this hub wants.
	upToDate func() bool
	clock    clock.PassiveClock
	logger   logr.Logger

	mu sync.Mutex
	// returns is Health.Returns when the last wait began, and since is when that was.
	returns int
	since   time.Time
	open    bool
}

func (g *gate) isOpen() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	health := g.health()
	if health.State != member.Ready {
		return false
	}
	if g.since.IsZero() || health.Returns != g.returns {
		g.returns, g.since, g.open = health.Returns, g.clock.Now(), false
	}
	g.open = g.open || g.upToDate()
	if !g.open && g.clock.Since(g.since) >= upToDateWithin {
		g.logger.Info("starting the engine before all upgrades of the management cluster are reconciled", "waited", upToDateWithin.String())
		g.open = true
	}
	return g.open
}
