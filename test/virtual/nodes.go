// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// Outcome is the result of one refresh.
type Outcome int

// The outcomes.
const (
	// Succeeds after RefreshTime.
	Succeeds Outcome = iota
	// Fails after RefreshTime.
	Fails
	// FailsAtOnce takes no time.
	FailsAtOnce
	// Refused means that k8sd starts no change.
	Refused
	// LosesResponse succeeds, but the response of k8sd does not arrive.
	LosesResponse
	// Forgotten succeeds, but snapd does not know the change afterwards.
	Forgotten
	// AnswersLate succeeds, but snapd starts the change and k8sd responds only after AnswerTime. The node counts as refreshing from the
	// request on.
	AnswersLate
	// NeverAnswers is like AnswersLate, but the caller gets no response before its timeout.
	NeverAnswers
)

// StoreUnreachable is the Node.Error of a change that could not download the snap.
const StoreUnreachable = "cannot perform the following tasks:\n" +
	`- Download snap "k8s" (4002) from channel "1.33-classic/stable" (received an unexpected http response code (503))`

// hookFails is the error of a change that snapd has undone after the new revision had started.
const hookFails = "cannot perform the following tasks:\n" + `- Run configure hook of "k8s" snap if present (run hook "configure": exit status 1)`

// The exit statuses of the snap command. k8sd reports nothing else about its failure.
const snapFailed, snapConflict = 1, 10

func snapError(status int) error {
	text := fmt.Sprintf("failed to refresh snap: failed to refresh snap: exit status %d", status)
	return &k8sd.Error{
		Class: k8sd.Rejected, Code: http.StatusInternalServerError, Text: text, Err: fmt.Errorf("HTTP request failed with status code: 500 (%s)", text),
	}
}

// k8sdTimeout is how long the provider and the engine wait for a response of k8sd.
const k8sdTimeout = time.Minute

func (o Outcome) slow() bool { return o == AnswersLate || o == NeverAnswers }

// response is the result of a request to k8sd, and when the caller gets it.
type response struct {
	at time.Time
	// id is empty if there is nothing to do.
	id  string
	err error
}

// Node is the host of a Machine, with its kubelet and its k8sd. It has the name of the Machine.
type Node struct {
	// Outcomes of its refreshes in order; the last one repeats. Without any, refreshes succeed. Error is reported for one that fails.
	Outcomes []Outcome
	Error    string
	// NotReady makes its kubelet report that, unlike SwitchOff. DisruptionBudget is the name of a budget that blocks its drain.
	NotReady         bool
	DisruptionBudget string
	// Cordoned means that a user has cordoned it. NoProxy means that the engine finds no k8sd-proxy Pod on it.
	Cordoned, NoProxy bool
	// DrainTime overrides Settings.DrainTime, if it is set.
	DrainTime time.Duration

	// Image is the machine template that it was created from, or the value of the variable in that template.
	Image string
	// Requests are the refreshes that it has received.
	Requests []Request

	// Architecture is empty unless its cluster has a Snap. Tracks is the channel that snapd refreshes it to, unless it is Held.
	Architecture, Tracks string
	Held                 bool
	// HookFailed means that the post-refresh step of k8sd has failed. Its controllers do not run, and its Node reports the previous revision.
	HookFailed bool
	// JoinRefusal is why k8sd has not let it join the control plane.
	JoinRefusal string

	// installed is its first revision, and reported the one on its Node. hooksRun counts the changes that k8sd has seen.
	installed, reported    snapRevision
	hooksRun               int
	joinsAt, autoRefreshAt time.Time
	// copied are the annotations that its Machine has from the template.
	copied map[string]string

	// untouched means that its last refresh has created no change, or one that fails in the download.
	untouched           bool
	worker, awaitsQuota bool

	cluster  key
	template string
	// bootedAt is zero if it never boots.
	bootedAt time.Time
	kubelet  string
	changes  []snapChange
	// neverReady is copied from its Image. unhealthySince is the record of a MachineHealthCheck.
	neverReady     bool
	unhealthySince time.Time
	// offSince is zero unless it is switched off. Its Node stays Ready until noticedAt.
	offSince, noticedAt time.Time
}

