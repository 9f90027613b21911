// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/version"
)

// Two revisions of the snap can have the same Kubernetes version, so the kubelet does not show whether a node has revision 4200 or 4310.
// k8sd reports that in an annotation of the Node. The engine reads it before each attempt, and sends nothing if the node has the revision.
// A failed read postpones the attempt without counting it. Without access to the Node, the record of the machine's last refresh takes its
// place.

// revisionReader is a Drainer that can read the snap revision of a Node. The revision is empty if k8sd reports none.
type revisionReader interface {
	NodeRevision(ctx context.Context, node k8sd.Node) (string, error)
}

// RevisionState describes the snap revision of a machine's node.
type RevisionState struct {
	// Minimum is the revision that the goal has for the machine's architecture, if any.
	Minimum string
	// Readable means that the engine may read the Node, and Read that it has tried to in this reconcile.
	Readable, Read bool
	// Node is the revision that the Node reports, if any. Err is the error of the read.
	Node string
	Err  error
}

func (r *Reconciler) revisionState(m capi.Machine, goal protocol.Goal) RevisionState {
	_, readable := r.Drainer.(revisionReader)
	if _, delegates := r.Refresher.(providerRefresher); delegates && !goal.ReadNodes {
		readable = false
	}
	return RevisionState{Minimum: goal.Revisions[m.Architecture], Readable: readable}
}

func (r *Reconciler) readRevision(ctx context.Context, node k8sd.Node, s RevisionState) RevisionState {
	s.Read = true
	if reader, is := r.Drainer.(revisionReader); is {
		s.Node, s.Err = reader.NodeRevision(ctx, node)
	}
	logFailure(ctx, "the snap revision of the node is unknown", s.Err)
	return s
}

func (o Observation) want() capi.Want {
	return capi.Want{Target: o.sentTarget(), Revision: o.Revision.Minimum}
}

// mustReadNode reports whether the next decision depends on a revision that has not been read yet.
func (o Observation) mustReadNode() bool {
	return o.Revision.Readable && !o.Revision.Read && o.want().ExpectedRevision() != ""
}

// revisionFits reports whether the Node does not contradict the target. A failed read may hide that it does.
func (o Observation) revisionFits() bool {
	if o.Revision.Node == "" {
		return o.Revision.Err == nil
	}
	return o.want().AcceptsRevision(o.Revision.Node)
}

// checkRevision returns the step for a node that must not be refreshed because of its revision. snapd would install the same revision
// again, with its hooks, and would replace a later one.
func (o Observation) checkRevision(now time.Time, a protocol.Attempt) (Step, bool) {
	a.Target = o.Marks.To
	o.Attempt = a
	requested := protocol.RevisionOf(a.Target)
	switch {
	case o.mustReadNode():
		return Step{Action: ReadNode}, true
	case o.Revision.Err != nil:
		return o.postpone(now, o.Revision.Err.Error()), true
	case o.hasRevision() && o.Revoked != "":
		return wait(OldChangeRunning), true
	case o.hasRevision():
		s := o.finish()
		s.Events = []member.Event{member.Normal(protocol.EventDone, "The node already runs revision "+o.installed().Revision)}
		return s, true
	case requested == "":
	case requested == o.Revision.Node:
		o.Attempt.Count++
		return o.fail(now, fmt.Sprintf("the node runs %s instead of %s", o.describeNode(), o.plan().ExpectedVersion)), true
	case o.Plan.ByRevision && o.Revision.Node == "":
		return o.postpone(now, "the snap revision of node "+o.NodeName+" is not known"), true
	}
	return Step{}, false
}

// hasRevision reports whether the node is known to run the expected revision and version.
func (o Observation) hasRevision() bool {
	revision := o.Revision.Node
	if revision == "" && o.Installed != nil && !o.Requested {
		revision = protocol.RevisionOf(o.Installed.Target)
	}
	return o.want().AcceptsRevision(revision) && o.versionFits()
}

// installed returns the record of the refresh that has just succeeded.
func (o Observation) installed() protocol.Installed {
	record := protocol.Installed{Target: o.sentTarget(), Revision: cmp.Or(o.Revision.Node, o.want().ExpectedRevision())}
	record.Undone = o.lastingUndo()
	// Without an expected patch, a refresh can end before the Machine shows its version.
	confirmed := capi.Want{Version: o.Plan.ExpectedVersion}.HasPatch()
	if confirmed || o.KubeletVersion != o.Attempt.From {
		record.Version = o.KubeletVersion
	}
	if !confirmed && !o.NoChange && !version.Newer(o.KubeletVersion, o.Attempt.From) {
		record.From = o.Attempt.From
	}
	return record
}

// describeNode returns the version of the node, with its revision if that was read.
func (o Observation) describeNode() string {
	if o.Revision.Err != nil {
		return fmt.Sprintf("%s (%s)", o.KubeletVersion, o.Revision.Err)
	}
	return withRevision(o.KubeletVersion, o.Revision.Node)
}

func withRevision(kubelet, revision string) string {
	switch {
	case revision == "":
		return kubelet
	case kubelet == "":
		return "revision " + revision
	}
	return fmt.Sprintf("%s (revision %s)", kubelet, revision)
}
