// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestTheDefaultsOfARepositoryFitItsTool(t *testing.T) {
	kustomization := func(own, source string) objects {
		return objects{
			ks:                       "spec: {interval: " + own + ", sourceRef: {kind: GitRepository, name: git}}",
			"GitRepository flux/git": "spec: {url: 'ssh://example.com/team/fleet', ref: {branch: main}, interval: " + source + "}",
		}
	}
	type defaults struct {
		Timeout         time.Duration
		FollowsEachPush bool
	}
	const source = "source: {repoURL: 'ssh://example.com/team/fleet', targetRevision: "
	for name, tc := range map[string]struct {
		cluster string
		objects objects
		want    defaults
	}{
		"Flux":                 {flux, kustomization("10m", "1h"), defaults{85 * time.Minute, true}},
		"impossible intervals": {flux, kustomization("-1h", "2500000h"), defaults{24 * time.Hour, true}},
		"an unknown source":    {helm, objects{hr: "spec: {interval: 5m, upgrade: {disableWait: true}}"}, defaults{20 * time.Minute, false}},
		"an unread tool":       {flux, nil, defaults{15 * time.Minute, false}},
		"automated sync":       {argo, objects{app: "spec: {syncPolicy: {automated: {}}, " + source + "main}}"}, defaults{15 * time.Minute, true}},
		"another branch":       {argo, objects{app: "spec: {syncPolicy: {automated: {}}, " + source + "prod}}"}, defaults{15 * time.Minute, false}},
		"sync by hand":         {argo, objects{app: "spec: {" + source + "main}}"}, defaults{15 * time.Minute, false}},
	} {
		t.Run(name, func(t *testing.T) {
			tool, cluster := hub{}.read(t, tc.cluster, tc.objects)
			got := defaults{new(fleetv1.ClusterRepositorySpec).TimeoutOfSync(tool.Status(cluster)), tool.FollowsEachPush()}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			if name == "Flux" && tool.Warning() != "" {
				t.Errorf("a slow source has the warning %q", tool.Warning())
			}
		})
	}
}
