// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
)

const (
	// maxRecordAttempts limits how often the result of a refresh is written again after a conflict.
	maxRecordAttempts = 5
	// maxCallsPerReconcile limits the calls in one reconcile: one poll, one read of the Node and of its peers, one drain and one uncordon.
	maxCallsPerReconcile = 5
	// maxSendDelay is how long after its record a refresh may be sent. If this process was suspended for longer,
	// another engine may have given up the attempt and started the next one.
	maxSendDelay = time.Minute
	// failureReasonTimeout is how long to wait for the reason of a failure.
	failureReasonTimeout = 5 * time.Second
	// revokeAfter is the minimum time before an unstarted request to the providers is revoked.
	revokeAfter = 10 * time.Second
	// versionCheckInterval is how often a refused refresh is checked again, since other machines do not trigger that.
	versionCheckInterval = 30 * time.Second
)

// Refresher refreshes machines, through k8sd on their nodes or through the providers.
type Refresher interface {
	// Refresh requests one refresh and returns the ID of its change, which is empty if there was nothing to do. Errors have
	// one of the classes of package k8sd.
	Refresh(ctx context.Context, m capi.Machine, target protocol.Target) (changeID string, err error)
	// Status returns the status of a change.
	Status(ctx context.Context, m capi.Machine, changeID string) (k8sd.Status, error)
	// TakeBack revokes the request if possible, and returns the machine's updated metadata. over means that the change has
	// finished, or that the engine stops waiting for it.
	TakeBack(ctx context.Context, m capi.Machine, over bool) (capi.Meta, error)
}

// providerRefresher is a Refresher that writes its request on the Machine, for a provider that may still act on it after its removal.
type providerRefresher interface {
	FollowRevoked(ctx context.Context, m capi.Machine, retries bool) (wrote bool, recheck time.Time, err error)
}

// Reconciler upgrades the machines of one management cluster.
type Reconciler struct {
	Member    member.Member
	Refresher Refresher
	// Drainer drains nodes. If it is nil, a plan that requires a drain is refused.
	Drainer Drainer
	// Pace limits how often k8sd is polled and nodes are drained.
	Pace *Pace
	// Spread varies the backoff between attempts, so that machines that failed together are not retried together. The same
	// arguments must give the same result. It is optional.
	Spread func(machine types.UID, attempt int) float64
	// Hub is the ID of the hub in which this engine runs, or empty in an agent. Machines of other engines are ignored (see protocol.Plan).
	Hub string
	// MayStart is an optional check that must pass before each refresh or drain.
	MayStart func(cluster types.NamespacedName) bool
	// Lock is held for each attempt on a control plane machine. It is nil if the providers refresh the machines.
	Lock *safety.Lock
	// Heartbeats keeps what the Leases of nodes have shown. If it is nil, only their conditions show that they are alive.
	Heartbeats *safety.Heartbeats
	// MayReadWorkloads allows those reads if the providers refresh the machines. It is optional.
	MayReadWorkloads func() bool

	notices member.NoticeLog
	// turns has a key for each cluster in which a control plane machine is starting.
	turns sync.Map
}

// Reconcile reads one machine, decides the next step and carries it out.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	seen, found, err := r.Member.Machine(ctx, r.Member.Cache, req.NamespacedName)
	if err != nil || !found {
		r.Pace.Forget(req.NamespacedName)
		r.Pace.ForgetDrain(req.NamespacedName)
		r.Pace.forgetRefreshes(req.NamespacedName)
		r.notices.Unreported(r.Member.Kinds.Machine.Kind, req.NamespacedName)
		return reconcile.Result{}, err
	}
	o, err := r.observe(ctx, seen)
	if err != nil || o.Marked && o.PlanErr == nil && o.Plan.Hub != r.Hub || protocol.IsFormat1(seen.Annotations) {
		return reconcile.Result{}, err
	}
	var repeatEnds time.Time
	if provider, is := r.Refresher.(providerRefresher); is && !o.Paused {
		var wrote bool
		if wrote, repeatEnds, err = provider.FollowRevoked(ctx, seen, o.willRetry(r.now())); wrote {
			again, err := member.RetryIfStale(err)
			return reconcile.Result{RequeueAfter: again}, err
		}
	}
	return r.step(ctx, seen, o, repeatEnds)
}

