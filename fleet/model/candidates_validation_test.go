// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// An amount that the API server would reject is an error when it is read, too.
func TestStoredConcurrencyLimitsAreValidatedAndResolved(t *testing.T) {
	for name, tc := range map[string]struct {
		// stored is maxConcurrency as JSON, of is the size of the wave, and want is the resulting concurrency, or 0 for
		// an error.
		stored   string
		of, want int
	}{
		"10% of 4 is 1":   {`"10%"`, 4, 1},
		"25% of 10 is 2":  {`"25%"`, 10, 2},
		"100% of 3 is 3":  {`"100%"`, 3, 3},
		"1% of 1 is 1":    {`"1%"`, 1, 1},
		"0% is refused":   {`"0%"`, 4, 0},
		"150% is refused": {`"150%"`, 4, 0},
		"-5% is refused":  {`"-5%"`, 4, 0},
		"10 as text is refused, which may have been meant as a percentage": {`"10"`, 4, 0},
		"10.5 is refused":              {`10.5`, 4, 0},
		"10.5 as text is refused":      {`"10.5"`, 4, 0},
		"10.5% is refused":             {`"10.5%"`, 4, 0},
		"zero is refused":              {`0`, 4, 0},
		"a negative number is refused": {`-1`, 4, 0},
		"an integer is used as given":  {`3`, 4, 3},
		"the default is 1":             {`null`, 40, 1},
	} {
		t.Run(name, func(t *testing.T) {
			var w fleetv1.Wave
			err := json.Unmarshal([]byte(`{"name": "rest", "rest": true, "maxConcurrency": `+tc.stored+`}`), &w)
			spec := &fleetv1.RolloutPolicySpec{
				Clusters: fleetv1.ClusterSelection{All: new(true)}, Canaries: fleetv1.Canaries{None: new(true)},
				Waves: []fleetv1.Wave{w},
			}
			var planned plan.Plan
			if err == nil {
				planned, err = plans(spec, clusters(tc.of))
			}
			if tc.want == 0 {
				if err == nil {
					t.Fatalf("%s is taken for %d", tc.stored, planned.Waves[0].MaxConcurrency)
				}
				return
			}
			if err != nil || planned.Waves[0].MaxConcurrency != tc.want {
				t.Errorf("%s of %d is %v (%v), want %d", tc.stored, tc.of, planned.Waves, err, tc.want)
			}
		})
	}
}

// clusters returns n clusters of one management cluster.
func clusters(n int) model.Snapshot {
	inv := model.Snapshot{ManagementClusters: []*fleetv1.ManagementCluster{member("mgmt-a", nil)}}
	for i := range n {
		inv.WorkloadClusters = append(inv.WorkloadClusters, seen(fmt.Sprintf("mgmt-a/shop/c%03d", i)))
	}
	return inv
}

func plans(spec *fleetv1.RolloutPolicySpec, inv model.Snapshot) (plan.Plan, error) {
	in, err := model.PlanInput(spec, target, inv)
	if err != nil {
		return plan.Plan{}, err
	}
	return plan.Make(in)
}

func TestCanariesAreNeverSkippedSilently(t *testing.T) {
	newest := map[string]int32{"v1.33.9": 3}
	done := func(wc *fleetv1.WorkloadCluster) { *wc.Status.ControlPlane = owner("cp", already, newest) }
	spec := &fleetv1.RolloutPolicySpec{
		Clusters: fleetv1.ClusterSelection{All: new(true)},
		Canaries: fleetv1.Canaries{Names: []string{"mgmt-a/shop/can-1"}},
		Recovery: fleetv1.RecoveryManual,
	}
	fleetOf := func(canary ...func(*fleetv1.WorkloadCluster)) model.Snapshot {
		inv := clusters(2)
		inv.WorkloadClusters = append(inv.WorkloadClusters, seen("mgmt-a/shop/can-1", canary...))
		return inv
	}
	t.Run("one that is absent is named, and nothing is planned", func(t *testing.T) {
		typo := spec.DeepCopy()
		typo.Canaries.Names = append(typo.Canaries.Names, "mgmt-a/shop/can-typo")
		_, err := plans(typo, fleetOf())
		var why *plan.Error
		if !errors.As(err, &why) || why.Reason != policy.ReasonClusterNotFound || !strings.Contains(why.Message, "mgmt-a/shop/can-typo") {
			t.Errorf("got %v, want ClusterNotFound", err)
		}
	})
	for name, tc := range map[string]struct {
		canary  []func(*fleetv1.WorkloadCluster)
		planned int
	}{
		"at the target and healthy, it has passed": {[]func(*fleetv1.WorkloadCluster){done}, 0},
		"at the target and not healthy, it is upgraded first": {
			[]func(*fleetv1.WorkloadCluster){done, health(metav1.ConditionFalse)}, 1,
		},
		"at the target, health unknown, it is upgraded first": {
			[]func(*fleetv1.WorkloadCluster){done, health(metav1.ConditionUnknown)}, 1,
		},
		"not at the target, it is upgraded first": {nil, 1},
		"at the target by its versions only, it needs no upgrade": {
			[]func(*fleetv1.WorkloadCluster){unrefreshed(newest)}, 0,
		},
	} {
		t.Run(name, func(t *testing.T) {
			planned, err := plans(spec, fleetOf(tc.canary...))
			if err != nil {
				t.Fatal(err)
			}
			if first := planned.Waves[0]; !first.Canary || first.Selected != 1 || first.Planned != tc.planned {
				t.Errorf("the first wave is %+v, want the canaries, of which %d are planned", first, tc.planned)
			}
		})
	}
}

