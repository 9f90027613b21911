// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
)

func object(kind, name, body string) string {
	return fmt.Sprintf("---\napiVersion: fleet.windlass.dev/v1alpha1\nkind: %s\nmetadata: {name: %s, namespace: fleet}\n%s\n", kind, name, body)
}

// workloadCluster returns the cluster m/shop/<name>. The names of all such objects end in the same segment.
func workloadCluster(name, version, architecture string) string {
	return object("WorkloadCluster", name+"-1", fmt.Sprintf(`spec: {managementCluster: m, cluster: {namespace: shop, name: %[1]s, uid: %[1]s}}
status:
  observedTime: "2026-12-01T00:00:00Z"
  conditions: [{type: Healthy, status: "True", reason: Healthy, lastTransitionTime: "2026-12-01T00:00:00Z"}]
  controlPlane: {kind: CK8sControlPlane, name: cp, replicas: 3, ready: 3, version: %[2]s, byKubelet: [{name: %[2]s, count: 3}],
    byRelease: [{name: channel=1.35/stable, count: 3}], byArchitecture: [{name: %[3]s, count: 3}]}`, name, version, architecture))
}

func rolloutPolicy(name, target string, fields ...string) string {
	return object("RolloutPolicy", name, fmt.Sprintf("spec: {target: {%s}, anyTime: true, waves: [{name: all, rest: true}], %s}", target, strings.Join(fields, ", ")))
}

func twoClusters() string {
	return object("ManagementCluster", "m", `spec: {kubeconfigSecretRef: {name: m}, access: Upgrade, refresh: K8sd}
status: {conditions: [{type: Ready, status: "True", reason: Available, lastTransitionTime: "2026-12-01T00:00:00Z"}]}`) +
		workloadCluster("a", "v1.35.1", "arm64") + workloadCluster("b", "v1.35.1", "arm64")
}

const (
	oneVersion   = "channel: 1.35/stable, version: v1.35.6"
	twoVersions  = `channel: "${minor}/stable", versions: [v1.35.6, v1.36.2], minorUpgrade: Allow`
	following    = `channel: "${minor}/stable", follow: {catalog: releases}`
	afterStaging = `channel: "${minor}/stable", follow: {catalog: releases, after: staging}`
	noCanaries   = "clusters: {all: true}, canaries: {none: true}"
	labCanary    = "clusters: {all: true}, canaries: {names: [m/shop/lab]}"
	soakCheck    = "checks: [{name: apps, at: Soak}]"
)