// step decides and executes one step. A wait is requeued no later than limit, unless limit is zero.
func (r *Reconciler) step(ctx context.Context, seen capi.Machine, o Observation, limit time.Time) (reconcile.Result, error) {
	var err error
	step := Next(o, r.now())
	for range maxCallsPerReconcile {
		if step.Action == Drain && !r.mayStart(seen) {
			return reconcile.Result{RequeueAfter: time.Second}, nil
		}
		if !r.callNode(ctx, seen, &o, step.Action) {
			break
		}
		step = Next(o, r.now())
	}
	kind := r.Member.Kinds.Machine
	r.Member.Record(kind, seen.Meta, r.notices.Unreported(kind.Kind, seen.Key(), explainWait(seen, o, step, r.now())...)...)
	switch step.Action {
	case Wait, Poll, ReadNode, ReadPeers, Drain, Uncordon:
		step.Recheck = earlier(step.Recheck, limit)
		return reconcile.Result{RequeueAfter: member.Until(step.Recheck, r.now())}, nil
	case Write:
		err = r.writeStep(ctx, seen, step)
	case Send:
		err = r.attempt(ctx, seen, o, step)
	}
	again, err := member.RetryIfStale(err)
	return reconcile.Result{RequeueAfter: again}, err
}

func (r *Reconciler) observe(ctx context.Context, m capi.Machine) (Observation, error) {
	o := Observation{
		Marks:    keys.Read(m.Annotations),
		NodeName: m.NodeName, KubeletVersion: m.KubeletVersion,
		Deleting: m.Deleting, Paused: m.Paused, Foreign: protocol.Foreign(m.Annotations),
		SnapFolders: r.Member.SnapFolders,
	}
	o.Attempt, o.AttemptErr = member.Attempt(m)
	var goal protocol.Goal
	o.Plan, goal, o.PlanErr = protocol.ReadPlan(m.Annotations)
	o.StopAfterUndo = goal.StopAfterUndo
	o.Revision = r.revisionState(m, goal)
	if text, found := m.Annotations[protocol.InstalledKey]; found {
		o.Installed = new(protocol.ParseInstalled(text))
	}
	o.NoChange = startedNoChange(o.Marks)
	_, o.Marked = m.Annotations[protocol.PlanKey]
	_, o.Requested = m.Annotations[protocol.RequestKey]
	if _, is := r.Refresher.(providerRefresher); is {
		providerMarks := protocol.Provider.Read(m.Annotations)
		request := protocol.ParseRequest(m.Annotations[protocol.RequestKey])
		active := providerMarks.HasTo && providerMarks.To != protocol.PollOnly
		succeeded := o.Requested && request.Target == o.Marks.To && providerMarks.Succeeded()
		o.NoRequest = !active && !succeeded
		o.NoChange = startedNoChange(providerMarks)
		if !request.RepeatUntil.IsZero() {
			o.Revoked = request.Target
		}
	}
	_, o.Managed = m.Annotations[protocol.HolderKey]
	if r.Spread != nil {
		o.Spread = r.Spread(m.UID, o.Attempt.Count)
	}
	if !o.Marks.HasChangeID {
		r.Pace.Forget(m.Key())
	}
	o.NextPoll = r.Pace.NextPoll(m.Key(), pollKey(m))
	o.Drain = r.drainState(m)
	o.Drain.Waived = goal.UnreadyFirst && m.Repairable()
	o.peers.mustRead = m.ControlPlane
	return r.observeCluster(ctx, r.Member.Cache, m, o)
}

