// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
)

// explainWait returns the event for a request that a user has set on the Machine itself, if that does not start. A node group or the
// adapter reports on the other requests.
func explainWait(m capi.Machine, o Observation, step Step, now time.Time) []member.Event {
	if !o.Marks.HasTo || o.Marked || o.Managed || step.Action != Wait {
		return nil
	}
	switch step.Reason { //nolint:exhaustive // the others follow an attempt, which has its own events
	case VersionRefused:
		if m.Annotations[protocol.AdoptedKey] == "" {
			return []member.Event{member.FailedNotice(o.refusal)}
		}
	case Paused:
		return []member.Event{member.WaitingNotice(member.PausedNotice)}
	case NoNode, NoVersion:
		return []member.Event{member.WaitingNotice("the machine has no Node with a kubelet version yet")}
	case NotPermitted:
		return []member.Event{member.WaitingNotice("the annotation " + protocol.StartBeforeKey + " of the cluster has expired or is invalid")}
	case PeersUnavailable:
		why := o.peers.wait(now)
		if why.Reason == safety.Unhealthy || why.Reason == safety.Missing {
			return []member.Event{member.RepairNotice(why.Message)}
		}
		return []member.Event{member.WaitingNotice(why.Message)}
	case ForeignUpgrade:
		return []member.Event{member.WaitingNotice("other controllers are upgrading the machine")}
	}
	return nil
}
