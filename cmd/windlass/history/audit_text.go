// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// indent prefixes the lines below a title.
const indent = "  "

// Text writes the human-readable report. Lines fit in 80 columns unless names are unusually long.
func (r RolloutReport) Text(w io.Writer) error { return r.TextIn(w, time.UTC) }

// TextIn is Text with its times in another zone than UTC.
func (r RolloutReport) TextIn(w io.Writer, zone *time.Location) error {
	p := &page{zone: zone}
	p.head(r)
	p.approvals(r.Approvals, r.LoweredApprovals)
	p.actions(r.Actions)
	p.freezes(r.Freezes)
	p.blocks(r.Blocks)
	p.episodes(r)
	p.checks(r.CheckHistory)
	for i, c := range r.Clusters {
		if i == 0 || c.Wave != r.Clusters[i-1].Wave {
			p.wave(r, c.Wave)
		}
		p.cluster(c)
	}
	_, err := io.WriteString(w, p.text.String())
	return err
}

// page accumulates the text of a report.
type page struct {
	text strings.Builder
	zone *time.Location
	// usual and usualEvidence are the versions and the verification of most clusters of a wave, which are not repeated for each.
	usual, usualEvidence string
	// usualApprovers are those that the title of the wave names.
	usualApprovers []string
	// startWidth and endWidth are those of the columns of the wave.
	startWidth, endWidth int
}

func (p *page) wrap(first, others, text string) {
	p.text.WriteString(term.Wrap(term.DefaultWidth, first, others, recordedMessage(text, p.zone)))
}

// row writes one field of the header.
func (p *page) row(name, text string) {
	if text != "" {
		p.wrap(fmt.Sprintf("%-11s", name), strings.Repeat(" ", 11), text)
	}
}

func (p *page) title(format string, args ...any) { fmt.Fprintf(&p.text, "\n"+format+"\n", args...) }

func (p *page) head(r RolloutReport) {
	p.wrap("", indent, fmt.Sprintf("Rollout %s of policy %s: %s", r.Rollout.Name, r.Policy, text.Words(r.Phase)))
	if r.Message != "" {
		p.wrap(indent, indent, r.Message)
	}
	p.text.WriteString("\n")
	if r.Repair != "" { // Its version may be that of one pool.
		p.row("target", r.Repair)
	} else {
		p.row("target", r.Target+", minimum version "+r.Version)
	}
	p.row("values", strings.Join(findings.ImageValues(r.Values), ", "))
	change := r.Reference
	if r.RequestedBy != "" {
		change = strings.TrimSpace(change + " requested by " + r.RequestedBy)
	}
	p.row("change", change)
	p.row("warning", r.Caveat)
	switch {
	case r.Action == "":
	case r.Repair != "":
		p.row("requested", "by RolloutAction "+r.Action)
	default:
		p.row("restart", "by RolloutAction "+r.Action)
	}
	p.row("started", cmp.Or(recordedTime(r.StartedAt, p.zone), "never"))
	p.row("ended", recordedTime(r.EndedAt, p.zone))
	if r.Plan != nil {
		p.row("clusters", fmt.Sprintf("%d planned: %d succeeded, %d failed, %d deferred; %d already at the target, %d ineligible", r.Plan.Total, r.Done, r.Failed, r.Deferred, r.Plan.AtTarget, r.Plan.Ineligible))
	}
	p.row("windows", outsideWindowSummary(r.Clusters))
}

// outsideWindowSummary describes whether machines were upgraded outside a maintenance window.
func outsideWindowSummary(clusters []fleetv1.RecordedCluster) string {
	n := 0
	for _, c := range clusters {
		if c.OutsideWindow != "" || slices.Contains(c.Bypass, fleetv1.BypassCalendar) {
			n++
		}
	}
	if n == 0 {
		return "no machine was upgraded outside a window"
	}
	return "machines of " + term.Plural(n, "cluster") + " may have been upgraded outside a window: see below"
}

