// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

const poll = 500 * time.Millisecond

func hasPhase(phase fleetv1.RolloutPhase) func(show.Rollout) bool {
	return func(ro show.Rollout) bool { return ro.Phase == string(phase) }
}

// followUntil prints each new milestone until the rollout with a number has reached a state, and then any actions that are required.
func (d *demo) followUntil(ctx context.Context, number int64, reached func(show.Rollout) bool) error {
	var r show.Report
	err := wait.PollUntilContextTimeout(ctx, poll, 10*time.Minute, true, func(ctx context.Context) (done bool, err error) {
		r, err = d.sandbox.Status(ctx)
		for _, m := range milestones(r) {
			if !d.printed[m.key] {
				d.printed[m.key] = true
				seconds := int(time.Since(d.begin).Seconds())
				at := fmt.Sprintf("  %2d:%02d  ", seconds/60, seconds%60)
				_, _ = io.WriteString(d.out, term.Wrap(width, at, strings.Repeat(" ", len(at)), m.text))
			}
		}
		return slices.ContainsFunc(r.Rollouts, func(ro show.Rollout) bool { return ro.Number == number && reached(ro) }), err
	})
	if err != nil {
		return fmt.Errorf("waiting for rollout %d: %w", number, err)
	}
	for _, item := range r.Required {
		d.printf("Action required: %s", describeAction(item))
	}
	return nil
}

func describeAction(item advice.Item) string {
	if len(item.Causes) == 0 || item.Causes[0].Why == nil {
		return item.What
	}
	return item.What + ": " + item.Causes[0].Why.Message
}

// milestone is a line of the demo. It is printed when its key first appears.
type milestone struct{ key, text string }

// milestones summarizes a report. The cause of a failure is only in the milestone of its cluster.
func milestones(r show.Report) (all []milestone) {
	for _, ro := range slices.SortedFunc(slices.Values(r.Rollouts), func(a, b show.Rollout) int { return cmp.Compare(a.Number, b.Number) }) {
		all = append(all, rolloutMilestones(ro)...)
	}
	return all
}

func rolloutMilestones(ro show.Rollout) (all []milestone) {
	add := func(text string) { all = append(all, milestone{ro.Name + text, text}) }
	if ro.Plan == nil {
		return nil
	}
	release := []string{ro.Version}
	for _, value := range ro.Values {
		release = append(release, value.Name+"="+value.Value)
	}
	add(fmt.Sprintf("Rollout %s starts: %s", ro.Name, cmp.Or(ro.Repair, strings.Join(release, " with "))))
	for _, w := range ro.Waves {
		for _, c := range w.Clusters {
			name := nameInWave(ro, w, c.Name)
			switch c.Phase {
			case string(fleetv1.UpgradeSucceeded):
				add(name + " succeeded")
			case string(fleetv1.UpgradeFailed):
				all = append(all, milestone{ro.Name + name, name + " failed: " + c.Why.Message})
			}
		}
		if w.Canary && ro.Why.Reason == policy.ReasonSoaking {
			add("The other clusters wait while the canary soaks")
		}
	}
	switch ro.Phase {
	case string(fleetv1.RolloutSucceeded):
		add(fmt.Sprintf("Rollout %s succeeded in %s", ro.Name, term.Plural(ro.Upgrades.Done, "cluster")))
	case string(fleetv1.RolloutHalted):
		add(fmt.Sprintf("Rollout %s halted, so no other cluster gets this release", ro.Name))
	}
	return all
}

func nameInWave(ro show.Rollout, w status.Wave, cluster string) string {
	switch {
	case ro.RollbackOf != "":
		return cluster
	case w.Canary:
		return "Canary " + cluster
	}
	return "Wave " + w.Name + ": " + cluster
}

// verifyOrder returns an error if an invariant was violated, or unless the canary started at these positions among all starts.
func (d *demo) verifyOrder(starts int, canaryAt ...int) error {
	var errs []error
	for _, rule := range d.witness.Broken() {
		errs = append(errs, errors.New(rule))
	}
	var positions []int
	began := d.witness.Began()
	for i, cluster := range began {
		if cluster == d.canary {
			positions = append(positions, i)
		}
	}
	if len(began) != starts || !slices.Equal(positions, canaryAt) {
		errs = append(errs, fmt.Errorf("clusters started in the order %v, expected %d starts with the canary at %v", began, starts, canaryAt))
	}
	for wave, limit := range d.limits {
		if most := d.witness.Most(wave); most != limit {
			errs = append(errs, fmt.Errorf("wave %s had at most %d clusters in progress, expected %d", wave, most, limit))
		}
	}
	return errors.Join(errs...)
}
