// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// clusterSnapshot is the state of a cluster at one moment: the input of the decision, and the objects that the writes refer
// to.
type clusterSnapshot struct {
	method.Upgrade

	reach  Reach
	method method.Method
	checks model.Checks
	runs   []*fleetv1.CheckRun
	// evidence says what has verified each node group, by its ID. workloadRead means that a read of the workload cluster was attempted.
	evidence     map[string][]fleetv1.Evidence
	workloadRead bool
	// nodes is the read of the workload cluster that the observation is based on; zero if it needs none.
	nodes workloadResult
	// whole is State with the machines that k8sd refuses.
	whole workload.ClusterState
	// k8sdUpgrade is k8sd's Upgrade object that Observation.K8sd describes.
	k8sdUpgrade evidence.K8sdUpgrade
	// keptTemplates names the pools whose release the hub does not set despite its permission.
	keptTemplates string
	// overdue means that the wait in its status has exceeded its patience.
	overdue bool
	// podsChecked means that the observation has everything to find the cause of a blocked drain.
	podsChecked bool
	// unreadyBefore is the value of status.unreadyBefore.
	unreadyBefore []fleetv1.WorkloadPods
}

// holdOf converts the reason why the rollout holds a cluster.
func holdOf(w *fleetv1.Waiting) policy.Waiting {
	if w == nil {
		return policy.Waiting{}
	}
	return policy.Waiting{Reason: w.Reason, Message: w.Message, Until: fleetv1.Instant(w.Until)}
}

// notAfterRole is the role of the machines that the end of the intent (notAfter) is calculated for.
func notAfterRole(cu *fleetv1.ClusterUpgrade) cluster.Role {
	if cu.Spec.NotAfter == nil {
		return ""
	}
	return cmp.Or(cluster.Role(cu.Spec.NotAfterFor), cluster.NoRole)
}

// observe combines a ClusterUpgrade and the state of its management cluster into a snapshot.
func observe(cu *fleetv1.ClusterUpgrade, reach Reach, w workload.ClusterState, d drive.Member) *clusterSnapshot {
	empty := clusterSnapshot{reach: reach, Object: cu, Writer: d}
	return empty.observeAgain(w)
}

// observeAgain returns a new snapshot with another state of the cluster. It keeps the reads of the repository, the templates and the Nodes.
func (s *clusterSnapshot) observeAgain(w workload.ClusterState) *clusterSnapshot {
	cu, reach := s.Object, s.reach
	w.WorkloadAccess = reach.WorkloadAccess
	w.Sealer = reach.sealer
	state, unjoined := withoutRefusedMachines(cu, reach, s.nodes.workload.Complete(w))
	next := &clusterSnapshot{
		reach: reach, method: methodFor(cu), nodes: s.nodes, whole: w,
		Object: cu, Groups: nodeGroups(cu, w), State: state, Writer: s.Writer, Repository: s.Repository, Templates: s.Templates,
		Engine:        method.Engine{Hub: reach.Hub, Absent: reach.EngineAbsent, ProviderAbsent: reach.ProviderAbsent, Batches: reach.batches},
		NodeRevisions: s.nodes.workload.Revisions(w.Machines),
	}
	next.setObservation(unjoined)
	return next
}

func (s *clusterSnapshot) setObservation(unjoined string) {
	cu, w := s.Object, &s.State
	s.Observation = baseObservation(cu, s.reach, w)
	s.Observation.Unjoined = unjoined
	s.Observation.EngineTooOld = s.reach.engineTooOld
	s.Observation.DrainNotPermitted = s.reach.drainNotPermitted
	if w.Present {
		s.Observation.Deferral.OwnerRequest = cluster.ReadOwnerRequest(w.Cluster.Annotations, fleetv1.DeferUntilAnnotation, fleetv1.HoldAnnotation)
		remaining := w.WithoutDeletedPools()
		s.Observation.Claim, s.Observation.Health = claimOn(w.Cluster, s.Writer.Holder), method.Verdict(remaining.Health())
		_, withoutNodes := remaining.WithoutNodes()
		s.Observation.HealthNeedsAction = withoutNodes || remaining.Unaccounted() != ""
		s.Observation.OtherKubelets, s.Observation.Quorum = s.otherKubelets(), quorum(cu, &remaining)
	}
	s.Observation = s.method.Observe(s.Upgrade)
	s.observeTemplateReleases()
	if hasProgressed(cu, s.Observation.Groups) {
		s.Observation.Blocked = policy.Clock{}
		s.Observation.BlockedAttempt = cluster.BlockedAttempt{}
	}
}

