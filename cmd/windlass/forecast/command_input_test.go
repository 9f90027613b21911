// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast_test

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// changed returns a copy of the small fleet with one string replaced.
func changed(t *testing.T, before, after string) string {
	t.Helper()
	return edited(t, fleet, before, after)
}

func edited(t *testing.T, path, before, after string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	text := strings.Replace(string(data), before, after, 1)
	if text == string(data) {
		t.Fatalf("%s has no %q", path, before)
	}
	return file(t, "fleet.yaml", text)
}

func file(t *testing.T, name, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestInvalidPoliciesAreRejectedWithTheHubsMessage(t *testing.T) {
	const second = "---\napiVersion: fleet.windlass.dev/v1alpha1\nkind: RolloutPolicy\nmetadata: {name: other, namespace: fleet}\nspec: {target: {channel: 1.33-classic/stable}, clusters: {all: true}, canaries: {none: true}, " +
		"waves: [{name: rest, rest: true}], anyTime: true}\n"
	for name, tc := range map[string]struct{ before, after, wantText string }{
		"a misspelt field": {"maxFailures: 1", "maxFailure: 1", "spec.waves[0].maxFailure; did you mean maxFailures?"},
		"a canary that is not there": {
			"canaries: {names: [mgmt-a/shop/a-1]", "recovery: Manual\n  canaries: {names: [mgmt-a/shop/a-9]", "RolloutPolicy small cannot be planned: ClusterNotFound",
		},
		"a wave with zero concurrency": {"maxConcurrency: 2", "maxConcurrency: 0", "spec.waves[1].maxConcurrency: Invalid value: 0: "},
		"a wave that takes no cluster": {"rest: true", "names: [mgmt-b/shop/b-1]", "ClustersInNoWave"},
		"an invalid label": {
			"clusters: {all: true}", `clusters: {selector: {matchLabels: {"a b": c}}}`,
			`RolloutPolicy small: spec.clusters.selector: key: Invalid value: "a b": `,
		},
		"two policies": {"---\n", second + "---\n", "there are 2 policies: other, small; choose one with --policy"},
		"another namespace": {
			"{name: small, namespace: fleet}", "{name: small, namespace: flet}", "set metadata.namespace: fleet",
		},
	} {
		t.Run(name, func(t *testing.T) {
			err := forecast.SimulateCommand{CommonOptions: common(changed(t, tc.before, tc.after))}.Run(io.Discard, now)
			if err == nil || !strings.Contains(err.Error(), tc.wantText) {
				t.Errorf("said %v, want %q in it", err, tc.wantText)
			}
		})
	}
}

func TestPolicyNamespaceDefaultsToTheInventoryNamespace(t *testing.T) {
	path := changed(t, "{name: small, namespace: fleet}", "{name: small}")
	if out := simulated(t, forecast.SimulateCommand{CommonOptions: common(path), Approve: true}); !strings.Contains(out, "RolloutPolicy fleet/small") {
		t.Errorf("it says:\n%s", out)
	}
}

func TestMissingCalendarIsReportedAndClosed(t *testing.T) {
	path := changed(t, "calendars: [nights]", "calendars: [night]")
	out := simulated(t, forecast.SimulateCommand{CommonOptions: common(path), Approve: true})
	for _, want := range []string{"Calendar night applies to 5 clusters; closed: ", "The rollout does not end: calendar night is closed"} {
		if !strings.Contains(out, want) {
			t.Errorf("%q is missing in:\n%s", want, out)
		}
	}
}

func TestFreezesApplyFromTheHubNamespaceButNotFromOthers(t *testing.T) {
	for namespace, wantText := range map[string]string{
		"windlass-system": "Freeze windlass-system/new-year covers every cluster", "elsewhere": "Calendar nights applies",
	} {
		c := common(changed(t, "{name: new-year, namespace: fleet}", "{name: new-year, namespace: "+namespace+"}"))
		c.HubNamespace = "windlass-system"
		out := simulated(t, forecast.SimulateCommand{CommonOptions: c, Approve: true})
		if !strings.Contains(out, wantText) || strings.Contains(out, "elsewhere/new-year") {
			t.Errorf("%s:\n%s", namespace, out)
		}
	}
}

func TestInvalidEventsAreRejectedWithTheirPosition(t *testing.T) {
	for name, tc := range map[string]struct{ text, wantText string }{
		"no list":             {"at: x\n", "not a list of events; write, for example, "},
		"a misspelt field":    {"- {att: x}\n", "event 1: unknown field att; did you mean at? (known fields: architecture, at, by, "},
		"no event":            {"- MachineFails\n", "event 1: a string is not an event; write, for example, {at: "},
		"a number for a text": {"- {at: 5}\n", "event 1: at must be a string, not a number"},
		"an invalid time":     {"- {at: tomorrow, kind: HubDown}\n", `event 1: at: "tomorrow" is neither a date nor a time; write, for example, 2026-12-01`},
		"an invalid duration": {
			`- {at: "2026-12-29T10:00:00Z", kind: ClusterSlow, cluster: mgmt-a/shop/a-3, takes: long}`,
			`event 1: takes: "long" is not a duration; write, for example, 45m or 2h30m`,
		},
		"a slow cluster without a time": {
			`- {at: "2026-12-29T10:00:00Z", kind: ClusterSlow, cluster: mgmt-a/shop/a-3}`, "event 1: takes is missing",
		},
		"no instant":                    {"- {kind: HubDown}\n", "event 1: at is missing; write, for example, 2026-12-07T18:00:00Z"},
		"no kind":                       {`- {at: "2026-12-29T10:00:00Z"}`, "event 1: kind is missing; write, for example, "},
		"an unknown kind":               {`- {at: "2026-12-29T10:00:00Z", kind: HubSleeps}`, `event 1: kind "HubSleeps" is not known; use one of `},
		"a cluster outside the plan":    {`- {at: "2026-12-29T10:00:00Z", kind: MachineFails, cluster: a-3}`, `event 1: cluster: "a-3" is not in the plan`},
		"an unknown management cluster": {`- {at: "2026-12-29T10:00:00Z", kind: MemberSilent, member: mgmt-x}`, `ManagementCluster "mgmt-x" is not in the inventory`},
		"an unknown wave":               {`- {at: "2026-12-29T10:00:00Z", kind: Approved, wave: rets, by: a}`, `event 1: wave: "rets" is not in the plan`},
		"a field that the kind does not use": {
			`- {at: "2026-12-29T10:00:00Z", kind: MemberSilent, member: mgmt-a, until: "2026-12-29T11:00:00Z"}`,
			"event 1: until has no effect on MemberSilent, whose fields are at, kind, member, text",
		},
		"an unknown freeze": {
			`- {at: "2026-12-29T10:00:00Z", kind: Thawed, name: newyear}`, `event 1: name: there is no freeze "newyear" at that time; available: new-year`,
		},
		"an error in a second document": {"- {at: 2026-12-29T10:00:00Z, kind: HubDown}\n---\n- {kind: HubBack}\n", "event 2: at is missing"},
		"a member without name":         {`- {at: "2026-12-29T10:00:00Z", kind: MemberSilent}`, "event 1: member is missing"},
	} {
		t.Run(name, func(t *testing.T) {
			s := forecast.SimulateCommand{CommonOptions: common(fleet), Events: file(t, "events.yaml", tc.text)}
			if err := s.Run(io.Discard, now); err == nil || !strings.Contains(err.Error(), tc.wantText) {
				t.Errorf("said %v, want %q in it", err, tc.wantText)
			}
		})
	}
}

func TestPlanReadsTheInventoryFromTheHubIfTheFilesHaveNone(t *testing.T) {
	data, err := os.ReadFile(fleet)
	if err != nil {
		t.Fatal(err)
	}
	mine, _, _ := strings.Cut(string(data), "---")
	onHub := strings.Replace(string(data), "maxConcurrency: 2", "maxConcurrency: 3", 1)
	asked := ""
	hub := func(namespace string) (*model.Snapshot, error) {
		asked = namespace
		return input.Read(nil, file(t, "hub.yaml", onHub))
	}
	plan := func(paths ...string) string {
		var out bytes.Buffer
		if err := (forecast.PlanCommand{CommonOptions: common(paths...)}).Run(&out, now, hub); err != nil {
			t.Fatal(err)
		}
		return out.String()
	}
	if out := plan(file(t, "policy.yaml", mine)); asked != "fleet" || !strings.Contains(out, "rest      3 clusters  2 at once") {
		t.Errorf("namespace %q was asked for; the policy of the file is not planned:\n%s", asked, out)
	}
	if out := plan(); !strings.Contains(out, "rest      3 clusters  3 at once") {
		t.Errorf("the policy of the hub is not planned:\n%s", out)
	}
}

func TestPlanReportsClustersWithoutAnExpectedTime(t *testing.T) {
	unreachable := changed(t, "name: mgmt-b, namespace: fleet, uid: mgmt-b}\nspec: {kubeconfigSecretRef: {name: mgmt-b}, engine: Agent, refresh: K8sd, access: Upgrade}\n"+
		"status:\n  conditions: [{type: Ready, status: \"True\", reason: Available", "name: mgmt-b, namespace: fleet, uid: mgmt-b}\n"+
		"spec: {kubeconfigSecretRef: {name: mgmt-b}, engine: Agent, refresh: K8sd, access: Upgrade}\n"+
		"status:\n  conditions: [{type: Ready, status: \"False\", reason: Unreachable")
	out := planned(t, forecast.PlanCommand{CommonOptions: common(unreachable)})
	for _, want := range []string{
		"  4    mgmt-b/shop/b-1  cp 3 + md 9  -                 -      its management cluster is unreachable\n",
		"Expected end: Tue 29 Dec 2026 22:40 UTC, after 46h40m", "The time of 2 clusters is not known",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("%q is missing in:\n%s", want, out)
		}
	}
}

