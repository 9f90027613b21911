// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/text"
)

// drainInterval is the time between two calls to drain or uncordon a node.
const drainInterval = 5 * time.Second

// errCannotDrain refuses a plan with a drain where no Drainer is configured.
var errCannotDrain = errors.New("annotation " + protocol.PlanKey + ": drain: this engine cannot drain nodes")

// Drainer drains nodes. Each call returns quickly. by is the UID of the machine; it is written to the Node.
type Drainer interface {
	// Drain cordons the node if it is not cordoned yet, requests eviction of its pods once, and returns the pods that
	// remain. It never deletes a pod by force.
	Drain(ctx context.Context, node k8sd.Node, by string) ([]Pod, error)
	// Uncordon removes the cordon if the Node is annotated with the UID by. A node that does not exist is not an error.
	Uncordon(ctx context.Context, node k8sd.Node, by string) error
}

// sinceDrainer is a Drainer that can ignore pods that were recreated after the drain started.
type sinceDrainer interface {
	DrainSince(ctx context.Context, node k8sd.Node, by string, since time.Time) ([]Pod, error)
}

// Pod is a pod that is still on a node.
type Pod struct {
	// Name is namespace/name. Empty when Reason covers several pods.
	Name string
	// Reason explains why the pod cannot be evicted. It is empty if the pod is terminating.
	Reason string
}

// DrainState is the state of the drain of a machine's node.
type DrainState struct {
	// Supported means that a Drainer is configured.
	Supported bool
	// MachineUID is written to the Node when it is cordoned.
	MachineUID string
	// Record is the drain record on the machine, or nil if the engine has not cordoned its node.
	Record *protocol.NodeDrain
	// Healthy means that the machine and its node are healthy.
	Healthy bool
	// Waived means that the refresh repairs a NotReady node. That serves no requests, and its Pods may be unable to terminate.
	Waived bool
	// NextTry is the earliest time of the next call to drain or uncordon.
	NextTry time.Time
	// Drained and Uncordoned are the results of the calls in this reconcile. They are nil before the call.
	Drained    *DrainResult
	Uncordoned *UncordonResult
}

// DrainResult is the result of one call to Drain.
type DrainResult struct {
	Remaining []Pod
	Err       error
}

// UncordonResult is the result of one call to Uncordon.
type UncordonResult struct{ Err error }

// drain drains the node before a refresh. It returns false when the node is empty or the plan has no drain.
func (o Observation) drain(now time.Time, a protocol.Attempt) (Step, bool) {
	wanted, d := o.plan().Drain, o.Drain.Record
	switch {
	case wanted == nil, o.Drain.Waived:
		return Step{}, false
	case d != nil && d.Node != o.NodeName:
		return o.uncordon(wait(Draining), now), true // the machine has a new node
	case d == nil || d.Since.IsZero():
		return o.startDrain(now, a), true
	case o.Drain.Drained == nil && now.Before(o.Drain.NextTry):
		return waitUntil(Draining, o.Drain.NextTry), true
	case o.Drain.Drained == nil:
		return Step{Action: Drain}, true
	case o.Drain.Drained.empty():
		return Step{}, false
	}
	limit := time.Duration(wanted.Timeout)
	if !now.Before(d.Since.Add(limit)) {
		return o.failDrain(now, a, limit), true
	}
	next := *d
	next.Blocked = o.Drain.Drained.blocked(d.Blocked)
	if next.Format() != d.Format() { // compare as written: Format shortens the text
		return write(member.Patch{protocol.DrainKey: next.Format()}), true
	}
	return waitUntil(Draining, earlier(o.Drain.NextTry, d.Since.Add(limit))), true
}

// startDrain records the cordon before it is made, so that it is removed even after a crash.
func (o Observation) startDrain(now time.Time, a protocol.Attempt) Step {
	d := protocol.NodeDrain{Node: o.NodeName, By: o.Drain.MachineUID, Target: o.Marks.To, Since: now.UTC()}
	if o.Drain.Record != nil {
		d.By = o.Drain.Record.By // the author that the Node already records
	}
	s := write(member.Patch{protocol.DrainKey: d.Format()})
	a.Count++ // the next attempt
	started := member.Normal(protocol.EventDraining, "Draining node "+o.NodeName)
	started.Action = attemptAction(a)
	s.Events = []member.Event{started}
	return s
}

