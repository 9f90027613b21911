// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"cmp"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	gocmp "github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// A forecast is compared with the controllers before a rollout, and on exports in mid-rollout. The rollouts, their results, and the
// waves and order of their clusters must be equal. Starts and ends may differ by 90 seconds, because the simulator omits the polling
// intervals of the controllers. A machine takes four minutes, so that tolerance hides neither a machine nor a window. Windows end
// between two machines: if one only just fits, those seconds decide its window. For the same reason, a policy with two versions has
// checks only before and after each cluster.
//
// With a bad image, only simulate is compared, by rollout, because plan takes no events. A rollback may end earlier than its forecast,
// which assumes that every machine is replaced. The test draws no approvals, failing checks, follow.after, or windows together with a
// bad image.

// forecastTolerance covers the polls and rate limits of the controllers, which the simulator omits. It is less than half of a
// machine, so times that match imply the same order and the same windows.
const forecastTolerance = 90 * time.Second

// rolloutOutcome is what a forecast and a hub must agree on.
type rolloutOutcome struct {
	Version, Phase string
	// Rollback means that it undoes an upgrade, and RolledBack that it has waited with that reason.
	Rollback, RolledBack bool
	Start, End           time.Time
	Succeeded            int
	// Clusters are empty after a bad release, because plan takes no events.
	Clusters []clusterOutcome
}

type clusterOutcome struct {
	Path, Wave string
	Start, End time.Time
}

// TestForecastsMatchTheControllers compares plan and simulate with the real controllers in virtual time.
func TestForecastsMatchTheControllers(t *testing.T) {
	t.Parallel()
	checkProperty(t, "forecasts", 2)
}

func checkForecasts(t *testCase) {
	file := filepath.Join(t.TempDir(), "export.json")
	c := newForecastCase(t)
	start := c.Clock.Now()
	if c.bad != nil {
		c.scheduleCorrection()
	}
	forecasts := map[time.Time][]rolloutOutcome{start: c.forecast(file, c.policy)}
	c.Create(c.policy)
	for range 2 {
		wait := time.Duration(oneOf(c.randomFleet, "machines", 0, 1, 2, 3, 5))*machineTime + time.Duration(oneOf(c.randomFleet, "seconds", 5, 70, 200))*time.Second
		if c.oneIn(3, "after the next start") { // Otherwise each export would precede the end of the default minAge or soak.
			started := c.startedClusters()
			c.RunUntil(4*24*time.Hour, func() bool { return c.startedClusters() > started || c.finished() })
		}
		if !c.RunUntil(wait, c.finished) {
			forecasts[c.Clock.Now()] = c.forecast(file)
		}
	}
	if !c.RunUntil(4*24*time.Hour, c.finished) {
		c.violates("dead end", "the rollouts do not end: %+v", c.outcomes(start))
	}
	for _, at := range slices.SortedFunc(maps.Keys(forecasts), time.Time.Compare) {
		want := withLatestRollbackEnds(c.outcomes(at), forecasts[at])
		if diff := gocmp.Diff(want, forecasts[at], cmpopts.EquateApproxTime(forecastTolerance)); diff != "" {
			t.Fatalf("forecast after %s (-controllers +forecast):\n%s", at.Sub(start), diff)
		}
	}
}

// withLatestRollbackEnds accepts a rollback that has ended before its forecast, which states that it assumes that every machine is
// replaced. A later end remains a difference.
func withLatestRollbackEnds(actual, forecasts []rolloutOutcome) []rolloutOutcome {
	for i := range min(len(actual), len(forecasts)) {
		if actual[i].Rollback {
			actual[i].End = policy.Later(actual[i].End, forecasts[i].End)
		}
	}
	return actual
}

func (c *forecastCase) startedClusters() (count int) {
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](c.Env) {
		if cu.Status.StartedAt != nil {
			count++
		}
	}
	return count
}