func TestAClusterWhoseWorkersAreNewerThanItsControlPlaneIsNamed(t *testing.T) {
	const pool = "name: a-2-md, replicas: 2, ready: 2, version: v1.33.4, byRelease: [{name: channel=1.33-classic/stable/x, count: 2}], " +
		"byKubelet: [{name: v1.33.4"
	path := changed(t, pool, strings.ReplaceAll(pool, "v1.33.4", "v1.34.1"))
	policy := edited(t, path, "version: v1.33.9}", "version: v1.34.2, minorUpgrade: Allow}")
	policy = edited(t, policy, "channel: 1.33-classic/stable,", "channel: 1.34-classic/stable,")
	out := planned(t, forecast.PlanCommand{CommonOptions: common(policy)})
	if !strings.Contains(out, "Workers newer than their control plane: mgmt-a/shop/a-2: ") {
		t.Errorf("it is not named:\n%s", out)
	}
}

// Users review a plan before they grant the hub upgrade access.
func TestPlanShowsTheFullScheduleWithReadOnlyAccess(t *testing.T) {
	const b = "engine: Agent, refresh: K8sd, access: Upgrade}\nstatus:\n  conditions: [{type: Ready, status: \"True\", reason: "
	// Only a registration that allows upgrades gets the warning about workload access, so mgmt-a has made its choice.
	upgrades := changed(t, "{name: mgmt-a}, engine", "{name: mgmt-a}, workloadAccess: None, engine")
	readOnly := edited(t, upgrades, "access: Upgrade", "access: ReadOnly")
	path := edited(t, readOnly, b+"Available", b+"UpgradeNotPermitted, message: may not patch machines")
	const missing = "Refused: management cluster mgmt-a: the hub is not yet allowed to upgrade its\n" +
		"  clusters: its registration lacks --access=Upgrade.\n" +
		"  To allow these upgrades:\n" +
		"    windlass register mgmt-a -n fleet --member-context=… --access=Upgrade\n" +
		"Refused: management cluster mgmt-b: the hub is not yet allowed to upgrade its\n" +
		"  clusters: may not patch machines.\n"
	for command, run := range map[string]func(path string) string{
		"plan": func(path string) string { return planned(t, forecast.PlanCommand{CommonOptions: common(path)}) },
		"simulate": func(path string) string {
			return simulated(t, forecast.SimulateCommand{CommonOptions: common(path), Approve: true})
		},
	} {
		allowed := run(upgrades)
		schedule, _, _ := strings.Cut(allowed, "Note: management cluster mgmt-b")
		if diff := cmp.Diff(schedule+missing+allowed[len(schedule):], run(path)); diff != "" {
			t.Errorf("%s (-with all rights +without):\n%s", command, diff)
		}
	}
}

