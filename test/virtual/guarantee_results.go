// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// This file has the guarantees about what the hub reports (7), and that it gets anywhere (8).

func (h *history) judgeSuccess(u *seenUpgrade) {
	h.report(u, "succeeds", guarantee(7, h.lacksTarget(u)), guarantee(7, h.endsOnOtherImage(u)), guarantee(7, h.lacksMergedTarget(u)))
	for _, later := range h.upgrades {
		if later.clusterUID == u.clusterUID && h.isCorrection(later) && u.changed && later.changedAt.After(u.changedAt) {
			h.report(u, "succeeds", guarantee(7, "it runs a correction instead of its target"))
		}
	}
	if u.changed {
		h.report(u, "succeeds", guarantee(7, h.lacksCheck(u, fleetv1.AfterCluster)))
	}
}

// lacksTarget returns what the nodes of the included node groups lack.
func (h *history) lacksTarget(u *seenUpgrade) string {
	if h.isRollback(u) && !h.isCorrection(u) {
		return ""
	}
	order := cmp.Or(u.plannedWith.Upgrade, &fleetv1.PolicyUpgrade{}).Order
	c := h.env.view(u.server, u.cluster)
	var problems []string
	for _, g := range c.includedGroups() {
		omitting := fleetv1.OrderControlPlaneOnly
		if g.isControlPlane() {
			omitting = fleetv1.OrderWorkersOnly
		}
		if order != omitting {
			problems = append(problems, c.nodesNotAt(g, h.env.completed(h.targetOf(u)))...)
		}
	}
	return strings.Join(problems, "; ")
}

// completed gives a target in place the version that its channel installs.
func (e *Env) completed(t fleetv1.Target) fleetv1.Target {
	if t.Channel != nil && strings.Count(t.Version, ".") < 2 {
		t.Version = e.Releases["channel="+*t.Channel]
	}
	return t
}

// judgeFaults finds a cluster that a policy keeps reporting as broken, although it has no fault.
func (h *history) judgeFaults(p *fleetv1.RolloutPolicy) {
	for _, u := range h.upgrades {
		j := h.env.members[u.server].judge
		isFalselyBroken := func() finding {
			isBroken := slices.ContainsFunc(h.policies[p.UID].Status.Episodes, func(e fleetv1.Episode) bool {
				return e.Kind == fleetv1.EpisodeBroken && e.Until == nil && e.Cluster == u.path() && e.Rollout == h.rollouts[u.rollout].Name
			})
			if !isBroken || h.hasFault(u) {
				return finding{}
			}
			return guarantee(7, "its nodes are ready, and no check fails")
		}
		if u.policy == p.UID && j != nil && j.env == h.env && isFalselyBroken().text != "" {
			j.expect(u.cluster+" is reported as broken", pollTime, func() bool { return h.env.members[u.server].Unreachable == "" }, isFalselyBroken)
		}
	}
}

// hasFault reports whether a cluster lacks a ready node or control plane, or has failed a check that has not passed since.
func (h *history) hasFault(u *seenUpgrade) bool {
	for k := range h.failing {
		if k.cluster == u.clusterUID {
			return true
		}
	}
	isUnhealthy := func(g *group) bool {
		ready, isReported, _ := unstructured.NestedBool(g.object.Object, "status", "ready") // A hosted control plane has no nodes.
		return g.degraded() || len(g.machines) != g.replicas() || isReported && !ready
	}
	return slices.ContainsFunc(h.env.view(u.server, u.cluster).groups, isUnhealthy) || h.env.Workloads(u.server, u.cluster) == WorkloadsBroken
}

// clusterCheck is a check after the upgrades of a cluster.
type clusterCheck struct {
	cluster types.UID
	check   string
}

func (h *history) observeFault(run *fleetv1.CheckRun) {
	isBefore := run.Spec.At == fleetv1.BeforeWave || run.Spec.At == fleetv1.BeforeCluster || run.Spec.RecordsBaseline
	if run.Spec.Cluster == nil || isBefore {
		return
	}
	k := clusterCheck{run.Spec.Cluster.UID, run.Spec.Check}
	if run.Status.Result == fleetv1.CheckFailed {
		h.failing[k] = true
	} else if run.Status.Result == fleetv1.CheckPassed {
		delete(h.failing, k)
	}
}

