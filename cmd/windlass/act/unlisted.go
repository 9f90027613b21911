// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"fmt"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy/text"
)

// upgrade-now only moves a cluster to the front of its rollout, and no cluster joins a committed plan. This file tells a user why a
// cluster is in no rollout, and when or how it gets into one.

// explainUnlisted prints that for each cluster of a refused upgrade-now that no running rollout is going to upgrade. It
// reports whether one of them lacks the release of a rollout that exists.
func (p *Commands) explainUnlisted(ctx context.Context, a Action) (isLeftOut bool) {
	s, err := p.readState(ctx, hubstate.Rollouts)
	if err != nil {
		return false // The error of the command itself is more useful.
	}
	names := a.Clusters
	if s.Rollout(p.Namespace, a.Rollout) == nil && s.Policy(p.Namespace, a.Rollout) == nil {
		names = slices.Concat([]string{a.Rollout}, names)
	}
	for _, name := range names {
		wc, err := WorkloadCluster(name, "namespace "+p.Namespace, s.WorkloadClusters)
		if err != nil || len(rolloutsToActIn(s, wc, a.Verb)) > 0 {
			continue
		}
		if (unlistedCluster{p, s, wc}).explain() {
			isLeftOut = true
		}
	}
	return isLeftOut
}

// unlistedCluster is a cluster that upgrade-now has refused.
type unlistedCluster struct {
	commands *Commands
	state    *hubstate.State
	cluster  *fleetv1.WorkloadCluster
}

// explain reports whether a rollout has left the cluster out.
func (u unlistedCluster) explain() (isLeftOut bool) {
	p, s, path := u.commands, u.state, u.cluster.Path()
	selecting := slices.DeleteFunc(slices.Clone(s.Policies), func(of *fleetv1.RolloutPolicy) bool { return !s.Selects(of, u.cluster) })
	if len(selecting) == 0 {
		p.printf("No policy selects %s, so no rollout upgrades it.", path)
		p.suggest("Add it to spec.clusters of a policy, or draft one with:", p.Program+" policy new -n "+p.Namespace)
		return false
	}
	for _, of := range selecting {
		for _, name := range of.Status.CurrentRollouts() {
			if ro := s.Rollout(of.Namespace, name); ro != nil && u.explainRollout(of, ro) {
				isLeftOut = true
			}
		}
	}
	switch upcoming := next.NewFinder(s, p.Now).Of(u.cluster); {
	case upcoming != nil:
		p.printf("The next upgrade of %s is %s", path, upcoming.Describe(p.Now))
	case !isLeftOut:
		p.printf("No policy has a newer release for %s.", path)
	}
	return isLeftOut
}

// explainRollout reports whether a rollout has left the cluster without its release, and prints why.
func (u unlistedCluster) explainRollout(of *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) bool {
	p, path := u.commands, u.cluster.Path()
	if ro.Status.Plan == nil {
		p.printf("Rollout %s is still being planned. Repeat the command once it lists %s.", ro.Name, path)
		return true
	}
	history := u.state.HistoryOf(u.cluster)
	i := slices.IndexFunc(history, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Rollout.UID == ro.UID })
	behind, _ := model.Behind(u.state.Hub(ro)) // The rollout reports an invalid policy.
	switch {
	case i >= 0 && history[i].Spec.Ineligible != nil:
		p.printf("Rollout %s omits %s: %s.", ro.Name, path, history[i].Spec.Ineligible.Message)
		p.suggest("See what it needs with:", fmt.Sprintf("%s explain %s -n %s", p.Program, path, p.Namespace))
		return true
	case !slices.Contains(behind, path):
		return false
	case i >= 0:
		p.printf("%s lacks %s, and rollout %s does not upgrade it again.", path, ro.Spec.Target.Version, ro.Name)
	default:
		p.printf("%s lacks %s, but rollout %s was planned without it, and no cluster joins a plan later.", path, ro.Spec.Target.Version, ro.Name)
	}
	if ro.Status.Failed > 0 { // A restart would install it again, so the user has to see that failure first.
		p.suggest("That release has failed in another upgrade. See the next steps with:", fmt.Sprintf("%s status -n %s", p.Program, p.Namespace))
		return true
	}
	restart := fmt.Sprintf(`%s restart %s -n %s --reason="…"`, p.Program, ro.Name, p.Namespace)
	if ro.Status.EndedAt != nil {
		p.suggest("Start a rollout that includes it with:", restart)
		return true
	}
	if eta := ro.Status.ETA; eta != nil {
		p.printf("That rollout is expected to end at about %s.", text.When(eta.UTC(), p.Now))
	}
	if !of.Spec.UpgradesBehind() {
		p.suggest("Once it has ended, start a rollout that includes the cluster with:", restart)
	}
	return true
}