func (c *forecastCase) finished() bool {
	rollouts, steps := virtual.List[*fleetv1.Rollout](c.Env), virtual.List[*fleetv1.RolloutPolicy](c.Env)[0].Status.Steps
	if c.bad != nil && !c.bad.corrected {
		return false
	}
	return len(rollouts) > 0 && !slices.ContainsFunc(rollouts, func(ro *fleetv1.Rollout) bool { return ro.Status.EndedAt == nil }) &&
		!slices.ContainsFunc(steps, func(s fleetv1.PolicyStep) bool { return s.Next != "" })
}

// outcomes returns the Rollouts of the hub that had not ended at a time.
func (c *forecastCase) outcomes(at time.Time) (all []rolloutOutcome) {
	rollouts, upgrades := slices.Clone(virtual.List[*fleetv1.Rollout](c.Env)), slices.Clone(virtual.List[*fleetv1.ClusterUpgrade](c.Env))
	slices.SortFunc(rollouts, func(a, b *fleetv1.Rollout) int {
		return cmp.Or(cmp.Compare(a.Spec.Number, b.Spec.Number), a.CreationTimestamp.Compare(b.CreationTimestamp.Time))
	})
	slices.SortFunc(upgrades, func(a, b *fleetv1.ClusterUpgrade) int { return cmp.Compare(a.Spec.Position, b.Spec.Position) })
	for _, ro := range rollouts {
		outcome := rolloutOutcome{Version: ro.Spec.Target.Version, Phase: string(ro.Status.Phase), End: fleetv1.Instant(ro.Status.EndedAt)}
		outcome.Start = policy.Later(ro.CreationTimestamp.Time, at)
		outcome.Succeeded = int(ro.Status.Done)
		outcome.Rollback = ro.IsRollback()
		outcome.RolledBack = c.bad != nil && c.bad.rolledBack && ro == rollouts[0]
		for _, cu := range upgrades {
			if c.bad == nil && cu.Spec.Rollout.UID == ro.UID && cu.Spec.Ineligible == nil {
				outcome.Clusters = append(outcome.Clusters, clusterOutcome{cu.Path(), cu.Spec.Wave, fleetv1.Instant(cu.Status.StartedAt), fleetv1.Instant(cu.Status.EndedAt)})
			}
		}
		if outcome.End.IsZero() || outcome.End.After(at) {
			all = append(all, outcome)
		}
	}
	return all
}

// forecast exports the hub, and takes the result of each rollout from simulate and the times of its clusters from plan.
func (c *forecastCase) forecast(file string, more ...client.Object) (all []rolloutOutcome) {
	c.must(os.WriteFile(file, c.export(more...), 0o600))
	var plans []forecast.StepSummary
	var flags []string
	if c.bad == nil {
		plans = c.steps("plan", file)
	} else {
		flags = []string{"--events", file + ".events"}
		c.must(os.WriteFile(flags[1], c.remainingEvents(), 0o600))
	}
	for i, step := range c.steps("simulate", file, flags...) {
		result := step.Simulation
		outcome := rolloutOutcome{
			Version: result.Version, Phase: result.Phase, Start: result.From, End: result.EndedAt,
			Rollback: step.RollbackOf != "", RolledBack: result.Reason == policy.ReasonRolledBack,
		}
		for _, wave := range result.Waves {
			outcome.Succeeded += wave.Succeeded
		}
		if c.bad == nil {
			outcome.Clusters = clustersOf(plans[i].Plan)
		}
		all = append(all, outcome)
	}
	return all
}

func clustersOf(plan *forecast.Preview) (all []clusterOutcome) {
	for _, wave := range plan.Waves {
		for _, cluster := range wave.Clusters {
			all = append(all, clusterOutcome{cluster.Path, wave.Name, cluster.Start, cluster.End})
		}
	}
	return all
}

// statedOmissions are the only notes that a forecast may have.
var statedOmissions = regexp.MustCompile(`(?m)^Note: the forecast omits the automatic retry .*$`)

func (c *forecastCase) steps(command, file string, flags ...string) []forecast.StepSummary {
	out, code := c.windlass(append([]string{command, "-f", file, "--from", c.Clock.Now().Format(time.RFC3339), "-o", "json"}, flags...)...)
	data := statedOmissions.ReplaceAll([]byte(out), nil)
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
