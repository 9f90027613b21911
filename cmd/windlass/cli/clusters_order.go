// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

type compareRows func(a, b clusterRow) int

// clusterOrders are the values of --sort-by. Each puts first what needs attention first.
var clusterOrders = map[string]compareRows{
	"cluster": func(a, b clusterRow) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Cluster, b.Cluster))
	},
	"version": func(a, b clusterRow) int {
		return policy.CompareBools(version.Newer(a.Version, b.Version), version.Newer(b.Version, a.Version))
	},
	"state": func(a, b clusterRow) int {
		return slices.Index(status.States, a.State) - slices.Index(status.States, b.State)
	},
	"lag": func(a, b clusterRow) int { return earliestFirst(a.BehindSince, b.BehindSince) },
	"next": func(a, b clusterRow) int {
		first, second := cmp.Or(a.Next, &next.Upgrade{}), cmp.Or(b.Next, &next.Upgrade{})
		return cmp.Or(policy.CompareBools(!first.Started, !second.Started), earliestFirst(first.Expected, second.Expected))
	},
}

// orderOfPath has the JSONPaths that a user of kubectl may write instead, if they differ from the name of their column.
var orderOfPath = map[string]string{"behindsince": "lag", "next.expected": "next", "name": "cluster", "metadata.name": "cluster"}

// clusterOrder parses --sort-by: a column, its JSONPath such as {.version}, or that of a label.
func clusterOrder(sortBy string) (compareRows, error) {
	field := strings.TrimPrefix(strings.Trim(sortBy, "{}"), ".")
	if key, isLabel := strings.CutPrefix(strings.TrimPrefix(field, "metadata."), "labels."); isLabel {
		key = strings.ReplaceAll(key, `\.`, ".")
		return func(a, b clusterRow) int {
			return cmp.Compare(a.status.Object.Labels[key], b.status.Object.Labels[key])
		}, nil
	}
	field = strings.ToLower(field)
	if order, found := clusterOrders[cmp.Or(orderOfPath[field], field)]; found {
		return order, nil
	}
	return nil, fmt.Errorf("--sort-by %q is not a column; use one of %s, or a label as in .labels.region",
		sortBy, strings.Join(slices.Sorted(maps.Keys(clusterOrders)), ", "))
}

// earliestFirst puts zero times last.
func earliestFirst(a, b time.Time) int {
	return cmp.Or(policy.CompareBools(a.IsZero(), b.IsZero()), a.Compare(b))
}
