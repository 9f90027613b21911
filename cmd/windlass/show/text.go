// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

const (
	// none is the text of an empty cell.
	none = "-"
	// shown is how many clusters with the same reason are listed without --all.
	shown = 10
)

// Text writes the report for people. That of a fleet is a summary that fits a terminal, unless all is set. That of one policy lists every
// cluster and machine. Only all adds the names of reasons.
func (r Report) Text(w io.Writer, all bool) error {
	p := &page{Report: r, all: all}
	p.head()
	for _, line := range r.Expedited() {
		p.wrap("\n", "  ", line)
	}
	p.requiredActions()
	if all || r.Policy != "" || len(r.Policies)+len(r.Rollouts) == 0 {
		p.details()
	} else {
		summary{p}.print()
	}
	_, err := io.WriteString(w, p.text.String())
	return err
}

// details prints all that the summary may omit, and the rollouts. Those of a whole fleet have only the clusters that need attention.
func (p *page) details() {
	p.incidents()
	p.freezes()
	if p.all {
		p.recoveries()
	}
	p.text.WriteString(p.proposals())
	p.table("POLICIES", "POLICY VERSION PROGRESS", summary{p}.policyRows())
	for _, ro := range p.Rollouts {
		if p.Policy != "" || !ro.Ended() || ro.Stopping() {
			p.rollout(ro)
		}
	}
	for _, note := range slices.Concat(p.dangers(), p.unfinishedClusters(), p.warningTexts()) {
		p.text.WriteString("\n" + note)
	}
	if p.Policy == "" && len(p.Policies)+len(p.Rollouts) == 0 {
		p.wrap("\n", "", "There is no RolloutPolicy here: apply one, or choose another namespace with --namespace or --all-namespaces.")
	}
	if p.Policy == "" {
		p.managementClusters()
	}
	if p.Policy == "" || len(p.Rollouts) == 0 {
		p.table("CLUSTERS", "CLUSTER STATE DETAILS", summary{p}.clusterRows())
	}
	p.nextUpgrades()
	p.wrap("\n", "", "As of "+text.Time(p.Time.UTC())+".")
}

// page accumulates the text of a report.
type page struct {
	Report
	all  bool
	text strings.Builder
}

func (p *page) wrap(first, others, words string) {
	p.text.WriteString(p.wrapped(first, others, words))
}

// wrapped breaks a text into lines, and converts the times in it.
func (p *page) wrapped(first, others, words string) string {
	return wrap(first, others, text.WithTimes(words, p.Time.UTC()))
}

func wrap(first, others, words string) string {
	return term.Wrap(term.Width(), first, others, words)
}

// table writes a title and a table, if there are rows.
func (p *page) table(title, header string, rows []term.Row) {
	if len(rows) > 0 {
		p.text.WriteString("\n" + title + "\n" + p.tabulated("  ", header, rows))
	}
}

// tabulated formats a table, and converts the times in the sentences of its last column.
func (p *page) tabulated(indent, header string, rows []term.Row) string {
	for _, row := range rows {
		if last := len(row.Cells) - 1; last >= 0 {
			row.Cells[last] = text.WithTimes(row.Cells[last], p.Time.UTC())
		}
	}
	return term.Table(indent, header, rows)
}

// head writes the harm and whether action is required, and then the states of the clusters.
func (p *page) head() {
	sentences := p.Headline(p.instant)
	if p.Hub.Problem() != "" {
		sentences = slices.Insert(sentences, 0, "The hub is not running.")
	}
	if p.NeedsActionSummary() {
		sentences = append(sentences, term.ActionSummary(len(p.Required)))
	}
	symbol := term.StateSymbol(p.worstState())
	indent := strings.Repeat(" ", utf8.RuneCountInString(symbol))
	p.wrap(symbol, indent, strings.Join(sentences, " "))
	p.wrap(indent, indent, p.states())
	p.omittedClusters()
}

// worstState chooses the symbol of the headline.
func (p *page) worstState() status.State {
	switch {
	case len(p.Broken) > 0:
		return status.StateBroken
	case len(p.Required) > 0:
		return status.StateNeedsAction
	case len(p.Blocked) > 0:
		return status.StateBehind
	case slices.ContainsFunc(p.Freezes, func(f status.Freeze) bool { return f.Active }):
		return status.StateExempt
	}
	return status.StateUpToDate
}

// states counts the clusters by state, and adds the longest patch lag if that is at least a day.
func (p *page) states() string {
	where := " in all namespaces"
	if p.Namespace != "" {
		where = " in namespace " + p.Namespace
	}
	var counts []tally
	for _, state := range status.States {
		label := strings.ToLower(state.Label())
		if state == status.StateNeedsAction && p.States[state] > 1 {
			label = "need action"
		}
		counts = append(counts, tally{label, p.States[state]})
	}
	line := strings.TrimSuffix(term.Plural(len(p.Clusters), "cluster")+where+": "+counted(counts...), ": ")
	var lag time.Duration
	for _, c := range p.Clusters {
		lag = max(lag, c.Lag)
	}
	if days := int(lag.Hours() / 24); days > 0 {
		line += "; longest patch lag " + term.Plural(days, "day")
	}
	return line
}

