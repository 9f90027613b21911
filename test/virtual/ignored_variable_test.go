// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"

	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAValueThatTheClassIgnoresIsNoWayBack(t *testing.T) {
	t.Parallel()
	f := variableFixture(t, func(c *virtual.Cluster) {
		c.IgnoresVariable = true
		c.Image = "build-1"
		c.Overrides = nil
	})
	f.setValues(virtual.InitialVersion, "build-2")
	target := variableTarget(virtual.InitialVersion, "${values.image}")
	target.ValuesFrom = "upstream"
	f.apply(target, rollsBackPatches)
	f.wantNoRollback("ClusterClass initial ignores variable")
	f.requestRollback("eu", "^Refused .*cannot go back")
}
