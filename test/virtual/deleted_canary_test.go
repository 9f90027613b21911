// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// No next release can supersede the rollout of a fixed version, and a deleted cluster has no action of its own.
func TestAFixedVersionRequiresActionOnceItsBrokenCanaryIsDeleted(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", ControlPlane: 1}, virtual.Cluster{Name: "us", ControlPlane: 1})
	f.applyShort(policyName, inPlace(), func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(30) })
	f.await(time.Hour, "eu", "^Succeeded")
	f.EditNode("eu-cp-1", func(n *virtual.Node) { n.NotReady = true })
	f.Run(4 * time.Hour)
	f.RemoveCluster(mgmt, "eu")
	f.Run(time.Hour)
	f.wantAdvice("^VersionSuspended.*windlass cancel")

	f.request("stop", fleetv1.VerbCancel)
	f.Run(time.Minute)
	f.request("again", fleetv1.VerbRestart)
	f.await(2*time.Hour, "us", "^Succeeded")
}
