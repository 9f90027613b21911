// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast_test

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/golden"
)

const fleet = "testdata/fleet.yaml"

var now = time.Date(2026, 12, 28, 0, 0, 0, 0, time.UTC)

func common(paths ...string) forecast.CommonOptions {
	return forecast.CommonOptions{Files: paths, Zone: "UTC", From: "2026-12-28"}
}

func simulated(t *testing.T, s forecast.SimulateCommand) string {
	t.Helper()
	var out bytes.Buffer
	if err := s.Run(&out, now); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func noHub(string) (*model.Snapshot, error) { return nil, errors.New("a hub was asked") }

func planned(t *testing.T, p forecast.PlanCommand) string {
	t.Helper()
	var out bytes.Buffer
	if err := p.Run(&out, now, noHub); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

// expectGolden checks the width of the output and compares it with a golden file.
func expectGolden(t *testing.T, name, got string) {
	t.Helper()
	golden.Fits(t, 120, got)
	golden.Equal(t, "testdata/"+name, regexp.MustCompile(`plan [0-9a-f]{12}`).ReplaceAllString(got, "plan <digest>"))
}

func TestSimulateOutputAcrossAYearBoundary(t *testing.T) {
	expectGolden(t, "simulation.txt", simulated(t, forecast.SimulateCommand{CommonOptions: common(fleet), Events: "testdata/events.yaml"}))
}

func TestPlanOutputListsExpectedTimes(t *testing.T) {
	expectGolden(t, "plan.txt", planned(t, forecast.PlanCommand{CommonOptions: common(fleet)}))
}

func TestPlanReportsTheErrorOfAFollowedPolicyOnce(t *testing.T) {
	const policies = `{apiVersion: fleet.windlass.dev/v1alpha1, kind: RolloutPolicy, metadata: {name: first, namespace: fleet}, spec: {anyTime: true,
  target: {follow: {catalog: absent}, clusterAPI: {}}, clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true}]}}
---
{apiVersion: fleet.windlass.dev/v1alpha1, kind: RolloutPolicy, metadata: {name: second, namespace: fleet}, spec: {anyTime: true,
  target: {follow: {catalog: absent, after: first}, clusterAPI: {}}, clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true}]}}`
	path := filepath.Join(t.TempDir(), "policies.yaml")
	if err := os.WriteFile(path, []byte(policies), 0o600); err != nil {
		t.Fatal(err)
	}
	err := forecast.PlanCommand{CommonOptions: common(fleet, path)}.Run(io.Discard, now, noHub)
	if err == nil {
		t.Fatal("the plan succeeded without its catalog")
	}
	const want = "RolloutPolicy first: spec.target.follow.catalog: VersionCatalog absent does not exist; create it, or correct the name"
	if diff := cmp.Diff(want, err.Error()); diff != "" {
		t.Errorf("error (-want +got):\n%s", diff)
	}
}

func TestTimesAreShownInTheRequestedZone(t *testing.T) {
	c := common(fleet)
	c.Zone = "America/New_York"
	out := simulated(t, forecast.SimulateCommand{CommonOptions: c, Approve: true})
	for _, want := range []string{
		"Simulated from Mon 28 Dec 2026 00:00 EST; all times are in America/New_York.", "Mon 28 Dec 16:00 EST", "EST, after",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("%q is missing in:\n%s", want, out)
		}
	}
}

func TestMissingApprovalsAreReportedWithTheApproveFlag(t *testing.T) {
	out := simulated(t, forecast.SimulateCommand{CommonOptions: common(fleet)})
	for _, want := range []string{
		"The rollout does not end: wave rest has 0 of 1 approvals", "--approve", "NOT STARTED (3): 3 of rest",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("%q is missing in:\n%s", want, out)
		}
	}
	if out := simulated(t, forecast.SimulateCommand{CommonOptions: common(fleet), Approve: true}); !strings.Contains(out, "\nSucceeded on ") {
		t.Errorf("with approvals given it does not end:\n%s", out)
	}
}

