// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// Member writes to a management cluster.
type Member struct {
	// Client writes; Live reads without a cache.
	Client client.Client
	Live   client.Reader
	Kinds  capi.Kinds
	// MayWrite returns an error when this hub may no longer be the leader.
	MayWrite func() error
	Holder   Holder
	// Unclaimed allows writes to a cluster that has no claim. It is for the removal of obsolete holds only.
	Unclaimed bool
	// MinorUpgrade is recorded with the claim, unless it is the zero value.
	MinorUpgrade fleetv1.MinorUpgradeRecord
}

// NodeGroup is an observed node group, with the target and plan to write to it.
type NodeGroup struct {
	capi.Meta
	GVK    schema.GroupVersionKind
	Target string
	Plan   protocol.Plan
	Goal   protocol.Goal
	// Template is the machine template to move to when Cluster API replaces the machines. Without a name the node
	// group keeps its own.
	Template capi.Template
}

// TakeClaim writes our claim on a cluster that has none. The cluster is read live, and the write fails if it has
// changed since. ErrClaimLost means that another upgrade holds the claim.
func (m Member) TakeClaim(ctx context.Context, seen capi.Cluster, now time.Time) error {
	c, claim, found, err := m.readClaim(ctx, seen)
	switch {
	case err != nil:
		return err
	case found && !claim.HeldBy(m.Holder):
		return fmt.Errorf("cluster %s is claimed by %s: %w", c.Key(), claim.By(), ErrClaimLost)
	case found:
		return nil
	}
	write := set(ClaimKey, newClaim(m.Holder, c.UID, now))
	if record := m.MinorUpgrade; record.Version != "" {
		record.Since = fleetv1.WholeSeconds(now)
		record.CheckFailed = workload.MinorUpgrade(c).CheckFailed
		write[fleetv1.MinorUpgradeAnnotation] = new(workload.RecordMinorUpgrade(c, record))
	}
	if protocol.CopiedClaim(c.Annotations, string(c.UID)) {
		write[protocol.StartBeforeKey] = nil // or the new claim would make it valid
	}
	return m.patch(ctx, m.Kinds.Cluster, c.Meta, write)
}

// SetPermission allows the engine to start machines until a time. A time in the past ends the permission.
func (m Member) SetPermission(ctx context.Context, seen capi.Cluster, until time.Time) error {
	permission := set(protocol.StartBeforeKey, protocol.FormatStartBefore(until))
	// The claim is on the same object, so the resourceVersion of the patch verifies it. That saves a Freeze one request for each cluster.
	if claim, found, _ := ClaimOf(seen); found && claim.HeldBy(m.Holder) && len(permission.withoutUnchanged(seen.Annotations)) > 0 {
		if err := m.patch(ctx, m.Kinds.Cluster, seen.Meta, permission); !errors.Is(err, ErrStale) {
			return err
		}
	}
	c, err := m.readClaimed(ctx, seen)
	if err != nil {
		return err
	}
	return m.patch(ctx, m.Kinds.Cluster, c.Meta, permission)
}

// Grant sets the target of a node group and the plan and goal for the engine, in one patch.
func (m Member) Grant(ctx context.Context, seen capi.Cluster, o NodeGroup) error {
	write := changes{
		protocol.Own.To: &o.Target, protocol.PlanKey: new(o.Plan.Format()), protocol.GoalKey: nil, protocol.HolderKey: new(m.Holder.String()),
	}
	if goal := o.Goal.Format(); goal != "" {
		write[protocol.GoalKey] = &goal
	}
	return m.patchGroup(ctx, seen, o, write)
}

// Withdraw removes a node group's target. The engine finishes the current machine and then stops.
func (m Member) Withdraw(ctx context.Context, seen capi.Cluster, o NodeGroup) error {
	return m.patchGroup(ctx, seen, o, remove(
		protocol.Own.To, protocol.Own.Status, protocol.PlanKey, protocol.GoalKey, protocol.HolderKey, protocol.WaitingKey))
}

