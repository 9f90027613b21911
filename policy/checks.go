// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// A wave has a Job as its BeforeWave check, and waits from Tuesday for its window on Saturday. If the Job ran on Tuesday, the wave would
// start on a result that is four days old. A decision therefore requests each run only when it needs the result (Decision.CheckRuns), and
// reads that in a later decision.
//
// After its upgrade, a cluster can be healthy while its applications are down. Soak checks therefore count as a part of its health: one
// that fails makes it unhealthy, and one without a result makes its health unknown.

// CheckPoint is when a check runs.
type CheckPoint string

// These are the points at which checks run.
const (
	BeforeWave    CheckPoint = "BeforeWave"
	BeforeCluster CheckPoint = "BeforeCluster"
	AfterMachine  CheckPoint = "AfterMachine"
	AfterCluster  CheckPoint = "AfterCluster"
	DuringSoak    CheckPoint = "Soak"
	Finally       CheckPoint = "Finally"
)

// CheckResult is the result of a check. The zero value means that it was not evaluated yet.
type CheckResult string

// These are the possible results of a check.
const (
	CheckPassed  CheckResult = "Passed"
	CheckFailed  CheckResult = "Failed"
	CheckUnknown CheckResult = "Unknown"
)

// CheckRule is a check of a policy.
type CheckRule struct {
	Name string
	At   CheckPoint
	// Waves names the waves in which the check runs. If empty, it runs in all waves.
	Waves   []string
	Timeout time.Duration
	// ReadOnly means that it is neither a Job nor a webhook.
	ReadOnly bool
}

// Check is the state of the current run of a check.
type Check struct {
	// Name is the name of the Check. Run is the name of its CheckRun, which may not exist yet.
	Name, Run string
	At        CheckPoint
	// Cluster is the path of the checked cluster. It is empty if the check applies to a whole wave.
	Cluster string
	Result  CheckResult
	Message string
	// Since is when the result last changed, and ObservedAt is when the check was last evaluated.
	Since, ObservedAt time.Time
	// Running means that an Unknown result is expected to change, Overdue that its timeout has passed, and Done that it is final.
	Running, Overdue, Done bool
	// FinalAt is set while it fails beyond its timeout, and within the RecoveryPeriod. It is neither Overdue nor Done meanwhile.
	FinalAt time.Time
}

// Pending reports whether a first result is expected.
func (c Check) Pending() bool { return c.Result == "" || c.Running && !c.Overdue }

// Stuck reports whether the check has not passed, and waiting is not expected to change that.
func (c Check) Stuck() bool { return c.Result != CheckPassed && (c.Done || c.Overdue) }

// String describes the result of the check.
func (c Check) String() string {
	state := "has no result"
	switch {
	case c.Pending():
		state = "is running"
	case c.Result == CheckPassed:
		state = "passed"
	case c.Result == CheckFailed && c.Done:
		state = "failed"
	case c.Result == CheckFailed:
		state = "fails"
	}
	if c.Message == "" {
		return "check " + c.Name + " " + state
	}
	return "check " + c.Name + " " + state + ": " + c.Message
}

// Explain describes the result of a blocking check, followed by the next step.
func (c Check) Explain() string {
	switch {
	case c.Done:
		return fmt.Sprintf("%s. To run it again, delete CheckRun %s", c, c.Run)
	case c.Pending():
		return c.String()
	case !c.FinalAt.IsZero():
		return fmt.Sprintf("%s. The cluster fails if that lasts until %s", c, formatTime(c.FinalAt))
	}
	return c.String() + ". It is repeated until it passes"
}

// Unpassed returns the most severe of the checks at the given point that have not passed.
func Unpassed(checks []Check, at CheckPoint) (worst Check, found bool) {
	rank := func(c Check) int {
		return slices.Index([]bool{c.Result == CheckFailed && c.Done, c.Stuck(), c.Result == CheckFailed, !c.Pending(), true}, true)
	}
	for _, c := range checks {
		if c.At == at && c.Result != CheckPassed && (!found || rank(c) < rank(worst)) {
			worst, found = c, true
		}
	}
	return worst, found
}

func (s *rolloutSnapshot) request(checks []Check, at CheckPoint) {
	for _, c := range checks {
		if c.At == at {
			s.runs = append(s.runs, c.Run)
		}
	}
}

