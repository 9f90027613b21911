// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"embed"
	"html/template"
	"io"
	"math"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
)

// Assets has report.css, which a page with a Fragment needs.
//
//go:embed report.html report.css
var Assets embed.FS

var templates = sync.OnceValue(func() *template.Template {
	return template.Must(template.New("report.html").Funcs(template.FuncMap{"line": term.Line}).ParseFS(Assets, "*"))
})

// Print writes the report as text, csv, xlsx, html, json or yaml. The HTML file has all rows, and loads nothing.
func (r Report) Print(w io.Writer, output string) error {
	switch output {
	case "csv":
		return term.WriteCSV(w, r.table(time.RFC3339))
	case "xlsx":
		types := map[string]term.ColumnType{"behindSince": term.TimeColumn, "patchedAt": term.TimeColumn, "behindSeconds": term.IntegerColumn}
		return term.WriteWorkbook(w, r.table(time.DateTime), types)
	case "html":
		l := layoutOf(r, math.MaxInt, math.MaxInt)
		l.Sections = append(l.Sections, r.approvalSection())
		return templates().Execute(term.VisibleWriter{Writer: w}, l)
	}
	return term.Print(w, output, r, r.text)
}

// Fragment returns the report as a part of another page, with the first rows of each table.
func (r Report) Fragment() (template.HTML, error) {
	var b strings.Builder
	err := templates().ExecuteTemplate(&b, "report", layoutOf(r, 25, 6))
	return template.HTML(b.String()), err //nolint:gosec // html/template has escaped it.
}

func (r Report) text(w io.Writer) error {
	l := layoutOf(r, 15, 3)
	var b strings.Builder
	b.WriteString(term.Wrap(term.DefaultWidth, "", "", "Patch report for "+l.Scope) + "\n")
	for _, h := range l.Headlines {
		b.WriteString(term.Wrap(term.DefaultWidth, "", "  ", h.Label+": "+h.Value+" ("+h.Detail+")"))
	}
	for _, s := range l.Sections {
		b.WriteString("\n" + strings.ToUpper(s.Title) + "\n")
		b.WriteString(s.rowsText())
		if s.Text != "" {
			b.WriteString(term.Wrap(term.DefaultWidth, "  ", "  ", s.Text))
		}
	}
	b.WriteString("\nWHAT THIS REPORT CANNOT KNOW\n")
	for _, limit := range l.Limits {
		b.WriteString(term.Wrap(term.DefaultWidth, "  - ", "    ", term.Line(limit)))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func (s section) rowsText() string {
	var paragraphs []string
	var rows []term.Row
	for _, cells := range s.Rows {
		if s.Prose {
			paragraphs = append(paragraphs, term.Wrap(term.DefaultWidth, "  ", "    ", term.Line(cells[0]+" ("+cells[1]+"): "+cells[2])))
		} else {
			rows = append(rows, term.Row{Cells: cells})
		}
	}
	if len(rows) > 0 {
		return term.Table("  ", strings.ToUpper(strings.Join(s.Header, " ")), rows)
	}
	return strings.Join(paragraphs, "")
}

// table returns the rows below a header, with their times in UTC.
func (r Report) table(timeFormat string) [][]string {
	lines := [][]string{{"cluster", "group", "policy", "rollout", "from", "to", "behindSince", "patchedAt", "behindSeconds", "result", "missed", "why", "approvedBy"}}
	for _, row := range r.Rows {
		behind := strconv.FormatInt(int64(row.Behind), 10)
		if row.Result == Unknown {
			behind = ""
		}
		lines = append(lines, []string{
			row.Cluster, row.Group, row.Policy, row.Rollout, row.From, row.To, term.Stamp(row.Since, timeFormat), term.Stamp(row.PatchedAt, timeFormat), behind,
			string(row.Result), strconv.FormatBool(row.Missed), row.Why, strings.Join(row.ApprovedBy, ", "),
		})
	}
	return lines
}
