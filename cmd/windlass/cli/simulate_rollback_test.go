// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/test/golden"
)

const (
	simulateStaging = "simulate --policy staging --from 2026-09-02 --events ./events.yaml -f ./fleet.yaml -f ./policy.yaml"
	badImage        = "- {at: 2026-09-03, kind: ReleasePublished, version: " + guideVersion + ", values: {image: bad}}\n"
	goodImage       = "- {at: 2026-09-05, kind: ReleasePublished, version: " + guideVersion + ", values: {image: good}}\n"
	canaryFails     = "- {at: 2026-09-03, kind: MachineFails, cluster: mgmt/shop/test-eu}\n"
	failsAtOnce     = "- {at: 2026-09-03T00:30:00Z, kind: CheckFails, cluster: mgmt/shop/test-eu, name: apps}\n"
	soakFails       = "- {at: 2026-09-03T03:00:00Z, kind: CheckFails, cluster: mgmt/shop/test-eu, name: apps}\n"
	checkPasses     = "- {at: 2026-09-04, kind: CheckPasses, cluster: mgmt/shop/test-eu, name: apps}\n"
	lateFault       = "- {at: 2026-09-04, kind: CheckFails, cluster: mgmt/shop/test-eu, name: apps}\n"
)

// stagingPolicy rolls back images. Its catalog has no release yet for the clusters of imageSession.
const stagingPolicy = `{apiVersion: fleet.windlass.dev/v1alpha1, kind: VersionCatalog, metadata: {name: images, namespace: fleet},
  spec: {versions: [{version: v1.20.0}]}}
---
{apiVersion: fleet.windlass.dev/v1alpha1, kind: Check, metadata: {name: apps, namespace: fleet}, spec: {builtin: Workloads, timeout: 5m}}
---
{apiVersion: fleet.windlass.dev/v1alpha1, kind: RolloutPolicy, metadata: {name: staging, namespace: fleet}, spec: {
  target: {follow: {catalog: images}, clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}},
  clusters: {selector: {matchLabels: {tier: staging}}}, canaries: {names: [mgmt/shop/test-eu], soakDuration: 4h},
  waves: [{name: rest, rest: true}], checks: [{name: apps, at: Soak}], recovery: Automatic, rollback: Images, anyTime: true}}
`