func TestApprovalsRequiredByAManagementClusterAreShown(t *testing.T) {
	withMinApprovals := changed(t, "access: Upgrade}", "access: Upgrade, minApprovals: 2}")
	if out := planned(t, forecast.PlanCommand{CommonOptions: common(withMinApprovals)}); strings.Count(out, "starts after 2 approvals") < 2 {
		t.Errorf("not for canaries and a wave:\n%s", out)
	}
	out := simulated(t, forecast.SimulateCommand{CommonOptions: common(withMinApprovals)})
	for _, want := range []string{"wave canaries has 0 of 2 approvals", "ManagementCluster mgmt-a requires 2 (minApprovals)"} {
		if !strings.Contains(strings.Join(strings.Fields(out), " "), want) {
			t.Errorf("%q is missing in:\n%s", want, out)
		}
	}
	if out := simulated(t, forecast.SimulateCommand{CommonOptions: common(withMinApprovals), Approve: true}); !strings.Contains(out, "\nSucceeded on ") {
		t.Errorf("with approvals given it does not end:\n%s", out)
	}
}

func TestJSONAndYAMLOutputAreEquivalent(t *testing.T) {
	decode := func(form string) forecast.Summary {
		c := common(fleet)
		c.Output = form
		var o forecast.Summary
		if err := yaml.UnmarshalStrict([]byte(simulated(t, forecast.SimulateCommand{CommonOptions: c, Approve: true})), &o); err != nil {
			t.Fatal(err)
		}
		return o
	}
	fromJSON, fromYAML := decode("json"), decode("yaml")
	if diff := cmp.Diff(fromJSON, fromYAML); diff != "" {
		t.Errorf("(-json +yaml):\n%s", diff)
	}
	if fromJSON.Planned != 5 || fromJSON.Phase != "Succeeded" || len(fromJSON.Waves) != 3 {
		t.Errorf("%d planned, %s, %d waves", fromJSON.Planned, fromJSON.Phase, len(fromJSON.Waves))
	}
	c := common(fleet)
	c.Output = "json"
	var p forecast.Preview
	if err := json.Unmarshal([]byte(planned(t, forecast.PlanCommand{CommonOptions: c})), &p); err != nil {
		t.Fatal(err)
	}
	if got := p.Waves[0].Clusters[0].Groups[0].Name; got != "a-1-cp" {
		t.Errorf("the first owner is %q", got)
	}
}

func TestSVGIsValidXMLWithABarPerCluster(t *testing.T) {
	path := filepath.Join(t.TempDir(), "out.svg")
	simulated(t, forecast.SimulateCommand{CommonOptions: common(fleet), Events: "testdata/events.yaml", SVG: path})
	picture, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	bars := map[string]int{}
	for decoder := xml.NewDecoder(bytes.NewReader(picture)); ; {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			t.Fatal(err)
		}
		if text, is := token.(xml.CharData); is && strings.HasPrefix(string(text), "mgmt-") && strings.Contains(string(text), ": ") {
			bars[string(text[strings.LastIndex(string(text), ", ")+2:])]++
		}
	}
	if diff := cmp.Diff(map[string]int{"done": 4, "failed": 1, "deferred": 1}, bars); diff != "" {
		t.Errorf("bars (-want +got):\n%s", diff)
	}
}

func TestTheLogComesFirstAndNamesClusters(t *testing.T) {
	c := common(fleet)
	c.Zone = "Europe/Berlin"
	out := simulated(t, forecast.SimulateCommand{CommonOptions: c, Approve: true, Log: true})
	for _, want := range []string{
		"Mon 28 Dec 2026 22:50 CET  mgmt-a/shop/a-1 is done: 5 of 5 machines\n",
		"Mon 28 Dec 2026 22:00 CET  mgmt-a/shop/a-1 starts, machines may start until Mon 28 Dec 2026 23:50 CET\n",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("%q is missing in:\n%s", want, out)
		}
	}
	if reason := regexp.MustCompile(`\b[A-Z][a-z]+[A-Z][a-z]\w*[:)]`).FindString(out); reason != "" {
		t.Errorf("it prints the reason %s in:\n%s", reason, out)
	}
}

func TestThePlanFitsTheTerminalAndEndsWithItsResult(t *testing.T) {
	const width = 100
	defer term.UseScreen(term.UseScreen(term.Screen{Width: width}))
	out := planned(t, forecast.PlanCommand{CommonOptions: common(fleet)})
	golden.Fits(t, width, out)
	if strings.Index(out, "Settings in force") > strings.Index(out, "Expected end") {
		t.Errorf("the settings follow the result:\n%s", out)
	}
}

