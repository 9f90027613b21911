// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft_test

import (
	"fmt"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/simulate"
)

const gitRepository = `{apiVersion: fleet.windlass.dev/v1alpha1, kind: ClusterRepository, metadata: {name: shop, namespace: fleet},
  spec: {url: "https://git.example.com/shop.git", branch: main, path: "${cluster.name}", secretRef: {name: git}, clusters: {matchLabels: {git: shop}}}}`

func replaced(name string, edits ...func(*fleetv1.WorkloadCluster)) *fleetv1.WorkloadCluster {
	wc := cluster(name, "v1.34.1", "unknown", map[string]string{"tier": "prod"})
	wc.Status.NotInPlace = "machines of a KubeadmControlPlane cannot be upgraded in place"
	wc.Status.ControlPlane.Kind = "KubeadmControlPlane"
	wc.Status.ControlPlane.Version = "v1.34.1"
	for _, edit := range edits {
		edit(wc)
	}
	return wc
}

func byFlux(wc *fleetv1.WorkloadCluster) {
	wc.Labels["git"] = "shop"
	wc.Status.DeclaredBy = &fleetv1.Declarer{Tool: "Flux", Continuous: true}
}

func inOtherRepository(wc *fleetv1.WorkloadCluster) { wc.Labels["git"] = "other" }
func inStaging(wc *fleetv1.WorkloadCluster)         { wc.Labels["tier"] = "staging" }
func runsHub(wc *fleetv1.WorkloadCluster)           { wc.Status.RunsHub = true }
func ineligible(wc *fleetv1.WorkloadCluster)        { wc.Status.Unsupported = "it has no machine yet" }

func nextMinor(wc *fleetv1.WorkloadCluster) {
	wc.Status.ControlPlane.Version = "v1.35.1"
	wc.Status.ControlPlane.ByKubelet[0].Name = "v1.35.1"
}

// firstClusters returns who goes first in each rollout of the last policy and of the one that it follows, or the error of the forecast.
func firstClusters(objects *model.Snapshot) (first []string) {
	series, err := forecast.NewSeries(objects, objects.Policies[len(objects.Policies)-1].Name, "windlass-system", now)
	if err != nil {
		return []string{err.Error()}
	}
	summary, err := series.Simulate(simulate.Input{Approved: true, Quiet: true}, time.UTC)
	if err != nil {
		return []string{err.Error()}
	}
	for _, step := range summary.Steps {
		if len(step.Plan.Trials) == 0 {
			first = append(first, step.Phase+" without a soak")
		}
		for _, trial := range step.Plan.Trials {
			first = append(first, fmt.Sprintf("%s soaks %s in %s", path.Base(trial.Cluster), trial.Soak, trial.Wave))
		}
	}
	return first
}

