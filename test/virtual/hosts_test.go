// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// hostMarks make the cluster admin one that manages the others.
var hostMarks = map[string]func(*fixture){
	"detected": func(f *fixture) { f.Owner(mgmt, "admin").Run(mgmt) },
	"annotated": func(f *fixture) {
		f.Annotate(mgmt, "Cluster", "admin", map[string]string{fleetv1.RunsManagementClusterAnnotation: mgmt})
	},
	"the hub": func(f *fixture) {
		f.Annotate(mgmt, "Cluster", "admin", map[string]string{fleetv1.RunsHubAnnotation: "true"})
	},
}

func fleetWithHost(t *testing.T, mark func(*fixture)) *fixture {
	t.Helper()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", ControlPlane: 1},
		virtual.Cluster{Name: "admin", ControlPlane: 3, Pools: []int{2}}, virtual.Cluster{Name: "us", ControlPlane: 1})
	mark(f)
	f.Run(time.Minute)
	return f
}

func allAtOnce(s *fleetv1.RolloutPolicySpec) {
	s.Canaries, s.Waves[0].MaxConcurrency = fleetv1.Canaries{None: new(true)}, new(intstr.FromInt32(3))
}

func onlyClusters(names ...string) func(*fleetv1.RolloutPolicySpec) {
	return func(s *fleetv1.RolloutPolicySpec) {
		s.Clusters = fleetv1.ClusterSelection{}
		for _, name := range names {
			s.Clusters.Names = append(s.Clusters.Names, path(name))
		}
	}
}

func TestAHostGoesLastAndAlone(t *testing.T) {
	t.Parallel()
	for name, mark := range hostMarks {
		t.Run(name, func(t *testing.T) {
			f := fleetWithHost(t, mark)
			f.apply(to("v1.34.2"), allAtOnce)
			f.await(time.Minute, "admin", "^Pending MaxConcurrency .*it runs controllers that are upgrading clusters of management cluster mgmt")
			f.await(time.Minute, "us", "^Progressing")
			f.wantAdvice("^$")
			f.wantSuccess()
			if got := f.upgrade("admin").Spec.Position; got != 3 {
				t.Errorf("its position is %d", got)
			}
		})
	}
}

func TestAHostIsApartFromTheClustersOfOtherRollouts(t *testing.T) {
	t.Parallel()
	for name, mark := range hostMarks {
		for first, second := range map[string]string{"admin": "us", "us": "admin"} {
			t.Run(name+"/"+first, func(t *testing.T) {
				f := fleetWithHost(t, mark)
				f.apply(to("v1.34.2"), allAtOnce, onlyClusters(first))
				f.awaitStart(first)
				other := &fleetv1.RolloutPolicy{Name: "other", Spec: *f.policy(policyName).Spec.DeepCopy()}
				onlyClusters(second)(&other.Spec)
				f.Create(other)
				f.Run(3 * time.Hour)
				if problems := f.NotAtTarget(mgmt, second, to("v1.34.2")); len(problems) > 0 {
					t.Errorf("it was not upgraded afterwards: %q", problems)
				}
			})
		}
	}
}

func TestTheJudgeFindsAHostThatIsNotDetected(t *testing.T) {
	t.Parallel()
	f := fleetWithHost(t, func(f *fixture) { f.Owner(mgmt, "admin").SetLabel("example.com/runs", mgmt) })
	judge := f.StartJudge(mgmt)
	f.apply(to("v1.34.2"), allAtOnce)
	f.Run(time.Minute)
	if got := strings.Join(judge.Violations, "\n"); !strings.Contains(got, "one of the two clusters manages the other") {
		t.Errorf("violations: %s", got)
	}
}

func TestAHostStandsInForNoCanary(t *testing.T) {
	t.Parallel()
	f := fleetWithHost(t, hostMarks["detected"])
	f.apply(inPlace(), automatic, func(s *fleetv1.RolloutPolicySpec) {
		s.Canaries.Names, s.Waves = []string{path("us")}, []fleetv1.Wave{{Name: "early", Names: []string{path("admin")}}} // No wave has eu yet.
	})
	f.Run(time.Minute)
	f.RemoveCluster(mgmt, "us")
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Waves = append(s.Waves, fleetv1.Wave{Name: "rest", Rest: new(true)})
	})
	f.Run(time.Minute)
	f.wantSuccess()
	if other, host := f.upgrade("eu").Status, f.upgrade("admin").Status; host.StartedAt.Before(other.EndedAt) {
		t.Errorf("the host has started at %s, before the other cluster had finished at %s", host.StartedAt, other.EndedAt)
	}
}

func TestAHostSurvivesItsOwnUpgrade(t *testing.T) {
	t.Parallel()
	outages := map[string]func(*fixture, time.Duration){
		"API server": func(f *fixture, d time.Duration) {
			f.SetUnreachable(mgmt, "connection refused")
			f.Run(d)
			f.SetUnreachable(mgmt, "")
		},
		"hub": func(f *fixture, d time.Duration) {
			f.StopHub()
			f.Run(d)
			f.StartHub()
		},
	}
	for name, outage := range outages {
		for _, target := range []fleetv1.Target{inPlace(), to("v1.34.2")} {
			for _, d := range []time.Duration{time.Minute, 12 * time.Minute} {
				t.Run(fmt.Sprint(name, "/", target.Text(), "/", d), func(t *testing.T) {
					f := fleetWithHost(t, hostMarks["the hub"])
					f.apply(target, allAtOnce)
					f.awaitStart("admin")
					ended := func() bool {
						return slices.Contains([]string{"Failed", "Deferred", "Succeeded"}, string(f.upgrade("admin").Status.Phase))
					}
					for i := 0; i < 30 && !f.RunUntil(90*time.Second, ended); i++ {
						outage(f, d)
					}
					f.await(0, "admin", "^Succeeded")
					f.wantSuccess()
				})
			}
		}
	}
}