// baseObservation has the fields that are copied from a ClusterUpgrade and its Cluster.
func baseObservation(cu *fleetv1.ClusterUpgrade, reach Reach, w *workload.ClusterState) cluster.Observation {
	return cluster.Observation{
		Method:           model.Method(cu.Spec.ClusterAPI),
		Intent:           policy.Intent(cu.Spec.Intent),
		Hold:             holdOf(cu.Spec.Hold),
		NotAfter:         fleetv1.Instant(cu.Spec.NotAfter),
		NotAfterFor:      notAfterRole(cu),
		NotAfterPool:     cu.Spec.NotAfterPool,
		Recheck:          cu.Spec.Recheck,
		RolledBackBy:     cu.Spec.RolledBackBy,
		Order:            policy.Order(cu.Spec.Upgrade.Order),
		NotBefore:        fleetv1.Instant(cu.Spec.Upgrade.RefreshedAfter),
		ProgressDeadline: ptr.Deref(cu.Spec.Upgrade.ProgressDeadline, metav1.Duration{}).Duration,
		Worked:           outcome.Worked(cu.Status),
		Blocked:          outcome.Blocked(cu.Status),
		BlockedAttempt:   cluster.BlockedAttempt(ptr.Deref(cu.Status.BlockedAttempt, fleetv1.BlockedAttempt{})),
		Claimed:          cu.Status.Claimed,
		FailedRequest:    outcome.FailedRequest(cu.Status.FailedRequest),
		Recovery:         cluster.Recovery{Last: outcome.LocalFailure(cu.Status.LocalFailure), Retried: cu.Spec.Retries > 0},
		NoInstance:       cu.Status.NoInstance,
		Rewrites:         int(cu.Status.Rewrites),
		WaveOpen:         reach.WaveOpen,
		Deferral: cluster.Deferral{
			Since: cmp.Or(fleetv1.Instant(cu.Status.DeferredSince), reach.deferredSince),
			Max:   deferralMax(cu),
		},
		BeforeStart:      cluster.BeforeStart(cu.Spec.Upgrade.BeforeStart),
		UnreachableSince: reach.UnreachableSince,
		Phase:            policy.ClusterPhase(cu.Status.Phase),
		Reason:           cu.Status.Reason,
		Message:          cu.Status.Message,
		Fault:            cu.Status.Fault(),
		Since:            fleetv1.Instant(cu.Status.Since),
		LastError:        cu.Status.LastError,
		Settled:          cu.Status.Settled,
		StartedAt:        fleetv1.Instant(cu.Status.StartedAt),
		VerifiedSince:    fleetv1.Instant(cu.Status.ProvenSince),
		Reachable:        reach.Ready,
		ReachMessage:     reach.Message,
		Access:           reach.Access,
		Present:          w.Present,
		Deleting:         w.Cluster.Deleting,
		Paused:           w.Cluster.IsPaused(),
	}
}

func bypasses(cu *fleetv1.ClusterUpgrade, b fleetv1.Bypass) bool {
	return cu.Spec.Urgent != nil && slices.Contains(cu.Spec.Urgent.Bypass, b)
}

// quorum returns the value of cluster.Observation.Quorum.
func quorum(cu *fleetv1.ClusterUpgrade, w *workload.ClusterState) *cluster.Verdict {
	if !cu.Spec.Repair && !bypasses(cu, fleetv1.BypassHealth) {
		return nil
	}
	if method.UnreadyFirst(cu) {
		return new(method.Verdict(workload.RepairHealth(w)))
	}
	return new(method.Verdict(w.QuorumHealth()))
}

