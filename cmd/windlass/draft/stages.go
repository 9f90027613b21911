// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// A fleet with the labels tier=staging and tier=prod gets two policies: staging installs a release after one day, and production three
// days after staging has verified it. That helps only if staging runs a minor version of production. If it has only 1.36 and production
// only 1.35, it would verify no patch for production, so the draft has one policy.

// Values of labels that tell the stages apart.
var (
	stagingValues    = []string{"dev", "development", "preprod", "qa", "stage", "staging", "test", "testing"}
	productionValues = []string{"prd", "prod", "production"}
)

// stage is a policy with its clusters.
type stage struct {
	draft
	clusters []*fleetv1.WorkloadCluster
}

// stagesOf returns staging and production if a label suggests them, and otherwise one stage. Production has all other clusters, so
// that one without the label is still patched.
func stagesOf(objects *model.Snapshot, d draft, base following) []stage {
	clusters := objects.WorkloadClusters
	key, values := stageLabel(clusters)
	staging, production, prefix := stage{draft: d}, stage{draft: d}, d.prefix
	for _, wc := range clusters {
		if slices.Contains(values, wc.Labels[key]) {
			staging.clusters = append(staging.clusters, wc)
		} else {
			production.clusters = append(production.clusters, wc)
		}
	}
	// A host must not try a release.
	tried := count(slices.DeleteFunc(withoutHosts(staging.clusters, objects), unsupported), minorOf)
	untried := slices.DeleteFunc(slices.Clone(production.clusters), func(wc *fleetv1.WorkloadCluster) bool {
		minor := minorOf(wc)
		return minor == nil || slices.ContainsFunc(tried, func(m valueCount) bool { return minor[m.name] > 0 })
	})
	protectsNone := len(tried) == 0 || len(untried) == len(production.clusters)
	// Without a canary, production has no afterTimeout.
	waitsForever := len(untried) > 0 && len(withoutHosts(production.clusters, objects)) == 0
	if key == "" || protectsNone || waitsForever {
		d.Name, d.Following = cmp.Or(d.Name, prefix+"patches"), &base
		return []stage{{d, clusters}}
	}
	if d.Name != "" {
		prefix = d.Name + "-"
	}
	staging.Name = prefix + "staging"
	staging.Following = new(base)
	staging.Following.MinAge = "24h"
	staging.Following.Stage = "They get each release a day after it appears, and before production."
	production.Name = prefix + "production"
	production.Following = new(base)
	production.Following.After = staging.Name
	production.Following.MinAge = "72h"
	production.Following.Stage = "The clusters that are not in " + staging.Name + "."
	production.Following.untried = untried
	staging.Selection = d.Selection.with(key, "In", values)
	production.Selection = d.Selection.with(key, "NotIn", values)
	return []stage{staging, production}
}

// stageLabel returns a label that tells staging from production, such as tier, and its values that mean staging.
func stageLabel(clusters []*fleetv1.WorkloadCluster) (key string, values []string) {
	staging, production := map[string][]string{}, map[string]bool{}
	for _, wc := range clusters {
		for key, value := range wc.Labels {
			if slices.Contains(stagingValues, strings.ToLower(value)) {
				staging[key] = append(staging[key], value)
			}
			production[key] = production[key] || slices.Contains(productionValues, strings.ToLower(value))
		}
	}
	for _, key := range slices.Sorted(maps.Keys(staging)) {
		if production[key] && key != capi.ClusterNameLabel && key != model.ClusterLabel {
			return key, slices.Compact(slices.Sorted(slices.Values(staging[key])))
		}
	}
	return "", nil
}

// waitFor gives production as much time as the draft of staging can need.
func (s *stage) waitFor(staging *draft, objects *model.Snapshot, now time.Time) (err error) {
	if s.Following.After != "" && !s.Following.Last {
		s.Following.AfterTimeout, err = staging.afterTimeout(objects, now)
	}
	return err
}
