// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAHeldRollbackThatDoesNotHealCallsOnce(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	a := draftedFleet(t, "eu1", "eu2")
	f := withCalls(a.fixture)
	a.outageInSoak(week)
	freeze := a.freeze()
	virtual.Edit(a.Env, freeze.Name, func(f *fleetv1.Freeze) { f.Spec.Until = &metav1.Time{Time: a.Clock.Now().Add(day)} })
	f.wantCalls(3*time.Hour, "status ClusterBroken eu1", "ActionRequired ClusterBroken eu1")
	a.Delete(freeze)
	f.wantCalls(10 * time.Minute)
	a.wantAdvice("^ClusterBroken; [^;]*; kubectl [^;]*; kubectl annotate[^;]*$")
	f.wantCalls(time.Hour)
	a.wantAdvice("a rollback has not repaired the cluster")
}