// Request is a request to refresh a node.
type Request struct {
	At time.Time
	// Attempt is the engine's record on the Machine at that time.
	Attempt string
	// Target is what it asks for, such as revision=4002.
	Target string
}

type snapChange struct {
	target, version string
	endsAt          time.Time
	outcome         Outcome
	revision        snapRevision
	// inDownload means that it fails before anything is installed, and undone that it fails after the new revision has started.
	inDownload, undone bool
}

func (c snapChange) fails() bool { return c.outcome == Fails || c.outcome == FailsAtOnce }

// NodeState is the state of a node at one instant.
type NodeState struct {
	// Kubelet is empty until the node has booted. Target is the target of its last refresh.
	Kubelet, Target   string
	Ready, Refreshing bool
	// Revision is empty unless its cluster has a Snap.
	Revision string

	k8sdAnswers bool
}

func (n Node) at(t time.Time, restart time.Duration) NodeState {
	if n.bootedAt.IsZero() || t.Before(n.bootedAt) {
		return NodeState{}
	}
	s := NodeState{Kubelet: n.kubelet, Ready: !n.NotReady && !n.neverReady && !n.isOff(t)}
	revision := n.installed
	for _, c := range n.changes {
		switch {
		case t.Before(c.endsAt):
			s.Refreshing = true
		case !c.fails():
			s.Kubelet, s.Target, s.Ready = c.version, c.target, s.Ready && !t.Before(c.endsAt.Add(restart))
			revision = c.revision
		}
	}
	s.Revision = revision.number
	s.k8sdAnswers = s.Ready
	s.Ready = s.Ready && revision.flaw != NodeNeverReady
	return s
}

// nextChange is the first instant after t at which the state changes; zero if there is none.
func (n Node) nextChange(t time.Time, restart time.Duration) (next time.Time) {
	times := []time.Time{n.bootedAt, n.noticedAt}
	for _, c := range n.changes {
		times = append(times, c.endsAt, c.endsAt.Add(restart))
	}
	for _, at := range times {
		if at.After(t) {
			next = earlier(next, at)
		}
	}
	return next
}

// Nodes returns the names of all nodes.
func (e *Env) Nodes() []string { return slices.Sorted(maps.Keys(e.nodes)) }

// Node returns a node.
func (e *Env) Node(name string) Node { return e.nodes[name] }

// NodeState returns the current state of a node.
func (e *Env) NodeState(name string) NodeState { return e.nodes[name].at(e.Clock.Now(), e.RestartTime) }

// EditNode changes a node.
func (e *Env) EditNode(name string, edit func(*Node)) {
	e.t.Helper()
	n, found := e.nodes[name]
	if !found {
		e.t.Fatalf("there is no node %s", name)
	}
	edit(&n)
	e.nodes[name] = n
	e.version++
	e.triggerModels(n.cluster, nil)
}

// SetKubelet changes the version of a node without a request, as snapd does when it refreshes by itself. With a Snap, use
// RefreshByHand.
func (e *Env) SetKubelet(name, version string) {
	e.EditNode(name, func(n *Node) { n.kubelet, n.changes = version, nil })
}

// refresh simulates a refresh request to k8sd.
func (e *Env) refresh(name, target, attempt string) response {
	e.OnRefresh(name, target)
	now, state := e.Clock.Now(), e.NodeState(name)
	r := response{at: now}
	e.EditNode(name, func(n *Node) {
		n.Requests = append(slices.Clip(n.Requests), Request{now, attempt, target})
		outcome := Succeeds
		if len(n.Outcomes) > 0 {
			outcome = n.Outcomes[min(len(n.Requests), len(n.Outcomes))-1]
		}
		c := e.newChange(*n, target, outcome)
		r.err = e.refusal(*n, c, state)
		n.untouched = r.err != nil || c.inDownload
		switch {
		case r.err != nil:
			return
		case c.changesNothing(state):
			n.track(target)
			return
		case c.outcome == FailsAtOnce:
			c.endsAt = now
		case c.outcome == LosesResponse:
			r.err = &k8sd.Error{Class: k8sd.Unknown, Err: errors.New("connection reset")}
		case c.outcome == AnswersLate && e.AnswerTime < k8sdTimeout:
			c.endsAt, r.at = c.endsAt.Add(e.AnswerTime), now.Add(e.AnswerTime)
		case c.outcome.slow():
			c.endsAt, r.at = c.endsAt.Add(e.AnswerTime), now.Add(k8sdTimeout)
			r.err = &k8sd.Error{Class: k8sd.Unknown, Err: context.DeadlineExceeded}
		}
		n.changes = append(slices.Clip(n.changes), c)
		e.loseLeader(name, *n, c)
		if r.err == nil {
			r.id = strconv.Itoa(len(n.changes))
		}
	})
	return r
}

