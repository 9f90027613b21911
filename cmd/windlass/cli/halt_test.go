// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"regexp"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestARolloutWhoseTargetMovedRequiresActionWithACommandThatIsAccepted(t *testing.T) {
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	s := newSituation(t)
	s.Create(policyOf(t, `{metadata: {name: k8s}, spec: {target: {channel: 1.33-classic/stable}, anyTime: true,
  clusters: {names: [mgmt-eu/shop/eu-1, mgmt-eu/shop/eu-2]}, canaries: {names: [mgmt-eu/shop/eu-1], soakDuration: 1h}, waves: [{name: all, rest: true}]}}`))
	s.Run(time.Hour)
	s.Releases["channel=1.33-classic/stable"] = "v1.33.10"
	s.Run(3 * time.Hour)
	status := s.windlass("status")
	command := regexp.MustCompile(`(?s)ACTION REQUIRED.*?TargetMoved.*?\n +windlass ([^\n]*)`).FindStringSubmatch(status)
	if command == nil {
		t.Fatalf("no action is required:\n%s", status)
	}
	out := s.windlass(strings.Fields(command[1])...)
	s.Run(3 * time.Hour)
	if ro := virtual.List[*fleetv1.Rollout](s.Env)[0]; ro.Status.EndedAt == nil {
		t.Errorf("the rollout is %s after windlass %s:\n%s", ro.Status.Phase, command[1], out)
	}
}
