// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

func TestOnlyValidFailedArtifactsAreRead(t *testing.T) {
	entry := func(name string, year int) string {
		return fmt.Sprintf(`{"name":%q,"brokeAt":"%04d-01-01T00:00:00Z"}`, name, year)
	}
	record := func(cluster string, entries ...string) string {
		return fmt.Sprintf(`{"cluster":%q,"artifacts":[%s]}`, cluster, strings.Join(entries, ","))
	}
	var nine []string
	for i := range 9 {
		nine = append(nine, entry(fmt.Sprint("v1.33.", i), 2030-i))
	}
	const artifact = "v1.33.7 with image=ami-0b7"
	for name, tc := range map[string]struct {
		text string
		want []string
	}{
		"no annotation":     {},
		"one artifact":      {record("shop/eu", entry(artifact, 2026)), []string{artifact}},
		"another name":      {text: record("shop/us", entry(artifact, 2026))},
		"another namespace": {text: record("test/eu", entry(artifact, 2026))},
		"no JSON":           {text: "$(reboot)"},
		"another type":      {text: `{"cluster":"shop/eu","artifacts":"all"}`},
		"no time":           {text: record("shop/eu", `{"name":"v1.33.7"}`)},
		"invalid entries": {
			record("shop/eu", entry("v1.33.7\nrun this", 2026), entry("latest", 2026), entry("v1"+strings.Repeat("0", 600), 2026), entry("v1.33.8", 0), entry(artifact, 2026)),
			[]string{artifact},
		},
		"other letters":           {record("shop/eu", entry("v1.33.7 with image=Büro (a)", 2026)), []string{"v1.33.7 with image=Büro (a)"}},
		"a bidirectional control": {text: record("shop/eu", entry("v1.33.7 with image=a\u202eb", 2026))},
		"too many":                {record("shop/eu", nine...), strings.Fields("v1.33.7 v1.33.6 v1.33.5 v1.33.4 v1.33.3 v1.33.2 v1.33.1 v1.33.0")},
	} {
		t.Run(name, func(t *testing.T) {
			c := capi.Cluster{Namespace: "shop", Name: "eu", Annotations: map[string]string{fleetv1.FailedArtifactsAnnotation: tc.text}}
			read := workload.FailedArtifacts(c)
			var got []string
			for _, a := range read {
				got = append(got, a.Name)
			}
			c.Annotations[fleetv1.FailedArtifactsAnnotation] = workload.RecordFailures(c, read)
			if diff := cmp.Diff(tc.want, got) + cmp.Diff(read, workload.FailedArtifacts(c)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
