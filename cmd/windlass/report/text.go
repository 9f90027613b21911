// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/report"
	"github.com/windlass-dev/windlass/fleet/status"
)

const (
	// none is the text of an empty cell.
	none = "-"
	// shown is how many clusters with the same reason are listed without --all.
	shown = 10
)

// Text writes the human-readable report: required actions, then running upgrades, then waiting ones. For one policy it
// lists every cluster and machine. Otherwise it omits finished and healthy objects, unless all is set.
func (r Report) Text(w io.Writer, all bool) error {
	p := &page{Report: r}
	p.head()
	for _, line := range r.Expedited() {
		p.wrap("\n", "  ", line)
	}
	p.requiredActions()
	p.incidents(all)
	p.freezes()
	if all {
		p.recoveries()
	}
	p.proposals()
	switch {
	case len(r.Policies)+len(r.Rollouts) == 0:
		p.wrap("\n", "", "There is no RolloutPolicy here: apply one, or choose another namespace with --namespace or --all-namespaces.")
		p.warnings()
		p.everything()
	case len(r.Rollouts) == 0 && r.Policy != "":
		p.wrap("\n", "", "Policy "+r.Policy+" has no rollout.")
		p.nextVersions()
	case r.Policy != "":
		for _, ro := range r.Rollouts {
			p.rollout(ro)
		}
		p.nextVersions()
	default:
		waiting := p.overview()
		p.nextVersions()
		if all {
			p.everything()
		} else {
			p.detailHints(waiting)
		}
	}
	if all || r.Policy != "" {
		p.nextUpgrades()
	}
	_, err := io.WriteString(w, p.text.String())
	return err
}

// page accumulates the text of a report.
type page struct {
	Report
	text strings.Builder
}

func (p *page) wrap(first, others, words string) {
	p.text.WriteString(wrap(first, others, words))
}

func wrap(first, others, words string) string { return format.Wrap(format.Width, first, others, words) }

// table writes a title and a table, if there are rows.
func (p *page) table(title, header string, rows []format.Row) {
	if len(rows) > 0 {
		p.text.WriteString("\n" + title + "\n" + format.Table("  ", header, rows))
	}
}

// head writes the harm, the required actions and the progress of the upgrades, and then the totals.
func (p *page) head() {
	if harm := p.Headline(p.instant); len(harm) > 0 {
		p.wrap("", "", strings.Join(harm, " "))
	}
	things := hint.Summary(len(p.Required))
	if p.Hub.Problem() != "" {
		things = "The hub is not running. " + things
	}
	p.wrap("", "", things+" "+p.progress())
	where := "all namespaces"
	if p.Namespace != "" {
		where = "namespace " + p.Namespace
	}
	p.wrap("", "", fmt.Sprintf("%s, %s: %s", p.Time.UTC().Format("2006-01-02 15:04Z"), where, p.totals()))
	p.unselected()
}

func (p *page) totals() string {
	t := p.Totals
	if t[status.FigureClusters] == 0 {
		return "0 clusters"
	}
	health := "all healthy"
	switch {
	case p.Hub.Problem() != "":
		health = "health unknown"
	case t[status.FigureHealthy] < t[status.FigureClusters]:
		health = counted(Count{"healthy", t[status.FigureHealthy]}, Count{"broken", t[status.FigureBroken]},
			Count{"unhealthy", t[status.FigureUnhealthy]}, Count{"unknown", t[status.FigureHealthUnknown]})
	}
	totals := format.Plural(t[status.FigureClusters], "cluster") + ", " + health
	if lagging := counted(Count{"behind", t[status.FigureBehind]}, Count{"overdue", t[status.FigureOverdue]}); lagging != "" {
		totals += "; " + lagging
	}
	return totals
}

