// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package metrics_test

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"
)

// metricName matches the name of a hub metric.
var metricName = regexp.MustCompile(`windlass_[a-z_]*[a-z]`)

// The alert rules, the dashboard and the documentation reference only existing metrics, and the documentation lists
// them all.
func TestRulesDashboardAndDocsMatchTheMetrics(t *testing.T) {
	read := func(file string) string {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	known := map[string]bool{}
	for line := range strings.SplitSeq(read("testdata/metrics.txt"), "\n") {
		if name, found := strings.CutPrefix(line, "# TYPE "); found {
			known[strings.Fields(name)[0]] = true
		}
	}
	for _, name := range metricName.FindAllString(read("../notify/notify.go"), -1) {
		known[name] = true
	}
	for _, file := range []string{"config/chart/files/alerts.yaml", "config/chart/files/dashboard.json", "docs/operations/monitoring.md"} {
		text := read("../../../" + file)
		if strings.HasSuffix(file, ".json") && !json.Valid([]byte(text)) {
			t.Errorf("%s is no JSON", file)
		}
		for _, name := range metricName.FindAllString(text, -1) {
			if !known[strings.TrimSuffix(name, "_bucket")] {
				t.Errorf("%s names %s, which there is not", file, name)
			}
		}
	}
	page := read("../../../docs/operations/monitoring.md")
	for name := range known {
		if !strings.Contains(page, "`"+name+"`") {
			t.Errorf("docs/operations/monitoring.md lacks %s", name)
		}
	}
}