// observeCluster adds the fields that depend on the cluster of a machine, its node group and the other machines.
func (r *Reconciler) observeCluster(ctx context.Context, from client.Reader, m capi.Machine, o Observation) (Observation, error) {
	c, found, err := r.Member.Cluster(ctx, from, clusterOf(m))
	if err != nil {
		return o, err
	}
	o.Paused = o.Paused || !found || member.Suspended(c, m.Meta) // a missing cluster counts as paused
	o.StartBefore, o.StartBeforeErr = safety.StartBefore(c, m.Meta)
	o.Refreshes = r.Pace.refreshes(m, c)
	if o.Withdrawn, err = r.withdrawn(ctx, from, m, c); err != nil {
		return o, err
	}
	want := capi.Want{Target: o.sentTarget(), Version: o.Plan.ExpectedVersion}
	isDue := o.Marks.HasTo && !o.Marks.InFlight(o.Attempt)
	mayBeFirst := want.Target != "" && safety.Untested(want, nil)
	if !isDue && !mayBeFirst {
		return o, nil
	}
	machines, err := r.Member.Machines(ctx, from, clusterOf(m))
	if err != nil {
		return o, err
	}
	o.untested = safety.Untested(want, machines)
	if !isDue {
		return o, nil
	}
	o.refusal = safety.CheckVersions(m, capi.Want{Target: o.Marks.To, Version: o.Plan.ExpectedVersion}, machines).Message
	o.VersionRefused = o.refusal != ""
	o.peers, err = peerCheck{r}.observe(ctx, from, m, c, machines, o.peers)
	return o, err
}

// attempt sends a refresh if it is still allowed once the machine has its turn.
func (r *Reconciler) attempt(ctx context.Context, seen capi.Machine, o Observation, step Step) error {
	endTurn, err := peerCheck{r}.takeTurn(ctx, seen, o.peers)
	if err != nil {
		return err
	}
	defer endTurn()
	if err := r.revalidate(ctx, seen, o); err != nil {
		return err
	}
	peerCheck{r}.noteRestart(seen, o.peers)
	return r.send(ctx, seen, o, step)
}

// revalidate reads the cluster, the node group and the other machines again, without the cache: pause, permission, request,
// versions and quorum must be valid when the refresh is sent (invariants "Windows before each start", "Nothing is left behind",
// "Version safety" and "A control plane keeps its quorum"). The machine needs no check: recording the attempt fails if it has changed.
func (r *Reconciler) revalidate(ctx context.Context, m capi.Machine, o Observation) error {
	o, err := r.observeCluster(ctx, r.Member.Live, m, o)
	if err != nil {
		return err
	}
	if Next(o, r.now()).Action != Send || !r.mayStart(m) {
		return fmt.Errorf("refreshing machine %s: its cluster or node group no longer allows that: %w", m.Key(), member.ErrStale)
	}
	return nil
}

// drainState reads the state of the drain. If the record cannot be read, we assume that this machine cordoned its
// current node.
func (r *Reconciler) drainState(m capi.Machine) DrainState {
	d := DrainState{Supported: r.Drainer != nil, MachineUID: string(m.UID), Healthy: m.Health().Good()}
	text, found := m.Annotations[protocol.DrainKey]
	if !found {
		r.Pace.ForgetDrain(m.Key())
		return d
	}
	record, err := protocol.ParseNodeDrain(text)
	if err != nil || record.Node == "" || record.By == "" {
		record = protocol.NodeDrain{Node: m.NodeName, By: d.MachineUID}
	}
	d.Record, d.NextTry = &record, r.Pace.NextDrain(m.Key())
	return d
}

// callNode makes the call that a step needs and adds the result to the observation. It returns false if the step needs no call.
func (r *Reconciler) callNode(ctx context.Context, m capi.Machine, o *Observation, action Action) bool {
	at := k8sd.NodeOf(m)
	switch action {
	case Poll:
		status, err := r.Refresher.Status(ctx, m, o.Marks.ChangeID)
		o.Answer = &Answer{Status: status, Err: err}
		logFailure(ctx, "the status of the refresh is unknown", err)
		o.NextPoll = r.Pace.Polled(m.Key(), pollKey(m), r.now())
		return true
	case ReadNode:
		o.Revision = r.readRevision(ctx, at, o.Revision)
		return true
	case ReadPeers:
		o.peers = peerCheck{r}.read(ctx, m, *o)
		return true
	case Drain:
		left, err := r.drain(ctx, at, *o.Drain.Record)
		o.Drain.Drained = &DrainResult{Remaining: left, Err: err}
		logFailure(ctx, "the node could not be drained", err)
		if o.Drain.Drained.empty() {
			return true // the node is empty, no further call is needed
		}
	case Uncordon:
		at.NodeName = o.Drain.Record.Node
		err := r.Drainer.Uncordon(ctx, at, o.Drain.Record.By)
		o.Drain.Uncordoned = &UncordonResult{Err: err}
		logFailure(ctx, "the node could not be uncordoned", err)
	case Wait, Write, Send:
		return false
	}
	o.Drain.NextTry = r.Pace.DrainTried(m.Key(), r.now())
	return true
}

