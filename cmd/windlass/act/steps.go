// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"fmt"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy/text"
)

// currentOf names the Rollout that the name of a policy stands for: the only one of its steps that has not ended, or the only one that
// has all named clusters.
func (p *Commands) currentOf(ctx context.Context, of *fleetv1.RolloutPolicy, named []string) (string, error) {
	steps := slices.DeleteFunc(slices.Clone(of.Status.Steps), func(s fleetv1.PolicyStep) bool { return s.Rollout == "" })
	prefer := func(fits func(fleetv1.PolicyStep) bool) {
		if some := slices.DeleteFunc(slices.Clone(steps), func(s fleetv1.PolicyStep) bool { return !fits(s) }); len(some) > 0 {
			steps = some
		}
	}
	prefer(func(s fleetv1.PolicyStep) bool { return !outcome.Ended(s.Phase) || s.Phase == fleetv1.RolloutHalted })
	prefer(func(s fleetv1.PolicyStep) bool {
		return len(steps) > 1 && len(named) > 0 && p.hasClusters(ctx, s.Rollout, named)
	})
	prefer(func(s fleetv1.PolicyStep) bool { return s.Phase != fleetv1.RolloutSucceeded })
	var names []string
	for _, s := range steps {
		names = append(names, fmt.Sprintf("%s (%s, %s)", s.Rollout, s.Version, text.Words(string(s.Phase))))
	}
	switch len(steps) {
	case 0:
		return of.Status.Rollout, nil
	case 1:
		return steps[0].Rollout, nil
	}
	return "", fmt.Errorf("policy %s has several rollouts; specify one: %s", of.Name, strings.Join(names, ", "))
}

func (p *Commands) hasClusters(ctx context.Context, rollout string, named []string) bool {
	ro, err := p.rollout(ctx, rollout)
	if err != nil {
		return false
	}
	upgrades, _ := p.upgrades(ctx, ro) // on error, the user must name the rollout
	_, err = clusters(named, "", pathsOf(upgrades))
	return err == nil
}
