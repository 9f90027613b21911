// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// This file reads the findings from the output of each command.

// ofTheHub are the commands that describe the rollouts of the hub. The others have to find a problem before there is any.
const ofTheHub = findings.Doctor | findings.Status | findings.NextUpgrade

// findingCommands starts with plan, whose JSON has the rule and the steps.
var findingCommands = []findings.Command{
	findings.Plan, findings.Preflight, findings.Draft, findings.Connect, findings.Doctor, findings.Status, findings.NextUpgrade,
}

// line returns the arguments of a command.
func (f *findingsFleet) line(c findings.Command) string {
	defaults := map[findings.Command]string{
		findings.Plan:        "plan prod -o json",
		findings.Doctor:      "doctor -o json",
		findings.Status:      "status -o json",
		findings.NextUpgrade: "status -o json",
		findings.Preflight:   "preflight prod --cluster eu --all --timeout 1ms",
		findings.Draft:       "policy new draft --version " + capi.ProviderOf(f.kind).Version(f.to),
		findings.Connect:     "repository new --checkout ./ --member-context …",
	}
	return cmp.Or(f.lines[c], defaults[c])
}

// run returns the exit code of a command, and both of its streams. It ends the test if the command fails.
func (f *findingsFleet) run(line string) (code int, stdout, stderr string) {
	f.t.Helper()
	args := []string{"windlass"}
	for _, word := range shellWord.FindAllString(strings.ReplaceAll(line, "./", f.dir+"/"), -1) {
		args = append(args, strings.Trim(word, "'"))
	}
	var out, errs strings.Builder
	dependencies := Dependencies{Connect: f.connect, openBranch: f.openBranch, Now: f.env.Clock.Now, Suffix: func() string { return "test" }}
	code = dependencies.Run(f.t.Context(), args, &out, &errs)
	stdout, stderr = out.String(), errs.String()

	// The checks of preflight in workload clusters time out, because virtual ones have no metrics.
	if code == exitError && !strings.Contains(stdout, "the hub has not evaluated it") {
		f.t.Fatalf("windlass %s fails:\n%s%s", line, stdout, stderr)
	}
	for _, run := range virtual.List[*fleetv1.CheckRun](f.env) {
		if run.Spec.At == fleetv1.Manual {
			f.env.Delete(run)
		}
	}
	return code, stdout, stderr
}

func (f *findingsFleet) connect(config *rest.Config) (client.WithWatch, error) {
	if config.Host != "https://hub.example.com" {
		return mapped{discoverable{f.env.Client(mgmt), f.env}}, nil
	}
	return interceptor.NewClient(f.env.Operator(), interceptor.Funcs{List: f.listOnHub}), nil
}

// read returns all that a command reports, and its output. A finding from text has no rule, and its message includes its object.
func (f *findingsFleet) read(c findings.Command) (found findings.List, output string) {
	f.t.Helper()
	if c&ofTheHub != 0 {
		planRollouts(f)
	}
	line := f.line(c)
	_, stdout, stderr := f.run(line)
	switch {
	case strings.Contains(line, "-o json"):
		found = f.fromJSON(c, stdout)
	case c == findings.Preflight:
		found = fromPreflight(stdout)
	default:
		found = fromParagraphs(stdout + stderr)
	}
	return found, stdout + stderr
}

func (f *findingsFleet) fromJSON(c findings.Command, out string) (found findings.List) {
	f.t.Helper()
	var report struct {
		Findings          findings.List
		NextUpgrades      []struct{ Warnings findings.List }
		ToDo, NotUpgraded []struct{ Message string }
	}
	if err := json.Unmarshal([]byte(out), &report); err != nil {
		f.t.Fatalf("%v:\n%s", err, out)
	}
	if c == findings.NextUpgrade {
		for _, u := range report.NextUpgrades {
			found = append(found, u.Warnings...)
		}
		return found
	}
	// Once the hub has refused a cluster, or if it cannot use a repository, doctor has that in lists without rules.
	for _, item := range slices.Concat(report.ToDo, report.NotUpgraded) {
		found = append(found, findings.Finding{Severity: findings.Refusal, Message: item.Message})
	}
	return slices.Concat(report.Findings, found)
}

var (
	shellWord        = regexp.MustCompile(`'[^']*'|\S+`)
	unevaluatedCheck = regexp.MustCompile(`(?m)^  \w+: Unknown: the hub has not evaluated.*\n(    .*\n)*`)
	severityLabel    = regexp.MustCompile(`(?m)^[# ]*(Refused|Warning|Note): `)
	commentPrefix    = regexp.MustCompile(`(?m)^#`)
	// preflightEntry is a finding with its continuation lines and its fix, or the closing note on add-ons.
	preflightEntry = regexp.MustCompile(`(?m)^(    \S.*\n(      .*\n)*|Note: .*\n(  .*\n)*)`)
	labeled        = map[string]findings.Severity{"Refused": findings.Refusal, "Warning": findings.Warning, "Note": findings.Note}
)

func unwrapped(text string) string {
	return strings.Join(strings.Fields(commentPrefix.ReplaceAllString(text, "")), " ")
}

// fromParagraphs takes the text up to the next label for one finding.
func fromParagraphs(out string) (found findings.List) {
	texts := severityLabel.Split(out, -1)[1:]
	for i, label := range severityLabel.FindAllStringSubmatch(out, -1) {
		found = append(found, findings.Finding{Severity: labeled[label[1]], Message: unwrapped(texts[i])})
	}
	return found
}

// fromPreflight reads the output of --all, in which a refusal has no label.
func fromPreflight(out string) (found findings.List) {
	for _, entry := range preflightEntry.FindAllString(unevaluatedCheck.ReplaceAllString(out, ""), -1) {
		message := strings.Replace(unwrapped(entry), " Fix: ", ": ", 1)
		label, _, _ := strings.Cut(message, ": ")
		found = append(found, findings.Finding{Severity: cmp.Or(labeled[label], findings.Refusal), Message: message})
	}
	return found
}
