// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

const jobCheckSpec = "job: {cronJob: " + virtual.CronJob + "}"

// rolloutWithCheck has the canary eu-1, the cluster eu-2 and the Check apps.
func rolloutWithCheck(t *testing.T, check, rule string) *session {
	t.Helper()
	e := virtual.NewFleet(t, time.Date(2026, 9, 1, 12, 0, 0, 0, time.UTC), mgmt, virtual.ManagementCluster{})
	s := newSession(t, e)
	s.create(&fleetv1.Check{}, "{metadata: {name: apps}, spec: {"+check+"}}")
	s.startRollout(virtual.Kubeadm, replaceTarget, withCanary, "anyTime: true, checks: [{name: apps, at: "+rule+"}]")
	return s
}

func (s *session) setWorkloadAccess(level fleetv1.WorkloadAccess) {
	s.env.Register(mgmt, func(spec *fleetv1.ManagementClusterSpec) { spec.WorkloadAccess = level })
}

// grantAndFinish grants the workload access of a step, after which the rollout must succeed.
func (s *session) grantAndFinish(step advice.Step) {
	s.t.Helper()
	for _, flag := range step.Flags {
		if level, found := strings.CutPrefix(flag, "--workload-access="); found {
			s.setWorkloadAccess(fleetv1.WorkloadAccess(level))
		}
	}
	s.expect(3 * time.Hour)
	if phase := virtual.List[*fleetv1.Rollout](s.env)[0].Status.Phase; phase != fleetv1.RolloutSucceeded || s.t.Failed() {
		s.t.Errorf("the rollout is %s:\n%s", phase, s.transcript.String())
	}
}

func TestNoClusterStartsWhoseChecksCannotRun(t *testing.T) {
	const canaryWaits = "CanaryDeferred: register cancel"
	for _, c := range []struct {
		rule, check string
		granted     fleetv1.WorkloadAccess
		want        string
		wantChanged []string
	}{
		{rule: "BeforeWave", check: "builtin: Webhooks", want: canaryWaits},
		{rule: "BeforeCluster", check: jobCheckSpec, want: canaryWaits},
		{rule: "AfterCluster", check: "builtin: Workloads", want: canaryWaits},
		{rule: "Soak, waves: [canaries]", check: "builtin: Webhooks", want: canaryWaits},
		{rule: "Finally", check: jobCheckSpec, want: canaryWaits},
		{"AfterCluster, waves: [rest]", jobCheckSpec, fleetv1.WorkloadAccessRead, "AccessReadOnly: register skip cancel", []string{"eu-1"}},
	} {
		t.Run(c.rule, func(t *testing.T) {
			s := rolloutWithCheck(t, c.check, c.rule)
			s.setWorkloadAccess(c.granted)
			before := s.env.Nodes()
			if plan := s.windlass("plan prod"); !strings.Contains(strings.Join(strings.Fields(plan), " "), "Check apps cannot run") {
				t.Errorf("plan does not name the check:\n%s", plan)
			}
			steps := s.expect(3*time.Hour, c.want)
			var changed []string
			for _, cluster := range []string{"eu-1", "eu-2"} {
				isNew := func(node string) bool { return strings.HasPrefix(node, cluster) && !slices.Contains(before, node) }
				if slices.ContainsFunc(s.env.Nodes(), isNew) {
					changed = append(changed, cluster)
				}
			}
			if diff := cmp.Diff(c.wantChanged, changed); diff != "" {
				t.Errorf("clusters with new nodes (-want +got):\n%s", diff)
			}
			s.grantAndFinish(steps["register"])
		})
	}
}

func TestAnUpgradeThatLosesWorkloadAccessFinishesItsMachinesAndNamesTheCommand(t *testing.T) {
	for point, want := range map[string][]string{
		"AfterCluster": {"CheckUnknown: register get upgrade-now"},
		"Soak":         {"SoakWaitsForCheck: register get promote cancel"},
	} {
		t.Run(point, func(t *testing.T) {
			s := rolloutWithCheck(t, "builtin: Workloads", point+", waves: [canaries]")
			s.env.RunUntil(time.Hour, func() bool { return slices.Contains(s.env.Nodes(), "eu-1-cp-4") })
			s.env.RevokeWorkloadAccess(mgmt)
			s.grantAndFinish(s.expect(2*time.Hour, want...)["register"])
		})
	}
}

func TestATrialDoesNotStartWithoutAccessForTheChecksOfTheCanaries(t *testing.T) {
	s := rolloutWithCheck(t, "builtin: Webhooks", "AfterCluster, waves: [canaries]")
	virtual.Edit(s.env, "prod", func(p *fleetv1.RolloutPolicy) { p.Spec.Recovery = fleetv1.RecoveryAutomatic })
	s.env.RevokeWorkloadAccess(mgmt)
	before := s.env.Nodes()
	steps := s.expect(26*time.Hour, "NoSuccessYet: register skip cancel")
	if diff := cmp.Diff(before, s.env.Nodes()); diff != "" {
		t.Errorf("nodes (-before +after):\n%s", diff)
	}
	s.grantAndFinish(steps["register"])
}
