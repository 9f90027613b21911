// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// readChecks adds the checks of a rollout to a snapshot.
func (r *Reconciler) readChecks(ctx context.Context, s *clusterSnapshot, ro *fleetv1.Rollout, now time.Time) error {
	cu := s.Object
	if len(ro.Status.Checks) == 0 || ro.UID != cu.Spec.Rollout.UID {
		return nil
	}
	specs, err := kube.Shared[fleetv1.Check](ctx, r.Hub, cu.Namespace)
	if err != nil {
		return err
	}
	if s.runs, err = check.RunsOfUpgrade(ctx, r.Hub, cu.Namespace, cu.Name); err != nil {
		return err
	}
	s.checks = model.NewChecks(ro, ro.Status.Checks, specs, s.runs)
	s.checks.Verified = verifiedMachines(s.Observation.Groups)
	s.checks.Refreshed = refreshedMachines(&s.Observation)
	s.Observation.Checks = impossibleChecks(s, checksBetweenMachines(ro, cu, now))
	for _, run := range s.checks.OfUpgrade(cu, now) {
		s.Observation.Checks = append(s.Observation.Checks, s.checks.State(run, cu.Path()))
	}
	return cmp.Or(s.findDeniedCheck(ctx, r.Hub, now), s.findUnrecordedRollback(ctx, r.Hub))
}

// findUnrecordedRollback sets Observation.Unrecorded. The rollout records a rollback in the upgrade that it undoes once the
// BeforeCluster checks have passed.
func (s *clusterSnapshot) findUnrecordedRollback(ctx context.Context, hub client.Reader) error {
	rollback := s.checks.Rollout.Spec.Rollback
	if rollback == nil {
		return nil
	}
	undone := &fleetv1.ClusterUpgrade{}
	err := hub.Get(ctx, client.ObjectKey{Namespace: s.Object.Namespace, Name: rollback.Upgrade}, undone, client.UnsafeDisableDeepCopy)
	s.Observation.Unrecorded = err == nil && undone.Spec.RolledBackBy != s.checks.Rollout.Name
	return client.IgnoreNotFound(err)
}

// findDeniedCheck sets Observation.DeniedCheck. It stops neither a rollback nor an upgrade that has reached a node group, because
// waiting would leave those clusters broken or half upgraded.
func (s *clusterSnapshot) findDeniedCheck(ctx context.Context, hub client.Reader, now time.Time) error {
	cu := s.Object
	level, name := s.checks.NeededAccess(cu)
	reached := slices.ContainsFunc(s.Observation.Groups, func(o cluster.NodeGroup) bool { return !o.GrantedAt.IsZero() })
	if name == "" || reached || s.checks.Rollout.IsRollback() || model.Bypasses(cu, fleetv1.BypassChecks, now) {
		return nil
	}
	mc := &fleetv1.ManagementCluster{}
	err := hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.ManagementCluster}, mc, client.UnsafeDisableDeepCopy)
	if !mc.Spec.WorkloadAccess.Allows(level) {
		s.Observation.DeniedCheck = fmt.Sprintf("check %s cannot run: management cluster %s is not registered with --workload-access=%s",
			name, cu.Spec.ManagementCluster, level)
	}
	return client.IgnoreNotFound(err)
}

// verifiedMachines describes the verified machines, whatever their order. A node group without Machines has only their number.
func verifiedMachines(groups []cluster.NodeGroup) string {
	var all []string
	for _, o := range groups {
		all = append(all, fmt.Sprint(o.ID(), "=", o.Verified()))
		for _, m := range o.Machines {
			if m.Verified.Good() {
				all = append(all, m.Name+"="+m.Kubelet)
			}
		}
	}
	slices.Sort(all)
	return strings.Join(all, ",")
}

// requestChecks requests the runs that a step waits for, and stops the others. Their names follow from the stored
// status of cu.
func (r *Reconciler) requestChecks(ctx context.Context, s *clusterSnapshot, cu *fleetv1.ClusterUpgrade, step cluster.Step, now time.Time) error {
	wanted := slices.DeleteFunc(s.checks.OfUpgrade(cu, now), func(run *fleetv1.CheckRun) bool {
		if run.Spec.RecordsBaseline && s.isUnchangedInReview(now) {
			return false
		}
		unclaimed := step.Phase == policy.Deferred && s.checks.Runs[run.Name] == nil
		return policy.CheckPoint(run.Spec.At) != step.Checks || unclaimed
	})
	return check.SyncRuns(ctx, r.Hub, wanted, slices.DeleteFunc(s.runs, func(run *fleetv1.CheckRun) bool { return !check.IsUpgradeRun(run) }))
}
