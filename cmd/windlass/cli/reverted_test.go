// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestCommandsNameTheClientThatHasRevertedACluster(t *testing.T) {
	s := sessionWithClusters(t, onVSphere("eu-1"))
	s.env.RegisterTemplates(mgmt, vSphere)
	s.env.PublishImage("node-b", virtual.Image{Kubelet: "v1.33.9"})
	group := s.env.Owner(mgmt, "eu-1")
	applyOriginal := group.SaveFile("helm")
	s.addPolicy("prod", "target: {version: v1.33.9, clusterAPI: {images: [{value: node-b}]}}", "clusters: {all: true}", oneWave)
	s.env.Run(time.Hour)
	s.windlass("explain eu-1")
	s.windlass("explain eu-1 -o json")

	applyOriginal()
	steps := s.expect(time.Hour, "WriteReverted: register restart annotate")
	s.windlass("explain eu-1")
	s.take(steps["restart"])
	s.take(s.expect(time.Hour, "WriteReverted: explain register")["explain"])
	group.SaveFile("helm")
	s.expect(time.Minute)
	golden.Equal(t, "testdata/reverted.txt", s.transcript.String())
}

func TestStatusPromisesNoCatchUpAfterASecondRevert(t *testing.T) {
	const promise = "NEXT UPGRADES CLUSTER EARLIEST EXPECTED mgmt/shop/eu-1"
	s := sessionWithClusters(t, onVSphere("eu-1"))
	s.env.RegisterTemplates(mgmt, vSphere)
	s.env.PublishImage("node-b", virtual.Image{Kubelet: "v1.33.9"})
	applyOriginal := s.env.Owner(mgmt, "eu-1").SaveFile("helm")
	s.addPolicy("prod", "target: {version: v1.33.9, clusterAPI: {images: [{value: node-b}]}}", "clusters: {all: true}", oneWave,
		"catchUp: {behind: Upgrade}")
	var promised []bool
	for _, untilUpgraded := range []time.Duration{30 * time.Minute, time.Hour} {
		s.env.Run(untilUpgraded)
		applyOriginal()
		s.env.Run(20 * time.Minute)
		s.transcript.Reset()
		s.windlass("status --all")
		promised = append(promised, strings.Contains(strings.Join(strings.Fields(s.transcript.String()), " "), promise))
	}
	if diff := cmp.Diff([]bool{true, false}, promised); diff != "" {
		t.Errorf("%s\n%s", diff, s.transcript.String())
	}
}

func TestARevertedPatchIsRestoredByItsOwnPolicy(t *testing.T) {
	s := sessionWithClusters(t, onVSphere("eu-1"))
	s.env.RegisterTemplates(mgmt, vSphere)
	s.env.PublishImage("node-b", virtual.Image{Kubelet: "v1.33.9"})
	applyOriginal := s.env.Owner(mgmt, "eu-1").SaveFile("helm")
	s.addPolicy("prod", "target: {version: v1.33.9, clusterAPI: {images: [{value: node-b}]}}", "clusters: {all: true}", oneWave)
	s.env.Run(time.Hour)
	s.addPolicy("minor", "target: {version: v1.34.2, minorUpgrade: Allow, clusterAPI: {images: [{value: node-c}]}}", "clusters: {all: true}",
		"canaries: {none: true}", "waves: [{name: rest, rest: true, approval: {count: 1}}]", "anyTime: true")
	s.env.Run(time.Minute)
	s.windlass("cancel minor --reason=later")
	applyOriginal()
	restart := s.expect(time.Hour, "WriteReverted: register restart annotate")["restart"]
	if rollout := restart.Args[0]; !strings.HasPrefix(rollout, "prod-") {
		t.Errorf("status advises to restart %s, which has not installed the patch", rollout)
	}
}