// uncheckedWave returns a wait until the BeforeWave checks of the cluster's wave have passed. It is the last start
// condition, so the checks run only when the wave could otherwise start.
func (s *rolloutSnapshot) uncheckedWave(c *Cluster) *Waiting {
	if len(s.WaveChecks) == 0 || c.Wave < 0 || c.Wave >= len(s.waves) || c.urgent(s.now) && c.Urgent.Unchecked {
		return nil
	}
	w := &s.waves[c.Wave]
	checks := s.WaveChecks[w.Name]
	// The checks guard the start of a wave, and do not run again for its later clusters.
	if w.startedInWave > 0 {
		return nil
	}
	if !w.ClosedAt.IsZero() { // All its clusters were deferred, and they catch up independently.
		checks = checksOf(c, checks)
	}
	s.request(checks, BeforeWave)
	check, found := Unpassed(checks, BeforeWave)
	if !found {
		return nil
	}
	why := wait(ReasonWaitingForCheck, "wave %s waits: %s", w.Name, check.withCluster(check.Explain()))
	why.RequiresAction = check.Stuck()
	return why
}

// checksOf returns the runs that check a cluster, or no cluster in particular.
func checksOf(c *Cluster, checks []Check) []Check {
	return slices.DeleteFunc(slices.Clone(checks), func(k Check) bool { return cmp.Or(k.Cluster, c.Path) != c.Path })
}

func (c Check) withCluster(text string) string {
	if c.Cluster == "" {
		return text
	}
	return c.Cluster + ": " + text
}

// soakHealth combines the health of a cluster with its soak checks, and returns the result and its transition time.
func (c *Cluster) soakHealth() (Health, time.Time) {
	check, unpassed := Unpassed(c.Checks, DuringSoak)
	failing := slices.IndexFunc(c.Checks, func(k Check) bool { return k.At == DuringSoak && k.Result == CheckFailed })
	switch {
	case c.Health == Unhealthy:
	case failing >= 0:
		return Unhealthy, c.Checks[failing].Since
	case c.EmptyPool.Name != "" && c.Health == Healthy:
		return HealthUnknown, c.EmptyPool.Since
	case unpassed && c.Health == Healthy:
		return HealthUnknown, cmp.Or(check.Since, c.EndedAt)
	case c.Health == Healthy:
		// The cluster counts as healthy only since its last check started to pass, so that a check which recovers restarts the soak.
		since := c.HealthSince
		for _, k := range c.Checks {
			if k.At == DuringSoak {
				since = Later(since, k.Since)
			}
		}
		return Healthy, since
	}
	return c.Health, c.HealthSince
}

// addChecks records the oldest evaluation time and the most severe result among the soak checks of a cluster.
func (h *waveHealth) addChecks(c *Cluster) {
	for _, k := range c.Checks {
		if k.At != DuringSoak {
			continue
		}
		h.checked = true
		if c.Reverted { // It needs a soak, but its checks would test another release.
			continue
		}
		if !k.Done {
			h.checkedAt = Earlier(h.checkedAt, k.ObservedAt)
		}
		if k.Result != CheckPassed {
			h.check, _ = Unpassed([]Check{cmp.Or(h.check, k), k}, DuringSoak)
		}
	}
}

// soakCheckFailed halts when a check has failed throughout its timeout during a soak.
func soakCheckFailed(s *rolloutSnapshot) *state {
	for i := range s.waves[:s.current] {
		if w := &s.waves[i]; !w.soak.over && w.health.check.Result == CheckFailed && w.health.check.Done {
			return s.halt(ReasonSoakCheckFailed, "during the soak of wave %s: %s", w.Name, w.health.check.withCluster(w.health.check.String()))
		}
	}
	return nil
}

// requestChecks requests the Soak and Finally runs that are due. It reports whether a Finally run is unfinished.
func (s *rolloutSnapshot) requestChecks(phase Phase) (unfinished bool) {
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if len(c.Checks) == 0 {
			continue
		}
		if s.soaks(c) && !c.Reverted && (phase.continues() || phase == PhasePaused) {
			s.request(c.Checks, DuringSoak)
		}
		if !c.InFlight() && (c.final() || phase.final()) {
			s.request(c.Checks, Finally)
			unfinished = unfinished || slices.ContainsFunc(c.Checks, func(k Check) bool { return k.At == Finally && !k.Done })
		}
	}
	return unfinished
}

// finalChecksText returns a message suffix about the Finally checks that did not pass, if any.
func (s *rolloutSnapshot) finalChecksText(phase Phase) string {
	// The message of a halted or stopped rollout is stored, so the suffix would be repeated.
	if len(s.CheckRules) == 0 || phase == PhaseHalted || s.Stopped != "" {
		return ""
	}
	var paths []string
	var first Check
	for i := range s.Clusters {
		if c, found := Unpassed(s.Clusters[i].Checks, Finally); found && c.Done {
			paths, first = append(paths, c.Cluster), cmp.Or(first, c)
		}
	}
	if len(paths) == 0 {
		return ""
	}
	return fmt.Sprintf("; a Finally check did not pass for %s: %s", JoinNames(paths), first)
}
