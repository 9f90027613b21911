// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
)

// series has two clusters, and a policy that has the names in its first wave.
func series(names ...string) model.Series {
	s := model.Series{Policy: &fleetv1.RolloutPolicy{Spec: fleetv1.RolloutPolicySpec{
		Recovery: fleetv1.RecoveryAutomatic, Clusters: fleetv1.ClusterSelection{All: new(true)},
		Waves: []fleetv1.Wave{{Name: "early", Names: names}},
	}}}
	s.Members = map[string]*fleetv1.ManagementCluster{"m": {}, "unread": {}}
	for _, name := range []string{"eu-1", "eu-2"} {
		spec := fleetv1.WorkloadClusterSpec{ManagementCluster: "m", Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: name}}
		s.WorkloadClusters = append(s.WorkloadClusters, &fleetv1.WorkloadCluster{Spec: spec})
	}
	return s
}

func TestFind(t *testing.T) {
	const (
		typo    = "m/shop/eu-l"
		absent  = "spec.waves[0].names: no cluster is named "
		message = absent + typo + " (did you mean m/shop/eu-1?)"
	)
	unchanged := func(*model.Series) {}
	never := func(messages ...string) outcome.Unmatched { return outcome.Unmatched{Never: messages} }
	approval := func(s *model.Series) { s.Policy.Spec.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 1} }
	for name, tc := range map[string]struct {
		names string
		edit  func(*model.Series)
		want  outcome.Unmatched
	}{
		"an existing cluster":              {"m/shop/eu-1", approval, outcome.Unmatched{}},
		"a misspelled name":                {typo, unchanged, never(message)},
		"a listed name is not suggested":   {"m/shop/eu-1 " + typo, unchanged, never(absent + typo + " (did you mean m/shop/eu-2?)")},
		"another namespace":                {"m/default/eu-2", unchanged, never(absent + "m/default/eu-2 (did you mean m/shop/eu-2?)")},
		"an unknown management cluster":    {"n/shop/eu-2", unchanged, never(absent + "n/shop/eu-2 (did you mean m/shop/eu-2?)")},
		"no similar name":                  {"m/shop/billing", unchanged, never(absent + "m/shop/billing")},
		"a management cluster is not read": {"unread/shop/us-1", approval, outcome.Unmatched{}},
		"a wave with an approval": {
			typo, approval, outcome.Unmatched{Never: []string{message + ", so the cluster that was meant would lack the approval of wave early"}, Blocks: true},
		},
		"a wave with its own check": {
			typo, func(s *model.Series) { s.Policy.Spec.Checks = []fleetv1.PolicyCheck{{Waves: []string{"early"}}} },
			outcome.Unmatched{Never: []string{message + ", so the cluster that was meant would lack the checks of wave early"}, Blocks: true},
		},
		"a check of all waves": {typo, func(s *model.Series) { s.Policy.Spec.Checks = []fleetv1.PolicyCheck{{}} }, never(message)},
		"a cluster that is not selected": {
			"m/shop/eu-2", func(s *model.Series) {
				approval(s)
				s.Policy.Spec.Clusters = fleetv1.ClusterSelection{Names: []string{"m/shop/eu-1"}}
			},
			never("spec.waves[0].names: m/shop/eu-2 exists, but spec.clusters does not select it"),
		},
		"manual recovery": {typo, func(s *model.Series) { s.Policy.Spec.Recovery = fleetv1.RecoveryManual }, outcome.Unmatched{}},
		"a name that has matched": {
			typo, func(s *model.Series) { s.Policy.Status.ClusterNames = &fleetv1.ClusterNames{Matched: []string{typo}} }, outcome.Unmatched{},
		},
		"a policy of an earlier release": {
			typo, func(s *model.Series) { s.Policy.Status.ObservedGeneration = 1 }, outcome.Unmatched{Unknown: []string{message}},
		},
		"a deleted cluster that has an upgrade": {
			typo, func(s *model.Series) {
				spec := fleetv1.ClusterUpgradeSpec{ManagementCluster: "m", Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: "eu-l"}}
				s.Policy.Status.ObservedGeneration = 1
				s.ClusterUpgrades = []*fleetv1.ClusterUpgrade{{Spec: spec}}
			}, outcome.Unmatched{},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := series(strings.Fields(tc.names)...)
			tc.edit(&s)
			if diff := cmp.Diff(tc.want, outcome.UnmatchedNames(s)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			s.Policy.Status.ClusterNames = outcome.RecordClusterNames(s)
			s.Policy.Status.ObservedGeneration = 1
			s.ClusterUpgrades = nil
			if diff := cmp.Diff(tc.want, outcome.UnmatchedNames(s)); diff != "" {
				t.Errorf("from the stored status (-want +got):\n%s", diff)
			}
		})
	}
}

func TestFindInExceptions(t *testing.T) {
	const (
		typo    = "m/shop/eu-l"
		message = "spec.clusters.except.names: no cluster is named " + typo + " (did you mean m/shop/eu-1?), so the cluster that was meant would be upgraded"
	)
	blocks, doubtful := outcome.Unmatched{Never: []string{message}, Blocks: true}, outcome.Unmatched{Unknown: []string{message}}
	for name, tc := range map[string]struct {
		name string
		// The policy has generation 2.
		status fleetv1.RolloutPolicyStatus
		want   outcome.Unmatched
	}{
		"an existing cluster":              {name: "m/shop/eu-1"},
		"a management cluster is not read": {name: "unread/shop/us-1"},
		"a new policy":                     {name: typo, want: blocks},
		"the first exception of a policy": {
			name: typo, status: fleetv1.RolloutPolicyStatus{ObservedGeneration: 1, ClusterNames: &fleetv1.ClusterNames{}}, want: blocks,
		},
		"a deleted cluster": {name: typo, status: fleetv1.RolloutPolicyStatus{
			ObservedGeneration: 2, ClusterNames: &fleetv1.ClusterNames{Except: &fleetv1.ExceptedNames{Matched: []string{typo}}},
		}},
		"a deleted cluster that a wave has named": {
			name: typo, status: fleetv1.RolloutPolicyStatus{ObservedGeneration: 1, ClusterNames: &fleetv1.ClusterNames{Matched: []string{typo}}},
		},
		"a hub that has recorded only other names": {
			name: typo, status: fleetv1.RolloutPolicyStatus{ObservedGeneration: 2, ClusterNames: &fleetv1.ClusterNames{}}, want: doubtful,
		},
	} {
		for _, recovery := range []fleetv1.Recovery{"", fleetv1.RecoveryAutomatic} {
			t.Run(name+"/"+string(recovery), func(t *testing.T) {
				s := series()
				s.Policy.Generation = 2
				s.Policy.Status = tc.status
				s.Policy.Spec.Recovery = recovery
				s.Policy.Spec.Clusters.Except = &fleetv1.ClusterExceptions{Names: []string{tc.name}}
				if diff := cmp.Diff(tc.want, outcome.UnmatchedNames(s)); diff != "" {
					t.Errorf("(-want +got):\n%s", diff)
				}
				s.Policy.Status = fleetv1.RolloutPolicyStatus{ObservedGeneration: 2, ClusterNames: outcome.RecordClusterNames(s)}
				if diff := cmp.Diff(tc.want, outcome.UnmatchedNames(s)); diff != "" {
					t.Errorf("from the stored status (-want +got):\n%s", diff)
				}
			})
		}
	}
}
