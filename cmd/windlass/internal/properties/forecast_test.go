// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"cmp"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"testing"
	"time"

	gocmp "github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// forecastTolerance covers the polls and rate limits of the controllers, which the simulator omits. It is less than half of a
// machine, so times that match imply the same order and the same windows.
const forecastTolerance = 90 * time.Second

// rolloutOutcome is what a forecast and a hub must agree on.
type rolloutOutcome struct {
	Version, Phase string
	End            time.Time
	Clusters       []clusterOutcome
}

type clusterOutcome struct {
	Path, Wave string
	Start, End time.Time
}

// TestForecastsMatchTheControllers compares plan and simulate with the real controllers in virtual time.
func TestForecastsMatchTheControllers(t *testing.T) {
	file := filepath.Join(t.TempDir(), "export.json")
	halveChecks(t)
	defer debug.SetGCPercent(debug.SetGCPercent(800))
	checkProperty(t, func(t *rapid.T) {
		c := newForecastCase(t)
		start := c.Clock.Now()
		forecasts := map[time.Time][]rolloutOutcome{start: c.forecast(file, c.policy)}
		c.Create(c.policy)
		for range 2 {
			wait := time.Duration(oneOf(c.randomFleet, "machines", 0, 1, 2, 3, 5))*machineTime + time.Duration(oneOf(c.randomFleet, "seconds", 5, 70, 200))*time.Second
			if !c.RunUntil(wait, c.finished) {
				forecasts[c.Clock.Now()] = c.forecast(file)
			}
		}
		if !c.RunUntil(12*time.Hour, c.finished) {
			t.Fatalf("the rollouts do not end: %+v", c.outcomes(start))
		}
		for _, at := range slices.SortedFunc(maps.Keys(forecasts), time.Time.Compare) {
			if diff := gocmp.Diff(c.outcomes(at), forecasts[at], cmpopts.EquateApproxTime(forecastTolerance)); diff != "" {
				t.Fatalf("forecast after %s (-controllers +forecast):\n%s", at.Sub(start), diff)
			}
		}
	})
}

func (c *forecastCase) finished() bool {
	rollouts, steps := virtual.List[*fleetv1.Rollout](c.Env), virtual.List[*fleetv1.RolloutPolicy](c.Env)[0].Status.Steps
	return len(rollouts) > 0 && !slices.ContainsFunc(rollouts, func(ro *fleetv1.Rollout) bool { return ro.Status.EndedAt == nil }) &&
		!slices.ContainsFunc(steps, func(s fleetv1.PolicyStep) bool { return s.Next != "" })
}

// outcomes returns the Rollouts of the hub that had not ended at a time.
func (c *forecastCase) outcomes(at time.Time) (all []rolloutOutcome) {
	rollouts, upgrades := slices.Clone(virtual.List[*fleetv1.Rollout](c.Env)), slices.Clone(virtual.List[*fleetv1.ClusterUpgrade](c.Env))
	slices.SortFunc(rollouts, func(a, b *fleetv1.Rollout) int { return cmp.Compare(a.Spec.Number, b.Spec.Number) })
	slices.SortFunc(upgrades, func(a, b *fleetv1.ClusterUpgrade) int { return cmp.Compare(a.Spec.Position, b.Spec.Position) })
	for _, ro := range rollouts {
		one := rolloutOutcome{Version: ro.Spec.Target.Version, Phase: string(ro.Status.Phase), End: fleetv1.Instant(ro.Status.EndedAt)}
		for _, cu := range upgrades {
			if cu.Spec.Rollout.UID == ro.UID && cu.Spec.Ineligible == nil {
				one.Clusters = append(one.Clusters, clusterOutcome{cu.Path(), cu.Spec.Wave, fleetv1.Instant(cu.Status.StartedAt), fleetv1.Instant(cu.Status.EndedAt)})
			}
		}
		if one.End.IsZero() || one.End.After(at) {
			all = append(all, one)
		}
	}
	return all
}

// forecast exports the hub, and takes the result of each rollout from simulate and the times of its clusters from plan.
func (c *forecastCase) forecast(file string, more ...client.Object) (all []rolloutOutcome) {
	c.must(os.WriteFile(file, c.export(more...), 0o600))
	plans := c.steps("plan", file)
	for i, step := range c.steps("simulate", file) {
		one := rolloutOutcome{Version: step.Simulation.Version, Phase: step.Simulation.Phase, End: step.Simulation.EndedAt}
		for _, wave := range plans[i].Plan.Waves {
			for _, cluster := range wave.Clusters {
				one.Clusters = append(one.Clusters, clusterOutcome{cluster.Path, wave.Name, cluster.Start, cluster.End})
			}
		}
		all = append(all, one)
	}
	return all
}

func (c *forecastCase) steps(command, file string) []forecast.StepSummary {
	out, code := c.windlass(command, "-f", file, "--from", c.Clock.Now().Format(time.RFC3339), "-o", "json")
	data := []byte(out)
	if code != 0 || !json.Valid(data) {
		c.t.Fatalf("%s exits with code %d:\n%s", command, code, out)
	}
	series := forecast.SeriesSummary{Steps: make([]forecast.StepSummary, 1)}
	switch {
	case c.policy.Spec.Target.HasSteps():
		c.must(json.Unmarshal(data, &series))
	case command == "plan":
		c.must(json.Unmarshal(data, &series.Steps[0].Plan))
	default:
		c.must(json.Unmarshal(data, &series.Steps[0].Simulation))
	}
	return series.Steps
}
