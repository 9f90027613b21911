// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// "When did each cluster get this fix?" No single record answers that: staging and production have their own rollouts, a later patch or
// a minor upgrade may have brought it, and one frozen cluster keeps a rollout without a record.

// FixReport is the output of windlass report --fix.
type FixReport struct {
	// APIVersion and Kind are constants. The kind is FixReport.
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Namespace  string `json:"namespace"`
	// Versions are the first releases with the fix, one for each minor version.
	Versions []string `json:"versions"`
	// Clusters are the existing ones, in the order in which they got it. Those without a time come last.
	Clusters []FixedCluster `json:"clusters"`
}

// FixState says whether all included nodes of a cluster have a fix now.
type FixState string

// The values of FixState.
const (
	Fixed   FixState = "Fixed"
	Lacking FixState = "Lacking"
	// Undecided means that its version is unknown, or of a later minor version than those that were named.
	Undecided FixState = "Unknown"
)

// FixedCluster is one cluster of a FixReport.
type FixedCluster struct {
	Cluster string   `json:"cluster"`
	State   FixState `json:"state"`
	// Version is its oldest kubelet now.
	Version string `json:"version,omitempty"`
	// FixedAt is the end of the upgrade that has brought the fix, and Rollout its rollout. They are absent if none is recorded.
	FixedAt time.Time `json:"fixedAt,omitzero"`
	Rollout string    `json:"rollout,omitempty"`
	// Why explains a missing time, or a state other than Fixed.
	Why string `json:"why,omitempty"`
}

// Fix has the first release with a fix in each of some minor versions.
type Fix []string

// ParseFix validates the versions of --fix. Its errors are like those of Parse.
func ParseFix(versions []string) (fix Fix, err error) {
	for _, v := range versions {
		v = "v" + strings.TrimPrefix(strings.TrimSpace(v), "v")
		if _, err := version.Parse(v); err != nil || version.OnlyMinor(v) {
			return nil, fmt.Errorf("fix %q must be a full version, for example v1.35.9", strings.Join(versions, ","))
		}
		if other := fix.of(v); other != "" && other != v {
			return nil, fmt.Errorf("fix has %s and %s; name only the first release with the fix in each minor version", other, v)
		}
		fix = append(fix, v)
	}
	if len(fix) == 0 {
		return nil, errors.New("fix needs a version, for example v1.35.9")
	}
	return fix, nil
}

// of returns the release with the fix in the minor version of another one; empty if none was named.
func (f Fix) of(v string) string {
	for _, first := range f {
		if version.MinorOf(first) == version.MinorOf(v) {
			return first
		}
	}
	return ""
}

func (f Fix) stateOf(v string) FixState {
	first := f.of(v)
	switch {
	case v == "":
		return Undecided
	case first != "" && version.Downgrades(first, v):
		return Lacking
	case first != "":
		return Fixed
	case slices.ContainsFunc(f, func(named string) bool { return version.LaterMinor(v, named) }):
		return Undecided // An early release of a later minor version may be older than the fix.
	}
	return Lacking
}

// broughtBy returns the upgrade with which a cluster has got the fix, unless it has lost it again.
func (f Fix) broughtBy(c *cluster) (found *upgrade) {
	for i, u := range c.upgrades {
		if !u.started() {
			continue
		}
		before, after := f.stateOf(cmp.Or(u.From...)), f.stateOf(cmp.Or(u.To...))
		wasReverted := u.Start != nil && before == Lacking
		if wasReverted || after == Lacking {
			found = nil
		}
		if found == nil && before != Fixed && after == Fixed {
			found = &c.upgrades[i]
		}
	}
	return found
}

