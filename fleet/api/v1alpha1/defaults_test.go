// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func specOf(t *testing.T, text string) *fleetv1.RolloutPolicySpec {
	t.Helper()
	spec := &fleetv1.RolloutPolicySpec{}
	if err := yaml.UnmarshalStrict([]byte(text), spec); err != nil || len(spec.Unknown) > 0 {
		t.Fatal(err, spec.Unknown)
	}
	return spec
}

func TestDefaultsOfAPolicy(t *testing.T) {
	type inForce struct {
		Recovers, UpgradesBehind bool
		Rollback                 fleetv1.Rollback
		Soak, MinAge             time.Duration
	}
	const follow = "target: {follow: {catalog: c}}"
	public := &fleetv1.VersionCatalog{Spec: fleetv1.VersionCatalogSpec{Source: "Snap"}}
	earlier := &fleetv1.Rollout{}
	tests := map[string]struct {
		spec    string
		catalog *fleetv1.VersionCatalog
		rollout *fleetv1.Rollout
		want    inForce
	}{
		"one version": {
			spec: "target: {version: v1.36.9}",
			want: inForce{Recovers: true, Rollback: "Patches", Soak: 30 * time.Minute},
		},
		"a public catalog": {
			spec: follow, catalog: public,
			want: inForce{Recovers: true, UpgradesBehind: true, Rollback: "Patches", Soak: 4 * time.Hour, MinAge: 72 * time.Hour},
		},
		"a catalog without a source": {
			spec: follow, catalog: &fleetv1.VersionCatalog{},
			want: inForce{Recovers: true, UpgradesBehind: true, Rollback: "Patches", Soak: 4 * time.Hour},
		},
		"after staging, without canaries": {
			spec: "{target: {follow: {catalog: c, after: staging}}, canaries: {none: true}}", catalog: public,
			want: inForce{Recovers: true, UpgradesBehind: true, Rollback: "Patches"},
		},
		"minor upgrades of its own": {
			spec: "target: {follow: {catalog: c, upTo: v1.36}, minorUpgrade: Allow}",
			want: inForce{Recovers: true, Rollback: "Patches", Soak: 4 * time.Hour},
		},
		"a minor upgrade with patchedBy": {
			spec: "{target: {follow: {catalog: c, upTo: v1.36}, minorUpgrade: Allow}, patchedBy: [patches]}",
			want: inForce{Recovers: true, UpgradesBehind: true, Rollback: "Patches", Soak: 4 * time.Hour},
		},
		"each default can be relaxed": {
			spec:    "{target: {follow: {catalog: c, minAge: 0s}}, canaries: {soakDuration: 0s}, recovery: Manual, catchUp: {behind: Report}}",
			catalog: public, want: inForce{Rollback: "Never"},
		},
		"a Rollout of an earlier release": {
			spec: follow, catalog: public, rollout: earlier,
			want: inForce{UpgradesBehind: true, Rollback: "Never", MinAge: 72 * time.Hour},
		},
		"a Rollout of an earlier release gets what its policy writes": {
			spec: "{recovery: Automatic, canaries: {soakDuration: 1h}}", rollout: earlier,
			want: inForce{Recovers: true, Rollback: "Never", Soak: time.Hour},
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := specOf(t, tc.spec)
			got := inForce{
				Recovers: s.RecoversAutomatically(tc.rollout), UpgradesBehind: s.UpgradesBehind(), Rollback: s.RollbackOf(tc.rollout),
				Soak: s.CanarySoak(tc.rollout), MinAge: s.MinAge(tc.catalog),
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestTheDefaultCheckRunsWhereThePolicyChecksNoWorkloads(t *testing.T) {
	const replaces = "target: {clusterAPI: {}}"
	checks := []*fleetv1.Check{
		{Name: "apps", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}},
		{Name: "workloads", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWebhooks}},
	}
	tests := map[string]struct {
		spec    string
		rollout *fleetv1.Rollout
		want    []string
	}{
		"by replacement":                  {spec: replaces, want: []string{"workloads AfterCluster []", "workloads Soak [canaries]"}},
		"in place":                        {spec: "canaries: {none: true}", want: []string{"workloads AfterMachine []", "workloads AfterCluster []"}},
		"turned off":                      {spec: "checkWorkloads: false"},
		"a Rollout of an earlier release": {spec: replaces, rollout: &fleetv1.Rollout{}},
		"each soak of a minor upgrade": {
			spec: "target: {clusterAPI: {}, minorUpgrade: Allow}, waves: [{name: early, percent: 5, soakDuration: 24h}, {name: rest, rest: true}]",
			want: []string{"workloads AfterCluster []", "workloads Soak [canaries early]"},
		},
		"it yields at one point": {
			spec: replaces + ", checks: [{name: apps, at: AfterCluster}]",
			want: []string{"workloads Soak [canaries]"},
		},
		"it yields in one wave": {
			spec: replaces + ", checks: [{name: apps, at: AfterCluster, waves: [canaries]}, {name: apps, at: Soak}]",
			want: []string{"workloads AfterCluster [rest]"},
		},
		"another check has its name": {
			spec: replaces + ", checks: [{name: workloads, at: AfterCluster}]",
			want: []string{"default-workloads AfterCluster []", "default-workloads Soak [canaries]"},
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			var got []string
			for _, c := range specOf(t, "{"+tc.spec+"}").ChecksOf(tc.rollout, checks) {
				if c.Default {
					got = append(got, fmt.Sprint(c.Name, " ", c.At, " ", c.Waves))
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
