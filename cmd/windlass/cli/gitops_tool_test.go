// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

func TestRetryOnFailureIsAdvisedBeforeAndAfterARollback(t *testing.T) {
	s := newGitSession(t)
	s.env.AddCluster(mgmt, virtual.Cluster{Name: "us-1", Version: guideVersion, Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{1}, Git: virtual.MarkVersionAndImage, Tool: virtual.HelmRelease})
	s.env.Owner(mgmt, "us-1").Configure("HelmRelease", "spec: {upgrade: {strategy: null, remediation: {retries: -1}}}")
	s.env.Run(time.Minute)
	for _, command := range []string{planSample, "doctor"} {
		s.expect(command, "HelmRelease shop/us-1 has spec.upgrade.remediation", "RetryOnFailure")
	}
	s.replace("hub/policy.yaml", "mgmt/shop/eu-1", "mgmt/shop/us-1")
	s.env.RejectSync(true)
	s.applyPolicy()
	s.env.Run(3 * time.Minute)
	s.expect("status", "HelmRelease shop/us-1 rolls back", "RetryOnFailure", "!No action required")
}
