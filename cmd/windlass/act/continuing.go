// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/hubstate"
	"github.com/windlass-dev/windlass/fleet/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// Four commands continue something: thaw a Freeze, retry a cluster, resume a halted rollout, and restart one that has ended.
// A user who picks the wrong one gets the right one.

// thaw stands for that command where the others have a verb.
const thaw fleetv1.Verb = "Thaw"

// suggestContinuing prints the commands that continue a rollout, a policy, a cluster or a Freeze, other than the one that was tried.
func (p *Commands) suggestContinuing(ctx context.Context, tried fleetv1.Verb, name string) {
	if !slices.Contains([]fleetv1.Verb{thaw, fleetv1.VerbRetry, fleetv1.VerbResume, fleetv1.VerbRestart}, tried) {
		return
	}
	s, err := p.readState(ctx, hubstate.Rollouts)
	if err != nil {
		return // The error of the command itself is more useful.
	}
	rollouts := rolloutsMeantBy(s, name)
	for _, f := range freezesMeantBy(status.Of(s, p.Now), name, rollouts) {
		covers := "Freeze " + f.Name + " covers " + text.Count(len(f.Clusters), "cluster")
		p.suggest(covers+". End it with:", fmt.Sprintf(`%s thaw %s -n %s --reason="…"`, p.Program, f.Name, f.Namespace))
	}
	for _, ro := range rollouts {
		if owner := s.Policy(ro.Namespace, ro.Spec.Policy.Name); owner != nil && owner.Spec.Paused {
			p.suggestUnpausing(owner.Name)
		}
		for _, step := range continuations(s, ro) {
			isWhatFailed := step.Verb == Command(tried) && name == ro.Name && len(step.Clusters) == 0
			if !isWhatFailed && advice.Accepts(s, step, p.Now) {
				p.suggest(step.When, strings.Join(slices.Concat([]string{p.Program, step.Verb}, step.Args, step.Clusters), " ")+" -n "+p.Namespace+` --reason="…"`)
			}
		}
	}
}

func (p *Commands) suggestUnpausing(policyName string) {
	p.suggest("Unpause its policy, in Git if it is declared there:", fmt.Sprintf(`%s rolloutpolicy %s -n %s --type=merge -p '{"spec":{"paused":false}}'`,
		hint.ForHub("kubectl patch", p.HubFlags), policyName, p.Namespace))
}

// continuations returns the steps that fit the state of a rollout. The hub may still refuse them.
func continuations(s *hubstate.State, ro *fleetv1.Rollout) (steps []advice.Step) {
	step := func(when, verb string, clusters ...string) advice.Step {
		return advice.Step{When: when, Verb: verb, Args: []string{ro.Name}, Clusters: clusters, Namespace: ro.Namespace}
	}
	if failed := failedPaths(s.UpgradesIn(ro)); len(failed) > 0 {
		steps = append(steps, step("A cluster has failed. Give it new attempts with:", "retry", failed...))
	}
	switch phase := ro.Status.Phase; {
	case phase == fleetv1.RolloutHalted:
		steps = append(steps, step("The rollout is halted. Continue it with:", "resume"))
	case ro.Status.EndedAt != nil && phase != fleetv1.RolloutSucceeded:
		steps = append(steps, step("The rollout has ended. Start another one with:", "restart"))
	}
	return steps
}

// freezesMeantBy returns the Freeze with a name, and those that stop the cluster with that name or one of some rollouts.
func freezesMeantBy(fleet *status.Fleet, name string, rollouts []*fleetv1.Rollout) []*status.Freeze {
	return slices.DeleteFunc(slices.Clone(fleet.Freezes), func(f *status.Freeze) bool {
		stops := slices.ContainsFunc(rollouts, func(ro *fleetv1.Rollout) bool { return stopsRollout(fleet, f, ro) })
		coversCluster := f.Active && slices.ContainsFunc(f.Clusters, func(path string) bool { return isNamed(path, name) })
		return f.Name != name && !stops && !coversCluster
	})
}

func stopsRollout(fleet *status.Fleet, f *status.Freeze, ro *fleetv1.Rollout) bool {
	return f.Active && ro.Status.EndedAt == nil && slices.ContainsFunc(fleet.State.UpgradesIn(ro), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Status.EndedAt == nil && slices.Contains(f.Clusters, cu.Path())
	})
}

// rolloutsMeantBy returns the Rollout with a name, or else the current ones of the policy or the cluster with that name.
func rolloutsMeantBy(s *hubstate.State, name string) []*fleetv1.Rollout {
	if ro := s.Rollout(s.Namespace, name); ro != nil {
		return []*fleetv1.Rollout{ro}
	}
	return slices.DeleteFunc(s.Relevant(), func(ro *fleetv1.Rollout) bool {
		hasCluster := slices.ContainsFunc(s.UpgradesIn(ro), func(cu *fleetv1.ClusterUpgrade) bool { return isNamed(cu.Path(), name) })
		return ro.Spec.Policy.Name != name && !hasCluster
	})
}

func isNamed(path, name string) bool { return path == name || strings.HasSuffix(path, "/"+name) }

// withRolloutOfCluster lets a command name only a cluster, as in windlass skip eu-1, if exactly one rollout has yet to upgrade it.
func (p *Commands) withRolloutOfCluster(ctx context.Context, a Action) (Action, error) {
	if !AboutClusters(a.Verb) {
		return a, nil
	}
	s, err := p.readState(ctx, hubstate.Rollouts)
	if err != nil || s.Rollout(p.Namespace, a.Rollout) != nil || s.Policy(p.Namespace, a.Rollout) != nil {
		return a, nil //nolint:nilerr // A user who may read only some kinds can still name the rollout.
	}
	if !slices.ContainsFunc(pathsOf(s.WorkloadClusters), func(path string) bool { return isNamed(path, a.Rollout) }) {
		return a, nil
	}
	wc, err := WorkloadCluster(a.Rollout, "namespace "+p.Namespace, s.WorkloadClusters)
	if err != nil {
		return a, err
	}
	switch candidates := rolloutsToActIn(s, wc, a.Verb); len(candidates) {
	case 0:
		p.suggestContinuing(ctx, a.Verb, wc.Path())
		return a, fmt.Errorf("no current rollout has anything to %s in cluster %s", Command(a.Verb), wc.Path())
	case 1:
		a.Clusters = slices.Concat([]string{wc.Path()}, a.Clusters)
		a.Rollout = candidates[0]
		return a, nil
	default:
		return a, fmt.Errorf("cluster %s is in the rollouts %s; name one first, for example: %s %s %s %s -n %s",
			wc.Path(), policy.JoinNames(candidates), p.Program, Command(a.Verb), candidates[0], a.Rollout, p.Namespace)
	}
}

// rolloutsToActIn names the current rollouts that have not upgraded a cluster. A retry needs one in which it has failed or is deferred.
func rolloutsToActIn(s *hubstate.State, wc *fleetv1.WorkloadCluster, verb fleetv1.Verb) (names []string) {
	for _, cu := range s.HistoryOf(wc) {
		ro, phase := s.Rollout(cu.Namespace, cu.Spec.Rollout.Name), cu.Status.Phase
		hasStopped := phase == fleetv1.UpgradeFailed || phase == fleetv1.UpgradeDeferred
		switch {
		case !s.IsCurrent(ro), cu.Spec.Ineligible != nil, phase == fleetv1.UpgradeSucceeded:
		case verb == fleetv1.VerbRetry && !hasStopped:
		case ro.Status.EndedAt == nil, verb == fleetv1.VerbSkip && hasStopped:
			names = append(names, ro.Name)
		}
	}
	return names
}
