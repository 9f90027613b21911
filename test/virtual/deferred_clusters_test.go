// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"
)

func TestARolloutThatWaitsNamesEachDeferredCluster(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "eu2", "us1")
	f.breakWorkers("eu2")
	f.breakWorkers("us1")
	f.setImages("a")
	f.Run(6 * time.Hour)
	f.wantAdvice("^ClusterUnhealthy; .*machine eu2-md.* is not ready.*machine us1-md.* is not ready")
}
