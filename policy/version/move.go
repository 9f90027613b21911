// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package version

import (
	"fmt"
	"slices"
	"strings"
)

// MaxWorkerLag is how many minor versions workers may be older than their control plane.
const MaxWorkerLag = 3

// Refusal is the reason why a move is not allowed. The zero value means that it is allowed.
type Refusal string

const (
	// Allowed means that the cluster may be upgraded to the target.
	Allowed Refusal = ""
	// Downgrade means that a machine is newer than the target.
	Downgrade Refusal = "Downgrade"
	// MinorNotAllowed means that a machine would get another minor version, which the policy does not allow.
	MinorNotAllowed Refusal = "MinorUpgradeNotAllowed"
	// SkewTooWide means that the control plane would skip a minor version, or that the versions of control plane and
	// workers would be too far apart.
	SkewTooWide Refusal = "SkewTooWide"
)

// Carried indicates how many of the machines to upgrade were last refreshed to the same target.
type Carried string

// These are the values of Carried. The zero value means unknown.
const (
	CarriedUnknown Carried = ""
	CarriedByNone  Carried = "None"
	CarriedBySome  Carried = "Some"
	CarriedByAll   Carried = "All"
)

// Move is the upgrade of a cluster from the versions that it runs to a target.
type Move struct {
	// Target is the version to upgrade to.
	Target string
	// Exact is true if the target installs exactly this version. Otherwise it is a channel, which installs this
	// version or a newer patch: then a machine with a newer patch may have got it from the channel.
	Exact bool
	// Carried is needed for a channel. If no machine was refreshed to it before, newer patches did not come from it.
	Carried Carried
	// ControlPlane and Workers are the distinct versions that each role runs.
	ControlPlane, Workers []string
	// KeepControlPlane and KeepWorkers are true for machines that are not upgraded.
	KeepControlPlane, KeepWorkers bool
	// AllowMinor allows machines to get another minor version.
	AllowMinor bool
	// LiftWorkers allows another minor version for workers, up to the minor version that their whole control plane already runs.
	LiftWorkers bool
}

// Result is the outcome of Move.Check.
type Result struct {
	// Refusal is set if the move is not allowed. Message then gives the cause and the next step.
	Refusal Refusal
	Message string
	// Minor is true if a machine gets another minor version.
	Minor bool
	// Skew is a warning that workers are already newer than their control plane. It does not prevent the move.
	Skew string
}

// Check decides whether a move is allowed (invariant "Version safety"). It returns an error if a version cannot be parsed.
func (m Move) Check() (Result, error) {
	target, err := Parse(m.Target)
	if err != nil {
		return Result{}, fmt.Errorf("target version: %w", err)
	}
	controlPlane, err := sorted(m.ControlPlane)
	if err != nil {
		return Result{}, fmt.Errorf("control plane: %w", err)
	}
	workers, err := sorted(m.Workers)
	if err != nil {
		return Result{}, fmt.Errorf("workers: %w", err)
	}
	var upgraded []Version
	if !m.KeepControlPlane {
		upgraded = append(upgraded, controlPlane...)
	}
	if !m.KeepWorkers {
		upgraded = append(upgraded, workers...)
	}
	minor := slices.ContainsFunc(upgraded, func(v Version) bool { return v.Minors(target) < 0 })
	if newer, found := m.downgraded(upgraded, target); found {
		return refuse(Downgrade, "runs %s, which is newer than the target %s; machines are never downgraded",
			newer, target), nil
	}
	if result := m.checkSkew(controlPlane, workers, target); result.Refusal != Allowed {
		return result, nil
	}
	lifts := m.LiftWorkers && len(controlPlane) > 0 && target.Minors(controlPlane[0]) <= 0
	if minor && !m.AllowMinor && !lifts {
		return refuse(MinorNotAllowed, "runs an older minor version than %s, and the policy does not allow minor upgrades; "+
			"set target.minorUpgrade: Allow", target), nil
	}
	return Result{Minor: minor, Skew: currentSkew(controlPlane, workers)}, nil
}

// currentSkew returns a warning if workers are already newer than the control plane. The slices must be sorted.
func currentSkew(controlPlane, workers []Version) string {
	if len(controlPlane) == 0 || len(workers) == 0 {
		return ""
	}
	newest := workers[len(workers)-1]
	if newest.Minors(controlPlane[0]) <= 0 {
		return ""
	}
	return fmt.Sprintf("has workers at %s, which are newer than the control plane at %s", newest, controlPlane[0])
}