func (p *page) requiredActions() {
	if len(p.Required) > 0 {
		p.wrap("\n", "", "ACTION REQUIRED")
	}
	for i, n := range p.Required {
		if i > 0 {
			p.text.WriteString("\n")
		}
		p.wrap("  ", "  ", n.What)
		n.Causes = withoutRepeats(n.Causes)
		for _, of := range n.Causes[:min(len(n.Causes), shown)] {
			p.wrap("    ", "    ", strings.TrimPrefix(of.Cluster+": "+p.formatReason((*Why)(of.Why)), ": "))
		}
		if more := max(0, len(n.Causes)-shown) + n.More; more > 0 {
			p.wrap("    ", "    ", fmt.Sprintf("and %d more", more))
		}
		p.text.WriteString(hint.Steps("    ", "", n.Steps, p.HubFlags))
	}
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

// formatReason formats a reason with its start, end and message.
func (p *page) formatReason(why *Why) string {
	if why == nil {
		return "not at the target"
	}
	text := why.Reason
	if !why.Since.IsZero() {
		text += " for " + p.age(why.Since)
	}
	switch why.Until {
	case "":
	case fleetv1.UntilAct:
		text += ", action required"
	default:
		text += ", until " + p.until(why)
	}
	return strings.TrimSuffix(text+": "+format.Line(why.Message), ": ")
}

func (p *page) recoveries() {
	for _, ro := range p.Rollouts {
		for _, a := range ro.Recoveries {
			p.wrap("\n", "  ", fmt.Sprintf("Automatic recovery in rollout %s: %s; %s.", p.name(ro.Namespace, ro.Name), a.Reason, a.Message))
		}
	}
}

// detailHints prints the commands that show details.
func (p *page) detailHints(waiting bool) {
	ended := 0
	for _, ro := range p.Rollouts {
		if ro.ended() && !ro.stopping() {
			ended++
		}
	}
	p.text.WriteString("\n")
	explain, all := hint.ForHub("windlass explain", p.HubFlags)+" <cluster> -n "+p.Namespace, hint.ForHub("windlass status", p.HubFlags)+" --all -n "+p.Namespace
	if p.Namespace == "" {
		explain, all = explain+"<namespace>", hint.ForHub("windlass status", p.HubFlags)+" --all -A"
	}
	tell := func(command, what string) {
		if column := len(explain) + 2; column <= format.Width/2 {
			p.wrap(fmt.Sprintf("%-*s", column, command), strings.Repeat(" ", column), what)
		} else {
			p.text.WriteString(format.Command("", command) + wrap("    ", "    ", what))
		}
	}
	if waiting {
		tell(explain, "the start conditions of a waiting cluster")
	}
	what := "all clusters and management clusters"
	if ended > 0 {
		what += ", and " + format.Plural(ended, "rollout") + " that ended"
	}
	tell(all, what)
}

func (ro Rollout) ended() bool { return report.Ended(fleetv1.RolloutPhase(ro.Phase)) }

// stopping reports whether a cancelled or superseded rollout still waits for a machine or a commit.
func (ro Rollout) stopping() bool {
	return ro.ended() && ro.EndedAt == nil && ro.Upgrades.Active+ro.Upgrades.Proposed > 0
}

// running reports whether machines of a cluster are being upgraded.
func (c Cluster) running() bool {
	return c.Branch == "" && (c.Phase == string(fleetv1.UpgradeProgressing) || c.Phase == string(fleetv1.UpgradeVerifying))
}

// isHolding reports whether an upgrade has started but is not starting further machines.
func (c Cluster) isHolding() bool { return c.Phase == string(fleetv1.UpgradeHolding) }

// waiting reports whether a cluster is waiting for a reason of its own that requires no action.
func (c Cluster) waiting() bool {
	return !c.uneventful() && !c.running() && !c.settled() && c.Phase != string(fleetv1.UpgradeFailed) && !c.Why.requiresAction()
}

func (p *page) since(why *Why) string {
	if why == nil {
		return none
	}
	return p.age(why.Since)
}

func (p *page) age(t *metav1.Time) string {
	if t.IsZero() {
		return none
	}
	return duration.HumanDuration(max(0, p.Time.Sub(t.Time)))
}

// until formats the end of a wait in a sentence: a time, or the event that is expected.
func (p *page) until(why *Why) string {
	if at, err := time.Parse(time.RFC3339, why.Until); err == nil {
		return p.instant(at)
	}
	if why.Until == "" || why.Until == fleetv1.UntilEvent {
		return eventOf(why.Reason)
	}
	return why.Until
}

// end is the cell for the end of a wait. It has only times.
func (p *page) end(why *Why) string {
	at, err := time.Parse(time.RFC3339, cmp.Or(why, &Why{}).Until)
	if err != nil {
		return none
	}
	return p.instant(at)
}

// instant formats a time in UTC, with as much of its date as necessary.
func (p *page) instant(at time.Time) string {
	const day = 24 * time.Hour
	switch at = at.UTC(); {
	case at.Truncate(day).Equal(p.Time.UTC().Truncate(day)):
		return at.Format("15:04Z")
	case at.Sub(p.Time.Time).Abs() < 6*day:
		return at.Format("Mon 15:04Z")
	}
	return at.Format("2006-01-02T15:04Z")
}

func countsText(counts []Count) string {
	if len(counts) == 1 {
		return counts[0].Name
	}
	texts := make([]string, 0, len(counts))
	for _, c := range counts {
		texts = append(texts, fmt.Sprintf("%s (%d)", c.Name, c.Count))
	}
	return cmp.Or(strings.Join(texts, ", "), none)
}
