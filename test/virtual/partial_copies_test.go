// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAPoolThatIsAddedWithTheImageOfACancelledUpgradeGetsTheNext(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.apply(f.built(newVersion, "a"))
	f.awaitStart("-cp")
	f.cancel()
	f.Run(time.Hour)
	f.Owner(mgmt, "eu").AddPool("MachineDeployment", "eu-added", 1)
	f.Run(time.Hour)
	f.retarget(f.built(newVersion, "b"))
	f.wantSuccess()
}

func TestATemplateThatHasTheImageOfTheTargetIsNoObstacle(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, func(c *virtual.Cluster) {
		c.Pools = []int{1, 0}
		c.Overrides = map[string]string{"md2": "new"}
	})
	f.apply(f.built(newVersion, "new", fleetv1.TemplateImage{Pool: "md2", Value: "new"}))
	f.wantUpgradedOnce()
	f.wantCopies("eu-cp", "eu-md")
}