func TestADraftKeepsCanariesForClustersThatItCannotUpgradeYet(t *testing.T) {
	const (
		declare = "the policy selects no cluster, since it omits those whose version a tool keeps applying: declare mgmt-eu/shop/a"
		onlyA   = declare + " in a ClusterRepository"
		both    = declare + ", mgmt-eu/shop/b in a ClusterRepository"
		patch   = "v1.34.2"
		fixed   = "RolloutPolicy k8s-1-34 cannot be planned: NoClusters: "
	)
	// Later is the forecast of the same draft, once gitRepository exists and all clusters are eligible.
	type forecasts struct{ Now, Later []string }
	for name, tc := range map[string]struct {
		hub *model.Snapshot
		// version is empty for --follow.
		version string
		manual  bool
		want    forecasts
	}{
		"all are omitted": {
			hub:  hub(replaced("a", byFlux), replaced("b", byFlux)),
			want: forecasts{[]string{"RolloutPolicy patches: " + both}, []string{"a soaks 4h in canaries"}},
		},
		"all are omitted, with manual recovery": {
			hub: hub(replaced("a", byFlux), replaced("b", byFlux)), manual: true,
			want: forecasts{[]string{"RolloutPolicy patches: " + both}, []string{"a soaks 4h in canaries"}},
		},
		"all are omitted from a fixed version": {
			hub: hub(replaced("a", byFlux), replaced("b", byFlux, inStaging)), version: patch,
			want: forecasts{[]string{fixed + both}, []string{"b soaks 30m in canaries"}},
		},
		"all are omitted from a fixed version, with manual recovery": {
			hub: hub(replaced("a", byFlux), replaced("b", byFlux, inStaging)), version: patch, manual: true,
			want: forecasts{[]string{fixed + both}, []string{"b soaks 30m in canaries"}},
		},
		"staging is omitted": {
			hub:  hub(replaced("a", byFlux, inStaging), replaced("b")),
			want: forecasts{[]string{"RolloutPolicy staging: " + onlyA}, []string{"a soaks 4h in canaries", "b soaks 4h in canaries"}},
		},
		"production is omitted": {
			hub:  hub(replaced("a", byFlux), replaced("b", inStaging)),
			want: forecasts{[]string{"RolloutPolicy production: " + onlyA}, []string{"b soaks 4h in canaries", "a soaks 4h in canaries"}},
		},
		"the canary stays omitted": {
			hub:  hub(replaced("a", byFlux, inOtherRepository), replaced("b", byFlux)),
			want: forecasts{[]string{"RolloutPolicy patches: " + both}, []string{"b soaks 4h in rest"}},
		},
		"a selected cluster is preferred": {
			hub:  hub(replaced("a", byFlux), replaced("b")),
			want: forecasts{[]string{"b soaks 4h in canaries"}, []string{"b soaks 4h in canaries"}},
		},
		"one minor version is omitted": {
			hub:  hub(replaced("a"), replaced("b", byFlux, nextMinor)),
			want: forecasts{[]string{"a soaks 4h in canaries"}, []string{"a soaks 4h in canaries", "b soaks 4h in rest"}},
		},
		"all but the hub are omitted": {
			hub:  hub(replaced("a", runsHub), replaced("b", byFlux)),
			want: forecasts{[]string{"RolloutPolicy patches: " + strings.Replace(onlyA, "shop/a", "shop/b", 1)}, []string{"b soaks 4h in canaries", "Succeeded without a soak"}},
		},
		"all but the hub are ineligible": {
			hub:  hub(replaced("a", runsHub), replaced("b", ineligible)),
			want: forecasts{nil, []string{"b soaks 4h in rest", "Succeeded without a soak"}},
		},
		"all but the hub are ineligible for a fixed version": {
			hub: hub(replaced("a", runsHub), replaced("b", ineligible)), version: patch,
			want: forecasts{[]string{"a soaks 30m in rest"}, []string{"b soaks 30m in rest"}},
		},
		"the hub is the only cluster": {
			hub:  hub(replaced("a", runsHub)),
			want: forecasts{[]string{"Succeeded without a soak"}, []string{"Succeeded without a soak"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			member := tc.hub.ManagementClusters[0]
			member.Status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue}}
			request := draft.Request{Namespace: "fleet", Follow: tc.version == "", Target: tc.version}
			text, err := yamlOf(request, tc.hub)
			if err != nil {
				t.Fatal(err)
			}
			objects := read(t, text)
			objects.Merge(tc.hub)
			for _, catalog := range objects.Catalogs {
				catalog.Spec = fleetv1.VersionCatalogSpec{Versions: []fleetv1.ListedVersion{{Version: patch}, {Version: "v1.35.2"}}}
			}
			if tc.manual {
				objects.Policies[0].Spec.Recovery = fleetv1.RecoveryManual
			}
			got := forecasts{Now: firstClusters(objects)}
			objects.Merge(read(t, gitRepository))
			for _, wc := range objects.WorkloadClusters {
				wc.Status.Unsupported = ""
			}
			got.Later = firstClusters(objects)
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("first clusters (-want +got):\n%s", diff)
			}
		})
	}
}
