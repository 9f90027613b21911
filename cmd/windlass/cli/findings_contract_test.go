// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// findingCases are named after their rules. Further words tell the cases of one rule apart.
func findingCases() map[string]findingCase {
	cases := map[string]findingCase{}
	for _, some := range []map[string]findingCase{obstacleCases, policyCases, upgradeCases, snapCases, gitCases, hubCases} {
		maps.Copy(cases, some)
	}
	return cases
}

func ruleOf(name string) findings.Rule { return findings.Rule(strings.Fields(name)[0]) }

func TestEachRowOfTheFindingsHasACase(t *testing.T) {
	unused := findingCases()
	for _, row := range findings.Table() {
		var hasSeverity bool
		var seenBy findings.Command
		for name, c := range findingCases() {
			if ruleOf(name) != row.Rule {
				continue
			}
			delete(unused, name)
			hasSeverity = hasSeverity || c.severity == ""
			for _, command := range c.commandsOf(row) {
				seenBy |= command
			}
		}
		if !hasSeverity || seenBy != row.In {
			t.Errorf("%s needs a case with its severity, and one for each of its commands", row.Rule)
		}
	}
	for name := range unused {
		t.Errorf("the case %s has no row", name)
	}
}

// commandsOf returns the commands that must report the finding of a case.
func (c findingCase) commandsOf(row findings.Row) []findings.Command {
	return slices.DeleteFunc(slices.Clone(findingCommands), func(command findings.Command) bool { return row.In&command == 0 || c.blind[command] != "" })
}

func TestTheContractOfEachFinding(t *testing.T) {
	virtual.RaiseBudget(t, 22_000) // It has a case for each finding.
	cases := findingCases()
	for _, row := range findings.Table() {
		for _, name := range slices.Sorted(maps.Keys(cases)) {
			if ruleOf(name) == row.Rule {
				t.Run(name, func(t *testing.T) { checkContract(t, row, cases[name]) })
			}
		}
	}
}

// checkContract builds the situation again for each part. In one fleet, the start of the upgrade would remove the finding in place of the fix.
func checkContract(t *testing.T, row findings.Row, c findingCase) {
	t.Helper()
	found := c.start(t).wantCommandsToAgree(row)
	if len(found.Steps) > 0 && c.fix == nil {
		c.fix = func(f *findingsFleet) { f.takeSteps(found.Steps) }
	}

	f := c.start(t)
	if slices.Contains(c.commandsOf(row), findings.Plan) {
		f.wantExitCodes(found)
		if isObstacle(row) {
			f.wantSummaries()
		}
	}
	switch {
	case c.fix != nil:
		c.fix(f)
		f.env.Run(inventoryTime)
		f.wantAbsent(row)
	case found.Severity == findings.Note:
		findingCase{to: "v1.33.9", want: c.want}.start(t).wantAbsent(row)
	default:
		t.Fatalf("a %s needs steps or a fix", found.Severity)
	}

	switch isAboutUpgrade := row.In&(findings.Plan|findings.Preflight) != 0; {
	case found.Severity == findings.Refusal:
		f = c.start(t)
		f.wantRefusal(found)
		c.fix(f)
		f.wantStart()
	case isAboutUpgrade:
		c.start(t).wantStart()
	}
}

// ofRow returns the findings that belong to the case. Text has no rules, so the message identifies them there.
func (f *findingsFleet) ofRow(row findings.Row, all findings.List) findings.List {
	return all.Where(func(found findings.Finding) bool {
		return found.Rule == row.Rule || found.Rule == "" && strings.Contains(found.Message, f.want)
	})
}

// introduction is the part of a refusal that says when and with which reason the hub will refuse. preflight omits it.
var introduction = regexp.MustCompile(`^(?:with the next release of policy \S+, )?(?:the upgrade waits|the plan omits it) \((.*?)\)(?:, because|:) `)

// plannedStart is the part of a message that needs a forecast, which preflight and drafts do not have.
var plannedStart = regexp.MustCompile(`, before its planned upgrade on [-0-9]+`)

// wantCommandsToAgree returns the finding, as the first command reports it.
func (f *findingsFleet) wantCommandsToAgree(row findings.Row) (first findings.Finding) {
	f.t.Helper()
	severity := cmp.Or(f.severity, row.Severity)
	for _, command := range f.commandsOf(row) {
		all, output := f.read(command)
		own := f.ofRow(row, all).Where(func(found findings.Finding) bool { return strings.Contains(found.Message, f.want) })
		if len(own) == 0 {
			if len(all) > 0 {
				output = strings.Join(all.Messages(), "\n")
			}
			f.t.Errorf("windlass %s does not report %q:\n%s", f.line(command), f.want, output)
			continue
		}
		if first.Message == "" {
			first = own[0]
		}
		message := plannedStart.ReplaceAllString(introduction.ReplaceAllString(first.Message, ""), "")
		if command == findings.Doctor && own[0].Rule == "" { // A required action has its fix in a command.
			message, _, _ = strings.Cut(message, ": remove ")
		}
		if own[0].Severity != severity || !strings.Contains(plannedStart.ReplaceAllString(own[0].Message, ""), message) {
			f.t.Errorf("windlass %s reports\n%s: %s\nwant\n%s: %s", f.line(command), own[0].Severity, own[0].Message, severity, message)
		}
	}
	if first.Message == "" {
		f.t.FailNow()
	}
	return first
}

