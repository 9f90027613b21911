// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package scenarios_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

func TestLookups(t *testing.T) {
	clusters := kubeadm("canary", "first", "held")
	for i, kind := range []string{"AWSMachineTemplate", "AzureMachineTemplate", "AzureMachineTemplate"} {
		clusters[i].Infrastructure = &virtual.Infrastructure{Kind: kind, Spec: "{size: small}"}
	}
	runGates(t, map[string]gate{
		"lookup-trial": {
			clusters: clusters,
			close: func(f *fleet) {
				f.apply("k8s", "canaries: {names: [mgmt/shop/canary], soakDuration: 25m}", "waves: [{name: rest, rest: true, maxConcurrency: 2}]")
				f.awaitVersion("canary", patch)
				f.Run(20 * time.Minute)
			},
			open: wait,
		},
	})
}
