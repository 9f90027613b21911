// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

// sessionWithWorkloads has two clusters, the second in the given state, and their inventory in fleet.yaml.
func sessionWithWorkloads(t *testing.T, second virtual.Workloads) *session {
	t.Helper()
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{})
	for i, state := range []virtual.Workloads{virtual.WorkloadsAvailable, second} {
		name := fmt.Sprint("eu-", i+1)
		e.AddCluster(mgmt, virtual.Cluster{Name: name, ControlPlane: 3})
		e.SetWorkloads(mgmt, name, state)
	}
	e.Settle()
	s := newSession(t, e)
	writeInventory(t, e, filepath.Join(s.dir, "fleet.yaml"))
	return s
}

func TestEachDraftChecksWorkloads(t *testing.T) {
	for name, c := range map[string]struct {
		state virtual.Workloads
		flags string
	}{
		"a workload is down":       {virtual.WorkloadsBroken, ""},
		"a cluster is unreachable": {virtual.WorkloadsUnreachable, ""},
		"from a file":              {virtual.WorkloadsAvailable, "-f ./fleet.yaml"},
	} {
		t.Run(name, func(t *testing.T) {
			s := sessionWithWorkloads(t, c.state)
			s.write("policy.yaml", s.windlass("policy new "+c.flags))
			if runs := virtual.List[*fleetv1.CheckRun](s.env); len(runs) > 0 {
				t.Errorf("the draft has created %d CheckRuns", len(runs))
			}
			s.wantText(s.windlass("plan -f ./policy.yaml"), "workloads at AfterCluster", "checkWorkloads: true")
		})
	}
}

func TestPlanAndSimulateReportInvalidChecks(t *testing.T) {
	s := sessionWithWorkloads(t, virtual.WorkloadsAvailable)
	for _, target := range []string{`{channel: 1.33-classic/stable, version: v1.33.9}`, `{channel: "${minor}-classic/stable", versions: [v1.33.9, v1.34.1], minorUpgrade: Allow}`} {
		s.write("policy.yaml", `apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: checked, namespace: fleet}
spec: {target: `+target+`, clusters: {all: true}, canaries: {none: true}, waves: [{name: all, rest: true}], anyTime: true,
  checks: [{name: errors, at: Soak}, {name: misspelt, at: Soak}]}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: Check
metadata: {name: errors, namespace: fleet}
spec: {prometheus: {secretRef: {name: metrics}, query: 'up{site="${site}"}', min: "2", max: "1"}}`)
		for _, command := range []string{"plan", "simulate"} {
			out := strings.Join(strings.Fields(s.windlass(command+" -f ./policy.yaml -f ./fleet.yaml --from 2026-09-02")), " ")
			for _, want := range []string{"Check errors is invalid", "spec.prometheus.min: 2 is above max 1", "spec.prometheus.query: ${site}", "Check misspelt does not exist"} {
				if !strings.Contains(out, want) {
					t.Errorf("%s of %s lacks %q:\n%s", command, target, want, out)
				}
			}
		}
	}
}

func TestPreflightOfAPolicyUsesItsExemptions(t *testing.T) {
	s := sessionWithWorkloads(t, virtual.WorkloadsUnreachable)
	drafted, err := input.Read(strings.NewReader(`apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: checked}
spec: {target: {channel: 1.33-classic/stable, version: v1.33.9}, clusters: {all: true}, canaries: {none: true}, waves: [{name: all, rest: true}],
  anyTime: true, paused: true, checks: [{name: budgets, at: BeforeCluster}]}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: Check
metadata: {name: budgets}
spec: {builtin: DisruptionBudgets, exemptBudgets: [kafka/*]}`), "-")
	if err != nil {
		t.Fatal(err)
	}
	s.env.Create(drafted.Checks[0], drafted.Policies[0])
	out := s.windlass("preflight checked --cluster eu-2")
	var got []string
	for _, run := range virtual.List[*fleetv1.CheckRun](s.env) {
		got = append(got, run.Spec.Check+string(run.Spec.Builtin))
	}
	if diff := cmp.Diff([]string{"budgets", "Webhooks", "RemovedAPIs"}, got); diff != "" {
		t.Errorf("runs (-want +got):\n%s\n%s", diff, out)
	}
}
