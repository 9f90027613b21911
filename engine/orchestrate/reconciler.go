// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/canonical"
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
)

// maxUnlocks limits the locks that one reconcile releases. Locks are not watched, so it decides again after each
// release.
const maxUnlocks = 8

// Request names a node group of any kind.
type Request struct {
	schema.GroupKind
	types.NamespacedName
}

// String returns the kind, namespace and name of the node group.
func (r Request) String() string { return r.Kind + " " + r.NamespacedName.String() }

// Reconciler upgrades the machines of all node groups of one management cluster.
type Reconciler struct {
	Member member.Member
	// Lock excludes other controllers from the control plane. It is nil if no other controller orchestrates upgrades there.
	Lock *safety.Lock
	// Nodes connects to the workload clusters. It is optional.
	Nodes Nodes
	// Hub is the ID of the hub in which this engine runs, or empty in an agent. Node groups of other engines are ignored (see
	// protocol.Plan).
	Hub string
	// Heartbeats has the Leases that the machine reconciler has read, so that a node group can report on them. It is optional.
	Heartbeats *safety.Heartbeats

	notices member.NoticeLog
}

// Reconcile reads one node group, decides the next step and carries it out.
func (r *Reconciler) Reconcile(ctx context.Context, req Request) (reconcile.Result, error) {
	for range maxUnlocks {
		s, found, err := r.observe(ctx, r.Member.Cache, req)
		if err != nil {
			return reconcile.Result{}, err
		}
		if !found || !s.managedBy(r.Hub) {
			r.notices.Unreported(req.Kind, req.NamespacedName)
			return reconcile.Result{}, nil
		}
		r.Member.Record(s.Subject.GVK, s.Subject.Meta, r.notices.Unreported(req.Kind, req.NamespacedName, s.unwrittenEvents()...)...)
		s, step, err := r.decide(ctx, req, s)
		if err != nil {
			again, err := member.RetryIfStale(err)
			return reconcile.Result{RequeueAfter: again}, err
		}
		if step.Action == Wait {
			log.FromContext(ctx).V(1).Info("waiting", "reason", step.Reason, "message", step.Message)
			return reconcile.Result{RequeueAfter: member.Until(step.Recheck, r.now())}, nil
		}
		err = r.act(ctx, s, step)
		if step.Action != Unlock || err != nil {
			again, err := member.RetryIfStale(err)
			return reconcile.Result{RequeueAfter: again}, err
		}
	}
	return reconcile.Result{RequeueAfter: time.Second}, nil
}

// observedGroup is an observation with the cluster that it was made from.
type observedGroup struct {
	Observation

	cluster capi.Cluster
}

// observe reads a node group with its cluster and machines, from the cache or live.
func (r *Reconciler) observe(ctx context.Context, from client.Reader, req Request) (observedGroup, bool, error) {
	group, gvk, err := r.kind(req.GroupKind)
	if err != nil {
		return observedGroup{}, false, err
	}
	o := capi.Object(gvk)
	if err := from.Get(ctx, req.NamespacedName, o, client.UnsafeDisableDeepCopy); err != nil {
		return observedGroup{}, false, client.IgnoreNotFound(fmt.Errorf("reading %s: %w", req, err))
	}
	subject := group.Subject(o)
	key := types.NamespacedName{Namespace: subject.Namespace, Name: subject.Cluster}
	c, found, err := r.Member.Cluster(ctx, from, key)
	if err != nil || !found {
		return observedGroup{}, false, err
	}
	s := observedGroup{
		cluster: c,
		Subject: subject, Marks: protocol.Own.Read(subject.Annotations),
		Paused: subject.Paused || member.Suspended(c, subject.Meta), Waiting: readWaiting(subject), SnapFolders: r.Member.SnapFolders,
	}
	s.readPlan(r.Hub)
	s.claimed = canonical.IsClaimed(c)
	s.StartBefore, s.StartBeforeErr = safety.StartBefore(c, subject.Meta)
	machines, err := r.Member.Machines(ctx, from, key)
	if err != nil {
		return observedGroup{}, false, err
	}
	s.SetMachines(group, machines)
	if s.RollsOut, err = r.rollsOut(ctx, from, group, o, s); err != nil {
		return observedGroup{}, false, err
	}
	s.skipUnjoined()
	if r.Heartbeats != nil {
		s.samples = new(r.Heartbeats.Of(key))
	}
	switch {
	case !subject.Serial:
		s.ControlPlaneAsked, err = r.pendingControlPlane(ctx, from, c)
	case r.Lock != nil:
		s.Holder, err = r.holder(ctx, c)
	}
	return s, true, err
}

