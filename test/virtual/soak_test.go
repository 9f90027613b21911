// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestAClusterThatIsRemovedDuringItsSoakRequiresAction(t *testing.T) {
	t.Parallel()
	for name, remove := range map[string]func(*fixture){
		"deleted": func(f *fixture) { f.RemoveCluster(mgmt, "canary") },
		"moved": func(f *fixture) {
			if _, err := f.Owner(mgmt, "canary").Move(mgmt, time.Second); err != nil {
				f.t.Fatal(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := checkedFleet(t, replaceWith("good"))
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = &metav1.Duration{Duration: time.Hour} })
			f.await(time.Hour, "canary", "^Succeeded")
			remove(f)
			f.Run(2 * time.Hour)
			f.wantState("after the soak time", "Progressing SoakStopped!, Succeeded, Pending")
			f.wantAdvice("SoakStopped.*windlass promote")
			f.request("go-on", fleetv1.VerbPromote)
			f.wantCleanEnd()
		})
	}
}