// judgeRecord compares the history of a Rollout with what has happened to its clusters.
func (h *history) judgeRecord(record *fleetv1.RolloutRecord) {
	for _, u := range h.upgrades {
		i := slices.IndexFunc(record.Spec.Clusters, func(c fleetv1.RecordedCluster) bool { return c.Name == u.path() })
		if u.rollout != record.Spec.Rollout.UID || i < 0 {
			continue
		}
		recorded := record.Spec.Clusters[i]
		if recorded.Result == fleetv1.UpgradeSucceeded && u.succeededAt.IsZero() {
			h.report(u, "is recorded", guarantee(7, "it has never run the target"))
		}
		if u.changed && recorded.StartedAt == nil && len(recorded.To) == 0 {
			h.report(u, "is recorded", guarantee(7, "the record omits that it was changed"))
		}
		h.report(u, "is recorded", guarantee(7, u.contradictsTimes(recorded)))
	}
}

// contradictsTimes finds a recorded start after the first machine or merge of an upgrade, and a success before its last machine.
func (u *seenUpgrade) contradictsTimes(recorded fleetv1.RecordedCluster) string {
	started, ended := fleetv1.Instant(recorded.StartedAt), fleetv1.Instant(recorded.EndedAt)
	switch {
	case !u.changed:
	case started.Sub(u.changedAt) > timeTolerance:
		return fmt.Sprintf("its recorded start is %s after its first change", started.Sub(u.changedAt))
	case recorded.Result == fleetv1.UpgradeSucceeded && u.lastMachineAt.Sub(ended) > timeTolerance:
		return "its recorded end is before the start of its last machine"
	}
	return ""
}

// Unreached returns the clusters of the management cluster that lack the usable release of a policy, unless a user has stopped that on
// the hub, or a required action covers it. A test calls it when its faults and its own bound for a rollout are over.
func (j *Judge) Unreached(covered func(cluster, policy, version string) bool) (all []string) {
	h := j.env.history
	for _, p := range List[*fleetv1.RolloutPolicy](j.env) {
		for _, cluster := range j.env.Objects(j.server, "Cluster") {
			c := j.view(cluster.GetName())
			target, found := h.usableRelease(&p.Spec, c)
			s := c.subject(target)
			if !found || !h.answersFor(&p.Spec, s, target) || p.Spec.Paused || h.isGivenUp(p, s, target) {
				continue
			}
			if problems := c.lacksRelease(target); len(problems) > 0 && !covered(c.name, p.Name, target.Version) {
				all = append(all, fmt.Sprintf("guarantee 8: %s lacks %s of policy %s, and no action is required: %s", c.name, target.Version, p.Name, problems[0]))
			}
		}
	}
	return all
}

// lacksRelease is NotAtTarget for a cluster whose versions allow the target.
func (c clusterView) lacksRelease(target fleetv1.Target) []string {
	if c.versionObstacle(target) != "" {
		return nil
	}
	return c.env.NotAtTarget(c.server, c.name, target)
}

// answersFor reports whether a policy has to give a cluster a release. A minor upgrade returns each cluster to its patch policy.
func (h *history) answersFor(p *fleetv1.RolloutPolicySpec, s subject, target fleetv1.Target) bool {
	if len(p.PatchedBy) == 0 {
		return h.selects(p.Clusters, s)
	}
	return h.selects(p.Clusters, s) && h.patchPolicyOf(p, s) != nil && h.env.view(s.server, s.cluster).lacksMinor(target.Version)
}

