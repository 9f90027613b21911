// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// stored holds the Rollouts of a hub, oldest first, and their ClusterUpgrades by the name of the Rollout.
type stored struct {
	rollouts []*fleetv1.Rollout
	upgrades map[string][]*fleetv1.ClusterUpgrade
}

// storedOf returns copies of the objects that belong to the policy.
func storedOf(s model.Series) stored {
	own := stored{rollouts: copies(s.OwnRollouts), upgrades: map[string][]*fleetv1.ClusterUpgrade{}}
	slices.SortFunc(own.rollouts, func(a, b *fleetv1.Rollout) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Spec.Number, b.Spec.Number))
	})
	for _, cu := range s.ClusterUpgrades {
		if ro := model.Named(own.rollouts, cu.Spec.Rollout.Name); ro != nil && ro.UID == cu.Spec.Rollout.UID {
			own.upgrades[ro.Name] = append(own.upgrades[ro.Name], cu.DeepCopy())
		}
	}
	return own
}

// missing names an object without which the rollouts of a policy cannot be continued, or returns an empty string.
func (own stored) missing(p *fleetv1.RolloutPolicy, members map[string]*fleetv1.ManagementCluster) string {
	if len(own.rollouts) == 0 && p.Status.Rollout != "" {
		return "Rollout " + p.Status.Rollout
	}
	for _, ro := range own.rollouts {
		if ro.Status.EndedAt != nil || ro.Status.Plan == nil {
			continue
		}
		if len(own.upgrades[ro.Name]) < int(ro.Status.Plan.Total) {
			return "a ClusterUpgrade of Rollout " + ro.Name
		}
		for _, cu := range own.upgrades[ro.Name] {
			if members[cu.Spec.ManagementCluster] == nil {
				return "ManagementCluster " + cu.Spec.ManagementCluster
			}
		}
	}
	return ""
}

// restore adds the stored Rollouts of a policy. Those that are running become steps.
func (s *Series) restore(p *fleetv1.RolloutPolicy, own stored) error {
	if missing := own.missing(p, s.members); missing != "" {
		own = stored{}
		s.notes = append(s.notes, fmt.Sprintf("%s is missing, so RolloutPolicy %s is forecast as if it had no rollout yet; "+
			"an export needs rollouts and clusterupgrades to continue one", missing, p.Name))
	}
	if len(own.rollouts) == 0 {
		p.UID = cmp.Or(p.UID, types.UID(p.Name))
		p.Status = fleetv1.RolloutPolicyStatus{
			Excluded: p.Status.Excluded, Verified: p.Status.Verified, Unverified: p.Status.Unverified, Expedited: p.Status.Expedited, Fixes: p.Status.Fixes,
			ClusterNames: p.Status.ClusterNames,
		}
		return nil
	}
	p.UID = own.rollouts[len(own.rollouts)-1].Spec.Policy.UID
	before := s.state // This is the hub before the simulation changes any Rollout.
	before.Rollouts, before.ClusterUpgrades = own.rollouts, nil
	for _, ro := range own.rollouts {
		before.ClusterUpgrades = append(before.ClusterUpgrades, own.upgrades[ro.Name]...)
	}
	for _, ro := range own.rollouts {
		switch {
		case ro.Spec.Policy.UID != p.UID:
		case ro.Status.EndedAt != nil:
			s.addEnded(ro, own.upgrades[ro.Name])
		case s.isSuperseded(p, before.Hub(ro)):
			if !ro.IsRollback() {
				s.note(fmt.Sprintf("the policy supersedes Rollout %s; the forecast assumes that its upgrades stop immediately", ro.Name))
			}
			ro.Status.Phase, ro.Status.EndedAt = fleetv1.RolloutSuperseded, fleetv1.WholeSeconds(s.now)
			s.addEnded(ro, nil)
		case ro.Status.Plan != nil:
			s.addStep(s.continued(p, ro, own.upgrades[ro.Name]))
		case ro.IsRollback():
			s.startRollback(p, ro)
		default:
			if err := s.start(p, ro); err != nil {
				return err
			}
		}
	}
	return nil
}

// isSuperseded reports whether the hub would end a stored Rollout at once. That is so for a rollback if another upgrade has taken over
// its cluster, or the hub drops it, and for a release if the policy no longer wants it.
func (s *Series) isSuperseded(p *fleetv1.RolloutPolicy, hub model.Hub) bool {
	ro := hub.Rollout
	if ro.IsRollback() {
		return hub.RollbackIsObsolete() || model.Fleet(hub).Stopped == policy.PhaseSuperseded
	}
	hasOldValues := ro.Status.Plan == nil && s.seriesOf(p).ValuesChanged(ro.Spec.Target)
	return hub.Superseded || !model.Wants(p, ro.Spec) || hasOldValues
}

func (s *Series) addEnded(ro *fleetv1.Rollout, upgrades []*fleetv1.ClusterUpgrade) {
	s.state.Rollouts, s.state.ClusterUpgrades = append(s.state.Rollouts, ro), append(s.state.ClusterUpgrades, upgrades...)
	hub := s.state.Hub(ro)
	hub.ClusterUpgrades = upgrades
	s.ended = append(s.ended, hub)
}

// continued returns a rollout whose plan the hub has committed.
func (s *Series) continued(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout, upgrades []*fleetv1.ClusterUpgrade) *Rollout {
	model.SortByPosition(upgrades) // ineligible clusters have the last positions
	hub := s.hub(p, ro)
	hub.ClusterUpgrades = upgrades
	hub.Approvals, hub.AuthorsVerified = s.objects.Approvals, func(*fleetv1.Approval) bool { return true }
	r := newRollout(hub, s.now)
	r.continued, r.Plan = true, r.committedPlan()
	if !ro.IsRollback() { // An upgrade reports its obstacle only in its turn.
		r.awaitObstacles()
	}
	return r
}

// committedPlan reconstructs the plan from the objects of the hub.
func (r *Rollout) committedPlan() plan.Plan {
	counts := r.Hub.Rollout.Status.Plan
	committed := plan.Plan{Hash: counts.Hash, Patch: int(counts.Patch), Minor: int(counts.Minor), Total: int(counts.Total + counts.AtTarget + counts.Ineligible)}
	byWave, inPlan := map[string][]plan.Cluster{}, map[string]bool{}
	for _, cu := range r.Hub.ClusterUpgrades {
		id := cu.Spec.WorkloadCluster.Name
		inPlan[cu.Path()] = true
		if why := cu.Spec.Ineligible; why != nil {
			committed.Ineligible = append(committed.Ineligible, plan.Ineligible{ID: id, Path: cu.Path(), Reason: why.Reason, Message: why.Message})
		} else {
			byWave[cu.Spec.Wave] = append(byWave[cu.Spec.Wave], plan.Cluster{ID: id, Path: cu.Path(), Position: int(cu.Spec.Position)})
		}
	}
	for _, w := range r.Fleet.Waves {
		if clusters := byWave[w.Name]; !w.CatchUp || len(clusters) > 0 {
			committed.Waves = append(committed.Waves, plan.Wave{
				Name: w.Name, Canary: w.Canary, Clusters: clusters, Planned: len(clusters), Selected: len(clusters),
				MaxConcurrency: w.MaxConcurrency, MaxFailures: w.MaxFailures,
			})
		}
	}
	// The hub only counts the clusters that were at the target. They stay unnamed if the policy can no longer be planned.
	if in, err := r.Hub.PlanInput(); err == nil {
		current, _ := plan.Make(in)
		committed.AtTarget = slices.DeleteFunc(current.AtTarget, func(path string) bool { return inPlan[path] })
	}
	return committed
}
