// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// workloadInterval is how often a workload cluster is read while an upgrade waits for it. It is not watched.
const workloadInterval = 30 * time.Second

// addEvidence applies the evidence of the management cluster, and the stored evidence of the workload cluster.
func (s *clusterSnapshot) addEvidence() {
	if s.reach.WorkloadAccess {
		s.applyEvidence(nil, "")
	} else {
		s.applyEvidence(nil, s.reach.whyNoWorkloadAccess())
	}
}

// addWorkloadEvidence reads the workload cluster if the next step depends on it. The only error is errBusy.
func (r *Reconciler) addWorkloadEvidence(ctx context.Context, s *clusterSnapshot) error {
	if !s.reach.WorkloadAccess || !s.State.Present || !s.needsWorkload() {
		return nil
	}
	w, err := r.workloadOf(ctx, s)
	switch {
	case errors.Is(err, errBusy):
		return err
	case err != nil:
		s.applyEvidence(nil, unreadable(err))
	default:
		s.countWorkloadVersions(w)
		s.applyEvidence(w, "")
	}
	s.workloadRead = true
	return nil
}

// workloadOf returns a recent read of the workload cluster. A snapshot has at most one.
func (r *Reconciler) workloadOf(ctx context.Context, s *clusterSnapshot) (*evidence.Workload, error) {
	if s.workloadRead {
		return s.nodes.workload, s.nodes.err
	}
	key := workloadKey{cluster: s.State.Cluster.UID}
	for _, g := range s.Observation.Groups {
		if g.Upgraded() {
			key.upgraded++
		}
		if s.needsRevisions() {
			key.verified += g.Verified()
			key.refreshing += len(slices.DeleteFunc(slices.Clone(g.Machines), func(m cluster.Machine) bool { return !m.InFlight }))
		}
	}
	return r.workloads.get(key, r.Clock.Now, func() (*evidence.Workload, error) { return r.dialer().readWorkload(ctx, s) })
}

func unreadable(err error) string {
	return "the workload cluster could not be read: " + fleetv1.BoundTo(200, err.Error())
}

// needsWorkload is true before a node group starts, when all are upgraded, and while the cluster waits because of
// an earlier read of the workload cluster.
func (s *clusterSnapshot) needsWorkload() bool {
	o, unfinished := s.Observation, method.Unfinished(s.Observation.Groups)
	switch {
	case s.workloadRead && s.guardsControlPlane():
		return true
	case cluster.Final(o.Phase):
		return mayRecover(s.Object) && !unfinished
	case o.Intent == policy.Withdraw:
		return false
	case policy.ReasonIs(o.Reason, policy.ForWorkload), s.workloadRead && s.installsSnap():
		return true
	case o.Intent == policy.Run:
		return !slices.ContainsFunc(o.Groups, func(g cluster.NodeGroup) bool { return g.InProgress() && !g.Held })
	}
	return !unfinished
}

// nextWorkloadRead is when to reconcile again for the sake of the workload cluster; 0 if that is not needed.
func (s *clusterSnapshot) nextWorkloadRead(step cluster.Step) time.Duration {
	if s.workloadRead && s.dependsOnWorkload(step) {
		return workloadInterval
	}
	return 0
}

// countWorkloadVersions adds the versions that only the workload cluster reports to the input of the version
// guard.
func (s *clusterSnapshot) countWorkloadVersions(w *evidence.Workload) {
	o := &s.Observation
	for _, n := range w.Unmanaged(&s.State) {
		o.OtherKubelets[cluster.Workers] = append(o.OtherKubelets[cluster.Workers], n.Kubelet)
	}
	for i, g := range o.Groups {
		if g.Role == cluster.ControlPlane && g.Summary != nil {
			o.Groups[i].SpecVersions = append(o.Groups[i].SpecVersions, w.APIServer)
		}
	}
}

// applyEvidence applies the evidence to the node groups whose machines are upgraded. w is nil unless the workload cluster was just read; unread
// is why it cannot be read, if that is known.
func (s *clusterSnapshot) applyEvidence(w *evidence.Workload, unread string) {
	o := &s.Observation
	s.evidence = map[string][]fleetv1.Evidence{}
	var all []fleetv1.Evidence
	for i := range o.Groups {
		g := &o.Groups[i]
		group, found := s.State.Group(g.ID())
		if !found || g.Gone {
			continue
		}
		subject, earlier := s.Subject(group, s.Groups[i]), s.earlierEvidence(*g)
		if subject.Workload = w; !g.Upgraded() {
			s.evidence[g.ID()] = slices.DeleteFunc(earlier, func(e fleetv1.Evidence) bool { return e.Contradiction == "" })
			s.refuseUnverifiable(*g, subject, unread)
			continue
		}
		subject.Revisions = s.expectedRevisions(group, *g)
		s.evidence[g.ID()] = evidence.Collect(subject, earlier)
		if g.Unverified = subject.Unverified(s.evidence[g.ID()]); g.Unverified != "" && unread != "" {
			g.Unverified += "; " + unread
		}
		all = append(all, s.evidence[g.ID()]...)
	}
	s.requireAllMachines()
	var notes []string
	if s.installsSnap() && len(o.Groups) > 0 {
		found, note := s.applyK8sd(w, unread)
		first := o.Groups[0].ID()
		s.evidence[first] = append(s.evidence[first], found...)
		all = append(all, found...)
		notes = []string{note, s.otherRevisions(), s.keptTemplates}
	}
	o.Evidence = evidence.Summary(&s.State, all, w, unread, notes...)
}

// requireAllMachines keeps a cluster from succeeding while it has machines that belong to no node group, or pools that cannot be read.
func (s *clusterSnapshot) requireAllMachines() {
	groups := s.Observation.Groups
	if i := slices.IndexFunc(groups, func(g cluster.NodeGroup) bool { return !g.Gone }); i >= 0 && !method.Unfinished(s.Observation.Groups) {
		remaining := s.State.WithoutDeletedPools()
		remaining.Machines = slices.DeleteFunc(slices.Clone(remaining.Machines), func(m capi.Machine) bool { return m.Deleting })
		groups[i].Unverified = cmp.Or(groups[i].Unverified, remaining.Unaccounted())
	}
}

// earlierEvidence returns the stored results of the workload cluster, for as long as the hub may read it again.
func (s *clusterSnapshot) earlierEvidence(g cluster.NodeGroup) []fleetv1.Evidence {
	return slices.DeleteFunc(slices.Clone(s.Progress(g).Evidence), func(e fleetv1.Evidence) bool {
		return !evidence.FromWorkload(e) || !s.reach.WorkloadAccess
	})
}

// refuseUnverifiable keeps a node group from getting a target that no source could confirm.
func (s *clusterSnapshot) refuseUnverifiable(g cluster.NodeGroup, subject evidence.Subject, unread string) {
	if subject.NeedsWorkload() && unread != "" && g.Replacement.Spec == cluster.SpecOutdated {
		s.Observation.Refused = cmp.Or(s.Observation.Refused, subject.Unverified(nil)+", so its upgrade could not be verified; "+unread)
	}
}

func (s *clusterSnapshot) dependsOnWorkload(step cluster.Step) bool {
	awaitsRevision := s.needsRevisions() && step.Phase == policy.Progressing
	awaitsK8sd := s.Observation.K8sd.State != "" || s.guardsControlPlane()
	return policy.ReasonIs(step.Reason, policy.ForWorkload) || s.awaitsPoolNodes() || awaitsRevision || awaitsK8sd
}