// usableRelease returns the version of a policy, or the newest unblocked one that its catalog lists for a cluster.
func (h *history) usableRelease(p *fleetv1.RolloutPolicySpec, c clusterView) (target fleetv1.Target, found bool) {
	if len(c.groups) == 0 || deleting(c.object) {
		return target, false
	}
	offered := append([]string{h.env.completed(p.Target).Version}, p.Target.Versions...)
	if _, catalog := h.listing(p, ""); p.Target.Follow != nil {
		for _, v := range catalog.Spec.Versions {
			offered = append(offered, v.Version)
		}
	}
	_, current := h.env.VersionRange(c.server, c.name)
	for _, version := range offered {
		listed, _ := h.listing(p, version)
		candidate := p.Target
		candidate.Version = version
		if len(listed.Values) > 0 {
			candidate.Values = listed.Values
		}
		if version == "" || h.lostBlocks[version] || isBlocked(listed, candidate.Values) || !mayReach(p.Target, current, version) {
			continue
		}
		if !found || CompareVersions(version, target.Version) > 0 {
			target, found = candidate, true
		}
	}
	if target.Channel != nil {
		target.Channel = new(expand(*target.Channel, "", target))
	}
	return target, found
}

// mayReach reports whether a target lets a cluster go from its minor version to that of a release.
func mayReach(t fleetv1.Target, current, version string) bool {
	isAboveUpTo := t.Follow != nil && t.Follow.UpTo != "" && MinorsAhead(version, t.Follow.UpTo+".0") > 0
	if isAboveUpTo || isAboveMax(t, version) {
		return false
	}
	return MinorsAhead(version, current) == 0 || t.MinorUpgrade == fleetv1.MinorUpgradeAllow
}

// isGivenUp reports whether a user has stopped the release of a policy for a cluster, or has the policy only report that it is behind.
func (h *history) isGivenUp(p *fleetv1.RolloutPolicy, s subject, target fleetv1.Target) bool {
	last := &fleetv1.Rollout{}
	for _, ro := range h.rollouts {
		isOwn := ro.Spec.Policy.Name == p.Name && !ro.IsRollback() && ro.Spec.Target.Version == target.Version
		if isOwn && cmp.Or(ro.CreationTimestamp.Compare(last.CreationTimestamp.Time), cmp.Compare(ro.Spec.Number, last.Spec.Number)) > 0 {
			last = ro
		}
	}
	if last.Name == "" {
		return false
	}
	if h.isCancelled(last) || h.isRolledBackSince(last, s) {
		return true
	}
	for _, u := range h.upgrades {
		if u.rollout == last.UID && u.clusterUID == s.clusterUID {
			return h.requested(u, fleetv1.VerbSkip) || h.freezeOf(u, fleetv1.FreezeNoNewClusters) != ""
		}
	}
	isLate := h.env.Object(s.server, "Cluster", s.cluster).GetCreationTimestamp().Compare(last.CreationTimestamp.Time) >= 0
	return isLate && cmp.Or(h.policies[p.UID].Spec.CatchUp, &fleetv1.CatchUp{}).Behind != fleetv1.BehindUpgrade
}

// isCancelled reports whether a user has cancelled a Rollout, or has deleted it or its policy.
func (h *history) isCancelled(ro *fleetv1.Rollout) bool {
	for _, a := range h.actions {
		if a.Spec.Verb == fleetv1.VerbCancel && a.Spec.Rollout == ro.Name && a.Status.Result != fleetv1.ActionRefused {
			return true
		}
	}
	current := h.env.objects.get(key{hubServer, "Rollout", Namespace, ro.Name})
	return current == nil || h.policyNamed(ro.Spec.Policy.Name).UID != ro.Spec.Policy.UID
}

// isRolledBackSince reports whether a user has rolled back an upgrade of a cluster by the policy of a Rollout, since that was created.
func (h *history) isRolledBackSince(ro *fleetv1.Rollout, s subject) bool {
	return slices.ContainsFunc(h.upgrades, func(u *seenUpgrade) bool {
		return u.policy == ro.Spec.Policy.UID && u.clusterUID == s.clusterUID && h.requestedSince(u, fleetv1.VerbRollback, ro.CreationTimestamp.Time)
	})
}