// failDrain ends the attempt when the drain took too long. No refresh was sent.
func (o Observation) failDrain(now time.Time, a protocol.Attempt, limit time.Duration) Step {
	a.From = cmp.Or(a.From, o.KubeletVersion)
	a.Target = o.Marks.To
	a.Count++
	a.Quarantined = a.Count >= o.plan().MaxAttempts
	why := fmt.Sprintf("%s after %s: %s", protocol.DrainTimedOut, text.Duration(limit), o.Drain.Drained.describe())
	d := protocol.NodeDrain{Node: o.NodeName, By: o.Drain.Record.By, Target: o.Marks.To, Failed: true}
	return o.failed(now, a, why, member.Patch{protocol.DrainKey: d.Format()})
}

// releaseCordon uncordons the node of a machine that waits and does not need the cordon any more.
func (o Observation) releaseCordon(s Step, now time.Time) Step {
	if s.Action != Wait || o.Drain.Record == nil || !o.Drain.Supported {
		return s
	}
	if s.Reason == NothingToDo && o.awaitsVerification() {
		s.Reason = Settling
	}
	if o.keepsCordon(s.Reason) {
		return s
	}
	return o.uncordon(s, now)
}

// keepsCordon reports whether the node stays cordoned while its machine waits for this reason.
func (o Observation) keepsCordon(r Reason) bool {
	switch r {
	case Quarantined, NotPermitted, Withdrawn, ForeignUpgrade, VersionRefused, PeersUnavailable, NothingToDo:
		return false
	case BackingOff, NoNode, NoVersion:
		return !o.Drain.Record.Failed
	case Deleting, Paused, Draining, Settling, Running, NodeSilent, Undecided, NotShown, OldChangeRunning, PeersUnconfirmed:
		return true
	}
	return true
}

// uncordon removes the cordon, then the drain record. Until the next try is due, it returns the given step.
func (o Observation) uncordon(fallback Step, now time.Time) Step {
	uncordoned := o.Drain.Uncordoned
	switch {
	case uncordoned == nil && !now.Before(o.Drain.NextTry):
		return Step{Action: Uncordon}
	case uncordoned != nil && uncordoned.Err == nil:
		return write(member.Patch{protocol.DrainKey: nil})
	case uncordoned != nil && (o.Drain.Record.Blocked == "" || !o.Drain.Record.Since.IsZero()): // the first error ends the drain, and is kept
		next := *o.Drain.Record
		next.Since, next.Blocked = time.Time{}, "uncordon: "+uncordoned.Err.Error()
		return write(member.Patch{protocol.DrainKey: next.Format()})
	}
	fallback.Recheck = earlier(fallback.Recheck, o.Drain.NextTry)
	return fallback
}

func (d DrainResult) empty() bool { return d.Err == nil && len(d.Remaining) == 0 }

// blocked lists the pods that cannot be evicted. Only the first error is kept, so that small differences between
// error texts cause no new writes.
func (d DrainResult) blocked(before string) string {
	if d.Err != nil {
		return cmp.Or(before, d.Err.Error())
	}
	var all []string
	for _, l := range d.Remaining {
		if l.Reason != "" {
			all = append(all, l.String())
		}
	}
	return strings.Join(all, "; ")
}

// describe lists everything that is still on the node.
func (d DrainResult) describe() string {
	if d.Err != nil {
		return d.Err.Error()
	}
	all := make([]string, 0, len(d.Remaining))
	for _, l := range d.Remaining {
		all = append(all, l.String())
	}
	return strings.Join(all, "; ")
}

// String returns the pod and its reason.
func (l Pod) String() string {
	switch {
	case l.Name == "":
		return l.Reason
	case l.Reason == "":
		return "pod " + l.Name + " is still terminating"
	}
	return "pod " + l.Name + ": " + l.Reason
}