var (
	staged = rolloutPolicy("p", afterStaging, "clusters: {names: [m/shop/b]}, canaries: {none: true}") +
		rolloutPolicy("staging", oneVersion, "clusters: {names: [m/shop/a, m/shop/lab]}, canaries: {names: [m/shop/lab], soakDuration: 24h}", soakCheck) +
		workloadCluster("lab", "v1.35.1", "arm64") + object("Check", "apps", "spec: {builtin: Workloads}") +
		object("VersionCatalog", "releases", "spec: {versions: [{version: v1.35.6}]}")

	forecastCases = map[string]struct {
		objects, events, want string
		wantFailure           bool
	}{
		"names with the same last segment": {objects: rolloutPolicy("p", oneVersion, noCanaries), want: "Succeeded on"},
		"a target without a patch version": {
			objects: rolloutPolicy("p", "channel: 1.36/stable, minorUpgrade: Allow", labCanary) + workloadCluster("lab", "v1.35.1", "arm64"), want: "Succeeded on",
		},
		"a canary at the target": {objects: rolloutPolicy("p", oneVersion, labCanary) + workloadCluster("lab", "v1.35.6", "arm64"), want: "Succeeded on"},
		"an architecture without a canary": {
			objects: rolloutPolicy("p", oneVersion, labCanary) + workloadCluster("lab", "v1.35.1", "amd64"), want: "Succeeded on",
		},
		"a channel that moves": {
			objects: rolloutPolicy("p", oneVersion, labCanary) + workloadCluster("lab", "v1.35.1", "arm64"),
			events:  "- {at: 2026-12-28 03:00, kind: TargetMoves, version: v1.35.7, architecture: arm64}",
			want:    "ended on v1.35.7 on arm64, and the verified version is v1.35.6", wantFailure: true,
		},
		"the attempts of the policy and the error of the event": {
			objects: rolloutPolicy("p", oneVersion, noCanaries, "upgrade: {machine: {maxAttempts: 5}}"),
			events:  "- {at: 2026-12-28, kind: MachineFails, cluster: m/shop/a, text: no disk}", want: "failed 5 times: no disk", wantFailure: true,
		},
		"event times in the zone": {
			objects: rolloutPolicy("p", twoVersions, noCanaries), want: "Succeeded on Wed 30 Dec 2026 11:00 JST",
			events: "[{at: 2026-12-27, kind: PolicyPaused}, {at: Wed 2026-12-30 08:00, kind: PolicyResumed}]",
		},
		"a halted step blocks the next": {
			objects: rolloutPolicy("p", twoVersions, noCanaries), events: "- {at: 2026-12-28, kind: MachineFails, cluster: m/shop/b}",
			want: "v1.36.2: the step to v1.35 must end first", wantFailure: true,
		},
		"a patched fleet that follows a catalog": {
			objects: rolloutPolicy("p", following, noCanaries) + object("VersionCatalog", "releases", "spec: {versions: [{version: v1.35.1}]}"),
			want:    "no cluster needs v1.35.1",
		},
		"a patched fleet with a list of versions": {
			objects: rolloutPolicy("p", `channel: "${minor}/stable", versions: [v1.34.9, v1.35.1]`, noCanaries), want: "no cluster needs v1.35.1",
		},
		"versions that suit no cluster": {
			objects: rolloutPolicy("p", `channel: "${minor}/stable", versions: [v1.36.2, v1.37.1]`, noCanaries), want: "m/shop/a", wantFailure: true,
		},
		"the newest release is blocked": {
			objects: rolloutPolicy("p", following, noCanaries) +
				object("VersionCatalog", "releases", "spec: {versions: [{version: v1.35.6}, {version: v1.35.7, blocked: true}]}"),
			want: "v1.35.7 is blocked", wantFailure: true,
		},
		"a missing Check with one version":  {objects: rolloutPolicy("p", oneVersion, noCanaries, soakCheck), want: "Check apps does not exist", wantFailure: true},
		"a missing Check with two versions": {objects: rolloutPolicy("p", twoVersions, noCanaries, soakCheck), want: "Check apps does not exist", wantFailure: true},
		"an unused Freeze with two versions": {
			objects: rolloutPolicy("p", twoVersions, noCanaries) + object("Freeze", "f", "spec: {scope: {policies: [other]}, effect: NoNewMachines, reason: sale, by: anna}"),
			want:    "Freeze f does not apply",
		},
		"a Rollout that was not exported":    {objects: rolloutPolicy("p", oneVersion, noCanaries) + "status: {rollout: p-abc}", want: "Rollout p-abc is missing"},
		"a followed policy with one version": {objects: staged, want: "at the end: v1.35.6 (3)"},
		"an overridden check verifies no version": {
			objects: staged, want: "check apps failed in m/shop/lab. To check it again", wantFailure: true,
			events: "[{at: 2026-12-28 06:00, kind: CheckFails, cluster: m/shop/lab, name: apps}, {at: 2026-12-28 06:01, kind: Promoted, wave: canaries, by: anna}]",
		},
	}
)

func TestSimulateReportsTheResultOrItsCause(t *testing.T) {
	for name, c := range forecastCases {
		t.Run(name, func(t *testing.T) {
			var out bytes.Buffer
			s := forecast.SimulateCommand{CommonOptions: common(file(t, "fleet.yaml", twoClusters()+c.objects)), MustSucceed: true, SVG: filepath.Join(t.TempDir(), "chart.svg")}
			if s.Policy, s.Zone, s.Warnings = "p", "Asia/Tokyo", &out; c.events != "" {
				s.Events = file(t, "events.yaml", c.events)
			}
			err := s.Run(&out, now)
			if failed := errors.As(err, new(*forecast.UnsuccessfulError)); failed != c.wantFailure || err != nil && !failed {
				t.Errorf("error %v, want failure: %t", err, c.wantFailure)
			}
			if !strings.Contains(strings.Join(strings.Fields(out.String()), " "), c.want) {
				t.Errorf("the output lacks %q:\n%s", c.want, &out)
			}
		})
	}
}

func TestTheChartHasAllRolloutsOfAPolicy(t *testing.T) {
	path := filepath.Join(t.TempDir(), "chart.svg")
	simulated(t, forecast.SimulateCommand{CommonOptions: common(file(t, "fleet.yaml", twoClusters()+rolloutPolicy("p", twoVersions, noCanaries))), SVG: path})
	svg, err := os.ReadFile(path)
	for _, want := range []string{"1. v1.35.6 all", "2. v1.36.2 all"} {
		if err != nil || !bytes.Contains(svg, []byte(want)) {
			t.Errorf("the chart lacks %q: %v", want, err)
		}
	}
}

func TestPlanPrintsTheRolloutOfStagingOnce(t *testing.T) {
	path := file(t, "fleet.yaml", twoClusters()+staged)
	for name, c := range map[string]struct {
		policy string
		want   []string
	}{
		"for all policies of a file": {"", []string{"p", "staging"}},
		"for production alone":       {"p", []string{"staging", "p"}},
	} {
		t.Run(name, func(t *testing.T) {
			plan := forecast.PlanCommand{CommonOptions: common(path)}
			plan.Policy = c.policy
			var got []string
			for _, match := range regexp.MustCompile(`(?m)^RolloutPolicy fleet/(\w+): upgrade to`).FindAllStringSubmatch(planned(t, plan), -1) {
				got = append(got, match[1])
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("plans (-want +got):\n%s", diff)
			}
		})
	}
}

