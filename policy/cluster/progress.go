// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// Quiet is how long a requested node group may make no progress before that is reported.
const Quiet = time.Minute

func (inPlace) progress(s *clusterSnapshot, o NodeGroup) Step {
	machine, busy := o.inFlight()
	preparing, prepares := find(o.Machines, func(m Machine) bool { return m.Preparing })
	switch {
	case o.EngineError != "":
		return progressing(policy.ReasonEngineError, "%s: %s", o.ID(), o.EngineError)
	case busy:
		step := progressing(policy.ReasonUpgrading, "%s: machine %s is being upgraded, %d of %d done", o.ID(), machine.Name, o.Verified(),
			o.Replicas)
		step.CurrentMachine = machine.Name
		return step
	case prepares:
		step := progressing(policy.ReasonUpgrading, "%s: machine %s is being prepared%s, %d of %d verified", o.ID(), preparing.Name,
			preparing.retryText(), o.Verified(), o.Replicas)
		step.CurrentMachine = preparing.Name
		return step
	case o.Health.Status == False && o.EngineWaits != "": // Only the engine names the machine.
		return progressing(policy.ReasonClusterUnhealthy, "%s: %s; the engine waits with %s", o.ID(), o.Health.Message, o.EngineWaits)
	case o.Health.Status == False:
		return progressing(policy.ReasonClusterUnhealthy, "%s: %s", o.ID(), o.Health.Message)
	case o.EngineWaits != "":
		return progressing(policy.ReasonEngineWaits, "%s: %s", o.ID(), o.EngineWaits)
	}
	if m, found := find(o.Machines, func(m Machine) bool { return m.JustEnded && m.Release == o.Target && !m.Verified.Good() }); found {
		return m.awaitVerification()
	}
	moved := s.movedAt(o)
	if quiet := moved.Add(Quiet); s.now.Before(quiet) {
		step := progressing(policy.ReasonUpgrading, "%s: %d of %d machines done", o.ID(), o.Verified(), o.Replicas)
		step.Recheck = quiet
		return step
	}
	return progressing(policy.ReasonEngineSilent, "the upgrade of %s was requested, but has made no progress since %s: check that the "+
		"engine is running", o.ID(),
		moved.UTC().Format(time.RFC3339))
}

// movedAt returns when the engine was last seen at work on a node group. The stored times lack what has ended since the last status.
func (s *clusterSnapshot) movedAt(o NodeGroup) time.Time {
	if s.Reason == policy.ReasonEngineWaits || o.anyMachine(func(m Machine) bool { return m.JustEnded }) {
		return s.now
	}
	moved := cmp.Or(policy.Later(o.MovedAt, o.GrantedAt), s.StartedAt)
	if s.Reason == policy.ReasonUpgrading {
		return policy.Later(moved, s.Since)
	}
	return moved
}

func (m Machine) awaitVerification() Step {
	return progressing(policy.ReasonMachineNotProven, "%s", cmp.Or(m.Verified.Message, "machine "+m.Name+" is not verified yet"))
}

// retryText returns a message suffix with the last error if the machine is being retried.
func (m Machine) retryText() string {
	if m.LastError == "" {
		return ""
	}
	return " for its next attempt (" + m.LastError + ")"
}

// awaitVerification returns the step of a node group that is not done although all its machines have the target release.
func (o NodeGroup) awaitVerification() Step {
	machine, busy := o.inFlight()
	unproven, found := find(o.Machines, func(m Machine) bool { return !m.Verified.Good() })
	switch {
	case o.Upgraded() && o.Unverified != "":
		return progressing(policy.ReasonNotVerified, "%s", o.Unverified)
	case o.Summary != nil && !o.Summary.Verdict.Good():
		return progressing(policy.ReasonMachineNotProven, "%s", o.Summary.Verdict.Message)
	case busy:
		return progressing(policy.ReasonUpgrading, "%s: machine %s is being upgraded", o.ID(), machine.Name)
	case found:
		return unproven.awaitVerification()
	case o.anyMachine(Machine.awaitsRefresh):
		return progressing(policy.ReasonMachineNotProven, "a machine of %s has a new upgrade request", o.ID())
	case o.Health.Status == False:
		return progressing(policy.ReasonClusterUnhealthy, "%s: %s", o.ID(), o.Health.Message)
	}
	return progressing(policy.ReasonOwnerScaling, "%s has %s and should have %d", o.ID(), text.Count(len(o.Machines), "machine"), o.Replicas)
}