func TestAStepWithARefusedCommitIsNoSuccess(t *testing.T) {
	plan := &forecast.Preview{Repositories: []forecast.Repository{{Commits: []forecast.Commit{{Reason: "CommitRefused"}, {}}}}}
	out := forecast.SeriesSummary{Steps: []forecast.StepSummary{{Phase: "Succeeded", Plan: plan}}}.Text(time.UTC)
	if strings.Contains(out, "Succeeded") || !strings.Contains(out, "1 refused") {
		t.Errorf("the output:\n%s", out)
	}
}

func TestInvalidFlagsAreReportedWithAnAcceptedValue(t *testing.T) {
	for name, tc := range map[string]struct {
		edit     func(*forecast.SimulateCommand)
		wantText string
	}{
		"no file":        {func(s *forecast.SimulateCommand) { s.Files = nil }, "required, for example -f policy.yaml"},
		"a bad date":     {func(s *forecast.SimulateCommand) { s.From = "1st of May" }, `--from "1st of May" is neither a date nor a time; write, for example, 2026-12-01`},
		"a bad end":      {func(s *forecast.SimulateCommand) { s.Until = "never" }, `--until "never"`},
		"an early end":   {func(s *forecast.SimulateCommand) { s.Until = "2026-12-01" }, "is not after --from"},
		"a bad zone":     {func(s *forecast.SimulateCommand) { s.Zone = "Berlin" }, `--zone "Berlin" is not a time zone; use a region`},
		"no zone":        {func(s *forecast.SimulateCommand) { s.Zone = "" }, "use a region"},
		"a bad form":     {func(s *forecast.SimulateCommand) { s.Output = "xml" }, "use text, json or yaml"},
		"another policy": {func(s *forecast.SimulateCommand) { s.Policy = "smal" }, `there is no RolloutPolicy "smal"; available: small`},
		"no such events": {func(s *forecast.SimulateCommand) { s.Events = "nowhere.yaml" }, "nowhere.yaml"},
		"no such folder": {func(s *forecast.SimulateCommand) { s.SVG = "/nowhere/x.svg" }, "--svg: open /nowhere/x.svg"},
	} {
		t.Run(name, func(t *testing.T) {
			s := forecast.SimulateCommand{CommonOptions: common(fleet), Approve: true}
			tc.edit(&s)
			err := s.Run(io.Discard, now)
			if err == nil || !strings.Contains(err.Error(), tc.wantText) {
				t.Errorf("said %v, want %q in it", err, tc.wantText)
			}
		})
	}
}

func TestFromTakesADateAnInstantAndALocalTime(t *testing.T) {
	for text, want := range map[string]string{
		"2026-12-29": "Tue 29 Dec 2026 00:00", "2026-12-29T01:00:00+01:00": "Tue 29 Dec 2026 01:00", "2026-12-29T07:30": "Tue 29 Dec 2026 07:30",
		"": "Mon 28 Dec 2026 01:00", "Tue 2026-12-29 07:30": "Tue 29 Dec 2026 07:30", "2026-12-29 07:30": "Tue 29 Dec 2026 07:30",
		"Tue 2026-12-29": "Tue 29 Dec 2026 00:00", "2026-12-29 07:30Z": "Tue 29 Dec 2026 08:30", "2026-12-29 07:30 UTC": "Tue 29 Dec 2026 08:30",
		"Tue 2026-12-29 07:30 CET": "Tue 29 Dec 2026 07:30",
	} {
		c := common(fleet)
		c.From, c.Zone = text, "Europe/Berlin"
		if out := simulated(t, forecast.SimulateCommand{CommonOptions: c, Approve: true}); !strings.Contains(out, "Simulated from "+want+" CET;") {
			t.Errorf("--from %q:\n%s", text, out)
		}
	}
}

func TestTheLogPrintsEachTimeOnceAndInWords(t *testing.T) {
	for zone, want := range map[string]string{
		"UTC":           "the next maintenance window opens at Mon 28 Dec 2026 21:00 UTC (Mon 22:00 Europe/Berlin), calendar nights\n",
		"Europe/Berlin": "the cluster owner deferred it until Sun 3 Jan 2027 11:00 CET: year-end sale\n",
	} {
		c := common(fleet)
		c.Zone = zone
		out := simulated(t, forecast.SimulateCommand{CommonOptions: c, Events: "testdata/events.yaml", Log: true})
		if !strings.Contains(out, want) {
			t.Errorf("%q is missing in:\n%s", want, out)
		}
		if line := regexp.MustCompile(`.*(\dT\d\d:|\(until ).*`).FindString(out); line != "" {
			t.Errorf("a raw or repeated time in %s: %s", zone, line)
		}
	}
}
