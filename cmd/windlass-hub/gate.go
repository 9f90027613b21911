// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/utils/clock"

	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// upToDateTimeout limits how long the engine waits for the hub's writes to a management cluster, so that one rollout that cannot
// be decided does not block the machines of all others.
const upToDateTimeout = time.Minute

// gate decides whether the engine may work in a management cluster. After each connection or outage, the hub must reconcile
// first: a cluster may still have permission to start machines although it has since been paused or frozen
// (invariant "Every stop counts").
type gate struct {
	health func() member.Health
	// upToDate reports whether the hub's current intents have been written to the management cluster.
	upToDate func() bool
	clock    clock.PassiveClock
	logger   logr.Logger

	mu sync.Mutex
	// returns is Health.Returns when the last wait started, and since is when that was.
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
	if !g.open && g.clock.Since(g.since) >= upToDateTimeout {
		g.logger.Info("starting the engine before all upgrades of the management cluster are reconciled", "waited", upToDateTimeout.String())
		g.open = true
	}
	return g.open
}