// Settle cleans up after a finished upgrade. It removes our annotations from node groups, then the protocol
// annotations from machines that are not being refreshed, and then the permission (invariant "Nothing is left
// behind"). The release and the record of the last refresh stay.
func (m Member) Settle(ctx context.Context, seen capi.Cluster, groups []NodeGroup, machines []capi.Machine) error {
	c, err := m.readClaimed(ctx, seen)
	if err != nil {
		return err
	}
	for _, o := range groups {
		if _, ours := o.Annotations[protocol.HolderKey]; !ours {
			continue
		}
		write := remove(protocol.PlanKey, protocol.GoalKey, protocol.HolderKey, protocol.Own.To, protocol.WaitingKey)
		if err := m.patch(ctx, o.GVK, o.Meta, write); err != nil {
			return err
		}
	}
	for _, machine := range machines {
		if err := m.patch(ctx, m.Kinds.Machine, machine.Meta, leftovers(machine.Annotations)); err != nil {
			return err
		}
	}
	return m.patch(ctx, m.Kinds.Cluster, c.Meta, remove(protocol.StartBeforeKey))
}

// leftovers are the annotations to remove from a machine that is not being refreshed.
func leftovers(annotations map[string]string) changes {
	keys := []string{protocol.PlanKey, protocol.GoalKey, protocol.HolderKey, protocol.AttemptKey}
	if _, ours := annotations[protocol.SkipRemediationKey]; ours {
		keys = append(keys, protocol.SkipRemediationKey)
		if annotations[capi.SkipRemediationAnnotation] == "" { // Any other value was set by a user.
			keys = append(keys, capi.SkipRemediationAnnotation)
		}
	}
	if of := protocol.OnMachine; of.Read(annotations).State() != protocol.Idle {
		keys = append(keys, of.To, of.Status, of.ChangeID, of.LastFailed)
	}
	if protocol.ReadInstalled(annotations).Target != "" { // agents of earlier releases do not remove it
		keys = append(keys, protocol.ClearedReleaseKey)
	}
	write := remove(keys...)
	maps.Copy(write, unrevokedRequest(annotations))
	return write
}

// unrevokedRequest removes a request to the provider that the engine has not revoked in time, as in a paused
// cluster. Without the engine's annotations beside it, it would count as that of another client forever.
func unrevokedRequest(annotations map[string]string) changes {
	theirs, request := protocol.Provider, protocol.ParseRequest(annotations[protocol.RequestKey])
	marks := theirs.Read(annotations)
	if _, ours := annotations[protocol.Own.To]; !ours || request.Target == "" || marks.To != request.Target {
		return nil
	}
	return remove(theirs.To, theirs.Status, theirs.ChangeID, theirs.LastFailed)
}

// HasLeftovers reports whether Settle would write to a machine.
func HasLeftovers(machine capi.Machine) bool {
	return len(leftovers(machine.Annotations).withoutUnchanged(machine.Annotations)) > 0
}

// ReleaseClaim removes our claim from a cluster. It never removes another holder's claim.
func (m Member) ReleaseClaim(ctx context.Context, seen capi.Cluster) error {
	c, claim, found, err := m.readClaim(ctx, seen)
	if err != nil || !found || !claim.HeldBy(m.Holder) {
		return err
	}
	return m.patch(ctx, m.Kinds.Cluster, c.Meta, remove(ClaimKey, protocol.StartBeforeKey))
}

// readClaimed reads the cluster without the cache and fails if the claim is not ours. It must precede every write
// after the first (invariant "One claim").
func (m Member) readClaimed(ctx context.Context, seen capi.Cluster) (capi.Cluster, error) {
	c, claim, found, err := m.readClaim(ctx, seen)
	switch {
	case err != nil:
		return capi.Cluster{}, err
	case !found && m.Unclaimed:
	case !found:
		return capi.Cluster{}, fmt.Errorf("the claim on cluster %s was removed: %w", c.Key(), ErrClaimLost)
	case !claim.HeldBy(m.Holder):
		return capi.Cluster{}, fmt.Errorf("cluster %s is claimed by %s: %w", c.Key(), claim.By(), ErrClaimLost)
	}
	return c, nil
}

// readClaim reads the cluster and its claim without the cache. It fails if another object has its name now
// (invariant "Identity").
func (m Member) readClaim(ctx context.Context, seen capi.Cluster) (capi.Cluster, Claim, bool, error) {
	o := capi.Object(m.Kinds.Cluster)
	if err := m.Live.Get(ctx, seen.Key(), o); err != nil {
		return capi.Cluster{}, Claim{}, false, fmt.Errorf("reading cluster %s: %w", seen.Key(), err)
	}
	c := capi.ParseCluster(o)
	if c.UID != seen.UID {
		return capi.Cluster{}, Claim{}, false, fmt.Errorf("cluster %s was re-created: %w", seen.Key(), ErrStale)
	}
	claim, found, err := ClaimOf(c)
	return c, claim, found, err
}
