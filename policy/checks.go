// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// CheckPoint is when a check runs.
type CheckPoint string

// The points.
const (
	BeforeWave    CheckPoint = "BeforeWave"
	BeforeCluster CheckPoint = "BeforeCluster"
	AfterCluster  CheckPoint = "AfterCluster"
	DuringSoak    CheckPoint = "Soak"
	Finally       CheckPoint = "Finally"
)

// CheckResult is the result of a check. The zero value means that it was not evaluated yet.
type CheckResult string

// The results.
const (
	CheckPassed  CheckResult = "Passed"
	CheckFailed  CheckResult = "Failed"
	CheckUnknown CheckResult = "Unknown"
)

// CheckRule is a check of a policy.
type CheckRule struct {
	Name string
	At   CheckPoint
	// Waves in which it runs; none means all.
	Waves   []string
	Timeout time.Duration
}

// Check is the state of the run that counts for a check now.
type Check struct {
	// Name of the Check, and of its Run, which need not exist yet.
	Name, Run string
	At        CheckPoint
	// Cluster is the path of its cluster; empty if it is for a whole wave.
	Cluster string
	Result  CheckResult
	Message string
	// Since is since when it has had its result, and ObservedAt when it was last evaluated.
	Since, ObservedAt time.Time
	// Running means that an Unknown result is expected to change, Overdue that its timeout has passed, and Done that it is final.
	Running, Overdue, Done bool
}

// Pending reports whether a first result is expected.
func (c Check) Pending() bool { return c.Result == "" || c.Running && !c.Overdue }

// Stuck reports whether the check has not passed, and waiting is not expected to change that.
func (c Check) Stuck() bool { return c.Result != CheckPassed && (c.Done || c.Overdue) }

// String says what the check reports.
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

// Explain is String with the next step for a check that something waits for.
func (c Check) Explain() string {
	switch {
	case c.Done:
		return fmt.Sprintf("%s. To run it again, delete CheckRun %s", c, c.Run)
	case c.Pending():
		return c.String()
	}
	return c.String() + ". It is repeated until it passes"
}

// Unpassed returns the check of a point that has not passed and matters most.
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

func (s *snapshot) request(checks []Check, at CheckPoint) {
	for _, c := range checks {
		if c.At == at {
			s.runs = append(s.runs, c.Run)
		}
	}
}

// uncheckedWave is the wait of a cluster for the checks before its wave. It is the last condition of a start, so they run only when
// the wave could begin.
func (s *snapshot) uncheckedWave(c *Cluster) *Waiting {
	if len(s.WaveChecks) == 0 || c.Wave < 0 || c.Wave >= len(s.waves) || c.urgent(s.now) && c.Urgent.Unchecked {
		return nil
	}
	w := &s.waves[c.Wave]
	checks := s.WaveChecks[w.Name]
	if w.inTurn > 0 || !w.ClosedAt.IsZero() {
		return nil
	}
	s.request(checks, BeforeWave)
	check, found := Unpassed(checks, BeforeWave)
	if !found {
		return nil
	}
	why := wait(ReasonWaitingForCheck, "wave %s waits: %s", w.Name, check.withCluster(check.Explain()))
	why.NeedsPerson = check.Stuck()
	return why
}

func (c Check) withCluster(text string) string {
	if c.Cluster == "" {
		return text
	}
	return c.Cluster + ": " + text
}

// soakHealth is the health of a cluster together with its soak checks, and since when that has held.
func (c *Cluster) soakHealth() (Health, time.Time) {
	check, unpassed := Unpassed(c.Checks, DuringSoak)
	failing := slices.IndexFunc(c.Checks, func(k Check) bool { return k.At == DuringSoak && k.Result == CheckFailed })
	switch {
	case c.Health == Unhealthy:
	case failing >= 0:
		return Unhealthy, c.Checks[failing].Since
	case unpassed && c.Health == Healthy:
		return HealthUnknown, cmp.Or(check.Since, c.EndedAt)
	case c.Health == Healthy:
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

// addChecks notes how current the soak checks of a cluster are, and the one that matters most.
func (h *health) addChecks(c *Cluster) {
	for _, k := range c.Checks {
		if k.At != DuringSoak {
			continue
		}
		if h.checked = true; !k.Done {
			h.checkedAt = Earlier(h.checkedAt, k.ObservedAt)
		}
		if k.Result != CheckPassed {
			h.check, _ = Unpassed([]Check{cmp.Or(h.check, k), k}, DuringSoak)
		}
	}
}

// soakCheckFailed halts when a check has failed throughout its timeout during a soak.
func soakCheckFailed(s *snapshot) *state {
	for i := range s.waves[:s.current] {
		if w := &s.waves[i]; !w.soak.over && w.health.check.Result == CheckFailed && w.health.check.Done {
			return s.halt(ReasonSoakCheckFailed, "during the soak of wave %s: %s", w.Name, w.health.check.withCluster(w.health.check.String()))
		}
	}
	return nil
}

// requestChecks asks for the runs during soaks and after clusters. It reports whether one of the latter has not finished.
func (s *snapshot) requestChecks(phase Phase) (unfinished bool) {
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if len(c.Checks) == 0 {
			continue
		}
		if c.Wave >= 0 && c.Wave < s.current && !s.waves[c.Wave].soak.over && (phase.continues() || phase == PhasePaused) {
			s.request(c.Checks, DuringSoak)
		}
		if !c.InFlight() && (c.final() || phase.final()) {
			s.request(c.Checks, Finally)
			unfinished = unfinished || slices.ContainsFunc(c.Checks, func(k Check) bool { return k.At == Finally && !k.Done })
		}
	}
	return unfinished
}

// finalChecksText is the end of a message that reports the checks after clusters that did not pass; empty if there are none.
func (s *snapshot) finalChecksText(phase Phase) string {
	if len(s.CheckRules) == 0 || phase == PhaseHalted || s.Stopped != "" { // whose messages are stored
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
