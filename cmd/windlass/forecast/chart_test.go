// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast_test

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
)

// chart simulates a rollout to some clusters, which are spread over five management clusters, and returns its picture.
func chart(t *testing.T, clusters int, objects string) string {
	t.Helper()
	member, _, _ := strings.Cut(strings.TrimPrefix(twoClusters(), "---"), "---")
	var b strings.Builder
	for i := range min(5, clusters) {
		b.WriteString("---" + strings.Replace(member, "name: m,", fmt.Sprintf("name: m%d,", i), 1))
	}
	for i := range clusters {
		wc := workloadCluster(fmt.Sprint("c", i), "v1.35.1", "arm64")
		b.WriteString(strings.Replace(wc, "managementCluster: m,", fmt.Sprintf("managementCluster: m%d,", i%5), 1))
	}
	path := filepath.Join(t.TempDir(), "chart.svg")
	simulated(t, forecast.SimulateCommand{CommonOptions: common(file(t, "fleet.yaml", b.String()+objects)), SVG: path})
	picture, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(picture)
}

func freeze(name, from, until string) string {
	return object("Freeze", name, fmt.Sprintf("spec: {scope: {all: true}, effect: NoNewMachines, reason: sale, by: anna, from: %q, until: %q}", from, until))
}

// elements counts the elements of an SVG by class. It fails the test if the XML is invalid.
func elements(t *testing.T, picture string) map[string]int {
	t.Helper()
	count := map[string]int{}
	for decoder := xml.NewDecoder(strings.NewReader(picture)); ; {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			return count
		}
		if err != nil {
			t.Fatalf("the picture is no XML: %v", err)
		}
		if element, is := token.(xml.StartElement); is {
			count[element.Name.Local]++
			for _, a := range element.Attr {
				if a.Name.Local == "class" {
					count["."+a.Value]++
				}
			}
		}
	}
}

func TestSVGOf500ClustersIsSmallAndLabelsManagementClusters(t *testing.T) {
	objects := rolloutPolicy("p", oneVersion, noCanaries)
	picture := chart(t, 500, objects)
	count := elements(t, picture)
	const legend = 1
	if count[".done"] != 500+legend || count[".wave"] != 1 || count[".part"] != 5 {
		t.Errorf("elements: %v", count)
	}
	if labels := strings.Count(picture, `text-anchor="end"`); labels != 5 {
		t.Errorf("%d labels would lie over each other", labels)
	}
	if count["script"] > 0 || len(picture) > 1<<20 {
		t.Errorf("%d scripts, %d bytes", count["script"], len(picture))
	}
	if picture != chart(t, 500, objects) {
		t.Error("drawn twice it is another picture")
	}
}

func TestSmallChartsLabelEachCluster(t *testing.T) {
	picture := chart(t, 20, rolloutPolicy("p", oneVersion, noCanaries))
	if got := strings.Count(picture, `text-anchor="end"`); got != 20 {
		t.Errorf("%d labels of 20", got)
	}
	if got := elements(t, picture)[".part"]; got != 0 {
		t.Errorf("%d management clusters are named beside rows with labels", got)
	}
}

func TestAChartDrawsEachFreezeOfItsSpanOnce(t *testing.T) {
	freezes := freeze("soon", "2026-12-28T07:00:00Z", "2026-12-28T08:00:00Z") + freeze("later", "2027-06-01T00:00:00Z", "2027-06-02T00:00:00Z")
	const legend = 1
	if got := elements(t, chart(t, 2, rolloutPolicy("p", twoVersions, noCanaries)+freezes))[".freeze"]; got != 1+legend {
		t.Errorf("%d Freezes are drawn, want 1", got-legend)
	}
}

func TestAChartWithoutRolloutsIsValidAndEscapesItsText(t *testing.T) {
	picture := string(forecast.SeriesSummary{Policy: "<sale> & \u202e"}.SVG(time.UTC))
	elements(t, picture)
	if strings.Contains(picture, "\u202e") || !strings.Contains(picture, `\u202e`) {
		t.Errorf("the override is not escaped:\n%s", picture)
	}
}
