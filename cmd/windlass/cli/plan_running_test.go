// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestPlanUsesTheRolloutsOfTheHub(t *testing.T) {
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{},
		virtual.Cluster{Name: "eu-1", Kind: virtual.Kubeadm, ControlPlane: 3})
	s := newSession(t, e)
	const manifest = `{apiVersion: fleet.windlass.dev/v1alpha1, kind: RolloutPolicy, metadata: {name: k8s, namespace: fleet}, spec: {
  target: {version: v1.33.7, clusterAPI: {}}, clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true}], anyTime: true}}`
	s.write("same.yaml", manifest)
	s.write("newer.yaml", strings.Replace(manifest, "v1.33.7", "v1.33.8", 1))
	s.create(&fleetv1.RolloutPolicy{}, manifest)
	for _, c := range []struct {
		after         time.Duration
		command, want string
	}{
		{time.Minute, "plan k8s", "continues Rollout k8s-"},
		{0, "plan -f ./same.yaml", "continues Rollout k8s-"},
		{0, "plan -f ./newer.yaml", "the policy supersedes Rollout k8s-"},
		{time.Hour, "plan k8s", "has ended (Succeeded)"},
	} {
		e.Run(c.after)
		if out := s.windlass(c.command); !strings.Contains(out, c.want) {
			t.Errorf("the output of %s lacks %q:\n%s", c.command, c.want, out)
		}
	}
}
