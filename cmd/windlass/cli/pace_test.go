// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestPlanTakesTheIntervalOfReleasesFromTheCatalog(t *testing.T) {
	const (
		slow = `{apiVersion: fleet.windlass.dev/v1alpha1, kind: RolloutPolicy, metadata: {name: slow, namespace: fleet}, spec: {
  target: {follow: {catalog: images}, clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}}, anyTime: true,
  clusters: {all: true}, canaries: {names: [mgmt/shop/test-eu], soakDuration: 72h}, waves: [{name: rest, rest: true}]}}`
		catalog = `{apiVersion: fleet.windlass.dev/v1alpha1, kind: VersionCatalog, metadata: {name: images, namespace: fleet}, spec: {}}`
		warning = "and VersionCatalog images has had a release about every 2d."
	)
	for name, tc := range map[string]struct {
		release string
		want    bool
	}{
		"versions":                  {"v1.36.1%d --value image=same", true},
		"images":                    {"v1.36.7 --value image=build-%d", true},
		"values of another policy":  {"v1.36.7 --value image=same --value other=build-%d", false},
		"versions of another minor": {"v1.35.1%d --value image=same", false},
	} {
		t.Run(name, func(t *testing.T) {
			s := imageSession(t)
			objects, err := input.Read(strings.NewReader(catalog), input.Stdin)
			if err != nil {
				t.Fatal(err)
			}
			s.env.Create(objects.Catalogs[0])
			s.windlass("catalog add images v1.36.5 --value image=first")
			for i := range 4 {
				jump(s.env, 48*time.Hour)
				s.windlass("catalog add images " + fmt.Sprintf(tc.release, i))
				s.env.Settle()
			}
			s.write("slow.yaml", slow)
			out := strings.Join(strings.Fields(s.windlass("plan -f ./slow.yaml --fail-on warning")), " ")
			if strings.Contains(out, warning) != tc.want || !strings.HasSuffix(s.transcript.String(), "[exit code 0]\n\n") {
				t.Errorf("want the warning: %t, and exit code 0:\n%s", tc.want, &s.transcript)
			}
		})
	}
}

// jump skips a period in which nothing happens.
func jump(e *virtual.Env, d time.Duration) {
	for until := e.Clock.Now().Add(d); e.Clock.Now().Before(until); e.Settle() {
		e.Jump(until)
	}
}
