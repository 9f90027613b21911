// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// Checks pass at once, unless an event makes one fail in a cluster.

// checkState is what the last event about a check says.
type checkState struct {
	fails bool
	since time.Time
	text  string
}

func setCheck(fails bool) func(*world, Event) {
	return func(w *world, e Event) {
		onCluster(func(c *sharedCluster, e Event) {
			if c.checks == nil {
				c.checks = map[string]checkState{}
			}
			c.checks[e.Name] = checkState{fails, w.now, cmp.Or(e.Text, "simulated failure")}
		})(w, e)
		w.checksChanged = true
	}
}

// checksAt returns the checks of a cluster that events have changed, at a point that was reached at some time.
func (rc *rolloutCluster) checksAt(at policy.CheckPoint, reached time.Time) (all []policy.Check) {
	for _, rule := range rc.fleet.CheckRules {
		state, changed := rc.checks[rule.Name]
		if !changed || rule.At != at || len(rule.Waves) > 0 && !slices.Contains(rule.Waves, rc.result.Wave) {
			continue
		}
		c := policy.Check{Name: rule.Name, At: at, Cluster: rc.path, Result: policy.CheckPassed, Since: state.since, ObservedAt: rc.now, Done: true}
		if state.fails {
			deadline := policy.Later(state.since, cmp.Or(reached, rc.now)).Add(rule.Timeout)
			c.Result, c.Message, c.Overdue = policy.CheckFailed, state.text, !rc.now.Before(deadline)
			c.Done = at == policy.Finally || c.Overdue && (at == policy.AfterCluster || at == policy.DuringSoak)
			if !reached.IsZero() && !c.Overdue {
				rc.wakeAt(deadline)
			}
		}
		all = append(all, c)
	}
	return all
}

// wakeAt reconciles the cluster and decides about its rollout when the timeout of a check passes.
func (rc *rolloutCluster) wakeAt(deadline time.Time) {
	if slices.ContainsFunc(rc.checkDeadlines, deadline.Equal) {
		return
	}
	rc.checkDeadlines = append(rc.checkDeadlines, deadline)
	rc.queue.schedule(deadline, func() {
		rc.needsDecision = true
		rc.reconcile()
	})
}

// ownChecks are those that the controller of the cluster waits for.
func (rc *rolloutCluster) ownChecks() []policy.Check {
	if len(rc.checks) == 0 {
		return nil
	}
	var all []policy.Check
	if rc.granted == 0 && rc.done == 0 {
		all = rc.checksAt(policy.BeforeCluster, rc.stored.StartedAt)
	}
	if rc.stored.ProvenSince.IsZero() {
		return all
	}
	return append(all, rc.checksAt(policy.AfterCluster, rc.stored.ProvenSince)...)
}

// updateChecks replaces the checks that the decisions about a rollout depend on with the simulated ones.
func (r *rollout) updateChecks() {
	if !r.checksChanged {
		return
	}
	r.fleet.WaveChecks = map[string][]policy.Check{}
	for _, rc := range r.clusters {
		c := &r.fleet.Clusters[rc.index]
		if c.Checks = nil; len(rc.checks) == 0 || c.Wave < 0 || c.Wave >= len(r.fleet.Waves) {
			continue
		}
		wave := &r.fleet.Waves[c.Wave]
		r.fleet.WaveChecks[wave.Name] = append(r.fleet.WaveChecks[wave.Name], rc.checksAt(policy.BeforeWave, r.in.From)...)
		if c.Phase == policy.Succeeded {
			c.Checks = rc.checksAt(policy.DuringSoak, wave.ClosedAt)
		}
		if c.Phase == policy.Succeeded || c.Phase == policy.Failed {
			c.Checks = append(c.Checks, rc.checksAt(policy.Finally, c.EndedAt)...)
		}
	}
}