func (p *page) approvals(all []fleetv1.RecordedApproval, edits []fleetv1.LoweredApproval) {
	if len(all)+len(edits) > 0 {
		p.title("APPROVALS")
	}
	for _, a := range all {
		text := fmt.Sprintf("%s %s wave %s: %s", a.By, strings.ToLower(string(a.Decision)), a.Wave,
			reason(a.Reason, a.Reference))
		switch withdrawn := withdrawnAt(a, all); {
		case a.Decision == fleetv1.DecisionRejected && withdrawn != nil:
			text += "; withdrawn on " + recordedTime(withdrawn, p.zone)
		case a.Valid == fleetv1.CountedReason:
		case a.Used:
			text += "; valid when it was used, but not at the end of the rollout: " + whyInvalid(a)
		default:
			text += "; not valid at the end of the rollout: " + whyInvalid(a)
		}
		p.dated(a.At, text)
	}
	for _, e := range edits {
		editor := cmp.Or(e.By, "a user whom the policy does not name")
		p.dated(&e.Time, fmt.Sprintf("%s lowered the approvals of wave %s from %d to %d", editor, e.Wave, e.From, e.To))
	}
}

// whyInvalid words the reason for which an Approval did not count.
func whyInvalid(a fleetv1.RecordedApproval) string {
	phrases := map[string]string{
		"": "it was not checked", fleetv1.DigestChangedReason: "the plan had changed", fleetv1.RequestedBySelfReason: "its author had requested the change",
		fleetv1.ReplacedReason: "its author had decided again", fleetv1.AuthorUnverifiedReason: "its author was not verified",
	}
	return cmp.Or(phrases[a.Valid], strings.ToLower(text.Words(a.Valid)))
}

func (p *page) actions(all []fleetv1.RecordedAction) {
	if len(all) > 0 {
		p.title("ACTIONS")
	}
	for _, a := range all {
		p.dated(&a.At, fmt.Sprintf("%s, %s (%s): %s; %s", a.By, text.Words(a.Verb), a.Name, reason(a.Reason, a.Reference), a.Message))
	}
}

func (p *page) freezes(all []fleetv1.RecordedFreeze) {
	if len(all) > 0 {
		p.title("FREEZES")
	}
	for _, fz := range all {
		until := "until further notice"
		if fz.Until != nil {
			until = "until " + recordedTime(fz.Until, p.zone)
		}
		if fz.LiftedBy != "" {
			until += ", ended by " + fz.LiftedBy
		}
		p.dated(fz.From, fmt.Sprintf("%s froze %s %s (%s): %s", fz.By, cmp.Or(fz.Scope, "clusters"), until, fz.Name,
			reason(fz.Reason, fz.Reference)))
	}
}

func (p *page) blocks(all []fleetv1.RecordedBlock) {
	if len(all) > 0 {
		p.title("BLOCKS")
	}
	for _, b := range all {
		text := recordedRelease(b) + " was blocked"
		if b.Until != nil {
			text += " until " + recordedTime(b.Until, p.zone)
		}
		p.dated(b.From, strings.TrimSuffix(text+": "+b.Reason, ": "))
	}
}

func (p *page) episodes(r RolloutReport) {
	if len(r.Episodes) > 0 {
		p.title("FAULTS, HOLDS AND PAUSES")
	}
	for _, recorded := range r.Episodes {
		e := episode{recorded, r.Policy}.event(fleetv1.Instant(r.EndedAt))
		e.At = e.At.In(p.zone)
		words := e.Subject + ": " + e.details()
		if recorded.Until != nil {
			words += "; until " + recordedTime(recorded.Until, p.zone)
		}
		p.dated(&recorded.From, words)
	}
}

// dated writes an entry with its timestamp.
func (p *page) dated(at *metav1.Time, text string) {
	when := indent + recordedTime(at, p.zone) + indent
	column := max(len(when), len("  Mon 18 Jan 2027 14:45 UTC  "))
	p.wrap(fmt.Sprintf("%-*s", column, when), strings.Repeat(" ", column), text)
}

func reason(text, reference string) string {
	if reference != "" {
		return text + " (" + reference + ")"
	}
	return text
}