// unrefreshed sets the kubelet versions of a cluster without any release.
func unrefreshed(kubelets map[string]int32) func(*fleetv1.WorkloadCluster) {
	return func(wc *fleetv1.WorkloadCluster) {
		*wc.Status.ControlPlane = owner("cp", map[string]int32{"unknown": 3}, kubelets)
	}
}

func TestAnEmptySelectorNeverMeansAll(t *testing.T) {
	everyone := []string{"a1", "a2", "b1", "b2"}
	for name, tc := range map[string]struct {
		// spec is JSON. want lists the selected clusters, and wantErr is a substring of the error.
		spec    string
		want    []string
		wantErr string
	}{
		"absent":                      {`{}`, nil, ""},
		"{}":                          {`{"selector": {}}`, nil, "spec.clusters.selector: {} must not be empty"},
		"{matchLabels: {}}":           {`{"selector": {"matchLabels": {}}}`, nil, "spec.clusters.selector: {} must not be empty"},
		"{matchExpressions: []}":      {`{"selector": {"matchExpressions": []}}`, nil, "spec.clusters.selector: {} must not be empty"},
		"a label with an empty value": {`{"selector": {"matchLabels": {"tier": ""}}}`, nil, ""},
		"{} for management clusters":  {`{"managementClusterSelector": {}}`, nil, "spec.clusters.managementClusterSelector: {} must not be empty"},
		"{} for management clusters beside labels of clusters": {`{"selector": {"matchLabels": {"tier": "prod"}}, "managementClusterSelector": {}}`, nil, "managementClusterSelector: {}"},
		"no names":               {`{"names": []}`, nil, ""},
		"all: true":              {`{"all": true}`, everyone, ""},
		"{} and all: true":       {`{"all": true, "selector": {}}`, everyone, ""},
		"{} and all: false":      {`{"all": false, "selector": {}}`, nil, "spec.clusters.selector: {} must not be empty"},
		"a label that some have": {`{"selector": {"matchLabels": {"tier": "prod"}}}`, []string{"a1", "b1"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			spec := &fleetv1.RolloutPolicySpec{}
			if err := json.Unmarshal([]byte(tc.spec), &spec.Clusters); err != nil {
				t.Fatal(err)
			}
			in, err := model.PlanInput(spec, target, fleet())
			if (err != nil) != (tc.wantErr != "") || err != nil && !strings.Contains(err.Error(), tc.wantErr) {
				t.Fatalf("got %v, want an error that says %q", err, tc.wantErr)
			}
			var got []string
			for _, c := range in.Candidates {
				got = append(got, strings.TrimPrefix(c.ID, "wc-"))
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("selected (-want +got):\n%s", diff)
			}
		})
	}
	t.Run("a label with an empty value matches that value, not its absence", func(t *testing.T) {
		inv := fleet()
		inv.WorkloadClusters[1].Labels["tier"] = ""
		in, err := model.PlanInput(&fleetv1.RolloutPolicySpec{
			Clusters: fleetv1.ClusterSelection{Selector: selector("tier", "")},
		}, target, inv)
		if err != nil || len(in.Candidates) != 1 || in.Candidates[0].ID != "wc-a2" {
			t.Errorf("%v, %v", in.Candidates, err)
		}
	})
	for field, spec := range map[string]fleetv1.RolloutPolicySpec{
		"spec.canaries.selector": {Canaries: fleetv1.Canaries{Selector: &metav1.LabelSelector{}}},
		"spec.waves[1].selector": {Waves: []fleetv1.Wave{{Name: "a"}, {Name: "b", Selector: &metav1.LabelSelector{}}}},
	} {
		t.Run("{} in "+field, func(t *testing.T) {
			spec.Clusters.All = new(true)
			_, err := model.PlanInput(&spec, target, fleet())
			if err == nil || !strings.Contains(err.Error(), field+": {} must not be empty, for example ") {
				t.Errorf("got %v", err)
			}
		})
	}
}

