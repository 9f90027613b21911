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
	for name, tc := range map[string]struct {
		cluster string
		objects objects
		want    fleetv1.SyncSettings
	}{
		"Flux":                 {flux, kustomization("10m", "1h"), fleetv1.SyncSettings{Timeout: 85 * time.Minute, Reverts: true}},
		"impossible intervals": {flux, kustomization("-1h", "2500000h"), fleetv1.SyncSettings{Timeout: 24 * time.Hour, Reverts: true}},
		"a HelmRelease":        {helm, objects{hr: "spec: {interval: 5m, upgrade: {disableWait: true}}"}, fleetv1.SyncSettings{Timeout: 20 * time.Minute, Reverts: true}},
		"an unread tool":       {flux, nil, fleetv1.SyncSettings{Timeout: 15 * time.Minute, Reverts: true}},
		"automated sync":       {argo, objects{app: synced}, fleetv1.SyncSettings{Timeout: 15 * time.Minute, Reverts: true}},
		"sync by hand":         {argo, objects{app: "spec: {}"}, fleetv1.SyncSettings{Timeout: 15 * time.Minute}},
	} {
		t.Run(name, func(t *testing.T) {
			tool, cluster := hub{}.read(t, tc.cluster, tc.objects)
			planned := new(fleetv1.ClusterRepositorySpec).Sync(tool.Status(cluster))
			if diff := cmp.Diff([]fleetv1.SyncSettings{tc.want, tc.want}, []fleetv1.SyncSettings{tool.Sync(), planned}); diff != "" {
				t.Errorf("from the tool and from the inventory (-want +got):\n%s", diff)
			}
			if name == "Flux" && tool.Warning() != "" {
				t.Errorf("a slow source has the warning %q", tool.Warning())
			}
		})
	}
}