func TestASoakCountsFromTheUpgradeIfTheInventoryIsNewer(t *testing.T) {
	const canary = "clusters: {all: true}, canaries: {names: [m/shop/a]}"
	catalog := object("VersionCatalog", "releases", "spec: {versions: [{version: v1.35.6}]}")
	for name, objects := range map[string]string{
		"one version":  rolloutPolicy("p", oneVersion, canary),
		"two versions": rolloutPolicy("p", twoVersions, canary),
		"follow":       rolloutPolicy("p", following, canary) + catalog,
	} {
		t.Run(name, func(t *testing.T) {
			s := forecast.SimulateCommand{CommonOptions: common(file(t, "fleet.yaml", twoClusters()+objects)), Until: "2026-11-03", MustSucceed: true}
			s.From = "2026-11-02" // The inventory is from December.
			var out bytes.Buffer
			if err := s.Run(&out, now); err != nil {
				t.Errorf("%v:\n%s", err, &out)
			}
		})
	}
}

func TestAnEventWithAnUnknownCheckListsTheOthers(t *testing.T) {
	for name, tc := range map[string]struct{ policy, want string }{
		"the default check":     {rolloutPolicy("p", oneVersion, noCanaries), "; available: workloads"},
		"two versions":          {rolloutPolicy("p", twoVersions, noCanaries, soakCheck), "; available: apps, workloads"},
		"no check is turned on": {rolloutPolicy("p", oneVersion, noCanaries, "checkWorkloads: false"), ", which has none"},
	} {
		t.Run(name, func(t *testing.T) {
			s := forecast.SimulateCommand{
				CommonOptions: common(file(t, "fleet.yaml", twoClusters()+tc.policy)),
				Events:        file(t, "events.yaml", "- {at: 2026-12-28, kind: CheckFails, cluster: m/shop/a, name: workload}"),
			}
			want := `name: "workload" is not a check of the rollout` + tc.want
			if err := s.Run(&bytes.Buffer{}, now); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("got the error %v, want %q", err, want)
			}
		})
	}
}

func TestPlanWarnsIfTheDefaultCheckCannotReadWorkloads(t *testing.T) {
	for name, tc := range map[string]struct {
		access, setting string
		wantWarning     bool
	}{
		"upgrades without workload access": {access: "access: Upgrade", wantWarning: true},
		"workload access":                  {access: "access: Upgrade, workloadAccess: Read"},
		"a user has chosen None":           {access: "access: Upgrade, workloadAccess: None"},
		"a read-only registration":         {access: "access: ReadOnly"},
		"the check is turned off":          {access: "access: Upgrade", setting: "checkWorkloads: false"},
	} {
		t.Run(name, func(t *testing.T) {
			objects := strings.Replace(twoClusters(), "access: Upgrade", tc.access, 1) + rolloutPolicy("p", oneVersion, noCanaries, tc.setting)
			out := planned(t, forecast.PlanCommand{CommonOptions: common(file(t, "fleet.yaml", objects))})
			if got := strings.Contains(out, "management cluster m: the hub has no workload access"); got != tc.wantWarning {
				t.Errorf("warning: %t, want %t:\n%s", got, tc.wantWarning, out)
			}
		})
	}
}

func TestAResultMentionsFailuresOnlyIfAClusterFails(t *testing.T) {
	held := strings.Replace(workloadCluster("c", "v1.35.1", "arm64"), "status:\n", "status:\n  hold: year-end sale\n", 1)
	tolerant := strings.Replace(rolloutPolicy("p", twoVersions, noCanaries), "rest: true", "rest: true, maxFailures: 1", 1)
	for name, tc := range map[string]struct{ events, want, wantNot string }{
		"a held cluster":        {"[]", "Partially completed", "with failures"},
		"also a failed cluster": {"[{at: 2026-12-28, kind: MachineFails, cluster: m/shop/b}]", "Completed with failures", "Partially"},
	} {
		t.Run(name, func(t *testing.T) {
			options := common(file(t, "fleet.yaml", twoClusters()+held+tolerant))
			out := simulated(t, forecast.SimulateCommand{CommonOptions: options, Events: file(t, "events.yaml", tc.events)})
			inTable := regexp.MustCompile(`(?m)^1 +p .* ` + tc.want + `$`).MatchString(out)
			if !inTable || !strings.Contains(out, "\n"+tc.want+" on ") || strings.Contains(out, tc.wantNot) {
				t.Errorf("want %q and not %q in:\n%s", tc.want, tc.wantNot, out)
			}
		})
	}
}

func TestAllWavesWithoutAFailureBudgetHaveOneWording(t *testing.T) {
	for _, terms := range []forecast.Terms{{Canary: true, MaxConcurrency: 1}, {MaxConcurrency: 1}} {
		if diff := cmp.Diff("1 at once, none may fail", terms.String()); diff != "" {
			t.Errorf("%#v (-want +got):\n%s", terms, diff)
		}
	}
}
