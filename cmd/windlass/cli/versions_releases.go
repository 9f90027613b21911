// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// releaseReport is the part of the output of versions that needs a hub.
type releaseReport struct {
	Releases []show.ReleaseProgress `json:"releases,omitempty"`
	Lags     []lagGroup             `json:"lags,omitempty"`

	// relevant are the Releases that the text shows.
	relevant []show.ReleaseProgress
}

// lagGroup holds the clusters of a policy that have the same lag.
type lagGroup struct {
	Policy   string    `json:"policy"`
	Since    time.Time `json:"since"`
	Clusters []string  `json:"clusters"`
}

func releaseReportOf(s *hubstate.State, catalog string, now time.Time) releaseReport {
	r := releaseReport{Releases: show.ListReleases(s, catalog, now)}
	r.relevant = show.WithoutSuperseded(s, r.Releases)
	for _, p := range show.Following(s, catalog) {
		var since time.Time
		for _, l := range s.Series(p).Lags(now) {
			if !l.Since.Equal(since) {
				since = l.Since
				r.Lags = append(r.Lags, lagGroup{Policy: p.Name, Since: since})
			}
			group := &r.Lags[len(r.Lags)-1]
			group.Clusters = append(group.Clusters, l.Cluster.Path())
		}
	}
	return r
}

// releasesText has a heading for each artifact, and below it a line for each policy.
func (r releaseReport) releasesText(now time.Time) string {
	if len(r.relevant) == 0 {
		return ""
	}
	lines := []string{"\nRELEASES\n"}
	previous := ""
	for _, p := range r.relevant {
		heading := p.Artifact + ", no longer in the catalog"
		if !p.Published.IsZero() {
			heading = p.Artifact + ", published " + term.Ago(p.Published, now)
		}
		if heading != previous {
			lines = append(lines, term.Wrap(term.DefaultWidth, "  ", "      ", term.Line(heading)))
		}
		previous = heading
		clusters := fmt.Sprintf("%d of %s", p.Installed, term.Plural(p.Clusters, "cluster"))
		if p.Received > 0 {
			clusters = fmt.Sprintf("%s got it, %d still on it", term.Plural(p.Received, "cluster"), p.Installed)
		}
		line := p.Policy + ": " + clusters + ", " + resultInWords(p)
		if p.Message != "" {
			line += ": " + text.WithTimes(p.Message, now.UTC())
		}
		lines = append(lines, term.Wrap(term.DefaultWidth, "    ", "      ", term.Line(line)))
	}
	return strings.Join(lines, "")
}

// resultInWords returns the state of an artifact, with the cluster that has shown it.
func resultInWords(p show.ReleaseProgress) string {
	state, hasWords := map[string]string{"Untested": "not tried yet", "OnTrial": "being tried", "Suspended": "halted"}[p.State]
	if !hasWords {
		state = strings.ToLower(p.State)
	}
	switch {
	case p.State == "Untested" && p.Installed > 0:
		return "not tried by this policy"
	case p.TriedIn == "":
		return state
	case p.State == "Suspended":
		return state + " because of " + p.TriedIn
	case p.State == "Blocked", p.State == "Cancelled":
		return state + " (tried in " + p.TriedIn + ")"
	}
	return state + " in " + p.TriedIn
}

func shortAge(since, now time.Time) string {
	return duration.ShortHumanDuration(max(0, now.Sub(since)))
}

func (r releaseReport) lagsTable(now time.Time) string {
	if len(r.Lags) == 0 {
		return ""
	}
	var rows []term.Row
	for _, g := range r.Lags {
		rows = append(rows, term.Row{Cells: []string{g.Policy, shortAge(g.Since, now), policy.JoinNames(g.Clusters)}})
	}
	return "\n" + term.Table("", "POLICY PATCH-LAG CLUSTERS", rows)
}