// refusal returns the error of a snap command that creates no change. snapd asks the store first.
func (e *Env) refusal(n Node, c snapChange, state NodeState) error {
	switch {
	case n.isOff(e.Clock.Now()):
		return &k8sd.Error{Class: k8sd.NotSent, Err: errors.New("error dialing backend")}
	case state.Refreshing, e.hasFault(n.cluster, SnapConflict):
		return snapError(snapConflict)
	case c.outcome == Refused, c.version == "", e.storeIsDown(n.cluster):
		return snapError(snapFailed)
	}
	return nil
}

func (e *Env) refreshStatus(name, id string) (k8sd.Status, error) {
	n := e.nodes[name]
	i, _ := strconv.Atoi(id)
	switch {
	case !e.NodeState(name).k8sdAnswers:
		return k8sd.Status{}, &k8sd.Error{Class: k8sd.Unknown, Err: errors.New("k8sd is starting")}
	case i < 1 || i > len(n.changes) || n.changes[i-1].outcome == Forgotten:
		return k8sd.Status{}, nil
	case e.Clock.Now().Before(n.changes[i-1].endsAt):
		return k8sd.Status{Status: "Doing"}, nil
	case n.changes[i-1].inDownload:
		return k8sd.Status{Status: k8sd.StatusError, Completed: true, ErrorMessage: StoreUnreachable}, nil
	case n.changes[i-1].undone:
		return k8sd.Status{Status: k8sd.StatusError, Completed: true, ErrorMessage: hookFails}, nil
	case n.changes[i-1].fails():
		return k8sd.Status{Status: k8sd.StatusError, Completed: true, ErrorMessage: cmp.Or(n.Error, "no space left on device")}, nil
	}
	return k8sd.Status{Status: k8sd.StatusDone, Completed: true}, nil
}

// k8sdClient is the engine's connection to the nodes.
type k8sdClient struct{ *Process }

// Refresh implements machine.Refresher. Like the real client, it sends nothing after its timeout of one minute.
func (c k8sdClient) Refresh(ctx context.Context, m capi.Machine, t protocol.Target) (string, error) {
	e, began := c.env, c.env.Clock.Now()
	c.BeforeCall()
	var r response
	err := c.effect("refreshes", m.Name, func() error {
		if _, found := e.nodes[m.Name]; !found || e.Clock.Since(began) > k8sdTimeout {
			return &k8sd.Error{Class: k8sd.NotSent, Err: context.DeadlineExceeded}
		}
		r = e.refresh(m.Name, t.String(), m.Annotations[protocol.AttemptKey])
		return r.err
	})
	if errors.Is(err, errKilled) {
		return "", &k8sd.Error{Class: k8sd.Unknown, Err: err}
	}
	blockUntil(ctx, r.at)
	return r.id, err
}

// Status implements machine.Refresher.
func (c k8sdClient) Status(_ context.Context, m capi.Machine, id string) (k8sd.Status, error) {
	c.BeforeCall()
	status, err := c.env.refreshStatus(m.Name, id)
	status.ErrorMessage = k8sd.Reason(status.ErrorMessage)
	return status, err
}

// TakeBack implements machine.Refresher. k8sd cannot stop a refresh.
func (k8sdClient) TakeBack(_ context.Context, m capi.Machine, _ bool) (capi.Meta, error) {
	return m.Meta, nil
}