func (r *Reconciler) drain(ctx context.Context, node k8sd.Node, record protocol.NodeDrain) ([]Pod, error) {
	if d, is := r.Drainer.(sinceDrainer); is {
		return d.DrainSince(ctx, node, record.By, record.Since)
	}
	return r.Drainer.Drain(ctx, node, record.By)
}

func logFailure(ctx context.Context, message string, err error) {
	if err != nil {
		log.FromContext(ctx).V(1).Info(message, "error", err.Error())
	}
}

// writeStep writes a step. If the step ends an attempt, it first withdraws the request from the refresher.
func (r *Reconciler) writeStep(ctx context.Context, seen capi.Machine, step Step) error {
	if !step.TakeBack {
		return r.write(ctx, seen, step)
	}
	meta, err := r.Refresher.TakeBack(ctx, seen, step.Over)
	if err != nil {
		return err
	}
	if meta.ResourceVersion == seen.ResourceVersion {
		return r.write(ctx, seen, step)
	}
	seen.Meta = meta
	return r.record(ctx, seen, step)
}

func (r *Reconciler) write(ctx context.Context, seen capi.Machine, step Step) error {
	if _, err := r.Member.Annotate(ctx, r.Member.Kinds.Machine, seen.Meta, step.Patch); err != nil {
		return err
	}
	if step.Unstarted {
		r.Pace.addRefreshes(seen.Key(), -1)
	}
	for _, e := range step.Events {
		log.FromContext(ctx).Info(e.Note, "reason", e.Reason)
	}
	r.Member.Record(r.Member.Kinds.Machine, seen.Meta, step.Events...)
	return nil
}

// send records the attempt, requests the refresh and records the result. A machine with only the first record may be
// refreshing, so nobody sends another refresh to it (invariant "Intent before effect").
func (r *Reconciler) send(ctx context.Context, seen capi.Machine, o Observation, step Step) error {
	meta, err := r.Member.Annotate(ctx, r.Member.Kinds.Machine, seen.Meta, step.Patch)
	if err != nil {
		return err
	}
	if r.now().Sub(step.Attempt.SentAt) > min(maxSendDelay, o.timeout()) {
		return fmt.Errorf("refreshing machine %s: this process was suspended: %w", seen.Key(), member.ErrStale)
	}
	o.Attempt, seen.Meta = step.Attempt, meta
	r.Pace.addRefreshes(seen.Key(), 1)
	changeID, err := r.Refresher.Refresh(ctx, seen, step.Target)
	if err != nil {
		log.FromContext(ctx).Info("refresh failed", "class", k8sd.ClassOf(err), "error", err.Error())
	}
	return r.record(ctx, seen, Sent(o, changeID, err, r.now()))
}

// record writes the result of a refresh. After a conflict it reads the machine again and writes the result if the
// attempt on it is still the same.
func (r *Reconciler) record(ctx context.Context, seen capi.Machine, outcome Step) error {
	intent := seen.Annotations[protocol.AttemptKey]
	var err error
	for range maxRecordAttempts {
		if err = r.write(ctx, seen, outcome); !errors.Is(err, member.ErrStale) {
			return err
		}
		again, found, readErr := r.Member.Machine(ctx, r.Member.Live, seen.Key())
		switch {
		case readErr != nil:
			return readErr
		case !found, again.UID != seen.UID, again.Annotations[protocol.AttemptKey] != intent:
			return fmt.Errorf("recording a refresh of machine %s: %w", seen.Key(), err)
		}
		seen = again
	}
	return err
}

func (r *Reconciler) mayStart(m capi.Machine) bool {
	return r.MayStart == nil || r.MayStart(clusterOf(m))
}

func (r *Reconciler) now() time.Time { return r.Member.Clock.Now() }

func clusterOf(m capi.Machine) types.NamespacedName {
	return types.NamespacedName{Namespace: m.Namespace, Name: m.Cluster}
}