// A cluster that a wave both names and selects matches it once.
func TestReservedWaveNamesAreRejected(t *testing.T) {
	for _, name := range []string{"canaries", "catch-up"} {
		_, err := model.PlanInput(&fleetv1.RolloutPolicySpec{Waves: []fleetv1.Wave{{Name: name}}}, target, fleet())
		if err == nil || !strings.Contains(err.Error(), "spec.waves[0].name: "+name) {
			t.Errorf("a wave called %s is read: %v", name, err)
		}
	}
	in, err := model.PlanInput(&fleetv1.RolloutPolicySpec{
		Clusters: fleetv1.ClusterSelection{Names: []string{"mgmt-a/shop/a1"}},
		Waves: []fleetv1.Wave{
			{Name: "10", Selector: selector("tier", "prod")},
			{Name: "2", Selector: selector("name", "a1"), Names: []string{"mgmt-a/shop/a1"}},
			{Name: "1", Names: []string{"mgmt-a/shop/a1", "mgmt-a/shop/a1"}},
		},
	}, target, fleet())
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]int{0, 1, 2}, in.Candidates[0].WaveMatches); diff != "" {
		t.Errorf("matches (-want +got):\n%s", diff)
	}
}

// The separator is a character that no name contains.
func TestClustersWhoseNamesConcatenateAlikeStayDistinct(t *testing.T) {
	inv := model.Snapshot{ManagementClusters: []*fleetv1.ManagementCluster{
		member("m1", nil), member("m2", nil),
	}}
	for i, path := range []string{"m1/a-b/c", "m1/a/b-c", "m2/a-b/c"} {
		wc := seen(path)
		wc.Name = fmt.Sprint("wc-", i)
		inv.WorkloadClusters = append(inv.WorkloadClusters, wc)
	}
	spec := &fleetv1.RolloutPolicySpec{
		Clusters: fleetv1.ClusterSelection{All: new(true)}, Canaries: fleetv1.Canaries{Names: []string{"m1/a/b-c"}},
		Waves: []fleetv1.Wave{{Name: "one", Names: []string{"m2/a-b/c"}}, {Name: "rest", Rest: new(true)}},
	}
	planned, err := plans(spec, inv)
	if err != nil {
		t.Fatal(err)
	}
	got := map[string][]string{}
	for _, w := range planned.Waves {
		for _, c := range w.Clusters {
			got[w.Name] = append(got[w.Name], c.ID)
		}
	}
	want := map[string][]string{"canaries": {"wc-1"}, "one": {"wc-2"}, "rest": {"wc-0"}}
	if diff := cmp.Diff(want, got, cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("waves (-want +got):\n%s", diff)
	}
	slices.Reverse(inv.WorkloadClusters)
	again, err := plans(spec, inv)
	if err != nil || again.Hash != planned.Hash {
		t.Errorf("the order of listing changed the plan (%v)", err)
	}
}

// BenchmarkPlanInput10k reads 10,000 clusters for a policy with 20 waves of 400 names each.
func BenchmarkPlanInput10k(b *testing.B) {
	inv := clusters(10_000)
	spec := &fleetv1.RolloutPolicySpec{Clusters: fleetv1.ClusterSelection{All: new(true)}}
	for w := range 20 {
		wave := fleetv1.Wave{Name: fmt.Sprint("w", w)}
		for _, wc := range inv.WorkloadClusters[w*400 : (w+1)*400] {
			wave.Names = append(wave.Names, wc.Path())
		}
		spec.Waves = append(spec.Waves, wave)
	}
	b.ReportAllocs()
	for b.Loop() {
		if in, err := model.PlanInput(spec, target, inv); err != nil || len(in.Candidates) != 10_000 {
			b.Fatal(err)
		}
	}
}
