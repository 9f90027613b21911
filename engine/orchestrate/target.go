// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/version"
)

func (o Observation) want(m Machine) capi.Want {
	return m.Want(o.Marks.To, o.Plan.ExpectedVersion, o.Goal)
}

// targetFor returns the target to request for a machine; empty if the goal lacks its revision. A new minor version comes from the
// channel, because a refresh by revision would keep tracking the old one.
func (o Observation) targetFor(m Machine) string {
	if !o.Plan.ByRevision || version.LaterMinor(o.Plan.ExpectedVersion, m.KubeletVersion) {
		return o.Marks.To
	}
	return o.Goal.RevisionTarget(m.Architecture)
}

// needsOtherTarget reports whether the request of a machine is outdated. One that has tried the channel keeps it, since a new target
// would reset its attempts.
func (o Observation) needsOtherTarget(m Machine) bool {
	if m.Marks.To == o.Marks.To && m.Attempt.Count > 0 {
		return false
	}
	return m.Marks.HasTo && m.Marks.To != o.targetFor(m)
}

// atTarget reports whether a machine needs no refresh: it runs the target, or was just refreshed to it, so that the version will follow.
// The revision of its Node is not read here. The machine reconciler does that, and records it instead of a needless refresh.
func (o Observation) atTarget(m Machine) bool {
	if m.Marked() && !version.Fits(m.KubeletVersion, o.Plan.ExpectedVersion) {
		return protocol.ReadInstalled(m.Annotations).Target == o.targetFor(m)
	}
	return m.Runs(o.want(m), "").Good()
}

// verify checks a machine against the target. While the engine has set skip-remediation, no health check updates the
// machine's condition, so its stale result is ignored.
func (o Observation) verify(m Machine) capi.Verdict {
	if m.Protected() {
		m.HealthCheck = capi.Unknown
	}
	return m.Verify(o.want(m), "")
}
