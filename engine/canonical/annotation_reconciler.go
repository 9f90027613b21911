// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package canonical

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// The code in annotation*.go answers the annotation of Canonical Kubernetes where Canonical's controllers are absent. It is an
// adapter: it turns each request into one under the engine's own key, and copies the result back. It never sets Canonical's request
// or change ID.
//
// The request of a Machine goes through its node group too, so that the lock, the quorum rules and the version guard apply.

// recheckInterval applies to a cluster with a request, because Leases are not watched.
const recheckInterval = 10 * time.Second

// Reconciler handles the requests of one Cluster at a time.
type Reconciler struct {
	Member member.Member
	// ControllersAbsent means that a user has declared that. Otherwise requests only get a warning.
	ControllersAbsent bool

	unanswered unanswered
	notices    member.NoticeLog
}

// Reconcile makes at most one write, whose event leads to the next.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	c, found, err := r.Member.Cluster(ctx, r.Member.Cache, req.NamespacedName)
	if err != nil || !found {
		r.unanswered.forget(req.NamespacedName)
		return reconcile.Result{}, err
	}
	machines, err := r.Member.Machines(ctx, r.Member.Cache, c.Key())
	if err != nil {
		return reconcile.Result{}, err
	}
	groups, err := r.groups(ctx, c, machines)
	if err != nil {
		return reconcile.Result{}, err
	}
	objects := r.withRequests(groups)
	if len(objects) == 0 {
		r.unanswered.forget(c.Key())
		return reconcile.Result{}, nil
	}

	o, now := others{declaredAbsent: r.ControllersAbsent, claimed: IsClaimed(c)}, r.Member.Clock.Now()
	o.leases, o.leasesErr = Leases(ctx, r.Member.Live)
	mode, warning := o.mode(now)
	if warning != "" || mode == answer {
		for _, due := range r.unanswered.due(c.Key(), objects, now) {
			r.Member.Record(due.gvk, due.Meta, due.explain(c, warning))
		}
	}
	if mode == unknown || c.IsPaused() {
		return reconcile.Result{RequeueAfter: recheckInterval}, nil
	}
	for i := range groups {
		groups[i].mode = mode
	}
	if _, err := member.RetryIfStale(r.write(ctx, r.next(groups, machines, now))); err != nil {
		return reconcile.Result{}, err
	}
	return reconcile.Result{RequeueAfter: recheckInterval}, nil
}

// object is a node group or a Machine.
type object struct {
	capi.Meta
	gvk schema.GroupVersionKind
	// group is the node group itself, or that of the Machine.
	group group
}

// change is a patch of annotations. failure explains the status failed of a Machine.
type change struct {
	object
	patch   member.Patch
	failure string
}

// next returns the first change that is due, or the zero value. Machines come first, so that they are done before their node group.
func (r *Reconciler) next(groups []group, machines []capi.Machine, now time.Time) change {
	var all []change
	for _, g := range groups {
		for _, m := range g.machines {
			patch, failure := g.machinePatch(m, machines, now)
			all = append(all, change{object{m.Meta, r.Member.Kinds.Machine, g}, patch, failure})
		}
		if g.Name != "" {
			all = append(all, change{object: object{g.Meta, g.gvk, g}, patch: g.patch()})
		}
	}
	for _, c := range all {
		if c.patch = c.patch.Reduced(c.Annotations); len(c.patch) > 0 && !c.Paused && !c.Deleting {
			return c
		}
	}
	return change{}
}

func (r *Reconciler) write(ctx context.Context, c change) error {
	if _, err := r.Member.Annotate(ctx, c.gvk, c.Meta, c.patch); err != nil {
		return err
	}
	r.Member.Record(c.gvk, c.Meta, r.notices.WithoutRepeatedSkip(c.Meta, c.Annotations[theirs.To], r.Member.Clock.Now(), c.events())...)
	return nil
}

// events returns the Kubernetes events about a change that the engine's other controllers do not record.
func (c change) events() []member.Event {
	request := theirs.Read(c.Annotations)
	_, endsRequest := c.patch[theirs.To]
	isFailedAttempt := c.Annotations[own.Status] == protocol.StatusFailed
	switch {
	case endsRequest && c.Annotations[protocol.AdoptedKey] == "":
		return []member.Event{member.SkippedNotice(request.To, c.group.Name), member.DoneNotice()}
	case c.patch[theirs.Status] == protocol.StatusFailed && c.failure != "" && !isFailedAttempt:
		return []member.Event{member.FailedNotice(c.failure)}
	}
	return nil
}

// groups returns the control plane, then the MachineDeployments, and then the workers without one.
func (r *Reconciler) groups(ctx context.Context, c capi.Cluster, machines []capi.Machine) (all []group, err error) {
	slices.SortFunc(machines, func(a, b capi.Machine) int { return strings.Compare(a.Name, b.Name) })
	machinesOf := func(controlPlane bool, deployment string) []capi.Machine {
		return slices.DeleteFunc(slices.Clone(machines), func(m capi.Machine) bool {
			return m.Deleting || m.ControlPlane != controlPlane || m.Deployment != deployment
		})
	}
	if gvk, supported := r.Member.Kinds.ControlPlane(c.ControlPlaneRef); supported {
		cp := capi.Object(gvk)
		switch err := r.Member.Cache.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: c.ControlPlaneRef.Name}, cp); {
		case err == nil:
			all = append(all, group{Meta: capi.ParseControlPlane(cp).Meta, gvk: gvk, machines: machinesOf(true, "")})
		case client.IgnoreNotFound(err) != nil:
			return nil, fmt.Errorf("reading the control plane of cluster %s: %w", c.Key(), err)
		}
	}
	pools := capi.List(r.Member.Kinds.MachineDeployment)
	if err := r.Member.Cache.List(ctx, pools, client.InNamespace(c.Namespace), client.MatchingLabels{capi.ClusterNameLabel: c.Name}); err != nil {
		return nil, fmt.Errorf("listing the MachineDeployments of cluster %s: %w", c.Key(), err)
	}
	for i := range pools.Items {
		pool := capi.ParseMachineDeployment(&pools.Items[i])
		all = append(all, group{Meta: pool.Meta, gvk: r.Member.Kinds.MachineDeployment, machines: machinesOf(false, pool.Name)})
	}
	return append(all, group{machines: machinesOf(false, "")}), nil
}

// withRequests returns the objects that have a request, or the record of one.
func (r *Reconciler) withRequests(groups []group) (all []object) {
	for _, g := range groups {
		all = append(all, object{g.Meta, g.gvk, g})
		for _, m := range g.machines {
			all = append(all, object{m.Meta, r.Member.Kinds.Machine, g})
		}
	}
	return slices.DeleteFunc(all, func(o object) bool { return !isInvolved(o.Annotations) })
}

func isInvolved(annotations map[string]string) bool {
	return theirs.Read(annotations).HasTo || annotations[protocol.AdoptedKey] != ""
}