func TestASimulationShowsARollback(t *testing.T) {
	s := imageSession(t)
	s.write("policy.yaml", stagingPolicy)
	s.write("events.yaml", badImage+canaryFails+goodImage)
	s.windlass(simulateStaging)
	golden.Equal(t, "testdata/rollback-simulated.txt", s.transcript.String())

	fixed := strings.NewReplacer("follow: {catalog: images}", "version: "+guideVersion+", valuesFrom: images",
		"{version: v1.20.0}", "{version: "+guideVersion+", values: [{name: image, value: bad}]}")
	neverRollsBack := strings.Replace(stagingPolicy, "rollback: Images", "rollback: Never", 1)
	afterCluster := strings.NewReplacer("at: Soak", "at: AfterCluster")
	for name, c := range map[string]struct {
		policy, events, flags, lacks string
		want                         []string
	}{
		"without a next image": {
			events: badImage + canaryFails,
			want:   []string{"which is rolled back to ami-eu0; the next release starts as usual", "ami-eu0 (rollback) 1 of 1"},
		},
		"a soak fails": {
			events: badImage + `
- {at: 2026-09-03T03:00:00Z, kind: CheckFails, cluster: mgmt/shop/test-eu, name: apps}
- {at: 2026-09-03T06:00:00Z, kind: CheckPasses, cluster: mgmt/shop/test-eu, name: apps}`,
			want: []string{"check apps failed during its soak", "which is rolled back to ami-eu0", "ami-eu0 (rollback) 1 of 1 Thu 3 Sep 05:00"},
		},
		"the event precedes the rollout": {
			events: badImage + strings.Replace(canaryFails, "09-03", "09-02", 1),
			want:   []string{"ami-eu0 (rollback) 1 of 1"},
		},
		"a later cluster fails": {
			events: badImage + strings.Replace(canaryFails, "test-eu", "test-us", 1),
			want:   []string{"ami-us0 (rollback) 1 of 1"},
		},
		"a correction comes first": {
			events: badImage + canaryFails + strings.Replace(goodImage, "2026-09-05", "2026-09-03T01:40:00Z", 1),
			want:   []string{"staging: 2 rollouts", "good 2 of 2"},
		},
		"a correction comes during the rollback": {
			events: badImage + canaryFails + strings.Replace(goodImage, "2026-09-05", "2026-09-03T02:10:00Z", 1),
			want:   []string{"Thu 3 Sep 00:00 02:10 Superseded", "ami-eu0 (rollback) 1 of 1", "good 2 of 2"},
		},
		"an unhealthy cluster": {
			events: badImage + "- {at: 2026-09-03T03:00:00Z, kind: ClusterSick, cluster: mgmt/shop/test-eu}",
			want:   []string{"Note: the forecast omits that the hub may roll back mgmt/shop/test-eu"},
		},
		"the canary breaks after its soak": {
			policy: strings.Replace(stagingPolicy, "rollback: Images", "rollback: Patches", 1), events: badImage + lateFault,
			want: []string{"the hub may halt the release of mgmt/shop/test-eu"}, lacks: "may roll back",
		},
		"rollback: Patches": {
			policy: strings.Replace(stagingPolicy, "rollback: Images", "rollback: Patches", 1), events: badImage + canaryFails,
			want: []string{"which is rolled back to ami-eu0", "ami-eu0 (rollback) 1 of 1"},
		},
		"a rollback does not repair the canary": {
			events: badImage + soakFails,
			want:   []string{"its rollback to ami-eu0 has not repaired it", "staging: 2 rollouts"},
		},
		"the canary recovers after its rollback": {
			events: badImage + soakFails + checkPasses,
			want:   []string{"staging: 2 rollouts", "the next release starts as usual"},
		},
		"without a rollback, the canary stays broken": {
			policy: neverRollsBack, events: badImage + soakFails,
			want: []string{"staging: 1 rollout "},
		},
		"without a rollback, the canary recovers": {
			policy: neverRollsBack, events: badImage + soakFails + checkPasses,
			want: []string{"staging: 2 rollouts", "2 of 2 Fri 4 Sep 00:00"},
		},
		"a check keeps failing after the upgrade": {
			policy: afterCluster.Replace(neverRollsBack), events: badImage + failsAtOnce,
			want: []string{"staging: 1 rollout "},
		},
		"a check passes again after the upgrade": {
			policy: afterCluster.Replace(neverRollsBack), events: badImage + failsAtOnce + checkPasses,
			want: []string{"staging: 2 rollouts", "2 of 2 Fri 4 Sep 00:00"},
		},
		"a failed Job stands": {
			policy: strings.Replace(afterCluster.Replace(neverRollsBack), "builtin: Workloads", "job: {cronJob: shop/smoke}", 1),
			events: badImage + failsAtOnce + checkPasses,
			want:   []string{"staging: 1 rollout "},
		},
		"one version": {
			policy: fixed.Replace(stagingPolicy), events: strings.Replace(canaryFails, "09-03", "09-02", 1), flags: " -o json",
			want: []string{`"reason": "RolledBack"`, `"otherRollouts": [`, `"rollbackOf": "staging-1"`},
		},
	} {
		s.write("policy.yaml", cmp.Or(c.policy, stagingPolicy))
		s.write("events.yaml", c.events)
		out := s.windlass(simulateStaging + c.flags)
		if c.lacks != "" && strings.Contains(out, c.lacks) {
			t.Errorf("%s: the output has %q:\n%s", name, c.lacks, out)
		}
		for _, want := range c.want {
			if !strings.Contains(strings.Join(strings.Fields(out), " "), want) {
				t.Errorf("%s: the output lacks %q:\n%s", name, want, out)
			}
		}
	}
}
