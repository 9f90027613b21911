// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy"
)

// Severity is what a finding means for an upgrade.
type Severity string

const (
	// Refusal means that the hub does not start a cluster until a user has changed something.
	Refusal Severity = "Refusal"
	// Warning is probably a mistake.
	Warning Severity = "Warning"
	// Note can also be true of a correct policy, so it fails no pipeline.
	Note Severity = "Note"
)

// severities has the most severe one first.
var severities = []Severity{Refusal, Warning, Note}

// Finding is one row of the table, for one object.
type Finding struct {
	Rule     Rule     `json:"rule"`
	Severity Severity `json:"severity"`
	// Object is the path of a cluster, or the kind and the name of another object. It is empty for a draft or an installation.
	Object string `json:"object"`
	// Message says what is wrong, and how to fix it unless Steps do. It omits the name of a cluster, so that clusters can share it.
	Message string        `json:"message"`
	Steps   []advice.Step `json:"steps,omitempty"`
	// Manifest is YAML that the last sentence of Message introduces.
	Manifest string `json:"manifest,omitempty"`

	// Obstacle has the parts of Message, for a finding of the hub's own table.
	Obstacle obstacle.Finding `json:"-"`
}

// AsResult returns the finding in the form that checks report.
func (f Finding) AsResult(hubFlags string) fleetv1.Finding {
	result := cmp.Or(f.Obstacle.Finding, fleetv1.Finding{Problem: f.Message})
	result.Warning = f.Severity != Refusal
	for _, step := range f.Steps {
		result.Fix = step.Command("", hubFlags)
	}
	return result
}

// List has the findings of one command.
type List []Finding

// about returns a finding for each of the messages that is not empty.
func about(object string, messages ...string) (all List) {
	for _, message := range messages {
		if message != "" {
			all = append(all, Finding{Object: object, Message: message})
		}
	}
	return all
}

// withSteps returns one finding.
func withSteps(object, message string, steps ...advice.Step) List {
	return List{{Object: object, Message: message, Steps: steps}}
}

// Where returns the findings that match.
func (l List) Where(matches func(Finding) bool) List { return filter(l, matches) }

// With returns the findings of one severity.
func (l List) With(s Severity) List { return l.Where(func(f Finding) bool { return f.Severity == s }) }

// group is a finding that several objects have.
type group struct {
	Finding
	objects []string
}

// groups merges the findings that differ only in their object, and returns the most severe first.
func (l List) groups() (all []*group) {
	type key struct {
		rule           Rule
		message, steps string
	}
	byKey := map[key]*group{}
	for _, f := range l.Distinct() {
		k := key{f.Rule, f.Message, fmt.Sprint(f.Steps)}
		g := byKey[k]
		if g == nil {
			g = &group{Finding: f}
			byKey[k] = g
			all = append(all, g)
		}
		g.objects = append(g.objects, f.Object)
	}
	slices.SortStableFunc(all, func(a, b *group) int {
		return cmp.Compare(slices.Index(severities, a.Severity), slices.Index(severities, b.Severity))
	})
	return all
}

func (g *group) line() string {
	if g.Object == "" || strings.HasPrefix(g.Message, g.Object+" ") { // The sentence has its subject already.
		return term.Line(g.Message)
	}
	return term.Line(policy.JoinNames(g.objects) + ": " + g.Message)
}

// Lines returns each message once, between the names of its first objects and its steps. Programs read them in the lists named warnings.
func (l List) Lines() (lines []string) {
	for _, g := range l.groups() {
		sentences := []string{g.line()}
		for _, step := range g.Steps {
			sentences = append(sentences, step.When+" "+step.Command("", ""))
		}
		lines = append(lines, strings.Join(sentences, ". "))
	}
	return lines
}

// Messages returns the messages of the findings about one object.
func (l List) Messages() (all []string) {
	for _, f := range l {
		all = append(all, f.Message)
	}
	return all
}

// Style is how a command prints findings.
type Style struct {
	// Prefix starts each line. With that of a comment, a command stays on one line.
	Prefix string
	// Program and HubFlags are as in advice.Step.Command.
	Program, HubFlags string
}

// Label returns the word that introduces a finding in text.
func (s Severity) Label() string {
	if s == Refusal {
		return "Refused"
	}
	return string(s)
}

// Paragraphs returns the text of each message with its steps. It abbreviates a rule with many different messages.
func (l List) Paragraphs(s Style) (all []string) {
	const shown = 10
	groups, total, printed := l.groups(), map[Rule]int{}, map[Rule]int{}
	for _, g := range groups {
		total[g.Rule]++
	}
	for _, g := range groups {
		if printed[g.Rule]++; printed[g.Rule] <= shown {
			all = append(all, s.paragraph(g))
		} else if printed[g.Rule] == shown+1 {
			more := fmt.Sprintf("%s: %s of the rule %s; -o json lists all.", g.Severity.Label(), term.Plural(total[g.Rule]-shown, "more finding"), g.Rule)
			all = append(all, s.wrap("", more))
		}
	}
	return all
}

// Text joins the Paragraphs.
func (l List) Text(s Style) string { return strings.Join(l.Paragraphs(s), "") }

func (s Style) paragraph(g *group) string {
	var b strings.Builder
	end := "."
	if g.Manifest != "" {
		end = ":"
	}
	b.WriteString(s.wrap("", g.Severity.Label()+": "+g.line()+end))
	for line := range strings.Lines(g.Manifest) {
		b.WriteString(s.Prefix + "    " + line)
	}
	for _, step := range g.Steps {
		b.WriteString(s.wrap("  ", step.When))
		if command := step.Command(s.Program, s.HubFlags); strings.HasPrefix(s.Prefix, "#") {
			b.WriteString(s.Prefix + "    " + term.Line(command) + "\n")
		} else {
			b.WriteString(term.Command(s.Prefix+"    ", command))
		}
	}
	return b.String()
}

func (s Style) wrap(indent, text string) string {
	return term.Wrap(term.Width(), s.Prefix+indent, s.Prefix+"  ", text)
}