func (p *page) requiredActions() {
	if len(p.Required) > 0 {
		p.wrap("\n", "  ", "ACTION REQUIRED (in the runbook: "+strings.Join(reasonsOf(p.Required), ", ")+")")
	}
	for i, n := range p.Required {
		if i > 0 {
			p.text.WriteString("\n")
		}
		p.wrap("  ", "  ", n.What)
		n.Causes = withoutRepeats(n.Causes)
		for _, of := range n.Causes[:min(len(n.Causes), shown)] {
			if of.Why != nil && !p.all { // The heading says that action is required.
				of.Why = &advice.Why{Reason: of.Why.Reason, Message: of.Why.Message, Since: of.Why.Since}
			}
			p.wrap("    ", "    ", strings.TrimPrefix(of.Cluster+": "+p.wait(of.Why), ": "))
		}
		if more := max(0, len(n.Causes)-shown) + n.More; more > 0 {
			p.wrap("    ", "    ", fmt.Sprintf("and %d more", more))
		}
		for _, contact := range n.Contacts[:min(len(n.Contacts), namesInHeadline)] {
			p.wrap("    ", "      ", "Contact for "+text.Abbreviate(contact.Clusters, namesInHeadline)+": "+term.Line(contact.Name))
		}
		p.text.WriteString(term.Steps("    ", "", n.Steps, p.HubFlags))
	}
}

func reasonsOf(items []advice.Item) (reasons []string) {
	for _, item := range items {
		if !slices.Contains(reasons, item.Reason) {
			reasons = append(reasons, item.Reason)
		}
	}
	return reasons
}

// withoutRepeats omits the cluster that the wait of its rollout already shows, with the same reason.
func withoutRepeats(causes []advice.Cause) []advice.Cause {
	if len(causes) != 2 || causes[0].Why == nil || causes[1].Why == nil {
		return causes
	}
	wait, cluster := causes[0].Why, causes[1]
	if cluster.Why.Reason == wait.Reason && cluster.Why.Message == "" && strings.Contains(wait.Message, cluster.Cluster+": ") {
		return causes[:1]
	}
	return causes
}

// reason returns the name of a reason with --all, and otherwise its phrase.
func (p *page) reason(name string) string {
	if p.all {
		return name
	}
	return policy.Phrase(name)
}

// line words a wait without its times. Only --all has the name of its reason.
func (p *page) line(why *advice.Why) string {
	if p.all {
		return reasonLine(why)
	}
	return causeOf(why)
}

// wait words a wait with its start and its end, as in "wave early is soaking (for 5m, until 14:00 UTC)".
func (p *page) wait(why *advice.Why) string {
	if why == nil {
		return "not at the target"
	}
	var since, until string
	if !why.Since.IsZero() {
		since = "for " + p.age(why.Since)
	}
	if why.RequiresAction() {
		until = "action required"
	} else if end := p.until(why); end != "" && text.Unrepeated(why.Message, why.Until) != "" {
		until = "until " + end
	}
	cause := p.line(&advice.Why{Reason: why.Reason, Message: why.Message})
	if times := join(since, until); times != "" {
		return cause + " (" + times + ")"
	}
	return cause
}

func (p *page) recoveries() {
	for _, ro := range p.Rollouts {
		for _, a := range ro.Recoveries {
			p.wrap("\n", "  ", fmt.Sprintf("Automatic recovery in rollout %s: %s; %s.", p.name(ro.Namespace, ro.Name), a.Reason, a.Message))
		}
	}
}

func (p *page) age(t *metav1.Time) string {
	if t.IsZero() {
		return none
	}
	return duration.HumanDuration(max(0, p.Time.Sub(t.Time)))
}

// until formats the end of a wait in a sentence: a time, or the event that is expected.
func (p *page) until(why *advice.Why) string {
	if at, err := time.Parse(time.RFC3339, why.Until); err == nil {
		return p.instant(at)
	}
	if why.Until == "" || why.Until == fleetv1.UntilEvent {
		return eventOf(why.Reason)
	}
	return why.Until
}

func (p *page) instant(at time.Time) string { return text.When(at.UTC(), p.Time.Time) }

func countsText(counts []fleetv1.VersionCount) string {
	if len(counts) == 1 {
		return counts[0].Name
	}
	texts := make([]string, 0, len(counts))
	for _, c := range counts {
		texts = append(texts, fmt.Sprintf("%s (%d)", c.Name, c.Count))
	}
	return cmp.Or(strings.Join(texts, ", "), none)
}
