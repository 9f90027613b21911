// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// wave writes the title of a wave: how many clusters it had, from which version to which, and who approved it.
func (p *page) wave(r RolloutReport, name string) {
	n, ineligible := 0, true
	p.usual, p.usualEvidence = "", ""
	p.startWidth, p.endWidth = len("STARTED"), len("ENDED")
	for _, c := range r.Clusters {
		if c.Wave != name {
			continue
		}
		n++
		p.startWidth = max(p.startWidth, len(recordedTime(c.StartedAt, p.zone)))
		p.endWidth = max(p.endWidth, len(p.endOf(c)))
		ineligible = ineligible && c.Result == fleetv1.UpgradeIneligible
		if p.usual == "" && c.Result == fleetv1.UpgradeSucceeded {
			p.usual, p.usualEvidence = versions(c), c.Message
		}
	}
	text := fmt.Sprintf("WAVE %s: %s", name, term.Plural(n, "cluster"))
	i := slices.IndexFunc(r.Waves, func(w fleetv1.WaveStatus) bool { return w.Name == name })
	if i < 0 && ineligible {
		text = fmt.Sprintf("IN NO WAVE: %s ineligible for the target", term.Plural(n, "cluster"))
	}
	if p.usual != "" {
		text += ", " + p.usual
	}
	p.usualApprovers = nil
	if i >= 0 && r.Waves[i].Approvals != nil && len(r.Waves[i].Approvals.By) > 0 {
		p.usualApprovers = r.Waves[i].Approvals.By
		text += ", approved by " + strings.Join(p.usualApprovers, ", ")
	}
	p.text.WriteString("\n")
	p.wrap("", indent, text)
	if p.usualEvidence != "" {
		p.wrap(indent, indent, "Unless noted: "+p.usualEvidence)
	}
	p.columns("STARTED", "ENDED", "RESULT", "CLUSTER")
}

func (p *page) columns(started, ended, result, cluster string) {
	fmt.Fprintf(&p.text, "%s%-*s  %-*s  %-11s  %s\n", indent, p.startWidth, started, p.endWidth, ended, result, cluster)
}

// endOf omits the parts of the end of an upgrade that its start has already.
func (p *page) endOf(c fleetv1.RecordedCluster) string {
	if c.StartedAt == nil || c.EndedAt == nil {
		return recordedTime(c.EndedAt, p.zone)
	}
	return text.When(c.EndedAt.In(p.zone), c.StartedAt.Time)
}

// cluster writes the row of a cluster, followed by the details in which it differs from its wave.
func (p *page) cluster(c fleetv1.RecordedCluster) {
	p.columns(recordedTime(c.StartedAt, p.zone), p.endOf(c), string(c.Result), c.Name)
	var notes []string
	if v := versions(c); v != p.usual {
		notes = append(notes, v)
	}
	notes = append(notes, p.ownApprovers(c))
	switch {
	case c.Commit != "" && c.Branch != "":
		notes = append(notes, "commit "+c.Commit+" in ClusterRepository "+c.Repository+", proposed on branch "+c.Branch)
	case c.Branch != "":
		notes = append(notes, "proposed on branch "+c.Branch+" of ClusterRepository "+c.Repository+", not merged")
	case c.Commit != "":
		notes = append(notes, "commit "+c.Commit+" in ClusterRepository "+c.Repository)
	}
	if c.Attempts > 1 {
		notes = append(notes, term.Plural(int(c.Attempts), "attempt")+" on a machine")
	}
	if c.Windows > 1 {
		notes = append(notes, "in "+term.Plural(int(c.Windows), "period"))
	}
	if len(c.Bypass) > 0 {
		notes = append(notes, "bypassed: "+bypassed(c.Bypass))
	}
	for _, check := range c.Checks {
		notes = append(notes, strings.TrimSuffix(describeCheck(check)+": "+check.Message, ": "))
	}
	if c.Action != "" {
		notes = append(notes, "see action "+c.Action)
	}
	if c.OutsideWindow != "" {
		notes = append(notes, "outside a window: "+c.OutsideWindow)
	}
	if c.Result != fleetv1.UpgradeSucceeded {
		notes = append(notes, policy.Cause(c.Reason, text.WithoutSubject(c.Message, c.Name)))
	} else if c.Message != p.usualEvidence {
		notes = append(notes, c.Message)
	}
	notes = slices.DeleteFunc(notes, func(note string) bool { return note == "" })
	if len(notes) > 0 {
		const deeper = indent + indent + indent
		p.wrap(deeper, deeper, strings.Join(notes, "; "))
	}
}

// ownApprovers names the users who let a cluster start, if the title of its wave names others.
func (p *page) ownApprovers(c fleetv1.RecordedCluster) string {
	switch approvers := Approvers(c); {
	case c.Start == nil, slices.Equal(approvers, p.usualApprovers):
		return ""
	case len(approvers) == 0:
		return "started without an approval"
	default:
		return "started with the approval of " + strings.Join(approvers, ", ")
	}
}

// versions describes the old and new version and variables of a cluster. It returns "" if the upgrade never started.
func versions(c fleetv1.RecordedCluster) string {
	if len(c.To) == 0 {
		return ""
	}
	if c.Start == nil { // An earlier hub has recorded only the plan, after which the cluster may have been patched.
		planned := strings.TrimSuffix("planned from "+strings.Join(c.From, " and ")+", "+findings.ImageChanges(c.Variables), ", ")
		return "to " + strings.Join(c.To, " and ") + ", " + planned
	}
	c = asStarted(c)
	change := "from " + strings.Join(c.From, " and ") + " to " + strings.Join(c.To, " and ")
	if slices.Equal(c.From, c.To) {
		change = "still at " + strings.Join(c.To, " and ")
	}
	switch {
	case len(c.Variables) == 0:
		return change
	case c.Result != fleetv1.UpgradeSucceeded:
		return change + ", planned: " + findings.ImageChanges(c.Variables)
	case slices.Equal(c.From, c.To):
		return findings.ImageChanges(c.Variables)
	}
	return change + ", " + findings.ImageChanges(c.Variables)
}