// downgraded returns a version that the target would downgrade. With a channel, a newer patch beside older ones means
// that the cluster is half upgraded, unless no machine was refreshed to the channel before.
func (m Move) downgraded(upgraded []Version, target Version) (Version, bool) {
	newer := 0
	for _, v := range upgraded {
		if v.Minors(target) > 0 {
			return v, true
		}
		if v.after(target) {
			newer++
			notFromChannel := m.Carried == CarriedByNone || newer == len(upgraded) && m.Carried != CarriedByAll
			if m.Exact || notFromChannel {
				return v, true
			}
		}
	}
	return Version{}, false
}

// checkSkew refuses a move that skips a minor version of the control plane, or that leaves workers newer or much older
// than their control plane. The slices are sorted.
func (m Move) checkSkew(controlPlane, workers []Version, target Version) Result {
	if m.KeepControlPlane {
		if !m.KeepWorkers && len(workers) > 0 && len(controlPlane) > 0 && target.Minors(controlPlane[0]) > 0 {
			return refuse(SkewTooWide, "workers at %s would be newer than the control plane at %s; upgrade the control "+
				"plane first", target, controlPlane[0])
		}
		return Result{}
	}
	if len(controlPlane) > 0 && target.Minors(controlPlane[0]) > 1 {
		return refuse(SkewTooWide, "the control plane at %s cannot skip a minor version to reach %s%s",
			controlPlane[0], target, stepsOfControlPlane(controlPlane[0], workers, target))
	}
	if len(workers) > 0 && target.Minors(workers[0]) > MaxWorkerLag {
		return refuse(SkewTooWide, "workers at %s would be more than %d minor versions older than the control plane at %s%s",
			workers[0], MaxWorkerLag, target, m.stepsOfWorkers(controlPlane, target))
	}
	return Result{}
}

// stepsOfControlPlane lists the rollouts that upgrade a control plane to the target, one minor version at a time. Workers
// that are too old for the first step are first upgraded to the control plane's version.
func stepsOfControlPlane(controlPlane Version, workers []Version, target Version) string {
	const most = 50 // A larger gap probably indicates a wrong version.
	count := target.Minors(controlPlane)
	if count > most || controlPlane.major != target.major {
		return ""
	}
	var minors []string
	if len(workers) > 0 && controlPlane.Minors(workers[0])+1 > MaxWorkerLag {
		minors = append(minors, controlPlane.Minor(0))
	}
	for i := range count {
		minors = append(minors, controlPlane.Minor(i+1))
	}
	return oneRolloutEach(minors)
}

// stepsOfWorkers lists the rollouts that are needed if only the workers are too old for the target.
func (m Move) stepsOfWorkers(controlPlane []Version, target Version) string {
	if len(controlPlane) == 0 {
		return ""
	}
	current := controlPlane[0].Minor(0)
	switch {
	case m.KeepWorkers:
		return "; upgrade the workers to " + current + " first, with order: WorkersOnly"
	case target.Minors(controlPlane[0]) > 0:
		return oneRolloutEach([]string{current, target.Minor(0)})
	}
	return "; upgrade the workers first, with order: WorkersOnly"
}

func oneRolloutEach(minors []string) string {
	last := len(minors) - 1
	return "; upgrade to " + strings.Join(minors[:last], ", ") + ", then " + minors[last] + ", with one rollout for each"
}

// Minor returns a version without its patch, some minor versions later.
func (v Version) Minor(later int) string {
	return fmt.Sprintf("v%d.%d", v.major, v.minor+uint64(later))
}

func refuse(refusal Refusal, format string, args ...any) Result {
	return Result{Refusal: refusal, Message: fmt.Sprintf(format, args...)}
}

// sorted parses versions and returns them with the oldest first.
func sorted(texts []string) ([]Version, error) {
	versions := make([]Version, 0, len(texts))
	for _, text := range texts {
		v, err := Parse(text)
		if err != nil {
			return nil, err
		}
		versions = append(versions, v)
	}
	slices.SortFunc(versions, Version.Compare)
	return versions, nil
}
