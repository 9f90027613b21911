// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/window"
)

// Prediction is when a cluster will be upgraded if nothing fails.
type Prediction struct {
	// Start is when the next machine starts, and End is when the upgrade finishes.
	Start, End time.Time
	// Window is the maintenance window in which the upgrade starts. It is zero if no calendar applies.
	Window window.Span
}

// Predict returns, by ID, when the remaining clusters will be upgraded. It assumes that approvals are given at once and that
// the state of the management clusters does not change. There is no prediction for a cluster that cannot be reached or does not
// finish within a year. The number of decisions is limited, so in a large fleet with many windows the last clusters may have none.
func Predict(fleet policy.Fleet, from time.Time) map[string]Prediction {
	if slices.ContainsFunc(fleet.Clusters, tooLarge) {
		return nil
	}
	result := Run(Input{
		Fleet: fleet, From: from, Approved: true, MaxDeferral: fleet.DeferralMax, Decisions: maxDecisions(len(fleet.Clusters)), Quiet: true,
	})
	predictions := make(map[string]Prediction, len(result.Clusters))
	for _, c := range result.Clusters {
		if c.Began.IsZero() || c.Ended.IsZero() || c.Phase != policy.Succeeded {
			continue
		}
		predictions[c.ID] = Prediction{Start: c.Began, End: c.Ended, Window: c.Window}
	}
	return predictions
}

// maxDecisions keeps a prediction within a few seconds: whole decisions evaluate about ten million clusters in total. They are
// needed at window boundaries. The incremental steps between them do not count.
func maxDecisions(clusters int) int { return 100 + 10_000_000/max(1, clusters) }

// MaxMachines is the largest cluster that can be simulated: twice the number of nodes that Kubernetes supports.
const MaxMachines = 10_000

func tooLarge(c policy.Cluster) bool {
	return policy.RemainingMachines(c.Work) > MaxMachines
}
