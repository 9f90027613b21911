// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// Checks pass at once, unless an event makes one fail in a cluster.

// checkState is the result of a check, as set by the most recent event.
type checkState struct {
	fails          bool
	transitionTime time.Time
	text           string
}

func setCheck(fails bool) func(*simulation, Event) {
	return func(s *simulation, e Event) {
		onCluster(func(c *sharedCluster, e Event) {
			if c.checks == nil {
				c.checks = map[string]checkState{}
			}
			c.checks[e.Name] = checkState{fails, s.now, cmp.Or(e.Text, "simulated failure")}
		})(s, e)
		s.checksChanged = true
	}
}

// checksAt returns the results of the checks that events have set for a check point. reached is when the cluster reached that point.
func (rc *rolloutCluster) checksAt(at policy.CheckPoint, reached time.Time) []policy.Check {
	c := &rc.fleet.Clusters[rc.index]
	passed := slices.ContainsFunc(rc.fleet.Artifacts, func(a policy.ArtifactState) bool {
		return a.Scope() == c.Scope() && a.Evidence == policy.EvidencePassed
	})
	if c.Trial && at != policy.BeforeWave && (at != policy.DuringSoak || !passed) {
		return rc.checksOfWaves(at, reached, rc.result.Wave, plan.CanaryWave)
	}
	return rc.checksOfWaves(at, reached, rc.result.Wave)
}

func (rc *rolloutCluster) checksOfWaves(at policy.CheckPoint, reached time.Time, waves ...string) (all []policy.Check) {
	applies := func(wave string) bool { return slices.Contains(waves, wave) }
	for _, rule := range rc.fleet.CheckRules {
		state, changed := rc.checks[rule.Name]
		inWaves := len(rule.Waves) == 0 || slices.ContainsFunc(rule.Waves, applies)
		if !changed || simulatedPoint(rule.At) != at || !inWaves {
			continue
		}
		c := policy.Check{Name: rule.Name, At: at, Cluster: rc.path, Result: policy.CheckPassed, Since: state.transitionTime, ObservedAt: rc.now, Done: true}
		if state.fails {
			deadline := policy.Later(state.transitionTime, cmp.Or(reached, rc.now)).Add(rule.Timeout)
			c.Result, c.Message, c.Overdue = policy.CheckFailed, state.text, !rc.now.Before(deadline)
			c.Done = at == policy.Finally || c.Overdue && (at == policy.AfterCluster || at == policy.DuringSoak)
			if !reached.IsZero() && !c.Overdue {
				rc.wakeAt(deadline)
			}
			if c.Done && at != policy.Finally && rule.ReadOnly {
				c = rc.withRecoveryPeriod(c, deadline.Add(-rule.Timeout))
			}
		}
		all = append(all, c)
	}
	return all
}

// simulatedPoint runs a check between machines only after the last one.
func simulatedPoint(at policy.CheckPoint) policy.CheckPoint {
	if at == policy.AfterMachine {
		return policy.AfterCluster
	}
	return at
}

// withRecoveryPeriod keeps a check that has failed since a time from being final, while automatic recovery waits for it.
func (rc *rolloutCluster) withRecoveryPeriod(c policy.Check, since time.Time) policy.Check {
	finalAt := since.Add(policy.RecoveryPeriod)
	if !rc.fleet.Recovers || !rc.now.Before(finalAt) {
		return c
	}
	rc.wakeAt(finalAt)
	c.FinalAt = finalAt
	c.Done = false
	c.Overdue = false
	return c
}

// wakeAt reconciles the cluster and decides about its rollout when the timeout of a check passes.
func (rc *rolloutCluster) wakeAt(deadline time.Time) {
	if slices.ContainsFunc(rc.checkDeadlines, deadline.Equal) {
		return
	}
	rc.checkDeadlines = append(rc.checkDeadlines, deadline)
	rc.queue.schedule(deadline, func() {
		rc.needsDecision, rc.incremental = true, nil
		rc.reconcile()
	})
}

// upgradeChecks returns the checks that the upgrade controller waits for.
func (rc *rolloutCluster) upgradeChecks() []policy.Check {
	if len(rc.checks) == 0 {
		return nil
	}
	var all []policy.Check
	if rc.granted == 0 && rc.done == 0 {
		all = rc.checksAt(policy.BeforeCluster, rc.stored.StartedAt)
	}
	if rc.stored.VerifiedSince.IsZero() {
		return all
	}
	return append(all, rc.checksAt(policy.AfterCluster, rc.stored.VerifiedSince)...)
}

// updateChecks replaces the checks that the decisions about a rollout depend on with the simulated ones.
func (r *rollout) updateChecks() {
	if !r.checksChanged {
		return
	}
	r.fleet.WaveChecks = map[string][]policy.Check{}
	r.fleet.Trials.Checks = nil
	for _, rc := range r.clusters {
		c := &r.fleet.Clusters[rc.index]
		if c.Checks = nil; len(rc.checks) == 0 || c.Wave < 0 || c.Wave >= len(r.fleet.Waves) {
			continue
		}
		wave := &r.fleet.Waves[c.Wave]
		r.fleet.WaveChecks[wave.Name] = append(r.fleet.WaveChecks[wave.Name], rc.checksAt(policy.BeforeWave, r.in.From)...)
		r.fleet.Trials.Checks = append(r.fleet.Trials.Checks, rc.checksOfWaves(policy.BeforeWave, r.in.From, plan.CanaryWave)...)
		soaksSince := wave.ClosedAt
		if c.Trial {
			soaksSince = c.EndedAt
		}
		if c.Phase == policy.Succeeded {
			c.Checks = rc.checksAt(policy.DuringSoak, soaksSince)
		}
		if c.Phase == policy.Succeeded || c.Phase == policy.Failed {
			c.Checks = append(c.Checks, rc.checksAt(policy.Finally, c.EndedAt)...)
		}
	}
}
