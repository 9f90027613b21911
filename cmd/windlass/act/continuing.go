// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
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
	meant := meaningOf(s, name)
	for _, f := range meant.freezes(status.Of(s, p.Now)) {
		covers := "Freeze " + f.Name + " covers " + text.Count(len(f.Clusters), "cluster")
		p.suggest(covers+". End it with:", fmt.Sprintf(`%s thaw %s -n %s --reason="…"`, p.Program, f.Name, f.Namespace))
	}
	for _, ro := range meant.rollouts {
		if owner := s.Policy(ro.Namespace, ro.Spec.Policy.Name); owner != nil && owner.Spec.Paused {
			p.suggestUnpausing(owner.Name)
		}
		for _, step := range meant.continuations(s, ro) {
			isWhatFailed := step.Verb == Command(tried) && name == ro.Name && len(step.Clusters) == 0
			if !isWhatFailed && advice.Accepts(s, step, p.Now) {
				p.suggest(step.When, strings.Join(slices.Concat([]string{p.Program, step.Verb}, step.Args, step.Clusters), " ")+" -n "+p.Namespace+` --reason="…"`)
			}
		}
	}
}

func (p *Commands) suggestUnpausing(policyName string) {
	p.suggest("Unpause its policy, in Git if it is declared there:", fmt.Sprintf(`%s rolloutpolicy %s -n %s --type=merge -p '{"spec":{"paused":false}}'`,
		term.ForHub("kubectl patch", p.HubFlags), policyName, p.Namespace))
}

// continuations returns the steps that fit the state of a rollout. The hub may still refuse them.
func (m meaning) continuations(s *hubstate.State, ro *fleetv1.Rollout) (steps []advice.Step) {
	step := func(when, verb string, clusters ...string) advice.Step {
		return advice.Step{When: when, Verb: verb, Args: []string{ro.Name}, Clusters: clusters, Namespace: ro.Namespace}
	}
	failed := failedPaths(s.UpgradesIn(ro))
	if ro.Status.Phase != fleetv1.RolloutHalted { // The failures of other clusters stop no cluster then.
		failed = slices.DeleteFunc(failed, func(path string) bool { return !m.includes(path) })
	}
	if len(failed) > 0 {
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

// meaning is what a user wants to continue with a name.
type meaning struct {
	name string
	// isCluster means that no rollout or policy has that name.
	isCluster bool
	// rollouts has the Rollout with that name, the current ones of the policy, or those that have yet to upgrade the cluster.
	rollouts []*fleetv1.Rollout
}

func meaningOf(s *hubstate.State, name string) meaning {
	if ro := s.Rollout(s.Namespace, name); ro != nil {
		return meaning{name: name, rollouts: []*fleetv1.Rollout{ro}}
	}
	m := meaning{name: name, isCluster: s.Policy(s.Namespace, name) == nil}
	isUnfinished := func(cu *fleetv1.ClusterUpgrade) bool {
		return isNamed(cu.Path(), name) && cu.Spec.Ineligible == nil && cu.Status.Phase != fleetv1.UpgradeSucceeded
	}
	for _, ro := range s.Relevant() {
		hasCluster := m.isCluster && slices.ContainsFunc(s.UpgradesIn(ro), isUnfinished)
		if ro.Spec.Policy.Name == name || hasCluster {
			m.rollouts = append(m.rollouts, ro)
		}
	}
	return m
}

func (m meaning) includes(path string) bool { return !m.isCluster || isNamed(path, m.name) }

// freezes returns the Freeze with that name, and those that stop what it means.
func (m meaning) freezes(fleet *status.Fleet) (all []*status.Freeze) {
	for _, f := range fleet.Freezes {
		stops := slices.ContainsFunc(m.rollouts, func(ro *fleetv1.Rollout) bool { return stopsRollout(fleet.State, f, ro) })
		if m.isCluster {
			stops = slices.ContainsFunc(f.Clusters, m.includes)
		}
		stopsNow := f.Active && stops
		if f.Name == m.name || stopsNow {
			all = append(all, f)
		}
	}
	return all
}

// stopsRollout reports whether a Freeze covers a cluster that a rollout has yet to finish. One for another policy of that cluster does not.
func stopsRollout(s *hubstate.State, f *status.Freeze, ro *fleetv1.Rollout) bool {
	if ro.Status.EndedAt != nil {
		return false
	}
	applies := slices.ContainsFunc(s.Fleet(ro).Freezes, func(own policy.Freeze) bool { return path.Base(own.Name) == f.Name })
	return applies && slices.ContainsFunc(s.UpgradesIn(ro), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Status.EndedAt == nil && slices.Contains(f.Clusters, cu.Path())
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
	if !namesCluster(s, a.Rollout) {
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