func TestUnusedInputIsReported(t *testing.T) {
	for name, tc := range map[string]struct{ before, after, want string }{
		"nothing": {"fireworks", "holiday", ""},
		"a Freeze in another namespace": {
			"new-year, namespace: fleet", "new-year, namespace: default",
			"Note: Freeze new-year does not apply: it is in namespace default, and the policy is in fleet\n",
		},
		"a Freeze of another policy": {
			"scope: {all: true}", "scope: {policies: [smal]}",
			"Note: Freeze new-year does not apply: spec.scope.policies has smal, and the policy is named small\n",
		},
		"a Freeze of another cluster": {
			"scope: {all: true}", "scope: {clusters: [mgmt-a/shop/a1]}", "Note: Freeze new-year does not apply: spec.scope matches no cluster of the plan\n",
		},
		"a calendar in another namespace": {
			"nights, namespace: fleet", "nights, namespace: default",
			"Note: MaintenanceCalendar nights does not apply: it is in namespace default, and the policy is in fleet\n",
		},
	} {
		t.Run(name, func(t *testing.T) {
			var warnings strings.Builder
			c := common(changed(t, tc.before, tc.after))
			c.Warnings = &warnings
			planned(t, forecast.PlanCommand{CommonOptions: c})
			simulated(t, forecast.SimulateCommand{CommonOptions: c})
			if diff := cmp.Diff(tc.want+tc.want, warnings.String()); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAnInventoryThatCannotBePlannedNamesTheCluster(t *testing.T) {
	for name, tc := range map[string]struct{ before, after, want string }{
		"its management cluster is missing": {
			"{name: mgmt-b, namespace", "{name: mgmt-c, namespace",
			"cluster mgmt-b/shop/b-1 belongs to ManagementCluster mgmt-b, which is not in the inventory; add it with -f",
		},
		"it has too many replicas": {
			"a-1-cp, replicas: 3", "a-1-cp, replicas: 2000000000", "cluster mgmt-a/shop/a-1 has 2000000002 machines, which exceeds the limit of 10000 per cluster",
		},
	} {
		t.Run(name, func(t *testing.T) {
			err := forecast.PlanCommand{CommonOptions: common(changed(t, tc.before, tc.after))}.Run(io.Discard, now, noHub)
			if err == nil || err.Error() != tc.want {
				t.Errorf("got %v, want %s", err, tc.want)
			}
		})
	}
}

func TestWindowsThatAreTooShortEndTheSimulationAtOnce(t *testing.T) {
	objects, err := input.Read(nil, changed(t, "0 22 * * *, duration: 2h", "0 * * * *, duration: 15m"))
	if err != nil {
		t.Fatal(err)
	}
	for _, wc := range objects.WorkloadClusters {
		wc.Status.Durations = []fleetv1.RoleDuration{{Role: fleetv1.RoleControlPlane, P90: metav1.Duration{Duration: 25 * time.Minute}, Samples: 5}}
	}
	series, err := forecast.NewSeries(objects, "", "", now)
	if err != nil {
		t.Fatal(err)
	}
	summary, err := series.Simulate(simulate.Input{}, time.UTC)
	if err != nil {
		t.Fatal(err)
	}
	if got := summary.Steps[0].Result; !strings.Contains(got.Stopped, "no window within a year is long enough") || got.Decisions > 5 {
		t.Errorf("stopped after %d decisions: %s", got.Decisions, got.Stopped)
	}
}
