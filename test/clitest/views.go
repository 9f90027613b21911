// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package clitest

import (
	"html"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/windlass-dev/windlass/cmd/windlass/board"
	"github.com/windlass-dev/windlass/fleet/view/metrics"
	"github.com/windlass-dev/windlass/test/virtual"
)

// Dashboard reads the pages about a virtual fleet.
type Dashboard struct{ pages http.Handler }

// NewDashboard parses the templates, which takes longer than most pages.
func NewDashboard(e *virtual.Env) Dashboard {
	return Dashboard{board.Pages(e.Operator(), virtual.Namespace, e.Clock.Now)}
}

var (
	mainPart = regexp.MustCompile(`(?s)<main.*</main>`)
	controls = regexp.MustCompile(`(?s)<form.*?</form>|<svg.*?</svg>`)
	lineEnd  = regexp.MustCompile(`</(li|p|h\d|tr|dd)>`)
	cellEnd  = regexp.MustCompile(`</(td|th|dt)>`)
	tag      = regexp.MustCompile(`<[^>]*>`)
)

// Text returns the text of a page, with a line for each paragraph, item or row.
func (d Dashboard) Text(t testing.TB, path string) string {
	t.Helper()
	response := httptest.NewRecorder()
	d.pages.ServeHTTP(response, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "http://localhost"+path, nil))
	if response.Code != http.StatusOK {
		t.Fatalf("GET %s returns %d: %s", path, response.Code, response.Body)
	}
	page := controls.ReplaceAllString(mainPart.FindString(response.Body.String()), "")
	page = cellEnd.ReplaceAllString(strings.ReplaceAll(page, "\n", " "), " | ")
	page = strings.ReplaceAll(lineEnd.ReplaceAllString(page, "\n"), "<br>", " ")
	var text strings.Builder
	for line := range strings.Lines(html.UnescapeString(tag.ReplaceAllString(page, ""))) {
		if words := strings.Fields(line); len(words) > 0 {
			text.WriteString(strings.TrimSuffix(strings.Join(words, " "), " |") + "\n")
		}
	}
	return text.String()
}

// Gauges returns the series of a metric, by the values of their labels other than the namespace. Those are sorted by label.
func Gauges(t testing.TB, e *virtual.Env, name string) map[string]int {
	t.Helper()
	elected, registry := make(chan struct{}), prometheus.NewRegistry()
	close(elected)
	registry.MustRegister(&metrics.Collector{Hub: e.Operator(), Elected: elected, Clock: e.Clock})
	families, err := registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	gauges := map[string]int{}
	for _, family := range families {
		if family.GetName() != name {
			continue
		}
		for _, m := range family.GetMetric() {
			var values []string
			for _, label := range m.GetLabel() {
				if label.GetName() != "namespace" {
					values = append(values, label.GetValue())
				}
			}
			gauges[strings.Join(values, " ")] = int(m.GetGauge().GetValue())
		}
	}
	return gauges
}