func (f *findingsFleet) wantAbsent(row findings.Row) {
	f.t.Helper()
	for _, command := range f.commandsOf(row) {
		all, _ := f.read(command)
		if own := f.ofRow(row, all); len(own) > 0 {
			f.t.Errorf("windlass %s still reports: %s", f.line(command), own[0].Message)
		}
	}
}

// wantExitCodes checks --fail-on. No other finding may be the cause of a failure.
func (f *findingsFleet) wantExitCodes(found findings.Finding) {
	f.t.Helper()
	for _, level := range []string{"refused", "warning"} {
		counts := func(found findings.Finding) bool {
			isCountedWarning := found.Severity == findings.Warning && level == "warning"
			return found.Severity == findings.Refusal || found.Rule == findings.FilesNotRead || isCountedWarning
		}
		want := exitOK
		if counts(found) {
			want = exitFinding
		}
		code, out, _ := f.run(f.line(findings.Plan) + " --fail-on " + level)
		if code != want {
			f.t.Errorf("plan --fail-on %s exits with %d, want %d", level, code, want)
		}
		for _, other := range f.fromJSON(findings.Plan, out) {
			if other.Rule != found.Rule && counts(other) {
				f.t.Errorf("--fail-on %s also counts %s: %s", level, other.Rule, other.Message)
			}
		}
	}
}

// wantSummaries checks the default text of plan and preflight for an obstacle. preflight also has to find it without the name of a policy.
func (f *findingsFleet) wantSummaries() {
	f.t.Helper()
	inPreflight, inPlan := "!STOPS THE UPGRADE", "!the upgrade waits ("
	if f.waits != "" {
		inPreflight, inPlan = "STOPS THE UPGRADE", "the upgrade waits ("+policy.Phrase(f.waits)
	}
	f.preflight("prod --cluster eu", f.want, inPreflight)
	f.preflight("--cluster eu --to "+f.to, f.want, inPreflight)
	f.says("plan prod", f.want, inPlan)
}

// upgradesOfEU returns the ClusterUpgrades of the cluster that the cases are about.
func (f *findingsFleet) upgradesOfEU() []*fleetv1.ClusterUpgrade {
	return slices.DeleteFunc(slices.Clone(virtual.List[*fleetv1.ClusterUpgrade](f.env)), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Cluster.Name != "eu" })
}

func (f *findingsFleet) hasStarted() bool {
	return slices.ContainsFunc(f.upgradesOfEU(), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.StartedAt != nil })
}

func (f *findingsFleet) wantStart() {
	f.t.Helper()
	f.startRollouts()
	f.env.Settle()
	f.do(f.later)
	limit := 10 * time.Minute
	if f.windows != "" {
		limit = 5 * time.Hour
	}
	switch started := f.env.RunUntil(limit, f.hasStarted); {
	case started && f.neverStarts != "":
		f.t.Errorf("the hub has started the cluster, although %s", f.neverStarts)
	case !started && f.neverStarts == "":
		f.t.Errorf("the hub has not started the cluster: %v", f.hubReasons())
	}
}

func (f *findingsFleet) wantRefusal(found findings.Finding) {
	f.t.Helper()
	if named := introduction.FindStringSubmatch(found.Message); named != nil && named[1] != policy.Phrase(f.waits) {
		f.t.Errorf("the finding names the reason %q, want %q", named[1], policy.Phrase(f.waits))
	}
	before := f.env.Object(mgmt, f.kind, "eu-cp").Object["spec"]
	runHub(10 * time.Minute)(f)

	isOwn := func(name string) bool { return strings.HasPrefix(name, "eu-") }
	isRefreshed := func(name string) bool { return isOwn(name) && len(f.env.Node(name).Requests) > 0 }
	hasNewMachines := slices.ContainsFunc(f.env.Created, isOwn) || slices.ContainsFunc(f.env.Nodes(), isRefreshed)
	hasNewVersion := !reflect.DeepEqual(before, f.env.Object(mgmt, f.kind, "eu-cp").Object["spec"]) || len(f.env.Git.Pushed()) > 0
	if f.hasStarted() || hasNewMachines || hasNewVersion {
		f.t.Errorf("the hub has started the cluster: %v", f.hubReasons())
	}
	says := cmp.Or(f.hubSays, f.want)
	agrees := func(w hubReason) bool { return w.Reason == f.waits && strings.Contains(w.Message, says) }
	if !slices.ContainsFunc(f.hubReasons(), agrees) {
		f.t.Errorf("the hub reports %v, want %s with %q", f.hubReasons(), f.waits, says)
	}
}

type hubReason struct{ Reason, Message string }

// hubReasons returns what the hub reports about the upgrade of the cluster, its rollout and its policy.
func (f *findingsFleet) hubReasons() (all []hubReason) {
	for _, cu := range f.upgradesOfEU() {
		all = append(all, hubReason{Reason: cu.Status.Reason, Message: cu.Status.Message})
	}
	for _, ro := range virtual.List[*fleetv1.Rollout](f.env) {
		if w := ro.Status.Waiting; w != nil {
			all = append(all, hubReason{Reason: w.Reason, Message: w.Message})
		}
	}
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](f.env) {
		for _, c := range p.Status.Conditions {
			all = append(all, hubReason{Reason: c.Reason, Message: c.Message})
		}
	}
	return all
}
