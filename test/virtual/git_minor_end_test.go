// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// A real hub has a cache for each kind, so a policy can see the success of a ClusterUpgrade before the last change of its WorkloadCluster.
func TestTheEndOfAMinorUpgradeStartsNoPatchRollout(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		// lag is how long the WorkloadCluster lacks the committed values.
		lag          time.Duration
		wantRollouts int
	}{
		"the inventory lags":     {30 * time.Second, 2},
		"the values stay absent": {24 * time.Hour, 3},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := gitFixture{newFixture(t, virtual.ManagementCluster{}, inGit("eu", false)), newVersion}
			const follower = `{metadata: {name: %s}, spec: {target: {follow: {catalog: upstream%s}, clusterAPI: {values: [image]}%s},
				clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true}]%s}}`
			f.setValues(newVersion, "new")
			f.CreateFromYAML(&fleetv1.RolloutPolicy{}, fmt.Sprintf(follower, policyName, "", "", ", anyTime: true"))
			f.await(3*time.Hour, "eu", "^Succeeded")
			f.Run(3 * time.Hour)
			f.delayCommittedValues(tc.lag)
			f.setValues("v1.34.2", "minor")
			f.CreateFromYAML(&fleetv1.RolloutPolicy{}, fmt.Sprintf(follower, "minor", ", upTo: v1.34", ", minorUpgrade: Allow", ", patchedBy: ["+policyName+"]"))
			f.wantFleet(6*time.Hour, tc.wantRollouts, "minor")
		})
	}
}

// delayCommittedValues hides the next committed values of a WorkloadCluster for a while.
func (f gitFixture) delayCommittedValues(lag time.Duration) {
	const key = fleetv1.CommittedValuesAnnotation
	delayed := false
	f.OnChange = func(before, after client.Object) {
		if delayed || before == nil || after == nil || before.GetAnnotations()[key] != "" || after.GetAnnotations()[key] == "" {
			return
		}
		delayed = true
		name, values := after.GetName(), after.GetAnnotations()[key]
		f.After(0, func() {
			virtual.Edit(f.Env, name, func(wc *fleetv1.WorkloadCluster) { delete(wc.Annotations, key) })
		})
		f.After(lag, func() {
			virtual.Edit(f.Env, name, func(wc *fleetv1.WorkloadCluster) { metav1.SetMetaDataAnnotation(&wc.ObjectMeta, key, values) })
		})
	}
}
