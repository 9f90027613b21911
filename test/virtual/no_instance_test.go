// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAQuotaInTheCanaryCostsNoImage(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	a := draftedFleet(t, "eu1", "eu2", "eu3")
	a.StartFault(mgmt, "eu1", virtual.QuotaExceeded)
	a.setImages("a")
	a.Run(3 * time.Hour)
	if eu2, eu3 := a.started("eu2-cp"), a.started("eu3-cp"); eu2+eu3 != 1 {
		t.Fatalf("eu2 has %d new Machines and eu3 %d, want one of them to try the image", eu2, eu3)
	}
	a.wantAdvice("eu1-cp-3 has no Node.*quota")
	a.wantFleet(150*time.Minute, 3, initial, "a", "a")
	a.EndFault(mgmt, "eu1", virtual.QuotaExceeded)
	a.wantFleet(time.Hour, 4, "a", "a", "a")
	a.wantAdvice("^$")
}

func TestAnotherClusterTriesIfAHealthCheckRemovesTheMachineWithoutQuota(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	a := draftedFleet(t, "eu1", "eu2")
	a.AddHealthCheck(mgmt, "eu1")
	a.StartFault(mgmt, "eu1", virtual.QuotaExceeded)
	a.setImages("a")
	a.await(3*time.Hour, "eu2", "^Succeeded")
}

func TestAMissingImageFailsAfterTwoClusters(t *testing.T) {
	t.Parallel()
	a := draftedFleet(t, "eu1", "eu2", "eu3")
	a.AddImage(mgmt, "missing", virtual.Image{NoInstance: true})
	a.setImages("missing")
	a.wantFleet(8*time.Hour, 4, initial, initial, initial)
	for cluster, want := range map[string]bool{"eu1": true, "eu2": true, "eu3": false} {
		if tried := a.started(cluster+"-cp") > 0; tried != want {
			t.Errorf("%s has got a new Machine: %t, want %t", cluster, tried, want)
		}
	}
	a.setImages("good")
	a.wantFleet(4*time.Hour, 5, "good", "good", "good")
	a.wantAdvice("^$")
}
