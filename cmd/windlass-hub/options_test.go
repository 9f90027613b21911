// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"strings"
	"testing"
)

func TestInvalidOptionsAreReportedWithAnAcceptedValue(t *testing.T) {
	const hub = "--hub-id=hub-eu-1"
	for name, tc := range map[string]struct {
		args     []string
		wantText string
	}{
		"no hub id":         {nil, "--hub-id is required: it identifies this hub in its claims on clusters, for example hub-eu-1"},
		"an invalid hub id": {[]string{"--hub-id=Hub EU"}, `--hub-id "Hub EU": `},
		"a lease that ends before it is renewed": {
			[]string{hub, "--leader-election-renew-deadline=20s"}, "20s must be shorter than --leader-election-lease-duration 15s, for example 10s and 15s",
		},
		"records that are not kept": {
			[]string{hub, "--keep-records=0s"}, "--keep-records 0s must be longer than 0s, for example 9600h",
		},
		"an invalid snap directory": {
			[]string{hub, "--snap-folders=snaps"}, `--snap-folders "snaps" must be the absolute path of a directory, for example /var/snaps`,
		},
		"an invalid network":     {[]string{hub, "--allow-member-addresses=127.0.0.1"}, `"127.0.0.1" must be a network, for example 127.0.0.0/8`},
		"a kind without a group": {[]string{hub, "--control-plane-kinds=CK8sControlPlane"}, "for example CK8sControlPlane.controlplane.cluster.x-k8s.io"},
		"no clusters":            {[]string{hub, "--max-clusters-per-member=0"}, "--max-clusters-per-member 0 must be at least 1, for example 2000"},
	} {
		t.Run(name, func(t *testing.T) {
			c := command()
			c.SetArgs(append([]string{"--kubeconfig=/nowhere"}, tc.args...))
			if err := c.ExecuteContext(t.Context()); err == nil || !strings.Contains(err.Error(), tc.wantText) {
				t.Errorf("said %v, want %q in it", err, tc.wantText)
			}
		})
	}
}