// managedBy reports whether the engine of this hub is responsible for the node group. An empty hub stands for the agent. A
// node group without a plan was requested manually; any engine may upgrade it.
func (s observedGroup) managedBy(hub string) bool {
	if protocol.IsFormat1(s.Subject.Annotations) || slices.ContainsFunc(s.Machines, func(m Machine) bool { return protocol.IsFormat1(m.Annotations) }) {
		return false
	}
	if s.Subject.isAdopted() {
		return hub == ""
	}
	if _, planned := s.Subject.Annotations[protocol.PlanKey]; planned {
		return s.Plan.Hub == hub
	}
	return !slices.ContainsFunc(s.Machines, func(m Machine) bool {
		plan, err := protocol.ParsePlan(m.Annotations[protocol.PlanKey])
		return m.Marked() && err == nil && plan.Hub != hub
	})
}

// pendingControlPlane returns the name of the cluster's control plane if its upgrade is requested. Control planes of
// unsupported kinds are ignored.
func (r *Reconciler) pendingControlPlane(ctx context.Context, from client.Reader, c capi.Cluster) (string, error) {
	gvk, found := r.Member.Kinds.ControlPlane(c.ControlPlaneRef)
	if !found {
		return "", nil
	}
	o := capi.Object(gvk)
	key := types.NamespacedName{Namespace: c.Namespace, Name: c.ControlPlaneRef.Name}
	if err := from.Get(ctx, key, o, client.UnsafeDisableDeepCopy); err != nil {
		return "", client.IgnoreNotFound(err)
	}
	if !protocol.Own.Read(o.GetAnnotations()).HasTo {
		return "", nil
	}
	return key.Name, nil
}

// rollsOut explains why the node group is replacing its machines. The result is empty if it is not.
func (r *Reconciler) rollsOut(
	ctx context.Context, from client.Reader, group NodeGroup, o *unstructured.Unstructured, s observedGroup,
) (string, error) {
	machines := make([]capi.Machine, 0, len(s.Machines))
	for _, m := range s.Machines {
		machines = append(machines, m.Machine)
	}
	if s.Subject.Serial {
		return group.RollsOut(o, nil, machines), nil
	}
	sets, err := r.Member.MachineSets(ctx, from, s.Subject.Cluster, s.Subject.Key())
	if err != nil {
		return "", err
	}
	return group.RollsOut(o, sets, machines), nil
}

// readWaiting reads the reason for waiting that a node group shows. If it cannot be read, it will be written again.
func readWaiting(s Subject) protocol.Waiting {
	w, err := protocol.ParseWaiting(s.Annotations[protocol.WaitingKey])
	if err != nil {
		return protocol.Waiting{}
	}
	return w
}

// holder reads the lock. A lock that cannot be read has no holder here: Acquire repairs it or returns an error.
func (r *Reconciler) holder(ctx context.Context, c capi.Cluster) (*safety.LockHolder, error) {
	holder, err := r.Lock.Holder(ctx, c)
	if errors.Is(err, safety.ErrMalformedLock) {
		log.FromContext(ctx).Info("the lock cannot be read", "error", err.Error())
		return nil, nil
	}
	return holder, err
}

func (r *Reconciler) act(ctx context.Context, s observedGroup, step Step) error {
	switch step.Action {
	case Begin:
		return r.startMachine(ctx, s, step)
	case WriteMachine:
		return r.writeMachine(ctx, s, step)
	case WriteOwner:
		return r.writeGroup(ctx, s, step.Patch, step.Events)
	case Unlock:
		return r.Lock.Release(ctx, s.cluster, step.Holder)
	case Wait:
	}
	return nil
}

func (r *Reconciler) writeMachine(ctx context.Context, s observedGroup, step Step) error {
	_, err := r.Member.Annotate(ctx, r.Member.Kinds.Machine, s.machine(step.Machine).Meta, step.Patch)
	return err
}

func (r *Reconciler) writeGroup(ctx context.Context, s observedGroup, p member.Patch, events []member.Event) error {
	if _, err := r.Member.Annotate(ctx, s.Subject.GVK, s.Subject.Meta, p); err != nil {
		return err
	}
	events = r.notices.WithoutRepeatedSkip(s.Subject.Meta, s.Marks.To, r.now(), events)
	for _, e := range events {
		log.FromContext(ctx).Info(e.Note, "reason", e.Reason)
	}
	r.Member.Record(s.Subject.GVK, s.Subject.Meta, events...)
	return nil
}

func (s observedGroup) machine(name string) capi.Machine {
	for _, m := range s.Machines {
		if m.Name == name {
			return m.Machine
		}
	}
	return capi.Machine{}
}

// kind returns the NodeGroup for a kind, and the version in which to read objects of it.
func (r *Reconciler) kind(gk schema.GroupKind) (NodeGroup, schema.GroupVersionKind, error) {
	if gk == r.Member.Kinds.MachineDeployment.GroupKind() {
		return MachineDeployment{}, r.Member.Kinds.MachineDeployment, nil
	}
	gvk, found := r.Member.Kinds.ControlPlane(capi.Ref{Group: gk.Group, Kind: gk.Kind})
	if !found {
		return nil, gvk, reconcile.TerminalError(fmt.Errorf("%s is not a supported node group kind", gk))
	}
	return ControlPlane{}, gvk, nil
}

func (r *Reconciler) now() time.Time { return r.Member.Clock.Now() }