// BuildFix returns when each cluster has got a fix. Of the request, it uses the policy and the selector. The other arguments and its
// errors are like those of Build.
func BuildFix(s *hubstate.State, fleet *status.Fleet, fix Fix, r Request, now time.Time) (FixReport, error) {
	o := Options{to: now, now: now, zone: time.UTC, policy: r.Policy}
	if err := r.parseSelector(&o); err != nil {
		return FixReport{}, err
	}
	b, err := newBuilder(s, fleet, o)
	if err != nil {
		return FixReport{}, err
	}
	result := FixReport{APIVersion: show.APIVersion, Kind: "FixReport", Namespace: s.Namespace, Versions: fix, Clusters: []FixedCluster{}}
	for _, c := range b.clusters {
		if c.object != nil && b.isInPolicy(c) {
			result.Clusters = append(result.Clusters, b.fixOf(c, fix))
		}
	}
	slices.SortStableFunc(result.Clusters, func(x, y FixedCluster) int {
		return cmp.Or(policy.CompareBools(x.FixedAt.IsZero(), y.FixedAt.IsZero()), x.FixedAt.Compare(y.FixedAt))
	})
	return result, nil
}

func (b *builder) fixOf(c *cluster, fix Fix) FixedCluster {
	row := FixedCluster{Cluster: c.path, Version: model.OldestKubelet(c.object)}
	row.State = fix.stateOf(row.Version)
	u := fix.broughtBy(c)
	if u != nil && row.State != Lacking {
		row.FixedAt = fleetv1.Instant(u.EndedAt).UTC()
		row.Rollout = u.in.Rollout.Name
	}
	switch {
	case row.Version == "":
		row.Why = "its version is unknown"
	case fix.of(row.Version) == "":
		row.Why = "no release of " + version.MinorOf(row.Version) + " was named"
	case row.State == Lacking:
		row.Why = b.statusOf(c).WhyBehind()
	case u == nil:
		row.Why = "no recorded upgrade has brought it"
	case !u.succeeded():
		row.Why = "the result of that upgrade is: " + strings.ToLower(text.Words(u.result()))
	}
	return row
}

// Print writes the report as text, csv, xlsx, json or yaml.
func (r FixReport) Print(w io.Writer, output string) error {
	switch output {
	case "csv":
		return term.WriteCSV(w, r.table(time.RFC3339))
	case "xlsx":
		return term.WriteWorkbook(w, r.table(time.DateTime), map[string]term.ColumnType{"fixedAt": term.TimeColumn})
	}
	return term.Print(w, output, r, r.text)
}

func (r FixReport) table(timeFormat string) [][]string {
	lines := [][]string{{"cluster", "state", "version", "fixedAt", "rollout", "why"}}
	for _, c := range r.Clusters {
		lines = append(lines, []string{c.Cluster, string(c.State), c.Version, term.Stamp(c.FixedAt, timeFormat), c.Rollout, c.Why})
	}
	return lines
}

func (r FixReport) text(w io.Writer) error {
	fixed := 0
	var rows []term.Row
	var notes strings.Builder
	for _, c := range r.Clusters {
		if c.State == Fixed {
			fixed++
		}
		fixedAt := recordedTime(&metav1.Time{Time: c.FixedAt}, time.UTC)
		rows = append(rows, term.Row{Cells: []string{c.Cluster, string(c.State), cmp.Or(c.Version, "-"), cmp.Or(fixedAt, "-"), cmp.Or(c.Rollout, "-")}})
		if c.Why != "" {
			notes.WriteString(term.Wrap(term.DefaultWidth, "", "  ", term.Line(c.Cluster+": "+recordedMessage(c.Why, time.UTC))))
		}
	}
	page := fmt.Sprintf("Clusters with the fix of %s: %d of %d\n", text.List(r.Versions), fixed, len(r.Clusters))
	if len(rows) > 0 {
		page += "\n" + term.Table("", "CLUSTER STATE VERSION FIXED ROLLOUT", rows)
	}
	if notes.Len() > 0 {
		page += "\n" + notes.String()
	}
	_, err := io.WriteString(w, page)
	return err
}
