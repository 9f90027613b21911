// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package preflight

import (
	"context"
	"fmt"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Probe returns an error unless the hub can evaluate builtin Workloads in each cluster; the result may be Failed. It works in batches and
// stops at the first error, so that an unreachable fleet does not occupy the hub.
func Probe(ctx context.Context, hub client.Client, namespace, id string, clusters []*fleetv1.WorkloadCluster) error {
	const batchSize, timeout = 32, 45 * time.Second
	for i, batch := range slices.Collect(slices.Chunk(clusters, batchSize)) {
		var runs []*Run
		for _, wc := range batch {
			runs = append(runs, NewRun(wc, fleetv1.CheckRunSpec{Builtin: fleetv1.BuiltinWorkloads}))
		}
		if err := OnHub(ctx, hub, namespace, fmt.Sprint(id, "-", i+1), timeout, runs); err != nil {
			return fmt.Errorf("it could not be tested: %w", err)
		}
		for _, run := range runs {
			if run.Result == fleetv1.CheckUnknown {
				return fmt.Errorf("%s: %s", run.Cluster, run.Message)
			}
		}
	}
	return nil
}
