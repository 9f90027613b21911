// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAnIdleHubReadsEachTemplateFourTimesAnHour(t *testing.T) {
	t.Parallel()
	const kind = "DevMachineTemplate"
	remove := func(f *fixture) { f.RemoveObject(mgmt, kind, virtual.InitialImage) }
	for name, c := range map[string]struct {
		prepare func(*fixture)
		want    int
	}{
		"it exists":                           {func(*fixture) {}, 4},
		"it is missing when the hub connects": {remove, 4},
		"it has been missing for long":        {func(f *fixture) { f.Run(time.Minute); remove(f); f.Run(time.Hour) }, 4},
		// For 15 minutes, the hub expects that a GitOps tool applies it.
		"it has just gone missing": {func(f *fixture) { f.Run(time.Minute); remove(f) }, 4 + 14},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}})
			f.EveryPoll = true
			c.prepare(f)
			f.Run(30 * time.Second)
			clear(f.Reads)
			f.Run(time.Hour)
			if got := f.Reads[kind]; got != c.want {
				t.Errorf("the template was read %d times in an hour, want %d", got, c.want)
			}
			for other, got := range f.Reads {
				if other != kind && got > 4 {
					t.Errorf("%s was read %d times in an hour, want at most 4", other, got)
				}
			}
		})
	}
}