// expireBypass requires full health again if an UpgradeNow action has expired before the cluster has started.
func (s *clusterSnapshot) expireBypass(now time.Time) {
	if cu := s.Object; !cu.Spec.Repair && cu.Spec.Urgent != nil && cu.Status.StartedAt == nil && !now.Before(cu.Spec.Urgent.Until.Time) {
		s.Observation.Quorum = nil
	}
}

// deferralMax returns how long the cluster owner may defer the upgrade. It is zero if an urgent upgrade bypasses
// deferrals.
func deferralMax(cu *fleetv1.ClusterUpgrade) time.Duration {
	if bypasses(cu, fleetv1.BypassDeferral) {
		return 0
	}
	return ptr.Deref(cu.Spec.Upgrade.DeferralMax, metav1.Duration{Duration: fleetv1.DefaultDeferralMax}).Duration
}

// nodeGroups returns the planned node groups and the pools that were added later, whose machines must also be verified
// before the upgrade succeeds (invariant "Unknown is never success").
func nodeGroups(cu *fleetv1.ClusterUpgrade, w workload.ClusterState) []fleetv1.UpgradeOwner {
	planned := cu.Spec.Owners
	if cu.Spec.Upgrade.Order == fleetv1.OrderControlPlaneOnly || cu.Spec.Partial || len(planned) == 0 {
		return planned
	}
	all := slices.Clone(planned)
	for _, o := range w.Groups {
		joined := method.Planned(o, planned[0].Target, planned[0].Version)
		same := func(p fleetv1.UpgradeOwner) bool { return p.Kind == joined.Kind && p.Name == joined.Name }
		if !o.ControlPlane && !slices.ContainsFunc(planned, same) {
			all = append(all, joined)
		}
	}
	if slices.ContainsFunc(all, func(o fleetv1.UpgradeOwner) bool { return o.Kind == capi.MachinePoolKind }) { // the rollout computes notAfter for the first unfinished one
		slices.SortStableFunc(all, func(a, b fleetv1.UpgradeOwner) int {
			return cmp.Or(cmp.Compare(a.Role, b.Role), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name))
		})
	}
	return all
}

// otherKubelets are the kubelet versions of machines that are not upgraded.
func (s *clusterSnapshot) otherKubelets() map[cluster.Role][]string {
	versions := map[cluster.Role][]string{}
	var planned []workload.NodeGroup
	for _, p := range s.Groups {
		if g, found := s.State.Group(p.Kind + "/" + p.Name); found {
			planned = append(planned, g)
		}
	}
	for _, g := range slices.Concat(s.State.Groups, s.State.Excluded) {
		if role := cluster.Role(method.Planned(g, "", "").Role); g.Summary != nil && !slices.ContainsFunc(planned, func(p workload.NodeGroup) bool { return p.ID() == g.ID() }) {
			versions[role] = slices.AppendSeq(versions[role], maps.Keys(g.Summary.Versions))
		}
	}
	for _, m := range slices.Concat(s.State.Machines, s.State.ExcludedMachines) {
		if slices.ContainsFunc(planned, func(g workload.NodeGroup) bool { return g.Owns(m) }) {
			continue
		}
		role := cluster.Workers
		if m.ControlPlane {
			role = cluster.ControlPlane
		}
		versions[role] = append(versions[role], m.KubeletVersion)
	}
	return versions
}

// hasProgressed reports whether a machine was upgraded since the last status: the hub may not have run meanwhile.
func hasProgressed(cu *fleetv1.ClusterUpgrade, groups []cluster.NodeGroup) bool {
	done := 0
	for _, o := range cu.Status.Owners {
		done -= int(o.Done)
	}
	for _, o := range groups {
		if !o.Gone {
			done += o.Verified()
		}
	}
	return done > 0
}

// claimOn reads the claim on a cluster. An unreadable claim counts as another holder's.
func claimOn(c capi.Cluster, h drive.Holder) cluster.Claim {
	claim, found, err := drive.ClaimOf(c)
	switch {
	case err == nil && !found:
		return cluster.Claim{State: cluster.ClaimNone}
	case err == nil && claim.HeldBy(h):
		return cluster.Claim{State: cluster.ClaimOurs, By: claim.By(), Since: claim.Since}
	default:
		return cluster.Claim{State: cluster.ClaimOther, By: claim.By(), Since: claim.Since}
	}
}
